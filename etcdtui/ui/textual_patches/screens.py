"""Makes a change on a covered screen reach the terminal through any number of screens.

A transparent screen caches its picture of the screens below it. After a change, Textual discards only the
top screen's picture. With a screen in between, the top one would redraw from that screen's old picture.
"""

from typing import Any

from textual.screen import Screen

_refresh = Screen._compositor_refresh


def _refresh_through_stack(screen: Screen[Any]) -> None:
    stack = screen.app.screen_stack
    regions = screen._compositor._dirty_regions
    if regions and screen in stack:
        for between in stack[stack.index(screen) + 1 : -1]:
            between._set_dirty(*regions)
    _refresh(screen)


def install() -> None:
    Screen._compositor_refresh = _refresh_through_stack  # type: ignore[assignment,method-assign]
