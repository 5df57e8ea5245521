"""Computes hash, revision and entry count of a snapshot stream, as ``etcdutl snapshot status`` does.

etcd hashes the records in B+ tree order, but the stream has the pages in file order. So every page is hashed
separately, and the CRC-32C values are combined at the end. Only a few bytes per page stay in memory.

The stream also contains free pages, and etcd writes newer revisions into them during the transfer. Nothing
in a page counts until the walk from the meta page has reached that page. The walk also detects missing pages,
which the SHA-256 does not: a snapshot of a corrupt database has a valid checksum.
"""

import struct
from array import array
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import google_crc32c

from etcdtui.etcd.storage.database import BLOCK, BRANCH, BUCKET, DAMAGED, LEAF, File, Parts, Tree, read_root

_META_BYTES = (1 << 16) + 80
"""This many bytes contain both meta pages, for any page size."""
_MAX_PAGE_BYTES = 64 << 20
"""Limit for a page with its overflow pages. Only garbage in a free page claims to be larger."""
_MAX_BUCKET_PAGES = 4000
"""Limit for cached pages that list buckets. One or two are in use; the others are free pages."""
_ALL_BITS = 0xFFFFFFFF
_NO_FILE = File(lambda _parts: (), "the database", 0)
"""Placeholder for trees whose only page is already in memory."""


class Contents(NamedTuple):
    """The figures of ``etcdutl snapshot status``."""

    hash: int
    revision: int
    """The highest revision in the key bucket; 0 if it is empty."""
    entries: int
    """All revisions of all keys, plus etcd's own records."""


class _Leaf(NamedTuple):
    """Summary of the records in a leaf page."""

    hash: int = 0
    length: int = 0
    records: int = 0
    revision: int = 0
    """The first eight bytes of the last key. They are a revision only in the key bucket."""


_NO_LEAF = _Leaf()
_LEAF_FIELDS = len(_Leaf._fields)


