"""Provider capabilities as Protocols (StartStop, HasLogs, ...), prompts, and the read-only wrapper.

An action checks for a capability, e.g. ``isinstance(provider, StartStop)``, and is not offered without it.
Unless stated otherwise, methods may block and raise ProviderError.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from contextvars import ContextVar
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Protocol, cast, runtime_checkable

from etcdtui.errors import NodesLocked
from etcdtui.etcd.access import ClientTls, Credentials, Login
from etcdtui.etcd.api import EtcdWriter, ReadOnlyEtcd
from etcdtui.model.cluster import ClusterState, Member, Node

if TYPE_CHECKING:
    from etcdtui.model.health import Finding
    from etcdtui.model.state.events import Event
    from etcdtui.providers.operation import Operation


STOP_TIMEOUT = 90.0
"""Timeout in seconds for a graceful stop, the same as systemd's default.

etcd first waits for clients with watches and then, if it is the leader, for a leadership transfer. Each wait
takes up to 5 s plus two election timeouts (25 s plus two in OpenShift's build). If all members stop at once,
the transfer cannot succeed and takes the full time.
"""


@runtime_checkable
class Provider(Protocol):
    """Gives access to the members of a cluster. Every provider can at least connect to etcd."""

    @property
    def name(self) -> str:
        """Return the profile's name."""

    @property
    def kind(self) -> str:
        """Return ``local``, ``endpoints``, ``ssh`` or ``kube``; for display and the audit log only."""

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs to use before a member list is known. Must not block."""

    def dial(self, url: str) -> EtcdWriter:
        """Return the API client for a client URL, tunneled and authenticated as needed.

        Must not block. The connection is opened on the first request.
        """

    def close(self) -> None:
        """Release all resources within one second, even if hosts do not respond."""


@runtime_checkable
class Connectable(Protocol):
    """A provider that has to connect and log in first, and may prompt the user to do so."""

    def connect(self, timeout: float) -> str:
        """Connect within `timeout` seconds and return a one-line result.

        Raises ProviderError only if nothing is reachable.
        """


@runtime_checkable
class ConnectsInBackground(Protocol):
    """A provider whose logins can run while etcdtui is still importing its code."""

    def start_connecting(self) -> None:
        """Start the logins without waiting for them. `Connectable.connect` reports any error."""


@runtime_checkable
class Reconnectable(Protocol):
    """A provider that reconnects automatically with increasing backoff."""

    def connect_now(self) -> None:
        """Retry failed connections immediately and repeat declined prompts. Must not block."""


@runtime_checkable
class ProbesEachNode(Protocol):
    """A provider that has to ask each node separately to list them."""

    def nodes_reusing(self, names: Container[str]) -> tuple[Node, ...]:
        """Like `HasNodes.nodes`, but return these nodes as they were last seen."""


@runtime_checkable
class Remote(Protocol):
    """A provider that reaches its nodes over the network, and can find more of them in the member list."""

    def discover(self, members: Sequence[Member]) -> None:
        """Include the nodes of these members in the next call of `nodes`. Must not block."""

    def profile_keys(self) -> Mapping[str, object]:
        """Return the profile settings that would select the same nodes. Must not block."""

    def use_timeout(self, seconds: float) -> None:
        """Extend the provider's own timeouts in proportion to this request timeout."""

    def on_change(self, callback: Callable[[], None]) -> None:
        """Register a function that is called from another thread when a node may have changed."""

    def new_events(self) -> tuple[Event, ...]:
        """Return the events since the last call, oldest first. Must not block."""


@runtime_checkable
class HasNodes(Protocol):
    def nodes(self) -> tuple[Node, ...]:
        """Return the current nodes. Called from a worker thread; may block for a few seconds."""


@runtime_checkable
class WatchesNodes(Protocol):
    """A provider that learns about the deletion of a node sooner than `HasNodes.nodes` can report it."""

    def mark_terminating(self, nodes: tuple[Node, ...]) -> tuple[Node, ...]:
        """Return earlier nodes with their descriptions updated. Must not block or take a lock."""


@runtime_checkable
class HasClusterIdentity(Protocol):
    """A provider that can distinguish clusters of the same name, even if no member is responding."""

    def place(self) -> str:
        """Return a unique cluster identity such as a UID, or "" while it is unknown. Must not block."""


class NodeLock(Protocol):
    """A held lock on the nodes of a cluster."""

    def lost(self) -> bool:
        """Return whether the lock has been lost. Must not block."""

    def release(self) -> None:
        """Release the lock. Raises ProviderError."""


_BOOTTIME = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)


def boottime() -> float:
    """Return a monotonic time in seconds that keeps advancing while this machine is suspended.

    Locks expire during a suspend, but `time.monotonic` stops on Linux.
    """
    return time.clock_gettime(_BOOTTIME)


@runtime_checkable
class Lockable(Protocol):
    """A provider with a lock that is stored with the nodes, so that it works while etcd is down.

    The lock is released when the console that holds it exits, or shortly after.
    """

    def nodes_locked(self) -> NodesLocked | None:
        """Return the lock's holder, or None if it is free. Changes nothing. Raises ProviderError."""

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """Lock the nodes.

        Args:
            holder: one-line description of the holder, shown to other consoles.
            force: take the lock from another console if possible.

        Raises:
            NodesLocked: if another console holds the lock.
            ProviderError: if locking fails, for example because of missing permissions.
        """


