"""Reads etcd's database file, a B+ tree of pages (go.etcd.io/bbolt), in a data directory or a snapshot."""

from __future__ import annotations

import struct
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from etcdtui.model.untrusted import read_json

BLOCK = 512
"""Bytes; files are read in whole blocks."""
CHUNK = 64 * BLOCK
Parts = Sequence[tuple[int, int]]
"""Parts of a file, each given by its first block and the number of blocks."""


class File:
    """One file, read in chunks that are kept.

    Args:
        read: returns parts of the file; one that reaches beyond its end is shorter.
        name: for messages.
    """

    def __init__(self, read: Callable[[Parts], Sequence[bytes]], name: str, size: int) -> None:
        self.size = size
        self._read, self._name = read, name
        self._chunks: dict[int, bytes] = {}

    def read(self, at: int, length: int) -> bytes:
        """Return these bytes. Raises ValueError if the file is shorter."""
        if at + length > self.size:
            raise ValueError(f"{self._name} ends too early")
        wanted = range(at // CHUNK, (at + length - 1) // CHUNK + 1)
        missing = [n for n in wanted if n not in self._chunks]
        if missing:
            parts = [(n * CHUNK // BLOCK, CHUNK // BLOCK) for n in missing]
            self._chunks |= dict(zip(missing, self._read(parts), strict=True))
        data = b"".join(self._chunks[n] for n in wanted)[at % CHUNK :][:length]
        if len(data) < length:
            raise ValueError(f"{self._name} ends too early")
        return data

    def filled(self) -> int:
        """Return an offset shortly before the end of the data; the rest of the file is preallocated zeros."""
        start, span = 0, self.size
        while span > CHUNK:
            step = max(BLOCK, span // 64 // BLOCK * BLOCK)
            offsets = range(start, min(start + span, self.size), step)
            read = self._read([(offset // BLOCK, 1) for offset in offsets])
            start = max(
                (offset for offset, data in zip(offsets, read, strict=True) if any(data)), default=start
            )
            span = step
        return start


_MAGIC, BRANCH, LEAF, BUCKET = 0xED0CDAED, 0x01, 0x02, 1
DAMAGED = (ValueError, IndexError, AttributeError, RecursionError, struct.error)
"""Errors that reading a damaged file raises."""


@dataclass(frozen=True, slots=True)
class Database:
    """What a database holds."""

    revision: int
    """The last one."""
    applied: int
    """Index of the last entry of the raft log that it has applied."""
    members: int
    """The number of members."""
    peers: tuple[tuple[int, tuple[str, ...]], ...]
    """ID and peer URLs of each of them, as far as they could be read."""
    removed: tuple[int, ...]
    """IDs of former members."""
    size: int
    """Bytes of all its pages: a shorter file is incomplete."""


@dataclass(frozen=True, slots=True)
class Tree:
    """A bucket: its root page, or for a small one its only page inline."""

    file: File
    page_size: int
    root: int
    inline: bytes = b""

    def items(self, *, last: bool = False) -> Iterator[tuple[bytes, bytes, int]]:
        """Yield key, value and flags in order.

        Args:
            last: whether to read only the last page.
        """
        yield from self._items(self.inline or self._page(self.root), last, set())

    def _page(self, number: int) -> bytes:
        at = number * self.page_size
        (more,) = struct.unpack("<I", self.file.read(at + 12, 4))
        return self.file.read(at, (more + 1) * self.page_size)

    def _items(self, page: bytes, last: bool, seen: set[int]) -> Iterator[tuple[bytes, bytes, int]]:
        flags, count = struct.unpack_from("<HH", page, 8)
        for number in range(count - 1 if last and count and flags & BRANCH else 0, count):
            at = 16 + 16 * number
            if flags & BRANCH:
                (below,) = struct.unpack_from("<Q", page, at + 8)
                if below in seen:
                    raise ValueError(f"page {below} of the database refers to itself")
                seen.add(below)
                yield from self._items(self._page(below), last, seen)
            elif flags & LEAF:
                kind, begin, key, value = struct.unpack_from("<IIII", page, at)
                middle = at + begin + key
                yield page[at + begin : middle], page[middle : middle + value], kind
            else:
                raise ValueError("a page of the database has an unknown type")

    def bucket(self, name: bytes) -> Tree | None:
        """Return a bucket in this one."""
        found = next((v for key, v, kind in self.items() if key == name and kind & BUCKET), None)
        if found is None:
            return None
        root = struct.unpack_from("<Q", found)[0]
        return Tree(self.file, self.page_size, root, b"" if root else found[16:])


def read_database(file: File) -> Database:
    """Return what a database holds, from a few of its pages. Raises one of `DAMAGED`."""
    top, size = read_root(file)
    keys, meta = (top.bucket(name) for name in (b"key", b"meta"))
    members, removed = (
        list(found.items()) if (found := top.bucket(name)) else []
        for name in (b"members", b"members_removed")
    )
    revisions = [key[:8] for key, _, _ in keys.items(last=True)][-1:] if keys else []
    values = {key: value for key, value, _ in meta.items()} if meta else {}
    # If the last revision was a deletion, it may be compacted.
    revisions += [value[:8] for key, value in values.items() if key.endswith(b"CompactRev")]
    return Database(
        revision=max((int.from_bytes(each) for each in revisions), default=1),
        applied=int.from_bytes(values.get(b"consistent_index", b"")),
        members=len(members),
        peers=tuple(filter(None, (_peer(value) for _, value, _ in members))),
        removed=tuple(int(key, 16) for key, _, _ in removed),
        size=size,
    )


def read_file(path: Path) -> Database:
    """Return what a snapshot, or a copy of a database, holds. Raises OSError or one of `DAMAGED`."""
    with path.open("rb") as stream:

        def read(parts: Parts) -> Sequence[bytes]:
            return [stream.read(count * BLOCK) for first, count in parts if stream.seek(first * BLOCK) >= 0]

        return read_database(File(read, path.name, path.stat().st_size))


def _peer(value: bytes) -> tuple[int, tuple[str, ...]] | None:
    """Return ID and peer URLs of a member in the database; None if they are not what etcd writes."""
    try:
        member = read_json(value)
        return int(member["id"]), tuple(map(str, member["peerURLs"]))
    except (ValueError, KeyError, TypeError):
        return None


def read_root(file: File) -> tuple[Tree, int]:
    """Return the tree of the last transaction, and the size of all pages.

    It is in one of two meta pages, which are written in turns.
    """
    found = []
    for at in (0, *(1 << power for power in range(9, 17))):
        head = file.read(at, 80) if at + 80 <= file.size else b"\0" * 80
        magic, _, page_size, _, root, _, _, pages, number, digest = struct.unpack_from(
            "<IIIIQQQQQQ", head, 16
        )
        if magic == _MAGIC and digest == _fnv(head[16:72]) and at in (0, page_size):
            found.append((number, root, page_size, pages))
    if not found:
        raise ValueError("the database has no valid meta page")
    _, root, page_size, pages = max(found)
    return Tree(file, page_size, root), pages * page_size


def _fnv(data: bytes) -> int:
    value = 0xCBF29CE484222325
    for byte in data:
        value = (value ^ byte) * 0x100000001B3 & (1 << 64) - 1
    return value
