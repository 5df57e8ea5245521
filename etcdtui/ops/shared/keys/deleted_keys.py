"""Files that hold the keys of a range deletion, so that `undelete --from` can restore them after compaction.

A file is an SQLite database with its own application ID; ``user_version`` is the format version. It contains
the values, which may be secret, so only its owner can read it. Once its deletion has ended, it is encrypted
for the profile's snapshot recipient, if there is one.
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
from functools import partial
from pathlib import Path
from typing import IO, NamedTuple

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, StoreError, UsageError, os_errors
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import group_of
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.records.audit import sync_directory
from etcdtui.ops.shared.keys import undelete_flags
lazy from etcdtui.ops.shared.backups import encryption

FORMAT = 1
SUFFIX = ".keys"
ENCRYPTED_SUFFIX = ".keys.age"
RETENTION_DAYS = 30
DISK_RESERVE = 256 << 20
"""Bytes that a large save leaves free, because etcd itself may be on the same disk."""

_APPLICATION_ID = b"etDK"
_DISK_CHECK_BYTES = 8 << 20
_BLOCK_BYTES = 1 << 20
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
    Expired files next to it are deleted. No other file is ever deleted to make room.
    """
    path.parent.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    path.parent.mkdir(exist_ok=True, mode=0o700)
    retained_bytes = _delete_expired(path)
    # Small files may use a part of the reserve, but many of them must not fill the disk either.
    if shutil.disk_usage(path.parent).free < min(retained_bytes, DISK_RESERVE):
        raise OSError(errno.ENOSPC, "earlier files there leave too little disk space")

    try:
        with (
            paths.replacing(path, durable=False, prefix=".", suffix=".tmp") as file,
            contextlib.closing(sqlite3.connect(file.name)) as database,
        ):
            database.executescript(_SCHEMA)
            command = sanitize(origin.command)
            database.execute("INSERT INTO origin VALUES (?, ?, ?, ?)", origin._replace(command=command))
            rows = _while_disk_has_space(keys, path.parent)
            count = database.executemany(
                "INSERT OR IGNORE INTO keys VALUES (?, ?, ?, ?, ?, ?)", rows
            ).rowcount
            database.commit()
        # The commit has synced only the content. The directory may be new, too.
        sync_directory(path.parent)
        sync_directory(path.parent.parent)
    except sqlite3.Error as error:
        raise OSError(errno.EIO, str(error)) from None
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


def _delete_expired(current: Path) -> int:
    """Delete the expired and abandoned files next to `current`, and return the size of the others."""
    retained_bytes = 0
    now = time.time()
    for path in current.parent.iterdir():
        is_temporary = path.match(".*.tmp")
        if path == current or not (is_temporary or path.name.endswith((SUFFIX, ENCRYPTED_SUFFIX))):
            continue
        with suppress(OSError):
            status = path.stat()
            if now - status.st_mtime > (_ABANDONED_AGE if is_temporary else RETENTION_DAYS * 86_400):
                path.unlink()
            else:
                retained_bytes += status.st_size
    return retained_bytes


def check_recipient(recipient: str) -> None:
    """Raise UsageError if `encrypt` could not use a recipient. Call it before anything is deleted."""
    if recipient:
        encryption.parse_recipient(recipient)


def encrypted_path(path: Path) -> Path:
    return path.with_suffix(ENCRYPTED_SUFFIX)


def encrypt(path: Path, recipient: str) -> Path:
    """Replace a file with its encrypted form, and return its new path. Does nothing without a recipient.

    Raises StoreError, and then leaves the file as it is.
    """
    if not recipient:
        return path

    target = encrypted_path(path)
    try:
        with path.open("rb") as plain, paths.replacing(target, prefix=".", suffix=".tmp") as file:
            encryption.encrypt(_blocks(plain), partial(_write, file), encryption.parse_recipient(recipient))
        sync_directory(path.parent)
        path.unlink()
    except (OSError, EtcdtuiError) as error:
        reason = error.strerror if isinstance(error, OSError) else error.message
        raise StoreError(f"{path} stays unencrypted: {reason}") from None
    return target


def _blocks(stream: IO[bytes]) -> Iterator[bytes]:
    return iter(partial(stream.read, _BLOCK_BYTES), b"")


def _write(stream: IO[bytes], block: bytes) -> None:
    stream.write(block)


def source_flags(path: Path) -> tuple[str, ...]:
    """Return the flags with which `undelete` reads a file."""
    identity = ("--identity", "FILE") if path.name.endswith(ENCRYPTED_SUFFIX) else ()
    return "--from", os.fspath(path), *identity


def is_deleted_keys_file(path: Path) -> bool:
    """Return whether a path is such a file, by its content or, if encrypted, by its name."""
    try:
        if not path.is_file():
            return False
        if path.name.endswith(ENCRYPTED_SUFFIX):
            return True
        with path.open("rb") as stream:
            header = stream.read(72)
    except OSError:
        return False
    return header.startswith(b"SQLite format 3\0") and header[68:] == _APPLICATION_ID


@contextlib.contextmanager
def _decrypted(path: Path, identity: Path | None) -> Iterator[Path]:
    """Yield a file as plain text. A decrypted copy loses its name afterwards, but stays readable if open."""
    if not path.name.endswith(ENCRYPTED_SUFFIX):
        yield path
        return

    keys = encryption.identities(identity, path.name)
    with (
        os_errors(UsageError, f"{path}: cannot decrypt it"),
        path.open("rb") as encrypted,
        tempfile.NamedTemporaryFile(prefix="etcdtui-") as file,
    ):
        encryption.decrypt(path.name, _blocks(encrypted), partial(_write, file), keys)
        file.flush()
        yield Path(file.name)


class DeletedKeysFile:
    """Reads a file that `save` wrote. Implements `etcdtui.ops.shared.keys.compare.KeysAtTime`.

    Every method raises UsageError if the file is unreadable, damaged or of a newer format.

    Args:
        identity: the file with the secret key, if it is encrypted.
    """

    is_whole = False

    def __init__(self, path: Path, identity: Path | None = None) -> None:
        self.path = path
        with _decrypted(path, identity) as plain, self._reading():
            uri = f"{plain.absolute().as_uri()}?mode=ro&immutable=1"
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
