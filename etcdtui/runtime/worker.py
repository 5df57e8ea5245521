"""Background workers that poll on demand."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable

from etcdtui.shared_threads import SHARED


class Worker:
    """Runs one kind of poll in a shared thread whenever it is woken. Its polls never overlap.

    Args:
        work: the blocking poll. It must convert expected errors to data.
        failed: called with the message of any unexpected exception.
        done: called after every poll, in the polling thread.
        ended: called once after the worker is closed and its last poll has finished.
    """

    def __init__(
        self,
        work: Callable[[], object],
        failed: Callable[[str], None],
        done: Callable[[Worker], None] = lambda _: None,
        ended: Callable[[], None] = lambda: None,
    ) -> None:
        self.began = float("-inf")
        """Monotonic start time of the last completed poll."""
        self.running_since: float | None = None
        """Monotonic start time of the running poll, or None."""
        self._work = work
        self._failed = failed
        self._done = done
        self._ended = ended
        self._lock = threading.Lock()
        self._wanted = False
        self._has_thread = False
        """Whether a shared thread is running this worker or is scheduled to."""
        self._closed = False

    @property
    def busy(self) -> bool:
        """Whether a poll is running or pending."""
        return self._wanted or self.running_since is not None

    def wake(self, *, again: bool = False) -> None:
        """Start a poll. If one is already running, queue another only if `again` is set."""
        with self._lock:
            if not again and self.running_since is not None:
                return
            self._wanted = True
            starts, self._has_thread = not self._has_thread, True
        if starts:
            SHARED.run(self._read)

    def close(self) -> None:
        """Stop after the current poll. Does not block."""
        with self._lock:
            self._closed = True
            starts, self._has_thread = not self._has_thread, True
        if starts:
            SHARED.run(self._read)

    def _read(self) -> None:
        while self._begin():
            began = self.running_since or 0.0
            try:
                self._work()
            except Exception as error:  # noqa: BLE001 - the thread must survive and report any error
                self._failed(f"internal error: {type(error).__name__}: {error}")
            self.began, self.running_since = began, None
            self._done(self)

    def _begin(self) -> bool:
        """Start the pending poll. If there is none, release the thread and return False."""
        with self._lock:
            begins = self._wanted and not self._closed
            if begins:
                self.running_since = time.monotonic()
            self._wanted = False
            # A closed worker keeps `_has_thread` set, so that `ended` is called only once.
            self._has_thread, ends = begins or self._closed, self._closed
        if ends:
            self._ended()
        return begins
