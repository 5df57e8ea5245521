"""Saves snapshots of a member or of a stopped node."""

from __future__ import annotations

import contextlib
import secrets
import time
from collections.abc import Callable
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Any

from etcdtui.errors import EtcdError, ProviderError, Unreachable
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow, EndpointStatus, State
from etcdtui.model.quorum import is_healthy_voter, quorum_status
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.backups import snapshots
from etcdtui.ops.backups.retention import prune
from etcdtui.ops.backups.snapshots import Origin, SnapshotStatus, snapshot_status
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.executors import Context, executor, report_progress
from etcdtui.ops.engine.plan import Args, Plan, Step
from etcdtui.providers.orchestrated import orchestrated

DEADLINE = 3600.0
"""Seconds to receive a snapshot."""
COUNT = 30.0
"""Seconds to count the keys."""
CLOCK = 2.0
"""Seconds to ask a member for the time."""


def source(snapshot: ClusterSnapshot) -> EndpointRow:
    """Return the voter to save from: a healthy follower, else the leader, else the one with the newest data.

    Raises ProviderError: none answers.
    """
    answering = [row for row in snapshot.voters if row.reading.answered]
    if not answering:
        raise ProviderError(f"{sanitize(snapshot.name)}: no voter answers, so there is nothing to save from")

    def merit(row: EndpointRow) -> tuple[bool, int, bool, str]:
        healthy = is_healthy_voter(snapshot, row)
        return not healthy, 0 if healthy else -status_of(row).revision, row.state is State.LEADER, row.name

    return min(answering, key=merit)


def revisions_behind(snapshot: ClusterSnapshot, row: EndpointRow, saved: int | None = None) -> int | None:
    """Return how many revisions a member is behind the cluster; None if that is unknown without a quorum.

    Args:
        saved: revision of the snapshot that has been saved of it since.
    """
    if not quorum_status(snapshot).has_quorum or not is_healthy_voter(snapshot, row):
        return None
    has = max(status_of(row).revision, saved or 0)
    return max(0, max(status.revision for status in snapshot.answers) - has)


def behind_sentence(behind: int | None) -> str:
    """Return how far the data of a snapshot is behind the cluster."""
    if behind is None:
        return "how far it is behind is unknown without a quorum"
    return f"{plural(behind, 'revision')} behind the cluster" if behind else "up to date with the cluster"


def status_of(row: EndpointRow) -> EndpointStatus:
    """Return the last status of a row's member. Raises ProviderError if there is none."""
    if row.reading.status is None:
        raise ProviderError(f"{sanitize(row.name)} has not answered")
    return row.reading.status


def path_for(snapshot: ClusterSnapshot, row: EndpointRow, directory: str | Path | None) -> Path:
    """Return the path for a new snapshot; its name has the cluster's ID, the time and about the revision.

    Args:
        directory: of the file; None or empty for the cluster's own directory.
    """
    status = status_of(row)
    return file_for(snapshot, status.cluster_id, f"r{status.revision}", directory)


def file_for(
    snapshot: ClusterSnapshot, cluster_id: int | None, what: str, directory: str | Path | None
) -> Path:
    """Return the path for a file that is saved now, such as ``c1-20260102T030405Z-n1-5f3a09.db``.

    Its last part is random: several may be saved within a second.

    Args:
        what: the part of its name after the time.
    """
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(snapshot.wall_time))
    folder = Path(directory).expanduser() if directory else snapshots.directory_for(snapshot.name)
    which = f"{cluster_id:x}" if cluster_id is not None else "unknown"
    return folder / f"{which}-{stamp}-{what}-{secrets.token_hex(3)}.db"


