"""Combines the readable parts of a database and its WAL, and reports what may be lost."""

from __future__ import annotations

import contextlib
import fcntl
import sqlite3
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from etcdtui.errors import NodeError, UsageError
from etcdtui.etcd.salvage.auth import ROLES, ROOT, USERS, Auth
from etcdtui.etcd.salvage.pages import DamagedFile
from etcdtui.etcd.salvage.read_database import END, DatabaseDamage, load_database
from etcdtui.etcd.salvage.read_wal import Wal, load_wal
from etcdtui.etcd.salvage.replay import Diverged, Replay, puts_in
from etcdtui.etcd.salvage.store import BUCKETS, Store
from etcdtui.model.kubernetes.keys import parse_key
from etcdtui.model.text import plural
from etcdtui.model.wire import decode, encode

_MAX_ATTEMPTS = 20
"""The number of starting points to try in one part of the WAL."""
_MAX_GROUPS = 1000
_LOST_LEASE_TTL = 3600
_STATE_BUCKETS = {b"lease": "leases", b"auth": "authentication settings", USERS: "users", ROLES: "roles"}
_INVALID_REQUEST = (ValueError, TypeError, IndexError, AttributeError, OverflowError, RecursionError)
_RUNS = """
SELECT id, (SELECT min(id) FROM entries b WHERE id >= a.id AND id + 1 NOT IN (SELECT id FROM entries))
FROM entries a WHERE id - 1 NOT IN (SELECT id FROM entries) ORDER BY id
"""
"""The first and last index of each part of the WAL that has no gap."""


class Verdict(StrEnum):
    """The completeness of the saved data."""

    COMPLETE = "complete"
    """Every write since the cluster was created is in the WAL, with a valid checksum."""
    NO_LOSS_FOUND = "no loss found"
    """Nothing is missing, but values come from the database, which has no checksums."""
    INCOMPLETE = "may be incomplete"


@dataclass(frozen=True, slots=True)
class Rescued:
    """The content of a rescued database."""

    verdict: Verdict
    source: str
    damage: tuple[str, ...]
    """The damage that was found, whether or not it caused a loss."""
    losses: tuple[str, ...]
    """The reasons why the result may be incomplete."""
    holes: tuple[str, ...]
    """The `losses` that concern writes before `revision`, and not only later ones."""
    revision: int
    keys: int
    groups: dict[str, int]
    """The number of keys by Kubernetes resource or prefix, largest first."""
    leases: int
    users: int
    roles: int
    authentication: bool
    cluster_id: int
    """0 if unknown."""


def rescue(database: Path, wal_files: Sequence[Path], output: Path, *, bump: int = 0) -> Rescued:
    """Write a new database with everything that can be saved. The input files are only read.

    Args:
        output: a file in a private directory, which is also used for temporary files.
        bump: the number of revisions to skip in the output; see `Store.bump_revision`.

    Raises UsageError if etcd is using the files, or NodeError if nothing can be saved.
    """
    scratch = output.with_name(f"{output.name}.sqlite")
    try:
        with contextlib.ExitStack() as stack:
            stack.callback(scratch.unlink, missing_ok=True)
            store = stack.enter_context(contextlib.closing(Store(scratch)))
            damage = DatabaseDamage([(0, END)], set(BUCKETS), no_tree=True)
            if database.exists():
                stream = stack.enter_context(database.open("rb"))
                # The lock also makes an etcd in a restart loop wait.
                fcntl.flock(stream, fcntl.LOCK_SH | fcntl.LOCK_NB)
                damage = load_database(DamagedFile(stream), store)
            rescued = _Rescue(store, damage, load_wal(wal_files, store)).run()
            if bump:
                store.bump_revision(bump)
            store.write(output)
    except BlockingIOError:
        raise UsageError(f"{database}: a running etcd uses it", "stop etcd first") from None
    except OSError as error:
        raise NodeError(f"{error.filename or output.parent}: {error.strerror}") from None
    except sqlite3.Error as error:
        raise NodeError(f"{output.parent}: {error}", "free three times the size of the data") from None
    return rescued


