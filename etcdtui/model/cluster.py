"""The snapshot of a cluster: members, endpoints, nodes, readings, revision history."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

import etcdtui

if TYPE_CHECKING:
    import etcdtui.model.facts
    import etcdtui.model.measures

REVISION_INTERVAL = 10.0
"""Seconds between two entries."""
MAX_REVISIONS = 10_000
"""Entries: a day and a bit."""

RevisionHistory = tuple[tuple[float, int], ...]
"""(monotonic seconds, revision that was current then), oldest first."""


def with_revision(history: RevisionHistory, when: float, revision: int) -> RevisionHistory:
    """Return the history with one more revision; a lower one than before belongs to another cluster."""
    if history and revision < history[-1][1]:
        history = ()
    if history and when - history[-1][0] < REVISION_INTERVAL:
        return history
    return (*history[-MAX_REVISIONS + 1 :], (when, revision))


def revision_at(history: RevisionHistory, when: float) -> int | None:
    """Return the latest known revision at or before that time; None if it is before all readings.

    Compacting to it keeps everything that was written since.
    """
    return max((revision for seen, revision in history if seen <= when), default=None)


class State(StrEnum):
    """What one endpoint is, in the words the console shows."""

    LEADER = "leader"
    FOLLOWER = "follower"
    LEARNER = "learner"
    NO_LEADER = "no leader"
    """A voter that answers and knows no leader: in an election, or cut off from its peers."""
    DOWN = "down"
    """It was asked and did not answer: refused, reset, or silent past the deadline."""
    UNKNOWN = "unknown"
    """It could not be asked: not read yet, never started, or the route to it is lost."""
    NOT_PERMITTED = "not permitted"
    """It refused the call for lack of permission."""


GLYPHS: Mapping[State, str] = {
    State.LEADER: "★",
    State.FOLLOWER: "●",
    State.LEARNER: "◐",
    State.NO_LEADER: "○",
    State.DOWN: "✖",
    State.UNKNOWN: "?",
    State.NOT_PERMITTED: "⊘",
}
"""One glyph a state, so that color is never the only sign."""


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
    """The process exists and is stopped by a signal (SIGSTOP)."""
    FAILED = "failed"
    UNKNOWN = "unknown"

    @property
    def has_process(self) -> bool:
        """Whether etcd's process is there, even if it is frozen: its data is in use."""
        return self in (RunState.RUNNING, RunState.STARTING, RunState.FROZEN)

    @property
    def may_serve(self) -> bool:
        """Whether etcd's process runs or is starting: of a frozen one nothing can be expected."""
        return self in (RunState.RUNNING, RunState.STARTING)

    @property
    def has_ended(self) -> bool:
        """Whether etcd's process is certainly gone."""
        return self in (RunState.STOPPED, RunState.FAILED)

    @property
    def cannot_answer(self) -> bool:
        """Whether its member certainly neither votes nor answers now: it has ended or is frozen."""
        return self.has_ended or self is RunState.FROZEN


@dataclass(frozen=True, slots=True)
class EndpointStatus:
    """One answer to Maintenance.Status, as etcd 3.3 to 3.6 give it.

    Fields that a server is too old to send are None. Sizes are bytes. Source:
    ``api/etcdserverpb/rpc.proto``, message StatusResponse.
    """

    cluster_id: int
    """0 if unknown, as for a member that issues no token; so is `raft_term`."""
    member_id: int
    revision: int
    raft_term: int
    version: str
    db_size: int
    leader: int
    """Member ID of the leader this member knows, 0 when it knows none."""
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
        """Whether this member reports itself as leader."""
        return self.leader != 0 and self.leader == self.member_id


