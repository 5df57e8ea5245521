"""Reads keys as they were earlier: from a cluster's history or from a file. Maps times to revisions."""

import math
import re
import sqlite3
import threading
import time
from bisect import bisect_left
from collections.abc import Iterator
from contextlib import closing
from datetime import datetime, timedelta

from etcdtui import exit_codes
from etcdtui.config.record_names import record_name
from etcdtui.debug_log import suppress
from etcdtui.errors import DeadlineExceeded, EtcdError, ProviderError, Unreachable, UsageError, os_errors
from etcdtui.etcd.errors import is_response_too_large
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import KeyEvent, KeyValue, Watch, prefix_range
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.durations import parse_duration
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.undelete.deletions import format_time
from etcdtui.ops.shared.keys import undelete_flags
from etcdtui.ops.shared.keys.compare import KeysAtTime, OldValueSource
from etcdtui.ops.shared.keys.deleted_keys import DeletedKeysFile
from etcdtui.runtime.keys.browser import KeyReader, was_compacted
from etcdtui.runtime.monitoring.history import History, history_file
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from etcdtui.tasks import on_timeout

_HISTORY_TIMEOUT = 120.0
"""Seconds that a watch of all keys may be idle."""
_FIRST_EVENT_TIMEOUT, _NEXT_EVENT_TIMEOUT = 2.0, 10.0
"""Seconds that a watch of a prefix may be idle. etcd sends nothing if the prefix has no more changes."""
_WATCH_BATCH = 1000
"""Revisions in a watch response when etcd has more history to send (``watchBatchMaxRevs``, 3.4 to 3.7)."""
_MAX_UNFRAGMENTED_DB_BYTES = 128 << 20
"""etcd needs quadratic time to split a watch response, a second for 20,000 small events. An unsplit response
costs memory instead, so only a small database is asked for one.
"""
_MAX_CACHED_BYTES = 16 << 20
"""Deleted values beyond this size are stored in a temporary file."""
_MAX_RECORD_GAP = 60.0
"""Seconds without a record after which the revision at a time counts as unknown."""
_SEARCHED_SECONDS = 7 * 86_400
_SUGGESTED = ("1m", "5m", "15m", "1h", "6h", "1d")
LAST = "last"
"""Selects the value of each key just before its deletion."""
BEFORE = "the moment before their deletion"
"""`LAST` in messages."""
MOMENT = "revision, time such as 14:05 or '2026-12-24 14:05', how long ago, such as 10m, or 'last'"
"""The accepted forms of a point in time."""


class NothingAnswers(Unreachable):
    """No endpoint answers, so it is not known which keys are missing."""

    exit_code = exit_codes.NO_QUORUM


def _revision_of(state: ClusterState | None) -> int:
    """Return the highest revision that a member reported; 0 if none did."""
    return max((status.revision for status in state.answers), default=0) if state else 0


