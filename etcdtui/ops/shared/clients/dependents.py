"""Steps that wait for and restart the dependents of members. `dependent_plans` adds them to plans."""

import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import reduce

from etcdtui.errors import EtcdtuiError, NodeError, NotOffered, ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import StepResult, Topic, task, warning
from etcdtui.model.state.dependents import Dependent, Readiness, label_of
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.cluster import (
    AwaitedDependent,
    ResetDependents,
    RestartDependents,
    WaitForDependents,
)
from etcdtui.ops.engine.executors import Context, executor, raise_if_cancelled
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.safety.closing import STABLE_PERIOD
from etcdtui.ops.engine.verifications import running_voters
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import control_planes, need
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

CHECK_INTERVAL = 0.5
IDLE_TIMEOUT = 180.0
"""Seconds without progress after which a dependent that must become ready fails the plan."""
BROKEN_IDLE_TIMEOUT = 60.0
"""Like `IDLE_TIMEOUT`, for a dependent that was not ready before. The plan then continues with a warning."""
UNKNOWN_TIMEOUT = 20.0
"""Seconds to retry a check that cannot be made. A starting server denies it until its roles are loaded."""
START_DELAY = 3.0
"""Seconds that a service manager gets to start a dependent, before its back-off is ended."""
RECONNECT_DELAY = 20.0
"""Seconds after which a disconnected dependent is restarted. gRPC's back-off grows to two minutes."""
START_GRACE = 12.0
"""Seconds that a start or restart gets to show an effect."""
MAX_STARTS = 2
"""Limits the starts and restarts of a dependent during one wait."""


def labels(dependents: Iterable[Dependent]) -> str:
    """Name several dependents, for example ``kube-apiserver on n1, n2``."""
    nodes: dict[str, list[str]] = {}
    for dependent in dependents:
        nodes.setdefault(dependent.name, []).append(dependent.node)
    return " and ".join(label_of(name, name_list(names)) for name, names in nodes.items())


def _are_ready(dependents: Sequence[Dependent]) -> str:
    if len(dependents) > 1 and all(dependent.is_pod for dependent in dependents):
        return sanitize(f"pods {name_list(dependent.node for dependent in dependents)} are ready")
    return f"{labels(dependents)} is ready"


def wait_step(dependents: Sequence[Dependent], *, required: bool = False) -> Step:
    """Return the step that waits until dependents are ready.

    Args:
        required: fail even for a dependent that is not ready now. By default it only causes a warning.
    """
    awaited = tuple(
        AwaitedDependent(
            dependent.name,
            dependent.node,
            unknown=dependent.readiness is Readiness.UNKNOWN,
            required=dependent.is_ready or (required and dependent.readiness is Readiness.NOT_READY),
        )
        for dependent in dependents
    )
    call = sanitize(", ".join(dict.fromkeys(dependent.check for dependent in dependents)))
    if any(dependent.can_restart for dependent in dependents):
        call += "; restart it if it has crashed or does not reconnect"
    return Step.of(WaitForDependents(awaited), f"wait until {_are_ready(dependents)}", call)


def restart_steps(provider: Provider, dependents: Sequence[Dependent]) -> tuple[Step, ...]:
    """Return the steps that restart dependents one at a time, broken ones first, if they can be restarted."""
    steps: list[Step] = []
    for dependent in sorted(dependents, key=lambda dependent: dependent.is_ready):
        if dependent.can_restart:
            call = control_planes(provider).plan_restart_dependents(dependent.node)
            restart = Step.of(RestartDependents(dependent.node), f"restart {dependent.label}", call)
            steps += [restart, wait_step([dependent])]
    return tuple(steps)


def reset_step(provider: Provider, dependents: Sequence[Dependent]) -> Step:
    """Return the step that makes dependents drop their caches, because etcd's data was replaced."""
    nodes = list(dict.fromkeys(dependent.node for dependent in dependents))
    call = joined([control_planes(provider).plan_reset_dependents(node) for node in nodes])
    return Step.of(ResetDependents(tuple(nodes)), f"restart {labels(dependents)} and its clients", call)


@executor(RestartDependents)
def _restart(args: RestartDependents, context: Context) -> Operation:
    return control_planes(context.provider).plan_restart_dependents(args.node)


@executor(ResetDependents)
def _reset(args: ResetDependents, context: Context) -> StepResult:
    provider = context.provider

    def reset(node: str) -> StepResult:
        try:
            return control_planes(provider).plan_reset_dependents(node).run()
        except EtcdtuiError as error:
            # A failed step would leave etcd stopped.
            todo = task(f"restart etcd's clients on {node}, which may have cached the old data: {error}")
            return StepResult(error.message, (warning(error.message, topic=Topic.INCOMPLETE), todo))

    return reduce(StepResult.then, parallel("dependents", reset, args.nodes), StepResult(""))


