"""Finds the client of expensive reads and purges its keys on three members, over SSH."""

import shlex

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.clusters import LabCluster

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
FILL = """
for batch in $(seq 30); do
    { echo; for key in $(seq 100); do echo "put /jobs/$batch-$key value"; done; echo; echo; } |
        /opt/etcd/etcdctl txn >/dev/null
done
"""


def test_client_is_named_and_its_keys_are_purged(hosts, tmp_path):
    # With this threshold, every request is logged as slow.
    cluster = LabCluster(hosts, ("unit",) * 3, options=("--warning-unary-request-duration=1us",))
    cluster.up()
    first, second, _ = hosts.nodes
    first.run("sh", "-ec", FILL)
    cluster.etcdctl(first, "put", "/other", "kept")
    before = cluster.etcdctl(first, "get", "--prefix", "/")
    second.run("/opt/etcd/etcdctl", "--endpoints", cluster.client_url(first), "get", "--prefix", "/jobs/")
    cli, ssh = Cli(tmp_path, hosts.home(tmp_path / "home"), timeout=300), ("--ssh", "n1,n2,n3")

    report = cli("diagnose", "--clients", *ssh).stdout
    assert f"{second.address} (host of n2): /jobs/*: 1 request" in report
    result = cli("purge", "/jobs/", "--yes", *ssh).stdout
    assert "3,000 keys deleted" in result
    for machine in hosts.nodes:
        assert cluster.etcdctl(machine, "get", "--prefix", "/").split() == ["/other", "kept"]
    assert cli("free-space", "--before-alarm", "--yes", *ssh).returncode == 0
    undelete = shlex.split(result.rpartition("restore the keys: `etcdtui ")[2].partition("`")[0])
    assert cli(*undelete, "--yes").returncode == 0
    assert cluster.etcdctl(first, "get", "--prefix", "/") == before
