"""Detects CPU starvation of this process, which can make a healthy member look unresponsive."""

from __future__ import annotations

import os
import time

MAX_START_DELAY_RATIO = 0.25
"""Fraction of the timeout by which a poll may start late before this process is considered CPU-starved."""
MAX_CPU_WAIT_RATIO = 0.5
"""Fraction of the timeout that a poll may spend waiting for a CPU, summed over all waits."""


def cpu_wait_seconds() -> float:
    """Return the total seconds this thread has waited for a CPU, or 0 if the system does not report it."""
    try:
        # This runs for every poll of every member, and a file object would take twice as long.
        descriptor = os.open("/proc/thread-self/schedstat", os.O_RDONLY)
        try:
            return int(os.read(descriptor, 100).split()[1]) / 1e9
        finally:
            os.close(descriptor)
    except OSError:
        return 0.0


class CpuStarvation:
    """Tracks when this process was last CPU-starved, which probably affects all of its threads."""

    def __init__(self) -> None:
        self._late_at = float("-inf")

    def note_turn(self, due: float, timeout: float) -> None:
        """Record that a poll cycle scheduled for `due` is starting now."""
        if time.monotonic() - due > MAX_START_DELAY_RATIO * timeout:
            self._late_at = time.monotonic()

    def note_reading(self, waited: float, timeout: float) -> None:
        """Record how long a poll waited for a CPU. A TLS handshake can be descheduled many times."""
        if waited > MAX_CPU_WAIT_RATIO * timeout:
            self._late_at = time.monotonic()

    def was_recent(self, timeout: float) -> bool:
        """Return whether CPU starvation was so recent that a timed-out poll says nothing about the member."""
        return time.monotonic() - self._late_at < 2 * timeout
