"""Lets the checks of one moment share their reads of the nodes, and starts those reads together.

A moment is one review, one diagnosis, or the checks before one start. It shares only reads that began within
it, so a step never gets a reading of its review. The checks stay sequential code: each asks for what it
needs, and finds the read already running.
"""

import contextlib
import math
import time
from collections.abc import Callable, Hashable, Iterable, Iterator
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from etcdtui.providers.base import UNATTENDED
from etcdtui.providers.shared_calls import SharedCalls
from etcdtui.tasks import Tasks

MAX_DURATION = 10.0
"""Seconds after which nothing is shared any more. A check may have waited for a prompt or a hanging disk."""


@dataclass(slots=True)
class _Moment:
    ends_at: float
    reads: SharedCalls[Any] = field(default_factory=SharedCalls)


_current = ContextVar[_Moment | None]("moment", default=None)


@contextlib.contextmanager
def one_moment(ahead: Iterable[Callable[[], object]] = ()) -> Iterator[None]:
    """Share reads within the block, and with the tasks that inherit its context.

    Args:
        ahead: reads to start now. They ask for no password, and their errors are left to the checks.
    """
    token = _current.set(_Moment(time.monotonic() + MAX_DURATION))
    try:
        with contextlib.closing(Tasks("")) as tasks:
            for read in ahead:
                tasks.submit("read ahead", partial(_read_unattended, read))
            yield
    finally:
        _current.reset(token)


def _read_unattended(read: Callable[[], object]) -> None:
    UNATTENDED.set(True)
    read()


def end_moment() -> None:
    """Make all later reads new ones. Call it before a change, and before a check looks a second time."""
    if (moment := _current.get()) is not None:
        moment.ends_at = -math.inf


def is_sharing() -> bool:
    """Return whether a moment has begun, and has not ended."""
    moment = _current.get()
    return moment is not None and time.monotonic() < moment.ends_at


def read_once[T](key: Hashable, read: Callable[[], T]) -> T:
    """Return the result that this moment has for a key. Outside a moment, always read."""
    moment = _current.get()
    if moment is None or not is_sharing():
        return read()

    result: T = moment.reads.get(key, read)
    return result
