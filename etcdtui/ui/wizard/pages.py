"""Pages of the wizard: fields, member table, messages."""

from collections.abc import Mapping, Sequence

from textual.app import ComposeResult
from textual.containers import Horizontal, VerticalScroll
from textual.widget import Widget
from textual.widgets import Input, Label, Static

from etcdtui.config.draft import COLUMNS, FIELDS, Draft
from etcdtui.model.bootstrap.fields import About
from etcdtui.model.bootstrap.plan import Problem, bare_host
from etcdtui.model.text import sanitize
from etcdtui.providers.setup.bootstrap import PreflightResult
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.action import Choice

MAX_MEMBER_ROWS = 9
"""Maximum number of members; etcd recommends at most seven."""


class FieldPage(VerticalScroll, can_focus=False):
    """The fields of a page; those that do not apply are hidden."""

    def __init__(self, page: str, draft: Draft) -> None:
        super().__init__(id=f"page-{page}")
        self._fields = [field for field in FIELDS if field.page == page]
        self._draft = draft

    def compose(self) -> ComposeResult:
        for field in self._fields:
            with Horizontal(classes="field"):
                yield Label(field.label)
                yield self._input(field)

    def _input(self, field: About) -> Input:
        widget_id = f"value-{field.key.replace('.', '-')}"
        typed = self._draft.values.get(field.key, "") or _initial_value(field)
        if field.choices:
            return Choice(typed, field.choices, widget_id)
        return Input(typed, placeholder=field.proposal, id=widget_id, compact=True)

    def show_applicable(self) -> None:
        """Show the fields that apply to the current values; hide the others."""
        for field, line in zip(self._fields, self.query(".field"), strict=True):
            shown = self._draft.shows(field)
            if shown and not line.display:
                # Hosts and Kubernetes share some setting names, so reload the value from the draft.
                line.query_one(Input).value = self._draft.values.get(field.key, "") or _initial_value(field)
            line.display = shown
            if not field.choices:
                line.query_one(Input).placeholder = self._draft.proposal(field)


def _initial_value(field: About) -> str:
    """Return the initial text of a field: the default for a choice, otherwise empty."""
    return field.proposal if field.choices else ""


class Cell(Input):
    """A cell of the member table."""

    def __init__(self, row: int, column: str) -> None:
        super().__init__(id=f"cell-{row}-{column}", classes=f"column-{column}", compact=True)
        self.row = row
        self.column = column

    @property
    def place(self) -> str:
        """Return the cell's key, as used in `Problem.where`."""
        return f"members[{self.row}].{self.column}"


def place_of(widget: Widget | None) -> str:
    """Return the `Problem.where` key of the field or cell that a widget edits; empty for other widgets."""
    if isinstance(widget, Cell):
        return widget.place
    start, _, key = ((widget and widget.id) or "").partition("value-")
    # Widget IDs cannot contain dots, so they use dashes. Keys never contain dashes.
    return "" if start else key.replace("-", ".")


class MemberTable(VerticalScroll, can_focus=False):
    """The member table: host, client port, peer port, name, address."""

    def __init__(self, draft: Draft) -> None:
        super().__init__(id="member-table")
        self._draft = draft

    def compose(self) -> ComposeResult:
        """Yield the column titles and all rows, including the unused ones."""
        with Horizontal(classes="row heading"):
            yield Static("", classes="mark")
            for column in COLUMNS:
                yield Static(COLUMNS[column].label, classes=f"column-{column}")
        for row in range(MAX_MEMBER_ROWS):
            with Horizontal(classes="row", id=f"row-{row}"):
                yield Static("", classes="mark", id=f"mark-{row}")
                for column in COLUMNS:
                    yield Cell(row, column)

    def fill(self) -> None:
        for row in range(MAX_MEMBER_ROWS):
            values = self._draft.rows[row] if row < len(self._draft.rows) else None
            self.query_one(f"#row-{row}").display = values is not None
            for column in COLUMNS:
                self.cell(row, column).value = (values or {}).get(column, "")
        self.show_defaults()

    def show_defaults(self) -> None:
        for cell in self.query(Cell):
            if cell.row < len(self._draft.rows):
                hint = "host name or address" if cell.column == "host" else ""
                cell.placeholder = self._draft.default(cell.row, cell.column) or hint

    def cell(self, row: int, column: str) -> Cell:
        return self.query_one(f"#cell-{row}-{column}", Cell)


PAGE_TITLES = ("location", "members", "setup", "review")


