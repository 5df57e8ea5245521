"""Checks that compare the members with each other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.findings.base import critical, names, ok, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import plural, sanitize

APPLY_LAG_WARNING = 1000
"""Entries agreed but not applied: a fifth of the 5000 (`maxGapBetweenApplyAndCommitIndex`) at which etcd
refuses writes with "too many requests"."""
APPLY_LAG_CRITICAL = 5000
MEMBER_LAG_WARNING = 5000
"""Entries behind the furthest member: what a leader keeps for slow followers (`SnapshotCatchUpEntries`);
beyond it a follower may need a whole snapshot."""


def compared(snapshot: ClusterSnapshot, revision: int, hashes: Mapping[str, int]) -> Finding:
    """Return what comparing the members' data has found.

    Args:
        hashes: of the data of each voter up to that revision, by its name.
    """
    (common, count), *others = Counter(hashes.values()).most_common()
    if not others:
        return ok("data", f"{plural(len(hashes), 'voter')} hold the same data up to revision {revision}")
    text = f"the data of {sanitize(', '.join(hashes), 200)} differs at revision {revision}"
    odd = [row for row in snapshot.voters if hashes.get(row.name, common) != common]
    if count * 2 <= len(hashes) or not odd:
        return critical("data", f"{text}: no majority agrees")
    return critical("data", f"{names(odd)} holds other data than the others at revision {revision}",
                     Remedy("replace-member", odd[0].key))  # fmt: skip


def identity(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Check that all endpoints belong to one cluster."""
    name = "cluster ID"
    foreign = [
        row
        for row in snapshot.rows
        if (status := row.reading.answer) is not None and not snapshot.is_ours(status)
    ]
    if foreign:
        yield critical(name, f"these endpoints belong to another cluster: {names(foreign)}")
    elif snapshot.cluster_id is not None:
        yield ok(name, f"all endpoints that answer belong to cluster {snapshot.cluster_id:x}")


def lag(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report members that are behind in the raft log."""
    name, bad = "index lag", False
    leader_index = max((s.raft_index for s in snapshot.answers), default=0)
    for row, status in snapshot.answering:
        who = sanitize(row.name, 60)
        if status.raft_applied_index is not None:
            lag = status.raft_index - status.raft_applied_index
            if lag > APPLY_LAG_WARNING:
                bad = True
                make = critical if lag > APPLY_LAG_CRITICAL else warning
                yield make(name, f"{who} has {lag} committed entries that are not applied yet")
        if (behind := leader_index - status.raft_index) > MEMBER_LAG_WARNING:
            bad = True
            yield warning(name, f"{who} is {behind} entries behind the furthest member")
    if not bad and snapshot.answers:
        yield ok(name, "every member that answers is up to date")
