"""Writes the readable data of a damaged member to a snapshot, and describes the result."""

import contextlib
import hashlib
import os
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from pathlib import Path

from etcdtui import paths
from etcdtui.errors import EtcdtuiError, os_errors
from etcdtui.etcd.salvage.rescue import Rescued, rescue
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.model.identity import Identity
from etcdtui.model.notes import Note, Topic, effect, harm, warning
from etcdtui.model.text import describe_v2_keys, plural, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.records.audit import sync_directory
from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.recovery.authentication import OPEN_TO_ALL, until_enabled
from etcdtui.ops.shared.recovery.member_files import find_files, local_etcd, unpacked, work_directory
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command

_SHOWN_GROUPS = 8
_EXPLANATIONS = {
    "complete": "no loss, the data is complete: "
    "every write since the cluster was created was replayed, with valid checksums",
    "no loss found": "no loss found: "
    "this is no proof: the database has no checksums, so older keys may be missing or wrong",
    "may be incomplete": "may be incomplete: some data is lost, or its loss cannot be ruled out",
}
"""By verdict. They follow the review's heading "Data loss", where "complete" alone would say the opposite."""


def salvage_files(path: Path, output: Path, wal_dir: Path | None = None) -> Rescued:
    """Write a database without a checksum from local files; see `rescue`. Raises an EtcdtuiError."""
    with work_directory(output.parent) as work:
        rescued = rescue(find_files(unpacked(path, work), wal_dir), output, local_etcd)
    if not rescued.v2_keys:
        return rescued

    keys = describe_v2_keys(rescued.v2_keys)
    command = Command.action("salvage", "NODE")
    return rescued.with_loss(f"a snapshot cannot hold the {keys}: {command} on the cluster keeps them")


def save_snapshot(database: Path, path: Path) -> None:
    """Turn a database into a snapshot on the same file system. Raises SnapshotError."""
    append_checksum(database)
    move_snapshot(database, path)


def append_checksum(database: Path) -> tuple[int, str]:
    """Append the checksum that etcdutl expects; return the new size and the checksum in hex."""
    with os_errors(snapshots.SnapshotError, database), database.open("r+b") as stream:
        digest = hashlib.file_digest(stream, "sha256")
        stream.write(digest.digest())
        stream.flush()
        os.fsync(stream.fileno())
        return stream.tell(), digest.hexdigest()


def move_snapshot(snapshot: Path, path: Path) -> None:
    """Move a snapshot out of its private `work_directory`, durably."""
    with os_errors(snapshots.SnapshotError, path):
        snapshot.chmod(0o600)
        snapshot.replace(path)
        sync_directory(path.parent)


@contextlib.contextmanager
def readable_keys(path: Path) -> Iterator[SnapshotFile]:
    """Yield the keys in a snapshot or data directory. If it is damaged, yield those that can be salvaged.

    `SnapshotFile.warnings` then says what was skipped.
    """
    with contextlib.ExitStack() as stack:
        try:
            if not path.is_dir():
                snapshots.check(path)
            keys = SnapshotFile(path)
        except EtcdtuiError as error:
            try:
                copy = stack.enter_context(work_directory(paths.cache_dir())) / (path.name or "data")
                rescued = salvage_files(path, copy)
            except EtcdtuiError:
                raise error from None

            keys = SnapshotFile(copy)
            has_wal = path.is_dir() or rescued.cluster_id
            holes = rescued.holes or ("any value may be wrong",)
            skipped = rescued.losses if has_wal else holes
            keys.warnings = (
                *(f"may be incomplete: {text}" for text in skipped),
                f"{error.message}; reading the {plural(rescued.keys, 'key')} that could be salvaged",
            )

        yield stack.enter_context(contextlib.closing(keys))


