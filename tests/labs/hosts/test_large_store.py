"""Every action that copies or rewrites the data, on three systemd hosts with a store of 3 GB.

A test creates the cluster unless the previous one has left it healthy, so ``-k`` can select any action. With
``-s``, it prints its row for bench/README.md. The tests need 30 GB of disk space. ``LARGE_STORE_MB``
sets another size.
"""

import hashlib
import json
import os
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from bench.measure import WITH_PEAK_MEMORY
from tests.cli.command import Cli
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.machines import RUN
from tests.labs.hosts.scenes import RUN_LINKED_ETCD, second_network
from tests.support import tools
from tests.support.etcd import running
from tests.support.keys import QUICK, fill
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

SIZE = int(os.environ.get("LARGE_STORE_MB", "3000")) * 1_000_000
QUOTA = f"--quota-backend-bytes={8 << 30}"
KEYS = SIZE // 6144
"""Two of these keys fill three pages of the database."""
BATCH = 200
OLD, NEW = "3.5", "3.6"
DATABASE = f"{DATA['systemd']}/member/snap/db"
WAIT = "--command-timeout=120s"


def pair(number):
    key = b"/large/ns-%03d/object-%07d" % (number % 200, number)
    return key, hashlib.shake_128(key).hexdigest(2500).encode()


@pytest.fixture(scope="module")
def snapshot(lab):
    """Return a snapshot of the store. It is kept as long as the lab is up."""
    path, work = RUN / f"large-{SIZE}.db", RUN / "large"
    if not path.exists():
        with running(work, 1, OLD, extra=[*QUICK, QUOTA]) as source:
            for first in range(0, KEYS, BATCH):
                fill(source, map(pair, range(first, min(first + BATCH, KEYS))))
            save = [tools.etcd(OLD, "etcdctl"), f"--endpoints={source.urls[0]}", "snapshot", "save", path]
            subprocess.run(save, check=True, capture_output=True)
        shutil.rmtree(work)
    assert path.stat().st_size >= SIZE
    return path


