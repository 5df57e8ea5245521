"""Files that hold the keys of a range deletion, so that `undelete --from` can restore them after compaction.

A file is an SQLite database with its own application ID; ``user_version`` is the format version. It contains
the values, which may be secret, so only its owner can read it.
"""

import contextlib
import errno
import os
import shutil
import sqlite3
import tempfile
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import group_of
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.records.audit import sync_directory
from etcdtui.ops.shared.keys import undelete_flags

FORMAT = 1
SUFFIX = ".keys"
MAX_FILES = 10
"""Files retained per profile."""
MAX_BYTES = 1 << 30
"""Total size of the retained files of all profiles. The newest file is retained even if it is larger."""
DISK_RESERVE = 256 << 20
"""Bytes that a large save leaves free, because etcd itself may be on the same disk."""

_APPLICATION_ID = b"etDK"
_DISK_CHECK_BYTES = 8 << 20
_ABANDONED_AGE = 3600.0
"""Seconds without a write after which a temporary file is assumed to belong to a killed process."""
_SCHEMA = f"""
PRAGMA application_id = {int.from_bytes(_APPLICATION_ID)};
PRAGMA user_version = {FORMAT};
PRAGMA journal_mode = OFF;
CREATE TABLE origin (cluster_id TEXT, revision INT, time REAL, command TEXT);
CREATE TABLE keys (
    key BLOB PRIMARY KEY, value BLOB, create_revision INT, mod_revision INT, version INT, lease INT
);
"""


class DeletionOrigin(NamedTuple):
    """The deletion that a file belongs to."""

    cluster_id: str
    """The cluster ID in hex."""
    revision: int
    """The revision at which the keys were read. Normally the next revision deleted them."""
    time: float
    """The time of the deletion, in Unix seconds."""
    command: str


def count_by_kind(keys: Iterable[bytes], max_groups: int) -> dict[str, int]:
    """Count keys by Kubernetes resource, or else by prefix; the largest group first. Names are sanitized.

    To fit into `max_groups`, the longest prefixes are shortened. If that is not enough, the smallest groups
    are summed up in one more entry.
    """
    groups = Counter(group_of(key, "kind") for key in keys)
    depth = max((name.count(b"/") for name in groups), default=0)
    while len(groups) > max_groups and depth > 2:
        depth = min(depth - 1, 16)
        shortened = Counter[bytes]()
        for name, count in groups.items():
            is_too_deep = name.endswith(b"/") and name.count(b"/") > depth
            shortened[b"/".join(name.split(b"/")[:depth]) + b"/" if is_too_deep else name] += count
        groups = shortened
    counts = Counter[str]()
    for rank, (name, count) in enumerate(groups.most_common()):
        label = sanitize(name.decode(errors="replace"), 100) or "(no prefix)"
        counts[label if rank < max_groups else f"({len(groups) - max_groups} more groups)"] += count
    return dict(counts)


def new_path(profile: str) -> Path:
    """Return the path for the next file of a profile."""
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    return paths.of_profile("deleted", profile, f".{stamp}-{os.urandom(3).hex()}{SUFFIX}")


def save(path: Path, origin: DeletionOrigin, keys: Iterable[KeyValue]) -> int:
    """Stream keys into a file and return their number. An existing file is replaced atomically.

    Raises OSError if the file cannot be written. On any error, an existing file stays as it was.
    """
    path.parent.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    path.parent.mkdir(exist_ok=True, mode=0o700)
    descriptor, name = tempfile.mkstemp(prefix=".", suffix=".tmp", dir=path.parent)
    os.close(descriptor)
    try:
        with contextlib.closing(sqlite3.connect(name)) as database:
            database.executescript(_SCHEMA)
            command = sanitize(origin.command)
            database.execute("INSERT INTO origin VALUES (?, ?, ?, ?)", origin._replace(command=command))
            rows = _while_disk_has_space(keys, path.parent)
            count = database.executemany(
                "INSERT OR IGNORE INTO keys VALUES (?, ?, ?, ?, ?, ?)", rows
            ).rowcount
            database.commit()
        Path(name).replace(path)
        # The commit has synced only the content. The directory may be new, too.
        sync_directory(path.parent)
        sync_directory(path.parent.parent)
    except sqlite3.Error as error:
        raise OSError(errno.EIO, str(error)) from None
    finally:
        Path(name).unlink(missing_ok=True)
    return count


