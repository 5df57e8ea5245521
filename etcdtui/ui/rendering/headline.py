"""Summarizes a cluster's worst problem for the header, with the action that fixes it."""

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.health import Finding
from etcdtui.model.next_step import Missing
from etcdtui.model.state.availability import Absence, Service
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import Verdict, judge
from etcdtui.ui.rendering.spans import Line, Span
lazy from etcdtui.model.findings import explained_verdict, findings
lazy from etcdtui.model.findings.codes import Code
lazy from etcdtui.model.findings.rules import is_lasting, ranked

CHECKS_IMPLIED_BY_DOWN_MEMBERS = frozenset({"quorum", "members", "leader agreement"})
"""Checks whose findings are skipped while members are down, because the headline already covers them."""
INTERRUPTED = "unfinished"
"""The ID of the key binding for interrupted operations, used as a remedy instead of an action ID."""
MAX_NAMES = 3
"""Up to this many members are listed by name. Above that, only the count is shown."""
_DOWN = {
    Absence.STOPPED: "down",
    Absence.BLOCKED: "down",
    Absence.SILENT: "down",
    Absence.FROZEN: "frozen",
    Absence.NO_DATA: "without data",
    Absence.UNREACHABLE: "unreachable",
}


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
def headline(state: ClusterState, interrupted: str = "") -> Headline | None:
    """Return the worst problem; None if there is none or too little is known about the cluster.

    Args:
        interrupted: the title of an interrupted operation, which may be the cause of an outage.
    """
    verdict = judge(state)
    worst = _worst(state)
    lost = verdict.service.is_outage

    plans = [record for record in (*state.unfinished, *state.outdated_records) if record.is_own]
    if lost and plans and all(record.is_repaired for record in plans):
        # The cluster has been whole since, so the outage has another cause.
        return worst

    is_own = _is_operation_first(state) and state.unfinished[-1].is_own
    if interrupted and (lost or is_own or (verdict.serves and worst is None)):
        severity = Severity.CRITICAL if lost else Severity.WARNING
        return Headline(f"interrupted: {sanitize(interrupted)}", severity, INTERRUPTED, healthy=not lost)
    return worst


def _worst(state: ClusterState) -> Headline | None:
    verdict = shown_verdict(state)
    if state.as_planned and not verdict.serves:
        return None
    if _is_operation_first(state):
        first = _problems(state)[0]
        remedy = INTERRUPTED if state.unfinished[-1].is_own else first.remedy
        return Headline(first.message, first.severity, remedy, _target(first), healthy=verdict.serves)
    if state.data_loss is not None:
        loss = _problems(state)[0]
        return Headline(loss.message, loss.severity, loss.remedy)
    down = [entry for entry in verdict.missing if entry.absence in _DOWN and entry.row.activity is None]
    down = [entry for entry in down if entry.row.member is not None or not state.members_known]
    if verdict.service.is_outage:
        return _outage(state, verdict, down)
    if not verdict.serves:
        return None
    if state.has_nospace_alarm:
        remedy = next((f.remedy for f in _problems(state) if f.code is Code.ALARM_NOSPACE), "")
        return Headline("writes rejected: alarm NOSPACE", Severity.CRITICAL, remedy)
    candidates = [f for f in _news(state) if not down or f.check not in CHECKS_IMPLIED_BY_DOWN_MEMBERS]
    if down and not any(f.severity is Severity.CRITICAL for f in candidates):
        return _headline_with_remedy(state, down, _describe(down), Severity.WARNING)
    worst = next((f for f in candidates if f.check != "quorum"), None)
    if worst is None:
        return None
    text = f"Alarm {worst.message}" if worst.check == "alarms" and state.alarms else worst.message
    return Headline(sanitize(text), worst.severity, worst.remedy, _target(worst), healthy=True)


