"""How long tests wait for what other processes do: the longer, the later the machine itself is."""

from __future__ import annotations

import os
import threading
from pathlib import Path

WORK = 500_000_000
"""Nanoseconds on a processor over which lateness is measured: a single wake-up says nothing."""
LATEST = 20.0
"""Lateness counts up to this, so that a test that hangs still ends."""


class Lateness:
    """How many times longer than on an idle machine the main thread's latest work took.

    The kernel counts the time in which it could have run and did not. That shows a container's quota too,
    and a load that has just begun; the load average knows of neither.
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


_LATENESS = Lateness()


def patience(seconds: float) -> float:
    """Return how long something may take now that must not take more than that on an idle machine."""
    # A test that only waits for other processes measures nothing new: the load speaks for those.
    return seconds * max(_LATENESS.factor(), os.getloadavg()[0] / (os.cpu_count() or 1))
