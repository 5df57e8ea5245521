"""What a provider can do, as Protocols (StartStop, Logged, ...); prompts; read-only providers.

An action checks ``isinstance(provider, StartStop)`` and is not offered without the capability. No other code
asks which kind of provider it has. Unless stated otherwise, calls block and raise ProviderError.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Protocol, cast, runtime_checkable

from etcdtui.etcd.access import Credentials
from etcdtui.etcd.api import EtcdWriter, ReadOnlyEtcd
from etcdtui.model.cluster import ClusterSnapshot, Node
from etcdtui.model.events import Event

if TYPE_CHECKING:
    from etcdtui.errors import NodesLocked
    from etcdtui.etcd.access import ClientTls, Login
    from etcdtui.model.health import Finding


STOP_TIMEOUT = 90.0
"""Seconds that a graceful stop may take, as with systemd.

etcd waits for clients with watches and then, if it is the leader, for the transfer of its leadership: each
up to 5 s and two election timeouts, in OpenShift's build 25 s and two. If all members stop at once, no
transfer succeeds.
"""


@runtime_checkable
class Provider(Protocol):
    """Where members run. Every provider can at least connect to etcd."""

    @property
    def name(self) -> str:
        """Return the profile's name."""

    @property
    def kind(self) -> str:
        """Return ``local``, ``endpoints``, ``ssh`` or ``kube``; for display and the audit log only."""

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs to use before a member list is known. Must not block."""

    def dial(self, url: str) -> EtcdWriter:
        """Return the API of the endpoint with that client URL, tunneled and authenticated as needed.

        Must not block: connecting happens on the first call.
        """

    def close(self) -> None:
        """Release all resources within a second, also while hosts do not respond."""


@runtime_checkable
class Connectable(Protocol):
    """A provider that must connect and log in first, and may prompt for it."""

    def connect(self, timeout: float) -> str:
        """Connect, for at most `timeout` seconds; return the result in one line.

        Raises ProviderError only if nothing is reachable.
        """


@runtime_checkable
class Reconnectable(Protocol):
    """A provider that connects again by itself, with growing pauses."""

    def connect_now(self) -> None:
        """Retry failed connections at once, and repeat prompts that were declined. Must not block."""


@runtime_checkable
class HasNodes(Protocol):
    """A provider that lists its nodes."""

    def nodes(self) -> tuple[Node, ...]:
        """Return the current nodes. Called from a worker thread; may block for a few seconds."""


@runtime_checkable
class Described(Protocol):
    """A provider that detects settings which the profile does not have."""

    def profile_keys(self) -> Mapping[str, object]:
        """Return the keys of a profile for the same nodes. Must not block."""


@runtime_checkable
class Placed(Protocol):
    """A provider that can distinguish clusters of the same name, even if no member is responding."""

    def place(self) -> str:
        """Return a unique identity, such as a UID; empty while it is unknown. Must not block."""


class NodeLock(Protocol):
    """The lock on the nodes of a cluster, while it is held."""

    def lost(self) -> bool:
        """Return whether it is no longer held. Must not block."""
        ...

    def release(self) -> None:
        """Release the lock. Raises ProviderError."""
        ...


_BOOTTIME = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)


def boottime() -> float:
    """Return monotonic seconds that include the time during which this machine is suspended.

    Locks expire during that time, and on Linux `time.monotonic` stops.
    """
    return time.clock_gettime(_BOOTTIME)


@runtime_checkable
class Lockable(Protocol):
    """A provider with a lock that is kept where the nodes run, so that it works while etcd is down.

    It is released when the console that holds it ends, or soon after.
    """

    def nodes_locked(self) -> NodesLocked | None:
        """Return who has locked the nodes, None if nobody has; changes nothing. Raises ProviderError."""
        ...

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """Lock the nodes.

        Args:
            holder: one line for others about who holds it.
            force: whether to take the lock from another console, if that is possible.

        Raises:
            NodesLocked: another console holds the lock.
            ProviderError: they cannot be locked, for example without permission.
        """
        ...


@runtime_checkable
class Authenticated(Protocol):
    """A provider that authenticates to etcd as a user, which can be changed."""

    def etcd_user(self) -> Credentials | None:
        """Return the current user; None without authentication."""

    def log_in(self, user: Credentials | None) -> None:
        """Use another user, or none, also on open connections. Must not block."""


@runtime_checkable
class Watching(Protocol):
    """A provider that reports changes, so that its nodes are read at once."""

    def on_change(self, callback: Callable[[], None]) -> None:
        """Register a function that is called from another thread when a node may have changed."""


@runtime_checkable
class EventSource(Protocol):
    """A provider with events of its own, as Kubernetes has."""

    def new_events(self) -> tuple[Event, ...]:
        """Return the events since the last call, oldest first. Must not block."""


@runtime_checkable
class Inspected(Protocol):
    """A provider with findings of its own for the health check."""

    def note(self) -> str:
        """Return a summary in a few words, as of the last call of `nodes`; may be empty. Must not block."""

    def findings(self, snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
        """Return the findings. Must not block."""


@runtime_checkable
class PermissionChecked(Protocol):
    """A provider that can check its permissions beforehand."""

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        """Return a finding for each permission; blocks for some seconds.

        Args:
            read_only: skip what only changes require.
        """


@runtime_checkable
class StartStop(Protocol):
    """A provider that can start and stop the etcd of a node.

    ``describe_*`` return the exact command, file or call for the review; they change nothing.
    """

    def describe_start(self, node: str) -> str:
        """Describe `start_node`. Raises ProviderError if it is impossible."""

    def describe_stop(self, node: str) -> str:
        """Describe `stop_node`. Raises ProviderError if it is impossible."""

    def start_node(self, node: str) -> str:
        """Start etcd without waiting until it is healthy; return the result in words.

        Idempotent: a running node is left as it is.
        """

    def stop_node(self, node: str, timeout: float) -> str:
        """Stop etcd gracefully and wait until it has exited; return the result in words."""


@runtime_checkable
class Killable(Protocol):
    """A provider that can kill the etcd of a node without warning (SIGKILL)."""

    def describe_kill(self, node: str) -> str:
        """Describe `kill_node`."""

    def kill_node(self, node: str) -> str:
        """Kill etcd with SIGKILL; return the result in words."""


@runtime_checkable
class Logged(Protocol):
    """A provider that can read the log of a node."""

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last lines of the node's log, oldest first; untrusted text."""

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines since a point in time, oldest first; untrusted text.

        Args:
            moment: ``YYYY-MM-DD HH:MM:SS`` by the node's clock, as in its log lines.
            lines: how many at most.
        """

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield new lines until `stop()` is true; untrusted text.

        Args:
            lines: how many earlier lines to start with, without a gap.
        """


