"""The places that store the team's history; see `etcdtui.model.timeline.team`."""

from collections.abc import Sequence
from typing import Protocol


class HistoryFile(Protocol):
    """One copy of the history. No method prompts for a password, and both raise ProviderError."""

    @property
    def name(self) -> str:
        """The node or the object, for messages."""

    def read(self, max_bytes: int) -> str:
        """Return the last lines, at least those that fit into `max_bytes`. The text is untrusted."""

    def append(self, lines: Sequence[str]) -> str:
        """Add lines, drop the first ones above `MAX_LINES`, and return the new text."""
