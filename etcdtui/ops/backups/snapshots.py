"""Snapshot files: write, verify, list.

A snapshot is the database file followed by its SHA-256 (``server/etcdserver/api/v3rpc/maintenance.go``,
Snapshot). etcdtui writes ``<file>.json`` beside it, which says where it comes from. Files without one are
never deleted.
"""

from __future__ import annotations

import contextlib
import fcntl
import functools
import hashlib
import json
import os
import re
import shutil
import stat
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import IO, Any

from etcdtui import paths
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.storage.database import DAMAGED, Database, read_file
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.untrusted import read_json
from etcdtui.ops.engine.audit import sync_directory
from etcdtui.paths import programs

TRAILER = hashlib.sha256().digest_size
_SECTOR = 512
_MAGIC = bytes.fromhex("edda0ced")
"""bbolt's 0xED0CDAED, little-endian, at `_MAGIC_AT` of its first page (``bbolt/db.go``, magic)."""
_MAGIC_AT = 16
_COMPRESSED = {
    b"\x1f\x8b": "gunzip -k",
    b"\x28\xb5\x2f\xfd": "unzstd -k",
    b"\xfd7zXZ": "unxz -k",
    b"BZh": "bunzip2 -k",
    b"\x04\x22\x4d\x18": "unlz4 -k",
    b"PK\x03\x04": "unzip",
}
"""The first bytes of compressed files, and what unpacks them."""
_READ = 1 << 20
_ROOM = 4 << 20
"""Bytes that must stay free on the disk."""
_BY = "etcdtui"
_STORED = 64 << 20
"""Bytes after which the disk is asked to take them."""
_PART = ".etcdtui-snapshot-"
"""The beginning of the names of files that are being written."""
FORMAT = 1
"""Of the records beside snapshots; those of the first releases have none."""


NO_CHECKSUM = "without a checksum, as a copy of a member's database"


class SnapshotError(EtcdtuiError):
    """A snapshot file cannot be written or read, or is damaged; the message names it."""


@dataclass(frozen=True, slots=True)
class SnapshotStatus:
    """A verified snapshot file."""

    size: int
    """Bytes of the file, including its checksum."""
    sha256: str
    """The verified checksum, in hex; of a file without one, the checksum that it lacks."""
    hash: int | None = None
    """As in ``snapshot status``; None, like `entries`, if no etcdutl or etcdctl was found."""
    revision: int | None = None
    """None if it could not be read."""
    entries: int | None = None
    """Number of all entries in the database: all revisions of all keys, and etcd's own."""
    complete: bool = True
    """Whether it ends with its checksum, without which it is a copy of a database file."""
    database: Database | None = None
    """What it says of its cluster; None if that could not be read."""

    def sentence(self) -> str:
        """Return all of this in one line."""
        text = f"{si_bytes(self.size)}, {'SHA-256 verified' if self.complete else NO_CHECKSUM}"
        if self.hash is None:
            return f"{text}, revision {'not read' if self.revision is None else self.revision}"
        return f"{text}, hash {self.hash:x}, revision {self.revision}, {self.entries} entries"


@dataclass(frozen=True, slots=True)
class Origin:
    """The record beside a file that etcdtui has written."""

    cluster: str
    cluster_id: str
    """In hex."""
    member: str
    version: str
    time: float
    """Unix seconds."""
    size: int
    sha256: str
    hash: int | None = None
    revision: int | None = None
    entries: int | None = None
    keys: int | None = None
    """Number of keys at that revision, as counted by the cluster; None if unknown."""
    by: str = _BY
    number: int = 0
    """Counts the snapshots of the cluster in the directory; 0 in records of earlier versions."""
    format: int = FORMAT
    """One that is higher was written by a later version: its snapshot is left alone."""
    stored: int = 0
    """Bytes of the file if it is encrypted, and so has another size than the snapshot in it; else 0."""


@dataclass(frozen=True, slots=True)
class Saved:
    """A snapshot that etcdtui has written."""

    path: Path
    origin: Origin


def directory_for(cluster: str) -> Path:
    """Return the default directory for snapshots of a cluster; it may not exist."""
    name = re.sub(r"[^A-Za-z0-9._-]", "_", cluster).lstrip(".")
    return paths.data_dir() / "snapshots" / (name or "cluster")


