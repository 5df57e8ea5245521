"""Tracks the terminal's contents, so that only changes are written to it.

Textual draws an opening panel three times and repeats the full style for every piece of text. That is 22 kB
for 80x24 cells, or two seconds on a serial line.
"""

from __future__ import annotations

import re
from functools import lru_cache

from rich.cells import cell_len

_TOKENS = re.compile(
    r"\x1b\[(?P<row>\d+);(?P<column>\d+)H|\x1b\[(?P<style>[\d;]*)m|(?P<line>\r?\n)|(?P<text>[^\x00-\x1f\x7f]+)"
    r"|(?P<harmless>\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b\[\?(?:25|2026)[hl])"
    r"|(?P<other>\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*|\x1b[ -/]*[0-~]|[\x00-\x1f\x7f])"
)
"""Cursor moves, styles and text are tracked. After any other sequence the screen contents are unknown."""
_COLOR = re.compile(r"(?<!\d)(?:([34])8;(?:2;\d+;\d+;\d+|5;\d+)(?:;|$)|(3|4|9|10)[0-7](?:;|$))")

Place = tuple[int, int]
"""Row and column, starting at 1."""


class Frame:
    """The known cells of a terminal."""

    def __init__(self) -> None:
        self._rows: dict[int, dict[int, tuple[str, str]]] = {}
        """Text and style by row and column."""

    def forget(self) -> None:
        """Discard all tracked cells, because the screen contents may have changed."""
        self._rows = {}

    def difference(self, output: str) -> str:
        """Return equivalent output that omits the text already on the screen.

        Like all of Textual's output, the result starts and ends with the default style.
        """
        out: list[str] = []
        position: Place | None = None
        cursor: Place | None = None
        style, active_style, moved = "", "", False
        for token in _TOKENS.finditer(output):
            kind, text = token.lastgroup, token[0]
            if kind == "style":
                codes = token["style"]
                style = "" if codes in ("", "0") else f"{style};{codes}" if style else codes
                continue
            moved = kind == "column"
            if kind == "column":
                position = int(token["row"]), int(token["column"])
            elif kind == "line" and position is not None:
                position = position[0] + 1, 1
            elif kind == "text" and position is not None and self._shows(position, text, style):
                position = position[0], position[1] + cell_len(text)
            else:
                needed = style if kind == "text" else ""
                if position is not None and position != cursor:
                    out.append(f"\x1b[{position[0]};{position[1]}H")
                out += (_style_transition(active_style, needed), text)
                active_style = needed
                if kind == "text" and position is not None:
                    position = position[0], position[1] + cell_len(text)
                elif kind != "harmless":
                    self.forget()
                    position = None
                cursor = position
        out.append(_style_transition(active_style, ""))
        if moved and position is not None and position != cursor:
            out.append(f"\x1b[{position[0]};{position[1]}H")
        return "".join(out)

    def _shows(self, place: Place, text: str, style: str) -> bool:
        """Return whether the text is already on the screen at this position, and record it there."""
        row, column = self._rows.setdefault(place[0], {}), place[1]
        same = True
        for character in text:
            width = 1 if character < "\u0300" else cell_len(character)
            cell = (character, style)
            if width != 1:
                # Terminals disagree about the width of wide and zero-width characters, so always redraw them.
                same = False
                for neighbor in range(column - 1, column + 2):
                    row.pop(neighbor, None)
            elif row.get(column) != cell:
                same = False
                row[column] = cell
            column += width
        return same


@lru_cache(maxsize=4096)
def _style_transition(now: str, wanted: str) -> str:
    """Return the shortest escape sequence that switches from one style to another."""
    if now == wanted:
        return ""
    if not wanted:
        return "\x1b[0m"
    (attributes, front, back), (new_attributes, new_front, new_back) = _parse_style(now), _parse_style(wanted)
    if not attributes <= new_attributes:
        return f"\x1b[0;{wanted}m"
    codes = sorted(new_attributes - attributes)
    codes += [new_front or "39"] if new_front != front else []
    codes += [new_back or "49"] if new_back != back else []
    return f"\x1b[{';'.join(codes)}m" if codes else ""


@lru_cache(maxsize=4096)
def _parse_style(style: str) -> tuple[frozenset[str], str, str]:
    """Split a style into attributes, foreground and background. Default colors are empty."""
    colors = {"3": "", "4": ""}

    def take(match: re.Match[str]) -> str:
        kind = match[1] or {"9": "3", "10": "4"}.get(match[2], match[2])
        colors[kind] = match[0].rstrip(";")
        return ""

    rest = _COLOR.sub(take, style)
    return frozenset(filter(None, rest.split(";"))), colors["3"], colors["4"]
