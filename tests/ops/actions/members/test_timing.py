"""Tests the requests that membership changes send when an event occurs at an exact point."""

from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from etcdtui.errors import DeadlineExceeded, NodeError, OutcomeUnknown, Refused, Unreachable
from etcdtui.model.notes import StepResult
from etcdtui.model.state.membership import NOT_FOUND, UNHEALTHY
from etcdtui.ops.actions.members import executors
from etcdtui.ops.arguments.members import OfMember
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, Context, reporting_to
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.registry import ACTIONS
from tests.ops.random_worlds import Seat, client, peer
from tests.ops.reviews import run
from tests.ops.scripted import Cluster, clock, cluster
from tests.ops.stored_args import step_args
from tests.ops.worlds import CLUSTER, answer, picture, simple, url

__all__ = ["clock", "cluster"]

DONE, FAILED, UNKNOWN, REFUSED = Outcome.DONE, Outcome.FAILED, Outcome.UNKNOWN, Outcome.REFUSED
LOST = DeadlineExceeded("no answer in 8 s")
BUSY = Refused("unhealthy cluster", details=UNHEALTHY)


def planned(cluster: Cluster, action: str, node: str = "", **options: Any) -> Plan:
    state = cluster.fresh(1)
    row = state.row_of_node(node) if node else None
    return next(a for a in ACTIONS if a.id == action).plan(Request(state, cluster, row, options, "p1"))


def stranger(cluster: Cluster, number: int = 51) -> None:
    """Let another client add and start a member on that node."""
    cluster.world.seats.append(Seat(77, number))


def silent(cluster: Cluster, *numbers: int) -> None:
    for number in numbers:
        cluster.seat(number).seen = "silent"


Script = Callable[[Cluster], object]
ADD = ["n1: add n51 as a learner", "prepare n51 to join n1, n2, n3, n51", "start n51", "n1: promote n51"]
REMOVE = ["n1: remove n3", "stop n3", "stop n3", "retire n3"]
"""The node is stopped a second time, so that it is certainly down when its data is archived."""