class Checksum:
    """Compares a snapshot with the checksum at its end, while it passes."""

    def __init__(self) -> None:
        self.size = 0
        self._digest, self._tail = hashlib.sha256(), b""

    def add(self, chunk: bytes | memoryview) -> None:
        """Take the next part."""
        self.size += len(chunk)
        if len(chunk) < TRAILER:
            chunk, self._tail = self._tail + chunk, b""
        # All but what may be the checksum at the end.
        self._digest.update(self._tail)
        self._digest.update(memoryview(chunk)[:-TRAILER])
        self._tail = bytes(chunk[-TRAILER:])

    def end(self) -> str:
        """Return the checksum in hex; empty if it is wrong."""
        return self._tail.hex() if self._digest.digest() == self._tail else ""

    def missing(self) -> str:
        """Return the checksum, in hex, that a file without one lacks."""
        digest = self._digest.copy()
        digest.update(self._tail)
        return digest.hexdigest()


def write(
    path: Path, chunks: Iterable[bytes], expected: int, progress: Callable[[int], None]
) -> tuple[int, str]:
    """Write a snapshot as it is received: all of it with the right checksum, or nothing.

    Return its size and its checksum in hex.

    Args:
        expected: about how many bytes there will be.
        progress: called with the bytes written so far.

    Raises:
        SnapshotError: it cannot be written, or has arrived damaged.
        EtcdError: the connection broke.
    """
    with replacing(path, expected) as put:
        checksum = Checksum()
        for chunk in chunks:
            put(chunk)
            checksum.add(chunk)
            progress(checksum.size)
        return checksum.size, require(path.name, checksum)


def require(name: str, checksum: Checksum) -> str:
    """Return the checksum of a snapshot that was received. Raises SnapshotError: it is wrong."""
    if not (digest := checksum.end()):
        received = f"the checksum of the {si_bytes(checksum.size)} received is wrong"
        raise SnapshotError(f"{name}: {received}", "save it again")
    return digest


@contextlib.contextmanager
def replacing(path: Path, expected: int) -> Iterator[Callable[[bytes], None]]:
    """Yield a function that writes to a file, which is there once the context has ended without an error.

    Args:
        expected: about how many bytes there will be.

    Raises SnapshotError: it cannot be written.
    """
    try:
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        _delete_abandoned(path.parent)
        free = shutil.disk_usage(path.parent).free
        if free < expected + _ROOM:
            what = f"the snapshot needs {si_bytes(expected)}, and {si_bytes(free)} are free"
            raise SnapshotError(f"{path.parent}: {what}", "free some space, or choose another directory")
        # A name of its own: others may write to the same file.
        handle, name = tempfile.mkstemp(".part", _PART, path.parent)
        part = Path(name)
        try:
            with os.fdopen(handle, "wb") as stream, ThreadPoolExecutor(1, "etcdtui-disk") as disk:
                # Some file systems know no locks.
                with contextlib.suppress(OSError):
                    fcntl.flock(stream, fcntl.LOCK_EX)
                syncs: list[Future[None]] = []
                yield _writer(
                    stream, path, expected, lambda: syncs.append(disk.submit(os.fsync, stream.fileno()))
                )
                stream.flush()
                for sync in syncs:
                    # An error of the disk is told once.
                    sync.result()
                os.fsync(stream.fileno())
                part.replace(path)
        finally:
            part.unlink(missing_ok=True)
        sync_directory(path.parent)
    except OSError as error:
        raise SnapshotError(f"{error.filename or path}: {error.strerror}: no snapshot was saved") from None


def _delete_abandoned(directory: Path) -> None:
    """Delete what processes have left that were killed while they wrote; others hold a lock."""
    for part in directory.glob(f"{_PART}*.part"):
        with contextlib.suppress(OSError), part.open("rb") as stream:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            # One that has just been created may not be locked yet.
            if os.fstat(stream.fileno()).st_size:
                part.unlink()


def blocks(path: Path) -> Iterator[bytes]:
    """Yield the content of a file. Raises SnapshotError."""
    try:
        with path.open("rb") as stream:
            while block := stream.read(_READ):
                yield block
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}") from None


