"""Reads from a pod's log which data its etcd has started with. That needs no shell."""

from etcdtui.etcd.starts import read_starts
from etcdtui.model.cluster import RunState
from etcdtui.model.observed.evidence import Start
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.engine.preconditions import Facts

_START_LINES = 500
"""The beginning of a container's log has the output of its scripts, and then etcd's start."""


def last_start(facts: Facts, pod: str) -> Start | Unknown | None:
    """Return the start in the log of a pod's container, unless the pod responds or has none."""
    row = facts.state.row_of_node(pod)
    logs = facts.provider.inspector.logs
    if logs is None or row is None or row.node is None or row.reading.answered:
        return None
    if row.node.run_state not in (RunState.RUNNING, RunState.FAILED):
        return None

    lines = attempt(lambda: logs.log_from(pod, "1970-01-01 00:00:00", _START_LINES))
    if isinstance(lines, Unknown):
        return lines
    starts = read_starts(lines)
    return starts[-1] if starts else None


def doubt_about_member(start: Start | Unknown | None, facts: Facts) -> Unknown | None:
    """Return the reason why a pod's volume may not have the data of its member."""
    if isinstance(start, Unknown):
        return start if start.has_failed else None
    if start is None or start.cluster_id in ("", f"{facts.state.cluster_id or 0:x}"):
        return None
    return Unknown(f"its log names the cluster {start.cluster_id}")
