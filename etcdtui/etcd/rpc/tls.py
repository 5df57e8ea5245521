"""Connections that use Python's `ssl` module (OpenSSL) instead of gRPC's TLS library (BoringSSL).

See docs/decisions/0008-tls-relay.md.
"""

import base64
import re
import socket
import ssl
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.sockets import (
    IoTasks,
    Listener,
    address_of,
    delete_directory,
    make_directory,
    new_path,
    relay,
)

CONNECT_TIMEOUT = 5.0

_UNSUPPORTED_KEY_OIDS = (bytes.fromhex("06032b6570"), bytes.fromhex("06052b81040023"))
"""The DER-encoded object identifiers of Ed25519 and P-521, which gRPC does not support in a handshake."""


def server_name(target: Target) -> str:
    """Return the host name to verify in the server's certificate, or an empty string if there is none."""
    if target.tls is not None and target.tls.server_name:
        return target.tls.server_name
    try:
        return urlsplit(target.url if "//" in target.url else f"//{target.url}").hostname or ""
    except ValueError:
        return ""


def is_unix(target: Target) -> bool:
    return target.address.startswith("unix:")


def needs_relay(tls: ClientTls) -> bool:
    """Return whether gRPC cannot use these settings: verification is off, or a key type is unsupported."""
    if not tls.verify:
        return True
    for body in re.findall(rb"CERTIFICATE-----([^-]+)-----END", tls.ca + tls.cert):
        with suppress(ValueError):
            der = base64.b64decode(body)
            if any(oid in der for oid in _UNSUPPORTED_KEY_OIDS):
                return True
    return False


def connect(
    target: Target,
    tasks: IoTasks,
    timeout: float = CONNECT_TIMEOUT,
    protocol: str = "h2",
    *,
    verify: bool = False,
) -> socket.socket:
    """Connect to the endpoint, with TLS if the target uses it. Raises OSError or ValueError.

    Args:
        tasks: closing them shuts the connection down, also while it is being opened.
        timeout: applies to the connection attempt, the handshake, and each later read and write.
        protocol: the protocol to offer with ALPN.
        verify: whether to verify the server's certificate, unless the target disables verification. Required
            if a secret is sent or the response is trusted.
    """
    tls = target.tls
    context = _context(tls, protocol, verify=verify and tls.verify) if tls is not None else None
    connection = _open_socket(target, tasks, timeout)
    if context is None:
        return connection
    name = server_name(target) or None
    secure = tasks.own(context.wrap_socket(connection, server_hostname=name, do_handshake_on_connect=False))
    try:
        secure.do_handshake()
    except BaseException:
        secure.close()
        raise
    return secure


def _open_socket(target: Target, tasks: IoTasks, timeout: float) -> socket.socket:
    if is_unix(target):
        return tasks.connect(target.address.removeprefix("unix:"), timeout)
    host, _, port = target.address.rpartition(":")
    return tasks.connect((host.strip("[]"), int(port)), timeout)


def _context(tls: ClientTls, protocol: str, *, verify: bool) -> ssl.SSLContext:
    """Return a context that accepts the same certificates as etcdctl."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # Go trusts any certificate in the CA file, not only a root.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    if not verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    elif tls.ca:
        context.load_verify_locations(cadata=tls.ca.decode())
    else:
        context.load_default_certs()
    context.set_alpn_protocols([protocol])
    if tls.cert:
        tls.load_into(context)
    return context


class Relay:
    """A private unix socket that accepts plain gRPC and forwards it to an endpoint over TLS.

    Raises OSError if the socket cannot be created.
    """

    def __init__(self, target: Target) -> None:
        self.error = ""
        """The error of the last failed connection. gRPC itself only sees the unix socket close."""
        self._target = target
        self._directory = make_directory()
        self._listener = Listener(new_path(self._directory), self._serve)
        self.address = address_of(self._listener.path)

    def close(self) -> None:
        self._listener.close()
        delete_directory(self._directory)

    def _serve(self, local: socket.socket) -> None:
        with local:
            try:
                with connect(self._target, self._listener.tasks, verify=True) as remote:
                    self.error = ""
                    relay(local, remote)
            except (OSError, ValueError) as error:
                self.error = str(error)
