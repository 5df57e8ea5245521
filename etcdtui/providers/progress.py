"""Lets a provider report its progress to the plan step that called it."""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar

LISTENER: ContextVar[Callable[[str], None] | None] = ContextVar("listener", default=None)


def report_progress(text: str) -> None:
    """Report the progress of the current step; cheap enough to be called often."""
    if (listener := LISTENER.get()) is not None:
        listener(text)
