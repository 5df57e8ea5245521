"""Lets a provider report its progress to the plan step that called it."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextvars import ContextVar

LISTENER: ContextVar[Callable[[str], None] | None] = ContextVar("listener", default=None)
_SIZE = r"(\d+(?:\.\d+)?) ([kMGT]?B)"


def report_progress(text: str) -> None:
    """Report the progress of the current step; cheap enough to be called often."""
    if (listener := LISTENER.get()) is not None:
        listener(text)


def fraction_done(text: str) -> float | None:
    """Return the completed share of a transfer, from 0 to 1. None if the report is not about a transfer.

    Examples: ``2.0 MB of about 1.1 GB``, ``1,500 of 3,000 keys saved``, ``copied 25 % of 40 MB``.
    """
    if match := re.search(r"(\d+) % of ", text):
        done, total = float(match[1]), 100.0
    elif match := re.search(rf"{_SIZE} of (?:about )?{_SIZE}$", text):
        done, total = (float(match[at]) * 1000 ** "BkMGT".index(match[at + 1][0]) for at in (1, 3))
    elif match := re.search(r"(\d+) of (\d+) keys?\b", text.replace(",", "")):
        done, total = float(match[1]), float(match[2])
    else:
        return None
    return min(1.0, done / total) if total else None
