"""The gRPC connection to one endpoint: channel options, TLS, auth tokens and deadlines."""

import ssl
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import etcd3
import grpc
from etcd3 import etcdrpc

from etcdtui.debug_log import logger, suppress, timed
from etcdtui.errors import DeadlineExceeded, EtcdError, NoToken, NotPermitted, Unreachable
from etcdtui.etcd.access import ClientTls, Credentials, Login, Target
from etcdtui.etcd.errors import NOT_LOGGED_IN, explain, is_auth_not_enabled, is_from_learner, is_stale_token
from etcdtui.etcd.own_errors import ABANDONED, record_error
from etcdtui.etcd.rpc.disconnects import Disconnects
from etcdtui.etcd.rpc.tls import Relay, is_unix, needs_relay, server_name
from etcdtui.etcd.sockets import IoTasks

_LOG = logger("etcd")
MAX_RESPONSE_BYTES = 64 << 20
_OPTIONS: tuple[tuple[str, int], ...] = (
    ("grpc.max_receive_message_length", MAX_RESPONSE_BYTES),
    ("grpc.max_send_message_length", -1),
    # Do not share TCP connections between channels, so that closing a channel closes its connection.
    ("grpc.use_local_subchannel_pool", 1),
    # Ignore the HTTP proxy variables of the environment.
    ("grpc.enable_http_proxy", 0),
    # gRPC must never resend a change automatically.
    ("grpc.enable_retries", 0),
    # Reconnect within one poll interval when a member returns. Despite its name, gRPC uses
    # min_reconnect_backoff_ms as the timeout of one connection attempt, including the TLS handshake.
    ("grpc.initial_reconnect_backoff_ms", 200),
    ("grpc.max_reconnect_backoff_ms", 600),
    ("grpc.min_reconnect_backoff_ms", 3000),
    ("grpc.dns_min_time_between_resolutions_ms", 1000),
    # Detect a dead connection within 13 s. etcd allows one ping every 5 s (--grpc-keepalive-min-time), and
    # only while a request is in flight.
    ("grpc.keepalive_time_ms", 10_000),
    ("grpc.keepalive_timeout_ms", 3_000),
    # This option (default 60 s) overrides keepalive_timeout_ms.
    ("grpc.http2.ping_timeout_ms", 3_000),
    ("grpc.http2.max_pings_without_data", 0),
)
if tuple(map(int, grpc.__version__.split(".")[:2])) >= (1, 86):
    # Receiving a snapshot in the calling thread halves its CPU time. gRPC 1.66 does not answer pings while
    # that thread waits for a slow disk, so the connection would break.
    _OPTIONS += (("SingleThreadedUnaryStream", 1),)
KEEPALIVE_REQUEST_TIMEOUT = 15.0
"""Long enough for the keepalive options above to detect a dead connection."""

_UNSUPPORTED_SERVER_KEY = "ALERT_HANDSHAKE_FAILURE"
"""etcd sends this TLS alert when gRPC offers no signature algorithm for its key (P-521 or Ed25519)."""

Metadata = tuple[tuple[str, str], ...] | None
Method = Callable[[Any], Any]
"""Takes the current `Client` and returns a gRPC method that is bound to its channel."""


def _system_ca() -> bytes | None:
    """Return the system's CA bundle, or None if there is no bundle file; gRPC then uses its own roots."""
    path = ssl.get_default_verify_paths().cafile
    return Path(path).read_bytes() if path and Path(path).is_file() else None


class Client(etcd3.Etcd3Client):  # type: ignore[misc]
    """etcd3's client with our channel options and in-memory TLS files. It connects on the first request."""

    def __init__(self, target: Target) -> None:
        self._tls = target.tls
        self._methods: dict[str, Any] = {}
        options: list[tuple[str, Any]] = list(_OPTIONS)
        # Through a tunnel, the certificate contains the endpoint's host name, not the path of the socket.
        if target.tls and (target.tls.server_name or is_unix(target)) and (name := server_name(target)):
            options += [("grpc.ssl_target_name_override", name), ("grpc.default_authority", name)]
        # etcd3 joins host and port with a colon, so ``unix:/path`` can be passed as host and port.
        host, _, port = target.address.partition(":") if is_unix(target) else target.address.rpartition(":")
        # Any ca_cert other than None makes etcd3 call `_get_secure_creds`.
        super().__init__(host=host, port=port, ca_cert="" if target.tls else None, grpc_options=options)

    def method(self, name: str, path: str) -> Any:
        """Return a unary method; see `GrpcConnection.call`. Raises ValueError if the channel is closed."""
        if path not in self._methods:
            self._methods[path] = self.channel.unary_unary(
                f"/etcdserverpb.{path}",
                request_serializer=getattr(etcdrpc, f"{name}Request").SerializeToString,
                response_deserializer=getattr(etcdrpc, f"{name}Response").FromString,
            )
        return self._methods[path]

    def _get_secure_creds(self, ca_cert: Any, cert_key: Any = None, cert_cert: Any = None) -> Any:  # noqa: ARG002
        """Build the credentials from memory, instead of from files as etcd3 does."""
        tls = self._tls or ClientTls()
        # gRPC aborts the process if it gets a certificate without a key, or a key without a certificate.
        pair = (tls.key, tls.cert) if tls.key and tls.cert else (None, None)
        return grpc.ssl_channel_credentials(tls.ca or _system_ca(), *pair)


