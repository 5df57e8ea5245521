"""The plan steps that save a snapshot of a member or of a stopped node."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from etcdtui.errors import Unreachable
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import save_snapshot, snapshots
from etcdtui.ops.backups.save_snapshot import SaveResult
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.ops.engine.executors import Context, Lock, executor, report_progress
from etcdtui.ops.engine.plan import Args
from etcdtui.providers.orchestrated import orchestrated

SAVE_TO_STORE = "backup.save"


def progress_reporter(expected: str) -> Callable[[int], None]:
    """Return a callback that reports the bytes written as the progress of the current step."""
    return lambda size: report_progress(f"{si_bytes(size)} of {expected}")


@executor("snapshot.save", Lock.NONE)
@executor(SAVE_TO_STORE, Lock.NONE)
def _save(args: Args, context: Context) -> str:
    """Save a snapshot of a member and apply the retention.

    Args: ``member`` (ID), ``cluster`` (name), ``keep``, ``days``; either ``path`` of a file, or ``place`` (an
    address or directory) and ``recipient``.
    """
    state = context.state()
    row = state.row_of_member(args["member"])
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args['member']:x} has no endpoint to save from")
    api, path = context.reader(row.endpoint), Path(args["path"]) if "path" in args else None
    store = SnapshotStore.at(path.parent if path else args["place"])
    if path and (origin := snapshots.origin_of(path)):
        # The step completed before the plan was interrupted.
        saved = SaveResult(store, path.name, snapshots.snapshot_status(path), origin)
    else:
        progress = progress_reporter(f"about {si_bytes(save_snapshot.status_of(row).db_size)}")
        saved = save_snapshot.save(
            api,
            state,
            row,
            store,
            progress,
            cluster=args["cluster"],
            name=path.name if path else "",
            recipient=args.get("recipient", ""),
        )
    deleted = save_snapshot.apply_retention(api, saved, args["keep"], args["days"])
    return saved.sentence() + (f"; {deleted}" if deleted else "")


@executor("data.salvage")
def _save_stopped_node(args: Args, context: Context) -> str:
    """Save the database of a stopped node as a snapshot.

    Args: ``node``, ``path``, ``cluster`` (name), ``cluster_id`` (in hex, empty if unknown).
    """
    path = Path(args["path"])
    if path.exists():
        # An interrupted run of this step has written it.
        status = snapshots.snapshot_status(path)
    else:
        size, chunks = orchestrated(context.provider).read_database(args["node"])
        status, _ = SnapshotStore.at(path.parent).save(
            path.name,
            snapshots.with_checksum(chunks),
            size,
            lambda verified: verified.origin(args["cluster"], args["cluster_id"], args["node"]),
            progress_reporter(si_bytes(size)),
        )
    return f"{path}: {status.sentence()}; from the data directory of {sanitize(args['node'])}"
