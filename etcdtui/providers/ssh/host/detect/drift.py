"""Collects the facts about a host that the drift check judges."""

from __future__ import annotations

from etcdtui.model.findings.hosts import HostFacts
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.state.membership import hardening_changes
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.host.detect.mounts import host_storage
from etcdtui.providers.ssh.host.detect.supervision import Action
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def host_facts(host: EtcdHost, *, is_suspect: bool = False) -> HostFacts:
    """With `is_suspect`, the mounts of a host without etcd are read. Raises ProviderError then."""
    address, needs_password = host.connection.hop.host, host.shell.root is Root.PASSWORD
    has_etcd, config_file = not host.available, parse_flags(host.etcd.argv).get("config-file", "")
    lost_file = "" if has_etcd or host.etcd.settings else config_file
    unmounted = host_storage(host).missing() if is_suspect and not has_etcd else ()
    starts_empty = _starts_empty(host)
    return HostFacts(
        host.name, address, has_etcd, host.mismatches, starts_empty, needs_password, lost_file, unmounted,
        host.silence,
    )  # fmt: skip


def _starts_empty(host: EtcdHost) -> bool:
    kept = (host.configured.command and not host.configured_file) or host.etcd.refusal(Action.CONFIGURE)[0]
    if not host.etcd.data_dir or host.available or kept:
        return False
    settings = {**host.etcd.settings, **host.etcd.next_settings}
    state = settings.get("initial-cluster-state", "")
    if state == "existing":
        return "initial-cluster" in hardening_changes(settings)
    # Without root, a missing setting may just be in a file that we cannot read.
    return state == "new" or (not state and host.shell.root in (Root.IS, Root.SUDO))
