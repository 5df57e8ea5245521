"""Each kind of fault on one, two and three SSH hosts. etcdctl on the jump host judges every surface."""

import contextlib
import json
from functools import partial

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.verdict.staged import FAULTS, PEER_TRAFFIC, Surfaces, dropped, on_finding
from tests.verdict.world import Fault

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]
NAMES = ("n1", "n2", "n3")
MEMBER = f"{DATA['systemd']}/member"
SCRIPTS = {
    Fault.STOPPED: ("systemctl stop etcd", "systemctl start --no-block etcd"),
    Fault.FROZEN: ("systemctl kill -s STOP etcd", "systemctl kill -s CONT etcd"),
    Fault.NO_DISK: (
        f"systemctl stop etcd; mv {MEMBER} /srv/kv-disk",
        f"mv /srv/kv-disk {MEMBER}; systemctl start --no-block etcd",
    ),
}


@contextlib.contextmanager
def staged(lab, fault, number):
    machine = lab.nodes[number - 1]
    with contextlib.ExitStack() as stack:
        if fault in SCRIPTS:
            machine.run("sh", "-ec", SCRIPTS[fault][0])
            stack.callback(machine.run, "sh", "-ec", SCRIPTS[fault][1])
        elif fault is Fault.DEAD:
            machine.power(False)
            stack.callback(lab.wait_ssh, machine.name)
            stack.callback(machine.power, True)
        else:
            from_us = (f"ip saddr {lab.jump.nics[-1].address.partition('/')[0]}",)
            stack.enter_context(
                dropped(machine.init(), *(from_us if fault is Fault.HIDDEN else PEER_TRAFFIC))
            )
        yield


@pytest.fixture
def surfaces(hosts, tmp_path):
    cluster = LabCluster(hosts)
    cluster.up()

    def writes():
        for machine in hosts.nodes:
            with contextlib.suppress(RuntimeError):
                return cluster.etcdctl_from_jump(
                    [cluster.client_url(machine)], "--command-timeout=2s", "put", "a", "1"
                )
        return False

    home = hosts.home(tmp_path / "home")
    cli = Cli(tmp_path, {name: value for name, value in home.items() if not name.startswith("XDG_")})
    profile = {"kind": "ssh", "hosts": list(NAMES), "discover": False, "on_finding": on_finding(tmp_path)}
    cli.config(yaml.safe_dump({"default": "prod", "profiles": {"prod": profile}}))
    with Surfaces(cli, writes) as opened:
        yield opened


@pytest.mark.parametrize("fault", FAULTS)
def test_all_surfaces_agree_with_etcdctl(hosts, surfaces, fault):
    surfaces.escalate(partial(staged, hosts), fault, NAMES)


def test_alert_stays_open_while_the_fault_changes_and_the_printed_recovery_works(hosts, surfaces):
    surfaces.assert_healthy()
    hosts["n2"].run("systemctl", "stop", "etcd")
    hosts["n3"].run("systemctl", "kill", "-s", "STOP", "etcd")
    assert surfaces.assert_outage()["fix"] == "etcdtui start n2"
    with staged(hosts, Fault.DEAD, 2), staged(hosts, Fault.DEAD, 3):
        assert surfaces.assert_outage()["manual"].startswith("bring n2 or n3 back")
        hosts["n1"].run("systemctl", "restart", "--no-block", "etcd")
        surfaces.console.wait_for("waits for its peers", 60)
        first = surfaces.assert_outage()
        assert {alert["state"] for alert in surfaces.alerts()} == {"appeared"}
        surfaces.follow_last_resort(first)


def test_printed_command_gives_up_one_dead_host(hosts, surfaces):
    with staged(hosts, Fault.DEAD, 3):
        surfaces.assert_degraded("n3")
        first = json.loads(surfaces.cli("diagnose", "-o", "json").stdout)[0]
        assert not first["verify"]
        surfaces.follow_last_resort(first)


def test_short_break_of_our_link_sends_no_alert(hosts, surfaces):
    surfaces.assert_healthy()
    with dropped(hosts.jump.init(), "tcp dport 22"):
        surfaces.console.wait_for("Quorum unknown")
    surfaces.assert_healthy()
    assert not surfaces.alerts()
