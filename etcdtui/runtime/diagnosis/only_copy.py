"""Decides whether a cluster has lost its data, and which node still has it. No I/O.

Members that lose their disks can found an empty cluster with the same IDs. Clients may then write to it until
its term, raft index and revision are all higher than before, so these alone do not reveal the loss.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from etcdtui.model.cluster import ClusterState, DataLoss, EndpointRow, EndpointStatus
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.unknown import Unknown
from etcdtui.runtime.diagnosis.held_before import HeldBefore
lazy from etcdtui.model.copies import OwnWrites, Proof
lazy from etcdtui.providers.offline.data_dir import is_outvoted

if TYPE_CHECKING:
    from etcdtui.model.copies import Side
    from etcdtui.providers.offline.data_dir import StoredData


def voting_rows(state: ClusterState) -> dict[str, EndpointRow]:
    """Return the voters by the name of their node. Without a member list, all nodes count."""
    rows = state.voters if state.members_known else (row for row in state.rows if row.node)
    return {row.node.name if row.node else row.name: row for row in rows}


@dataclass(frozen=True)
class Evidence:
    """Everything that is known about the data of a cluster."""

    state: ClusterState
    before: HeldBefore
    disks: Mapping[str, StoredData]
    """The data directories that could be read, by node."""
    current: EndpointStatus | None
    """The leader's status, read after everything else; None if there is no leader."""
    first_write: int
    """See `HeldBefore.first_write`."""
    absent: frozenset[int]
    """The IDs of the members for which `Member.never_joined` is true."""
    unread: Mapping[str, Unknown] = field(default_factory=dict)
    """The nodes whose member does not respond, and whose data could not be read."""
    compared: Mapping[str, Side] = field(default_factory=dict)
    """The writes of the `suspects` that the cluster lacks. They outrank their positions."""

    def loss(self) -> DataLoss | None:
        """Return the loss; None if there is none, or none can be proven."""
        now = self.current.revision if self.current else None
        since = self.before.lost_at or self.state.wall_time
        cluster = self.state.cluster_id or self.before.cluster_id
        if proven := self._proven_keepers():
            name = max(proven, key=self._progress)
            # If the others' leader has crashed, the current status can be the keeper's own.
            speakers = (self.state.leader_id, self.current.member_id if self.current else None)
            is_own = voting_rows(self.state)[name].member_id in speakers
            return DataLoss(cluster, proven[name], None if is_own else now, since, name, is_verified=True)
        if not self._held_more():
            return None
        likely = self.likely_keepers()
        if name := max(likely, key=likely.__getitem__, default=""):
            return DataLoss(cluster, likely[name], now, since, name)
        return DataLoss(cluster, self.before.revision(self.state), now, since)

    def suspects(self) -> list[str]:
        """Return the stopped nodes whose position or raft log hints at data that the cluster has lost."""
        if self.current is None:
            return []
        return [
            name
            for name, row in voting_rows(self.state).items()
            if (data := self.disks.get(name)) and data.has_writes and not row.reading.answered
            if self._seems_ahead(row, data) or self._may_be_earlier(data)
        ]

    def emptied(self) -> list[str]:
        """Return the stopped nodes that have neither data nor an archive, although their member has run."""
        rows = voting_rows(self.state)
        cluster_has_run = any(data.has_writes for data in self.disks.values())
        return [
            name
            for name, data in self.disks.items()
            if data.empty and not data.archived and (node := rows[name].node) and node.run_state.has_ended
            if (member.client_urls if (member := rows[name].member) else cluster_has_run)
        ]

    def _progress(self, name: str) -> tuple[int, int]:
        if name in self.disks:
            return self.disks[name].progress
        status = voting_rows(self.state)[name].reading.answer
        return (status.raft_term, status.raft_index) if status else (0, 0)

    @property
    def _quorum(self) -> int:
        return quorum_of(len(voting_rows(self.state)))

    @property
    def _leader_disk(self) -> StoredData | None:
        row = self.state.leader_row if self.current else None
        return self.disks.get(row.node.name) if row and row.node else None

    # -- comparing the nodes with each other -----------------------------------------------

    def _proven_keepers(self) -> dict[str, int]:
        """Return the nodes that have committed writes which the cluster lacks, with their revision."""
        keepers = {}
        now = self.current
        for name, row in voting_rows(self.state).items():
            data = self.disks.get(name)
            status = row.reading.answer
            if data is not None:
                if data.has_writes and self._keeps_writes(name, row, data):
                    keepers[name] = status.revision if status else data.latest_revision
            elif status and now and status.member_id != row.member_id and row.member_id in self.absent:
                # The node runs its member of the earlier cluster; see `_is_ahead`.
                if status.revision > 1 and not status.leader and not self._was_restored():
                    keepers[name] = status.revision
            elif status and now and status.cluster_id == now.cluster_id:
                is_ahead = status.raft_index > now.raft_index and status.revision > now.revision
                if is_ahead and not self._was_restored():
                    keepers[name] = status.revision
        return keepers

    def _keeps_writes(self, name: str, row: EndpointRow, data: StoredData) -> bool:
        writes = self.compared.get(name)
        if isinstance(writes, Proof):
            return False
        return self._seems_ahead(row, data) or (isinstance(writes, OwnWrites) and self._may_be_earlier(data))

    def _seems_ahead(self, row: EndpointRow, data: StoredData) -> bool:
        return self._is_ahead(row, data) or self._is_outvoted(data)

    def _may_be_earlier(self, data: StoredData) -> bool:
        """Return whether a node may have the data that served before, under the same cluster ID."""
        leader = self._leader_disk
        if leader is None or leader.cluster_id != data.cluster_id:
            return False
        has_last_seen_data = data.latest_revision >= self.before.revision(self.state) and self._held_more()
        return data.start.predates(leader.start) or has_last_seen_data

    def _is_ahead(self, row: EndpointRow, data: StoredData) -> bool:
        """Return whether a node has data that cannot have come from the current leader."""
        now = self.current
        leader = self._leader_disk
        if now is None or row.member_id == now.member_id:
            return False
        if data.cluster_id != now.cluster_id:
            # A restore changes the IDs. Members that lose their disks later bootstrap with the original IDs.
            is_newer = leader is not None and leader.start.predates(data.start)
            return row.member_id in self.absent and not is_newer and not self._was_restored()
        has_same_start = (
            leader is not None and leader.start.founded > 0 and leader.start.founded == data.start.founded
        )
        if not has_same_start and self._was_restored():
            return False
        # A member can receive entries and crash before it has announced itself. Its log is not older then.
        is_older = leader is not None and data.start.predates(leader.start)
        differs = any(row.member_id in (gap.ahead, gap.behind) for gap in self.state.revision_gaps)
        return data.committed > now.raft_index or (is_older and (differs or row.member_id in self.absent))

    def _is_outvoted(self, data: StoredData) -> bool:
        return is_outvoted(data, self.disks.values(), self._quorum)

    # -- comparing the cluster with its past -----------------------------------------------

    def _was_restored(self) -> bool:
        """Return whether the running cluster began with a snapshot, and not empty."""
        now = self.current
        leader = self._leader_disk
        if leader is not None and (leader.start.founded or leader.start.is_purged):
            return leader.start.is_restored
        # In a cluster that began empty, each revision and each member has its own raft entry.
        return now is not None and now.revision > now.raft_index - len(self.state.members)

    def _held_more(self) -> bool:
        before = self.before
        now = self.current
        revision = self.before.revision(self.state)
        if now is None:
            disks = [self.disks.get(name) for name in voting_rows(self.state)]
            are_empty = bool(disks) and all(
                data and data.empty and not self._is_archived(data) for data in disks
            )
            # The old disks may have been mounted again.
            are_back = sum(data.latest_revision >= revision for data in disks if data) >= self._quorum
            if before.keepers:
                are_back = all(map(self._shares_history_with_quorum, before.keepers))
            return bool(before.lost_at and not are_back) or (revision > 1 and are_empty)
        if self._was_restored():
            return False
        has_same_start = self.first_write > 0 and self.first_write == before.first_write
        if before.leadership == (now.raft_term, now.leader) and (before.keepers or not has_same_start):
            # The data can only come back with another leader.
            return True
        if any(before.revisions.get(member, 0) > 1 for member in self.absent):
            return True
        if before.first_write and self.first_write and before.first_write != self.first_write:
            return True
        if sum(status.revision >= revision for status in self.state.answers) >= self._quorum:
            return False
        # Without the WAL, only the first key shows that a very small snapshot was restored.
        is_same_history = self._leader_disk is None and has_same_start
        return now.revision < revision and not is_same_history

    def _is_archived(self, data: StoredData) -> bool:
        """Return whether an empty node may have the last seen data in its archive, not just older data."""
        if (archive := data.archive) is None:
            return bool(data.archived)
        is_current = archive.latest_revision >= self.before.revision(self.state)
        return is_current and archive.cluster_id == self.before.cluster_id

    def _shares_history_with_quorum(self, name: str) -> bool:
        """Return whether a quorum of disks has the same raft log as a node, and not a later, empty one."""
        if (node_data := self.disks.get(name)) is None:
            return False
        starts = [data.start for data in self.disks.values() if data.cluster_id == node_data.cluster_id]
        if node_data.start.is_purged:
            return sum(start.is_purged for start in starts) >= self._quorum
        founded = node_data.start.founded
        return sum(start.founded > 0 and start.founded == founded for start in starts) >= self._quorum

    def likely_keepers(self) -> dict[str, int]:
        """Return the nodes that had the data and are not known to have lost it, with their revision."""
        before = self.before
        keepers = {}
        for name, row in voting_rows(self.state).items():
            data = self.disks.get(name)
            status = row.reading.answer
            seen = before.keepers.get(name) if before.lost_at else before.revisions.get(row.member_id or 0)
            if seen is None or (status and (status.revision < seen or self._follows(status))):
                continue
            if data is None or (not self.current and data.has_writes and data.latest_revision >= seen):
                keepers[name] = seen
        return keepers

    def _follows(self, status: EndpointStatus) -> bool:
        """Return whether a member takes part in the cluster that has lost the data."""
        now = self.current
        return now is not None and status.leader == now.leader and status.revision <= now.revision
