"""Raises the revision of a database like ``etcdutl snapshot restore --bump-revision --mark-compacted``.

The change is one bbolt transaction: a few new pages after the last one, and a meta page that points to them.
So its cost does not depend on the size of the database, and the file can stay on its node.
"""

import struct
from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.etcd.storage.database import BRANCH, LEAF, MAGIC, File, Tree, fnv, read_database, read_root

_HEADER = struct.Struct("<QHHI")
"""Page ID, type, number of elements, number of overflow pages."""
_META = struct.Struct("<IIIIQQQQQ")
"""Magic, version, page size, flags, root page, sequence, freelist page, number of pages, transaction ID."""
_META_PAGE = 0x04
_NO_FREELIST = (1 << 64) - 1
"""Makes bbolt find the free pages itself, as it always does for etcd on Linux."""


class Write(NamedTuple):
    """Whole pages to write into a file."""

    page: int
    page_size: int
    content: bytes


class _Element(NamedTuple):
    key: bytes
    value: bytes
    """In a branch, the ID of the child."""
    flags: int = 0


def bump_writes(file: File, count: int) -> tuple[Write, Write]:
    """Return the writes that skip `count` revisions and mark them as compacted. Raises one of `DAMAGED`."""
    top, size = read_root(file)
    keys = top.bucket(b"key")
    meta = top.bucket(b"meta")
    if keys is None or meta is None:
        raise ValueError("the database lacks a bucket")

    # etcd continues after a record without a key, and runs the scheduled compaction when it starts.
    database = read_database(file)
    is_blank = database.revision == 1 and not database.compacted
    revision = struct.pack(">QcQ", (0 if is_blank else database.revision) + count, b"_", 0)
    settings = {key: value for key, value, _ in meta.items()} | {b"scheduledCompactRev": revision}

    pages = _NewPages(size // top.page_size, top.page_size)
    roots = {
        b"key": _append(pages, keys, _Element(revision, b"")),
        b"meta": pages.add(LEAF, [_Element(*item) for item in sorted(settings.items())]),
    }
    buckets = [
        _Element(name, roots[name] + header[8:16] if name in roots else header, flags)
        for name, header, flags in top.items()
    ]
    root = pages.add(LEAF, buckets)
    return Write(pages.first, top.page_size, bytes(pages.content)), _meta_page(top, root, pages.end)


class _NewPages:
    def __init__(self, first: int, page_size: int) -> None:
        self.first = first
        self.content = bytearray()
        self._page_size = page_size

    @property
    def end(self) -> int:
        return self.first + len(self.content) // self._page_size

    def add(self, kind: int, elements: Sequence[_Element]) -> bytes:
        """Append a page of any length, and return its ID."""
        table = bytearray()
        data = bytearray()
        for key, value, flags in elements:
            distance = 16 * len(elements) - len(table) + len(data)
            if kind == BRANCH:
                table += struct.pack("<II", distance, len(key)) + value
                data += key
            else:
                table += struct.pack("<IIII", flags, distance, len(key), len(value))
                data += key + value

        number = self.end
        length = _HEADER.size + len(table) + len(data)
        header = _HEADER.pack(number, kind, len(elements), (length - 1) // self._page_size)
        self.content += header + table + data + bytes(-length % self._page_size)
        return number.to_bytes(8, "little")


def _append(pages: _NewPages, tree: Tree, last: _Element) -> bytes:
    """Copy the path to the last leaf of a tree with one more element, and return the ID of the new root."""
    page = tree.inline or tree.page(tree.root)
    _, kind, count, _ = _HEADER.unpack_from(page)
    if not kind & BRANCH:
        return pages.add(LEAF, [*(_Element(*item) for item in tree.items()), last])

    children = []
    for at in range(_HEADER.size, _HEADER.size + 16 * count, 16):
        distance, length = struct.unpack_from("<II", page, at)
        children.append(_Element(page[at + distance : at + distance + length], page[at + 8 : at + 16]))

    subtree = Tree(tree.file, tree.page_size, int.from_bytes(children[-1].value, "little"))
    children[-1] = children[-1]._replace(value=_append(pages, subtree, last))
    return pages.add(BRANCH, children)


def _meta_page(top: Tree, root: bytes, pages: int) -> Write:
    """Return the meta page of the next transaction. bbolt alternates between the first two pages."""
    fields = (top.file.read(page * top.page_size + _HEADER.size, _META.size) for page in (0, 1))
    transaction = max(_META.unpack(meta)[-1] for meta in fields) + 1
    root_page = int.from_bytes(root, "little")
    meta = _META.pack(MAGIC, 2, top.page_size, 0, root_page, 0, _NO_FREELIST, pages, transaction)

    number = transaction % 2
    page = _HEADER.pack(number, _META_PAGE, 0, 0) + meta + fnv(meta).to_bytes(8, "little")
    return Write(number, top.page_size, page.ljust(top.page_size, b"\0"))
