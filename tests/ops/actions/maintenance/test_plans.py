"""The steps and step order of compaction and defragmentation plans."""

import json
from dataclasses import replace
from unittest.mock import Mock

import pytest
from hypothesis import given, settings

from etcdtui.errors import EtcdError, EtcdtuiError, GuardRefused
from etcdtui.model.cluster import Alarm, ClusterState, revision_at, with_revision
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.ops.actions.maintenance import actions
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan, finish_plan
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.maintenance.executors import still_compacts
from etcdtui.providers import process_identity
from tests.model.build import snapshot, up
from tests.ops.reviews import evaluate
from tests.ops.stored_args import check_args
from tests.ops.worlds import PlanningProvider, World, simple, worlds


def test_revision_lookup_by_time_covers_only_the_observed_period() -> None:
    history = with_revision(with_revision(with_revision((), 0.0, 5), 4.0, 7), 12.0, 9)
    assert history == ((0.0, 5), (12.0, 9))
    assert [revision_at(history, when) for when in (-1.0, 0.0, 11.9, 99.0)] == [None, 5, 5, 9]
    assert with_revision(history, 30.0, 2) == ((30.0, 2),)


def test_compacting_member_is_detected_by_its_bytes_in_use() -> None:
    """Defragmenting a member that is still compacting would copy the history, so its file
    would not shrink.
    """

    def used(*megabytes: float | None) -> ClusterState:
        sizes = [None if size is None else int(size * 1e6) for size in megabytes]
        return snapshot([up(n, db_size=40_000_000, db_size_in_use=size) for n, size in enumerate(sizes, 1)])

    assert still_compacts(used(2, 39, 2.1), 2) == (39_000_000, 2_000_000)
    assert still_compacts(used(2, 39, 2.1), 3) is None
    assert still_compacts(used(39, 39.5, 38), 2) is None
    assert still_compacts(used(0.02, 0.9, 0.02), 2) is None
    assert still_compacts(used(None, 39, None), 2) is None
    assert still_compacts(used(2, None, 2), 2) is None
    assert still_compacts(used(2, 39), 7) is None


@settings(max_examples=100, deadline=None)
@given(worlds())
def test_defrag_runs_one_at_a_time_with_the_leader_last(world: World) -> None:
    """Each responding voter is defragmented once, learners are skipped, and the leader hands over first."""
    options = {"min_free_percent": 0, "min_free_bytes": 0}
    try:
        plan = actions.plan_defrag(Request(world.state, PlanningProvider(), options=options, plan_id="p"))
    except EtcdtuiError:
        return
    assert Plan.from_json(json.loads(json.dumps(plan.to_json()))) == plan
    order = [step.args.member for step in plan.steps if step.verb == "member.defrag"]
    voters = {r.member_id for r in world.state.voters if r.reading.answered}
    assert len(order) == len(set(order))
    assert set(order) == voters
    leader = world.state.leader_id
    for number, step in enumerate(plan.steps):
        if step.args.stored().get("member") != leader or leader is None:
            continue
        assert order[-1] == leader
        before = plan.steps[number - 1]
        others = [r for r in world.state.voters if is_healthy_voter(world.state, r) and r.member_id != leader]
        assert (before.verb == "leader.move" and before.args.target != leader) == bool(others)


def test_interrupted_defrag_step_is_repeated_on_resume() -> None:
    """Space freed by a compaction appears only after the next write, so the verification can
    pass too early.
    """
    shot = simple(3, leader=1)
    plan = actions.plan_defrag(
        Request(
            shot,
            PlanningProvider(),
            options={"min_free_percent": 0, "min_free_bytes": 0, "pause": 0.0},
            plan_id="p",
        )
    )
    verify = plan.steps[0].verify
    assert verify is not None and run_check(verify, shot).done
    states = (StepState(StepStatus.RUNNING), *[StepState()] * (len(plan.steps) - 1))
    left = InterruptedPlan(StoredPlan(plan, states, "lab", "paper", process_identity.current(), {}, ""), "")
    assert [s.verb for s in finish_plan(left, shot, "q").steps] == [s.verb for s in plan.steps]


def test_defrag_guard_transfers_leadership_and_refuses_a_down_member() -> None:
    shot = simple(3, leader=1)
    leads = evaluate(check_args("defrag-target", member=1), shot)
    assert leads.ok
    assert "n1 is the leader: leadership is transferred to n2 first" in leads.reason
    assert evaluate(check_args("defrag-target", member=2), shot).ok
    gone = evaluate(check_args("defrag-target", member=2), simple(3, down=(2,)))
    assert (gone.ok, gone.overridable) == (False, False)


@pytest.mark.parametrize("source", ["status", "metrics", "option"])
def test_free_space_keeps_the_history_if_no_database_fits_the_quota(source: str) -> None:
    def plan(quota: int) -> Plan:
        reading = up(1, db_size_quota=quota if source == "status" else None)
        request = Request(snapshot([reading], alarms=[Alarm(1, "NOSPACE")]), PlanningProvider(), plan_id="p")
        if source == "option":
            request = replace(request, options={"quota": quota})
        elif source == "metrics":
            metric = "etcd_server_quota_backend_bytes"
            api = Mock(**{"read_range.side_effect": EtcdError("no history")})
            api.metrics.return_value.metrics = f"\n# TYPE {metric} gauge\n{metric} {quota}\n".encode()
            request = replace(request, reader=lambda _: api)
        return actions.plan_free_space(request)

    with pytest.raises(GuardRefused, match=r"n1 has a quota of 8192 bytes.*settings set quota-backend-bytes"):
        plan(8192)
    for usable in (100_000, -1):
        assert plan(usable).steps[0].verb == "store.compact"
