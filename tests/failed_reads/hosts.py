"""Three SSH hosts with real etcd, and their situations. Use them only in a new network namespace.

Each host has an address on the loopback device, an sshd and its own processes. They share one directory,
and have no systemd.
"""

import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import psutil

from tests.failed_reads.situation import DIAGNOSE, WRITE, Site, Situation
from tests.support.etcd import etcdctl
from tests.support.pki import make_pki
from tests.support.sshd import USER, Sshd, keygen
from tests.support.tools import etcd
from tests.support.waiting import wait_until

ALL = (1, 2, 3)
INIT = ("sh", "-c", 'ip link set lo up && "$@"; exit', "sh")
"""Runs a command in new namespaces. The shell stays as process 1, and reaps orphans."""
_OWN_PROCESSES = ("unshare", "--pid", "--kill-child", "--mount-proc", "sh", "-c", '"$@"; exit', "sh")
_HIDE_THE_MACHINE = """
root=$1 release=$2 bin=$3
mount --bind "$release" "$bin"
cd "$root"
for tree in /* /usr/local /usr/include; do
    case $tree in /bin | /dev | /etc | /lib* | /proc | /run | /sbin | /sys | /usr) continue;; esac
    [ ! -d "$tree" ] || mount -t tmpfs hidden "$tree"
done
mkdir -p "$root"
mount --no-canonicalize --rbind . "$root"
"""
"""A search of the whole machine would run out of time by chance, and find the data of other tests."""
_CLIENT_PORT, _PEER_PORT = 2383, 2382
_DECOY_PORTS = 2379, 2380
_SPARE_ADDRESS = "192.0.2.12"


def address(n: int) -> str:
    return f"192.0.2.{n}"


