"""The order in which a plan adds or removes several members and their pods. No cluster runs."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import Reading, State
from etcdtui.ops.arguments.members import (
    DecommissionNode,
    DiscardData,
    Joined,
    NodeDecommissioned,
    RemoveMember,
)
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan, finish_plan
from etcdtui.providers.process_identity import current
from tests.providers.kube.sets import shape_of
from tests.providers.kube.statefulset.pods.offline import BY_ID, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen


def shrinking_steps(offline, *, silent="", **options):
    shape = shape_of()
    provider = offline(Objects(shape))
    state = seen(provider, shape)
    rows = (replace(row, reading=Reading(State.DOWN)) if row.name == silent else row for row in state.rows)
    request = Request(replace(state, rows=tuple(rows)), provider, None, {"voters": 1, **options}, "p")
    steps = BY_ID["scale"].plan(request).steps
    return [step for step in steps if isinstance(step.args, (RemoveMember, DecommissionNode, DiscardData))]


def outline(steps):
    return [" ".join(filter(None, (step.verb, step.args.stored().get("part"), step.node))) for step in steps]


def test_next_member_is_removed_while_the_previous_pod_terminates(offline):
    steps = shrinking_steps(offline, delete_data=True)

    assert outline(steps) == [
        "member.remove etcd-2", "node.retire begin etcd-2",
        "member.remove etcd-1", "node.retire begin etcd-1",
        "node.retire finish etcd-2", "node.discard etcd-2",
        "node.retire finish etcd-1", "node.discard etcd-1",
    ]  # fmt: skip
    assert [step.node for step in steps if step.awaits(NodeDecommissioned)] == ["etcd-2", "etcd-1"]
    assert all(step.guards for step in steps)


def test_pod_that_does_not_respond_is_gone_before_the_next_removal(offline):
    assert outline(shrinking_steps(offline, silent="etcd-2")) == [
        "member.remove etcd-2", "node.retire etcd-2", "member.remove etcd-1", "node.retire etcd-1",
    ]  # fmt: skip


def test_data_is_compared_while_the_last_new_voter_is_watched(offline):
    shape = shape_of()
    provider = offline(Objects(shape))
    request = Request(seen(provider, shape), provider, None, {"voters": 5}, "p")
    steps = BY_ID["scale"].plan(request).steps

    verbs = [step.verb for step in steps]
    assert verbs[-3:] == ["node.require-data", "hash.compare", "wait"] and verbs.count("hash.compare") == 1
    watch = steps[-1].verify
    assert isinstance(watch, Joined)
    assert (watch.node, watch.hold) == ("etcd-4", 5)


@pytest.mark.parametrize(
    ("listed", "repeated"),
    [
        ((), []),
        (("etcd-1",), ["node.retire begin etcd-1"]),
        (("etcd-1", "etcd-2"), ["node.retire begin etcd-2", "node.retire begin etcd-1"]),
    ],
)
def test_resume_scales_down_again_if_the_pods_are_back(offline, listed, repeated):
    shape = shape_of()
    provider = offline(Objects(shape))
    state = seen(provider, shape)
    plan = BY_ID["scale"].plan(Request(state, provider, None, {"voters": 1}, "p"))

    failed = next(at for at, step in enumerate(plan.steps) if step.args.stored().get("part") == "finish")
    marks = (StepStatus.DONE if at < failed else StepStatus.PENDING for at in range(len(plan.steps)))
    entry = StoredPlan(plan, tuple(map(StepState, marks)), "lab", "kube", current(), {}, "")
    nodes = tuple(node for node in state.nodes if node.name in ("etcd-0", *listed))
    rest = finish_plan(InterruptedPlan(entry, ""), replace(state, nodes=nodes), "rest")

    steps = [step for step in rest.steps if isinstance(step.args, DecommissionNode)]
    assert outline(steps) == [*repeated, "node.retire finish etcd-2", "node.retire finish etcd-1"]