class ClusterMoment:
    """All keys of a cluster at a revision.

    Args:
        revision: members that have not reached it are not asked. 0 for the current one; once that is
            compacted, the keys are read at the latest revision.
    """

    is_whole = True

    def __init__(self, session: Session, revision: int = 0) -> None:
        self._session = session
        self._reader = KeyReader(session)
        self._leases: dict[int, bool] = {}
        self._reader.revision = revision or _revision_of(session.state())
        if not self._reader.revision:
            # This user may read keys, but not the status.
            self._reader.read(b"\0", count_only=True)
        self.revision = self._reader.revision
        self._is_pinned = bool(revision)

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        start, end = prefix_range(prefix)
        try:
            for page in self._reader.pages(prefix):
                yield from page.keys
                start = page.keys[-1].key + b"\0"
        except EtcdError as error:
            self._follow_compaction(error)
            yield from self._reader.renew().scan(start, end)

    def search(self, prefix: bytes, text: bytes) -> Iterator[bytes]:
        last = b""
        try:
            for progress in self._reader.search(prefix, text):
                for entry in progress.entries:
                    yield (last := entry.key)
        except EtcdError as error:
            self._follow_compaction(error)
            yield from (kv.key for kv in self.keys(prefix) if kv.key > last and text in kv.key)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        while True:
            try:
                return next(iter(self._reader.read(key, revision=revision).keys), None)
            except EtcdError as error:
                if revision and was_compacted(error):
                    return None
                self._follow_compaction(error)

    def _follow_compaction(self, error: EtcdError) -> None:
        """Switch to the latest revision after a compaction. Raises the error if that does not apply."""
        if self._is_pinned or not was_compacted(error):
            raise error
        self._reader = self._reader.renew()

    def is_lease_alive(self, lease: int) -> bool:
        if lease not in self._leases:
            self._leases[lease] = self._session.reader(self._endpoint()).lease_ttl(lease, 10) > 0
        return self._leases[lease]

    def first_revision(self, key: bytes) -> int:
        """Return the oldest revision that has not been compacted.

        Args:
            key: any key that the user may read.
        """
        first = 1
        last = self.revision
        while first < last:
            middle = (first + last) // 2
            try:
                self._reader.read(key or b"\0", revision=middle, count_only=True)
                last = middle
            except EtcdError as error:
                if not was_compacted(error):
                    raise
                first = middle + 1
        return first

    def count(self, prefix: bytes, revision: int = 0) -> int:
        return self._reader.read(*prefix_range(prefix), revision=revision, count_only=True).count

    @property
    def is_small(self) -> bool:
        """Return whether the database is known to be small enough for a watch without fragments."""
        sizes = [status.db_size_in_use or status.db_size for status in self._session.state().answers]
        return bool(sizes) and max(sizes) <= _MAX_UNFRAGMENTED_DB_BYTES

    def watch(self, prefix: bytes, revision: int, *, fragment: bool) -> Watch:
        """Watch a prefix from a revision on, with the previous values. The caller closes the watch."""
        return self._session.reader(self._endpoint()).watch(
            *prefix_range(prefix), _HISTORY_TIMEOUT, revision=revision, previous=True, fragment=fragment
        )

    def _endpoint(self) -> str:
        for row in self._session.state().rows:
            if row.reading.answered or row.state is State.NOT_PERMITTED:
                return row.endpoint
        raise NothingAnswers("no endpoint answers", "check the cluster", command=Command("status"))


