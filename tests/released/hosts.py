"""Three SSH hosts with real etcd, and the recording of a release's output and plans on them.

The hosts are addresses on the loopback device of a new network namespace, so discovery cannot reach another
machine. Addresses and ports are fixed, which makes the cluster and member IDs the same in every run.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from tests.released.release import Release
from tests.support.etcd import etcdctl
from tests.support.sshd import USER, Sshd, keygen
from tests.support.tools import OLD, etcd
from tests.support.waiting import wait_until

ADDRESSES = ("192.0.2.1", "192.0.2.2", "192.0.2.3")
"""The hosts of the members n1, n2 and n3."""
SPARE = "192.0.2.9"
ALIASES = ("etcd-a", "etcd-b", "etcd-c")
PROFILES = {
    "addresses": ADDRESSES,
    "aliases": ALIASES,
    "seed-address": ADDRESSES[:1],
    "seed-alias": ALIASES[:1],
}
"""The hosts of the profile `prod`, by configuration file. From a seed, the other hosts are discovered."""
OUTPUTS = ("status", "members", "health")
PLANS = {
    "up": ("stop {0}", "restart {1}", "change-address {0}=" + SPARE),
    "n1 down": ("start {0}", "replace-member {0}"),
    "down": ("start {0}", "start-all", "recover-quorum --node {0}"),
}
"""The plans to save in each situation. The placeholders are the first two hosts."""
MORE_PLANS = (
    "stop-all", "rolling-restart", "kill 192.0.2.1", "remove-member 192.0.2.1", "move-leader 192.0.2.1",
    "scale 1", "settings set max-wals=6", "restore {root}/snapshot.db",
)  # fmt: skip
"""Plans that are saved only once, with the first profile and all members up."""
VOLATILE = {
    "version", "db_size", "db_size_in_use", "percentage_not_in_use", "raft_term", "raft_index",
    "raft_applied_index", "revision", "rtt", "age", "took", "pid", "reason", "error",
}  # fmt: skip
"""Measurements and messages. Only their types are recorded."""
HOME = "/home/ops"
"""Stands for the temporary directory in recordings."""
NAMESPACES = (
    "unshare", "--net", "--pid", "--kill-child", "--mount-proc",
    *(("--map-current-user", "--keep-caps") if os.geteuid() else ()),
)  # fmt: skip


def isolated(function: Callable[..., Any], *args: str) -> Any:
    """Call a function with new hosts in new namespaces, and return its result. No process outlives it."""
    script = (
        f"import json, pathlib, sys; from {function.__module__} import {function.__name__} as function\n"
        "from tests.released.hosts import Hosts\n"
        "root = pathlib.Path(sys.argv[1])\n"
        "(root / 'result').write_text(json.dumps(function(Hosts(root), *sys.argv[2:])))"
    )
    with tempfile.TemporaryDirectory(prefix="etcdtui-", dir=os.environ.get("PYTEST_DEBUG_TEMPROOT")) as root:
        # The shell is process 1, and reaps the etcds that were started over SSH.
        argv = [*NAMESPACES, "sh", "-c", '"$@"; exit', "sh", sys.executable, "-c", script, root, *args]
        subprocess.run(argv, cwd=Path(__file__).parents[2], check=True)
        return json.loads((Path(root) / "result").read_text().replace(root, HOME))


class Hosts:
    """One sshd on all addresses, and the members behind it. Create it only through `isolated`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        commands = ["link set lo up", *(f"address add {address} dev lo" for address in (*ADDRESSES, SPARE))]
        subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)
        keygen(root / "host_key")
        sshd = Sshd(root, 2222, "\n".join(f"ListenAddress {address}" for address in ADDRESSES))
        sshd.authorize(keygen(root / "id"))
        sshd.start()
        (root / "known_hosts").write_text(
            "".join(sshd.known_hosts_line.replace("127.0.0.1", a) for a in ADDRESSES)
        )
        (root / "bin").symlink_to(etcd(OLD).parent)
        for n in (1, 2, 3):
            self._write_etcd_config(n)
        for name, hosts in PROFILES.items():
            self.configure(name, hosts)

    def configure(self, name: str, hosts: tuple[str, ...], aliases: tuple[str, ...] = ALIASES) -> None:
        """Write a configuration file. `aliases` are ssh's names for `ADDRESSES`."""
        root, pairs = self.root, list(zip(aliases, ADDRESSES, strict=True))
        (root / f"{name}.ssh").write_text("".join(f"Host {a}\n  HostName {b}\n" for a, b in pairs))
        settings = {
            host: {
                "pid_file": f"{root}/n{n}.pid",
                "log_file": f"{root}/n{n}.log",
                "command": self._command(n),
            }
            for n, pair in enumerate(pairs, 1)
            for host in pair
        }
        profile = {
            "kind": "ssh", "hosts": hosts, "user": USER, "port": 2222, "sudo": False,
            "identity_file": f"{root}/id", "known_hosts": f"{root}/known_hosts",
            "ssh_config": f"{root}/{name}.ssh", "host_settings": settings,
        }  # fmt: skip
        (root / f"{name}.yaml").write_text(json.dumps({"profiles": {"prod": profile}}))

    def target(self, name: str) -> tuple[str, ...]:
        return "prod", f"--config={self.root}/{name}.yaml"

    def _command(self, n: int) -> list[str]:
        return [f"{self.root}/bin/etcd", f"--config-file={self.root}/n{n}.yaml"]

    def _write_etcd_config(self, n: int) -> None:
        client, peer = (f"http://{ADDRESSES[n - 1]}:{port}" for port in (2379, 2380))
        members = ",".join(f"n{n}=http://{address}:2380" for n, address in enumerate(ADDRESSES, 1))
        settings = {
            "name": f"n{n}", "data-dir": f"{self.root}/n{n}", "initial-cluster": members,
            "listen-client-urls": client, "advertise-client-urls": client, "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
        }  # fmt: skip
        (self.root / f"n{n}.yaml").write_text("".join(f"{key}: {value}\n" for key, value in settings.items()))

    def is_running(self, n: int) -> bool:
        file = self.root / f"n{n}.pid"
        return file.exists() and Path("/proc", file.read_text().strip() or "none").exists()

    def start(self) -> None:
        """Start all members, and make n3 the leader."""
        for n in (n for n in (1, 2, 3) if not self.is_running(n)):
            script = f'setsid "$@" >>n{n}.log 2>&1 </dev/null & echo $! >n{n}.pid'
            subprocess.run(["sh", "-c", script, "sh", *self._command(n)], cwd=self.root, env={}, check=True)
        urls = [f"http://{address}:2379" for address in ADDRESSES]

        def n3_leads() -> bool:
            with suppress(subprocess.CalledProcessError):
                etcdctl(urls, "endpoint", "health", version=OLD)
                answers = json.loads(etcdctl(urls, "endpoint", "status", "-w", "json", version=OLD))
                n3 = answers[2]["Status"]["header"]["member_id"]
                if all(answer["Status"].get("leader") == n3 for answer in answers):
                    return True
                etcdctl(urls, "move-leader", f"{n3:x}", version=OLD)
            return False

        wait_until(n3_leads, "n3 is the leader", 60)

    def kill(self, *numbers: int) -> None:
        for n in filter(self.is_running, numbers):
            os.kill(int((self.root / f"n{n}.pid").read_text()), 9)
        wait_until(lambda: not any(map(self.is_running, numbers)), "the members exit")

    def situations(self) -> Iterator[str]:
        """Bring the cluster into each situation, and yield its name."""
        self.start()
        etcdctl([f"http://{ADDRESSES[0]}:2379"], "snapshot", "save", f"{self.root}/snapshot.db", version=OLD)
        yield "up"
        self.kill(1)
        yield "n1 down"
        self.kill(1, 2, 3)
        yield "down"


