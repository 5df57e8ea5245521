"""The names of the nodes on hosts. A name must never fit two hosts."""

from collections.abc import Collection, Container, Sequence
from urllib.parse import urlsplit

from etcdtui.model.cluster import Member
from etcdtui.providers.ssh.connection.hop import NODE_NAME, HostId
lazy from etcdtui.providers.ssh.host.host import Host


def name_after_members(hosts: Collection[Host], discovered: Container[HostId]) -> None:
    """If discovered hosts are named after their members, name the profile's own hosts likewise."""

    def has_member_name(host: Host) -> bool:
        is_discovered = host.id in discovered or host.name == host.etcd.member_name
        return is_discovered and host.address not in ("", host.name)

    if any(map(has_member_name, hosts)):
        for host in hosts:
            others = (other for other in hosts if other is not host)
            host.take_member_name(
                {word for h in others for word in (h.name, h.given_name, h.etcd.member_name)}
            )


def other_names(host: Host, hosts: Collection[Host]) -> tuple[str, ...]:
    """Return `Node.other_names`. Free hosts count too, because a plan may name them."""
    others = (other for other in hosts if other is not host)
    taken = {word for other in others for word in (other.name, other.given_name, *_possible_names(other))}
    return tuple(sorted(_possible_names(host) - taken - {""}))


def node_name(member: Member, members: Sequence[Member], hosts: Collection[Host]) -> str:
    """Return the member's name, or an empty string if it could be mistaken for another host."""
    taken = {link.hop.name for host in hosts for link in host.connection.chain()}
    taken |= {host.name for host in hosts}
    taken |= {word for other in members if other is not member for word in (other.name, *addresses_of(other))}
    is_usable = NODE_NAME.fullmatch(member.name) and member.name.lower() not in map(str.lower, taken)
    return member.name if is_usable else ""


def addresses_of(member: Member) -> list[str]:
    """Return the hosts in a member's URLs, starting with its peer URLs."""
    return [host for url in (*member.peer_urls, *member.client_urls) if (host := urlsplit(url).hostname)]


def _possible_names(host: Host) -> set[str]:
    return {host.address, host.connection.hop.host, host.etcd.member_name}
