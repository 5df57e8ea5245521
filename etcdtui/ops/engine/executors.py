"""Executes plan steps, and stores secrets in memory.

To add a verb, decorate a function with `@executor`. An executor makes its change once and never retries. On
failure it raises an `EtcdtuiError`, which must be `OutcomeUnknown` or `DeadlineExceeded` if the change was
sent but its result was not observed.
"""

import secrets
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, Protocol

from etcdtui.errors import PlanStale, StepCancelled, UsageError
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Lock, StepArgs, Trait
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.providers.base import (
    Provider,
)
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import LISTENER, Listener

Scan = Callable[[bytes, bytes, int], Iterator[KeyValue]]


class Context(Protocol):
    """The part of the session that the runner and the executors use."""

    @property
    def provider(self) -> Provider:
        """The provider that manages the cluster's nodes."""

    @property
    def audit(self) -> AuditLog:
        """The audit log that records every step."""

    @property
    def profile(self) -> str:
        """Name of the profile, for the audit log."""

    def state(self) -> ClusterState:
        """Return the latest state, however old it is."""

    def fresh(self, *, not_before: float | None = None) -> ClusterState:
        """Return a state in which status, members and nodes were polled after this call, or are unknown.

        Args:
            not_before: an earlier monotonic time from which polls count too.
        """

    def settled(self, *, fresh: bool = False) -> ClusterState:
        """Wait until nothing is pending, and return the state."""

    def wait_for_change(self, timeout: float) -> None:
        """Wait until a poll shows a change of the members or nodes, but at most `timeout` seconds."""

    def reader(self, url: str) -> EtcdReader:
        """Return the read-only API of an endpoint, by its URL."""

    def scan(self, start: bytes, end: bytes, revision: int) -> Iterator[KeyValue]:
        """Yield the keys of a range at a revision, or at a later one once that revision is compacted."""

    def writer(self, member_id: int) -> EtcdWriter:
        """Return the API of one member; raises `etcdtui.errors.EtcdError` when it has no endpoint."""


Done = Operation | StepResult | str
"""The return value of an executor: an operation to run, or a result. A string is a result's text."""
Executor = Callable[[Any, Context], StepResult | str]
"""Executes a step, given the arguments of its verb."""


CALL_TIMEOUT = 8.0
"""Timeout in seconds for an etcd request. etcd itself gives up after 5 s plus two election timeouts."""


EXECUTORS: dict[str, Executor] = {}


REPORT_INTERVAL = 0.5
"""Minimum interval in seconds between progress reports of a step."""


def executor[A: StepArgs, R: Done](
    kind: type[A],
) -> Callable[[Callable[[A, Context], R]], Callable[[A, Context], R]]:
    """Register the executor of a kind of step."""

    def register(function: Callable[[A, Context], R]) -> Callable[[A, Context], R]:
        @wraps(function)
        def run(args: A, context: Context) -> StepResult | str:
            done: Done = function(args, context)
            return done.run() if isinstance(done, Operation) else done

        EXECUTORS[kind.verb] = run
        return function

    return register


def execute(step: Step, context: Context, table: Mapping[str, Executor] = EXECUTORS) -> StepResult:
    if step.verb not in table:
        raise UsageError(f"this version of etcdtui has no step {step.verb!r}")
    if other := other_member(step, context.state()):
        text = f"{sanitize(step.node)} belongs to member {sanitize(other.label)} ({other.hex_id}) now"
        raise PlanStale(f"{text}, not to {step.member:x}", "make a new plan")
    return StepResult.of(table[step.verb](step.args, context))


def other_member(step: Step, state: ClusterState) -> Member | None:
    """Return the member now running on a step's node if it differs from the planned member.

    Members are compared by ID, because names can be reused and IDs cannot.
    """
    if not step.has(Trait.ON_OWN_NODE) or (member := step.member) is None:
        return None
    row = state.row_of_node(step.node)
    return row.member if row is not None and row.member is not None and row.member.id != member else None


def required_lock(steps: Iterable[Step]) -> Lock:
    return max((step.args.lock for step in steps), default=Lock.NONE)


def only_reads(steps: Iterable[Step]) -> bool:
    """Return whether none of the steps modifies the cluster."""
    return required_lock(steps) is Lock.NONE


_registrar: ContextVar[Callable[[Sequence[str], int], None] | None] = ContextVar("registrar", default=None)
_cancel: ContextVar[threading.Event | None] = ContextVar("cancel", default=None)


@contextmanager
def cancellable_by(cancel: threading.Event) -> Iterator[None]:
    """Within the block, `raise_if_cancelled` checks this event."""
    token = _cancel.set(cancel)
    try:
        yield
    finally:
        _cancel.reset(token)


def raise_if_cancelled(progress: str) -> None:
    """Raise StepCancelled if the operator has cancelled the plan. For long steps that are safe to repeat."""
    if (cancel := _cancel.get()) is not None and cancel.is_set():
        raise StepCancelled(progress)


@contextmanager
def reporting_to(
    listener: Listener, registrar: Callable[[Sequence[str], int], None] | None = None
) -> Iterator[None]:
    """Within the block, send the progress reports of this thread's executors to `listener`.

    Args:
        registrar: called with the peer URLs and the ID of each member that an executor adds.
    """
    last = 0.0

    def throttled(text: str, fraction: float | None) -> None:
        nonlocal last
        if time.monotonic() - last >= REPORT_INTERVAL:
            last = time.monotonic()
            listener(text, fraction)

    old_listener = LISTENER.set(throttled)
    old_registrar = _registrar.set(registrar)
    try:
        yield
    finally:
        LISTENER.reset(old_listener)
        _registrar.reset(old_registrar)


def report_member(peer_urls: Sequence[str], member: int) -> None:
    """Report the ID of a newly added member, so that later steps of the plan can use it."""
    registrar = _registrar.get()
    if registrar is not None:
        registrar(peer_urls, member)


@executor(Wait)
def _wait(_args: Wait, _context: Context) -> str:
    """Do nothing. The waiting happens in the step's verification."""
    return ""


_secrets: dict[str, str] = {}


def put_secret(secret: str) -> str:
    """Store a secret in memory until this process exits, and return a random ID for it."""
    name = f"kept-{secrets.token_hex(8)}"
    _secrets[name] = secret
    return name


def get_secret(name: str) -> str:
    """Return a secret by its ID. Raises UsageError if it was stored by a different process."""
    if name not in _secrets:
        raise UsageError(
            "passwords and values are only kept in the memory of the console that made the plan",
            "start the action again and enter them",
        )
    return _secrets[name]
