"""A member's HTTP API: /metrics, the v2 keys and other paths.

The metrics replace Status if needed. With authentication enabled, Status needs a token, and getting a token
needs quorum. /metrics needs neither, so it still works on a member that has lost its peers.

It uses http.client: requests has no deadline for a whole response, and its import would slow down `status`.
"""

import contextlib
import io
import re
import socket
import threading
import time
from http import HTTPStatus
from http.client import BadStatusLine, HTTPConnection, HTTPException, RemoteDisconnected, UnknownProtocol
from typing import Any, cast

from etcdtui.debug_log import logger, timed
from etcdtui.errors import NotPermitted, Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.tls import connect
from etcdtui.etcd.sockets import IoTasks
from etcdtui.etcd.v2_store import MALFORMED, V2Store, from_listing
from etcdtui.etcd.values import MetricsResponse
from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import gunzip, read_json

_LOG = logger("etcd")
_V2_KEYS = "/v2/keys"
_SAMPLE = re.compile(
    rb'^(etcd_(?:server|mvcc|debugging_mvcc)_\w+)(?:\{\w+="([^"]*)"\})? (\S+)$', re.MULTILINE
)
_MAX_RESPONSE_BYTES = 4 << 20
_MAX_V2_TREE_BYTES = 256 << 20


def describe_error(error: Exception) -> str:
    """Describe a failed HTTP request without the bytes that a port with another protocol has sent."""
    if isinstance(error, BadStatusLine | UnknownProtocol) and not isinstance(error, RemoteDisconnected):
        return "the port does not speak HTTP/1; with --listen-client-http-urls, it serves only gRPC"
    return sanitize(getattr(error, "strerror", None) or str(error), 160) or type(error).__name__


def status_without_leader(
    target: Target, timeout: float, tasks: IoTasks | None = None
) -> EndpointStatus | None:
    """Return the status of a member that has no leader. The cluster ID and the raft term are 0.

    Return None if the member has a leader or its metrics cannot be read in time.
    """
    try:
        with contextlib.closing(MetricsConnection(target.for_metrics(), tasks or IoTasks(""))) as connection:
            matches = _SAMPLE.findall(connection.read(timeout).metrics)
        samples = {name: (label, value) for name, label, value in matches}

        def number(name: bytes) -> int:
            return int(float(samples[name][1]))

        if number(b"etcd_server_has_leader"):
            return None
        return EndpointStatus(
            cluster_id=0,
            member_id=int(samples[b"etcd_server_id"][0], 16),
            revision=number(b"etcd_debugging_mvcc_current_revision"),
            raft_term=0,
            version=samples[b"etcd_server_version"][0].decode(errors="replace"),
            db_size=number(b"etcd_mvcc_db_total_size_in_bytes"),
            leader=0,
            raft_index=number(b"etcd_server_proposals_committed_total"),
            raft_applied_index=number(b"etcd_server_proposals_applied_total"),
            errors=("etcdserver: no leader",),
            db_size_in_use=number(b"etcd_mvcc_db_total_size_in_use_in_bytes"),
            is_learner=bool(number(b"etcd_server_is_learner")),
        )
    except OSError, HTTPException, ValueError, OverflowError, KeyError:
        return None


RECONNECT_INTERVAL = 3600.0
"""Seconds between reconnects. A renewed certificate is only visible in a new handshake."""


class MetricsConnection:
    """A keep-alive HTTP connection to the /metrics of an endpoint, or to another path. Not thread-safe."""

    def __init__(self, target: Target, tasks: IoTasks, path: str = "/metrics", max_bytes: int = 0) -> None:
        self.target = target
        self._tasks = tasks
        self._path = path
        self._max_bytes = max_bytes or _MAX_RESPONSE_BYTES
        self.status = 0
        """The HTTP status of the last response."""
        self._http = HTTPConnection("etcd")
        self._opened = 0.0
        self._in_use = threading.RLock()
        """Keeps another thread from closing the socket, whose number could be reused during a read."""
        tasks.own(self, MetricsConnection.close)

    def read(self, timeout: float) -> MetricsResponse:
        """Return the metrics and the certificate. Raises OSError, HTTPException or ValueError."""
        try:
            with self._in_use:
                return self._read_with_retry(timeout)
        finally:
            if self._tasks.closed.is_set():
                self.close()

    def _read_with_retry(self, timeout: float) -> MetricsResponse:
        deadline = time.monotonic() + timeout
        if time.monotonic() - self._opened > RECONNECT_INTERVAL:
            self.close()
        reused = self._http.sock is not None
        try:
            return self._read(timeout, deadline)
        except OSError, HTTPException:
            self.close()
            if not reused:
                raise
        # The connection was stale, for example after a restart of the member. Retry with a new one.
        return self._read(timeout, deadline)

    def close(self) -> None:
        """Close the connection unless another thread is reading. The next `read` reconnects."""
        if self._in_use.acquire(blocking=False):
            self._http.close()
            self._in_use.release()

    def _read(self, timeout: float, deadline: float) -> MetricsResponse:
        try:
            with _logged(self.target, "GET", self._path) as call:
                if self._http.sock is None:
                    self._http.sock = _DeadlineSocket(
                        connect(self.target, self._tasks, timeout, "http/1.1", verify=True)
                    )
                    self._opened = time.monotonic()
                cast(_DeadlineSocket, self._http.sock).deadline = deadline
                self._http.request("GET", self._path, headers={"Accept-Encoding": "gzip"})
                answer = self._http.getresponse()
                call.outcome = f"HTTP {answer.status}"
            self.status = answer.status
            received = bytearray()
            while part := answer.read1(1 << 16):
                received += part
                if len(received) > self._max_bytes or time.monotonic() > deadline:
                    raise ValueError("the response is too large or too slow")
            if answer.status != HTTPStatus.OK:
                raise ValueError(f"HTTP status {answer.status}")
            get_certificate = getattr(self._http.sock, "getpeercert", None)
            is_packed = answer.getheader("Content-Encoding") == "gzip"
            body = bytes(received)
            text = gunzip(body, self._max_bytes) if is_packed else body
            certificate = get_certificate(binary_form=True) or b"" if get_certificate is not None else b""
            return MetricsResponse(text, certificate, answer.getheader("Date") or "")
        except BaseException:
            # The unread rest of this response would be parsed as the start of the next one.
            self.close()
            raise


