"""Loads every raft entry with a valid checksum from the WAL, skipping damaged parts."""

import itertools
import os
import re
import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

import google_crc32c

from etcdtui.debug_log import suppress
from etcdtui.etcd.salvage import requests
from etcdtui.etcd.salvage.position import LogPosition
from etcdtui.etcd.storage.database import BLOCK, skip_holes
from etcdtui.etcd.storage.wal import (
    ADD_VOTER,
    CRC,
    ENTRY,
    MAX_RECORD_BYTES,
    METADATA,
    RECORD_START,
    REMOVE_MEMBER,
    SNAPSHOT,
    STATE,
)
from etcdtui.model.state.space import WAL_SEGMENT_BYTES
from etcdtui.model.wire import decode

MEMBERSHIP = -1
"""The kind of an entry that changes the membership. Other entries have the type of their request."""
_SEARCH_BYTES = 1 << 16
_COUNTERS = {ENTRY: (2, 3), STATE: (1, 3), SNAPSHOT: (1, 2)}
"""The fields of each record that hold a term or an index."""
_SCHEMA = """
PRAGMA journal_mode = OFF;
PRAGMA synchronous = OFF;
CREATE TABLE entries (id INTEGER PRIMARY KEY, term INTEGER, kind INTEGER, is_write INTEGER, data BLOB);
BEGIN;
"""


