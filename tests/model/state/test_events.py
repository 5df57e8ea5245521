from dataclasses import replace

from etcdtui.model.cluster import Activity, Alarm, Reading, RunState, State
from etcdtui.model.state.events import Severity, between, initial_event
from tests.model.build import down, hint_of, member, node, snapshot, up


def texts(old: object, new: object) -> list[str]:
    return [e.text for e in between(old, new)]  # type: ignore[arg-type]


def test_unchanged_cluster_produces_no_events() -> None:
    old = snapshot([up(1), up(2), up(3)])
    assert between(old, snapshot([up(1), up(2), up(3)], seq=2)) == ()


def test_leader_dies_and_another_takes_over() -> None:
    healthy = snapshot([up(1), up(2), up(3)])
    dead = snapshot([down(1), up(2), up(3)])
    elected = snapshot([down(1), up(2, 2, raft_term=3), up(3, 2, raft_term=3)])
    first = between(healthy, dead)
    assert (first[0].kind, first[0].severity) == ("down", Severity.CRITICAL)
    assert first[0].text == "n1 down: connection refused"
    assert "n2 leads in term 3 (before: n1 in term 2)" in texts(dead, elected)


def test_quorum_lost_and_back() -> None:
    two = snapshot([up(1), up(2), down(3)])
    one = snapshot([up(1, 0), down(2), down(3)])
    assert "quorum lost: 1 of 3 voters responding, no leader" in texts(two, one)
    assert any(t.startswith("quorum restored: 2 of 3") for t in texts(one, two))
    assert any(t.startswith("no leader (last leader: n1, term 2)") for t in texts(two, one))


def test_lost_connection_is_reported_once_and_not_as_quorum_loss() -> None:
    well = snapshot([up(1), up(2), up(3)])
    gone = [replace(down(n, "API server: no answer in time"), outcome=State.UNKNOWN) for n in (1, 2, 3)]
    blind = snapshot(gone)
    assert texts(well, blind) == [
        "n1, n2, n3 unknown: API server: no answer in time",
        "leader unknown (last leader: n1, term 2)",
        "quorum unknown: 0 of 3 voters healthy, quorum 2, status of 3 unknown",
    ]
    assert {e.severity for e in between(well, blind)} == {Severity.WARNING}
    assert hint_of(blind, blind.rows[0]) == "Status of n1 unknown"
    assert any(t.startswith("quorum confirmed: 3 of 3") for t in texts(blind, well))
    dead = snapshot([down(1), down(2), gone[2]])
    assert "quorum lost: 0 of 3 voters healthy" in texts(blind, dead)


def test_first_response_produces_no_up_event() -> None:
    unread = snapshot([Reading(), Reading(), Reading()])
    assert not [e for e in between(unread, snapshot([up(1), up(2), up(3)])) if e.kind == "up"]


def test_up_event_includes_the_downtime() -> None:
    old = snapshot([up(1), up(2), down(3, at=100)])
    new = snapshot([up(1), up(2), up(3, at=155)])
    assert "n3 is up after 1m05s: follower" in texts(old, new)


def test_member_changes() -> None:
    readings = [up(1), up(2), up(3)]
    three = snapshot(readings)
    learner = member(4, name="", is_learner=True, client_urls=())
    joined = snapshot(readings, [*three.members, learner])
    started = snapshot(readings, [*three.members, replace(learner, name="n4")])
    voter = snapshot(readings, [*three.members, replace(learner, name="n4", is_learner=False)])
    assert texts(three, joined) == ["member 4 added as learner"]
    assert texts(joined, started) == ["member n4 has started"]
    assert texts(started, voter) == ["member n4 promoted to voter"]
    assert texts(voter, three) == ["member n4 (4) removed"]


def test_alarms_and_nodes() -> None:
    quiet = snapshot([up(1), up(2), up(3)], nodes=[node(1)])
    loud = snapshot([up(1), up(2), up(3)], nodes=[node(1, RunState.FROZEN)], alarms=[Alarm(2, "NOSPACE")])
    assert texts(quiet, loud) == ["node n1 is frozen", "alarm NOSPACE on n2"]
    assert texts(loud, quiet) == ["node n1 is running", "alarm NOSPACE on n2 disarmed"]


def test_unreadable_alarms_are_not_reported_as_disarmed() -> None:
    loud = snapshot([up(1)], alarms=[Alarm(1, "NOSPACE")])
    assert texts(loud, replace(loud, alarms=None)) == []


def test_initial_event_does_not_count_a_starting_member_as_a_failure() -> None:
    state = snapshot([down(1), up(2), up(3)])
    starting = replace(state.rows[0], activity=Activity.STARTING)
    event = initial_event(replace(state, rows=(starting, *state.rows[1:]), as_planned=True))
    assert event is not None and (event.severity, event.text) == (Severity.OK, "connected: n1 is starting")


def test_initial_event_waits_for_the_first_polls() -> None:
    assert initial_event(replace(snapshot([up(1), Reading(), up(3)]), pending=("the status of n2",))) is None
    event = initial_event(snapshot([up(1), down(2), up(3)]))
    assert event is not None
    assert event.severity is Severity.WARNING
    assert event.text.startswith("connected: n1 leads in term 2; 2 of 3 voters healthy")
    assert event.text.endswith("not responding: n2")
    nobody = initial_event(snapshot([down(1), down(2)]))
    assert nobody is not None
    assert (nobody.severity, nobody.text) == (Severity.CRITICAL, "no endpoint answers: n1, n2")
    refusing = initial_event(snapshot([replace(down(1), outcome=State.NOT_PERMITTED), down(2)]))
    assert refusing is not None and refusing.text.startswith("connected: no leader")


def test_control_characters_in_names_are_sanitized() -> None:
    members = [member(1, name="\x1b[31mred"), member(2), member(3)]
    old, new = snapshot([up(1), up(2), up(3)], members), snapshot([down(1), up(2), up(3)], members)
    assert "\x1b" not in texts(old, new)[0]
