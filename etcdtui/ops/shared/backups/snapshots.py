"""Writes and verifies snapshot files, and reads their records.

A snapshot is the database file followed by its SHA-256 (``server/etcdserver/api/v3rpc/maintenance.go``,
Snapshot). Its record, ``<file>.json``, says which cluster it comes from.
"""

import contextlib
import fcntl
import functools
import hashlib
import json
import os
import re
import shutil
import signal
import stat
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import IO, Any, NamedTuple

import msgspec

from etcdtui import paths
from etcdtui.config.etcdctl_environment import tool_environment
from etcdtui.config.profiles import Profile, Snapshots
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, os_errors
from etcdtui.etcd.storage.database import DAMAGED, Database, read_file
from etcdtui.etcd.storage.stream_hash import Contents, DatabaseHash
from etcdtui.model.formats import newer
from etcdtui.model.identity import Identity, Process, Relation
from etcdtui.model.location import Location
from etcdtui.model.state.space import time_for
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.model.untrusted import read_json
from etcdtui.ops.engine.records.audit import sync_directory
from etcdtui.paths import find_binaries
from etcdtui.tasks import Tasks

TRAILER = hashlib.sha256().digest_size
"""Bytes of the checksum at the end of a snapshot."""
_SECTOR = 512
_MAGIC = bytes.fromhex("edda0ced")
"""bbolt's 0xED0CDAED, little-endian, at `_MAGIC_OFFSET` of its first page (``bbolt/db.go``, magic)."""
_MAGIC_OFFSET = 16
_COMPRESSED = {
    b"\x1f\x8b": "gunzip -k",
    b"\x28\xb5\x2f\xfd": "unzstd -k",
    b"\xfd7zXZ": "unxz -k",
    b"BZh": "bunzip2 -k",
    b"\x04\x22\x4d\x18": "unlz4 -k",
    b"PK\x03\x04": "unzip",
}
"""The first bytes of compressed files, and the command that unpacks them."""
_READ_BYTES = 1 << 20
_MIN_FREE_BYTES = 4 << 20
_FSYNC_EVERY_BYTES = 64 << 20
_MAX_TIME = 1e12
_WRITER = "etcdtui"
_PARTIAL_PREFIX = ".etcdtui-snapshot-"
"""Marks the names of files that are still being written."""
FORMAT = 1
"""The format of records."""
NO_CHECKSUM = "without a checksum, as a copy of a member's database"
_USE_ANOTHER = "use another snapshot"


class SnapshotError(EtcdtuiError):
    """A snapshot cannot be written or read, or is damaged. The message names it."""


@dataclass(frozen=True, slots=True)
class SnapshotStatus:
    """A verified snapshot."""

    size: int
    """The file size in bytes, including the checksum."""
    sha256: str
    """The SHA-256 in hex. For a file without a checksum, the checksum that it would have."""
    hash: int | None = None
    """The hash that ``etcdutl snapshot status`` prints. This and the next two fields may be unknown."""
    revision: int | None = None
    entries: int | None = None
    """All revisions of all keys, plus etcd's own records."""
    complete: bool = True
    """Whether the file ends with a checksum. If not, it is a copy of a database file."""
    database: Database | None = None
    """The cluster metadata in the file; None if it was not read."""

    def sentence(self) -> str:
        text = f"{si_bytes(self.size)}, {'SHA-256 verified' if self.complete else NO_CHECKSUM}"
        if self.hash is None:
            return f"{text}, revision {'not read' if self.revision is None else self.revision}"
        return f"{text}, hash {self.hash:x}, revision {self.revision}, {self.entries} entries"

    def origin(
        self,
        cluster: str,
        cluster_id: str,
        member: str,
        version: str = "",
        keys: int | None = None,
        location: Location | None = None,
    ) -> Origin:
        """Return the record for this snapshot, with the current time."""
        figures = (self.size, self.sha256, self.hash, self.revision, self.entries)
        return Origin(
            cluster, cluster_id, member, version, time.time(), *figures, keys, location=location or Location()
        )


