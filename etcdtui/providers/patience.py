"""Extends the timeouts for slow hosts and API servers while a plan step is running."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

LONG = 30.0
"""The minimum timeout in seconds during a step, where a timeout would leave the plan half done."""

_patient: ContextVar[bool] = ContextVar("patient", default=False)


@contextmanager
def patiently() -> Iterator[None]:
    """Use longer timeouts in this thread within the block, where success matters more than latency."""
    before = _patient.set(True)
    try:
        yield
    finally:
        _patient.reset(before)


def patience(usual: float) -> float:
    """Return the timeout in seconds that applies in this thread."""
    return max(usual, LONG) if _patient.get() else usual
