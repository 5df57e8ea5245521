"""The plan steps that save a snapshot of a member."""

from collections.abc import Callable
from pathlib import Path

from etcdtui.errors import Unreachable
from etcdtui.model.text import si_bytes
from etcdtui.ops.arguments.backups import SaveSnapshot, SaveToStore
from etcdtui.ops.engine.executors import Context, executor, report_progress
from etcdtui.ops.shared.backups import save_snapshot, snapshots
from etcdtui.ops.shared.backups.save_snapshot import SaveResult
from etcdtui.ops.shared.backups.store import SnapshotStore


def progress_reporter(expected: int, *, is_estimate: bool = False) -> Callable[[int], None]:
    """Return a callback that reports the bytes written as the progress of the current step."""
    total = f"about {si_bytes(expected)}" if is_estimate else si_bytes(expected)
    return lambda size: report_progress(f"{si_bytes(size)} of {total}", size, expected)


@executor(SaveSnapshot)
def _save_to_file(args: SaveSnapshot, context: Context) -> str:
    path = Path(args.path)
    return _save(args, context, SnapshotStore.at(path.parent), path=path)


@executor(SaveToStore)
def _save_to_store(args: SaveToStore, context: Context) -> str:
    return _save(args, context, SnapshotStore.at(args.place), recipient=args.recipient)


def _save(
    args: SaveSnapshot | SaveToStore,
    context: Context,
    store: SnapshotStore,
    *,
    path: Path | None = None,
    recipient: str = "",
) -> str:
    state = context.state()
    row = state.row_of_member(args.member)
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args.member:x} has no endpoint to save from")
    api = context.reader(row.endpoint)
    if path and (origin := snapshots.origin_of(path)):
        # The step completed before the plan was interrupted.
        saved = SaveResult(store, path.name, snapshots.snapshot_status(path), origin)
    else:
        progress = progress_reporter(save_snapshot.status_of(row).db_size, is_estimate=True)
        name = path.name if path else ""
        saved = save_snapshot.save(
            api, state, row, store, progress, cluster=args.cluster, name=name, recipient=recipient,
            keep=args.keep, days=args.days, spares_named=args.spares_named,
        )  # fmt: skip
    pruned = save_snapshot.apply_retention(api, saved, args.keep, args.days)
    return "; ".join(filter(None, (saved.sentence(), pruned.deletions(args.keep, args.days), pruned.doubt())))