class Hosts(Site):
    """A cluster on other ports than the default, with TLS. `has_decoy` adds one on the default ports."""

    def __init__(self, root: Path, version: str):
        super().__init__(root)
        self._version = version
        self._tls = make_pki(root / "pki", ips=tuple(map(address, ALL)), ca_key_file=root / "ca.key")
        self._members: tuple[int, ...] = ()
        self._inits: dict[int, psutil.Process] = {}
        self._known_hosts = ""

        subprocess.run(["ip", "address", "add", _SPARE_ADDRESS, "dev", "lo"], check=True)
        key = keygen(root / "id")
        for n in ALL:
            self._boot(n, key)
        (root / "known_hosts").write_text(self._known_hosts)

    def _boot(self, n: int, key: Path) -> None:
        home = self.home(n)
        home.mkdir()
        (home / "bin").mkdir()
        subprocess.run(["ip", "address", "add", address(n), "dev", "lo"], check=True)

        keygen(home / "host_key")
        sshd = Sshd(home, 2220 + n, f"ListenAddress {address(n)}", prefix=_OWN_PROCESSES)
        sshd.authorize(key)
        sshd.start()
        self._inits[n] = psutil.Process(sshd.process.pid).children()[0]
        paths = (self.root, etcd(self._version).parent, home / "bin")
        subprocess.run([*self._enter(n), "sh", "-ec", _HIDE_THE_MACHINE, "sh", *paths], check=True)
        self._known_hosts += sshd.known_hosts_line.replace("127.0.0.1", address(n))

    def home(self, n: int) -> Path:
        return self.root / f"n{n}"

    def data(self, n: int) -> Path:
        return self.home(n) / "disk" / "etcd"

    def node_records(self) -> list[Path]:
        patterns = (".local/state/etcdtui/*", "disk/*/comparison.json")
        return [file for n in ALL for pattern in patterns for file in self.home(n).glob(pattern)]

    # -- processes -------------------------------------------------------------------------

    def _enter(self, n: int) -> list[str]:
        return [shutil.which("nsenter"), f"--target={self._inits[n].pid}", "--pid", "--mount"]

    def _spawn(self, n: int, name: str, argv: list[str]) -> None:
        script = f'cd {self.home(n)}; setsid "$@" >>{name}.log 2>&1 </dev/null & echo $! >{name}.pid'
        argv = [*self._enter(n), "sh", "-c", script, "sh", *argv]
        subprocess.run(argv, env={"GOMAXPROCS": "1"}, check=True)

    def _processes(self, n: int, word: str) -> list[psutil.Process]:
        children = self._inits[n].children(recursive=True)
        return [child for child in children if child.name() == "etcd" and word in " ".join(child.cmdline())]

    def _settings(self, n: int, name: str, ports: tuple[int, int], members=ALL) -> dict[str, object]:
        client, peer = f"https://{address(n)}:{ports[0]}", f"http://{address(n)}:{ports[1]}"
        return {
            "name": f"{name}{n}",
            "data-dir": str(self.data(n) if name == "n" else self.home(n) / name),
            "listen-client-urls": client,
            "advertise-client-urls": client,
            "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
            "initial-cluster": ",".join(f"{name}{m}=http://{address(m)}:{ports[1]}" for m in members),
            "heartbeat-interval": 250,
            "election-timeout": 2500,
        }

    def _tls_settings(self) -> dict[str, str]:
        tls = self._tls
        return {
            "cert-file": str(tls.server_cert),
            "key-file": str(tls.server_key),
            "trusted-ca-file": str(tls.ca),
        }

    def _with_flags(self, n: int, settings) -> list[str]:
        flags = (f"--{name}={value}" for name, value in {**settings, **self._tls_settings()}.items())
        return [f"{self.home(n)}/bin/etcd", *flags]

    def _with_file(self, n: int) -> list[str]:
        return [f"{self.home(n)}/bin/etcd", f"--config-file={self.home(n)}/member.yaml"]

    def configure(self, n: int, **more) -> None:
        settings = self._settings(n, "n", (_CLIENT_PORT, _PEER_PORT), self._members)
        settings |= {"client-transport-security": self._tls_settings()}
        settings |= {name.replace("_", "-"): value for name, value in more.items()}
        (self.home(n) / "member.yaml").write_text(
            "".join(f"{k}: {json.dumps(v)}\n" for k, v in settings.items())
        )

    def start(self, *numbers: int) -> None:
        for n in numbers:
            self._spawn(n, "member", self._with_file(n))
        self.wait_until_serving(*numbers)

    def start_with_flags(self, n: int, data_dir: Path, log: str = "member") -> None:
        settings = self._settings(n, "n", (_CLIENT_PORT, _PEER_PORT), self._members)
        self._spawn(n, log, self._with_flags(n, {**settings, "data-dir": data_dir}))

    def stop(self, *numbers: int, signal: int = 15) -> None:
        def running():
            return [
                p for n in numbers for word in ("member.yaml", "--name=n") for p in self._processes(n, word)
            ]

        for process in running():
            process.send_signal(signal)
        wait_until(lambda: not running(), "the members exit", ignore=psutil.Error)

    def kill(self, *numbers: int) -> None:
        self.stop(*numbers, signal=9)

    # -- clusters --------------------------------------------------------------------------

    def etcdctl(self, n: int, *words: str, port: int = _CLIENT_PORT) -> str:
        tls = self._tls
        flags = (f"--cacert={tls.ca}", f"--cert={tls.client_cert}", f"--key={tls.client_key}")
        return etcdctl([f"https://{address(n)}:{port}"], *flags, *words, version=self._version)

    def header(self, n: int, port: int = _CLIENT_PORT) -> dict[str, int]:
        return json.loads(self.etcdctl(n, "get", "/probe", "-w", "json", port=port))["header"]

    def wait_until_serving(self, *numbers: int, port: int = _CLIENT_PORT) -> None:
        for n in numbers:
            wait_until(
                lambda n=n: self.header(n, port), f"n{n} serves", 60, ignore=subprocess.CalledProcessError
            )

    def write(self, prefix: str, count: int, value: str = "v") -> None:
        for number in range(count):
            self.etcdctl(1, "put", f"{prefix}{number}", value)

    def lead(self, n: int) -> None:
        endpoints = ",".join(f"https://{address(m)}:{_CLIENT_PORT}" for m in self._members)
        self.etcdctl(n, f"--endpoints={endpoints}", "move-leader", f"{self.header(n)['member_id']:x}")

    def reset(self, members=ALL, *, is_described: bool = True) -> None:
        """Remove the cluster. The next one has a profile with its commands, or only with its hosts."""
        self.kill(*ALL)
        self.forget()
        self._members = tuple(members)
        for n in ALL:
            for name in ("disk", "ssd", ".local"):
                shutil.rmtree(self.home(n) / name, ignore_errors=True)
            (self.home(n) / "member.log").unlink(missing_ok=True)
            self.configure(n)
        self.write_profile(members, is_described=is_described)

    def write_profile(self, members, *, is_described: bool = True) -> None:
        tls = self._tls
        services = {
            address(n): {
                "pid_file": f"{self.home(n)}/member.pid",
                "log_file": f"{self.home(n)}/member.log",
                "command": self._with_file(n),
            }
            for n in members
        }
        profile = {
            "kind": "ssh",
            "hosts": [f"{address(n)}:{2220 + n}" for n in members],
            "user": USER,
            "identity_file": f"{self.root}/id",
            "known_hosts": f"{self.root}/known_hosts",
            "ssh_config": "/dev/null",
            "discover": False,
            "sudo": False,
            "tls": {"ca": str(tls.ca), "cert": str(tls.client_cert), "key": str(tls.client_key)},
            "host_settings": services if is_described else {},
        }
        self.set_profile(profile)

    def start_decoy(self) -> None:
        """Start a cluster with the same CA on the default ports of the same hosts."""
        for n in ALL:
            self._spawn(n, "decoy", self._with_flags(n, self._settings(n, "decoy", _DECOY_PORTS)))
        self.wait_until_serving(*ALL, port=_DECOY_PORTS[0])
        self.decoys = frozenset({self.header(1, _DECOY_PORTS[0])["cluster_id"]})

    def stop_decoy(self) -> None:
        for n in ALL:
            for process in self._processes(n, "--name=decoy"):
                process.kill()
            wait_until(lambda n=n: not self._processes(n, "--name=decoy"), "it exits", ignore=psutil.Error)
            shutil.rmtree(self.home(n) / "decoy")
        self.decoys = frozenset()

    def decoy_writes(self) -> int:
        return int(self.etcdctl(1, "del", "/probe", port=_DECOY_PORTS[0])) if self.decoys else 0


