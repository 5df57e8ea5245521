"""Which paths outlast a reboot, given written mount tables. The hosts lab has the real ones."""

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.host.detect.mounts import parse_fstab
from etcdtui.providers.ssh.reboot.losses import find_loss, parse_volatile

MOUNTS = {
    "/": "ext4 /dev/sda1",
    "/run": "tmpfs tmpfs",
    "/run/disk": "xfs /dev/sdf",
    "/listed": "xfs /dev/sdb",
    "/by\\040hand": "xfs /dev/sdc",
    "/noauto": "xfs /dev/sdd",
    "/fast": "ext4 /dev/zram0",
    "/pool": "zfs tank/etcd",
    "/bound": "ext4 /dev/sda1",
    "/bound-to-tmp": "ext4 /dev/sda1",
    "/home": "autofs auto.home",
    "/home/op": "nfs4 server:/op",
}
FSTAB = """
/dev/sdb /listed xfs defaults
/dev/sdd /noauto xfs noauto
/dev/sde /absent xfs nofail
/listed/x /bound none bind
/tmp/x /bound-to-tmp none bind
"""
TMPFILES = ("D /scratch 1777", "R! /srv/cache-*", "q /var/tmp 1777 root root 30d", "# D /opt")


def storage():
    lines = [f"mountinfo 1 1 8:1 / {point} rw shared:1 - {device} rw" for point, device in MOUNTS.items()]
    output = "\n".join((*lines, *(f"tmpfiles {rule}" for rule in TMPFILES)))
    return parse_volatile(output)._replace(declared=list(parse_fstab(FSTAB.splitlines())))


@pytest.mark.parametrize(
    "directory", ["/var/lib", "/var/tmp", "/tmpl", "/opt", "/listed", "/pool", "/bound", "/home/op"]
)
def test_path_on_a_disk_that_returns_is_kept(directory):
    assert find_loss("data", f"{directory}/db", storage()) is None


@pytest.mark.parametrize(
    ("directory", "cause", "is_certain"),
    [
        ("/tmp/etcd", "/tmp is emptied at boot", True),
        ("/run/etcd", "/run is in memory", True),
        ("/fast", "/fast is in memory", True),
        ("/scratch", "systemd-tmpfiles empties /scratch", True),
        ("/srv/cache-1", "systemd-tmpfiles empties /srv/cache-*", True),
        ("/bound-to-tmp", "/tmp is emptied at boot", True),
        ("/by hand", "/by hand is not mounted at boot", False),
        ("/noauto", "/noauto is not mounted at boot", False),
        ("/run/disk", "/run/disk is not mounted at boot", False),
        ("/absent", "/etc/fstab mounts another disk over it", False),
    ],
)
def test_path_that_a_reboot_takes_away_has_its_cause(directory, cause, is_certain):
    loss = find_loss("data", f"{directory}/db", storage())
    assert (loss.cause[: len(cause)], loss.is_certain) == (cause, is_certain)


def test_empty_mount_table_proves_nothing():
    with pytest.raises(NodeError):
        parse_volatile("tmpfiles D /tmp\n")
