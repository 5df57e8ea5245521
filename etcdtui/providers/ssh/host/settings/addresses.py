"""Finds a host's names and addresses, and adapts another member's settings to them."""

import re
from collections.abc import Mapping, Sequence
from urllib.parse import urlsplit, urlunsplit

from etcdtui.errors import NodeError
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.host import Host
from etcdtui.suggestions import Option

_HOSTNAME = Script("hostname 2>/dev/null || uname -n", needs="uname", optional="hostname")
_ADDRESSES = Script(
    "PATH=$PATH:/sbin; ip -o addr show scope global | awk '{ print $4 }' | grep . || hostname -I",
    needs="awk grep",
    optional="hostname ip",
)


def adapt_to_host(value: str, names: Mapping[str, str]) -> str:
    """Adapt a setting to another host by replacing whole hostnames and addresses in it."""
    for old, new in names.items():
        if old and old != new:
            value = re.sub(rf"(?<![\w.-]){re.escape(old)}(?![\w-])", new.replace("\\", ""), value)
    return value


def with_host(url: str, address: str) -> str:
    parts = urlsplit(url)
    name = bracketed(address)
    return urlunsplit(parts._replace(netloc=f"{name}:{parts.port}" if parts.port else name))


def matching_address(host: Host, sibling: Host, url: str) -> str:
    """Return the address of `host` that corresponds to the address that `sibling` uses in `url`.

    Raises NodeError if the host has no address in the same network.
    """
    url_host = urlsplit(url).hostname or ""
    if url_host == sibling.connection.hop.host.lower() and not host.connection.is_local:
        return host.connection.hop.host
    if url_host == sibling.given_name.lower():
        return host.given_name
    theirs = hostname(sibling)
    ours = hostname(host)
    if theirs and ours and url_host.partition(".")[0] == theirs.partition(".")[0].lower():
        return ours.partition(".")[0] + url_host[len(url_host.partition(".")[0]) :]
    address = closest_address(url_host, host_addresses(host))
    if not address:
        raise NodeError(
            f"{host.name}: its peer address is unknown ({sibling.name} has {url})",
            f"use {Option('peer_urls')} and start etcd there yourself",
        )
    return address


def hostname(host: Host) -> str:
    return host.shell.run(script(_HOSTNAME)).text.strip()


def host_addresses(host: Host) -> tuple[str, ...]:
    """Return the host's IP addresses, without loopback and link-local ones."""
    return tuple(word.partition("/")[0] for word in host.shell.run(script(_ADDRESSES)).text.split())


def closest_address(like: str, addresses: Sequence[str]) -> str:
    """Return the address that shares the longest prefix with `like`, at least /16 (IPv6: /48).

    Empty if none.
    """
    if (reference := parse_ip(like)) is None:
        return ""
    best = ("", 15 if reference.version == 4 else 47)
    for text in addresses:
        if (address := parse_ip(text)) is None:
            continue
        if address.version == reference.version:
            common = reference.max_prefixlen - (int(reference) ^ int(address)).bit_length()
            if common > best[1]:
                best = (text, common)
    return best[0]


def member_name(host: str, members: dict[str, str], taken: set[str]) -> str:
    """Choose the ``--name`` of a new member, following the naming pattern of the existing members.

    Args:
        host: the node that the new member will run on.
        members: member names by node.
        taken: names that are already in use.
    """
    is_like_others = parse_ip(host) is None or all(map(parse_ip, members))
    if is_like_others and all(node == name for node, name in members.items()) and host not in taken:
        return host
    numbered = [m for name in members.values() if (m := re.fullmatch(r"(.*?)(\d+)", name))]
    stems = {m.group(1) for m in numbered}
    if len(numbered) == len(members) and len(stems) == 1:
        stem = stems.pop()
        last = max(int(m.group(2)) for m in numbered)
        return next(name for n in range(last + 1, last + 99) if (name := f"{stem}{n}") not in taken)
    return host
