"""Chaos trials in the hosts lab, with systemd units and static pods behind a jump host."""

import contextlib
import json
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path
from random import Random

import yaml

from etcdtui.config.load import load
from etcdtui.errors import ProviderError
from etcdtui.providers.factory import open_provider
from etcdtui.providers.ssh.provider import SshProvider
from tests.chaos.operations import NO_PEER_TLS, PEER_TLS
from tests.chaos.stage import Stage
from tests.cli.command import Cli
from tests.labs.hosts.clusters import OLDER, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.tls_cluster import TlsCluster
from tests.labs.hosts.wal_cluster import LAYOUTS, WalCluster
from tests.ops.actions.certs.support import Authority
from tests.support.waiting import wait_until

NAME = "lab"
KINDS = (("unit", "unit", "unit"), ("unit", "static", "unit"), ("static", "static", "static"))
"""Combinations of ways in which the three nodes run etcd. Each trial picks one."""


class HostStage(Stage):
    """Three members on the lab's nodes and one spare host. The trial observes them over SSH."""

    boot_time = 8.0

    def __init__(self, cli: Cli, config: Path, version: str, cluster: LabCluster) -> None:
        super().__init__(cli, _connect(config), version, 3, NAME)
        self.lab = cluster.lab
        self.cluster = cluster
        self._config = config

    def reconnect(self) -> None:
        self.provider.close()
        self.provider = _connect(self._config)

    def etcdctl(self, *args: str, urls: list[str] | None = None) -> str:
        """Run etcdctl on the jump host, which can reach all members."""
        urls = urls or self.urls()
        if not any(url.startswith("https:") for url in urls):
            return self.cluster.etcdctl_from_jump(urls, *args)

        flags = []
        for flag, name in (("cacert", "ca"), ("cert", "client"), ("key", "client-key")):
            file = self.cli.root / "data/etcdtui/pki" / NAME / f"{name}.pem"
            shutil.copy(file, self.lab.jump.root / "root")
            flags.append(f"--{flag}=/root/{file.name}")
        # While TLS is being turned on, the members differ, and etcdctl takes only one scheme.
        if "status" not in args:
            return self.cluster.etcdctl_from_jump(urls[:1], *flags, *args)
        answers = (self.cluster.etcdctl_from_jump([url], *flags, *args) for url in urls)
        return json.dumps([status for answer in answers for status in json.loads(answer)])

    def save(self, file: Path) -> None:
        """Save a snapshot on the jump host and move it to `file`."""
        self.etcdctl("snapshot", "save", "/root/saved.db", urls=self.urls()[:1])
        shutil.move(self.lab.jump.root / "root" / "saved.db", file)

    def another_peer_url(self, node: str) -> str:
        """Return a peer URL that uses the host's name instead of its address."""
        return f"http://{node}:2380"

    def signal(self, node: str, number: int) -> bool:
        return self.lab[node].signal_etcd(number)

    def kill_for_good(self, node: str) -> None:
        """Kill etcd and prevent its service manager from restarting it."""
        self.cluster.stays_dead(self.lab[node])
        wait_until(lambda: not self.node(node).pid, "killed")

    def listening(self) -> list[str]:
        return [self.cluster.client_url(host) for host in self.lab.hosts if host.etcd_pid()]

    def halt(self, node: str) -> None:
        if node in self.cluster.kinds:
            self.cluster.stays_dead(self.lab[node])
        else:
            self.signal(node, signal.SIGKILL)

    def reboot(self, nodes: list[str]) -> None:
        self.lab.reboot(nodes)

    def lose_data(self, node: str) -> None:
        self.lab[node].run("rm", "-rf", f"{self.cluster.data_of(self.lab[node])}/member")

    def unsound(self, allowed: set[int], *, one_node: bool = False, dead: str = "") -> str:
        """Run a full probe first, because only that detects nodes that another console added or removed."""
        provider = self.provider
        assert isinstance(provider, SshProvider)
        for host in provider.hosts().values():
            with contextlib.suppress(ProviderError):
                host.probe(full=True)
        if isinstance(self.cluster, TlsCluster):
            # Open connections hide a certificate that would keep a member from rejoining.
            listed = json.loads(self.cli("certs", NAME, "-o", "json").stdout)
            problems = [text for entry in listed for text in entry["problems"] if "expires in" not in text]
            if problems:
                return f"a certificate {problems[0]}"
        return super().unsound(allowed, one_node=one_node, dead=dead)

    def power(self, node: str, on: bool) -> bool:
        # The lab may already be down when the delayed power-on runs.
        with contextlib.suppress(RuntimeError, OSError):
            self.lab[node].power(on)
        return True


class HostStaging:
    """Creates healthy clusters on the lab's nodes.

    Args:
        kinds: how each of the three nodes runs etcd. If empty, it is chosen randomly for each trial.
        wal: one of `LAYOUTS` for the members' ``--wal-dir``, or ``any`` for a random one in each trial.
    """

    def __init__(self, lab: Lab, random: Random, kinds: tuple[str, ...] = (), wal: str = "") -> None:
        self._lab, self._random, self._kinds, self._wal = lab, random, kinds, wal

    @contextlib.contextmanager
    def __call__(self, root: Path, size: int, version: str, options: tuple[str, ...] = ()) -> Iterator[Stage]:
        """Create the cluster for one trial."""
        del size
        lab, cli = self._lab, Cli(root)
        lab.power_on(list(lab.machines))
        # Only etcd 3.4 is upgraded, and the version of a static pod cannot be changed.
        has_only_units = version == "3.4" or NO_PEER_TLS in options
        kinds = self._kinds or self._random.choice(KINDS[:1] if has_only_units else KINDS)
        cluster = LabCluster(lab, kinds, options=options)
        if PEER_TLS in options:
            cluster = TlsCluster(lab, kinds, Authority(), clients=False)
        elif self._wal:
            layout = self._random.choice(LAYOUTS) if self._wal == "any" else self._wal
            cluster = WalCluster(lab, kinds, (layout,) * 3, options)
        cluster.up(before=OLDER if version == "3.4" else "")
        if version == "3.4":
            lab.spare.run("sh", "-ec", OLDER)
        if "static" in cluster.kinds.values():
            cluster.give_kubelet(lab.spare)
        config = cli.config(yaml.safe_dump({"profiles": {NAME: lab.profile(lab.hosts)}}))
        stage = HostStage(cli, config, version, cluster)
        try:
            yield stage
        finally:
            stage.provider.close()


def _connect(config: Path) -> SshProvider:
    with contextlib.ExitStack() as on_error:
        provider = open_provider(load(config).profiles[NAME])
        on_error.callback(provider.close)
        assert isinstance(provider, SshProvider)
        provider.connect(20)
        wait_until(lambda: sum(bool(node.pid) for node in provider.nodes()) == 3, "three nodes")
        on_error.pop_all()
    return provider
