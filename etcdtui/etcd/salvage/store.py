"""etcd's buckets in a temporary SQLite file, so that memory does not grow with the database."""

import sqlite3
import struct
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from etcdtui.etcd.salvage.pages import write_database
from etcdtui.model import wire

BUCKETS = (
    b"alarm", b"auth", b"authRoles", b"authUsers", b"cluster", b"lease",
    b"members", b"members_removed", b"meta",
)  # fmt: skip
"""All buckets except ``key``."""
COMPACTION_KEYS = (b"scheduledCompactRev", b"finishedCompactRev")
TOMBSTONE = b"t"
"""The suffix of the revision of a deletion."""
_SCHEMA = """
PRAGMA page_size = 16384;
PRAGMA journal_mode = OFF;
PRAGMA synchronous = OFF;
PRAGMA cache_size = -8000;
CREATE TABLE records (
    main INTEGER, sub INTEGER, key BLOB, deleted INTEGER, lease INTEGER, data BLOB, UNIQUE (main, sub)
);
CREATE INDEX by_key ON records (key, main, sub, deleted, lease);
CREATE TABLE live (key BLOB PRIMARY KEY, record INTEGER, lease INTEGER) WITHOUT ROWID;
CREATE INDEX by_lease ON live (lease) WHERE lease != 0;
CREATE TABLE items (bucket BLOB, key BLOB, value BLOB, PRIMARY KEY (bucket, key));
BEGIN;
"""
_IS_LATEST = """(main, sub) = (
    SELECT main, sub FROM records WHERE key = r.key AND main <= :revision ORDER BY main DESC, sub DESC LIMIT 1
)"""


def repeated(data: bytes, field: int) -> list[bytes]:
    """Return all values of a repeated field."""
    return [value for number, _, value in wire.fields(data) if number == field]


def revision_key(main: int, sub: int = 0) -> bytes:
    """Return a revision as etcd stores it."""
    return struct.pack(">QcQ", main, b"_", sub)


class SalvageStore:
    """The tables are ``records`` (the key bucket), ``items`` (other buckets) and ``live`` (current keys)."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._connection = sqlite3.connect(path, isolation_level=None)
        self._connection.executescript(_SCHEMA)
        self.sql = self._connection.execute

    def close(self) -> None:
        """Close and delete the file."""
        self._connection.close()
        self._path.unlink(missing_ok=True)

    def value(self, query: str, *parameters: object) -> Any:
        """Return the first column of the first row; None if there is no row."""
        row = self.sql(query, parameters).fetchone()
        return row[0] if row else None

    def get(self, bucket: bytes, key: bytes) -> bytes | None:
        value: bytes | None = self.value("SELECT value FROM items WHERE bucket = ? AND key = ?", bucket, key)
        return value

    def put(self, bucket: bytes, key: bytes, value: bytes | None) -> None:
        """Set an item of a bucket. None deletes it."""
        if value is None:
            self.sql("DELETE FROM items WHERE bucket = ? AND key = ?", (bucket, key))
        else:
            self.sql("REPLACE INTO items VALUES (?, ?, ?)", (bucket, key, value))

    def clear(self, bucket: bytes) -> None:
        """Delete all items of a bucket."""
        self.sql("DELETE FROM items WHERE bucket = ?", (bucket,))

    def items(self, bucket: bytes) -> Iterator[tuple[bytes, bytes]]:
        """Yield the items of a bucket in order."""
        yield from self.sql("SELECT key, value FROM items WHERE bucket = ? ORDER BY key", (bucket,))

    def count(self, bucket: bytes) -> int:
        """Return the number of items in a bucket."""
        return int(self.value("SELECT count(*) FROM items WHERE bucket = ?", bucket))

    def number(self, bucket: bytes, key: bytes) -> int:
        """Return an item that is an integer or a revision; 0 if it is missing."""
        return int.from_bytes((self.get(bucket, key) or b"")[:8]) & (1 << 62) - 1

    @property
    def applied(self) -> int:
        """The index of the last raft entry that the database includes."""
        return self.number(b"meta", b"consistent_index")

    def identity(self) -> list[tuple[bytes, bytes, bytes]]:
        """Return the items that tie the database to a cluster and to a position in its raft log."""
        buckets = (b"cluster", b"members", b"members_removed", b"meta")
        return [
            (name, *item) for name in buckets for item in self.items(name) if item[0] not in COMPACTION_KEYS
        ]

    def set_identity(self, items: Sequence[tuple[bytes, bytes, bytes]]) -> None:
        """Replace the items of `identity`."""
        for bucket, key, _ in self.identity():
            self.put(bucket, key, None)
        for item in items:
            self.put(*item)

    @property
    def compacted(self) -> int:
        """The revision of the last compaction, finished or not."""
        return max(self.number(b"meta", key) for key in COMPACTION_KEYS)

    @property
    def revision(self) -> int:
        """The last revision."""
        return max(self.value("SELECT max(main) FROM records") or 1, self.compacted)

    def add_record(
        self, main: int, sub: int, key: bytes, deleted: bool, lease: int, data: bytes
    ) -> int | None:
        """Store one change of a key and return its row ID."""
        row = (main, sub, key, deleted, wire.signed(lease), data)
        return self.sql("REPLACE INTO records VALUES (?, ?, ?, ?, ?, ?)", row).lastrowid

    def has_record(self, main: int, sub: int) -> bool:
        """Return whether a revision is stored."""
        return bool(self.value("SELECT 1 FROM records WHERE main = ? AND sub = ?", main, sub))

    def load_live(self) -> None:
        """Fill the table ``live`` with the keys at the last revision."""
        self.sql("DELETE FROM live")
        # The record without a key is the marker of `etcdutl snapshot restore --bump-revision`.
        self.sql(
            "INSERT INTO live SELECT key, rowid, lease FROM records r INDEXED BY by_key "  # noqa: S608
            f"WHERE main <= :revision AND NOT deleted AND key != x'' AND {_IS_LATEST}",
            {"revision": self.revision},
        )

    def write(self, path: Path) -> None:
        """Write everything as a bbolt file, without the history that was compacted."""
        rows = self.sql(
            "SELECT main, sub, deleted, data FROM records r "  # noqa: S608
            f"WHERE main >= :revision OR (NOT deleted AND {_IS_LATEST}) ORDER BY main, sub",
            {"revision": self.compacted},
        )
        records = (
            (revision_key(main, sub) + (TOMBSTONE if deleted else b""), data)
            for main, sub, deleted, data in rows
        )
        with path.open("wb", buffering=1 << 20) as stream:
            write_database(stream, {b"key": records, **{name: self.items(name) for name in BUCKETS}})
