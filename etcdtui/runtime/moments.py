"""An open cluster's keys at one revision, and the revision that it had at a time."""

from __future__ import annotations

import re
import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from etcdtui import exit_codes
from etcdtui.errors import DeadlineExceeded, EtcdError, Refused, Unreachable, UsageError
from etcdtui.etcd.values import KeyValue, Watch, prefix_range
from etcdtui.model.cluster import State
from etcdtui.model.text import sanitize
from etcdtui.runtime.history import History, history_file
from etcdtui.runtime.keys import KeyReader, reports, was_compacted

if TYPE_CHECKING:
    from etcdtui.runtime.session import Session

_HISTORY_TIMEOUT = 120.0
"""Seconds that reading it may take."""
_GAP = 60.0
"""Seconds without a record after which the revision of a time is only a guess."""
_AGO = re.compile(r"(\d+)(s|m|h|d)")
_UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}
_SUGGESTED = ("1m", "5m", "15m", "1h", "6h", "1d")
LAST = "last"
"""The moment just before each deletion."""
BEFORE = "the moment before their deletion"
"""That moment in words."""
MOMENT = "revision, time such as 14:05 or '2026-12-24 14:05', how long ago, such as 10m, or 'last'"
"""What can be typed for a moment."""


class NothingAnswers(Unreachable):
    """No endpoint of the cluster answers, so nobody knows what is missing."""

    exit_code = exit_codes.NO_QUORUM


class ClusterMoment:
    """All keys of a cluster as they were at a revision.

    Args:
        revision: 0 for that of now. Members that are behind it are not asked.
    """

    is_whole = True

    def __init__(self, session: Session, revision: int = 0) -> None:
        self._session, self._reader = session, KeyReader(session)
        now = max((status.revision for status in session.snapshot().answers), default=0)
        self._reader.revision = revision or now
        if not self._reader.revision:
            # This user may read keys, but no status.
            self._reader.read(b"\0", count_only=True)
        self.revision = self._reader.revision

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        for page in self._reader.pages(prefix):
            yield from page.keys

    def first_revision(self) -> int:
        """Return the first revision that can still be read."""
        first, last = 1, self.revision
        while first < last:
            middle = (first + last) // 2
            try:
                self._reader.read(b"\0", revision=middle, count_only=True)
                last = middle
            except EtcdError as error:
                if not was_compacted(error):
                    raise
                first = middle + 1
        return first

    def watch(self, revision: int) -> Watch:
        """Watch all keys from a revision on, with their values before each change; close it."""
        rows = self._session.snapshot().rows
        url = next(r.endpoint for r in rows if r.reading.answered or r.state is State.NOT_PERMITTED)
        return self._session.reader(url).watch(
            *prefix_range(b""), _HISTORY_TIMEOUT, revision=revision, previous=True
        )

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        try:
            return self._reader.get(key, revision or self.revision)
        except EtcdError as error:
            if revision and was_compacted(error):
                return None
            raise


class LastValues:
    """The keys that were deleted since the last compaction, each as it was before.

    Raises the EtcdError family.
    """

    is_whole = False

    def __init__(self, session: Session) -> None:
        self._cluster = ClusterMoment(session)
        self._deleted: dict[bytes, int] = {}
        """The revision that deleted each."""
        # On the disk if they are many; the file has no name and ends with this process.
        self._values = sqlite3.connect("", check_same_thread=False, isolation_level=None)
        self._values.execute("CREATE TABLE last (key BLOB PRIMARY KEY, a BLOB, b INT, c INT, d INT, e INT)")
        self.first = self._cluster.first_revision()
        """The one at which the history begins."""
        try:
            self._follow()
        except Refused as error:
            if not was_compacted(error):
                raise
            # In this very moment; the next time is minutes away.
            self.first = self._cluster.first_revision()
            self._follow()

    def _follow(self) -> None:
        """Read all changes until now."""
        if self.first >= self._cluster.revision:
            return
        # Of all keys: the last change says that there are no more.
        with closing(reports(self._cluster.watch(self.first + 1), _HISTORY_TIMEOUT)) as found:
            for report in found:
                for event in report.events:
                    if event.deleted:
                        self._deleted[event.key.key] = event.key.mod_revision
                        if event.previous is not None:
                            self._values.execute(
                                "REPLACE INTO last VALUES (?, ?, ?, ?, ?, ?)", event.previous
                            )
                    else:
                        self._deleted.pop(event.key.key, None)
                reached = report.events and report.events[-1].key.mod_revision >= self._cluster.revision
                if reached and not report.more:
                    return
        raise DeadlineExceeded(f"the changes of the cluster could not be read within {_HISTORY_TIMEOUT:g} s")

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        names = sorted(key for key in self._deleted if key.startswith(prefix))
        yield from (kv for kv in map(self.get, names) if kv is not None)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        """Return a key as it was before its deletion, or at a revision; None if that is not known."""
        if not revision and key in self._deleted:
            row = self._values.execute("SELECT * FROM last WHERE key = ?", (key,)).fetchone()
            if row is not None:
                return KeyValue(*row)
        at = revision or self._deleted.get(key, 0) - 1
        return self._cluster.get(key, at) if at > 0 else None


