"""A mapping by etcd key that moves to a temporary file when it grows."""

import pickle
import sqlite3
import weakref
from collections.abc import Iterator, MutableMapping
from contextlib import contextmanager
from functools import cached_property
from typing import cast

from etcdtui.errors import StoreError

MAX_IN_MEMORY = 12_000


class KeyMap[V](MutableMapping[bytes, V]):
    """Iterates in key order. Values must be immutable and not secret. Every method can raise StoreError."""

    def __init__(self) -> None:
        self._recent: dict[bytes, V] = {}
        self._highest_stored: bytes | None = None
        """Keys mostly arrive in order, so a new key rarely needs a query."""

    @cached_property
    def _database(self) -> sqlite3.Connection:
        # An empty name opens a temporary file that no other process can open.
        database = sqlite3.connect("", check_same_thread=False)
        weakref.finalize(self, database.close)
        database.execute("CREATE TABLE map (key BLOB PRIMARY KEY, value BLOB) WITHOUT ROWID")
        return database

    def __setitem__(self, key: bytes, value: V) -> None:
        self._recent[key] = value
        if len(self._recent) > MAX_IN_MEMORY:
            self._flush()

    def __getitem__(self, key: bytes) -> V:
        if key in self._recent:
            return self._recent[key]
        if self._highest_stored is not None and key <= self._highest_stored:
            for _, value in self._query("SELECT * FROM map WHERE key = ?", key):
                return value
        raise KeyError(key)

    def __delitem__(self, key: bytes) -> None:
        if key not in self:
            raise KeyError(key)
        self._recent.pop(key, None)
        if self._highest_stored is not None:
            with temporary_file_errors():
                self._database.execute("DELETE FROM map WHERE key = ?", (key,))

    def __len__(self) -> int:
        if self._highest_stored is None:
            return len(self._recent)
        self._flush()
        with temporary_file_errors():
            return int(self._database.execute("SELECT count(*) FROM map").fetchone()[0])

    def __iter__(self) -> Iterator[bytes]:
        return (key for key, _ in self.pairs())

    def pairs(self) -> Iterator[tuple[bytes, V]]:
        """Return the same as `items`, without a query for each key."""
        if self._highest_stored is None:
            return iter(sorted(self._recent.items()))
        self._flush()
        return self._query("SELECT * FROM map ORDER BY key")

    def _query(self, query: str, *parameters: bytes) -> Iterator[tuple[bytes, V]]:
        with temporary_file_errors():
            for key, value in self._database.execute(query, parameters):
                yield key, cast("V", pickle.loads(value))  # noqa: S301  # only `_flush` writes the file

    def _flush(self) -> None:
        rows = ((key, pickle.dumps(value)) for key, value in self._recent.items())
        with temporary_file_errors():
            self._database.executemany("REPLACE INTO map VALUES (?, ?)", rows)
        self._highest_stored = max([self._highest_stored or b"", *self._recent])
        self._recent = {}


@contextmanager
def temporary_file_errors() -> Iterator[None]:
    try:
        yield
    except sqlite3.Error as error:
        raise StoreError(f"cannot write a temporary file: {error}", "free space, or set TMPDIR") from None
