"""Port-forwards to pods, each exposed as a unix socket, and etcd clients that use them.

If a connection breaks, both sides are closed. The next dial opens a new connection.
"""

import math
import re
import select
import socket
import ssl
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any, cast

lazy import websocket

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import (
    AccessDenied,
    DeadlineExceeded,
    ProviderError,
    TlsFailed,
    Unreachable,
    os_errors,
)
from etcdtui.etcd.api import READ_CALLS, REQUESTS, VERBATIM_READS, EtcdWriter
from etcdtui.etcd.sockets import Listener, delete_directory, make_directory, new_path, shut_down
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.access import Access
from etcdtui.providers.kube.connection.transport import LOG
from etcdtui.providers.kube.connection.websocket import open_websocket

CHUNK = 64 * 1024
PREPARED_CONNECTION_TTL = 5.0
"""Seconds to keep an unused prepared connection. A connection that has sent no data blocks etcd's exit."""
LOST_NODE_INTERVAL = 30.0
"""Seconds between attempts to reach a pod on a lost Kubernetes node. Each can delay a poll."""
RECONNECT_TIME = 4.0
"""Seconds for which gRPC can repeat the error of a broken connection: its back-off and its next attempt."""


@dataclass(frozen=True, slots=True)
class ForwardFailure:
    """The reason why a connection through a port-forward ended."""

    message: str
    is_route_lost: bool
    """Whether it comes from the route to the pod (API server, permissions), not from the pod."""


class PortForward:
    """A port-forward to one port of one pod.

    Args:
        path: API path of the pod, such as ``/api/v1/namespaces/x/pods/etcd-0``.
    """

    def __init__(self, access: Access, path: str, port: int, address: Path) -> None:
        self.address = address
        self.failure: ForwardFailure | None = None
        """The last failure of a connection. None once the pod has sent data again."""
        self.forbidden = False
        """Whether the API server denied the port-forward."""
        self.node_problem: Callable[[], str] = lambda: ""
        """Returns a reason if the pod's Kubernetes node is not Ready. Its kubelet may respond anyway."""
        self.current_pod: Callable[[], str] | None = None
        """Returns the name of the pod for the next connection, if it can change. May raise ProviderError."""
        self.suspended_until = -math.inf
        """The monotonic time until which new connections are closed at once."""
        self.on_recovery: Callable[[], None] = lambda: None
        """Is called when the pod answers again after an error."""
        self.paused_until = float("-inf")
        self._last_recovery: tuple[float, ForwardFailure] | None = None
        self._access = access
        self._path = path
        self._port = port
        self._lock = threading.Lock()
        self._open: set[socket.socket] = set()
        self._unused: Any = None
        self._listener = Listener(address, self._serve)

    def prepare(self) -> None:
        """Open the websocket for the next connection in advance.

        Errors are left for that connection to report.
        """
        with suppress(ProviderError):
            remote = self._connect()
            self.forbidden = False
            with self._lock:
                unused = self._unused
                self._unused = remote
            _close_websocket(unused)
            expire = partial(self._close_unused, remote)
            if self._listener.tasks.schedule("unused", expire, PREPARED_CONNECTION_TTL).cancelled():
                expire()

    def _close_unused(self, remote: Any) -> None:
        """Close a prepared connection if it is still unused."""
        with self._lock:
            if self._unused is not remote:
                return
            self._unused = None
        _close_websocket(remote)

    def cut(self) -> None:
        """Close all connections, because the pod was replaced or restarted."""
        with self._lock:
            unused = self._unused
            self._unused = None
            for connection in self._open:
                shut_down(connection)
        _close_websocket(unused)

    def close(self) -> None:
        self._listener.close()
        self.cut()

    def _serve(self, connection: socket.socket) -> None:
        if time.monotonic() < self.suspended_until:
            self.failure = ForwardFailure("its pod is being stopped", is_route_lost=False)
            connection.close()
            return

        with connection, timed(LOG, f"port-forward {self._path}:{self._port}") as call:
            with self._lock:
                self._open.add(connection)
                remote = self._unused
                self._unused = None
            try:
                remote = remote or self._connect()
            except ProviderError as error:
                self.forbidden = isinstance(error, AccessDenied)
                self.failure = ForwardFailure(
                    error.message, self.forbidden or not _is_pod_error(error.message)
                )
            else:
                try:
                    self._copy(connection, remote)
                finally:
                    _close_websocket(remote)
            finally:
                call.outcome = _outcome(self.failure)
                with self._lock:
                    self._open.discard(connection)

    def _connect(self) -> Any:
        if self.current_pod is not None:
            self._path = f"{self._path.rpartition('/')[0]}/{self.current_pod()}"
        return open_websocket(self._access, f"{self._path}/portforward", [("ports", str(self._port))])

    def failure_of_request(self, began: float) -> ForwardFailure | None:
        """Return the failure that explains why a request from `began` (monotonic time) had no connection.

        A lost route counts for a while after its recovery, which another connection may have seen first.
        """
        if failure := self.failure:
            return failure
        if self._last_recovery is None:
            return None
        recovered_at, failure = self._last_recovery
        return failure if failure.is_route_lost and began < recovered_at + RECONNECT_TIME else None

    def _copy(self, near: socket.socket, remote: Any) -> None:
        """Copy data in both directions until one side closes."""
        poll = select.poll()
        far = remote.sock
        for sock in (near, far):
            poll.register(sock, select.POLLIN)
        greeted = {0: False, 1: False}
        try:
            while True:
                waiting = isinstance(far, ssl.SSLSocket) and far.pending() > 0
                ready = {number for number, _ in poll.poll(0 if waiting else None)}
                if near.fileno() in ready:
                    data = _recv_or_empty(near)
                    if not data:
                        return
                    remote.send_binary(b"\0" + data)
                if (waiting or far.fileno() in ready) and not self._receive(near, remote, greeted):
                    return
        except (OSError, ValueError, websocket.WebSocketException) as error:
            # When a pod dies, its stream is closed cleanly. So this error comes from the route to the pod.
            if not self._listener.closed and near.fileno() >= 0:
                message = f"the port-forward broke: {sanitize(str(error), 100)}"
                self.failure = ForwardFailure(message, is_route_lost=True)

    def _receive(self, near: socket.socket, remote: Any, greeted: dict[int, bool]) -> bool:
        """Handle one websocket frame, and return whether the connection is still open.

        Channel 0 carries data and channel 1 carries errors. The first frame on each channel is the port
        number.
        """
        opcode, frame = remote.recv_data_frame(control_frame=True)
        if opcode == websocket.ABNF.OPCODE_CLOSE:
            return False
        if opcode != websocket.ABNF.OPCODE_BINARY or not frame.data:
            return True
        channel = frame.data[0]
        data = frame.data[1:]
        if not greeted.get(channel, True):
            greeted[channel] = True
            return True
        if channel == 1:
            self.failure = ForwardFailure(self._explain(data.decode(errors="replace")), is_route_lost=False)
            return False
        if channel == 0 and data:
            if failure := self.failure:
                self._last_recovery = (time.monotonic(), failure)
                self.failure = None
            with suppress(OSError):
                near.sendall(data)
            if failure:
                self.on_recovery()
        return True

    def _explain(self, reason: str) -> str:
        """Shorten the kubelet's port-forward error by removing pod IDs and network namespace paths."""
        if "connection refused" in reason:  # text of Kubernetes
            return (
                f"connection refused: nothing listens on port {self._port} of {self._path.rpartition('/')[2]}"
            )
        reason = re.sub(
            r"^error forwarding port \d+ to pod \w+, uid : *", "the port-forward failed: ", reason
        )
        return sanitize(" ".join(reason.split()), 200)


