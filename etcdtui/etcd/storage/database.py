"""Reads etcd's database file, a B+ tree of pages (go.etcd.io/bbolt), in a data directory or a snapshot."""

import errno
import math
import os
import re
import struct
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import IO, Any

from etcdtui.model.untrusted import read_json
from etcdtui.model.wire import decode

BLOCK = 512
"""Bytes; files are read in whole blocks."""
CHUNK = 64 * BLOCK
Parts = Sequence[tuple[int, int]]
"""Ranges of a file, as (first block, number of blocks)."""

SECTIONS = 13
"""Each round of `File.filled` reads one block of each section. On a remote host, each costs a process.

This is the smallest number with which a WAL file of 64 MB takes three rounds.
"""


class File:
    """A local or remote file, read in cached chunks.

    Args:
        read: returns ranges of the file; a range past the end is cut short.
        name: for messages.
    """

    def __init__(self, read: Callable[[Parts], Sequence[bytes]], name: str, size: int) -> None:
        self.size = size
        self._read = read
        self._name = name
        self._chunks: dict[int, bytes] = {}
        self._filled: int | None = None

    def require(self, size: int) -> None:
        """Raise ValueError if the file is shorter than `size`."""
        if size > self.size:
            raise ValueError(f"{self._name} is truncated")

    def read(self, at: int, length: int) -> bytes:
        """Return a byte range. Raises ValueError if the file is shorter."""
        self.require(at + length)
        wanted = range(at // CHUNK, (at + length - 1) // CHUNK + 1)
        self._fetch(wanted)
        data = b"".join(self._chunks[n] for n in wanted)[at % CHUNK :][:length]
        if len(data) < length:
            raise ValueError(f"{self._name} is truncated")
        return data

    def read_ahead(self, offsets: Iterable[int]) -> None:
        """Cache the chunks at these offsets in one round trip."""
        self._fetch(sorted({offset // CHUNK for offset in offsets if offset < self.size}))

    def _fetch(self, chunks: Iterable[int]) -> None:
        if missing := [n for n in chunks if n not in self._chunks]:
            parts = [(n * CHUNK // BLOCK, CHUNK // BLOCK) for n in missing]
            self._chunks |= dict(zip(missing, self._read(parts), strict=True))

    def filled(self) -> int:
        """Return an offset shortly before the end of the data; the rest of the file is preallocated zeros."""
        if self._filled is not None:
            return self._filled
        start = 0
        span = self.size
        while span > CHUNK:
            step = math.ceil(span / SECTIONS / BLOCK) * BLOCK
            offsets = range(start + step, min(start + span, self.size), step)
            read = self._read([(offset // BLOCK, 1) for offset in offsets]) if offsets else ()
            start = max(
                (offset for offset, data in zip(offsets, read, strict=True) if any(data)), default=start
            )
            span = step
        self._filled = start
        return start


class UncachedFile(File):
    """A local file that is read without a cache, so that memory does not grow with it."""

    def __init__(self, stream: IO[bytes]) -> None:
        super().__init__(lambda _parts: (), str(stream.name), os.fstat(stream.fileno()).st_size)
        self._descriptor = stream.fileno()

    def read(self, at: int, length: int) -> bytes:
        """Return a byte range. Raises ValueError if the file is shorter."""
        data = os.pread(self._descriptor, length, at) if at + length <= self.size else b""
        if len(data) < length:
            raise ValueError("the file is truncated")
        return data

    def read_ahead(self, offsets: Iterable[int]) -> None:
        """Do nothing, because there is no cache to fill."""


MAGIC = 0xED0CDAED
BRANCH = 0x01
LEAF = 0x02
BUCKET = 1
DAMAGED = (ValueError, IndexError, AttributeError, OverflowError, RecursionError, struct.error)
"""Errors that reading a damaged file raises."""
MAX_DATABASE_BYTES = 256 << 30
MAX_PAGE_BYTES = 256 << 20
"""Limit for a page with its overflow pages. A page has at most four large values."""
_META_OFFSETS = (0, *(1 << power for power in range(9, 17)))
"""The first meta page, and the second one for each possible page size."""
_READ_AHEAD_AT = (2, 4, 8, 16, 32, 64)
"""After this many children of a branch page, as many again are fetched. A short walk reads nothing ahead."""
_FOREIGN_PAGE = "a page of the database belongs to another bucket"
_KEYS = {
    b"key": re.compile(rb".{8}_.{8}t?", re.DOTALL),
    b"meta": re.compile(rb"\w+"),
    b"cluster": re.compile(rb"\w+"),
    b"members": re.compile(rb"[0-9a-f]{1,16}"),
    b"members_removed": re.compile(rb"[0-9a-f]{1,16}"),
}
"""The keys that a bucket can have.

A running etcd reuses a page two transactions after it has replaced it, which can be between two round trips.
A pointer may then lead into another bucket, and nothing in a page says so but its keys.
"""


def page_length(page_size: int, overflow: int) -> int:
    """Return the size of a page with its overflow pages. Raises ValueError above `MAX_PAGE_BYTES`."""
    if (length := page_size * (overflow + 1)) > MAX_PAGE_BYTES:
        raise ValueError(f"a page of the database is larger than {MAX_PAGE_BYTES >> 20} MiB")
    return length


def skip_holes(descriptor: int, offset: int, size: int) -> int:
    """Return the first offset from `offset` on that is not in a hole of a sparse file; `size` if none is."""
    try:
        return os.lseek(descriptor, offset, os.SEEK_DATA)
    except OSError as error:
        return size if error.errno == errno.ENXIO else offset


@dataclass(frozen=True, slots=True)
class Database:
    """The metadata of a database."""

    revision: int
    """The latest revision."""
    applied: int
    """The index of the last applied raft entry."""
    members: int
    """The number of members."""
    peers: tuple[tuple[int, tuple[str, ...]], ...]
    """The ID and peer URLs of each member whose entry could be parsed."""
    removed: tuple[int, ...]
    """IDs of former members."""
    size: int
    """The size of all pages in bytes. A shorter file is incomplete."""
    compacted: int = 0
    """The revision of the last compaction, which may still be running."""


@dataclass(frozen=True, slots=True)
class Tree:
    """A bucket. A small bucket has no root page; its only page is inline."""

    file: File
    page_size: int
    root: int
    inline: bytes = b""

    def items(self, *, backwards: bool = False) -> Iterator[tuple[bytes, bytes, int]]:
        """Yield key, value and flags in order. Pages are read only as far as they are needed."""
        yield from self._items(self.inline or self.page(self.root), backwards, set())

    def page(self, number: int) -> bytes:
        at = number * self.page_size
        (overflow,) = struct.unpack("<I", self.file.read(at + 12, 4))
        self.file.require(at + self.page_size * (overflow + 1))
        return self.file.read(at, page_length(self.page_size, overflow))

    def _items(self, page: bytes, backwards: bool, seen: set[int]) -> Iterator[tuple[bytes, bytes, int]]:
        flags, count = struct.unpack_from("<HH", page, 8)
        elements = range(16, 16 + 16 * count, 16)[:: -1 if backwards else 1]
        for position, at in enumerate(elements):
            if flags & BRANCH:
                if position in _READ_AHEAD_AT:
                    following = elements[position : 2 * position]
                    self.file.read_ahead(_child(page, element) * self.page_size for element in following)
                child = _child(page, at)
                if child in seen:
                    raise ValueError(f"page {child} of the database refers to itself")
                seen.add(child)
                yield from self._items(self.page(child), backwards, seen)
            elif flags & LEAF:
                kind, begin, key, value = struct.unpack_from("<IIII", page, at)
                middle = at + begin + key
                yield page[at + begin : middle], page[middle : middle + value], kind
            else:
                raise ValueError("a page of the database has an unknown type")

    def bucket(self, name: bytes) -> Tree | None:
        """Return a bucket of the root, which has only buckets; None if it does not exist."""
        for key, header, kind in self.items():
            if not kind & BUCKET:
                raise ValueError(_FOREIGN_PAGE)
            if key == name:
                root = struct.unpack_from("<Q", header)[0]
                return Tree(self.file, self.page_size, root, b"" if root else header[16:])
        return None


def _child(page: bytes, element: int) -> int:
    """Return the page number in an element of a branch page."""
    number: int = struct.unpack_from("<Q", page, element + 8)[0]
    return number


def may_have_key(bucket: bytes, key: bytes) -> bool:
    """Return whether a key has the form of the keys of a bucket in `_KEYS`."""
    return _KEYS[bucket].fullmatch(key) is not None


def bucket_items(top: Tree, name: bytes, *, backwards: bool = False) -> Iterator[tuple[bytes, bytes]]:
    """Yield the keys and values of a bucket in `_KEYS`; none if it does not exist."""
    bucket = top.bucket(name)
    for key, value, kind in bucket.items(backwards=backwards) if bucket else ():
        if kind & BUCKET or not may_have_key(name, key):
            raise ValueError(_FOREIGN_PAGE)
        yield key, value


def read_database(file: File) -> Database:
    """Return the metadata of a database, reading only a few pages. Raises one of `DAMAGED`."""
    top, size = read_root(file)
    members = [value for _, value in bucket_items(top, b"members")]
    revisions = [key[:8] for key, _ in islice(bucket_items(top, b"key", backwards=True), 1)]
    values = dict(bucket_items(top, b"meta"))
    compactions = [value[:8] for key, value in values.items() if key.endswith(b"CompactRev")]
    return Database(
        # If the last revision was a deletion, a compaction may have removed it from the key bucket.
        revision=max(map(int.from_bytes, (*revisions, *compactions)), default=1),
        applied=int.from_bytes(values.get(b"consistent_index", b"")),
        members=len(members),
        peers=tuple(filter(None, map(parse_peer, members))),
        removed=tuple(int(key, 16) for key, _ in bucket_items(top, b"members_removed")),
        size=size,
        compacted=max(map(int.from_bytes, compactions), default=0),
    )


@contextmanager
def local_file(path: Path) -> Iterator[File]:
    """Open a file on this machine. Raises OSError."""
    with path.open("rb") as stream:

        def read(parts: Parts) -> Sequence[bytes]:
            return [stream.read(count * BLOCK) for first, count in parts if stream.seek(first * BLOCK) >= 0]

        yield File(read, path.name, path.stat().st_size)


def read_file(path: Path) -> Database:
    """Return the metadata of a snapshot or database file. Raises OSError or one of `DAMAGED`."""
    with local_file(path) as file:
        return read_database(file)


def key_value_fields(record: bytes) -> dict[int, Any]:
    """Return the fields of a record of the key bucket by number. Raises ValueError if it is damaged."""
    fields = decode(record)
    for number, value in fields.items():
        if number > 6 or isinstance(value, bytes) != (number in (1, 5)):
            raise ValueError("a record has an unknown field")
    if fields and not fields.get(1):
        raise ValueError("a record has no key")
    return fields


def parse_peer(value: bytes) -> tuple[int, tuple[str, ...]] | None:
    """Return ID and peer URLs of a member in the database or the WAL; None if its JSON is invalid."""
    try:
        member = read_json(value)
        return int(member["id"]), tuple(map(str, member["peerURLs"]))
    except ValueError, KeyError, TypeError:
        return None


def read_root(file: File) -> tuple[Tree, int]:
    """Return the root bucket of the last transaction, and the size of all pages.

    bbolt alternates between two meta pages. The valid one with the higher transaction ID counts.
    """
    metas = []
    file.read_ahead(_META_OFFSETS)
    for at in _META_OFFSETS:
        head = file.read(at, 80) if at + 80 <= file.size else b"\0" * 80
        magic, _, page_size, _, root, _, _, pages, number, digest = struct.unpack_from(
            "<IIIIQQQQQQ", head, 16
        )
        if magic == MAGIC and digest == fnv(head[16:72]) and at in (0, page_size):
            metas.append((number, root, page_size, pages))
    if not metas:
        raise ValueError("the database has no valid meta page")
    _, root, page_size, pages = max(metas)
    return Tree(file, page_size, root), pages * page_size


def fnv(data: bytes) -> int:
    """Return the FNV-1a hash, which is the checksum of a meta page."""
    value = 0xCBF29CE484222325
    for byte in data:
        value = (value ^ byte) * 0x100000001B3 & (1 << 64) - 1
    return value
