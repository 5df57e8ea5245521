"""`Provider`, its read-only form, and the prompts and credentials that it needs to connect."""

import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from contextvars import ContextVar
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Protocol, cast, runtime_checkable

from etcdtui.errors import NotOffered
from etcdtui.etcd.access import ClientTls, Credentials, Login
from etcdtui.etcd.api import EtcdWriter, ReadOnlyEtcd
from etcdtui.providers.parts.orchestration import Orchestration
from etcdtui.providers.parts.reading import Inspector, Observer

if TYPE_CHECKING:
    from etcdtui.providers.offline.boot import BootSite
    from etcdtui.providers.parts.history import HistoryFile
    from etcdtui.providers.parts.hosts import ControlPlanes, HostAccess
    from etcdtui.providers.parts.leftovers import Leftovers
    from etcdtui.providers.parts.nodes import Data, Lifecycle, Locking, Provisioning, Settings
    from etcdtui.providers.setup.bootstrap import Bootstrappable

STOP_TIMEOUT = 90.0
"""Timeout in seconds for a graceful stop, the same as systemd's default.

etcd first waits for clients with watches and then, if it is the leader, for a leadership transfer. Each wait
takes up to 5 s plus two election timeouts (25 s plus two in OpenShift's build). If all members stop at once,
the transfer cannot succeed and takes the full time.
"""


class Timeouts(NamedTuple):
    """Seconds that a plan waits for the nodes of a provider."""

    start: float = 60.0
    """Until a started member is healthy. It may have to catch up first."""
    kill: float = 15.0
    """Until a killed node is reported as down."""
    new_cluster: float = 90.0
    """Until a restored cluster is healthy."""
    new_certificate: float = 15.0
    """Until a member presents a certificate whose file was replaced."""
    restart: float = 120.0
    """Until the whole cluster is healthy after a restart with new settings."""


POD_TIMEOUTS = Timeouts(
    start=180.0,  # A pod may have to be rescheduled first.
    restart=180.0,
    kill=90.0,  # A busy kubelet may take more than a minute to report it.
    new_cluster=300.0,  # Start scripts can wait for their peers for minutes before they run etcd.
    new_certificate=240.0,  # The kubelet updates a mounted file after a delay.
)


class Provider(ABC):
    """Connects to the members of a cluster. Everything else is done by its parts.

    A missing part is None, and the actions that need it are not offered.
    """

    name: str
    is_ad_hoc: bool = False
    """Whether the cluster has no profile."""
    former_names: tuple[str, ...] = ()
    """See `Profile.former_names`."""
    kind: str
    """``local``, ``endpoints``, ``ssh`` or ``kube``; for display and the audit log only."""
    observer: Observer
    inspector = Inspector()
    timeouts: Timeouts = Timeouts()
    lock_key: str = ""
    """The key of the profile's change lock, whose writes are not the clients'. The session sets it."""
    lifecycle: Lifecycle | None = None
    locking: Locking | None = None
    provisioning: Provisioning | None = None
    data: Data | None = None
    settings: Settings | None = None
    host_access: HostAccess | None = None
    control_planes: ControlPlanes | None = None
    orchestration: Orchestration | None = None
    bootstrap: Bootstrappable | None = None
    leftovers: Leftovers | None = None

    @abstractmethod
    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs to use before a member list is known. Must not block."""

    @abstractmethod
    def dial(self, url: str) -> EtcdWriter:
        """Return the API client for a client URL, tunneled and authenticated as needed.

        Must not block. The connection is opened on the first request.
        """

    @abstractmethod
    def close(self) -> None:
        """Release all resources within one second, even if hosts do not respond."""

    def history_files(self) -> Sequence[HistoryFile]:
        """Return the copies of the team's history, also those that cannot be reached. Must not block."""
        return ()

    def boot_site(self, node: str) -> BootSite:
        """Return a node's binaries, to restore a snapshot beside its member. Raises ProviderError."""
        del node
        raise NotOffered("only hosts that are reached over SSH can run it instead")

    def open_neighbor(self, node: str, service: str) -> AbstractContextManager[Provider]:
        """Return a provider for another cluster's etcd on the host of a node. Raises ProviderError."""
        raise NotOffered(f"{node}: {self.kind} providers cannot restart other clusters, such as {service}")


