"""A check by its name and arguments, and the answer of a precondition."""

from collections.abc import Iterable
from dataclasses import KW_ONLY, asdict, dataclass, field
from enum import Enum, auto
from typing import Any, ClassVar, Literal

from etcdtui.errors import GuardRefused
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import CHECKS, Args, CheckArgs, Trait
from etcdtui.suggestions import Command


@dataclass(frozen=True, slots=True)
class Check:
    """A precondition or a verification by its name, with its arguments."""

    name: str
    args: Args = field(default_factory=dict)

    @classmethod
    def of(cls, args: CheckArgs | Check) -> Check:
        return args if isinstance(args, Check) else cls(args.check, args.stored())

    def is_a(self, *kinds: type[CheckArgs]) -> bool:
        return any(self.name == kind.check for kind in kinds)

    def args_of[C: CheckArgs](self, kind: type[C]) -> C | None:
        """Return the typed arguments, or None if this is another kind of check."""
        return kind.read(self.args) if self.is_a(kind) else None

    def has(self, traits: Trait) -> bool:
        """Return whether the check has any of these traits."""
        return any(kind.traits & traits for kind in CHECKS.get(self.name, ()))


AnyCheck = Check | CheckArgs


_UNNAMED = Check("")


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
    check: Check = _UNNAMED
    """Its name is the one to waive. By default, the engine fills in the precondition that has answered."""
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
    check: Check = _UNNAMED


Answer = Pass | Refusal


def refusal_of(risk: Risk, reason: str, *, subjects: Iterable[str] = ()) -> Refusal:
    """Return a refusal that is waived under the name of its risk, whichever precondition finds it."""
    lift = Lift.DATA_LOSS if risk is Risk.DATA_LOSS else Lift.WAIVER
    return Refusal(reason, lift, check=Check(risk.value), subjects=tuple(subjects))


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
        "check": asdict(answer.check),
        "is_outage": refusal.lift is Lift.CONFIRMATION,
        "subjects": refusal.subjects,
    }
