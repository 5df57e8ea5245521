"""Reads the keys in a snapshot, or in the database of a stopped member, as they were at any revision in it.

No etcd is started. The database is ordered by revision, so an index by key is built first. The index is a
temporary SQLite file, so that memory does not grow with the snapshot.
"""

from __future__ import annotations

import fcntl
import os
import sqlite3
import struct
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

from etcdtui.errors import NodeError, UsageError
from etcdtui.etcd.storage.database import BRANCH, DAMAGED, LEAF, File, Tree, read_root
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
"""
_LATEST = "SELECT max(rowid), place, length FROM revisions WHERE key = ? AND revision <= ? AND length >= ?"
_RANGE = """
SELECT key, max(rowid), place, length FROM revisions
WHERE key >= ? AND key {end} AND revision <= ? AND length >= ? GROUP BY key HAVING length > 0 ORDER BY key
"""


def _range(end: bytes) -> tuple[str, bytes]:
    """Return the query for a range and its end parameter. The end ``\\0`` means no upper limit."""
    return (_RANGE.format(end="!= ?"), b"") if end == b"\0" else (_RANGE.format(end="< ?"), end)


class SnapshotFile:
    """The keys in a database file.

    Args:
        path: a snapshot, or the data directory of a member that is stopped.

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

    def __init__(self, path: Path) -> None:
        self.path = path / "member/snap/db" if path.is_dir() else path
        try:
            self._stream = self.path.open("rb")
        except OSError as error:
            raise UsageError(f"{self.path}: cannot be read: {error.strerror}") from None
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
        """Close the file."""
        self._index.close()
        self._stream.close()

    def _read(self) -> None:
        top, _ = read_root(_Uncached(self._stream))
        keys, meta = top.bucket(b"key"), top.bucket(b"meta")
        if keys is None or meta is None:
            raise ValueError("it has no key bucket")
        self._tree = keys
        compacted = (value[:8] for key, value, _ in meta.items() if key.endswith(b"CompactRev"))
        self.compacted = max((int.from_bytes(revision) for revision in compacted), default=0)
        """The compacted revision. Earlier revisions are incomplete."""
        self._index.executescript(_SCHEMA)
        self._index.execute("BEGIN")
        self._index.executemany("INSERT INTO revisions VALUES (?, ?, ?, ?)", self._revisions())
        self._index.execute("CREATE INDEX by_key ON revisions (key, revision, place, length)")
        self._index.execute("COMMIT")
        (last,) = self._index.execute("SELECT max(revision) FROM revisions").fetchone()
        self.revision = max(last or 1, self.compacted)
        """The latest revision."""
        self.at = self.revision
        self.with_deleted = False

    def _revisions(self) -> Iterator[tuple[bytes, int, int, int]]:
        """Yield the key, revision, file offset and length of every change. A deletion has length 0."""
        last = b""
        for start, page in _leaves(self._tree):
            (count,) = struct.unpack_from("<H", page, 10)
            for number, element in enumerate(struct.iter_unpack("<IIII", page[16 : 16 + 16 * count])):
                _, begin, size, length = element
                at = 16 + 16 * number + begin
                revision, record = page[at : at + size], at + size
                if revision <= last or record + length > len(page):
                    raise ValueError("the revisions in the database are out of order")
                last = revision
                main, length_of_change = int.from_bytes(revision[:8]), 0 if size == _DELETION else length
                yield _key_in(page, record, length), main, start + record, length_of_change

    # -- reading ---------------------------------------------------------------------------

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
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
        query, end = _range(end or start + b"\0")
        values = (start, end, revision or self.at, 0)
        with self._lock:
            (count,) = self._index.execute(f"SELECT count(*) FROM ({query})", values).fetchone()  # noqa: S608
            rows = self._index.execute(f"{query} LIMIT ?", (*values, limit)).fetchall()
            keys = [self._record(place, length) for _, _, place, length in rows]
        return KeyPage(keys, count, count > len(keys), self.revision)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        values = (key, revision or self.at, self.with_deleted)
        _, place, length = self._index.execute(_LATEST, values).fetchone()
        return self._record(place, length) if length else None

    def _record(self, place: int, length: int) -> KeyValue:
        data = self._tree.inline[place:][:length] or self._tree.file.read(place, length)
        fields = {number: value for number, _, value in wire.fields(data)}
        return KeyValue(
            fields.get(1, b""), fields.get(5, b""), *(fields.get(number, 0) for number in (2, 3, 4, 6))
        )


class _Uncached(File):
    """A local file that is read without a cache."""

    def __init__(self, stream: BinaryIO) -> None:
        super().__init__(lambda _parts: (), stream.name, os.fstat(stream.fileno()).st_size)
        self._stream = stream

    def read(self, at: int, length: int) -> bytes:
        """Return a byte range. Raises ValueError if the file is shorter."""
        data = os.pread(self._stream.fileno(), length, at)
        if len(data) < length:
            raise ValueError("the file is truncated")
        return data


def _key_in(page: bytes, at: int, length: int) -> bytes:
    """Return the key of a record. It is the first field, and usually shorter than 128 bytes."""
    if page[at] == _KEY and (size := page[at + 1]) < 128:
        return page[at + 2 : at + 2 + size]
    _, _, key = next(wire.fields(page[at : at + length]))
    return bytes(key)


def _leaves(tree: Tree) -> Iterator[tuple[int, bytes]]:
    """Yield the offset and content of each leaf page. An inline bucket yields one page with offset 0."""
    if tree.inline:
        yield 0, tree.inline
        return
    read, size = tree.file.read, tree.page_size
    stack, seen, last_size = [tree.root], 0, size
    while stack:
        at = stack.pop() * size
        # A page is usually as large as the previous one, so one read is usually enough.
        page = read(at, min(last_size, tree.file.size - at))
        page_id, flags, count, overflow = struct.unpack_from("<QHHI", page)
        if page_id * size != at or at + size * (overflow + 1) > tree.file.size:
            raise ValueError(f"page {at // size} of the database is missing or truncated")
        if len(page) < (last_size := size * (overflow + 1)):
            page = read(at, last_size)
        seen += 1
        if flags & LEAF:
            yield at, page
        elif flags & BRANCH and seen * size <= tree.file.size:
            children = struct.iter_unpack("<IIQ", page[16 : 16 + 16 * count])
            stack += reversed([number for _, _, number in children])
        else:
            raise ValueError("a page of the database has an unknown type")