@dataclass(frozen=True, slots=True)
class Witness:
    """Tells apart clusters with equal IDs and locations. The module `ownership` compares it."""

    saver: str = ""
    """The machine or the CronJob that saved the snapshot; empty if unknown, as for a stopped member."""
    member: str = ""
    """The ID of the member that sent it, in hex."""
    started: float | None = None
    """The start of that member's process, in Unix seconds with two decimals."""
    seen: float | None = None
    """The time of the snapshot on that member's clock."""
    is_direct: bool = False
    """Whether the saver's address for the member cannot have been a port-forward to any cluster."""
    history: int | None = None
    """The result of HashKV at the snapshot's revision; None if it was not read."""
    compacted: int | None = None
    """The last compacted revision, on which `history` depends; 0 if there was none, None if unknown."""
    raft: tuple[int, int] | None = None
    """The member's raft term and index, if it was a healthy voter of a quorum."""
    first_keys: tuple[tuple[int, int, int], ...] | None = None
    """For each of the first keys, a short checksum of its name, its create and its mod revision."""
    revision: int | None = None
    """The member's revision, if it was above `Origin.revision`; see `Origin.store_revision`."""

    def __post_init__(self) -> None:
        if not all(abs(moment or 0) < _MAX_TIME for moment in (self.started, self.seen)):
            raise ValueError("not a time")


class Break(StrEnum):
    """The reason why a snapshot does not continue an earlier one."""

    LOSS = "loss"
    OTHER_DATA = "other-data"
    RESTORE = "restore"
    TWIN = "twin"


class SeriesEnding(NamedTuple):
    """A series that a cluster has not continued."""

    series: str
    number: int
    """The last `Origin.number` of that series."""
    kind: Break


@dataclass(frozen=True, slots=True)
class SeriesLink:
    """Connects a snapshot with the earlier ones. It is stored, because a compaction destroys the evidence."""

    series: tuple[str, ...]
    """The ID of its series, then the IDs of the series that have proved to be the same."""
    proven_from: int = 0
    """The snapshots of the series with a lower `Origin.number` are in doubt."""
    endings: tuple[SeriesEnding, ...] = ()
    marks_loss: bool = False
    """Whether it is the first snapshot after a loss. Retention keeps it."""
    keep: int = 0
    """This and `days` are the retention of the save, which `snapshot list` explains."""
    days: float = 0
    is_added: bool = False
    """Whether retention has added the link to a record that had none."""
    spares_named: bool = False
    """Whether the retention of the save leaves the files alone that an operator has named."""

    def __post_init__(self) -> None:
        if not self.series:
            raise ValueError("no series")


@dataclass(frozen=True, slots=True)
class V2Record:
    """Describes the keys of the v2 API that were saved beside a snapshot."""

    keys: int = 0
    stored: int = 0
    """The size of their file in bytes; 0 if there is none."""
    sha256: str = ""
    """Of the file's content before encryption."""
    is_complete: bool = True


@dataclass(frozen=True, slots=True)
class Origin:
    """The record that etcdtui writes next to a snapshot. It may lack any field that has a default."""

    cluster: str
    cluster_id: str
    """The cluster ID in hex."""
    member: str
    version: str
    time: float
    """Unix seconds."""
    size: int
    sha256: str
    hash: int | None = None
    revision: int | None = None
    """This and `keys` may be wrong. If the file disagrees, trust the file."""
    entries: int | None = None
    keys: int | None = None
    """The number of keys at `revision`, as counted by the cluster; None if unknown."""
    by: str = _WRITER
    number: int = 0
    """Sequence number among the cluster's snapshots in the store; 0 if unknown, which sorts first."""
    format: int = FORMAT
    """A snapshot whose record has a newer format is never listed or deleted."""
    stored: int = 0
    """The size of the encrypted file in bytes; 0 if it is not encrypted."""
    location: Location = field(default_factory=Location)
    witness: Witness = field(default_factory=Witness)
    link: SeriesLink | None = None
    """None if the cluster was not asked, as for the data of a stopped member."""
    confirmed_by: tuple[str, ...] = ()
    """The other voters whose HashKV was the same as the member's."""
    suspicion: str = ""
    """The reason why the member's data may be wrong, if the operator has saved it anyway."""
    v2: V2Record | None = None
    """None if the save did not look for v2 keys."""

    @property
    def has_v2_file(self) -> bool:
        return self.v2 is not None and self.v2.stored > 0

    @property
    def store_revision(self) -> int | None:
        """The revision that the snapshot's data has reached.

        `revision` belongs to the newest key in the file. It goes back if a compaction removes deleted keys.
        """
        return self.witness.revision or self.revision

    @property
    def identity(self) -> Identity:
        witness = self.witness
        processes = (Process(witness.member, witness.started, witness.seen or 0),) if witness.started else ()
        return Identity(self.cluster, self.cluster_id, self.location, processes=processes)

    def relation_to(self, cluster: Identity) -> Relation:
        """Without a recorded ID, the snapshot may be from before a restore."""
        relation = cluster.relation(self.identity)
        if relation is Relation.SAME and cluster.cluster_id and not self.cluster_id:
            return Relation.UNSURE
        return relation

    def is_of(self, cluster: Identity) -> bool:
        return self.relation_to(cluster) is Relation.SAME


