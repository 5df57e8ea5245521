"""Scales the tests' timeouts with the machine's load."""

import os
import threading
from pathlib import Path

WORK = 500_000_000
"""The CPU time in nanoseconds over which the slowdown is measured. A single wakeup is too noisy."""
LATEST = 20.0
"""The maximum slowdown factor, so that a hanging test still times out."""


class CpuSlowdown:
    """Measures how many times slower the main thread recently ran than on an idle machine.

    The kernel counts the time that the thread was runnable but not running. Unlike the load average, this
    also reflects a container's CPU quota and a load that has just started.
    """

    def __init__(self, counters: Path = Path("/proc/self/schedstat")) -> None:
        self._counters = counters
        self._lock = threading.Lock()
        self._ran, self._waited, self._factor = 0, 0, 1.0

    def factor(self) -> float:
        with self._lock:
            try:
                ran, waited = map(int, self._counters.read_text().split()[:2])
            except OSError:
                return self._factor
            if ran - self._ran >= WORK:
                self._factor = min(LATEST, 1 + (waited - self._waited) / (ran - self._ran))
                self._ran, self._waited = ran, waited
            return self._factor


_LATENESS = CpuSlowdown()


def scaled_timeout(seconds: float) -> float:
    """Scale a timeout for an idle machine by the current slowdown."""
    # A test that only waits for other processes yields no new measurement, so also use the load average.
    return seconds * max(_LATENESS.factor(), os.getloadavg()[0] / (os.cpu_count() or 1))
