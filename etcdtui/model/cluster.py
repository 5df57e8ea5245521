"""The polled state of a cluster: members, endpoints, nodes, poll results and revision history."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

import etcdtui
from etcdtui.model.cluster_names import shorten
from etcdtui.model.distributions import Server
from etcdtui.model.location import Location
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

if TYPE_CHECKING:
    # msgspec evaluates the annotations when it decodes the history. It finds these types by their full names.
    import etcdtui.model.monitoring.measures
    import etcdtui.model.observed.facts

REVISION_INTERVAL = 10.0
"""Minimum seconds between two entries of the revision history."""
MAX_REVISIONS = 10_000
"""Limit of entries in the revision history, enough for a little more than one day."""

RevisionHistory = tuple[tuple[float, int], ...]
"""Pairs of a monotonic time in seconds and the revision at that time, oldest first."""


def with_revision(history: RevisionHistory, when: float, revision: int) -> RevisionHistory:
    """Append a revision to the history. A lower revision means another cluster, so it resets the history."""
    if history and revision < history[-1][1]:
        history = ()
    if history and when - history[-1][0] < REVISION_INTERVAL:
        return history
    return (*history[-MAX_REVISIONS + 1 :], (when, revision))


def revision_at(history: RevisionHistory, when: float) -> int | None:
    """Return the latest known revision at or before a time, or None if the history starts later.

    Compacting to this revision keeps everything that was written after that time.
    """
    return max((revision for seen, revision in history if seen <= when), default=None)


class State(StrEnum):
    """The state of one endpoint. The values are shown in the console."""

    LEADER = "leader"
    FOLLOWER = "follower"
    LEARNER = "learner"
    NO_LEADER = "no leader"
    """A voter that responds but knows no leader, because of an election or a network partition."""
    DOWN = "down"
    """The request failed: connection refused, connection reset or timeout."""
    UNKNOWN = "unknown"
    """No request was possible: the endpoint is not polled yet, never started, or has no route."""
    NOT_PERMITTED = "not permitted"
    """The endpoint rejected the request because of missing permissions."""


GLYPHS: Mapping[State, str] = {
    State.LEADER: "★",
    State.FOLLOWER: "●",
    State.LEARNER: "◐",
    State.NO_LEADER: "○",
    State.DOWN: "✖",
    State.UNKNOWN: "?",
    State.NOT_PERMITTED: "⊘",
}
"""Each state has its own glyph, so that it can be recognized without color."""


class Activity(StrEnum):
    """What a running plan is doing to a member."""

    STARTING = "starting"
    STOPPING = "stopping"
    JOINING = "joining"


ACTIVITY_GLYPH = "◌"


class Route(StrEnum):
    """How an endpoint relates to the members of the cluster."""

    DIRECT = "direct"
    HIDDEN = "hidden"
    """The member's advertised URL has never been reachable, but the cluster has quorum (load balancer)."""
    PROXY = "proxy"
    """An etcd gRPC proxy: any member may answer a request."""
    CLONE = "clone"
    """A second process with the member ID of another endpoint."""


class RunState(StrEnum):
    """State of a node's etcd process, according to its service manager."""

    RUNNING = "running"
    STARTING = "starting"
    STOPPED = "stopped"
    FROZEN = "frozen"
    """The process exists but is suspended by SIGSTOP."""
    FAILED = "failed"
    UNKNOWN = "unknown"

    @property
    def phrase(self) -> str:
        """The words after a node's name, such as ``is stopped``."""
        return "has failed" if self is RunState.FAILED else f"is {self}"

    @property
    def has_process(self) -> bool:
        """Whether the etcd process exists and uses its data directory, even if it is frozen."""
        return self in (RunState.RUNNING, RunState.STARTING, RunState.FROZEN)

    @property
    def may_serve(self) -> bool:
        """Whether the etcd process is running or starting. False for a frozen process."""
        return self in (RunState.RUNNING, RunState.STARTING)

    @property
    def has_ended(self) -> bool:
        """Whether the etcd process is known to have exited."""
        return self in (RunState.STOPPED, RunState.FAILED)

    @property
    def cannot_answer(self) -> bool:
        """Whether the member can neither vote nor respond, because its process has exited or is frozen."""
        return self.has_ended or self is RunState.FROZEN


