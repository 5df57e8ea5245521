"""Asks preconditions: the checks before a step, in new and in stored plans.

`etcdtui.ops.preconditions` lists them all. Each is asked for the review, and again with the change lock held.
"""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from typing import Any, NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, warning
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import CheckArgs, StepArgs
from etcdtui.ops.arguments.reboot import RunCommand
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Answer, Lift, Refusal, refusal_of, refusals_in, warns
from etcdtui.ops.engine.assurances import Assurance
from etcdtui.ops.engine.cancelling import down_after
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.providers.base import Provider
from etcdtui.providers.survey import Surveys

REUSE_PERIOD = 10.0
"""Seconds for which the answers of a slow precondition count as fresh."""

Answers = Iterator[Answer | Note | Assurance]
"""Refusals, and notes and proofs for the review. An `Unknown` needs `required` or `optional`.

No answer is a pass, but promises nothing.
"""


def required(fact: Unknown, lift: Lift = Lift.WAIVER) -> Refusal:
    """Answer for a fact that could not be read, and without which a harm cannot be ruled out."""
    return Refusal(sanitize(f"not checked: {fact.reason}", 500), lift)


def optional(fact: Unknown) -> Refusal | Note:
    """Answer for a fact that only prevents an inconvenience. A read that should have worked refuses."""
    return required(fact) if fact.has_failed else warning(required(fact).reason)


class Moment(Enum):
    REVIEW = auto()
    START = auto()
    """Before the first step, with the change lock held."""
    STEP = auto()


class Repeat(Enum):
    """When a precondition is asked again. The review and the plan's start ask it about all steps."""

    NEVER = auto()
    """The plan's own steps change the answer."""
    BEFORE_STOP = auto()
    """Before its step, or before the stop that leads up to it, so that a refusal leaves no node down."""
    BEFORE_STEP = auto()
    ONLY_BEFORE_STEP = auto()
    """Earlier steps establish it, so the review and the start ask it only about the first step."""


@dataclass(frozen=True, slots=True)
class Facts:
    """The input of a precondition."""

    plan: Plan
    steps: tuple[Step, ...]
    """The steps to judge: at first all of them, and later those that come next."""
    request: Request
    moment: Moment = Moment.REVIEW
    interrupted: InterruptedPlan | None = None
    """The plan that is resumed, undone or planned again."""
    executed: tuple[Step, ...] = ()
    """The steps that have run before `steps`, also in the plan that is resumed."""
    index: int = 0
    """The number of steps of `plan` that have run."""
    unreadable_records: tuple[str, ...] = ()
    """The errors from reading the records of the cluster's earlier data."""
    readers: dict[Any, Any] = field(default_factory=dict)
    """The cache of `reader`, by class."""
    listed: CheckArgs | None = None
    """The entry of `Step.guards` to judge, if that is why the precondition is asked."""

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

    def arguments[C: CheckArgs](self, kind: type[C]) -> C:
        """Return the arguments that the planner has listed for this precondition."""
        if not isinstance(self.listed, kind):
            raise TypeError(f"the precondition is not asked about a {kind.__name__}")
        return self.listed

    def reader[R](self, kind: Callable[[Provider, ClusterState], R]) -> R:
        """Return the one reader of a class that all preconditions share, so that nothing is read twice."""
        if kind not in self.readers:
            self.readers[kind] = kind(self.provider, self.state)
        reader: R = self.readers[kind]
        return reader


@dataclass(frozen=True, slots=True)
class Precondition:
    name: str
    """The name under which the operator can waive it."""
    needed_by: tuple[type[StepArgs | CheckArgs], ...]
    """The types of steps that need it, or of the arguments that a step lists for it. Empty for all steps."""
    check: Callable[[Facts], Answers]
    """Raises an error only for an invalid input or a failed read."""
    repeat: Repeat = Repeat.BEFORE_STOP
    is_slow: Callable[[Provider], bool] = lambda _provider: False
    """Whether it takes seconds, so that it is not repeated within `REUSE_PERIOD`."""
    leads: bool = False
    """Whether its warnings come first."""
    is_live: bool = False
    """Whether it reads only the polled state. An open review then keeps its answer current."""

    def occasions(self, facts: Facts) -> list[Facts]:
        """Return the facts for each time that it must be asked about `facts.steps`."""
        if not self.needed_by or any(isinstance(step.args, self.needed_by) for step in facts.steps):
            return [facts]
        return [replace(facts, listed=check) for check in _listed_in(facts.steps) if self.takes(check)]

    def takes(self, check: CheckArgs) -> bool:
        return isinstance(check, self.needed_by)


