"""Base class for panels that show one member and accept the main screen's keys."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from textual.events import Key
from textual.screen import Screen

if TYPE_CHECKING:
    from etcdtui.ui.console import Console


class AboutMember(Screen[Any]):
    """A panel for one member.

    Keys that the panel does not bind run the main screen's action on that member.
    """

    row_key: str

    def on_key(self, event: Key) -> None:
        """Close the panel and run the key's main screen action."""
        act = cast("Console", self.app).on_row(event.key, self.row_key)
        if act is not None and event.key not in self.active_bindings:
            event.stop().prevent_default()
            self.dismiss(None)
            self.app.call_later(act)
