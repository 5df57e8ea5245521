"""The executor that saves a snapshot where others are kept."""

from __future__ import annotations

from etcdtui.errors import Unreachable
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import si_bytes
from etcdtui.ops.backups import save_snapshot
from etcdtui.ops.backups.save_snapshot import status_of
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Args

SAVE = "backup.save"


@executor(SAVE)
def _save(args: Args, context: Context) -> str:
    """Save a snapshot where others are kept.

    Args: ``member`` (ID), ``place``, ``cluster`` (name), ``recipient``; ``keep``, ``days`` to prune.
    """
    from etcdtui.ops.backups.store import SnapshotStore

    snapshot, kept = context.snapshot(), SnapshotStore.at(args["place"])
    row = snapshot.row_of_member(args["member"])
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args['member']:x} has no endpoint to save from")
    api = context.reader(row.endpoint)
    name, found, origin = kept.save(
        api,
        snapshot,
        row,
        save_snapshot.report(f"about {si_bytes(status_of(row).db_size)}"),
        cluster=args["cluster"],
        count=quorum_status(snapshot).has_quorum,
        recipient=args["recipient"],
    )
    now = save_snapshot.now_of(api) if args["days"] else 0.0
    gone = kept.prune(name, origin.cluster_id, args["keep"], args["days"], now)
    text = save_snapshot.sentence(f"{kept.place}{name}", found, origin)
    return text + (f"; {save_snapshot.pruned_sentence(gone, args['keep'])}" if gone else "")
