"""A member's performance figures for the last minute and the last 15 minutes, computed from its metrics."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from etcdtui.model.monitoring.traffic import Traffic

RATE_WINDOW = 60.0
"""Window in seconds for latencies and rates. A shorter window has too few samples for a p99."""
TREND_WINDOW = 900.0
"""Window in seconds for rare events, the same as in etcd's own alerts."""
HEARTBEAT_WINDOW = 20.0
"""Seconds for twelve heartbeats on each stream. That is enough to notice if one of six peers is silent."""
SLOW_FSYNC_THRESHOLD, SLOW_COMMIT_THRESHOLD, SLOW_ROUND_TRIP_THRESHOLD = 0.5, 0.25, 0.15
"""The p99 latency thresholds of etcd's own alerts, in seconds."""


@dataclass(frozen=True, slots=True)
class Measures:
    """A member's performance figures. A value is None if it is unknown or there were no samples."""

    at: float
    """Time of the scrape, in monotonic seconds."""
    member: str = ""
    """Hex ID of the member that served the metrics. Behind a load balancer it can be any member."""
    started: float | None = None
    """Start time of the etcd process, in Unix seconds."""
    uptime: float | None = None
    """The minimum age of the process at the scrape, in seconds. The member's own clock measures it."""
    seconds: float = 0.0
    """Length of the period that the latencies and rates cover; 0 until the second scrape."""
    fsync: float | None = None
    """p99 WAL fsync latency in seconds."""
    slow_fsyncs: tuple[int, int] = (0, 0)
    """The number of fsyncs slower than `SLOW_FSYNC_THRESHOLD`, and the total number."""
    commit: float | None = None
    """p99 backend commit latency in seconds."""
    slow_commits: tuple[int, int] = (0, 0)
    round_trips: Mapping[str, float] = field(default_factory=dict)
    """Mean round-trip time in seconds to each peer, by hex ID."""
    slow_round_trips: Mapping[str, int] = field(default_factory=dict)
    """The number of slow round trips to each peer since the member's start."""
    active_peers: frozenset[str] | None = None
    """Hex IDs of the connected peers; None if the member does not publish this metric."""
    lost_messages: Mapping[str, float] = field(default_factory=dict)
    """Failed sends per second to each peer, by hex ID."""
    proposals: float | None = None
    """Committed proposals per second."""
    calls: float = 0.0
    """Number of gRPC requests in the last minute."""
    failed_calls: float = 0.0
    leader_changes: float = 0.0
    """Number of leader changes in the last 15 minutes."""
    size: float | None = None
    """Database size in bytes. `in_use` and `quota` are in bytes too."""
    in_use: float | None = None
    quota: float | None = None
    growth: float | None = None
    """Growth of `in_use` in bytes per second over 15 minutes; None until half of that time has passed."""
    memory: float | None = None
    """Resident memory in bytes."""
    own_memory: float | None = None
    """Bytes of memory that the kernel cannot reclaim. Excludes the memory-mapped database file."""
    files: float | None = None
    max_files: float | None = None
    received: float | None = None
    """Bytes per second received from clients."""
    watchers: float | None = None
    slow_watchers: float | None = None
    keys: float | None = None
    compact_revision: float | None = None
    """The revision of the last compaction. Zero or negative if the store was never compacted."""
    clock: tuple[float, float] | None = None
    """Lower and upper bound in seconds of how far the member's clock is ahead of the local clock."""
    traffic: tuple[Traffic, ...] = ()
    """The requests of ever longer periods. The last period began with the start of the process."""
    has_users: bool = False
    """Whether users or roles were ever created, so that authentication may be enabled."""
    lagging_watchers: float = 0.0
    """The lowest `slow_watchers` in the scrapes of the last minute, if events are waiting for them."""
    served_since: float | None = None
    """Time of the previous scrape, if the member has a leader and has served clients since then."""
    link_heartbeats: float | None = None
    """Bytes per second of the heartbeats on all peers' streams; None if `active_peers` has just changed."""
    leaders_seen: float = 0.0
    """Number of leader changes since the member's start. The first leader that it found counts as one."""
    lost_peers: frozenset[str] = frozenset()
    """Hex IDs of the peers to which it has lost a connection since its start."""
