"""Runs the executor of a step, with the steps that may run beside it, and across a lost connection."""

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, field, replace
from functools import partial

from etcdtui.errors import (
    EtcdError,
    EtcdtuiError,
    FactsChanged,
    GuardRefused,
    OutcomeUnknown,
    PlanStale,
    StepCancelled,
)
from etcdtui.etcd.errors import may_have_happened
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.effects import has_taken_effect
from etcdtui.ops.engine.executors import (
    Executor,
    cancellable_by,
    execute,
    only_reads,
    reporting_to,
)
from etcdtui.ops.engine.fan_out import companions
from etcdtui.ops.engine.link import MAX_LOSSES
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.ops.engine.plan import (
    Outcome,
    Plan,
    Step,
    bind_member,
)
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.running.comparing import Comparisons
from etcdtui.ops.engine.running.gate import ONLY_PROCESSES, Gate
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.ops.engine.running.run import PlanStopped, Run
from etcdtui.ops.engine.safety.starts import require_reviewed_start
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts, has_pods
from etcdtui.providers.operation import Operation, StartMethod, observed_by
from etcdtui.providers.timeouts import extended_timeouts
from etcdtui.tasks import Tasks, parallel

MAX_RECHECKS = 3
"""A step fails if its node has changed again after this many further checks."""


@dataclass
class StepCommands:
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


