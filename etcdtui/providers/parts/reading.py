"""The parts that change nothing. A read-only session holds only these."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from enum import Enum, auto
from typing import TYPE_CHECKING, Concatenate, NamedTuple, Protocol

from etcdtui.config.profiles import TlsPaths
from etcdtui.etcd.access import Credentials
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.location import Location

if TYPE_CHECKING:
    from etcdtui.model.cluster import Member
    from etcdtui.model.health import Finding
    from etcdtui.model.kubernetes.pods import Pod
    from etcdtui.model.leftovers import Survey
    from etcdtui.model.observed.mounts import NodeStorage
    from etcdtui.model.settings.member import MemberSettings
    from etcdtui.model.settings.setting import Changes
    from etcdtui.model.state.client_access import ApiClient
    from etcdtui.model.state.comeback import Comeback
    from etcdtui.model.state.dependents import Dependent
    from etcdtui.model.state.events import Event
    from etcdtui.providers.certs.layout import TlsLayout
    from etcdtui.providers.inspection import NodeAccess
    from etcdtui.providers.offline.data_dir import StoredData
    from etcdtui.providers.settings.node_config import NodeConfig
    from etcdtui.providers.survey import NodeSurvey, Section


class NodeSearch(Enum):
    """The state of a provider's search for nodes."""

    DONE = auto()
    RUNNING = auto()
    """The nodes have to be listed again."""
    ASKING = auto()
    """Like `RUNNING`, but a prompt is open, so that no timeout applies."""
    IF_SILENT = auto()
    """It would begin if no endpoint listed the members."""


class Polled(NamedTuple):
    """The results of the polls that help a provider to find stopped members."""

    members: tuple[Member, ...] = ()
    cluster_id: int = 0
    """0 until an endpoint has responded."""
    answering: frozenset[int] = frozenset()
    """The IDs of the members that respond."""
    lacks_member_list: bool = False
    """Whether all endpoints have been asked, and none has a leader or has listed the members."""


class Observer:
    """Connects to a cluster and watches its nodes. The defaults describe plain endpoints."""

    is_remote = False
    """Whether nodes are reached through tunnels, and more of them may be found in the member list."""
    nodes: Callable[[], tuple[Node, ...]] | None = None
    """Reads the nodes now, which may take a few seconds. None if only endpoints are known."""
    check_permissions: Callable[[bool], tuple[Finding, ...]] | None = None
    """Returns a finding for each permission. With True, it checks only the permissions to read."""
    log_in: Callable[[Credentials | None], None] | None = None
    """Switches to another etcd user, or to none, including on open connections. Must not block."""

    # -- connection ------------------------------------------------------------------------

    def start_connecting(self) -> None:
        """Start the logins without waiting for them. `connect` reports any error."""

    def connect(self, timeout: float) -> str:
        """Connect within `timeout` seconds and return a one-line result.

        Raises ProviderError only if nothing is reachable.
        """
        del timeout
        return ""

    def connect_now(self) -> None:
        """Retry failed connections immediately and repeat declined prompts. Must not block."""

    def lost_link(self, nodes: Collection[str]) -> str:
        """Test the connection to these nodes, and return its error. Empty unless waiting may help."""
        del nodes
        return ""

    def link_failures(self) -> int:
        """Return a number that has grown once a broken connection works again. Must not block."""
        return 0

    def use_timeout(self, seconds: float) -> None:
        """Extend the provider's own timeouts in proportion to this request timeout."""

    def profile_keys(self) -> Mapping[str, object]:
        """Return the profile settings that would select the same nodes. Must not block."""
        return {}

    def reach_hint(self) -> str:
        """Return the flags that reach the nodes of further members, if any are needed. Must not block."""
        return ""

    # -- nodes -----------------------------------------------------------------------------

    def nodes_since(self, not_before: float) -> tuple[Node, ...]:
        """Like `nodes`, but it may share a read that began at this monotonic time or later."""
        del not_before
        return self.nodes() if self.nodes else ()

    def discover(self, members: Sequence[Member]) -> None:
        """Include the nodes of these members in the next call of `nodes`. Must not block."""

    def search(self, polled: Polled) -> NodeSearch:
        """Look for nodes that only a search reveals. Call it after `nodes`. Must not block."""
        del polled
        return NodeSearch.DONE

    def on_change(self, callback: Callable[[], None]) -> None:
        """Register a function that is called from another thread when a node may have changed."""

    def mark_terminating(self, nodes: tuple[Node, ...]) -> tuple[Node, ...]:
        """Return earlier nodes with the deletions seen since. Must not block or take a lock."""
        return nodes

    def new_events(self) -> tuple[Event, ...]:
        """Return the events since the last call, oldest first. Must not block."""
        return ()

    def warnings(self) -> tuple[str, ...]:
        """Return the warnings about the connection that every command prints. Must not block."""
        return ()

    def location(self) -> Location:
        """Return the members' machines and the route to them, as far as known. Must not block."""
        return Location()

    def note(self) -> str:
        """Return a short, possibly empty summary as of the last `nodes` call. Must not block."""
        return ""

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return the provider's own findings for the health check. Must not block."""
        del state
        return ()

    # -- credentials -----------------------------------------------------------------------

    def etcd_user(self) -> Credentials | None:
        """Return the current etcd user, or None if not authenticating."""
        return None

    def offer_login(self) -> None:
        """Offer a root password that was found, unless there is a user. Blocks until answered."""

    def local_tls(self) -> TlsPaths | None:
        """Return the files on this machine with which etcdtui connects."""
        return None

    def credential_files(self) -> object:
        """Return a value that changes when a local credential file is replaced. Must not block."""
        return None

    def renew_credentials(self) -> None:
        """Reload the certificates and the password for all later `dial` calls. May block.

        Raises ProviderError or UsageError if they cannot be read. The old credentials are then kept.
        """


