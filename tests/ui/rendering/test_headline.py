"""The second header line shows the worst problem and the key that fixes it, at every width."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import Alarm, ClusterState, RunState, State
from etcdtui.model.findings import findings
from etcdtui.model.findings.codes import Code
from etcdtui.ops import registry
from etcdtui.ops.registry import ACTIONS
from etcdtui.ui.keymap import effective_keys
from etcdtui.ui.rendering.cluster import header_lines
from etcdtui.ui.rendering.footer import footer_line, useful_keys
from etcdtui.ui.rendering.headline import headline
from tests.ui.pilot import console, shows
from tests.ui.scripted import IDS, SCENES, Ep, ScriptedSession, healthy, leader_killed, snapshot

KEYS = {action.id: action.key for action in ACTIONS}
VERBS = {"s": "start", "c": "check", "A": "start all", "N": "free space", "R": "replace member"}
LONG = "etcd-0.prod-eu-west.example.com"


def _down(*names: str) -> list[Ep]:
    return [Ep(name, State.DOWN, run=RunState.STOPPED) for name in names]


def _hinted(hint: str) -> ClusterState:
    shot = snapshot([Ep("n1", State.DOWN, reason="TLS failed", seen=False)], known=False, alarms=None)
    return replace(shot, rows=tuple(replace(r, reading=replace(r.reading, hint=hint)) for r in shot.rows))


PROBLEMS: dict[str, tuple[ClusterState, str, str]] = {
    "a member is down": (leader_killed(), "n1 is down", "s"),
    "its name is long": (snapshot([Ep("n1", State.LEADER), Ep("n2"), *_down(LONG)]), "is down", "s"),
    "it is frozen": (SCENES["frozen"](), "n2 is frozen", "c"),
    "several are": (
        snapshot([Ep("n1", State.LEADER), Ep("n2"), Ep("n3"), *_down("n4", "n5")]), "n4, n5 are down", "A"
    ),
    "all are down": (
        snapshot(_down("n1", "n2", "n3")), "No quorum  n1, n2, n3 are down", "A"
    ),
    "all are down, and were never seen": (
        snapshot(_down("n1", "n2", "n3"), known=False, alarms=None), "No quorum  n1, n2, n3 are down", "A"
    ),
    "no quorum": (SCENES["quorum_lost"](), "No quorum  writes are rejected: n1, n2 are down", "A"),
    "the database is full": (SCENES["nospace"](), "writes rejected: alarm NOSPACE", "N"),
    "data differ": (replace(healthy(), alarms=(Alarm(IDS[1], "CORRUPT"),)), "Alarm CORRUPT on n2", "R"),
    "a warning that is long": (SCENES["learner"](), "▲ n4 is a learner that was not promoted", "c"),
    "a flag is missing": (_hinted("set the name that the certificate carries: --server-name"),
                          "No answer: set the name that the certificate carries: --server-name", "c"),
    "nothing may be read": (SCENES["not_permitted"](), "Voters unknown: permission denied", "c"),
}  # fmt: skip


@pytest.mark.parametrize("width", [80, 120, 200])
@pytest.mark.parametrize("what", PROBLEMS)
def test_headline_shows_the_problem_and_its_key(what: str, width: int) -> None:
    shot, problem, key = PROBLEMS[what]
    line = header_lines(shot, False, width, key_of=lambda remedy: KEYS.get(remedy) or "c")[1]
    text = "".join(span.text for span in line)
    assert problem in text and f" · {key}: {VERBS[key]}" in text, text
    assert len(text) <= width
    # A cluster that rejects writes must not show green markers.
    assert "rejected" not in text or not any(span.tone == "ok" for span in line)


def header_text(state: ClusterState, number: int = 1) -> str:
    return "".join(span.text for span in header_lines(state, False, 80, key_of=lambda _: "c")[number])


def test_long_warning_ends_with_a_whole_clause() -> None:
    assert header_text(SCENES["learner"]()).endswith("▲ n4 is a learner that was not promoted · c: check")


def test_lasting_remark_is_left_to_the_health_check() -> None:
    even = snapshot([Ep("n1", State.LEADER), Ep("n2"), Ep("n3"), Ep("n4")])
    assert [finding.code for finding in findings(even) if finding.is_problem] == [Code.EVEN_VOTERS]
    assert "4 of 4 voters healthy" in header_text(even) and "▲" not in header_text(even)


def test_cluster_id_gives_way_to_a_long_name() -> None:
    cluster_id = f"{healthy().cluster_id:x}"
    assert cluster_id in header_text(healthy(), 0)
    first = header_text(replace(healthy(), name="production/kube-system"), 0)
    assert "3 members" in first and cluster_id not in first


def test_headline_shows_an_interrupted_operation() -> None:
    def text(shot: ClusterState) -> str:
        line = header_lines(shot, False, 80, key_of=lambda remedy: remedy[:1], interrupted="restore x.db")[1]
        return "".join(span.text for span in line)

    assert "No quorum  interrupted: restore x.db · u: resume" in text(snapshot(_down("n1", "n2", "n3")))
    assert "▲ interrupted: restore x.db · u: resume" in text(healthy())
    # A single failed member takes precedence: it has its own key and may be unrelated.
    assert "n1 is down · s: start" in text(leader_killed())


def footer(state: ClusterState, width: int = 80, row: int = 0) -> str:
    line = footer_line(
        effective_keys({}), ACTIONS, KEYS, useful_keys(state, state.rows[row]), width, headline(state)
    )
    return "".join(span.text for span in line)


def test_footer_shows_only_the_keys_that_apply() -> None:
    assert footer(healthy()).startswith(" c health  x stop  S scale  b keys  v logs")
    assert "S scale" in footer(SCENES["nospace"]())
    for label in ("s start", "start all", "promote", "free space", "bootstrap", "move leader"):
        assert label not in footer(healthy(), 500)
    assert "P promote" in footer(SCENES["learner"](), row=3)
    assert "scale" not in footer(SCENES["quorum_lost"](), 500)


def test_footer_does_not_offer_to_stop_the_last_member() -> None:
    assert "x stop" in footer(healthy(), 500, row=2) and "r restart" in footer(healthy(), 500, row=2)
    outage = footer(SCENES["quorum_lost"](), 500, row=2)
    assert "stop" not in outage and "restart" not in outage


async def test_footer_follows_the_selected_member() -> None:
    async with console(ScriptedSession(leader_killed())) as (app, pilot):
        await shows(app, pilot, "s start  c health  S scale  b keys")
        await pilot.press("j")
        await shows(app, pilot, "s start  c health  x stop  S scale  b keys")


def test_footer_starts_with_the_key_that_fixes_the_problem() -> None:
    assert footer(healthy()).startswith(" c health")
    assert footer(SCENES["nospace"]()).startswith(" N free space")
    assert footer(leader_killed()).startswith(" s start  c health")
    line = footer_line(
        effective_keys({"pause": "unbound"}),
        ACTIONS,
        KEYS | {"start-node": "unbound"},
        ("pause", "start-node", "stop-node"),
        200,
    )
    text = "".join(span.text for span in line)
    assert "pause" not in text and " s start" not in text and "x stop" in text
    # Rare and dangerous actions are left out of the footer.
    assert "kill" not in footer(healthy(), 500) and "stop all" not in footer(healthy(), 500)


def test_only_start_and_replace_go_to_the_member_that_is_down() -> None:
    chosen = {action.id for action in registry.ACTIONS if action.is_for_down_node}
    assert chosen == {"start-node", "replace-member"}


async def test_s_starts_the_member_that_is_down_while_another_one_is_selected() -> None:
    session = ScriptedSession(leader_killed())
    async with console(session) as (app, pilot):
        await pilot.press("j", "s")
        await shows(app, pilot, "y: run")
        assert session.prepared == [("start-node", IDS[0])]
        assert app.main.endpoints.selected_key == f"{IDS[0]:x}"
