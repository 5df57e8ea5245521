"""The poller's immutable state, and the events that change it. All times are monotonic seconds."""

from __future__ import annotations

import math
from collections.abc import Mapping
from enum import Enum, auto
from typing import TYPE_CHECKING, NamedTuple, TypedDict

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import (
    DEFAULT_TIMEOUT,
    Alarm,
    BackupState,
    Damage,
    DataLoss,
    EndpointStatus,
    Member,
    Node,
    Reading,
    RevisionGap,
    RevisionHistory,
)
from etcdtui.providers.parts.reading import NodeSearch

if TYPE_CHECKING:
    from etcdtui.model.monitoring.measures import Measures
    from etcdtui.model.observed.facts import ClusterFacts

NEVER = -math.inf
DEADLINES_PER_READING = 4
"""Number of request timeouts that a poll, including reconnects, may take before the endpoint is unknown."""


class PollTopic(Enum):
    MEMBERS = "members"
    NODES = "nodes"
    ALARMS = "alarms"
    CROSS_CHECKS = "cross-checks"


class MetricsOf(NamedTuple):
    url: str


Source = str | PollTopic | MetricsOf
"""Something that the poller reads. A string is the URL of an endpoint, and stands for its status."""


class Reads(NamedTuple):
    """The reads of one source. They never overlap, so a source that hangs occupies only one thread."""

    started_at: float = NEVER
    """The start of the last read that has finished."""
    duration: float = 0.0
    running_since: float | None = None
    not_before: float = NEVER
    """The source is read again if `started_at` is earlier."""

    @property
    def is_busy(self) -> bool:
        return self.running_since is not None or self.started_at < self.not_before


class CrossCheckResults(NamedTuple):
    quorum_confirmed: bool = False
    quorum_read_at: float = NEVER
    """The start of the last linearizable read."""
    all_compared_at: float = NEVER
    """The start of the last comparison of all members."""
    gaps: tuple[RevisionGap, ...] = ()
    clones: frozenset[str] = frozenset()
    """URLs of processes that have the member ID of another endpoint."""
    aliases: frozenset[frozenset[str]] = frozenset()
    """Pairs of URLs that lead to the same process."""
    proxies: frozenset[str] = frozenset()
    """URLs that the last checks have found to be gRPC proxies."""


class Observed(NamedTuple):
    """The result of all observations so far."""

    readings: Mapping[str, Reading] = {}
    members: tuple[Member, ...] = ()
    members_by_name: tuple[Member, ...] = ()
    """The same members for the state. Providers get etcd's order, from which they order new nodes."""
    members_known: bool = False
    members_error: str = ""
    members_denied: bool = False
    members_pending: bool = False
    """Whether the last request for the member list had no result for a reason of our own."""
    members_unasked: bool = False
    """Whether no endpoint was there to ask for the member list at the last attempt."""
    alarms: tuple[Alarm, ...] | None = None
    alarms_error: str = ""
    seeds: tuple[str, ...] = ()
    nodes: tuple[Node, ...] = ()
    provider_error: str = ""
    listed_for: tuple[Member, ...] | None = None
    """The member list with which the nodes were last listed. None before the first attempt."""
    search: NodeSearch = NodeSearch.DONE
    """The provider's search for stopped members, as of the last list of nodes."""
    probed_at: Mapping[str, float] = {}
    """By node, the time at which its first probe had finished."""
    proxies: frozenset[str] = frozenset()
    """URLs of etcd gRPC proxies."""
    cross: CrossCheckResults = CrossCheckResults()
    metrics: Mapping[str, Metrics] = {}


class PollSettings(NamedTuple):
    """The polling options, and the results of other work that each `ClusterState` includes."""

    refresh: float = 1.0
    timeout: float = DEFAULT_TIMEOUT
    has_nodes: bool = False
    is_remote: bool = False
    paused: bool = False
    metrics_interval: float | None = None
    quiet_interval: float = 0.0
    """Seconds for which answers that change nothing are not published."""
    facts: ClusterFacts | None = None
    data_loss: DataLoss | None = None
    emptied_nodes: frozenset[str] | None = None
    backups: BackupState | None = None
    refused_remedies: frozenset[str] = frozenset()
    start_obstacles: Mapping[str, str] = {}
    damaged_data: tuple[Damage, ...] = ()

    @property
    def poll_timeout(self) -> float:
        """Seconds after which a source with an unfinished read is reported as unknown."""
        return DEADLINES_PER_READING * self.timeout + 2


