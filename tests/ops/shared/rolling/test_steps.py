"""The per-node steps of a rolling change: stop and start on hosts, or a single restart call for pods."""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.errors import CannotPlan, NotOffered, UsageError
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.notes import NoteKind
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.rolling import DowngradeReady, SwitchVersion
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.rolling.pods import pull_steps
from etcdtui.ops.shared.rolling.steps import cancel_steps, order_notes, plan_order, steps, switch_step
from etcdtui.providers.base import Provider
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.actions.rolling.planning import says
from tests.ops.stored_args import check_args
from tests.ops.worlds import (
    ManagingProvider,
    OrchestratedProvider,
    PlanningProvider,
    answer,
    member,
    node,
    picture,
    shown,
    url,
)


class Releases:
    """Fake provider mixin whose nodes all run `release`. An empty release means that it is unknown."""

    def __init__(self, release: str = "3.5.1") -> None:
        self.release = release

    def plan_switch(self, node, version):
        return shown(f"switch {node} to {version}")

    def plan_start(self, node, version=""):
        return shown(f"start {node} with {version}" if version else f"start {node}")

    def plan_stop(self, node, timeout=0):
        return shown(f"stop {node}")

    def node_release(self, node: str) -> str:
        return self.release

    def releases(self) -> tuple[Any, ...]:
        return ()

    def node_settings(self, node: str) -> tuple[Any, ...]:
        return ()


class Pods(Releases, OrchestratedProvider):
    """A fake StatefulSet provider."""

    def plan_restart(self, node):
        return shown(f"restart {node}")

    def plan_upgrade(self, node, version):
        return shown(f"restart {node} with {version}")

    def plan_pull(self, node, image, version):
        return shown(f"pull {image}")

    def node_image(self, node: str, version: str = "") -> str:
        return f"etcd:{version or self.release}"


class Hosts(Releases, ManagingProvider):
    """A fake provider that stops and starts nodes separately."""


def made(state: ClusterState, provider: Provider, version: str = "") -> tuple[Step, ...]:
    return steps(provider, plan_order(state), version)


def runs(state: ClusterState) -> ClusterState:
    for number in (1, 2, 3):
        state = with_node(state, number, run=f"run {number}")
    return state


def verbs(found: tuple[Step, ...]) -> list[str]:
    return [
        f"{step.verb} {step.args.stored().get('node', step.args.stored().get('target'))}" for step in found
    ]


def test_pods_are_restarted_by_one_call_each() -> None:
    plan = made(runs(seen(3)), Pods())
    assert verbs(plan) == ["node.restart n2", "node.restart n3", "leader.move 2", "node.restart n1"]
    first = plan[0]
    assert first.verify == check_args(
        "settled", node="n2", member=2, apart=[], hold=5.0, version=None, run="run 2"
    )
    assert [guard.stored().get("apart") for guard in first.guards] == [None, [2]]
    # A stopped pod is started instead of restarted.
    start = made(seen(3, down=(3,)), Pods())[0]
    assert (start.verb, start.call) == ("node.start", "start n3")


def test_pods_are_upgraded_by_one_undoable_call_each() -> None:
    plan = made(runs(seen(3)), Pods(), "3.5.9")
    assert verbs(plan) == ["node.renew n2", "node.renew n3", "leader.move 2", "node.renew n1"]
    step = plan[0]
    # The step records the member ID, because another member may run on the node when it is undone.
    args = {"node": "n2", "member": 2}
    assert (step.call, step.args.stored()) == (
        "restart n2 with etcd:3.5.9",
        {**args, "version": "3.5.9", "image": "etcd:3.5.9"},
    )
    assert [guard.stored().get("apart") for guard in step.guards] == [None, [2]]
    assert step.verify is not None and step.undo is not None and step.undo.verify is not None
    assert (step.verify.version, step.verify.run) == ("3.5.9", "run 2")
    assert step.undo.args.stored() == {**args, "version": "3.5.1", "image": "etcd:3.5.1"}
    assert step.undo.guards[0] == check_args("way-back", version="3.5.1")
    assert step.undo.verify.version == "3.5.1"
    # There is no undo if the previous version is unknown or the same.
    assert made(runs(seen(3)), Pods(""), "3.5.9")[0].undo is None
    assert made(runs(seen(3)), Pods("3.5.9"), "3.5.9")[0].undo is None
    # A pod that already reports the target version is not required to restart.
    again = made(says(runs(seen(3)), 2, version="3.5.9"), Pods(), "3.5.9")
    assert [s.verify.run for s in again[:2] if s.verify] == [None, "run 3"]
    # A stopped pod is switched and then started.
    stopped = made(seen(3, down=(3,)), Pods(), "3.5.9")
    assert verbs(stopped)[:2] == ["release.switch n3", "node.start n3"]


