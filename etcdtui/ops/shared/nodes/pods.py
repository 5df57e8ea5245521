"""The limits that a StatefulSet sets for stopping its pods. Other providers have none of them."""

from __future__ import annotations

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Provider


def loss_reason(provider: Provider, node: str) -> str:
    """Return the reason why a node may lose its data when it stops; empty if the data persists."""
    return provider.orchestration.pods.loss_reason(node) if provider.orchestration is not None else ""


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


def require_staying(provider: Provider, state: ClusterState, member: int | None) -> None:
    """Raise GuardRefused if a learner's pod is about to stop. etcd responds until its last moment."""
    row = state.row_of_member(member or 0)
    if (
        row
        and row.node
        and provider.orchestration
        and (why := provider.orchestration.pods.leaving_reason(row.node.name))
    ):
        raise GuardRefused(f"{sanitize(row.name)} must not become a voter: {why}", "wait until it runs again")
