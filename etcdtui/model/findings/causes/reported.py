"""Takes the finding of another check as the cause of a member's failure."""

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings import mounts
from etcdtui.model.findings.causes import disks, exits
from etcdtui.model.findings.causes.incident import Incident, is_running
from etcdtui.model.findings.causes.outcomes import fits
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, has_trait, ranked
from etcdtui.model.health import Finding
from etcdtui.model.observed.facts import Role
from etcdtui.model.state.events import Severity

_UNKNOWN_ERRORS = (Code.START_FAILED, Code.CRASHED)


def missing_mount(incident: Incident, row: EndpointRow) -> Finding | None:
    findings = [item for item in incident.problems(mounts.CHECK) if item.severity is Severity.CRITICAL]
    return findings[-1] if findings and mounts.is_cut_off(incident.state, row) else None


def changed_address(incident: Incident, row: EndpointRow) -> Finding | None:
    if incident.has_moved(row):
        for finding in incident.problems("peer URLs"):
            if any(remedy.action == "change-address" for remedy in finding.remedies):
                return finding
    return None


def specific_finding(incident: Incident, row: EndpointRow) -> Finding | None:
    finding = any_finding(incident, row)
    return finding if finding and not has_trait(finding, Trait.VAGUE) else None


def any_finding(incident: Incident, row: EndpointRow) -> Finding | None:
    """Return the most urgent finding that says why a member does not serve."""
    if incident.serves(row):
        return None
    defects = [
        (fact, defect)
        for fact in incident.facts.certificates
        if fact.member in (row.name, "")
        for defect in fact.problems_at(incident.state.wall_time)
        if defect.is_fatal and (fact.role is Role.KUBELET or not fact.role.is_kubernetes)
        if is_running(row) or (fact.member and incident.exit_error(row))
    ]
    for finding in ranked(incident.findings):
        is_unknown = finding.code in _UNKNOWN_ERRORS
        is_final = finding.severity is Severity.CRITICAL or is_unknown or has_trait(finding, Trait.DATA_GONE)
        if finding.follows or not is_final or has_trait(finding, Trait.OUTAGE | Trait.NO_CAUSE):
            continue
        if not fits(incident, row, finding):
            continue
        if finding.code is Code.STATUS_TIMEOUT and disks.slow_disk(incident, row):
            continue
        if finding.row == row.key or any(
            defect in finding.defects and (not fact.member or row.name in finding.members)
            for fact, defect in defects
        ):
            return _unknown_error(incident, row, finding) if is_unknown else finding
    return None


def _unknown_error(incident: Incident, row: EndpointRow, finding: Finding) -> Finding | None:
    """The StatefulSet's checks also know the errors of a chart's start script."""
    for drift in incident.problems("drift"):
        if drift.remedies and drift.row in (row.key, row.name):
            return drift
    return None if exits.exited(incident, row) else finding
