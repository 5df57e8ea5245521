"""Reads a bbolt file without trusting any page, and writes a new one."""

from __future__ import annotations

import contextlib
import os
import struct
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, islice
from typing import BinaryIO, NamedTuple

from etcdtui.etcd.storage.database import BRANCH, BUCKET, LEAF, MAGIC, fnv

_PAGE_SIZES = (4096, 8192, 16384, 32768, 65536)
_META, _FREELIST = 0x04, 0x10
_HEADER = struct.Struct("<QHHI")
"""Page ID, type, number of elements, number of overflow pages."""
_META_FIELDS = struct.Struct("<IIIIQQQQQ")
"""Magic, version, page size, flags, root page, sequence, freelist page, number of pages, transaction ID."""
_MAX_PAGE_BYTES = 64 << 20
_MAX_DEPTH = 16
_MIN_ZEROS = 32
"""An overflow page that starts with this many zeros inside a value was probably erased."""


class Item(NamedTuple):
    """An element of a leaf page."""

    key: bytes
    value: bytes
    flags: int = 0
    suspect: bool = False
    """Whether the value continues on an overflow page that looks erased or reused."""


class DamagedFile:
    """A bbolt file. In everything that it yields, None stands for an unreadable part.

    Attributes:
        roots: the root pages of the valid meta pages, newest first.
    """

    def __init__(self, stream: BinaryIO) -> None:
        self._descriptor, self._size = stream.fileno(), os.fstat(stream.fileno()).st_size
        metas = []
        for offset in (0, *_PAGE_SIZES):
            head = self._read(offset + _HEADER.size, 64).ljust(64, b"\0")
            magic, _, size, _, root, _, _, _, transaction = _META_FIELDS.unpack_from(head)
            if (
                magic == MAGIC
                and int.from_bytes(head[56:], "little") == fnv(head[:56])
                and size in _PAGE_SIZES
            ):
                metas.append((transaction, root, size))
        self.roots = [root for _, root, _ in sorted(metas, reverse=True)]
        self._page_size = metas[0][2] if metas else max(_PAGE_SIZES, key=self._count_page_ids)

    def _count_page_ids(self, size: int) -> int:
        return sum(self._read(number * size, 8) == number.to_bytes(8, "little") for number in range(2, 200))

    def _read(self, offset: int, length: int) -> bytes:
        try:
            return os.pread(self._descriptor, length, offset) if offset < self._size else b""
        except OSError:
            # A bad sector is damage like any other.
            return b""

    def _page(self, number: int) -> tuple[int, int, bytes]:
        """Return the ID, type and content of a page. The type is 0 unless it is a leaf or a branch."""
        page = self._read(number * self._page_size, self._page_size)
        page_id, kind, count, overflow = _HEADER.unpack_from(page.ljust(_HEADER.size, b"\0"))
        length = (overflow + 1) * self._page_size
        if kind not in (LEAF, BRANCH) or length > _MAX_PAGE_BYTES:
            return page_id, 0, b""
        page = self._read(number * self._page_size, length) if overflow else page
        return page_id, kind if len(page) >= 16 + 16 * count else 0, page

    def walk(self, number: int, first: bytes | None = None, depth: int = 0) -> Iterator[Item | None]:
        """Yield the items below a page.

        Args:
            first: the first key according to the parent page. A stale page has the right ID but another key.
        """
        page_id, kind, page = self._page(number)
        if page_id != number or not kind or depth > _MAX_DEPTH:
            yield None
        elif kind == LEAF:
            items = list(self._items(page))
            expected = first is None or (items and items[0] and items[0].key == first)
            yield from items if expected else (None,)
        else:
            elements = struct.iter_unpack("<IIQ", page[16 : 16 + 16 * _HEADER.unpack_from(page)[2]])
            children = [
                (page[(at := 16 + 16 * index + begin) : at + size], child)
                for index, (begin, size, child) in enumerate(elements)
            ]
            if len(children) < 2 or first not in (None, children[0][0]):
                yield None
                return
            previous = b""
            for key, child in children:
                yield from self.walk(child, key, depth + 1) if key > previous and child != number else (None,)
                previous = key

    def bucket(self, header: bytes) -> Iterator[Item | None]:
        """Yield the items of a bucket, given its value in the root bucket."""
        if root := int.from_bytes(header[:8], "little"):
            return self.walk(root)
        return self._items(header[16:]) if header[24:26] == bytes((LEAF, 0)) else iter((None,))

    def leaves(self) -> Iterator[list[Item]]:
        """Yield the readable items of every leaf page in the file, including free pages."""
        for number in range(-(-self._size // self._page_size)):
            _, kind, page = self._page(number)
            if kind == LEAF:
                yield [item for item in self._items(page) if item is not None]

    def _items(self, page: bytes) -> Iterator[Item | None]:
        size = self._page_size
        for at in range(16, 16 + 16 * int.from_bytes(page[10:12], "little"), 16):
            flags, begin, key, value = struct.unpack("<IIII", page[at : at + 16].ljust(16, b"\0"))
            middle = at + begin + key
            end = middle + value
            if not key or end > len(page):
                yield None
                continue
            overflow = range(-(-middle // size) * size, end, size)
            suspect = any(_is_foreign(page[start : min(start + _MIN_ZEROS, end)]) for start in overflow)
            yield Item(page[at + begin : middle], page[middle:end], flags, suspect)


def _is_foreign(head: bytes) -> bool:
    """Return whether an overflow page starts with zeros or with the header of another page."""
    with contextlib.suppress(struct.error):
        page_id, kind, _, overflow = _HEADER.unpack_from(head)
        is_page = kind in (LEAF, BRANCH, _META, _FREELIST) and page_id < 1 << 28 and overflow < 1 << 14
        return is_page or head == bytes(_MIN_ZEROS)
    return False


# -- writing -----------------------------------------------------------------------------------

_PAGE_SIZE = _PAGE_SIZES[0]


def write_database(stream: BinaryIO, buckets: Mapping[bytes, Iterable[tuple[bytes, bytes]]]) -> None:
    """Write a bbolt file. The items of each bucket must be sorted by key."""
    stream.seek(2 * _PAGE_SIZE)
    freelist = _write_page(stream, _FREELIST, [])
    headers = [(name, _write_tree(stream, buckets[name]) + bytes(8)) for name in sorted(buckets)]
    root = _write_page(stream, LEAF, headers, BUCKET)
    pages = stream.tell() // _PAGE_SIZE
    for number in (0, 1):
        meta = _META_FIELDS.pack(MAGIC, 2, _PAGE_SIZE, 0, root, 0, freelist, pages, number)
        stream.seek(number * _PAGE_SIZE)
        stream.write(_HEADER.pack(number, _META, 0, 0) + meta + fnv(meta).to_bytes(8, "little"))


def _write_tree(stream: BinaryIO, items: Iterable[tuple[bytes, bytes]]) -> bytes:
    """Write a B+ tree and return the ID of its root. Only one page per level is in memory."""
    level = _write_level(stream, LEAF, items)
    while len(head := list(islice(level, 2))) > 1:
        level = _write_level(stream, BRANCH, chain(head, level))
    return head[0][1]


def _write_level(
    stream: BinaryIO, kind: int, items: Iterable[tuple[bytes, bytes]]
) -> Iterator[tuple[bytes, bytes]]:
    """Write items to pages, and yield the first key and the ID of each page."""

    def flush(elements: list[tuple[bytes, bytes]]) -> tuple[bytes, bytes]:
        return elements[0][0] if elements else b"", _write_page(stream, kind, elements).to_bytes(8, "little")

    # bbolt panics on a branch with one child, so two elements are always left for the last page.
    spare = 2 if kind == BRANCH else 1
    pending: list[tuple[bytes, bytes]] = []
    size = _HEADER.size
    for item in items:
        pending.append(item)
        size += 16 + len(item[0]) + len(item[1])
        if size > _PAGE_SIZE and len(pending) >= 2 * spare:
            yield flush(pending[:-spare])
            pending = pending[-spare:]
            size = _HEADER.size + sum(16 + len(key) + len(value) for key, value in pending)
    yield flush(pending)


def _write_page(stream: BinaryIO, kind: int, items: list[tuple[bytes, bytes]], flags: int = 0) -> int:
    elements, data = bytearray(), bytearray()
    for index, (key, value) in enumerate(items):
        begin = 16 * (len(items) - index) + len(data)
        if kind == BRANCH:
            elements += struct.pack("<II", begin, len(key)) + value
            data += key
        else:
            elements += struct.pack("<IIII", flags, begin, len(key), len(value))
            data += key + value
    number, overflow = (
        stream.tell() // _PAGE_SIZE,
        (_HEADER.size + len(elements) + len(data) - 1) // _PAGE_SIZE,
    )
    page = _HEADER.pack(number, kind, len(items), overflow) + elements + data
    stream.write(page.ljust((overflow + 1) * _PAGE_SIZE, b"\0"))
    return number