@dataclass(frozen=True, slots=True)
class Saved:
    """A snapshot and its record."""

    path: Path
    origin: Origin


def directory_for(cluster: str) -> Path:
    """Return the default directory for snapshots of a cluster; it may not exist."""
    name = re.sub(r"[^A-Za-z0-9._-]", "_", cluster).lstrip(".")
    return paths.data_dir() / "snapshots" / (name or "cluster")


def default_location(settings: Snapshots, cluster: str) -> str:
    """Return the directory or address for a cluster's snapshots, unless the operator names another."""
    return settings.to or str(directory_for(cluster))


def listed_locations(profile: Profile) -> list[str]:
    """Return the directories of a profile's former names, and last its own location."""
    own = default_location(profile.snapshots, profile.name)
    former = {str(directory_for(name)) for name in profile.former_names} - {own}
    return [*sorted(former), own]


class Checksum:
    """Verifies the checksum at the end of a snapshot stream."""

    def __init__(self) -> None:
        self.size = 0
        self._digest = hashlib.sha256()
        self._tail = b""

    def add(self, chunk: bytes | memoryview) -> None:
        self.size += len(chunk)
        if len(chunk) < TRAILER:
            chunk = self._tail + chunk
            self._tail = b""
        # Hold back the last bytes, because they may be the checksum.
        self._digest.update(self._tail)
        self._digest.update(memoryview(chunk)[:-TRAILER])
        self._tail = bytes(chunk[-TRAILER:])

    def end(self) -> str:
        """Return the checksum in hex; empty if it is wrong."""
        return self._tail.hex() if self._digest.digest() == self._tail else ""

    def missing(self) -> str:
        """Return the checksum in hex of all bytes, for a file that has no checksum."""
        digest = self._digest.copy()
        digest.update(self._tail)
        return digest.hexdigest()

    def require(self, name: str) -> str:
        """Return the checksum in hex. Raises SnapshotError if it is wrong."""
        if not (digest := self.end()):
            text = f"{name}: the checksum of the {si_bytes(self.size)} received is wrong"
            raise SnapshotError(text, "save it again")
        return digest


@contextlib.contextmanager
def atomic_writer(path: Path, expected: int, *, cleans_up: bool = True) -> Iterator[Callable[[bytes], None]]:
    """Yield a function that writes to a file. The file appears only if the context exits without an error.

    Args:
        expected: the approximate size in bytes.
        cleans_up: whether to search the whole directory for the partial files of killed processes.

    Raises SnapshotError if the file cannot be written.
    """
    try:
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        if cleans_up:
            _delete_abandoned(path.parent)
        free = shutil.disk_usage(path.parent).free
        if free < expected + _MIN_FREE_BYTES:
            reason = f"the snapshot needs {si_bytes(expected)}, and {si_bytes(free)} are free"
            raise SnapshotError(f"{path.parent}: {reason}", "free some space, or choose another directory")
        with paths.replacing(path, prefix=_PARTIAL_PREFIX, suffix=".part") as stream, Tasks("") as tasks:
            # Some file systems have no locks.
            with suppress(OSError):
                fcntl.flock(stream, fcntl.LOCK_EX)
            syncs: list[Future[None]] = []

            def start_sync() -> None:
                if not syncs or syncs[-1].done():
                    syncs.append(tasks.submit("fsync", lambda: os.fsync(stream.fileno())))

            yield _writer(stream, path, expected, start_sync)
            for sync in syncs:
                # fsync reports a disk error only once, so check every call.
                sync.result()
        sync_directory(path.parent)
    except OSError as error:
        raise SnapshotError(f"{error.filename or path}: {error.strerror}: no snapshot was saved") from None


