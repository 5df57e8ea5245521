"""Records the writes that this account has given up, so that archiving them needs no second consent."""

from collections.abc import Iterable

from msgspec import Struct, structs

from etcdtui import paths
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.model.copies import Comparison, OwnWrites
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.ops.shared.copies.successors import was_replaced_by
from etcdtui.providers.offline.raft_log import sender_of, sender_start
from etcdtui.providers.offline.recent_writes import DataCopy

_MAX_FINGERPRINTS = 100


class PastRecovery(Struct, frozen=True):
    """The recovery that has created a cluster. Its review gave up all writes that the source lacked."""

    source: str
    archive_id: str
    """Names the archive of the source, which still has the old raft log."""
    mark: ClusterMark
    members: tuple[int, ...] = ()
    """The members that it has removed, if the cluster has kept its ID."""
    logs: tuple[int, ...] = ()
    """`DataSeen.logs`."""


class _Record(Struct, frozen=True):
    fingerprints: tuple[str, ...] = ()
    """`DataCopy.fingerprint` of the copies for which the operator has accepted the loss."""
    recovery: PastRecovery | None = None


def record_recovery(recovery: PastRecovery) -> None:
    cluster_id = recovery.mark.cluster_id
    _file(cluster_id).save(structs.replace(_load(cluster_id), recovery=recovery))


def record_accepted(copies: Iterable[DataCopy], cluster_id: int) -> None:
    """Record that the operator keeps a cluster without the writes of these copies."""
    record = _load(cluster_id)
    accepted = [copy.fingerprint for copy in copies if copy.logged]
    fingerprints = tuple(dict.fromkeys((*record.fingerprints, *accepted)))
    _file(cluster_id).save(structs.replace(record, fingerprints=fingerprints[-_MAX_FINGERPRINTS:]))


def is_given_up(copy: DataCopy | Unknown, cluster_id: int | None) -> bool:
    """Return whether this account has already agreed to keep a cluster without the writes of a copy."""
    if isinstance(copy, Unknown) or cluster_id is None:
        return False

    record = _load(cluster_id)
    if copy.fingerprint in record.fingerprints:
        return True
    return _is_superseded(copy, cluster_id, record.recovery) and not _has_gone_on(copy, record.recovery)


def may_be_recovered_since(mark: ClusterMark) -> bool:
    """Return whether this account may have recovered a cluster under the same ID since a comparison."""
    record = _file(mark.cluster_id).read() or _Record()
    if isinstance(record, Unknown):
        return True
    return record.recovery is not None and record.recovery.mark.time > mark.time


def _has_gone_on(copy: DataCopy, recovery: PastRecovery | None) -> bool:
    """Return whether the old members have booted after a recovery, and served clients as a second cluster."""
    if recovery is None or copy.data.cluster_id != recovery.mark.cluster_id or not copy.logged:
        return False
    request = copy.logged[0].request
    return not copy.has_started_before(sender_of(request), sender_start(request), recovery.mark.time)


def _is_superseded(copy: DataCopy, cluster_id: int, recovery: PastRecovery | None) -> bool:
    data = copy.data
    if data.cluster_id != cluster_id:
        return was_replaced_by(data.cluster_id, cluster_id)
    if recovery is None or data.member_id not in recovery.members:
        return False

    # A manual restore or a new bootstrap gives the same member IDs again.
    are_starts_known = data.start.founded and any(recovery.logs)
    return not are_starts_known or data.start.founded in recovery.logs


def compare_former_member(reader: CopyReader, copy: Directory, effort: Effort = Effort.NORMAL) -> Comparison:
    """Compare with the serving cluster. After our recovery, its source has the evidence that it lacks."""
    cluster_id = reader.state.cluster_id or 0
    recovery = _load(cluster_id).recovery
    if recovery and isinstance(copy.copy, DataCopy) and _is_superseded(copy.copy, cluster_id, recovery):
        comparison = _compare_with_source(reader, copy, recovery, effort)
        if comparison is not None:
            return comparison
    return reader.compare_with_cluster(copy, effort)


def _compare_with_source(
    reader: CopyReader, copy: Directory, recovery: PastRecovery, effort: Effort
) -> Comparison | None:
    """Compare with the archive that the cluster was recovered from. None if that gives no answer."""
    source = reader.directory(recovery.source, recovery.archive_id)
    has_source = isinstance(source.copy, DataCopy) and not source.copy.data.empty

    with reader.serving() as cluster:
        if not has_source or isinstance(cluster, Unknown) or not recovery.mark.is_continued_by(cluster):
            return None

        writes = reader.own_writes(copy, source, effort)
        if isinstance(writes, Unknown):
            return None
        if isinstance(writes, OwnWrites):
            return Comparison(writes, reader.own_writes(cluster, copy))
        return Comparison(writes)


def _load(cluster_id: int) -> _Record:
    """Without a readable record, the operator is only asked again."""
    return _file(cluster_id).load() or _Record()


def _file(cluster_id: int) -> StateFile[_Record]:
    path = paths.state_dir() / "given-up" / f"{cluster_id:x}.json"
    return StateFile(path, _Record, IfUnreadable.REPLACED, is_durable=True)
