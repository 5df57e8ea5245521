"""Opens connections to the API server for requests and websockets, through a proxy if one is set."""

import re
import socket
import ssl
from contextlib import ExitStack
from functools import partial
from typing import Any
from urllib.parse import urlsplit

lazy import urllib3
lazy from kubernetes.client.rest import RESTClientObject
lazy from urllib3 import exceptions

from etcdtui.debug_log import logger, suppress
from etcdtui.etcd.sockets import IoTasks, relay
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.client import client_context
from etcdtui.providers.kube.connection.proxy import SOCKS

LOG = logger("kube")
CONNECT_TIMEOUT = 3.0
"""Timeout in seconds for establishing a connection."""


def connection_pools(configuration: Any, tasks: IoTasks) -> Any:
    """Return the library's pool manager, changed to create a new `client_context` per connection.

    Closing `tasks` shuts down every connection, even during its handshake.
    """
    pools = RESTClientObject(configuration).pool_manager
    pools.pool_classes_by_scheme = {
        scheme: _pool(usual, configuration, tasks) for scheme, usual in pools.pool_classes_by_scheme.items()
    }
    return pools


def _pool(usual: Any, configuration: Any, tasks: IoTasks) -> Any:
    class Connection(usual.ConnectionCls):  # type: ignore[misc]
        def connect(self) -> None:
            self.ssl_context = client_context(configuration.ssl_ca_cert, verify=configuration.verify_ssl)
            with ExitStack() as self.handshake:
                super().connect()
            # Keep the socket: http.client drops its reference if the server closes the connection after the
            # response.
            self.wire = tasks.own(self.sock)

        def _new_conn(self) -> socket.socket:
            uses_socks = (configuration.proxy or "").startswith(SOCKS)
            connected: socket.socket = super()._new_conn() if uses_socks else _open_socket(self, tasks)
            # TLS detaches the socket, so only a duplicate can interrupt the handshake.
            tasks.own(self.handshake.enter_context(connected.dup()))
            if configuration.proxy_ssl_context is None:
                return connected
            name = urlsplit(configuration.proxy).hostname
            return _bridge_tls(
                configuration.proxy_ssl_context.wrap_socket(connected, server_hostname=name), tasks
            )

    return type("Pool", (usual,), {"ConnectionCls": Connection})


def _open_socket(connection: Any, tasks: IoTasks) -> socket.socket:
    """Open the socket of a urllib3 connection, and raise the errors that urllib3 expects."""
    try:
        return tasks.connect((connection._dns_host.strip("[]"), connection.port), connection.timeout)
    except socket.gaierror as error:
        raise exceptions.NameResolutionError(connection.host, connection, error) from error
    except TimeoutError as error:
        raise exceptions.ConnectTimeoutError from error
    except OSError as error:
        raise exceptions.NewConnectionError(connection, str(error)) from error


def close_pools(pools: Any) -> None:
    """Close idle connections now, and busy ones after their response. `clear` only forgets them."""
    for key in pools.pools.keys():  # noqa: SIM118  # the container is not iterable
        pools.pools[key].close()


def connected_socket(configuration: Any, tasks: IoTasks, timeout: float) -> socket.socket:
    """Return a socket connected to the API server, for a websocket. Raises one of `connection_errors`."""
    pools = connection_pools(configuration, tasks)
    server = urlsplit(configuration.host)
    connection = pools.connection_from_url(configuration.host)._new_conn()
    connection.timeout = timeout
    if getattr(pools, "proxy", None) is not None:
        port = server.port or (443 if server.scheme == "https" else 80)
        host = server.hostname or ""
        connection.set_tunnel(bracketed(host), port, pools.proxy_headers)
    try:
        connection.connect()
    except BaseException:
        connection.close()
        raise
    sock: socket.socket = connection.sock
    sock.settimeout(timeout)
    with suppress(OSError):
        # Disable Nagle's algorithm, because both sides send small frames.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    # Detach the socket, or the connection would close it when it is garbage collected.
    connection.sock = None
    return sock


def _bridge_tls(proxy: ssl.SSLSocket, tasks: IoTasks) -> socket.socket:
    """Return a plain socket whose data is relayed through the TLS connection to the proxy.

    This is needed because Python cannot wrap a TLS socket in another TLS socket.
    """
    near, far = socket.socketpair()
    if tasks.spawn("proxy", partial(_copy, far, tasks.own(proxy))).cancelled():
        far.close()
        proxy.close()
    return near


def _copy(near: socket.socket, proxy: ssl.SSLSocket) -> None:
    with near, proxy, suppress(OSError):
        relay(near, proxy)


def connection_errors() -> tuple[type[Exception], ...]:
    """Return the exception types of a failed connection. `ValueError` is raised for invalid hostnames."""
    return (urllib3.exceptions.HTTPError, OSError, ValueError)


def reason_of(error: Exception) -> str:
    """Return the cause of a connection failure, without urllib3's wrapper text."""
    if isinstance(error, urllib3.exceptions.ProxyError):
        return f"its proxy: {reason_of(error.original_error)}"
    if isinstance(error, urllib3.exceptions.NewConnectionError):
        reason = re.sub(r"^\[Errno -?\d+\] ", "", str(error).rpartition(": ")[2])  # text of urllib3
        return sanitize(reason, 200)
    if isinstance(error, urllib3.exceptions.ConnectTimeoutError | urllib3.exceptions.ReadTimeoutError):
        return "no answer in time"
    return sanitize(str(error), 200) or type(error).__name__
