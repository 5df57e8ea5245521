"""Prepares the replacement of a stopped, manually started member that is only partly there."""

from collections.abc import Mapping

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.providers.ssh.host.detect.detection import is_configured
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.new_host_install import is_wiped
from etcdtui.providers.ssh.stopped.copies import Wanted
from etcdtui.providers.ssh.stopped.examination import Examination, siblings_among
from etcdtui.providers.ssh.stopped.given import locate


def locate_replaced(hosts: Mapping[str, EtcdHost], state: ClusterState, row: EndpointRow) -> bool:
    """See `HostAccess.locate_replaced`."""
    host = hosts.get(row.node.name) if row.node is not None else None
    if host is None or row.member is None or state.leader_id is None or is_configured(host.configured):
        return False
    others = [other for other in hosts.values() if other is not host]
    if not siblings_among(others):
        return False

    if host.etcd.found is not None:
        # The first search may have run before the other members' paths were known.
        service, _ = Examination(host, others, Wanted((row.member,), state.cluster_id or 0)).run()
        if service is None or service.found is None:
            return False

        # Only the data in the member's own place is archived. The new member must not move into a backup.
        place, directories = service.found.place, service.found.directories
        host.unused_copies = tuple(path for path in directories if path != place)
        if place:
            return place != host.etcd.data_dir and locate(hosts, state, row, place, "")
        host.unsearched = f"it was found in {', '.join(directories)}"
        host.refresh()
        return True

    if is_wiped(host):
        host.rule_out()
        return True
    return False
