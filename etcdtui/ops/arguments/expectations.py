"""Checks for changes that others have made since a plan was reviewed."""

from etcdtui.ops.arguments.base import CheckArgs, Trait


class AsExpected(CheckArgs, frozen=True):
    """Refuses, because the nodes differ from the steps' expectations."""

    check = "as-expected"
    traits = Trait.NO_LONGER_LISTED
    reason: str
    overridable: bool = False


class OwnerReverted(AsExpected, frozen=True):
    """Refuses, because Helm, Argo CD or Flux has reverted earlier steps of the plan."""

    check = "owner-reverted"


class NoLaterWrites(CheckArgs, frozen=True):
    """The serving cluster that a resumed plan replaces has accepted no writes since the review."""

    check = "no-later-writes"
    traits = Trait.NO_LONGER_LISTED
    revision: int


class WritesKept(CheckArgs, frozen=True):
    """No step discards writes that the review has not named."""

    check = "writes-kept"
    traits = Trait.NO_LONGER_LISTED
