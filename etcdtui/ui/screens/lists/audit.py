"""The audit log screen. It lists one line per change, and Enter shows the change's records."""

import json
import math
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from etcdtui.model.cluster_names import shorten_stored, with_short_name
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring.audited_work import with_team_plans
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from etcdtui.ui.screens.panel import Panel

Records = Sequence[Mapping[str, Any]]
_SIGNS = {
    "done": ("✔", "ok"),
    "failed": ("✖", "bad"),
    "unknown": ("✖", "bad"),
    "refused": ("▲", "warn"),
    "cancelled": ("▲", "warn"),
    "interrupted": ("▲", "warn"),
}


class AuditedChange(NamedTuple):
    """The records of one plan or direct change, oldest first."""

    key: str
    records: Records

    @property
    def title(self) -> str:
        """Return the planned command or the direct request, else the name of the action."""
        first = self.records[0]
        planned = (
            first.get("call") if first.get("phase") in ("plan", "summary") or not first.get("plan") else ""
        )
        return sanitize(str(planned or first.get("action") or "-"))

    @property
    def outcome(self) -> str:
        """Return the outcome as one word. A plan that is still running also shows as `interrupted`."""
        last = self.records[-1]
        phase = str(last.get("phase"))
        outcome = str(last.get("outcome") or "")
        if phase in ("refused", "cancelled"):
            return phase
        if phase == "summary":
            return sanitize(outcome, 12)
        if last.get("total") == 0:
            return "done"
        ended = phase == "end" and (outcome != "done" or last.get("step") == last.get("total"))
        return outcome if ended and outcome else "interrupted"


def changes(records: Records) -> list[AuditedChange]:
    """Group audit records into changes, newest first.

    A direct change, such as `put`, has no plan ID. Its end belongs to an open begin of the same request.
    """
    groups: dict[str, list[Mapping[str, Any]]] = {}
    begun: dict[str, list[int]] = {}
    for number, record in enumerate(records):
        key = record.get("plan") or number
        if not record.get("plan"):
            request = [_user(record), *map(record.get, ("profile", "cluster", "action", "call"))]
            candidates = begun.setdefault(repr(request), [])
            if record.get("phase") == "begin":
                candidates.append(number)
            elif record.get("phase") == "end" and candidates:
                # Equal requests can overlap, and an earlier one may have been killed.
                gaps = {at: _gap(records[at], record) for at in reversed(candidates)}
                candidates.remove(key := min(gaps, key=gaps.__getitem__))
        groups.setdefault(repr(key), []).append(record)
    return [AuditedChange(key, records) for key, records in reversed(groups.items())]


def _gap(begin: Mapping[str, Any], end: Mapping[str, Any]) -> float:
    """Return by how many seconds the time between two records differs from the recorded duration."""
    try:
        elapsed = datetime.fromisoformat(end["time"]) - datetime.fromisoformat(begin["time"])
        return abs(elapsed.total_seconds() - float(end["duration"]))
    except KeyError, TypeError, ValueError:
        return math.inf


def clock(record: Mapping[str, Any], time_format: str = "%Y-%m-%d %H:%M:%S") -> str:
    """Return the local time of a record."""
    text = str(record.get("time", ""))
    try:
        return datetime.fromisoformat(text).astimezone().strftime(time_format)
    except ValueError:
        return sanitize(text, 19)


def _cluster(change: AuditedChange) -> str:
    return shorten_stored(str(change.records[0].get("cluster") or "-"))


def _short_title(change: AuditedChange) -> str:
    name = str(change.records[0].get("cluster") or "")
    return change.title if shorten_stored(name) == name else with_short_name(change.title, name)


def _operator(change: AuditedChange) -> str:
    return _user(change.records[0])


def _user(record: Mapping[str, Any]) -> str:
    who = record.get("who")
    return sanitize(str(who.get("user") or ""), 40) if isinstance(who, dict) else ""


def _outcome(change: AuditedChange) -> str:
    return f"{_SIGNS.get(change.outcome, '·')[0]} {change.outcome}"


def _members(members: object) -> str:
    if not isinstance(members, list):
        return ""
    return ", ".join(f"{m.get('name') or m.get('id')} {m.get('state') or ''}".strip() for m in members if m)


