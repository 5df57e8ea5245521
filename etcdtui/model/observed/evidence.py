"""The facts that a diagnosis collects on the nodes. All text is untrusted, and times are Unix seconds."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from etcdtui.model.cluster import Member
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.observed.elections import LeaderSeen
from etcdtui.model.observed.network import Layer
from etcdtui.model.observed.surroundings import FailedDependency, Surroundings, UnitFailure
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.unknown import Unknown

_URL = re.compile(r"(https?)://(?:(\w[\w.-]*)|\[([\da-fA-F:.]+)\]):(\d{1,5})/?", re.ASCII)


class Address(NamedTuple):
    scheme: str
    host: str
    port: int

    def __str__(self) -> str:
        return f"{bracketed(self.host)}:{self.port}"

    @property
    def url(self) -> str:
        return f"{self.scheme}://{self}"


def parse_address(url: str) -> Address | None:
    """Return None unless the URL has only a scheme, a host and a port, which are safe in a command."""
    match = _URL.fullmatch(url)
    return match and Address(match[1], match[2] or match[3], int(match[4]))


class Probe(NamedTuple):
    """The result of contacting one URL from a node."""

    passed: Layer | None = None
    """The last layer that works."""
    failed: Layer | None = None
    error: str = ""
    addresses: tuple[str, ...] = ()
    """The addresses to which the host name resolves on the node."""
    cluster_id: str = ""
    members: tuple[Member, ...] = ()


@dataclass(slots=True)
class Start:
    """One start of etcd, according to its log."""

    settings: dict[str, str] = field(default_factory=dict)
    """The logged settings by flag name, including defaults. Untrusted text."""
    ready_at: float | None = None
    """None if it never served clients, and 0 if the log has no timestamps."""
    had_data: bool = True
    member_id: str = ""
    cluster_id: str = ""
    began_at: float = 0.0
    version: str = ""
    logged: dict[str, str] = field(default_factory=dict)
    """Like `settings`, but also with the values that cannot be compared with a configuration."""
    given: dict[str, str] = field(default_factory=dict)
    """The flags and variables, by flag name and without passwords."""
    logs_flags: bool = False
    is_restored: bool = False
    """Whether its data directory was just created by ``snapshot restore``."""
    revision: int = 0
    """The revision of its database when it began. etcd 3.4 does not log it."""
    highest_revision: int = 0
    """The highest revision that it has logged, at its beginning or in a compaction."""
    earlier_revision: int = 0
    """The `highest_revision` of the previous run, whose start may no longer be in the log."""
    is_unused: bool = False
    """Whether no leader had ever written to its raft log."""
    program: str = ""
    """The first word of its command line, if it `logs_flags`. Untrusted text."""
    follows_shutdown: bool = False
    """Whether the run before it has logged a normal shutdown."""

    @property
    def has_no_writes(self) -> bool:
        """Whether it has begun without a client's write, and has not served since."""
        return (self.is_unused or not self.had_data) and self.highest_revision <= 1 and self.ready_at is None


class LogTopic(StrEnum):
    """The kinds of warnings that another fact can explain."""

    CRASH = "crash"
    PEERS = "peers"
    PEER_DOWN = "peer down"
    """A peer has closed or refused a connection."""
    PEER_REMOVED = "peer removed"
    """A removed member has tried to connect."""
    WAITING = "waiting"
    """A request waits for a leader or a quorum."""
    SLOW = "slow"
    CLOCK = "clock"
    EXPIRY = "expiry"
    NO_SPACE = "no space"
    PORT_CHECK = "port check"
    """A TLS handshake was broken off, or a peer port has rejected it. etcdtui's own probes cause both."""
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class LogGroup:
    """The warnings of one member that have the same message and error. The texts are from the last line."""

    key: str
    """Equal on all members for the same message."""
    topic: LogTopic
    text: str
    error: str
    example: str
    times: int
    first: float
    last: float
    is_new: bool = True
    """False if the log also has the message before the last hour."""


class FileStatus(NamedTuple):
    is_directory: bool
    size: int
    mode: int
    owner: str
    group: str
    changed: float
    """The time of the last change of the content, the owner or the mode."""


class DataSummary(NamedTuple):
    """The content of a data directory. All numbers are 0 if it has no member data."""

    cluster_id: int
    member_id: int
    raft_index: int
    revision: int
    has_writes: bool
    is_ahead: bool = False
    """Whether the database has applied entries that the WAL lacks. A rollback would affect both files."""


