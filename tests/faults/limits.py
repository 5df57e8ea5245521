"""Faults in resource limits."""

from random import Random

from tests.faults.fault import Fault
from tests.faults.layout import DISK, Layout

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