def _facts(change: AuditedChange) -> list[tuple[str, str]]:
    first = change.records[0]
    last = change.records[-1]
    facts = {
        "cluster": " ".join(str(first.get(key) or "") for key in ("cluster", "cluster_id")),
        "profile": f"{first.get('profile') or '-'} ({first.get('site') or '-'})",
        "operator": _operator(change),
        "action": first.get("action"),
        "plan": first.get("plan"),
        "resumes or undoes": first.get("origin"),
        "members before": _members(first.get("members_before")),
        "members after": _members(last.get("members_after")),
    }
    return [(title, str(value)) for title, value in facts.items() if value]


def change_lines(change: AuditedChange) -> list[Line]:
    """Return a summary of a change, followed by its records."""
    lines: list[Line] = [(Span(f"{name:<18} ", "dim"), Span(sanitize(text))) for name, text in _facts(change)]
    lines.append(())
    for record in change.records:
        step = f" {record.get('step')}/{record.get('total')}" if record.get("step") else ""
        head = f"{record.get('phase') or '-'}{step}"
        outcome = str(record.get("outcome") or record.get("phase") or "")
        duration = record.get("duration")
        took = f" ({duration:.1f}s)" if isinstance(duration, float) else ""
        call = record.get("call") if record.get("phase") != "end" else ""
        parts = (call, record.get("outcome"), record.get("result"))
        text = ": ".join(str(part) for part in parts if part)
        lines.append(
            (
                Span(f"{clock(record, '%H:%M:%S')} ", "dim"),
                Span(f"{sanitize(head, 14):<14} ", _SIGNS.get(outcome, ("", ""))[1]),
                Span(sanitize(text) + took),
            )
        )
    return lines


class ChangeScreen(Panel[None]):
    """The records of one change."""

    def __init__(self, change: AuditedChange) -> None:
        super().__init__(change.title, "/: filter · Esc: close", change_lines(change))

    def action_take(self) -> None:
        self.action_close()


_COLUMNS: tuple[ListColumn[AuditedChange], ...] = (
    ListColumn("time", "time", 19, lambda change: clock(change.records[0]), tone=lambda _: "dim"),
    ListColumn("outcome", "outcome", 13, _outcome, tone=lambda c: _SIGNS.get(c.outcome, ("", ""))[1]),
    ListColumn("cluster", "cluster", 8, _cluster, rank=1),
    ListColumn("change", "change", 30, _short_title),
    ListColumn("operator", "operator", 8, _operator, rank=2),
)


class AuditScreen(ListScreen[AuditedChange, None]):
    """Lists changes, newest first."""

    TITLE_TEXT = "Audit log"
    EMPTY_TEXT = "No changes yet. Every action that you run is recorded here"

    def columns(self) -> Sequence[ListColumn[AuditedChange]]:
        return _COLUMNS

    def read(self) -> Sequence[AuditedChange]:
        return changes(list(self.session.audit.read()))

    def action_reload(self) -> None:
        """Show this account's log at once, and the plans of other accounts when the nodes reply."""

        def read_all() -> tuple[Sequence[AuditedChange], Sequence[str]]:
            team = self.session.team.read()
            lines = with_team_plans(list(self.session.audit.read()), team.plans, self.session.profile)
            return changes(lines), team.problems

        def show_all(result: tuple[Sequence[AuditedChange], Sequence[str]]) -> None:
            items, problems = result
            self.notes = [(Span(problem, "warn"),) for problem in problems]
            self.status = ""
            self.show_items(items)

        def show_own(items: Sequence[AuditedChange]) -> None:
            self.show_items(items)
            self.load(read_all, show_all, self.show_error, "read", subject="reading the history on the nodes")

        self.status = "reading"
        self.redraw()
        self.load(self.read, show_own, self.show_error, "read", subject="reading the audit log")

    def counts(self) -> Line:
        problem = self.session.audit.problem
        return (*super().counts(), Span(problem and f" · {problem}", "warn"))

    def key_of(self, item: AuditedChange) -> str:
        return item.key

    def searched_text(self, item: AuditedChange) -> str:
        return f"{super().searched_text(item)} {json.dumps(item.records, ensure_ascii=False, default=str)}"

    def details(self, item: AuditedChange) -> Sequence[tuple[str, str]]:
        result = str(item.records[-1].get("result") or "")
        return [("change", item.title), ("last result", result), *_facts(item)]

    def actions(self) -> Sequence[ListAction[AuditedChange]]:
        return (ListAction("enter", "steps", lambda change: self.app.push_screen(ChangeScreen(change))),)
