"""The place of the evidence among the findings. `etcdtui.model.clues` collects it."""

from collections.abc import Iterable

from etcdtui.model.findings.base import ok
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.text import plural


def evidence_summary(count: int) -> Finding:
    """Return the finding that carries the evidence in JSON. Evidence is never a problem."""
    return ok("evidence", plural(count, "observation"))


def has_incident(findings: Iterable[Finding]) -> bool:
    """Return whether a problem calls for more lines of evidence. An old version alone does not."""
    return any(finding.is_problem and finding.code is not Code.VERSION_HAS_ISSUES for finding in findings)