def save(
    api: EtcdReader,
    path: Path,
    row: EndpointRow,
    cluster: str,
    progress: Callable[[int], None],
    *,
    count: bool = True,
    overwrite: bool = False,
) -> tuple[SnapshotStatus, Origin]:
    """Save a member's database to a file, verify it and record its origin.

    Args:
        progress: called with the bytes written so far.
        count: whether to count the keys, which needs a quorum.
        overwrite: whether to replace an existing file once the new one is complete; else it is verified and
            kept, so that nothing is received twice.

    Raises:
        SnapshotError: it cannot be written, or is damaged.
        EtcdError: the connection broke.
    """
    status = status_of(row)
    new = overwrite or not path.exists()
    received = snapshots.write(path, api.snapshot(DEADLINE), status.db_size, progress) if new else None
    found, known = snapshot_status(path, received=received), snapshots.origin_of(path)
    if known is not None and not new:
        return found, known
    keys = count_keys(api, found.revision) if count else None
    origin = origin_for(found, cluster, f"{status.cluster_id:x}", row.name, status.version, keys)
    snapshots.write_origin(path, origin)
    return found, origin


def origin_for(
    found: SnapshotStatus,
    cluster: str,
    cluster_id: str,
    member: str,
    version: str = "",
    keys: int | None = None,
) -> Origin:
    """Return the record of a file that has just been saved."""
    return Origin(
        cluster=cluster,
        cluster_id=cluster_id,
        member=member,
        version=version,
        time=time.time(),
        size=found.size,
        sha256=found.sha256,
        hash=found.hash,
        revision=found.revision,
        entries=found.entries,
        keys=keys,
    )


def count_keys(api: EtcdReader, revision: int | None) -> int | None:
    """Return the number of keys at a revision; None if that is unknown."""
    # It may have been compacted meanwhile, during an election or without permission: that does no harm.
    with contextlib.suppress(EtcdError):
        if revision:
            return api.read_range(*prefix_range(b""), COUNT, revision=revision, count_only=True).count
    return None


def figures(place: str, found: SnapshotStatus, origin: Origin, behind: int | None) -> dict[str, Any]:
    """Return what was saved, for JSON."""
    return {
        "file": place,
        "member": origin.member,
        "revision": found.revision or origin.revision,
        "behind": behind,
        "size": found.size,
        "sha256": found.sha256,
        "hash": found.hash,
        "keys": origin.keys,
    }


def sentence(path: Path | str, found: SnapshotStatus, origin: Origin) -> str:
    """Return what was saved, in one line."""
    keys = f", {plural(origin.keys, 'key')}" if origin.keys is not None else ""
    return (
        f"{path}: {found.sentence()}{keys}; from {sanitize(origin.member)} (etcd {sanitize(origin.version)})"
    )


def pruned(api: EtcdReader, path: Path, origin: Origin, keep: int, days: float) -> str:
    """Delete older snapshots of the same cluster beside this one; return which, in words.

    Args:
        api: of the member that it was saved from.

    Raises SnapshotError.
    """
    return pruned_sentence(prune(path, origin.cluster_id, keep, days, now_of(api) if days else 0.0), keep)


def pruned_sentence(gone: tuple[str, ...], keep: int) -> str:
    """Return which snapshots were deleted, in words; nothing for none."""
    return f"deleted, beyond the last {keep}: {', '.join(gone)}" if gone else ""


def now_of(api: EtcdReader) -> float:
    """Return the time by this machine's clock or by the member's, whichever is earlier.

    A clock that is ahead would make all snapshots old.
    """
    now = time.time()
    with contextlib.suppress(EtcdError, ValueError):
        now = min(now, parsedate_to_datetime(api.metrics(CLOCK).date).timestamp())
    return now


# -- as a step of a plan --------------------------------------------------------------------


def save_step(snapshot: ClusterSnapshot, row: EndpointRow, path: Path, keep: int, days: int) -> Step:
    """Return the step that saves a snapshot of a member to a file."""
    return Step(
        verb="snapshot.save",
        args={
            "member": row.member_id,
            "path": str(path),
            "cluster": snapshot.name,
            "keep": keep,
            "days": days,
        },
        title=f"save a snapshot of {sanitize(row.name)}",
        call=f"Maintenance.Snapshot of {sanitize(row.endpoint)} > {path}",
    )


