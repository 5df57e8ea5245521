"""The soak test environment: a three-member TLS cluster behind TCP proxies, and the faults to inject."""

import contextlib
import re
import shutil
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random

import yaml

from etcdtui.errors import EtcdError
from etcdtui.etcd.access import ClientTls
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.model.cluster import EndpointStatus
from etcdtui.providers.endpoints import target
from tests.support.etcd import EtcdCluster, Proc, make_cluster
from tests.support.gate import Gate, behind_gates
from tests.support.pki import make_pki
from tests.support.sshd import Sshd, profile_of, sshds
from tests.support.tmux import SIZES, Console
from tests.support.waiting import wait_until

RECOVERY_TIMEOUT = 60.0
"""Timeout in seconds for the cluster to become healthy after a fault."""


class World:
    """The cluster, its SSH server, and the consoles that monitor it."""

    def __init__(self, root: Path, cluster: EtcdCluster, gates: list[list[Gate]], sshd: Sshd) -> None:
        self.root, self.cluster, self.gates, self.sshd = root, cluster, gates, sshd
        self.consoles: list[Console] = []
        self._generation = 0

    # -- actual cluster state ---------------------------------------------------------------

    def ask(self, proc: Proc) -> EndpointStatus:
        """Query a member's status directly, bypassing the proxies. Raises EtcdError."""
        api = self.dial(proc)
        try:
            return api.status(2.0)
        finally:
            api.close()

    def dial(self, proc: Proc) -> EtcdWriter:
        files = self.cluster.tls
        assert files is not None
        tls = ClientTls(files.ca.read_bytes(), files.client_cert.read_bytes(), files.client_key.read_bytes())
        return dial(target(proc.client_url, tls))

    def truth(self) -> list[re.Pattern[str]]:
        """Return the patterns that a correct screen matches; empty until the members agree on a leader."""
        try:
            answers = {proc.name: self.ask(proc) for proc in self.cluster.procs}
        except EtcdError:
            return []
        ids = {status.member_id: name for name, status in answers.items()}
        views = {(status.cluster_id, status.raft_term, status.leader) for status in answers.values()}
        cluster_id, term, leader = next(iter(views))
        if len(views) > 1 or leader not in ids:
            return []
        rows = [
            rf"{'★ leader' if member == leader else '● follower'} +{name} .* {member:x} "
            for member, name in ids.items()
        ]
        head = [f"{cluster_id:x} ", f"★ leader {ids[leader]}, term {term} ", "3 of 3 voters healthy"]
        return [re.compile(text) for text in (*head, *rows)]

    def wait_until_sound(self) -> list[re.Pattern[str]]:
        """Wait until all members are healthy and agree, then return `truth()`. Raises TimeoutError."""
        self.cluster.wait_healthy(timeout=RECOVERY_TIMEOUT)
        return wait_until(self.truth, "the cluster itself is sound", RECOVERY_TIMEOUT, 0.1)

    # -- faults ----------------------------------------------------------------------------

    def leader(self) -> Proc:
        return next(proc for proc in self.cluster.procs if self.ask(proc).is_leader)

    def start_anew(self, proc: Proc, state: str, token: str = "") -> None:
        """Start a member with an empty data directory."""
        shutil.rmtree(proc.data_dir)
        for flag, value in (("--initial-cluster-state", state), ("--initial-cluster-token", token)):
            if value:
                proc.argv[proc.argv.index(flag) + 1] = value
        proc.start()


def a_member_dies(world: World, random: Random) -> None:
    _dies(random.choice(world.cluster.procs), random)


def the_leader_dies(world: World, random: Random) -> None:
    _dies(world.leader(), random)


def _dies(proc: Proc, random: Random) -> None:
    proc.kill()
    time.sleep(random.uniform(0, 3))
    proc.start()


def a_member_freezes(world: World, random: Random) -> None:
    proc = random.choice(world.cluster.procs)
    proc.freeze()
    time.sleep(random.uniform(1, 5))
    proc.thaw()


def a_member_is_replaced(world: World, random: Random) -> None:
    """Replace a member with one that has the same name and address but a new ID."""
    proc = random.choice(world.cluster.procs)
    member = world.ask(proc).member_id
    proc.kill()
    world.cluster.change("remove", f"{member:x}")
    world.cluster.change("add", proc.name, "--peer-urls", proc.peer_url)
    world.start_anew(proc, "existing")