class LargeCluster(LabCluster):
    """A cluster with the data of a snapshot, and an etcdtui that manages it."""

    def __init__(self, lab, snapshot):
        # The hosts share one disk, and a copy of the database delays their heartbeats.
        super().__init__(lab, options=[QUOTA, "--election-timeout=3000"])
        self.snapshot, self.cli, self.version = snapshot, None, ""

    def _start(self, machine):
        names = ("name", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls")
        flags = [f"--{name}={self.settings(machine)[name]}" for name in names]
        restore = [tools.etcd(self.version, "etcdutl"), "snapshot", "restore", self.snapshot, *flags]
        data_dir = f"--data-dir={machine.root}{DATA['systemd']}"
        subprocess.run([*restore, data_dir], check=True, capture_output=True)
        machine.run("chown", "-R", "etcd:", DATA["systemd"])
        super()._start(machine)

    def wait_healthy(self, timeout=600):
        super().wait_healthy(timeout)

    def start(self, version=NEW):
        if self.version != tools.release(version) or not self.is_well():
            self.version = tools.release(version)
            self.up(f"ln -sfn etcd-v{self.version} /opt/etcd{RUN_LINKED_ETCD}")
        self.etcdctl(self.lab.nodes[0], "put", "last", "acknowledged", WAIT)

    def status(self, machine):
        return json.loads(self.etcdctl(machine, "endpoint", "status", "-w", "json", WAIT))[0]["Status"]

    def lose_quorum(self, survivor):
        """Kill the other members while a write is in flight, so that a temporary etcd has to apply it."""
        target = f"{self.status(survivor)['header']['member_id']:x}"
        self.etcdctl_from_jump(list(map(self.client_url, self.lab.nodes)), "move-leader", target, WAIT)
        others = [machine for machine in self.lab.nodes if machine != survivor]
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.stays_dead, others))
        with pytest.raises(RuntimeError):
            self.etcdctl(survivor, "put", "in-flight", "1", "--command-timeout=1s")
        wait_until(lambda: not self.status(survivor).get("leader"), "the leader to step down", 60)
        return others

    def run(self, *args):
        """Run etcdtui, and print its time and peak memory."""
        argv = [sys.executable, "-c", WITH_PEAK_MEMORY, *args, "p", "--yes"]
        began = time.monotonic()
        result = subprocess.run(argv, env=self.cli.environ(), stdout=subprocess.PIPE, text=True, check=False)
        seconds = time.monotonic() - began
        print(result.stdout)
        assert result.returncode == 0
        megabytes = int(result.stdout.split()[-1]) * 1024 / 1e6
        print(f"| `{args[0]}` | {seconds:.0f} s | {megabytes:.0f} MB | {os.getloadavg()[1]:.0f} |")

    def check(self, *machines):
        """Assert that the members accept writes, have no alarm and have the data."""
        for machine in machines or self.lab.nodes:
            self.etcdctl(machine, "put", "afterwards", machine.name, WAIT)
            assert self.etcdctl(machine, "alarm", "list", WAIT) == ""
            found = self.etcdctl(machine, "get", "--prefix", "/large/", "--limit=1", "-w", "json", WAIT)
            assert json.loads(found)["count"] == KEYS
            for key, value in map(pair, (*range(0, KEYS, KEYS // 10), KEYS - 1)):
                assert self.etcdctl(machine, "get", key.decode(), WAIT).encode().split() == [key, value]
            assert self.status(machine)["dbSize"] > SIZE * 0.8

    def has_last_write(self, machine):
        return "acknowledged" in self.etcdctl(machine, "get", "last", WAIT)


@pytest.fixture(scope="module")
def shared(lab, standing, snapshot):
    standing.gone()
    cluster = LargeCluster(lab, snapshot)
    yield cluster
    for machine in lab.nodes:
        cluster.clear(machine)


@pytest.fixture
def large(lab, shared, request):
    # Not in tmp_path, which can be in memory: salvage copies the data to this machine.
    root, failures = RUN / "console", request.session.testsfailed
    shutil.rmtree(root, ignore_errors=True)
    shared.lab, shared.cli = lab, Cli(root, lab.home(root / "home"))
    shared.cli.config("profiles:\n  p:\n    kind: ssh\n    hosts: [n1, n2, n3]\n")
    yield shared
    if request.session.testsfailed > failures:
        shared.version = ""
    shutil.rmtree(root)
    for machine in lab.nodes:
        machine.run("sh", "-c", f"rm -rf {DATA['systemd']}.*")


def test_upgrade(large):
    large.start(OLD)
    large.run("upgrade", tools.release(NEW))
    large.check()
    large.version = tools.release(NEW)
    assert {large.status(machine)["version"] for machine in large.lab.nodes} == {large.version}


def test_salvage(large):
    """No member starts: two have lost their database, and the third has lost both meta pages."""
    large.start()
    damaged = large.lab.nodes[0]
    for machine in large.lose_quorum(damaged):
        machine.run("rm", DATABASE)
    large.stays_dead(damaged)
    damaged.run("dd", "if=/dev/zero", f"of={DATABASE}", "bs=4096", "count=2", "conv=notrunc")
    large.run("salvage", damaged.name, "--accept-data-loss")
    large.check()
    assert large.has_last_write(damaged)


def test_defrag(large):
    large.start()
    before = [machine.run("stat", "-c", "%i", DATABASE) for machine in large.lab.nodes]
    large.run("defrag", "--min-free-percent=0", "--min-free-bytes=0")
    large.check()
    for machine, inode in zip(large.lab.nodes, before, strict=True):
        assert machine.run("stat", "-c", "%i", DATABASE) != inode


def test_restore(large):
    large.start()
    large.run("restore", str(large.snapshot), "--override", "p")
    large.check()
    assert not large.has_last_write(large.lab.nodes[0])


def test_replace_member(large):
    large.start()
    replaced = large.lab.nodes[2]
    before = large.status(replaced)["header"]["member_id"]
    large.stays_dead(replaced)
    large.run("replace-member", replaced.name)
    large.check()
    assert large.status(replaced)["header"]["member_id"] != before


def test_recover_quorum(large):
    large.start()
    survivor = large.lab.nodes[0]
    for machine in large.lose_quorum(survivor):
        machine.run("rm", "-r", f"{DATA['systemd']}/member")
    large.run("recover-quorum", "--node", survivor.name, "--override", "p")
    large.check(survivor)
    assert large.has_last_write(survivor)
    assert large.etcdctl(survivor, "get", "in-flight").split() == ["in-flight", "1"]


def test_change_address_of_all_members(large):
    with second_network(large.lab) as (large.lab, move):
        large.version = ""
        large.start()
        move(0, 1, 2)
        wait_until(lambda: not any(large.status(m).get("leader") for m in large.lab.nodes), "no leader", 60)
        large.run("change-address", *(f"{machine.name}={machine.address}" for machine in large.lab.nodes))
        large.check()
        assert large.has_last_write(large.lab.nodes[0])
        assert large.etcdctl(large.lab.nodes[0], "member", "list").count("http://10.214.1.") == 6