class DatabaseHash:
    """Consumes a database in chunks. The snapshot's checksum may follow the database."""

    def __init__(self) -> None:
        self._buffer = bytearray()
        self._page_size = self._root = self._page_count = 0
        self._bucket_pages: dict[int, bytes] = {}
        self._summaries = array("Q")
        """The fields of one `_Leaf` per page, flattened to save memory."""
        self._children: dict[int, array[int]] = {}
        self._error = ""

    def add(self, data: bytes) -> None:
        if self._error:
            return
        self._buffer += data
        if self._page_size or len(self._buffer) >= _META_BYTES:
            self._consume(at_end=False)

    def end(self) -> Contents | None:
        """Return the figures; None if a bucket page was not cached. Raises ValueError if it is corrupt."""
        self._consume(at_end=True)
        if self._error:
            raise ValueError(self._error)
        try:
            return self._walk()
        except DAMAGED as error:
            raise ValueError(str(error)) from None

    # -- pages in file order ---------------------------------------------------------------

    def _read_meta(self) -> None:
        head = bytes(self._buffer)

        def read(parts: Parts) -> Sequence[bytes]:
            return [head[first * BLOCK : (first + count) * BLOCK] for first, count in parts]

        tree, _ = read_root(File(read, "the database", len(head)))
        self._page_size, self._root = tree.page_size, tree.root

    def _consume(self, *, at_end: bool) -> None:
        try:
            if not self._page_size:
                self._read_meta()
            self._read_pages(at_end=at_end)
        except DAMAGED as error:
            # Raised by `end`, so that the caller can report a wrong checksum first.
            self._error = str(error)

    def _read_pages(self, *, at_end: bool) -> None:
        data = self._buffer
        size = self._page_size
        at = 0
        while at + size <= len(data):
            number = self._page_count
            page_id, flags, count, overflow = struct.unpack_from("<QHHI", data, at)
            end = at + size * (overflow + 1)
            # Free pages and overflow pages can contain any bytes.
            is_page = page_id == number and flags in (LEAF, BRANCH)
            is_page = is_page and 16 + 16 * count <= end - at <= _MAX_PAGE_BYTES
            if is_page and end > len(data) and not at_end:
                break
            leaf = _NO_LEAF
            if is_page and end <= len(data):
                if flags == LEAF and count:
                    has_room = number == self._root or len(self._bucket_pages) < _MAX_BUCKET_PAGES
                    if data[at + 16] & BUCKET and has_room:
                        self._bucket_pages[number] = bytes(data[at:end])
                    leaf = self._summarize(data, at, end)
                else:
                    # An empty leaf is treated as a branch without children.
                    elements = struct.iter_unpack("<IIQ", data[at + 16 : at + 16 + 16 * count])
                    self._children[number] = array("Q", [child for _, _, child in elements])
            self._summaries.extend(leaf)
            self._page_count += 1
            at += size
        del data[:at]

    def _summarize(self, data: bytes | bytearray, at: int, end: int) -> _Leaf:
        """Return the summary of a leaf page. Its keys and values are contiguous."""
        (count,) = struct.unpack_from("<H", data, at + 10)
        if not count:
            return _Leaf()
        last_element = at + 16 * count
        (first_offset,) = struct.unpack_from("<I", data, at + 20)
        _, last_offset, key_size, value_size = struct.unpack_from("<IIII", data, last_element)
        first_key = at + 16 + first_offset
        last_key = last_element + last_offset
        if not at < first_key <= last_key + key_size + value_size <= end:
            return _Leaf()
        records = bytes(data[first_key : last_key + key_size + value_size])
        return _Leaf(
            google_crc32c.value(records), len(records), count, int.from_bytes(data[last_key : last_key + 8])
        )

    # -- pages in tree order ---------------------------------------------------------------

    def _walk(self) -> Contents | None:
        crc = revision = entries = 0
        for page in [self._bucket_pages.get(number) for number, _ in self._leaves(self._root)]:
            if page is None:
                return None
            for name, header, _ in Tree(_NO_FILE, self._page_size, 0, page).items():
                crc = self._combine(crc, google_crc32c.value(name), len(name))
                for leaf in self._bucket_leaves(header):
                    crc = self._combine(crc, leaf.hash, leaf.length)
                    entries += leaf.records
                    if name == b"key":
                        revision = max(revision, leaf.revision)
        return Contents(crc, revision, entries)

    def _bucket_leaves(self, header: bytes) -> Iterator[_Leaf]:
        """Yield the leaves of a bucket. A small bucket has its only page inline, after the header."""
        yield from (leaf for _, leaf in self._leaves(int.from_bytes(header[:8], "little")))
        if inline := header[16:]:
            yield self._summarize(inline, 0, len(inline))

    def _leaf(self, number: int) -> _Leaf:
        return _Leaf(*self._summaries[number * _LEAF_FIELDS : (number + 1) * _LEAF_FIELDS])

    def _leaves(self, root: int) -> Iterator[tuple[int, _Leaf]]:
        """Yield the leaves under a page with their numbers, in key order. Root 0 means an inline bucket."""
        stack = [root] if root else []
        visited = 0
        while stack:
            number = stack.pop()
            visited += 1
            if (children := self._children.get(number)) is not None and visited <= self._page_count:
                stack += reversed(children)
            elif (leaf := self._leaf(number)).records:
                yield number, leaf
            else:
                raise ValueError(f"page {number} is missing")

    def _combine(self, first: int, second: int, second_length: int) -> int:
        """Return the CRC of two concatenated byte strings, given the CRC of each."""
        # `extend` inverts the bits before and afterwards. Without that, zeros only shift the first CRC.
        shifted: int = google_crc32c.extend(first ^ _ALL_BITS, bytes(second_length)) ^ _ALL_BITS
        return shifted ^ second
