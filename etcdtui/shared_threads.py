"""A thread pool shared by all open clusters, so that a hundred clusters need few more threads than one.

A blocked task, such as a poll of an unresponsive member, does not delay other tasks. Its thread no longer
counts against the limit, and another thread is started. With a thread for each endpoint and list, 40 clusters
of three members needed 368 threads. The threads are daemons, because Textual's thread workers delay quitting.

Reads are blocking calls. gRPC's futures are not cheaper, because it starts and stops a polling thread for
each channel and call. Polling five members on loopback with two cores took 2.02 ms with futures, 1.84 ms in
sequence, and 1.72 ms in five threads; after a pause of 50 ms, 3.41, 3.06 and 2.87 ms (medians of 200 polls).
"""

import heapq
import itertools
import threading
import time
from collections import deque
from collections.abc import Callable

MAX_ACTIVE_THREADS = 4
"""Maximum number of active threads. More threads would only compete for the CPU."""
BLOCKED_THRESHOLD = 0.1
"""Time in seconds after which a running task is assumed to be blocked."""
THREAD_IDLE_TIMEOUT = 10.0
"""Time in seconds after which an idle thread exits."""
POOL_IDLE_TIMEOUT = 0.2
"""Time in seconds without queued work or timers, after which the scheduler and all idle threads exit."""
Work = Callable[[], object]


class SharedThreads:
    """Runs functions as soon as possible or at a scheduled time."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._work = threading.Condition(self._lock)
        self._time = threading.Condition(self._lock)
        self._ready: deque[Work] = deque()
        self._later: list[tuple[float, int, Work]] = []
        self._numbers = itertools.count()
        self._began: dict[int, float] = {}
        """The time at which each busy thread started its current task, by thread number."""
        self._idle = 0
        self._clock_runs = False

    def run(self, work: Work) -> None:
        """Queue a function to run as soon as possible. Does not block."""
        with self._lock:
            self._ready.append(work)
            if not self._clock_runs:
                self._wake_scheduler()
            self._assign()

    def run_at(self, when: float, work: Work) -> Callable[[], None]:
        """Schedule a function to run at a monotonic time, and return a function that cancels it."""
        with self._lock:
            entry = (when, next(self._numbers), work)
            heapq.heappush(self._later, entry)
            if self._later[0] is entry:
                self._wake_scheduler()
        return lambda: self._cancel(entry)

    def _cancel(self, entry: tuple[float, int, Work]) -> None:
        with self._lock:
            if entry in self._later:
                self._later.remove(entry)
                heapq.heapify(self._later)
                if not self._later:
                    self._time.notify()

    def _assign(self) -> None:
        """Make sure that a thread picks up the queued tasks. Requires the lock."""
        if self._idle >= len(self._ready):
            self._work.notify()
        elif len(self._began) + self._idle < MAX_ACTIVE_THREADS:
            self._start_thread()
        else:
            # All threads are busy. Let the scheduler check soon whether they are blocked.
            self._wake_scheduler()

    def _start_thread(self) -> None:
        """Start a thread. Requires the lock."""
        number = next(self._numbers)
        self._began[number] = time.monotonic()
        try:
            threading.Thread(target=self._serve, args=(number,), name="etcdtui-shared", daemon=True).start()
        except RuntimeError:
            # The thread limit is reached or the interpreter is exiting. The existing threads keep working.
            del self._began[number]

    def _serve(self, number: int) -> None:
        try:
            while (work := self._next(number)) is not None:
                work()
                del work  # an idle thread must not keep a closed session alive
        finally:
            with self._lock:
                self._began.pop(number, None)

    def _next(self, number: int) -> Work | None:
        """Wait for the next task. Returns None after the idle timeout."""
        with self._lock:
            del self._began[number]
            self._idle += 1
            self._work.wait_for(lambda: self._ready or not self._clock_runs, THREAD_IDLE_TIMEOUT)
            self._idle -= 1
            if not self._ready:
                return None
            self._began[number] = time.monotonic()
            return self._ready.popleft()

    def _wake_scheduler(self) -> None:
        """Wake the scheduler thread, starting it if necessary. Requires the lock."""
        if self._clock_runs:
            self._time.notify()
        else:
            self._clock_runs = True
            threading.Thread(target=self._run_scheduler, name="etcdtui-clock", daemon=True).start()

    def _run_scheduler(self) -> None:
        with self._lock:
            while True:
                now = time.monotonic()
                while self._later and self._later[0][0] <= now:
                    self._ready.append(heapq.heappop(self._later)[2])
                    self._assign()
                due = self._later[0][0] if self._later else None
                if not self._ready:
                    was_woken = self._time.wait(POOL_IDLE_TIMEOUT if due is None else due - now)
                    if not (was_woken or self._later or self._ready):
                        self._clock_runs = False
                        self._work.notify_all()
                        return
                    continue
                look_at = now + BLOCKED_THRESHOLD
                self._time.wait((look_at if due is None else min(due, look_at)) - now)
                self._replace_blocked_threads(late=time.monotonic() - look_at > BLOCKED_THRESHOLD / 2)

    def _replace_blocked_threads(self, *, late: bool) -> None:
        """Start new threads to replace blocked ones. Requires the lock.

        Args:
            late: True if the scheduler itself is CPU-starved, in which case more threads would not help.
        """
        now = time.monotonic()
        able = self._idle + sum(now - began < BLOCKED_THRESHOLD for began in self._began.values())
        for _ in range(0 if late else min(len(self._ready) - self._idle, MAX_ACTIVE_THREADS - able)):
            self._start_thread()


SHARED = SharedThreads()