@dataclass(slots=True)
class NodeEvidence:
    """A field that could not be read keeps its default."""

    unchecked: str = ""
    """The reason why no probe ran on the node."""
    probes: dict[str, Probe] = field(default_factory=dict)
    """By URL."""
    addresses: tuple[str, ...] = ()
    loopbacks: tuple[str, ...] = ()
    """The loopback and link-local addresses, which `addresses` leaves out."""
    sockets: tuple[Address, ...] | None = None
    """All listening TCP sockets of the node, without a scheme. None if they were not read."""
    account: str = ""
    """The account that runs etcd."""
    manual_account: str = ""
    """The name for `NodeAccess.manual_uid`."""
    binary: str = ""
    sources: tuple[str, ...] = ()
    """The unit files, environment files, manifest and configuration file."""
    repeats_command: bool = False
    """See `NodeAccess.repeats_command`."""
    files: dict[str, FileStatus | None] = field(default_factory=dict)
    """By path. None if the file is known not to exist."""
    surroundings: Surroundings = field(default_factory=Surroundings)
    unit_failure: UnitFailure | None = None
    failed_dependencies: tuple[FailedDependency, ...] = ()
    dependency_started: float = 0.0
    """The time at which a unit that a stopped etcd requires was last started."""
    error_paths: dict[str, FileStatus | None] = field(default_factory=dict)
    """Like `files`, for each part of the paths in `exit_error`."""
    data_beside: dict[str, FileStatus] = field(default_factory=dict)
    """The unused directories with a WAL, next to a data directory without one. Read if a start has failed."""
    started: float = 0.0
    """The time at which the running process was started."""
    booted: float = 0.0
    clock: tuple[float, float] | None = None
    """The least and the most that the node's clock can be ahead of ours."""
    starts: Sequence[Start] = ()
    """Oldest first."""
    log: Sequence[str] = ()
    """The last lines of the current or last run, if the member does not serve."""
    exit_error: str = ""
    """The error with which the last run failed. Empty after a normal shutdown or a kill."""
    has_crashed: bool = False
    """Whether that error has ended a run that served clients."""
    was_shut_down: bool = False
    """Whether the last run has logged a normal shutdown."""
    last_logged: float = 0.0
    """The time of the last line of `log`."""
    failed_at: float = 0.0
    """The time of `exit_error`; 0 if it has no timestamp."""
    log_command: str = ""
    """A command that prints the end of the log. It runs on the node, unless `is_pod`."""
    is_pod: bool = False
    pod: Pod | None = None
    """Only the pods that a StatefulSet wants have it."""
    trial: str | None = None
    """etcd's error in a trial start with the current settings. Empty if it started, None without a trial."""
    data: DataSummary | None = None
    """It is read only if etcd's error is about its data or its membership."""
    damage: str = ""
    """The flaw that kept etcdtui from reading `data`."""
    unread: dict[str, Unknown] = field(default_factory=dict)
    """The probes of a host that have failed or not finished, by the name of their check."""
    firewall: Sequence[str] = ()
    """The rules and routes that drop or reject packets. They are read only if a TCP connection fails."""
    http_api: tuple[int, str] | None = None
    """The status and the body of a read through the HTTP API."""
    peer_port_answers: bool = False
    """Whether etcdtui itself got /version from the peer port. It asks only if it has no node to ask from."""
    http_error: str = ""
    """The reason why `http_api` got no response."""
    http_hangs: bool = False
    """Whether that read has timed out twice, although the same port answered /version in between."""
    warnings: tuple[LogGroup, ...] = ()
    leaders: tuple[LeaderSeen, ...] = ()
    launched_at: float = 0.0
    """See `NodeAccess.launched_at`."""
    stored_peer_urls: tuple[str, ...] = ()
    """The member's peer URLs in its data. They are read only if no port returns the member list."""

    @property
    def clock_offset(self) -> float:
        """The seconds by which the node's clock is certainly ahead of ours; negative if it is behind."""
        return sorted((0.0, *self.clock))[1] if self.clock else 0.0

    def value_of(self, name: str, settings: MemberSettings) -> str | None:
        """Return a setting: empty if it is not set, and None if that is unknown.

        A start script, as in many pods, hides settings that etcd's log still shows.
        """
        if name in settings.values or settings.is_complete:
            return settings.get(name)
        if not self.starts:
            return None

        start = self.starts[-1]
        return start.given.get(name) or start.logged.get(name) or None

    def our_time(self, moment: float) -> float:
        """Convert a time of the node's clock. 0 stands for an unknown time."""
        return moment and moment - self.clock_offset


Evidence = Mapping[str, NodeEvidence]
"""By `EndpointRow.name`."""
