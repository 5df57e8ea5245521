"""Passes items from a reader thread to the console in batches, at a limited rate."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any

from etcdtui.errors import EtcdtuiError
from etcdtui.ui.screens.text import Sheet
from etcdtui.ui.threads import post, run
from etcdtui.ui.widgets.waits import Wait, waiting


class Feed[T]:
    """Consumes an iterator in a thread until it is exhausted or the feed is stopped.

    Args:
        read: returns the iterator. It is called in the thread and receives this feed, to use `on_stop`.
        arrived: called in the UI thread with the items received since the last call.
        ended: called in the UI thread with the error that stopped the iterator, or None.
        interval: the minimum number of seconds between two calls of `arrived`.
        name: the name of the task.
        subject: the text to show if the read takes long. Empty for a read that has no end.
    """

    def __init__(
        self,
        screen: Sheet[Any],
        read: Callable[[Feed[T]], Iterator[T]],
        arrived: Callable[[list[T]], object],
        ended: Callable[[EtcdtuiError | None], object],
        *,
        interval: float = 0.1,
        name: str = "feed",
        subject: str = "",
    ) -> None:
        self._app = screen.app
        self._interval = interval
        self._read = read
        self._arrived = screen.while_open(arrived)
        self._ended = screen.while_open(ended)
        self._lock = threading.Lock()
        self._stopped = False
        self._closers: list[Callable[[], None]] = []
        self._items: list[T] = []
        self._delivered = 0.0
        self.running = True
        self._waiting = ExitStack()
        if subject:
            self._waiting.enter_context(waiting(screen, Wait(subject)))
        run(self._app, screen.console.session.tasks, self._work, lambda _: self._end(None), self._end, name)

    def stop(self) -> None:
        """Stop reading. `arrived` and `ended` are no longer called."""
        with self._lock:
            self._stopped = True
            self.running = False
            closers = self._closers
            self._closers = []
        self._waiting.close()
        for close in closers:
            close()

    def on_stop(self, close: Callable[[], None]) -> None:
        """Call `close` when the feed is stopped, or immediately if it has already stopped."""
        with self._lock:
            if not self._stopped:
                self._closers.append(close)
                return
        close()

    def _work(self) -> None:
        for item in self._read(self):
            with self._lock:
                if self._stopped:
                    return
                self._items.append(item)
                first = len(self._items) == 1
            if first:
                post(self._app, self._schedule)

    def _schedule(self) -> None:
        """Deliver now, or once the minimum interval since the last delivery has passed."""
        left = self._delivered + self._interval - time.monotonic()
        if left > 0:
            self._app.set_timer(left, self._deliver)
        else:
            self._deliver()

    def _deliver(self) -> None:
        with self._lock:
            items = self._items
            self._items = []
        if items and not self._stopped:
            self._delivered = time.monotonic()
            self._arrived(items)

    def _end(self, error: EtcdtuiError | None) -> None:
        self._waiting.close()
        self._deliver()
        if not self._stopped:
            self.running = False
            self._ended(error)
