"""etcd clients for members on SSH hosts, using a tunnel or the host's etcdctl."""

import contextlib
import threading
import time
from collections.abc import Callable, Generator, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Any, NamedTuple, Protocol
from urllib.parse import urlsplit

from etcdtui.config.remote import HostTls, SshProfile
from etcdtui.errors import (
    CertificateRefused,
    ConnectionLost,
    DeadlineExceeded,
    EtcdtuiError,
    NodeError,
    NotYet,
    OutcomeUnknown,
    ProviderError,
    Refused,
    TlsFailed,
    Unreachable,
    os_errors,
)
from etcdtui.etcd.access import ClientTls, Login, Target
from etcdtui.etcd.api import READ_CALLS, VERBATIM_CHANGES, VERBATIM_READS, WRITE_CALLS, EtcdWriter
from etcdtui.etcd.errors import needs_other_tls_files
from etcdtui.etcd.etcdctl import CtlEndpoint, EtcdctlResult
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.sockets import address_of
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.layout import own_directory_of
from etcdtui.providers.endpoints import is_tls, target
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import SAFELY
from etcdtui.providers.ssh.connection.connection import ChannelException, describe_channel_error
from etcdtui.providers.ssh.connection.tunnel import Tunnel
from etcdtui.providers.ssh.host.etcd_host import EtcdHost, host_tls_hint, with_address

CONNECT_WAIT = 1.0
"""Seconds that a request waits for an SSH connection that is still being established."""
TUNNEL_TIMEOUT = 2.5
LIVENESS_TIMEOUT = 0.7
"""Timeout in seconds for the SSH liveness check that follows a failed etcd request."""
_OWN = ("target", "snapshot", "on_disconnect", "close")
"""Methods that `TunneledEndpoint` implements itself instead of forwarding."""
READS = (*(name for name in READ_CALLS if name not in _OWN), *VERBATIM_READS)
WRITES = (*WRITE_CALLS, *VERBATIM_CHANGES)
_PAUSE, _MAX_RETRY_DELAY = 0.5, 10.0
"""Initial and maximum seconds before retrying a refused port. The delay doubles: sshd logs every attempt."""
_STARTING_PAUSE = 0.1
"""The initial seconds if etcd has a process, which may be about to listen."""
KUBEADM = "/etc/kubernetes/pki/etcd"
"""kubeadm's directory for etcd certificates. It includes a client certificate for health checks."""
SKIP_VERIFY_FLAGS = ("--insecure-transport=false", "--insecure-skip-tls-verify")
"""etcdctl flags for self-signed certificates (``--auto-tls``)."""
# Prefer the etcdctl next to the running etcd, because it has the same version. Fall back to PATH.
_RUN = Script(
    SAFELY,
    """
beside=$1; shift; export ETCDCTL_API=3
if [ -x "$beside" ] && trusted "$beside"; then exec "$beside" "$@"; fi
exec etcdctl "$@"
""",
    optional="etcdctl",
)
# The snapshot is written to a temporary file, which is deleted even if the connection is lost.
_SAVE = Script(
    SAFELY,
    """
umask 077; folder=$(mktemp -d) || exit 1; trap 'rm -rf -- "${folder:?}"' EXIT
trap 'exit 1' HUP INT PIPE TERM
beside=$1; shift; export ETCDCTL_API=3; [ -x "$beside" ] && trusted "$beside" || beside=etcdctl
"$beside" "$@" "$folder/db" >&2 && cat -- "$folder/db"
""",
    needs="cat mktemp rm",
    optional="etcdctl",
)
# Most series have the value 0, so filter them out on the host to save bandwidth.
_METRICS = Script(
    """
found=$(curl --silent --show-error --fail --noproxy '*' --max-time "$@") || exit
printf '%s\\n' "$found" | grep -v ' 0$'
""",
    needs="grep",
    optional="curl",
)


class Forbidden(ProviderError):
    """sshd does not allow port forwarding."""


@contextlib.contextmanager
def _connection_lost() -> Iterator[None]:
    """Convert SSH errors to `ConnectionLost`. Errors from etcd or its port pass through unchanged."""
    try:
        yield
    except Unreachable:
        raise
    except ProviderError as error:
        raise ConnectionLost(error.message, error.hint) from None


