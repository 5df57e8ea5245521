"""Checks the login and the root access on a host, for `etcdtui doctor`."""

from __future__ import annotations

from etcdtui.errors import ProviderError
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import ok, problem
from etcdtui.model.health import Finding
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def check_host(host: EtcdHost, *, read_only: bool) -> Finding:
    try:
        host.probe()
        has_root = host.shell.has_passwordless_root()
    except ProviderError as error:
        return problem(Severity.CRITICAL, host.name, error.message)
    text = f"user {host.connection.hop.user}: {host.shell.root}"
    if has_root or read_only or not host.files.need_root:
        return ok(host.name, text)
    severity = Severity.WARNING if host.shell.root is Root.PASSWORD else Severity.CRITICAL
    return problem(severity, host.name, f"{text}; changes need root, see `etcdtui rights`")
