"""A month on systemd hosts, behind a tunnel to their jump host."""

import contextlib
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.labs.hosts.clusters import UNITS, link_release
from tests.labs.hosts.lab import Lab, here
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.tls_cluster import TlsCluster
from tests.ops.actions.certs.support import DAY, Authority
from tests.routine.world import World
from tests.support.gate import Gate
from tests.support.tools import release

UNIT = UNITS["unit"]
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
        self._ssh_config = root / "ssh_config"
        self._uses_aliases = True
        self._tunnel = self._open_tunnel()

    def close(self) -> None:
        self._tunnel.close()

    def client_urls(self) -> dict[str, str]:
        return {host.name: f"http://{host.address}:2379" for host in self._lab.hosts}

    def profile(self) -> dict[str, Any]:
        profile = self.direct_profile() | {"ssh_config": str(self._ssh_config)}
        if not self._uses_aliases:
            profile["hosts"] = [f"op@{host.address}" for host in reversed(self._lab.hosts)]
            profile["jump"] = ["jump"]
        return profile

    def direct_profile(self) -> dict[str, Any]:
        return self._lab.profile(self._lab.hosts)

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
        self._lab.reboot([node])

    def evict(self, node: str) -> None:
        """Kill etcd, as the kernel does when memory is short. systemd starts it again."""
        self._lab[node].run("systemctl", "kill", "--signal=KILL", UNIT)

    def roll_out(self) -> None:
        for node in sorted(self.members()):
            self._lab[node].run("systemctl", "restart", UNIT)
            self.wait_healthy()

    def without(self, nodes: list[str]) -> contextlib.AbstractContextManager[None]:
        return self._lab.powered_off(nodes)

    def reinstall_free_host(self) -> None:
        """Make the host without a member a new machine that has only the cluster's etcd release."""
        members = self.members()
        (host,) = (host for host in self._lab.hosts if host.name not in members)
        TlsCluster.clear(host)
        host.run("sh", "-ec", link_release(self.statuses()[0]["version"]))

        with self.without([host.name]):
            (host.root / "etc/machine-id").write_text(f"{uuid.uuid4().hex}\n")


class _Cluster(TlsCluster):
    def write_certificates(self, machine: Machine, seconds: int = 90 * DAY) -> None:
        super().write_certificates(machine, seconds)


@contextlib.contextmanager
def on_hosts(lab: Lab, root: Path, ca: Authority) -> Iterator[World]:
    _Cluster(lab, ("unit",) * 3, ca, clients=False).up(before=link_release(release("3.5")))
    try:
        with here(), contextlib.closing(HostWorld(lab, root)) as world:
            yield world
    finally:
        for host in lab.hosts:
            TlsCluster.clear(host)