def the_cluster_is_replaced(world: World, random: Random) -> None:
    """Replace the cluster with a new one at the same addresses."""
    token = f"soak-{random.random()}"
    for proc in world.cluster.procs:
        proc.kill()
    for proc in world.cluster.procs:
        world.start_anew(proc, "new", token)


def links_flap(world: World, random: Random) -> None:
    """Repeatedly reset, stall or refuse the connections to one random client URL."""
    for _ in range(random.randint(3, 9)):
        gate = random.choice(random.choice(world.gates))
        if random.random() < 0.5:
            gate.cut()
        else:
            with random.choice((gate.shut, gate.silent))():
                time.sleep(random.uniform(0, 1))


def ssh_connections_end(world: World, random: Random) -> None:
    for _ in range(random.randint(1, 3)):
        world.sshd.drop()
        time.sleep(random.uniform(0, 1))


def temporary_files_are_deleted(world: World, random: Random) -> None:
    """Delete the consoles' temporary files, as a /tmp cleaner would, then drop the SSH connections."""
    for console in world.consoles:
        for directory in console.temporary():
            shutil.rmtree(directory)
    ssh_connections_end(world, random)


def certificates_are_renewed(world: World, random: Random) -> None:
    """Issue certificates from a new CA and load them with a rolling restart."""
    make_pki(world.root / "pki")
    for proc in random.sample(world.cluster.procs, 3):
        proc.kill()
        proc.start()
        time.sleep(random.uniform(0, 1))


def terminals_are_resized(world: World, random: Random) -> None:
    for _ in range(random.randint(1, 8)):
        for console in world.consoles:
            console.resize(*random.choice(SIZES))


def terminals_are_attached(world: World, random: Random) -> None:
    for console in world.consoles:
        with console.attached():
            time.sleep(random.uniform(0, 1))


def terminals_are_blocked(world: World, random: Random) -> None:
    """Block terminal output and kill the leader, so that the consoles have a change to draw."""
    with contextlib.ExitStack() as stack:
        for console in world.consoles:
            stack.enter_context(console.blocked())
        the_leader_dies(world, random)
        time.sleep(random.uniform(0, 3))


Fault = Callable[[World, Random], None]
FAULTS: tuple[Fault, ...] = (
    a_member_dies,
    the_leader_dies,
    a_member_freezes,
    a_member_is_replaced,
    the_cluster_is_replaced,
    links_flap,
    ssh_connections_end,
    temporary_files_are_deleted,
    certificates_are_renewed,
    terminals_are_resized,
    terminals_are_attached,
    terminals_are_blocked,
)


@contextlib.contextmanager
def watched(root: Path, env: dict[str, str]) -> Iterator[World]:
    """Yield a `World` with two consoles: one connects directly, the other over SSH."""
    cluster = make_cluster(root / "etcd", 3, tls=make_pki(root / "pki"))
    with contextlib.ExitStack() as stack:
        gates = stack.enter_context(behind_gates(cluster))
        stack.callback(cluster.close)
        (sshd,) = stack.enter_context(sshds(root))
        cluster.start()
        world = World(root, cluster, gates, sshd)
        world.wait_until_sound()
        config = root / "config.yaml"
        config.write_text(yaml.safe_dump(profiles(world)))
        for name in ("direct", "ssh"):
            console = Console(root, name, ["launch", name, "--config", str(config)], env)
            stack.callback(console.close)
            world.consoles.append(console)
        yield world


def profiles(world: World) -> dict[str, object]:
    """Return the contents of the configuration file."""
    files = world.cluster.tls
    assert files is not None
    tls = {"ca": str(files.ca), "cert": str(files.client_cert), "key": str(files.client_key)}
    urls = [f"https://127.0.0.1:{first.port}" for first, _ in world.gates]
    ssh = profile_of(world.sshd, world.root)
    by_ssh = {
        "kind": "ssh", "hosts": list(ssh.hosts), "identity_file": str(ssh.identity_file), "sudo": False,
        "discover": False, "known_hosts": str(ssh.known_hosts), "ssh_config": "/dev/null", "host_tls": tls,
    }  # fmt: skip
    return {"profiles": {"direct": {"kind": "endpoints", "endpoints": urls, "tls": tls}, "ssh": by_ssh}}
