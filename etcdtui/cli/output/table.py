"""Prints tables: in etcdctl's frame for a pipe or a chosen format, and fitted to a terminal otherwise."""

import argparse
import sys
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from rich.cells import cell_len

from etcdtui.cli.output.page import Page, Style, terminal_page
from etcdtui.cli.output.printing import framed
from etcdtui.model.text import plural
from etcdtui.model.views.tables import SHORT_TITLES, Cell, ColumnLayout, rank_of

MAX_KEY_PADDING = 100
"""Maximum width of a column of keys. A key can be a megabyte long."""
_GAP = 2
_MAX_NAMED_COLUMNS = 3
_STYLES = {
    "leader": Style.COMMAND, "ok": Style.GREEN, "learner": Style.LABEL, "warn": Style.YELLOW,
    "bad": Style.RED, "strong": Style.BOLD, "dim": Style.DIM,
}  # fmt: skip
"""The style for each tone of the console."""

Row = Sequence[Cell | str]
"""The sanitized cells of a row."""


class Heading(NamedTuple):
    """A column. No value is ever cut: the column is left out, or the value goes below its row."""

    title: str
    rank: float = 0
    """Higher ranks are left out first. Rank 0 is always printed."""
    right: bool = False
    is_needed: bool = False
    """Whether it is printed despite its rank, if necessary below the row."""
    short_title: str = ""

    @classmethod
    def of(cls, column: ColumnLayout) -> Heading:
        """Return a column of the console."""
        is_needed = column.key == "errors"
        # The console also has the IDs in its member list.
        rank = 0 if column.key == "id" else rank_of(column)
        return cls(column.title, rank, column.right, is_needed, SHORT_TITLES.get(column.key, ""))

    @property
    def is_optional(self) -> bool:
        return self.rank > 0 and not self.is_needed


def is_for_terminal(args: argparse.Namespace) -> bool:
    """Return whether the output may depend on the terminal."""
    return sys.stdout.isatty() and not args.has_chosen_output


def print_table(
    args: argparse.Namespace,
    headings: Sequence[Heading],
    rows: Iterable[Row],
    *,
    max_padding: int | None = None,
) -> None:
    if not is_for_terminal(args):
        texts = ([_as_cell(cell).text for cell in row] for row in rows)
        print(framed([heading.title for heading in headings], texts, max_padding=max_padding))
        return

    page = terminal_page()
    add_table(page, headings, rows, wide=args.wide)
    page.print()


def print_text(args: argparse.Namespace, text: str) -> None:
    """Print a sentence beside a table. For a terminal, it is wrapped between words."""
    if not is_for_terminal(args):
        print(text)
        return

    page = terminal_page()
    page.paragraph(text)
    page.print()


def add_table(page: Page, headings: Sequence[Heading], rows: Iterable[Row], *, wide: bool = False) -> None:
    """Add the columns that fit the page, or all of them if it is `wide`."""
    # Rich's Table folds or cuts a value that does not fit, and takes half a minute for 100,000 keys.
    cells = [[_as_cell(cell) for cell in row] for row in rows]
    titles = [heading.title if wide else heading.short_title or heading.title for heading in headings]
    columns = [
        _Column(heading, title, [row[at] for row in cells])
        for at, (heading, title) in enumerate(zip(headings, titles, strict=True))
    ]

    gap = _GAP
    if wide:
        for column in columns:
            column.width = column.widest(MAX_KEY_PADDING)
    else:
        columns = [column for column in columns if not (cells and column.is_empty)]
        gap = _fit(columns, page.columns)

    shown = [column for column in columns if column.width]
    page.row([(column.padded(column.title.upper()), Style.BOLD) for column in shown], gap)
    for number in range(len(cells)):
        _add_row(page, columns, number, gap, wide=wide)

    if hidden := [column.title for column in columns if not column.width and column.heading.is_optional]:
        names = ", ".join(hidden) if len(hidden) <= _MAX_NAMED_COLUMNS else plural(len(hidden), "column")
        page.paragraph(f"--wide adds {names}", Style.DIM)


class _Column:
    def __init__(self, heading: Heading, title: str, cells: Sequence[Cell]) -> None:
        self.heading = heading
        self.title = title
        self.cells = cells
        self.sizes = [cell_len(cell.text) for cell in cells if cell.text]
        self.width = 0
        """0 if it has no place in the row."""

    @property
    def is_empty(self) -> bool:
        blanks = ("", "-") if self.heading.is_optional else ("",)
        return all(cell.text in blanks for cell in self.cells)

    def widest(self, limit: int = sys.maxsize) -> int:
        """Return the width for the title and for the values that are at most `limit` wide."""
        return max([cell_len(self.title), *(size for size in self.sizes if size <= limit)])

    def padded(self, text: str) -> str:
        padding = " " * (self.width - cell_len(text))
        return padding + text if self.heading.right else text + padding


def _fit(columns: Sequence[_Column], room: int) -> int:
    """Set the widths, and return the gap. It is narrow only if that makes more main columns fit."""

    def count_main(gap: int) -> int:
        _share_width(columns, room, gap)
        return sum(bool(column.width) for column in columns if column.heading.rank <= 1)

    gap = 1 if count_main(1) > count_main(_GAP) else _GAP
    _share_width(columns, room, gap)
    return gap


def _share_width(columns: Sequence[_Column], room: int, gap: int) -> None:
    """Give out the room by rank. Within rank 0, the narrow columns come first."""

    def priority(column: _Column) -> tuple[float, int]:
        return column.heading.rank, 0 if column.heading.rank else column.widest()

    for column in sorted(columns, key=priority):
        column.width = 0
        too_long = sum(size > room for size in column.sizes)
        # A few long keys must not move all the others out of their rows.
        tolerated = 0 if column.heading.is_optional else len(column.sizes) // 4
        if too_long <= tolerated and column.widest(room) <= room:
            column.width = column.widest(room)
            room -= column.width + gap


def _add_row(page: Page, columns: Sequence[_Column], number: int, gap: int, *, wide: bool) -> None:
    inline = []
    below = []
    for column in columns:
        text, tone = column.cells[number]
        style = _STYLES.get(tone, Style.PLAIN)
        fits = wide or cell_len(text) <= column.width
        if column.width:
            inline.append((column.padded(text if fits else ""), style))
        if not fits and not column.heading.is_optional:
            below.append((f"{column.title}:", text, style))

    page.row(inline, gap)
    for label, text, style in below:
        page.paragraph(text, style, label=label, label_style=Style.DIM, indent=2)


def _as_cell(cell: Cell | str) -> Cell:
    return Cell(cell) if isinstance(cell, str) else cell
