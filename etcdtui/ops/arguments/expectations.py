"""Checks for changes that others have made since a plan was reviewed."""

from __future__ import annotations

from etcdtui.ops.arguments.base import CheckArgs, Trait


class AsExpected(CheckArgs, frozen=True):
    """Refuses, because the nodes differ from the steps' expectations."""

    check = "as-expected"
    traits = Trait.FAILS_WHEN_DONE
    reason: str
    overridable: bool = False


class OwnerReverted(AsExpected, frozen=True):
    """Refuses, because Helm, Argo CD or Flux has reverted earlier steps of the plan."""

    check = "owner-reverted"


class NoLaterWrites(CheckArgs, frozen=True):
    """The serving cluster that a resumed plan replaces has accepted no writes since the review."""

    check = "no-later-writes"
    traits = Trait.FAILS_WHEN_DONE
    revision: int
