"""An operation of a provider: one value that the review shows and the executor runs."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from functools import reduce
from typing import Protocol

from etcdtui.model.notes import StepResult
from etcdtui.providers.progress import LISTENER, slowest_only
from etcdtui.tasks import parallel

_observer: ContextVar[StepObserver | None] = ContextVar("observer", default=None)
_is_reviewed: ContextVar[bool] = ContextVar("is_reviewed", default=False)


@dataclass(frozen=True, slots=True)
class StartMethod:
    """The way in which a node's etcd is started. It has no secrets. An empty field is unknown."""

    line: str
    """The command for display. Untrusted text."""
    manager: str
    """The kind of service, such as ``systemd unit``."""
    service: str = ""
    """The unit, manifest or container. Empty if etcdtui runs etcd's command itself."""
    data_dir: str = ""
    binary: str = ""
    """The words of etcd's command that are no flags."""
    settings: dict[str, str] = field(default_factory=dict)
    """The other flags and variables, without the content of a configuration file."""
    is_partial: bool = False
    """Whether there may be further settings, which only root can read."""
    cwd: str = ""
    uid: int | None = None
    is_proposal: bool = False
    """Whether the command is for data that a search has found, and has never run."""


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
    check: Callable[[], None] = field(default=lambda: None, kw_only=True)
    """Raises ProviderError if a new plan must not have the operation. A running plan does not ask again."""
    start: StartMethod | None = field(default=None, kw_only=True)
    """Set if it starts a node that can be started in several ways. `perform` calls `announce_start` then."""
    outline: str = field(default="", kw_only=True)
    """`summary` without its process ID or command line, which a plan can change. Empty if it has neither."""

    def after_edit(self) -> Operation:
        """Return it for a step that edits or restarts its node first, and so changes what `summary` names."""
        if self.start is not None and self.start.is_proposal:
            # The operator has never seen a proposed command, so it stays in the review.
            return replace(self, summary=f"{self.summary}, after applying this plan's changes to it")
        return replace(self, summary=self.outline or self.summary)

    def unchecked(self) -> Operation:
        """Return it without `check`, for a step that depends on what earlier steps of its plan will do."""
        return replace(self, check=lambda: None)

    def run(self) -> StepResult:
        """Make the change. Raises ProviderError."""
        if (observer := _observer.get()) is not None:
            observer.before_operation(self)
        return StepResult.of(self.perform())


def joined(parts: Sequence[Operation | str]) -> Operation:
    """Combine operations, to be performed in order. A string only adds to the summary."""
    operations = [part for part in parts if isinstance(part, Operation)]

    def check() -> None:
        for operation in operations:
            operation.check()

    def perform() -> StepResult:
        return reduce(StepResult.then, [operation.perform() for operation in operations], StepResult(""))

    summaries = (part if isinstance(part, str) else part.summary for part in parts)
    commands = tuple(command for operation in operations for command in operation.commands)
    start = next((operation.start for operation in operations if operation.start is not None), None)
    return Operation("; ".join(filter(None, summaries)), perform, commands, check=check, start=start)


def together(operations: Sequence[Operation]) -> Operation:
    """Combine operations on different nodes, to be performed at the same time.

    If one fails, the others still finish. The slowest operation determines the progress.
    """

    def perform() -> StepResult:
        listeners = slowest_only(len(operations))

        def run(index: int) -> StepResult:
            LISTENER.set(listeners[index])
            return StepResult.of(operations[index].perform())

        return reduce(StepResult.then, parallel("operation", run, range(len(operations))), StepResult(""))

    return replace(joined(operations), perform=perform)


class StepObserver(Protocol):
    """Sees a step's commands before they run. It prevents them by raising an EtcdtuiError."""

    def before_operation(self, operation: Operation) -> None: ...
    def before_start(self, method: StartMethod) -> None: ...


def announce_start(method: StartMethod) -> None:
    """Call this after the last read of a node, just before its start. Raises if that was not reviewed."""
    if (observer := _observer.get()) is not None:
        observer.before_start(method)


@contextmanager
def observed_by(observer: StepObserver) -> Iterator[None]:
    """Within the block, pass every operation and start of this thread to `observer` before it runs."""
    token = _observer.set(observer)
    try:
        yield
    finally:
        _observer.reset(token)


@contextmanager
def for_review(is_reviewed: bool = True) -> Iterator[None]:
    """Within the block, an operator waits for the plan. That is not so when a diagnosis tries a plan."""
    token = _is_reviewed.set(is_reviewed)
    try:
        yield
    finally:
        _is_reviewed.reset(token)


def is_for_review() -> bool:
    """Return whether an `Operation.check` may send dry runs, which look like changes in an audit log."""
    return _is_reviewed.get()
