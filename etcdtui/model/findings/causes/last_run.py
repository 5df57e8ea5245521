"""Describes a failed run: its last lines, the change with which it began, and the changes since."""

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node, run
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.health import Step
from etcdtui.model.monitoring.log_line import is_from_systemd, read_line
from etcdtui.model.observed.evidence import NodeEvidence
from etcdtui.model.text import name_list, plural
from etcdtui.suggestions import Command

CLOCK_MARGIN = 3.0
"""Seconds by which etcd's own last write to a file can be newer than its last log line."""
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


def changed_since_exit(incident: Incident, row: EndpointRow, *, of_data: bool) -> dict[str, bool]:
    """Return for each file whether it is newer than the error. In a restart loop, each start changes some."""
    exited_at = incident.exited_at(row)
    if not exited_at or row.node is None or row.node.is_restarting:
        return {}

    margin = CLOCK_MARGIN if of_data else 0
    return {
        path: file.changed > exited_at + margin
        for path, file in incident.node(row).files.items()
        if file and not file.is_directory
        if of_data == ("/member/" in path or path.endswith(".wal"))
    }


def still_fails(incident: Incident, row: EndpointRow, *, of_data: bool = False) -> str:
    """Return the fact that shows that the error of the last run still applies; empty without one.

    Args:
        of_data: whether the error is about the data, instead of the binary, the settings or a certificate.
    """
    node = incident.node(row)
    if not incident.exit_error(row) or row.node is None:
        return ""
    if node.trial:
        return f"a trial start with its current settings fails too: {node.trial}"

    exited = f"etcd exited with this error{incident.ago(row, incident.exited_at(row))}"
    if row.node.is_restarting or node.is_pod:
        restarts = row.node.restarts
        return f"{exited}, after {plural(restarts, 'restart')}" if restarts else exited

    files = changed_since_exit(incident, row, of_data=of_data)
    if not files or any(files.values()):
        return ""
    return f"{exited}, and no file {'of its data' if of_data else 'that it starts with'} has changed since"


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