class SettingChanges(TypedDict, total=False):
    refresh: float
    timeout: float
    paused: bool
    metrics_interval: float
    quiet_interval: float
    facts: ClusterFacts
    data_loss: DataLoss | None
    emptied_nodes: frozenset[str] | None
    backups: BackupState | None
    refused_remedies: frozenset[str]
    start_obstacles: Mapping[str, str]
    damaged_data: tuple[Damage, ...]


class Pending(NamedTuple):
    """The unfinished work of the last `ClusterState`."""

    sources: tuple[Source, ...] = ()
    """The sources that have to be read again before the state can settle."""
    discovery_since: float = math.inf
    election_since: float = math.inf


class PollerState(NamedTuple):
    settings: PollSettings
    known: Observed = Observed()
    reads: Mapping[Source, Reads] = {}
    """Empty until polling has started."""
    tick_began: float = NEVER
    next_tick: float = math.inf
    publish_at: float = math.inf
    held_until: float = math.inf
    """The time until which publishing waits for the cross-checks."""
    quiet_until: float = NEVER
    """The time until which the last publication stands. Anything but a repeated answer ends that."""
    publications: int = 0
    """The poller publishes a `ClusterState` whenever this number grows."""
    compare_all_after: float = NEVER
    unsettled_since: float = math.inf
    answers_changed_at: float = NEVER
    """The time at which an endpoint last began or ceased to respond."""
    starved_at: float = NEVER
    """The time at which this process was last CPU-starved."""
    tried: frozenset[Source] = frozenset()
    """The sources whose timeouts count, because their tunnels have had time to open."""
    applied: tuple[int, int] = (-1, -1)
    """The raft term and index for which the member list was last requested."""
    seq: int = 0
    revisions: RevisionHistory = ()
    pending: Pending = Pending()

    @property
    def timer_at(self) -> float:
        """The time at which `Signal.TIMER` is due."""
        return min(self.next_tick, self.publish_at)


# -- events --------------------------------------------------------------------------------


class MemberList(NamedTuple):
    members: tuple[Member, ...]
    url: str


class NodeList(NamedTuple):
    nodes: tuple[Node, ...] | EtcdtuiError
    members: tuple[Member, ...]
    """The member list that the provider was given."""
    search: NodeSearch = NodeSearch.DONE


class AlarmList(NamedTuple):
    alarms: tuple[Alarm, ...]


class Metrics(NamedTuple):
    measures: Measures | None
    error: str


Value = EndpointStatus | MemberList | NodeList | AlarmList | Metrics | CrossCheckResults | EtcdtuiError


class Observation(NamedTuple):
    """The result of one read. No part of the value was read before `started_at`."""

    source: Source
    value: Value
    started_at: float
    duration: float = 0.0
    """The seconds that the read took, without its wait for a thread."""
    cpu_wait: float = 0.0
    """The seconds that a failed read has waited for a CPU."""


class Asked(NamedTuple):
    """A caller needs reads that start at `not_before` or later. It repeats this event while it waits."""

    not_before: float
    compare_all: bool = False
    """Whether to compare the revisions of all members even if they look consistent."""
    with_metrics: bool = True
    """Whether to wait for the scrapes that are running."""


class Started(NamedTuple):
    seeds: tuple[str, ...]
    jitter: float = 1.0
    """Shortens the first interval, so that clusters that were opened together do not all poll at once."""
    connected_since: float = math.inf
    """When the provider began to connect. If it has just read the nodes for that, they count."""


class SeedsChanged(NamedTuple):
    seeds: tuple[str, ...]


class Configured(NamedTuple):
    changes: SettingChanges


class PublishFailed(NamedTuple):
    text: str


class Signal(Enum):
    TIMER = auto()
    CHANGE = auto()
    """A connection has closed, or a node may have changed."""
    TERMINATING = auto()
    """Like `CHANGE`, but the provider already knows that a node is shutting down."""
    SETTLING = auto()
    """A caller waits for the pending results."""


Event = Observation | Asked | Started | SeedsChanged | Configured | PublishFailed | Signal