def _while_disk_has_space(keys: Iterable[KeyValue], directory: Path) -> Iterator[KeyValue]:
    unchecked_bytes = 0
    for kv in keys:
        unchecked_bytes += len(kv.key) + len(kv.value)
        if unchecked_bytes >= _DISK_CHECK_BYTES:
            unchecked_bytes = 0
            if shutil.disk_usage(directory).free < DISK_RESERVE:
                raise OSError(errno.ENOSPC, f"less than {DISK_RESERVE >> 20} MiB of disk space is left")
        yield kv


def prune(newest: Path) -> None:
    """Delete the oldest files next to `newest` until `MAX_FILES` and `MAX_BYTES` hold. Ignores errors."""
    files = []
    for path in (*newest.parent.glob(f"*{SUFFIX}"), *newest.parent.glob(".*.tmp")):
        with suppress(OSError):
            files.append((path, path.stat()))
    files.sort(key=lambda file: (file[0] == newest, file[1].st_mtime_ns), reverse=True)
    per_profile = Counter[str]()
    total_bytes = 0
    for path, status in files:
        profile = path.name.rsplit(".", 2)[0]
        if path.suffix != SUFFIX:
            if time.time() - status.st_mtime < _ABANDONED_AGE:
                continue
        elif path == newest or (
            per_profile[profile] < MAX_FILES and total_bytes + status.st_size <= MAX_BYTES
        ):
            per_profile[profile] += 1
            total_bytes += status.st_size
            continue
        with suppress(OSError):
            path.unlink()


def is_deleted_keys_file(path: Path) -> bool:
    """Return whether a path is such a file, judging by its content. False if it cannot be read."""
    try:
        if not path.is_file():
            return False
        with path.open("rb") as stream:
            header = stream.read(72)
    except OSError:
        return False
    return header.startswith(b"SQLite format 3\0") and header[68:] == _APPLICATION_ID


class DeletedKeysFile:
    """Reads a file that `save` wrote. Implements `etcdtui.ops.shared.keys.compare.KeysAtTime`.

    Every method raises UsageError if the file is unreadable, damaged or of a newer format.
    """

    is_whole = False

    def __init__(self, path: Path) -> None:
        self.path = path
        with self._reading():
            uri = f"{path.absolute().as_uri()}?mode=ro&immutable=1"
            self._database = sqlite3.connect(uri, uri=True, check_same_thread=False)
            try:
                self.origin = self._read_origin()
            except BaseException:
                self.close()
                raise

    def _read_origin(self) -> DeletionOrigin:
        (version,) = self._database.execute("PRAGMA user_version").fetchone()
        if version > FORMAT:
            raise UsageError(f"{self.path} has format {version}, which is too new", "upgrade etcdtui")
        (verdict,) = self._database.execute("PRAGMA quick_check(1)").fetchone()
        if verdict != "ok":
            raise ValueError(verdict)
        cluster_id, revision, when, command = self._database.execute("SELECT * FROM origin").fetchone()
        return DeletionOrigin(sanitize(cluster_id), int(revision), float(when), sanitize(command))

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        with self._reading():
            for row in self._database.execute("SELECT * FROM keys WHERE key >= ? ORDER BY key", (prefix,)):
                if not row[0].startswith(prefix):
                    return
                yield KeyValue(*row)

    def count(self) -> int:
        with self._reading():
            return int(self._database.execute("SELECT count(*) FROM keys").fetchone()[0])

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        """Return a key as it was saved; None if it is not in the file, or was written after `revision`."""
        with self._reading():
            row = self._database.execute("SELECT * FROM keys WHERE key = ?", (key,)).fetchone()
            kv = KeyValue(*row) if row else None
            return None if kv is None or 0 < revision < kv.mod_revision else kv

    def close(self) -> None:
        self._database.close()

    @contextlib.contextmanager
    def _reading(self) -> Iterator[None]:
        try:
            yield
        except (sqlite3.Error, TypeError, ValueError) as error:
            raise UsageError(
                f"{self.path}: cannot read the deleted keys: {sanitize(str(error))}",
                f"use a snapshot, or leave out {undelete_flags.FROM} to use the cluster's history",
            ) from None