@dataclass
class _Watch:
    """Follows one dependent until it is ready or makes no more progress."""

    latest: Dependent
    required: bool
    was_unknown: bool
    """Whether the check was already impossible when the plan was made."""
    since: float = 0.0
    """The time since which the checks have returned `latest`."""
    last_progress: float = field(default_factory=lambda: time.monotonic())
    seen: set[str] = field(default_factory=set)
    starts: int = 0

    def poll(self, provider: Provider) -> bool:
        """Check the dependent, start it if necessary, and return whether the wait is over."""
        current = self._read(provider)
        now = time.monotonic()
        if current != self.latest:
            self.since = now
        self.latest = current
        # A crash loop repeats its states, and so does not count as progress. Digits may be times or ports.
        if (stage := "".join(filter(str.isalpha, current.detail))) not in self.seen:
            self.seen.add(stage)
            self.last_progress = now
        duration = now - self.since
        if current.is_ready and (current.is_pod or duration >= STABLE_PERIOD):
            return True
        if current.readiness is Readiness.UNKNOWN and not self.required:
            return self.was_unknown or duration >= UNKNOWN_TIMEOUT
        is_down = current.readiness is Readiness.NOT_READY and not current.run and duration >= START_DELAY
        is_stuck = current.is_disconnected and duration >= RECONNECT_DELAY
        if (is_down or is_stuck) and current.can_restart and provider.control_planes is not None:
            if self.starts < MAX_STARTS:
                self._start(provider)
                return False
            if not self.required:
                return True
        timeout = IDLE_TIMEOUT if self.required else BROKEN_IDLE_TIMEOUT
        if current.is_pod and current.run:
            timeout = current.probe_time + (IDLE_TIMEOUT if self.required else 0)
        return not current.is_ready and (current.needs_repair or now - self.last_progress >= timeout)

    def _read(self, provider: Provider) -> Dependent:
        gone = Dependent(self.latest.name, self.latest.node, Readiness.NOT_READY, "it is not running")
        try:
            read = need(provider.inspector.dependents, provider, "check etcd's clients")
            return next((d for d in read(gone.node) if d.name == gone.name), gone)
        except ProviderError as error:
            return replace(gone, readiness=Readiness.UNKNOWN, detail=error.message)

    def _start(self, provider: Provider) -> None:
        report_progress(f"restarting {self.latest.label}: {sanitize(self.latest.detail, 240)}")
        self.starts += 1
        try:
            if self.latest.run:
                control_planes(provider).plan_restart_dependents(self.latest.node).run()
            else:
                control_planes(provider).start_dependents(self.latest.node)
        except EtcdtuiError as error:
            self.starts = MAX_STARTS
            report_progress(sanitize(error.message))
        self.last_progress = time.monotonic()
        self.since = self.last_progress + START_GRACE


def _can_serve(state: ClusterState, name: str) -> bool:
    """Return whether the member on a node can serve its dependents."""
    node, (running, quorum) = state.node(name), running_voters(state)
    return running >= quorum and node is not None and not node.run_state.has_ended


def _pod_excuse(state: ClusterState, name: str) -> str:
    """Return why a pod may fail its readiness probe although it has started properly, or an empty string."""
    row, (running, quorum) = state.row_of_node(name), running_voters(state)
    if running < quorum:
        return "the cluster has no quorum"
    if row is not None and row.member is not None and row.member.is_learner:
        return "its member is a learner"
    has_alarm = any("alarm:" in error for status in state.answers for error in status.errors)
    return "an alarm is active" if has_alarm else ""


@executor(WaitForDependents)
def _wait(args: WaitForDependents, context: Context) -> StepResult:
    provider = context.provider
    state = context.state()
    if provider.inspector.dependents is None:
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot check etcd's clients")
    no_etcd = "its etcd is stopped or has no quorum"
    watches = [
        _Watch(Dependent(entry.name, entry.node, Readiness.NOT_READY, no_etcd), entry.required, entry.unknown)
        for entry in args.dependents
    ]
    waiting = []
    excused = []
    for watch in watches:
        excuse = _pod_excuse(state, watch.latest.node) if watch.latest.is_pod else ""
        if excuse and not watch.required:
            excused.append(watch)
            watch.latest = replace(watch.latest, detail=excuse)
        elif watch.required or _can_serve(state, watch.latest.node):
            # A pod stays ready for several failed probes, so the plan may have seen an outdated condition.
            watch.required &= not excuse
            waiting.append(watch)
    while waiting := [watch for watch in waiting if not watch.poll(provider)]:
        slow = [watch.latest for watch in waiting if not watch.latest.is_ready]
        if slow:
            report_progress("; ".join(dependent.sentence() for dependent in slow))
            raise_if_cancelled(f"{labels(slow)} not ready")
        context.wait_for_change(CHECK_INTERVAL)
    if failed := [w.latest.sentence() for w in watches if w.required and not w.latest.is_ready]:
        raise NodeError("; ".join(failed), "check its log, or find the cause", command=Command("diagnose"))
    ready = [watch.latest for watch in watches if watch.latest.is_ready]
    broken = [watch.latest for watch in watches if not watch.latest.is_ready and watch not in excused]
    results = [_are_ready(ready)] if ready else []
    results += [dependent.sentence() for dependent in broken]
    results += [f"did not wait for {watch.latest.label}: {watch.latest.detail}" for watch in excused]
    tasks = (
        task(f"check that {dependent.label} works")
        if dependent.readiness is Readiness.UNKNOWN
        else task(f"find out why {dependent.label} is not ready", Command("diagnose"))
        for dependent in broken
    )
    return StepResult("; ".join(results), (*(warning(dependent.sentence()) for dependent in broken), *tasks))