@dataclass(frozen=True, slots=True)
class EndpointStatus:
    """A Maintenance.Status response of etcd 3.3 to 3.6.

    Fields that a server is too old to send are None. Sizes are in bytes. Source:
    ``api/etcdserverpb/rpc.proto``, message StatusResponse.
    """

    cluster_id: int
    """0 if unknown, for example when the member cannot issue an auth token. Then `raft_term` is 0 too."""
    member_id: int
    revision: int
    raft_term: int
    version: str
    db_size: int
    leader: int
    """Member ID of the leader as seen by this member, or 0 if it knows no leader."""
    raft_index: int
    """The committed index."""
    raft_applied_index: int | None = None
    errors: tuple[str, ...] = ()
    db_size_in_use: int | None = None
    is_learner: bool = False
    storage_version: str | None = None
    db_size_quota: int | None = None
    downgrade_target_version: str | None = None
    downgrade_enabled: bool | None = None

    @property
    def is_leader(self) -> bool:
        return self.leader != 0 and self.leader == self.member_id


@dataclass(frozen=True, slots=True)
class Reading:
    """The result of the last status poll of one endpoint.

    If ``outcome`` is None, ``status`` is the current response. Otherwise it is the last successful response,
    or None if the endpoint has never responded.
    """

    outcome: State | None = State.UNKNOWN
    """None if the endpoint responded; otherwise DOWN, UNKNOWN or NOT_PERMITTED."""
    status: EndpointStatus | None = None
    reason: str = "not read yet"
    """The reason that the poll failed; empty if it succeeded."""
    rtt: float | None = None
    """Round-trip time of the request in seconds."""
    read_at: float | None = None
    """Monotonic time at which the poll finished."""
    answered_at: float | None = None
    """Monotonic time at which `status` was received. Older than `read_at` if the last poll failed."""
    mean_rtt: float | None = None
    """Exponential moving average of the round-trip time in seconds; None until there are two samples."""
    rtt_step: float | None = None
    """The rounded round-trip time that is shown; see `etcdtui.model.text.rtt_step`."""
    answering_since: float | None = None
    """Monotonic time since which every poll has succeeded; None if the last poll failed."""
    hint: str = ""
    """Advice for the operator if the poll failed."""
    pending: bool = False
    """Whether the poll failed for a temporary reason that is unrelated to the member's health."""
    route: Route = Route.DIRECT
    has_failed: bool = False
    """Whether any poll of this endpoint has failed."""
    tls_error: str | None = None
    """The verbatim error of a failed TLS handshake. Empty if the provider has inferred that it is refused."""
    timed_out: bool = False
    """Whether the last poll got no response within the timeout."""
    is_slow: bool = False
    """Whether the member's metrics show that it serves other clients, although the poll has timed out."""
    was_refused: bool = False
    """Whether the member's machine has refused the connection or a certificate, so that our link works."""

    @property
    def shown_rtt(self) -> float | None:
        """The round-trip time to show, in seconds; None if the endpoint does not respond."""
        if not self.answered:
            return None
        return self.rtt if self.rtt_step is None else self.rtt_step

    @property
    def answer(self) -> EndpointStatus | None:
        """The status if the endpoint responded to the last poll; otherwise None."""
        return self.status if self.outcome is None else None

    @property
    def answered(self) -> bool:
        """Whether the endpoint responded to the last poll."""
        return self.answer is not None

    @property
    def state(self) -> State:
        if self.outcome is not None or self.status is None:
            return self.outcome or State.UNKNOWN
        if self.status.is_learner:
            return State.LEARNER
        if not self.status.leader:
            return State.NO_LEADER
        return State.LEADER if self.status.is_leader else State.FOLLOWER


