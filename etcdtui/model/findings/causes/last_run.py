"""Describes a failed run that no rule explains: its last lines, and the change with which it began."""

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node, run
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.health import Step
from etcdtui.model.monitoring.log_line import is_from_systemd, read_line
from etcdtui.model.observed.evidence import NodeEvidence
from etcdtui.model.text import name_list
from etcdtui.suggestions import Command

MAX_LINES = 4
_MAX_LENGTH = 150


def last_lines(node: NodeEvidence) -> tuple[str, ...]:
    """Return the last distinct lines in order. They end with the error, because a stack trace may follow."""
    lines = [read_line(line) for line in node.log if not is_from_systemd(line)]
    if node.was_shut_down:
        # The failed run has ended before etcd's logger began, so its lines are from the run before.
        lines = [line for line in lines if not line.level]
    texts = list(dict.fromkeys(line.text.strip() for line in lines if line.text.strip()))

    # The error of a JSON line is its message, followed by one of its fields.
    beginning = node.exit_error.partition(": ")[0][:_MAX_LENGTH]
    ends = [at for at, text in enumerate(texts) if text.startswith(("goroutine ", "SIG"))]
    if beginning:
        ends = [at + 1 for at, text in enumerate(texts) if beginning in text][-1:] or ends
    texts = texts[: ends[0]] if ends else texts
    return tuple(f"log: {text[:_MAX_LENGTH]}" for text in texts[-MAX_LINES:])


def undo_change(incident: Incident, row: EndpointRow) -> Step | None:
    """Return the step that repeats or reverts a change after which no start has served."""
    node = incident.node(row)
    served = [at for at, start in enumerate(node.starts) if start.ready_at is not None]
    failed = node.starts[served[-1] + 1 :] if served else node.starts
    if not failed:
        return None

    if any(start.is_restored for start in failed) and not incident.references(row):
        text = f"{row.name} has not served since its restore: repeat that on all members with"
        return run(text, Command.action("restore", snapshot="SNAPSHOT"))
    if not served:
        return None

    good = node.starts[served[-1]]
    version = failed[-1].version
    if good.version and version and version != good.version:
        step = f"install etcd {good.version} again: it has served with that version, and never with {version}"
        return on_node(row.name, step)

    times = incident.change_times(row)
    changed = [path for path, time in times.items() if path in node.files and time > (good.ready_at or 0)]
    if changed and good.ready_at:
        return on_node(row.name, f"revert the change of {name_list(changed)}: no start has succeeded since")
    return None