def comparable(rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Replace the values that differ from run to run with their types, and leave out the free disk space."""

    def stable(key: str, value: Any) -> Any:
        if key == "node_facts":
            return [fact for fact in value if not fact.startswith("disk: ")]
        return type(value).__name__ if key in VOLATILE and value is not None else value

    return [{key: stable(key, value) for key, value in row.items()} for row in rows]


def record(hosts: Hosts, checkout: str) -> list[dict[str, Any]]:
    """Return a release's outputs, saved and interrupted plans and SSH hints, each with its profile."""
    release, records = Release(Path(checkout), hosts.root), []
    for situation in hosts.situations():
        for profile, names in PROFILES.items():
            where, target = {"profile": profile, "situation": situation}, hosts.target(profile)
            for command in OUTPUTS:
                with release.start(command, *target, "-o", "json", stdout=-1, stderr=-3) as process:
                    rows = comparable(json.load(process.stdout))
                records.append({**where, "command": command, "output": rows})
            more = MORE_PLANS if (profile, situation) == ("addresses", "up") else ()
            for line in (*PLANS[situation], *more):
                file, command = hosts.root / "plan.json", line.format(*names, ADDRESSES[1], root=hosts.root)
                _, text = release.run(*command.split(), *target, f"--save={file}")
                if not file.exists():
                    print(f"{profile}, {situation}: cannot save `{command}`: {text.splitlines()[-1]:.100}")
                    continue
                records.append({**where, "command": command, "saved": json.loads(file.read_text())})
                file.unlink()
    for profile, names in PROFILES.items():
        hosts.start()
        stored = release.interrupt(1, "restart", names[0], *hosts.target(profile))
        records.append({"profile": profile, "command": f"restart {names[0]}", "interrupted": stored})
    for file in release.state("hints/*"):
        records.append({"profile": profile, "hints": json.loads(file.read_text())})
    return records