class ReadOnlyProvider(Provider):
    """The parts of a provider that change nothing."""

    def __init__(self, whole: Provider) -> None:
        self.name = whole.name
        self.is_ad_hoc = whole.is_ad_hoc
        self.former_names = whole.former_names
        self.kind = whole.kind
        self.lock_key = whole.lock_key
        self.observer = whole.observer
        self.inspector = whole.inspector.without_helpers()
        self._whole = whole

    def seeds(self) -> tuple[str, ...]:
        return self._whole.seeds()

    def dial(self, url: str) -> EtcdWriter:
        """Return a client that has only the read methods, despite its declared type."""
        return cast(EtcdWriter, ReadOnlyEtcd(self._whole.dial(url)))

    def close(self) -> None:
        self._whole.close()


def is_managed(provider: Provider) -> bool:
    return None not in (provider.lifecycle, provider.provisioning, provider.data, provider.settings)


_BOOTTIME = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)


def boottime() -> float:
    """Return a monotonic time in seconds that keeps advancing while this machine is suspended.

    Locks expire during a suspend, but `time.monotonic` stops on Linux.
    """
    return time.clock_gettime(_BOOTTIME)


UNATTENDED: ContextVar[bool] = ContextVar("unattended", default=False)
"""Makes a background check fail instead of prompting for a sudo password. Set it in a thread of its own."""


class Prompter(Protocol):
    """Prompts the operator for credentials. Callable from any thread; blocks until answered."""

    def ask_secret(self, prompt: str) -> str | None:
        """Prompt for a password or passphrase without echo. Returns None if there is no answer."""

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        """Return whether to accept the unknown key of `host` and add it to known_hosts.

        Args:
            fingerprint: type and SHA-256 of the key, as ``ssh-keygen -l`` prints it.
        """


class Chooser(Protocol):
    """Lets the operator choose from a list. Callable from any thread; blocks until answered."""

    def choose(self, title: str, choices: Sequence[tuple[str, str]]) -> int | None:
        """Return the index of the selected choice, or None if there is no answer.

        Args:
            choices: pairs of name and description.
        """

    def leave(self) -> None:
        """Close this console because another console is opening in its place."""


@runtime_checkable
class LoginPrompter(Protocol):
    """A `Prompter` that can offer a password that a provider has found."""

    def confirm_login(self, source: str, hint: str) -> bool:
        """Ask whether to log in as root with the password in `source`. `hint` names the flag for that."""


class NoPrompter:
    """A non-interactive `Prompter` that provides no passwords and rejects unknown host keys."""

    def ask_secret(self, prompt: str) -> str | None:
        del prompt
        return None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        del host, fingerprint
        return False


class CredentialSources(NamedTuple):
    """Functions that reload the certificates and the password. Both can raise UsageError."""

    files: tuple[Path, ...] = ()
    tls: Callable[[], ClientTls | None] | None = None
    """None if the certificates do not come from local files."""
    user: Callable[[], Credentials | None] | None = None
    """None if the password was entered interactively or there is no user."""


class LoggedIn(Observer):
    """An observer that holds the etcd user and the client certificate."""

    _login: Login
    _tls: ClientTls | None
    sources = CredentialSources()

    @property
    def _credentials(self) -> Credentials | None:
        return self._login.credentials

    def etcd_user(self) -> Credentials | None:
        return self._login.credentials

    def log_in(self, user: Credentials | None) -> None:
        self.sources = self.sources._replace(user=None)
        self._login.credentials = user

    def credential_files(self) -> object:
        return tuple(file_stamp(path) for path in self.sources.files)

    def renew_credentials(self) -> None:
        if self.sources.tls is not None:
            self._tls = self.sources.tls()
        if self.sources.user is not None and (user := self.sources.user()) != self._login.credentials:
            self._login.credentials = user


def file_stamp(path: Path) -> tuple[int, ...]:
    """Return a value that changes when a file is written or replaced. Empty if the file is inaccessible."""
    try:
        stat = path.stat()
    except OSError:
        return ()
    return stat.st_ino, stat.st_size, stat.st_mtime_ns
