"""Records a day of cluster states, events and metrics in an SQLite file that consoles share.

A state is stored when it differs visibly from the previous one, and otherwise every
`UNCHANGED_RECORD_INTERVAL` seconds. Several consoles may write to the file. Duplicates are skipped.
"""

import contextlib
import math
import os
import queue
import sqlite3
import threading
import zlib
from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import msgspec

# msgspec needs the types that `ClusterState` only names.
import etcdtui.model.monitoring.measures
import etcdtui.model.observed.facts  # noqa: F401
from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.location import Location
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import plural
from etcdtui.model.timeline.past import Stored
from etcdtui.model.views.charts import CHARTS, Values
from etcdtui.runtime.monitoring.backoff import Backoff
from etcdtui.runtime.monitoring.history_migration import add_missing_columns, decode
from etcdtui.runtime.worker import Worker
from etcdtui.tasks import Tasks

HISTORY_RETENTION_PERIOD = 86_400.0
"""Retention in seconds. Older records are deleted only after this much newer history has been recorded."""
UNCHANGED_RECORD_INTERVAL = 10.0
"""Interval in seconds between stored states while nothing changes."""
METRICS_SLOT_SECONDS = 5
"""Time resolution of the stored metrics in seconds."""
MAX_QUEUED_WRITES = 100
"""Maximum number of queued writes. Further records are dropped."""
_MAX_SILENCE = 2 * UNCHANGED_RECORD_INTERVAL
"""Seconds without a stored state, beyond the time between two polls, after which nobody was watching."""
_PRUNE_INTERVAL = 600.0
"""Interval in seconds between deletions of expired records."""

FORMAT = 1
"""File format, stored as SQLite's ``user_version``."""
_COLUMNS = ", ".join(chart.key for chart in CHARTS)
_SCHEMA = f"""
PRAGMA journal_mode = WAL;
PRAGMA synchronous = NORMAL;
CREATE TABLE IF NOT EXISTS snapshots (at REAL PRIMARY KEY, changed INTEGER, data BLOB);
CREATE TABLE IF NOT EXISTS events (at REAL, text TEXT, data BLOB, PRIMARY KEY (at, text)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS measures (slot INTEGER, member TEXT, {_COLUMNS}, PRIMARY KEY (member, slot))
WITHOUT ROWID;
"""
_NEW_MEASURES = (
    f"INSERT OR IGNORE INTO measures (slot, member, {_COLUMNS})"  # noqa: S608
    f" VALUES ({', '.join('?' * (len(CHARTS) + 2))})"
)
_RECORDED = (
    "SELECT DISTINCT CAST(at / ? AS INTEGER) AS part FROM snapshots WHERE at <= ?"
    " ORDER BY part DESC LIMIT 1 OFFSET ?"
)
_HIGHEST = (
    f"SELECT slot / ? - ? AS part, {', '.join(f'max({c.key})' for c in CHARTS)}"  # noqa: S608
    " FROM measures WHERE member = ? AND slot >= ? AND slot <= ? GROUP BY part"
)


def history_file(name: str) -> Path:
    """Return the file for a cluster's `record_name`."""
    return paths.of_profile("history", name, ".sqlite")


def _connect(file: Path) -> sqlite3.Connection:
    """Open a file, and create any missing tables and columns. Raises OSError."""
    file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    os.close(os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600))
    try:
        database = sqlite3.connect(file, timeout=2, check_same_thread=False, isolation_level=None)
        (version,) = database.execute("PRAGMA user_version").fetchone()
        if version > FORMAT:
            database.close()
            raise OSError(f"{file}: written by a newer etcdtui (format {version})")
        database.executescript(_SCHEMA)
        add_missing_columns(database)
        if version < FORMAT:
            database.execute(f"PRAGMA user_version = {FORMAT}")
    except sqlite3.Error as error:
        raise OSError(f"{file}: {error}") from None
    return database


