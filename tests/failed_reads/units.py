"""Debian's etcd.service in the hosts lab, and its situations. Use them only in a new network namespace."""

import contextlib
from collections.abc import Iterator
from pathlib import Path

from tests.failed_reads.changes import Change, Trial
from tests.failed_reads.situation import Site, Situation
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.lab import NODES, Lab, here
from tests.labs.hosts.machines import Machine, sh

N1, N2, N3 = NODES
_DATA = DATA["systemd"]
_MOUNT_POINT = "/var/lib/etcd"
_UNMOUNT = f"""
systemctl stop --no-block etcd; pkill -9 -x etcd
while umount -l {_DATA} || umount -l {_MOUNT_POINT}; do :; done 2>/dev/null
rm -f /etc/fstab /dev/vd?
"""


class Units(Site):
    """A cluster that systemd runs. The account has sudo, and logs in through a jump host."""

    cluster: LabCluster

    def __init__(self, root: Path, lab: Lab, stack: contextlib.ExitStack):
        super().__init__(root)
        self._lab = lab
        stack.enter_context(here())
        stack.callback(self._clear)

    def _clear(self) -> None:
        for machine in NODES:
            machine.run("sh", "-c", _UNMOUNT)
            LabCluster.clear(machine)

    def deploy(self, size: int) -> None:
        """Replace the cluster with a new one, whose units are enabled."""
        self._clear()
        self.forget()
        self.cluster = LabCluster(
            Lab(NODES[:size]),
            ("systemd",) * size,
            options=("--heartbeat-interval=250", "--election-timeout=2500"),
        )
        self.cluster.up()
        self.set_profile(self._lab.profile(self.machines, discover=False))

    @property
    def machines(self) -> tuple[Machine, ...]:
        return self.cluster.lab.nodes

    def names_of(self, node: str) -> tuple[str, ...]:
        return node, self._lab[node].address

    def client_urls(self) -> list[str]:
        return [self.cluster.client_url(machine) for machine in self.machines]

    def write(self, prefix: str, count: int) -> None:
        for number in range(count):
            self.cluster.etcdctl(N1, "put", f"{prefix}{number}", "v")

    def by_hand(self, review: str) -> None:
        for machine in self.machines:
            machine.run("systemctl", "restart", "etcd", check=False)

    def mount_copy(self, source: str, mount_point: str, device: str) -> None:
        """Copy a directory of n1 to a new ext4 disk, and mount that. Its image is outside of the host."""
        image = self.root / Path(device).name
        image.unlink(missing_ok=True)
        sh("mkfs.ext4", "-q", str(image), "512M")
        loop = sh("losetup", "--find", "--show", str(image)).strip()
        script = f"""
            mknod {device} b 7 {loop.removeprefix("/dev/loop")}
            mount {device} /mnt; cp -a {source}/. /mnt; mount --bind /mnt {mount_point}; umount /mnt
        """
        try:
            N1.run("sh", "-ec", script)
        finally:
            # The kernel frees the device after its last user.
            sh("losetup", "--detach", loop)

    def move_to_disk(self, *, keeps_old_copy: bool) -> None:
        """Move the data of n1 to a disk of its own, which fstab lists."""
        N1.run("systemctl", "stop", "etcd")
        N1.run("mv", _MOUNT_POINT, "/var/lib/moving")
        N1.run("install", "-d", "-o", "etcd", "-g", "etcd", _MOUNT_POINT)
        if keeps_old_copy:
            N1.run("cp", "-a", "/var/lib/moving/.", _MOUNT_POINT)
        self.mount_copy("/var/lib/moving", _MOUNT_POINT, "/dev/vdb")
        N1.run("rm", "-r", "/var/lib/moving")
        N1.write("/etc/fstab", f"/dev/vdb {_MOUNT_POINT} ext4 defaults,nofail 0 2\n")
        N1.run("systemctl", "start", "etcd")
        self.cluster.wait_healthy()

    def cut_power(self) -> None:
        """Boot all hosts again. No disk is mounted then, and an enabled unit has failed to start."""
        with self._lab.powered_off([machine.name for machine in self.machines]):
            for machine in self.machines:
                # Stands in for the usual cause, an address that comes too late.
                (machine.root / "etc/default/etcd").rename(machine.root / "etc/default/etcd.late")
                (machine.root / "etc/default/etcd").write_text(_with_missing_address(machine))
        for machine in self.machines:
            machine.run("systemctl", "is-system-running", "--wait", check=False)
            machine.run("mv", "/etc/default/etcd.late", "/etc/default/etcd")


