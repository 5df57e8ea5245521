"""Lets a provider report its progress to the plan step that called it."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial

Listener = Callable[[str, float | None], None]
"""Receives the text of a report, and the completed share from 0 to 1 if the step knows it."""
LISTENER: ContextVar[Listener | None] = ContextVar("listener", default=None)


def report_progress(text: str, done: float = 0, total: float = 0) -> None:
    """Report the progress of the current step; cheap enough to be called often.

    Args:
        done: the completed part of `total`, in any unit. With a total, the step gets a progress bar.
    """
    if (listener := LISTENER.get()) is not None:
        listener(text, share(done, total))


@contextmanager
def progress_of(purpose: str) -> Iterator[None]:
    """Start the reports within the block with their purpose, where the step's title does not give it."""
    listener = LISTENER.get()

    def report(text: str, fraction: float | None) -> None:
        if listener is not None:
            listener(f"{purpose}: {text}", fraction)

    token = LISTENER.set(report)
    try:
        yield
    finally:
        LISTENER.reset(token)


def slowest_only(count: int) -> list[Listener]:
    """Return a listener for each of several parallel jobs. Only the slowest job is reported."""
    listener = LISTENER.get()
    shares = [1.0] * count

    def report(index: int, text: str, fraction: float | None) -> None:
        shares[index] = 1.0 if fraction is None else fraction
        if listener is not None and shares[index] <= min(shares):
            listener(text, fraction)

    return [partial(report, index) for index in range(count)]


def share(done: float, total: float) -> float | None:
    """Return the completed share from 0 to 1; None without a total. A total may be an estimate."""
    return min(1.0, done / total) if total else None
