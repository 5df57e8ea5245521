"""The host on which etcdtui runs: recognizes its addresses, and checks the access to its etcd."""

import socket
from collections.abc import Callable, Sequence

import psutil

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def resolve(name: str) -> set[str]:
    """Return the IP addresses of a host name; empty if it cannot be resolved."""
    try:
        return {str(entry[4][0]) for entry in socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)}
    except OSError, UnicodeError:
        return set()


def leads_here(hops: Sequence[Hop]) -> bool:
    """Return whether an SSH route ends on this machine."""
    last = hops[-1]
    addresses = resolve(last.host)
    if any((ip := parse_ip(address)) and ip.is_loopback for address in addresses):
        # Other ports on loopback are usually forwarded to other machines.
        return len(hops) == 1 and last.port == 22 and not last.proxy_command
    return any(entry.address in addresses for entries in psutil.net_if_addrs().values() for entry in entries)


def runs_same_etcd(local: EtcdHost, other: EtcdHost) -> bool:
    """Return whether an SSH host has turned out to be this machine, for example behind a NAT address."""
    is_same = other.etcd.settings == local.etcd.settings and other.latest.pid == local.latest.pid
    return other is not local and bool(local.etcd.peer_urls) and is_same


def require_etcd(host: EtcdHost, read_tls: Callable[[EtcdHost], object], *, may_be_free: bool) -> None:
    """Raise ProviderError unless the host's etcd can be watched. Asks for the sudo password if that helps.

    Args:
        read_tls: reads the client's TLS files.
        may_be_free: whether other hosts are known, so that this one need not have an etcd.
    """
    shell = host.shell

    def is_hidden() -> bool:
        return not host.etcd.is_known or not (host.etcd.client_urls or host.latest.pid)

    if error := host.unprobed():
        raise error
    if host.etcd.clusters:
        return
    if is_hidden() and not shell.has_passwordless_root():
        if not shell.unlock():
            raise _needs_root(host, "find etcd on this host")
        host.refresh()
    if not host.etcd.is_known and not may_be_free and host.etcd.clusters is None:
        why = host.etcd.why or "its member was removed"
        raise ProviderError(f"{host.name}: {why}", "use --ssh for an etcd on another host")
    try:
        read_tls(host)
    except NodeError:
        # For root, the file is missing. The diagnosis reports that, and the node can still be repaired.
        if not shell.has_passwordless_root():
            raise _needs_root(host, "read etcd's client certificate") from None


def require_root(host: EtcdHost) -> None:
    """Raise ProviderError unless the host's etcd can be changed. May ask for the sudo password."""
    if host.etcd.container is not None and not host.etcd.container.needs_root:
        # Only a change of its data needs root, and its planner says so.
        return
    if host.files.need_root and not host.shell.unlock():
        raise _needs_root(host, "change etcd on this host")


def _needs_root(host: EtcdHost, purpose: str) -> ProviderError:
    why = "sudo requires a password" if host.shell.root is Root.PASSWORD else "sudo is not available"
    problem = f"{host.name}: {host.connection.hop.user} needs root to {purpose}, and {why}"
    return ProviderError(problem, "run etcdtui with sudo or as root")
