"""A check by its name and arguments, and the answer of a precondition."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from etcdtui.errors import GuardRefused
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


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer of a precondition. Its fields appear under `verdicts` in the JSON output."""

    ok: bool
    reason: str
    """One sentence: the reason for a refusal, or the condition that was confirmed."""
    overridable: bool = False
    """Whether the operator may waive the refusal."""
    loses_data: bool = False
    """Whether the refusal protects the only copy of data. It yields only to ``--accept-data-loss``."""
    final: bool = False
    """Whether the same plan would be refused again, so that it is not offered for resuming."""
    warning: bool = False
    """Whether the precondition passes with a warning."""
    check: Check = field(default_factory=lambda: Check(""))
    """The precondition that has answered. The engine fills it in."""
    is_outage: bool = False
    """Whether it refuses only because the cluster would stop serving, and not because of a doubt."""
    subjects: tuple[str, ...] = ()
    """The nodes or members at risk. A consent that was given in a review covers no others."""

    def yields(self, *, override: bool, accept_data_loss: bool) -> bool:
        """Return whether the plan may run with these decisions of the operator."""
        return self.ok or (self.overridable and override) or (self.loses_data and accept_data_loss)


class Veto(NamedTuple):
    """A refusal that nothing waives, and that takes the place of the review. The fields are an error's."""

    message: str
    hint: str = ""
    command: Command | None = None

    def as_error(self, kind: type[GuardRefused] = GuardRefused) -> GuardRefused:
        return kind(self.message, self.hint, command=self.command)


def allow(reason: str = "") -> Answer:
    """Return a pass. The review lists it only if it has a reason."""
    return Answer(ok=True, reason=reason)


def refuse(
    reason: str,
    *,
    overridable: bool = False,
    loses_data: bool = False,
    final: bool = False,
    subjects: Iterable[str] = (),
) -> Answer:
    answer = Answer(ok=False, reason=reason, overridable=overridable, loses_data=loses_data, final=final)
    return replace(answer, subjects=tuple(subjects))