class _Rescue:
    """Replays the WAL over the records of the database."""

    def __init__(self, store: Store, damage: DatabaseDamage, wal: Wal) -> None:
        self.store, self.damage, self.wal = store, damage, wal
        self.applied, self.stored_revision = store.number(b"meta", b"consistent_index"), store.revision
        self.members = store.count(b"members")
        if not self.members or store.value("SELECT min(id) FROM entries") == 1:
            self.members = wal.members
        self.replayed: list[tuple[int, int]] = []
        """The revisions before and at the end of each replay that is aligned with the database."""
        self.from_start = False
        """Whether the WAL replaced the whole database."""
        self.disagrees = False
        self.guessed = False
        """See `Replay`."""
        self.index = 0
        """The entry that was replayed last."""
        self.skipped = 0
        """The number of entries that are neither in the database nor readable in the WAL."""

    def run(self) -> Rescued:
        """Replay every part of the WAL, and summarize the result."""
        reached = self.applied
        for first, last in self.store.sql(_RUNS).fetchall():
            if not self._replay_aligned(first, last) and last > reached:
                self.skipped += max(0, first - reached - 1)
                self._replay(max(first - 1, reached), last, self.store.revision)
            reached = max(reached, last)
        self.store.load_live(self.store.revision)
        return self._summary()

    def _replay_aligned(self, first: int, last: int) -> bool:
        """Replay from the earliest entry whose revision is known. This verifies and repairs the database."""
        store = self.store
        # A WAL that ends early must not replay compacted revisions: their deletions may be in the lost part.
        is_whole = first == 1 and last >= self.applied and not self.wal.restored
        start = (0, 1) if is_whole else self._find_start(first, last)
        for _ in range(_MAX_ATTEMPTS):
            if start is None:
                break
            (index, revision), from_start = start, start[0] == 0
            store.sql("SAVEPOINT attempt")
            if from_start:
                for bucket in (b"alarm", *_STATE_BUCKETS):
                    store.clear(bucket)
                store.put(b"meta", b"scheduledCompactRev", None)
                store.put(b"meta", b"finishedCompactRev", None)
            try:
                end = self._replay(index, last, revision, from_start=from_start)
            except Diverged:
                store.sql("ROLLBACK TO attempt")
                start = self._find_start(max(self.index, index + 1), last)
                # A guessed start may be wrong, but a WAL that begins at index 1 must match.
                self.disagrees |= index == 0 or start is None
                continue
            self.replayed.append((revision if index else -1, end))
            self.from_start |= from_start
            return True
        self.disagrees |= start is not None
        return False

    def _find_start(self, first: int, last: int) -> tuple[int, int] | None:
        """Return the index and revision of the first entry whose put matches exactly one record."""
        last = min(last, self.applied) if self.damage.has_end else last
        # The keys at earlier revisions are unknown, or were already replayed.
        earliest = max((self.store.compacted, *(end + 1 for _, end in self.replayed)))
        query = (
            "SELECT main, data FROM records WHERE key = ? AND main BETWEEN ? AND ? "
            "AND NOT deleted AND instr(data, ?) LIMIT 50"
        )
        for index, entry in self._entries(first, last):
            with contextlib.suppress(*_INVALID_REQUEST):
                for key, value in puts_in(entry):
                    records = self.store.sql(query, (key, earliest, self.stored_revision, value))
                    matches = [main for main, data in records if decode(data).get(5, b"") == value]
                    if len(matches) == 1:
                        return index, matches[0]
        return None

    def _entries(self, first: int, last: int) -> Iterator[tuple[int, bytes]]:
        # One query per entry, because a rollback would abort an open cursor.
        for index in range(first, last + 1):
            yield index, self.store.value("SELECT data FROM entries WHERE id = ?", index)

    def _replay(self, after: int, last: int, revision: int, *, from_start: bool = False) -> int:
        """Apply the entries after an index to the keys at a revision, and return the last revision."""
        lossy = bool(after) and (bool(self.skipped) or any(begin <= revision for begin, _ in self._holes()))
        replay, disagrees = Replay(self.store, revision, lossy=lossy), False
        for index, entry in self._entries(after + 1, last):
            self.index = index
            try:
                replay.apply(entry, past=index <= self.applied and not from_start)
            except _INVALID_REQUEST:
                disagrees = True
            if index == self.applied and self.damage.has_end:
                if replay.revision < self.stored_revision:
                    raise Diverged
                disagrees |= replay.revision > self.stored_revision
        self.guessed |= replay.guessed
        self.disagrees |= disagrees or bool(replay.mismatches)
        return replay.revision

    def _holes(self) -> list[tuple[int, int]]:
        """Return the holes in the database that no replay has filled."""
        reaches_end = self.wal.last >= self.applied and not self.skipped and not self.guessed
        return [
            (begin, end)
            for begin, end in self.damage.holes
            if not any(
                low < begin and (end <= high or (reaches_end and high >= self.store.revision))
                for low, high in self.replayed
            )
        ]

    # -- the report ------------------------------------------------------------------------

    def _summary(self) -> Rescued:
        store, groups = self.store, self._groups()
        earlier = tuple(self._earlier_losses())
        losses = (*earlier, *self._other_losses(), *self._repair_leases_and_users())
        if losses and not groups:
            raise NodeError("no key is readable in the database or the WAL", "restore a backup")
        proven = Verdict.COMPLETE if self.from_start else Verdict.NO_LOSS_FOUND
        # An alarm would block writes in the restored cluster.
        store.clear(b"alarm")
        return Rescued(
            Verdict.INCOMPLETE if losses else proven, self._source(), tuple(self._damage()), losses,
            earlier, store.revision, groups.total(), dict(groups.most_common()),
            store.count(b"lease"), store.count(USERS), store.count(ROLES), Auth(store).enabled,
            self.wal.cluster_id,
        )  # fmt: skip

    def _groups(self) -> Counter[str]:
        groups: Counter[str] = Counter()
        for (key,) in self.store.sql("SELECT key FROM live"):
            parts = parse_key(key)
            prefix = key[: key.find(b"/", 1) + 1].decode(errors="backslashreplace")
            name = parts.resource if parts else prefix
            groups[name if name and (name in groups or len(groups) < _MAX_GROUPS) else "(other)"] += 1
        return groups

    def _source(self) -> str:
        if self.from_start:
            return "the WAL, replayed from its first entry"
        damage, database = self.damage, "the database"
        if damage.no_tree:
            database = "the leaf pages of the database"
        elif damage.meta_page:
            database = "the database at its other meta page"
        elif damage.holes:
            database = "the readable pages of the database"
        sources = [database] * (self.stored_revision > 1) + ["the readable part of the WAL"] * bool(
            self.wal.last
        )
        return " and ".join(sources) or database

    def _damage(self) -> Iterator[str]:
        damage = self.damage
        if damage.no_tree:
            yield "the database is missing or has no usable meta page"
        elif damage.meta_page:
            yield "the database has an unusable meta page"
        if not damage.no_tree and (count := len(damage.holes) + len(damage.buckets)):
            yield f"the database has {plural(count, 'unreadable part')}"
        if self.wal.damaged:
            yield "the WAL has unreadable records"

    def _earlier_losses(self) -> Iterator[str]:
        effect = "keys may be missing, values may be old, and deleted keys may be back"
        if holes := self._holes():
            spans = [f"{max(begin, 1)} to {'the end' if end == END else end}" for begin, end in holes[:3]]
            more = f" and {len(holes) - 3} more ranges" if len(holes) > 3 else ""
            yield f"the database is damaged at revisions {', '.join(spans)}{more}: {effect}"
        elif not self.applied and not self.from_start and self.wal.last:
            yield f"the database is empty, and the WAL does not have all earlier writes: {effect}"
        if self.skipped:
            yield f"the WAL lacks {self.skipped} of the entries after the database's last one: {effect}"
        if self.disagrees:
            yield f"the WAL and the database disagree: {effect}"

    def _other_losses(self) -> Iterator[str]:
        effect = f"writes after revision {self.store.revision} are lost, if there were any"
        if not self.wal.last:
            yield f"there is no readable WAL: {effect}"
        elif not self.wal.has_end or self.wal.last < self.applied:
            yield f"the end of the WAL is damaged or may be missing: {effect}"
        if self.damage.holes and not self._holes() and not self.from_start:
            yield "the WAL replaced the damaged pages that were found, but older values may be damaged too"
        if self.members > 1:
            yield "the cluster had several members: another one may have had newer writes"

    def _repair_leases_and_users(self) -> Iterator[str]:
        """Make sure that keys with a lease expire and that root can log in. Yields the losses."""
        store, auth = self.store, Auth(self.store)
        lost = [name for bucket, name in _STATE_BUCKETS.items() if bucket in self.damage.buckets]
        if lost and not self.from_start:
            yield f"these may be missing or outdated: {', '.join(lost)}"
        recreated = 0
        for (lease,) in store.sql("SELECT DISTINCT lease FROM live WHERE lease != 0"):
            if not store.get(b"lease", key := lease.to_bytes(8, signed=True)):
                store.put(b"lease", key, encode((1, lease), (2, _LOST_LEASE_TTL)))
                recreated += 1
        if recreated:
            yield f"{plural(recreated, 'lost lease')} recreated with a TTL of one hour"
        if auth.enabled and not auth.is_root(ROOT):
            auth.set_enabled(False)
            yield "the user root is lost, so authentication is turned off"