class ClusterHistory:
    """The keys that were deleted since the last compaction, each with its last value.

    Only the history of `prefix` is read, and that of other prefixes once a key below them is asked for.
    Raises the EtcdError family.

    Args:
        is_optional: the history only dates deletions, so a prefix without a response counts as unchanged.
    """

    is_whole = False

    def __init__(self, session: Session, prefix: bytes, *, is_optional: bool = False) -> None:
        self._cluster = ClusterMoment(session)
        self._prefix = prefix
        self._is_optional = is_optional
        self._lock = threading.Lock()
        self._loaded: tuple[bytes, ...] = ()
        self._deleted: dict[bytes, int] = {}
        """The revision of each key's last deletion."""
        self._recreated = set[bytes]()
        self._cached: dict[bytes, KeyValue] = {}
        self._cached_bytes = 0
        # A temporary database for the values that are not cached. It moves to disk when it grows.
        self._values = sqlite3.connect("", check_same_thread=False, isolation_level=None)
        self._values.execute("CREATE TABLE last (key BLOB PRIMARY KEY, a BLOB, b INT, c INT, d INT, e INT)")
        # One transaction that is never committed is faster than one for each key.
        self._values.execute("BEGIN")
        self.first = self._cluster.first_revision(prefix)

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        self._load(prefix)
        with self._lock:
            names = sorted(key for key in self._deleted if key.startswith(prefix))
        yield from filter(None, map(self.get, names))

    def deleted_at(self, key: bytes) -> int:
        if not key.startswith(self._loaded):
            self._load(self._prefix if key.startswith(self._prefix) else key[: key.rfind(b"/") + 1])
        return self._deleted.get(key, 0)

    def was_recreated(self, key: bytes) -> bool:
        return key in self._recreated

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        if revision:
            return self._cluster.get(key, revision) if revision <= self._cluster.revision else None
        if not (deleted_at := self.deleted_at(key)):
            return None
        with self._lock:
            if cached := self._cached.get(key):
                return cached
            row = self._values.execute("SELECT * FROM last WHERE key = ?", (key,)).fetchone()
        kv = KeyValue(*row) if row else self._cluster.get(key, deleted_at - 1)
        if kv is None:
            # A compaction overtook the watch, so etcd sent the deletion without the previous value.
            self.first = max(self.first, deleted_at)
        return kv

    def _load(self, prefix: bytes) -> None:
        with self._lock:
            if prefix.startswith(self._loaded):
                return
            try:
                self._read_history(prefix)
            except EtcdError as error:
                if was_compacted(error):
                    # A compaction has just run, so the next one is minutes away.
                    self.first = self._cluster.first_revision(self._prefix)
                    self._read_history(prefix)
                elif self._is_optional:
                    # The review shows the revisions as unknown.
                    self.first = 0
                    self._loaded = (b"",)
                    self._deleted.clear()
                else:
                    raise

    def _read_history(self, prefix: bytes) -> None:
        if self.first < self._cluster.revision and not self._replay_prefix(prefix):
            # An idle watch proves nothing. A watch of all keys always ends with the current revision.
            if not prefix or not self._replay(b"", _HISTORY_TIMEOUT, fragment=True):
                raise DeadlineExceeded(
                    f"etcd sent no history for {_HISTORY_TIMEOUT:g} s",
                    f"use {undelete_flags.FROM_SNAPSHOT}",
                )
            prefix = b""
        self._loaded += (prefix,)

    def _replay_prefix(self, prefix: bytes) -> bool:
        cluster = self._cluster
        # If the number of keys has changed, etcd will send events, however long it takes to find them.
        has_changed = not prefix or cluster.count(prefix, self.first) != cluster.count(prefix)
        timeout = _HISTORY_TIMEOUT if has_changed else _FIRST_EVENT_TIMEOUT
        # On a slow link, an unsplit response could be mistaken for no response.
        if prefix and cluster.is_small and (has_changed or not self._is_optional):
            try:
                return self._replay(prefix, timeout, fragment=False)
            except EtcdError as error:
                if not is_response_too_large(error):
                    raise
                timeout = _HISTORY_TIMEOUT
        return self._replay(prefix, timeout, fragment=True)

    def _replay(self, prefix: bytes, first_timeout: float, *, fragment: bool) -> bool:
        """Read the changes below a prefix. Return False if the watch went idle before it had caught up."""
        revisions = set[int]()
        has_events = False
        with closing(self._cluster.watch(prefix, self.first + 1, fragment=fragment)) as watch:
            responses = iter(watch)
            while True:
                timeout = _NEXT_EVENT_TIMEOUT if has_events else first_timeout
                with on_timeout(timeout if prefix else _HISTORY_TIMEOUT, watch.close):
                    response = next(responses, None)
                if response is None:
                    return self._is_optional and not has_events
                for event in response.events:
                    self._record(event)
                    revisions.add(event.key.mod_revision)
                if response.events and not response.more:
                    is_last_batch = bool(prefix) and len(revisions) < _WATCH_BATCH
                    if (response.revision if is_last_batch else max(revisions)) >= self._cluster.revision:
                        return True
                    revisions.clear()
                has_events = has_events or bool(response.events)

    def _record(self, event: KeyEvent) -> None:
        key = event.key.key
        if event.deleted:
            self._deleted[key] = event.key.mod_revision
            self._recreated.discard(key)
            if (previous := event.previous) is None:
                return
            self._cached_bytes += len(previous.value)
            if self._cached_bytes <= _MAX_CACHED_BYTES:
                self._cached[key] = previous
            else:
                self._cached.pop(key, None)
                self._values.execute("REPLACE INTO last VALUES (?, ?, ?, ?, ?, ?)", previous)
        elif key in self._deleted:
            self._recreated.add(key)


