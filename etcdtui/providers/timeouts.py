"""Extends the timeouts for slow hosts and API servers while a plan step is running."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

PLAN_STEP_TIMEOUT = 30.0
"""The minimum timeout in seconds during a step, where a timeout would leave the plan half done."""

_extended: ContextVar[bool] = ContextVar("patient", default=False)


@contextmanager
def extended_timeouts() -> Iterator[None]:
    """Use longer timeouts in this thread within the block, where success matters more than latency."""
    before = _extended.set(True)
    try:
        yield
    finally:
        _extended.reset(before)


def effective_timeout(usual: float) -> float:
    """Return the timeout in seconds that applies in this thread."""
    return max(usual, PLAN_STEP_TIMEOUT) if _extended.get() else usual
