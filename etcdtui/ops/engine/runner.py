"""Executes a plan step by step. Only one plan runs per cluster at a time.

Each step is written to the audit log before it runs, but a failed write never keeps members down.
A step that may have taken effect is sent again only after a lost connection, with the checks of a resume.
After the last step, the closing check decides whether the plan has succeeded.
"""

import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial

from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import logger, timed
from etcdtui.errors import (
    AuditError,
    EtcdtuiError,
    GuardRefused,
    StepCancelled,
)
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, StepResult, Topic, archived, task, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.consent import CHANGE_LOCK, NO_CONSENT, Consent
from etcdtui.ops.engine.executors import (
    EXECUTORS,
    Context,
    Executor,
    only_reads,
    reporting_to,
)
from etcdtui.ops.engine.lock import held
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.ops.engine.plan_log import PlanLog
from etcdtui.ops.engine.preconditions import RunningChecks
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.running.execution import Execution
from etcdtui.ops.engine.running.gate import CheckData, Gate
from etcdtui.ops.engine.running.polls import can_share
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.engine.running.results import DoneStep, cancellation, failed_closing, failure, success
from etcdtui.ops.engine.running.run import PlanStopped, Run
from etcdtui.ops.engine.running.verification import verify
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.engine.safety.closing import Closing, ClosingCheck
from etcdtui.providers.timeouts import extended_timeouts
from etcdtui.tasks import Tasks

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


@dataclass(frozen=True, slots=True)
class Hooks:
    """The work of the layers above the engine during a plan."""

    check_data: CheckData | None = None
    """Updates `ClusterState.data_loss` before the first step and before each restart."""
    after_steps: Callable[[Plan, Sequence[StepResult], ClusterState], None] | None = None
    """Follows the closing check, under the lock. It must catch the StepCancelled of its progress reports."""
    clean_up: Callable[[Plan, Context], Sequence[Note]] | None = None
    """Is called once the plan is done, under the lock. It returns tasks."""


