"""The parts that only providers with a shell on their hosts have."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from enum import Enum, auto
from typing import TYPE_CHECKING, NamedTuple, Protocol

from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.settings.setting import Changes
from etcdtui.providers.certs.kubeadm import Kubeadm
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.setup.host_setup import HostSetup

if TYPE_CHECKING:
    from etcdtui.model.observed.connections import ClientConnection
    from etcdtui.model.observed.mounts import MissingMount
    from etcdtui.model.unknown import Unknown
    from etcdtui.providers.offline.data_dir import StoredData
    from etcdtui.providers.parts.machines import Machine
    from etcdtui.providers.tools import Work


class Installation(Protocol):
    """The etcd binary of a host."""

    def other_users(self) -> Mapping[str, str]:
        """Return the other clusters' services that use the binary, with their running versions if known."""

    def task_after_change(self, version: str) -> str:
        """Return how to keep the tool that installed etcd from reverting the version. May be empty."""

    def runs_installed_binary(self) -> bool:
        """Return whether the member is running, and its binary has not been replaced since it started."""

    def plan_command(self, command: str, version: str, waiting: Callable[[str], None] = ...) -> Operation:
        """Run a shell command as root, unless it has already installed the version.

        Args:
            waiting: receives the progress. If it raises, the command keeps running.

        Raises NodeError if the command fails, or if the binary has another version afterwards.
        """


class Origin(Enum):
    """The reason to believe that a node's data directory is the one in use."""

    SERVICE = auto()
    """An enabled unit, a container or a static pod has it."""
    COMMAND = auto()
    """It is in a command that etcdtui has seen running, or that the operator has given."""
    SEARCH = auto()
    """Only a search has found it."""
    DISABLED_UNIT = auto()


class LastUse(NamedTuple):
    """The signs on a host that a member has run on other data than its node has. All text is untrusted."""

    origin: Origin = Origin.SERVICE
    own: StoredData | None = None
    """The node's data. None if it was not read."""
    other_data: tuple[StoredData, ...] = ()
    """The member's other data directories, and those of any cluster that were written later."""
    later_run: str = ""
    """Describes the trace of a later run whose data is gone or damaged."""
    own_mounts: tuple[MissingMount, ...] = ()
    """The missing mounts above the node's data."""
    missing_disks: tuple[MissingMount, ...] = ()
    """All disks that should have been mounted at boot, and could hold data."""
    cut: str = ""
    """The reason why the search ended early."""
    lacks_root: bool = False
    unread: Unknown | None = None
    """The error that has prevented the search."""
    takes_other_data: bool = False
    """Whether `HostAccess.locate` accepts another directory."""


class Proposal(NamedTuple):
    """The command of a stopped member that only a search has revealed."""

    argv: tuple[str, ...]
    source: str
    """Its origin, such as ``the command of n2``; empty if the operator has given it. Untrusted text."""
    warnings: tuple[str, ...]
    account: str
    """The account that runs it, for display; empty if that is the login."""
    host_settings: Mapping[str, Mapping[str, object]]
    """The entry with which a profile would start it."""


