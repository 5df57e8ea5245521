"""Creating a cluster over SSH, and reading its state. Three sshd processes on loopback act as the hosts.

The peer works on all hosts in parallel, as etcdtui does. Both copy the same tarball to every host. etcdtui
also checks ports, data directories, clocks and disks first.

For the other rows, the peer is given the endpoints. etcdtui's profile has only the hosts, and their pid files
because they share one machine. A first use starts with an empty state directory. A fourth sshd is the jump
host, and only the link to it is slow.
"""

import contextlib
import math
import os
import shlex
import signal
import tarfile
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import yaml

from bench.measure import (
    ETCDTUI,
    PORT_INTERVAL,
    Row,
    command,
    etcdctl,
    interleave,
    medians,
    seconds,
    take_turns,
    wait_for_ports,
)
from bench.slow_link import slow_link
from bench.terminal import Terminal
from etcdtui.exit_codes import WARNINGS
from etcdtui.polling import attempts
from tests.support.etcd import free_ports
from tests.support.sshd import USER, keygen, sshds
from tests.support.tools import etcd as binary
from tests.support.tools import release

HOSTS = range(3)
HEALTH_TIMEOUT = 600
ROUND_TRIP = 0.05
WATCH = 2.0
"""Seconds for which `diagnose` watches the members by default."""


@contextlib.contextmanager
def started_hosts(root: Path, *more_tools: str) -> Iterator[tuple[Path, Path, int]]:
    """Yield the ssh_config file, the tarball of etcd and the port of the jump host."""
    sftp = "Subsystem sftp internal-sftp"  # for the scp of the peers
    with sshds(root, len(HOSTS) + 1, sftp, home=root) as servers, _stopping_members(root):
        tarball = write_tarball(root, release(), *more_tools)
        key, known, config = keygen(root / "id"), root / "known_hosts", root / "ssh_config"
        for server in servers:
            server.authorize(key)
        known.write_text("".join(server.known_hosts_line for server in servers))
        config.write_text(
            f"Host *\n HostName 127.0.0.1\n IdentityFile {key}\n UserKnownHostsFile {known}\n User {USER}\n"
            + "".join(f"Host h{n}\n Port {server.port}\n" for n, server in enumerate(servers))
        )
        yield config, tarball, servers[-1].port


def write_tarball(root: Path, version: str, *more_tools: str) -> Path:
    tarball = root / f"etcd-v{version}-linux-amd64.tar.gz"
    with tarfile.open(tarball, "w:gz", compresslevel=1) as tar:
        for tool in ("etcd", "etcdctl", *more_tools):
            tar.add(binary(version, tool), f"etcd-v{version}-linux-amd64/{tool}")
    return tarball


def run_bootstrap(root: Path, quick: bool) -> Iterator[Row]:
    with started_hosts(root) as (config, tarball, _):

        def bootstrap() -> float:
            with _stopping_members(directory := Path(tempfile.mkdtemp(dir=root))):
                profile, _ = write_profile(directory / "ours", config, tarball)
                return seconds(command, *ETCDTUI, "bootstrap", *profile, "--yes")

        figures = interleave(
            bootstrap,
            lambda: _bootstrap_with_ssh(Path(tempfile.mkdtemp(dir=root)), config, tarball),
            1 if quick else 3,
        )
        yield Row("bootstrap 3 members over SSH", "`scp` and `ssh`, in parallel", "s", 2, *figures)


def run(root: Path, quick: bool) -> Iterator[Row]:
    rounds = 1 if quick else 21  # with 7, the ratios vary by more than their distance to the goal
    with started_hosts(root) as (config, tarball, jump_port):
        new, urls = write_profile(root / "ours", config, tarball)
        command(*ETCDTUI, "bootstrap", *new, "--yes")
        profile = write_plain_profile(root / "ours", config)

        def status() -> float:
            return seconds(command, *ETCDTUI, "status", *profile)

        def openssh_status() -> float:
            return seconds(command, *ETCDTUI, "status", *profile, "--ssh-transport", "openssh")

        def first_status() -> float:
            with mock.patch.dict(os.environ, XDG_STATE_HOME=tempfile.mkdtemp(dir=root)):
                return status()

        def diagnose() -> float:
            return seconds(command, *ETCDTUI, "diagnose", *profile, exit_codes=(0, WARNINGS)) - WATCH

        def first_grid() -> float:
            with contextlib.closing(Terminal([*ETCDTUI, "launch", *profile])) as console:
                return console.wait_for("3 of 3 voters healthy") - console.began

        def with_ssh() -> float:
            ssh = ("ssh", "-F", config)
            return seconds(
                on_all_hosts, lambda n: command(*ssh, f"h{n}", *etcdctl(urls[n]), "endpoint", "status")
            )

        figures = interleave(status, with_ssh, rounds, warm_up=True)
        yield Row("`etcdtui status` of 3 SSH hosts", "`ssh HOST etcdctl`, in parallel", "s", 1, *figures)
        figures = interleave(diagnose, status, min(rounds, 7), warm_up=not quick)
        yield Row(f"`diagnose` there, without its {WATCH:g} s of watching", "`status`", "s", 1.5, *figures)
        with behind_jump_host(config, jump_port):
            work = f"`status` behind a jump host with a round trip of {ROUND_TRIP * 1000:.0f} ms, first use"
            peer = "`ssh -J JUMP HOST etcdctl`, in parallel"
            sides = (first_status, status, with_ssh, first_grid, openssh_status)
            first, later, script, grid, openssh = take_turns(sides, rounds, warm_up=True)
            yield Row(work, peer, "s", 1.2, *medians(first, script))
            for work, goal, samples in (
                ("the same, later uses", 0.9, later),
                ("the same with `--ssh-transport openssh`", 1, openssh),
                ("the console's first full grid there, later uses", 0.9, grid),
            ):
                yield Row(work, "the same", "s", goal, *medians(samples, script))


