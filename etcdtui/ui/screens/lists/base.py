"""The screen that all lists share: a table with filter, sort, details, copy and the actions of its rows."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, ClassVar

from textual.app import ComposeResult
from textual.binding import Binding
from textual.events import Key

from etcdtui.errors import EtcdtuiError
from etcdtui.model.health import Remedy
from etcdtui.model.text import has_words, natural_order, sanitize, upper_first
from etcdtui.model.views.tables import Cell, ColumnLayout
from etcdtui.runtime.session import Session
from etcdtui.ui.keymap import format_key
from etcdtui.ui.rendering.columns import Slot, fit_all
from etcdtui.ui.rendering.spans import Line, Span, fitted, rule
from etcdtui.ui.screens.text import ListSheet
from etcdtui.ui.screens.values import ValuesScreen
from etcdtui.ui.widgets.tables import Grid, Lines

MEASURED_ROWS = 500
"""The widths of the columns come from this many rows, and from those on the screen."""
MAX_ROWS_IN_UI_THREAD = 3000
"""A longer list is filtered and sorted in the background."""


@dataclass(frozen=True, slots=True)
class ListColumn[T](ColumnLayout):
    """A column of a list. `width` is its minimum width, to which it shrinks on a narrow terminal."""

    text: Callable[[T], str]
    """Returns the text of a cell. The list sanitizes it."""
    order: Callable[[T], Any] | None = field(default=None, kw_only=True)
    """Returns the value to sort by. By default, the text is sorted in natural order."""
    tone: Callable[[T], str] | None = field(default=None, kw_only=True)


@dataclass(frozen=True, slots=True)
class ListAction[T]:
    """A key of a list. It has either `on_item` or `on_list`."""

    key: str
    """The key as Textual names it."""
    label: str
    on_item: Callable[[T], object] | None = None
    on_list: Callable[[], object] | None = None
    applies: Callable[[T], bool] = lambda _item: True
    """Whether the action is offered for an item."""
    changes: bool = False
    """Whether it changes the cluster, so that a read-only console does not offer it."""


class ListScreen[T, R](ListSheet[R]):
    """A list of items. A subclass gives their `columns`, `read`, `key_of`, `details` and `actions`.

    `T` is the type of an item, and `R` is the type of the screen's result.

    Only the rows on the screen are formatted, so a list may have hundreds of thousands of items.
    """

    DEFAULT_CSS = """
    ListScreen Grid { height: 1fr; padding: 0 0 0 1; background: $bar; }
    ListScreen Grid { scrollbar-size: 1 1; scrollbar-background: $bar; overflow-x: hidden; }
    ListScreen #list-details { padding: 0 1; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("o", "next_order", show=False),
        Binding("O", "reverse", show=False),
        Binding("y,i", "details", show=False),
        Binding("Y", "copy_all", show=False),
        Binding("ctrl+r", "reload", show=False),
    ]
    FILTERED = "Grid"
    AUTO_FOCUS = "Grid"
    TITLE_TEXT: ClassVar[str] = ""
    EMPTY_TEXT: ClassVar[str] = "The list is empty"

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.session = session
        self.items: Sequence[T] = ()
        """All items, in the order in which they were given."""
        self.shown: Sequence[T] = ()
        """The items that match the filter, in the chosen order."""
        self.notes: Sequence[Line] = ()
        """Sanitized lines above the table. Call `redraw` after a change."""
        self.status = ""
        """What the list is doing, shown after its title. Call `redraw` after a change."""
        self.words = ""
        """The text of the filter."""
        self.order = ""
        """The key of the column to sort by; empty for the order of `items`."""
        self.descending = False
        self.problem = ""
        """Why the last read failed."""
        self._indexes: dict[str, int] = {}
        """The index in `shown`, by item key."""
        self._on_answer: Callable[[str], object] = lambda _text: None
        self._grid = Grid("list")
        self._details = Lines("list-details")

    # -- what a list defines ---------------------------------------------------------------

    def columns(self) -> Sequence[ListColumn[T]]:
        raise NotImplementedError

    def read(self) -> Sequence[T]:
        """Return the items. Runs in a thread, and may set `notes`.

        A list whose items arrive over time overrides `action_reload` instead, and calls `show_items`.
        """
        raise NotImplementedError

    def key_of(self, item: T) -> str:
        """Return what identifies an item, so that the cursor stays on it."""
        raise NotImplementedError

    def details(self, item: T) -> Sequence[tuple[str, str]]:
        """Return the names and values of an item, the most useful first. The list sanitizes them."""
        return [(column.title, column.text(item)) for column in self.columns() if column.title]

    def actions(self) -> Sequence[ListAction[T]]:
        """Return the list's own keys. Enter shows the details unless one of them uses it."""
        return ()

    def searched_text(self, item: T) -> str:
        """Return the text that the filter searches."""
        return " ".join(column.text(item) for column in self.columns())

    def list_title(self) -> str:
        return self.TITLE_TEXT

    def counts(self) -> Line:
        """Return the figures that follow the title."""
        count = f"{len(self.shown):,} of {len(self.items):,}" if self.words else f"{len(self.items):,}"
        return (Span(count if self.items else "", "dim"),)

    def last_keys(self) -> Sequence[tuple[str, str]]:
        """Return the end of the key hints. The last one is always shown."""
        return ("^r", "reload"), ("Esc", "close")

    # -- content ---------------------------------------------------------------------------

    def content(self) -> ComposeResult:
        yield self._grid
        yield self._details
        yield self.field()

    def on_mount(self) -> None:
        self.watch(self._grid, "scroll_y", self.scrolled, init=False)
        self.action_reload()

    def on_resize(self) -> None:
        self.redraw()

    def plan_ended(self) -> None:
        """Read the items again, because a plan may have changed them."""
        self.action_reload()

    def action_reload(self) -> None:
        """Read the items in the background."""

        def done(items: Sequence[T]) -> None:
            self.status = ""
            self.show_items(items)

        self.status = "reading"
        self.redraw()
        self.load(self.read, done, self.show_error, "read", subject=f"reading the list: {self.list_title()}")

    def show_error(self, error: EtcdtuiError) -> None:
        """Show why the items could not be read. Those of an earlier read stay."""
        self.status, self.problem = "", str(error)
        self.redraw()

    def show_items(self, items: Sequence[T]) -> None:
        """Replace the items. The sequence must not change afterwards."""
        self.items = items
        self.problem = ""
        self._arrange()

    @property
    def selected(self) -> T | None:
        place = self._indexes.get(self._grid.selected_key or "")
        return None if place is None else self.shown[place]

    @property
    def on_screen(self) -> Sequence[T]:
        """Return the items whose rows are visible."""
        top = self._grid.scroll_offset.y
        return self.shown[top : top + (self._grid.size.height or self.app.size.height)]

    def select(self, key: str) -> None:
        self._grid.move_to(key)

    def _arrange(self, *, to_top: bool = False) -> None:
        """Filter and sort the items, then draw them."""
        self.workers.cancel_group(self, "arrange")
        items = self.items
        words = self.words
        descending = self.descending
        column = next((column for column in self.columns() if column.key == self.order), None)

        def arranged() -> tuple[list[T], dict[str, int]]:
            shown = [i for i in items if has_words(self.searched_text(i), words)] if words else list(items)
            if column is not None:
                shown.sort(key=column.order or (lambda i: natural_order(column.text(i))), reverse=descending)
            elif descending:
                shown.reverse()
            return shown, {self.key_of(item): place for place, item in enumerate(shown)}

        def done(result: tuple[list[T], dict[str, int]]) -> None:
            self.shown, self._indexes = result
            self._grid.show_rows(tuple(self._indexes), self._cells, to_top=to_top)
            self.redraw()

        if len(items) <= MAX_ROWS_IN_UI_THREAD:
            done(arranged())
        else:
            self.load(arranged, done, self.show_error, "arrange", subject="sorting and filtering")

    # -- drawing ---------------------------------------------------------------------------

    def redraw(self) -> None:
        """Draw everything again from the current items, without filtering or sorting them."""
        title = Span(f"{sanitize(self.list_title())}  ", "title")
        self.heading(title, *self.counts(), Span(f"  {sanitize(self.status)}", "warn"))
        if self.problem:
            self.about([(Span(sanitize(self.problem), "bad"),), *self.notes])
        elif self.shown or self.status:
            self.about(self.notes)
        else:
            empty = "Nothing matches the filter" if self.items else self.EMPTY_TEXT
            self.about([*self.notes, *([(Span(empty, "dim"),)] if empty else [])])
        self._grid.show_columns(self._slots() if self.shown else ())
        self._draw_selection()

    def _slots(self) -> tuple[Slot, ...]:
        sample = (*self.shown[:MEASURED_ROWS], *self.on_screen)
        columns = self.columns()
        arrow = "▼" if self.descending else "▲"
        titles = {c.key: c.title + (arrow if c.key == self.order else "") for c in columns}
        texts = {column.key: [sanitize(column.text(item), 200) for item in sample] for column in columns}
        return fit_all(columns, titles, texts, self.app.size.width - 3)

    def _cells(self, key: str) -> list[Cell]:
        item = self.shown[self._indexes[key]]
        columns = {column.key: column for column in self.columns()}
        shown = (columns[slot.key] for slot in self._grid.slots)
        return [Cell(sanitize(c.text(item), 400), c.tone(item) if c.tone else "") for c in shown]

    def _pairs(self, item: T) -> list[tuple[str, str]]:
        return [(sanitize(name), sanitize(value)) for name, value in self.details(item) if value.strip()]

    def _draw_selection(self) -> None:
        """Draw the details and the keys of the selected item."""
        item = self.selected
        width = self.app.size.width - 2
        pairs = [] if item is None else self._pairs(item)
        # A fixed height keeps the table still while the cursor moves.
        room = max(3, (self.app.size.height - 8) // 3)
        more = f"i: {len(pairs) - room} more" if len(pairs) > room else "i: details"
        indent = max((len(name) for name, _ in pairs[:room]), default=0) + 2
        lines = [fitted((Span(name.ljust(indent), "dim"), Span(text)), width) for name, text in pairs[:room]]
        self._details.styles.height = room + 1 if pairs else 0
        self._details.show([rule((Span(more, "dim"),), width), *lines])
        list_keys = [(_key_name(key), action.label) for key, action in self._offered().items()]
        shared = (("/", "filter"), ("o", "sort"), ("y", "copy"), ("O", "reverse"), ("i", "details"))
        self.hint(*list_keys, *shared, ("Y", "copy all rows"), (":", "commands"), *self.last_keys())

    def on_grid_highlighted(self, event: Grid.Highlighted) -> None:
        event.stop()
        self._draw_selection()

    def scrolled(self) -> None:
        """Fit the columns to the rows that are now on the screen."""
        if self.shown and (slots := self._slots()) != self._grid.slots:
            self._grid.show_columns(slots)

    # -- keys ------------------------------------------------------------------------------

    def starting(
        self,
        key: str,
        label: str,
        action: str,
        options: Callable[[T], Mapping[str, str]] = lambda _item: {},
        applies: Callable[[T], bool] = lambda _item: True,
    ) -> ListAction[T]:
        """Return a key that starts one of the console's actions, with options from the selected item."""
        return ListAction(
            key,
            label,
            lambda item: self.console.start(Remedy(action, options=tuple(options(item).items()))),
            applies=lambda item: self.console.offers(action) and applies(item),
            changes=not self.console.offers(action),
        )

    def _offered(self) -> dict[str, ListAction[T]]:
        """Return the actions that apply now, by key. The first one for a key wins."""
        item = self.selected
        offered = dict[str, ListAction[T]]()
        for action in self.actions():
            is_allowed = not (action.changes and self.session.read_only)
            if is_allowed and (action.on_list or (item is not None and action.applies(item))):
                offered.setdefault(action.key, action)
        return offered

    def on_key(self, event: Key) -> None:
        """Run the list's own action for a key."""
        if self.focused is self._grid and self._act(event.key):
            event.stop().prevent_default()

    def _act(self, key: str) -> bool:
        """Run the action of a key, and return whether the key has one."""
        bound = [action for action in self.actions() if action.key == key]
        action = self._offered().get(key)
        item = self.selected
        if action and action.on_list:
            action.on_list()
        elif action and action.on_item and item is not None:
            action.on_item(item)
        elif key == "enter":
            self.action_details()
        elif bound and bound[0].changes and self.session.read_only:
            self.console.say(f"{upper_first(bound[0].label)} is not available in read-only mode", "warning")
        return bool(bound) or key == "enter"

    def on_grid_selected(self, event: Grid.Selected) -> None:
        event.stop()
        self._act("enter")

    def ask_then(self, placeholder: str, answered: Callable[[str], object]) -> None:
        """Open the input field, and pass its text to `answered`."""
        self._on_answer = answered
        self.ask(placeholder)

    def answered(self, text: str) -> None:
        if text.strip():
            self._on_answer(text.strip())

    def action_back(self) -> None:
        """Close the input field, the filter or the screen, in that order."""
        if self.asking:
            self.close_field()
        else:
            super().action_back()

    def apply_filter(self, words: str) -> None:
        self.words = words.strip()
        self._arrange()

    def action_next_order(self) -> None:
        """Sort by the next visible column. After the last one, return to the list's own order."""
        keys = ["", *(slot.key for slot in self._grid.slots if slot.title)]
        self.sort_by(keys[(keys.index(self.order) + 1) % len(keys)] if self.order in keys else "")

    def action_reverse(self) -> None:
        self.sort_by(self.order, descending=not self.descending)

    def on_grid_title_clicked(self, event: Grid.TitleClicked) -> None:
        event.stop()
        self.sort_by(event.key, descending=event.key == self.order and not self.descending)

    def sort_by(self, key: str, *, descending: bool = False) -> None:
        self.order = key
        self.descending = descending
        self._arrange(to_top=True)

    def action_details(self) -> None:
        """Show all values of the selected item, from which one can be copied."""
        if (item := self.selected) is not None:
            self.app.push_screen(ValuesScreen(sanitize(self.list_title()), self._pairs(item)))

    def action_copy_all(self) -> None:
        """Copy the listed rows to the clipboard, with tabs between the columns."""
        columns = self.columns()
        rows = ("\t".join(sanitize(column.text(item)) for column in columns) for item in self.shown)
        self.app.copy_to_clipboard("\n".join(("\t".join(column.title for column in columns), *rows)))
        self.console.say("Copied the list to the clipboard")


def _key_name(key: str) -> str:
    return key.capitalize() if key in ("enter", "space") else format_key(key)
