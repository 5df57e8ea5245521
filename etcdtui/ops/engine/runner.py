"""Executes a plan step by step. Only one plan runs per cluster at a time.

Each step is written to the audit log before it runs, but a failed write never keeps members down.
A step that may have taken effect is sent again only after a lost connection, with the checks of a resume.
After the last step, the closing check decides whether the plan has succeeded.
"""

import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import partial

from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import logger, timed
from etcdtui.errors import (
    AuditError,
    EtcdError,
    EtcdtuiError,
    GuardRefused,
    OutcomeUnknown,
    PlanStale,
    StepCancelled,
)
from etcdtui.etcd.errors import may_have_happened
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.notes import Note, NoteKind, StepResult, Topic, archived, task, warning
from etcdtui.model.text import natural_order, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import RepeatClosingCheck, Wait, WaitForDependents
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.cancelling import (
    FIRST,
    End,
    can_end_wait,
    down_after,
    end_if_cancelled,
    stopped_nodes,
)
from etcdtui.ops.engine.consent import CHANGE_LOCK, Consent, waivable
from etcdtui.ops.engine.effects import has_taken_effect, undo_steps
from etcdtui.ops.engine.executors import (
    EXECUTORS,
    Context,
    Executor,
    cancellable_by,
    execute,
    only_reads,
    reporting_to,
)
from etcdtui.ops.engine.fan_out import companions
from etcdtui.ops.engine.idle import IdleBreaker
from etcdtui.ops.engine.link import MAX_LOSSES, Link, LinkTimeout
from etcdtui.ops.engine.lock import HeldLock, held
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.ops.engine.plan import (
    Check,
    Outcome,
    Plan,
    Result,
    Step,
    Waiver,
    bind_member,
)
from etcdtui.ops.engine.plan_log import PlanLog
from etcdtui.ops.engine.preconditions import RunningChecks
from etcdtui.ops.engine.recent_poll import MAX_POLL_AGE, is_reusable, takes_voter_away, wait_for_next_poll
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.engine.safety.closing import Closing, ClosingCheck, check_step
from etcdtui.ops.engine.safety.identity import changed_membership
from etcdtui.ops.engine.safety.runner_checks import RUNNER_CHECKS, BeforeStep, check_own_data
from etcdtui.ops.engine.safety.split_brain import stop_foreign_nodes
from etcdtui.ops.engine.safety.starts import require_reviewed_start
from etcdtui.ops.engine.safety.transition import is_in_transition
from etcdtui.ops.engine.verifications import CheckResult, run_check
from etcdtui.ops.engine.waiting import CHECK_INTERVAL, WaitEnd, wait_for
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts, has_member_scripts, has_pods
from etcdtui.providers.moment import end_moment
from etcdtui.providers.operation import Operation, StartMethod, observed_by
from etcdtui.providers.timeouts import extended_timeouts
from etcdtui.tasks import Tasks, parallel

_LOG = logger("plans")
_mutex = threading.Lock()
_holders: dict[str, Plan] = {}


@contextmanager
def one_plan_per_cluster(plan: Plan) -> Iterator[None]:
    """Reserve a cluster for a plan within this process. Raises GuardRefused if another plan is running."""
    keys = [f"name:{plan.cluster_name}"]
    if plan.cluster_id is not None:
        places = {place for _, place in (*plan.location.sites, *plan.location.addresses)} or {""}
        keys += (f"id:{plan.cluster_id:x} {place}" for place in places)
    with _mutex:
        for key in keys:
            if (holder := _holders.get(key)) is not None:
                raise GuardRefused(
                    f"another operation is in progress: {holder.title}", "wait until it finishes"
                )
        _holders.update(dict.fromkeys(keys, plan))
    try:
        yield
    finally:
        with _mutex:
            for key in keys:
                del _holders[key]


MAX_STEP_GAP = 0.05
"""Preconditions reuse the poll that has ended the last phase only if they follow it within these seconds."""
GUARD_WAIT = 8.0
"""Seconds to keep retrying preconditions that fail for a temporary reason, such as a leader election."""
GUARD_WAIT_MIDWAY = 30.0
"""Like `GUARD_WAIT`, for later steps. It is longer because a slow plan is better than a half-done one."""


class StepPhase(StrEnum):
    GUARD = "guard"
    RUN = "run"
    VERIFY = "verify"
    DONE = "done"


@dataclass(frozen=True, slots=True)
class Progress:
    """A progress report of a running plan."""

    step_index: int
    """Zero-based index of the current step."""
    total: int
    phase: StepPhase
    text: str

    end: End = FIRST
    """The point at which the plan would stop if it were cancelled now."""
    title: str = ""
    """The title of the current step."""
    plan_title: str = ""
    """Changes when a failed plan is undone automatically."""
    is_routine: bool = False
    """Whether the text only announces the checks or repeats the step's call."""
    fraction: float | None = None
    """The completed share of the step, from 0 to 1, if the step reports it."""
    is_notice: bool = False
    """Whether the text must stay visible after the step, like a refusal that was waived."""
    plan: Plan | None = None
    """The running plan, which is an undo once the reviewed plan goes back."""


