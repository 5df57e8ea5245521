"""A scrolling view for large amounts of untrusted text, and a base class for screens that use it."""

from collections.abc import Callable, Sequence
from typing import ClassVar, cast

from rich.cells import chop_cells
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical
from textual.content import Content
from textual.geometry import Size
from textual.screen import ModalScreen
from textual.scroll_view import ScrollView
from textual.strip import Strip
from textual.widgets import Input, Static

from etcdtui.errors import EtcdtuiError
from etcdtui.model.text import has_words, sanitize, visible
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Line, Span, prose, width_of
from etcdtui.ui.screens.help import HelpScreen
from etcdtui.ui.threads import load
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.tables import Grid, strip_of
from etcdtui.ui.widgets.waits import WaitLine


def plain(text: str) -> Line:
    return (Span(text),)


class TextView(ScrollView, can_focus=True):
    """Scrollable text. Only the visible lines are sanitized and drawn."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("j,down", "go(1)", show=False),
        Binding("k,up", "go(-1)", show=False),
        Binding("ctrl+d,pagedown,space", "go(15)", show=False),
        Binding("ctrl+u,pageup", "go(-15)", show=False),
        Binding("g,home", "go(-10000000)", show=False),
        Binding("G,end", "go(10000000)", show=False),
        Binding("l,right", "sideways(16)", show=False),
        Binding("h,left", "sideways(-16)", show=False),
    ]

    def __init__(self, id: str) -> None:
        super().__init__(id=id)
        self._all: Sequence[str] = ()
        self.lines: Sequence[str] = ()
        """The lines that match the filter."""
        self._rows: Sequence[str] = ()
        """`lines`, wrapped if that is enabled."""
        self._first_rows: list[int] = []
        """For each row, the index of the row at which its line starts. Empty without wrapping."""
        self.wrap = False
        """Whether `show` wraps long lines."""
        self._words = ""
        self._style: Callable[[str], Line] = plain
        self._shift = 0
        """Horizontal scroll offset in cells."""

    def show(self, lines: Sequence[str], style: Callable[[str], Line] = plain, *, top: bool = True) -> None:
        """Replace the displayed lines.

        Args:
            style: converts a sanitized line to styled spans.
            top: scroll to the first line.
        """
        self._all = lines
        self.lines = lines
        self._style = style
        if self._words.strip():
            self.lines = [line for line in lines if has_words(line, self._words)]
        self._resize()
        if top:
            self._shift = 0
            self.scroll_to(y=0, animate=False, force=True)
        self.refresh()

    def filter(self, words: str) -> None:
        """Show only lines that contain all of these words."""
        self._words = words
        self.show(self._all, self._style)

    def _resize(self) -> None:
        self._rows = self.lines
        self._first_rows = []
        if self.wrap:
            # Leave room for the scroll bar.
            rows = list[str]()
            width = max(10, (self.size.width or 80) - 1)
            for line in self.lines:
                pieces = chopped(visible(line.expandtabs(4)), width)
                self._first_rows += [len(rows)] * len(pieces)
                rows += pieces
            self._rows = rows
        self.virtual_size = Size(self.scrollable_content_region.width or 80, len(self._rows))

    def on_resize(self) -> None:
        self._resize()

    def action_go(self, lines: int) -> None:
        target = min(max(0, self.scroll_offset.y + lines), self.max_scroll_y)
        self.scroll_to(y=target, animate=False, force=True)

    def action_sideways(self, cells: int) -> None:
        longest = max(map(len, self._rows), default=0)
        self._shift = 0 if self.wrap else shifted(self._shift, cells, longest)
        self.refresh()

    def render_line(self, y: int) -> Strip:
        index = y + self.scroll_offset.y
        if index >= len(self._rows):
            return strip_of(self, (), self.size.width)
        part = sanitize(self._rows[index][self._shift : self._shift + 2 * self.size.width].expandtabs(4))
        line = self._style(part)
        if self._first_rows and (first := self._first_rows[index]) != index:
            line = (Span(part, self._style(self._rows[first])[0].tone),)
        return strip_of(self, line, self.size.width)


def shifted(offset: int, step: int, length: int) -> int:
    """Return the next horizontal scroll offset. The last `step` characters of a line stay visible."""
    if step > 0 and length - (offset + step) < step:
        return offset
    return max(0, offset + step)


def chopped(text: str, width: int) -> list[str]:
    """Split a line into pieces of at most `width` cells."""
    if text.isascii():
        return [text[start : start + width] for start in range(0, len(text) or 1, width)]
    return chop_cells(sanitize(text), width)


class Sheet[T](ModalScreen[T]):
    """A screen below the console's header, with a title, description, content and key hints."""

    DEFAULT_CSS = """
    Sheet { background: transparent; }
    Sheet #sheet { width: 100%; height: 1fr; margin: 2 0 0 0; background: $bar; border-top: heavy $accent; }
    Sheet #sheet-title, Sheet #sheet-about, Sheet #sheet-hint { height: auto; padding: 0 1; }
    Sheet #sheet-title, Sheet #sheet-hint { height: 1; }
    Sheet #sheet-hint { color: $tone-dim; }
    Sheet TextView { height: 1fr; padding: 0 1; background: $bar; scrollbar-size: 1 1; }
    Sheet Input { background: $background; border: none; height: 1; margin: 0 1; padding: 0 1; }
    Sheet Input:focus { border: none; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("escape", "back", "close", show=False),
        Binding("q", "close", "close", show=False),
        Binding("slash", "filter", show=False),
        Binding("question_mark", "help", show=False),
    ]
    HIDES_OTHERS: ClassVar[bool] = True
    """The screens below need no updates. Only the header stays visible."""
    FILTERED = "TextView"
    """The selector of the widget that `/` filters."""

    def __init__(self) -> None:
        super().__init__()
        self._keys: tuple[tuple[str, str], ...] = ()
        self._filter: FilterField | None = None

    @property
    def console(self) -> Console:
        return cast(Console, self.app)

    def compose(self) -> ComposeResult:
        with Vertical(id="sheet"):
            yield Static("", id="sheet-title", markup=False)
            yield Static("", id="sheet-about", markup=False)
            yield from self.content()
            yield WaitLine()
            yield Static("", id="sheet-hint", markup=False)

    def content(self) -> ComposeResult:
        """Yield the widgets between the description and the key hints."""
        yield TextView("text")

    def heading(self, *spans: Span) -> None:
        self._update("title", prose([spans]))

    def about(self, lines: Sequence[Line]) -> None:
        """Set the description. An empty description is hidden."""
        self.query_one("#sheet-about").display = bool(lines)
        self._update("about", prose(lines))

    def hint(self, *keys: tuple[str, str]) -> None:
        """Show as many keys with their actions as fit, always including the last. `?` lists them all."""
        self._keys = keys
        hints = [f"{key}: {action}" for key, action in keys]
        shown = hints
        left = len(keys)
        while width_of([Span(" · ".join(shown))]) > self.size.width - 2 and left > 1:
            left -= 1
            shown = [*hints[: left - 1], "?: all keys", hints[-1]]
        self._update("hint", Content(" · ".join(shown)))

    def on_resize(self) -> None:
        if self._keys:
            self.hint(*self._keys)

    def action_help(self) -> None:
        self.app.push_screen(
            HelpScreen([(Span(f"  {key:<8}", "key"), Span(text)) for key, text in self._keys])
        )

    async def action_filter(self) -> None:
        """Open the filter, if the screen has text to filter."""
        if not self.query(self.FILTERED):
            return
        if self._filter is None:
            view = self.query_one(self.FILTERED)
            self._filter = FilterField(self.apply_filter, lambda: self.set_focus(view))
            await self.query_one("#sheet").mount(self._filter, before="#sheet-hint")
        # Focus immediately, not via the message queue, so that the next keystrokes reach the field.
        self.set_focus(self._filter)

    def apply_filter(self, words: str) -> None:
        self.query_one(TextView).filter(words)

    def load[V](
        self,
        work: Callable[[], V],
        done: Callable[[V], object],
        failed: Callable[[EtcdtuiError], object],
        group: str = "",
        *,
        subject: str = "waiting for etcd to answer",
    ) -> None:
        """Read in the background for this screen. Only the latest read of a group gets its result."""
        # Textual removes the screen's widgets before it cancels the workers.
        tasks = self.console.session.tasks
        load(self, tasks, work, self.while_open(done), self.while_open(failed), group, subject=subject)

    def while_open[V](self, callback: Callable[[V], object]) -> Callable[[V], object]:
        """Wrap a callback so that it ignores results that arrive after the screen has closed."""
        return lambda value: callback(value) if self.query("#sheet-hint") else None

    def _update(self, part: str, content: Content) -> None:
        self.query_one(f"#sheet-{part}", Static).update(content)

    def action_back(self) -> None:
        """Clear the filter if it is open, otherwise close the screen."""
        if self._filter is None:
            self.action_close()
            return
        self._filter.remove()
        self._filter = None
        self.set_focus(self.query_one(self.FILTERED))
        self.apply_filter("")

    def action_close(self) -> None:
        self.dismiss(None)


class ListSheet[T](Sheet[T]):
    """A screen with a `Grid` and the input field created by `field`."""

    BINDINGS = [  # noqa: RUF012
        Binding("j", "go('down')", show=False),
        Binding("k", "go('up')", show=False),
        Binding("g", "go('top')", show=False),
        Binding("G", "go('bottom')", show=False),
        Binding("ctrl+d", "go('page_down')", show=False),
        Binding("ctrl+u", "go('page_up')", show=False),
    ]

    def action_go(self, where: str) -> None:
        self.query_one(Grid).action_go(where)

    @staticmethod
    def field() -> Input:
        """Create the input field, initially hidden."""
        # Do not select the prefilled text, so that typing appends to it.
        field = Input(compact=True, select_on_focus=False)
        field.cursor_blink = False
        field.display = False
        return field

    @property
    def asking(self) -> bool:
        """Return whether the field is open."""
        return self.query_one(Input).display

    def ask(self, placeholder: str, value: str = "") -> None:
        """Open the input field, prefilled with `value`. The submitted text is passed to `answered`."""
        field = self.query_one(Input)
        field.placeholder = placeholder
        field.value = value
        field.cursor_position = len(value)
        field.display = True
        self.set_focus(field)

    def close_field(self) -> None:
        self.set_focus(self.query_one(Grid))
        self.query_one(Input).display = False

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Close the field and pass its text to `answered`."""
        event.stop()
        self.close_field()
        if event.value:
            self.answered(event.value)

    def answered(self, text: str) -> None:
        raise NotImplementedError
