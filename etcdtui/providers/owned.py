"""The capability of providers whose objects belong to another tool, such as Helm."""

from __future__ import annotations

from collections.abc import Collection
from typing import Protocol, runtime_checkable

from etcdtui.model.notes import Note


@runtime_checkable
class HasOwner(Protocol):
    """A provider that returns control to the owner of its objects after each plan."""

    def end_plan(self) -> tuple[Note, ...]:
        """Revert temporary changes, and return the tasks that are left to the operator.

        Runs after a plan with any outcome, while its locks are held. It must rely only on the objects,
        because the plan may have started in another process. Raises ProviderError.
        """

    def revert_warnings(
        self, added: Collection[str], removed: Collection[str], version: str
    ) -> tuple[Note, ...]:
        """Return warnings about the owner's next apply, and a `Topic.KEEP_CHANGE`. Empty without an owner.

        Args:
            added: the nodes that a plan adds.
            removed: the nodes that it removes.
            version: the etcd version that it installs, if any.
        """

    def tasks_to_keep(self) -> tuple[Note, ...]:
        """Return the changes that the owner's source needs to match the cluster. Raises ProviderError."""