SAME = "4 members hold the same data"
MOMENTS: dict[str, tuple[str, str, Script, Outcome, list[str], str]] = {
    "a member joins": ("add-member", "", lambda c: None, DONE, ADD, SAME),
    "the MemberAdd response is lost": (
        "add-member", "", lambda c: c.fail("member.add done", LOST), DONE, ADD, SAME,
    ),
    "the MemberAdd request is lost": (
        "add-member", "", lambda c: c.fail("member.add", Unreachable("reset")),
        UNKNOWN, [], "sent, but the result is unknown: reset",
    ),
    "the members are not connected yet": (
        "add-member", "", lambda c: c.fail("member.add", BUSY, times=3), DONE, ADD, SAME,
    ),
    "a member with its peer URL was removed a moment ago": (
        "add-member", "", lambda c: c.fail("member.add", Refused("gone", details=NOT_FOUND), times=3),
        DONE, ADD, SAME,
    ),
    "only the leader counts a voter as disconnected": (
        "add-member", "", lambda c: c.fail("member.add", BUSY),
        DONE, ["n2: add n51 as a learner", *ADD[1:]], SAME,
    ),
    "a refused removal is not retried on the member that leaves": (
        "remove-member", "n3", lambda c: c.fail("member.remove", BUSY, times=2), DONE, REMOVE, "",
    ),
    "the members never connect": (
        "add-member", "", lambda c: c.fail("member.add", BUSY, times=999), FAILED, [], "unhealthy cluster",
    ),
    "etcd refuses the addition": (
        "add-member", "", lambda c: c.fail("member.add", Refused("no", details="etcdserver: too many")),
        FAILED, [], "add n51 as a learner: no",
    ),
    "an election during MemberAdd": (
        "add-member", "", lambda c: c.fail("member.add", Refused("no", details="etcdserver: leader changed")),
        UNKNOWN, [], "sent, but the result is unknown: no",
    ),
    "another console adds a member there first": (
        "add-member", "", lambda c: c.on("fresh", lambda: stranger(c), 6),
        FAILED, [], "another console has added n51 as member 4d",
    ),
    "the member is removed before its node is prepared": (
        "add-member", "", lambda c: c.on("member.add done", lambda: c.world.seats.pop()),
        FAILED, ADD[:1], "n51 is not in the member list yet",
    ),
    "the MemberPromote response is lost": (
        "add-member", "", lambda c: c.fail("member.promote done", LOST), DONE, ADD, SAME,
    ),
    "the MemberPromote request is lost": (
        "add-member", "", lambda c: c.fail("member.promote", LOST), UNKNOWN, ADD[:3], "check the cluster",
    ),
    "another console promotes it first": (
        "add-member", "", lambda c: c.on("node.start done", lambda: setattr(c.seat(51), "learner", False)),
        DONE, ADD[:3], SAME,
    ),
    "the node fails before the promotion": (
        "add-member", "", lambda c: c.on("node.start done", lambda: c.crash(51)),
        FAILED, ADD[:3], "n51 has failed",
    ),
    "the member has just started": (
        "add-member", "", lambda c: c.crash(3).wait(1).recover(3), DONE, ADD, SAME,
    ),
    "another voter fails before": (
        "add-member", "", lambda c: c.on("fresh", lambda: c.crash(3)), REFUSED, [], UNHEALTHY,
    ),
    "a voter fails while the removal is refused for a moment": (
        "remove-member", "n3",
        lambda c: c.on("member.remove", lambda: c.crash(2)).fail("member.remove", BUSY, times=3),
        FAILED, [], "removing n3 would leave 1 of 2 voters healthy",
    ),
    "a member leaves": ("remove-member", "n3", lambda c: None, DONE, REMOVE, "n3 is no longer in the node"),
    "the MemberRemove response is lost": (
        "remove-member", "n3", lambda c: c.fail("member.remove done", LOST), DONE, REMOVE, "",
    ),
    "the MemberRemove request is lost": (
        "remove-member", "n3", lambda c: c.fail("member.remove", LOST), UNKNOWN, [], "check the cluster",
    ),
    "a member has not applied the removal yet": (
        "remove-member", "n3", lambda c: lagging(c).on("member_list", c.lists.clear, 5), DONE, REMOVE, "",
    ),
    "a member never applies the removal": (
        "remove-member", "n3", lambda c: lagging(c),
        FAILED, REMOVE[:1], "the removal was sent, but n2 still lists the member",
    ),
    "one member list cannot be read": (
        "remove-member", "n3", lambda c: c.fail("member_list", LOST), DONE, REMOVE, "",
    ),
    "no member responds": (
        "remove-member", "n3", lambda c: c.fail("member_list", LOST, times=999),
        FAILED, REMOVE[:1], "no member confirms it",
    ),
    "another console removes it first": (
        "remove-member", "n3", lambda c: c.on("fresh", lambda: c.remove(3), 6), DONE, REMOVE[1:], "",
    ),
    "another console removes it first, and a member lags": (
        "remove-member", "n3", lambda c: lagging(c).on("fresh", lambda: c.remove(3), 6),
        FAILED, [], "the removal was sent, but n2 still lists the member",
    ),
    "the response is lost and the member list cannot be read": (
        "remove-member", "n3",
        lambda c: c.on("member.remove done", lambda: c.fields.update(members_error="no answer")).fail(
            "member.remove done", LOST
        ),
        UNKNOWN, REMOVE[:1], "check the cluster before trying again",
    ),
    "the leader leaves": (
        "remove-member", "n1", lambda c: None,
        DONE, ["n1: move leadership to n2", "n2: remove n1", *["stop n1"] * 2, "retire n1"], "",
    ),
    "the leader is re-elected before its removal": (
        "remove-member", "n1", lambda c: c.on("move_leader done", lambda: again(c, 1)),
        DONE, [*["n1: move leadership to n2"] * 2, "n2: remove n1", *["stop n1"] * 2, "retire n1"],
        "",
    ),
    "a dead member is removed": (
        "remove-member", "n3", lambda c: c.crash(3), DONE, REMOVE, "",
    ),
    "another member fails before the removal": (
        "remove-member", "n3", lambda c: c.on("fresh", lambda: c.crash(2), 5),
        FAILED, [], "removing n3 would leave 1 of 2 voters healthy, quorum is 2",
    ),
}  # fmt: skip
"""Per scenario: the action, its node, the script, the outcome, the requests sent, and part of the message."""


