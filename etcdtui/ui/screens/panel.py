"""Base class of all modal panels."""

from collections.abc import Sequence
from typing import Any, ClassVar, Protocol, cast

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Vertical
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Static

from etcdtui.ui.rendering.spans import Line, Span, prose
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.listing import Entry, Listing
from etcdtui.ui.widgets.waits import WaitLine

EARLY_YES = "Your y was ignored: it came before this question was on the screen"


class Guarding(Protocol):
    """An application that can tell when a panel is visible to the operator."""

    def guard(self, panel: Panel[Any]) -> None:
        """Enable input on a newly drawn panel once the operator has had time to see it."""


class Panel[T](ModalScreen[T]):
    """A titled panel that shows text or a list of entries.

    `/` filters the content, and Esc dismisses the panel with None. Updates after it has closed are ignored.

    Args:
        title: the heading, already sanitized.
        hint: key hints shown below the text.
        lines: the initial text.
    """

    DEFAULT_CSS = """
    Panel { align: center bottom; background: transparent; }
    Panel #panel { width: 100%; height: auto; max-height: 100%; background: $bar; border-top: heavy $accent; }
    Panel #panel { border-title-align: right; border-title-color: $foreground; }
    Panel #panel-title { height: 1; padding: 0 1; text-wrap: nowrap; text-overflow: ellipsis; }
    Panel #panel-text { width: 100%; height: auto; padding: 0 1; scrollbar-size: 1 1; }
    Panel #panel-text { background: $bar; scrollbar-background: $bar; overflow-x: hidden; }
    Panel #panel-hint { height: 1; padding: 0 1; color: $tone-dim; }
    Panel #panel-early { height: auto; padding: 0 1; color: $warning; }
    Panel.-tall #panel { height: 80%; min-height: 22; }
    Panel.-tall #panel-text { height: 1fr; }
    Panel.-zoomed #panel { height: 100%; max-height: 100%; border-top: none; }
    Panel.-zoomed #panel-text { height: 1fr; }
    Panel Input { background: $background; border: none; height: 1; margin: 0 1; padding: 0 1; }
    Panel Input:focus { border: none; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("escape", "leave", "close", show=False),
        Binding("q", "close", show=False),
        Binding("slash", "filter", "filter", show=False),
        Binding("z", "zoom", "zoom", show=False),
        Binding("enter", "take", show=False),
        Binding("Y", "copy_all", "copy the text", show=False),
        Binding("j,down", "line(1)", show=False),
        Binding("k,up", "line(-1)", show=False),
        Binding("ctrl+d,pagedown", "line(10)", show=False),
        Binding("ctrl+u,pageup", "line(-10)", show=False),
        Binding("g,home", "line(-100000)", show=False),
        Binding("G,end", "line(100000)", show=False),
    ]

    GUARDED: ClassVar[bool] = False
    """Whether keys and clicks are discarded until the panel is visible, to protect against type-ahead."""
    ESCAPABLE: ClassVar[bool] = True
    """Whether Esc is accepted even before a guarded panel is visible."""

    def __init__(self, title: str, hint: str = "Esc: close", lines: Sequence[Line] = ()) -> None:
        super().__init__()
        self.ready = not self.GUARDED
        self._title = title
        self._hint = hint
        self._lines = lines
        self._listing = Listing("panel-text", 2 if self.GUARDED else 0)
        self._filter: FilterField | None = None
        self._has_early_yes = False

    def compose(self) -> ComposeResult:
        with Vertical(id="panel"):
            yield Static(prose([self.title_line()]), id="panel-title")
            yield self._listing
            yield from self.extra()
            yield WaitLine()
            early = Static(EARLY_YES, id="panel-early")
            early.display = self._has_early_yes
            yield early
            yield Static(Content(self._hint if self.ready else ""), id="panel-hint")

    def title_line(self) -> Line:
        return (Span(self._title, "title"),)

    def on_mount(self) -> None:
        """Show the initial text. Textual calls this after the subclass's `on_mount`."""
        if self._lines:
            self.show(self._lines)

    def on_screen_resume(self) -> None:
        """Block input again when the panel opens or a screen above it closes."""
        self.guard()

    def guard(self) -> None:
        """Discard keys and clicks, and hide the key hints, until the current content is visible."""
        if self.GUARDED:
            self.ready = False
            self.hint(self._hint)
            self.call_after_refresh(cast("Guarding", self.app).guard, self)

    def allow(self) -> None:
        """Accept keys and clicks."""
        self.ready = True
        self.hint(self._hint)

    def report_early_yes(self) -> None:
        """Say that a `y` was discarded, if it is an answer to this panel."""
        if "y" in self._bindings.key_to_bindings:
            self._has_early_yes = True
            self.query("#panel-early").set(display=True)

    def extra(self) -> ComposeResult:
        """Yield widgets to insert above the key hints. Subclasses can override this."""
        yield from ()

    def show(self, lines: Sequence[Line]) -> None:
        self.offer([Entry((line,)) for line in lines])

    def offer(self, entries: Sequence[Entry]) -> None:
        """Replace the text with selectable entries. Enter or a second click calls `action_take`."""
        if self.is_attached:
            self._listing.show(entries)

    @property
    def selected(self) -> str:
        """Return the key of the selected entry, or an empty string."""
        return self._listing.selected

    def heading(self, line: Line) -> None:
        self._update("panel-title", prose([line]))

    def hint(self, text: str) -> None:
        self._hint = text
        self._update("panel-hint", Content(text if self.ready else ""))

    def _update(self, part: str, content: Content) -> None:
        for widget in self.query(f"#{part}").results(Static):
            widget.update(content)

    def action_close(self) -> None:
        self.dismiss(None)

    def action_leave(self) -> None:
        """Clear the filter if it is open, otherwise close the panel."""
        if self._filter is None:
            self.action_close()
        else:
            self.clear_filter()

    def clear_filter(self) -> None:
        if self._filter is not None:
            self._filter.remove()
            self._filter = None
            self._listing.filter("")

    def action_take(self) -> None:
        """Handle Enter. Does nothing by default."""

    def on_listing_selected(self) -> None:
        self.action_take()

    async def action_filter(self) -> None:
        if self._filter is None:
            self._filter = FilterField(self._listing.filter, lambda: self.set_focus(None))
            await self.query_one("#panel").mount(self._filter, before="#panel-hint")
        # Focus immediately, not via the message queue, so that the next keystrokes reach the field.
        self.set_focus(self._filter)

    def action_copy_all(self) -> None:
        """Copy the panel's text to the clipboard through the terminal (OSC 52)."""
        self.copy(self._listing.text, "the text")

    def copy(self, text: str, name: str) -> None:
        """Copy text to the clipboard, and show a confirmation in place of the key hints."""
        if text:
            self.app.copy_to_clipboard(text)
            self.hint(f"Copied {name} to the clipboard · Esc: close")

    def action_zoom(self) -> None:
        self.toggle_class("-zoomed")

    def action_line(self, by: int) -> None:
        """Move the cursor, or scroll the text."""
        self._listing.go(by)