def _delete_abandoned(directory: Path) -> None:
    """Delete the partial files of killed processes. A running writer holds a lock on its file."""
    for part in directory.glob(f"{_PARTIAL_PREFIX}*.part"):
        with suppress(OSError), part.open("rb") as stream:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            # An empty file may be new and not locked yet.
            if os.fstat(stream.fileno()).st_size:
                part.unlink()


def blocks(path: Path) -> Iterator[bytes]:
    """Yield the content of a file. Raises SnapshotError."""
    with os_errors(SnapshotError, path), path.open("rb") as stream:
        while block := stream.read(_READ_BYTES):
            yield block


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
    """Return a write function that fails before the disk is completely full.

    Args:
        sync: starts an fsync in the background, so that the final fsync is short.
    """
    size = 0
    checked = expected
    stored = 0

    def put(chunk: bytes) -> None:
        nonlocal size, checked, stored
        stream.write(chunk)
        size += len(chunk)
        if size - stored > _FSYNC_EVERY_BYTES:
            stored = size
            sync()
        if size - checked > _MIN_FREE_BYTES // 4:
            checked = size
            if shutil.disk_usage(path.parent).free < _MIN_FREE_BYTES:
                reason = f"received {si_bytes(size)} instead of {si_bytes(expected)}, and the disk is full"
                raise SnapshotError(f"{path.parent}: {reason}", "save it from another member")

    return put


def snapshot_status(path: Path, *, copies: bool = False) -> SnapshotStatus:
    """Verify a snapshot file, also with etcdutl or etcdctl if one is installed.

    Args:
        copies: whether to accept a copy of a database file, which has no checksum.

    Raises SnapshotError if the file is not a snapshot, is incomplete or is damaged.
    """
    size, digest = check(path)
    if size % _SECTOR != TRAILER:
        if not copies:
            hint = "use a snapshot that etcd saved"
            raise SnapshotError(f"{path}: {NO_CHECKSUM}: it cannot be verified", hint)
        check_pages(path)
    return checked_status(path, size, digest)


def checked_status(path: Path, size: int, digest: str) -> SnapshotStatus:
    """Like `snapshot_status`, for a file whose checksum has just been computed."""
    database = None
    with os_errors(SnapshotError, path), suppress(*DAMAGED):
        database = read_file(path)
    own_revision = database.revision if database is not None else None
    crc, revision, entries = read_with_etcdutl(path) or (None, own_revision, None)
    return SnapshotStatus(size, digest, crc, revision, entries, size % _SECTOR == TRAILER, database)


def stated_checksum(path: Path) -> tuple[int, str]:
    """Like `check`, but only read the checksum at the end of the file. Raises OSError."""
    with path.open("rb") as stream:
        size = stream.seek(-TRAILER, os.SEEK_END) + TRAILER
        return size, stream.read().hex()


def check(path: Path) -> tuple[int, str]:
    """Verify a file's checksum; return its size and the checksum in hex (computed if it has none).

    Raises SnapshotError if the file is not a snapshot, is incomplete or is damaged.
    """
    checksum = Checksum()
    with os_errors(SnapshotError, path):
        before = path.stat()
        if not stat.S_ISREG(before.st_mode):
            raise SnapshotError(f"{path}: not a file", "specify a snapshot file saved by etcd")
        with path.open("rb") as stream:
            check_head(path, stream.read(_MAGIC_OFFSET + len(_MAGIC)))
            stream.seek(0)
            block = memoryview(bytearray(_READ_BYTES))
            while count := stream.readinto(block):
                checksum.add(block[:count])
        after = path.stat()
    size = after.st_size
    if (size, after.st_mtime_ns) != (before.st_size, before.st_mtime_ns):
        raise SnapshotError(f"{path}: it is still being written", "wait until it is complete")
    if size % _SECTOR == TRAILER and (digest := checksum.end()):
        return size, digest
    needed = _database_size(path)
    if size < needed:
        reason = f"incomplete: {si_bytes(size)} of {si_bytes(needed)}"
        raise SnapshotError(f"{path}: {reason}", "copy it again, or wait if it is still being copied")
    if size % _SECTOR:
        raise SnapshotError(f"{path}: damaged: wrong checksum", _USE_ANOTHER)
    _require_as_recorded(path, checksum.missing())
    return size, checksum.missing()