class Wal:
    """The readable part of a WAL, in a temporary SQLite file."""

    def __init__(self, scratch: Path) -> None:
        self._connection = sqlite3.connect(scratch, isolation_level=None)
        self._connection.executescript(_SCHEMA)
        self._sql = self._connection.execute
        self.cluster_id = self.member_id = self.committed = 0
        self.last = self.term = 0
        """The index and the term of the last readable entry."""
        self.version = ""
        """The cluster version, if an entry sets it."""
        self.forced = 0
        """The index of the last write that ``--force-new-cluster`` has dropped."""
        self.damaged = False
        self.is_cut_off = False
        """Whether the end is damaged or truncated."""
        self.has_end = False
        """Whether the WAL provably ends as etcd left it. If not, later entries may have existed."""
        self._previous = (0, 0)
        """The index and the term of the entry that was read last."""
        self._follows_damage = False
        self._confirmed = 0
        """The commit index before the damage that was read last."""

    def close(self) -> None:
        self._connection.close()

    def load(self, files: Sequence[Path]) -> None:
        """Load WAL files, oldest first. Raises OSError if one cannot be opened."""
        end = size = 0
        for path in files:
            with path.open("rb") as stream:
                end = 0
                size = os.fstat(stream.fileno()).st_size
                for kind, data, end in _records(stream.fileno(), size):  # noqa: B007
                    if not self._follows_damage:
                        self._confirmed = self.committed
                    try:
                        self._add(kind, data)
                    except requests.INVALID:
                        self.damaged = self.is_cut_off = self._follows_damage = True
        # etcd preallocates the last file.
        self.is_cut_off |= size < WAL_SEGMENT_BYTES or end == size or self.committed > self.last
        # Data that ends at a sector boundary may have been partly erased.
        self.has_end = not self.is_cut_off and end % BLOCK != 0

    def _add(self, kind: int, data: bytes) -> None:
        if not kind:
            raise ValueError("damaged record")
        fields = decode(data)
        if any(fields.get(number, 0) >> 62 for number in _COUNTERS.get(kind, ())):
            raise ValueError("the index or the term is too large")
        if kind == ENTRY:
            self._add_entry(fields.get(3, 0), fields.get(2, 0), fields.get(1, 0), fields.get(4, b""))
        elif kind == STATE:
            self.committed = max(self.committed, fields.get(3, 0))
        elif kind == SNAPSHOT:
            self.committed = max(self.committed, fields.get(1, 0))
            self.last, self.term = max((self.last, self.term), (fields.get(1, 0), fields.get(2, 0)))
            # The first election starts term 2, so only `snapshot restore` writes a snapshot in term 1.
            if fields.get(2) == 1:
                self._drop_beginning()
        elif kind == METADATA and all(isinstance(fields.get(number), int) for number in (1, 2)):
            self.member_id, self.cluster_id = fields[1], fields[2]

    def _add_entry(self, index: int, term: int, is_membership: int, data: bytes) -> None:
        kind, body = (MEMBERSHIP, data) if is_membership else requests.parse_request(data)[:2]
        request = decode(body)
        if kind == requests.V2 and not isinstance(request.get(3, b""), bytes):
            raise ValueError("the path of a v2 request is not a string")
        self._note_version(kind, request)
        row = (index, term, kind, requests.changes_database(kind, body), data)
        if self._follows_damage and self._previous[1] == 1:
            self._drop_beginning()
        is_last = self._drop_overwritten(index, term) or index > self.last
        self._sql("INSERT OR IGNORE INTO entries VALUES (?, ?, ?, ?, ?)", row)
        if is_last:
            self.last, self.term = self._sql("SELECT max(id), term FROM entries").fetchone()
            self.is_cut_off = False
        self._previous = (index, term)
        self._follows_damage = False

    def _drop_beginning(self) -> None:
        """Make the log start after index 1, because the keys of a restored snapshot are not in it."""
        self._sql("DELETE FROM entries WHERE id = 1")

    def _note_version(self, kind: int, request: requests.Message) -> None:
        if kind == requests.CLUSTER_VERSION or (kind == requests.V2 and request.get(3) == b"/0/version"):
            self.version = request.get(4 if kind == requests.V2 else 1, b"").decode(errors="replace")

    def _drop_overwritten(self, index: int, term: int) -> bool:
        """Delete the uncommitted entries that a new entry replaces, and return whether there were any."""
        (previous_index, previous_term), before = self._previous, self._connection.total_changes
        if self._follows_damage and term > previous_term:
            # The unreadable part has the first entries of a new leader, which may have replaced these.
            self._sql("DELETE FROM entries WHERE id > ? AND term < ?", (self._confirmed, term))
        elif not self._follows_damage and index <= previous_index and term >= previous_term:
            if term == previous_term and any(self.writes(index - 1, previous_index)):
                self.forced = index
            self._sql("DELETE FROM entries WHERE id BETWEEN ? AND ?", (index, previous_index))
        if index <= self.last:
            # After damage, a lower index can also come from a misplaced page, so only the term decides.
            self._sql("DELETE FROM entries WHERE id >= ? AND term < ?", (index, term))
        return self._connection.total_changes > before

    def cut(self, last: int) -> None:
        """Drop the entries after an index."""
        self._sql("DELETE FROM entries WHERE id > ?", (last,))
        self.last, self.term = self._sql("SELECT ifnull(max(id), 0), ifnull(term, 0) FROM entries").fetchone()

    # -- queries ---------------------------------------------------------------------------

    def count_missing(self, after: int, last: int) -> int:
        """Return the number of unreadable entries after one index, up to another."""
        (count,) = self._sql(
            "SELECT count(*) FROM entries WHERE id > ? AND id <= ?", (after, last)
        ).fetchone()
        return max(0, last - after - int(count))

    def reach(self, after: int) -> int:
        """Return the last index that follows an index without a gap."""
        query = "SELECT min(id) FROM entries WHERE id > ? AND id + 1 NOT IN (SELECT id FROM entries)"
        return (
            after if self.count_missing(after, after + 1) else int(self._sql(query, (after,)).fetchone()[0])
        )

    def writes(self, after: int, last: int) -> Iterator[tuple[int, bytes]]:
        """Return the index and data of the entries in a range that can change the database."""
        query = "SELECT id, data FROM entries WHERE id > ? AND id <= ? AND is_write ORDER BY id"
        return self._sql(query, (after, last))

    def writes_back_from(self, last: int) -> Iterator[tuple[int, bytes]]:
        """Yield the `writes` up to an index, newest first, until the WAL begins or has a gap."""
        query = "SELECT id, data, is_write FROM entries WHERE id <= ? ORDER BY id DESC"
        for expected, (index, data, is_write) in zip(itertools.count(last, -1), self._sql(query, (last,))):
            if index != expected:
                return
            if is_write:
                yield index, data

    def entries_of(self, kinds: Sequence[int], after: int) -> Iterator[tuple[int, bytes]]:
        """Return the kind and data of some entries after an index."""
        marks = ", ".join("?" * len(kinds))
        query = f"SELECT kind, data FROM entries WHERE id > ? AND kind IN ({marks}) ORDER BY id"  # noqa: S608
        return self._sql(query, (after, *kinds))

    def find_write(self, key: bytes, value: bytes) -> int:
        """Return the index of the first request that contains both a key and a value; 0 if there is none."""
        query = "SELECT id FROM entries WHERE is_write AND instr(data, ?) AND instr(data, ?) ORDER BY id"
        return int((self._sql(query, (key, value)).fetchone() or (0,))[0])

    def voters(self, known: set[int], after: int) -> set[int]:
        """Return the IDs that may be voters at the end, given the voters at an index."""
        return (known | self._changed(ADD_VOTER, after, self.last)) - self._changed(
            REMOVE_MEMBER, 0, self.committed
        )

    def _changed(self, kind: int, after: int, last: int) -> set[int]:
        query = "SELECT data FROM entries WHERE id > ? AND id <= ? AND kind = ?"
        changes = (decode(data) for (data,) in self._sql(query, (after, last, MEMBERSHIP)))
        return {change.get(3, 0) for change in changes if change.get(2, ADD_VOTER) == kind}

    def position(self, term: int, applied: int, removed: Iterable[str]) -> LogPosition:
        """Return the end of the log, given the position and the former members (in hex) of a database."""
        former = {int(text, 16) for text in removed if re.fullmatch("[0-9a-f]{1,16}", text)}
        former |= self._changed(REMOVE_MEMBER, 0, self.committed)
        end = (self.term, self.last) if self.last >= applied else (term, applied)
        return LogPosition(
            self.cluster_id, self.member_id, *end, max(self.committed, applied), frozenset(former)
        )


