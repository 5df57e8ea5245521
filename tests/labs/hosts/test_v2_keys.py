"""v2 keys survive every plan that rebuilds a cluster of Debian's etcd. The console has no etcd of its own."""

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.clusters import DATA, OLDER, LabCluster
from tests.labs.hosts.scenes import RUN_LINKED_ETCD, second_network

pytestmark = pytest.mark.timeout(600)


def v2(machine, *args):
    return machine.run(
        "env", "ETCDCTL_API=2", "/opt/etcd/etcdctl", "--endpoints=http://127.0.0.1:2379", *args
    ).strip()


def start(lab):
    cluster = LabCluster(lab, options=["--enable-v2=true"])
    cluster.up(OLDER + RUN_LINKED_ETCD)
    cluster.etcdctl(lab.nodes[0], "put", "/v3", "kept")
    v2(lab.nodes[0], "set", "/pg/status", "4711")
    return cluster


@pytest.fixture
def run(hosts, tmp_path):
    env = {**hosts.home(tmp_path / "home"), "XDG_CACHE_HOME": str(tmp_path / "cache")}
    cli = Cli(tmp_path, env, timeout=400)
    cli.config("profiles:\n  p:\n    kind: ssh\n    hosts: [n1, n2, n3]\n")

    def run(*args):
        result = cli(*args)
        assert result.returncode == 0, result.stdout + result.stderr
        return result.stdout + result.stderr

    return run


def test_salvage_replays_on_the_host_and_leaves_no_files(hosts, run):
    cluster = start(hosts)
    for machine in hosts.nodes:
        cluster.stays_dead(machine)
        machine.run("rm", f"{DATA['systemd']}/member/snap/db")
    assert "replayed by etcd 3.4" in run("salvage", "n1", "p", "--only", "--yes")
    for machine in hosts.nodes:
        assert v2(machine, "get", "/pg/status") == "4711"
        assert "kept" in cluster.etcdctl(machine, "get", "/v3")
        assert not machine.run("find", "/var/tmp", "/home", "/root", "-name", "etcdtui-replay-*")


@pytest.mark.long
def test_restore_and_change_of_all_addresses(hosts, run, tmp_path):
    with second_network(hosts) as (lab, move):
        start(lab)
        assert "and 1 v2 key in saved.db.v2" in run(
            "snapshot", "save", "p", "--file", str(tmp_path / "saved.db")
        )
        run("restore", str(tmp_path / "saved.db"), "p", "--override", "p", "--yes")
        move(0, 1, 2)
        run("change-address", "n1=10.214.1.11", "n2=10.214.1.12", "n3=10.214.1.13", "p", "--yes")
        assert [v2(machine, "get", "/pg/status") for machine in lab.nodes] == ["4711"] * 3
