"""Debian's etcd-server as apt leaves it: one member on localhost, without any settings of the operator."""

import shutil
from collections.abc import Sequence
from dataclasses import replace

from tests.labs.hosts.base import BASE
from tests.labs.hosts.installations.cluster import InstalledCluster
from tests.labs.hosts.layouts import Layout
from tests.labs.hosts.layouts_services import RHEL
from tests.labs.hosts.machines import Machine

_VARIABLES = "/etc/default/etcd"
_FILES = ("/usr/bin/etcd", "/usr/bin/etcdctl", "/lib/systemd/system/etcd.service", _VARIABLES)


class PackageCluster(InstalledCluster):
    """The files come from the lab's base tree, where dpkg has put them. etcdctl runs on the member's host."""

    data = "/var/lib/etcd/default"
    folder = "/usr/bin"
    config_file = _VARIABLES

    @property
    def client_host(self) -> Machine:
        return self.lab.nodes[0]

    def _layout(self) -> Layout:
        return replace(RHEL, files={}, start=self.START_UNIT, data=self.data)

    def _lay(self, machine: Machine) -> None:
        for path in _FILES:
            shutil.copy(f"{BASE}{path}", f"/proc/{machine.init()}/root{path.replace('/lib/', '/usr/lib/')}")
        machine.run("systemctl", "daemon-reload")

    def url(self, machine: Machine, port: int) -> str:
        return f"http://localhost:{port}"

    def client_url(self, machine: Machine) -> str:
        return self.url(machine, 2379)

    def settings(self, machine: Machine) -> dict:
        return {"data-dir": self.data, "advertise-client-urls": self.client_url(machine)}

    def run_etcdctl(self, urls: Sequence[str], *args: str) -> str:
        return self.client_host.run("/opt/etcd/etcdctl", f"--endpoints={','.join(urls)}", *args)
