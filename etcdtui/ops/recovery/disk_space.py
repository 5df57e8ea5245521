"""Checks that the nodes of a restore have disk space for the new data next to the old data."""

from __future__ import annotations

from collections.abc import Sequence

from etcdtui.model.notes import Note, warning
from etcdtui.model.state.space import WAL_SEGMENT_BYTES
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.engine.plan import Check
from etcdtui.ops.engine.safety.disk_space import no_space_checks
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.data_dir import Disk
from etcdtui.tasks import parallel

_WAL_BYTES = 2 * WAL_SEGMENT_BYTES
"""Bytes that etcd allocates for its WAL when it starts."""


def missing_space(provider: Provider, nodes: Sequence[str], size: int) -> str | Unknown:
    """Return a message about the nodes that lack space for a snapshot, or "" if none do."""
    if not nodes:
        return ""

    def disks(node: str) -> tuple[Disk, ...] | Unknown:
        measured = attempt(lambda: data_of(provider).restore_disks(node))
        return measured or Unknown(f"{node}: its disk cannot be measured")

    disks_by_node, unread = split(dict(zip(nodes, parallel("disks", disks, nodes), strict=True)))
    needed: dict[str, int] = {}
    users: dict[str, list[str]] = {}
    disks_by_name: dict[str, Disk] = {}
    for node, node_disks in disks_by_node.items():
        for number, disk in enumerate(node_disks):
            disks_by_name[disk.name] = disk
            needed[disk.name] = needed.get(disk.name, 0) + size + (0 if number else _WAL_BYTES)
            users.setdefault(disk.name, []).append(sanitize(node))
    lacks = "; ".join(
        f"{', '.join(dict.fromkeys(users[name]))}: {sanitize(disk.path)} has {si_bytes(disk.free)} free, "
        f"and the restore needs {si_bytes(needed[name])}"
        for name, disk in disks_by_name.items()
        if disk.free < needed[name]
    )
    return lacks or next(iter(unread.values()), "")


def space_checks(
    provider: Provider, nodes: Sequence[str], size: int
) -> tuple[tuple[Check, ...], tuple[Note, ...]]:
    """Return a guard that refuses the restore if nodes lack disk space, and a warning if that is unknown."""
    if isinstance(lacks := missing_space(provider, nodes, size), Unknown):
        return (), (warning(f"not checked: the free disk space ({sanitize(lacks.reason, 200)})"),)
    return no_space_checks(lacks), ()
