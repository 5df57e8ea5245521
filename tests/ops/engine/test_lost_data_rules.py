"""Plans that are refused or dropped to protect data. The states are built, and prove nothing about etcd."""

from dataclasses import replace

import pytest

from etcdtui.errors import Unreachable
from etcdtui.model.cluster import DataLoss
from etcdtui.ops.arguments.cluster import OnlyCopy, Settled
from etcdtui.ops.arguments.recovery import NewClusterHealthy, OldClusterUnused
from etcdtui.ops.engine import guards
from etcdtui.ops.engine.plan import Check, Outcome, Plan, Step
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import can_undo, interrupted_plans
from etcdtui.ops.engine.runner import run
from etcdtui.ops.recovery import resume_guards  # noqa: F401  # registers its guards
from tests.ops.engine.test_resume_steps import DOWN, START, STOP, UP, left
from tests.ops.engine.test_runner_timing import planned
from tests.ops.scripted import clock, cluster
from tests.ops.stored_args import stored_args
from tests.ops.worlds import CLUSTER

__all__ = ["clock", "cluster"]

NO_COPY, NO_LEADER = DataLoss(CLUSTER, 90, 1, 0.0), DataLoss(CLUSTER, 90, None, 0.0)
ON_N1 = NO_COPY._replace(keeper="n1")


def step(verb, **args):
    return Step(verb, stored_args(verb, **args), verb, verb)


SAVE, COPY_N1, COPY_N2 = step("backup.save"), step("data.copy", node="n1"), step("data.copy", node="n2")


@pytest.mark.parametrize(
    ("loss", "action", "steps", "is_refused"),
    [
        (None, "snapshot-save", (SAVE,), False),
        (NO_COPY, "snapshot-save", (SAVE,), True),
        (NO_COPY, "start-node", (START,), False),
        (NO_LEADER, "start-node", (START,), True),
        (NO_LEADER, "restore", (SAVE, START), False),
        (ON_N1, "start-node", (START,), True),
        (ON_N1, "recover-quorum", (COPY_N1, START), False),
        (ON_N1, "recover-quorum", (COPY_N2, START), True),
        (ON_N1, "recover-quorum", (COPY_N1, COPY_N2, START), True),
    ],
)
def test_only_harmful_plans_are_refused_after_a_loss(loss, action, steps, is_refused):
    state = replace(UP, data_loss=loss)
    found = guards.data_loss_checks(Plan("p", action, action, "lab", CLUSTER, steps), state)
    assert [check.is_a(OnlyCopy) for check in found] == [True] * is_refused
    assert not any(guards.evaluate(check, state).ok for check in found)


def test_loss_that_appears_during_a_plan_stops_it_before_a_step_that_may_restart_etcd(cluster):
    losses = iter([None])

    def check_data(state):
        return replace(state, data_loss=next(losses, ON_N1))

    first, second = planned(cluster), planned(cluster, "kill-node", "n3")
    result = run(replace(first, steps=(*first.steps, *second.steps)), cluster, check_data=check_data)
    assert (result.outcome, result.steps_done) == (Outcome.FAILED, 2)
    assert not cluster.fresh().node("n3").run_state.has_ended


def test_writes_to_the_old_cluster_need_an_accepted_loss():
    verdict = guards.evaluate(Check.of(OldClusterUnused(3)), UP)
    assert not verdict.yields(override=True, accept_data_loss=False)
    assert verdict.yields(override=False, accept_data_loss=True)


@pytest.mark.parametrize("own_guards", [(), (Check.of(Settled()),)])
def test_plan_checks_once_that_no_result_is_overdue(own_guards):
    plan = Plan("p", "stop-node", "stop", "lab", CLUSTER, (replace(STOP, guards=own_guards), START))
    added = guards.state_checks(plan, replace(UP, timed_out=("the member list",)))
    assert sum(check.is_a(Settled) for check in (*added, *own_guards)) == 1


def test_step_is_not_done_while_the_cluster_cannot_be_read(cluster):
    cluster.on("node.stop done", lambda: cluster.fail("fresh", Unreachable("lost"), times=1000))
    assert run(planned(cluster, "stop-node"), cluster).outcome is Outcome.FAILED


def test_plan_can_be_undone_only_after_a_step():
    assert can_undo(left("d-", STOP, START), DOWN)
    assert not can_undo(left("--", STOP, START), UP)


FOUNDED = replace(START, verify=Check.of(NewClusterHealthy(7, 3)))


@pytest.mark.parametrize(
    ("marks", "place", "later", "is_kept"),
    [
        ("ddd", "a", {}, False),
        ("ddf", "a", {}, False),
        ("df-", "a", {}, True),
        ("ddd", "a", {"place": "b"}, True),
        ("ddd", "a", {"place": ""}, False),
        ("ddd", "", {}, False),
        ("ddd", "a", {"founds": None}, True),
        ("ddd", "a", {"founds": CLUSTER}, True),
        ("ddd", "a", {"action": "scale"}, True),
    ],
)
def test_interrupted_plan_is_dropped_once_its_cluster_has_been_rebuilt(
    tmp_path, marks, place, later, is_kept
):
    store, old = PlanStore(tmp_path), left("d-", STOP, START, place=place).entry
    store.write(replace(old, saved="2026-01-01T00:00:00Z"))
    entry = left(marks, STOP, FOUNDED, START).entry
    plan = replace(entry.plan, **{"id": "p2", "action": "restore", "founds": 7, "place": "a"} | later)
    store.write(replace(entry, plan=plan, saved="2026-01-02T00:00:00Z"))
    store.retire("p2")
    assert len(interrupted_plans(store, replace(UP, name="lab"))) == is_kept
