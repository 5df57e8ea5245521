"""The guard against plans that write a second database to a disk without space for it."""

from __future__ import annotations

from collections.abc import Iterable

from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.state.space import WAL_SEGMENT_BYTES
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.nodes import HasDiskSpace
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Check, checks


def no_space_checks(reason: str) -> tuple[Check, ...]:
    """Return a guard that refuses a plan for this reason; no guard if the reason is empty."""
    return checks(HasDiskSpace(reason)) if reason else ()


def copy_checks(sizes: Iterable[tuple[Node | None, int]]) -> tuple[Check, ...]:
    """Return a guard that refuses a plan if nodes are known to lack space for another database.

    Args:
        sizes: each node with the size in bytes of the database that etcd will write there.
    """
    reasons = (
        f"{sanitize(node.name)}: its disk has {si_bytes(node.disks[0][0])} free, and needs {si_bytes(needed)}"
        for node, size in sizes
        if node is not None and node.disks and node.disks[0][0] < (needed := size + WAL_SEGMENT_BYTES)
    )
    return no_space_checks("; ".join(reasons))


@guard(HasDiskSpace)
def _has_space(args: HasDiskSpace, _state: ClusterState) -> Answer:
    """Refuse unless the operator overrides it."""
    return Answer(
        False,
        f"{args.reason}: the old data is kept in addition to the new data, so free some space first",
        True,
    )
