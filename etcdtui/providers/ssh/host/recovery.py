"""Turns a host's etcd data into the data of a new single-member cluster."""

from __future__ import annotations

from etcdtui.providers.sole_member import SoleMember
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def check(host: EtcdHost, archive_id: str) -> SoleMember:
    """Return the method of a recovery. Raises NodeError without data, or if writes could be lost."""
    host.probe(full=True)
    host.service.command("stop")  # raises NodeError if the service manager is unknown
    return host.data_dir.locate().choose_method(host.data_dir.path(), archive_id)[0]


def describe_copy(host: EtcdHost, archive_id: str, sole: SoleMember) -> str:  # transitional
    return host.data_dir.locate().plan_copy(archive_id, keep=sole.undoable, sole=sole).summary


def copy_archived(host: EtcdHost, archive_id: str, *, keep: bool, bump: int) -> str:  # transitional
    return host.data_dir.locate().plan_copy(archive_id, keep=keep, bump=bump).run().text
