"""Reads the keys in a snapshot, or in the database of a stopped member, as they were at any revision in it.

No etcd is started. The database is ordered by revision, so every page is read once, and an index by key is
built. The index is a temporary SQLite file, so that memory does not grow with the snapshot.

If only one prefix is wanted, only its keys are indexed. The names of the others are stored in unsorted
blocks, which is much faster. They are indexed when they are asked for, such as the namespace of an object.
"""

import fcntl
import sqlite3
import struct
import threading
from array import array
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from pathlib import Path

from etcdtui.errors import NodeError, UsageError, os_errors
from etcdtui.etcd.storage.database import (
    BLOCK,
    BRANCH,
    DAMAGED,
    LEAF,
    File,
    Tree,
    UncachedFile,
    key_value_fields,
    page_length,
    read_root,
)
from etcdtui.etcd.values import KeyPage, KeyValue, prefix_range
from etcdtui.model import wire

_KEY = 0x0A
"""The protobuf tag of the key in a KeyValue record."""
_DELETION = 18
"""The length of a tombstone's revision key. A put has one byte less (server/storage/mvcc)."""
_SCHEMA = """
PRAGMA journal_mode = OFF;
PRAGMA cache_size = -4000;
CREATE TABLE revisions (key BLOB, revision INTEGER, place INTEGER, length INTEGER);
CREATE TABLE blocks (names BLOB, pages BLOB);
"""
_CHECKSUM_BYTES = 32
_PAGES_PER_BLOCK = 32
_MAX_INDEXED_PREFIXES = 16
"""Each further prefix costs a search of all blocks, so after this many all keys are indexed."""
_INSERT = "INSERT INTO revisions VALUES (?, ?, ?, ?)"
_PAGE_HEADER, _LEAF_ELEMENT, _BRANCH_ELEMENT = map(struct.Struct, ("<QHHI", "<IIII", "<IIQ"))
_LATEST = "SELECT max(rowid), place, length FROM revisions WHERE key = ? AND revision <= ? AND length >= ?"
_RANGE = """
SELECT key, max(rowid), place, length FROM revisions
WHERE key >= ? AND key {end} AND revision <= ? AND length >= ? GROUP BY key HAVING length > 0 ORDER BY key
"""


_Row = tuple[bytes, int, int, int]
"""The key, revision, file offset and length of a change. A deletion has length 0."""


def _row(key: bytes, revision: bytes, place: int, length: int) -> _Row:
    return key, int.from_bytes(revision[:8]), place, 0 if len(revision) == _DELETION else length


def _range(end: bytes) -> tuple[str, bytes]:
    """Return the query for a range and its end parameter. The end ``\\0`` means no upper limit."""
    return (_RANGE.format(end="!= ?"), b"") if end == b"\0" else (_RANGE.format(end="< ?"), end)


