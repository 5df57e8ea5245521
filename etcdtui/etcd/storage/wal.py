"""Reads the end of etcd's write-ahead log (server/storage/wal).

A WAL file is a sequence of frames. Each frame has an 8-byte length, a protobuf record and padding.
"""

import re
import struct
from collections.abc import Iterator
from itertools import islice, pairwise
from typing import NamedTuple

import google_crc32c

from etcdtui.etcd.storage.database import BLOCK, CHUNK, File
from etcdtui.model import wire

METADATA, ENTRY, STATE, CRC, SNAPSHOT = range(1, 6)
CONF_CHANGE = 1
"""The type of a raft entry that changes the membership."""
ADD_VOTER, REMOVE_MEMBER, ADD_LEARNER = 0, 1, 3
"""The types of a raft ConfChange. `ADD_VOTER` also promotes a learner."""
RECORD_START = re.compile(rb"\x08[\x01-\x05]\x10")
"""Every record starts with its type and the tag of its checksum."""
MAX_RECORD_BYTES = 64 << 20


class _Frame(NamedTuple):
    kind: int
    data: bytes
    """The first bytes of the record's data."""
    checksum: int
    data_range: tuple[int, int]
    """The offset and the size of all of the record's data."""
    end: int
    """The offset of the next frame."""


class CommitRecord(NamedTuple):
    """A record that marks the last entries of a WAL as committed, and the place to write it."""

    file: str
    offset: int
    frame: bytes
    """The record's frame and an empty length, which hides the remains of a torn write from etcd."""
    last_index: int
    """The raft index of the last entry that it commits."""


def read_ids(file: File) -> tuple[int, int]:
    """Return the cluster ID and the member ID at the start of a file; 0 for a missing ID."""
    head = {kind: data for kind, data, *_ in islice(read_frames(file, 0), 3) if kind == METADATA}
    ids = integer_fields(head[METADATA]) if METADATA in head else {}
    return ids.get(2, 0), ids.get(1, 0)


def read_wal(file: File, name: str) -> tuple[tuple[int, int, int, int], int]:
    """Return (cluster ID, member ID, last term, last index) and the last committed index."""
    cluster, member = read_ids(file)
    term = 0
    index = first_index(name) - 1
    committed = 0
    filled = file.filled()
    start = _start_of_last_frames(file)
    for kind, data, *_ in _complete_frames(file, start):
        fields = integer_fields(data)
        if kind == ENTRY:
            term = fields.get(2, 0)
            index = fields.get(3, 0)
        elif kind == SNAPSHOT and fields.get(1, 0) > index:
            term = fields.get(2, 0)
            index = fields.get(1, 0)
        elif kind == STATE:
            term = term or fields.get(1, 0)
            committed = fields.get(3, 0)
    while start and not committed:
        # Many entries can follow the last HardState record, so search twice as far back.
        start = _find_frame_before(file, 2 * start - filled)
        states = (integer_fields(data) for kind, data, *_ in read_frames(file, start) if kind == STATE)
        committed = max((state.get(3, 0) for state in states), default=0)
    if not member:
        raise ValueError(f"{name} has no member ID")
    return (cluster, member, term, max(index, 0)), committed


def find_damage(file: File) -> int | None:
    """Return the offset at which damage hides later frames from `read_wal`, or None.

    A torn write and garbage after the last frame do not count, because etcd drops them.
    """
    start = _start_of_last_frames(file)
    frames = list(_complete_frames(file, start))
    end = frames[-1].end if frames else start
    if end + 8 > file.size or not any(file.read(end, min(CHUNK - end % CHUNK, file.size - end))):
        return None
    if _lacks_a_sector(file, end) and not _has_wrong_last_checksum(file, frames):
        return None

    rest = file.read(end, min(file.size, max(end, file.filled()) + CHUNK) - end)
    offsets = (end + match.start() - 8 for match in RECORD_START.finditer(rest))
    has_later_frame = any(at > end and at % 8 == 0 and _read_frame(file, at) for at in offsets)
    return end if has_later_frame else None


def _has_wrong_last_checksum(file: File, frames: list[_Frame]) -> bool:
    if len(frames) < 2 or frames[-1].kind == CRC:
        return False
    previous, last = frames[-2:]
    checksum: int = google_crc32c.extend(previous.checksum, file.read(*last.data_range))
    return checksum != last.checksum


def _start_of_last_frames(file: File) -> int:
    start = _find_frame_before(file, file.filled())
    if start and _lacks_a_sector(file, start):
        # Verifying this frame needs the checksum of the one before it.
        return _find_frame_before(file, start)
    return start