def with_checksum(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Yield a database followed by its checksum, which makes it a snapshot."""
    digest = hashlib.sha256()
    for chunk in chunks:
        digest.update(chunk)
        yield chunk
    yield digest.digest()


def _writer(
    stream: IO[bytes], path: Path, expected: int, sync: Callable[[], None]
) -> Callable[[bytes], None]:
    """Return a function that writes, and keeps some of the disk free.

    Args:
        sync: has the disk take what was written, while more is received: little is left for the end.
    """
    size, checked, stored = 0, expected, 0

    def put(chunk: bytes) -> None:
        nonlocal size, checked, stored
        stream.write(chunk)
        size += len(chunk)
        if size - stored > _STORED:
            stored = size
            sync()
        if size - checked > _ROOM // 4:
            checked = size
            if shutil.disk_usage(path.parent).free < _ROOM:
                what = f"received {si_bytes(size)} instead of {si_bytes(expected)}, and the disk is full"
                raise SnapshotError(f"{path.parent}: {what}", "save it from another member")

    return put


def snapshot_status(
    path: Path, *, copies: bool = False, received: tuple[int, str] | None = None
) -> SnapshotStatus:
    """Verify a snapshot, also with etcdutl or etcdctl if one is found.

    Args:
        copies: whether to accept a copy of a database, which has no checksum.
        received: what `write` has just returned for it.

    Raises SnapshotError: it is no snapshot, incomplete or damaged.
    """
    size, digest = received or check(path)
    complete = size % _SECTOR == TRAILER
    if not complete and not copies:
        raise SnapshotError(f"{path}: {NO_CHECKSUM}: it cannot be verified", "use a snapshot that etcd saved")
    try:
        database = read_file(path)
    except DAMAGED:
        database = None
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}") from None
    known = database.revision if database is not None else None
    number, revision, entries = _read_with_tool(path) or (None, known, None)
    return SnapshotStatus(size, digest, number, revision, entries, complete, database)


_ANOTHER = "use another snapshot"


def check(path: Path) -> tuple[int, str]:
    """Verify a snapshot file; return its size and its checksum in hex, or the one that it lacks.

    Raises SnapshotError: it is no snapshot, incomplete or damaged.
    """
    checksum = Checksum()
    try:
        before = path.stat()
        if not stat.S_ISREG(before.st_mode):
            raise SnapshotError(f"{path}: not a file", "name a file that etcd wrote")
        with path.open("rb") as stream:
            check_head(path, stream.read(_MAGIC_AT + len(_MAGIC)))
            stream.seek(0)
            block = memoryview(bytearray(_READ))
            while count := stream.readinto(block):
                checksum.add(block[:count])
        after = path.stat()
    except OSError as error:
        raise SnapshotError(f"{path}: {error.strerror}") from None
    size = after.st_size
    if (size, after.st_mtime_ns) != (before.st_size, before.st_mtime_ns):
        raise SnapshotError(f"{path}: it is still being written", "wait until it is complete")
    if size % _SECTOR == TRAILER and (digest := checksum.end()):
        return size, digest
    needed = _needed(path)
    if size < needed:
        what = f"incomplete: {si_bytes(size)} of {si_bytes(needed)}"
        raise SnapshotError(f"{path}: {what}", "copy it again, or wait if it is still being copied")
    if size % _SECTOR:
        raise SnapshotError(f"{path}: damaged: wrong checksum", _ANOTHER)
    return size, checksum.missing()


def check_head(path: Path | str, head: bytes) -> None:
    """Raise SnapshotError if a file with these first bytes is no database."""
    if not head:
        raise SnapshotError(f"{path}: the file is empty", _ANOTHER)
    if unpack := next((tool for magic, tool in _COMPRESSED.items() if head.startswith(magic)), ""):
        raise SnapshotError(f"{path}: the file is compressed", f"unpack it first: {unpack} {Path(path).name}")
    if head[_MAGIC_AT:][: len(_MAGIC)] != _MAGIC:
        raise SnapshotError(f"{path}: not an etcd snapshot", "name a file that etcd wrote")


def _needed(path: Path) -> int:
    """Return the size of the database in a file. Raises SnapshotError: it is damaged."""
    try:
        return read_file(path).size
    except (OSError, *DAMAGED) as error:
        raise SnapshotError(f"{path}: damaged or incomplete: {error}", _ANOTHER) from None


# -- where a file comes from ----------------------------------------------------------------


def origin_file(path: Path) -> Path:
    """Return the path of the record beside a snapshot."""
    return path.with_name(f"{path.name}.json")


def write_origin(path: Path, origin: Origin) -> None:
    """Record where a snapshot comes from, as the last one of its cluster. Raises SnapshotError."""
    file = origin_file(path)
    others = (saved.origin for saved in list_snapshots(path.parent) if saved.path != path)
    numbers = (other.number for other in others if other.cluster_id == origin.cluster_id)
    origin = replace(origin, number=max(numbers, default=0) + 1)
    try:
        paths.replace_file(file, json.dumps(asdict(origin), indent=2))
    except OSError as error:
        raise SnapshotError(f"{file}: {error.strerror}") from None


def origin_of(path: Path) -> Origin | None:
    """Return where a snapshot comes from; None if etcdtui did not write it, or its record is of another."""
    try:
        origin = read_origin(origin_file(path).read_bytes())
        with path.open("rb") as stream:
            size = stream.seek(-TRAILER, os.SEEK_END) + TRAILER
            fits = origin is not None and (size, stream.read().hex()) == (origin.size, origin.sha256)
        return origin if fits else None
    except (OSError, ValueError):
        return None


def read_origin(record: bytes) -> Origin | None:
    """Return what a record says; None if this version of etcdtui cannot know what it means."""
    try:
        data: Any = read_json(record)
        # A later version may have added something.
        origin = Origin(**{"format": 0, **{key: data[key] for key in data if key in Origin.__slots__}})
        numbers = (
            origin.time,
            origin.number,
            origin.revision or 0,
            origin.size,
            origin.stored,
            origin.format,
        )
        known = origin.by == _BY and all(isinstance(number, int | float) for number in numbers)
        texts = (origin.cluster, origin.cluster_id, origin.member, origin.version, origin.sha256)
        known = known and all(isinstance(text, str) for text in texts) and int(origin.format) <= FORMAT
        return origin if known else None
    except (ValueError, TypeError):
        return None


def list_snapshots(directory: Path) -> tuple[Saved, ...]:
    """Return the snapshots that etcdtui has written to a directory, oldest first. Raises SnapshotError.

    Clocks are set, and those of two machines differ: what counts is the order in which they were written, and
    for those of earlier versions the revision.
    """
    try:
        files = sorted(directory.glob("*.db"))
    except OSError as error:
        raise SnapshotError(f"{directory}: {error.strerror}") from None
    return in_order(Saved(path, origin) for path in files if (origin := origin_of(path)) is not None)


def in_order(saved: Iterable[Saved]) -> tuple[Saved, ...]:
    """Return snapshots in the order in which they were written; those of the same time by their revision."""

    def order(each: Saved) -> tuple[int, int, float, str]:
        origin = each.origin
        return origin.number, origin.revision or 0, origin.time, each.path.name

    return tuple(sorted(saved, key=order))


# -- etcd's own tool --------------------------------------------------------------------------

_TIMEOUT = 600.0
"""Seconds etcdutl may take for a snapshot, which it reads completely."""
_VERSION = re.compile(r"(?:etcdctl|etcdutl)\s+version:\s*(\d+)\.(\d+)(\S*)", re.IGNORECASE)


def _read_with_tool(path: Path) -> tuple[int, int, int] | None:
    """Return hash, revision and number of entries by etcdutl or etcdctl; None if neither is found.

    Raises SnapshotError: it cannot read the file.
    """
    found = find()
    if found is None:
        return None
    tool, version = found
    done = _run([str(tool), "snapshot", "status", str(path), "-w", "json"], _TIMEOUT)
    if done is None:
        raise SnapshotError(f"{path}: {tool.name} could not read it within {_TIMEOUT:g} s")
    try:
        answer = json.loads(done.stdout)
        return int(answer["hash"]), int(answer["revision"]), int(answer["totalKey"])
    except (ValueError, KeyError, TypeError):
        lines = (done.stderr or done.stdout).strip().splitlines()
        reason = sanitize(lines[-1], 200) if lines else "no error message"
        raise SnapshotError(f"{path}: {tool.name} {version} cannot read it: {reason}", _ANOTHER) from None


@functools.cache
def find() -> tuple[Path, str] | None:
    """Return path and version of the first etcdutl, else of an etcdctl with ``snapshot status``."""
    for name in ("etcdutl", "etcdctl"):
        for path in programs(name):
            version = _version(path)
            # etcdctl 3.6 has no ``snapshot status`` any more (CHANGELOG-3.6).
            if version is not None and (name == "etcdutl" or (3, 4) <= version[0] < (3, 6)):
                return path, version[1]
    return None


def _version(path: Path) -> tuple[tuple[int, int], str] | None:
    done = _run([str(path), "version"], 10)
    match = _VERSION.search(done.stdout) if done is not None else None
    return ((int(match[1]), int(match[2])), f"{match[1]}.{match[2]}{match[3]}") if match else None


def _run(argv: list[str], timeout: float) -> subprocess.CompletedProcess[str] | None:
    # Variables meant for etcdctl's client would be conflicting flags here.
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("ETCDCTL_", "ETCD_"))}
    environment["ETCDCTL_API"] = "3"
    try:
        return subprocess.run(
            argv, capture_output=True, text=True, errors="replace", timeout=timeout, check=False,
            env=environment, stdin=subprocess.DEVNULL,
        )  # fmt: skip
    except (OSError, subprocess.TimeoutExpired):
        return None
