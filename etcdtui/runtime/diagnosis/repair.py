"""Decides from the data on the nodes whether someone has repaired an interrupted restore or recovery."""

from collections.abc import Iterable

from etcdtui.model.cluster import ClusterState
from etcdtui.model.copies import CopyOutcome
from etcdtui.model.state.repair import has_gone_on, is_whole, seems_to_have_data
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.unknown import attempt, split
from etcdtui.ops.shared.copies.logs import began_empty
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData


def is_data_repaired(provider: Provider, state: ClusterState, record: OperationRecord) -> bool:
    """Return False if that is unknown. It creates no helper pod."""
    if provider.data is None or provider.inspector.needs_helper_pod:
        if not is_whole(state, record):
            return False
        if not _are_pods_readable(provider):
            return seems_to_have_data(state, record)

    reader = CopyReader(provider, state)
    if is_whole(state, record):
        return _serves_with_data(reader, record)
    return _has_served_since(reader, record)


def _are_pods_readable(provider: Provider) -> bool:
    """Return whether each volume can be read through the shell of its own pod."""
    parts = provider.orchestration
    return parts is not None and attempt(parts.volumes.are_readable_in_place) is True


def _serves_with_data(reader: CopyReader, record: OperationRecord) -> bool:
    """Return whether the cluster was restored from a snapshot, or lacks no write of the archives."""
    state = reader.state
    names = [row.node.name for row in state.voters if row.node]
    copies, _ = split(reader.read(names))
    if not copies:
        return seems_to_have_data(state, record)

    archives, unread = split(reader.read((node.name for node in state.nodes), record.id))
    old = {name: archive.data for name, archive in archives.items() if not archive.data.empty}
    for copy in copies.values():
        if _is_new_restore(copy.data, old.values()):
            return True
        if any(began_empty(copy.data, archive) for archive in old.values()):
            return False

    outcomes = {reader.compare_with_cluster(reader.directory(name, record.id)).outcome for name in old}
    if known := outcomes - {CopyOutcome.UNKNOWN}:
        return known == {CopyOutcome.NOTHING_LOST}
    return not (old or unread) or seems_to_have_data(state, record)


def _has_served_since(reader: CopyReader, record: OperationRecord) -> bool:
    """Return whether the members that are down now have failed after a repair."""
    names = [node.name for node in reader.state.nodes]
    copies, _ = split(reader.read(names))
    # A restored log is in term 1 until the first election.
    served = {
        name: copy.data
        for name, copy in copies.items()
        if copy.data.raft_term > 1 and copy.data.cluster_id != record.new_cluster_id
    }
    if not served:
        return False

    archives, unread = split(reader.read(names, record.id))
    old = [archive.data for archive in archives.values() if not archive.data.empty]
    if not old:
        are_back = all(has_gone_on(record, data.raft_term, data.latest_revision) for data in served.values())
        return are_back and not unread and len(served) == len(copies)

    for name, data in served.items():
        archive = archives.get(name)
        if archive is None or archive.data.empty or not _is_new_restore(data, old):
            continue
        # A recovery rewrites the log of its survivor, which then looks restored too.
        is_survivor = data.cluster_id == archive.data.cluster_id and (data.members == 1 or data.removed)
        if record.new_cluster_id or not is_survivor:
            return True
    return False


def _is_new_restore(data: StoredData, archives: Iterable[StoredData]) -> bool:
    """The old cluster may have begun with a snapshot too."""
    old_starts = {archive.start.founded for archive in archives if archive.start.is_restored}
    return data.start.is_restored and data.start.founded not in old_starts