class HostAccess(Protocol):
    """A fixed set of hosts, with their own addresses and installed software. Some may be unknown."""

    def hosts(self) -> Mapping[str, object]:
        """Return the known hosts by name."""

    def require_root(self) -> None:
        """Raise ProviderError if this account cannot change the node that etcdtui runs on. May prompt."""

    def unlock_records(self, node: str, *, changes_files: bool) -> bool:
        """Read a host's unfinished operations with the sudo password; False if none was used. May prompt.

        Args:
            changes_files: False if the action only starts or stops etcd, which may be possible without root.
        """

    def shared_api_endpoint(self) -> str:
        """Return the address in this host's admin.conf if it is another host, such as a load balancer."""

    def require_hosts(
        self,
        state: ClusterState,
        action: str,
        *,
        unless_lost: bool = False,
        former: Sequence[Sequence[str]] = (),
    ) -> None:
        """Raise CannotPlan if a member's host is missing. May block for a few seconds.

        Args:
            unless_lost: whether hosts that are off the network may be missing.
            former: the peer URLs of each member in a snapshot.
        """

    def require_channels(self, node: str) -> None:
        """Raise CannotPlan if a node responds, but allows too few commands at once. May prompt."""

    def container_exec(self, node: str) -> Sequence[str]:
        """Return the words that run a command in a node's container; empty if it has none."""

    def container_steps(
        self, node: str, changes: Changes, version: str, archive_id: str = ""
    ) -> Sequence[str]:
        """Return the lines to edit and the commands to run, to change a node's container. Untrusted text.

        Args:
            version: the new etcd version, or empty to keep the image.
            archive_id: if given, the data is first moved to an archive with this ID.
        """

    def missing_tools(self, node: str, work: Collection[Work]) -> tuple[str, ...]:
        """Return the programs that a node lacks for this work. May block and raise ProviderError."""

    def plan_start_dependencies(self, node: str) -> Operation | None:
        """Start the failed units that a stopped etcd's unit requires; None if there are none.

        May block. Raises ProviderError if their state is unknown.
        """

    def changed_settings(self, node: str) -> tuple[str, ...]:
        """Return the URLs of a later start in the log that a remembered command lacks, as ``name=value``.

        Raises ProviderError.
        """

    def last_use(self, node: str, *, is_thorough: bool) -> LastUse:
        """Look for signs that a node's member has run on other data. A failed read is part of the result.

        Args:
            is_thorough: whether to read the mounts, and to search all disks, which takes seconds.
        """

    def missing_secrets(self, node: str) -> tuple[str, ...]:
        """Return the flags and variables that a remembered command lacks. Does not contact the host."""

    def proposal(self, node: str) -> Proposal | None:
        """Return None if a node's command is known, or cannot be proposed. Does not contact the host."""

    def found_directories(self, node: str) -> tuple[str, ...]:
        """Return the data directories among which the operator has to choose. Does not contact the host."""

    def locate(self, state: ClusterState, row: EndpointRow, data_dir: str, command: str) -> bool:
        """Use this data or command for a row's next start, or search again if it has no command yet.

        Returns whether its node has changed. Nothing on the host does.

        Raises UsageError or ProviderError; OptionNeeded if the member's data is not there, or is not named.
        """

    def locate_replaced(self, state: ClusterState, row: EndpointRow) -> bool:
        """Like `locate`, for a replacement. A host that has only copies, or a mere record, becomes blank."""

    def unused_copies(self, node: str) -> tuple[str, ...]:
        """Return the data directories that `locate_replaced` has left out. Does not contact the host."""

    def has_profile(self) -> bool:
        """Return whether a configuration file has this cluster, so that a command can be saved."""

    def plan_save_command(self, node: str) -> Operation:
        """Write a node's command into the profile. Raises UsageError or ConfigError."""

    def separate_wal_dir(self, node: str) -> str:
        """Return the path of a node's ``wal-dir``; empty if the WAL is in etcd's default place."""

    def plan_setup(self, node: NewNode, ca_key: str, taken: Collection[str]) -> HostSetup:
        """Check a host and its certificates, and change nothing.

        Args:
            ca_key: the path of a CA key on this machine, or empty.
            taken: the member names in use.
        """

    def blank_node(self, peer_urls: Collection[str]) -> NewNode | None:
        """Return the host at a member's address if it has no etcd, as after a reinstallation."""

    def available_nodes(self) -> tuple[NewNode, ...]:
        """Return the hosts without a member, in the order of `propose_nodes`. Raises ProviderError."""

    def take_hosts(self, texts: Sequence[str], peer_urls: Collection[str] = ()) -> list[str]:
        """Return the node name for each ``[user@]host[:port]``. A new host is added to the session only.

        May prompt. Raises UsageError, or ProviderError if the login fails or a new host has an etcd.

        Args:
            peer_urls: the members of an interrupted plan, whose etcd a host may have already.
        """

    def unlisted_entry(self, node: str) -> str:
        """Return the text with which `take_hosts` has added a node's host; empty once the profile has it."""

    def plan_add_host(self, text: str) -> Operation:
        """Add a host to the profile. If no file can take it, the result has a task. Idempotent."""

    def plan_drop_host(self, node: str) -> Operation | None:
        """Take a host out of the session and the profile; None if it is gone, or the profile needs it."""

    def node_addresses(self, node: str) -> tuple[str, ...]:
        """Return the IP addresses that the node has now."""

    def resolve_on(self, node: str, name: str) -> tuple[str, ...]:
        """Return the IP addresses of a DNS name, as the node resolves it."""

    def tls_directory(self, node: str) -> str:
        """Return the place for a member's first certificates; empty if etcd would not see it. May prompt."""

    def create_tls_directory(self, node: str, path: str, pid: int | None) -> None:
        """Create that directory for the account of etcd's process. Without a process, it must exist."""

    def client_connections(
        self, node: str, ports: Collection[int], seconds: int
    ) -> tuple[ClientConnection, ...]:
        """Watch a node's ports. With 0 seconds, only list the lasting connections. Raises ProviderError."""

    def tarball_checksum(self, path: str) -> str:
        """Return the SHA-256 of a local release tarball. Raises ProviderError if it is not one."""

    def plan_install(self, version: str, source: str, sha256: str) -> Operation:
        """Install a version on all nodes that have a member, without restarting them. Idempotent.

        Args:
            source: path or URL of the tarball; empty to only check that the version is installed.

        Raises ProviderError if the version is missing on a node, or a node cannot switch versions.
        """

    def installation(self, node: str) -> Installation:
        """Return the installation on a node, without contacting it."""

    def machine(self, node: str) -> Machine:
        """Return the machine of a node, without contacting it."""


class ControlPlanes(Protocol):
    """The Kubernetes components on the hosts. They are the dependents that have `Dependent.can_restart`."""

    def require_kubelet(self, node: str) -> None:
        """Raise NodeError if the node is a static pod, and its kubelet fails to start."""

    def start_dependents(self, node: str) -> str:
        """Start the crashed dependents now, without the back-off of their service manager."""

    def plan_restart_dependents(self, node: str) -> Operation:
        """Restart the dependents. They may not be ready yet on return."""

    def plan_reset_dependents(self, node: str) -> Operation:
        """Restart the dependents and their own clients on the node, while etcd is stopped.

        Returns once the old processes are gone.
        """

    def task_after_rebuild(self, node: str) -> str:
        """Return the instruction for the operator after a restore or recovery. `node` has dependents."""

    def tasks_after_removal(self, node: str, removed: Sequence[str]) -> tuple[str, ...]:
        """Return instructions for replacing removed members. `node` remains and has dependents."""

    def tasks_after_move(self, node: str, addresses: Mapping[str, str]) -> tuple[str, ...]:
        """Return instructions for updating a node's files. `addresses` has the new by the old IP address."""

    def dial_as(self, url: str, cert: bytes, key: bytes) -> EtcdWriter:
        """Return a client for an endpoint that presents another certificate, and sends no password."""

    def kubeadm(self, node: str) -> Kubeadm: ...
