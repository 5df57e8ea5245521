"""Holds the API server's connection settings and renews the credentials when they expire."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.sockets import IoTasks
from etcdtui.providers.kube.connection.login import KubeLogin
from etcdtui.providers.timeouts import effective_timeout
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

RENEWAL_INTERVAL = 5.0
"""Minimum interval in seconds between credential renewals, because an exec plugin may open a browser."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KubeContext:
    """A kubeconfig context, as read at one point in time."""

    configuration: Any
    """`kubernetes.client.Configuration`: server, CA, client certificate and proxy."""
    context: str
    namespace: str
    impersonation: tuple[tuple[str, str], ...]
    log_in: Callable[[IoTasks, KubeLogin | None], KubeLogin] = field(repr=False)
    """Obtains credentials. The second argument is the login that the server rejected, if any."""
    private: bool
    """Whether credentials may be sent to the server."""
    authority: bytes = field(default=b"", repr=False)
    """The content of the CA file; empty if there is none."""

    @property
    def route(self) -> tuple[str | None, ...]:
        return self.configuration.host, self.configuration.proxy, self.configuration.tls_server_name

    def is_same_cluster(self, other: KubeContext) -> bool:
        """A cluster keeps its CA at a new address. A gateway such as Rancher has a path for each cluster."""
        ours = urlsplit(self.configuration.host)
        theirs = urlsplit(other.configuration.host)
        if ours == theirs:
            return True
        return bool(self.authority) and self.authority == other.authority and ours.path == theirs.path


@dataclass(frozen=True, slots=True)
class RequestCredentials:
    """The credentials sent with a request. Instances are equal if credentials, CA and route match."""

    headers: list[tuple[str, str]] = field(repr=False)
    files: tuple[bytes, ...] = field(repr=False)
    """Contents of the client certificate and the CA file."""
    route: tuple[str | None, ...]
    configuration: Any = field(repr=False, compare=False)
    """The server that these credentials are for."""


class Access:
    """Connection settings and current credentials for an API server. Thread-safe.

    Args:
        read: rereads the kubeconfig when the credentials have expired or were rejected.
        tasks: closing them ends all requests, streams and exec plugins.

    Raises ProviderError if the exec plugin fails.
    """

    def __init__(
        self,
        opened: KubeContext,
        read: Callable[[], KubeContext],
        tasks: IoTasks,
        kubectl: Kubectl = CURRENT_CONTEXT,
    ) -> None:
        self.tasks = tasks
        self.kubectl = kubectl
        self.time_factor = 1.0
        self._read = read
        self._renewing = threading.Lock()
        """Held during a renewal, so that the exec plugin runs only once for all waiting threads."""
        self._renewed_at = float("-inf")
        self._reread_at = float("-inf")
        self.ignored_server = ""
        """The server that the kubeconfig names now, if it may belong to another cluster."""
        self._failure: ProviderError | None = None
        self._opened = opened
        self._login = opened.log_in(self.tasks, None)
        self._credentials = self._build_credentials()

    def timeout(self, usual: float) -> float:
        """Return a timeout in seconds, extended for a slow profile and during a plan step."""
        return effective_timeout(usual * self.time_factor)

    @property
    def configuration(self) -> Any:
        return self._opened.configuration

    @property
    def context(self) -> str:
        """Name of the context, or ``in-cluster``."""
        return self._opened.context

    @property
    def namespace(self) -> str:
        """The context's namespace, or an empty string if it sets none."""
        return self._opened.namespace

    def credentials(self) -> RequestCredentials:
        """Return the credentials for the next request, renewing them if expired. Raises ProviderError."""
        with self._renewing:
            if self._login.expires <= time.time():
                self._replace_expired()
            return self._credentials

    def renew(self, refused: RequestCredentials) -> bool:
        """Reload the credentials after the server has `refused` them, and return whether they changed."""
        with self._renewing:
            if self._credentials != refused:
                return True
            if time.monotonic() - self._renewed_at < RENEWAL_INTERVAL:
                return False
            with suppress(ProviderError):
                self._log_in(self._login)
            self._renewed_at = time.monotonic()
            return self._credentials != refused

    def follow_kubeconfig(self) -> None:
        """Take a new route to the cluster for later requests. An exec plugin runs only if there is one."""
        with self._renewing:
            if time.monotonic() - self._reread_at < RENEWAL_INTERVAL:
                return
            with suppress(ProviderError):
                if self._reread().route != self._opened.route:
                    self._log_in(None)
            self._reread_at = time.monotonic()

    def _reread(self) -> KubeContext:
        """Keep the old settings if the context may lead to another cluster, where no plan must continue."""
        with suppress(ProviderError):
            current = self._read()
            if current.is_same_cluster(self._opened):
                self.ignored_server = ""
                return current
            self.ignored_server = current.configuration.host
        return self._opened

    def _replace_expired(self) -> None:
        """Replace an expired login. A ProviderError is cached and re-raised for `RENEWAL_INTERVAL`."""
        if self._failure is not None and time.monotonic() - self._renewed_at < RENEWAL_INTERVAL:
            raise self._failure
        try:
            self._log_in(None)
        except ProviderError as error:
            if not self._login.outlasts:
                self._failure, self._renewed_at = error, time.monotonic()
                raise
            self._login = replace(self._login, expires=time.time() + RENEWAL_INTERVAL)

    def _log_in(self, refused: KubeLogin | None) -> None:
        """Reread the kubeconfig and log in, because the user may have refreshed the login."""
        opened = self._reread()
        self._login = opened.log_in(self.tasks, refused)
        self._opened = opened
        self._failure = None
        self._credentials = self._build_credentials()

    def _build_credentials(self) -> RequestCredentials:
        """Build the credentials for future requests and set the client certificate for new connections."""
        login = self._login
        opened = self._opened
        opened.configuration.cert_file = login.cert_file or None
        opened.configuration.key_file = login.key_file or None
        files = []
        for name in (login.cert_file, opened.configuration.ssl_ca_cert):
            with suppress(OSError):
                files.append(Path(name).read_bytes() if name else b"")
        token = [("authorization", login.authorization)] if login.authorization and opened.private else []
        return RequestCredentials(
            [*token, *opened.impersonation], tuple(files), opened.route, opened.configuration
        )
