"""Reads the end of etcd's write-ahead log (server/storage/wal).

A WAL file is a sequence of frames. Each frame has an 8-byte length, a protobuf record and padding.
"""

from __future__ import annotations

import re
import struct
from collections.abc import Iterator
from itertools import islice

from etcdtui.etcd.storage.database import CHUNK, File

METADATA, ENTRY, STATE, CRC, SNAPSHOT = range(1, 6)
RECORD_START = re.compile(rb"\x08[\x01-\x05]\x10")
"""Every record starts with its type and the tag of its checksum."""


def read_wal(file: File, name: str) -> tuple[tuple[int, int, int, int], int]:
    """Return (cluster ID, member ID, last term, last index) and the last committed index."""
    head = {kind: data for kind, data in islice(_frames(file, 0), 3) if kind == METADATA}
    ids = _integer_fields(head[METADATA]) if METADATA in head else {}
    # The file name contains the index of the first entry.
    term, index, committed = 0, int(name.rpartition("-")[2].removesuffix(".wal"), 16) - 1, 0
    start = _find_frame_before(file, file.filled())
    for kind, data in _frames(file, start):
        fields = _integer_fields(data)
        if kind == ENTRY:
            term, index = fields.get(2, 0), fields.get(3, 0)
        elif kind == SNAPSHOT and fields.get(1, 0) > index:
            term, index = fields.get(2, 0), fields.get(1, 0)
        elif kind == STATE:
            term, committed = term or fields.get(1, 0), fields.get(3, 0)
    while start and not committed:
        # Many entries can follow the last HardState record, so search further back.
        start = _find_frame_before(file, start)
        states = (_integer_fields(data) for kind, data in _frames(file, start) if kind == STATE)
        committed = max((state.get(3, 0) for state in states), default=0)
    if not ids.get(1):
        raise ValueError(f"{name} has no member ID")
    return (ids.get(2, 0), ids[1], term, max(index, 0)), committed


def _find_frame_before(file: File, offset: int) -> int:
    """Return the offset of an earlier frame that is followed by raft entries; 0 if there is none."""
    distance = CHUNK
    while offset > distance:
        for match in RECORD_START.finditer(file.read(offset - distance, distance)):
            at = offset - distance + match.start() - 8
            if at % 8 == 0 and any(kind == ENTRY for kind, _ in islice(_frames(file, at), 8)):
                return at
        distance *= 8
    return 0


def _frames(file: File, at: int) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the first bytes of every record, starting with the frame at an offset."""
    while frame := _read_frame(file, at):
        kind, data, length = frame
        yield kind, data
        at += length


def _read_frame(file: File, at: int) -> tuple[int, bytes, int] | None:
    """Return the record's type, its first bytes and the frame's length; None if no frame starts there."""
    if at + 8 > file.size:
        return None
    (head,) = struct.unpack("<Q", file.read(at, 8))
    length, padding = head & (1 << 56) - 1, head >> 56
    if (
        not 4 <= length <= file.size - at - 8
        or (padding and padding & ~7 != 0x80)
        or (length + (padding & 7)) % 8
    ):
        return None
    record = file.read(at + 8, min(length, 128))
    if not RECORD_START.match(record):
        return None
    _, data_tag = _varint(record, 3)
    data = b""
    if data_tag < length:
        size, begin = _varint(record, data_tag + 1)
        if record[data_tag] != 0x1A or begin + size != length:
            return None
        data = record[begin:]
    return record[1], data, 8 + length + (padding & 7)


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        byte = data[at]
        value |= (byte & 127) << shift
        at, shift = at + 1, shift + 7
        if byte < 128:
            return value, at


def _integer_fields(data: bytes) -> dict[int, int]:
    """Return the leading varint fields of a protobuf message, by field number."""
    fields: dict[int, int] = {}
    at = 0
    while at < len(data) and data[at] & 7 == 0:
        fields[data[at] >> 3], at = _varint(data, at + 1)
    return fields
