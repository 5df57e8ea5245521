"""The answer of a precondition."""

from collections.abc import Iterable
from dataclasses import KW_ONLY, dataclass
from enum import Enum, auto
from typing import Any, ClassVar, Literal

from etcdtui.errors import GuardRefused
from etcdtui.model.waivers import Risk
from etcdtui.suggestions import Command

# The names of refusals that other code recognizes, and that no step lists.
KEEPS_DATA = "keeps-data"
ROOM_FOR_RESTORE = "room-for-restore"
WRITES_KEPT = "writes-kept"


class Lift(Enum):
    """The way past a refusal."""

    CONFIRMATION = auto()
    """For an outage: the cluster's name at the prompt if the action intends it, or else a waiver."""
    WAIVER = auto()
    """``--waive`` with the name of the check, or ``--override``."""
    DATA_LOSS = auto()
    """Only ``--accept-data-loss``."""
    REPAIR = auto()
    """No consent. The same plan passes once the cause is gone."""
    NEW_PLAN = auto()
    """Nothing. The same plan would be refused again, so it is not offered for resuming."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """A check has found a harm, or cannot rule it out."""

    ok: ClassVar[Literal[False]] = False

    reason: str
    """One sentence with the harm, and then the safe way. Whoever shows it adds the consent."""
    lift: Lift = Lift.REPAIR
    _: KW_ONLY
    hint: str = ""
    """The repair, or what to do instead of the plan."""
    command: Command | None = None
    """Belongs to the `hint`."""
    check: str = ""
    """The name to waive. By default, the engine fills in the precondition that has answered."""
    subjects: tuple[str, ...] = ()
    """The nodes or members at risk. A consent that was given in a review covers no others."""

    @property
    def overridable(self) -> bool:
        return self.lift in (Lift.CONFIRMATION, Lift.WAIVER)

    @property
    def loses_data(self) -> bool:
        return self.lift is Lift.DATA_LOSS

    @property
    def yields_to_consent(self) -> bool:
        return self.overridable or self.loses_data

    @property
    def takes_place_of_review(self) -> bool:
        """Whether it is raised as an error: no consent lifts it, and its hint says what to do instead."""
        return self.lift is Lift.REPAIR and bool(self.hint)

    def as_error(self, kind: type[GuardRefused] = GuardRefused) -> GuardRefused:
        return kind(self.reason, self.hint, command=self.command)


@dataclass(frozen=True, slots=True)
class Pass:
    """A check has found no harm."""

    ok: ClassVar[Literal[True]] = True
    overridable: ClassVar[bool] = False
    loses_data: ClassVar[bool] = False

    reason: str = ""
    """The condition that was confirmed. The review lists a pass only if it has one."""
    _: KW_ONLY
    warning: bool = False
    """Whether the reason names an inconvenience."""
    check: str = ""


Answer = Pass | Refusal


def refusal_of(risk: Risk, reason: str, *, subjects: Iterable[str] = ()) -> Refusal:
    """Return a refusal that is waived under the name of its risk, whichever precondition finds it."""
    lift = Lift.DATA_LOSS if risk is Risk.DATA_LOSS else Lift.WAIVER
    return Refusal(reason, lift, check=risk.value, subjects=tuple(subjects))


def refusals_in(answers: Iterable[Answer]) -> list[Refusal]:
    return [answer for answer in answers if isinstance(answer, Refusal)]


def warns(answer: Answer) -> bool:
    return isinstance(answer, Pass) and answer.warning


def answer_json(answer: Answer) -> dict[str, Any]:
    """Return an entry of `verdicts` in the JSON output."""
    refusal = answer if isinstance(answer, Refusal) else Refusal("")
    return {
        "ok": answer.ok,
        "reason": answer.reason,
        "overridable": refusal.overridable,
        "loses_data": refusal.loses_data,
        "final": refusal.lift is Lift.NEW_PLAN,
        "warning": warns(answer),
        "check": {"name": answer.check},
        "is_outage": refusal.lift is Lift.CONFIRMATION,
        "subjects": refusal.subjects,
    }
