"""Evaluates preconditions: the checks that belong to a type of step, in new and in stored plans.

Unlike a guard, a precondition is not stored with its step, and it may read the nodes.
`etcdtui.ops.preconditions` lists them all.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, warning
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import StepArgs
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.cancelling import down_after
from etcdtui.ops.engine.guards import Answer
from etcdtui.ops.engine.plan import Plan, Refusal, Step
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.providers.base import Provider

REUSE_PERIOD = 10.0
"""Seconds for which the answers of a slow precondition count as fresh."""

Answers = Iterator[Answer | Unknown | Note]
"""Refusals, facts that could not be read, and notes for the review. No answer is a pass."""


class Moment(Enum):
    REVIEW = auto()
    START = auto()
    """Before the first step, with the change lock held."""
    STEP = auto()


class Repeat(Enum):
    """When a precondition is evaluated again after the plan's start."""

    NEVER = auto()
    """The plan's own steps change the answer."""
    BEFORE_STOP = auto()
    """Before its step, or before the stop that leads up to it, so that a refusal leaves no node down."""
    BEFORE_STEP = auto()


@dataclass(frozen=True, slots=True)
class Facts:
    """The input of a precondition."""

    plan: Plan
    steps: tuple[Step, ...]
    """The steps to judge: at first all of them, and later those that come next."""
    request: Request
    copies: CopyReader
    moment: Moment = Moment.REVIEW
    interrupted: InterruptedPlan | None = None
    """The plan that is resumed, undone or planned again."""
    executed: tuple[Step, ...] = ()
    """The steps that have run before `steps`, also in the plan that is resumed."""

    @property
    def state(self) -> ClusterState:
        return self.request.state

    @property
    def provider(self) -> Provider:
        return self.request.provider

    @property
    def is_diagnosis(self) -> bool:
        """Whether the plan only shows that a fix is possible. That must start nothing and ask nothing."""
        return self.request.reader is None

    @property
    def may_read_data(self) -> bool:
        return not (self.is_diagnosis and self.provider.inspector.needs_helper_pod)


@dataclass(frozen=True, slots=True)
class Precondition:
    name: str
    """The name under which the operator can waive it."""
    verbs: tuple[type[StepArgs], ...]
    """The types of steps that need it; empty for all."""
    check: Callable[[Facts], Answers]
    """May also raise GuardRefused or UsageError, which nothing waives."""
    repeat: Repeat = Repeat.BEFORE_STOP
    is_slow: Callable[[Provider], bool] = lambda _provider: False
    """Whether it takes seconds, so that it is not repeated within `REUSE_PERIOD`."""
    leads: bool = False
    """Whether its warnings come first, so that they are printed even with ``--yes``."""

    def applies_to(self, steps: Iterable[Step]) -> bool:
        return not self.verbs or any(step.is_a(*self.verbs) for step in steps)


class Evaluation(NamedTuple):
    refusals: tuple[Refusal, ...] = ()
    notes: tuple[Note, ...] = ()


def _evaluate(precondition: Precondition, facts: Facts) -> Evaluation:
    refusals = []
    notes = []
    for answer in precondition.check(facts):
        if isinstance(answer, Unknown):
            notes.append(warning(sanitize(f"not checked: {answer.reason}", 500)))
        elif isinstance(answer, Note):
            if facts.moment is Moment.REVIEW:
                notes.append(answer)
        elif not answer.ok:
            reason = sanitize(answer.reason)
            refusals.append(
                Refusal(precondition.name, reason, answer.overridable, answer.loses_data, answer.final)
            )
    return Evaluation(tuple(dict.fromkeys(refusals)), tuple(notes))


def review(table: Iterable[Precondition], facts: Facts) -> Plan:
    """Return the plan with the answers for its review. Raises GuardRefused, UsageError or ProviderError."""
    refusals: list[Refusal] = []
    notes = list(facts.plan.notes)
    for precondition in table:
        if precondition.applies_to(facts.steps):
            evaluation = _evaluate(precondition, facts)
            refusals += evaluation.refusals
            notes += evaluation.notes
            if precondition.leads:
                notes[:0] = (note for note in evaluation.notes if note.kind is NoteKind.WARNING)
    return replace(facts.plan, refusals=tuple(refusals), notes=tuple(dict.fromkeys(notes)))


class RunningChecks:
    """Evaluates the preconditions of one plan while it runs.

    Args:
        facts_of: returns the facts for all steps of a plan.
        reviewed_at: the monotonic time of the review; None if another process has made it.
    """

    def __init__(
        self,
        table: Sequence[Precondition],
        facts_of: Callable[[Plan, ClusterState], Facts],
        reviewed_at: float | None,
    ) -> None:
        self._table = table
        self._facts_of = facts_of
        self._passed_at: dict[Precondition, float | None] = dict.fromkeys(table, reviewed_at)

    def before_step(self, plan: Plan, index: int, state: ClusterState) -> Evaluation:
        """Judge all steps before the first one, and later the steps that come next."""
        facts = self._facts_of(plan, state)
        facts = replace(
            facts,
            moment=Moment.STEP if index else Moment.START,
            executed=(*facts.executed, *plan.steps[:index]),
        )

        refusals: list[Refusal] = []
        notes: list[Note] = []
        for precondition in self._table:
            steps = _due_steps(precondition.repeat, plan, index)
            if not steps or not precondition.applies_to(steps) or self._has_just_passed(precondition, facts):
                continue
            evaluation = self._attempt(precondition, replace(facts, steps=steps))
            self._passed_at[precondition] = time.monotonic() if not (index or evaluation.refusals) else None
            refusals += evaluation.refusals
            notes += (note for note in evaluation.notes if note not in plan.notes)
        return Evaluation(tuple(refusals), tuple(notes))

    def _has_just_passed(self, precondition: Precondition, facts: Facts) -> bool:
        passed_at = self._passed_at[precondition]
        if not precondition.is_slow(facts.provider) or passed_at is None:
            return False
        has_refused = any(refusal.check == precondition.name for refusal in facts.plan.refusals)
        return not has_refused and time.monotonic() - passed_at < REUSE_PERIOD

    def _attempt(self, precondition: Precondition, facts: Facts) -> Evaluation:
        try:
            return _evaluate(precondition, facts)
        except EtcdtuiError as error:
            # The same error would have refused a new plan.
            return Evaluation((Refusal(precondition.name, sanitize(str(error))),))


def _due_steps(repeat: Repeat, plan: Plan, index: int) -> tuple[Step, ...]:
    if index == 0:
        return plan.steps
    if repeat is Repeat.BEFORE_STEP:
        return (plan.steps[index],)
    if repeat is Repeat.NEVER or down_after(plan, index, ()):
        return ()

    end = index + 1
    while down_after(plan, end, ()):
        end += 1
    return plan.steps[index:end]
