"""Determines whether a snapshot belongs to the target cluster of a restore, and which writes will be lost."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from enum import Enum, auto
from pathlib import Path

from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import Identity, Relation, sites_differ
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.arguments.backups import SnapshotOfCluster
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotStatus
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.offline.data_dir import StoredData

_USE_OWN = "restore one that was saved with this profile"


class Lineage(Enum):
    """The relation between a snapshot's cluster and the target cluster."""

    SAME = auto()
    REBUILT = auto()
    """Same peer URLs but new member IDs, as after a restore. Revisions may not be comparable."""
    OTHER = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class _Marks:
    """The identifiers of a cluster. None is stable: a restore changes IDs, a new member changes URLs."""

    clusters: frozenset[str]
    members: frozenset[int]
    peer_urls: frozenset[str]


def lineage(
    status: SnapshotStatus, origin: Origin | None, state: ClusterState, held: Mapping[str, StoredData]
) -> Lineage:
    """Return the relation between a snapshot's cluster and the target cluster.

    Args:
        held: the data of the nodes that are stopped, by name.
    """
    # Under the same name, these may be the new hosts of a lost cluster. `foreign_checks` judges that.
    if origin is not None and origin.cluster != state.name and _by_location(origin, state) is Relation.OTHER:
        return Lineage.OTHER
    saved = _of_snapshot(status, origin)
    here = _of_cluster(state, held)
    if saved.clusters & here.clusters or saved.members & here.members:
        return Lineage.SAME
    if saved.peer_urls & here.peer_urls:
        return Lineage.REBUILT
    is_comparable = (saved.clusters and here.clusters) or (saved.peer_urls and here.peer_urls)
    return Lineage.OTHER if is_comparable else Lineage.UNKNOWN


def _by_location(origin: Origin, state: ClusterState) -> Relation:
    return origin.relation_to(Identity.of(state)._replace(cluster_id=""))


def _doubt(origin: Origin | None, state: ClusterState) -> str:
    """Describe the doubt if only the IDs or the peer URLs connect a snapshot with the cluster."""
    if origin is None:
        return ""
    if _by_location(origin, state) is Relation.SAME and not sites_differ(origin.location, state.location):
        return ""
    source = sanitize(origin.cluster, 80) + (f" at {where}" if (where := _where(origin)) else "")
    return f"the snapshot may be of another cluster with the same peer URLs: it was saved from {source}"


def _where(origin: Origin) -> str:
    return sanitize(", ".join(dict(origin.location.sites or origin.location.addresses).values()), 200)


def _of_snapshot(status: SnapshotStatus, origin: Origin | None) -> _Marks:
    peers = status.database.peers if status.database is not None else ()
    clusters = {origin.cluster_id} if origin is not None and origin.cluster_id else set[str]()
    return _Marks(frozenset(clusters), frozenset(dict(peers)), _urls(*(urls for _, urls in peers)))


def _of_cluster(state: ClusterState, held: Mapping[str, StoredData]) -> _Marks:
    with_data = [data for data in held.values() if not data.empty]
    clusters = {data.cluster_id for data in with_data} | {state.cluster_id or 0}
    peers = [peer for data in with_data for peer in data.peers]
    return _Marks(
        frozenset(f"{cluster:x}" for cluster in clusters if cluster),
        frozenset({member.id for member in state.members} | {member for member, _ in peers}),
        _urls(
            *(member.peer_urls for member in state.members),
            *(node.peer_urls for node in state.nodes),
            *(urls for _, urls in peers),
        ),
    )


def _urls(*groups: tuple[str, ...]) -> frozenset[str]:
    return frozenset(url.rstrip("/").lower() for urls in groups for url in urls)


