"""An operation of a provider: one value that the review shows and the executor runs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from etcdtui.model.notes import StepResult

_observer: ContextVar[Callable[[Operation], None] | None] = ContextVar("observer", default=None)


@dataclass(frozen=True, slots=True)
class Operation:
    """A change that is ready to run. Creating it changes nothing.

    The planner creates it for the review, and the executor creates it again from the step's arguments. So
    its creation must succeed both before the plan's earlier steps and after its own effect.
    """

    summary: str
    """One readable line with the real paths. It is prose, not a command."""
    perform: Callable[[], StepResult | str]
    commands: tuple[str, ...] = ()
    """The scripts or API requests with which `perform` makes the change, built from the values that it sends.

    Read-only probes are not listed. Empty if no command runs, or if it depends on an earlier step.
    """

    def run(self) -> StepResult:
        """Make the change. Raises ProviderError."""
        if (observer := _observer.get()) is not None:
            observer(self)
        return StepResult.of(self.perform())


@contextmanager
def observed_by(observer: Callable[[Operation], None]) -> Iterator[None]:
    """Within the block, pass every operation of this thread to `observer` before it runs."""
    token = _observer.set(observer)
    try:
        yield
    finally:
        _observer.reset(token)
