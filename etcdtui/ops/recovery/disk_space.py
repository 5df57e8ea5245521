"""Checks before a restore stops anything that its nodes have space for it beside their old data."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.space import SEGMENT
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Args, Check
from etcdtui.providers.base import Provider
from etcdtui.providers.disks import Disk, HasDisks

_WAL = 2 * SEGMENT
"""Bytes that etcd allocates for its log when it starts."""


def missing_room(provider: Provider, nodes: Sequence[str], size: int) -> str:
    """Return which nodes lack the space for a restore; empty if none does, as far as that is known.

    Args:
        size: of the snapshot, in bytes.
    """
    if not isinstance(provider, HasDisks) or not nodes:
        return ""

    def disks(node: str) -> tuple[Disk, ...]:
        try:
            return provider.restore_disks(node)
        except (ProviderError, OutcomeUnknown):
            return ()

    with ThreadPoolExecutor(len(nodes)) as pool:
        found = dict(zip(nodes, pool.map(disks, nodes), strict=True))
    needed: dict[str, int] = {}
    users: dict[str, list[str]] = {}
    places: dict[str, Disk] = {}
    for node, each in found.items():
        for number, disk in enumerate(each):
            places[disk.name] = disk
            needed[disk.name] = needed.get(disk.name, 0) + size + (0 if number else _WAL)
            users.setdefault(disk.name, []).append(sanitize(node))
    return "; ".join(
        f"{', '.join(dict.fromkeys(users[name]))}: {sanitize(disk.path)} has {si_bytes(disk.free)} free, "
        f"and the restore needs {si_bytes(needed[name])}"
        for name, disk in places.items()
        if disk.free < needed[name]
    )


def room_checks(provider: Provider, nodes: Sequence[str], size: int) -> tuple[Check, ...]:
    """Return the guard that refuses a restore for which nodes lack the space; none if they have it."""
    reason = missing_room(provider, nodes, size)
    return (Check("room-for-restore", {"reason": reason}),) if reason else ()


@guard("room-for-restore")
def _room_for_restore(args: Args, _snapshot: ClusterSnapshot) -> Answer:
    """Refuse unless the operator overrides it. Args: ``reason``, found when the plan was made."""
    return Answer(
        False, f"{args['reason']}: the old data stays beside the new, so free some space first", True
    )
