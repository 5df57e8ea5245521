"""Finds the clients' writes in a member's WAL, and tells apart two clusters that have the same IDs."""

import re
import zlib
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import NamedTuple

from etcdtui.etcd.storage.database import CHUNK, File
from etcdtui.etcd.storage.wal import ENTRY, SNAPSHOT, STATE, integer_fields, read_frames, read_tail
from etcdtui.model import wire

FIRST_WAL = "wal/0000000000000000-0000000000000000.wal"
MAX_COMPARED_BYTES = 1 << 20
"""A longer log is not compared entry by entry. An empty cluster needs long to reach its raft index."""
MAX_READ_ENTRIES = 1000
_V3_WRITES = {4, 5, 6}
"""The fields put, delete_range and txn of InternalRaftRequest."""
_V2_WRITE = re.compile(rb"\x12(\x03PUT|\x04POST|\x06DELETE)\x1a.{1,2}/1/", re.DOTALL)
"""The method and the path of a v2 request. Clients' keys are below /1."""
_LEASE_REVOKE = 9
_ACCESS_CHANGES = {1000, 1011, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204}
"""The fields that enable or disable authentication, or change a user or a role."""
_HEADER = 100
_ENTRY_TYPE = 1
_ENTRY_TERM = 2
_ENTRY_INDEX = 3
_ENTRY_DATA = 4
_STATE_COMMIT = 3
_SNAPSHOT_INDEX = 1
_SNAPSHOT_TERM = 2
"""The fields of the WAL's records."""
_KEY_OFFSET = 24
"""A request has its first key within this many bytes."""
TIME_RANGE = 1 << 40
"""The timestamps in request IDs wrap around after this many milliseconds."""


class Effect(Enum):
    """The possible effect of a raft entry on the clients' data."""

    WRITE = auto()
    """A client's request. It may be a transaction that changes nothing."""
    REVOKE = auto()
    """The end of a lease, which deletes its keys."""
    ACCESS = auto()
    """A change of users, roles or authentication. etcd may have refused it."""
    ELECTION = auto()
    """The empty entry with which a leader begins its term."""
    NONE = auto()


class LogEntry(NamedTuple):
    raft_index: int
    raft_term: int
    request: int
    """The ID of its request, which is unique among all clusters; 0 if it has none."""
    effect: Effect = Effect.WRITE


@dataclass(frozen=True, slots=True)
class LogStart:
    """The beginning of a member's raft log."""

    founded: int = 0
    """When the sender of the first request started, in Unix milliseconds modulo 2**40; 0 if unknown."""
    is_restored: bool = False
    """Whether `snapshot restore` created the log."""
    is_purged: bool = False
    """Whether etcd has deleted the first WAL file."""
    writes: frozenset[int] = frozenset()
    """The indexes of the first client writes."""
    checksums: Mapping[int, int] = field(default_factory=dict, repr=False, hash=False)
    """Of all committed entries, by index. Empty if the log is long, or a leader's snapshot replaced it."""
    founder: int = 0
    """The `sender_of` the first request. `founded` is by its clock."""

    def predates(self, other: LogStart) -> bool:
        """Return whether the other log was started later, and without data. Both must be on one clock."""
        is_older = self.is_purged or 0 < self.founded < other.founded
        return bool(other.founded) and not other.is_restored and is_older

    def conflicts_with(self, other: LogStart) -> bool:
        """Return whether the other member has committed something else in the place of a write."""
        common = self.writes & self.checksums.keys() & other.checksums.keys()
        return any(self.checksums[index] != other.checksums[index] for index in common)