def _records(descriptor: int, size: int) -> Iterator[tuple[int, bytes, int]]:
    """Yield the type, data and end offset of each record. The type is 0 for a damaged part."""
    at = 0
    checksum = 0
    while at < size:
        if frame := _frame(descriptor, at):
            kind, stored, data, length = frame
            at += length
            # Each checksum continues the previous one, so only the first record after damage is unverifiable.
            yield kind if kind == CRC or google_crc32c.extend(checksum, data) == stored else 0, data, at
            checksum = stored
            continue
        block = _read(descriptor, at + 8, _SEARCH_BYTES + 8)
        if block == bytes(len(block)) and not any(_read(descriptor, at, 8)):
            at = skip_holes(descriptor, at + _SEARCH_BYTES, size)
            continue
        yield 0, b"", at
        starts = (match.start() for match in RECORD_START.finditer(block))
        at += next((start for start in starts if start and start % 8 == 0), _SEARCH_BYTES)


def _read(descriptor: int, offset: int, length: int) -> bytes:
    try:
        return os.pread(descriptor, length, offset)
    except OSError:
        # A bad sector must not look like the zeros after the last record.
        return b"\xff" * length


def _frame(descriptor: int, at: int) -> tuple[int, int, bytes, int] | None:
    """Return the type, checksum and data of a record and the length of its frame; None if it is invalid."""
    head = _read(descriptor, at, 16)
    length = int.from_bytes(head[:7], "little")
    if length > MAX_RECORD_BYTES or not RECORD_START.match(head, 8):
        return None
    with suppress(ValueError):
        if len(record := _read(descriptor, at + 8, length)) == length:
            fields = decode(record)
            if [type(fields.get(number, b"")) for number in (1, 2, 3)] == [int, int, bytes]:
                return fields[1], fields[2], fields.get(3, b""), 8 + length + -length % 8
    return None