@dataclass(frozen=True, slots=True)
class Reading:
    """The last attempt to read one endpoint's status.

    ``status`` is the answer when ``outcome`` is None, else the last answer before it was lost
    (or None when there was never one).
    """

    outcome: State | None = State.UNKNOWN
    """None: it answered. Otherwise DOWN, UNKNOWN or NOT_PERMITTED."""
    status: EndpointStatus | None = None
    reason: str = "not read yet"
    """Why there is no answer, in words; empty when there is one."""
    rtt: float | None = None
    """Round-trip time of the call in seconds."""
    read_at: float | None = None
    """When the attempt ended, monotonic seconds."""
    answered_at: float | None = None
    """When `status` was received, monotonic seconds; older than `read_at` when it was lost."""
    mean_rtt: float | None = None
    """Exponential mean of the round-trip times in seconds; None until there are two."""
    rtt_step: float | None = None
    """The step of `etcdtui.model.text.rtt_step` that is shown."""
    answering_since: float | None = None
    """When the unbroken run of answers began that lasts until now, monotonic seconds; None without one."""
    denied: bool = False
    """Whether a permission is missing on the way to the endpoint, so that trying again does not help."""
    hint: str = ""
    """What may help where there is no answer."""
    pending: bool = False
    """Whether the missing answer says nothing about the member, and may come a moment later."""
    route: Route = Route.DIRECT

    @property
    def shown_rtt(self) -> float | None:
        """The round-trip time to show, in seconds; None when the endpoint does not answer."""
        if not self.answered:
            return None
        return self.rtt if self.rtt_step is None else self.rtt_step

    @property
    def answer(self) -> EndpointStatus | None:
        """The status if the endpoint responded to the last reading; otherwise None."""
        return self.status if self.outcome is None else None

    @property
    def answered(self) -> bool:
        """Whether the endpoint responded to the last reading."""
        return self.answer is not None

    @property
    def state(self) -> State:
        """The state to show."""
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
    def status(self) -> str:
        """``started`` or ``unstarted``, etcdctl's words."""
        return "started" if self.started else "unstarted"

    @property
    def hex_id(self) -> str:
        """The ID as etcdctl prints it."""
        return f"{self.id:x}"

    @property
    def label(self) -> str:
        """Its name, or its ID while it has none."""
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
    """What the service manager says, in words, such as ``pid 4711`` or ``exited with 1``."""
    pid: int | None = None
    member_name: str = ""
    """The ``--name`` its etcd is started with, when known."""
    peer_urls: tuple[str, ...] = ()
    client_urls: tuple[str, ...] = ()
    data_dir: str = ""
    etcd_version: str = ""
    run: str = ""
    """Distinguishes one run of its etcd from the next, where a pid does not; empty when nothing does."""
    restarts: int | None = None
    """How often its service manager has started etcd again in this place; None when it does not count."""
    last_end: str = ""
    """Why etcd ended there before it was started again, in the manager's words, such as ``OOMKilled 137``."""
    memory_limit: int | None = None
    """Bytes beyond which the system kills it; None for no limit."""
    brief: str = ""
    """What the service manager says in a column's few words; empty for no column."""
    details: tuple[tuple[str, str], ...] = ()
    """Additional titles and values for the details, untrusted text."""
    cells: tuple[tuple[str, str], ...] = ()
    """Titles and values that have a column of their own where there is room, untrusted text."""
    set_back: str = ""
    """How somebody has undone that it was stopped, in words, untrusted text; empty if nobody has."""
    is_restarting: bool = False
    """Whether it has failed and its service manager is about to start it again."""
    unreachable: bool = False
    """Whether its machine gives no sign of life, as one without power."""
    disks: tuple[tuple[int, int], ...] = ()
    """Free and all bytes of the file systems of its data, and of a WAL directory of its own."""


