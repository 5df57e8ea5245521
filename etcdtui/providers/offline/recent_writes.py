"""Reads the clients' last writes from a data directory. They identify its content, which no counter does."""

from __future__ import annotations

import zlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, partial
from itertools import islice
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.database import DAMAGED, File, Parts, key_value_fields, read_root
from etcdtui.etcd.storage.wal import first_index, integer_fields, read_entries_near, read_last_entries
from etcdtui.model import wire
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles, StoredData, inspect
from etcdtui.providers.offline.raft_log import is_write, request_id, request_of

LOG_BYTES = 256 << 10
"""The length of the WAL's end that is searched."""
MAX_STORED_WRITES = 16
_MAX_RECORDS = 1000
_REVISION_BYTES = 17
"""The length of a key in the key bucket. The key of a deletion has one more byte."""
_KEY_OFFSET = 24
"""A request has its first key within this many bytes."""


class LoggedWrite(NamedTuple):
    """A client's request in the WAL. It may be uncommitted, or a transaction that has changed nothing."""

    raft_index: int
    raft_term: int
    request: int
    """The ID of the request, which is unique among all clusters."""


class StoredWrite(NamedTuple):
    """A change of one key in the database."""

    revision: int
    key: bytes
    checksum: int | None
    """The CRC-32 of the value; None for a deletion."""


@dataclass(frozen=True, slots=True)
class DataCopy:
    """One copy of the data: a data directory or an archive. Its writes are sorted newest first."""

    data: StoredData
    logged: tuple[LoggedWrite, ...] = ()
    stored: tuple[StoredWrite, ...] = ()
    is_whole_log: bool = True
    """Whether `logged` has all writes since the cluster was bootstrapped or restored."""

    @property
    def fingerprint(self) -> str:
        """Identifies the last write. A restart, an election and etcdtui's lock do not change it."""
        if self.logged:
            return str(self.logged[0].request)
        if self.stored:
            return f"{self.stored[0].revision} {self.stored[0].checksum}"
        return ""

    @property
    def stored_revision(self) -> int:
        """The revision of the clients' last write in the database."""
        return self.stored[0].revision if self.stored else 0

    @property
    def committed(self) -> tuple[LoggedWrite, ...]:
        """The writes that the files prove to be committed."""
        return tuple(write for write in self.logged if write.raft_index <= self.data.committed)

    @property
    def unapplied(self) -> tuple[LoggedWrite, ...]:
        """The writes that are only in the WAL."""
        applied = self.data.raft_index - self.data.replayed
        return tuple(write for write in self.logged if write.raft_index > applied)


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
        entries = read_last_entries(open_file(last_wal), LOG_BYTES)
        logged = _logged_writes(entries, own_keys)
        stored = stored_writes(open_file(DATABASE), own_keys)
    except (TypeError, *DAMAGED) as error:
        raise NodeError(f"{node}: its last writes cannot be read: {error}") from None
    return DataCopy(data, logged, stored, is_whole_log=len(entries) >= data.raft_index)


def read_requests(node: str, files: DataFiles, index: int) -> dict[int, int]:
    """Return the request IDs around a raft index; empty if the WAL is purged there. Raises ProviderError."""
    listing = files.list()
    try:
        names = [name for name in listing if name.endswith(".wal") and first_index(name) <= index]
        if not names:
            return {}
        name = max(names)
        entries = read_entries_near(File(partial(files.read, name), name, listing[name][0]), index, LOG_BYTES)
        return {number: request_id(request_of(entry)) for number, entry in entries.items()}
    except (TypeError, *DAMAGED) as error:
        raise NodeError(f"{node}: its WAL cannot be read: {error}") from None


def _logged_writes(entries: Mapping[int, bytes], own_keys: Collection[bytes]) -> tuple[LoggedWrite, ...]:
    # Without its tag, a protobuf field is a length and the bytes.
    encoded_keys = [wire.encode((1, key))[1:] for key in own_keys]
    writes = []
    for index in sorted(entries, reverse=True):
        request = request_of(entries[index])
        is_own = any(key in request[: _KEY_OFFSET + len(key)] for key in encoded_keys)
        if is_write(request) and not is_own:
            term = integer_fields(entries[index]).get(2, 0)
            writes.append(LoggedWrite(index, term, request_id(request)))
    return tuple(writes)


def stored_writes(database: File, own_keys: Collection[bytes]) -> tuple[StoredWrite, ...]:
    """Return the last changes in a database or snapshot, newest first. Raises one of `DAMAGED`."""
    bucket = read_root(database)[0].bucket(b"key")
    if bucket is None:
        return ()

    writes: list[StoredWrite] = []
    for revision, record, _ in islice(bucket.items(backwards=True), _MAX_RECORDS):
        fields = key_value_fields(record)
        # A revision bump leaves an empty record.
        if not fields or fields[1] in own_keys:
            continue
        is_deletion = len(revision) > _REVISION_BYTES
        checksum = None if is_deletion else zlib.crc32(fields.get(5, b""))
        writes.append(StoredWrite(int.from_bytes(revision[:8]), fields[1], checksum))
        if len(writes) == MAX_STORED_WRITES:
            break
    return tuple(writes)


class _ReadOnce:
    """`DataFiles` that repeat no read, because each one is a round trip."""

    def __init__(self, files: DataFiles) -> None:
        self.path = files.path
        self.has_only_zeros = files.has_only_zeros
        self.may_have_v2 = files.may_have_v2
        self.list = cache(files.list)
        self._read = cache(files.read)

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        return self._read(name, tuple(parts))
