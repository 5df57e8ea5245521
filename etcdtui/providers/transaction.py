"""Ties the start or stop of a node to the survey that its checks have relied on."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from etcdtui.providers.survey import NodeSurvey, Section, Stamp

BEFORE_START = Section.SERVICE | Section.DATA
"""All that the executor of a start checks."""


@dataclass(slots=True)
class Transaction:
    """Only a step with a single change has one, because a difference makes the runner repeat the step."""

    before: NodeSurvey | None = None
    """The provider acts only if the node still has its stamp."""
    survey: Callable[..., NodeSurvey | None] = lambda **_: None
    """Takes the survey that follows the change; see `Inspector.survey`."""
    after: NodeSurvey | None = None
    acted_at: float | None = None
    """A monotonic time after the change. The polls since then can verify it."""

    @property
    def stamp(self) -> Stamp | None:
        return self.before.stamp if self.before is not None else None


_current = ContextVar[Transaction | None]("transaction", default=None)


@contextmanager
def within(transaction: Transaction) -> Iterator[None]:
    token = _current.set(transaction)
    try:
        yield
    finally:
        _current.reset(token)


def current_transaction() -> Transaction:
    """Return the running step's transaction. Outside of a step, return a new, empty transaction."""
    return _current.get() or Transaction()