class SnapshotHistory:
    """The keys of a snapshot, including those that were deleted before it was saved.

    Args:
        now: the cluster. If it has a key that was recreated before the snapshot, the old value is offered.
    """

    is_whole = True
    first = 0

    def __init__(self, file: SnapshotFile, now: KeysAtTime | None) -> None:
        file.with_deleted = True
        self._file = file
        self._now = now
        self._last_deletion = 1

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        return map(self._deleted_version, self._file.keys(prefix))

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        kv = self._file.get(key, revision)
        return kv if revision or kv is None else self._deleted_version(kv)

    def _deleted_version(self, kv: KeyValue) -> KeyValue:
        earlier = self._file.get(kv.key, kv.create_revision - 1) if kv.create_revision > 1 else None
        current = self._now.get(kv.key) if earlier and self._now else None
        return earlier if earlier and current and current.create_revision == kv.create_revision else kv

    def deleted_at(self, key: bytes) -> int:
        if (kv := self.get(key)) is None:
            return 0

        def is_gone(revision: int) -> bool:
            page = self._file.page(key, b"", 1, revision)
            return not page.keys or page.keys[0].create_revision != kv.create_revision

        # Neighboring keys were often deleted in the same revision.
        guess = self._last_deletion
        if guess <= kv.mod_revision or not is_gone(guess) or is_gone(guess - 1):
            guess = bisect_left(range(self._file.revision + 1), x=True, lo=kv.mod_revision, key=is_gone)
        if guess > self._file.revision:
            return 0
        self._last_deletion = guess
        return guess


class SavedDeletion:
    """The deletion log for a file that ``etcdtui del`` saved."""

    first = 0

    def __init__(self, file: DeletedKeysFile) -> None:
        self._revision = file.origin.revision + 1
        self.get = file.get

    def deleted_at(self, key: bytes) -> int:
        return self._revision if self.get(key) else 0


class RevisionClock:
    """Finds the time of a revision in the history that consoles and ``etcdtui record`` keep."""

    def __init__(self, profile: str) -> None:
        self._file = history_file(profile)
        self._spans: list[tuple[int, float, float | None]] = []
        """The revisions of two consecutive records, and the time of the revisions between them."""

    def __call__(self, revision: int) -> float | None:
        """Return when a revision was first recorded, in Unix seconds; None if nothing was recording then."""
        for before, after, at in self._spans:
            if before < revision <= after:
                return at
        span: tuple[int, float, float | None] = (0, math.inf, None)
        if self._file.exists():
            with suppress(OSError, ProviderError), closing(History(self._file, lambda _why: None)) as history:
                span = self._find_span(history, revision)
        self._spans.append(span)
        return span[2]

    def _find_span(self, history: History, revision: int) -> tuple[int, float, float | None]:
        end = int(time.time()) + 2
        seconds = range(end - _SEARCHED_SECONDS, end)
        at = seconds.start + bisect_left(seconds, revision, key=lambda at: _revision_of(history.moment(at)))
        before = history.moment(at - 1)
        after = history.moment(at)
        if after is None or _revision_of(after) < revision:
            return revision - 1, math.inf, None
        is_known = before and _revision_of(before) and after.wall_time - before.wall_time <= _MAX_RECORD_GAP
        return _revision_of(before), _revision_of(after), after.wall_time if is_known else None


def history_name(session: Session) -> str:
    """Return the name under which the history of a session's cluster is recorded."""
    return record_name(session.profile, session.state())


def open_source(session: Session, word: str, prefix: bytes) -> OldValueSource:
    """Return the keys of a cluster at the point in time that the operator typed. Raises UsageError."""
    if word not in ("", LAST):
        return dated_by_cluster(OldValueSource(*open_revision(session, word)), session, prefix)
    history = ClusterHistory(session, prefix)
    earlier = f"use {undelete_flags.FROM_SNAPSHOT} for earlier deletions"
    hint = f"history begins at revision {history.first}; {earlier}"
    return OldValueSource(history, BEFORE, history, RevisionClock(history_name(session)), hint)


