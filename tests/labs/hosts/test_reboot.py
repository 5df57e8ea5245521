"""Real reboots of the lab's machines, under a writer whose acknowledged writes must all be kept."""

import contextlib
import json
import subprocess
import sys

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.ops.engine.plan import Outcome
from tests.cli.command import Cli
from tests.labs.hosts.by_hand import LASTING_FOLDER
from tests.labs.hosts.clusters import MIXED, LabCluster, link_release
from tests.labs.hosts.lab import here
from tests.labs.hosts.opened import Answers, opened
from tests.support.tools import release
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = pytest.mark.timeout(330)

BOOT_ID = "/proc/sys/kernel/random/boot_id"
PATCHED = "/var/lib/patched"
PATCH = f"cat {BOOT_ID} >> {PATCHED}"


def boots(lab):
    return {machine.name: machine.run("cat", BOOT_ID) for machine in lab.nodes}


def rebooted(lab, before):
    return [name for name, boot in boots(lab).items() if boot != before[name]]


def command_for(lab, tmp_path):
    cli = Cli(tmp_path, timeout=300)
    cli.config(json.dumps({"profiles": {"prod": lab.profile(lab.nodes)}}))
    return cli


@contextlib.contextmanager
def ledger(lab):
    urls = [f"http://{machine.address}:2379" for machine in lab.nodes]
    try:
        with here(), Writer(urls, pause=0.1) as writer:
            yield writer
            writer.wait_for(5)
            assert writer.verify().lost == ()
    finally:
        for machine in lab.nodes:
            machine.run("rm", "-f", PATCHED)


def assert_each_host_is_patched_and_then_rebooted(lab, tmp_path):
    before = boots(lab)
    cli = command_for(lab, tmp_path)
    with ledger(lab):
        done = cli("reboot", "prod", "--run", PATCH, "--yes")
        assert done.returncode == 0, done.stdout + done.stderr
        assert {machine.name: machine.run("cat", PATCHED) for machine in lab.nodes} == before
    assert rebooted(lab, before) == ["n1", "n2", "n3"]


def test_members_that_were_started_by_hand_are_started_again(by_hand, tmp_path):
    by_hand.up(folder=LASTING_FOLDER)
    assert_each_host_is_patched_and_then_rebooted(by_hand.lab, tmp_path)


@pytest.mark.long
@pytest.mark.parametrize("version", ["3.4", "3.6"])
def test_enabled_and_disabled_units_return(hosts, tmp_path, version):
    LabCluster(hosts, ("unit",) * 3).up(before=link_release(release(version)))
    hosts["n2"].run("systemctl", "disable", "kvstore")
    assert_each_host_is_patched_and_then_rebooted(hosts, tmp_path)


@pytest.mark.long
def test_static_pod_returns_with_a_sudo_password_and_a_rebooted_host_is_locked_again(hosts, tmp_path):
    LabCluster(hosts, MIXED).up()
    before = boots(hosts)
    locked = []

    def look(progress):
        if progress.step_index == progress.total - 1 and not locked:
            is_held = "for lock in /run/etcdtui/*.lock; do flock -n $lock true || echo yes; done"
            locked.extend(machine.run("sh", "-c", is_held).strip() for machine in hosts.nodes)

    with ledger(hosts), opened(hosts, tmp_path, prompter=Answers(sudo="pat-secret"), user="pat") as seen:
        seen.settled()
        result = seen.session.execute(seen.session.prepare("reboot", None, {"run": "true"}), progress=look)
        assert result.outcome is Outcome.DONE, result.message
    assert (rebooted(hosts, before), locked) == (["n1", "n2", "n3"], ["yes"] * 3)


