"""Decides whether writes may be lost with a PVC that cannot be read."""

from collections.abc import Collection, Iterator
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, Topic, harm, warning
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list
from etcdtui.model.unknown import ABSENT, Unknown, attempt, split
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.node_data import read_data
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import orchestrated


def may_have_archives(provider: Provider, state: ClusterState, pod: str) -> bool:
    """Return whether a restore or a recovery may have left an archive on a pod's volume."""
    mark = attempt(partial(orchestrated(provider).volumes.archive_mark, pod))
    if not isinstance(mark, Unknown):
        return mark is not ABSENT
    # Nothing is on record. Only a restore raises the revision above the raft index.
    return mark.has_failed or any(status.revision > status.raft_index > 0 for status in state.answers)


def voters_of(state: ClusterState) -> int:
    return len(state.voters if state.members_known else state.nodes)


def lost_volume_notes(provider: Provider, state: ClusterState, lost: Collection[str]) -> Iterator[Note]:
    """Describe the deletion of the PVCs of lost pods. It is a harm unless their writes are elsewhere too."""
    replicas = orchestrated(provider).replicas
    erased = [pod for pod in lost if attempt(partial(replicas.retains_files, pod)) is not True]
    rebuilt = [pod for pod in erased if may_have_archives(provider, state, pod)]
    deleted = f"the PVCs of {name_list(lost)} are deleted"
    way = "bring the machines back, or set the reclaim policy of those PersistentVolumes to Retain"

    if erased and not _others_have_all_writes(provider, state, lost):
        text = f"{deleted}, and may have the only copy of the newest writes: {way}"
        yield harm(Risk.DATA_LOSS, text, topic=Topic.LOSS)
    elif rebuilt:
        text = f"{deleted}, and an archive on {name_list(rebuilt)} may have writes of its own: {way}"
        yield harm(Risk.DATA_LOSS, text, topic=Topic.LOSS)
    else:
        yield warning(f"{deleted}: their data is not archived, and no undo brings it back")


def _others_have_all_writes(provider: Provider, state: ClusterState, lost: Collection[str]) -> bool:
    """A quorum has each acknowledged write, so it is enough if fewer than that lack their data."""
    if state.data_loss is not None:
        return False

    voters = voters_of(state)
    needed = voters - quorum_of(voters) + 1
    rows = [row for row in state.rows if row.is_voter or not state.members_known]
    answers = {row.node.name: row.reading.answered for row in rows if row.node and row.node.name not in lost}
    if len(answers) < needed:
        return False

    stored, _ = split(read_data(provider, [pod for pod, has_answered in answers.items() if not has_answered]))
    return sum(answers.values()) + sum(not data.empty for data in stored.values()) >= needed
