"""The refusals that the operator has decided to waive."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from etcdtui.ops.engine.answers import Answer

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
    shown_losses: frozenset[str] | None = None
    """If set, `accept_data_loss` passes only the checks with these names."""
    confirms_outage: bool = False
    """Whether the operator has confirmed an intended outage, and has accepted no other risk."""

    @classmethod
    def to_review(cls, verdicts: Iterable[Answer]) -> Consent:
        """Return the consent to the refusals that a review has shown, and to no other check."""
        refusals = [verdict for verdict in verdicts if not verdict.ok]
        losses = frozenset(verdict.check.name for verdict in refusals if verdict.loses_data)
        return cls(accept_data_loss=bool(losses), waived=frozenset(waivable(refusals)), shown_losses=losses)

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
        name = verdict.check.name
        is_shown = self.shown_losses is None or name in self.shown_losses
        return verdict.yields(override=self.waives(name), accept_data_loss=self.accept_data_loss and is_shown)


NO_CONSENT = Consent()


def waivable(verdicts: Iterable[Answer]) -> tuple[str, ...]:
    """Return the names of the checks that have refused and can be waived, each once."""
    names = (verdict.check.name for verdict in verdicts if not verdict.ok and verdict.overridable)
    return tuple(dict.fromkeys(names))