@dataclass(frozen=True, slots=True)
class Member:
    """One entry of the member list."""

    id: int
    name: str = ""
    peer_urls: tuple[str, ...] = ()
    client_urls: tuple[str, ...] = ()
    is_learner: bool = False

    @property
    def started(self) -> bool:
        """Whether the member has published its name (etcdctl's Status column)."""
        return bool(self.name)

    @property
    def never_joined(self) -> bool:
        """Whether the member is one of the initial cluster, but has never published its client URLs."""
        return self.started and not self.client_urls

    @property
    def status(self) -> str:
        """``started`` or ``unstarted``, as in etcdctl."""
        return "started" if self.started else "unstarted"

    @property
    def hex_id(self) -> str:
        """The ID as etcdctl prints it."""
        return f"{self.id:x}"

    @property
    def label(self) -> str:
        """The member's name, or its ID if it has no name yet."""
        return self.name or self.hex_id


@dataclass(frozen=True, slots=True)
class Alarm:
    """One active alarm; ``kind`` is NOSPACE, CORRUPT or UNKNOWN."""

    member_id: int
    kind: str


@dataclass(frozen=True, slots=True)
class Node:
    """The place where a member runs: a process, a host's service or a pod."""

    name: str
    run_state: RunState = RunState.UNKNOWN
    detail: str = ""
    """The service manager's status text, such as ``pid 4711`` or ``exited with 1``."""
    pid: int | None = None
    member_name: str = ""
    """The ``--name`` flag of the node's etcd, if known."""
    peer_urls: tuple[str, ...] = ()
    client_urls: tuple[str, ...] = ()
    data_dir: str = ""
    etcd_version: str = ""
    run: str = ""
    """Identifies one run of etcd where the pid cannot, as in a container; empty if there is no such ID."""
    restarts: int | None = None
    """The number of restarts by the service manager; None if it does not count them."""
    last_end: str = ""
    """The service manager's reason for the previous exit of etcd, such as ``OOMKilled 137``."""
    was_oom_killed: bool = False
    """Whether the service manager reports that the last exit of etcd was an OOM kill."""
    memory_limit: int | None = None
    """Memory limit of the process in bytes; None if there is no limit."""
    brief: str = ""
    """A short status from the service manager for a table column; empty hides the column."""
    details: tuple[tuple[str, str], ...] = ()
    """Additional titles and values for the details view. Untrusted text."""
    cells: tuple[tuple[str, str], ...] = ()
    """Titles and values that get their own column if there is room. Untrusted text."""
    set_back: str = ""
    """Describes how something else restarted the node after it was stopped, or is empty. Untrusted text."""
    is_restarting: bool = False
    """Whether etcd has failed and its service manager is about to restart it."""
    unreachable: bool = False
    """Whether the node's machine does not respond at all, for example after a power failure."""
    disks: tuple[tuple[int, int], ...] = ()
    """Free and total bytes of the file systems of the data directory and of a separate WAL directory."""
    pending: bool = False
    """Whether the run state is unknown only because the login or the probe has not finished yet."""
    alias: str = ""
    """The host's name in the profile, if the node is named after its member instead."""
    discovered_at: str = ""
    """The host's address in the member list, if the host was discovered from that list."""
    other_names: tuple[str, ...] = ()
    """The host's addresses and member name, unless they also stand for another host of the profile."""
    server: Server | None = None
    """The server of k3s, RKE2 or k0s that runs the node's etcd."""
    has_outlived_server: bool = False
    """Whether etcd's pod is running although RKE2's service is stopped."""
    can_stop: bool = True
    """False if a stop is known to be refused, so that it is not offered."""
    can_start: bool = True
    describe_command: str = ""
    """The kubectl command that shows the state and the events of its pod; empty if it is no pod."""
    kubectl: Kubectl = field(default=CURRENT_CONTEXT, kw_only=True)
    container: str = ""
    """The name of the container of Docker or Podman that runs etcd. Its settings cannot be changed."""
    machine: str = ""
    """The host or the Kubernetes node that it runs on; empty if unknown. Untrusted text."""
    operations: tuple[OperationRecord, ...] = ()
    """The records that plans have left beside its data, or on its StatefulSet."""
    is_restart_planned: bool = False
    """Whether the last of its `restarts` was a stop and a start by etcdtui."""
    unread_operations: Unknown | None = None
    """Set if these records could not be read."""
    inherited_volume: float | None = None
    """The Unix time at which its PVC was created, if that was before its StatefulSet."""
    volume_uid: str = field(default="", kw_only=True)
    """The UIDs of its PVCs, which no later PVC can have. Empty unless all of them are known to exist."""
    respawns: int = 0
    """How often systemd has restarted the unit after a failure, since it was last started by a command."""
    restarted_by: str = ""
    """The service manager that starts etcd again after a kill; empty if none is known to."""
    remembered_at: float | None = None
    """If a start would use a remembered command: the Unix time when it last ran, or 0 if that is unknown."""
    is_stopping: bool = False
    """Whether its service manager is ending etcd, which may respond until its last moment."""
    unseen_members: tuple[str, ...] | None = ()
    """Without a member list: the addresses of its cluster's voters that have no node. None if unknown."""
    is_new: bool = False
    """Whether it is a pod that was just created, and is on its way to its first answer without a failure."""

    @property
    def host(self) -> str:
        """The name that does not depend on whether etcd is running."""
        return self.discovered_at or self.alias or self.name

    @property
    def may_restart(self) -> bool:
        """Whether a failed etcd needs a stop. Podman shows a container in a restart loop as exited."""
        return self.is_restarting or (bool(self.container) and self.run_state is RunState.FAILED)

    def is_named(self, name: str) -> bool:
        return name in (self.name, self.host)


