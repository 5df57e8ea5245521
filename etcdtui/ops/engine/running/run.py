"""The state that all phases of a running plan share: its position, its records and its operator."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, replace

from etcdtui.debug_log import logger, timed
from etcdtui.model.notes import Note
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.cancelling import (
    down_after,
    end_if_cancelled,
    stopped_nodes,
)
from etcdtui.ops.engine.executors import (
    Context,
)
from etcdtui.ops.engine.link import Link, LinkTimeout
from etcdtui.ops.engine.lock import HeldLock
from etcdtui.ops.engine.plan import (
    Outcome,
    Plan,
    Step,
)
from etcdtui.ops.engine.plan_log import PlanLog
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.running.polls import poll
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.engine.safety.runner_checks import BeforeStep

_LOG = logger("plans")


@dataclass
class PlanStopped(Exception):
    """Raised inside a step to stop the plan. See `Result` for the fields."""

    outcome: Outcome
    cause: str
    overridable: bool = False
    loses_data: bool = False
    final: bool = False
    described: str = ""
    """The node whose current state the cause describes."""


class Run:
    """One execution of a plan."""

    def __init__(
        self,
        plan: Plan,
        context: Context,
        log: PlanLog,
        progress: Callable[[Progress], None] | None,
        cancel: threading.Event,
    ) -> None:
        self.plan = plan
        """The plan with the arguments that its executors have recorded so far."""
        self.context = context
        self.log = log
        self.cancel = cancel
        self._progress = progress

        self.index = 0
        self.has_begun = False
        self._phase = StepPhase.GUARD
        self.notes: list[Note] = []
        self.lock: HeldLock | None = None

        self.state = context.state()
        """The last poll of this run."""
        self.idle = stopped_nodes(self.state)
        """The nodes that were already stopped before the plan."""
        self.link = Link(plan, context, self._report_link)

    def poll(self, *, settled: bool = False, not_before: float | None = None) -> None:
        self.state = poll(self.context, settled=settled, not_before=not_before)

    @property
    def step(self) -> Step:
        return self.plan.steps[self.index]

    def update(self, steps: tuple[Step, ...]) -> None:
        self.plan = replace(self.plan, steps=steps)
        self.log.update(self.plan)

    def update_step(self, step: Step) -> None:
        """Replace the current step, in memory and on disk."""
        self.update((*self.plan.steps[: self.index], step, *self.plan.steps[self.index + 1 :]))

    def owes_start(self, done: int) -> bool:
        """Return whether ending after `done` steps would leave members down, or half a rebuild."""
        is_rebuilding = self.plan.is_mid_rebuild or self.plan.has(Trait.FOUNDS)
        has_changed = any(
            s.has(Trait.STOPS | Trait.NEEDS_STOPPED_NODE | Trait.REPLACES_DATA | Trait.STARTS)
            for s in self.plan.steps[:done]
        )
        return (is_rebuilding and has_changed) or bool(down_after(self.plan, done, self.idle))

    @property
    def should_cancel(self) -> bool:
        """Return whether the plan was cancelled and can safely stop before the current step."""
        return self.cancel.is_set() and end_if_cancelled(self.plan, self.index, self.idle).steps == self.index

    def before_step(self, index: int) -> BeforeStep:
        return BeforeStep(self.plan, index, self.state, self.context.provider, self.lock)

    @property
    def needs_link(self) -> bool:
        """Return whether giving up in the current step could leave members stopped."""
        if not self.has_begun:
            return False
        if self.plan.mode.continues and any(s.has(Trait.STARTS) for s in self.plan.steps[self.index :]):
            return True
        return self.owes_start(self.index) or self.owes_start(self.index + 1)

    def wait_for_link(self, step: Step, outcome: Outcome = Outcome.FAILED) -> bool:
        """Return whether the plan has waited for a lost connection. It ends with `outcome` on a timeout."""
        try:
            return self.needs_link and self.link.wait(step)
        except LinkTimeout as timeout:
            self.log.write(Phase.LINK, self.index, result=str(timeout))
            raise PlanStopped(outcome, f"{step.title}: {timeout}") from None

    def _report_link(self, text: str, is_notice: bool) -> None:
        if is_notice:
            self.log.write(Phase.LINK, self.index, result=text)
        self.report(self._phase, text, is_notice=is_notice)

    def logged(self, phase: str) -> timed:
        """Log a phase of the current step. Titles, arguments and results can hold stored values."""
        step = self.step
        node = f" on {step.node}" if step.node else ""
        return timed(_LOG, f"{self.plan.id} step {self.index + 1} {step.verb}{node}, {phase}")

    def report(
        self,
        phase: StepPhase,
        text: str,
        fraction: float | None = None,
        *,
        is_routine: bool = False,
        is_notice: bool = False,
    ) -> None:
        self._phase = phase
        if self._progress is None:
            return

        begun = self.index if phase is StepPhase.GUARD else self.index + 1
        report = Progress(
            self.index,
            len(self.plan.steps),
            phase,
            text,
            end=end_if_cancelled(self.plan, begun, self.idle),
            title=self.step.title,
            plan_title=self.plan.title,
            is_routine=is_routine,
            fraction=fraction,
            is_notice=is_notice,
            plan=self.plan,
        )
        self._progress(report)
