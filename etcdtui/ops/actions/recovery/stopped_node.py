"""Saves the data of a stopped node as a snapshot. The snapshot API may need a login, which needs a quorum."""

from collections.abc import Callable, Iterator
from pathlib import Path

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.recovery.salvage_choice import NodeCopies
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.backups.progress import progress_reporter
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.recovery.member_files import work_directory
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from etcdtui.suggestions import Command


def save_database_step(request: Request, node: str, path: Path) -> Step:
    known = request.state.cluster_id
    return Step.of(
        SaveStoppedNode(node, str(path), request.state.name, f"{known:x}" if known is not None else ""),
        f"save the database of {sanitize(node)}",
        _plan_read(request.provider, node, path.parent, lambda _size, _chunks: ""),
    )


def _plan_read(
    provider: Provider, node: str, directory: Path, save: Callable[[int, Iterator[bytes]], str]
) -> Operation:
    if provider.orchestration is not None:
        return provider.orchestration.volumes.plan_read_database(node, save)

    def perform() -> str:
        with work_directory(directory) as work:
            _, rescued, database = NodeCopies(provider, work).salvage(node)
            if problems := (*rescued.damage, *rescued.holes):
                hint = f"choose another node, or see what {Command.action('salvage', node)} can save"
                raise NodeError(sanitize(f"{node}: {problems[0]}", 400), hint, final=True)
            return save(database.stat().st_size, snapshots.blocks(database))

    return Operation(
        "copy member/snap/db and the WAL to this machine, and apply the WAL to the copy", perform
    )


@executor(SaveStoppedNode)
def _save_database(args: SaveStoppedNode, context: Context) -> Done:
    path = Path(args.path)

    def saved(status: snapshots.SnapshotStatus) -> str:
        return f"{path}: {status.sentence()}; from the data directory of {sanitize(args.node)}"

    def save(size: int, chunks: Iterator[bytes]) -> str:
        stored = SnapshotStore.at(path.parent).save(
            path.name,
            snapshots.with_checksum(chunks),
            size,
            lambda verified: verified.origin(
                args.cluster, args.cluster_id, args.node, location=context.state().location
            ),
            progress_reporter(size),
        )
        return saved(stored.status)

    if path.exists():
        # An interrupted run of this step has written it.
        return saved(snapshots.snapshot_status(path))
    return _plan_read(context.provider, args.node, path.parent, save)