class Hosts(Protocol):
    """The provider methods that an endpoint needs."""

    @property
    def profile(self) -> SshProfile:
        """The profile. Its TLS files may be paths on the hosts."""

    def host_for(self, url: str, *, may_guess: bool = False) -> EtcdHost:
        """Return the host that serves a URL. Without `may_guess`, raise if the URL is only a guess."""

    def client_tls(self, host: EtcdHost) -> ClientTls | None:
        """Return the profile's local TLS files, or the TLS files on the host."""

    def host_tls(self, host: EtcdHost) -> HostTls | None:
        """Return the TLS files that the profile names on a host."""

    def login(self) -> Login:
        """Return the etcd login, which can be updated later."""

    def socket_path(self) -> Path:
        """Return a new socket path in a directory that only this user can access."""

    def uses_etcdctl(self, host: EtcdHost) -> bool:
        """Return whether the host's etcdctl is used instead of a tunnel."""

    def lacks_host_tls(self, host: EtcdHost) -> bool:
        """Return whether the host's etcdctl is used although the client certificate is only local."""

    def uses_auto_tls(self, host: EtcdHost, url: str) -> bool:
        """Return whether the host's etcd uses an --auto-tls certificate, which cannot be verified."""

    def forbidden(self, host: EtcdHost, why: str) -> None:
        """Record that sshd forbids port forwarding, and use etcdctl on the host from now on."""


class _Refusal(NamedTuple):
    """A cached connection refusal, with etcd's PID at that time."""

    message: str
    pid: int | None
    tried_at: float
    expires_at: float