def read_start(file: File, *, is_only_file: bool) -> LogStart:
    """Read the beginning of the file `FIRST_WAL`. Raises one of `DAMAGED`."""
    filled = file.filled() if is_only_file else MAX_COMPARED_BYTES
    is_whole = filled < MAX_COMPARED_BYTES
    if is_whole:
        file.read(0, filled + 1)  # Fills the cache in one round trip.

    log: list[bytes] = []
    committed = 0
    is_restored = False
    for frame in read_frames(file, 0):
        fields = integer_fields(frame.data)
        if frame.kind == ENTRY and 0 < fields.get(_ENTRY_INDEX, 0) <= len(log) + 1:
            log[fields[_ENTRY_INDEX] - 1 :] = [request_of(file.read(*frame.data_range))]
        elif frame.kind == STATE and fields.get(_STATE_COMMIT, 0) <= len(log):
            committed = fields.get(_STATE_COMMIT, 0)
        elif frame.kind == SNAPSHOT and fields.get(_SNAPSHOT_INDEX, 0) <= committed:
            # No leader exists in term 1, so only a restore writes a snapshot in it.
            is_restored |= fields.get(_SNAPSHOT_TERM) == 1
        elif frame.kind in (ENTRY, STATE, SNAPSHOT):
            is_whole = False
            break
        if not is_whole and frame.end > CHUNK:
            break

    entries = dict(enumerate(log[:committed], 1))
    first = request_id(next(filter(None, entries.values()), b""))
    return LogStart(
        founded=sender_start(first),
        founder=sender_of(first),
        is_restored=is_restored,
        writes=frozenset(index for index, request in entries.items() if is_write(request)),
        checksums={index: zlib.crc32(request) for index, request in entries.items()} if is_whole else {},
    )


def count_writes(file: File, applied: int, last: int) -> int:
    """Return how many of the entries after the index `applied` may be client writes."""
    _, entries = read_tail(file, max(applied, last - MAX_READ_ENTRIES))

    writes = last - applied
    for index, frame in entries.items():
        if applied < index <= last and not is_write(request_of(file.read(*frame.data_range))):
            writes -= 1
    return writes


def parse_entries(entries: Mapping[int, bytes], own_keys: Collection[bytes]) -> dict[int, LogEntry]:
    """Parse raft entries by index. A write to one of `own_keys` has no effect. Raises one of `DAMAGED`."""
    # Without its tag, a protobuf field is a length and the bytes.
    encoded_keys = [wire.encode((1, key))[1:] for key in own_keys]

    parsed = {}
    for index, entry in entries.items():
        header = integer_fields(entry)
        request = request_of(entry)

        effect = Effect.NONE
        if not request and not header.get(_ENTRY_TYPE):
            effect = Effect.ELECTION
        elif is_write(request):
            is_own = any(key in request[: _KEY_OFFSET + len(key)] for key in encoded_keys)
            effect = Effect.NONE if is_own else Effect.WRITE
        elif isinstance(wire.decode(request).get(_LEASE_REVOKE), bytes):
            effect = Effect.REVOKE
        elif _ACCESS_CHANGES & wire.decode(request).keys():
            effect = Effect.ACCESS

        parsed[index] = LogEntry(index, header.get(_ENTRY_TERM, 0), request_id(request), effect)
    return parsed


def request_of(entry: bytes) -> bytes:
    """Return the request in a raft entry; empty for an election or a change of the membership."""
    fields = wire.decode(entry)
    data = fields.get(_ENTRY_DATA)
    return data if isinstance(data, bytes) and not fields.get(_ENTRY_TYPE) else b""


def is_write(request: bytes) -> bool:
    fields = wire.decode(request)
    if _HEADER in fields:
        return bool(_V3_WRITES & fields.keys())
    return bool(_V2_WRITE.search(request, 0, 48))


def request_id(request: bytes) -> int:
    """Return the ID of a v2 or v3 request; 0 if it has none."""
    fields = wire.decode(request)
    if _HEADER in fields:
        fields = wire.decode(fields[_HEADER])
    value = fields.get(1)
    return value if isinstance(value, int) else 0


# A request ID has 2 bytes of the member ID, 5 of a timestamp and 1 of a counter (pkg/idutil).
def sender_of(request: int) -> int:
    """Return the `short_id` of the member that sent a request."""
    return request >> 48


def short_id(member_id: int) -> int:
    return member_id & 0xFFFF


def sender_start(request: int) -> int:
    """Return when the process that sent a request had started, in Unix milliseconds modulo `TIME_RANGE`."""
    return (request >> 8) % TIME_RANGE


def started_before(start: int, unix_time: float, clock_offset: float) -> bool:
    """Return whether a `sender_start` is before one of our times, given the offset of the sender's clock."""
    return ((unix_time + clock_offset) * 1000 - start) % TIME_RANGE < TIME_RANGE // 2
