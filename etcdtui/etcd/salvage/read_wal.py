"""Loads every raft entry with a valid checksum from the WAL into a `Store`, skipping damaged parts."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from etcdtui.etcd.salvage.store import Store
from etcdtui.etcd.storage.database import BLOCK
from etcdtui.etcd.storage.wal import CRC, ENTRY, METADATA, RECORD_START, SNAPSHOT, STATE, crc32c
from etcdtui.model.space import WAL_SEGMENT_BYTES
from etcdtui.model.wire import decode

_MAX_RECORD_BYTES = 64 << 20
_SEARCH_BYTES = 1 << 16


@dataclass(slots=True)
class Wal:
    """A summary of the readable part of a WAL."""

    cluster_id: int = 0
    last: int = 0
    """The index of the last readable entry."""
    committed: int = 0
    members: int = 0
    """The number of added members minus the number of removed ones."""
    restored: bool = False
    """Whether the cluster began with a snapshot, whose keys are not in the WAL."""
    damaged: bool = False
    has_end: bool = False
    """Whether the WAL ends as etcd left it. If not, later entries may have existed."""


def load_wal(files: Sequence[Path], store: Store) -> Wal:
    """Load the entries of all WAL files, oldest file first. Raises OSError if one cannot be opened."""
    wal = Wal()
    for path in files:
        with path.open("rb") as stream:
            end, size = 0, os.fstat(stream.fileno()).st_size
            for kind, data, end in _records(stream.fileno(), size):  # noqa: B007
                try:
                    _add(wal, store, kind, data)
                except (ValueError, TypeError, OverflowError):
                    wal.damaged, wal.has_end = True, False
        # etcd preallocates the last file. Data that ends at a sector boundary may have been partly erased.
        if path == files[-1] and (size < WAL_SEGMENT_BYTES or end == size or end % BLOCK == 0):
            wal.has_end = False
    wal.has_end &= wal.committed <= wal.last
    return wal


def _add(wal: Wal, store: Store, kind: int, data: bytes) -> None:
    if not kind:
        raise ValueError("damaged record")
    fields = decode(data)
    if kind == ENTRY:
        term, index, is_request = fields.get(2, 0), fields.get(3, 0), not fields.get(1)
        # A new leader can overwrite the uncommitted entries of an earlier term.
        overwrites = (
            index <= wal.last
            and store.sql("DELETE FROM entries WHERE id >= ? AND term < ?", (index, term)).rowcount
        )
        request = fields.get(4, b"") if is_request else b""
        store.sql("INSERT OR IGNORE INTO entries VALUES (?, ?, ?)", (index, term, request))
        if not is_request:
            # ConfChange.type: 0 adds a voter or promotes a learner, 1 removes a member.
            wal.members += {0: 1, 1: -1}.get(decode(fields.get(4, b"")).get(2, 0), 0)
        if index > wal.last or overwrites:
            wal.last, wal.has_end = store.value("SELECT max(id) FROM entries"), True
    elif kind == STATE:
        wal.committed = max(wal.committed, fields.get(3, 0))
    elif kind == SNAPSHOT:
        # The first election starts term 2, so only `snapshot restore` writes a snapshot in term 1.
        wal.restored |= fields.get(2) == 1
        wal.committed = max(wal.committed, fields.get(1, 0))
    elif kind == METADATA:
        wal.cluster_id = fields.get(2, 0)


def _records(descriptor: int, size: int) -> Iterator[tuple[int, bytes, int]]:
    """Yield the type, data and end offset of each record. The type is 0 for a damaged part."""
    extend, at, checksum = crc32c(), 0, 0
    while at < size:
        if frame := _frame(descriptor, at):
            kind, stored, data, length = frame
            at += length
            # Each checksum continues the previous one, so only the first record after damage is unverifiable.
            yield kind if kind == CRC or extend(checksum, data) == stored else 0, data, at
            checksum = stored
            continue
        block = _read(descriptor, at + 8, _SEARCH_BYTES + 8)
        if block == bytes(len(block)) and not any(_read(descriptor, at, 8)):
            at += _SEARCH_BYTES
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
    length = int.from_bytes(_read(descriptor, at, 7), "little")
    record = _read(descriptor, at + 8, length) if length <= _MAX_RECORD_BYTES else b""
    with contextlib.suppress(ValueError):
        if len(record) == length and RECORD_START.match(record):
            fields = decode(record)
            if [type(fields.get(number, b"")) for number in (1, 2, 3)] == [int, int, bytes]:
                return fields[1], fields[2], fields.get(3, b""), 8 + length + -length % 8
    return None