@dataclass(frozen=True, slots=True)
class EndpointRow:
    """One row of the endpoint table: an endpoint with the member and the node it belongs to."""

    endpoint: str
    """The client URL that is read; empty for a member that has published none."""
    reading: Reading = field(default_factory=Reading)
    member: Member | None = None
    node: Node | None = None
    activity: Activity | None = None
    """Set while a running plan explains why the member is not a healthy voter."""

    @property
    def member_id(self) -> int | None:
        """ID of the member behind it, as the member list or its own answers say."""
        if self.member is not None:
            return self.member.id
        return self.reading.status.member_id if self.reading.status else None

    @property
    def key(self) -> str:
        """Identity of the row: the member's ID in hex, else the node or the endpoint."""
        if self.reading.route in (Route.PROXY, Route.CLONE):
            return self.endpoint
        if (member_id := self.member_id) is not None:
            return f"{member_id:x}"
        return self.endpoint or (f"node:{self.node.name}" if self.node else "?")

    @property
    def state(self) -> State:
        """The state to show."""
        return self.reading.state

    @property
    def activity_text(self) -> str:
        """The activity as a word; empty if there is none."""
        ended = self.node is not None and self.node.run_state.has_ended
        return "stopped" if self.activity is Activity.STOPPING and ended else self.activity or ""

    @property
    def state_text(self) -> str:
        """The state with its sign, in words: a member that has never run is ``unstarted``, as in etcdctl."""
        if self.activity is not None:
            return f"{ACTIVITY_GLYPH} {self.activity_text}"
        waits = self.member is not None and not self.member.started and self.state is State.UNKNOWN
        return f"{GLYPHS[self.state]} {'unstarted' if waits else self.state.value}"

    @property
    def name(self) -> str:
        """What to call it: the member's name, the node's, or the endpoint."""
        if self.member is not None and self.member.name:
            return self.member.name
        return self.node.name if self.node else self.endpoint or self.key

    @property
    def is_voter(self) -> bool:
        """Whether it counts for quorum: any member that is no learner."""
        if self.member is not None:
            return not self.member.is_learner
        return self.reading.status is not None and not self.reading.status.is_learner


NO_ANSWER = "no endpoint answers"
"""A `members_error`: nobody could be asked for the member list."""


class RevisionGap(NamedTuple):
    """Proof that two members have different revisions after applying the same raft entries."""

    behind: int
    """ID of the member with the lower revision."""
    ahead: int
    revision: int
    expected: int
    """The revision of the member that is ahead."""


class BackupState(NamedTuple):
    """What is known of the snapshots of a cluster that are saved at their times."""

    every: float
    """Seconds between two."""
    saved_at: float | None
    """When the last good one was saved, in Unix seconds; None if there is none."""
    trouble: str = ""
    """Why the last attempt failed; empty if it did not."""


