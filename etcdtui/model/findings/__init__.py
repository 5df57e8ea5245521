"""Findings: the checks that judge the polled state of a cluster, and the table of their rules.

A check yields a finding for each problem, an OK finding if it passed, or `base.not_checked` if it had no
data. Checks that need more than the polled state are listed in `etcdtui.runtime.diagnosis`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import lru_cache

from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.findings import availability, consistency, metrics, startup, storage, versions
from etcdtui.model.findings.base import ok as _ok
from etcdtui.model.findings.base import warning as _warning
from etcdtui.model.findings.consistency import MEMBER_LAG_WARNING as MEMBER_LAG_WARNING
from etcdtui.model.findings.rules import link_causes
from etcdtui.model.health import Finding
from etcdtui.model.text import plural

_Check = Callable[[ClusterSnapshot], Iterator[Finding]]


@lru_cache(maxsize=2)
def findings(snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
    """Run all checks in a fixed order. The remedies of the result are not planned yet."""
    return link_causes(finding for check in _CHECKS for finding in check(snapshot))


def _voter_count(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    if not snapshot.members_known:
        return
    voters = sum(1 for member in snapshot.members if not member.is_learner)
    if voters and voters % 2 == 0:
        yield _warning(
            "number of voters", f"{voters} is even: it tolerates no more failures than {voters - 1} would"
        )
    else:
        yield _ok("number of voters", plural(voters, "voter"))


_CHECKS: tuple[_Check, ...] = (
    availability.leader,
    availability.quorum,
    availability.members,
    startup.failures,
    consistency.identity,
    _voter_count,
    availability.advertised,
    availability.learners,
    availability.nodes,
    storage.disks,
    storage.alarms,
    availability.errors,
    versions.versions,
    consistency.lag,
    storage.database,
    storage.snapshots,
    metrics.performance,
)