def _require_as_recorded(path: Path, digest: str) -> None:
    """Raise SnapshotError if a file without a checksum is a snapshot that has lost it, and has changed."""
    record = None
    with suppress(OSError):
        record = parse_origin(origin_file(path).read_bytes())
    if record is None or (isinstance(record, Origin) and record.sha256 == digest):
        return
    hint = f"{_USE_ANOTHER}; if {origin_file(path).name} is left from an earlier file, delete that record"
    raise SnapshotError(f"{path}: damaged or incomplete: it lacks the checksum of its record", hint)


def check_pages(path: Path) -> None:
    """Raise SnapshotError if pages of a database are missing, as in a copy that was made during a write."""
    database = DatabaseHash()
    for block in blocks(path):
        database.add(block)
    try:
        database.end()
    except ValueError as error:
        hint = f"copy it again while etcd is stopped, or {_USE_ANOTHER}"
        raise SnapshotError(f"{path}: the database is damaged: {error}", hint) from None


def check_head(path: Path | str, head: bytes) -> None:
    """Raise SnapshotError if a file with these first bytes is not a bbolt database."""
    if not head:
        raise SnapshotError(f"{path}: the file is empty", _USE_ANOTHER)
    refuse_compressed(path, head)
    if head[_MAGIC_OFFSET:][: len(_MAGIC)] != _MAGIC:
        raise SnapshotError(f"{path}: not an etcd snapshot", "specify a snapshot file saved by etcd")


def refuse_compressed(path: Path | str, head: bytes) -> None:
    """Raise SnapshotError if a file with these first bytes is compressed."""
    if unpack := next((tool for magic, tool in _COMPRESSED.items() if head.startswith(magic)), ""):
        raise SnapshotError(f"{path}: the file is compressed", f"unpack it first: {unpack} {Path(path).name}")


def _database_size(path: Path) -> int:
    """Return the size of the database in a file. Raises SnapshotError if it is damaged."""
    try:
        return read_file(path).size
    except (OSError, *DAMAGED) as error:
        raise SnapshotError(f"{path}: damaged or incomplete: {error}", _USE_ANOTHER) from None


# -- records --------------------------------------------------------------------------------


def origin_file(path: Path) -> Path:
    """Return the path of a snapshot's record."""
    return path.with_name(f"{path.name}.json")


def origin_of(path: Path, status: SnapshotStatus | None = None) -> Origin | None:
    """Return the record of a local snapshot; None if it has none, or the record is for a different file.

    Args:
        status: of the verified file. It also identifies a snapshot that has lost its checksum.
    """
    try:
        origin = parse_origin(origin_file(path).read_bytes())
        actual = stated_checksum(path)
        if status is not None and not status.complete:
            actual = (status.size + TRAILER, status.sha256)
        return origin if isinstance(origin, Origin) and actual == (origin.size, origin.sha256) else None
    except OSError, ValueError:
        return None


def parse_origin(record: bytes) -> Origin | Unknown | None:
    """Parse a record; None if it is the JSON of another tool."""
    with suppress(ValueError, TypeError, KeyError, msgspec.ValidationError):
        data: Any = read_json(record)
        if not isinstance(data, dict) or data.get("by", _WRITER) != _WRITER:
            return None
        if "by" not in data and not data.keys() >= {"cluster_id", "sha256"}:
            return None
        if why := newer(data):
            return Unknown(why)
        if "location" in data:
            data["location"] = Location.from_json(data["location"])
        return msgspec.convert(data, Origin)
    return Unknown("damaged")