@executor("snapshot.save")
def _save(args: Args, context: Context) -> str:
    """Save a snapshot. Args: ``member`` (ID), ``path``, ``cluster`` (name); ``keep``, ``days`` to prune."""
    snapshot = context.snapshot()
    row = snapshot.row_of_member(args["member"])
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args['member']:x} has no endpoint to save from")
    path, progress = Path(args["path"]), report(f"about {si_bytes(status_of(row).db_size)}")
    count = quorum_status(snapshot).has_quorum
    api = context.reader(row.endpoint)
    found, origin = save(api, path, row, args["cluster"], progress, count=count)
    gone = pruned(api, path, origin, args["keep"], args["days"])
    return sentence(path, found, origin) + (f"; {gone}" if gone else "")


@executor("data.salvage")
def _read_database(args: Args, context: Context) -> str:
    """Save the database of a stopped node as a snapshot.

    Args: ``node``, ``path``, ``cluster`` (its name), ``cluster_id`` (in hex, empty if unknown).
    """
    path = Path(args["path"])
    if not path.exists():
        size, chunks = orchestrated(context.provider).read_database(args["node"])
        snapshots.write(path, snapshots.with_checksum(chunks), size, report(si_bytes(size)))
    found, known = snapshot_status(path), snapshots.origin_of(path)
    if known is None:
        origin = origin_for(found, args["cluster"], args["cluster_id"], args["node"])
        snapshots.write_origin(path, origin)
    return f"{path}: {found.sentence()}; from the data directory of {sanitize(args['node'])}"


def report(expected: str) -> Callable[[int], None]:
    """Return what reports the progress of a step that writes a snapshot."""
    return lambda size: report_progress(f"{si_bytes(size)} of {expected}")


def plan_snapshot_save(request: Request) -> Plan:
    """Plan to save a snapshot, which changes nothing in the cluster."""
    snapshot, options = request.snapshot, request.options
    row = source(snapshot)
    keep, days = int(options.get("keep") or 0), int(options.get("days") or 0)
    path = path_for(snapshot, row, options.get("directory"))
    step = save_step(snapshot, row, path, keep, days)
    consequences = (
        f"reads about {si_bytes(status_of(row).db_size)} from {sanitize(row.name)}, "
        f"{behind_sentence(revisions_behind(snapshot, row))}; nothing in the cluster changes",
        "the file contains all keys and values; only its owner can read it",
        retention(str(path.parent), keep, days),
    )
    title = f"save a snapshot of {sanitize(snapshot.name)}"
    return make_plan(request, SNAPSHOT_SAVE.id, title, (step,), consequences, (row,))


def retention(place: str, keep: int, days: int) -> str:
    """Return which older snapshots are deleted, in words."""
    if not keep and not days:
        return "older snapshots are kept"
    aged = f" if older than {days} days" if days else ""
    return f"deletes this cluster's snapshots in {place} beyond the last {max(keep, 1)}{aged}"


SNAPSHOT_SAVE = Action(
    id="snapshot-save",
    title="Save a snapshot",
    key="T",
    help="Save the database of a healthy follower to a file on this machine, and verify it",
    scope=Scope.CLUSTER,
    mutating=False,
    plan=plan_snapshot_save,
    fields=(
        Field(
            name="directory",
            label="Directory",
            kind=Kind.PATH,
            help="on this machine",
            default=lambda request: str(snapshots.directory_for(request.snapshot.name)),
        ),
        Field(
            name="keep",
            label="Keep the last",
            kind=Kind.INT,
            help="older snapshots of this cluster in the directory are deleted; 0: none",
            default=0,
        ),
        Field(
            name="days",
            label="Delete only if older than (days)",
            kind=Kind.INT,
            help="0: whatever their age",
            default=0,
        ),
    ),
    group="maintenance",
)
