"""Opens connections to the API server for requests and websockets, through a proxy if one is set."""

from __future__ import annotations

import re
import socket
import ssl
import threading
from typing import Any
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.etcd.sockets import relay
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.client import client_context

CONNECT_TIMEOUT = 3.0
"""Timeout in seconds for establishing a connection."""


def connection_pools(configuration: Any) -> Any:
    """Return the library's pool manager, changed to create a new `client_context` per connection."""
    from kubernetes.client.rest import RESTClientObject

    pools = RESTClientObject(configuration).pool_manager
    pools.pool_classes_by_scheme = {
        scheme: _pool(usual, configuration) for scheme, usual in pools.pool_classes_by_scheme.items()
    }
    return pools


def _pool(usual: Any, configuration: Any) -> Any:
    class Connection(usual.ConnectionCls):  # type: ignore[misc]
        def connect(self) -> None:
            self.ssl_context = client_context(configuration.ssl_ca_cert, verify=configuration.verify_ssl)
            super().connect()
            # Keep the socket: http.client drops its reference if the server closes the connection after the
            # response.
            self.wire = self.sock

        def _new_conn(self) -> socket.socket:
            connected: socket.socket = super()._new_conn()
            if configuration.proxy_ssl_context is None:
                return connected
            name = urlsplit(configuration.proxy).hostname
            return _bridge_tls(configuration.proxy_ssl_context.wrap_socket(connected, server_hostname=name))

    return type("Pool", (usual,), {"ConnectionCls": Connection})


def connected_socket(configuration: Any, timeout: float) -> socket.socket:
    """Return a socket connected to the API server, for a websocket. Raises one of `connection_errors`."""
    pools = connection_pools(configuration)
    server = urlsplit(configuration.host)
    connection = pools.connection_from_url(configuration.host)._new_conn()
    connection.timeout = timeout
    if getattr(pools, "proxy", None) is not None:
        port = server.port or (443 if server.scheme == "https" else 80)
        host = server.hostname or ""
        connection.set_tunnel(f"[{host}]" if ":" in host else host, port, pools.proxy_headers)
    connection.connect()
    sock: socket.socket = connection.sock
    sock.settimeout(timeout)
    with suppress(OSError):
        # Disable Nagle's algorithm, because both sides send small frames.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    # Detach the socket, or the connection would close it when it is garbage collected.
    connection.sock = None
    return sock


def _bridge_tls(proxy: ssl.SSLSocket) -> socket.socket:
    """Return a plain socket whose data is relayed through the TLS connection to the proxy.

    This is needed because Python cannot wrap a TLS socket in another TLS socket.
    """
    near, far = socket.socketpair()
    threading.Thread(target=_copy, args=(far, proxy), name="etcdtui-proxy", daemon=True).start()
    return near


def _copy(near: socket.socket, proxy: ssl.SSLSocket) -> None:
    with near, proxy, suppress(OSError):
        relay(near, proxy)


def connection_errors() -> tuple[type[Exception], ...]:
    """Return the exception types of a failed connection. `ValueError` is raised for invalid hostnames."""
    import urllib3

    return (urllib3.exceptions.HTTPError, OSError, ValueError)


def reason_of(error: Exception) -> str:
    """Return the cause of a connection failure, without urllib3's wrapper text."""
    import urllib3

    if isinstance(error, urllib3.exceptions.ProxyError):
        return f"its proxy: {reason_of(error.original_error)}"
    if isinstance(error, urllib3.exceptions.NewConnectionError):
        reason = re.sub(r"^\[Errno -?\d+\] ", "", str(error).rpartition(": ")[2])  # text of urllib3
        return sanitize(reason, 200)
    if isinstance(error, urllib3.exceptions.ConnectTimeoutError | urllib3.exceptions.ReadTimeoutError):
        return "no answer in time"
    return sanitize(str(error), 200) or type(error).__name__
