"""The result of a comparison, as it is stored next to an archive's data, or on a removed pod's PVC."""

from datetime import UTC, datetime
from typing import Annotated, Literal

import msgspec
from msgspec import Meta, Struct, structs

from etcdtui.model.cluster import ClusterState
from etcdtui.model.copies import Conflict, OwnWrites, Proof, Side, Unit
from etcdtui.model.leftovers import Leftover
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.shared.copies.comparison import has_access_of
from etcdtui.ops.shared.copies.given_up import may_be_recovered_since
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.stores import Store
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import MAX_UNIX_TIME
from etcdtui.providers.offline.recent_writes import DataCopy
from etcdtui.providers.orchestrated import orchestrated

Operation = Literal["", "restore", "recovery"]


class ArchiveNote(Struct, frozen=True):
    stamp: str
    """`Leftover.stamp` at the time of the comparison. The note on a PVC has none."""
    cluster: ClusterMark
    """The cluster that it was compared with."""
    proof: Proof | None = None
    """None if it has writes of its own."""
    count: Annotated[int, Meta(gt=0)] | None = None
    unit: Unit = "write"
    given_up_by: Operation = ""
    format: Literal[1] = 1
    covers_access: bool = False
    """Whether users and roles were compared. If not, the proof is only about the keys."""
    was_removed: bool = False
    """Whether the cluster had the archive's member among its removed ones."""
    with_access: bool = False

    @classmethod
    def of(
        cls, stamp: str, cluster: ClusterMark, writes: Proof | OwnWrites, operation: Operation = ""
    ) -> ArchiveNote:
        if isinstance(writes, Proof):
            return cls(stamp, cluster, writes, covers_access=True)
        return cls(stamp, cluster, None, writes.count, writes.unit, operation, with_access=writes.with_access)

    def encode(self) -> str:
        return msgspec.json.encode(self).decode()

    def with_removal(self, copy: Store, cluster: Store) -> ArchiveNote:
        return structs.replace(self, was_removed=_is_removed(copy, cluster))

    def survives(self, now: Side, copy: Store, cluster: Store) -> bool:
        """Return whether nothing contradicts this proof, given the result of a new comparison.

        A cluster on a disk from before the comparison can overtake all counters of `ClusterMark` again.
        """
        if isinstance(now, OwnWrites) or (isinstance(now, Unknown) and now.has_failed):
            return False
        if not isinstance(copy.copy, DataCopy):
            return True

        # A recovery may have begun a new raft log.
        data = copy.copy.data
        had_its_log = data.committed <= self.cluster.raft_index and data.raft_term <= self.cluster.raft_term
        if isinstance(now, Conflict) and had_its_log and self.proof in (Proof.RAFT, Proof.SAME_ENTRY):
            return False
        if self.was_removed and not _is_removed(copy, cluster):
            return False

        is_whole_log_kept = self.proof in (Proof.RAFT, Proof.RECOVERED)
        return self.covers_access or is_whole_log_kept or has_access_of(cluster, copy.copy)

    @property
    def writes(self) -> Proof | OwnWrites:
        return self.proof or OwnWrites(self.count, self.unit, self.with_access)

    def phrase(self) -> str:
        """Complete "the archive has ..."."""
        if self.proof:
            return "no writes of its own"

        when = datetime.fromtimestamp(min(max(0, self.cluster.time), MAX_UNIX_TIME), UTC)
        moment = f"{when.day} {when:%B %H:%M:%S} UTC"
        if self.given_up_by:
            return f"{self.writes} that the {self.given_up_by} of {moment} gave up"
        return f"{self.writes} that the cluster lacked on {moment}"


def _is_removed(copy: Store, cluster: Store) -> bool:
    if not (isinstance(copy.copy, DataCopy) and isinstance(cluster.copy, DataCopy)):
        return False
    return copy.copy.data.member_id in cluster.copy.data.removed


def read_note(archive: Leftover) -> ArchiveNote | None:
    """Return an archive's note; None if it has none, if it is invalid, or if the data has changed since."""
    note = _decoded(archive.note)
    is_unchanged = note and archive.stamp and note.stamp == archive.stamp
    return note if is_unchanged else None


def stored_note(archive: Leftover) -> ArchiveNote | None:
    """Like `read_note`, unless this account may have recovered the cluster since."""
    return _unless_recovered(read_note(archive))


def volume_note(provider: Provider, pod: str) -> ArchiveNote | None:
    """Return the note that the removal of a pod's member has left on its PVCs."""
    text = attempt(lambda: orchestrated(provider).volumes.read_note(pod))
    if isinstance(text, Unknown):
        return None
    return _unless_recovered(_decoded(text))


def _decoded(text: str) -> ArchiveNote | None:
    try:
        return msgspec.json.decode(text, type=ArchiveNote)
    except msgspec.MsgspecError, UnicodeError, RecursionError:
        return None


def _unless_recovered(note: ArchiveNote | None) -> ArchiveNote | None:
    """A recovery replaces the proofs only on the nodes that it can reach."""
    if note and note.proof and may_be_recovered_since(note.cluster):
        return None
    return note


def current_note(archive: Leftover, state: ClusterState) -> ArchiveNote | None:
    """Like `stored_note`, for a list. An archive is not harmless if the cluster has been rebuilt since."""
    note = stored_note(archive)
    if note is None or note.proof is None:
        return note

    leader = state.leader_row.reading.answer if state.leader_row else None
    has_gone_on = leader and state.data_loss is None and note.cluster.fits(leader)
    return note if has_gone_on else None
