"""Faults in the mounts below etcd's data and binary."""

from pathlib import PurePath
from random import Random

from tests.faults.fault import Fault
from tests.faults.layout import BINARY, DISK, VOLUME, Layout

_FAULTS = {
    f"{DISK} is not mounted": (
        f"mkdir {VOLUME} && mount --move {DISK} {VOLUME} && chown etcd: {DISK}"
        f" && echo '{VOLUME} {DISK} none bind,nofail 0 0' > /etc/fstab",
        r"not mounted|unmounted|missing mount|fstab",
    ),
    f"{DISK} is read-only": (
        f"mount -o remount,ro {DISK}",
        r"read-only (file ?system|mount)|(is|mounted) read-only",
    ),
    f"{BINARY} is on a noexec mount": (f"mount -o remount,bind,noexec {PurePath(BINARY).parent}", "noexec"),
}


def wrong_mount(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    description = random.choice(list(_FAULTS))
    command, pattern = _FAULTS[description]
    return Fault(description, nodes, [pattern], lambda world, node: world.sh(node, command, check=True))
