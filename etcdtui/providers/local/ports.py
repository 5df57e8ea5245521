"""Finds free ports for new nodes and identifies the process that uses a port."""

import errno
import os
import random
import re
import socket
import time
from collections.abc import Mapping
from itertools import islice
from urllib.parse import urlsplit

import psutil

from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError

VARIABLE = "ETCDTUI_PORTS"
_RANGE = range(20000, 32000)
"""Default port range. It is below the ephemeral ports of Linux and macOS, so outgoing connections cannot take
the ports of a stopped cluster.
"""
_chosen_at: dict[int, float] = {}
"""When this process last chose each port. The ports of a stopped node look free, so recent ones come last."""


def port_range(environ: Mapping[str, str]) -> range:
    """Return the port range for new nodes from ``ETCDTUI_PORTS``, or the default range.

    The ports of a stopped cluster look free, so another cluster could choose them. Users who share a machine
    can prevent that with separate ranges.

    Raises UsageError if the variable is not a valid port range.
    """
    given = environ.get(VARIABLE, "")
    if not given:
        return _RANGE
    match = re.fullmatch(r"(\d{1,5})-(\d{1,5})", given)
    first, last = (int(match[1]), int(match[2])) if match else (0, 0)
    if not 0 < first <= last < 65536:
        raise UsageError(f"{VARIABLE}={given!r}: expected FIRST-LAST, such as 20000-31999")
    return range(first, last + 1)


def free_ports(count: int) -> list[int]:
    """Return `count` random unused loopback ports, or fewer if there are not enough.

    Raises UsageError if ``ETCDTUI_PORTS`` is invalid.
    """
    return choose_ports(port_range(os.environ), count)


def choose_ports(ports: range, count: int) -> list[int]:
    """Return up to `count` random unused loopback ports from a range."""
    candidates = sorted(random.sample(ports, len(ports)), key=lambda port: _chosen_at.get(port, 0))
    chosen = list(islice((port for port in candidates if not is_taken(port)), count))
    _chosen_at.update(dict.fromkeys(chosen, time.monotonic()))
    return chosen


def port_of(url: str) -> int:
    return urlsplit(url).port or 0


def is_taken(port: int) -> bool:
    """Return whether a loopback port is in use."""
    with socket.socket() as sock:
        # etcd (like every Go server) sets SO_REUSEADDR, so ports in TIME_WAIT are usable.
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            sock.bind(("127.0.0.1", port))
        except OSError as error:
            if error.errno in (errno.EADDRINUSE, errno.EACCES):
                return True
            raise
    return False


def accepts(port: int) -> bool:
    """Return whether a loopback port accepts connections."""
    with suppress(OSError), socket.create_connection(("127.0.0.1", port), timeout=0.2):
        return True
    return False


def port_user(port: int) -> str:
    """Describe the process that uses a port, e.g. ``pid 71 (nginx)``. Slow; the text is untrusted."""
    # Without root, Linux hides the sockets of other users' processes and macOS hides all of them.
    with suppress(psutil.Error):
        for conn in psutil.net_connections("tcp"):
            if conn.laddr and conn.laddr.port == port and conn.pid is not None:
                command = psutil.Process(conn.pid).cmdline()
                program = f" ({command[0].rsplit('/', 1)[-1]})" if command else ""
                return f"pid {conn.pid}{program}"
    return "another process"
