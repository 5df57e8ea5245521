"""The latest changes that a watch has reported, in bounded memory."""

import threading
import time
from collections import deque
from collections.abc import Iterator
from typing import NamedTuple

from etcdtui.etcd.values import KeyEvent, Watch
from etcdtui.model.views.stored_values import one_line
from etcdtui.runtime.keys.browser import size_of

MAX_CHANGES = 2000
MAX_BYTES = 32 << 20
"""Maximum size of the retained keys and values."""


class KeyChange(NamedTuple):
    number: int
    """Counts the changes of a watch, from 1."""
    at: float
    """When it arrived, in Unix seconds."""
    event: KeyEvent
    summary: str
    """The new value in one line of untrusted text."""

    @property
    def size(self) -> int:
        return size_of(self.event.key) + (size_of(self.event.previous) if self.event.previous else 0)


class ChangeLog:
    """One thread records, and another one reads."""

    def __init__(self) -> None:
        self.total = 0
        """Number of changes, including the dropped ones."""
        self._changes = deque[KeyChange]()
        self._size = 0
        self._lock = threading.Lock()

    def record(self, watch: Watch) -> Iterator[None]:
        """Record a watch's changes and drop the oldest. Yields after each response."""
        for response in watch:
            for event in response.events:
                summary = "" if event.deleted else one_line(event.key.key, event.key.value)
                self._add(KeyChange(self.total + 1, time.time(), event, summary))
            yield

    def _add(self, change: KeyChange) -> None:
        with self._lock:
            self._changes.append(change)
            self.total, self._size = change.number, self._size + change.size
            while len(self._changes) > MAX_CHANGES or self._size > max(MAX_BYTES, change.size):
                self._size -= self._changes.popleft().size

    def latest(self) -> list[KeyChange]:
        with self._lock:
            return list(self._changes)