class SnapshotFile:
    """The keys in a database file.

    Args:
        path: a snapshot, or the data directory of a member that is stopped.
        prefix: the keys that will mainly be read. It affects only the speed.

    Attributes:
        at: the revision to read at; the latest by default.
        with_deleted: whether to include deleted keys, with their last value.

    Raises:
        UsageError: there is no such file, or etcd uses it.
        NodeError: it is damaged.
    """

    is_whole = True
    warnings: tuple[str, ...] = ()
    """What is missing, if this is the salvaged copy of a damaged file."""

    def __init__(self, path: Path, prefix: bytes = b"") -> None:
        self._indexed: tuple[bytes, ...] = (prefix,)
        self.path = path / "member/snap/db" if path.is_dir() else path
        with os_errors(UsageError, f"{self.path}: cannot be read"):
            self._stream = self.path.open("rb")
        self._index = sqlite3.connect("", check_same_thread=False, isolation_level=None)
        self._lock = threading.Lock()
        try:
            fcntl.flock(self._stream, fcntl.LOCK_SH | fcntl.LOCK_NB)
            self._read()
        except BlockingIOError:
            self.close()
            raise UsageError(f"{self.path}: a running etcd uses it", "stop it, or save a snapshot") from None
        except DAMAGED as error:
            self.close()
            raise NodeError(f"{self.path} is damaged or not a snapshot: {error}", "use another one") from None
        except (OSError, sqlite3.Error) as error:
            self.close()
            raise NodeError(f"{self.path}: cannot be read: {error}", "TMPDIR needs space") from None

    def close(self) -> None:
        self._index.close()
        self._stream.close()

    def _read(self) -> None:
        keys, compacted = _open_keys(UncachedFile(self._stream))
        self._tree = keys
        self._has_checksum = keys.file.size % BLOCK == _CHECKSUM_BYTES
        self.compacted = compacted
        """The compacted revision. Earlier revisions are incomplete."""
        self._last = b""
        """The highest revision key that `_scan` has seen."""
        self._index.executescript(_SCHEMA)
        self._index.execute("BEGIN")
        leaves = _leaves(keys, [keys.root])
        while self._scan(islice(leaves, _PAGES_PER_BLOCK)):
            pass
        self._index.execute("CREATE INDEX by_key ON revisions (key, revision, place, length)")
        self._index.execute("COMMIT")
        self.revision = max(int.from_bytes(self._last[:8]), 1, self.compacted)
        """The latest revision."""
        if self.revision >> 63:
            raise ValueError("its revision is negative")
        self.at = self.revision
        self.with_deleted = False

    def _scan(self, leaves: Iterable[tuple[int, bytes]]) -> bool:
        """Check a block of pages, and index the wanted keys in it. Return False if there was no page."""
        prefix = self._indexed[0]
        last = self._last
        pages = array("Q")
        rows = list[_Row]()
        others = list[bytes]()
        for start, page in leaves:
            pages.append(start // self._tree.page_size)
            for key, revision, record, length in _changes(page):
                if revision <= last:
                    raise ValueError("the revisions in the database are out of order")
                last = revision
                if not self._has_checksum:
                    key_value_fields(page[record : record + length])
                if key.startswith(prefix):
                    rows.append(_row(key, revision, start + record, length))
                else:
                    others.append(key)
        self._last = last
        self._index.executemany(_INSERT, rows)
        if others:
            self._index.execute("INSERT INTO blocks VALUES (?, ?)", (b"".join(others), pages.tobytes()))
        return bool(pages)

    def _require_index(self, prefix: bytes) -> None:
        """Add the keys of a prefix to the index, unless it has them. Raises NodeError."""
        with self._lock:
            if prefix.startswith(indexed := self._indexed):
                return
            prefix = prefix if len(indexed) < _MAX_INDEXED_PREFIXES else b""
            query = "SELECT pages FROM blocks WHERE instr(names, ?1) OR NOT length(?1) ORDER BY rowid"
            rows = (
                _row(key, revision, start + record, length)
                for (pages,) in self._index.execute(query, (prefix,))
                for start, page in _leaves(self._tree, array("Q", pages))
                for key, revision, record, length in _changes(page)
                if key.startswith(prefix) and not key.startswith(indexed)
            )
            try:
                self._index.execute("BEGIN")
                self._index.executemany(_INSERT, rows)
                self._index.execute("COMMIT")
            except (OSError, sqlite3.Error, *DAMAGED) as error:
                raise NodeError(f"{self.path}: cannot be read: {error}", "TMPDIR needs space") from None
            self._indexed += (prefix,)

    def _require_key(self, key: bytes) -> None:
        if not key.startswith(self._indexed):
            self._require_index(key[: key.rfind(b"/") + 1])

    # -- reading ---------------------------------------------------------------------------

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        self._require_index(prefix)
        start, end = prefix_range(prefix)
        query, end = _range(end)
        for _, _, place, length in self._index.execute(query, (start, end, self.at, self.with_deleted)):
            yield self._record(place, length)

    def page(self, start: bytes, end: bytes, limit: int, revision: int = 0) -> KeyPage:
        """Return the first keys of a range and the total count, like etcd's Range.

        Args:
            end: empty for `start` alone, ``\\0`` for no upper limit.
            limit: 0 to count them only.
        """
        if end:
            self._require_index(b"")
        else:
            self._require_key(start)
        query, end = _range(end or start + b"\0")
        values = (start, end, revision or self.at, 0)
        with self._lock:
            (count,) = self._index.execute(f"SELECT count(*) FROM ({query})", values).fetchone()  # noqa: S608
            rows = self._index.execute(f"{query} LIMIT ?", (*values, limit)).fetchall()
            keys = [self._record(place, length) for _, _, place, length in rows]
        return KeyPage(keys, count, count > len(keys), self.revision)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        self._require_key(key)
        values = (key, revision or self.at, self.with_deleted)
        _, place, length = self._index.execute(_LATEST, values).fetchone()
        return self._record(place, length) if length else None

    def _record(self, place: int, length: int) -> KeyValue:
        try:
            fields = key_value_fields(
                self._tree.inline[place:][:length] or self._tree.file.read(place, length)
            )
        except (OSError, ValueError) as error:
            hint = "write its readable keys to a new file with `etcdtui salvage --to`"
            raise NodeError(f"{self.path}: a record is damaged: {error}", hint) from None
        return KeyValue(
            fields.get(1, b""), fields.get(5, b""), *(fields.get(number, 0) for number in (2, 3, 4, 6))
        )


def _open_keys(file: File) -> tuple[Tree, int]:
    """Return the bucket of the keys, and the compacted revision."""
    top, _ = read_root(file)
    keys = top.bucket(b"key")
    meta = top.bucket(b"meta")
    if keys is None or meta is None:
        raise ValueError("it has no key bucket")
    compacted = (value[:8] for key, value, _ in meta.items() if key.endswith(b"CompactRev"))
    return keys, max((int.from_bytes(revision) for revision in compacted), default=0)


def stored_changes(file: File) -> tuple[int, Iterator[tuple[bytes, int, bool]]]:
    """Return the compacted revision, and the changes in their order. Raises one of `DAMAGED`.

    A change has its key, its size in the file, and whether it is a deletion.
    """
    keys, compacted = _open_keys(file)
    return compacted, (
        (key, _LEAF_ELEMENT.size + len(revision) + length, len(revision) == _DELETION or not length)
        for _, page in _leaves(keys, [keys.root])
        for key, revision, _, length in _changes(page)
    )


def _changes(page: bytes) -> list[tuple[bytes, bytes, int, int]]:
    """Return the key, the revision key, and the offset and length of the record for each change in a leaf."""
    changes = []
    element = 16
    page_length = len(page)
    for _, begin, size, length in _LEAF_ELEMENT.iter_unpack(page[16 : 16 + 16 * (page[10] | page[11] << 8)]):
        record = element + begin + size
        if record + length > page_length:
            raise ValueError("a record of the database is longer than its page")
        # The key is the first field, and usually shorter than 128 bytes.
        if length and page[record] == _KEY and (key_size := page[record + 1]) < 128:
            key = page[record + 2 : record + 2 + key_size]
        else:
            key = _long_key(page[record : record + length])
        changes.append((key, page[record - size : record], record, length))
        element += 16
    return changes


def _long_key(record: bytes) -> bytes:
    if not record:
        # The marker of `etcdutl snapshot restore --bump-revision`. Its length makes it count as a deletion.
        return b""
    for number, _, key in wire.fields(record):
        if number == 1 and isinstance(key, bytes):
            return key
    raise ValueError("a record of the database has no key")


def _leaves(tree: Tree, roots: Sequence[int]) -> Iterator[tuple[int, bytes]]:
    """Yield the offset and content of each leaf below some pages. An inline bucket has one, at offset 0."""
    if tree.inline:
        yield 0, tree.inline
        return
    read = tree.file.read
    size = tree.page_size
    file_size = tree.file.size
    stack = list(reversed(roots))
    seen = 0
    last_size = size
    while stack:
        at = stack.pop() * size
        # A page is usually as large as the previous one, so one read is usually enough.
        page = read(at, last_size if at + last_size <= file_size else size)
        page_id, flags, count, overflow = _PAGE_HEADER.unpack_from(page)
        last_size = page_length(size, overflow)
        if page_id * size != at or at + last_size > file_size:
            raise ValueError(f"page {at // size} of the database is missing or truncated")
        if len(page) < last_size:
            page = read(at, last_size)
        # The data of the first element follows the last element, so its offset confirms the count.
        if struct.unpack_from("<I", page, 20 if flags & LEAF else 16)[0] != 16 * count:
            raise ValueError(f"page {page_id} of the database has a wrong number of elements")
        seen += 1
        if flags & LEAF:
            yield at, page
        elif flags & BRANCH and seen * size <= file_size:
            children = _BRANCH_ELEMENT.iter_unpack(page[16 : 16 + 16 * count])
            stack += reversed([number for _, _, number in children])
        else:
            raise ValueError("a page of the database has an unknown type")
