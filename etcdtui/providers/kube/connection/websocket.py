"""Opens websockets to the API server, and runs commands in pods through them."""

import contextlib
import ssl
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

lazy import websocket

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import AccessDenied, ExecTimedOut, NodeError, ProviderError, Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.etcdctl import CtlEndpoint, EtcdctlResult
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.child_process import program_name
from etcdtui.providers.kube.connection.access import Access, RequestCredentials
from etcdtui.providers.kube.connection.api import ApiError, ApiUntrusted, retry_after, with_retries
from etcdtui.providers.kube.connection.transport import LOG, connected_socket, connection_errors, reason_of

CONNECT_TIMEOUT = 5.0
"""Timeout in seconds for opening a websocket."""
CHANNELS = "v4.channel.k8s.io"


def open_websocket(access: Access, path: str, query: Sequence[tuple[str, str]]) -> Any:
    """Return a connected `websocket.WebSocket`. The first byte of each binary frame is the channel number.

    The kubernetes library's helper is not used because it sends no impersonation headers and has no timeout.

    Raises:
        AccessDenied: the request is forbidden.
        ProviderError: the API server rejects the request or is unreachable.
    """

    def send(credentials: RequestCredentials) -> Any:
        # The query is not logged, because it contains the arguments of a command.
        with timed(LOG, f"GET {path}") as call:
            return _open_once(access, credentials, f"{path}?{urlencode(query)}", call)

    return with_retries(access, send, is_write=True)


def _open_once(access: Access, credentials: RequestCredentials, path: str, call: timed) -> Any:
    host = str(credentials.configuration.host)
    server = f"API server {sanitize(host, 100)}"
    headers = [f"{name}: {value}" for name, value in credentials.headers]
    try:
        connected = connected_socket(credentials.configuration, access.tasks, access.timeout(CONNECT_TIMEOUT))
    except connection_errors() as error:
        untrusted = isinstance(error.args[0] if error.args else None, ssl.SSLCertVerificationError)
        raise (ApiUntrusted if untrusted else ApiError)(f"{server}: {reason_of(error)}") from None
    try:
        remote = websocket.WebSocket(skip_utf8_validation=True)
        remote.connect(
            f"ws{host.removeprefix('http')}{path}",
            socket=connected,
            header=headers,
            subprotocols=[CHANNELS],
            timeout=access.timeout(CONNECT_TIMEOUT),
            suppress_origin=True,
            # A redirect would send the token to another server.
            redirect_limit=0,
        )
    except websocket.WebSocketBadStatusException as error:
        call.outcome = f"HTTP {error.status_code}"
        reason = _bad_status(error.status_code, error.resp_body, path)
        if error.status_code == 403:
            raise AccessDenied(reason) from None
        refusal = ApiError(reason, status=error.status_code)
        refusal.retry_after = retry_after(error.status_code, (error.resp_headers or {}).get("retry-after"))
        raise refusal from None
    except (websocket.WebSocketException, OSError) as error:
        reason = sanitize(getattr(error, "strerror", None) or str(error), 200) or type(error).__name__
        raise ProviderError(f"{server}: {reason}") from None
    call.outcome = "HTTP 101"
    remote.settimeout(None)
    return remote


def _bad_status(status: int, body: bytes | None, path: str) -> str:
    try:
        reason = read_json(body or b"")["message"]
    except ValueError, KeyError, TypeError:
        reason = (body or b"").decode(errors="replace")[:200]
    reason = sanitize(" ".join(str(reason).split()), 300)
    if status == 403:
        return f"not permitted: {reason}" if reason else f"not permitted: {sanitize(path, 120)}"
    if status == 401:
        return "not authenticated: log in again"
    return reason or f"HTTP {status}"


STDIN, STDOUT, STDERR, STATUS = 0, 1, 2, 3
"""Channel numbers of the ``v4.channel.k8s.io`` protocol."""
_DATA_OPCODES = (1, 2)
"""Opcodes of text and binary frames (RFC 6455, 11.8)."""
MAX_OUTPUT = 16 << 20
"""Maximum output of one command, in bytes."""
_OUTPUT_TAIL_BYTES = 64 << 10
"""Number of trailing output bytes that `run_until` keeps."""
PING_INTERVAL = 20.0
"""Idle seconds after which a ping is sent, so that proxies do not close the connection."""


class CommandNotFound(NodeError):
    """The container's image does not have the command."""


@dataclass(frozen=True, slots=True)
class ExecTarget:
    access: Access
    namespace: str
    pod: str
    name: str


def etcdctl_endpoint(
    container: ExecTarget, url: str, options: Sequence[str] = (), instead: str = "permit port-forward"
) -> EtcdWriter:
    """Return an endpoint that runs etcdctl in a container for each call.

    Args:
        options: additional etcdctl flags, such as the paths of certificates in the pod.
        instead: the hint for requests that etcdctl cannot make.
    """

    def run(argv: Sequence[str], stdin: str, timeout: float) -> EtcdctlResult:
        if stdin:
            # This protocol version cannot signal EOF on stdin.
            raise Refused(f"{container.pod}: not possible with etcdctl in the pod", instead)
        return execute(container, ["etcdctl", *argv], timeout)

    return CtlEndpoint(Target(url, url.split("://")[-1]), run, options, instead=instead)