@dataclass(frozen=True, slots=True)
class EndpointRow:
    """One row of the endpoint table: an endpoint with the member and the node it belongs to."""

    endpoint: str
    """The client URL that is polled; empty if the member has published none."""
    reading: Reading = field(default_factory=Reading)
    member: Member | None = None
    node: Node | None = None
    activity: Activity | None = None
    """Set while a running plan explains why the member is not a healthy voter."""
    is_left_stopped: bool = False
    """Whether a finished plan has stopped its node, which is still stopped."""

    @property
    def member_id(self) -> int | None:
        """The member's ID, from the member list or else from the endpoint's status."""
        if self.member is not None:
            return self.member.id
        return self.reading.status.member_id if self.reading.status else None

    @property
    def key(self) -> str:
        """The row's identity: the member's hex ID, or else the endpoint or the node name."""
        if self.reading.route in (Route.PROXY, Route.CLONE):
            return self.endpoint
        if (member_id := self.member_id) is not None:
            return f"{member_id:x}"
        return self.endpoint or (f"node:{self.node.name}" if self.node else "?")

    @property
    def state(self) -> State:
        return self.reading.state

    @property
    def is_pending(self) -> bool:
        """Whether the state is unknown only because etcdtui has no result yet."""
        is_unread = self.reading.pending or self.reading.read_at is None
        return is_unread and bool(self.endpoint) and self.state is State.UNKNOWN

    @property
    def activity_text(self) -> str:
        """The activity as a word; empty if there is none."""
        ended = self.node is not None and self.node.run_state.has_ended
        return "stopped" if self.activity is Activity.STOPPING and ended else self.activity or ""

    @property
    def routine_text(self) -> str:
        """The word for a member that is missing although nothing has failed; empty for any other."""
        if self.reading.answered or self.node is None:
            return ""
        if self.is_left_stopped and self.node.run_state is RunState.STOPPED:
            return "stopped"
        return "starting" if self.node.is_new and self.state is State.DOWN else ""

    @property
    def state_text(self) -> str:
        """The glyph and name of the state. A member that has never run is ``unstarted``, as in etcdctl."""
        if word := self.activity_text or self.routine_text:
            return f"{ACTIVITY_GLYPH} {word}"
        word = "pending" if self.is_pending else "slow" if self.reading.is_slow else self.state.value
        waits = self.member is not None and not self.member.started and self.state is State.UNKNOWN
        return f"{GLYPHS[self.state]} {'unstarted' if waits else word}"

    @property
    def name(self) -> str:
        """The display name: the member's name, or else the node's name or the endpoint."""
        if self.member is not None and self.member.name:
            return self.member.name
        return self.node.name if self.node else self.endpoint or self.key

    @property
    def is_voter(self) -> bool:
        """Whether the member counts toward quorum, which all members except learners do."""
        if self.member is not None:
            return not self.member.is_learner
        return self.reading.status is not None and not self.reading.status.is_learner


