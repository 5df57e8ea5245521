"""The help panel, which lists the key bindings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from textual.binding import Binding

from etcdtui.config.profiles import OwnCommand
from etcdtui.model.cluster import ACTIVITY_GLYPH, GLYPHS
from etcdtui.model.text import sanitize
from etcdtui.ui.keymap import GROUPS, KEYS, format_key
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.spans import Line, Span

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action


def help_lines(
    keys: Mapping[str, str],
    actions: Sequence[Action],
    bound: Mapping[str, str],
    read_only: bool,
    own: Sequence[OwnCommand] = (),
) -> list[Line]:
    """Return all key bindings by group, followed by a legend of the symbols.

    Args:
        keys: current keys by keymap ID.
        actions: the available actions.
        bound: keys by action ID.
        own: the user-defined commands.
    """

    def entry(key: str, text: str, more: str = "") -> Line:
        return (Span(f"  {key:<8}", "key"), Span(text), Span(f"  {more}" if more else "", "dim"))

    lines: list[Line] = []
    for group in GROUPS:
        lines.append((Span(group, "title"),))
        for key in KEYS:
            if key.group == group:
                every = "  ".join(format_key(k) for k in keys[key.id].split(","))
                lines.append(entry(every, key.title))
        if group == "Cluster":
            lines.append((Span("Actions", "title"),))
            if read_only:
                lines.append(
                    (Span("  Read-only mode: actions that change the cluster are disabled", "warn"),)
                )
            for action in actions:
                key_text = format_key(bound[action.id]) if bound.get(action.id) else ""
                lines.append(entry(key_text, sanitize(action.title), sanitize(action.help)))
    if own:
        lines.append((Span("Own commands", "title"),))
        lines += [
            entry(format_key(command.key), sanitize(command.name), sanitize(" ".join(command.run)))
            for command in own
        ]
    lines.append((Span("Symbols", "title"),))
    lines += [entry(glyph, state.value) for state, glyph in GLYPHS.items()]
    lines.append(entry(ACTIVITY_GLYPH, "starting, stopping or joining as planned"))
    lines.append((Span("  Arrow keys, page keys and the mouse also work. Esc closes any panel.", "dim"),))
    return lines


class HelpScreen(Panel[None]):
    BINDINGS = [Binding("question_mark", "close", "close", show=False)]  # noqa: RUF012

    def __init__(self, lines: list[Line]) -> None:
        super().__init__("Keys", "jk: scroll · /: filter · Esc: close", lines)
        self.add_class("-tall")