@pytest.mark.long
def test_reboot_that_would_erase_the_member_or_cut_the_session_is_refused(by_hand, tmp_path):
    by_hand.up()
    lab = by_hand.lab
    before = boots(lab)
    refused = command_for(lab, tmp_path)("reboot", "prod", "--run", PATCH, "--yes", "--override=prod")
    assert refused.returncode == 3
    assert "would erase its data /tmp/etcd/" in refused.stderr

    config = tmp_path / "ssh_config"
    config.write_text(f"Host n2\n    ProxyJump n1\n{lab.ssh_config.read_text()}")
    with opened(lab, tmp_path, ssh_config=config) as seen:
        seen.settled()
        with pytest.raises(GuardRefused, match="n1 is a jump host on the way to n2"):
            seen.session.prepare("reboot", None, {"node": "n1"})
    assert not rebooted(lab, before)


@pytest.mark.long
def test_failed_command_leaves_the_member_serving_and_is_run_again(cluster, tmp_path):
    lab = cluster.lab
    before = boots(lab)
    cli = command_for(lab, tmp_path)
    with ledger(lab):
        command = f"test -e {PATCHED} || {{ systemctl stop etcd; echo no mirror; exit 7; }}"
        failed = cli("reboot", "n2", "prod", "--run", command, "--yes")
        assert failed.returncode == 1
        assert "exited with 7: no mirror" in " ".join((failed.stdout + failed.stderr).split())
        assert lab["n2"].etcd_pid()
        assert not rebooted(lab, before)

        lab["n2"].run("touch", PATCHED)
        resumed = cli("resume", cli.json("plans", "prod", "-o", "json")[0]["id"], "prod", "--yes")
        assert resumed.returncode == 0, resumed.stdout + resumed.stderr
    assert rebooted(lab, before) == ["n2"]


@pytest.mark.long
def test_host_that_returns_late_is_neither_rebooted_nor_stopped_again(cluster, tmp_path):
    lab, machine = cluster.lab, cluster.lab["n2"]
    before = boots(lab)
    cli = command_for(lab, tmp_path)
    with ledger(lab):
        try:
            command = "touch /etc/ssh/sshd_not_to_be_run"
            failed = cli("reboot", "n2", "prod", "--run", command, "--boot-timeout=20s", "--yes")
        finally:
            machine.run("sh", "-c", "rm -f /etc/ssh/sshd_not_to_be_run; systemctl start ssh")
        assert failed.returncode == 1
        assert "n2 is not back after 20s" in " ".join((failed.stdout + failed.stderr).split())
        assert rebooted(lab, before) == ["n2"]

        cluster.wait_healthy()
        late, pid = boots(lab), machine.etcd_pid()
        resumed = cli("resume", cli.json("plans", "prod", "-o", "json")[0]["id"], "prod", "--yes")
        assert resumed.returncode == 0, resumed.stdout + resumed.stderr
    assert (boots(lab), machine.etcd_pid()) == (late, pid)


@pytest.mark.long
def test_command_outlasts_the_console_and_a_reboot_before_it_does_not_count(cluster, tmp_path):
    lab, machine = cluster.lab, cluster.lab["n2"]
    cli = command_for(lab, tmp_path)
    with ledger(lab):
        command = f"{PATCH}; until test -e /run/go; do sleep 0.2; done"
        argv = [sys.executable, "-m", "etcdtui", "reboot", "n2", "prod", "--run", command, "--yes"]
        with subprocess.Popen(argv, env=cli.environ()) as console:
            wait_until(lambda: machine.run("cat", PATCHED, check=False), "the command runs", 90, 0.2)
            console.kill()

        # The power cut ends the command, so the host needs it again, and a reboot after it.
        lab.reboot(["n2"])
        cluster.wait_healthy()
        before = boots(lab)
        argv[3:] = ["resume", cli.json("plans", "prod", "-o", "json")[0]["id"], "prod", "--yes"]
        with subprocess.Popen(argv, env=cli.environ()) as console:
            wait_until(lambda: before["n2"] in machine.run("cat", PATCHED), "it runs again", 90, 0.2)
            console.kill()

        machine.run("touch", "/run/go")
        resumed = cli("resume", cli.json("plans", "prod", "-o", "json")[0]["id"], "prod", "--yes")
        assert resumed.returncode == 0, resumed.stdout + resumed.stderr
        assert machine.run("cat", PATCHED).count(before["n2"]) == 1
    assert rebooted(lab, before) == ["n2"]