def commit_record(file: File, name: str, committed: int) -> CommitRecord | None:
    """Return a HardState record that commits the entries after the index `committed`.

    ``--force-new-cluster`` drops these entries, although clients may have been told that they were written:
    a member learns of a commit one message later, and only persists it with the next entry.

    The record stops before the first change of the membership, which could remove this member. It replaces a
    torn write, which etcd would drop anyway. The result is None if there is nothing to commit, or if the file
    has other damage.
    """
    frames, entries = read_tail(file, committed)
    log = {index: integer_fields(frame.data) for index, frame in entries.items()}
    index = committed
    while index + 1 in log and not log[index + 1].get(1):
        index += 1
    if index == committed:
        return None
    last = frames[-1]
    if not _lacks_a_sector(file, last.end):
        return None
    terms = (integer_fields(frame.data).get(1, 0) for frame in frames if frame.kind == STATE)
    term = max([log[index].get(2, 0), *terms])
    state = wire.encode((1, term), (3, index))
    frame = frame_of(STATE, state, google_crc32c.extend(last.checksum, state))
    return CommitRecord(name, last.end, frame + bytes(8), index)


def added_members(file: File, applied: int) -> list[bytes]:
    """Return the JSON of each member that is added by a raft entry after the index `applied`.

    An entry counts even if it is not known to be committed, or if etcd would reject it.
    """
    members = []
    _, entries = read_tail(file, applied)
    for index, frame in entries.items():
        if index > applied and integer_fields(frame.data).get(1) == CONF_CHANGE:
            entry = wire.decode(file.read(*frame.data_range))
            change = wire.decode(entry.get(4, b""))
            if change.get(2, ADD_VOTER) in (ADD_VOTER, ADD_LEARNER):
                members.append(change.get(4, b""))
    return members


def read_tail(file: File, index: int) -> tuple[list[_Frame], dict[int, _Frame]]:
    """Return the last frames of a file and their `_entries`, including every entry after a raft index."""
    start = filled = file.filled()
    while True:
        # Double the distance from the end, because each round reads all later frames.
        start = _find_frame_before(file, 2 * start - filled)
        frames = list(_complete_frames(file, start))
        entries = _entries(frames)
        # The first frame's checksum cannot be verified, so start before the wanted entries.
        if not start or any(0 < seen <= index for seen in entries):
            return frames, entries


def read_last_entries(file: File, length: int) -> dict[int, bytes]:
    """Return the raft entries in about the last `length` bytes of a file, by index."""
    filled = file.filled()
    start = _find_frame_before(file, filled - length)
    file.read(start, filled - start)  # Fills the cache in one round trip.
    entries = _entries(list(_complete_frames(file, start)))
    return {index: file.read(*frame.data_range) for index, frame in entries.items()}


def read_entries_near(file: File, index: int, length: int, committed_at_end: int) -> dict[int, bytes]:
    """Return the committed raft entries within about `length` bytes before and after the one with an index.

    Any other entry may have been overwritten later in the WAL.

    Args:
        committed_at_end: the commit index that holds at the end of this file, if it is known otherwise.
    """
    low = 0
    high = file.filled()
    while high - low > length:
        middle = (low + high) // 2
        frames = list(islice(read_frames(file, _find_frame_before(file, middle)), 8))
        if min(_entries(frames), default=0) <= index:
            low = middle
        else:
            high = middle

    start = _find_frame_before(file, low - length)
    end = min(file.size, high + length)
    file.read(start, end - start)  # Fills the cache in one round trip.

    log: dict[int, _Frame] = {}
    committed = 0
    for frame in _complete_frames(file, start):
        if frame.data_range[0] >= end and committed >= index:
            break
        if frame.kind == ENTRY:
            _append(log, frame)
        elif frame.kind == STATE:
            committed = integer_fields(frame.data).get(3, 0)
        elif frame.kind == SNAPSHOT and integer_fields(frame.data).get(1, 0) > committed:
            # A leader's snapshot replaces the uncommitted entries.
            log = {number: entry for number, entry in log.items() if number <= committed}
    else:
        committed = max(committed, committed_at_end)
    return {number: file.read(*frame.data_range) for number, frame in log.items() if number <= committed}


def first_index(name: str) -> int:
    """Return the index of a WAL file's first entry, which is part of its name."""
    return int(name.rpartition("-")[2].removesuffix(".wal"), 16)


