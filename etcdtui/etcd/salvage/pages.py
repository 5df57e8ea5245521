"""Reads a bbolt file without trusting any page, and writes a new one.

bbolt has no checksums, but its pages are redundant: the data of the elements follows the last element without
a gap, and the rest of the page is zeros. So the offsets confirm the count and the sizes, and the reverse.
"""

import os
import re
import struct
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import chain, islice
from typing import BinaryIO, NamedTuple

from etcdtui.etcd.storage.database import BLOCK, BRANCH, BUCKET, LEAF, MAGIC, MAX_PAGE_BYTES, fnv, skip_holes

_PAGE_SIZES = (4096, 8192, 16384, 32768, 65536)
_META = 0x04
_FREELIST = 0x10
_HEADER = struct.Struct("<QHHI")
"""Page ID, type, number of elements, number of overflow pages."""
_META_FIELDS = struct.Struct("<IIIIQQQQQ")
"""Magic, version, page size, flags, root page, sequence, freelist page, number of pages, transaction ID."""
_MAX_DEPTH = 16
_MAX_BUCKETS = 16
_SCAN_PAGES = 64
"""The number of pages after which a scan looks for a hole in the file again."""
_MIN_ZEROS = 32
"""A sector of zeros is only taken as erased if a value has this many bytes in it."""
_EMPTY_SECTOR = bytes(BLOCK)
_ZEROS = re.compile(_EMPTY_SECTOR + b"+")


class Item(NamedTuple):
    """An element of a leaf page."""

    key: bytes
    value: bytes
    flags: int = 0
    suspect: bool = False
    """Whether a part of the value looks erased, or reused for another page."""


class _Element(NamedTuple):
    """The offsets of a key and a value in their page."""

    start: int
    middle: int
    end: int
    tag: int
    """The flags in a leaf, or the ID of the child in a branch."""


class _Page(NamedTuple):
    page_id: int
    kind: int
    data: bytes
    elements: list[_Element]
    is_flawed: bool
    """Whether its header, its elements and its content contradict each other."""


