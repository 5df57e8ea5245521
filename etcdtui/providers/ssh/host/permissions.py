"""Checks the login and the root access on a host, for `etcdtui doctor`."""

from __future__ import annotations

from etcdtui.errors import ProviderError
from etcdtui.model.findings.hosts import failed_login, root_access
from etcdtui.model.health import Finding
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def check_host(host: EtcdHost, *, read_only: bool) -> Finding:
    try:
        host.probe()
        is_enough = host.shell.has_passwordless_root() or read_only or not host.files.need_root
    except ProviderError as error:
        return failed_login(host.name, error.message)
    access = f"user {host.connection.hop.user}: {host.shell.root}"
    return root_access(host.name, access, is_enough=is_enough, can_ask=host.shell.root is Root.PASSWORD)
