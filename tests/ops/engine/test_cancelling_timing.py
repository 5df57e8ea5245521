"""Tests that cancelling a plan at any point never leaves a previously running node stopped."""

from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.ops.arguments.recovery import AbandonVolume
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.cancelling import ALL_NODES, can_end_wait, down_after, end_if_cancelled
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.registry import ACTIONS
from tests.ops.random_worlds import Seat, World
from tests.ops.reviews import run
from tests.ops.scripted import Clock, Cluster, Signal, clock
from tests.ops.stored_args import step_args

__all__ = ["clock"]


def running(state: ClusterState) -> set[str]:
    return {node.name for node in state.nodes if node.run_state is RunState.RUNNING}


@pytest.mark.parametrize(("action", "apart"), [("restart-node", 1), ("rolling-restart", 7)])
def test_cancelling_at_any_point_leaves_no_node_stopped(
    clock: Clock, tmp_path: Path, action: str, apart: int
) -> None:
    outcomes: list[Outcome] = []
    for moment in range(1, 10_000, apart):
        world = World([Seat(n, n) for n in (1, 2, 3)], "3.6.17", leader=1)
        made = Cluster(clock, AuditLog(tmp_path / "audit.jsonl"), world)
        before, stop = made.state(), Signal(clock)
        row = before.row_of_node("n2") if action == "restart-node" else None
        plan = next(a for a in ACTIONS if a.id == action).plan(Request(before, made, row, {}, f"p{moment}"))
        made.on("fresh", stop.set, moment)
        result = run(plan, made, cancel=stop)
        assert running(made.fresh(1)) == running(before), f"cancelled at reading {moment}: {result.message}"
        outcomes.append(result.outcome)
        if not stop.is_set():
            break
    assert set(outcomes) == {Outcome.CANCELLED, Outcome.DONE}


ENDS = {
    "restart": ("node.stop n1, node.start n1", [0, 2, 2], "n1"),
    "rolling upgrade": (
        "leader.move, node.stop n1, release.switch n1, node.start n1, "
        "node.stop n2, release.switch n2, node.start n2",
        [0, 1, 4, 4, 4, 7, 7, 7], "n1",
    ),
    "restore of pods": (
        "restore.rehearse, nodes.stop, data.shelve n1, node.restore n1, nodes.start, wait",
        [0, 1, 5, 5, 5, 5, 6], "all nodes",
    ),
    "restore of hosts": (
        "node.stop n1, node.stop n2, node.restore n1, node.restore n2, node.start n1, node.start n2, wait",
        [0, 6, 6, 6, 6, 6, 6, 7], "n1",
    ),
    "replacement of a node that runs": (
        "member.remove n1, node.stop n1, node.set-aside n1, "
        "member.add n1, node.prepare n1, node.start n1, wait",
        [0, 6, 6, 6, 6, 6, 6, 7], "n1",
    ),
    "replacement of a node that does not": (
        "member.remove idle, node.stop idle, node.set-aside idle, member.add idle, node.start idle",
        [0, 1, 2, 3, 4, 5], "",
    ),
    "removal": ("member.remove n1, node.stop n1, node.retire n1", [0, 1, 2, 3], ""),
    "stop": ("node.stop n1, node.stop n2", [0, 1, 2], ""),
}  # fmt: skip
"""Per case: the steps; the step count at which the plan stops if cancelled after 0, 1, ... steps have begun;
and the nodes that would otherwise stay down.
"""


@pytest.mark.parametrize("what", ENDS)
def test_cancelled_plan_continues_to_the_next_safe_step(what: str) -> None:
    text, ends, down = ENDS[what]
    verbs = [step.split(" ") for step in text.split(", ")]
    steps = tuple(
        Step(step_args(verb, {"node": node[0]} if node else {}), verb, verb) for verb, *node in verbs
    )
    plan = Plan("p", what, what, "demo", None, steps)
    decisions = [end_if_cancelled(plan, begun, {"idle"}) for begun in range(len(steps) + 1)]
    assert [end.steps for end in decisions] == ends
    assert next((end.down for end in decisions if end.down), "") == down


@pytest.mark.parametrize(
    ("text", "back", "too_late"),
    [
        (ENDS["restore of hosts"][0], [1, 2, 3, 4], [6, 6, 7]),
        (ENDS["restore of pods"][0], [1, 2, 3, 4], [5, 6]),
        ("node.restore n1, node.restore n2, node.start n1, node.start n2, wait", [1, 2], [4, 4, 5]),
        (f"nodes.stop, {AbandonVolume.verb} n1, node.restore n1, nodes.start", [1], [4, 4, 4]),
    ],
)
def test_rebuild_goes_back_until_data_is_started_or_given_up(text, back, too_late) -> None:
    steps = tuple(on(*step.split()) for step in text.split(", "))
    plan = Plan("p", "restore", "restore", "demo", None, steps)
    ends = [end_if_cancelled(plan, begun, ()) for begun in range(len(steps) + 1)]

    assert [end.steps for end in ends if end.goes_back] == back
    assert [end.steps for end in ends if end.is_too_late] == too_late


@pytest.mark.parametrize(
    ("verbs", "ends"),
    [("node.start wait", True), ("wait", True), ("node.start", False), ("node.stop node.start wait", False)],
)
def test_wait_is_cancelled_immediately_only_if_no_node_was_stopped(verbs: str, ends: bool) -> None:
    steps = tuple(Step(step_args(verb, node="n1"), verb, "") for verb in verbs.split())
    assert can_end_wait(Plan("p", "test", "test", "lab", 1, steps), len(steps) - 1) is ends


def on(verb: str, node: str = "") -> Step:
    return Step(step_args(verb, {"node": node} if node else {}), verb, verb)


@pytest.mark.parametrize(
    ("steps", "begun", "down"),
    [
        ([on("node.stop", "n1"), on("node.stop", "n1"), on("node.start", "n1")], 2, ("n1",)),
        ([on("node.stop", "n1"), on("node.start", "n2")], 1, ()),
        ([on("node.stop", "n1"), on("node.empty", "n1")], 1, ("n1",)),
        ([on("nodes.stop"), on("node.start", "n2")], 1, (ALL_NODES,)),
        ([on("nodes.stop"), on("wait")], 1, ()),
        # The removal of a member without a node must not count as a stop of all nodes.
        ([on("member.remove"), on("node.start", "n2")], 1, ()),
    ],
)
def test_cancelling_is_deferred_only_for_nodes_that_a_later_step_starts(steps, begun, down) -> None:
    assert down_after(Plan("p1", "test", "test", "lab", 1, tuple(steps)), begun, ()) == down
