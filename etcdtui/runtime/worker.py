"""Background work that runs on demand and never overlaps with itself."""

import threading
from collections.abc import Callable

from etcdtui.debug_log import log_error
from etcdtui.tasks import Tasks


def report_internal_error(name: str, error: Exception) -> str:
    """Log the traceback of an unexpected exception, and return a line for the operator."""
    log_error(name, error)
    return f"internal error: {type(error).__name__}: {error}"


class Worker:
    """Calls `work` whenever it is woken, until `tasks` is closed. `failed` gets a line for each exception."""

    def __init__(
        self, tasks: Tasks, name: str, work: Callable[[], object], failed: Callable[[str], object] = bool
    ) -> None:
        self._tasks = tasks
        self._name = name
        self._work = work
        self._failed = failed
        self._lock = threading.Lock()
        self._is_wanted = self._is_busy = False

    def wake(self, *, again: bool = False) -> None:
        """Start a call. If one is already running, queue another only if `again` is set."""
        if self._request(again=again):
            self._tasks.schedule(self._name, self._run)

    def run(self) -> None:
        """Make a call in this task. If one is already running, queue another instead."""
        if self._request(again=True):
            self._run()

    def _request(self, *, again: bool) -> bool:
        """Return whether the caller has to start the work."""
        with self._lock:
            was_idle = not self._is_busy
            self._is_busy = True
            self._is_wanted |= was_idle or again
        return was_idle

    def _run(self) -> None:
        while self._take_wake() and not self._tasks.closed.is_set():
            try:
                self._work()
            except Exception as error:  # noqa: BLE001  # later calls must still run
                self._failed(report_internal_error(self._name, error))

    def _take_wake(self) -> bool:
        with self._lock:
            self._is_busy = self._is_wanted
            self._is_wanted = False
            return self._is_busy