DEFAULT_TIMEOUT = 1.5
"""Seconds that an endpoint has to answer a request."""
NODES_TIMEOUT = "timeout while listing the nodes"
"""The `provider_error` while the list of nodes is overdue."""
NO_ANSWER = "no endpoint answers"
"""The `members_error` if no endpoint responded to the member list request."""


class Damage(NamedTuple):
    """Damage in the files of a stopped node."""

    node: str
    message: str
    """Untrusted text."""
    is_database: bool


class RevisionGap(NamedTuple):
    """Proof that two members have different revisions after applying the same raft entries."""

    behind: int
    """ID of the member with the lower revision."""
    ahead: int
    revision: int
    expected: int
    """The revision of the member that is ahead."""


class DataLoss(NamedTuple):
    """Data that the cluster held, and that a quorum of its members has lost."""

    cluster_id: int
    revision: int
    """The revision of that data."""
    current: int | None
    """The revision of the members that lost it; None if they have no leader."""
    since: float
    """Unix time at which the loss was first noticed."""
    keeper: str = ""
    """The node with the newest copy of the data; empty if no node has one."""
    is_verified: bool = False
    """Whether the copy was read. Otherwise the node was only seen with it earlier."""

    def sentence(self) -> str:
        now = {None: "", 1: " and is empty"}.get(self.current, f" and is at revision {self.current}")
        if not self.keeper:
            lost = f"the cluster has lost its data (revision {self.revision}){now}"
            return f"{lost}: no node has a copy in its data directory"
        has = f"{sanitize(self.keeper, 60)} {'has' if self.is_verified else 'may have'}"
        if self.is_verified and self.current == self.revision:
            # The other databases may be intact too, if only the WALs were lost.
            return f"{has} data (revision {self.revision}) from a raft log that the cluster has lost"
        return f"{has} the only copy of the data (revision {self.revision}): the cluster has lost it{now}"


class BackupState(NamedTuple):
    every: float
    """Seconds between two snapshots."""
    saved_at: float | None
    """Unix time of the last good snapshot; None if there is none."""
    trouble: str = ""
    """The error of the last attempt; empty if it succeeded."""
    missing_since: float | None = None
    """Unix time at which the first snapshot was due; None once there is one."""


