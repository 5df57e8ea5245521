"""Compares the end of a copy's raft log with the log that is kept. No I/O."""

from collections.abc import Callable, Mapping, Sequence

from etcdtui.model.copies import OWN_ACCESS, Conflict, OwnWrites, Proof, Side
from etcdtui.model.unknown import Unknown
from etcdtui.providers.offline.conflicts import reject_each_other
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import Effect, LogEntry
from etcdtui.providers.offline.recent_writes import DataCopy

_MAX_READS = 4
"""The kept log is read in windows, which hold few entries if the values are large."""


def compare_logs(copy: DataCopy, kept: StoredData, read: Callable[[int], Mapping[int, LogEntry]]) -> Side:
    """Return the writes that a copy's log has beyond the kept one.

    Args:
        read: returns the committed entries of the kept log around an index.
    """
    if copy.data.ahead:
        return Unknown("its database has entries that its WAL has lost")

    if kept.empty or have_other_starts(copy.data, kept):
        if kept.start.is_restored:
            return Unknown("a restore has started a new raft log")
        if not copy.logged:
            return Unknown("the end of its WAL has no write")
        is_all = copy.is_whole_log and not copy.data.start.is_restored
        return OwnWrites(len(copy.logged) if is_all else None)

    entries: dict[int, LogEntry] = {}
    common = _find_common_entry(copy, kept, entries, read)
    if common is None:
        return _without_common_entry(copy, kept, entries)

    earlier = (entry for entry in copy.log if entry.raft_index < common.raft_index)
    if any(_conflicts(entry, entries) for entry in earlier):
        return Conflict("the raft logs differ before their last common entry")

    later = [
        entry
        for entry in copy.log
        if entry.raft_index > common.raft_index and not _was_never_committed(entry, copy, kept, entries)
    ]

    has_access = any(entry.effect is Effect.ACCESS for entry in later)
    writes = sum(entry.effect is Effect.WRITE for entry in later)
    if writes:
        return OwnWrites(writes, with_access=has_access)
    if has_access:
        return OWN_ACCESS
    if _may_have_deleted_keys(copy, later):
        return Unknown("a lease has ended in its raft log only")
    return Proof.SAME_ENTRY


def has_same_log(one: StoredData, other: StoredData) -> bool:
    """Return whether two copies may belong to one raft log. Their IDs and starts can disprove it."""
    return not reject_each_other(one, other) and not have_other_starts(one, other)


def have_other_starts(one: StoredData, other: StoredData) -> bool:
    return bool(one.start.founded and other.start.founded) and one.start.founded != other.start.founded


def began_empty(data: StoredData, archive: StoredData) -> bool:
    """Return whether etcd has bootstrapped a new cluster on a node after its data was archived."""
    if data.empty or data.start.is_restored or not archive.has_writes:
        return False
    return not data.has_writes or data.start.founded not in (0, archive.start.founded)


def _find_common_entry(
    copy: DataCopy,
    kept: StoredData,
    entries: dict[int, LogEntry],
    read: Callable[[int], Mapping[int, LogEntry]],
) -> LogEntry | None:
    """Return the copy's last request that both logs have, and add the kept entries to `entries`."""
    reads = 0
    for entry in copy.log:
        if not entry.request or entry.raft_index > kept.committed:
            continue

        if entry.raft_index not in entries and reads < _MAX_READS:
            entries.update(read(entry.raft_index))
            reads += 1
        if entry.raft_index not in entries:
            return None
        if not _conflicts(entry, entries):
            return entry
    return None


def _conflicts(entry: LogEntry, entries: Mapping[int, LogEntry]) -> bool:
    other = entries.get(entry.raft_index, entry)
    return (other.raft_term, other.request) != (entry.raft_term, entry.request)


def _without_common_entry(copy: DataCopy, kept: StoredData, entries: Mapping[int, LogEntry]) -> Side:
    committed = [write for write in copy.logged if write.raft_index <= copy.data.committed]
    if not any(write.raft_index > kept.committed or _conflicts(write, entries) for write in committed):
        return Unknown("the raft logs have no entry in common")

    # Any other log may have begun with a snapshot that has these writes.
    if kept.start.founded and kept.start.founded == copy.data.start.founded:
        return OwnWrites()
    return Conflict("the raft logs have no entry in common")


def _was_never_committed(
    entry: LogEntry, copy: DataCopy, kept: StoredData, entries: Mapping[int, LogEntry]
) -> bool:
    """Return whether a quorum has elected a leader without an entry, which proves that it was not committed.

    The copy's commit index does not: a member persists it only after the client has got its answer.
    ``--force-new-cluster`` continues a log with the removal of members instead of an election.
    """
    is_other_member = copy.data.members > 1 and copy.data.member_id != kept.member_id
    if entry.raft_index <= copy.data.committed or not is_other_member:
        return False

    # The kept entry at which the logs first differ.
    fork = None
    for other in reversed(copy.log):
        if other.raft_index <= entry.raft_index and _conflicts(other, entries):
            fork = entries[other.raft_index]
            break

    if fork is None or fork.raft_index <= copy.data.committed:
        return False
    return fork.effect is Effect.ELECTION and fork.raft_term > entry.raft_term


def _may_have_deleted_keys(copy: DataCopy, later: Sequence[LogEntry]) -> bool:
    """Return whether the end of a lease in these entries may have deleted a client's key."""
    revokes = [entry for entry in later if entry.effect is Effect.REVOKE]
    if not revokes or copy.sample.is_blank:
        return False
    if any(entry in revokes for entry in copy.unapplied):
        return True

    # A deleted key would be the clients' last change in the database.
    last = next(iter(copy.sample.writes), None)
    return last is None or last.checksum is None or copy.sample.compacted > last.revision
