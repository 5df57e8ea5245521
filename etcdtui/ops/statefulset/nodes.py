"""The limits that a StatefulSet sets for stopping its pods. Other providers have none of them."""

from __future__ import annotations

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.notes import Note
from etcdtui.providers.orchestrated import Orchestrated


def loss_reason(provider: object, node: str) -> str:
    """Return the reason why a node may lose its data when it stops; empty if the data persists."""
    return provider.loss_reason(node) if isinstance(provider, Orchestrated) else ""


def owner_remarks(provider: object) -> tuple[Note, ...]:
    """Return warnings about other controllers that manage the nodes and may revert a change."""
    return provider.owner_remarks() if isinstance(provider, Orchestrated) else ()


def has_member_scripts(provider: object) -> bool:
    """Return whether scripts on the nodes change the member list, and may delete a node's data."""
    return isinstance(provider, Orchestrated) and provider.manages_members()


def require_stoppable(provider: object, node: str) -> None:
    """Raise UsageError if the node cannot be stopped alone."""
    if isinstance(provider, Orchestrated) and (why := provider.stop_blocked_reason(node)):
        raise UsageError(why)


def require_restartable(provider: object, node: str) -> None:
    """Raise GuardRefused if the StatefulSet would not start the node again after it stops."""
    if isinstance(provider, Orchestrated) and (why := provider.return_blocked_reason(node)):
        raise GuardRefused(why, "first fix the pods that are not ready")
