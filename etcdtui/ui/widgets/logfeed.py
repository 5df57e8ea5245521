"""A bounded, non-blocking buffer of log lines between the reader thread and the screen."""

import re
import threading
from collections import Counter, deque
from collections.abc import Iterable, Mapping
from typing import Protocol, runtime_checkable

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.starts import parse_time
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import sanitize
from etcdtui.providers.parts.reading import Logs
from etcdtui.tasks import Tasks

MAX_LOG_LINES = 20_000
"""Older lines are dropped."""
TAIL_LINES = 500
"""The number of existing lines shown when the log is opened."""
GAP = "-- lines missing: the log grew faster than it was read --"
MAX_HISTORY_LINES = MAX_LOG_LINES // 2
"""The number of lines loaded from a given time. Half the buffer, so new lines do not evict them at once."""
_MEMBER_ID = re.compile(r"\b[\da-f]{10,16}\b")
_MAX_NAME_WIDTH = 16


@runtime_checkable
class HasPrevious(Protocol):
    """A log source that also has the log of the previous run, as a container does."""

    def log_previous(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last lines of the previous run; empty if there was none."""


class LogFeed:
    """Reads a node's log until the feed or its `Tasks` is closed.

    Args:
        moment: the log timestamp to start at, ``YYYY-MM-DD HH:MM:SS``; empty to start at the end.
        previous: whether to read the log of the previous run, if the source has it.
    """

    def __init__(
        self, tasks: Tasks, source: Logs, node: str, moment: str = "", *, previous: bool = False
    ) -> None:
        self._tasks = tasks
        self._source = source
        self._node = node
        self.moment = moment
        self.has_previous = isinstance(source, HasPrevious)
        self.previous = previous and self.has_previous
        self._lines: deque[str] = deque(maxlen=MAX_LOG_LINES)
        self._lock = threading.Lock()
        self._closed = False
        self.error = ""
        """The reason why the feed stopped; empty while it is running."""
        self.is_loading = True
        """Whether the existing lines have not arrived yet."""
        tasks.spawn("log", self._read)

    def restart(self, moment: str) -> LogFeed:
        """Close this feed and return a new feed of the same log that starts at the given time."""
        self.close()
        return LogFeed(self._tasks, self._source, self._node, moment)

    def other_run(self) -> LogFeed:
        """Close this feed and return a feed of the other run: previous or current."""
        self.close()
        return LogFeed(self._tasks, self._source, self._node, previous=not self.previous)

    def take(self) -> list[str]:
        """Return the lines received since the last call."""
        with self._lock:
            lines = self._lines
            self._lines = deque(maxlen=MAX_LOG_LINES)
        return list(lines)

    def close(self) -> None:
        """Stop reading; does not block."""
        self._closed = True

    def _is_closed(self) -> bool:
        return self._closed or self._tasks.closed.is_set()

    def _add(self, lines: Iterable[str]) -> None:
        """etcd logs its flags and variables at each start."""
        public = [without_secrets(line) for line in lines]
        with self._lock:
            self._lines.extend(public)

    def _read(self) -> None:
        try:
            if self.previous and isinstance(self._source, HasPrevious):
                self._read_previous(self._source)
                return
            before = self._existing_lines()
            self._add(before)
            self.is_loading = False
            self._follow(before)
            self.error = "end of log"
        except EtcdtuiError as error:
            self.error = error.message
        finally:
            self.is_loading = False

    def _read_previous(self, source: HasPrevious) -> None:
        lines = source.log_previous(self._node, MAX_HISTORY_LINES)
        self._add(lines)
        self.error = "end of previous run" if lines else "no previous run"

    def _existing_lines(self) -> list[str]:
        if not self.moment:
            return list(self._source.log_tail(self._node, TAIL_LINES))
        lines = list(self._source.log_from(self._node, self.moment, MAX_HISTORY_LINES))
        if len(lines) == MAX_HISTORY_LINES:
            lines.append(f"-- first {MAX_HISTORY_LINES} lines since {self.moment}; later ones are omitted --")
        return lines

    def _follow(self, before: list[str]) -> None:
        """Follow the log without repeating or losing lines."""
        shown = Counter(before[-TAIL_LINES:])
        reached = not self.moment
        stream = self._source.log_follow(self._node, self._is_closed, TAIL_LINES)
        for number, line in enumerate(stream):
            reached = reached or number >= TAIL_LINES or stamp_of(line) >= self.moment
            skip = number < TAIL_LINES and (shown[line] > 0 or not reached)
            gap = [GAP] if number == 0 and before and not skip else []
            if skip:
                shown[line] -= 1
                continue
            self._add([*gap, line])
            if self._is_closed():
                return


class NodeLine(str):
    """A line of a merged log."""

    __slots__ = ("at", "node")
    node: str
    """Padded to the width of the longest name."""
    at: float
    """Unix time. A line without a timestamp has the time of the previous line."""


class MergedFeed:
    """Reads the logs of several nodes. It has the interface of `LogFeed`, and yields `NodeLine`s.

    Args:
        names: the names that replace hexadecimal member IDs, by ID.
    """

    has_previous = previous = False

    def __init__(self, feeds: Mapping[str, LogFeed], names: Mapping[str, str], moment: str = "") -> None:
        self._feeds = feeds
        self._names = names
        self.moment = moment
        self._times = dict.fromkeys(feeds, 0.0)

    @property
    def error(self) -> str:
        return "; ".join(f"{node}: {feed.error}" for node, feed in self._feeds.items() if feed.error)

    @property
    def is_loading(self) -> bool:
        return any(feed.is_loading for feed in self._feeds.values())

    def restart(self, moment: str) -> MergedFeed:
        return MergedFeed(
            {node: feed.restart(moment) for node, feed in self._feeds.items()}, self._names, moment
        )

    def take(self) -> list[str]:
        width = min(_MAX_NAME_WIDTH, max(map(len, self._feeds)))
        lines = list[str]()
        for node, feed in self._feeds.items():
            for raw in feed.take():
                line = NodeLine(_MEMBER_ID.sub(lambda match: self._names.get(match[0], match[0]), raw))
                self._times[node] = parse_time(raw) or self._times[node]
                # Names of hosts and pods usually differ at their end.
                line.node, line.at = sanitize(node)[-width:].ljust(width), self._times[node]
                lines.append(line)
        return lines

    def close(self) -> None:
        for feed in self._feeds.values():
            feed.close()