@contextlib.contextmanager
def behind_jump_host(
    config: Path, jump_port: int, round_trip: float = ROUND_TRIP, speed: float = math.inf
) -> Iterator[None]:
    """Route all hosts of an ssh_config file through the slow link to the jump host."""
    with slow_link(jump_port, round_trip, speed) as port:
        jump = f"Host jump\n Port {port}\n HostKeyAlias [127.0.0.1]:{jump_port}\n"
        config.write_text(f"{config.read_text()}{jump}Host h*\n ProxyJump jump\n")
        yield


def write_plain_profile(root: Path, config: Path) -> tuple[str, ...]:
    """Return the arguments that select the running cluster as if etcdtui had not created it."""
    hosts = {f"h{n}": {"pid_file": f"{root}/data/m{n}.pid"} for n in HOSTS}
    profile = {"kind": "ssh", "hosts": list(hosts), "host_settings": hosts, "ssh_config": str(config)}
    (root / "plain.yaml").write_text(yaml.safe_dump({"profiles": {"plain": profile | {"sudo": False}}}))
    return "plain", "--config", str(root / "plain.yaml")


def on_all_hosts(call: Callable[[int], None]) -> None:
    with ThreadPoolExecutor(len(HOSTS)) as pool:
        list(pool.map(call, HOSTS))


def wait_until_healthy(urls: Sequence[str]) -> None:
    """Wait as a peer's script does: for the ports, and then for ``etcdctl endpoint health``."""
    wait_for_ports(*urls)
    for _ in attempts(HEALTH_TIMEOUT, PORT_INTERVAL):
        with contextlib.suppress(RuntimeError):
            command(*etcdctl(*urls), "endpoint", "health")
            return
    raise TimeoutError("the members of the script did not become healthy")


def write_profile(
    root: Path, config: Path, tarball: Path, **changes: object
) -> tuple[tuple[object, ...], list[str]]:
    """Return the arguments that select the new cluster, and its client URLs."""
    ports = free_ports(2 * len(HOSTS))
    members = [
        {"host": f"h{n}", "name": f"m{n}", "address": "127.0.0.1", "client_port": ports[2 * n],
         "peer_port": ports[2 * n + 1]}
        for n in HOSTS
    ]  # fmt: skip
    bootstrap = {
        "members": members, "run": "process", "release": {"version": release(), "tarball": str(tarball)},
        "data_dir": f"{root}/data/{{name}}", "config_dir": f"{root}/etc", "install_dir": f"{root}/opt",
        "tls": "none", **changes,
    }  # fmt: skip
    hosts = [member["host"] for member in members]
    profile = {
        "kind": "ssh",
        "hosts": hosts,
        "ssh_config": str(config),
        "sudo": False,
        "bootstrap": bootstrap,
    }
    root.mkdir()
    (root / "config.yaml").write_text(yaml.safe_dump({"profiles": {"new": profile}}))
    return ("new", "--config", root / "config.yaml"), [f"http://127.0.0.1:{port}" for port in ports[::2]]


def _bootstrap_with_ssh(root: Path, config: Path, tarball: Path) -> float:
    """Return the seconds it takes to copy, unpack and start etcd, until all members are healthy."""
    urls, peers = ([f"http://127.0.0.1:{port}" for port in free_ports(len(HOSTS))] for _ in range(2))
    initial = ",".join(f"m{n}={peer}" for n, peer in enumerate(peers))
    (root / "data").mkdir(parents=True)

    def install(n: int) -> None:
        data = f"{root}/data/m{n}"
        etcd = shlex.join([
            "./etcd", "--name", f"m{n}", "--data-dir", data, "--initial-cluster", initial,
            "--listen-client-urls", urls[n], "--advertise-client-urls", urls[n],
            "--listen-peer-urls", peers[n], "--initial-advertise-peer-urls", peers[n],
        ])  # fmt: skip
        command("scp", "-q", "-F", config, tarball, f"h{n}:{root}/h{n}.tar.gz")
        command(
            "ssh", "-F", config, f"h{n}",
            f"set -e; mkdir {root}/h{n}; cd {root}/h{n}; tar -xzf ../h{n}.tar.gz --strip-components=1; "
            f"nohup {etcd} >{data}.log 2>&1 </dev/null & echo $! >{data}.pid",
        )  # fmt: skip

    with _stopping_members(root):
        began = time.monotonic()
        on_all_hosts(install)
        wait_until_healthy(urls)
        return time.monotonic() - began


@contextlib.contextmanager
def _stopping_members(root: Path) -> Iterator[None]:
    """Kill the members whose pid files are below a directory, on exit."""
    try:
        yield
    finally:
        for file in root.glob("**/data/*.pid"):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(file.read_text()), signal.SIGKILL)
            file.unlink()
