"""Stores the keys of an undelete plan in a private file until they are written.

The values may be secret and too large for memory or a stored plan. After the next compaction this file may
be their only copy.
"""

import contextlib
import json
import os
import re
import sqlite3
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import StoreError
from etcdtui.etcd.values import prefix_range
from etcdtui.model.kubernetes.keys import VOLUMES
from etcdtui.ops.shared.keys.objects import claims_prefix, read_volume
from etcdtui.suggestions import Command

MAX_KEYS, MAX_COMPARES, MAX_BYTES = 128, 128, 1_000_000
"""Limits of one transaction. By default etcd accepts 128 operations and 1.5 MB."""
LAST_RANK = 1 << 62
_ABANDONED_AGE = 86_400.0
"""Seconds after which a file without a plan is deleted: its process was killed during the review."""
_FIRST_SCHEMA = """
CREATE TABLE keys (key BLOB PRIMARY KEY, rank INTEGER, value BLOB, revision INTEGER, needed INTEGER);
"""
_UPGRADE = (
    "ALTER TABLE keys ADD COLUMN unit BLOB",
    "ALTER TABLE keys ADD COLUMN depth INTEGER DEFAULT 0",
    "ALTER TABLE keys ADD COLUMN lease INTEGER DEFAULT 0",
    "ALTER TABLE keys ADD COLUMN requires TEXT DEFAULT '[]'",
    "UPDATE keys SET unit = key",
    "CREATE INDEX by_position ON keys (rank, unit, depth, key)",
    "CREATE TABLE skipped (key BLOB PRIMARY KEY, reason TEXT)",
    "PRAGMA user_version = 1",
)


class Position(NamedTuple):
    """The place of a key in the write order; lower positions are written first."""

    rank: int = 0
    unit: bytes = b""
    """Keys with the same rank and unit share a transaction, if they fit into one."""
    depth: int = 0


class Requirement(NamedTuple):
    """An object that must exist when a key is written."""

    key: bytes
    """A key that ends in a slash is a prefix: no key of the plan below it may have been skipped."""
    uid: str = ""
    """Empty if any object with that name will do."""


class ChosenKey(NamedTuple):
    """A key to write back."""

    key: bytes
    value: bytes
    revision: int
    """Its mod revision when the plan was made; 0 if it did not exist."""
    position: Position = Position()
    requires: tuple[Requirement, ...] = ()
    lease: int = 0