def _is_operation_first(state: ClusterState) -> bool:
    """Return whether an unfinished operation is the most urgent problem."""
    if not state.unfinished:
        return False
    return _problems(state)[0].code is Code.OPERATION_UNFINISHED


def shown_verdict(state: ClusterState) -> Verdict:
    """Return the verdict. The first frame has no member to explain, and so imports no checks."""
    if not judge(state).rows(*_DOWN):
        return judge(state)
    return explained_verdict(state)


def outage_badge(state: ClusterState) -> str:
    """Return the label of an outage. Empty without one, and if a wrong address or flag may explain it."""
    verdict = judge(state)
    if verdict.service is Service.NO_ANSWER:
        is_unexplained = all(absence is Absence.SILENT for _, absence in verdict.missing)
        return "" if is_unexplained else "Quorum unknown"
    return {Service.NO_QUORUM: "No quorum", Service.NO_LEADER: "No leader"}.get(verdict.service, "")


def _outage(state: ClusterState, verdict: Verdict, down: Sequence[Missing]) -> Headline:
    text = _describe(down)
    if state.answers and verdict.service is Service.NO_QUORUM:
        text = ": ".join(filter(None, ("writes are rejected", text)))
    elif not outage_badge(state):
        # The row's detail lines show the error itself.
        hint = next((row.reading.hint for row in state.rows if row.reading.hint), "no endpoint is responding")
        text = f"No answer: {sanitize(hint)}"
    return _headline_with_remedy(state, down, text or verdict.seen, Severity.CRITICAL)


def _problems(state: ClusterState) -> tuple[Finding, ...]:
    return ranked(findings(state))


def _news(state: ClusterState) -> list[Finding]:
    """Return the problems, except for the lasting remarks. Those are left to the health check."""
    return [finding for finding in _problems(state) if not is_lasting(finding)]


def _headline_with_remedy(
    state: ClusterState, down: Sequence[Missing], text: str, severity: Severity
) -> Headline:
    """Return a headline with the most urgent remedy for the quorum or for the members that are down."""
    keys = {entry.row.key for entry in down}
    for finding in _problems(state):
        if finding.remedy and (finding.check == "quorum" or finding.row in keys):
            return Headline(text, severity, finding.remedy, _target(finding))
    return Headline(text, severity)


def _target(finding: Finding) -> str:
    return next((remedy.row for remedy in finding.remedies if remedy.action == finding.remedy), finding.row)


def _describe(down: Sequence[Missing]) -> str:
    groups: dict[str, list[str]] = {}
    for row, absence in down:
        groups.setdefault(_word(row, absence), []).append(sanitize(row.name, 24))
    parts = []
    for word, names in groups.items():
        subject = ", ".join(names) if len(names) <= MAX_NAMES else f"{len(names)} members"
        parts.append(f"{subject} {'is' if len(names) == 1 else 'are'} {word}")
    return ", ".join(parts)


def _word(row: EndpointRow, absence: Absence) -> str:
    is_explained = absence in (Absence.BLOCKED, Absence.NO_DATA)
    return _DOWN[absence] if is_explained else row.routine_text or _DOWN[absence]


KILL = "kill-node"
START = "start-node"


def tour(state: ClusterState, selected: EndpointRow | None, key_of: Callable[[str], str]) -> Line:
    """Return the next hint; empty without a leader to spare, or if the kill and start actions have no keys.

    Args:
        key_of: returns the key of an action by its ID, or a fallback key if the action has none.
    """
    leader = state.leader_row
    other = key_of("")
    if leader is None or len(state.voters) < 3 or other in (key_of(KILL), key_of(START)):
        return ()
    kill = Span(key_of(KILL), "key", f"app.perform('{KILL}','{leader.key}')")
    start = Span(key_of(START), "key")
    if selected is not None and selected.key == leader.key:
        return (kill, Span(" kills the leader, "), start, Span(" starts it again"))
    return (Span("select the leader: "), kill, Span(" kills it, "), start, Span(" starts it"))