class DamagedFile:
    """A bbolt file.

    Attributes:
        roots: the root pages of the valid meta pages, newest first.
    """

    def __init__(self, stream: BinaryIO) -> None:
        self._descriptor = stream.fileno()
        self._size = os.fstat(stream.fileno()).st_size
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
        self.pages = -(-self._size // self._page_size)

    def _count_page_ids(self, size: int) -> int:
        return sum(self._read(number * size, 8) == number.to_bytes(8, "little") for number in range(2, 200))

    def _read(self, offset: int, length: int) -> bytes:
        try:
            return os.pread(self._descriptor, length, offset) if offset < self._size else b""
        except OSError:
            # A bad sector is damage like any other.
            return b""

    def page(self, number: int) -> _Page | None:
        """Return the leaf or branch at a position, whatever ID it has; None if there is none."""
        size = self._page_size
        data = self._read(number * size, size)
        page_id, stored_kind, _, overflow = _HEADER.unpack_from(data.ljust(_HEADER.size, b"\0"))
        kind = stored_kind
        if kind not in (LEAF, BRANCH):
            if page_id != number or kind in (_META, _FREELIST) or not any(data[16:32]):
                return None
            # A leaf element starts with its flags, and a branch element with an offset.
            kind = LEAF if int.from_bytes(data[16:20], "little") <= BUCKET else BRANCH
        elements, is_dense = _layout(data, kind)
        end = max((element.end for element in elements), default=_HEADER.size)
        length = end if is_dense and end <= MAX_PAGE_BYTES else min(end, (overflow + 1) * size)
        if size < length <= MAX_PAGE_BYTES:
            data = self._read(number * size, length + -length % size)
        # Old versions of bbolt add a page if the data ends exactly at the end of one.
        fits = overflow in ((end - 1) // size, end // size) and _is_padded(data, end)
        return _Page(page_id, kind, data, elements, not (is_dense and fits and kind == stored_kind))

    def leaves(self, is_wanted: Callable[[int], bool] = lambda _: True) -> Iterator[list[Item]]:
        """Yield the readable items of the leaf pages at all wanted positions, including free pages."""
        at = 0
        while (at := skip_holes(self._descriptor, at, self._size)) < self._size:
            first = at // self._page_size
            for number in filter(is_wanted, range(first, min(first + _SCAN_PAGES, self.pages))):
                if (page := self.page(number)) and page.kind == LEAF:
                    yield [item for item in self.items(page.data, page.elements) if item is not None]
            at = (first + _SCAN_PAGES) * self._page_size

    def may_have_buckets(self, number: int) -> bool:
        """Return whether one of the first elements of a page is marked as a bucket."""
        table = self._read(number * self._page_size + _HEADER.size, 16 * _MAX_BUCKETS)
        return BUCKET in table[::16]

    def items(self, data: bytes, elements: list[_Element]) -> Iterator[Item | None]:
        """Yield the items of a leaf; None for an unreadable one."""
        size = self._page_size
        for start, middle, end, flags in elements:
            if not start < middle <= end <= len(data):
                yield None
                continue
            overflow = range(-(-middle // size) * size, end - 15, size)
            suspect = _is_erased(data, middle, end) or any(_is_header(data[at : at + 16]) for at in overflow)
            yield Item(data[start:middle], data[middle:end], flags, suspect)


class Walk:
    """Follows the trees of a file, and visits each page once. It yields None for an unreadable part.

    Args:
        since: skip the pages that only have keys before this one.

    Attributes:
        flaws: the number of pages that were readable, but not as bbolt writes them.
    """

    def __init__(self, file: DamagedFile, since: bytes = b"") -> None:
        self._since = since
        self.flaws = 0
        self._file = file
        self._seen = bytearray(file.pages // 8 + 1)

    def is_new(self, number: int) -> bool:
        """Return whether a page exists and has not been visited."""
        return number < self._file.pages and not self._seen[number // 8] & 1 << number % 8

    def below(self, number: int, first: bytes | None = None, depth: int = 0) -> Iterator[Item | None]:
        """Yield the items below a page.

        Args:
            first: the first key according to the parent page. A stale page has the right ID but another key.
        """
        page = self._file.page(number) if self.is_new(number) and depth <= _MAX_DEPTH else None
        if page is None or page.page_id != number or (page.kind == BRANCH and len(page.elements) < 2):
            yield None
            return
        key = next((page.data[element.start : element.middle] for element in page.elements), b"")
        wrong_bits = 0 if first is None else (int.from_bytes(first) ^ int.from_bytes(key)).bit_count()
        if wrong_bits > 1:
            yield None
            return
        self._seen[number // 8] |= 1 << number % 8
        self.flaws += page.is_flawed or wrong_bits
        if page.kind == LEAF:
            yield from self._file.items(page.data, page.elements)
            return
        children = [(page.data[start:middle], child) for start, middle, _, child in page.elements]
        earlier = sum(key < self._since for key, _ in children[1:])
        for key, child in children[earlier:]:
            yield from self.below(child, key, depth + 1)

    def bucket(self, header: bytes) -> Iterator[Item | None]:
        """Yield the items of a bucket, given its value in the root bucket."""
        root = int.from_bytes(header[:8], "little")
        inline = header[16:]
        if len(inline) < _HEADER.size:
            return self.below(root)
        elements, is_dense = _layout(inline, LEAF)
        end = elements[-1].end if elements else _HEADER.size
        self.flaws += bool(root) or not is_dense or end != len(inline)
        return self._file.items(inline, elements)


def _elements(page: bytes, kind: int, count: int) -> list[_Element]:
    """Return the elements as they are stored. Their table always fits into the first page."""
    table = page[16 : 16 + 16 * max(0, min(count, len(page) // 16 - 1))]
    rows: Iterable[tuple[int, ...]] = struct.iter_unpack("<IIII" if kind == LEAF else "<IIQ", table)
    if kind == BRANCH:
        rows = ((child, begin, key, 0) for begin, key, child in rows)
    return [
        _Element(start := 16 * place + begin, start + key, start + key + value, tag)
        for place, (tag, begin, key, value) in enumerate(rows, 1)
    ]


def _count_adjacent(elements: list[_Element]) -> int:
    """Count the elements that start where the table or the previous element ends."""
    count = 0
    end = 16 + 16 * len(elements)
    for element in elements:
        count += element.start == end
        end = element.end
    return count


def _layout(page: bytes, kind: int) -> tuple[list[_Element], bool]:
    """Return the elements with a wrong count, offset or size corrected, and whether none was wrong."""
    count = int.from_bytes(page[10:12], "little")
    stored = _elements(page, kind, count)
    implied = sum(first.start // 16 - 1 for first in stored[:1] or _elements(page, kind, 1))
    if implied == count == _count_adjacent(stored):
        return stored, True
    stored = max(stored, _elements(page, kind, implied), key=_count_adjacent)
    elements = []
    at = 16 + 16 * len(stored)
    for place, (start, middle, end, tag) in enumerate(stored):
        following = stored[place + 1 : place + 3]
        is_confirmed = len(following) == 2 and following[0].end == following[1].start
        until = following[0].start if is_confirmed else at + end - start
        elements.append(_Element(at, at + middle - start, until, tag))
        at = until
    return elements, False


def _is_padded(page: bytes, end: int) -> bool:
    return end <= len(page) and page.endswith(bytes(len(page) - end))


def _is_erased(page: bytes, start: int, end: int) -> bool:
    """Return whether a value has zeros that fill whole sectors. A client's zeros start and end anywhere."""
    limit = end + -end % BLOCK
    # Most values have no such zeros, and `find` is much faster than the pattern.
    if (first := page.find(_EMPTY_SECTOR, start, limit)) < 0:
        return False
    for zeros in _ZEROS.finditer(page, first, limit):
        # The bytes next to the sectors can be zeros too.
        is_aligned = -zeros.start() % BLOCK <= 2 and zeros.end() % BLOCK <= 2
        if is_aligned and zeros.start() + _MIN_ZEROS <= end:
            return True
    return False


def _is_header(head: bytes) -> bool:
    """Return whether an overflow page starts with the header of another page."""
    page_id, kind, _, overflow = _HEADER.unpack(head)
    return kind in (LEAF, BRANCH, _META, _FREELIST) and page_id < 1 << 28 and overflow < 1 << 14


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
    elements: list[bytes] = []
    data: list[bytes] = []
    end = _HEADER.size + 16 * len(items)
    for place, (key, value) in enumerate(items, 1):
        begin = end - 16 * place
        if kind == BRANCH:
            elements.append(struct.pack("<II", begin, len(key)) + value)
            data.append(key)
            end += len(key)
        else:
            elements.append(struct.pack("<IIII", flags, begin, len(key), len(value)))
            data += key, value
            end += len(key) + len(value)
    number = stream.tell() // _PAGE_SIZE
    header = _HEADER.pack(number, kind, len(items), (end - 1) // _PAGE_SIZE)
    stream.write(b"".join((header, *elements, *data, bytes(-end % _PAGE_SIZE))))
    return number
