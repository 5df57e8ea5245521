"""The limits that a StatefulSet sets for stopping its pods. Other providers have none of them."""

from __future__ import annotations

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.notes import Note
from etcdtui.providers.base import Provider


def loss_reason(provider: Provider, node: str) -> str:
    """Return the reason why a node may lose its data when it stops; empty if the data persists."""
    return provider.orchestration.pods.loss_reason(node) if provider.orchestration is not None else ""


def owner_remarks(provider: Provider) -> tuple[Note, ...]:
    """Return warnings about other controllers that manage the nodes and may revert a change."""
    return provider.orchestration.pods.owner_remarks() if provider.orchestration is not None else ()


def has_member_scripts(provider: Provider) -> bool:
    """Return whether scripts on the nodes change the member list, and may delete a node's data."""
    return provider.orchestration is not None and provider.orchestration.replicas.manages_members()


def stop_notes(provider: Provider, node: str) -> tuple[Note, ...]:
    """Return the notes on a pod that is stopped in place. Raises UsageError if it cannot be stopped alone."""
    if provider.orchestration is None:
        return ()
    notes = provider.orchestration.pods.in_place_notes(node)
    if not notes and (why := provider.orchestration.pods.stop_blocked_reason(node)):
        raise UsageError(why)
    return notes


def require_restartable(provider: Provider, node: str) -> None:
    """Raise GuardRefused if the StatefulSet would not start the node again after it stops."""
    if provider.orchestration is not None and (
        why := provider.orchestration.pods.return_blocked_reason(node)
    ):
        raise GuardRefused(why, "first fix the pods that are not ready")