def _entries(frames: list[_Frame]) -> dict[int, _Frame]:
    """Return the raft log that these frames store, by index."""
    log: dict[int, _Frame] = {}
    for frame in frames:
        if frame.kind == ENTRY:
            _append(log, frame)
    return log


def _append(log: dict[int, _Frame], entry: _Frame) -> None:
    index = integer_fields(entry.data).get(3, 0)
    # A new leader can overwrite the uncommitted entries of an earlier term.
    while log and next(reversed(log)) >= index:
        log.popitem()
    log[index] = entry


def frame_of(kind: int, data: bytes, checksum: int) -> bytes:
    """Return the frame of a record."""
    # etcd also writes a checksum of 0, and `RECORD_START` relies on that.
    record = wire.encode((1, kind)) + (wire.encode((2, checksum)) or b"\x10\x00") + wire.encode((3, data))
    padding = -len(record) % 8
    return struct.pack("<Q", len(record) | (padding and 0x80 | padding) << 56) + record + bytes(padding)


def _find_frame_before(file: File, offset: int) -> int:
    """Return the offset of an earlier frame that is followed by raft entries; 0 if there is none."""
    distance = CHUNK
    while offset > distance:
        if distance > 2 * MAX_RECORD_BYTES:
            raise ValueError(f"the WAL has no entry in {2 * MAX_RECORD_BYTES >> 20} MiB")
        for match in RECORD_START.finditer(file.read(offset - distance, distance)):
            at = offset - distance + match.start() - 8
            if at % 8 == 0 and any(frame.kind == ENTRY for frame in islice(read_frames(file, at), 8)):
                return at
        distance *= 8
    return 0


def read_frames(file: File, at: int) -> Iterator[_Frame]:
    """Yield every frame, starting at an offset."""
    while frame := _read_frame(file, at):
        yield frame
        at = frame.end


def _complete_frames(file: File, at: int) -> Iterator[_Frame]:
    """Like `read_frames`, but stop before a frame that was only partly written, as in a power failure."""
    checksum = None
    for frame in read_frames(file, at):
        if (
            checksum is not None
            and frame.kind != CRC
            and _lacks_a_sector(file, at)
            and google_crc32c.extend(checksum, file.read(*frame.data_range)) != frame.checksum
        ):
            return
        yield frame
        at = frame.end
        checksum = frame.checksum


def _lacks_a_sector(file: File, at: int) -> bool:
    """Return whether the frame at an offset has only zeros in one of its sectors, or is cut off.

    etcd takes such a frame for a torn write if it is also invalid. Any other invalid frame is damage.
    """
    if at + 8 > file.size:
        return True
    if (lengths := _read_lengths(file, at)) is None:
        return False
    start = at + 8
    end = at + 8 + sum(lengths)
    if start == end or end > file.size:
        return True
    borders = (start, *range(start - start % BLOCK + BLOCK, end, BLOCK), end)
    content = file.read(start, end - start)
    return any(not any(content[left - start : right - start]) for left, right in pairwise(borders))


def _read_lengths(file: File, at: int) -> tuple[int, int] | None:
    """Return the lengths of a frame's record and padding; None if they are invalid."""
    (head,) = struct.unpack("<Q", file.read(at, 8))
    length = head & (1 << 56) - 1
    padding = head >> 56
    if (padding and padding & ~7 != 0x80) or (length + (padding & 7)) % 8 or length > MAX_RECORD_BYTES:
        return None
    return length, padding & 7


def _read_frame(file: File, at: int) -> _Frame | None:
    """Return the frame at an offset; None if no frame starts there."""
    if at + 8 > file.size or (lengths := _read_lengths(file, at)) is None:
        return None
    length, padding = lengths
    if not 4 <= length <= file.size - at - 8:
        return None
    record = file.read(at + 8, min(length, 128))
    if not RECORD_START.match(record):
        return None
    checksum, data_tag = _varint(record, 3)
    begin = length
    if data_tag < length:
        size, begin = _varint(record, data_tag + 1)
        if record[data_tag] != 0x1A or begin + size != length:
            return None
    data_range = at + 8 + begin, length - begin
    return _Frame(record[1], record[begin:], checksum, data_range, at + 8 + length + padding)


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        byte = data[at]
        value |= (byte & 127) << shift
        at = at + 1
        shift = shift + 7
        if byte < 128:
            return value, at


def integer_fields(data: bytes) -> dict[int, int]:
    """Return the leading varint fields of a protobuf message, by field number."""
    fields: dict[int, int] = {}
    at = 0
    while at < len(data) and data[at] & 7 == 0:
        fields[data[at] >> 3], at = _varint(data, at + 1)
    return fields
