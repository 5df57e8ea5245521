"""Opens the TCP connection to an SSH server."""

import errno
import ipaddress
import os
import select
import socket
import threading
import time
from contextlib import suppress
from typing import Any

import psutil

from etcdtui.providers.ssh.connection.hop import CLOSE_CHECK_INTERVAL, Hop

_FAMILIES = {"inet": socket.AF_INET, "inet6": socket.AF_INET6}


class _QuickAckSocket(socket.socket):
    """A jump host's sshd uses Nagle's algorithm, so each delayed ACK would hold its next packet for 40 ms."""

    def recv(self, size: int, flags: int = 0, /) -> bytes:
        # The option exists only on Linux, and the kernel clears it again.
        with suppress(AttributeError, OSError):
            self.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)
        return super().recv(size, flags)


def dial(hop: Hop, closed: threading.Event) -> socket.socket:
    """Connect to the first reachable address of a host, unless `closed` is set meanwhile. Raises OSError."""
    problem = OSError(errno.EADDRNOTAVAIL, "no address")
    family = _FAMILIES.get(hop.family, socket.AF_UNSPEC)
    try:
        addresses = socket.getaddrinfo(hop.host, hop.port, family, socket.SOCK_STREAM)
    except socket.gaierror:
        if family:
            raise OSError(errno.EADDRNOTAVAIL, f"no address for AddressFamily {hop.family}") from None
        raise
    for kind, _, _, _, address in addresses:
        sock = _QuickAckSocket(kind, socket.SOCK_STREAM)
        try:
            if hop.bind_address or hop.bind_interface:
                sock.bind((_source_address(hop, kind), 0))
            _connect(sock, address, hop.connect_timeout, closed)
        except OSError as error:
            problem = error
            sock.close()
            continue
        # Disable Nagle's algorithm: through two servers, a request then takes 2 ms instead of 44 ms.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return sock
    raise problem


def _connect(sock: socket.socket, address: Any, timeout: float, closed: threading.Event) -> None:
    deadline = time.monotonic() + timeout
    poll = select.poll()
    sock.setblocking(False)  # noqa: FBT003  (takes no keyword)
    with suppress(BlockingIOError):
        sock.connect(address)
    poll.register(sock, select.POLLOUT)
    while not poll.poll(CLOSE_CHECK_INTERVAL * 1000):
        if closed.is_set() or time.monotonic() > deadline:
            raise TimeoutError
    if code := sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
        raise OSError(code, os.strerror(code))
    sock.settimeout(timeout)


def is_loopback(sock: object) -> bool:
    """Return whether a socket is connected to a loopback address."""
    if not isinstance(sock, socket.socket) or sock.family not in _FAMILIES.values():
        return False
    return ipaddress.ip_address(sock.getpeername()[0].partition("%")[0]).is_loopback


def _source_address(hop: Hop, kind: int) -> str:
    """Return the local address to bind to. Raises OSError if there is none in this address family."""
    if hop.bind_address:
        try:
            addresses = socket.getaddrinfo(hop.bind_address, None, kind, socket.SOCK_STREAM)
        except socket.gaierror:
            addresses = []
        usable = [str(address[0]) for _, _, _, _, address in addresses]
    else:
        interface = psutil.net_if_addrs().get(hop.bind_interface, [])
        usable = [entry.address for entry in interface if entry.family == kind]
        usable.sort(key=_is_local)
    if not usable:
        option = (
            f"BindAddress {hop.bind_address}" if hop.bind_address else f"BindInterface {hop.bind_interface}"
        )
        raise OSError(errno.EADDRNOTAVAIL, f"no address for {option}")
    return usable[0]


def _is_local(address: str) -> bool:
    plain = ipaddress.ip_address(address.partition("%")[0])
    return plain.is_loopback or plain.is_link_local