@dataclass(frozen=True, slots=True)
class Runner:
    """Executes reviewed plans on one cluster."""

    context: Context
    preconditions: RunningChecks
    lock: ChangeLock | None = None
    """Prevents other consoles from changing the cluster at the same time. None disables locking."""
    store: PlanStore | None = None
    """Persists a plan so that it can be resumed after an interruption. None disables this."""
    hooks: Hooks = Hooks()
    executors: Mapping[str, Executor] = field(default_factory=lambda: EXECUTORS)

    def run(
        self,
        plan: Plan,
        consent: Consent = NO_CONSENT,
        progress: Callable[[Progress], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        """Execute a plan, blocking until it finishes. Each refusal that `consent` waives is logged.

        Cancellation takes effect between steps; see `Progress.end`. If `Result.goes_back`, nodes may be
        stopped, and the caller must undo the plan.

        Raises:
            PlanStale: the endpoints belong to another cluster, or a member is gone. Nothing was changed.
            AuditError: the audit log cannot be written. Nothing was changed.
        """
        for step in plan.steps:
            if step.verb not in self.executors:
                return Result(plan, Outcome.REFUSED, f"this version of etcdtui has no step {step.verb!r}")

        try:
            with timed(_LOG, f"{plan.id} {plan.action}") as logged, one_plan_per_cluster(plan):
                log = PlanLog(plan, self.context, self.store)
                run = Run(plan, self.context, log, progress, cancel or threading.Event())
                gate = Gate(run, self.preconditions, consent, self.hooks.check_data)
                steps = _Steps(run, gate, Execution(run, gate, self.executors), self.hooks)

                result = steps.run(None if only_reads(plan.steps) else self.lock)
                result = log.end(replace(result, waivable=gate.waivable, waived=tuple(gate.waived)))
                logged.outcome = result.outcome
                return result
        except GuardRefused as error:
            return Result(plan, Outcome.REFUSED, str(error))


class _Steps:
    """Takes one run through its steps."""

    def __init__(self, run: Run, gate: Gate, execution: Execution, hooks: Hooks) -> None:
        self._run = run
        self._gate = gate
        self._execution = execution
        self._hooks = hooks
        self._done: list[DoneStep] = []
        self._closing_check: ClosingCheck | None = None
        self._closing = Closing()

    def run(self, lock: ChangeLock | None) -> Result:
        """Execute the steps in order until all are done or one stops the plan."""
        run = self._run
        try:
            self._check_override()
            run.log.write(Phase.PLAN, before=run.state)
            run.log.reserve()
            is_waived = self._gate.consent.waives(CHANGE_LOCK)
            with Tasks("plan") as tasks:
                baseline = self._begin_baseline(tasks)
                with held(lock, run.plan, run.context, self._note_lock, overridden=is_waived) as run.lock:
                    for reason in run.lock.waived:
                        self._gate.waive([replace(Refusal(reason), check=CHANGE_LOCK)])
                    self._closing_check = baseline()
                    self._run_steps()
        except GuardRefused as error:
            run.log.write(Phase.REFUSED, result=str(error))
            if error.overridable:
                self._gate.waivable = (CHANGE_LOCK,)
            return Result(run.plan, Outcome.REFUSED, str(error), overridable=error.overridable)
        except PlanStopped as end:
            if run.cancel.is_set() and end.outcome is Outcome.CANCELLED:
                return cancellation(run, self._done, end)
            return failure(run, self._done, end)
        except AuditError as error:
            # If steps have already completed, return a result that lists them instead of raising.
            if not run.index:
                raise
            text = f"stopped before step {run.index + 1} of {len(run.plan.steps)}: {error}"
            return failure(run, self._done, PlanStopped(Outcome.FAILED, text))

        result = success(run, self._done, self._closing)
        if result.broken and self._closing_check is not None:
            return failed_closing(run, result, self._closing_check)
        return result

    def _run_steps(self) -> None:
        run = self._run
        last_poll: ClusterState | None = run.context.state()
        try:
            for index in range(len(run.plan.steps)):
                run.index = index
                self._step(run.step, last_poll)
                last_poll = run.state if run.step.verify else None
        finally:
            self._execution.end_steps_ahead()
            self._end_plan(is_done=len(self._done) == len(run.plan.steps))

    def _begin_baseline(self, tasks: Tasks) -> Callable[[], ClosingCheck | None]:
        """Return a call for what works before the plan. A stable remote cluster is read beside the locks."""
        context = self._run.context
        if only_reads(self._run.plan.steps):
            return lambda: None
        record = partial(ClosingCheck, context)
        return tasks.submit("service", record).result if can_share(context, context.state()) else record

    def _end_plan(self, *, is_done: bool) -> None:
        """Let the provider revert its temporary changes. A failure does not change the plan's outcome."""
        run = self._run
        if is_done:
            run.notes += node_records.finish(run.plan, run.context)
            if self._hooks.clean_up is not None:
                run.notes += self._hooks.clean_up(run.plan, run.context)
        provider = run.context.provider
        if not run.has_begun or only_reads(run.plan.steps) or provider.orchestration is None:
            return
        try:
            with extended_timeouts():
                run.notes += provider.orchestration.owner.end_plan()
                if is_done and any(note.topic is Topic.KEEP_CHANGE for note in run.plan.notes):
                    run.notes += provider.orchestration.owner.tasks_to_keep()
        except EtcdtuiError as error:
            run.notes.append(task(f"the cleanup failed, and the next plan retries it: {error}"))

    def _note_lock(self, text: str) -> None:
        self._run.log.write(Phase.LOCK, result=text)

    def _check_override(self) -> None:
        if self._gate.consent.names_other_cluster(self._run.plan.accepted_names):
            text = f"wrong cluster name: type {sanitize(self._run.plan.short_name)!r}"
            self._run.log.write(Phase.REFUSED, result=text)
            raise PlanStopped(Outcome.REFUSED, text, overridable=True)

    def _begin(self, step: Step, last_poll: ClusterState | None) -> None:
        run = self._run
        run.log.is_optional = run.owes_start(run.index)
        self._check_cancel(step)
        with run.logged("guards"):
            self._gate.require(step, last_poll)
        self._check_cancel(step)

        if self._closing_check is not None and run.index == 0:
            self._closing_check.expect(run.plan, run.state)
        run.log.write(Phase.BEGIN, run.index, before=run.state, commands=step.commands)
        run.log.is_optional |= run.owes_start(run.index + 1)
        run.has_begun = True
        self._execution.begin()
        run.notes += node_records.before_step(run.plan, run.index, run.context)

    def _check_cancel(self, step: Step) -> None:
        run = self._run
        if run.should_cancel:
            text = f"cancelled before step {run.index + 1} of {len(run.plan.steps)}: {step.title}"
            run.log.write(Phase.CANCELLED, run.index, result=text)
            raise PlanStopped(Outcome.CANCELLED, text)

    def _step(self, step: Step, last_poll: ClusterState | None) -> None:
        run = self._run
        if not self._execution.has_run_ahead():
            self._begin(step, last_poll)

        before = run.state
        try:
            result = self._execution.execute(step)
            text = verify(run, sanitize(result.text), self._execution.acted_at())
        except PlanStopped as end:
            self._end_step(end.outcome, end.cause, before)
            raise

        notes = list(result.notes)
        if result.archive:
            notes.append(archived(step.node, result.archive))
        run.notes += notes
        self._end_step(Outcome.DONE, text, before, [note for note in notes if note.kind is NoteKind.TASK])

        if run.index == len(run.plan.steps) - 1:
            self._close(step, result)

        run.report(StepPhase.DONE, text)
        self._done.append(DoneStep(result, text))

    def _close(self, last: Step, result: StepResult) -> None:
        """Run the closing check and the hook that follows the last step."""
        run = self._run
        if self._closing_check is not None:
            state = run.state if last.verify else None
            report = partial(run.report, StepPhase.VERIFY)
            with run.logged("closing check") as logged:
                self._closing = self._closing_check.run(run.plan, state, report, run.cancel.is_set)
                logged.outcome = "failed" if self._closing.broken else "ok"

        if self._hooks.after_steps is not None:
            results = (*(step.result for step in self._done), result)
            with reporting_to(self._report_until_cancelled):
                self._hooks.after_steps(run.plan, results, run.context.state())

    def _report_until_cancelled(self, text: str, fraction: float | None) -> None:
        if self._run.cancel.is_set():
            raise StepCancelled(text)
        self._run.report(StepPhase.VERIFY, text, fraction)

    def _end_step(
        self, outcome: Outcome, text: str, before: ClusterState, notes: Sequence[Note] = ()
    ) -> None:
        run = self._run
        commands = self._execution.commands_of(run.index)
        if commands.unreviewed:
            title = run.step.title
            run.notes.append(
                warning(f'"{title}" ran another command than the review showed: see the audit log')
            )
        try:
            run.log.write(
                Phase.END,
                run.index,
                outcome=outcome,
                result=text,
                before=before,
                after=run.state,
                commands=commands.logged,
                notes=notes,
            )
        except AuditError as error:
            # The step has already run, so the result must not claim that nothing was done.
            outcome = outcome if outcome is not Outcome.DONE else Outcome.FAILED
            raise PlanStopped(outcome, f"{text}; then {error}") from error
