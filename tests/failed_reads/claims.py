"""The claims that need all the facts."""

from typing import NamedTuple

from etcdtui.model.findings.safe_advice import RISKY_FIXES
from etcdtui.model.state.events import Severity


class Claim(NamedTuple):
    kind: str
    subject: str
    member: str = ""

    def __str__(self):
        return f"{self.kind}: {self.subject} {self.member}".strip()


HEALTHY = Claim("healthy", "the cluster")


def claims_of(findings) -> dict[Claim, str]:
    """Return each "confirmed", "healthy" and fix that removes or replaces something, with its message."""
    claims = {}
    for finding in findings:
        # An observed finding only repeats what was read, such as "no status".
        if finding.certainty == "confirmed" and (finding.proof or not finding.is_observed):
            claims |= dict.fromkeys(_confirmations(finding), finding.message)
        for remedy in finding.remedies[:1]:
            if remedy.action in RISKY_FIXES:
                claims[Claim("fix", remedy.action, remedy.row)] = finding.message

    if not any(finding.is_problem or finding.severity is Severity.NOT_CHECKED for finding in findings):
        claims[HEALTHY] = "no problem, and no check was skipped"
    return claims


def consequences_of(findings) -> set[Claim]:
    """Return the findings that follow a cause. They are facts, and come first once that cause is unknown."""
    following = (finding for finding in findings if finding.is_problem and finding.follows)
    return {claim for finding in following for claim in _confirmations(finding)}


def _confirmations(finding) -> list[Claim]:
    return [Claim("confirmed", str(finding.code), member) for member in finding.members or ("",)]
