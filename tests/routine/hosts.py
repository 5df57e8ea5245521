"""A month on systemd hosts, behind a tunnel to their jump host."""

import contextlib
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.labs.hosts.clusters import UNITS
from tests.labs.hosts.lab import INNER, Lab
from tests.labs.hosts.machines import Machine, sh
from tests.labs.hosts.tls_cluster import TlsCluster
from tests.ops.actions.certs.support import DAY, Authority
from tests.routine.world import World
from tests.support.gate import Gate
from tests.support.tools import release

UNIT = UNITS["unit"]
CLIENT_ADDRESS = "10.213.1.1/24"
"""The address from which the writer and etcdctl reach the members."""
TUNNEL = """\
Host jump
    HostName 127.0.0.1
    Port {port}
    HostKeyAlias {jump}
"""


class HostWorld(World):
    largest_size = 4

    def __init__(self, lab: Lab, root: Path) -> None:
        self._lab = lab
        self._hosts = (*lab.nodes, lab.spare)
        self._ssh_config = root / "ssh_config"
        self._uses_aliases = True
        self._tunnel = self._open_tunnel()

    def close(self) -> None:
        self._tunnel.close()

    def client_urls(self) -> dict[str, str]:
        return {host.name: f"http://{host.address}:2379" for host in self._hosts}

    def profile(self) -> dict[str, Any]:
        profile = self.direct_profile() | {"ssh_config": str(self._ssh_config)}
        if not self._uses_aliases:
            profile["hosts"] = [f"op@{host.address}" for host in reversed(self._hosts)]
            profile["jump"] = ["jump"]
        return profile

    def direct_profile(self) -> dict[str, Any]:
        names = [host.name for host in self._hosts]
        return {"kind": "ssh", "hosts": names, "ssh_config": str(self._lab.ssh_config)}

    def respell_profile(self) -> None:
        self._uses_aliases = not self._uses_aliases

    def move_tunnel(self) -> None:
        old = self._tunnel
        self._tunnel = self._open_tunnel()
        old.close()

    def _open_tunnel(self) -> Gate:
        jump = self._lab.jump.address
        tunnel = Gate((jump, 22))
        entry = TUNNEL.format(port=tunnel.port, jump=jump)
        self._ssh_config.write_text(entry + self._lab.ssh_config.read_text())
        return tunnel

    def reboot(self, node: str) -> None:
        self._lab[node].run("systemctl", "stop", UNIT)
        self._lab[node].power(False)
        self._power_on([node])

    def evict(self, node: str) -> None:
        """Kill etcd, as the kernel does when memory is short. systemd starts it again."""
        self._lab[node].run("systemctl", "kill", "--signal=KILL", UNIT)

    def roll_out(self) -> None:
        for node in sorted(self.members()):
            self._lab[node].run("systemctl", "restart", UNIT)
            self.wait_healthy()

    @contextlib.contextmanager
    def without(self, nodes: list[str]) -> Iterator[None]:
        for node in nodes:
            self._lab[node].power(False)
        try:
            yield
        finally:
            self._power_on(nodes)

    def _power_on(self, nodes: list[str]) -> None:
        for node in nodes:
            self._lab[node].power(True)
        self._lab.wait_ssh(*nodes)

    def reinstall_free_host(self) -> None:
        """Make the host without a member a new machine that has only the cluster's etcd release."""
        members = self.members()
        (host,) = (host for host in self._hosts if host.name not in members)
        TlsCluster.clear(host)
        host.run("sh", "-ec", _link_release(self.statuses()[0]["version"]))

        with self.without([host.name]):
            (host.root / "etc/machine-id").write_text(f"{uuid.uuid4().hex}\n")


class _Cluster(TlsCluster):
    def write_certificates(self, machine: Machine, seconds: int = 90 * DAY) -> None:
        super().write_certificates(machine, seconds)


def _link_release(version: str) -> str:
    return f"ln -sfn etcd-v{version} /opt/etcd"


@contextlib.contextmanager
def on_hosts(lab: Lab, root: Path, ca: Authority) -> Iterator[World]:
    link = _link_release(release("3.5"))
    _Cluster(lab, ("unit",) * 3, ca, clients=False).up(before=link)

    sh("ip", "address", "add", CLIENT_ADDRESS, "dev", INNER)
    try:
        with contextlib.closing(HostWorld(lab, root)) as world:
            yield world
    finally:
        sh("ip", "address", "delete", CLIENT_ADDRESS, "dev", INNER)
        for host in (*lab.nodes, lab.spare):
            TlsCluster.clear(host)
