"""Separates a cluster's records from those of the clusters that had its name or address before it."""

import math
from collections.abc import Callable, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import was_recreated
from etcdtui.model.timeline.past import Stored, Work


class Lineage(NamedTuple):
    """The records of one cluster, oldest first."""

    states: list[Stored]
    works: list[Work]
    since: float = -math.inf
    """Unix time of its first record, if there are earlier records that belong to another cluster."""


def lineage(
    states: Sequence[Stored], works: Sequence[Work], was_replaced_by: Callable[[int, int], bool]
) -> Lineage:
    """Follow the cluster of the last state back in time, through its restores and recoveries.

    Args:
        works: they may include the plans of other clusters with the same name.
        was_replaced_by: tells whether restores or recoveries led from one cluster ID to another.
    """
    known = _Known(was_replaced_by)
    kept: list[Stored | Work] = []
    first_seen = -math.inf
    since = -math.inf
    records: list[Stored | Work] = [*states, *works]

    for record in sorted(records, key=_time, reverse=True):
        if isinstance(record, Work) and not known.has_work(record):
            continue
        if known.is_predecessor(record):
            since = first_seen
            break

        kept.append(record)
        if known.add(record):
            first_seen = _time(record)
        if isinstance(record, Work) and record.creates_cluster and record.is_done:
            since = record.ended
            break

    kept = [record for record in reversed(kept) if _time(record) >= since]
    return Lineage(
        [record for record in kept if isinstance(record, Stored)],
        [record for record in kept if isinstance(record, Work)],
        since,
    )


def _time(record: Stored | Work) -> float:
    return record.ended if isinstance(record, Work) else record.state.wall_time


class _Known:
    """What the later records have shown of the cluster."""

    def __init__(self, was_replaced_by: Callable[[int, int], bool]) -> None:
        self._was_replaced_by = was_replaced_by
        self._ids: set[int] = set()
        self._members: set[int] = set()
        self._earliest: ClusterState | None = None

    def add(self, record: Stored | Work) -> bool:
        """Return whether the record identifies the cluster."""
        if isinstance(record, Work):
            cluster_id = record.cluster_id
            self._members |= record.member_ids
        else:
            cluster_id = record.state.cluster_id
            self._members |= {member.id for member in record.state.members}
            if record.state.answers:
                self._earliest = record.state

        if cluster_id is not None:
            self._ids.add(cluster_id)
        return cluster_id is not None

    def has_work(self, work: Work) -> bool:
        return self._has_id(work.cluster_id) or (work.rebuilds and bool(work.member_ids & self._members))

    def is_predecessor(self, record: Stored | Work) -> bool:
        if isinstance(record, Work):
            return record.removes_cluster and record.is_done and self._earliest is not None

        state = record.state
        later = self._earliest
        if later is None:
            return not self._has_id(state.cluster_id)
        if not self._has_id(state.cluster_id):
            return not _was_restored(state, later)

        # The same names and addresses give a new cluster the same ID.
        has_old_volumes = any(node.inherited_volume for node in later.nodes)
        return was_recreated(state.location.uid, later.location) and not has_old_volumes

    def _has_id(self, cluster_id: int | None) -> bool:
        if cluster_id is None or not self._ids or cluster_id in self._ids:
            return True
        return any(self._was_replaced_by(cluster_id, ours) for ours in self._ids)


def _was_restored(old: ClusterState, new: ClusterState) -> bool:
    """Recognize a restore by other tools: it has more revisions than its own raft log can have made."""
    names = {member.name for member in old.members} & {member.name for member in new.members}
    return bool(names) and any(status.revision > status.raft_index > 0 for status in new.answers)