def _outcome(failure: ForwardFailure | None) -> str:
    if failure is None:
        return "closed"
    return "route lost" if failure.is_route_lost else "failed in the pod"


def _recv_or_empty(near: socket.socket) -> bytes:
    """Return the next bytes from the gRPC client, or no bytes once it has closed the connection."""
    try:
        return near.recv(CHUNK)
    except OSError:
        return b""


def _close_websocket(remote: Any) -> None:
    """Close a websocket without a close handshake."""
    if remote is not None:
        with suppress(OSError):
            remote.shutdown()


def _is_pod_error(message: str) -> bool:
    """Return whether an API error means that the pod does not exist or is not running."""
    phrases = (
        "not found",
        "not running",
        "does not have a host",
        "is not available",
        "no such",
        "unable to upgrade",
    )
    return any(phrase in message for phrase in phrases)  # text of Kubernetes


class PortForwards:
    """The port-forwards of one provider, opened on first use. See `PortForward.on_recovery`."""

    def __init__(self, on_recovery: Callable[[], None] = lambda: None) -> None:
        self._on_recovery = on_recovery
        self._lock = threading.Lock()
        self._by_pod_port: dict[tuple[str, int], PortForward] = {}
        self.directory = make_directory()

    def to(self, access: Access, namespace: str, pod: str, port: int) -> PortForward:
        """Return the port-forward to a pod's port.

        Raises ProviderError if the unix socket cannot be created.
        """
        with self._lock:
            forward = self._by_pod_port.get((pod, port))
            if forward is None:
                path = f"/api/v1/namespaces/{namespace}/pods/{pod}"
                address = new_path(self.directory)
                with os_errors(ProviderError, address):
                    forward = access.tasks.own(PortForward(access, path, port, address), PortForward.close)
                forward.on_recovery = self._on_recovery
                self._by_pod_port[pod, port] = forward
            return forward

    def cut(self, pod: str) -> None:
        """Close a pod's connections. The next dial opens new ones."""
        for forward in self._of(pod):
            forward.cut()

    def suspend_for(self, pod: str, seconds: float) -> None:
        """Close a pod's connections, and open no new ones for some time."""
        for forward in self._of(pod):
            forward.suspended_until = time.monotonic() + seconds
            forward.cut()

    @contextmanager
    def suspended(self, *pods: str) -> Iterator[None]:
        """Have no connection to pods. Through a port-forward, a client delays etcd's exit by a second."""
        for pod in pods:
            self.suspend_for(pod, math.inf)
        try:
            yield
        finally:
            for forward in (forward for pod in pods for forward in self._of(pod)):
                forward.suspended_until = -math.inf

    def _of(self, pod: str) -> list[PortForward]:
        with self._lock:
            return [forward for (name, _), forward in self._by_pod_port.items() if name == pod]

    def close(self) -> None:
        """Delete the socket directory. The port-forwards close with the tasks of their `Access`."""
        delete_directory(self.directory)