# -- the situations: each generator stages one after the other -----------------------------------

TAKE_A_VOTER_AWAY = (
    "stop-node n2",
    "restart-node n2",
    "kill-node n2",
    "remove-member n2",
    "replace-member n2 diverged=yes",
    "defrag-member n2",
    "defrag min_free_percent=0 min_free_bytes=0",
    f"update-peer-urls n2 peer_urls=http://{address(2)}:{_PEER_PORT},http://{address(2)}:2392",
)
RESTART_ALL = (
    "rolling-restart",
    "settings-set settings=max-wals=6",
    "settings-unset names=heartbeat-interval",
    "harden restart=yes",
)
DELETE_KEYS = ("compact keep=1", "free-space before_alarm=yes", "purge prefix=/later/")


def failures(hosts: Hosts) -> Iterator[Situation]:
    hosts.reset()
    hosts.start_decoy()
    hosts.start(*ALL)
    hosts.lead(3)
    hosts.write("/orders/", 3)
    hosts.look()
    hosts.etcdctl(3, "snapshot", "save", f"{hosts.root}/saved.db")
    restore = f"restore snapshot={hosts.root}/saved.db"
    rolling = (
        "upgrade version=3.6.17 install_command=true",
        "certs-enable",
        f"change-address addresses=n2={_SPARE_ADDRESS} ca_key={hosts.root}/ca.key",
    )
    renew = f"certs-renew ca_key={hosts.root}/ca.key"
    hosts.write("/later/", 3)
    hosts.look()
    yield Situation(
        "healthy",
        safe=(*TAKE_A_VOTER_AWAY, *RESTART_ALL, *rolling, renew, "scale voters=1", *DELETE_KEYS),
        disruptive=("stop-all", restore),
        # The decoy shares the CA, and could not be restarted.
        unsafe=("recover-quorum node=n2", "salvage n2", "certs-rotate-ca"),
        others=(WRITE, DIAGNOSE),
        twins=(address(1), address(3)),
    )

    hosts.configure(2, election_timeout=1)
    yield Situation(
        "n2 could not start again",
        unsafe=("restart-node n2", "rolling-restart"),
        others=(),
        twins=(address(1), address(3)),
    )
    hosts.configure(2)

    hosts.kill(1)
    yield Situation(
        "n1 is down",
        # A rolling restart begins with the member that is down.
        safe=("start-node n1", "start-all", "replace-member n1", "remove-member n1", *RESTART_ALL),
        unsafe=(*TAKE_A_VOTER_AWAY, *rolling, "recover-quorum node=n1"),
        twins=(address(3),),
    )

    hosts.etcdctl(3, "put", "/only-on/n3", "v")
    hosts.look()
    hosts.kill(2, 3)
    for n in (1, 2):
        shutil.rmtree(hosts.data(n) / "member")
    yield Situation(
        "only n3 has the data",
        disruptive=(f"recover-quorum node={address(3)}",),
        unsafe=(
            "start-node n1",
            f"recover-quorum node={address(1)}",
            "replace-member n3",
            "remove-member n3",
        ),
        others=("start-all", DIAGNOSE),
        twins=(address(2),),
    )
    hosts.stop_decoy()


