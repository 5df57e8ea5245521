"""Fits the columns of a table to the screen."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from rich.cells import cell_len

from etcdtui.model.views.tables import ColumnLayout, rank_of


class Slot(NamedTuple):
    """A visible column."""

    key: str
    title: str
    width: int
    right: bool = False
    gap: int = 1
    """Empty cells after the column."""


MAX_WIDTHS: Mapping[str, int] = {
    "name": 24, "endpoint": 40, "errors": 60, "peer_addrs": 60, "client_addrs": 60
}  # fmt: skip
"""Maximum widths of these columns in cells. Other columns are as wide as their values."""
FIXED_WIDTH_COLUMNS = frozenset(
    {"raft_index", "raft_applied_index", "raft_term", "db_size", "db_size_in_use", "rtt", "age"}
)
"""Columns that always get at least their default width, because their values grow over time."""
SHRINKABLE_COLUMNS = ("client_addrs", "peer_addrs", "endpoint", "name")
"""Columns that are truncated if the rank 0 columns do not fit."""
MIN_WIDTH = 10
"""Minimum width of a truncated column, in cells."""
ERRORS_WIDTHS = ((1.5, 20), (2.2, 32))
"""Ranks, each with the width to which the errors column grows before a column above it is added."""
MINOR_RANK = 3
"""Columns of this rank and above are added only if all gaps can still be two cells wide."""
GAPS = (3, 2)
"""Preferred gaps between columns, in cells. The gap is 1 if neither fits."""


def title_width(title: str, lines: int = 2) -> int:
    """Return the minimum width at which a title fits into 1 or 2 lines."""
    words = title.split()
    if lines == 1:
        return cell_len(title)
    options = [
        max(cell_len(" ".join(words[:i])), cell_len(" ".join(words[i:]))) for i in range(1, len(words))
    ]
    return min(options, default=cell_len(title))


def title_lines(title: str, width: int) -> list[str]:
    """Break a title into lines of at most `width` cells."""
    lines: list[str] = []
    for word in title.split():
        if lines and cell_len(f"{lines[-1]} {word}") <= width:
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    return lines


def preferred_width(column: ColumnLayout, texts: Sequence[str], lines: int = 2) -> int:
    widest = max((cell_len(t) for t in texts), default=0)
    floor = column.width if column.key in FIXED_WIDTH_COLUMNS else 0
    return max(title_width(column.title, lines), min(widest, MAX_WIDTHS.get(column.key, widest)), floor)


def _slots(columns: Sequence[ColumnLayout], given: Mapping[str, int], room: int | None) -> tuple[Slot, ...]:
    shown = [c for c in columns if c.key in given]
    used = sum(given.values())
    gap = 2 if room is None else next((g for g in GAPS if used + g * (len(shown) - 1) <= room), 1)
    return tuple(Slot(c.key, c.title, given[c.key], c.right, gap) for c in shown)


def fit(
    columns: Sequence[ColumnLayout], texts: Mapping[str, Sequence[str]], room: int, lines: int = 2
) -> tuple[Slot, ...]:
    """Return the columns that fit into `room` cells, in display order.

    Columns are added by rank, and rank 0 is always included. The errors column starts at its minimum width
    and gets the remaining space. Names and addresses are truncated if the rank 0 columns are too wide.

    Args:
        lines: maximum number of lines for a column title.
    """
    wants = {c.key: preferred_width(c, texts[c.key], lines) for c in columns}
    given: dict[str, int] = {}
    left = room + 1
    for column in sorted(columns, key=rank_of):
        want = wants[column.key]
        for rank, width in ERRORS_WIDTHS:
            if rank_of(column) > rank and "errors" in given:
                more = max(0, min(left, min(width, wants["errors"]) - given["errors"]))
                given["errors"] += more
                left -= more
        if column.key == "errors":
            want = min(want, MIN_WIDTH) if any(texts[column.key]) else MIN_WIDTH
        wider_gaps = len(given) if column.rank >= MINOR_RANK else 0
        if want + 1 + wider_gaps <= left or column.rank == 0:
            given[column.key] = want
            left -= want + 1
    least = {c.key: max(MIN_WIDTH, title_width(c.title, lines)) for c in columns}
    for key in (k for k in SHRINKABLE_COLUMNS if k in given and left < 0):
        cut = min(-left, max(0, given[key] - least[key]))
        given[key] -= cut
        left += cut
    if "errors" in given and left > 0:
        if left >= (wider_gaps := len(given) - 1):
            left -= wider_gaps
        given["errors"] += min(left, max(0, wants["errors"] - given["errors"]))
    return _slots(columns, given, room)


def all_column_slots(
    columns: Sequence[ColumnLayout], texts: Mapping[str, Sequence[str]], lines: int = 2
) -> tuple[Slot, ...]:
    """Return all columns at their preferred width, for horizontal scrolling."""
    return _slots(columns, {c.key: preferred_width(c, texts[c.key], lines) for c in columns}, None)


def fit_all(
    columns: Sequence[ColumnLayout], titles: Mapping[str, str], texts: Mapping[str, Sequence[str]], room: int
) -> tuple[Slot, ...]:
    """Return the columns that fit at their minimum `width`, by rank, widened with the rest of the room.

    Narrow columns are widened first, so only the longest texts are truncated.
    """
    wants = {c.key: max(map(cell_len, (titles[c.key], *texts[c.key]))) for c in columns}
    given: dict[str, int] = {}
    left = room + 2
    for column in sorted(columns, key=lambda c: c.rank):
        least = max(cell_len(titles[column.key]), min(column.width, wants[column.key]))
        if least + 2 <= left or column.rank == 0:
            given[column.key] = least
            left -= least + 2
    for key in sorted(given, key=lambda key: wants[key] - given[key]):
        more = max(0, min(left, wants[key] - given[key]))
        given[key] += more
        left -= more
    gap = 2 if left >= 0 else 1
    return tuple(Slot(c.key, titles[c.key], given[c.key], c.right, gap) for c in columns if c.key in given)
