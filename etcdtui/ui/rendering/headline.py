"""Summarizes a cluster's worst problem for the header, with the action that fixes it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import quorum_status, too_few_run
from etcdtui.model.text import sanitize
from etcdtui.ui.rendering.spans import Line, Span

if TYPE_CHECKING:
    from etcdtui.model.health import Finding

CHECKS_IMPLIED_BY_DOWN_MEMBERS = frozenset({"quorum", "members", "leader agreement"})
"""Checks whose findings are skipped while members are down, because the headline already covers them."""
INTERRUPTED = "unfinished"
"""The ID of the key binding for interrupted operations, used as a remedy instead of an action ID."""
MAX_NAMES = 3
"""Up to this many members are listed by name. Above that, only the count is shown."""


class Headline(NamedTuple):
    """A problem as shown in the header."""

    text: str
    severity: Severity
    remedy: str = ""
    """ID of the action that fixes the problem; empty to point to the health check instead."""
    row: str = ""
    """Key of the row that the action applies to; empty for the whole cluster."""
    healthy: bool = False
    """Whether to show the number of healthy voters before the text. Most problems do not affect quorum."""


@lru_cache(maxsize=2)
def headline(state: ClusterState, interrupted: str = "", *, demo: bool = False) -> Headline | None:
    """Return the worst problem; None if there is none or too little is known about the cluster.

    Args:
        interrupted: the title of an interrupted operation, which may be the cause of an outage.
        demo: whether to ignore the known issues of the etcd version.
    """
    now, worst = quorum_status(state), _worst(state, demo=demo)
    lost = too_few_run(state) or (now.known and not now.has_quorum and not now.is_uncertain)
    if interrupted and (lost or (now.has_quorum and worst is None)):
        severity = Severity.CRITICAL if lost else Severity.WARNING
        return Headline(f"interrupted: {sanitize(interrupted)}", severity, INTERRUPTED, healthy=not lost)
    return worst


def _worst(state: ClusterState, *, demo: bool) -> Headline | None:
    quorum = quorum_status(state)
    if state.as_planned and not (quorum.known and quorum.has_quorum):
        return None
    if state.data_loss is not None:
        loss = _problems(state)[0]
        return Headline(loss.message, loss.severity, loss.remedy)
    if not state.answers:
        return _stopped_nodes_headline(state)
    if not quorum.confirmed and (not quorum.known or quorum.is_uncertain):
        return None
    down = [row for row in state.rows if row.member is not None and row.state is State.DOWN]
    down = [row for row in down if row.activity is None]
    if not quorum.has_quorum:
        detail = f": {_describe_rows(down, 'down')}" if down else ""
        return _headline_with_remedy(state, down, f"writes are rejected{detail}", Severity.CRITICAL)
    if any(alarm.kind == "NOSPACE" for alarm in state.alarms or ()):
        from etcdtui.model.findings.codes import Code

        remedy = next((f.remedy for f in _problems(state) if f.code is Code.ALARM_NOSPACE), "")
        return Headline("writes rejected: database full", Severity.CRITICAL, remedy)
    candidates = [f for f in _problems(state) if not down or f.check not in CHECKS_IMPLIED_BY_DOWN_MEMBERS]
    if demo:
        candidates = [f for f in candidates if f.check != "known issues"]
    if down and not any(f.severity is Severity.CRITICAL for f in candidates):
        frozen = [row for row in down if row.node is not None and row.node.run_state is RunState.FROZEN]
        return _headline_with_remedy(
            state, down, _describe_rows(down, "frozen" if frozen == down else "down"), Severity.WARNING
        )
    worst = next((f for f in candidates if f.check != "quorum"), None)
    if worst is None:
        return None
    text = f"Alarm {worst.message}" if worst.check == "alarms" and state.alarms else worst.message
    return Headline(sanitize(text), worst.severity, worst.remedy, worst.row, healthy=True)


def _stopped_nodes_headline(state: ClusterState) -> Headline | None:
    """Return a headline for the stopped nodes when no member responds; None if no node has stopped."""
    ended = [row for row in state.rows if row.node is not None and row.node.run_state.has_ended]
    ended = [row for row in ended if row.activity is None] or ended
    if not ended or not any(row.reading.read_at for row in state.rows):
        return None
    return _headline_with_remedy(state, ended, _describe_rows(ended, "down"), Severity.CRITICAL)


def _problems(state: ClusterState) -> tuple[Finding, ...]:
    # Imported late, because the first frame has no findings yet.
    from etcdtui.model.findings import findings
    from etcdtui.model.findings.rules import ranked

    return ranked(findings(state))


def _headline_with_remedy(
    state: ClusterState, down: Sequence[EndpointRow], text: str, severity: Severity
) -> Headline:
    """Return a headline with the most urgent remedy for the quorum or for the members that are down."""
    keys = {row.key for row in down}
    for finding in _problems(state):
        if finding.remedy and (finding.check == "quorum" or finding.row in keys):
            row = next(remedy.row for remedy in finding.remedies if remedy.action == finding.remedy)
            return Headline(text, severity, finding.remedy, row)
    return Headline(text, severity)


def _describe_rows(rows: Sequence[EndpointRow], state: str) -> str:
    few = len(rows) <= MAX_NAMES
    names = ", ".join(sanitize(row.name, 24) for row in rows) if few else f"{len(rows)} members"
    return f"{names} {'is' if len(rows) == 1 else 'are'} {state}"


KILL, START = "kill-node", "start-node"


def tour(state: ClusterState, selected: EndpointRow | None, key_of: Callable[[str], str]) -> Line:
    """Return the next hint; empty if there is no leader or the kill and start actions have no keys.

    Args:
        key_of: returns the key of an action by its ID, or a fallback key if the action has none.
    """
    leader, other = state.leader_row, key_of("")
    if leader is None or other in (key_of(KILL), key_of(START)):
        return ()
    kill = Span(key_of(KILL), "key", f"app.perform('{KILL}','{leader.key}')")
    start = Span(key_of(START), "key")
    if selected is not None and selected.key == leader.key:
        return (kill, Span(" kills the leader, "), start, Span(" starts it again"))
    return (Span("select the leader: "), kill, Span(" kills it, "), start, Span(" starts it"))
