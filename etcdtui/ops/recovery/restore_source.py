"""Verifies the snapshot of a restore before any node is stopped."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from etcdtui.errors import GuardRefused
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import lineage, snapshots
from etcdtui.ops.backups.executors import progress_reporter
from etcdtui.ops.backups.save_snapshot import file_for
from etcdtui.ops.backups.snapshots import NO_CHECKSUM, Origin, SnapshotError, SnapshotStatus, snapshot_status
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, Lock, executor
from etcdtui.ops.engine.plan import Args, Step
from etcdtui.ops.recovery.disk_space import missing_space, space_checks
from etcdtui.providers.data_dir import StoredData


@dataclass(frozen=True, slots=True)
class RestoreSource:
    path: Path
    """The file that is sent to the nodes."""
    status: SnapshotStatus
    origin: Origin | None
    check: Step
    """The first step of the restore, with the guards that concern the snapshot."""
    consequences: tuple[str, ...]


def restore_source(
    request: Request, path: Path, nodes: Sequence[str], held: Mapping[str, StoredData]
) -> RestoreSource:
    """Read a snapshot completely and return how to restore it. Raises SnapshotError.

    Args:
        nodes: the names of the nodes to restore on.
        held: the data of the stopped nodes, by name.
    """
    status, origin = snapshots.snapshot_status(path, copies=True), snapshots.origin_of(path)
    related = lineage.lineage(status, origin, request.state, held)
    consequences = lineage.lost_writes(request.state, path, status, origin, held)
    space = space_checks(request.provider, nodes, status.size)
    args = {"path": str(path), "sha256": status.sha256}
    title, call = f"check {path.name}", f"read {path}, compare its checksum"
    if not status.complete:
        # etcdutl rejects a file without a checksum, so the nodes get a copy that has one.
        copy = file_for(request.state, None, "copy", None)
        args, call = {**args, "path": str(copy), "copy_of": str(path)}, f"{path} and its SHA-256 > {copy}"
        risk = "if etcd was running when it was copied, it may be damaged"
        consequences = (*consequences, f"warning: {sanitize(path.name)} is {NO_CHECKSUM}: {risk}")
    # If the operator overrides the disk space guard, the step must not check the space again.
    space_args = {} if space else {"nodes": list(nodes), "size": status.size}
    check = Step(
        verb="snapshot.check",
        args={**args, **space_args},
        title=title,
        call=call,
        guards=(*lineage.foreign_checks(status, origin, related), *space),
    )
    return RestoreSource(Path(args["path"]), status, origin, check, consequences)


@executor("snapshot.check", Lock.NONE)
def _check(args: Args, context: Context) -> str:
    """Verify a snapshot file again. Args: ``path``; ``sha256``, as it was when planned.

    Also ``copy_of``, a file without a checksum that is copied to ``path`` with one; ``nodes`` that need space
    for ``size`` bytes.
    """
    path = Path(args["path"])
    if (source := args.get("copy_of")) and not path.exists():
        size, _ = snapshots.check(Path(source))
        progress, written = progress_reporter(si_bytes(size)), 0
        with snapshots.atomic_writer(path, size) as write:
            for chunk in snapshots.with_checksum(snapshots.blocks(Path(source))):
                write(chunk)
                progress(written := written + len(chunk))
    status = snapshot_status(path)
    if status.sha256 != args["sha256"]:
        raise SnapshotError(f"{path}: the file has changed since the plan was made", "make a new plan")
    if reason := missing_space(context.provider, args.get("nodes", ()), args.get("size", 0)):
        raise GuardRefused(reason, "free some space")
    return f"{path}: {status.sentence()}"