class ChosenKeys:
    """The keys that a plan still has to write. Raises StoreError if the file is missing or unwritable."""

    def __init__(self, plan_id: str, *, new: bool = False) -> None:
        self.path = _directory() / f"{plan_id}.sqlite"
        self._unwritten: list[tuple[object, ...]] = []
        self._unwritten_bytes = 0
        if not re.fullmatch(r"[A-Za-z0-9-]{1,80}", plan_id) or not (new or self.path.exists()):
            raise StoreError(
                f"{self.path}: the values are no longer there", f"run {Command('undelete')} again"
            )
        with self._writing():
            if new:
                self.path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                os.close(os.open(self.path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
            elif self.path.stat().st_uid != os.geteuid():
                raise StoreError(f"{self.path}: belongs to another user")
            self._db = sqlite3.connect(self.path, isolation_level=None, check_same_thread=False)
            self._db.execute("BEGIN")
            if new:
                self._db.execute(_FIRST_SCHEMA)
            if self._db.execute("PRAGMA user_version").fetchone() == (0,):
                self._upgrade()
            if not new:
                self._db.execute("COMMIT")

    def _upgrade(self) -> None:
        """Convert the first file format, which ordered volumes before their claims."""
        for statement in _UPGRADE:
            self._db.execute(statement)
        query = "SELECT key, value FROM keys WHERE instr(key, ?)"
        for key, value in self._db.execute(query, (f"/{VOLUMES}/".encode(),)).fetchall():
            volume = read_volume(value)
            requires = [Requirement(claims_prefix(key))] if volume is None else []
            if volume is not None and volume.needs_claim:
                requires = [Requirement(volume.claim_key(key), volume.claim_uid)]
            update = "UPDATE keys SET rank = ?, requires = ? WHERE key = ?"
            self._db.execute(update, (LAST_RANK, _encode(requires), key))
            if volume is not None and volume.is_being_erased:
                self._db.execute("DELETE FROM keys WHERE key = ?", (key,))
                self._db.execute("INSERT INTO skipped VALUES (?, ?)", (key, "already released for deletion"))

    @contextlib.contextmanager
    def _writing(self) -> Iterator[None]:
        try:
            yield
        except (OSError, sqlite3.Error) as error:
            raise StoreError(f"{self.path}: cannot store the values: {error}") from None

    def add(self, chosen: ChosenKey) -> None:
        key, value, revision, (rank, unit, depth), requires, lease = chosen
        self._unwritten.append((key, rank, value, revision, unit or key, depth, lease, _encode(requires)))
        self._unwritten_bytes += len(key) + len(value)
        if self._unwritten_bytes > MAX_BYTES:
            self._flush()

    def _flush(self) -> None:
        with self._writing():
            self._db.executemany("INSERT INTO keys VALUES (?, ?, ?, ?, 0, ?, ?, ?, ?)", self._unwritten)
        self._unwritten = []
        self._unwritten_bytes = 0

    def save(self) -> None:
        """Commit the added keys to disk."""
        self._flush()
        with self._writing():
            self._db.execute("COMMIT")

    def total(self) -> tuple[int, int]:
        """Return the number of keys, and the bytes of keys and values."""
        count, size = self._db.execute(
            "SELECT count(*), coalesce(sum(length(key) + length(value)), 0) FROM keys"
        ).fetchone()
        return count, size

    def next_batch(self) -> list[ChosenKey]:
        """Return the keys of the next transaction; an empty list when all are done."""
        query = (
            "SELECT key, value, revision, rank, unit, depth, requires, lease FROM keys"
            " ORDER BY rank, unit, depth, key"
        )
        batch = list[ChosenKey]()
        compared = set[bytes]()
        size = 0
        with contextlib.closing(self._db.execute(query)) as rows:
            for key, value, revision, rank, unit, depth, requires, lease in rows:
                required = _decode(requires)
                compared.add(key)
                for requirement in required:
                    compared.add(requirement.key)
                size += len(key) + len(value)
                if batch and (len(batch) == MAX_KEYS or len(compared) > MAX_COMPARES or size > MAX_BYTES):
                    # A unit is split only if it is too large for a transaction of its own.
                    return [earlier for earlier in batch if earlier.position.unit != unit] or batch
                batch.append(ChosenKey(key, value, revision, Position(rank, unit, depth), required, lease))
        return batch

    def remove(self, keys: Sequence[ChosenKey]) -> None:
        """Remove keys that were written or skipped."""
        query = f"DELETE FROM keys WHERE key IN ({','.join('?' * len(keys))})"  # noqa: S608
        with self._writing():
            self._db.execute(query, [chosen.key for chosen in keys])

    def skip(self, key: bytes, reason: str) -> None:
        """Record that a key was not written. The record survives an interruption."""
        with self._writing():
            self._db.execute("REPLACE INTO skipped VALUES (?, ?)", (key, reason))

    def was_skipped(self, key: bytes) -> bool:
        """Return whether a key was skipped; for a key that ends in a slash, any key below it."""
        limits = prefix_range(key) if key.endswith(b"/") else (key, key + b"\0")
        query = "SELECT 1 FROM skipped WHERE key >= ? AND key < ?"
        return self._db.execute(query, limits).fetchone() is not None

    def skipped(self) -> Mapping[str, list[bytes]]:
        """Return the skipped keys by reason."""
        rows = self._db.execute("SELECT reason, key FROM skipped ORDER BY reason, key")
        return {reason: [key for _, key in group] for reason, group in groupby(rows, lambda row: row[0])}

    def close(self) -> None:
        """Close the file without deleting it."""
        self._db.close()

    def delete(self) -> None:
        """Close and delete the file."""
        self.close()
        self.path.unlink(missing_ok=True)


def _encode(requires: Sequence[Requirement]) -> str:
    return json.dumps([(key.decode("latin-1"), uid) for key, uid in requires]) if requires else "[]"


def _decode(text: str) -> tuple[Requirement, ...]:
    if text == "[]":
        return ()
    return tuple(Requirement(key.encode("latin-1"), uid) for key, uid in json.loads(text))


def _directory() -> Path:
    return paths.state_dir() / "undelete"


def delete_values(name: str) -> None:
    """Delete the file of a plan, if it exists."""
    (_directory() / f"{name}.sqlite").unlink(missing_ok=True)


def delete_abandoned(plan_ids: Collection[str]) -> None:
    """Delete old files that belong to none of these interrupted plans."""
    for file in _directory().glob("*.sqlite*"):
        with suppress(OSError):
            age = time.time() - file.stat().st_mtime
            if file.name.partition(".")[0] not in plan_ids and age > _ABANDONED_AGE:
                file.unlink()