def _inode_of(file: Path) -> int | None:
    try:
        return file.stat().st_ino
    except FileNotFoundError:
        return None


class History:
    """The last day of one cluster's history. Thread-safe. After a disk error, writes are retried.

    Args:
        file: the database file. It is created, with its directory, if needed.
        failed: called with the reason whenever recording stops.

    Raises OSError if the file cannot be opened or was written by a newer etcdtui.
    """

    def __init__(self, file: Path, failed: Callable[[str], None]) -> None:
        self.file = file
        self._failed = failed
        self.trouble = ""
        """The reason why recording has stopped. Empty while recording works."""
        self.has_recorded = False
        self._backoff = Backoff()
        self._wanted_file = file
        self._unreadable: set[int] = set()
        """Hashes of the records that could not be decoded."""
        self._work: queue.Queue[Callable[[], None] | None] = queue.Queue(MAX_QUEUED_WRITES)
        self._lock = threading.Lock()
        self._visible_state: Hashable = None
        self._sizes: dict[int, int] = {}
        self._pruned_at = -math.inf
        self._db = _connect(file)
        self._inode = _inode_of(file)
        self._tasks = Tasks("history")
        # Write in a separate worker, so that a hanging disk does not block polling.
        self._writer = Worker(self._tasks, "write", self._write, self._give_up)

    def move_to(self, file: Path) -> None:
        """Write to another file from now on, once the cluster is known to have its own."""
        self._wanted_file = file

    def close(self) -> None:
        """Flush queued writes for up to one second, and close the file."""
        self._enqueue(None)
        self._tasks.closed.wait(1)

    # -- writing ---------------------------------------------------------------------------

    def record(self, state: ClusterState) -> None:
        """Queue a state and its metrics. They are stored only if they add new information."""
        if state.rows:
            self._enqueue(lambda: self._record(state))

    def note(self, event: Event) -> None:
        """Queue an event. It is skipped if another console has already recorded it."""
        self._enqueue(lambda: self._note(event))

    def _enqueue(self, work: Callable[[], None] | None) -> None:
        with suppress(queue.Full):
            if work is None or self._backoff.is_due:
                self._work.put_nowait(work)
                self._writer.wake(again=True)

    def _write(self) -> None:
        """Run the queued writes. A None in the queue closes the file."""
        with contextlib.suppress(queue.Empty):
            while (work := self._work.get_nowait()) is not None:
                try:
                    with self._lock:
                        self._follow_file()
                        work()
                except OSError as error:
                    self._give_up(str(error))
                except sqlite3.Error as error:
                    # If another console holds the database lock on a slow disk, just drop this record.
                    if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                        self._give_up(f"{self.file}: {error}")
                self._work.task_done()
            with self._lock:
                self._db.close()
            self._tasks.close()

    def _give_up(self, trouble: str) -> None:
        # The next state is then written in any case, which shows whether the disk works again.
        self._visible_state = None
        if self._backoff.is_due:
            self._backoff.fail()

        was_working = not self.trouble
        self.trouble = trouble
        if was_working:
            self._failed(trouble)

    def _follow_file(self) -> None:
        """Open the file again if it has another name now, or was deleted to free space. Raises OSError."""
        file = self._wanted_file
        if file == self.file:
            if self._inode is not None and _inode_of(file) == self._inode:
                return
            # The old connection would share its write-ahead log with the new file.
            self._inode = None
            self._db.close()

        database = _connect(file)
        self._db.close()
        self._db = database
        self._inode = _inode_of(file)
        self._visible_state = None
        self.file = file

    def _record(self, state: ClusterState) -> None:
        at = state.wall_time
        looks = _visible_state(state)
        last = self._one("SELECT max(at) FROM snapshots WHERE at <= ?", at)
        sizes = {status.member_id: status.db_size for status in state.answers}
        has_shrunk = any(size < self._sizes.get(member, 0) for member, size in sizes.items())
        changed = looks != self._visible_state or has_shrunk
        if changed or last is None or at - last >= UNCHANGED_RECORD_INTERVAL:
            stored = replace(state, history=(), location=Location(uid=state.location.uid))
            data = zlib.compress(msgspec.json.encode(stored), 1)
            self._db.execute("INSERT OR IGNORE INTO snapshots VALUES (?, ?, ?)", (at, changed, data))
            # Update this only after the insert. If the database was busy, the next state must record the
            # change.
            self._visible_state = looks
        self._sizes = sizes
        rows = [
            (int(at // METRICS_SLOT_SECONDS), row.key, *(chart.value(measures) for chart in CHARTS))
            for row in state.rows
            if (measures := state.measures.get(row.endpoint)) is not None
            and state.taken_at - measures.at < 2 * METRICS_SLOT_SECONDS
        ]
        self._db.executemany(_NEW_MEASURES, rows)
        if state.taken_at - self._pruned_at > _PRUNE_INTERVAL:
            self._pruned_at = state.taken_at
            self._prune(at)

        self.has_recorded = True
        self.trouble = ""
        self._backoff.reset()

    def _note(self, event: Event) -> None:
        near = (event.text, event.wall_time - METRICS_SLOT_SECONDS, event.wall_time + METRICS_SLOT_SECONDS)
        if not self._one("SELECT count(*) FROM events WHERE text = ? AND at BETWEEN ? AND ?", *near):
            values = (event.wall_time, event.text, msgspec.json.encode(event))
            self._db.execute("INSERT OR IGNORE INTO events VALUES (?, ?, ?)", values)

    def _prune(self, now: float) -> None:
        """Delete expired records.

        Age is also measured in recorded time, because the clock may have jumped ahead.
        """
        retained_parts = int(HISTORY_RETENTION_PERIOD / UNCHANGED_RECORD_INTERVAL)
        part = self._one(_RECORDED, UNCHANGED_RECORD_INTERVAL, now, retained_parts)
        if part is None:
            return
        oldest = min(now - HISTORY_RETENTION_PERIOD, part * UNCHANGED_RECORD_INTERVAL)
        self._db.execute("DELETE FROM snapshots WHERE at < ?", (oldest,))
        self._db.execute("DELETE FROM events WHERE at < ?", (oldest,))
        self._db.execute("DELETE FROM measures WHERE slot < ?", (oldest // METRICS_SLOT_SECONDS,))

    # -- reading ---------------------------------------------------------------------------

    def moment(self, at: float) -> ClusterState | None:
        """Return the last state at or before this time, or None if there is none. Raises ProviderError."""
        for (data,) in self._read("SELECT data FROM snapshots WHERE at <= ? ORDER BY at DESC LIMIT 1", at):
            if (state := self._decoded(data, ClusterState)) is None:
                raise ProviderError("the history's record of that time cannot be read", "choose another time")
            return state
        return None

    def changes(self, until: float) -> Iterator[Stored]:
        """Yield the states that differ from their predecessor, and those beside a change or a break."""
        times = self._read("SELECT at, changed FROM snapshots WHERE at <= ? ORDER BY at", until)
        is_turn = [
            changed or not n or at - times[n - 1][0] > _MAX_SILENCE for n, (at, changed) in enumerate(times)
        ]

        previous: Stored | None = None
        for n, (at, _) in enumerate(times):
            if n < len(times) - 1 and not any(is_turn[max(0, n - 1) : n + 2]):
                continue
            for (data,) in self._read("SELECT data FROM snapshots WHERE at = ?", at):
                if (state := self._decoded(data, ClusterState)) is None:
                    previous = None
                    continue
                is_unbroken = previous and (not is_turn[n] or _was_watching(previous.state, state))
                previous = Stored(state, previous.watched_since if previous and is_unbroken else at)
                yield previous

    def events(self, until: float, since: float = 0.0) -> tuple[Event, ...]:
        """Return the events in a time range, oldest first.

        A warning event is appended if this call or an earlier one has met unreadable records.
        """
        query = "SELECT data FROM events WHERE at > ? AND at <= ? ORDER BY at"
        decoded = (self._decoded(data, Event) for (data,) in self._read(query, since, until))
        readable = tuple(event for event in decoded if event is not None)
        if not self._unreadable:
            return readable
        text = f"{plural(len(self._unreadable), 'record')} of the history cannot be read"
        return (*readable, Event(until, "history", Severity.WARNING, text))

    def charts(self, member: str, until: float, seconds: float, count: int) -> dict[str, Values]:
        """Return a member's metrics by `Chart.key`, as the maximum in each bucket of the time range.

        Args:
            member: the member's `EndpointRow.key`.
            count: the number of equal-sized buckets.
        """
        # Align buckets to fixed boundaries, so that a chart scrolls only when a new bucket begins.
        step = max(1, math.ceil(seconds / METRICS_SLOT_SECONDS / count))
        first = int(until // METRICS_SLOT_SECONDS) // step - count + 1
        rows = self._read(_HIGHEST, step, first, member, first * step, until // METRICS_SLOT_SECONDS)
        parts: list[Sequence[float | None]] = [(None,) * len(CHARTS)] * count
        for part, *values in rows:
            parts[part] = values
        return {chart.key: [values[n] for values in parts] for n, chart in enumerate(CHARTS)}

    def _decoded[T](self, data: bytes, kind: type[T]) -> T | None:
        """Decode a stored record. An unreadable record is counted, and None is returned."""
        try:
            return decode(zlib.decompress(data) if kind is ClusterState else data, kind)
        except (
            msgspec.DecodeError,
            zlib.error,
            ValueError,
            TypeError,
            KeyError,
            AttributeError,
            RecursionError,
        ):
            self._unreadable.add(hash(data))
            return None

    def _read(self, query: str, *values: object) -> list[Any]:
        """Run a query and return its rows.

        Raises ProviderError on a disk error or if the history is closed.
        """
        try:
            with self._lock:
                return self._db.execute(query, values).fetchall()
        except sqlite3.Error as error:
            raise ProviderError(f"{self.file}: {error}") from None

    def size(self) -> int:
        return sum(path.stat().st_size for path in self.file.parent.glob(f"{self.file.name}*"))

    def _one(self, query: str, *values: object) -> float | None:
        row = self._db.execute(query, values).fetchone()
        return row[0] if row else None


def with_present(past: list[Stored], now: ClusterState) -> list[Stored]:
    """Append a state that was just polled. A watcher whose next record is not due yet has not stopped."""
    is_watched = past and now.wall_time - past[-1].state.wall_time <= UNCHANGED_RECORD_INTERVAL + now.refresh
    is_unchanged = is_watched and _visible_state(now) == _visible_state(past[-1].state)
    return [*past, Stored(now, past[-1].watched_since if is_unchanged else now.wall_time)]


def _was_watching(before: ClusterState, state: ClusterState) -> bool:
    """Return whether the session that has stored a state was polling since an earlier state."""
    gap = state.wall_time - before.wall_time
    if gap > _MAX_SILENCE + state.refresh:
        return False

    # The earlier state may be from another console. Then only the readings show how old this session is.
    firsts = (row.reading.answering_since or row.reading.answered_at for row in state.rows)
    age = state.taken_at - min(filter(None, firsts), default=state.taken_at)
    return state.seq > before.seq or age >= gap


def _visible_state(state: ClusterState) -> Hashable:
    """Return the parts of a state that an operator would notice if they changed."""
    rows = tuple(
        (row.key, row.state, row.reading.reason, row.node and (row.node.run_state, row.node.pid))
        for row in state.rows
    )
    return rows, state.leadership, state.members, state.alarms, state.provider_error