class TunneledEndpoint:
    """An `EtcdWriter` that connects on first use and reconnects after a lost connection.

    An unreachable host raises `ConnectionLost`, so that the endpoint is shown as *unknown* rather than
    *down*.

    Args:
        key_pair: a client certificate and its key, instead of the provider's certificate and user.
    """

    def __init__(self, url: str, provider: Hosts, key_pair: tuple[bytes, bytes] | None = None) -> None:
        self._key_pair = key_pair
        self.target = Target(url, url.split("://")[-1])
        self._provider = provider
        self._lock = threading.Lock()
        self._host: EtcdHost
        """The host of the last request. It is cached because a lookup may outlast a request's timeout."""
        self._dialed_host: EtcdHost | None = None
        """The host that the open connection goes through."""
        self._inner: EtcdWriter | None = None
        self._tunnel: Tunnel | None = None
        self._metrics_tunnel: Tunnel | None = None
        self._callbacks: list[Callable[[], None]] = []
        self._closed = False
        self._refusal: _Refusal | None = None
        self._pause = _PAUSE
        self._dialed_container: tuple[str, str] | None = None
        """The container and its run at that time. After a restart, its address may belong to another one."""
        self._dialed_url = url
        """The URL on the host at that time. It changes once etcd is known to serve only on loopback."""
        self._dialed_before_probe = False
        """Whether we dialed with TLS before the host's probe had found its TLS files."""
        for name in READS:
            setattr(self, name, self._guarded(name, reading=True))
        for name in WRITES:
            setattr(self, name, self._guarded(name, reading=False))

    def on_disconnect(self, callback: Callable[[], None]) -> None:
        with self._lock:
            self._callbacks.append(callback)
            inner = self._inner
        if inner is not None:
            inner.on_disconnect(callback)

    def snapshot(self, timeout: float) -> Iterator[bytes]:
        with _connection_lost():
            return self._ready(self._provider.host_for(self.target.url)).snapshot(timeout)

    def close(self) -> None:
        """Close the tunnel and the gRPC channel without waiting."""
        with self._lock:
            self._closed = True
        self._reconnect()

    # -- calls -----------------------------------------------------------------------------------

    def _guarded(self, name: str, *, reading: bool) -> Callable[..., Any]:
        def call(*args: Any, **kwargs: Any) -> Any:
            with _connection_lost():
                host = self._provider.host_for(self.target.url, may_guess=name == "status")
                is_early = not host.probed
                try:
                    return self._call(host, name, args, kwargs, reading)
                finally:
                    if is_early:
                        # The status is read beside the first probe. The answer may be from another cluster.
                        self._provider.host_for(self.target.url)

        return call

    def _call(
        self, host: EtcdHost, name: str, args: tuple[Any, ...], kwargs: dict[str, Any], reading: bool
    ) -> Any:
        for last in (False, True):
            inner = self._ready(host)
            unprobed = host.unprobed()
            try:
                answer = getattr(inner, name)(*args, **kwargs)
            except (Unreachable, DeadlineExceeded) as error:
                if reading and not last and self._dialed_host is not host:
                    # The member's own host was discovered meanwhile, and the failure may be the other host's.
                    self._reconnect()
                    continue
                reason = self._reason(host, error, reading)
                if isinstance(reason, Forbidden) and not last:
                    self._provider.forbidden(host, reason.message)
                    self._reconnect()
                    continue
                may_be_wrong_url = reading and not isinstance(reason, ProviderError | CertificateRefused)
                if may_be_wrong_url and isinstance(unprobed, NotYet):
                    # The host had not been probed yet, so the URL was only a guess.
                    raise unprobed from None
                if not isinstance(reason, ProviderError):
                    self._set_trouble(host, reason.message)
                raise reason from None
            self._set_trouble(host)
            return answer
        raise AssertionError  # pragma: no cover  # the second iteration always returns or raises

    def _set_trouble(self, host: EtcdHost, trouble: str = "") -> None:
        """Record the result of a request, unless the host only passed it on to another member."""
        if (
            not (member_urls := host.own_urls())
            or self.target.url in member_urls
            or not host.connection.is_local
        ):
            host.set_trouble(trouble)

    def _reason(self, host: EtcdHost, error: Unreachable | DeadlineExceeded, reading: bool) -> EtcdtuiError:
        """Find the real cause of a failed request.

        The tunnel's error is more specific than gRPC's, or the host may be down.
        """
        refused = isinstance(error, DeadlineExceeded | TlsFailed)
        if reading and refused and self._provider.lacks_host_tls(host):
            # etcdctl retries a rejected TLS handshake until it times out.
            return CertificateRefused(
                f"{host.name}: etcdctl runs there without a client certificate: set the host's TLS files in "
                "host_tls, or allow forwarding"
            )
        has_local_files = self._provider.profile.tls is not None or host.connection.is_local
        if needs_other_tls_files(error) and not has_local_files:
            # The hint names flags for local files, but this connection uses files on the host.
            error = type(error)(error.message, host_tls_hint(host.given_name), error.details)
        if isinstance(error, CertificateRefused):
            return error
        tunnel_error = self._tunnel.error if self._tunnel is not None else None
        runs_unreached = reading and host.latest.pid and isinstance(error, Unreachable)
        if runs_unreached and not isinstance(tunnel_error, Forbidden):
            if host.etcd.hides_address:
                problem = f"{host.name}: etcd runs in a container whose address only its engine knows"
                return ProviderError(problem, "log in with an account that has sudo or may use the engine")
            if hidden := host.detection.hidden_settings:
                hint = "enter the sudo password in a terminal, or log in with an account that has sudo"
                return ProviderError(f"{hidden.reason}, so etcd's URLs are unknown without sudo", hint)
        if isinstance(error, Unreachable) and tunnel_error is not None:
            # The tunnel never connected, so nothing was sent.
            return tunnel_error
        if reading:
            for connection in host.connection.chain():
                if not connection.answers(LIVENESS_TIMEOUT * connection.time_factor):
                    label = connection.hop.label
                    return ProviderError(f"no answer from {label}, the connection may be lost")
        return error

    def _ready(self, host: EtcdHost) -> EtcdWriter:
        self._host = host
        host.connection.wait(CONNECT_WAIT)
        # The first probe of a slow or rebooted host ends after `connect`.
        has_unlocked = host.detection.hidden_settings is not None and host.reveal_address()
        is_probed_now = has_unlocked or (self._dialed_before_probe and host.probed)
        has_moved = self._inner is not None and self._dialed_url != host.served_at(self.target.url)
        if is_probed_now or has_moved or self._dialed_container != _container_run(host):
            self._reconnect()
        self._skip_back_off(host)
        if not self._closed and (inner := self._inner or self._dial(host)):
            return inner
        raise Unreachable(f"the connection to {self.target.url} was closed by etcdtui")

    def _skip_back_off(self, host: EtcdHost) -> None:
        """Drop a refused connection after a start, or a new process. gRPC would wait before it retries."""
        refusal = self._refusal
        if refusal is None or (host.probed_pid in (None, refusal.pid) and host.acted_at < refusal.tried_at):
            return

        with self._lock:
            if self._refusal is not refusal:
                return
            refused = (self._tunnel, self._inner)
            self._refusal = self._tunnel = self._inner = None
        _close(*refused)

    def _dial(self, host: EtcdHost) -> EtcdWriter | None:
        """Return a new connection, or the one of a thread that was faster. None if closed meanwhile."""
        is_before_probe = is_tls(self.target.url) and not host.probed
        container = _container_run(host)
        served = host.served_at(self.target.url)
        inner, tunnel = self._make(host)
        with self._lock:
            if self._inner is None and not self._closed:
                self._inner = inner
                self._tunnel = tunnel
                self._dialed_host = host
                self._dialed_before_probe = is_before_probe
                self._dialed_container = container
                self._dialed_url = served
                self.target = replace(self.target, tls=inner.target.tls)
            current = self._inner
            callbacks = tuple(self._callbacks)
        if current is inner:
            for callback in callbacks:
                inner.on_disconnect(callback)
        else:
            _close(tunnel, inner)
        return current

    def _make(self, host: EtcdHost) -> tuple[EtcdWriter, Tunnel | None]:
        url = self.target.url
        if self._provider.uses_etcdctl(host):
            if self._key_pair:
                raise NodeError(
                    f"{host.name}: a temporary certificate needs port forwarding", "use a password"
                )
            served = host.served_at(url)
            login = self._provider.login()
            if _container_run(host):
                served = with_address(served, *host.address_of(url))
            if self._provider.uses_auto_tls(host, url):
                return etcdctl_endpoint(served, host, HostTls(), login, SKIP_VERIFY_FLAGS), None
            return etcdctl_endpoint(served, host, self._provider.host_tls(host), login), None
        endpoint = target(host.served_at(url), self._client_tls(host, url), self._provider.login())
        if self._key_pair and endpoint.tls:
            tls = replace(endpoint.tls, cert=self._key_pair[0], key=self._key_pair[1])
            endpoint = replace(endpoint, tls=tls, login=None)
        endpoint = replace(endpoint, find_metrics=partial(self._metrics_target, host, endpoint))
        if host.connection.is_local and not _container_run(host):
            return dial(replace(endpoint, url=url)), None
        tunnel = self._listen(self._connect)
        try:
            return dial(replace(endpoint, url=url, address=address_of(tunnel.path))), tunnel
        except BaseException:
            tunnel.close()
            raise

    def _listen(self, connect: Callable[[], Any]) -> Tunnel:
        with os_errors(ProviderError, "cannot create a socket for the tunnel"):
            return Tunnel(self._provider.socket_path(), connect)

    def _metrics_target(self, host: EtcdHost, client: Target) -> Target | None:
        """Return the listener with the metrics, if the client port has none."""
        if not (url := host.metrics_url(self.target.url)):
            return None
        # etcd presents its client certificate there, which may be valid only for the advertised name.
        name = urlsplit(client.url).hostname or ""
        tls = client.tls and replace(client.tls, server_name=client.tls.server_name or name)
        direct = target(url, tls)
        if host.connection.is_local:
            return direct
        if (tunnel := self._metrics_tunnel) is None:
            new = self._listen(self._connect_metrics)
            with self._lock:
                tunnel = self._metrics_tunnel = None if self._closed else self._metrics_tunnel or new
            if tunnel is not new:
                new.close()
        return replace(direct, address=address_of(tunnel.path)) if tunnel else None

    def _connect_metrics(self) -> Any:
        host = self._host
        parts = urlsplit(url := host.metrics_url(self.target.url))
        try:
            timeout = TUNNEL_TIMEOUT * host.connection.time_factor
            return host.connection.channel(parts.hostname or "", parts.port or 0, timeout)
        except ChannelException, ValueError:
            raise Unreachable(f"{host.name} cannot connect to {sanitize(url)}") from None

    def _client_tls(self, host: EtcdHost, url: str) -> ClientTls | None:
        if url.startswith("http:"):
            # Do not load TLS files for a plaintext connection. The host's files may belong to another etcd.
            return None
        if is_tls(url) and self._provider.uses_auto_tls(host, url):
            # The certificate is self-signed. The tunnel ends on etcd's host, which SSH has authenticated.
            return ClientTls(verify=False)
        tls = self._provider.client_tls(host)
        if is_tls(url) and (name := host.loopback_name(url)) and not (tls and tls.server_name):
            return replace(tls or ClientTls(), server_name=name)
        return tls

    def _reconnect(self) -> None:
        """Close the connection. The next request opens a new one, unless this endpoint is closed."""
        with self._lock:
            inner = self._inner
            tunnels = (self._tunnel, self._metrics_tunnel)
            self._inner = self._tunnel = self._metrics_tunnel = None
            self._dialed_before_probe = False
        _close(*tunnels, inner)

    def _connect(self) -> Any:
        host = self._host
        pid = host.probed_pid
        began = time.monotonic()
        last = self._refusal
        if last is not None and last.pid == pid and began < last.expires_at:
            raise Unreachable(last.message)

        name, port = host.address_of(self.target.url)
        try:
            channel = host.connection.channel(name, port, TUNNEL_TIMEOUT * host.connection.time_factor)
        except ChannelException as refusal:
            label = host.connection.hop.label
            if refusal.code == 1:
                raise Forbidden(describe_channel_error(refusal, label)) from None
            if refusal.code == 2 and time.monotonic() - began < 1.0:
                where = "" if name == host.name else f", or the host {host.name} cannot reach it"
                why = f"connection refused: nothing listens on {name}:{port}{where}"
                # Back off only while the PID is the same. A newly started etcd is tried immediately.
                same_process = last is not None and last.pid == pid
                first_pause = _PAUSE if pid is None else _STARTING_PAUSE
                self._pause = min(2 * self._pause, _MAX_RETRY_DELAY) if same_process else first_pause
                self._refusal = _Refusal(why, pid, began, began + self._pause)
                raise Unreachable(why) from None
            raise Unreachable(f"{label} cannot connect to {name}:{port}: no route or no answer") from None
        self._refusal = None
        if self.target.url in host.own_urls():
            host.connection.expect_tunnel(name, port)
        return channel


