"""The audit log screen. It lists one line per change, and Enter shows the change's records."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from etcdtui.model.text import plural, sanitize
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.listing import Entry

Records = Sequence[Mapping[str, Any]]
MAX_LISTED_CHANGES = 2000
"""Maximum number of changes to list, newest first."""
_SIGNS = {
    "done": ("✔", "ok"),
    "failed": ("✖", "bad"),
    "unknown": ("✖", "bad"),
    "refused": ("▲", "warn"),
    "cancelled": ("▲", "warn"),
    "interrupted": ("▲", "warn"),
}


class Change(NamedTuple):
    """The records of one plan, oldest first."""

    records: Records

    @property
    def title(self) -> str:
        """Return the planned command, else the name of the action."""
        first = self.records[0]
        planned = first.get("call") if first.get("phase") == "plan" else ""
        return sanitize(str(planned or first.get("action") or "-"))

    @property
    def outcome(self) -> str:
        """Return the outcome as one word. A plan that is still running also shows as `interrupted`."""
        last = self.records[-1]
        phase, outcome = str(last.get("phase")), str(last.get("outcome") or "")
        if phase in ("refused", "cancelled"):
            return phase
        ended = phase == "end" and (outcome != "done" or last.get("step") == last.get("total"))
        return outcome if ended and outcome else "interrupted"


def changes(records: Records) -> list[Change]:
    """Group audit records into changes, newest first."""
    plans: dict[object, list[Mapping[str, Any]]] = {}
    for number, record in enumerate(records):
        plans.setdefault(record.get("plan") or number, []).append(record)
    return [Change(plan_records) for plan_records in reversed(plans.values())]


def clock(record: Mapping[str, Any], time_format: str = "%Y-%m-%d %H:%M:%S") -> str:
    """Return the local time of a record."""
    text = str(record.get("time", ""))
    try:
        return datetime.fromisoformat(text).astimezone().strftime(time_format)
    except ValueError:
        return sanitize(text, 19)


def _operator(change: Change) -> str:
    who = change.records[0].get("who")
    return sanitize(str(who.get("user") or ""), 40) if isinstance(who, dict) else ""


def change_line(change: Change) -> Line:
    """Return a change as a line: time, outcome, cluster, title."""
    outcome = sanitize(change.outcome, 11)
    sign, tone = _SIGNS.get(outcome, ("·", ""))
    cluster = sanitize(str(change.records[0].get("cluster") or "-"), 14)
    return (
        Span(f"{clock(change.records[0])}  ", "dim"),
        Span(f"{sign} {outcome:<12}", tone),
        Span(f"{cluster:<14}  "),
        Span(change.title, "strong"),
    )


def _members(members: object) -> str:
    if not isinstance(members, list):
        return ""
    return ", ".join(f"{m.get('name') or m.get('id')} {m.get('state') or ''}".strip() for m in members if m)


def change_lines(change: Change) -> list[Line]:
    """Return a summary of a change, followed by its records."""
    first, last = change.records[0], change.records[-1]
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
    lines: list[Line] = [
        (Span(f"{title:<18} ", "dim"), Span(sanitize(str(value)))) for title, value in facts.items() if value
    ]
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

    def __init__(self, change: Change) -> None:
        super().__init__(change.title, "/: filter · Esc: close", change_lines(change))

    def action_take(self) -> None:
        self.action_close()


class AuditScreen(Panel[None]):
    """Lists changes, newest first.

    Args:
        start: starts reading the log in the background, then calls `show_records` or `show_error`.
    """

    def __init__(self, start: Callable[[], None]) -> None:
        super().__init__("Audit log", "Enter: details · /: filter · Esc: close")
        self._start_reading = start
        self._changes: list[Change] = []
        self.add_class("-tall")

    def on_mount(self) -> None:
        self.show([(Span("Loading", "dim"),)])
        self._start_reading()

    def show_records(self, records: Records) -> None:
        """List the changes in audit records, which are oldest first."""
        self._changes = changes(records)
        self.heading((Span("Audit log  ", "title"), Span(plural(len(self._changes), "change"), "dim")))
        entries = []
        for number, change in enumerate(self._changes[:MAX_LISTED_CHANGES]):
            values = json.dumps(change.records, ensure_ascii=False, default=str)
            entries.append(Entry((change_line(change),), str(number), values))
        self.offer(entries or [Entry(((Span("No changes", "dim"),),))])

    def show_error(self, reason: str) -> None:
        self.show([(Span(sanitize(reason), "bad"),)])

    def action_take(self) -> None:
        """Open the details of the selected change."""
        if self.selected:
            self.app.push_screen(ChangeScreen(self._changes[int(self.selected)]))
