"""Requests ``/readyz`` or ``/version`` of a Kubernetes API server from its own host.

The server's certificate is only checked for expiry. The request has no secret, and does not leave the host.
"""

import contextlib
import re
import ssl
import time
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from cryptography import x509

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError
from etcdtui.etcd.access import ClientTls
from etcdtui.providers.ssh.connection.connection import ChannelException
from etcdtui.providers.ssh.host.host import Host

KeyPair = tuple[str, str]
"""Paths of a client certificate and its key on the host."""

TIMEOUT = 6.0
"""Timeout in seconds. Without etcd, each of the server's two etcd checks takes 2 s."""
DENIED = (401, 403)
_MAX_RESPONSE = 65536
_FORWARDING_FORBIDDEN = 1


class Response(NamedTuple):
    """The answer of an API server."""

    status: int = 0
    """The HTTP status; 0 without a response."""
    failed: tuple[str, ...] = ()
    """Names of the failed checks."""
    expires: float | None = None
    """The Unix time at which the serving certificate expires."""
    version: tuple[int, ...] | None = None
    """The major and minor version in the answer of ``/version``."""


def request(host: Host, url: str, key_pairs: Iterable[KeyPair]) -> Response:
    """Ask anonymously, and if that is denied, with each client certificate. Raises ProviderError."""
    response = _get(host, url, None)
    for key_pair in key_pairs:
        if response.status in DENIED:
            with suppress(NodeError):
                response = _get(host, url, key_pair)
    return response


def parse_response(data: bytes, expires: float | None) -> Response:
    """Parse an HTTP response with its status line."""
    status = re.match(rb"HTTP/[\d.]+ (\d{3})\b", data)
    failed = re.findall(rb"^\[-\]([!-~]+) failed", data, re.MULTILINE)
    version = re.search(rb'"gitVersion": *"v(\d{1,3})\.(\d{1,3})', data)
    checks = tuple(name.decode() for name in failed)
    numbers = version and tuple(map(int, version.groups()))
    return Response(int(status[1]) if status else 0, checks, expires, numbers)


def _get(host: Host, url: str, key_pair: KeyPair | None) -> Response:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if key_pair is not None:
        try:
            ClientTls(cert=host.shell.read(key_pair[0]), key=host.shell.read(key_pair[1])).load_into(context)
        except OSError:
            raise NodeError(f"{host.name}: {key_pair[0]}: damaged certificate or key") from None
    parts = urlsplit(url)
    timeout = TIMEOUT * host.connection.time_factor
    try:
        channel = host.connection.channel(parts.hostname or "", parts.port or 0, timeout)
    except ChannelException as refusal:
        return _get_with_curl(host, url, key_pair) if refusal.code == _FORWARDING_FORBIDDEN else Response()
    with contextlib.closing(channel):
        return _exchange(channel, context, parts.path, time.monotonic() + timeout)


def _exchange(channel: Any, context: ssl.SSLContext, path: str, deadline: float) -> Response:
    # An SSH channel is not a socket, so TLS has to run on buffers.
    incoming = ssl.MemoryBIO()
    outgoing = ssl.MemoryBIO()
    tls = context.wrap_bio(incoming, outgoing)

    def complete[T](operation: Callable[[], T]) -> T:
        while (left := deadline - time.monotonic()) > 0:
            with suppress(ssl.SSLWantReadError):
                return operation()
            channel.settimeout(left)
            if outgoing.pending:
                channel.sendall(outgoing.read())
            if not incoming.write(channel.recv(_MAX_RESPONSE)):
                raise EOFError
        raise TimeoutError

    data = b""
    expires = None
    with suppress(OSError, EOFError, ValueError):
        complete(tls.do_handshake)
        certificate = x509.load_der_x509_certificate(tls.getpeercert(binary_form=True) or b"")
        expires = certificate.not_valid_after_utc.timestamp()
        tls.write(f"GET {path} HTTP/1.0\r\nUser-Agent: etcdtui\r\n\r\n".encode())
        while len(data) < _MAX_RESPONSE and (part := complete(tls.read)):
            data += part
    return parse_response(data, expires)


def _get_with_curl(host: Host, url: str, key_pair: KeyPair | None) -> Response:
    argv = ["env", "curl", "-q", "-gikvs", "--noproxy", "*", "--max-time", f"{TIMEOUT:g}", url]
    if key_pair is None:
        result = host.shell.run(argv)
    else:
        result = host.shell.run_privileged([*argv, "--cert", key_pair[0], "--key", key_pair[1]])
    if result.code == 127:
        raise NodeError("sshd does not allow forwarding, and curl is not installed")
    if result.code == 58:
        raise NodeError("sshd does not allow forwarding, and curl cannot load the client key")
    expires = None
    if match := re.search(r"expire date: (.* GMT)", result.err):
        with suppress(ValueError):
            expires = ssl.cert_time_to_seconds(match[1])
    return parse_response(result.out, expires)
