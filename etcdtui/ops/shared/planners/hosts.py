"""Plans for nodes that are started and stopped one by one: hosts, containers and local processes."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from etcdtui import paths
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.notes import Notes, StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes.executors import stop
from etcdtui.ops.shared.nodes.steps import Pair, bare_stop, start_again, start_step, stop_step
from etcdtui.providers.base import STOP_TIMEOUT, Provider, is_managed
from etcdtui.providers.capabilities import has_hosts, lifecycle_of, provisioning_of
from etcdtui.providers.operation import Operation, joined
from etcdtui.suggestions import Option


@dataclass(frozen=True)
class HostPlanner:
    """`StatefulSetPlanner` has the same members."""

    provider: Provider
    starts_together = False
    """Whether all nodes start with one call, so that a plan cannot choose their order."""
    stop_order = "the leader is stopped last, so that leadership does not move"
    has_ordinals = False
    """Whether nodes are added and removed only at the end of a sequence."""
    has_volumes = False
    """Whether a node gets rid of its data by a new volume, instead of an archive."""
    is_unready_in_alarm = False
    """Whether clients are kept away from a node while an alarm is active."""

    # -- nodes -----------------------------------------------------------------------------

    def is_controlled(self, _node: Node, /) -> bool:
        """Return whether a controller keeps starting a node, also after it has failed."""
        return False

    def restarts_in_place(self, node: Node, /) -> bool:
        """Return whether a single step restarts the node, as for a static pod."""
        lifecycle = self.provider.lifecycle
        return lifecycle is not None and lifecycle.plan_restart(node.name) is not None

    def stop_all(self, pairs: Sequence[Pair], /) -> list[Step]:
        """Stop the non-voters first and the leader last, so that leadership never has to move."""
        ordered = sorted(pairs, key=lambda pair: (_leads(pair), bool(pair[0] and pair[0].is_voter)))
        return [stop_step(self.provider, row, node, ()) for row, node in ordered]

    def bare_stops(self, pairs: Sequence[Pair], /) -> list[Step]:
        """Stop at least these nodes, without guards or undo."""
        return [bare_stop(row, node, lifecycle_of(self.provider).plan_stop(node.name)) for row, node in pairs]

    def bare_starts(self, nodes: Sequence[Node], /) -> list[Step]:
        """Start at least these nodes, without guards or undo, and wait only for their processes."""
        return [start_step(self.provider, None, node, wait=False, guard=False) for node in nodes]

    # -- settings, files and versions ------------------------------------------------------

    def calls_around_edit(
        self, _state: ClusterState, name: str, /
    ) -> tuple[list[Operation], list[Operation]]:
        """Return the calls of `restart_with_edit` before and after the edit."""
        lifecycle = lifecycle_of(self.provider)
        return [lifecycle.plan_stop(name).after_edit()], [lifecycle.plan_start(name).after_edit()]

    def restart_with_edit(
        self, context: Context, name: str, edit: Callable[[], StepResult], /
    ) -> tuple[StepResult, str]:
        """Return the result of the edit, and the `Node.run` that has yet to exit, if any."""
        # Stop first: the kubelet would react to an edited manifest, and stopping saves a process's old flags.
        stop(lifecycle_of(self.provider), name, STOP_TIMEOUT)
        edited = edit()
        start_again(name, context)
        return edited, ""

    def deliver_files(self, _names: Iterable[str], /) -> None:
        """Speed up the arrival of changed files on these nodes."""

    def ways_to_install(self) -> tuple[str, ...]:
        """Return the hints for a version that is not available."""
        if has_hosts(self.provider):
            return (f"or give its tarball as {Option('release')}, which is copied to the hosts",)
        return (f"unpack a release of etcd into a directory in {paths.cache_dir() / 'etcd'}",)

    # -- removed members -------------------------------------------------------------------

    def is_out_of_reach(self, node: Node, /) -> bool:
        """Return whether the node of a removed member cannot be changed."""
        return node.run_state is RunState.UNKNOWN

    def stop_removed(self, row: EndpointRow, /) -> list[Step]:
        """Stop the node of a removed member, which must not start again. No step if it is out of reach."""
        if self.provider.lifecycle is None or row.node is None or self.is_out_of_reach(row.node):
            return []
        (stop,) = self.bare_stops([(None, row.node)])
        return [stop.with_fields(member=row.member_id)]

    def decommission(self, node: str, /) -> Operation:
        operation = provisioning_of(self.provider).plan_decommission(node)
        if not operation.commands:
            return operation
        # The executor stops the node once more, because its service manager may have restarted it.
        stop = replace(lifecycle_of(self.provider).plan_stop(node), summary="stop etcd if it still runs")
        return joined((stop, operation))

    def prepare_decommission(self, context: Context, name: str, /) -> bool:
        """Stop a node that may have been restarted. Return whether there is anything to decommission."""
        if context.fresh().node(name) is None:
            return False
        stop(lifecycle_of(self.provider), name, STOP_TIMEOUT)
        return True

    def removal_notes(self, node: Node, /) -> Notes:
        text = f"{sanitize(node.name)} is stopped and decommissioned; its data is archived"
        return (text,) if is_managed(self.provider) else ()

    # -- restores and recoveries -----------------------------------------------------------

    def left_out(self, state: ClusterState, /) -> list[Node]:
        """Return the nodes that keep their old data, because they cannot be reached."""
        return [node for node in state.nodes if node.unreachable]

    def is_rebuilt(self, pair: Pair, /) -> bool:
        """Return whether a node gets the new data, given that the member list is known."""
        row, _ = pair
        return row is not None and row.member is not None

    def dry_run(self) -> tuple[Step, ...]:
        """Check everything that a restore needs. Raises ProviderError if it is impossible."""
        return ()

    def stop_for_rebuild(self, pairs: Sequence[Pair], /, *, healthy: bool = True) -> tuple[Step, ...]:
        """Stop all running nodes, the leader last.

        Args:
            healthy: whether the undo waits for healthy members. Use False if there is no quorum.
        """
        running = [(row, node) for row, node in pairs if not node.run_state.has_ended or node.may_restart]
        return tuple(
            replace(
                stop_step(self.provider, row, node, ()),
                # A node in a crash loop would fail to start again, and with it the whole undo.
                undo=None if node.may_restart else start_step(self.provider, row, node, wait=healthy),
            )
            for row, node in sorted(running, key=_leads)
        )

    def stop_for_salvage(self, pairs: Sequence[Pair], /) -> tuple[Step, ...]:
        """Stop all nodes, including failed ones that a service manager would restart."""
        answering = [(row, node) for row, node in pairs if row is not None and row.reading.answered]
        silent = (pair for pair in pairs if pair not in answering)
        looping = [(row, node) for row, node in silent if node.run_state is not RunState.STOPPED]
        return (*self.bare_stops(looping), *self.stop_for_rebuild(answering, healthy=False))

    def start_rebuilt(self, pairs: Sequence[Pair], token: str, /) -> list[Step]:
        """Start the restored nodes; undoing the steps stops them."""
        steps = []
        for row, node in pairs:
            start = start_step(self.provider, row, node, wait=False, guard=False)
            if not has_hosts(self.provider):
                # A local node has its settings in its command line, which is known only after the restore.
                start = start.with_call(f"start etcd as restored, with --initial-cluster-token {token}")
            steps.append(replace(start, undo=bare_stop(row, node)))
        return steps


def _leads(pair: Pair) -> bool:
    row, _ = pair
    return row is not None and row.state is State.LEADER
