"""Styled text: measuring, truncating, wrapping and coloring."""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from rich.cells import cell_len, chop_cells, set_cell_size
from rich.color import Color as RichColor
from rich.style import Style
from textual.app import App
from textual.color import Color
from textual.content import Content


class Span(NamedTuple):
    text: str
    tone: str = ""
    """A key of `STYLES`, or empty for the default color."""
    action: str = ""
    """Textual action to run on a mouse click, if any."""
    hangs: bool = False
    """Whether the rest of a wrapped line is indented to the start of this span."""
    is_verbatim: bool = False
    """Whether it quotes a command or a file, so that no member's name may be added."""


Line = tuple[Span, ...]
_BULLET = re.compile(r" *(?:(?:\d+(?:-\d+)?\.|\W) )?")
"""Matches the start of a line: indentation and an optional bullet or number."""
_MIN_WRAP_WIDTH = 24
_CLAUSE_END = re.compile(r"[:;] |, (?=(?:although|and|but|so|though) )")
_MIN_CLAUSE_WORDS = 5
"""A shorter clause is often only the subject, such as the names of three members."""
_WORD_PART = re.compile(r"[^/,=]*[/,=]+\s*|[^/,=]+")


def width_of(line: Sequence[Span]) -> int:
    """Return the width of a line in terminal cells."""
    return sum(cell_len(span.text) for span in line)


def cut(text: str, width: int) -> str:
    """Shorten a text to `width` terminal cells, with an ellipsis."""
    if cell_len(text) <= width:
        return text
    return set_cell_size(text, width - 1).rstrip() + "…" if width > 1 else "…"[:width]


def cut_words(text: str, width: int) -> str:
    """Truncate text to `width` cells at a word boundary, unless that wastes over a third of the width."""
    shorter = cut(text, width)
    words, space, _ = shorter.rpartition(" ")
    return f"{words}…" if shorter != text and space and cell_len(words) > width * 2 // 3 else shorter


def cut_clauses(text: str, width: int) -> str:
    """Truncate text to `width` cells after a whole clause. If no clause fits, cut it after a word."""
    if cell_len(text) <= width:
        return text
    clauses = (text[: end.start()] for end in _CLAUSE_END.finditer(text))
    fitting = [clause for clause in clauses if cell_len(clause) <= width]
    if fitting and len(fitting[-1].split()) >= _MIN_CLAUSE_WORDS:
        return fitting[-1]
    return cut_words(text, width)


def fitted(line: Sequence[Span], width: int) -> Line:
    """Shorten a line to `width` cells."""
    out: list[Span] = []
    for span in line:
        room = width - width_of(out)
        text = cut(span.text, room)
        if text:
            out.append(span._replace(text=text))
        if text != span.text:
            break
    return tuple(out)


def without_middle(text: str, width: int) -> str:
    """Truncate text to `width` cells, keeping a short reason after the last colon, as in ``URL: refused``."""
    head, colon, why = text.rpartition(": ")
    if cell_len(text) <= width or cell_len(colon + why) > width // 2:
        return cut(text, width)
    return cut(head, width - cell_len(colon + why)) + colon + why


def spread(left: Sequence[Span], right: Sequence[Span], width: int) -> Line:
    """Align `left` and `right` to the edges, truncating `left` if necessary."""
    right = fitted(right, width)
    room = max(0, width - width_of(right) - 1) if right else width
    left = fitted(left, room)
    gap = width - width_of(left) - width_of(right)
    return (*left, Span(" " * max(0, gap)), *right)


def wrapped(line: Sequence[Span], width: int) -> list[Line]:
    """Wrap a line at word boundaries. Words longer than `width` cells are truncated."""
    lines: list[list[Span]] = [[]]
    used = 0
    for span in line:
        for word in re.findall(r"\S+\s*|\s+", span.text):
            if used and used + cell_len(word.rstrip()) > width:
                lines.append([])
                used = 0
            if used or word.strip():
                piece = word if cell_len(word) <= width else cut(word.rstrip(), width)
                lines[-1].append(span._replace(text=piece))
                used += cell_len(piece)
    return [tuple(one) for one in lines]