def lagging(cluster: Cluster) -> Cluster:
    """Make n2 keep responding with the current member list."""
    cluster.lists[2] = cluster.state().members
    return cluster


def again(cluster: Cluster, leader: int) -> None:
    cluster.on("fresh", lambda: setattr(cluster.world, "leader", leader), 3)


@pytest.mark.parametrize("what", MOMENTS)
def test_plan_outcome_for_each_timing_scenario(cluster: Cluster, what: str) -> None:
    action, node, script, outcome, sent, message = MOMENTS[what]
    if what in ("a dead member is removed", "the member has just started"):
        script(cluster)
    plan = planned(cluster, action, node)
    if what not in ("a dead member is removed", "the member has just started"):
        script(cluster)
    result = run(plan, cluster)
    assert (result.outcome, cluster.sent) == (outcome, sent), result.message
    assert message in result.message


def changing(cluster: Cluster, moment: str, event: Script) -> None:
    """Trigger the event on every call with this name."""
    for number in range(1, 200):
        cluster.on(moment, lambda: event(cluster), number)


def new(number: int, member: int | None = None, learner: bool = True) -> dict[str, Any]:
    return {"member": member, "peer_urls": [peer(number)], "node": f"n{number}", "learner": learner}


def leads_alone(cluster: Cluster) -> None:
    cluster.world.leader = 1
    silent(cluster, 2, 3)


def just_up(cluster: Cluster, number: int = 3) -> None:
    cluster._since[client(number)] = cluster.clock.now


ALONE: dict[str, tuple[str, dict[str, Any], Script, list[str], str | Exception, float]] = {
    "all are connected": ("member.add", new(51), lambda c: None, ADD[:1], "added n51 as a learner", 0),
    "the answer is lost": (
        "member.add", new(51), lambda c: c.fail("member.add done", LOST), ADD[:1], "added n51", 0,
    ),
    "a member has just started": (
        "member.add", new(51), just_up, ADD[:1], "added n51 as a learner", 5,
    ),
    "a member keeps restarting": (
        "member.add", new(51), lambda c: changing(c, "fresh", just_up), ADD[:1], "", 7,
    ),
    "etcd never considers the members connected": (
        "member.add", new(51), lambda c: c.fail("member.add", BUSY, times=999), [], BUSY, 60,
    ),
    "it was added and removed since": (
        "member.add", new(3, 9), lambda c: None, [], Refused("n3 has been removed since it was added"), 0,
    ),
    "it was added already": ("member.add", new(3, 3), lambda c: None, [], "n3 is already a member", 0),
    "it was added and has not started": (
        "member.add", new(3), lambda c: setattr(c.seat(3), "started", False), [], "3 is already a member", 0,
    ),
    "another member has the peer URL": (
        "member.add", new(3), lambda c: None, [], Refused("another console has added n3 as member 3"), 0,
    ),
    "the learner is removed before its promotion": (
        "member.promote", new(51), lambda c: None, [], Refused("n51 is not a member"), 0,
    ),
    "already a voter": ("member.promote", new(3, 3), lambda c: None, [], "n3 is already a voter", 0),
    "its peer URL is changed": (
        "member.update", {"member": 3, "peer_urls": ["http://b"]}, lambda c: None,
        ["n1: n3 is at http://b"], "updated the peer URLs", 0,
    ),
    "the MemberUpdate response is lost": (
        "member.update", {"member": 3, "peer_urls": ["http://b"]},
        lambda c: c.fail("member.update done", LOST), ["n1: n3 is at http://b"], "updated the peer URLs", 0,
    ),
    "the MemberUpdate request is lost": (
        "member.update", {"member": 3, "peer_urls": ["http://b"]}, lambda c: c.fail("member.update", LOST),
        [], OutcomeUnknown("no answer in 8 s"), 0,
    ),
    "it has that peer URL": (
        "member.update", {"member": 3, "peer_urls": [peer(3)]}, lambda c: None, [], "already updated", 0,
    ),
    "a node has no member": (
        "node.prepare", {"node": "n51", "peer_url": peer(51), "client_url": client(51)}, lambda c: None,
        [], Refused("n51: no member has the peer URL"), 0,
    ),
    "there is no leader": (
        "member.remove", new(3, 3), lambda c: setattr(c.world, "leader", 0),
        [], Refused("no leader: the membership cannot change"), 0,
    ),
    "all confirm that it is gone": (
        "member.remove", new(3, 3), lambda c: None, REMOVE[:1], "all 2 responding members", 0,
    ),
    "one confirms it": (
        "member.remove", new(3, 3), lambda c: c.on("member.remove done", lambda: silent(c, 2)),
        REMOVE[:1], "the only responding member", 0,
    ),
    "no other member can lead": (
        "member.remove", new(1, 1), lambda c: silent(c, 2, 3), [], Refused("n1 is the leader"), 0,
    ),
    "the leadership transfer has no effect": (
        "member.remove", new(1, 1), lambda c: changing(c, "fresh", lambda c: setattr(c.world, "leader", 1)),
        ["n1: move leadership to n2"], Refused("n1 is still the leader"), 8,
    ),
    "the leader is unreachable for the transfer": (
        "member.remove", new(1, 1), lambda c: c.fail("move_leader", LOST), [],
        OutcomeUnknown("no answer in 8 s"), 8,
    ),
    "the leader is re-elected and no other member can lead": (
        "member.remove", new(1, 1), lambda c: c.on("fresh", lambda: leads_alone(c), 3),
        ["n1: move leadership to n2"], Refused("no other healthy voter"), 0,
    ),
}  # fmt: skip
"""Per scenario: the executor, its arguments, the script, the requests sent, the result, and the duration."""