class Execution:
    """Runs the executors of one run."""

    def __init__(self, run: Run, gate: Gate, executors: Mapping[str, Executor]) -> None:
        self._run = run
        self._gate = gate
        self._executors = executors
        self._comparisons = Comparisons(run, gate.preconditions.surveys)
        self._commands: dict[int, StepCommands] = {}
        """By the index of their step."""
        self._ahead: dict[int, Future[StepResult]] = {}
        """By index, the outcomes of the later steps that have run together with the current step."""
        self._losses_before = 0
        """`Link.losses` when the current step and its companions began."""

    def has_run_ahead(self) -> bool:
        """Return whether the current step has already run as the companion of an earlier one."""
        return self._run.index in self._ahead

    def acted_at(self) -> float | None:
        """Return a time since which the polls show the current step's change, if its executor knows one."""
        return self._comparisons.acted_at.get(self._run.index)

    def begin(self) -> None:
        """From now on, a lost connection may have interrupted the current step."""
        self._losses_before = self._run.link.losses

    def execute(self, step: Step) -> StepResult:
        """Run a step's executor, and store the arguments that it has changed."""
        run = self._run
        run.report(StepPhase.RUN, step.call, is_routine=True)
        try:
            with (
                run.logged("run"),
                extended_timeouts(),
                cancellable_by(run.cancel),
                reporting_to(partial(run.report, StepPhase.RUN), self._register),
            ):
                result = self._run_across_losses(step)
            if result.args:
                run.update_step(run.step.with_fields(**result.args))
        except EtcdtuiError as error:
            raise self._stopped_by(error, step) from error
        return result

    def _register(self, peer_urls: Sequence[str], member: int) -> None:
        """In all steps, replace a new member's peer URLs with its ID, in memory and on disk."""
        self._run.update(bind_member(self._run.plan.steps, peer_urls, member))

    def _run_across_losses(self, step: Step) -> StepResult:
        """Run the current step. If it fails and the connection was lost, wait for that, and finish it."""
        run = self._run
        attempt = partial(self._run_on_checked_facts, step, self._run_with_companions)
        losses = self._losses_before
        for _ in range(MAX_LOSSES):
            try:
                return attempt()
            except EtcdtuiError as error:
                if error.final or isinstance(error, StepCancelled) or not run.needs_link:
                    raise
                run.wait_for_link(step, Outcome.UNKNOWN)
                if run.link.losses == losses:
                    raise
            losses = run.link.losses
            attempt = partial(self._finish_interrupted, step)
        return attempt()

    def _run_on_checked_facts(self, step: Step, attempt: Callable[[], StepResult]) -> StepResult:
        """Run the current step. If it finds its node changed, it is checked again and repeated."""
        try:
            return attempt()
        except FactsChanged as error:
            change = error

        try:
            return self._check_and_repeat(step, change)
        except (PlanStopped, PlanStale, FactsChanged) as refusal:
            if not (remark := self._earlier_work(step)):
                raise
            # A refusal of the first step would claim that nothing was changed, and drop the stored plan.
            end = refusal if isinstance(refusal, PlanStopped) else self._stopped_by(refusal, step)
            cause = f"{end.cause}; {remark}"
            raise PlanStopped(Outcome.FAILED, cause, final=refusal.final, described=end.described) from None

    def _earlier_work(self, step: Step) -> str:
        """Describe any work that was done before a step raised FactsChanged, apart from earlier steps."""
        if not isinstance(step.args, ONLY_PROCESSES):
            return "the first attempt may have done a part of the step"
        if self._ahead and not self._run.index:
            return "the same step has already run on other nodes"
        return ""

    def _check_and_repeat(self, step: Step, change: FactsChanged) -> StepResult:
        run = self._run
        for _ in range(MAX_RECHECKS):
            text = f"{sanitize(change.message)}, so its checks are repeated"
            run.report(StepPhase.GUARD, text, is_notice=True)
            self._comparisons.renew(step)
            self._gate.preconditions.forget()
            self._gate.require(step, can_cancel=False)
            run.log.write(Phase.BEGIN, run.index, result=text, before=run.state, commands=step.commands)
            run.report(StepPhase.RUN, step.call, is_routine=True)
            try:
                return self._run_executor(run.index)
            except FactsChanged as error:
                change = error
        raise change

    def _finish_interrupted(self, step: Step) -> StepResult:
        """Repeat a step unless it has taken effect. As in a resume, its executor checks before it acts."""
        run = self._run
        run.poll(settled=True)
        if has_taken_effect(step, run.state):
            return StepResult("it took effect although the connection was lost")

        step = run.step
        step = replace(step, guards=tuple(g for g in step.guards if not g.has(Trait.FAILS_WHEN_DONE)))
        run.update_step(step)
        try:
            self._gate.require(step, can_cancel=False)
            run.log.write(Phase.BEGIN, run.index, before=run.state, commands=step.commands)
            run.report(StepPhase.RUN, step.call, is_routine=True)
            return self._run_on_checked_facts(step, partial(self._run_executor, run.index))
        except (PlanStopped, PlanStale, FactsChanged) as refusal:
            # A refusal of the first step would claim that nothing was changed.
            cause = refusal.cause if isinstance(refusal, PlanStopped) else refusal.message
            raise PlanStopped(Outcome.FAILED, f"after a lost connection: {cause}") from None

    def _run_with_companions(self) -> StepResult:
        """Run the current step and its `companions`. Even after a failure, wait until all have ended."""
        run = self._run
        if (outcome := self._ahead.pop(run.index, None)) is not None:
            return outcome.result()

        indexes = companions(run.plan, run.index, run.state)
        if not indexes or not (has_hosts(run.context.provider) or has_pods(run.context.provider)):
            return self._run_executor(run.index)
        if not all(parallel("guards", self._gate.is_clear, indexes)):
            # A step with an objection waits for its turn, where the objection is retried or reported.
            return self._run_executor(run.index)

        with Tasks("plan") as tasks:
            for index in indexes:
                run.log.write(Phase.BEGIN, index, before=run.state, commands=run.plan.steps[index].commands)
                self._ahead[index] = tasks.submit("step", partial(self._run_silently, index))
            return self._run_executor(run.index)

    def _run_silently(self, index: int) -> StepResult:
        with reporting_to(lambda _text, _fraction: None):
            return self._run_executor(index)

    def _run_executor(self, index: int) -> StepResult:
        commands = self.commands_of(index)
        earlier = list(commands.unreviewed), list(commands.starts)
        try:
            with observed_by(commands), self._comparisons.around(index):
                return execute(self._run.plan.steps[index], self._run.context, self._executors)
        except FactsChanged:
            # The commands of this attempt have not run.
            commands.unreviewed, commands.starts = earlier
            raise

    def end_steps_ahead(self) -> None:
        """Log the companions of a failed step. They were not verified, so `resume` checks them."""
        for index, outcome in self._ahead.items():
            text = sanitize(str(outcome.exception() or outcome.result().text))
            result = f"not verified: {text}"
            commands = self.commands_of(index).logged
            self._run.log.write(Phase.END, index, outcome=Outcome.UNKNOWN, result=result, commands=commands)

    def commands_of(self, index: int) -> StepCommands:
        return self._commands.setdefault(
            index, StepCommands(self._run.plan, index, self._run.context.provider)
        )

    def _stopped_by(self, error: EtcdtuiError, step: Step) -> PlanStopped:
        text = sanitize(str(error))
        if isinstance(error, StepCancelled):
            return PlanStopped(Outcome.CANCELLED, f"{step.title}: cancelled with {text}")
        is_refusal = isinstance(error, (PlanStale, FactsChanged))
        is_refusal |= isinstance(error, GuardRefused) and only_reads([step])
        if is_refusal and not self._run.index:
            # This run has changed nothing.
            return PlanStopped(Outcome.REFUSED, text)
        sent = isinstance(error, OutcomeUnknown) or (
            isinstance(error, EtcdError) and may_have_happened(error)
        )
        if sent and not only_reads([step]):
            text = f"{step.title}: sent, but the result is unknown: {text}"
            return PlanStopped(Outcome.UNKNOWN, f"{text}; check the cluster before trying again")
        text = f"{step.title}: {text}{self._state_of(step)}"
        return PlanStopped(Outcome.FAILED, text, final=error.final, described=step.node)

    def _state_of(self, step: Step) -> str:
        """Return a suffix for a failure message that gives the current state of the step's node."""
        try:
            self._run.poll()
        except EtcdtuiError:
            return "; its current state could not be read"
        node = self._run.state.node(step.node)
        if node is None:
            return ""
        return f"; {sanitize(node.name)} {node.run_state.phrase} now{node_detail(node)}"