def folded(line: Line, width: int) -> list[Line]:
    """Wrap a line at word boundaries, with a hanging indent at `Span.hangs`, a bullet or a number.

    A word that is longer than a line is split, if possible between the parts of a path or a list.
    """
    text = "".join(span.text for span in line)
    if cell_len(text.rstrip()) <= width:
        return [line]
    start = _BULLET.match(text)
    lead = line[0].text if line[0].tone == "key" else start[0] if start else ""
    hang = min(cell_len(lead), width // 2)
    if (at := next((at for at, span in enumerate(line) if span.hangs), None)) is not None:
        hang = min(width_of(line[:at]), max(width // 2, width - _MIN_WRAP_WIDTH))
    lines: list[list[Span]] = [[]]
    used = 0

    def put(span: Span, piece: str) -> None:
        nonlocal used
        if used > hang and used + cell_len(piece.rstrip()) > width:
            lines.append([Span(" " * hang)])
            used = hang
        lines[-1].append(span._replace(text=piece))
        used += cell_len(piece)

    for span in line:
        for word in re.findall(r"\S+\s*|\s+", span.text):
            if cell_len(word.rstrip()) <= width - hang:
                put(span, word)
            else:
                for part in _WORD_PART.findall(word):
                    for piece in chop_cells(part, width - hang):
                        put(span, piece)
    return [tuple(one) for one in lines]


def joined(parts: Sequence[Sequence[Span]], separator: Span) -> Line:
    """Join the non-empty parts with a separator."""
    out: list[Span] = []
    for part in parts:
        if part:
            out += [separator, *part] if out else part
    return tuple(out)


def rule(title: Sequence[Span], width: int) -> Line:
    return (Span("──", "dim"), *title, Span("─" * max(0, width - width_of(title) - 2), "dim"))


STYLES: Mapping[str, str] = {
    "ok": "$success",
    "warn": "$warning",
    "bad": "bold $error",
    "dim": "$tone-dim-style $tone-dim",
    "strong": "bold",
    "leader": "bold $tone-leader",
    "learner": "$tone-learner",
    "key": "bold $accent",
    "title": "bold $tone-leader",
    "badge": "$loud-style bold $on-loud on $accent",
    "caution": "$loud-style bold $on-loud on $warning",
    "alert": "$loud-style bold $on-loud on $error",
    "cursor": "$cursor-style on $cursor",
    "cursor-blurred": "$cursor-blurred-style on $cursor-blurred",
}
"""Style for each tone, in terms of theme variables.

CSS component classes would also work, but a dozen classes in each of eight widgets cost a quarter of the time
to the first frame.
"""

_ATTRIBUTES = {"bold", "dim", "italic", "underline", "reverse", "strike"}
Variables = tuple[str | None, ...]
_NAMES = tuple(sorted({w[1:] for style in STYLES.values() for w in style.split() if w.startswith("$")}))


def variables_of(app: App[Any]) -> Variables:
    """Return the theme values that styles depend on."""
    return tuple(app.theme_variables.get(name) for name in _NAMES)


@lru_cache(maxsize=256)
def tone_style(tone: str, variables: Variables) -> Style:
    """Return the Rich style for a tone, given the theme values from `variables_of`."""
    values = dict(zip(_NAMES, variables, strict=True))
    color: RichColor | None = None
    background: RichColor | None = None
    words: set[str] = set()
    is_background = False
    for word in STYLES[tone].split():
        value = values[word[1:]] if word.startswith("$") else word
        if word == "on":
            is_background = True
        elif word.startswith("$") and not word.endswith("-style"):
            parsed = Color.parse(value or "ansi_default").rich_color
            color, background = (color, parsed) if is_background else (parsed, background)
        else:
            given = (value or "").split()
            words.update(name for before, name in zip(["", *given], given, strict=False) if before != "not")
    attributes: dict[str, Any] = dict.fromkeys(words & _ATTRIBUTES, True)
    return Style(color=color, bgcolor=background, **attributes)


def prose(lines: Iterable[Line]) -> Content:
    """Join lines into one Textual `Content` that wraps automatically."""
    rows = [Content.assemble(*((span.text, STYLES.get(span.tone, "")) for span in line)) for line in lines]
    return Content("\n").join(rows)
