"""The refusals that the operator has decided to waive."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace

from etcdtui.ops.engine.answers import Answer, Pass, Refusal, refusals_in

CHANGE_LOCK = "change-lock"
"""The name of the check for other consoles. The runner takes the lock, so it is no precondition."""


@dataclass(frozen=True, slots=True)
class Consent:
    """The operator's decisions for one plan."""

    override: str | None = None
    """The cluster's name as typed. It waives every check that can be waived."""
    accept_data_loss: bool = False
    """Whether to pass the checks that protect the only copy of data."""
    waived: frozenset[str] = frozenset()
    """The names of single checks to waive."""
    shown: tuple[Refusal, ...] = ()
    """The refusals that were accepted in a review. They limit the waivers and the loss that they imply."""
    confirms_outage: bool = False
    """Whether the operator has confirmed an intended outage, and has accepted no other risk."""

    @classmethod
    def to_review(cls, verdicts: Iterable[Answer]) -> Consent:
        """Return the consent to the refusals that a review has shown, and to no other check."""
        return cls().with_shown(verdicts)

    def with_shown(self, verdicts: Iterable[Answer]) -> Consent:
        """Add the refusals that a review has shown, and that this consent does not pass yet."""
        refusals = tuple(self.refusals_left(verdicts))
        return replace(
            self,
            accept_data_loss=self.accept_data_loss or any(refusal.loses_data for refusal in refusals),
            waived=self.waived.union(waivable(refusals)),
            shown=(*self.shown, *refusals),
        )

    @property
    def is_given(self) -> bool:
        return bool(self.override or self.waived or self.accept_data_loss)

    def names_other_cluster(self, names: Collection[str]) -> bool:
        """Return whether the typed name is none of a cluster's names."""
        return self.override is not None and (not self.override or self.override not in names)

    def waives(self, check: str) -> bool:
        return self.override is not None or check in self.waived

    def allows(self, verdict: Answer) -> bool:
        """Return whether a plan may run with this result of a check."""
        if isinstance(verdict, Pass):
            return True
        return (
            self._accepts_loss(verdict)
            if verdict.loses_data
            else verdict.overridable and self.covers(verdict)
        )

    def refusals_left(self, verdicts: Iterable[Answer]) -> list[Refusal]:
        return [refusal for refusal in refusals_in(verdicts) if not self.allows(refusal)]

    def covers(self, verdict: Refusal) -> bool:
        """Return whether the operator has waived the check of a refusal, for the nodes that it is about."""
        name = verdict.check
        shown = [answer for answer in self.shown if answer.overridable and answer.check == name]
        return self.waives(name) and (not shown or _is_among(verdict, shown))

    def _accepts_loss(self, verdict: Refusal) -> bool:
        shown = [answer for answer in self.shown if answer.loses_data]
        return self.accept_data_loss and (not shown or _is_among(verdict, shown))


def _is_among(verdict: Refusal, shown: Iterable[Refusal]) -> bool:
    """A refusal without subjects, such as a failed read, may be about any node. So no finding covers it."""
    same_check = [answer for answer in shown if answer.check == verdict.check]
    if not verdict.subjects:
        return any(not answer.subjects for answer in same_check)
    return {subject for answer in same_check for subject in answer.subjects}.issuperset(verdict.subjects)


NO_CONSENT = Consent()


def waivable(verdicts: Iterable[Answer]) -> tuple[str, ...]:
    """Return the names of the checks that have refused and can be waived, each once."""
    names = (verdict.check for verdict in refusals_in(verdicts) if verdict.overridable)
    return tuple(dict.fromkeys(names))
