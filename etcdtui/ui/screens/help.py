"""The help panel, which lists the key bindings."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby

from textual.binding import Binding

from etcdtui.config.profiles import OwnCommand
from etcdtui.model.cluster import ACTIVITY_GLYPH, GLYPHS
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Action
from etcdtui.ui.keymap import GROUPS, KEYS, NOT_IN_PALETTE, format_key
from etcdtui.ui.rendering.spans import Line, Span, width_of
from etcdtui.ui.screens.panel import Panel

COLUMN_WIDTH = 38
"""Width in cells of a column of short entries. Two fit into 80 cells."""
KEY_WIDTH = 5


def help_lines(
    keys: Mapping[str, str],
    actions: Sequence[Action],
    bound: Mapping[str, str],
    read_only: bool,
    user_commands: Sequence[OwnCommand] = (),
) -> list[Line]:
    """Return all key bindings by group, followed by a legend of the symbols.

    Args:
        keys: current keys by keymap ID.
        actions: the available actions.
        bound: keys by action ID.
        user_commands: the user-defined commands.
    """

    def entry(key: str, text: str, more: str = "", width: int = KEY_WIDTH) -> Line:
        return (Span(f"  {key:<{width}} ", "key"), Span(text), Span(f": {more}" if more else "", "dim"))

    def entries(items: Sequence[tuple[str, str, str, str]]) -> Iterator[Line]:
        """Yield the items (keys, name, title, help) that have a key, then the others by palette name."""
        palette = format_key(keys["palette"])
        named = []
        for binding, name, title, more in items:
            if format_key(binding) or not palette or name in NOT_IN_PALETTE:
                yield entry("  ".join(map(format_key, binding.split(","))), sanitize(title), sanitize(more))
            else:
                named.append((f":{name}" if palette == ":" else f"{palette} {name}", title, more))
        for typed, title, more in named:
            yield entry(sanitize(typed), sanitize(title), sanitize(more), len(typed) + 1)

    lines: list[Line] = []
    for group in GROUPS:
        lines.append((Span(group, "title"),))
        lines += entries([(keys[key.id], key.id, key.title, "") for key in KEYS if key.group == group])
        if group == "Cluster":
            lines.append((Span("Actions", "title"),))
            if read_only:
                lines.append(
                    (Span("  Read-only mode: actions that change the cluster are disabled", "warn"),)
                )
            lines += entries([(bound.get(a.id, ""), a.id, a.title, a.help) for a in actions])
    if user_commands:
        lines.append((Span("Own commands", "title"),))
        lines += entries(
            [(command.key, command.name, command.name, " ".join(command.run)) for command in user_commands]
        )
    lines.append((Span("Symbols", "title"),))
    lines += [entry(glyph, state.value) for state, glyph in GLYPHS.items()]
    lines.append(entry(ACTIVITY_GLYPH, "starting, stopping or joining as planned"))
    lines.append(
        entry("▸", f"a plan's events in the timeline: {format_key(keys['details'])} there opens them")
    )
    lines.append((Span("  Arrow keys, page keys and the mouse also work. Esc closes any panel.", "dim"),))
    lines.append((Span("  Ctrl+C cancels a panel or a plan, or else quits. Ctrl+Z suspends.", "dim"),))
    return lines


def _brief(line: Line) -> Line:
    """Return an entry without its description. A long palette name also stands for its title."""
    is_too_long = len(line) > 2 and width_of(line[:2]) > COLUMN_WIDTH and width_of(line[:1]) > KEY_WIDTH + 3
    return (line[0], Span("")) if is_too_long else line[:2]


def in_columns(lines: Sequence[Line], width: int) -> Iterator[Line]:
    """Yield the lines without descriptions, and short entries side by side. A heading has only one span."""
    for is_short, group in groupby(
        map(_brief, lines), lambda line: len(line) > 1 and width_of(line) <= COLUMN_WIDTH
    ):
        run = list(group)
        height = -(-len(run) // max(1, width // COLUMN_WIDTH)) if is_short else len(run)
        for *left, last in (run[top::height] for top in range(height)):
            yield (*(s for cell in left for s in (*cell, Span(" " * (COLUMN_WIDTH - width_of(cell))))), *last)


class HelpScreen(Panel[None]):
    """Lists keys in columns, or one on each line with its description while the filter is open."""

    BINDINGS = [Binding("question_mark", "close", "close", show=False)]  # noqa: RUF012

    def __init__(self, lines: list[Line]) -> None:
        super().__init__("Keys", "jk: scroll · /: filter, and show descriptions · Esc: close")
        self.add_class("-tall")
        self._entries = lines

    def on_mount(self) -> None:
        self._draw()

    def on_resize(self) -> None:
        self._draw()

    def _draw(self) -> None:
        self.show(self._entries if self._filter else list(in_columns(self._entries, self.app.size.width - 3)))

    async def action_filter(self) -> None:
        await super().action_filter()
        self._draw()

    def action_leave(self) -> None:
        super().action_leave()
        self._draw()
