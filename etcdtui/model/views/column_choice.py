"""The user's choice of columns and sort order for the endpoint table."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.views.tables import NODE_COLUMN_PREFIX, STATUS_COLUMNS, Column, Json, Sheet

STATUS_COLUMN_KEYS = frozenset(column.key for column in STATUS_COLUMNS)
"""The keys of the columns that every cluster has. Node column keys start with `NODE_COLUMN_PREFIX`."""


@dataclass(frozen=True, slots=True)
class ColumnChoice:
    """The user's choice. By default, the most useful columns are shown and rows are in member order."""

    keys: tuple[str, ...] = ()
    """Column keys from left to right; empty for the default columns."""
    sort: str = ""
    """The sort column's key, prefixed with ``-`` for descending order; empty for member order."""

    def sorted_by(self, key: str) -> ColumnChoice:
        """Return the choice with the column's next sort order: descending, ascending, unsorted."""
        return replace(self, sort={f"-{key}": key, key: ""}.get(self.sort, f"-{key}"))

    def toggled(self, key: str, usual: Sequence[str]) -> ColumnChoice:
        """Return the choice with a column added in third place, or removed unless it is the only one."""
        keys = self.keys or tuple(usual)
        remaining = tuple(other for other in keys if other != key)
        return replace(self, keys=(remaining or keys) if key in keys else (*keys[:2], key, *keys[2:]))

    def moved(self, key: str, by: int, usual: Sequence[str]) -> ColumnChoice:
        keys = list(self.keys or usual)
        if key in keys:
            at = keys.index(key)
            keys.insert(max(0, min(at + by, len(keys) - 1)), keys.pop(at))
        return replace(self, keys=tuple(keys))


def is_column(key: str) -> bool:
    return key in STATUS_COLUMN_KEYS or key.startswith(NODE_COLUMN_PREFIX)


def chosen(columns: Sequence[Column], choice: ColumnChoice) -> tuple[Column, ...]:
    """Return the chosen columns in order, ranked so that the last ones are hidden first."""
    marked = tuple(
        replace(column, title=f"{column.title} {'▼' if choice.sort.startswith('-') else '▲'}")
        if column.key == choice.sort.removeprefix("-")
        else column
        for column in columns
    )
    by_key = {column.key: column for column in marked}
    selected = [by_key[key] for key in choice.keys if key in by_key]
    return tuple(replace(column, rank=place / 100) for place, column in enumerate(selected)) or marked


def sort_rows(state: ClusterState, sheet: Sheet, columns: Iterable[Column], sort: str) -> Sheet:
    """Return the rows sorted by a column. Rows without a value come last."""
    column = next((column for column in columns if column.key == sort.removeprefix("-")), None)
    if column is None:
        return sheet
    value = _error_rank if column.key == "errors" else column.value
    values = {row.key: value(state, row) for row in state.rows}
    with_value = [row for row in sheet.rows if values[row[0]] is not None]
    with_value.sort(key=lambda row: _comparable(values[row[0]]), reverse=sort.startswith("-"))
    return sheet._replace(rows=(*with_value, *(row for row in sheet.rows if values[row[0]] is None)))


def _error_rank(_: ClusterState, row: EndpointRow) -> Json:
    """Return a sort key for the errors column. A member that does not respond ranks highest."""
    answer = row.reading.answer
    return 2 if answer is None else int(bool(answer.errors))


def _comparable(value: Json) -> tuple[float, str]:
    return (value, "") if isinstance(value, int | float) else (0.0, str(value).lower())