class _Tunneled:
    """Wraps an endpoint so that connection failures raise the error of its port-forward."""

    def __init__(
        self,
        inner: EtcdWriter,
        forward: PortForward,
        other: EtcdWriter | None,
        connection_error: Callable[[], str],
    ) -> None:
        self.target, self.on_disconnect, self.close = inner.target, inner.on_disconnect, inner.close
        for name in REQUESTS:
            call = _with_forward_errors(name, getattr(inner, name), forward, connection_error)
            call = _with_fallback(call, getattr(other, name), forward) if other is not None else call
            setattr(self, name, call)


def tunneled(
    inner: EtcdWriter, forward: PortForward, other: EtcdWriter | None, connection_error: Callable[[], str]
) -> EtcdWriter:
    """Wrap an endpoint so that its errors explain why the port-forward failed.

    Args:
        other: fallback endpoint to use if port-forwarding is forbidden. None if there is no fallback.
        connection_error: returns the reason why no pod is reachable, or an empty string if the API server
            responds.
    """
    return cast(EtcdWriter, _Tunneled(inner, forward, other, connection_error))


def _with_fallback(
    call: Callable[..., Any], other: Callable[..., Any], forward: PortForward
) -> Callable[..., Any]:
    """Wrap `call` so that it falls back to `other` if port-forwarding is forbidden."""

    def wrapper(*args: Any, **kwargs: Any) -> Any:
        if not forward.forbidden:
            try:
                return call(*args, **kwargs)
            except ProviderError, Unreachable:
                # A forbidden port-forward never connected, so nothing was sent and a fallback is safe.
                if not forward.forbidden:
                    raise
        try:
            return other(*args, **kwargs)
        except AccessDenied:
            denial = forward.failure.message if forward.failure else "port-forward is not permitted"
            raise AccessDenied(
                f"{denial}; exec is not permitted either", "request one of these permissions"
            ) from None

    return wrapper


def _with_forward_errors(
    name: str, call: Callable[..., Any], forward: PortForward, connection_error: Callable[[], str]
) -> Callable[..., Any]:
    changes = name not in (*READ_CALLS, *VERBATIM_READS)

    def wrapper(*args: Any, **kwargs: Any) -> Any:
        began = time.monotonic()
        if began < forward.paused_until and (problem := forward.node_problem()):
            raise ProviderError(problem)
        try:
            return call(*args, **kwargs)
        except (DeadlineExceeded, Unreachable) as error:
            if changes:
                # The write may have been applied. The caller needs the original error to check for that.
                raise
            if problem := forward.node_problem():
                forward.paused_until = time.monotonic() + LOST_NODE_INTERVAL
                raise ProviderError(problem) from None
            # Other connections can change the failure at any time, so it is read once.
            failure = None if isinstance(error, DeadlineExceeded) else forward.failure_of_request(began)
            lost = failure.message if failure and failure.is_route_lost else connection_error()
            if isinstance(error, TlsFailed):
                raise
            if lost:
                # A lost tunnel does not mean that the member is down.
                raise (AccessDenied if forward.forbidden else ProviderError)(lost) from None
            if failure and isinstance(error, Unreachable):
                raise Unreachable(failure.message, details=error.details) from None
            raise

    return wrapper
