"""The steps of restores and recoveries that only a StatefulSet has."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Node
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.recovery import ArchiveFormerNode, DryRunRestore, NodesRunning, NodesStopped
from etcdtui.ops.backups import snapshots
from etcdtui.ops.backups.executors import progress_reporter
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.plan import Check, Step
from etcdtui.ops.nodes import start_stop as nodes
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated


def dry_run_steps(provider: Provider) -> tuple[Step, ...]:
    """Return a dry run step if the provider supports one. Raises ProviderError if it cannot restore."""
    if provider.orchestration is None:
        return ()
    return (
        Step.of(DryRunRestore(), "dry run of the restore", provider.orchestration.volumes.plan_dry_run()),
    )


@executor(DryRunRestore)
def _dry_run(_args: DryRunRestore, context: Context) -> Operation:
    return orchestrated(context.provider).volumes.plan_dry_run()


def stop_step(provider: Provider, pods: Sequence[Node]) -> Step:
    """Return the step that stops all pods, including failed ones, which would otherwise be restarted."""
    undo = _start_all(provider, [pod for pod in pods if not pod.run_state.has_ended])
    return nodes.stop_all_step(provider, NodesStopped(), undo)


def start_step(provider: Provider, pods: Sequence[Node]) -> Step:
    """Return the step that starts all pods; undoing it stops them."""
    undo = nodes.stop_all_step(provider, NodesStopped(), None)
    return replace(_start_all(provider, pods), undo=undo)


def _start_all(provider: Provider, awaited: Sequence[Node]) -> Step:
    running = Check.of(NodesRunning(tuple(pod.name for pod in awaited)))
    return replace(nodes.start_all_step(provider), verify=running)


def archive_former_steps(provider: Provider, archive_id: str) -> Iterator[Step]:
    """Yield a step for each volume without a pod, on which scaling up would start the old cluster."""
    if provider.orchestration is not None:
        for node in provider.orchestration.volumes.former_nodes():
            title = f"archive the data of the former pod {sanitize(node)}"
            yield Step.of(
                ArchiveFormerNode(node, archive_id),
                title,
                provider.orchestration.volumes.plan_archive_former(node, archive_id),
            )


@executor(ArchiveFormerNode)
def _archive_former(args: ArchiveFormerNode, context: Context) -> StepResult:
    """Archive the data. The new cluster serves by now, so a failure is only a warning."""
    try:
        return orchestrated(context.provider).volumes.plan_archive_former(args.node, args.shelf).run()
    except ProviderError as error:
        text = f"{sanitize(args.node)} may still have its old data"
        advice = "delete its PVC before you raise the replicas, or the old cluster can start again"
        return StepResult(text, (warning(f"{text} ({sanitize(error.message, 200)}): {advice}"),))


def save_database_step(request: Request, node: str, path: Path) -> Step:
    """Return the step that copies a node's database file.

    The snapshot API may need a login, which needs a quorum.
    """
    known = request.state.cluster_id
    return Step.of(
        SaveStoppedNode(node, str(path), request.state.name, f"{known:x}" if known is not None else ""),
        f"save the database of {sanitize(node)}",
        orchestrated(request.provider).volumes.plan_read_database(node, lambda _size, _chunks: ""),
    )


@executor(SaveStoppedNode)
def _save_database(args: SaveStoppedNode, context: Context) -> Done:
    path = Path(args.path)

    def saved(status: snapshots.SnapshotStatus) -> str:
        return f"{path}: {status.sentence()}; from the data directory of {sanitize(args.node)}"

    def save(size: int, chunks: Iterator[bytes]) -> str:
        status, _ = SnapshotStore.at(path.parent).save(
            path.name,
            snapshots.with_checksum(chunks),
            size,
            lambda verified: verified.origin(args.cluster, args.cluster_id, args.node),
            progress_reporter(size),
        )
        return saved(status)

    if path.exists():
        # An interrupted run of this step has written it.
        return saved(snapshots.snapshot_status(path))
    return orchestrated(context.provider).volumes.plan_read_database(args.node, save)
