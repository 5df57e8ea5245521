"""Whether a member seems silent only because this machine is too busy to hear it."""

from __future__ import annotations

import os
import time

LATE = 0.25
"""Share of a deadline by which this process may itself be late before its silence proves anything."""
STARVED = 0.5
"""Share of its deadline that a reading may wait for a processor, in however many short waits."""


def processor_wait() -> float:
    """Return the seconds that this thread has waited for a processor; 0 where the system does not count."""
    try:
        # For each reading of each member: a file object would take twice as long.
        descriptor = os.open("/proc/thread-self/schedstat", os.O_RDONLY)
        try:
            return int(os.read(descriptor, 100).split()[1]) / 1e9
        finally:
            os.close(descriptor)
    except OSError:
        return 0.0


class Lateness:
    """When this process last went without a processor, and so probably all of its work."""

    def __init__(self) -> None:
        self._late_at = float("-inf")

    def note_turn(self, due: float, timeout: float) -> None:
        """Note that a turn begins now that was due at that time."""
        if time.monotonic() - due > LATE * timeout:
            self._late_at = time.monotonic()

    def note_reading(self, waited: float, timeout: float) -> None:
        """Note how long a reading has waited for a processor: a TLS handshake takes many turns on one."""
        if waited > STARVED * timeout:
            self._late_at = time.monotonic()

    def excuses(self, timeout: float) -> bool:
        """Return whether a reading that misses its deadline now proves nothing about its member."""
        return time.monotonic() - self._late_at < 2 * timeout