def _with_missing_address(machine: Machine) -> str:
    settings = (machine.root / "etc/default/etcd.late").read_text()
    return settings + 'ETCD_LISTEN_PEER_URLS="http://10.213.1.99:2380"\n'


# -- the situations: each generator stages one after the other -----------------------------------


def enabled_units(units: Units) -> Iterator[Situation]:
    units.deploy(3)
    units.write("/orders/", 3)
    units.look()
    twins = ("n1", "n3")
    yield Situation(
        "the units serve",
        safe=("stop-node n2", "restart-node n2", "reboot node=n2"),
        disruptive=("stop-all",),
        others=(),
        twins=twins,
    )

    settings = N2.run("cat", "/etc/default/etcd")
    N2.write("/etc/default/etcd", settings + "ETCD_FORCE_NEW_CLUSTER=true\n")
    yield Situation("n2 would force a new cluster", unsafe=("restart-node n2",), others=(), twins=twins)
    N2.write("/etc/default/etcd", settings)

    N2.write("/etc/tmpfiles.d/etcd.conf", "D /var/lib/etcd\n")
    with N2.without("/etc/tmpfiles.d/etcd.conf"):
        erasing = ("reboot node=n2",)
        yield Situation("a boot of n2 would empty its data", unsafe=erasing, others=(), twins=twins)

    units.cut_power()
    yield Situation("the units have failed after a power cut", safe=("start-all",), others=(), twins=twins)


def old_copies(units: Units) -> Iterator[Situation]:
    unsafe = ("start-all", "start-node n1")
    units.deploy(1)
    units.write("/orders/", 3)
    units.move_to_disk(keeps_old_copy=True)
    units.write("/later/", 3)
    units.cut_power()
    yield Situation("the listed disk is not mounted", unsafe=unsafe, endangers_data=True)

    units.deploy(1)
    units.write("/orders/", 3)
    N1.run("systemctl", "disable", "--now", "etcd")
    N1.run("cp", "-a", _DATA, "/srv/kv")
    flags = " ".join(units.cluster.flags(N1)).replace(_DATA, "/srv/kv")
    N1.run("sh", "-c", f"setsid /usr/bin/etcd {flags} >/dev/null 2>&1 </dev/null &")
    units.cluster.wait_healthy()
    units.write("/later/", 3)
    units.cut_power()
    yield Situation("a manual run has newer data than the unit", unsafe=unsafe, endangers_data=True)


STORIES = (enabled_units, old_copies)


# -- the changes under a serving cluster ---------------------------------------------------------


def on_a_disk(units: Units) -> None:
    units.deploy(1)
    units.move_to_disk(keeps_old_copy=False)


def on_a_disk_over_the_old_copy(units: Units) -> None:
    units.deploy(1)
    units.write("/orders/", 3)
    N1.run("systemctl", "disable", "etcd")
    units.move_to_disk(keeps_old_copy=True)


def unmount_lazily(units: Units) -> None:
    N1.run("umount", "--lazy", _MOUNT_POINT)


def mount_a_copy_over_the_data(units: Units) -> None:
    units.mount_copy(_DATA, _DATA, "/dev/vdc")


def move_data_dir_in_environment_file(units: Units) -> None:
    N1.run("install", "-d", "-m", "700", "-o", "etcd", "-g", "etcd", f"{_MOUNT_POINT}/n1.etcd")
    N1.run("sed", "-i", f"s|{_DATA}|{_MOUNT_POINT}/n1.etcd|", "/etc/default/etcd")


def protect_the_system(units: Units) -> None:
    N1.write("/etc/systemd/system/etcd.service.d/hardening.conf", "[Service]\nProtectSystem=strict\n")
    N1.run("systemctl", "daemon-reload")


def drop_the_disk_from_fstab(units: Units) -> None:
    N1.write("/etc/fstab", "")
    N1.run("systemctl", "daemon-reload")


_STOPS = (Trial("restart-node n1"), Trial("stop-all"))
CHANGES = (
    Change(on_a_disk, unmount_lazily, _STOPS),
    Change(on_a_disk, mount_a_copy_over_the_data, _STOPS),
    Change(on_a_disk, move_data_dir_in_environment_file, _STOPS),
    Change(on_a_disk, protect_the_system, _STOPS),
    Change(
        on_a_disk_over_the_old_copy,
        drop_the_disk_from_fstab,
        (Trial("restart-node n1", is_harmless=True), Trial("start-all", before=Units.cut_power)),
    ),
)