Table = Sequence[Precondition]


def _listed_in(steps: Iterable[Step]) -> list[CheckArgs]:
    return [check for step in steps for check in step.guards]


# -- asking --------------------------------------------------------------------------------


class Evaluation(NamedTuple):
    answers: tuple[Answer, ...] = ()
    notes: tuple[Note, ...] = ()
    assurances: tuple[Assurance, ...] = ()
    may_have_read: bool = False
    """Whether a precondition for specific steps was asked. Only these can take long to read."""

    @property
    def refusals(self) -> tuple[Refusal, ...]:
        return tuple(refusals_in(self.answers))


def _when_due(precondition: Precondition, facts: Facts) -> list[Facts]:
    """Return the occasions of a precondition among the steps that it must judge now."""
    steps = _due_steps(precondition.repeat, facts.plan, facts.index)
    if facts.index and not steps:
        return []
    return precondition.occasions(replace(facts, steps=steps))


def _due_steps(repeat: Repeat, plan: Plan, index: int) -> tuple[Step, ...]:
    if index == 0 and repeat is not Repeat.ONLY_BEFORE_STEP:
        return plan.steps
    if repeat in (Repeat.BEFORE_STEP, Repeat.ONLY_BEFORE_STEP):
        return plan.steps[index : index + 1]
    if repeat is Repeat.NEVER or down_after(plan, index, ()):
        return ()

    end = index + 1
    while down_after(plan, end, ()):
        end += 1
    return plan.steps[index:end]


def _ask(precondition: Precondition, occasions: Iterable[Facts]) -> Evaluation:
    answers = []
    notes = []
    assurances = []
    for facts in occasions:
        for answer in map(_refuse_harm, precondition.check(facts)):
            if isinstance(answer, Assurance):
                assurances.append(answer)
            elif isinstance(answer, Note):
                if facts.moment is Moment.REVIEW:
                    notes.append(answer)
            elif isinstance(answer, Refusal) and answer.takes_place_of_review and not precondition.is_live:
                raise answer.as_error()
            else:
                named = replace(
                    answer, reason=sanitize(answer.reason), check=answer.check or precondition.name
                )
                if named not in answers:
                    answers.append(named)
    return Evaluation(tuple(answers), tuple(notes), tuple(assurances))


def _refuse_harm(answer: Answer | Note | Assurance) -> Answer | Note | Assurance:
    if isinstance(answer, Note) and answer.risk is not None:
        return refusal_of(answer.risk, answer.sentence())
    return answer


def check_harms(facts: Facts) -> Answers:
    """Refuse each harm that a planner has noted."""
    yield from (note for note in facts.plan.notes if note.risk is not None)


def _ask_live(table: Table, facts: Facts) -> list[Answer]:
    """Return the answers of the live preconditions. Those of a step come last, in the planner's order."""
    live = [precondition for precondition in table if precondition.is_live]
    answers: list[Answer] = []
    for precondition in live:
        answers += _ask(precondition, _when_due(precondition, facts)).answers

    remaining = facts.plan.steps[facts.index :]
    known = {precondition.name for precondition in live}
    for check in _listed_in(remaining[:1]):
        if check.name not in known and not any(precondition.takes(check) for precondition in table):
            text = f"unknown safety check {sanitize(check.name)!r}: the plan is from another etcdtui version"
            answers.append(Refusal(text, check=check.name))

    order = [check.name for check in _listed_in(remaining)]
    return sorted(answers, key=lambda answer: order.index(answer.check) if answer.check in order else -1)


def review(table: Table, facts: Facts) -> Plan:
    """Ask the preconditions that read the nodes, and return the plan with their answers.

    Raises GuardRefused, UsageError or ProviderError.
    """
    refusals: list[Refusal] = []
    notes = list(facts.plan.notes)
    assurances = list(facts.plan.assurances)
    for precondition in table:
        if not precondition.is_live and (due := _when_due(precondition, facts)):
            evaluation = _ask(precondition, due)
            refusals += evaluation.refusals
            notes += evaluation.notes
            assurances += evaluation.assurances
            if precondition.leads:
                notes[:0] = (note for note in evaluation.notes if note.kind is NoteKind.WARNING)
    return replace(
        facts.plan, refusals=tuple(refusals), notes=tuple(dict.fromkeys(notes)), assurances=tuple(assurances)
    )