CleanUp = Callable[[Plan, Context], Sequence[Note]]
ReadAhead = Callable[[], AbstractContextManager[None]]
AfterSteps = Callable[[Plan, Sequence[StepResult], ClusterState], None]
"""Gets the plan with the arguments that its executors have recorded, and the steps' results."""


@dataclass
class _PlanStopped(Exception):
    """Raised inside a step to stop the plan. See `Result` for the fields."""

    outcome: Outcome
    cause: str
    overridable: bool = False
    loses_data: bool = False
    final: bool = False
    described: str = ""
    """The node whose current state the cause describes."""


@dataclass
class _StepCommands:
    """Observes the executor of one step, and collects its commands for the audit log."""

    plan: Plan
    index: int
    provider: Provider
    unreviewed: list[str] = field(default_factory=list)
    """The commands that the step has run although its review had others."""
    starts: list[str] = field(default_factory=list)
    """The commands with which it has started etcd."""

    @property
    def logged(self) -> list[str]:
        return [*self.unreviewed, *self.starts]

    def before_operation(self, operation: Operation) -> None:
        """The step still runs. A refusal could leave the cluster stopped because of a new process ID."""
        reviewed = self.plan.steps[self.index].commands
        if reviewed and operation.start is None:
            self.unreviewed += (command for command in operation.commands if command not in reviewed)

    def before_start(self, method: StartMethod) -> None:
        require_reviewed_start(self.plan, self.index, method, self.provider)
        self.starts.append(method.line)


def run(
    plan: Plan,
    context: Context,
    preconditions: RunningChecks,
    *,
    consent: Consent | None = None,
    override: str | None = None,
    accept_data_loss: bool = False,
    progress: Callable[[Progress], None] | None = None,
    cancel: threading.Event | None = None,
    executors: Mapping[str, Executor] = EXECUTORS,
    lock: ChangeLock | None = None,
    store: PlanStore | None = None,
    check_data: Callable[[ClusterState], ClusterState] | None = None,
    after_steps: AfterSteps | None = None,
    read_ahead: ReadAhead = nullcontext,
    clean_up: CleanUp | None = None,
) -> Result:
    """Execute a reviewed plan, blocking until it finishes.

    Cancellation takes effect between steps; see `Progress.end`. If `Result.goes_back`, nodes may be stopped,
    and the caller must undo the plan.

    Args:
        consent: the refusals to waive. Each one is reported and logged.
        override: short for a `consent` with this field.
        accept_data_loss: short for a `consent` with this field.
        executors: the executor for each step verb.
        lock: prevents other consoles from changing the cluster at the same time. None disables locking.
        store: persists the plan so that it can be resumed after an interruption. None disables this.
        check_data: updates `ClusterState.data_loss` before the first step and before each restart.
        after_steps: is called after the closing check, while the lock is still held.
            After a cancellation, its progress reports raise StepCancelled, which it must catch.
        read_ahead: begins the moment of the first step, once the locks are held. A further poll ends it.
        clean_up: is called once the plan is done, while the lock is still held. It returns tasks.

    Raises:
        PlanStale: the endpoints belong to another cluster, or a member is gone. Nothing was changed.
        AuditError: the audit log cannot be written. Nothing was changed.
    """
    for step in plan.steps:
        if step.verb not in executors:
            return Result(plan, Outcome.REFUSED, f"this version of etcdtui has no step {step.verb!r}")
    try:
        with timed(_LOG, f"{plan.id} {plan.action}") as logged, one_plan_per_cluster(plan):
            log = PlanLog(plan, context, store)
            stop = cancel or threading.Event()
            consent = consent or Consent(override, accept_data_loss)
            run = _Run(
                plan,
                context,
                preconditions,
                log,
                consent,
                progress,
                stop,
                executors,
                check_data,
                after_steps,
                read_ahead,
                clean_up,
            )
            result = run.all(None if only_reads(plan.steps) else lock)
            result = log.end(replace(result, waivable=run.waivable, waived=tuple(run.waived)))
            logged.outcome = result.outcome
            return result
    except GuardRefused as error:
        return Result(plan, Outcome.REFUSED, str(error))