def saved_deletion(file: DeletedKeysFile) -> OldValueSource:
    """Return the keys that a deletion has saved."""
    origin = file.origin
    name = f"{file.path.name} (revision {origin.revision} of cluster {origin.cluster_id})"
    return OldValueSource(file, name, SavedDeletion(file), lambda _revision: origin.time)


def dated_by_cluster(source: OldValueSource, session: Session, prefix: bytes) -> OldValueSource:
    """Return a source that takes the revisions and times of deletions from the cluster's history."""
    history = ClusterHistory(session, prefix, is_optional=True)
    return source._replace(log=history, time_of=RevisionClock(history_name(session)))


def open_revision(session: Session, word: str) -> tuple[ClusterMoment, str]:
    """Return the keys of a cluster at a revision or time, and its name. Raises UsageError."""
    # A user who may not read the status does not know the current revision.
    revision, when = find_revision(history_name(session), word, _revision_of(session.state()))
    return ClusterMoment(session, revision), f"revision {revision}{when}"


def revision_at(
    profile: str,
    at: float,
    hint: str = "",
) -> tuple[int, float]:
    """Return the revision that a cluster had at a time, and the time of that record.

    Raises UsageError with the hint if nothing was recorded then.
    """
    if not hint:
        hint = (
            f"name a revision, or a snapshot with {undelete_flags.FROM}; `etcdtui record` keeps the history"
        )

    file = history_file(profile)
    state = None
    if at > time.time():
        raise UsageError(f"{format_time(at)} is in the future")
    if file.exists():
        with (
            os_errors(UsageError, "cannot read the history", hint),
            closing(History(file, lambda _why: None)) as history,
        ):
            state = history.moment(at)
    if state is None or not _revision_of(state) or at - state.wall_time > _MAX_RECORD_GAP:
        raise UsageError(f"no record of the revision at {format_time(at)}", hint)
    return _revision_of(state), state.wall_time


def find_revision(profile: str, word: str, now: int = 0) -> tuple[int, str]:
    """Return the revision for a number or a time, and that time as text. Raises UsageError.

    Args:
        now: the current revision; 0 if it is unknown.
    """
    if not word.isdecimal():
        revision, at = revision_at(profile, parse_time(word, time.time()))
        return revision, f", {format_time(at)}"
    if not 0 < int(word) <= (now or int(word)):
        raise UsageError(f"revision {word} does not exist", f"the current one is {now}" if now else MOMENT)
    return int(word), ""


def suggestions(profile: str, first: int) -> Iterator[tuple[str, int]]:
    """Yield how long ago a recorded revision was, such as ``5m``, and that revision.

    Args:
        first: the oldest revision that has not been compacted.
    """
    before = 0
    for word in _SUGGESTED:
        try:
            revision, _ = revision_at(profile, parse_time(word, time.time()))
        except UsageError:
            return
        if revision < first:
            return
        if revision != before:
            yield word, revision
        before = revision


def parse_time(word: str, now: float) -> float:
    """Return a time in Unix seconds: a span before now, a time of the last 24 hours, or a date with a time.

    Raises UsageError.
    """
    if word[-1:].isalpha() and (ago := parse_duration(word)) is not None:
        return now - ago
    here = datetime.fromtimestamp(now).astimezone()
    try:
        if re.fullmatch(r"\d{1,2}:\d{2}(:\d{2})?", word):
            clock = datetime.strptime(word, "%H:%M:%S" if word.count(":") == 2 else "%H:%M").time()
            today = datetime.combine(here.date(), clock).astimezone()
            return (today if today <= here else today - timedelta(days=1)).timestamp()
        return datetime.fromisoformat(word).timestamp()
    except ValueError, OverflowError:
        raise UsageError(
            f"{sanitize(word, 40)!r} is not a revision or a time", f"expected a {MOMENT}"
        ) from None