def _container_run(host: EtcdHost) -> tuple[str, str] | None:
    """Identify the current run of the host's container. None if its etcd is not in one."""
    detected = host.etcd
    if detected.container is not None:
        return detected.container.id, detected.container.started_at
    return None if detected.clusters is None else ("", "")


def _close(*parts: Tunnel | EtcdWriter | None) -> None:
    for part in filter(None, parts):
        part.close()


# -- etcdctl -----------------------------------------------------------------------------------


def etcdctl_endpoint(
    url: str, host: EtcdHost, configured: HostTls | None, login: Login, flags: Sequence[str] = ()
) -> EtcdWriter:
    """Return an endpoint that runs etcdctl on the host. Passwords are passed only on stdin.

    Args:
        flags: additional etcdctl flags.
    """
    # Do not load TLS files for a plaintext connection. The host's files may belong to another etcd.
    files = (None if url.startswith("http:") else tls_files(host, configured)) or HostTls()
    command = host.shell.run_privileged if files.key else host.shell.run
    given = (("cacert", files.ca), ("cert", files.cert), ("key", files.key))
    tls = [(flag, path) for flag, path in given if path]
    options = [*flags, *(f"--{flag}={path}" for flag, path in tls)]

    def user() -> list[str]:
        credentials = login.for_endpoint(url)
        return [f"--user={credentials.user}"] if credentials is not None else []

    def password() -> str:
        credentials = login.for_endpoint(url)
        return f"{credentials.password}\n" if credentials is not None else ""

    def whole(text: Script, argv: Sequence[str]) -> list[str]:
        binary = host.etcd.binary
        beside = str(PurePosixPath(binary).with_name("etcdctl")) if binary.startswith("/") else ""
        return script(text, beside, *user(), *argv)

    def run(argv: Sequence[str], stdin: str, timeout: float) -> EtcdctlResult:
        try:
            done = command(whole(_RUN, argv), stdin=f"{password()}{stdin}".encode(), timeout=timeout)
        except OutcomeUnknown as error:
            # The write may have been applied. A provider error would wrongly imply that nothing was sent.
            raise DeadlineExceeded(error.message, error.hint) from None
        if done.code == 127:
            raise NodeError(f"{host.name}: forwarding is not allowed, and etcdctl is not installed")
        return EtcdctlResult(done.code, done.text, done.err)

    def save(argv: Sequence[str], timeout: float) -> Generator[bytes, None, EtcdctlResult]:
        root = bool(files.key) and host.shell.has_passwordless_root()
        stream = host.shell.stream(whole(_SAVE, argv), root=root, stdin=password().encode(), timeout=timeout)
        done = yield from stream
        return EtcdctlResult(done.code, "", done.err)

    def published(timeout: float) -> str:
        dialed_url = next((ours for ours, served in host.own_urls().items() if served == url), "")
        listener = host.metrics_url(dialed_url) or url
        checked = ["--insecure"] if flags else []
        secured = [word for flag, path in tls for word in (f"--{flag}", path)]
        argv = script(_METRICS, f"{timeout:g}", *checked, *secured, f"{listener}/metrics")
        done = command(argv, timeout=timeout + 1)
        if done.code:
            raise Refused(f"{host.name}: curl returned no metrics: {sanitize(done.err, 160)}")
        return done.text

    return CtlEndpoint(Target(url, url.split("://")[-1]), run, options, save, published)