def test_unmanaged_and_pending_unhealthy_members_are_excluded_from_health_checks() -> None:
    away = with_node(seen(5, down=(4, 5)), 4, run_state=RunState.FAILED)
    rows = tuple(replace(row, node=None) if row.name == "n5" else row for row in away.rows)
    rolling = plan_order(replace(away, rows=rows))
    assert (set(rolling.exclude), set(rolling.broken)) == ({5}, {4})
    assert [node.name for _, node in rolling.pairs] == ["n4", "n2", "n3", "n1"]
    planned = steps(PlanningProvider(), rolling)
    assert verbs(planned)[:3] == ["node.start n4", "node.stop n2", "node.start n2"]
    starts = [step.verify.stored()["apart"] for step in planned if step.verb == "node.start" and step.verify]
    assert starts == [[4, 5], [5], [5], [5]]
    assert planned[1].guards[1] == check_args("others-well", apart=[2, 5])


def test_rolling_change_needs_managed_nodes_and_a_capable_provider() -> None:
    nowhere = tuple(replace(row, node=None) for row in seen(3).rows)
    with pytest.raises(UsageError, match="no member runs on a node of this profile"):
        plan_order(replace(seen(3), rows=nowhere))
    with pytest.raises(NotOffered, match="paper providers cannot manage nodes"):
        made(seen(3), PlanningProvider(), "3.5.9")
    assert plan_order(seen(3), 5.0).stable_for == 5.0


def test_review_and_step_name_the_same_image() -> None:
    planned = steps(Pods(), plan_order(seen(1)), "3.5.9", image="mirror/etcd:3.5.9")
    (step,), (pull,) = planned, pull_steps(Pods(), planned)
    assert step.args.image == pull.args.image == "mirror/etcd:3.5.9"
    assert step.call == "restart n1 with mirror/etcd:3.5.9"
    assert (step.undo.args.image, step.undo.call) == ("etcd:3.5.1", "restart n1 with etcd:3.5.1")


def test_review_shows_the_order_and_the_interim_leader() -> None:
    order, leader = order_notes(plan_order(seen(3)))
    assert order.text == "one node at a time: n2, n3, n1; the cluster must be healthy for 5 s in between"
    assert leader.text == "n1 is the leader and comes last: leadership is transferred to n2 first"
    _, alone = order_notes(plan_order(seen(1)))
    assert alone.kind is NoteKind.WARNING and "no other voter can take over" in alone.text
    away = tuple(replace(row, node=None) if row.name == "n1" else row for row in seen(3).rows)
    assert len(list(order_notes(plan_order(replace(seen(3), rows=away))))) == 1


def test_undo_of_a_host_upgrade_has_the_version_and_quorum_guards() -> None:
    stop, switch, start = made(seen(3), Hosts(), "3.5.9")[:3]
    assert verbs((stop, switch, start)) == ["node.stop n2", "release.switch n2", "node.start n2"]
    assert start.undo is not None
    assert start.undo.guards == (check_args("way-back", version="3.5.1"), stop.guards[0])
    # The switch is repeated on resume, because not every provider knows a stopped node's version.
    assert switch.again


def test_unhealthy_members_precede_learners_and_healthy_unmanaged_ones_are_checked() -> None:
    mixed = seen(3, down=(3,), learner="answers")
    rows = tuple(
        replace(row, node=replace(row.node, name="z3")) if row.name == "n3" and row.node else row
        for row in mixed.rows
    )
    assert [node.name for _, node in plan_order(replace(mixed, rows=rows)).pairs[:2]] == ["z3", "n9"]
    rows = tuple(replace(row, node=None) if row.name == "n2" else row for row in seen(3).rows)
    assert plan_order(replace(seen(3), rows=rows)).exclude == frozenset()


@pytest.mark.parametrize(("image", "call"), [("", "switch n1 to 3.5.9"), ("etcd:x", "switch n1 to etcd:x")])
def test_switch_names_the_image_or_else_the_version(image, call):
    assert switch_step(Hosts(), SwitchVersion("n1", "3.5.9", image=image)).call == call


def test_failed_pod_is_restarted_without_a_new_version():
    state = with_node(runs(seen(3, down=(3,))), 3, run_state=RunState.FAILED)
    assert made(state, Pods())[0].call == "restart n3"


def test_review_says_that_no_node_is_restarted():
    notes = order_notes(replace(plan_order(seen(3)), pairs=()))
    assert [note.text for note in notes] == ["no node is restarted"]


def test_cancelled_downgrade_is_verified_on_the_members_that_can_respond(monkeypatch):
    monkeypatch.setattr("etcdtui.ops.shared.rolling.steps.downgrade_target", lambda _: "3.5.0")
    rolling = replace(plan_order(seen(3)), exclude=frozenset({2}), broken=frozenset({3}))
    (step,) = cancel_steps(seen(3), parse_version("3.6.17"), rolling)
    assert step.verify == DowngradeReady("3.5", enabled=False, apart=(2, 3))


def test_member_is_not_left_out_because_the_settings_on_its_host_cannot_be_read() -> None:
    def with_host(host: Node) -> ClusterState:
        readings = {url(n): answer(n, 1) for n in (1, 2, 3)}
        return picture(tuple(map(member, (1, 2, 3))), (node(1), host, node(3)), readings)

    other_etcd = Node("10.9.9.9", RunState.RUNNING)
    assert len(plan_order(with_host(other_etcd)).pairs) == 2

    unread = replace(other_etcd, unread_operations=Unknown("etcd.yaml: Input/output error"))
    with pytest.raises(CannotPlan, match=r"the node of n2 is unknown: etcd\.yaml"):
        plan_order(with_host(unread))
