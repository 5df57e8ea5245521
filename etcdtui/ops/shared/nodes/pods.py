"""The limits that a StatefulSet sets for stopping its pods. Other providers have none of them."""

from etcdtui.errors import UsageError
from etcdtui.model.notes import Note
from etcdtui.providers.base import Provider


def stop_notes(provider: Provider, node: str) -> tuple[Note, ...]:
    """Return the notes on a pod that is stopped in place. Raises UsageError if it cannot be stopped alone."""
    if provider.orchestration is None:
        return ()
    notes = provider.orchestration.pods.in_place_notes(node)
    if not notes and (why := provider.orchestration.pods.stop_blocked_reason(node)):
        raise UsageError(why)
    return notes