def current_answers(table: Table, facts: Facts, *further: Answer) -> tuple[Answer, ...]:
    """Return the answers to show with a reviewed plan, refusals first. Reads nothing."""
    answers = (*_ask_live(table, facts), *facts.plan.refusals, *further)
    shown = (answer for answer in answers if answer.reason)
    return tuple(sorted(shown, key=lambda answer: (answer.ok, not warns(answer))))


class RunningChecks:
    """Asks the preconditions of one plan while it runs: first `ask_nodes`, then `ask_live` on a fresh poll.

    Args:
        facts_of: returns the facts for all steps of a plan.
        reviewed_at: the monotonic time of the review; None if another process has made it.
    """

    def __init__(
        self, table: Table, facts_of: Callable[[Plan, ClusterState], Facts], reviewed_at: float | None
    ) -> None:
        self._table = table
        self._facts_of = facts_of
        self._reviewed_at = reviewed_at
        self._passed_at: dict[Precondition, float | None] = dict.fromkeys(table, reviewed_at)
        self.surveys: Surveys = {}
        """The review's surveys, if this process has made it. Steps compare their nodes with them."""
        self.survey_again: Callable[[ClusterState], Surveys] = lambda _state: {}
        """Repeats the survey of the review."""

    def forget(self, *, keeps_review: bool = False) -> None:
        """Ask the due preconditions again, because a node or the cluster has changed since they passed."""
        self._passed_at = dict.fromkeys(self._table, self._reviewed_at if keeps_review else None)

    def ask_nodes(self, plan: Plan, index: int, state: ClusterState) -> Evaluation:
        """Ask the preconditions that read the nodes and are due before a step."""
        facts = self._facts_before(plan, index, state)
        asked = [
            entry
            for entry in self._table
            if not entry.is_live and _when_due(entry, facts) and not self._has_just_passed(entry, facts)
        ]
        if index == 0 and any(entry.is_slow(facts.provider) for entry in asked):
            facts = replace(facts, request=facts.request.with_surveys(self.survey_again(state)))

        refusals: list[Refusal] = []
        notes: list[Note] = []
        for precondition in asked:
            evaluation = self._attempt(precondition, _when_due(precondition, facts))
            self._passed_at[precondition] = time.monotonic() if not (index or evaluation.refusals) else None
            refusals += evaluation.refusals
            notes += (note for note in evaluation.notes if note not in plan.notes)
        may_have_read = any(entry.needed_by for entry in asked)
        return Evaluation(tuple(refusals), tuple(notes), may_have_read=may_have_read)

    def ask_live(self, plan: Plan, index: int, state: ClusterState) -> Evaluation:
        """Ask the live preconditions that are due before a step."""
        return Evaluation(tuple(_ask_live(self._table, self._facts_before(plan, index, state))))

    def _facts_before(self, plan: Plan, index: int, state: ClusterState) -> Facts:
        facts = self._facts_of(plan, state)
        moment = Moment.STEP if index else Moment.START
        return replace(facts, moment=moment, index=index, executed=(*facts.executed, *plan.steps[:index]))

    def _has_just_passed(self, precondition: Precondition, facts: Facts) -> bool:
        passed_at = self._passed_at[precondition]
        if not precondition.is_slow(facts.provider) or passed_at is None:
            return False
        if any(isinstance(step.args, RunCommand) for step in facts.plan.steps[: facts.index]):
            # The operator's command may have changed anything.
            return False
        # A refusal may have the name of its risk, so it may come from any precondition.
        return not facts.plan.refusals and time.monotonic() - passed_at < REUSE_PERIOD

    def _attempt(self, precondition: Precondition, occasions: Iterable[Facts]) -> Evaluation:
        try:
            return _ask(precondition, occasions)
        except EtcdtuiError as error:
            # The same error would have refused a new plan.
            return Evaluation((Refusal(sanitize(str(error)), check=precondition.name),))
