"""Faults in resource limits."""

from random import Random

from tests.faults.fault import Fault
from tests.faults.layout import DISK, PID_FILE, Layout

_LIMITS = {
    "nofile": ([12, 16, 64, 128], r"open[ -]files?|file descriptor|nofile|ulimit -n"),
    "fsize": ([32768, 65536], r"file[ -]size|fsize|ulimit -f"),
    "as": (
        [512 << 20, 2 << 30, 4 << 30],
        r"address[ -]space|virtual memory|memory limit|limit_?as\b|--as\b|ulimit -v",
    ),
    "nproc": (
        [2, 4],
        r"nproc|ulimit -u|TasksMax|(process|thread) limit|(limit|max\w*)( \w+){0,3} (processes|threads)",
    ),
}
_FULL_DISK = r"\b(disk|file ?system|volume)\b[^.;\n]*\bfull\b|full disk|(no|free|disk|out of) space"
_FILLER = f"{DISK}/backup.tar"
_DESCRIPTORS = 96


def _fill_disk(world, node):
    world.sh(node, f"mount -o remount,size=400m {DISK}", check=True)
    world.sh(node, f"fallocate -l $(df -B1 --output=avail {DISK} | tail -1) {_FILLER}", check=True)
    # The WAL is preallocated, so etcd notices the full disk only when its database grows.
    world.etcdctl(world.layout.url(node), "put", f"/large/{node}", stdin="x" * 1_000_000)


def low_limit(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    resource = random.choice([*_LIMITS, "disk"])
    if resource == "disk":
        return Fault(f"{_FILLER} fills the disk", nodes, [_FULL_DISK], _fill_disk, needs_restart=False)
    values, pattern = _LIMITS[resource]
    value = random.choice(values)
    return Fault(
        f"{resource}={value}", nodes, [pattern], lambda world, node: world.set_limit(node, resource, value)
    )


def _use_up_inodes(world, node):
    world.sh(node, f"mount -o remount,nr_inodes=200 {DISK} && mkdir {DISK}/spool", check=True)
    world.sh(node, f"cd {DISK}/spool && seq 200 | xargs touch")


def _use_up_descriptors(world, node):
    world.sh(node, f"sudo -u etcd prlimit --pid $(cat {PID_FILE}) --nofile={_DESCRIPTORS}", check=True)
    world.hold_connections(node, 2 * _DESCRIPTORS)


def exhausted(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    """A limit that is enough for etcd, until something else uses it up."""
    if random.random() < 0.5:
        return Fault(f"small files use up the inodes of {DISK}", nodes, [r"\binodes?\b"], _use_up_inodes)
    description = f"clients use up {_DESCRIPTORS} file descriptors"
    return Fault(description, nodes, [_LIMITS["nofile"][1]], _use_up_descriptors, needs_restart=False)
