"""Rolling restart plans: the node order, and that no step breaks the quorum in random clusters."""

from dataclasses import replace

import pytest
from hypothesis import given, settings

from etcdtui.errors import EtcdtuiError, GuardRefused, UsageError
from etcdtui.model.cluster import RunState
from etcdtui.model.state.quorum import transferee
from etcdtui.ops.actions.rolling import ROLLING_RESTART
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.rolling import steps
from etcdtui.ops.shared.rolling.checks import is_healthy
from tests.ops.actions.rolling.planning import verbs
from tests.ops.reviews import evaluate
from tests.ops.stored_args import check_args
from tests.ops.worlds import (
    PlanningProvider,
    World,
    answer,
    member,
    node,
    picture,
    silent,
    simple,
    url,
    worlds,
)
from tests.support.notes import note_lines


def test_followers_first_and_the_leader_last_after_moving_leadership() -> None:
    plan = ROLLING_RESTART.plan(Request(simple(3, leader=1), PlanningProvider()))
    assert verbs(plan) == ["stop n2", "start n2", "stop n3", "start n3", "move 2", "stop n1", "start n1"]
    assert "leadership is transferred to n2" in note_lines(plan)[1]
    assert plan.member_ids == (2, 3, 1)
    assert Plan.from_json(plan.to_json()) == plan
    assert all(s.verify is not None for s in plan.steps)
    assert [s.undo.verb if s.undo else "" for s in plan.steps[:2]] == ["node.start", ""]


def test_unhealthy_members_and_learners_come_before_healthy_voters() -> None:
    numbers = (1, 2, 3, 4, 5)
    state = picture(
        (*(member(n) for n in numbers), member(6, learner=True)),
        (*(node(n, {4: RunState.FROZEN, 5: RunState.FAILED}.get(n, RunState.RUNNING)) for n in range(1, 7)),),
        {
            **{url(n): answer(n, 2) for n in (1, 2, 3)},
            url(4): silent(),
            url(5): silent(),
            url(6): answer(6, 2, learner=True),
        },
    )
    plan = ROLLING_RESTART.plan(Request(state, PlanningProvider()))
    assert verbs(plan) == [
        "stop n4", "start n4", "start n5", "stop n6", "start n6", "stop n1", "start n1", "stop n3",
        "start n3", "move 1", "stop n2", "start n2",
    ]  # fmt: skip
    # n5 may still be down while n4 starts. After n5 has started, all members must be healthy.
    settled = [s.verify for s in plan.steps if s.verb == "node.start"]
    assert [check.stored()["apart"] for check in settled if check] == [[4, 5], [5], [], [], [], []]


def test_rolling_restart_needs_a_quorum_a_member_list_and_a_valid_pause() -> None:
    with pytest.raises(
        GuardRefused, match=r"1 of 3 voters responding, 2 needed: quorum lost \(start the stopped"
    ):
        ROLLING_RESTART.plan(Request(simple(3, down=(2, 3)), PlanningProvider()))
    with pytest.raises(UsageError, match="member list is not known"):
        ROLLING_RESTART.plan(Request(replace(simple(3), members_known=False), PlanningProvider()))
    with pytest.raises(UsageError, match=r"--pause 1: etcd only treats a member as connected after 5 s"):
        ROLLING_RESTART.plan(Request(simple(3), PlanningProvider(), options={"pause": 1.0}))


def test_restarting_a_single_member_requires_an_override() -> None:
    plan = ROLLING_RESTART.plan(Request(simple(1), PlanningProvider()))
    assert plan.dangerous
    assert verbs(plan) == ["stop n1", "start n1"]
    verdict = evaluate(plan.steps[0].guards[0], simple(1))
    assert not verdict.ok
    assert verdict.overridable
    assert "the cluster rejects writes" in note_lines(plan)[1]


def test_no_node_is_stopped_while_another_is_unhealthy() -> None:
    plan = ROLLING_RESTART.plan(Request(simple(5), PlanningProvider()))
    stop = plan.steps[0]
    hurt = simple(5, down=(5,))
    assert [evaluate(check, hurt).ok for check in stop.guards] == [True, False]
    assert "n5 is down" in evaluate(stop.guards[1], hurt).reason
    assert all(evaluate(check, simple(5)).ok for check in stop.guards)


def test_node_is_settled_after_all_members_are_healthy_for_five_seconds() -> None:
    check = check_args("settled", node="n2", member=2, apart=[], hold=5.0, version=None)
    assert (run_check(check, simple(3)).done, run_check(check, simple(3)).stable_for) == (True, 5.0)
    assert not run_check(check, simple(3, down=(3,))).done
    gone = run_check(check, simple(3, down=(2,)))
    assert (gone.done, gone.lost, gone.stable_for) == (False, True, 3.0)
    other = run_check(check_args("settled", {**check.stored(), "version": "3.6.1"}), simple(3))
    assert (other.lost, other.text) == (True, "n2 runs etcd 3.5.1, not 3.6.1")


def test_leadership_moves_only_to_a_healthy_voter_that_is_up_to_date() -> None:
    guard = check_args("leader-target", {"from": 1, "target": 3})
    assert evaluate(guard, simple(3)).ok
    assert not evaluate(guard, simple(3, down=(3,))).ok
    assert evaluate(guard, simple(3, leader=2)).reason == "n2 leads already"
    behind = answer(3)
    assert behind.status is not None
    late = picture(
        tuple(member(n) for n in (1, 2, 3)),
        tuple(node(n) for n in (1, 2, 3)),
        {
            url(1): replace(behind, status=replace(behind.status, member_id=1, raft_index=9000)),
            url(2): replace(behind, status=replace(behind.status, member_id=2, raft_index=8999)),
            url(3): behind,
        },
    )
    assert "8901 raft entries behind" in evaluate(guard, late).reason
    target = transferee(late)
    assert target is not None
    assert target.name == "n2"


@settings(max_examples=100, deadline=None)
@given(worlds())
def test_no_planned_stop_breaks_the_quorum(world: World) -> None:
    """The guards of each stop must refuse it if it would break the quorum."""
    try:
        plan = ROLLING_RESTART.plan(Request(world.state, PlanningProvider()))
    except EtcdtuiError:
        return
    seen = [step.args.node for step in plan.steps if step.verb == "node.start"]
    assert len(seen) == len(set(seen))
    wells = [is_healthy(world.state, r) for r, _ in steps.plan_order(world.state).pairs]
    assert wells == sorted(wells)
    for number, step in enumerate(plan.steps):
        if step.verb != "node.stop":
            continue
        # Two nodes are never down at once: every earlier stop has a matching start.
        stopped = [s.args.node for s in plan.steps[:number] if s.verb == "node.stop"]
        started = [s.args.node for s in plan.steps[:number] if s.verb == "node.start"]
        assert set(stopped) <= set(started)
        if all(evaluate(check, world.state).ok for check in step.guards):
            lost = {r.member_id for r in world.state.rows if r.node and r.node.name == step.args.node}
            left = len(world.voting - lost)
            assert left >= world.quorum or not world.voting & lost or len(world.voting) < world.quorum