class Prompter(Protocol):
    """Asks the operator; may be called from any thread, and blocks until there is an answer."""

    def ask_secret(self, prompt: str) -> str | None:
        """Return a password or passphrase, never echoed; None if there is no answer."""

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        """Return whether to accept the unknown key of `host` and add it to known_hosts.

        Args:
            fingerprint: type and SHA-256 of the key, as ``ssh-keygen -l`` prints it.
        """


class Chooser(Protocol):
    """Asks the operator; may be called from any thread, and blocks until there is an answer."""

    def choose(self, title: str, choices: Sequence[tuple[str, str]]) -> int | None:
        """Return the index of the selected choice; None if there is no answer.

        Args:
            choices: each a name and a description.
        """

    def leave(self) -> None:
        """Close this console, because another one opens instead."""


class NoPrompter:
    """A `Prompter` without an operator: it has no passwords and accepts no host keys."""

    def ask_secret(self, prompt: str) -> str | None:
        del prompt
        return None

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        """Return False."""
        del host, fingerprint
        return False


@runtime_checkable
class Credentialed(Protocol):
    """A provider whose certificates and password may be replaced while a console is open."""

    def credential_files(self) -> object:
        """Return a value that changes when a file on this machine is replaced. Must not block."""

    def renew_credentials(self) -> None:
        """Read certificates and password again, to be used by every later `dial`; may block.

        Raises ProviderError or UsageError: they cannot be read; the old ones are kept.
        """


class CredentialSources(NamedTuple):
    """How to read certificates and a password again. Both functions raise UsageError."""

    files: tuple[Path, ...] = ()
    tls: Callable[[], ClientTls | None] | None = None
    """None if the certificates are not in files of this machine."""
    user: Callable[[], Credentials | None] | None = None
    """None if the password was typed, or there is no user."""


class LoggedIn:
    """The part of a provider that holds the etcd user and the client certificate (`Credentialed`)."""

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
    """Return a value that changes when a file is written or replaced; empty if it cannot be read."""
    try:
        found = path.stat()
    except OSError:
        return ()
    return found.st_ino, found.st_size, found.st_mtime_ns


_READ_ONLY_CALLS = (
    "nodes", "log_tail", "log_from", "log_follow", "log_previous", "on_change", "new_events", "note",
    "findings", "check_permissions", "profile_keys", "place", "credential_files", "renew_credentials",
    "connect_now", "node_config",
)  # fmt: skip


class ReadOnlyProvider:
    """A provider that has only the calls which change nothing.

    So ``isinstance(provider, StartStop)`` is False, and no action is offered.

    Args:
        more: names of further calls that change nothing with this provider.
    """

    def __init__(self, inner: Provider, more: tuple[str, ...] = ()) -> None:
        self.name = inner.name
        self.kind = inner.kind
        self.seeds = inner.seeds
        self.close = inner.close
        self._dial = inner.dial
        for call in (*_READ_ONLY_CALLS, *more):
            if hasattr(inner, call):
                setattr(self, call, getattr(inner, call))

    def dial(self, url: str) -> EtcdWriter:
        """Return the API of the endpoint; only its reading calls exist, whatever its type says."""
        return cast(EtcdWriter, ReadOnlyEtcd(self._dial(url)))