@runtime_checkable
class Authenticated(Protocol):
    """A provider that authenticates to etcd and can switch to another user."""

    def etcd_user(self) -> Credentials | None:
        """Return the current etcd user, or None if not authenticating."""

    def log_in(self, user: Credentials | None) -> None:
        """Switch to another user, or to none, including on open connections. Must not block."""


@runtime_checkable
class HasFindings(Protocol):
    """A provider that contributes findings to the health check."""

    def note(self) -> str:
        """Return a short, possibly empty summary as of the last `nodes` call. Must not block."""

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return the findings. Must not block."""


@runtime_checkable
class HasLimitedReach(Protocol):
    """A provider that may watch members whose nodes it cannot manage."""

    def reach_hint(self) -> str:
        """Return a hint with the flags that reach those nodes; empty if none are needed. Must not block."""


def reach_hint(provider: Provider) -> str:
    return provider.reach_hint() if isinstance(provider, HasLimitedReach) else ""


@runtime_checkable
class PermissionChecked(Protocol):
    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        """Return a finding for each permission. Blocks for a few seconds.

        Args:
            read_only: skip the permissions that are only needed for changes.
        """


@runtime_checkable
class StartStop(Protocol):
    """A provider that can start and stop etcd on a node.

    The ``describe_*`` methods return a line for the review and change nothing. To show the exact commands
    too, also implement `PlansStartStop`, which plans then use instead.
    """

    def describe_start(self, node: str) -> str:
        """Describe `start_node`. Raises ProviderError if it is impossible."""

    def describe_stop(self, node: str) -> str:
        """Describe `stop_node`. Raises ProviderError if it is impossible."""

    def start_node(self, node: str) -> str:
        """Start etcd without waiting for it to become healthy, and return a result message.

        Idempotent: does nothing if the node is already running.
        """

    def stop_node(self, node: str, timeout: float) -> str:
        """Stop etcd gracefully, wait for it to exit, and return a result message."""


@runtime_checkable
class PlansStartStop(Protocol):
    """The operations of `StartStop`."""

    def plan_start(self, node: str, version: str = "") -> Operation:
        """Start etcd. For a review, `version` is the version that an earlier step will set."""

    def plan_stop(self, node: str, timeout: float = STOP_TIMEOUT) -> Operation:
        """Stop etcd gracefully, and wait for it to exit."""


@runtime_checkable
class RestartsInPlace(Protocol):
    """A provider with nodes whose service manager starts etcd again after it has exited."""

    def plan_restart(self, node: str) -> Operation | None:
        """Stop etcd gracefully, and let its service manager start it. None without such a manager."""


@runtime_checkable
class Killable(Protocol):
    def plan_kill(self, node: str) -> Operation:
        """Kill etcd with SIGKILL."""


@runtime_checkable
class HasLogs(Protocol):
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


@runtime_checkable
class OffersLogin(Protocol):
    """A provider that may find the root password of a cluster with authentication."""

    def offer_login(self) -> None:
        """Offer that password through a `LoginPrompter`, unless there is a user. Blocks until answered."""


class NoPrompter:
    """A non-interactive `Prompter` that provides no passwords and rejects unknown host keys."""

    def ask_secret(self, prompt: str) -> str | None:
        del prompt
        return None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        del host, fingerprint
        return False


@runtime_checkable
class Credentialed(Protocol):
    """A provider whose certificates and password may be replaced while a console is open."""

    def credential_files(self) -> object:
        """Return a value that changes when a local credential file is replaced. Must not block."""

    def renew_credentials(self) -> None:
        """Reload the certificates and the password for all later `dial` calls. May block.

        Raises ProviderError or UsageError if they cannot be read. The old credentials are then kept.
        """


class CredentialSources(NamedTuple):
    """Functions that reload the certificates and the password. Both can raise UsageError."""

    files: tuple[Path, ...] = ()
    tls: Callable[[], ClientTls | None] | None = None
    """None if the certificates do not come from local files."""
    user: Callable[[], Credentials | None] | None = None
    """None if the password was entered interactively or there is no user."""


class LoggedIn:
    """Provider mixin that holds the etcd user and the client certificate; implements `Credentialed`."""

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


_READ_ONLY_CALLS = (
    "nodes", "log_tail", "log_from", "log_follow", "log_previous", "on_change", "new_events", "note",
    "findings", "check_permissions", "profile_keys", "place", "credential_files", "renew_credentials",
    "connect_now", "discover", "use_timeout", "reach_hint",
    "node_config", "tls_layout", "running_settings", "dependents", "offer_login", "node_access",
    "node_storage", "api_client", "traits", "nodes_reusing", "mark_terminating",
)  # fmt: skip


class ReadOnlyProvider:
    """Wraps a provider and exposes only the methods that change nothing.

    As a result ``isinstance(provider, StartStop)`` is False, and no mutating action is offered.

    Args:
        more: additional methods, each with the name of the provider's read-only method behind it.
    """

    def __init__(self, inner: Provider, **more: str) -> None:
        self.name = inner.name
        self.kind = inner.kind
        self.seeds = inner.seeds
        self.close = inner.close
        self._dial = inner.dial
        for name, call in ({name: name for name in _READ_ONLY_CALLS} | more).items():
            if hasattr(inner, call):
                setattr(self, name, getattr(inner, call))

    def dial(self, url: str) -> EtcdWriter:
        """Return a client that has only the read methods, despite its declared type."""
        return cast(EtcdWriter, ReadOnlyEtcd(self._dial(url)))
