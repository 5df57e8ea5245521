"""Database size, quota and fragmentation, and the choice and order of members to defragment.

etcd compares the quota with the *allocated* size, not the size in use (``server/storage/quota.go``,
``Backend().Size()``). Compaction alone therefore never clears NOSPACE; the file must also shrink.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from etcdtui.model.cluster import ClusterState, EndpointRow, EndpointStatus
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize, si_bytes

MIN_FREE_PERCENT = 45
"""Percent of the file that must be free before defragmenting is worth the pause."""
MIN_FREE = 100 * 1024 * 1024
"""The minimum number of free bytes, which is required in addition."""
QUOTA_UNKNOWN = "quota unknown (reported by etcd 3.6 and newer)"
MIN_QUOTA_BYTES = 32 * 1024
"""etcd's own records take 20 to 28 kB in a defragmented database, so a lower quota has no room for keys."""

WAL_SEGMENT_BYTES = 64_000_000
"""The size that etcd preallocates for the next WAL file. etcd exits if that fails."""
MAX_SUGGESTED_DB_BYTES = 8 << 30
"""The largest database size that etcd recommends. Defragmentation needs room for a second copy."""
SLOW_BYTES_PER_SECOND = 10_000_000
"""The speed of the slowest disk or network that the timeouts allow for."""


def time_for(size: int) -> int:
    """Return the seconds to add to a timeout for work that reads, writes or sends `size` bytes."""
    return size // SLOW_BYTES_PER_SECOND


def largest_database(state: ClusterState) -> int:
    """Return the size of the largest database in bytes; 0 if no member responds."""
    return max((status.db_size for status in state.answers), default=0)


def low_disks(disks: Sequence[tuple[int, int]]) -> Iterator[tuple[Severity, str]]:
    """Yield a severity and message for each of `Node.disks` that is almost full."""
    for free, size in dict.fromkeys(disks):
        if free < 2 * WAL_SEGMENT_BYTES:
            yield Severity.CRITICAL, f"disk full: {si_bytes(free)} free of {si_bytes(size)}"
        elif free * 10 < size and free < MAX_SUGGESTED_DB_BYTES:
            yield Severity.WARNING, f"disk almost full: {si_bytes(free)} free of {si_bytes(size)}"


@dataclass(frozen=True, slots=True)
class DefragRule:
    """The free space that a database must have to be defragmented. Both thresholds must be met."""

    free_percent: int = MIN_FREE_PERCENT
    free: int = MIN_FREE
    """The minimum free space in bytes."""

    def sentence(self) -> str:
        """Describe the selected members, for example ``members with at least 45 % and 105 MB free``."""
        if not self.free_percent and not self.free:
            return "every member, regardless of free space"
        return f"members with at least {self.free_percent} % and {si_bytes(self.free)} free"


@dataclass(frozen=True, slots=True)
class Space:
    """The database file of one member, in bytes."""

    size: int
    """The allocated size, which the quota limits."""
    in_use: int | None = None
    """The size in use; None before etcd 3.4."""
    quota: int | None = None

    @property
    def max_in_use(self) -> int:
        """The size in use, or the whole size if the member does not report it."""
        return self.size if self.in_use is None else self.in_use

    @property
    def free(self) -> int | None:
        """The approximate number of bytes that defragmentation would free."""
        return None if self.in_use is None else max(0, self.size - self.in_use)

    @property
    def free_percent(self) -> int | None:
        return None if self.free is None else self.free * 100 // self.size if self.size else 0

    def worth(self, rule: DefragRule) -> bool:
        """Return whether a rule selects the member. If the size in use is unknown, all of it may be free."""
        if self.free is None or self.free_percent is None:
            return self.size >= rule.free
        return self.free_percent >= rule.free_percent and self.free >= rule.free

    def sentence(self) -> str:
        """Describe the sizes, for example ``1.2 GB, 400 MB in use, 66 % free, quota 2.1 GB (57 % used)``."""
        parts = [si_bytes(self.size)]
        if self.in_use is not None:
            parts += [f"{si_bytes(self.in_use)} in use", f"{self.free_percent} % free"]
        if self.quota:
            parts.append(f"quota {si_bytes(self.quota)} ({self.size * 100 // self.quota} % used)")
        else:
            parts.append(QUOTA_UNKNOWN)
        return ", ".join(parts)


def space_of(status: EndpointStatus, quota: int | None = None) -> Space:
    """Return a member's database sizes. `quota` is used if the server does not report one."""
    return Space(status.db_size, status.db_size_in_use, status.db_size_quota or quota or None)


def spaces(state: ClusterState, quota: int | None = None) -> tuple[tuple[EndpointRow, Space], ...]:
    """Return the responding rows of this cluster, each with its database sizes."""
    return tuple(
        (row, space_of(status, measured_quota(state, row) or quota)) for row, status in state.answering
    )


def measured_quota(state: ClusterState, row: EndpointRow) -> int | None:
    """Return a member's quota from its metrics, since the status lacks it before 3.6. None if unknown."""
    measures = state.measures.get(row.endpoint)
    return round(measures.quota) if measures is not None and measures.quota and measures.quota > 0 else None


def is_unusable_quota(quota: int | None) -> bool:
    """Return whether a quota is known to be so low that no compaction or deletion makes room."""
    return quota is not None and 0 < quota < MIN_QUOTA_BYTES


def unusable_quotas(state: ClusterState) -> dict[str, int]:
    """Return the quotas that `is_unusable_quota` rejects, by member name."""
    quotas = {row.name: space.quota or 0 for row, space in spaces(state)}
    return {name: quota for name, quota in quotas.items() if is_unusable_quota(quota)}


def describe_unusable_quota(name: str, quota: int) -> str:
    return f"{sanitize(name)} has a quota of {quota} bytes, which etcd's own records fill"


def defrag_order(state: ClusterState) -> tuple[EndpointRow, ...]:
    """Return the responding voters, with the leader last. Learners are excluded."""
    leader = state.leader_id
    voters = [row for row in state.voters if row.reading.answered]
    return tuple(sorted(voters, key=lambda row: (row.member_id == leader, row.name, row.key)))


def summary(state: ClusterState, quota: int | None = None) -> str:
    """Describe the size and fragmentation of the cluster's largest database in one sentence."""
    sizes = spaces(state, quota)
    if not sizes:
        return "the database size of every member is unknown"
    row, largest = max(sizes, key=lambda item: item[1].size)
    return f"largest database ({row.name}): {largest.sentence()}"
