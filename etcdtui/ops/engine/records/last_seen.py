"""Stores each member's highest observed revision and raft position, for use by later sessions.

A member that comes back with less data has lost writes that it acknowledged. Statuses are ordered by raft
term and index, never by time, because clocks differ and can be changed.
"""

import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated

from msgspec import Meta

from etcdtui import paths
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import Unknown

if TYPE_CHECKING:
    from etcdtui.providers.offline.data_dir import StoredData


@dataclass(frozen=True, slots=True)
class LastSeen:
    """The latest status of a member that any console of this user has seen."""

    name: str
    revision: int
    raft_index: int
    raft_term: int
    when: str
    """The local clock's time in UTC, for display only."""
    accepted: float = 0.0
    """The monotonic time at which older data was last accepted; 0 if never."""
    seen_at: float = field(default=0.0, compare=False)
    """`when` as Unix time; 0 if it is unknown."""
    volume_uid: str = ""
    """The `Node.volume_uid` with which the member has last responded; empty if it is unknown."""

    @property
    def _progress(self) -> tuple[int, int]:
        return self.raft_term, self.raft_index

    def or_later(self, seen: LastSeen, read_at: float) -> LastSeen:
        """Return `seen` if it is later than this status, otherwise this status.

        Args:
            read_at: the monotonic time at which `seen` was polled.
        """
        # Ignore a status polled before older data was accepted. After a reboot the monotonic clock restarts,
        # so an `accepted` in the future is disregarded.
        given_up = read_at <= self.accepted <= time.monotonic()
        if given_up or seen._progress < self._progress:
            return self
        return replace(seen, accepted=self.accepted, volume_uid=seen.volume_uid or self.volume_uid)


_Members = dict[Annotated[str, Meta(pattern="^[0-9a-f]+$")], LastSeen]
"""By member ID."""


def last_seen(cluster_id: int, state: ClusterState | None = None) -> dict[int, LastSeen]:
    """Return the latest known status of each member of a cluster, by ID. See also `unreadable`.

    Args:
        state: selects the record among clusters with this ID. Its statuses override earlier ones from disk.
    """
    stored = _file(cluster_id, state).load() or {}
    statuses = {int(member, 16): seen for member, seen in stored.items()}
    if state is not None:
        for member, seen, read_at in _seen(state, cluster_id):
            statuses[member] = statuses[member].or_later(seen, read_at) if member in statuses else seen
    return statuses


def unreadable(cluster_id: int | None, state: ClusterState | None = None) -> list[Unknown]:
    """Return the errors from reading a cluster's record. Without an ID, any record may be the cluster's."""
    files = [_file(cluster_id, state) if cluster_id else _file(0, None)]
    if not cluster_id:
        with suppress(OSError):
            others = sorted(files[0].path.parent.glob("*.json"))
            files += [replace(files[0], path=path) for path in others]
    records = [file.read() for file in files]
    return [record for record in records if isinstance(record, Unknown)]


def remember(state: ClusterState) -> None:
    """Store the latest known status of all members. Disk errors are ignored."""
    if state.cluster_id is None:
        return
    statuses = last_seen(state.cluster_id, state)
    _update(_file(state.cluster_id, state), statuses)


def _update(file: StateFile[_Members], changed: Mapping[int, LastSeen]) -> None:
    stored = file.read() or {}
    if isinstance(stored, Unknown):
        return
    known = stored | {f"{member:x}": seen for member, seen in changed.items()}
    if known != stored:
        file.save(known)


def accept_serving(node: str, state: ClusterState) -> None:
    """Before a stop that ends the quorum, replace a record that the serving member contradicts.

    Such a record is from before the cluster was recreated. A start ignores it only while there is a leader.
    """
    row = state.row_of_node(node)
    if row is None or not row.reading.answered or state.leader_id is None or len(state.voters) > 2:
        return
    cluster_id = state.cluster_id or 0
    for member, seen, _ in _seen(state, cluster_id):
        if member == row.member_id and last_seen(cluster_id, state)[member].raft_index > seen.raft_index:
            _update(_file(cluster_id, state), {member: seen})


def accept(name: str, held: StoredData, state: ClusterState | None = None) -> None:
    """Record a stopped member's data as its latest status, after older data was restored on purpose."""
    figures = held.revision, held.raft_index, held.raft_term
    seen = LastSeen(name, *figures, _utc(time.time()), time.monotonic(), time.time())
    _update(_file(held.cluster_id, state), {held.member_id: seen})


def _file(cluster_id: int, state: ClusterState | None) -> StateFile[_Members]:
    path = paths.of_profile("members", record_name(f"{cluster_id:x}", state), ".json")
    return StateFile(path, _Members, IfUnreadable.KEPT)


def _seen(state: ClusterState, cluster_id: int) -> Iterator[tuple[int, LastSeen, float]]:
    """Yield each member's ID and status, and the monotonic time at which it was polled."""
    for row in state.rows:
        status = row.reading.status
        if status is not None and status.cluster_id == cluster_id:
            read_at = row.reading.answered_at or state.taken_at
            figures = status.revision, status.raft_index, status.raft_term
            seen_at = state.wall_time - state.taken_at + read_at
            # The status of a silent member may be older than its volume.
            volume_uid = row.node.volume_uid if row.node and row.reading.answered else ""
            seen = LastSeen(row.name, *figures, _utc(seen_at), seen_at=seen_at, volume_uid=volume_uid)
            yield status.member_id, seen, read_at


def _utc(when: float) -> str:
    return f"{datetime.fromtimestamp(when, UTC).isoformat(' ', 'milliseconds').removesuffix('+00:00')} UTC"
