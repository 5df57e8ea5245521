"""Checks that the nodes of a restore have disk space for the new data next to the old data."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.state.space import WAL_SEGMENT_BYTES
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.recovery import CheckSnapshot, StageBesidePods, StageRestore
from etcdtui.ops.engine.answers import ROOM_FOR_RESTORE, Lift
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment, optional
from etcdtui.ops.shared.checks.disk_space import no_space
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
            wal_bytes = _WAL_BYTES if number == 0 else 0
            disks_by_name[disk.name] = disk
            needed[disk.name] = needed.get(disk.name, 0) + size + wal_bytes
            users.setdefault(disk.name, []).append(sanitize(node))

    lacks = []
    for name, disk in disks_by_name.items():
        if disk.free < needed[name]:
            names = ", ".join(dict.fromkeys(users[name]))
            free = f"{sanitize(disk.path)} has {si_bytes(disk.free)} free"
            lacks.append(f"{names}: {free}, and the restore needs {si_bytes(needed[name])}")
    if lacks:
        return "; ".join(lacks)
    return next(iter(unread.values()), "")


def check_restore_space(facts: Facts) -> Answers:
    # The files of an earlier attempt take up space that the step frees again.
    if any(isinstance(step.args, (StageRestore, StageBesidePods)) for step in facts.executed):
        return

    sizes = {check.path: check.size for check in all_args((*facts.executed, *facts.steps), CheckSnapshot)}
    for stage in all_args(facts.steps, StageRestore):
        if stage.snapshot not in sizes:
            continue

        nodes = [stage.node] if stage.node else list(stage.initial_cluster)
        lacks = missing_space(facts.provider, nodes, sizes[stage.snapshot])
        if isinstance(lacks, Unknown):
            yield optional(lacks.about("the free disk space"))
        elif lacks:
            # A live restore is always overridden, and that must not cover a disk that has filled up since.
            was_shown = any(refusal.check == ROOM_FOR_RESTORE for refusal in facts.plan.refusals)
            yield replace(
                no_space(lacks),
                lift=Lift.WAIVER if facts.moment is Moment.REVIEW or was_shown else Lift.REPAIR,
            )
