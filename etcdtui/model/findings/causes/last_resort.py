"""Ends the advice for a member that fails for an unknown reason with a step that needs no diagnosis."""

from dataclasses import replace

from etcdtui.model.findings.causes.differences import differences
from etcdtui.model.findings.causes.incident import Incident, is_running
from etcdtui.model.findings.causes.variables import unusual_variable
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.safe_advice import is_safe
from etcdtui.model.health import Finding, Instruction, Remedy
from etcdtui.suggestions import Command, is_plain_word

_UNEXPLAINED = (Code.START_FAILED, Code.CRASHED, Code.POD_CONTAINER_FAILS)


def with_replacement(incident: Incident, finding: Finding) -> Finding:
    """Offer a replacement after the lossless steps, if only this member's data can explain its failure."""
    if finding.code not in _UNEXPLAINED or finding.follows or finding.remedy or not finding.manual:
        return finding

    failing = [row for row in incident.rows if incident.is_member(row) and not incident.serves(row)]
    if [row.key for row in failing] != [finding.row]:
        return finding

    row = failing[0]
    node = incident.node(row)
    if is_running(row) or node.unread or not is_plain_word(row.name):
        return finding

    # A new member would start with the same settings, binary and template.
    others = [incident.node(other).pod for other in incident.references(row)]
    has_other_template = node.pod is not None and any(
        pod is None or pod.is_outdated or node.pod.is_outdated for pod in others
    )
    has_changed = incident.has_changed(row, node.binary, *node.sources)
    if node.trial or has_changed or has_other_template or differences(incident, row):
        return finding
    if unusual_variable(incident, row) or not is_safe(incident.state, Remedy("replace-member", row.key)):
        return finding

    step = Instruction(
        "if it still fails, give it a new copy of the other members' data with",
        (Command.action("replace-member", row.name),),
        is_optional=True,
    )
    return replace(finding, manual=(*finding.manual, step))
