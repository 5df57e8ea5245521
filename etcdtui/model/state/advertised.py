"""Handles members that advertise a loopback client URL, which is etcd's default."""

import ipaddress
from collections.abc import Iterable, Mapping
from urllib.parse import urlsplit

from etcdtui.model.cluster import Member, Reading

CLIENT_PORT = 2379


def parse_ip(host: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    """Return a host as an IP address; None for a host name."""
    try:
        return ipaddress.ip_address(host)
    except ValueError:
        return None


def is_loopback(url: str) -> bool:
    """Return whether a URL points to localhost or a loopback address."""
    host = (urlsplit(url).hostname or "").rstrip(".")
    address = parse_ip(host)
    return host == "localhost" or host.endswith(".localhost") if address is None else address.is_loopback


def advertises_loopback(member: Member | None) -> bool:
    """Return whether a member advertises only loopback client URLs."""
    return member is not None and bool(member.client_urls) and all(map(is_loopback, member.client_urls))


def is_elsewhere(member: Member, members: Iterable[Member], readings: Mapping[str, Reading]) -> bool:
    """Return whether a member's loopback client URL would reach the wrong machine from here.

    False if its peer URLs are also loopback, or if a member on the same host responds at a loopback URL.
    """
    hosts = peer_hosts(member)
    if not advertises_loopback(member) or not hosts or any(map(is_loopback, member.peer_urls)):
        return False
    here = {
        host
        for other in members
        for url in other.client_urls
        if is_loopback(url) and (reading := readings.get(url)) is not None and reading.answer is not None
        if reading.answer.member_id == other.id
        for host in peer_hosts(other)
    }
    return hosts.isdisjoint(here)


def peer_hosts(member: Member) -> set[str]:
    return {host for url in member.peer_urls if (host := urlsplit(url).hostname)}
