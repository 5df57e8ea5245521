"""Tests the quorum arithmetic and which rows count as voters."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcdtui.model.cluster import ClusterState, EndpointStatus, Member, Node, Reading, RunState, State
from etcdtui.model.state.availability import waits_for_peers
from etcdtui.model.state.quorum import (
    TRANSFER_LAG,
    QuorumStatus,
    after_losing,
    cut_off,
    is_healthy_voter,
    quorum_of,
    quorum_status,
    raft_lag,
    transferee,
    views,
    voters_agree,
)
from etcdtui.model.state.topology import join_rows
from tests.model import build
from tests.model.build import hint_of
from tests.ops import worlds

CLUSTER = 0xC1


def url(number: int) -> str:
    return f"http://10.0.0.{number}:2379"


def members(count: int, learners: int = 0) -> tuple[Member, ...]:
    return tuple(
        Member(n, f"n{n}", (f"http://10.0.0.{n}:2380",), (url(n),), is_learner=n > count)
        for n in range(1, count + learners + 1)
    )


def answer(
    member: int, leader: int = 1, term: int = 5, cluster: int = CLUSTER, learner: bool = False
) -> Reading:
    status = EndpointStatus(cluster, member, 10, term, "3.5.1", 20480, leader, 99, is_learner=learner)
    return Reading(None, status, "", 0.001, 1.0, 1.0)


def down(last: Reading | None = None) -> Reading:
    return Reading(State.DOWN, last.status if last else None, "connection refused", None, 1.0)


def snapshot(
    listed: tuple[Member, ...], readings: dict[str, Reading], nodes: tuple[Node, ...] = ()
) -> ClusterState:
    rows = join_rows(listed, nodes, readings)
    return ClusterState("lab", rows, listed, bool(listed), nodes=nodes, taken_at=1.0)


@pytest.mark.parametrize(("voters", "quorum"), [(0, 0), (1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (7, 4)])
def test_quorum_is_more_than_half(voters: int, quorum: int) -> None:
    assert quorum_of(voters) == quorum


@given(st.integers(0, 9), st.integers(0, 9))
def test_failure_tolerance_invariants(voters: int, healthy: int) -> None:
    figures = QuorumStatus(voters, min(healthy, voters))
    assert figures.has_quorum == (voters > 0 and figures.healthy >= figures.quorum)
    assert 2 * figures.quorum > voters or voters == 0
    if figures.has_quorum:
        assert QuorumStatus(voters, figures.healthy - figures.failure_tolerance).has_quorum
        assert not QuorumStatus(voters, figures.healthy - figures.failure_tolerance - 1).has_quorum
    else:
        assert figures.failure_tolerance == 0


@pytest.mark.slow
@given(st.integers(1, 7), st.data())
def test_losing_members_counts_each_once(count: int, data: st.DataObject) -> None:
    listed = members(count)
    up = data.draw(st.sets(st.integers(1, count)))
    lost = data.draw(st.sets(st.integers(1, count)))
    leader = min(up, default=0)
    snap = snapshot(listed, {url(n): answer(n, leader) if n in up else down() for n in range(1, count + 1)})
    assert quorum_status(snap) == QuorumStatus(count, len(up))
    assert after_losing(snap, [row for row in snap.rows if row.member_id in lost]) == QuorumStatus(
        count, len(up - lost)
    )


def test_learners_have_no_vote() -> None:
    snap = snapshot(members(3, 1), {url(n): answer(n, learner=n == 4) for n in (1, 2, 3, 4)})
    assert quorum_status(snap).sentence() == "3 of 3 voters healthy, quorum 2, failure tolerance 1"
    row = snap.row_of_member(4)
    assert row is not None
    assert "quorum is not affected" in hint_of(snap, row)


def test_unstarted_voter_counts_but_is_not_healthy() -> None:
    listed = (*members(1), Member(9, "", ("http://10.0.0.9:2380",)))
    assert quorum_status(snapshot(listed, {url(1): answer(1)})) == QuorumStatus(2, 1)


def test_partitioned_member_is_not_healthy() -> None:
    cut_off = answer(3, leader=0, term=9)
    snap = snapshot(members(3), {url(1): answer(1), url(2): answer(2), url(3): cut_off})
    assert quorum_status(snap) == QuorumStatus(3, 2)


def test_member_that_knows_the_leader_of_an_older_term_is_not_healthy() -> None:
    snap = snapshot(members(3), {url(1): answer(1, 1, 7), url(2): answer(2, 1, 7), url(3): answer(3, 1, 5)})
    assert quorum_status(snap) == QuorumStatus(3, 2)


def test_second_url_of_a_member_is_not_a_second_vote() -> None:
    readings = {"http://lb:2379": answer(1), "http://vip:2379": answer(1)}
    readings |= {url(n): answer(n) for n in (1, 2)} | {url(3): down()}
    assert quorum_status(snapshot(members(3), readings)) == QuorumStatus(3, 2)


def test_second_url_is_not_a_second_vote_without_a_member_list() -> None:
    snap = snapshot((), {"http://lb:2379": answer(1), url(1): answer(1), url(2): answer(2)})
    assert quorum_status(snap) == QuorumStatus(2, 2, known=False)


def test_foreign_endpoint_and_a_removed_member_have_no_vote() -> None:
    readings = {url(n): answer(n) for n in (1, 2, 3)}
    readings |= {url(7): answer(7, cluster=0xF0), url(8): answer(8)}
    assert quorum_status(snapshot(members(3), readings)) == QuorumStatus(3, 3)


def test_one_answer_behind_a_shared_url_is_one_healthy_voter() -> None:
    shared = "http://localhost:2379"
    listed = tuple(Member(n, f"n{n}", (f"http://10.0.0.{n}:2380",), (shared,)) for n in (1, 2, 3))
    snap = snapshot(listed, {shared: answer(2, leader=2)})
    assert quorum_status(snap) == QuorumStatus(3, 1)
    row = snap.row_of_member(1)
    assert row is not None
    assert row.reading.reason == f"another member answers at {shared}"


def test_answer_of_an_unlisted_member_does_not_make_a_listed_one_healthy() -> None:
    snap = snapshot(members(3), {url(1): answer(1), url(2): answer(2), url(3): answer(77)})
    row = snap.row_of_member(3)
    assert row is not None
    assert row.endpoint == url(3)
    assert not is_healthy_voter(snap, row)


def test_responding_url_is_preferred() -> None:
    readings = {"http://lb:2379": down(answer(1)), url(1): answer(1)}
    row = snapshot(members(1), readings).rows[0]
    assert row.endpoint == url(1)


def test_members_with_the_same_name_do_not_share_a_node() -> None:
    nodes = (
        Node("a", RunState.RUNNING, member_name="x", peer_urls=("http://10.0.0.2:2380",)),
        Node("b", RunState.RUNNING, member_name="x"),
    )
    listed = (Member(1, "x", ("http://10.0.0.1:2380",)), Member(2, "x", ("http://10.0.0.2:2380",)))
    rows = {r.member.id: r.node for r in join_rows(listed, nodes, {}) if r.member}
    assert rows[2] is nodes[0]
    assert rows[1] is nodes[1]


def test_node_is_found_by_the_url_its_member_answers_at() -> None:
    node = Node("host-a", RunState.RUNNING, client_urls=("http://127.0.0.1:9999",))
    rows = join_rows(members(1), (node,), {"http://127.0.0.1:9999": answer(1)})
    assert [(r.member_id, r.node) for r in rows] == [(1, node)]


def test_foreign_endpoints_do_not_determine_cluster_id_or_leader() -> None:
    readings = {url(1): answer(1), url(2): down(), url(3): down()}
    readings |= {url(n): answer(n, leader=7, cluster=0xF0) for n in (7, 8, 9)}
    snap = snapshot(members(3), readings)
    assert snap.cluster_id == CLUSTER
    assert snap.leader_id == 1


def test_lost_connection_is_not_reported_as_lost_quorum() -> None:
    way_lost = Reading(State.UNKNOWN, None, "connection to bastion lost", None, 100.0)
    blind = quorum_status(build.snapshot([way_lost, way_lost, way_lost]))
    assert (blind.has_quorum, blind.is_uncertain) == (False, True)
    assert blind.sentence() == "0 of 3 voters healthy, quorum 2, status of 3 unknown"
    # Two members are known to be down, so there is no quorum regardless of the third.
    lost = quorum_status(build.snapshot([way_lost, build.down(2), build.down(3)]))
    assert (lost.is_uncertain, lost.sentence()) == (False, "0 of 3 voters healthy, 2 needed: quorum lost")
    # A member that never started cannot vote.
    assert not quorum_status(build.snapshot([build.up(1, 0)], [build.member(1), Member(2)])).is_uncertain


def test_unpolled_voters_make_quorum_uncertain_not_lost() -> None:
    first = quorum_status(build.snapshot([build.up(1), Reading(), Reading()]))
    assert (first.is_uncertain, first.unknown) == (True, 2)


def test_members_that_do_not_follow_the_leader_are_reported() -> None:
    shot = snapshot(members(3), {url(1): answer(1), url(2): answer(2), url(3): answer(3, leader=0, term=9)})
    assert [row.name for row in cut_off(shot)] == ["n3"]
    assert views(shot) == "n1, n2 follow n1; n3 knows no leader"
    assert not voters_agree(shot)
    assert voters_agree(snapshot(members(2), {url(n): answer(n) for n in (1, 2)}))
    # Too few members respond for a quorum, so the state is settled. n2's last status is ignored.
    few = {url(1): answer(1, 0, 8), url(2): down(answer(2)), url(3): answer(3, 0, 9)}
    alone = snapshot(members(5), few)
    assert (cut_off(alone), voters_agree(alone)) == ((), True)
    assert views(alone) == "n1, n3 know no leader"
    # Just enough members respond for a quorum, so they will elect a leader shortly.
    assert not voters_agree(snapshot(members(3), few))


def test_advice_names_how_many_members_to_start() -> None:
    leaderless = {url(n): answer(n, 0) for n in (1, 2, 3)}
    row = snapshot(members(3), leaderless).rows[0]
    assert "in an election" in hint_of(snapshot(members(3), leaderless), row)
    two = snapshot(members(3), {url(1): answer(1, 0), url(2): answer(2, 0), url(3): down()})
    assert "in an election" in hint_of(two, two.rows[0])
    alone = snapshot(members(3), {url(1): answer(1, 0), url(2): down(), url(3): down()})
    assert hint_of(alone, alone.rows[0]) == "n1 is up; start 1 more voter to restore quorum"
    assert hint_of(alone, alone.rows[1]) == "n2 is down; start it to restore quorum"
    none = build.snapshot([build.down()] * 3, nodes=[build.node(n, RunState.STOPPED) for n in (1, 2, 3)])
    assert hint_of(none, none.rows[0]) == "n1 is down; start it and 1 more to restore quorum"


def test_started_member_waits_for_its_peers() -> None:
    """After a start, etcd responds to no client until a quorum has elected a leader."""
    states = (RunState.RUNNING, RunState.STOPPED, RunState.STOPPED)
    few = build.snapshot([build.down()] * 3, nodes=[build.node(n, s) for n, s in enumerate(states, 1)])
    assert [waits_for_peers(few, row) for row in few.rows] == [True, False, False]
    assert (
        hint_of(few, few.rows[0])
        == "n1 is running and waits for its peers; start 1 more voter to restore quorum"
    )
    enough = build.snapshot([build.up(1), build.up(2), build.down()], nodes=[build.node(3)])
    assert not waits_for_peers(enough, enough.rows[2])


def test_transfer_prefers_members_within_the_lag_limit() -> None:
    def behind(number: int, lag: int) -> Reading:
        reading = answer(number)
        assert reading.status is not None
        return replace(reading, status=replace(reading.status, raft_index=5000 - lag))

    readings = {url(1): behind(1, 0), url(2): behind(2, TRANSFER_LAG), url(3): behind(3, TRANSFER_LAG + 1)}
    shot = snapshot(members(3), readings)
    assert raft_lag(shot.rows[1], shot.rows[0]) == TRANSFER_LAG
    assert raft_lag(shot.rows[1], None) == 0
    assert transferee(shot, prefer=[3]) == shot.rows[1]
    near = snapshot(members(3), {**readings, url(3): behind(3, TRANSFER_LAG)})
    assert transferee(near, prefer=[3]) == near.rows[2]


@pytest.mark.parametrize(
    ("status", "sentence"),
    [
        (QuorumStatus(3, 1, unknown=1), "1 of 3 voters healthy, quorum 2, status of 1 unknown"),
        (QuorumStatus(3, 2, unknown=1), "2 of 3 voters healthy, quorum 2, failure tolerance 0"),
        (QuorumStatus(1, 1), "1 of 1 voters healthy, quorum 1, failure tolerance 0"),
        (QuorumStatus(0, 0), "voters unknown"),
        (QuorumStatus(3, 3, known=False), "voters unknown"),
    ],
)
def test_sentence_says_what_is_not_known(status: QuorumStatus, sentence: str) -> None:
    assert status.sentence() == sentence


@pytest.mark.parametrize(("stopped", "waits"), [((2, 3), True), ((3,), False)])
@pytest.mark.parametrize("is_listed", [True, False])
def test_silent_member_waits_for_peers_only_while_too_few_run(stopped, waits, is_listed) -> None:
    nodes = tuple(worlds.node(n, RunState.STOPPED if n in stopped else RunState.RUNNING) for n in (1, 2, 3))
    members = (*map(worlds.member, (1, 2, 3)), worlds.member(4, learner=True))
    readings = {worlds.url(n): worlds.silent() for n in (1, 2, 3)}
    state = worlds.picture(members, nodes, readings, known=is_listed)
    assert waits_for_peers(state, state.row_of_node("n1")) is waits
    assert not waits_for_peers(state, state.row_of_node("n3"))