def execute(
    container: ExecTarget, command: Sequence[str], timeout: float, stdin: Iterable[bytes] = ()
) -> EtcdctlResult:
    """Run a command in a container, without a shell.

    Args:
        stdin: input for the command. The command must know its length, because EOF cannot be signaled.

    Raises:
        ProviderError: exec is forbidden, or the API server is unreachable.
        NodeError: the pod is not running, or the command does not exist in it.
        ExecTimedOut: the command has not finished after `timeout` seconds.
    """
    out = {STDOUT: bytearray(), STDERR: bytearray(), STATUS: bytearray()}
    label = f"{container.pod}: {command[0]}"
    for channel, data in chunks(container, command, timeout, stdin):
        out[channel] += data
        if len(out[channel]) > MAX_OUTPUT:
            raise ProviderError(f"{label} printed more than {MAX_OUTPUT >> 20} MiB")
    code = exit_code(bytes(out[STATUS]), label)
    return EtcdctlResult(code, out[STDOUT].decode(errors="replace"), out[STDERR].decode(errors="replace"))


def run_until(
    container: ExecTarget, command: Sequence[str], text: str, timeout: float, stdin: bytes = b""
) -> tuple[bool, str]:
    """Run a command in a TTY, and send Ctrl+C once it has printed `text`.

    A TTY is the only way to stop a process in a container that has no shell.

    Returns whether `text` was printed, and the tail of the output. Raises the same errors as `execute`.
    """
    query = [("container", container.name), ("stdin", "true"), ("stdout", "true"), ("tty", "true")]
    out = bytearray()
    printed = False
    label = f"{container.pod}: {command[0]}"
    with _running(container, command, query) as (remote, call):
        _send(remote, [stdin] if stdin else [], timeout)
        for channel, data in _receive(remote, call, label, time.monotonic() + timeout, timeout):
            if channel != STDOUT:
                continue
            out += data
            if not printed and text.encode() in out:
                printed = True
                _send(remote, [b"\x03"], timeout)
            del out[:-_OUTPUT_TAIL_BYTES]
    return printed, out.decode(errors="replace")


@contextlib.contextmanager
def _running(
    container: ExecTarget, command: Sequence[str], query: Sequence[tuple[str, str]]
) -> Iterator[tuple[Any, timed]]:
    """Start a command. Yield the websocket that carries its input and output, and its log entry."""
    path = f"/api/v1/namespaces/{container.namespace}/pods/{container.pod}/exec"
    remote = open_websocket(container.access, path, [*query, *(("command", word) for word in command)])
    try:
        with timed(LOG, f"exec in {container.namespace}/{container.pod}: {program_name(command)}") as call:
            yield remote, call
    finally:
        remote.shutdown()


def chunks(
    container: ExecTarget, command: Sequence[str], timeout: float, stdin: Iterable[bytes] = ()
) -> Iterator[tuple[int, bytes]]:
    """Run a command like `execute`, and yield (channel, data) pairs as they arrive. The status comes last."""
    query = [("container", container.name), ("stdout", "true"), ("stderr", "true")]
    query += [("stdin", "true")] if stdin else []
    deadline = time.monotonic() + timeout
    with _running(container, command, query) as (remote, call):
        _send(remote, stdin, timeout)
        yield from _receive(remote, call, f"{container.pod}: {command[0]}", deadline, timeout)


def _send(remote: Any, stdin: Iterable[bytes], timeout: float) -> None:
    """Send stdin. Send errors are ignored: if the command exits early, its status reports the reason."""
    remote.settimeout(timeout)
    with suppress(websocket.WebSocketException, OSError):
        for chunk in stdin:
            remote.send(bytes([STDIN]) + chunk, websocket.ABNF.OPCODE_BINARY)


def _receive(
    remote: Any, call: timed, label: str, deadline: float, timeout: float
) -> Iterator[tuple[int, bytes]]:
    """Yield (channel, data) for each frame until the command exits."""
    while (left := deadline - time.monotonic()) > 0:
        remote.settimeout(min(PING_INTERVAL, max(0.01, left)))
        try:
            opcode, frame = remote.recv_data_frame(control_frame=True)
        except websocket.WebSocketTimeoutException:
            with suppress(websocket.WebSocketException, OSError):
                remote.ping()
            continue
        except (websocket.WebSocketException, OSError) as error:
            raise ProviderError(f"{label}: connection lost: {sanitize(str(error), 100)}") from None
        if opcode == websocket.ABNF.OPCODE_CLOSE:
            return
        data = frame.data
        if opcode in _DATA_OPCODES and data and data[0] in (STDOUT, STDERR, STATUS):
            yield data[0], data[1:]
            if data[0] == STATUS and data[1:]:
                call.outcome = "no exit code"
                with suppress(NodeError):
                    call.outcome = f"exit {exit_code(data[1:], label)}"
                return
    raise ExecTimedOut(f"{label}: timed out after {timeout:g} s")


def exit_code(raw: bytes, what: str) -> int:
    """Return the exit code from an exec Status. Raises NodeError if the command did not start."""
    text = raw.decode(errors="replace")
    try:
        status = read_json(text)
        if status["status"] == "Success":
            return 0
        causes = (status.get("details") or {}).get("causes") or []
        codes = [c["message"] for c in causes if c.get("reason") == "ExitCode"]
        if codes:
            return int(codes[0])
        reason = str(status.get("message", ""))
    except ValueError, KeyError, TypeError:
        reason = text or "the connection closed without an exit status"
    # A container that has just exited is "not found" too.
    if "executable file" in reason and "not found" in reason:  # text of runc
        raise CommandNotFound(f"{what}: command not found in the pod")
    raise NodeError(f"{what}: {sanitize(reason, 160)}")