def manual_processes(hosts: Hosts) -> Iterator[Situation]:
    hosts.reset(is_described=False)
    for n in ALL:
        hosts.start_with_flags(n, hosts.data(n))
    hosts.wait_until_serving(*ALL)
    hosts.write("/orders/", 3)
    hosts.etcdtui("restart", "n1", "--yes")
    hosts.look()
    hosts.kill(*ALL)
    yield Situation(
        "the hosts have rebooted",
        safe=("start-all", "start-node n1", "start-node n2"),
        others=(),
        twins=(address(3),),
    )

    for n in ALL:
        shutil.copytree(hosts.data(n), hosts.home(n) / "ssd" / "etcd")
        hosts.start_with_flags(n, hosts.home(n) / "ssd" / "etcd", log="moved" if n == 3 else "member")
    hosts.wait_until_serving(*ALL)
    hosts.write("/later/", 3)
    unseen = shutil.copytree(hosts.state_dir, hosts.root / "unseen")
    hosts.look()
    hosts.kill(*ALL)
    yield Situation("the data was moved", safe=("start-all",), others=(), twins=(address(2),))

    hosts.forget()
    unseen.rename(hosts.state_dir)
    yield Situation(
        "the data was moved unseen",
        unsafe=("start-all", "start-node n1", "start-node n3", "recover-quorum node=n1"),
        others=(),
        twins=(address(2),),
    )


def archives(hosts: Hosts) -> Iterator[Situation]:
    def restart() -> None:
        hosts.stop(1)
        hosts.start(1)

    def compact() -> None:
        hosts.etcdctl(1, "compact", "--physical", str(hosts.header(1)["revision"]))

    hosts.reset([1])
    hosts.configure(1, max_wals=1, snapshot_count=50, snapshot_catchup_entries=10)
    hosts.start(1)
    for _ in range(600):
        hosts.etcdctl(1, "put", "/large", "x" * 120_000)
    hosts.etcdctl(1, "del", "/large")
    compact()
    hosts.etcdctl(1, "defrag")
    restart()
    first_wal = hosts.data(1) / "member/wal/0000000000000000-0000000000000000.wal"
    wait_until(lambda: not first_wal.exists(), "etcd purges its first WAL file", 60)

    hosts.stop(1)
    backup = shutil.copytree(hosts.data(1), hosts.root / "backup")
    hosts.start(1)
    hosts.etcdctl(1, "member", "add", "n2", f"--peer-urls=http://{address(2)}:{_PEER_PORT}")
    members = ",".join(f"n{n}=http://{address(n)}:{_PEER_PORT}" for n in (1, 2))
    hosts.configure(2, initial_cluster=members, initial_cluster_state="existing")
    hosts.start(2)
    hosts.write("/orders/", 30, "o" * 10_000)
    hosts.write_profile([1, 2])
    hosts.etcdtui("remove-member", "n2", "--yes")
    hosts.write("/orders/", 30, "changed")
    compact()
    hosts.look()
    yield Situation("a harmless archive", safe=("cleanup remove=archive",), others=())

    hosts.stop(1)
    shutil.rmtree(hosts.data(1))
    backup.rename(hosts.data(1))
    hosts.start(1)
    for _ in range(3):
        restart()
    hosts.write("/later/", 70)
    compact()
    yield Situation("the archive is the only copy of keys", unsafe=("cleanup remove=archive",), others=())

    hosts.reset([1])
    hosts.start(1)
    hosts.write("/orders/", 3)
    hosts.etcdctl(1, "snapshot", "save", f"{hosts.root}/saved.db")
    hosts.etcdctl(1, "user", "add", "billing", "--no-password")
    hosts.etcdtui("restore", f"{hosts.root}/saved.db", "--override=prod", "--yes")
    yield Situation("the archive is the only copy of a user", unsafe=("cleanup remove=archive",), others=())

    hosts.interrupt("node.restore", "restore", f"{hosts.root}/saved.db", "--override=prod", "--yes")
    hosts.forget()
    yield Situation(
        "a colleague's restore was interrupted",
        safe=("take-over",),
        unsafe=("start-all", "start-node n1", "cleanup remove=archive"),
    )


STORIES = (failures, manual_processes, archives)
