"""Checks the snapshot of a restore and the space on its nodes, before anything is stopped."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from etcdtui.errors import GuardRefused
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import lineage, snapshots
from etcdtui.ops.backups.save_snapshot import file_for, report
from etcdtui.ops.backups.snapshots import NO_CHECKSUM, Origin, SnapshotError, SnapshotStatus, snapshot_status
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Args, Step
from etcdtui.ops.recovery.disk_space import missing_room, room_checks
from etcdtui.providers.data_dir import StoredData


@dataclass(frozen=True, slots=True)
class RestoreSource:
    """The snapshot of a restore."""

    path: Path
    """Of the file that the nodes get."""
    found: SnapshotStatus
    origin: Origin | None
    check: Step
    """The first step of the restore, with the guards that concern the snapshot."""
    consequences: tuple[str, ...]


def restore_source(
    request: Request, path: Path, nodes: Sequence[str], held: Mapping[str, StoredData]
) -> RestoreSource:
    """Read a snapshot completely and return how to restore it. Raises SnapshotError.

    Args:
        nodes: names of those that it is restored on.
        held: the data of those that are stopped, by name.
    """
    found, origin = snapshots.snapshot_status(path, copies=True), snapshots.origin_of(path)
    related = lineage.lineage(found, origin, request.snapshot, held)
    consequences = lineage.lost_writes(request.snapshot, path, found, origin, held)
    space = room_checks(request.provider, nodes, found.size)
    args = {"path": str(path), "sha256": found.sha256}
    title, call = f"check {path.name}", f"read {path}, compare its checksum"
    if not found.complete:
        # The tools on the nodes refuse it as it is.
        whole = file_for(request.snapshot, None, "copy", None)
        args, call = {**args, "path": str(whole), "copy_of": str(path)}, f"{path} and its SHA-256 > {whole}"
        consequences = (*consequences, f"warning: {sanitize(path.name)} is {NO_CHECKSUM}: {_TORN}")
    # What the operator accepts now is not asked again.
    room = {} if space else {"nodes": list(nodes), "size": found.size}
    check = Step(
        verb="snapshot.check",
        args={**args, **room},
        title=title,
        call=call,
        guards=(*lineage.foreign_checks(found, origin, related), *space),
    )
    return RestoreSource(Path(args["path"]), found, origin, check, consequences)


_TORN = "if etcd wrote to it meanwhile, it may be damaged"


@executor("snapshot.check")
def _check(args: Args, context: Context) -> str:
    """Verify a snapshot file again. Args: ``path``; ``sha256``, as it was when planned.

    Also ``copy_of``, a file without a checksum that is copied to ``path`` with one; ``nodes`` that need space
    for ``size`` bytes.
    """
    path = Path(args["path"])
    if (source := args.get("copy_of")) and not path.exists():
        size, _ = snapshots.check(Path(source))
        whole = snapshots.with_checksum(snapshots.blocks(Path(source)))
        snapshots.write(path, whole, size, report(si_bytes(size)))
    found = snapshot_status(path)
    if found.sha256 != args["sha256"]:
        raise SnapshotError(f"{path}: the file has changed since the plan was made", "make a new plan")
    if reason := missing_room(context.provider, args.get("nodes", ()), args.get("size", 0)):
        raise GuardRefused(reason, "free some space")
    return f"{path}: {found.sentence()}"