@dataclass
class _Run:
    """One execution of a plan. The fields are the arguments of `run`."""

    plan: Plan
    context: Context
    preconditions: RunningChecks
    log: PlanLog
    consent: Consent
    progress: Callable[[Progress], None] | None
    cancel: threading.Event
    executors: Mapping[str, Executor]
    check_data: Callable[[ClusterState], ClusterState] | None = None
    after_steps: AfterSteps | None = None
    read_ahead: ReadAhead = nullcontext
    clean_up: CleanUp | None = None
    lock: HeldLock | None = None
    index: int = 0
    has_begun: bool = False
    results: list[StepResult] = field(default_factory=list)
    reports: list[str] = field(default_factory=list)
    """For each completed step, the texts of its result and of its verification."""
    notes: list[Note] = field(default_factory=list)
    commands: dict[int, _StepCommands] = field(default_factory=dict)
    """By the index of their step."""
    ahead: dict[int, Future[StepResult]] = field(default_factory=dict)
    """By index, the outcomes of the later steps that have run together with the current step."""
    closing_check: ClosingCheck | None = None
    closing: Closing = field(default_factory=Closing)
    waived: list[Waiver] = field(default_factory=list)
    waivable: tuple[str, ...] = ()
    phase: StepPhase = StepPhase.GUARD
    losses_before: int = 0
    """`Link.losses` when the current step and its companions began."""
    polled_at: float = 0.0
    """The monotonic time at which the last poll was requested."""
    answered_at: float | None = None
    """The monotonic time at which it finished; None if it belongs to an earlier step."""
    handed_on_at: float | None = None
    """The monotonic time at which `state` was left for the next preconditions; None once they have run."""

    def __post_init__(self) -> None:
        self.state = self.context.state()
        self.idle = stopped_nodes(self.state)
        self.link = Link(self.plan, self.context, self._report_link)

    def all(self, lock: ChangeLock | None) -> Result:
        """Execute the steps in order until all are done or one stops the plan."""
        try:
            self._check_override()
            self.log.write(Phase.PLAN, before=self.state)
            self.log.reserve()
            is_waived = self.consent.waives(CHANGE_LOCK)
            with held(lock, self.plan, self.context, self._note_lock, overridden=is_waived) as self.lock:
                for reason in self.lock.waived:
                    self._waive([replace(Refusal(reason), check=Check(CHANGE_LOCK))])
                with self.read_ahead():
                    self._run_steps()
        except GuardRefused as error:
            self.log.write(Phase.REFUSED, result=str(error))
            if error.overridable:
                self.waivable = (CHANGE_LOCK,)
            return Result(self.plan, Outcome.REFUSED, str(error), overridable=error.overridable)
        except _PlanStopped as end:
            if self.cancel.is_set() and end.outcome is Outcome.CANCELLED:
                return self._cancelled(end)
            return self._failure(end)
        except AuditError as error:
            # If steps have already completed, return a result that lists them instead of raising.
            if not self.index:
                raise
            text = f"stopped before step {self.index + 1} of {len(self.plan.steps)}: {error}"
            return self._failure(_PlanStopped(Outcome.FAILED, text))
        return self._success()

    def _run_steps(self) -> None:
        if not only_reads(self.plan.steps):
            self.closing_check = self._begin_closing_check()

        try:
            for index in range(len(self.plan.steps)):
                self.index = index
                # Reread the step, because an earlier step may have filled in a member ID.
                self._step(self.plan.steps[index])
        finally:
            self._end_steps_ahead()
            self._end_plan(is_done=len(self.results) == len(self.plan.steps))

    def _begin_closing_check(self) -> ClosingCheck:
        """Record what works before the plan. A remote cluster is polled for the first guards meanwhile."""
        if not is_reusable(self.context, self.context.state(), time.monotonic()):
            return ClosingCheck(self.context)

        with Tasks("plan") as tasks:
            recording = tasks.submit("service", partial(ClosingCheck, self.context))
            try:
                self.state = self._fresh()
            except EtcdtuiError:
                # The guards poll again, and report the error.
                return recording.result()

        self.handed_on_at = time.monotonic()
        return recording.result()

    def _cancelled(self, stopped: _PlanStopped) -> Result:
        end = end_if_cancelled(self.plan, self.index, self.idle)
        result = replace(self._failure(stopped), goes_back=end.goes_back, is_too_late=end.is_too_late)
        if end.is_too_late:
            return replace(result, cause=f"too late to go back, the data is replaced; {result.cause}")
        return result

    def _failure(self, end: _PlanStopped) -> Result:
        """Return the result of a plan that stops at the current step."""
        done = self.plan.steps[: self.index]
        # Skip undo steps that the plan has already run, such as starting a node that it stopped.
        ran = {(step.verb, step.node) for step in done if step.has(Trait.STARTS | Trait.STOPS)}
        undos = [u for u in undo_steps(done, self.plan.steps[self.index :]) if (u.verb, u.node) not in ran]

        aftermath: tuple[str, ...] = ()
        if down := stopped_nodes(self.state) - self.idle - {end.described}:
            names = ", ".join(sanitize(name) for name in sorted(down, key=natural_order))
            aftermath = (f"{names} {'is' if len(down) == 1 else 'are'} stopped now",)

        return Result(
            self.plan,
            end.outcome,
            end.cause,
            self.index,
            end.overridable,
            end.loses_data,
            notes=tuple(self.notes),
            final=end.final,
            completed=f"done before: {', '.join(step.title for step in done)}" if done else "",
            to_undo=f"to undo: {', '.join(dict.fromkeys(step.title for step in undos))}" if undos else "",
            aftermath=aftermath,
            step_results=tuple(self.results),
        )

    def _success(self) -> Result:
        """Return the result of a plan whose steps are all done."""
        steps = self.plan.steps
        broken, remaining, needs_attention = self.closing
        is_incomplete = any(note.topic is Topic.INCOMPLETE for note in (*self.plan.notes, *self.notes))

        # The wait for dependents says nothing about etcd, so the result of the step before it is kept.
        shown = self.reports[-2:] if steps and steps[-1].is_a(WaitForDependents) else self.reports[-1:]
        planned = [
            note for note in self.plan.notes if note.kind is NoteKind.TASK or note.topic is Topic.BUDGET
        ]
        # An owner is resumed last, once its source has the change.
        notes = sorted((*planned, *self.notes), key=lambda note: note.topic is Topic.OWNER)
        result = Result(
            self.plan,
            Outcome.DONE,
            "; ".join(shown) if steps else "there was nothing to do",
            len(steps),
            notes=tuple(dict.fromkeys(notes)),
            step_results=tuple(self.results),
            broken=broken,
            remaining=remaining,
            needs_attention=needs_attention or is_incomplete,
        )
        if not broken or self.closing_check is None:
            return result

        cause = "; ".join(condition.problem for condition in broken)
        steps = tuple(step for step in steps if not step.is_a(RepeatClosingCheck))
        try:
            # With a failed step, the plan stays in the store, so that it can be undone or checked again.
            self.log.update(replace(self.plan, steps=(*steps, check_step(self.closing_check.required))))
            self.log.write(Phase.BEGIN, len(steps), before=self.state)
            self.log.write(Phase.END, len(steps), outcome=Outcome.FAILED, result=cause)
        except AuditError as error:
            result = replace(result, aftermath=(f"and {error}",))
        return replace(result, outcome=Outcome.FAILED, cause=cause)

    def _end_plan(self, *, is_done: bool) -> None:
        """Let the provider revert its temporary changes. A failure does not change the plan's outcome."""
        if is_done:
            self.notes += node_records.finish(self.plan, self.context)
            if self.clean_up is not None:
                self.notes += self.clean_up(self.plan, self.context)
        provider = self.context.provider
        if not self.has_begun or only_reads(self.plan.steps) or provider.orchestration is None:
            return
        try:
            with extended_timeouts():
                self.notes += provider.orchestration.owner.end_plan()
                if is_done and any(note.topic is Topic.KEEP_CHANGE for note in self.plan.notes):
                    self.notes += provider.orchestration.owner.tasks_to_keep()
        except EtcdtuiError as error:
            self.notes.append(task(f"the cleanup failed, and the next plan retries it: {error}"))

    def _note_lock(self, text: str) -> None:
        self.log.write(Phase.LOCK, result=text)

    def _check_override(self) -> None:
        if self.consent.names_other_cluster(self.plan.accepted_names):
            text = f"wrong cluster name: type {sanitize(self.plan.short_name)!r}"
            self.log.write(Phase.REFUSED, result=text)
            raise _PlanStopped(Outcome.REFUSED, text, overridable=True)

    # -- one step --------------------------------------------------------------------------

    def _begin(self, step: Step) -> None:
        self.log.is_optional = self._owes_start(self.index)
        self._check_cancel(step)
        with self._logged("guards"):
            self._require_preconditions(step)
        self._check_cancel(step)

        if self.closing_check is not None and self.index == 0:
            self.closing_check.expect(self.plan, self.state)
        self.log.write(Phase.BEGIN, self.index, before=self.state, commands=step.commands)
        self.log.is_optional |= self._owes_start(self.index + 1)
        self.has_begun = True
        self.losses_before = self.link.losses
        self.notes += node_records.before_step(self.plan, self.index, self.context)

    def _step(self, step: Step) -> None:
        if self.index not in self.ahead:
            self._begin(step)

        before = self.state
        try:
            result = self._execute(step)
            text = self._verify(self.plan.steps[self.index], sanitize(result.text))
        except _PlanStopped as end:
            self._end_step(end.outcome, end.cause, before)
            raise

        notes = list(result.notes)
        if result.archive:
            notes.append(archived(step.node, result.archive))
        self.notes += notes
        self._end_step(Outcome.DONE, text, before, [note for note in notes if note.kind is NoteKind.TASK])

        if self.closing_check is not None and self.index == len(self.plan.steps) - 1:
            state = self.state if step.verify else None
            report = partial(self._report, StepPhase.VERIFY)
            with self._logged("closing check") as logged:
                self.closing = self.closing_check.run(self.plan, state, report, self.cancel.is_set)
                logged.outcome = "failed" if self.closing.broken else "ok"

        if self.after_steps is not None and self.index == len(self.plan.steps) - 1:
            with reporting_to(self._report_until_cancelled):
                self.after_steps(self.plan, (*self.results, result), self.context.state())

        self._report(StepPhase.DONE, text)
        self.results.append(result)
        self.reports.append(text)
        self.answered_at = None

    def _report_until_cancelled(self, text: str, fraction: float | None) -> None:
        if self.cancel.is_set():
            raise StepCancelled(text)
        self._report(StepPhase.VERIFY, text, fraction)

    def _owes_start(self, done: int) -> bool:
        """Return whether ending after `done` steps would leave members down, or half a rebuild."""
        is_rebuilding = self.plan.is_mid_rebuild or self.plan.has(Trait.FOUNDS)
        has_changed = any(
            s.has(Trait.STOPS | Trait.NEEDS_STOPPED_NODE | Trait.REPLACES_DATA | Trait.STARTS)
            for s in self.plan.steps[:done]
        )
        return (is_rebuilding and has_changed) or bool(down_after(self.plan, done, self.idle))

    def _end_step(
        self, outcome: Outcome, text: str, before: ClusterState, notes: Sequence[Note] = ()
    ) -> None:
        commands = self._commands_of(self.index)
        if commands.unreviewed:
            title = self.plan.steps[self.index].title
            self.notes.append(
                warning(f'"{title}" ran another command than the review showed: see the audit log')
            )
        try:
            self.log.write(
                Phase.END,
                self.index,
                outcome=outcome,
                result=text,
                before=before,
                after=self.state,
                commands=commands.logged,
                notes=notes,
            )
        except AuditError as error:
            # The step has already run, so the result must not claim that nothing was done.
            outcome = outcome if outcome is not Outcome.DONE else Outcome.FAILED
            raise _PlanStopped(outcome, f"{text}; then {error}") from error

    @property
    def _should_cancel(self) -> bool:
        """Return whether the plan was cancelled and can safely stop before the current step."""
        return self.cancel.is_set() and end_if_cancelled(self.plan, self.index, self.idle).steps == self.index

    def _check_cancel(self, step: Step) -> None:
        if self._should_cancel:
            text = f"cancelled before step {self.index + 1} of {len(self.plan.steps)}: {step.title}"
            self.log.write(Phase.CANCELLED, self.index, result=text)
            raise _PlanStopped(Outcome.CANCELLED, text)

    def _require_preconditions(self, step: Step, *, can_cancel: bool = True) -> None:
        """Ask the preconditions until they pass, the retry time runs out, or the operator overrides them."""
        self._report(StepPhase.GUARD, "reading the cluster", is_routine=True)
        deadline = self.link.clock() + (GUARD_WAIT_MIDWAY if self.index else GUARD_WAIT)
        while refused := self._refused_while_connected(step):
            is_decided = all(v.loses_data or self.consent.covers(v) for v in refused)
            can_retry = not is_decided and is_in_transition(self.state)
            if not can_retry or self.link.clock() >= deadline:
                self._refuse_or_override(step, refused)
                return
            time.sleep(CHECK_INTERVAL)
            if can_cancel and self._should_cancel:
                return
            self._report(StepPhase.GUARD, f"checking again: {refused[0].reason}")

    def _refused_while_connected(self, step: Step) -> list[Refusal]:
        """Like `_refused`, but asks again if it has asked without a connection."""
        for _ in range(MAX_LOSSES):
            try:
                refused = self._refused(step)
            except _PlanStopped as stopped:
                if stopped.final or not self._wait_for_link(step):
                    raise
                continue

            is_in_doubt = bool(refused) or self.link.is_in_doubt(step, self.state)
            if not (is_in_doubt and self._wait_for_link(step)):
                return refused
        return self._refused(step)

    def _refused(self, step: Step) -> list[Refusal]:
        """Return the refusals on a fresh state. Raises if the plan cannot continue at all."""
        if not self._take_handed_poll():
            self._poll(step)
        self._require_own_cluster(step)
        unmet = self._ask_nodes(step)

        if self.check_data and (self.index == 0 or self.plan.restarts_with_data(step)):
            self.state = self.check_data(self.state)

        is_last_read = self.answered_at is not None and time.monotonic() - self.answered_at <= MAX_STEP_GAP
        if takes_voter_away(step) and not is_last_read:
            self._poll(step, ends_moment=False)
        return [*self._ask_live(self.index), *unmet]

    def _require_own_cluster(self, step: Step) -> None:
        """Stop the plan if one of the `RUNNER_CHECKS` refuses."""
        now = self._before(self.index)
        answers = (answer for check in RUNNER_CHECKS for answer in check(now))
        try:
            for answer in answers:
                if isinstance(answer, Note):
                    self.notes.append(answer)
                elif not answer.ok:
                    self._refuse(step, answer.reason, final=answer.lift is Lift.NEW_PLAN)
        except PlanStale as stale:
            self.log.write(Phase.REFUSED, self.index, result=stale.message)
            raise

    def _before(self, index: int) -> BeforeStep:
        return BeforeStep(self.plan, index, self.state, self.context.provider, self.lock)

    def _take_handed_poll(self) -> bool:
        """Return whether the poll that has just ended is as good as a new one, only once."""
        handed_on_at, self.handed_on_at = self.handed_on_at, None
        has_just_ended = handed_on_at is not None and time.monotonic() - handed_on_at < MAX_STEP_GAP
        return has_just_ended and self._has_reusable_poll

    @property
    def _has_reusable_poll(self) -> bool:
        return is_reusable(self.context, self.state, self.polled_at)

    def _poll(self, step: Step, *, ends_moment: bool = True) -> None:
        if ends_moment:
            # If the last poll is too old, so are the reads that began with it.
            end_moment()
        try:
            self.state = self._fresh(settled=True)
        except EtcdtuiError as error:
            self._refuse(step, f"the cluster could not be read: {error}")

    def _ask_nodes(self, step: Step) -> tuple[Refusal, ...]:
        """Return the refusals of the preconditions that read the nodes. If that takes long, poll again."""
        began = time.monotonic()
        evaluation = self.preconditions.ask_nodes(self.plan, self.index, self.state)
        self.notes += (note for note in evaluation.notes if note not in self.notes)
        if time.monotonic() - began > MAX_POLL_AGE:
            self._poll(step)
        return evaluation.refusals

    def _ask_live(self, index: int) -> tuple[Refusal, ...]:
        """Return the refusals of the preconditions that read only the polled state."""
        evaluation = self.preconditions.ask_live(self.plan, index, self.state)
        for answer in evaluation.answers:
            _LOG.debug("%s guard %s: %s", self.plan.id, answer.check.name, "ok" if answer.ok else "refused")
        return evaluation.refusals

    def _refuse_or_override(self, step: Step, refused: list[Refusal]) -> None:
        """Stop the plan, unless the operator's consent covers all of these refusals."""
        if self.consent.is_given and (change := self._change_since_consent(refused)):
            self._refuse(step, f"{change}, and your consent was for the earlier members: make a new plan")

        left = self.consent.refusals_left(refused)
        if not left:
            self._waive(refused)
            return

        can_pass = all(v.yields_to_consent for v in left)
        loses_data = can_pass and any(v.loses_data for v in left)
        if can_pass:
            self.waivable = waivable(left)
        reasons = "; ".join(verdict.reason for verdict in left)
        is_final = any(verdict.lift is Lift.NEW_PLAN for verdict in left)
        self._refuse(
            step, reasons, overridable=can_pass and not loses_data, loses_data=loses_data, final=is_final
        )

    def _change_since_consent(self, refused: Sequence[Refusal]) -> str:
        """Describe a change of the members that voids the consent to these refusals, if there is one."""
        if self.index:
            # A plan that is under way stops only for an outage. Some pods replace their member in a restart.
            is_outage = any(verdict.lift is Lift.CONFIRMATION for verdict in refused)
            if not is_outage or has_member_scripts(self.context.provider):
                return ""
        return changed_membership(self.plan, self.state, self.index)

    def _waive(self, refused: Sequence[Refusal]) -> None:
        """Log refusals that the operator has consented to, and report each one once."""
        names = list(dict.fromkeys(verdict.check.name for verdict in refused))
        is_confirmed = self.consent.confirms_outage and all(
            verdict.lift is Lift.CONFIRMATION for verdict in refused
        )
        if is_confirmed:
            decision = "the outage was confirmed"
        elif any(verdict.loses_data for verdict in refused):
            decision = "data loss was accepted to override"
        elif self.consent.override is not None:
            decision = f"{self.consent.override!r} was typed to override"
        else:
            decision = f"waived {', '.join(names)}"
        text = f"{decision}: {'; '.join(verdict.reason for verdict in refused)}"
        self.log.write(Phase.OVERRIDE, self.index, result=text, before=self.state, waived=names)

        for verdict in refused:
            waiver = Waiver(verdict.check.name, verdict.reason)
            if waiver not in self.waived:
                self.waived.append(waiver)
                if not is_confirmed:
                    self._report(StepPhase.GUARD, waiver.sentence(), is_notice=True)

    def _refuse(
        self,
        step: Step,
        reason: str,
        *,
        overridable: bool = False,
        loses_data: bool = False,
        final: bool = False,
    ) -> None:
        self.log.write(Phase.REFUSED, self.index, result=reason, before=self.state)
        if not self.index:
            raise _PlanStopped(Outcome.REFUSED, reason, overridable=overridable, loses_data=loses_data)
        text = f"stopped before step {self.index + 1} of {len(self.plan.steps)} ({step.title}): {reason}"
        raise _PlanStopped(Outcome.FAILED, text, final=final)

    def _execute(self, step: Step) -> StepResult:
        """Run a step's executor, and store the arguments that it has changed."""
        self._report(StepPhase.RUN, step.call, is_routine=True)
        try:
            with (
                self._logged("run"),
                extended_timeouts(),
                cancellable_by(self.cancel),
                reporting_to(partial(self._report, StepPhase.RUN), self._register),
            ):
                result = self._run_across_losses(step)
            if result.args:
                step = self.plan.steps[self.index]
                updated = replace(step, args={**step.args, **result.args})
                self._update((*self.plan.steps[: self.index], updated, *self.plan.steps[self.index + 1 :]))
        except EtcdtuiError as error:
            raise self._stopped_by(error, step) from error
        finally:
            end_moment()
        return result

    def _run_across_losses(self, step: Step) -> StepResult:
        """Run the current step. If it fails and the connection was lost, wait for that, and finish it."""
        attempt = self._run_with_companions
        losses = self.losses_before
        for _ in range(MAX_LOSSES):
            try:
                return attempt()
            except EtcdtuiError as error:
                if error.final or isinstance(error, StepCancelled) or not self._needs_link:
                    raise
                self._wait_for_link(step, Outcome.UNKNOWN)
                if self.link.losses == losses:
                    raise
            losses = self.link.losses
            attempt = partial(self._finish_interrupted, step)
        return attempt()

    def _finish_interrupted(self, step: Step) -> StepResult:
        """Repeat a step unless it has taken effect. As in a resume, its executor checks before it acts."""
        self.state = self._fresh(settled=True)
        if has_taken_effect(step, self.state):
            return StepResult("it took effect although the connection was lost")

        step = self.plan.steps[self.index]
        step = replace(step, guards=tuple(g for g in step.guards if not g.has(Trait.FAILS_WHEN_DONE)))
        self._update((*self.plan.steps[: self.index], step, *self.plan.steps[self.index + 1 :]))
        try:
            self._require_preconditions(step, can_cancel=False)
        except (_PlanStopped, PlanStale) as refusal:
            # A refusal of the first step would claim that nothing was changed.
            cause = refusal.cause if isinstance(refusal, _PlanStopped) else refusal.message
            raise _PlanStopped(Outcome.FAILED, f"after a lost connection: {cause}") from None

        self.log.write(Phase.BEGIN, self.index, before=self.state, commands=step.commands)
        self._report(StepPhase.RUN, step.call, is_routine=True)
        return self._run_executor(self.index)

    def _run_with_companions(self) -> StepResult:
        """Run the current step and its `companions`. Even after a failure, wait until all have ended."""
        if (outcome := self.ahead.pop(self.index, None)) is not None:
            return outcome.result()

        indexes = companions(self.plan, self.index, self.state)
        if not indexes or not (has_hosts(self.context.provider) or has_pods(self.context.provider)):
            return self._run_executor(self.index)
        if not all(parallel("guards", self._is_clear, indexes)):
            # A step with an objection waits for its turn, where the objection is retried or reported.
            return self._run_executor(self.index)

        with Tasks("plan") as tasks:
            for index in indexes:
                self.log.write(
                    Phase.BEGIN, index, before=self.state, commands=self.plan.steps[index].commands
                )
                self.ahead[index] = tasks.submit("step", partial(self._run_silently, index))
            return self._run_executor(self.index)

    def _is_clear(self, index: int) -> bool:
        """Return whether a later step passes its checks. The current step has checked the cluster."""
        objections = list(check_own_data(self._before(index)))
        return not objections and not self._ask_live(index)

    def _run_silently(self, index: int) -> StepResult:
        with reporting_to(lambda _text, _fraction: None):
            return self._run_executor(index)

    def _run_executor(self, index: int) -> StepResult:
        with observed_by(self._commands_of(index)):
            return execute(self.plan.steps[index], self.context, self.executors)

    def _end_steps_ahead(self) -> None:
        """Log the companions of a failed step. They were not verified, so `resume` checks them."""
        for index, outcome in self.ahead.items():
            text = sanitize(str(outcome.exception() or outcome.result().text))
            result = f"not verified: {text}"
            commands = self._commands_of(index).logged
            self.log.write(Phase.END, index, outcome=Outcome.UNKNOWN, result=result, commands=commands)

    def _commands_of(self, index: int) -> _StepCommands:
        return self.commands.setdefault(index, _StepCommands(self.plan, index, self.context.provider))

    def _stopped_by(self, error: EtcdtuiError, step: Step) -> _PlanStopped:
        text = sanitize(str(error))
        if isinstance(error, StepCancelled):
            return _PlanStopped(Outcome.CANCELLED, f"{step.title}: cancelled with {text}")
        is_refusal = isinstance(error, PlanStale) or (isinstance(error, GuardRefused) and only_reads([step]))
        if is_refusal and not self.index:
            # Nothing was changed, so there is nothing to resume.
            return _PlanStopped(Outcome.REFUSED, text)
        sent = isinstance(error, OutcomeUnknown) or (
            isinstance(error, EtcdError) and may_have_happened(error)
        )
        if sent and not only_reads([step]):
            text = f"{step.title}: sent, but the result is unknown: {text}"
            return _PlanStopped(Outcome.UNKNOWN, f"{text}; check the cluster before trying again")
        text = f"{step.title}: {text}{self._state_of(step)}"
        return _PlanStopped(Outcome.FAILED, text, final=error.final, described=step.node)

    def _update(self, steps: tuple[Step, ...]) -> None:
        self.plan = replace(self.plan, steps=steps)
        self.log.update(self.plan)

    def _register(self, peer_urls: Sequence[str], member: int) -> None:
        """In all steps, replace a new member's peer URLs with its ID, in memory and on disk."""
        self._update(bind_member(self.plan.steps, peer_urls, member))

    def _verify(self, step: Step, did: str) -> str:
        """Evaluate a step's verification until it succeeds, fails permanently or times out.

        Args:
            did: the text of the executor's result.
        """
        if (check := step.verify) is None:
            return did
        idle = IdleBreaker(self.context)

        # A wait has changed nothing since the poll for its guards.
        reuses_poll = step.is_a(Wait)
        not_before: float | None = None

        def pause(seconds: float) -> None:
            nonlocal not_before
            not_before = wait_for_next_poll(self.context, seconds)

        def evaluate() -> CheckResult:
            nonlocal reuses_poll
            if self.lock is not None:
                self.lock.confirm_ahead(self.state, step)
            if not (reuses_poll and self._has_reusable_poll):
                self.state = self._fresh(not_before=not_before)
            reuses_poll = False

            if self.link.is_in_doubt(step, self.state) and self._wait_for_link(step, Outcome.UNKNOWN):
                self.state = self._fresh()
            state = self.state
            if split := stop_foreign_nodes(self.context.provider, self.plan, self.index + 1, state):
                raise _PlanStopped(Outcome.FAILED, f"{step.title}: {split}", final=True)
            idle.observe(state)
            return run_check(check, state)

        with self._logged(f"verify {check.name}") as logged:
            end, result = wait_for(
                evaluate,
                step.verify_timeout,
                lambda text: self._report(StepPhase.VERIFY, text),
                lambda error: f"the cluster could not be read: {sanitize(str(error))}",
                lambda: self.cancel.is_set() and can_end_wait(self.plan, self.index),
                self.link.clock,
                pause,
            )
            logged.outcome = end.name.lower()

        if end is WaitEnd.DONE:
            self.handed_on_at = time.monotonic()
            return f"{did}; {result.text}" if did else result.text
        if end is WaitEnd.CANCELLED:
            raise _PlanStopped(Outcome.CANCELLED, f"{step.title}: cancelled: {result.text}")
        but = f"{did}, but " if did else ""
        later = f"{step.verify_timeout:g} s later: " if end is WaitEnd.TIMED_OUT else ""
        raise _PlanStopped(Outcome.FAILED, f"{step.title}: {but}{later}{result.text}", final=result.final)

    # -- a lost connection -----------------------------------------------------------------

    @property
    def _needs_link(self) -> bool:
        """Return whether giving up in the current step could leave members stopped."""
        if not self.has_begun:
            return False
        if self.plan.mode.continues and any(s.has(Trait.STARTS) for s in self.plan.steps[self.index :]):
            return True
        return self._owes_start(self.index) or self._owes_start(self.index + 1)

    def _wait_for_link(self, step: Step, outcome: Outcome = Outcome.FAILED) -> bool:
        """Return whether the plan has waited for a lost connection. It ends with `outcome` on a timeout."""
        try:
            return self._needs_link and self.link.wait(step)
        except LinkTimeout as timeout:
            self.log.write(Phase.LINK, self.index, result=str(timeout))
            raise _PlanStopped(outcome, f"{step.title}: {timeout}") from None

    def _report_link(self, text: str, is_notice: bool) -> None:
        if is_notice:
            self.log.write(Phase.LINK, self.index, result=text)
        self._report(self.phase, text, is_notice=is_notice)

    # -- helpers ---------------------------------------------------------------------------

    def _fresh(self, *, settled: bool = False, not_before: float | None = None) -> ClusterState:
        """Return a fresh state. Members without a poll since this call, or `not_before`, are unknown."""
        self.polled_at = requested_at = time.monotonic() if not_before is None else not_before
        state = self.context.settled(fresh=True) if settled else self.context.fresh(not_before=requested_at)
        self.answered_at = time.monotonic()

        rows = tuple(_unknown_if_older(row, requested_at) for row in state.rows)
        return _without_old_stops(replace(state, rows=rows))

    def _logged(self, phase: str) -> timed:
        """Log a phase of the current step. Titles, arguments and results can hold stored values."""
        step = self.plan.steps[self.index]
        node = f" on {step.node}" if step.node else ""
        return timed(_LOG, f"{self.plan.id} step {self.index + 1} {step.verb}{node}, {phase}")

    def _state_of(self, step: Step) -> str:
        """Return a suffix for a failure message that gives the current state of the step's node."""
        try:
            self.state = self._fresh()
        except EtcdtuiError:
            return "; its current state could not be read"
        node = self.state.node(step.node)
        if node is None:
            return ""
        return f"; {sanitize(node.name)} is {node.run_state} now{node_detail(node)}"

    def _report(
        self,
        phase: StepPhase,
        text: str,
        fraction: float | None = None,
        *,
        is_routine: bool = False,
        is_notice: bool = False,
    ) -> None:
        self.phase = phase
        if self.progress is None:
            return

        begun = self.index if phase is StepPhase.GUARD else self.index + 1
        report = Progress(
            self.index,
            len(self.plan.steps),
            phase,
            text,
            end=end_if_cancelled(self.plan, begun, self.idle),
            title=self.plan.steps[self.index].title,
            plan_title=self.plan.title,
            is_routine=is_routine,
            fraction=fraction,
            is_notice=is_notice,
            plan=self.plan,
        )
        self.progress(report)


def _unknown_if_older(row: EndpointRow, not_before: float) -> EndpointRow:
    reading = row.reading
    if not reading.answered or reading.read_at is None or reading.read_at >= not_before:
        return row

    unknown = replace(reading, outcome=State.UNKNOWN, reason="timed out waiting for a fresh status")
    return replace(row, reading=unknown)


def _without_old_stops(state: ClusterState) -> ClusterState:
    """If the nodes were not listed, the state has their last list. A stopped one may be running by now."""
    if not state.provider_error:
        return state
    unknown = {
        node.name: replace(node, run_state=RunState.UNKNOWN, detail=state.provider_error)
        for node in state.nodes
        if node.run_state.has_ended
    }
    rows = (
        replace(row, node=unknown.get(row.node.name, row.node)) if row.node else row for row in state.rows
    )
    return replace(state, nodes=tuple(unknown.get(node.name, node) for node in state.nodes), rows=tuple(rows))
