"""Writes the readable data of a damaged member to a snapshot, and describes the result."""

from __future__ import annotations

import contextlib
import tempfile
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

from etcdtui import paths
from etcdtui.errors import EtcdtuiError, NodeError, UsageError
from etcdtui.etcd.storage.database import BLOCK
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.backups import snapshots
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.providers.data_dir import DATABASE, DataFiles

if TYPE_CHECKING:
    from etcdtui.etcd.salvage.rescue import Rescued
    from etcdtui.etcd.storage.snapshot_file import SnapshotFile

_COPY_BLOCKS = (4 << 20) // BLOCK
_SHOWN_GROUPS = 8
_EXPLANATIONS = {
    "complete": "every write since the cluster was created was replayed, with valid checksums",
    "no loss found": "nothing is known to be missing, but damage inside an older value cannot be detected",
    "may be incomplete": "some data is lost, or its loss cannot be ruled out",
}


@contextlib.contextmanager
def work_directory(parent: Path) -> Iterator[Path]:
    """Yield a private temporary directory. It is not in /tmp, which is often small and in memory."""
    try:
        parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        directory = tempfile.TemporaryDirectory(prefix=".etcdtui-salvage-", dir=parent)
    except OSError as error:
        raise UsageError(f"{parent}: cannot be written: {error.strerror}") from None
    with directory:
        yield Path(directory.name)


def find_files(path: Path, wal_dir: Path | None = None) -> tuple[Path, list[Path]]:
    """Return the database and the WAL files of a data directory, its ``member`` directory, or a file."""
    try:
        member = path / "member" if (path / "member").is_dir() else path
        database = path if path.is_file() else member / DATABASE
        directory = wal_dir or member / "wal"
        wal = sorted(directory.iterdir()) if wal_dir or directory.is_dir() else []
        wal = [file for file in wal if file.suffix == ".wal" and file.is_file()]
        # Unlike `exists`, this reports a missing permission.
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            database.stat()
    except OSError as error:
        raise UsageError(f"{error.filename}: cannot be read: {error.strerror}") from None
    if not wal and not database.is_file():
        raise UsageError(
            f"{path}: has neither member/snap/db nor a WAL file", "specify an etcd data directory"
        )
    return database, wal


def salvage_files(path: Path, output: Path, wal_dir: Path | None = None, *, bump: int = 0) -> Rescued:
    """Write a database without a checksum; see `rescue`. Raises UsageError or NodeError."""
    from etcdtui.etcd.salvage.rescue import rescue

    return rescue(*find_files(path, wal_dir), output, bump=bump)


def salvage_copy(files: DataFiles, output: Path, *, bump: int = 0) -> Rescued:
    """Copy a node's data to this machine, next to `output`, and salvage the copy."""
    with work_directory(output.parent) as copy:
        listing = files.list()
        if not listing:
            raise NodeError(f"{sanitize(files.path)} holds no data")
        try:
            for name, (size, _) in listing.items():
                # The names come from another host.
                target = copy / DATABASE if name == DATABASE else copy / "wal" / Path(name).name
                target.parent.mkdir(exist_ok=True)
                with target.open("wb") as stream:
                    for first in range(0, -(-size // BLOCK), _COPY_BLOCKS):
                        stream.writelines(files.read(name, [(first, _COPY_BLOCKS)]))
        except OSError as error:
            raise NodeError(f"{output.parent}: {error.strerror}", "free some space") from None
        return salvage_files(copy, output, bump=bump)


def save_snapshot(database: Path, path: Path) -> None:
    """Write a database with its checksum, as etcdutl expects it. Raises SnapshotError."""
    with snapshots.atomic_writer(path, database.stat().st_size) as write:
        for chunk in snapshots.with_checksum(snapshots.blocks(database)):
            write(chunk)


@contextlib.contextmanager
def readable_keys(path: Path) -> Iterator[SnapshotFile]:
    """Yield the keys in a snapshot or data directory. If it is damaged, yield those that can be salvaged.

    `SnapshotFile.warnings` then says what was skipped.
    """
    from etcdtui.etcd.storage.snapshot_file import SnapshotFile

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
            skipped = rescued.losses if path.is_dir() else rescued.holes or ("any value may be wrong",)
            keys.warnings = (
                *(f"may be incomplete: {text}" for text in skipped),
                f"{error.message}; reading the {plural(rescued.keys, 'key')} that could be salvaged",
            )
        yield stack.enter_context(contextlib.closing(keys))


def describe(rescued: Rescued) -> list[str]:
    """Describe the result for a review, the most important line first."""
    groups = [f"{sanitize(name, 60)} {count}" for name, count in rescued.groups.items()]
    if len(groups) > _SHOWN_GROUPS:
        groups[_SHOWN_GROUPS:] = [f"and {len(groups) - _SHOWN_GROUPS} more"]
    others = (plural(rescued.leases, "lease"), plural(rescued.users, "user"), plural(rescued.roles, "role"))
    return [
        f"{rescued.verdict}: {_EXPLANATIONS[rescued.verdict]}",
        *(f"warning: {loss}" for loss in rescued.losses),
        f"damage: {'; '.join(rescued.damage) or 'none found'}",
        f"source: {rescued.source}",
        f"saved: {plural(rescued.keys, 'key')} at revision {rescued.revision}, {', '.join(others)}; "
        f"authentication is {'on' if rescued.authentication else 'off'}",
        *([f"keys: {', '.join(groups)}"] if groups else []),
    ]


def compare_with_backup(rescued: Rescued, locations: Iterable[str | Path] | None = None) -> list[str]:
    """Compare the result with the newest backup of its cluster, and recommend the better one.

    Args:
        locations: the cluster's snapshot stores. By default, all local ones are searched for its ID.
    """
    backups, lines, cluster_id = [], [], f"{rescued.cluster_id:x}"
    for location in (paths.data_dir() / "snapshots").glob("*/") if locations is None else locations:
        try:
            store = SnapshotStore.at(location)
            saved = store.listing(skip_denied=True).saved
        except EtcdtuiError as error:
            lines.append(f"warning: backups were not compared: {sanitize(error.message, 200)}")
            continue
        any_id = locations is not None and not rescued.cluster_id
        backups += [(store, entry) for entry in saved if any_id or entry.origin.cluster_id == cluster_id]
    if not backups:
        return lines or ["backup: none found"]
    store, newest = max(backups, key=lambda backup: backup[1].origin.revision or 0)
    origin, file = newest.origin, store.location(newest.path.name)
    saved_at = datetime.fromtimestamp(origin.time, UTC).strftime("%Y-%m-%d %H:%M UTC")
    keys = "" if origin.keys is None else f", {plural(origin.keys, 'key')}"
    backup = f"{file} ({saved_at}, revision {origin.revision}{keys})"
    is_newer = (origin.revision or 0) >= rescued.revision + (not rescued.holes)
    if is_newer or (rescued.holes and (origin.keys or 0) > rescued.keys):
        reason = "is at least as new" if is_newer else "is older, but has more keys"
        return [*lines, f"warning: the backup {backup} {reason}: `etcdtui restore` with it is recommended"]
    advice = "; it may have keys that are missing here (`etcdtui undelete --from`)" * bool(rescued.holes)
    return [*lines, f"backup: {backup} is not newer{advice}"]