@dataclass(frozen=True, eq=False)
class ClusterState:
    """The polled state of a cluster at one point in time. Compared by identity, never by value."""

    name: str
    """The name of the cluster's profile, or else the arguments that select it. Screens show `short_name`."""
    rows: tuple[EndpointRow, ...] = ()
    members: tuple[Member, ...] = ()
    members_known: bool = False
    """Whether a member list has ever been read. If not, `members` is empty and must be ignored."""
    members_error: str = ""
    """The error of the last member list request; empty if it succeeded."""
    alarms: tuple[Alarm, ...] | None = None
    """Active alarms; None when they could not be read."""
    alarms_error: str = ""
    nodes: tuple[Node, ...] = ()
    provider_error: str = ""
    """The provider's error from listing the nodes; empty if it succeeded."""
    taken_at: float = 0.0
    """Monotonic time of this state. Subtract the times of a `Reading` from it to get their age."""
    wall_time: float = 0.0
    """The same time in Unix seconds, for display."""
    seq: int = 0
    refresh: float = 1.0
    """Seconds between two polls."""
    paused: bool = False
    history: RevisionHistory = ()
    """Revisions that were current while the cluster was watched, with their times."""
    provider_note: str = ""
    """A short status text from the provider, or empty. Untrusted text."""
    members_denied: bool = False
    """Whether `members_error` is a missing permission, so that a retry cannot help."""
    # Fully qualified, so that the history can resolve the type and startup does not have to import it.
    measures: Mapping[str, etcdtui.model.monitoring.measures.Measures] = field(default_factory=dict)
    """Performance figures by endpoint, for the members whose metrics are scraped."""
    facts: etcdtui.model.observed.facts.ClusterFacts | None = None
    """A summary of the certificates and settings. None until they have been read."""
    backups: BackupState | None = None
    """None if no snapshots are scheduled or their state is unknown."""
    metrics_errors: Mapping[str, str] = field(default_factory=dict)
    quorum_confirmed: bool = False
    """Whether a linearizable read succeeded. It is only tried if too few voters respond."""
    revision_gaps: tuple[RevisionGap, ...] = ()
    refused_remedies: frozenset[str] = frozenset()
    """`Remedy.key` of the remedies that the planner refuses now. Only a console asks the planner."""
    start_obstacles: Mapping[str, str] = field(default_factory=dict)
    """By row key, the planner's reason against a start, with the way out."""
    as_planned: bool = False
    """Whether a running plan stops, starts or adds members, and no other member has failed."""
    data_loss: DataLoss | None = None
    """The result of the last `Session.check_data`."""
    unfinished: tuple[OperationRecord, ...] = ()
    """The operations that are half done, oldest first, except those that this account runs now."""
    pending: tuple[str, ...] = ()
    """The results that are still missing, such as ``the member list``. Empty if the state is settled."""
    timed_out: tuple[str, ...] = ()
    """The results that were pending for so long that etcdtui stopped waiting."""
    nodes_timed_out: bool = False
    """Whether `provider_error` only says that the list of nodes is in `timed_out`."""
    timeout: float = DEFAULT_TIMEOUT
    """The profile's request timeout in seconds."""
    location: Location = field(default_factory=Location)
    """Tells it apart from clusters with the same ID; compare it with `etcdtui.model.identity`."""
    emptied_nodes: frozenset[str] | None = None
    """The stopped nodes whose member has lost its data. None before the first `Session.check_data`."""
    outdated_records: tuple[OperationRecord, ...] = ()
    """The records and interrupted plans that have left nothing half done. They are only advice."""
    is_ad_hoc: bool = False
    """Whether the cluster has no profile."""
    former_names: tuple[str, ...] = ()
    """The names under which it may have snapshots and plans from before its profile."""
    damaged_data: tuple[Damage, ...] = ()
    """The stopped nodes whose start the planner refuses for damaged files. Only a console asks it."""

    @property
    def short_name(self) -> str:
        """The name to show and to type. Untrusted text."""
        return shorten(self.name) if self.is_ad_hoc else self.name

    @property
    def names(self) -> tuple[str, ...]:
        """`name`, followed by `former_names`."""
        return self.name, *self.former_names

    @property
    def has_nospace_alarm(self) -> bool:
        """False if the alarms are unknown."""
        return any(alarm.kind == "NOSPACE" for alarm in self.alarms or ())

    def timeout_sentence(self) -> str:
        """Describe `timed_out`. Empty if nothing has timed out."""
        missing = ", ".join(self.timed_out)
        return missing and f"etcdtui timed out waiting for {missing}; try again, or raise --timeout"

    def scaled(self, seconds: float) -> float:
        """Extend one of etcdtui's own timeouts in proportion to the profile's request timeout."""
        return seconds * max(1.0, self.timeout / DEFAULT_TIMEOUT)

    @property
    def activities(self) -> str:
        """Describes what running plans are doing, such as ``n4 is joining``. Untrusted text."""
        groups: dict[str, list[str]] = {}
        for row in self.rows:
            if row.activity is not None:
                groups.setdefault(row.activity_text, []).append(row.name)
        return "; ".join(
            f"{', '.join(names)} {'is' if len(names) == 1 else 'are'} {word}"
            for word, names in groups.items()
        )

    @property
    def behind_proxy(self) -> bool:
        """Whether the cluster is reached only through a gRPC proxy, which hides the member list."""
        return not self.members_known and any(row.reading.route is Route.PROXY for row in self.rows)

    @cached_property
    def cluster_id(self) -> int | None:
        """The cluster ID that most responding endpoints report; None before the first response.

        Endpoints of listed members take precedence, because an endpoint of another cluster may respond while
        ours are down.
        """
        counts: dict[int, int] = {}
        for row in self.rows:
            if row.reading.status is not None and row.reading.status.cluster_id:
                weight = 1000 if row.reading.answered else 1
                weight *= 1_000_000 if row.member is not None else 1
                cid = row.reading.status.cluster_id
                counts[cid] = counts.get(cid, 0) + weight
        return max(counts, key=lambda cid: counts[cid]) if counts else None

    @cached_property
    def answering(self) -> tuple[tuple[EndpointRow, EndpointStatus], ...]:
        """The rows of this cluster that responded to the last poll, each with its status."""
        duplicates = (Route.CLONE, Route.PROXY) if self.members_known else (Route.CLONE,)
        answers = ((row, row.reading.answer) for row in self.rows if row.reading.route not in duplicates)
        return tuple((row, status) for row, status in answers if status is not None and self.is_ours(status))

    @cached_property
    def answers(self) -> tuple[EndpointStatus, ...]:
        """The statuses of `answering`."""
        return tuple(status for _, status in self.answering)

    def is_ours(self, status: EndpointStatus) -> bool:
        """Return whether a status belongs to this cluster. A status without a cluster ID is accepted."""
        return status.cluster_id in (0, self.cluster_id)

    def is_foreign(self, row: EndpointRow) -> bool:
        """Return whether a row has no member and its etcd last reported the ID of another cluster."""
        status = row.reading.status
        return row.member is None and status is not None and not self.is_ours(status)

    @property
    def raft_term(self) -> int | None:
        """The highest term that any responding member reports."""
        return max((s.raft_term for s in self.answers), default=None)

    @property
    def leader_id(self) -> int | None:
        """The leader's ID in the highest term that has a leader; None if no member knows a leader."""
        leadership = self.leadership
        return leadership[1] if leadership is not None else None

    @cached_property
    def leadership(self) -> tuple[int, int] | None:
        """Highest raft term with a known leader, and that leader's member ID."""
        known = [s for s in self.answers if s.leader]
        if not known:
            return None
        best = max(known, key=lambda s: (s.raft_term, s.is_leader))
        return best.raft_term, best.leader

    @property
    def leader_row(self) -> EndpointRow | None:
        leader = self.leader_id
        return self.row_of_member(leader) if leader is not None else None

    @cached_property
    def voters(self) -> tuple[EndpointRow, ...]:
        """The rows that count toward quorum, one per member.

        Once the member list is known, only listed members are included. A member's second URL, a removed
        member that still responds and an endpoint of another cluster have rows but no vote.
        """
        by_id: dict[int, EndpointRow] = {}
        for row in self.rows:
            if not row.is_voter or row.member_id is None or (self.members_known and row.member is None):
                continue
            known = by_id.get(row.member_id)
            if known is None or (row.reading.answered and not known.reading.answered):
                by_id[row.member_id] = row
        return tuple(by_id.values())

    def row_of_member(self, member_id: int) -> EndpointRow | None:
        return next((row for row in self.rows if row.member_id == member_id), None)

    @property
    def server(self) -> Server | None:
        """The first server of k3s, RKE2 or k0s among the nodes."""
        return next((node.server for node in self.nodes if node.server is not None), None)

    def row_of_node(self, name: str) -> EndpointRow | None:
        return next((row for row in self.rows if row.node is not None and row.node.is_named(name)), None)

    def node(self, name: str) -> Node | None:
        return next((node for node in self.nodes if node.is_named(name)), None)

    def row_by_key(self, key: str) -> EndpointRow | None:
        return next((row for row in self.rows if row.key == key), None)

    def find(self, word: str) -> EndpointRow | None:
        """Return the row that matches a node, a member name, a hex member ID, an endpoint or an address."""

        def at_node(row: EndpointRow) -> bool:
            # A node may run another cluster's member, while one of our members has that node's name.
            return row.node is not None and row.node.is_named(word) and not self.is_foreign(row)

        for match in (
            at_node,
            lambda r: r.member is not None and r.member.name == word,
            lambda r: r.member_id is not None and f"{r.member_id:x}" == word.lower().removeprefix("0x"),
            lambda r: bool(r.endpoint) and word in (r.endpoint, r.endpoint.split("://")[-1]),
            lambda r: r.node is not None and r.node.is_named(word),
            lambda r: r.node is not None and word in (*r.node.other_names, *r.node.client_urls),
        ):
            matches = [row for row in self.rows if match(row)]
            if len(matches) == 1:
                return matches[0]
        return None

    def label(self, member_id: int | None) -> str:
        """Return a member's display name: its name, or else its hex ID, or a dash without an ID."""
        if not member_id:
            return "-"
        row = self.row_of_member(member_id)
        named = row is not None and row.name and row.reading.route is not Route.PROXY
        return row.name if row is not None and named else f"{member_id:x}"