def revision_at(
    profile: str,
    at: float,
    hint: str = "name a revision, or a snapshot with --from; `etcdtui record` keeps the history",
) -> tuple[int, float]:
    """Return the revision that a cluster had at a time, and when exactly that was read.

    Args:
        hint: what to do if nothing was recorded then.

    Raises UsageError: nothing was recorded then.
    """
    file = history_file(profile)
    if at > time.time():
        raise UsageError(f"{_clock(at)} is yet to come")
    found = None
    if file.exists():
        history = History(file, lambda _why: None)
        try:
            found = history.moment(at)
        finally:
            history.close()
    revision = max((status.revision for status in found.answers), default=0) if found is not None else 0
    if found is None or not revision or at - found.wall_time > _GAP:
        raise UsageError(f"no record of the revision at {_clock(at)}", hint)
    return revision, found.wall_time


def _clock(at: float) -> str:
    return datetime.fromtimestamp(at).astimezone().strftime("%Y-%m-%d %H:%M:%S")


def open_moment(session: Session, word: str) -> tuple[ClusterMoment | LastValues, str]:
    """Return the moment of a cluster that somebody means, and its name. Raises UsageError."""
    if word in ("", LAST):
        return LastValues(session), BEFORE
    # Who may not read a status does not know the current revision.
    now = max((status.revision for status in session.snapshot().answers), default=0)
    revision, when = find_revision(session.profile, word, now)
    return ClusterMoment(session, revision), f"revision {revision}{when}"


def find_revision(profile: str, word: str, now: int = 0) -> tuple[int, str]:
    """Return the revision that somebody means, and its time in words if they named one. Raises UsageError.

    Args:
        now: the latest one; 0 if it is unknown.
    """
    if not word.isdecimal():
        revision, at = revision_at(profile, parse_time(word, time.time()))
        return revision, f", {_clock(at)}"
    if not 0 < int(word) <= (now or int(word)):
        raise UsageError(f"revision {word} does not exist", f"the current one is {now}" if now else MOMENT)
    return int(word), ""


def suggestions(profile: str, first: int) -> Iterator[tuple[str, int]]:
    """Yield how long ago a recorded revision was, such as ``5m``, and that revision.

    Args:
        first: the earliest that can still be read.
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
    if ago := _AGO.fullmatch(word):
        return now - int(ago[1]) * _UNITS[ago[2]]
    here = datetime.fromtimestamp(now).astimezone()
    try:
        if re.fullmatch(r"\d{1,2}:\d{2}(:\d{2})?", word):
            clock = datetime.strptime(word, "%H:%M:%S" if word.count(":") == 2 else "%H:%M").time()
            found = datetime.combine(here.date(), clock).astimezone()
            return (found if found <= here else found - timedelta(days=1)).timestamp()
        return datetime.fromisoformat(word).timestamp()
    except (ValueError, OverflowError):
        raise UsageError(f"{sanitize(word, 40)!r} is no moment", f"expected a {MOMENT}") from None
