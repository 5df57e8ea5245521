"""Reads the clients' last writes from a data directory. They identify its content, which no counter does."""

import zlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import count, islice, takewhile
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.access import AccessRules, read_access
from etcdtui.etcd.storage.database import (
    DAMAGED,
    File,
    Parts,
    bucket_items,
    key_value_fields,
    read_database,
    read_root,
)
from etcdtui.etcd.storage.wal import first_index, read_entries_near, read_last_entries
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles, StoredData, inspect
from etcdtui.providers.offline.raft_log import Effect, LogEntry, parse_entries, started_before

LOG_BYTES = 256 << 10
"""The length of the WAL's end that is searched."""
SAMPLE_SIZE = 16
_MAX_RECORDS = 1000
REVISION_BYTES = 17
"""The length of a key in the key bucket. The key of a deletion has one more byte."""


class StoredWrite(NamedTuple):
    """A change of one key in the database."""

    revision: int
    key: bytes
    checksum: int | None
    """The CRC-32 of the value; None for a deletion."""


class Sample(NamedTuple):
    """Some of the clients' last changes in a database. It can prove a loss, but never the opposite."""

    writes: tuple[StoredWrite, ...] = ()
    """Newest first, each of another key and revision. The first is the last change."""
    is_blank: bool = False
    """Whether it is certain that no client has ever changed a key."""
    compacted: int = 0
    size: int = 0
    """The bytes of the database's pages, without the space that is preallocated."""
    access: AccessRules = AccessRules()
    """All of its users and roles."""


@dataclass(frozen=True, slots=True)
class DataCopy:
    """One copy of the data: a data directory or an archive."""

    data: StoredData
    log: tuple[LogEntry, ...] = ()
    """The last raft entries without a gap, newest first."""
    sample: Sample = field(default_factory=lambda: Sample(is_blank=True))
    clocks: Mapping[int, float] = field(default_factory=dict, compare=False)
    """The measured clock offsets of the cluster's nodes, by the `short_id` of their members."""

    @property
    def logged(self) -> tuple[LogEntry, ...]:
        """The clients' writes in `log`. They may be uncommitted."""
        return tuple(entry for entry in self.log if entry.effect is Effect.WRITE)

    @property
    def is_whole_log(self) -> bool:
        """Whether `log` has all entries since the cluster was bootstrapped or restored."""
        return len(self.log) >= self.data.raft_index

    @property
    def has_no_keys(self) -> bool:
        """Whether it is certain that no client has ever changed a key."""
        return self.data.empty or (self.sample.is_blank and self.is_whole_log and not self.logged)

    @property
    def is_blank(self) -> bool:
        """Whether it is certain that no client has ever changed a key, a user or a role."""
        return self.has_no_keys and self.sample.access.is_untouched and not self.has_unapplied_access

    @property
    def has_unapplied_access(self) -> bool:
        """Whether a change of users or roles may be only in the WAL."""
        return any(entry.effect is Effect.ACCESS for entry in self.log[: self.data.replayed])

    @property
    def fingerprint(self) -> str:
        """Identifies the last write. A restart, an election and etcdtui's lock do not change it."""
        if self.logged:
            return str(self.logged[0].request)
        if self.sample.writes:
            return f"{self.sample.writes[0].revision} {self.sample.writes[0].checksum}"
        return ""

    @property
    def stored_revision(self) -> int:
        """The revision of the clients' last write in the database."""
        return self.sample.writes[0].revision if self.sample.writes else 0

    @property
    def unapplied(self) -> tuple[LogEntry, ...]:
        """The entries of `log` that may change keys, and that the database has not applied."""
        replayed = self.log[: self.data.replayed]
        return tuple(entry for entry in replayed if entry.effect in (Effect.WRITE, Effect.REVOKE))

    def has_started_before(self, sender: int, start: int, unix_time: float) -> bool:
        """Return whether a `sender_start` is known to be before one of our times."""
        offset = self.clocks.get(sender, self.data.clock_offset)
        return offset is not None and started_before(start, unix_time, offset)


def read_copy(node: str, files: DataFiles, own_keys: Collection[bytes]) -> DataCopy:
    """Read a copy. Writes to `own_keys` are left out. Raises DataDamaged or ProviderError."""
    files = _ReadOnce(files)
    data = inspect(node, files)
    if data.empty:
        return DataCopy(data)

    def open_file(name: str) -> File:
        return File(partial(files.read, name), name, files.list()[name][0])

    last_wal = max(name for name in files.list() if name.endswith(".wal"))
    try:
        entries = parse_entries(read_last_entries(open_file(last_wal), LOG_BYTES), own_keys)
        sample = read_sample(open_file(DATABASE), own_keys)
    except (TypeError, *DAMAGED) as error:
        raise NodeError(f"{node}: its last writes cannot be read: {error}") from None

    # A snapshot from the leader leaves a gap, and may have brought any writes.
    indexes = takewhile(entries.__contains__, count(data.raft_index, -1))
    return DataCopy(data, tuple(entries[index] for index in indexes), sample)


def read_committed(node: str, files: DataFiles, index: int, committed: int) -> dict[int, LogEntry]:
    """Return the committed entries around a raft index; none if the WAL is purged. Raises ProviderError.

    Args:
        committed: the commit index, which a member writes to its WAL only later.
    """
    listing = files.list()
    logs = sorted(name for name in listing if name.endswith(".wal"))
    try:
        earlier = [name for name in logs if first_index(name) <= index]
        if not earlier:
            return {}

        name = earlier[-1]
        file = File(partial(files.read, name), name, listing[name][0])
        committed_at_end = committed if name == logs[-1] else 0
        return parse_entries(read_entries_near(file, index, LOG_BYTES, committed_at_end), ())
    except (TypeError, *DAMAGED) as error:
        raise NodeError(f"{node}: its WAL cannot be read: {error}") from None


def read_sample(file: File, own_keys: Collection[bytes]) -> Sample:
    """Read the end of a database or snapshot. Raises one of `DAMAGED`."""
    database = read_database(file)
    records = bucket_items(read_root(file)[0], b"key", backwards=True)

    writes: list[StoredWrite] = []
    seen_keys = set()
    for place, record in islice(records, _MAX_RECORDS):
        fields = key_value_fields(record)
        # A revision bump leaves an empty record.
        if not fields or fields[1] in own_keys or fields[1] in seen_keys:
            continue
        seen_keys.add(fields[1])

        # Neither a heartbeat nor a range deletion may fill the sample.
        revision = int.from_bytes(place[:8])
        if not writes or writes[-1].revision != revision:
            checksum = None if len(place) > REVISION_BYTES else zlib.crc32(fields.get(5, b""))
            writes.append(StoredWrite(revision, fields[1], checksum))
        if len(writes) == SAMPLE_SIZE:
            break

    is_blank = not writes and not database.compacted and next(records, None) is None
    return Sample(tuple(writes), is_blank, database.compacted, database.size, read_access(file))


class _ReadOnce:
    """`DataFiles` that repeat no read, because each one is a round trip."""

    def __init__(self, files: DataFiles) -> None:
        self.path = files.path
        self.has_only_zeros = files.has_only_zeros
        self.may_have_v2 = files.may_have_v2
        self.list = cache(files.list)
        self._files = files
        self._read = cache(files.read)

    @property
    def clock_offset(self) -> float | None:
        return self._files.clock_offset

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        return self._read(name, tuple(parts))
