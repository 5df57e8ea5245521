"""Database size: quota, fragmentation, which members to defragment, and in which order.

etcd compares the *allocated* size with the quota, not the size in use (``server/storage/quota.go``,
``Backend().Size()``): compacting alone never ends a NOSPACE, the file has to shrink too.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from etcdtui.model.cluster import ClusterSnapshot, EndpointRow, EndpointStatus
from etcdtui.model.events import Severity
from etcdtui.model.text import si_bytes

MIN_FREE_PERCENT = 45
"""Percent of the file that must be free before defragmenting is worth the pause."""
MIN_FREE = 100 * 1024 * 1024
"""Bytes that must be free."""
QUOTA_UNKNOWN = "quota unknown (reported by etcd 3.6 and newer)"

SEGMENT = 64_000_000
"""Bytes that etcd allocates for the next WAL file; it exits if it cannot."""
LARGEST = 8 << 30
"""Bytes of the largest database that etcd suggests: defragmenting writes it a second time."""


def low_disks(disks: Sequence[tuple[int, int]]) -> Iterator[tuple[Severity, str]]:
    """Yield severity and text for each disk of a node that is almost full.

    Args:
        disks: free and all bytes of each.
    """
    for free, size in dict.fromkeys(disks):
        if free < 2 * SEGMENT:
            yield Severity.CRITICAL, f"disk full: {si_bytes(free)} free of {si_bytes(size)}"
        elif free * 10 < size and free < LARGEST:
            yield Severity.WARNING, f"disk almost full: {si_bytes(free)} free of {si_bytes(size)}"


@dataclass(frozen=True, slots=True)
class DefragRule:
    """How much of a database must be free for a defragmentation."""

    free_percent: int = MIN_FREE_PERCENT
    """Percent of the file."""
    free: int = MIN_FREE
    """Bytes, which are required as well."""

    def sentence(self) -> str:
        """Return which members it selects, such as ``members with at least 45 % and 105 MB free``."""
        if not self.free_percent and not self.free:
            return "every member, whatever its free space"
        return f"members with at least {self.free_percent} % and {si_bytes(self.free)} free"


@dataclass(frozen=True, slots=True)
class Space:
    """The database file of one member, in bytes."""

    size: int
    """What is allocated; what the quota limits."""
    in_use: int | None = None
    """What is not free; None before etcd 3.4."""
    quota: int | None = None

    @property
    def free(self) -> int | None:
        """Bytes that defragmentation would free, approximately."""
        return None if self.in_use is None else max(0, self.size - self.in_use)

    @property
    def free_percent(self) -> int | None:
        """Percent of the file that is free."""
        return None if self.free is None else self.free * 100 // self.size if self.size else 0

    def worth(self, rule: DefragRule) -> bool:
        """Return whether a rule selects the member; without a size in use only a rule of zeros does."""
        if self.free is None or self.free_percent is None:
            return not rule.free_percent and not rule.free
        return self.free_percent >= rule.free_percent and self.free >= rule.free

    def sentence(self) -> str:
        """Return such as ``1.2 GB, 400 MB in use, 66 % free, quota 2.1 GB (57 % used)``."""
        parts = [si_bytes(self.size)]
        if self.in_use is not None:
            parts += [f"{si_bytes(self.in_use)} in use", f"{self.free_percent} % free"]
        if self.quota:
            parts.append(f"quota {si_bytes(self.quota)} ({self.size * 100 // self.quota} % used)")
        else:
            parts.append(QUOTA_UNKNOWN)
        return ", ".join(parts)


def space_of(status: EndpointStatus, quota: int | None = None) -> Space:
    """Return the space of a member, from its status.

    Args:
        quota: bytes, as the operator states it; used where the server does not report its quota.
    """
    return Space(status.db_size, status.db_size_in_use, status.db_size_quota or quota or None)


def spaces(snapshot: ClusterSnapshot, quota: int | None = None) -> tuple[tuple[EndpointRow, Space], ...]:
    """Return the rows of this cluster that answered, each with its space."""
    return tuple(
        (row, space_of(status, measured_quota(snapshot, row) or quota)) for row, status in snapshot.answering
    )


def measured_quota(snapshot: ClusterSnapshot, row: EndpointRow) -> int | None:
    """Return a member's quota from its metrics, since the status lacks it before 3.6. None if unknown."""
    measures = snapshot.measures.get(row.endpoint)
    return round(measures.quota) if measures is not None and measures.quota and measures.quota > 0 else None


def defrag_order(snapshot: ClusterSnapshot) -> tuple[EndpointRow, ...]:
    """Return the voters that answer, the leader last; learners are left out."""
    leader = snapshot.leader_id
    voters = [row for row in snapshot.voters if row.reading.answered]
    return tuple(sorted(voters, key=lambda row: (row.member_id == leader, row.name, row.key)))


def summary(snapshot: ClusterSnapshot, quota: int | None = None) -> str:
    """Return the largest database of the cluster and the worst fragmentation, in one sentence."""
    known = spaces(snapshot, quota)
    if not known:
        return "the database size of every member is unknown"
    row, largest = max(known, key=lambda item: item[1].size)
    return f"largest database ({row.name}): {largest.sentence()}"