def _logged(target: Target, method: str, path: str) -> timed:
    """The path of a v2 request contains a key, which is left out."""
    return timed(_LOG, f"{target.log_name} {method} {_V2_KEYS if path.startswith(_V2_KEYS) else path}")


def request(target: Target, tasks: IoTasks, path: str, body: bytes | None, timeout: float) -> tuple[int, str]:
    """See `EtcdReader.http_request`."""
    method = "GET" if body is None else "POST"
    with _logged(target, method, path) as call, contextlib.closing(HTTPConnection("localhost")) as http:
        try:
            http.sock = connection = _DeadlineSocket(connect(target, tasks, timeout, "http/1.1", verify=True))
            connection.deadline = time.monotonic() + timeout
            http.request(method, path, body)
            response = http.getresponse()
            text = response.read(400).decode(errors="replace").strip()
            call.outcome = f"HTTP {response.status}"
            return response.status, text if _is_text(text) else "(binary data)"
        except (OSError, HTTPException, ValueError) as error:
            raise Refused(f"{target.url}: no HTTP response: {describe_error(error)}") from None


def _is_text(text: str) -> bool:
    """The last character may have been cut in half."""
    return "\ufffd" not in sanitize(text[:-1])


def read_acknowledged_indexes(target: Target, tasks: IoTasks, timeout: float) -> dict[int, int]:
    """Read the raft status, which etcd publishes only over HTTP. See `EtcdReader.acknowledged_indexes`."""
    with contextlib.closing(MetricsConnection(target, tasks, "/debug/vars")) as connection:
        try:
            progress = read_json(connection.read(timeout).metrics)["raft.status"]["progress"]
            return {int(member, 16): int(values["match"]) for member, values in progress.items()}
        except (OSError, HTTPException, ValueError, KeyError, TypeError, AttributeError) as error:
            raise Refused(f"{target.url} did not show its raft status: {describe_error(error)}") from None


def read_v2_values(target: Target, tasks: IoTasks, directory: str, timeout: float) -> dict[str, str]:
    """List keys with the v2 API, which uses HTTP and JSON. See `EtcdReader.v2_values`."""
    with contextlib.closing(
        MetricsConnection(target, tasks, f"{_V2_KEYS}{directory}?recursive=true")
    ) as connection:
        try:
            values, nodes = {}, [read_json(connection.read(timeout).metrics)["node"]]
            while nodes:
                node = nodes.pop()
                nodes += node.get("nodes", ())
                if not node.get("dir"):
                    values[str(node["key"])] = str(node.get("value", ""))
        except (OSError, HTTPException, ValueError, KeyError, TypeError, AttributeError) as error:
            if connection.status == HTTPStatus.NOT_FOUND:
                return {}
            # With the status OK, the list was too long.
            kind = NotPermitted if connection.status in (HTTPStatus.OK, HTTPStatus.UNAUTHORIZED) else Refused
            raise kind(f"{target.url} did not list its v2 keys: {describe_error(error)}") from None
    return values


def read_v2_store(target: Target, tasks: IoTasks, timeout: float) -> V2Store | None:
    """See `EtcdReader.v2_store`."""
    path = f"{_V2_KEYS}/?recursive=true"
    with contextlib.closing(MetricsConnection(target, tasks, path, _MAX_V2_TREE_BYTES)) as connection:
        try:
            return from_listing(read_json(connection.read(timeout).metrics)["node"])
        except (OSError, HTTPException, ValueError, *MALFORMED) as error:
            if connection.status == HTTPStatus.NOT_FOUND:
                return None
            kind = NotPermitted if connection.status in (HTTPStatus.OK, HTTPStatus.UNAUTHORIZED) else Refused
            raise kind(f"{target.url} did not list its v2 keys: {describe_error(error)}") from None


class _DeadlineSocket:
    """A socket with one deadline for all reads, so that a slow or endless response cannot block forever."""

    def __init__(self, inner: socket.socket) -> None:
        self.deadline = 0.0
        self._inner = inner

    def __getattr__(self, name: str) -> Any:
        return getattr(self._inner, name)

    def makefile(self, *_args: object) -> io.BufferedReader:
        return io.BufferedReader(_Reader(self))

    def recv_into(self, buffer: Any) -> int:
        """Read the available bytes. Raises TimeoutError after the deadline."""
        if (left := self.deadline - time.monotonic()) <= 0:
            raise TimeoutError("timed out before the response was complete")
        self._inner.settimeout(left)
        return self._inner.recv_into(buffer)


class _Reader(io.RawIOBase):
    def __init__(self, sock: _DeadlineSocket) -> None:
        self._sock = sock

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._sock.recv_into(buffer)
