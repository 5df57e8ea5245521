"""Decides from a poll whether an operation has left anything half done."""

from collections.abc import Iterable

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.state.unfinished import UNREADABLE, OperationRecord

_FIRST_TERM = 2
"""The raft term of a new cluster's first leader."""


def is_whole(state: ClusterState, record: OperationRecord) -> bool:
    """Return whether all voters serve, and none is half changed. They may still lack the data."""
    if not state.members_known or state.leader_id is None or state.data_loss is not None:
        return False
    return all(is_healthy_voter(state, row) for row in state.voters) and not has_traces(state, record)


def is_seen_repaired(state: ClusterState, record: OperationRecord) -> bool:
    """Return whether the poll alone proves the repair. Otherwise the data must be read."""
    if record == UNREADABLE or not is_whole(state, record):
        return False
    if not record.replaces_data or state.cluster_id == record.new_cluster_id:
        return True

    # The plan has stopped no member. After a reboot, etcd can have the same PID but no data.
    is_untouched = bool(record.processes) and not record.continued and has_same_processes(state, record)
    return is_untouched and any(status.revision >= record.revision for status in state.answers)


def has_traces(state: ClusterState, record: OperationRecord) -> bool:
    """Return whether the members or their versions are between the operation's start and its goal."""
    if record.changes_version:
        return len({status.version for status in state.answers if status.version}) > 1
    return bool(half_changed(state, record))


def half_changed(state: ClusterState, record: OperationRecord) -> list[EndpointRow]:
    """Return the rows that the operation adds or removes, and that are neither gone nor started voters."""
    if not state.members_known:
        return []
    rows = _named_rows(state, record)
    return [row for row in rows if row.member is None or row.member.is_learner or not row.member.started]


def may_be_cause(state: ClusterState, record: OperationRecord) -> bool:
    """A membership change explains only the failures of the members that it names."""
    if record.replaces_data or not state.members_known or not (record.joining or record.leaving):
        return True
    return not all(row.reading.answered for row in _named_rows(state, record))


def _named_rows(state: ClusterState, record: OperationRecord) -> list[EndpointRow]:
    return [row for row in state.rows if has_url(row, (*record.joining, *record.leaving))]


def has_url(row: EndpointRow, urls: Iterable[str]) -> bool:
    holder = row.member or row.node
    return holder is not None and not set(holder.peer_urls).isdisjoint(urls)


def seems_to_have_data(state: ClusterState, record: OperationRecord) -> bool:
    """Return whether the leader's status shows restored or old data. For disks that cannot be read."""
    status = state.leader_row.reading.answer if state.leader_row else None
    if status is None:
        return False
    # In a cluster that began empty, each revision has its own raft entry.
    return status.revision > status.raft_index or has_gone_on(record, status.raft_term, status.revision)


def has_gone_on(record: OperationRecord, raft_term: int, revision: int) -> bool:
    """Return whether these figures fit the old cluster after another election."""
    return 0 < record.revision <= revision and raft_term > max(record.raft_term, _FIRST_TERM)


def running_processes(state: ClusterState) -> tuple[str, ...]:
    """Return the value for `OperationRecord.processes`. It is empty unless all voters' are known."""
    processes = []
    for row in state.voters:
        if row.node is None or not (row.node.run or row.node.pid):
            return ()
        processes.append(row.node.run or str(row.node.pid))
    return tuple(processes)


def has_same_processes(state: ClusterState, record: OperationRecord) -> bool:
    return set(record.processes) <= set(running_processes(state))
