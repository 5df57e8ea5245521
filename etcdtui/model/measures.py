"""Performance figures of a member, of its last minute and quarter of an hour, from its metrics."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

MINUTE = 60.0
"""Seconds that speeds are measured over: shorter, and the slowest of a hundred is the slowest of all."""
QUARTER = 900.0
"""Seconds that rare things are counted over, as etcd's own alerts do."""
SLOW_FSYNC, SLOW_COMMIT = 0.5, 0.25
"""Seconds: the limits of etcd's own alerts for the 99th percentile."""


@dataclass(frozen=True, slots=True)
class Measures:
    """Performance figures of a member. None: not known, or nothing of the kind happened."""

    at: float
    """Monotonic seconds."""
    member: str = ""
    """Hex ID of the member that served the metrics. Behind a load balancer it can be any member."""
    started: float | None = None
    """Unix seconds when its process started."""
    seconds: float = 0.0
    """How much of the last minute the speeds and rates are of; 0 before the second reading."""
    fsync: float | None = None
    """Seconds within which 99 % of the log's writes reached the disk."""
    slow_fsyncs: tuple[int, int] = (0, 0)
    """How many took longer than `SLOW_FSYNC`, and how many there were."""
    commit: float | None = None
    """Seconds within which 99 % of the database's commits were done."""
    slow_commits: tuple[int, int] = (0, 0)
    round_trips: Mapping[str, float] = field(default_factory=dict)
    """Mean seconds to each peer, by its ID in hex."""
    active_peers: frozenset[str] | None = None
    """IDs in hex of the peers that it is connected to; None where it has none to tell of."""
    lost_messages: Mapping[str, float] = field(default_factory=dict)
    """Messages a second that did not reach a peer, by its ID in hex."""
    proposals: float | None = None
    """Committed a second."""
    calls: float = 0.0
    """gRPC calls of the last minute."""
    failed_calls: float = 0.0
    leader_changes: float = 0.0
    """In the last quarter of an hour."""
    size: float | None = None
    """Bytes of the database, as `in_use` and `quota`."""
    in_use: float | None = None
    quota: float | None = None
    growth: float | None = None
    """Bytes a second that came into use in the last quarter of an hour; None for less than half of it."""
    memory: float | None = None
    """Resident bytes."""
    own_memory: float | None = None
    """Bytes that the system cannot take back from it, as it can those of the database file."""
    files: float | None = None
    max_files: float | None = None
    received: float | None = None
    """Bytes a second from clients."""
    watchers: float | None = None
    slow_watchers: float | None = None
    keys: float | None = None
    compact_revision: float | None = None
    """The revision of the last compaction. Zero or negative if the store was never compacted."""
    clock: tuple[float, float] | None = None
    """Seconds that its clock is ahead of ours, at least and at most."""
