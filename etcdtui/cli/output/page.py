"""Paragraphs for a terminal, with word wrap and color. A command has no line break, so it can be copied."""

import math
import os
import shutil
import sys
from collections.abc import Sequence
from enum import StrEnum

from rich.cells import cell_len

from etcdtui.cli.output.printing import can_redraw, soft_wrapped, wrap
from etcdtui.model.text import QUOTED, sanitize

MAX_WIDTH = 110
"""Longer lines are hard to read."""


class Style(StrEnum):
    """SGR parameters. They use the terminal's own palette, which suits its background."""

    PLAIN = ""
    BOLD = "1"
    DIM = "2"
    RED = "1;31"
    GREEN = "1;32"
    YELLOW = "1;33"
    LABEL = "1;34"
    COMMAND = "1;36"


class Page:
    """Collects lines, and counts the rows that they take. It sanitizes all text."""

    def __init__(self, columns: int, *, color: bool) -> None:
        self.lines: list[str] = []
        self.rows = 0
        self.columns = columns
        self._color = color

    def gap(self) -> None:
        """End the current block with an empty line."""
        if self.lines and self.lines[-1]:
            self.verbatim("")

    def verbatim(self, text: str, style: Style = Style.PLAIN) -> None:
        """Add one line. If it is too long, the terminal wraps it without a line break."""
        text = sanitize(text)
        self._add(text, self._paint(text, style))

    def command(self, text: str) -> None:
        """Add a command, which the terminal wraps between its words."""
        self.verbatim(soft_wrapped(sanitize(text), self.columns), Style.COMMAND)

    def row(self, cells: Sequence[tuple[str, Style]], gap: int) -> None:
        """Add one line of padded cells."""
        plain = painted = padding = ""
        for text, style in cells:
            content = sanitize(text).rstrip(" ")
            if content:
                plain += padding + content
                painted += padding + self._paint(content, style)
                padding = ""
            padding += " " * (len(text) - len(content) + gap)
        self._add(plain, painted)

    def print(self) -> None:
        print(*self.lines, sep="\n")

    def paragraph(
        self,
        text: str,
        style: Style = Style.PLAIN,
        *,
        label: str = "",
        label_style: Style = Style.LABEL,
        indent: int = 0,
        max_lines: int = 0,
    ) -> None:
        """Add wrapped text. After a label, further lines are indented by two more cells."""
        room = min(self.columns, MAX_WIDTH)
        start = " " * indent + (f"{sanitize(label)} " if label else "")
        margin = " " * (indent + 2 if label else indent)
        lines = wrap(sanitize(text), room, start, margin)

        if max_lines and len(lines) > max_lines:
            # Wrap again, to leave room for the ellipsis.
            lines = wrap(sanitize(text), room - 1, start, margin)[:max_lines]
            lines[-1] += "…"

        for number, line in enumerate(lines):
            head = margin if number else start
            # Only a command is longer than a row.
            rest = soft_wrapped(line.removeprefix(head), self.columns, cell_len(head))
            self._add(head + rest, self._paint(head, label_style) + self._highlight(rest, style))

    def _add(self, plain: str, painted: str) -> None:
        self.lines.append(painted)
        self.rows += max(1, math.ceil(cell_len(plain) / self.columns))

    def _highlight(self, line: str, style: Style) -> str:
        painted = ""
        for number, part in enumerate(QUOTED.split(line)):
            is_quoted = number % 2 == 1
            if is_quoted:
                painted += f"`{self._paint(part, Style.COMMAND)}`"
            else:
                painted += self._paint(part, style)
        return painted

    def _paint(self, text: str, style: Style) -> str:
        if self._color and style and text.strip():
            return f"\x1b[{style}m{text}\x1b[0m"
        return text


def has_color() -> bool:
    return can_redraw(sys.stdout) and not os.environ.get("NO_COLOR")


def terminal_page() -> Page:
    return Page(shutil.get_terminal_size().columns, color=has_color())