def tabs(page: int, width: int) -> Line:
    """Return the title and the tabs, with the current page highlighted."""
    out = [Span(" Bootstrap a cluster ", "title"), Span(" ")]
    for number, title in enumerate(PAGE_TITLES, 1):
        out.append(Span(f" {number} {title} ", "badge" if number - 1 == page else "dim"))
    return tuple(out) if width >= 60 else tuple(out[2:])


def label_of(draft: Draft, where: str) -> str:
    """Return the label of the field or cell with the given `Problem.where` key."""
    if where.startswith("members["):
        row, _, column = where.removeprefix("members[").partition("].")
        return f"row {int(row) + 1}, {column.replace('_', ' ')}"
    return next((field.label for field in FIELDS if field.key == where and draft.shows(field)), where)


def is_open(draft: Draft, problem: Problem) -> bool:
    """Return whether a problem only asks for a value that the operator has not entered yet."""
    if problem.where.startswith("members["):
        row, _, column = problem.where.removeprefix("members[").partition("].")
        return problem.hard and not draft.cell(int(row), column)

    field = next((field for field in FIELDS if field.key == problem.where and draft.shows(field)), None)
    if field is None or not problem.hard or problem.where == "name":
        return False
    return draft.values.get(field.key, "").strip() in ("", _initial_value(field))


def _message_line(draft: Draft, problem: Problem, label: str = "") -> Line:
    line = problem_line(problem, label)
    return (Span("· ", "dim"), Span(line[-1].text)) if is_open(draft, problem) else line


def problem_line(problem: Problem, label: str = "") -> Line:
    """Format a problem as one line, prefixed with its field's label."""
    sign, tone = ("✖ ", "bad") if problem.hard else ("▲ ", "warn")
    return (Span(sign, tone), Span(f"{label and f'{label}: '}{sanitize(problem.text)}", tone))


def result_lines(result: PreflightResult) -> list[Line]:
    """Format a preflight result as lines, errors first."""
    where = f"{sanitize(result.place)}: " if result.place else ""
    out: list[Line] = [
        (Span("✖ ", "bad"), Span(sanitize(text), "bad")) for text in result.sentences(result.wrong)
    ]
    out += [(Span("▲ ", "warn"), Span(where + sanitize(text), "warn")) for text in result.advice]
    if result.summary:
        out.append((Span("✔ " if not result.wrong else "· ", "ok"), Span(where + sanitize(result.summary))))
    return out


def sign_of(result: PreflightResult | None, checking: bool) -> Span:
    if result is None:
        return Span("…" if checking else " ", "dim")
    if result.wrong:
        return Span("✖", "bad")
    return Span("▲", "warn") if result.advice else Span("✔", "ok")


def host_of(draft: Draft, row: int) -> str:
    """Return a row's host in the form that `PreflightResult.place` uses."""
    return bare_host(draft.cell(row, "host"))


def message_lines(
    draft: Draft,
    focused: Widget | None,
    problems: Sequence[Problem],
    results: Mapping[str, PreflightResult],
    state: str,
) -> list[Line]:
    """Return the messages shown below a page, starting with the focused field's.

    Args:
        results: preflight results by host.
        state: progress of the preflight checks, for example ``checking 3 hosts``.
    """
    where = place_of(focused)
    host = ""
    lines: list[Line] = []
    if isinstance(focused, Cell) and focused.row < len(draft.rows):
        host = host_of(draft, focused.row)
        lines = [(Span(COLUMNS[focused.column].help, "dim"),)]
    elif where and not isinstance(focused, Cell):
        lines = [(Span(draft.field(where).help, "dim"),)]
    lines += [_message_line(draft, p) for p in problems if p.where == where]
    if host in results and host:
        lines += result_lines(results[host])
    # A host's warnings are shown only while its row is focused. Its errors are always shown.
    others = (result for place, result in results.items() if place not in ("", host))
    lines += [line for result in others for line in result_lines(result) if line[0].text == "✖ "]
    lines += [_message_line(draft, p, label_of(draft, p.where)) for p in problems if p.where != where]
    lines += result_lines(results[""]) if "" in results else []
    return [*lines, (Span(state, "dim"),)] if state else lines


def preview_lines(parts: Sequence[tuple[str, str]]) -> list[Line]:
    """Format the preview of the files to write and the commands to run."""
    lines: list[Line] = []
    for heading, text in parts:
        lines.append((Span(sanitize(heading), "title"),))
        lines += [(Span("  " + sanitize(line)),) for line in text.splitlines()]
        lines.append((Span(""),))
    return lines