@dataclass(frozen=True, eq=False)
class ClusterSnapshot:
    """Everything known of a cluster at one moment. Compared by identity, never by value."""

    name: str
    """What the operator calls the cluster (the profile's name)."""
    rows: tuple[EndpointRow, ...] = ()
    members: tuple[Member, ...] = ()
    members_known: bool = False
    """Whether a member list was ever read; otherwise `members` is empty and means nothing."""
    members_error: str = ""
    """Why the last reading of the member list failed; empty when it did not."""
    alarms: tuple[Alarm, ...] | None = None
    """Active alarms; None when they could not be read."""
    alarms_error: str = ""
    nodes: tuple[Node, ...] = ()
    provider_error: str = ""
    """Why the provider could not list its nodes; empty when it could."""
    taken_at: float = 0.0
    """Monotonic seconds; ages are `taken_at` minus a reading's times."""
    wall_time: float = 0.0
    """Unix seconds of the same moment, for people."""
    seq: int = 0
    refresh: float = 1.0
    """Seconds between two readings."""
    paused: bool = False
    history: RevisionHistory = ()
    """Revisions that were current while the cluster was watched, with their times."""
    provider_note: str = ""
    """What the provider says of itself in a few words, untrusted text; empty for nothing."""
    place: str = ""
    """Distinguishes the place where the members run from others of that name; empty when not known."""
    members_denied: bool = False
    """Whether `members_error` is a missing permission, so that trying again does not help."""
    # Named in full: the history can look that up, and a launch does not have to import it.
    measures: Mapping[str, etcdtui.model.measures.Measures] = field(default_factory=dict)
    """Performance figures by endpoint, of the members whose metrics are read."""
    facts: etcdtui.model.facts.ClusterFacts | None = None
    """Certificates and settings, condensed. None until they have been read."""
    backups: BackupState | None = None
    """None where no snapshots are saved at their times, or nothing is known of them."""
    metrics_errors: Mapping[str, str] = field(default_factory=dict)
    """Why the metrics could not be read, by endpoint."""
    quorum_confirmed: bool = False
    """Whether a linearizable read succeeded. It is only tried if too few voters respond."""
    revision_gaps: tuple[RevisionGap, ...] = ()
    refused_remedies: frozenset[str] = frozenset()
    """`Remedy.key` of the remedies that the planner refuses now. Only a console asks the planner."""
    as_planned: bool = False
    """Whether a running plan stops, starts or adds members, and no other member has failed."""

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
        """The ID that most answering endpoints give; None before the first answer.

        Endpoints of listed members decide over others: a foreign endpoint may answer while ours are down.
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
        """The rows that answered this time and belong to this cluster, each with its status."""
        duplicates = (Route.CLONE, Route.PROXY) if self.members_known else (Route.CLONE,)
        answers = ((row, row.reading.answer) for row in self.rows if row.reading.route not in duplicates)
        return tuple((row, status) for row, status in answers if status is not None and self.is_ours(status))

    @cached_property
    def answers(self) -> tuple[EndpointStatus, ...]:
        """The statuses of `answering`."""
        return tuple(status for _, status in self.answering)

    @property
    def is_pending(self) -> bool:
        """Whether nothing is known yet of a member: see `Reading.pending`."""
        return any(row.reading.pending for row in self.rows)

    def is_ours(self, status: EndpointStatus) -> bool:
        """Return whether a status is one of this cluster, as far as it says of which it is."""
        return status.cluster_id in (0, self.cluster_id)

    def is_foreign(self, row: EndpointRow) -> bool:
        """Return whether a row is none of a member, and its etcd last answered for another cluster."""
        status = row.reading.status
        return row.member is None and status is not None and not self.is_ours(status)

    @property
    def raft_term(self) -> int | None:
        """The highest term any answering member reports."""
        return max((s.raft_term for s in self.answers), default=None)

    @property
    def leader_id(self) -> int | None:
        """The leader of the highest term that knows one; None when no member knows a leader."""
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
        """The leader's row."""
        leader = self.leader_id
        return self.row_of_member(leader) if leader is not None else None

    @cached_property
    def voters(self) -> tuple[EndpointRow, ...]:
        """The rows that count for quorum, one a member.

        Once the member list is known only its members count: a second URL of the same member, a
        removed member that still answers and a foreign endpoint have rows but no vote.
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
        """Return the row of a member, by its ID."""
        return next((row for row in self.rows if row.member_id == member_id), None)

    def row_of_node(self, name: str) -> EndpointRow | None:
        """Return the row of a node, by its name."""
        return next((row for row in self.rows if row.node is not None and row.node.name == name), None)

    def node(self, name: str) -> Node | None:
        """Return a node by its name."""
        return next((node for node in self.nodes if node.name == name), None)

    def row_by_key(self, key: str) -> EndpointRow | None:
        """Return the row with that `EndpointRow.key`."""
        return next((row for row in self.rows if row.key == key), None)

    def find(self, word: str) -> EndpointRow | None:
        """Return the row an operator means by a node's name, a member's name, its hex ID or an endpoint."""

        def at_node(row: EndpointRow) -> bool:
            # A node may run the member of another cluster, and one of ours may have its name.
            return row.node is not None and row.node.name == word and not self.is_foreign(row)

        for match in (
            at_node,
            lambda r: r.member is not None and r.member.name == word,
            lambda r: r.member_id is not None and f"{r.member_id:x}" == word.lower().removeprefix("0x"),
            lambda r: bool(r.endpoint) and word in (r.endpoint, r.endpoint.split("://")[-1]),
        ):
            found = [row for row in self.rows if match(row)]
            if len(found) == 1:
                return found[0]
        return None

    def label(self, member_id: int | None) -> str:
        """Return what to call a member: its name, else its hex ID, else a dash."""
        if not member_id:
            return "-"
        row = self.row_of_member(member_id)
        named = row is not None and row.name and row.reading.route is not Route.PROXY
        return row.name if row is not None and named else f"{member_id:x}"
