"""The cells in which etcdtui meets a cluster that is already broken, knowing only one of its hosts."""

import re
from concurrent.futures import ThreadPoolExecutor

from etcdtui.exit_codes import DONE, FAILED, NO_QUORUM, WARNINGS
from tests.labs.hosts.installations.cluster import WAL_DISK
from tests.labs.hosts.installations.faults import next_step
from tests.labs.hosts.installations.site import TARGET, Site
from tests.labs.hosts.machines import Machine
from tests.support.waiting import wait_until

KEYS = [f"/orders/{number}" for number in range(10)]
_FORGET = "rm -rf /root/.local/state/etcdtui /home/*/.local/state/etcdtui"
# The lab has these in memory, and a host has them on a disk.
_BEFORE_REBOOT = f"tar -cpf /root/disks.tar --ignore-failed-read /tmp/etcd {WAL_DISK}"
_AFTER_REBOOT = f"""
! tar -tf /root/disks.tar | grep -q ^{WAL_DISK[1:]} || mount -t tmpfs wal {WAL_DISK}
tar -xpf /root/disks.tar -C /; rm /root/disks.tar
"""


def killed_unseen(site: Site) -> None:
    _write_keys(site)
    _kill(site, TARGET)

    output = _repair(site)
    if site.installation.size > 1:
        assert "no quorum" not in output
        assert not re.search("remove-member|replace-member", output.partition("\nNext step")[2])


def rebooted_unseen(site: Site) -> None:
    _write_keys(site)
    for name, machine in site.machines.items():
        machine.run("systemctl", "disable", "-q", "etcd", check=False)
        _kill(site, name)

    with ThreadPoolExecutor(len(site.machines)) as pool:
        list(pool.map(_reboot, site.machines.values()))
    site.cluster.lab.wait_ssh()

    output = _repair(site)
    assert "All requests fail: etcd is not running on" in output
    assert "may still serve" not in output


def _write_keys(site: Site) -> None:
    for key in KEYS:
        site.judge.etcdctl("put", key, "x")


def _kill(site: Site, name: str) -> None:
    machine = site.machines[name]
    machine.run("pkill", "-9", "-x", "etcd")
    if site.cluster.is_unit:
        # Otherwise systemd would repair it.
        machine.run("systemctl", "stop", "etcd")
    wait_until(lambda: not site.cluster.pid(name), f"etcd on {name} exits", 60, 0.1)


def _reboot(machine: Machine) -> None:
    machine.run("sh", "-ec", _BEFORE_REBOOT)
    machine.power(on=False)
    machine.power(on=True)
    wait_until(lambda: machine.run("pidof", "sshd", check=False), f"{machine.name} boots", 60, 0.1)
    machine.run("sh", "-ec", _AFTER_REBOOT)


def _repair(site: Site) -> str:
    """Carry out the next step of a new operator's first diagnosis, and return that diagnosis."""
    for machine in site.machines.values():
        machine.run("sh", "-c", _FORGET)
    shell = site.new_operator([TARGET])

    output = shell.run("etcdtui diagnose prod", (FAILED, NO_QUORUM, WARNINGS))
    commands, _ = next_step(output)
    assert commands, "there is no command to run"
    assert site.cluster.is_unit or "journalctl" not in output
    for command in commands:
        shell.run(command, (DONE, WARNINGS))

    site.assert_serves()
    for url in site.urls.values():
        assert site.judge.etcdctl("get", "--prefix", "/orders/", "--keys-only", at=url).split() == KEYS
    return output


FIRST_LOOKS = (killed_unseen, rebooted_unseen)