# -- TLS files -----------------------------------------------------------------------------------


def tls_files(host: EtcdHost, configured: HostTls | None) -> HostTls | None:
    """Return the paths of the TLS files on the host, or None if etcd does not use TLS.

    In order of preference: the profile's paths, the files of the distribution, kubeadm or `certs enable`,
    the files in the host's ``ETCDCTL_*`` variables, or only the CA that etcd trusts.
    """
    if configured is None:
        return _detected_files(host)
    if configured.server_name and not (configured.ca or configured.cert):
        return replace(_detected_files(host) or configured, server_name=configured.server_name)
    return configured


def _detected_files(host: EtcdHost) -> HostTls | None:
    urls = host.etcd.client_urls
    if not urls or not any(url.startswith("https") for url in urls):
        return None
    if host.etcd.supervisor is not None and host.etcd.supervisor.tls:
        return HostTls(*host.etcd.supervisor.tls)
    trusted_ca = host.etcd.file_on_host(host.etcd.settings.get("trusted-ca-file", ""))
    if trusted_ca.startswith(KUBEADM):
        return HostTls(
            f"{KUBEADM}/ca.crt", f"{KUBEADM}/healthcheck-client.crt", f"{KUBEADM}/healthcheck-client.key"
        )
    if directory := own_directory_of(trusted_ca):
        return HostTls(trusted_ca, f"{directory}/client.pem", f"{directory}/client-key.pem")
    variables = host.etcdctl_variables()

    def path(name: str, v2_name: str) -> str:
        return variables.get(f"ETCDCTL_{name}") or variables.get(f"ETCDCTL_{v2_name}", "")

    ca = path("CACERT", "CA_FILE") or trusted_ca
    cert = path("CERT", "CERT_FILE")
    key = path("KEY", "KEY_FILE")
    # etcd asks for a client certificate whenever it has a trusted CA.
    return HostTls(ca, cert, key) if trusted_ca and cert and key else HostTls(ca)


def with_member_certificate(host: EtcdHost, files: HostTls) -> HostTls:
    """Add the member's own certificate if etcd requires a client certificate and no other was found."""
    settings = host.etcd.settings
    if files.cert or not (trusted := settings.get("trusted-ca-file")):
        return files
    # A peer certificate is always valid for client authentication. A server certificate usually is.
    prefix = "peer-" if settings.get("peer-trusted-ca-file") == trusted else ""
    cert, key = (host.etcd.file_on_host(settings.get(f"{prefix}{part}-file", "")) for part in ("cert", "key"))
    return replace(files, cert=cert, key=key)
