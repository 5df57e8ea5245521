"""Selects the hosts whose etcd may not be the member. It reads nothing, because it runs with every poll."""

from collections.abc import Collection

from etcdtui.providers.parts.reading import Polled
lazy from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def is_in_doubt(host: EtcdHost, hosts: Collection[EtcdHost], polled: Polled) -> bool:
    """Return whether the IDs in the data of a host's etcd have to be read."""
    etcd = host.etcd
    if not polled.members:
        return polled.lacks_member_list and host.is_unconfirmed
    if not (polled.cluster_id and etcd.is_plain and etcd.data_dir) or etcd.found or host.is_vacant:
        return False

    urls = {*etcd.peer_urls, *etcd.client_urls}
    own = [member for member in polled.members if urls & {*member.peer_urls, *member.client_urls}]
    if any(member.id in polled.answering for member in own):
        return False
    if host.is_unconfirmed or (host.may_be_leftover and not own):
        return True

    is_member_missing = any(member.id not in polled.answering for member in polled.members)
    if own:
        # The unit of an earlier cluster has the same URLs. It stands out if the others run without one.
        siblings = [other for other in hosts if other is not host and other.etcd.peer_urls]
        return bool(etcd.unit and siblings) and not any(other.etcd.unit for other in siblings)
    return is_member_missing and not host.available
