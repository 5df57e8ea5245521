"""The capability of providers whose objects belong to another tool, such as Helm."""

from __future__ import annotations

from typing import Protocol, runtime_checkable


@runtime_checkable
class HasOwner(Protocol):
    """A provider that returns control to the owner of its objects after each plan."""

    def end_plan(self) -> tuple[str, ...]:
        """Revert temporary changes, and return the tasks that are left to the operator.

        Runs after a plan with any outcome, while its locks are held. It must rely only on the objects,
        because the plan may have started in another process. Raises ProviderError.
        """
