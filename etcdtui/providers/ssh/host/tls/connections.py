"""Watches the connections to etcd's client ports. Neither etcd nor the kernel knows which of them use TLS."""

import ipaddress
import re
from collections.abc import Collection
from typing import NamedTuple

from etcdtui.model.observed.connections import ClientConnection
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

_WATCH = Script(script_file(__name__, "connections.sh"), needs="sleep", optional="perl python3 ss")
_SOCKET = re.compile(r"^\d+\s+\d+\s+(\S+):(\d+)\s+(\S+):(\d+)(.*(?:\n\s.*)?)", re.MULTILINE)  # text of ss
_OWNER = re.compile(r'users:\(\("(.*?)",pid=(\d+)')  # text of ss

_End = tuple[str, int]
"""An IP address and a port."""


class _Socket(NamedTuple):
    program: str
    pid: int | None
    idle: float
    largest_packet: int


def client_connections(host: EtcdHost, ports: Collection[int], seconds: int) -> tuple[ClientConnection, ...]:
    """See `HostAccess.client_connections`."""
    host.shell.unlock()
    argv = script(_WATCH, str(seconds), *map(str, ports))
    result = host.shell.run_privileged(argv, timeout=seconds + 30)
    what = f"{host.name}: watching a port needs root, ss, and python3 or perl"
    return parse_connections(checked(result, what).text, ports)


def parse_connections(output: str, ports: Collection[int]) -> tuple[ClientConnection, ...]:
    first, packets, last = re.split(r"(?m)^@$", output)
    before, after = _sockets(first), _sockets(last)

    has_tls = dict[tuple[_End, _End], bool]()
    for line in packets.split("\n"):
        if line:
            source, sender, target, port, kind = line.split()
            ends = (
                (_address(bytes.fromhex(target)), int(port)),
                (_address(bytes.fromhex(source)), int(sender)),
            )
            # A packet from the middle of a long record has no header.
            has_tls[ends] = has_tls.get(ends, False) or kind == "1"

    # Any other connection that has sent nothing was opened or closed just outside of the watch.
    lasting = [ends for ends in after if ends in before and ends[0][1] in ports]
    unlisted = _Socket("", None, 0.0, 0)
    connections = []
    for server, client in dict.fromkeys((*has_tls, *lasting)):
        near = after.get((server, client), unlisted)
        far = after.get((client, server)) or before.get((client, server), unlisted)
        connections.append(
            ClientConnection(
                client[0], server, far.program, far.pid, has_tls.get((server, client)), near.idle,
                near.largest_packet,
            )
        )  # fmt: skip
    return tuple(connections)


def _sockets(listing: str) -> dict[tuple[_End, _End], _Socket]:
    """Return the sockets by their local and their remote end."""
    sockets = {}
    for local, port, remote, remote_port, details in _SOCKET.findall(listing):
        owner = _OWNER.search(details)
        numbers = dict(re.findall(r"\b(lastrcv|rcvmss):(\d+)", details))  # text of ss
        sockets[(_address(local), int(port)), (_address(remote), int(remote_port))] = _Socket(
            owner[1] if owner else "",
            int(owner[2]) if owner else None,
            int(numbers.get("lastrcv", 0)) / 1000,
            int(numbers.get("rcvmss", 0)),
        )
    return sockets


def _address(given: str | bytes) -> str:
    """Return one spelling of an address. A socket on ``::`` shows its IPv4 clients as IPv6 addresses."""
    address = ipaddress.ip_address(given.partition("%")[0].strip("[]") if isinstance(given, str) else given)
    return str(getattr(address, "ipv4_mapped", None) or address)