class Logs(Protocol):
    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last lines of the node's log, oldest first. The text is untrusted."""

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines since a point in time, oldest first. The text is untrusted.

        Args:
            moment: ``YYYY-MM-DD HH:MM:SS`` on the node's clock, as used in its log lines.
        """

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield new lines until `stop()` returns True. The text is untrusted.

        Args:
            lines: number of existing lines to yield first, with no gap before the new ones.
        """


class FindLeftovers(Protocol):
    def __call__(self, *, may_create_pod: bool) -> Survey:
        """Search all nodes. Some can only be searched from a helper pod."""


class Inspector(NamedTuple):
    """Reads the details of one node on request. None stands for something that such nodes do not have."""

    logs: Logs | None = None
    node_access: Callable[[str], NodeAccess] | None = None
    node_config: Callable[[str], NodeConfig] | None = None
    """The configuration for the next start. Never prompts."""
    next_settings: Callable[[str], MemberSettings] | None = None
    """A quicker way to the settings of `node_config`. It checks no file, address or binary."""
    running_settings: Callable[[str], Mapping[str, str] | None] = lambda _: None
    """The settings that the running process was started with, or None if none is running."""
    try_settings: Callable[[str, Changes], str] | None = None
    """The reason why etcd rejects its settings after some changes; empty if it does not.

    It starts etcd on scratch data, unless the running process has these settings. Raises EtcdtuiError if etcd
    cannot be asked.
    """
    tls_layout: Callable[[str], TlsLayout] | None = None
    """Locates the TLS files. Raises CannotPlan if they cannot be replaced."""
    node_storage: Callable[[str], NodeStorage] | None = None
    """The mounts. Never prompts, and may raise OutcomeUnknown."""
    inspect_data: Callable[[str], StoredData] | None = None
    """The IDs, raft index, revision, size and date of the stored data. Raises NodeError if it is damaged."""
    needs_helper_pod: bool = False
    """Whether `inspect_data` creates a pod to read a stopped node, which is too much for a mere check."""
    inspect_in_place: Callable[[str], StoredData] | None = None
    """Like `inspect_data`, but fails instead of creating that pod."""
    start_obstacle: Callable[[str], str] | None = None
    """Why the unit, container or command of a running etcd would not start again; empty if it would."""
    comebacks: Callable[[Sequence[str], ClusterState], Mapping[str, Comeback]] | None = None
    """Whether each of these nodes would come back after a stop. A failed read is part of the answer."""
    polled_comebacks: Callable[[Sequence[str], ClusterState], Mapping[str, Comeback]] | None = None
    """The part of `comebacks` that needs no request, for the fixes of a diagnosis."""
    dependents: Callable[[str], tuple[Dependent, ...]] | None = None
    """Finds the known clients of the node's member, and checks their readiness now."""
    api_client: Callable[[str], ApiClient | None] | None = None
    """The connection of the node's Kubernetes API server to this cluster, if any. Reads no private key."""
    pods: Callable[[], Mapping[str, Pod]] | None = None
    """Kubernetes' own account of all pods, by node. Raises ProviderError."""
    find_leftovers: FindLeftovers | None = None
    survey: Callable[Concatenate[str, Section, ...], NodeSurvey | None] | None = None
    """Several of these reads in one round trip; see `take_surveys`. Only the provider passes keywords."""
    unlocked_nodes: Callable[[], frozenset[str]] = frozenset
    """The nodes on which more can be read since sudo has accepted a password. Never prompts."""

    def without_helpers(self) -> Inspector:
        """Return an inspector that starts neither a pod nor a trial etcd."""
        inspect = self.inspect_in_place if self.needs_helper_pod else self.inspect_data
        inspector = self._replace(try_settings=None, inspect_data=inspect)
        if (find := self.find_leftovers) is None:
            return inspector
        return inspector._replace(find_leftovers=lambda **_: find(may_create_pod=False))
