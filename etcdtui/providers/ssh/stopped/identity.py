"""Decides whether the etcd that a host runs is the cluster's member. Only the IDs in its data show that.

A package's unit starts an empty etcd on localhost at every boot. While a manually started member is down,
that is the only etcd on its host.
"""

from collections.abc import Collection
from functools import partial

from etcdtui.model.cluster import Member
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.offline.data_dir import ShellFiles, inspect, stored_ids
from etcdtui.providers.parts.reading import Polled
from etcdtui.providers.ssh.host.detect.detection import is_configured
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.stopped.copies import Wanted, files_at
from etcdtui.providers.ssh.stopped.examination import Examination, siblings_among


def identify(host: EtcdHost, others: Collection[EtcdHost], polled: Polled) -> None:
    """Confirm a host's etcd, rule it out, or leave it in doubt. Raises ProviderError or OutcomeUnknown."""
    if polled.members:
        _compare_with_members(host, others, polled)
        return

    is_only_etcd = all(other.available for other in others)
    if is_only_etcd and (is_configured(host.configured) or _has_writes(host)):
        host.confirm()
    elif _may_be_other(host, others) and Examination(host, others, Wanted()).finds_other_data():
        host.rule_out()


def settle_standalone(host: EtcdHost, others: Collection[EtcdHost]) -> None:
    """Decide on a standalone etcd that is still in doubt after all searches. Raises like `identify`."""
    if not any(other.etcd.peer_urls for other in others):
        # A host that was not read may have a member of the real cluster.
        if all(other.probed for other in others) or _has_writes(host):
            host.confirm()
    elif _may_be_other(host, others) and not host.etcd.client_urls:
        data = inspect(host.name, _files(host))
        if all(is_loopback(url) for _, urls in data.peers for url in urls):
            host.rule_out(data.cluster_id)


def _compare_with_members(host: EtcdHost, others: Collection[EtcdHost], polled: Polled) -> None:
    ids = attempt(partial(stored_ids, _files(host)))
    if ids in [(polled.cluster_id, member.id) for member in polled.members]:
        host.confirm()
        return

    # A standalone etcd may have answered first. Its member list says nothing about other hosts.
    members = [member for member in polled.members if _has_remote_peers(member)]
    if not members or not _may_be_other(host, others):
        return

    missing = [member for member in members if member.id not in polled.answering]
    examination = Examination(host, others, Wanted(missing, polled.cluster_id))
    expected = list(filter(examination.is_here, missing))
    has_member_url = any(url in host.etcd.peer_urls for member in members for url in member.peer_urls)
    cluster_id = 0 if isinstance(ids, Unknown) else ids[0]

    if cluster_id == polled.cluster_id:
        # It has the data of a removed member.
        is_other = False
    elif isinstance(ids, Unknown) or has_member_url:
        # The member may have lost its data there, unless that is somewhere else.
        is_other = bool(expected and ids != (0, 0) and examination.finds_other_data())
    elif host.detection.is_standalone or host.may_be_leftover:
        is_other = True
    else:
        is_other = bool(cluster_id and expected)

    if is_other:
        host.rule_out(cluster_id)


def _may_be_other(host: EtcdHost, others: Collection[EtcdHost]) -> bool:
    """A unit that the profile names, or that runs the other members, is the member's even with wrong data."""
    units = {sibling.etcd.unit for sibling in siblings_among(others)} - {""}
    return not is_configured(host.configured) and host.etcd.unit not in units


def _has_remote_peers(member: Member) -> bool:
    return not all(map(is_loopback, member.peer_urls))


def _has_writes(host: EtcdHost) -> bool:
    data = attempt(partial(inspect, host.name, _files(host)))
    return not isinstance(data, Unknown) and data.has_writes


def _files(host: EtcdHost) -> ShellFiles:
    return files_at(host, host.etcd.data_dir, host.etcd.wal_dir)
