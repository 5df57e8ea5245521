"""The capability of providers whose objects belong to another tool, such as Helm."""

from __future__ import annotations

from collections.abc import Collection
from typing import Protocol, runtime_checkable

ADVICE_FOLLOWS = "the result shows how to keep the change"
"""The line in `Plan.consequences` that makes the runner call `HasOwner.tasks_to_keep`."""
HELM_ADVICE = "change its values too, or the next `helm upgrade` reverts the change"
"""The end of the general warning about Helm, which a specific one replaces."""


@runtime_checkable
class HasOwner(Protocol):
    """A provider that returns control to the owner of its objects after each plan."""

    def end_plan(self) -> tuple[str, ...]:
        """Revert temporary changes, and return the tasks that are left to the operator.

        Runs after a plan with any outcome, while its locks are held. It must rely only on the objects,
        because the plan may have started in another process. Raises ProviderError.
        """

    def revert_warnings(
        self, added: Collection[str], removed: Collection[str], version: str
    ) -> tuple[str, ...]:
        """Return warnings about the owner's next apply, and `ADVICE_FOLLOWS`. Empty without an owner.

        Args:
            added: the nodes that a plan adds.
            removed: the nodes that it removes.
            version: the etcd version that it installs, if any.
        """

    def tasks_to_keep(self) -> tuple[str, ...]:
        """Return the changes that the owner's source needs to match the cluster. Raises ProviderError."""
