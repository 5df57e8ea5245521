"""TLS connections of our own, beside gRPC's."""

from __future__ import annotations

import socket
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from etcdtui.etcd.access import ClientTls, Target

if TYPE_CHECKING:
    import ssl

_CONNECT_TIMEOUT = 5.0
"""Seconds for each part of connecting."""


def host_of(url: str) -> str:
    """Return the host in a client URL or in ``host:port``; empty when there is none."""
    try:
        return urlsplit(url if "//" in url else f"//{url}").hostname or ""
    except ValueError:
        return ""


def server_name(target: Target) -> str:
    """Return the name that the server's certificate must have; empty when there is none."""
    return (target.tls.server_name if target.tls is not None else "") or host_of(target.url)


def is_unix(target: Target) -> bool:
    """Return whether a target is dialed at a unix socket."""
    return target.address.startswith("unix:")


def connect(
    target: Target, timeout: float = _CONNECT_TIMEOUT, protocol: str = "h2", *, verify: bool = False
) -> socket.socket:
    """Return a connection to the endpoint, with TLS where it wants that. Raises OSError or ValueError.

    Args:
        timeout: seconds for each part of connecting, and for each reading and writing later.
        verify: whether to verify the certificate; not needed if nothing secret is sent and no answer trusted.
    """
    tls = target.tls
    context = _context(tls, protocol, verify=verify and tls.verify) if tls is not None else None
    if target.address.startswith("unix:"):
        connection = socket.socket(socket.AF_UNIX)
        connection.settimeout(timeout)
        connection.connect(target.address.removeprefix("unix:"))
    else:
        host, _, port = target.address.rpartition(":")
        name: Any = host.strip("[]")
        # Python takes a while to import what finds out that such a name needs no encoding.
        name = name.encode() if name.isascii() else name
        connection = socket.create_connection((name, int(port)), timeout)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if context is None:
        return connection
    return context.wrap_socket(connection, server_hostname=server_name(target) or None)


def _context(tls: ClientTls, protocol: str, *, verify: bool) -> ssl.SSLContext:
    """Return a TLS context like gRPC's."""
    import ssl

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    if not verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    elif tls.ca:
        context.load_verify_locations(cadata=tls.ca.decode())
    else:
        context.load_default_certs()
    context.set_alpn_protocols([protocol])
    if tls.cert:
        tls.show_in(context)
    return context