def foreign_checks(
    status: SnapshotStatus, origin: Origin | None, state: ClusterState, held: Mapping[str, StoredData]
) -> tuple[CheckArgs, ...]:
    """Return a check that needs a waiver if the snapshot may be of another cluster; otherwise no check."""
    related = lineage(status, origin, state, held)
    revisions = [answer.revision for answer in state.answers]
    revisions += [data.revision + data.replayed for data in held.values() if not data.empty]
    has_writes = max(revisions, default=0) > 1

    reason = ""
    if related is Lineage.OTHER:
        reason = _foreign(status, origin)
    elif origin is not None and _by_location(origin, state) is not Relation.SAME:
        # Under the same name, a cluster without writes is what replaces a lost one.
        if has_writes or origin.cluster not in state.names:
            reason = f"{_doubt(origin, state)}; {_USE_OWN}"
    elif origin is None and related is Lineage.UNKNOWN and has_writes:
        reason = f"it cannot be determined whose snapshot this is; {_USE_OWN}"
    return (SnapshotOfCluster(reason),) if reason else ()


def _foreign(status: SnapshotStatus, origin: Origin | None) -> str:
    whose = f" {origin.cluster_id} ({sanitize(origin.cluster)})" if origin is not None else ""
    urls = sorted(_of_snapshot(status, origin).peer_urls)
    places = f", whose members were at {sanitize(', '.join(urls), 200)}" if urls else ""
    if origin is not None and origin.location.sites:
        places += f" on {_where(origin)}"
    return f"the snapshot is of another cluster{whose}{places}"


def lost_writes(
    state: ClusterState,
    path: Path,
    status: SnapshotStatus,
    origin: Origin | None,
    held: Mapping[str, StoredData],
) -> tuple[Note, ...]:
    """Return the notes about the writes that will be lost and the data of each stopped node."""
    related = lineage(status, origin, state, held)
    if related is Lineage.OTHER:
        note = warning(f"{_foreign(status, origin)}: all data of this cluster will be replaced")
    elif status.revision is None:
        note = effect("writes since the snapshot will be lost; its revision could not be read")
    elif related is Lineage.REBUILT:
        note = effect(
            "writes since the snapshot will be lost; how many is unknown, as this cluster was restored or "
            "rebuilt since, or all its members were replaced"
        )
    else:
        note = _behind(status.revision, state, held)
    if related is Lineage.UNKNOWN:
        note = replace(note, text=f"{note.text}; cannot determine whether the snapshot is from this cluster")
    listed = (effect(f"{sanitize(node)}: {data.sentence()}") for node, data in held.items())
    problem = "" if origin else SnapshotStore.at(path.parent).record_problem(path.name)
    doubt = _doubt(origin, state) if related in (Lineage.SAME, Lineage.REBUILT) else ""
    return (
        note,
        *([warning(doubt)] if doubt else []),
        *([warning(problem)] if problem else []),
        *listed,
        effect(f"{path}: {status.sentence()}"),
    )


def _behind(revision: int, state: ClusterState, held: Mapping[str, StoredData]) -> Note:
    # An interrupted restore may have archived the newest data.
    held = {node: data.archive or data for node, data in held.items()}
    revisions = [status.revision for status in state.answers]
    now = max([*revisions, *(data.revision for data in held.values() if not data.empty)], default=None)
    if now is None:
        return effect(f"writes after revision {revision} will be lost; the current revision is unknown")
    # Each entry that a killed member has only in its WAL can add one revision.
    highest = max([now, *(data.revision + data.replayed for data in held.values())])
    # etcd reports revision 1 for an empty database, and its snapshot 0.
    saved = max(1, revision)
    if highest < saved:
        text = f"the snapshot is at revision {revision}, and the cluster only at {now}"
        return warning(
            f"{text}: it has lost data, or the snapshot is of another cluster with the same addresses"
        )
    text = f"writes after revision {revision} will be lost"
    # Each revision has its own raft entry, unless a bump has skipped it.
    indexes = [status.raft_index for status in state.answers] + [data.raft_index for data in held.values()]
    if 0 < max(indexes) < highest - saved:
        return effect(f"{text}; how many is unknown, because a restore or recovery has bumped the revision")

    lost = plural(highest - saved, "revision")
    if highest > now:
        return effect(f"{text}: up to {lost}, the cluster is at {now} or later")
    # Changes of users and roles have no revision.
    access = "; users and roles go back to the snapshot's" if highest == saved else ""
    return effect(f"{text}: {lost}, the cluster is at {now}{access}")