def describe(rescued: Rescued) -> list[Note]:
    """Describe the result for a review, the most important line first."""
    groups = [f"{sanitize(name, 60)} {count}" for name, count in rescued.groups.items()]
    if len(groups) > _SHOWN_GROUPS:
        groups[_SHOWN_GROUPS:] = [f"and {len(groups) - _SHOWN_GROUPS} more"]

    others = (plural(rescued.leases, "lease"), plural(rescued.users, "user"), plural(rescued.roles, "role"))
    details = [
        f"damage: {'; '.join(rescued.damage) or 'none found'}",
        f"source: {rescued.source}",
        f"saved: {plural(rescued.keys, 'key')} at revision {rescued.revision}, {', '.join(others)}; "
        f"authentication is {'on' if rescued.authentication else 'off'}",
    ]
    if groups:
        details.append(f"keys: {', '.join(groups)}")

    verdict = effect(_EXPLANATIONS[rescued.verdict], topic=Topic.LOSS)
    return [verdict, *map(warning, rescued.losses), *map(effect, details)]


def harms(rescued: Rescued, provider: Provider, *, had_authentication: bool = False) -> Iterator[Note]:
    """Yield the reasons not to put a result into service.

    Args:
        had_authentication: whether there is a sign outside the result that clients had to log in.
    """
    if rescued.known_losses:
        text = f"the salvaged data may be incomplete ({rescued.known_losses[0]})"
        yield harm(Risk.DATA_LOSS, f"{text}: if you have a recent backup, run {Command('restore')} instead")
    if rescued.lost_authentication or (had_authentication and not rescued.authentication):
        yield harm(Risk.OPEN_ACCESS, opened(provider))


def opened(provider: Provider | None) -> str:
    """Describe the loss of authentication. A file that is salvaged alone has no provider."""
    text = f"the salvaged data has lost its authentication, so {OPEN_TO_ALL}"
    return f"{text}: restore a backup, or {until_enabled(provider)}"


def compare_with_backup(
    rescued: Rescued, locations: Iterable[str | Path] | None = None, cluster: Identity | None = None
) -> list[Note]:
    """Compare the result with the newest backup of its cluster, and recommend the better one.

    Args:
        locations: the cluster's snapshot stores. By default, all local ones are searched for its ID.
    """
    cluster_id = f"{rescued.cluster_id:x}"
    accepts_any_id = locations is not None and not rescued.cluster_id
    if locations is None:
        locations = (paths.data_dir() / "snapshots").glob("*/")

    backups = []
    notes = []
    for location in locations:
        try:
            store = SnapshotStore.at(location)
            saved = store.listing(skip_denied=True).saved
        except EtcdtuiError as error:
            text = f"backups were not compared: {sanitize(error.message, 200)}"
            notes.append(
                harm(Risk.DATA_LOSS, f"{text}; one may be newer") if rescued.losses else warning(text)
            )
            continue
        for entry in saved:
            is_of_cluster = cluster is None or entry.origin.is_of(cluster)
            if is_of_cluster and (accepts_any_id or entry.origin.cluster_id == cluster_id):
                backups.append((store, entry))
    if not backups:
        return notes or [effect("backup: none found")]

    store, newest = max(backups, key=lambda backup: backup[1].origin.revision or 0)
    return [*notes, _recommend(rescued, store.location(newest.path.name), newest.origin)]


def _recommend(rescued: Rescued, file: str, origin: snapshots.Origin) -> Note:
    """Say whether a backup is better than the result."""
    saved_at = datetime.fromtimestamp(origin.time, UTC).strftime("%Y-%m-%d %H:%M UTC")
    keys = "" if origin.keys is None else f", {plural(origin.keys, 'key')}"
    backup = f"{file} ({saved_at}, revision {origin.revision}{keys})"

    # At the same revision, a backup is better only if the result has holes.
    backup_revision = origin.revision or 0
    is_newer = backup_revision > rescued.revision or (rescued.holes and backup_revision == rescued.revision)
    has_more_keys = rescued.holes and (origin.keys or 0) > rescued.keys
    if is_newer or has_more_keys:
        reason = "is at least as new" if is_newer else "is older, but has more keys"
        return harm(
            Risk.DATA_LOSS, f"the backup {backup} {reason}: {Command('restore')} with it is recommended"
        )

    text = f"backup: {backup} is not newer"
    if rescued.holes:
        text += f"; it may have keys that are missing here ({Command('undelete', flags=('--from',))})"
    return effect(text)