def _incomplete_key_pair(target: Target) -> EtcdError | None:
    if target.tls is None or bool(target.tls.cert) == bool(target.tls.key):
        return None
    given, missing = ("certificate", "key") if target.tls.cert else ("key", "certificate")
    return Unreachable(
        f"the client {given} for {target.url} has no {missing}", hint="specify both or neither"
    )


class GrpcConnection:
    """A thread-safe connection to one endpoint. Creating it causes no network traffic."""

    def __init__(self, target: Target) -> None:
        self.target = target
        self.tasks = IoTasks(target.log_name)
        self.disconnects = Disconnects(target, self.tasks)
        self._login = target.login or Login()
        self._auth_lock = threading.Lock()
        self._token: Metadata = None
        self._token_owner: Credentials | None = None
        self._auth_off = False
        """The server reported that authentication is disabled. No token is fetched until it demands one."""
        self.is_leaderless = False
        """Whether the member's last status had no leader, so that it cannot issue a token."""
        self._watches_disconnects = False
        self._keepalive_request: Any = None
        self._setup_error = _incomplete_key_pair(target)
        """Raised by every request."""
        self._relay_lock = threading.Lock()
        self._relay: Relay | None = None
        self._client = self.tasks.own(Client(target), Client.close)
        if target.tls is not None and needs_relay(target.tls):
            self._switch_to_relay()
        self._answered_at = 0.0
        self._count_lock = threading.Lock()
        self._answered = Counter[tuple[str, str]]()
        self._login.connections.add(self)

    def call(
        self,
        name: str,
        path: str,
        fields: dict[str, Any],
        timeout: float,
        *,
        fallback: Callable[[], Any] = lambda: None,
    ) -> Any:
        """Send one unary request and return the response message. Raises EtcdError.

        If etcd rejects the auth token, the request is sent once more with a new token. That is safe because
        etcd checks the token before it does anything.

        Args:
            name: the name of the request message without ``Request``, such as ``Range``.
            path: service and method, such as ``KV/Range``. The method may be newer than etcd3's stubs.
            fallback: called before a rejected request fetches a token. A result other than None is returned.
        """
        deadline = time.monotonic() + timeout
        # Authenticate needs quorum, and most versions answer Status and MemberList without a token.
        skips_login = name in ("Status", "Authenticate") or (name == "MemberList" and self.is_leaderless)
        token = self._token_for_request(deadline, timeout, fetch=not skips_login)
        try:
            return self._send(name, path, fields, timeout, deadline, token)
        except EtcdError as error:
            # If authentication was just enabled, etcd took the client certificate's CN for the user.
            just_enabled = self._auth_off and isinstance(error, NotPermitted)
            if self._credentials is None or not (is_stale_token(error) or just_enabled):
                raise
        if (result := fallback()) is not None:
            return result
        return self._send(name, path, fields, timeout, deadline, self._authenticate(token, deadline, timeout))

    def stream(self, path: str, method: Method, request: Callable[[], Any], timeout: float) -> Iterator[Any]:
        """Yield the responses of a streaming method. The timeout covers the whole stream.

        Args:
            path: service and method, for the log.
            request: returns the request, or an iterator of requests. Called again for a retry.
        """
        deadline = time.monotonic() + timeout
        token = self._token_for_request(deadline, timeout)
        token_renewed = False
        while True:
            client = self._usable_client()
            started = False
            try:
                responses = method(client)(request(), timeout=_remaining(deadline), metadata=token)
            except ValueError:
                raise self._closed_error() from None
            try:
                with self.logged(path):
                    for response in responses:
                        started = True
                        yield response
            except grpc.RpcError as exc:
                if not started and self._retry_through_relay(client, exc):
                    continue
                error = self.error(exc, timeout)
                if token_renewed or started or self._credentials is None or not is_stale_token(error):
                    raise error from None
                token = self._authenticate(token, deadline, timeout)
                token_renewed = True
            else:
                return
            finally:
                responses.cancel()

    def open(self, method: Method, requests: Iterator[Any]) -> Any:
        """Start a stream without a deadline, using the current token. The caller must cancel it."""
        try:
            return method(self._usable_client())(requests, metadata=self._token)
        except ValueError:
            raise self._closed_error() from None

    def close(self) -> None:
        self._login.connections.discard(self)
        self.tasks.close()

    @contextmanager
    def logged(self, path: str) -> Iterator[None]:
        """Log a request or a stream with its status code. The details of an error can contain a key."""
        with timed(_LOG, f"{self.target.log_name} {path}") as call:
            try:
                yield
                call.outcome = "OK"
            except GeneratorExit:
                call.outcome = "closed"
                raise
            except grpc.RpcError as exc:
                call.outcome = exc.code().name
                if call.outcome == "UNAVAILABLE" and "etcdserver: " in (exc.details() or ""):  # text of etcd
                    self._record(path.rpartition("/")[2], "Unavailable")
                raise
            finally:
                self.count(path.rpartition("/")[2], call.outcome)

    def count(self, method: str, outcome: str) -> None:
        """Count a finished request. The outcome is the name of a `grpc.StatusCode`."""
        code = outcome if outcome == "OK" else outcome.title().replace("_", "")
        # etcd may never have seen these requests, or has counted them with another code.
        if outcome not in ("", "closed", "UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED"):
            with self._count_lock:
                self._answered[method, code] += 1
            self._record(method, code)
        elif outcome in ("closed", "DEADLINE_EXCEEDED", "CANCELLED"):
            self._record(method, None)

    def _record(self, method: str, code: str | None) -> None:
        """Log an error or a login. The code is None if etcdtui has not waited for the response."""
        if code != "OK" or method == "Authenticate":
            record_error(self.target, method, code or ABANDONED)

    def answered_calls(self) -> Counter[tuple[str, str]]:
        """See `MetricsResponse.own_calls`."""
        with self._count_lock:
            return self._answered.copy()

    def error(self, exc: Any, timeout: float) -> EtcdError:
        """Convert a gRPC error to an EtcdError, and update the state of the connection."""
        details = exc.details() or ""
        if self._relay and self._relay.error and "ailed to connect" in details:
            details = f"failed to connect: {self._relay.error}"
        error = explain(exc.code().name, details, self.target, timeout)
        if isinstance(error, Unreachable):
            self.disconnects.broken()
        elif isinstance(error, DeadlineExceeded):
            self._start_keepalive_request()
        else:
            self.disconnects.established()
        if isinstance(error, NotPermitted):
            return self._login.refusal(self.target.url) or error
        return error

    def _send(
        self, name: str, path: str, fields: dict[str, Any], timeout: float, deadline: float, token: Metadata
    ) -> Any:
        request = getattr(etcdrpc, f"{name}Request")(**fields)
        client = self._usable_client()
        try:
            with self.logged(path):
                response = client.method(name, path)(request, timeout=_remaining(deadline), metadata=token)
        except grpc.RpcError as exc:
            if not self._retry_through_relay(client, exc):
                raise self.error(exc, timeout) from None
        except ValueError:  # the channel was closed before the request was sent
            if client is self._client:
                raise self._closed_error() from None
        else:
            self._answered_at = time.monotonic()
            self.disconnects.established()
            return response
        return self._send(name, path, fields, timeout, deadline, token)

    def _usable_client(self) -> Client:
        if self._setup_error is not None:
            raise self._setup_error
        return self._client

    def _closed_error(self) -> EtcdError:
        return Unreachable(f"the connection to {self.target.url} was closed by etcdtui")

    def _retry_through_relay(self, client: Client, exc: Any) -> bool:
        """Switch to the relay if gRPC does not support the server's key, and return whether to retry.

        A retry is safe because the handshake failed, so the request was never sent.
        """
        details = exc.details() or ""
        if "ailed to connect" not in details or _UNSUPPORTED_SERVER_KEY not in details:
            return False
        self._switch_to_relay()
        return client is not self._client

    def _switch_to_relay(self) -> None:
        with self._relay_lock:
            if self._relay is not None or self.tasks.closed.is_set():
                return
            try:
                self._relay = Relay(self.target)
            except OSError as error:
                self._setup_error = Unreachable(
                    f"cannot create a socket for the TLS connection to {self.target.url}: {error}",
                    hint="set TMPDIR to a writable directory",
                )
                return
            direct = self._client
            self._client = Client(replace(self.target, address=self._relay.address, tls=None))
        self.tasks.own(self._relay, Relay.close)
        self.tasks.own(self._client, Client.close)
        direct.close()

    @property
    def _credentials(self) -> Credentials | None:
        """The current etcd user. If the user has changed, the old token is discarded."""
        credentials = self._login.for_endpoint(self.target.url)
        if credentials is not self._token_owner:
            self._token_owner = credentials
            self._token = None
            self._auth_off = False
        return credentials

    def _token_for_request(self, deadline: float, timeout: float, *, fetch: bool = True) -> Metadata:
        """Return the cached token. If there is none and `fetch` is set, authenticate first."""
        credentials = self._credentials
        token = self._token
        if token is None and fetch and credentials is not None and not self._auth_off:
            return self._authenticate(None, deadline, timeout)
        return token

    def _authenticate(self, stale: Metadata, deadline: float, timeout: float) -> Metadata:
        """Return a token other than `stale`. It is fetched unless another thread has just done so."""
        if not self._auth_lock.acquire(timeout=_remaining(deadline)):
            raise NoToken(NOT_LOGGED_IN.format(timeout=timeout))
        try:
            token = self._token
            if token is None or token == stale:
                self._token = None
                self._token = token = self._fetch_token(deadline, timeout)
            return token
        finally:
            self._auth_lock.release()

    def _fetch_token(self, deadline: float, timeout: float) -> Metadata:
        if not self._watches_disconnects:
            self._watches_disconnects = True
            self.disconnects.add(self._forget_token)
        try:
            return self._log_in(deadline, timeout)
        except DeadlineExceeded as error:
            raise NoToken(NOT_LOGGED_IN.format(timeout=timeout), details=error.details) from None
        except EtcdError as error:
            if not is_auth_not_enabled(error):
                raise
            # Continue without a token, as etcd's Go client does.
            self._auth_off = True
            return None

    def _log_in(self, deadline: float, timeout: float) -> Metadata:
        """Authenticate. A learner issues no tokens, but accepts the voters' tokens."""
        user = self._credentials or Credentials("", "")
        request = ("Authenticate", "Auth/Authenticate", {"name": user.user, "password": user.password})
        try:
            return (("token", self._send(*request, timeout, deadline, None).token),)
        except EtcdError as error:
            others = self._login.connections - {self} if is_from_learner(error) else ()
            for other in sorted(others, key=lambda connection: -connection._answered_at):
                try:
                    if self._login.for_endpoint(other.target.url):
                        return (("token", other._send(*request, timeout, deadline, None).token),)
                except EtcdError as failure:
                    if not (isinstance(failure, Unreachable) or is_from_learner(failure)):
                        raise
            raise

    def _forget_token(self) -> None:
        """Discard the token after a disconnect, because a restored cluster may now have this address.

        A token contains the raft index at which it was issued, and etcd (``server/auth/simple_token.go``)
        blocks a request until it has applied that index. A restored cluster would block until the deadline.
        """
        self._token = None

    def _start_keepalive_request(self) -> None:
        """Send a background request that lasts long enough for gRPC to detect a dead connection.

        gRPC sends keepalive pings only while a request is in flight, and a poll times out earlier.
        """
        if self._keepalive_request is None or self._keepalive_request.done():
            with suppress(ValueError):  # the channel was closed
                status = self._client.maintenancestub.Status
                request = status.future(etcdrpc.StatusRequest(), timeout=KEEPALIVE_REQUEST_TIMEOUT)
                self._keepalive_request = request
                request.add_done_callback(self._keepalive_request_done)

    def _keepalive_request_done(self, request: Any) -> None:
        _LOG.debug("%s Maintenance/Status as a keepalive: %s", self.target.log_name, request.code().name)
        if request.code() is grpc.StatusCode.UNAVAILABLE:
            self.disconnects.broken()


def _remaining(deadline: float) -> float:
    return max(0.001, deadline - time.monotonic())
