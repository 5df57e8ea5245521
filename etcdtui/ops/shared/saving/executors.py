"""The plan steps that save a snapshot of a member."""

from pathlib import Path

from etcdtui.errors import Unreachable
from etcdtui.model.notes import StepResult, Topic, warning
from etcdtui.ops.arguments.backups import SaveSnapshot, SaveToStore
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.shared.backups import save_snapshot, snapshots
from etcdtui.ops.shared.backups.progress import progress_reporter
from etcdtui.ops.shared.backups.save_snapshot import Destination, SaveResult
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.saving.backup import back_up


@executor(SaveSnapshot)
def _save_to_file(args: SaveSnapshot, context: Context) -> StepResult:
    path = Path(args.path)
    return _save(args, context, SnapshotStore.at(path.parent), path=path)


@executor(SaveToStore)
def _save_to_store(args: SaveToStore, context: Context) -> StepResult:
    return _save(args, context, SnapshotStore.at(args.place), recipient=args.recipient)


def _save(
    args: SaveSnapshot | SaveToStore,
    context: Context,
    store: SnapshotStore,
    *,
    path: Path | None = None,
    recipient: str = "",
) -> StepResult:
    state = context.state()
    row = state.row_of_member(args.member)
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args.member:x} has no endpoint to save from")
    if save_snapshot.known_fault(state, row):
        # An alarm may have been raised since the review.
        row = save_snapshot.source(state)

    if path and (origin := snapshots.origin_of(path)):
        # The step completed before the plan was interrupted.
        saved = SaveResult(store, path.name, snapshots.snapshot_status(path), origin)
    else:
        progress = progress_reporter(save_snapshot.status_of(row).db_size, is_estimate=True)
        name = path.name if path else ""
        to = Destination(store, args.cluster, name, recipient, args.keep, args.days, args.spares_named)
        row, saved = back_up(context.reader, context.provider, state, row, to, progress)

    pruned = save_snapshot.apply_retention(context.reader(row.endpoint), saved, args.keep, args.days)
    text = "; ".join(filter(None, (saved.sentence(), pruned.deletions(args.keep, args.days), pruned.doubt())))
    return StepResult(text, (warning(saved.omission, topic=Topic.INCOMPLETE),) if saved.omission else ())
