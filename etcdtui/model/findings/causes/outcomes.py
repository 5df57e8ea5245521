"""Refines the fate of each failing member with the evidence from its node."""

from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Incident, client_urls, is_running, peer_urls
from etcdtui.model.findings.causes.links import listens
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.fates import (
    Fate,
    MemberFate,
    blocks_start,
    can_explain,
    outcome_of,
    polled_outcomes,
    set_aside,
)
from etcdtui.model.findings.notes import note_of
from etcdtui.model.findings.startup_errors import recognize
from etcdtui.model.health import Finding
from etcdtui.model.text import name_list, sanitize


def outcome(incident: Incident, row: EndpointRow) -> MemberFate:
    node = incident.node(row)
    # etcd logs its start, or the setting that it rejects.
    has_failed = node.pod is not None and node.pod.etcd is not None and bool(node.pod.etcd.exit_code)
    if has_failed and node.log and not (node.starts or node.exit_error or is_running(row)):
        return MemberFate(Fate.NEVER_RAN, failure.check if (failure := recognize(node.log[-1])) else "")

    result = outcome_of(row, incident.exit_error(row) if node.log or node.exit_error else None)
    if result.fate is Fate.RUNS:
        urls = (*peer_urls(row, incident.members), *client_urls(row))
        listening = {listens(incident, row, url) for url in urls}
        if listening == {True}:
            return MemberFate(Fate.NOT_REACHED)
        if listening == {False}:
            return MemberFate(Fate.NOT_LISTENING)
    return result


def fits(incident: Incident, row: EndpointRow, problem: Finding | Code) -> bool:
    """Return whether a problem can be the cause for a member. One that serves has no failure to explain."""
    return incident.serves(row) or can_explain(problem, outcome(incident, row))


def with_asides(incident: Incident, findings: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Mark the problems that explain no failure, and say so in their note."""
    failing = [row for row in incident.rows if incident.is_member(row) and not incident.serves(row)]
    silent = polled_outcomes(incident.state)
    known = (row for row in failing if row.reading.answered or row.name in silent)
    outcomes = {row.name: outcome(incident, row) for row in known}
    remark = f"This does not explain the failure of {sanitize(name_list(outcomes), 200)}"

    def with_remark(finding: Finding) -> Finding:
        obstacle = ", but a start needs its repair" if blocks_start(finding, outcomes) else ""
        note = f"{remark}{obstacle}. {note_of(finding)}".strip()
        return replace(finding, note=note) if finding.is_aside else finding

    return tuple(map(with_remark, set_aside(findings, outcomes)))
