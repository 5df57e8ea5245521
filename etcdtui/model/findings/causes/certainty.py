"""Marks each cause as confirmed or likely. A likely cause gets no fix that replaces data."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings import startup
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes import proofs
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.last_run import still_fails
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import read_error
from etcdtui.model.findings.rules import LIST_MEMBERS, READ_LOG, Trait, has_trait, rule_for
from etcdtui.model.findings.safe_advice import RISKY_FIXES
from etcdtui.model.findings.steps import step_for
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import is_unreachable
from etcdtui.model.text import sanitize

_UNEXPLAINED = (Code.MEMBER_DOWN, Code.NOT_SERVING, Code.CLIENT_URL_SILENT, Code.PEERS_UNREACHABLE)
_INFERRED = (Code.OTHER_CLUSTER, Code.MEMBER_REMOVED, Code.HTTP_API_FAILS, Code.HTTP_API_DISABLED)
"""Causes whose message says more than was read."""


def with_certainty(incident: Incident, findings: Sequence[Finding]) -> tuple[Finding, ...]:
    judged = [
        _judge(incident, finding) if finding.is_problem and not finding.follows else finding
        for finding in findings
    ]
    # The recovery of a quorum assumes that the data of the other members is gone.
    doubts = [
        finding
        for finding in judged
        if finding.verify and finding.code not in _UNEXPLAINED and not finding.follows
    ]

    def gate(finding: Finding) -> Finding:
        safe = [remedy for remedy in finding.remedies if remedy.action not in RISKY_FIXES]
        is_doubted = finding.certainty == "likely" or (doubts and has_trait(finding, Trait.OF_CLUSTER))
        if not is_doubted or len(safe) == len(finding.remedies):
            return finding
        keep = "keep all data directories until the cause is confirmed"
        return replace(finding.offering(*safe), manual=(keep, step_for(finding.code, finding.members)))

    return tuple(map(gate, judged))


def _judge(incident: Incident, finding: Finding) -> Finding:
    rows = [row for row in incident.rows if finding.row == row.key or row.name in finding.members]
    # No check can be run on a machine that is out of reach.
    row = next((row for row in rows if not is_unreachable(row)), None)
    if row is None:
        return replace(finding, is_derived=True) if _is_read(incident, finding) else finding

    if not finding.verify:
        finding = _checked(incident, finding, row)
    if finding.proof and not finding.verify:
        return startup.confirmed(row, finding)

    age = incident.ago(row, incident.exited_at(row))
    if finding.verify and age and incident.exit_error(row):
        return replace(finding, message=f"{finding.message}; {row.name} exited{age}")
    return finding


def _checked(incident: Incident, finding: Finding, row: EndpointRow) -> Finding:
    """Return a finding with the value that confirms it, or else with the command that would."""
    likely = replace(finding, proof="", verify=incident.read_log(row))
    replaces_data = _replaces_data(finding)
    is_unread = not row.reading.answered and (incident.node(row).unread or read_error(incident.state, row))
    if is_unread and (has_trait(finding, Trait.DATA_GONE) or (replaces_data and finding.row == row.key)):
        # A failed disk, a limit or a moved directory causes the same errors as lost or damaged data.
        return likely
    if _may_have_other_data(incident, row) and any(r.action == "replace-member" for r in finding.remedies):
        return likely

    if finding.proof:
        return finding
    if _is_read(incident, finding):
        return replace(finding, is_derived=True)
    rule = rule_for(finding)
    prove = proofs.PROOFS.get(finding.code) or proofs.PROOFS.get(rule.name)
    if prove and (proof := prove(incident, finding, row)):
        return replace(finding, proof=sanitize(proof, 400))

    command = rule.verify.get(finding.code)
    if command == READ_LOG or finding.code in _UNEXPLAINED:
        return likely
    if command and command != LIST_MEMBERS:
        return replace(finding, verify=on_node(row.name, f"run `{command}`"))
    if command and not row.reading.answered:
        return replace(finding, verify=f"run `{command}` against each member that runs")
    if finding.is_observed:
        return finding

    is_about_data = replaces_data or has_trait(finding, Trait.DATA_GONE)
    proof = "" if is_about_data and finding.check != "startup" else still_fails(incident, row)
    return replace(finding, proof=sanitize(proof, 400)) if proof else likely


def _replaces_data(finding: Finding) -> bool:
    return any(remedy.action in RISKY_FIXES for remedy in finding.remedies)


def _is_read(incident: Incident, finding: Finding) -> bool:
    """Return whether a `Cause` consists of values that were read. One that can cost data needs a proof."""
    is_cause = all(finding.identity is not original.identity for original in incident.findings)
    needs_proof = _replaces_data(finding) or has_trait(finding, Trait.DATA_GONE)
    needs_proof |= finding.code in (*_UNEXPLAINED, *_INFERRED)
    return is_cause and not (needs_proof or finding.verify)


def _may_have_other_data(incident: Incident, row: EndpointRow) -> bool:
    """Return whether a pod without a member may have another cluster's data, which its fix would delete."""
    node = incident.node(row)
    is_stranger = node.pod is not None and not incident.is_member(row)
    return is_stranger and incident.may_hide_writes(row) and not node.exit_error
