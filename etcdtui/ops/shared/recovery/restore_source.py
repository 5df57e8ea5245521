"""Verifies the snapshot of a restore before any node is stopped."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.model.notes import Note, Topic, effect, harm
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.recovery import CheckSnapshot
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.backups import lineage, snapshots
from etcdtui.ops.shared.backups.progress import progress_reporter
from etcdtui.ops.shared.backups.save_snapshot import file_for
from etcdtui.ops.shared.backups.snapshots import NO_CHECKSUM, Origin, SnapshotError, SnapshotStatus
from etcdtui.providers.capabilities import has_hosts
from etcdtui.providers.offline.data_dir import StoredData


@dataclass(frozen=True, slots=True)
class RestoreSource:
    path: Path
    """The file that is sent to the nodes."""
    status: SnapshotStatus
    origin: Origin | None
    check: Step
    """The first step of the restore, with the preconditions that concern the snapshot."""
    notes: tuple[Note, ...]
    given: Path
    """The file that was reviewed. It differs from `path` if it has no checksum."""


def restore_source(
    request: Request, path: Path, status: SnapshotStatus, nodes: Sequence[str], held: Mapping[str, StoredData]
) -> RestoreSource:
    """Return the restore source for a verified snapshot.

    Args:
        held: the data of the stopped nodes, by name.
    """
    origin = snapshots.origin_of(path, status)
    loss, *details = lineage.lost_writes(request.state, path, status, origin, held)
    notes = (replace(loss, topic=Topic.LOSS), *details)

    if origin is not None:
        age = duration(request.state.wall_time - origin.time)
        notes = (*notes, effect(f"the snapshot was saved {age} before this plan", topic=Topic.AGE))
        if origin.suspicion:
            text = f"the snapshot may have wrong data ({sanitize(origin.suspicion, 200)}): use an earlier one"
            notes = (*notes, harm(Risk.UNVERIFIED_SNAPSHOT, text))

    sent = path
    copy_of = ""
    call = f"read {path}, compare its checksum"
    if not status.complete:
        # etcdutl rejects a file without a checksum, so the nodes get a copy that has one.
        sent = file_for(request.state, None, "copy", None)
        copy_of = str(path)
        call = f"copy {path} to {sent}, and append its SHA-256"
        proof = "it matches its record" if origin else "only the structure of its pages was verified"
        notes = (*notes, effect(f"{sanitize(path.name)} is {NO_CHECKSUM}: {proof}"))

    check = Step.of(
        CheckSnapshot(str(sent), status.sha256, copy_of, tuple(nodes), status.size),
        f"check {path.name}",
        call,
        guards=lineage.foreign_checks(status, origin, request.state, held),
    )
    return RestoreSource(sent, status, origin, check, notes, path)


@executor(CheckSnapshot)
def _check(args: CheckSnapshot, context: Context) -> str:
    path = Path(args.path)
    if args.copy_of and not path.exists():
        size, _ = snapshots.check(Path(args.copy_of))
        progress = progress_reporter(size)
        written = 0
        with snapshots.atomic_writer(path, size) as write:
            for chunk in snapshots.with_checksum(snapshots.blocks(Path(args.copy_of))):
                write(chunk)
                written += len(chunk)
                progress(written)

    # etcdutl has read the content with this checksum for the review. On hosts, the restore tool compares the
    # content with it again before any node is stopped.
    is_left_to_hosts = has_hosts(context.provider) and _ends_with_checksum(path, args)
    if is_left_to_hosts:
        return f"{path}: {si_bytes(args.size)}, SHA-256 as reviewed"

    size, sha256 = snapshots.check(path)
    if sha256 != args.sha256 or size < args.size:
        raise SnapshotError(
            f"{path}: the file has changed since the plan was made", "make a new plan", final=True
        )
    return f"{path}: {si_bytes(size)}, SHA-256 verified"


def has_checksum(path: Path, args: CheckSnapshot) -> bool:
    """Return whether a file is the reviewed snapshot. The restore tool verifies the checksum at its end."""
    with suppress(SnapshotError):
        return _ends_with_checksum(path, args) or snapshots.check(path)[1] == args.sha256
    return False


def _ends_with_checksum(path: Path, args: CheckSnapshot) -> bool:
    """Return whether the file still has the reviewed size, and ends with the reviewed checksum."""
    with suppress(OSError):
        return path.is_file() and snapshots.stated_checksum(path) == (args.size, args.sha256)
    return False
