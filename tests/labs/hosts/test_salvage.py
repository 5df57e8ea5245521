"""Salvages the only member of a cluster while systemd restarts it in a loop."""

import copy

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
NO_START_LIMIT = """
mkdir -p /etc/systemd/system/kvstore.service.d
printf '[Unit]\\nStartLimitIntervalSec=0\\n' >/etc/systemd/system/kvstore.service.d/loop.conf
systemctl daemon-reload
"""
POWER_CUT = f"""
pid=$(systemctl show -P MainPID kvstore)
kill -STOP $pid
dd if=/dev/zero of={DATA["unit"]}/member/snap/db bs=4096 seek=2 count=40 conv=notrunc
kill -KILL $pid
"""


def test_member_in_a_restart_loop_is_salvaged(hosts, tmp_path):
    lab, machine = copy.copy(hosts), hosts.nodes[0]
    lab.nodes = hosts.nodes[:1]
    for other in hosts.nodes[1:]:
        LabCluster.clear(other)
    cluster = LabCluster(lab, ("unit",))
    cluster.up(NO_START_LIMIT)
    for number in range(20):
        cluster.etcdctl(machine, "put", f"/app/{number}", f"value {number}")
    before = cluster.etcdctl(machine, "get", "--prefix", "/")
    machine.run("sh", "-ec", POWER_CUT)
    wait_until(lambda: int(machine.run("systemctl", "show", "-P", "NRestarts", "kvstore")) > 2, "a loop", 60)

    cli = Cli(tmp_path, hosts.home(tmp_path / "home"), timeout=300)
    # Each diagnosis finds the loop at another point.
    for _ in range(12):
        diagnosis = cli("diagnose", "--ssh", "n1", "--watch", "100ms").stdout
        assert "etcdtui salvage n1" in diagnosis and "firewall" not in diagnosis, diagnosis
    result = cli("salvage", "n1", "--ssh", "n1", "--yes")
    assert result.returncode == 0, result.stderr
    assert "salvage 20 keys from n1 (complete)" in result.stderr
    assert cluster.etcdctl(machine, "get", "--prefix", "/") == before
    assert machine.run("sh", "-c", f"ls {DATA['unit']}.shelf-*/member/snap/db").strip()
