"""Plans for the pods of a StatefulSet, which a controller starts and stops together."""

import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState
from etcdtui.model.notes import Notes, StepResult
from etcdtui.ops.arguments.nodes import NodesDown, StopAll
from etcdtui.ops.arguments.recovery import DryRunRestore, NodesRunning, NodesStopped
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes.steps import Pair, start_all_step, stop_all_step
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import lifecycle_of, provisioning_of
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.parts.orchestration import Orchestration

MOUNT_REFRESH_INTERVAL = 1.0


@dataclass(frozen=True)
class StatefulSetPlanner:
    """`HostPlanner` describes the members."""

    provider: Provider
    parts: Orchestration
    starts_together = True
    stop_order = "all nodes are stopped together"
    has_ordinals = True
    has_volumes = True
    is_unready_in_alarm = True

    # -- nodes -----------------------------------------------------------------------------

    def is_controlled(self, node: Node, /) -> bool:
        return node.run_state is not RunState.STOPPED

    def restarts_in_place(self, _node: Node, /) -> bool:
        return True

    def stop_all(self, _pairs: Sequence[Pair], /) -> list[Step]:
        return [stop_all_step(self.provider, StopAll(), NodesDown(), start_all_step(self.provider))]

    def bare_stops(self, _pairs: Sequence[Pair], /) -> list[Step]:
        return [stop_all_step(self.provider, StopAll(hold=True), NodesStopped(), None)]

    def bare_starts(self, nodes: Sequence[Node], /) -> list[Step]:
        running = NodesRunning(tuple(pod.name for pod in nodes))
        return [replace(start_all_step(self.provider), verify=running)]

    # -- settings, files and versions ------------------------------------------------------

    def calls_around_edit(self, state: ClusterState, name: str, /) -> tuple[list[Operation], list[Operation]]:
        """Refuses a pod that loses its member when it is deleted."""
        if (node := state.node(name)) is None:
            return [], []
        return [], [joined([lifecycle_of(self.provider).plan_restart(node.name) or ""])]

    def restart_with_edit(
        self, context: Context, name: str, edit: Callable[[], StepResult], /
    ) -> tuple[StepResult, str]:
        edited = edit()
        node = context.fresh().node(name)
        if node is None or node.run_state is RunState.STOPPED:
            lifecycle_of(self.provider).plan_start(name).perform()
            return edited, ""
        if restart := lifecycle_of(self.provider).plan_restart(name):
            restart.run()
        return edited, node.run

    def deliver_files(self, names: Iterable[str], /) -> None:
        for name in names:
            self.parts.pods.refresh_mounts(name)
        time.sleep(MOUNT_REFRESH_INTERVAL)

    def ways_to_install(self) -> tuple[str, ...]:
        return ()

    # -- removed members -------------------------------------------------------------------

    def is_out_of_reach(self, node: Node, /) -> bool:
        """A pod on a lost machine can be changed, once its member is removed."""
        return node.run_state is RunState.UNKNOWN and not node.unreachable

    def stop_removed(self, _row: EndpointRow, /) -> list[Step]:
        """Decommissioning also stops the pod. A plain stop may be refused because it would lose data."""
        return []

    def decommission(self, node: str, /) -> Operation:
        return provisioning_of(self.provider).plan_decommission(node)

    def prepare_decommission(self, _context: Context, _name: str, /) -> bool:
        """A pod that was prepared but never created is not listed, and its join settings must still go."""
        return True

    def removal_notes(self, _node: Node, /) -> Notes:
        return ("the pods of removed members are deleted", *self.parts.pods.removal_notes())

    # -- restores and recoveries -----------------------------------------------------------

    def left_out(self, _state: ClusterState, /) -> list[Node]:
        """A StatefulSet cannot leave out a pod. One on a lost machine moves, or the plan is refused."""
        return []

    def is_rebuilt(self, pair: Pair, /) -> bool:
        """A pod starts with the others even if scripts removed its member, or it serves another cluster."""
        row, node = pair
        return self.parts.replicas.manages_members() or (
            row is not None and (row.member is not None or row.reading.answered or node.unreachable)
        )

    def dry_run(self) -> tuple[Step, ...]:
        return (Step.of(DryRunRestore(), "dry run of the restore", self.parts.volumes.plan_dry_run()),)

    def stop_for_rebuild(self, pairs: Sequence[Pair], /, *, healthy: bool = True) -> tuple[Step, ...]:
        """This includes failed pods, which would otherwise be restarted. The undo never waits for health."""
        del healthy
        (undo,) = self.bare_starts(
            [pod for _, pod in pairs if not (pod.run_state.has_ended or pod.unreachable)]
        )
        stop = StopAll(hold=True, fence=tuple(pod.name for _, pod in filter(_may_have_lost_data, pairs)))
        return (stop_all_step(self.provider, stop, NodesStopped(), undo),)

    def stop_for_salvage(self, pairs: Sequence[Pair], /) -> tuple[Step, ...]:
        return self.stop_for_rebuild(pairs)

    def start_rebuilt(self, pairs: Sequence[Pair], _token: str, /) -> list[Step]:
        (start,) = self.bare_starts([pod for _, pod in pairs])
        (stop,) = self.bare_stops(pairs)
        return [replace(start, undo=stop)]


def _may_have_lost_data(pair: Pair) -> bool:
    """A new member has never had any, and must still be able to join after an undo."""
    row, _ = pair
    return row is None or not (row.reading.answered or (row.member is not None and not row.member.started))