def list_snapshots(directory: Path) -> tuple[Saved, ...]:
    """Return the unencrypted snapshots that etcdtui saved in a directory, oldest first."""
    with os_errors(SnapshotError, directory):
        files = sorted(directory.glob("*.db"))
    return oldest_first(Saved(path, origin) for path in files if (origin := origin_of(path)) is not None)


def newest_saved(names: Iterable[str], cluster: Identity | None = None) -> Saved | None:
    """Return the newest snapshot in the default directories of these names, of `cluster` if it is given."""
    candidates = []
    for name in names:
        saved = list_snapshots(directory_for(name))
        # Each directory has its own sequence numbers.
        candidates += [item for item in saved if cluster is None or item.origin.is_of(cluster)][-1:]
    return max(candidates, key=lambda item: item.origin.time, default=None)


def oldest_first(snapshots: Iterable[Saved]) -> tuple[Saved, ...]:
    """Sort snapshots by sequence number, then by revision. The time comes last, because clocks differ."""

    def order(saved: Saved) -> tuple[int, int, float, str]:
        origin = saved.origin
        return origin.number, origin.revision or 0, origin.time, saved.path.name

    return tuple(sorted(snapshots, key=order))


# -- etcdutl ----------------------------------------------------------------------------------

_ETCDUTL_TIMEOUT = 600.0
"""The timeout is long because etcdutl reads the whole snapshot."""
_ETCDUTL_CPU_SECONDS = 5
"""Some damaged pages send etcdutl into a loop that fills the memory. A slow disk takes no CPU time."""
_VERSION = re.compile(r"(?:etcdctl|etcdutl)\s+version:\s*(\d+)\.(\d+)(\S*)", re.IGNORECASE)


def read_with_etcdutl(path: Path) -> Contents | None:
    """Run ``snapshot status``; None if no tool is installed. Raises SnapshotError if it rejects the file."""
    if (installed := find()) is None:
        return None
    tool, version = installed
    with os_errors(SnapshotError, path):
        read_seconds = time_for(path.stat().st_size)
    timeout = _ETCDUTL_TIMEOUT + read_seconds
    limited = f'ulimit -t {_ETCDUTL_CPU_SECONDS + 3 * read_seconds} 2>/dev/null; exec "$0" "$@"'
    result = _run(
        ["/bin/sh", "-c", limited, str(tool), "snapshot", "status", str(path), "-w", "json"], timeout
    )
    if result is None:
        raise SnapshotError(f"{path}: {tool.name} could not read it within {timeout:g} s")
    if result.returncode == -signal.SIGKILL:
        reason = "ran out of CPU time or memory, so the file is probably damaged"
        raise SnapshotError(f"{path}: {tool.name} {version} {reason}", _USE_ANOTHER)
    try:
        status = json.loads(result.stdout)
        return Contents(int(status["hash"]), int(status["revision"]), int(status["totalKey"]))
    except ValueError, KeyError, TypeError:
        lines = (result.stderr or result.stdout).strip().splitlines()
        reason = sanitize(lines[-1], 200) if lines else "no error message"
        raise SnapshotError(f"{path}: {tool.name} {version} cannot read it: {reason}", _USE_ANOTHER) from None


@functools.cache
def find() -> tuple[Path, str] | None:
    """Return path and version of the first etcdutl, else of an etcdctl with ``snapshot status``."""
    for name in ("etcdutl", "etcdctl"):
        for path in find_binaries(name):
            version = _version(path)
            # etcdctl 3.6 has no ``snapshot status`` any more (CHANGELOG-3.6).
            if version is not None and (name == "etcdutl" or (3, 4) <= version[0] < (3, 6)):
                return path, version[1]
    return None


def _version(path: Path) -> tuple[tuple[int, int], str] | None:
    result = _run([str(path), "version"], 10)
    match = _VERSION.search(result.stdout) if result is not None else None
    return ((int(match[1]), int(match[2])), f"{match[1]}.{match[2]}{match[3]}") if match else None


def _run(argv: list[str], timeout: float) -> subprocess.CompletedProcess[str] | None:
    try:
        return subprocess.run(
            argv, capture_output=True, text=True, errors="replace", timeout=timeout, check=False,
            env=tool_environment(), stdin=subprocess.DEVNULL,
        )  # fmt: skip
    except OSError, subprocess.TimeoutExpired:
        return None