@pytest.mark.parametrize("what", ALONE)
def test_executor_checks_the_cluster_before_acting(cluster: Cluster, what: str) -> None:
    """The cluster may have changed since the guards passed."""
    verb, args, script, sent, message, seconds = ALONE[what]
    script(cluster)
    began, heard = cluster.clock.now, list[int]()
    with reporting_to(lambda text, fraction: None, lambda urls, member: heard.append(member)):
        if isinstance(message, Exception):
            with pytest.raises(type(message), match=str(message)):
                EXECUTORS[verb](step_args(verb, args), cluster)
        else:
            assert message in StepResult.of(EXECUTORS[verb](step_args(verb, args), cluster)).text
    assert cluster.sent == sent
    assert cluster.clock.now - began == pytest.approx(seconds, abs=0.3)
    known = {seat.id for seat in cluster.world.seats if peer(seat.number) in args.get("peer_urls", ())}
    assert set(heard) == (known if verb == "member.add" and not isinstance(message, Exception) else set())


@pytest.mark.parametrize(
    ("rows", "found"),
    [
        ((1, 2), (2, [])),
        # The removed member's own list, other clusters' lists and earlier responses are ignored.
        ((3, 1), (1, [])),
        ((7,), (0, [])),
    ],
)
def test_removal_is_confirmed_only_by_the_remaining_members(
    rows: tuple[int, ...], found: tuple[int, list[str]]
) -> None:
    shot = simple(3)
    others = tuple(m for m in shot.members if m.id != 3)
    answers = {url(n): answer(n, cluster=CLUSTER) for n in rows}
    shot = picture(shot.members, shot.nodes, answers)
    context = SimpleNamespace(writer=lambda _id: SimpleNamespace(member_list=lambda _timeout: others))
    assert executors._poll_member_lists(OfMember(3), shot, cast("Context", context)) == found


def test_new_member_id_is_stored_immediately(cluster: Cluster, tmp_path: Path) -> None:
    """A resumed plan uses the ID to check that the node still has the same member."""
    store, plan = PlanStore(tmp_path / "plans"), planned(cluster, "add-member")
    cluster.fail("node.prepare", NodeError("no space left"))
    assert run(plan, cluster, store=store).outcome is FAILED
    kept = store.get(plan.id)
    assert kept is not None
    new_ids = {step.args.member for step in kept.plan.steps if "peer_urls" in step.args.stored()}
    assert new_ids == {cluster.seat(51).id}


@pytest.mark.parametrize(("failures", "warns"), [(1, False), (100, True)])
def test_removal_that_may_not_survive_a_crash_is_a_warning(
    cluster: Cluster, failures: int, warns: bool
) -> None:
    plan = planned(cluster, "remove-member", "n3")
    result = run(plan, cluster.fail("alarms", LOST, times=failures))
    assert result.outcome is DONE
    assert any("removal of n3 survives a crash" in note.text for note in result.notes) is warns
