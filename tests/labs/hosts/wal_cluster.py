"""A cluster on the lab's nodes whose members have a ``--wal-dir``.

A bind mount stands in for a disk. It forces copies and survives a reboot, but has no size of its own.
"""

from collections.abc import Sequence

from tests.labs.hosts.clusters import DATA, MANIFEST_FILE, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine

LAYOUTS = ("inside", "beside", "mount")
"""In the data directory; in another directory of its file system; below a mount point."""
MOUNT_POINT = "/srv/wal-disk"
_OTHER_DIR = "/srv/wal-dir"
_OWNERS = {"systemd": "etcd", "process": "op"}
_CLEAR = f"""
umount {MOUNT_POINT} 2>/dev/null; rm -rf {MOUNT_POINT} {MOUNT_POINT}.source {_OTHER_DIR}
[ ! -f /etc/fstab ] || sed -i '\\|{MOUNT_POINT}|d' /etc/fstab
"""
_PREPARE = f"""
mkdir -p {MOUNT_POINT} {MOUNT_POINT}.source {_OTHER_DIR}
echo '{MOUNT_POINT}.source {MOUNT_POINT} none bind 0 0' >>/etc/fstab
mount {MOUNT_POINT}; chown "$1" {MOUNT_POINT} {_OTHER_DIR}
"""


class WalCluster(LabCluster):
    """Takes one of `LAYOUTS` for each node. The spare host has the same disks."""

    def __init__(
        self, lab: Lab, kinds: Sequence[str], layouts: Sequence[str], options: Sequence[str] = ()
    ) -> None:
        super().__init__(lab, kinds, options=options)
        self.layouts = dict(zip(self.kinds, layouts, strict=True))

    def wal_of(self, machine: Machine) -> str:
        parents = {"inside": self.data_of(machine), "beside": _OTHER_DIR, "mount": MOUNT_POINT}
        return f"{parents[self.layouts[machine.name]]}/wal"

    def settings(self, machine: Machine) -> dict[str, str]:
        return super().settings(machine) | {"wal-dir": self.wal_of(machine)}

    def clear(self, machine: Machine) -> None:  # type: ignore[override]
        self.remove(machine)
        kind = self.kinds.get(machine.name, self.kinds["n1"])
        machine.run("sh", "-ec", _PREPARE, "sh", _OWNERS.get(kind, "root"))

    @staticmethod
    def remove(machine: Machine) -> None:
        """Stop etcd, and remove its files and the WAL's disk."""
        LabCluster.clear(machine)
        machine.run("sh", "-c", _CLEAR)

    def _lay(self, machine: Machine) -> None:
        super()._lay(machine)
        if self.kinds[machine.name] != "static" or self.layouts[machine.name] == "inside":
            return

        path, parent = f"{MANIFEST_FILE}.lab", self.wal_of(machine).removesuffix("/wal")
        data_mount = f"    - {{mountPath: {DATA['static']},"
        text = machine.run("cat", path).rstrip("\n")
        text = text.replace(data_mount, f"    - {{mountPath: {parent}, name: etcd-wal}}\n{data_mount}")
        machine.write(path, f"{text}\n  - hostPath: {{path: {parent}}}\n    name: etcd-wal\n", 0o600)
