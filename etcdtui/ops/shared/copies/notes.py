"""The result of a comparison, as it is stored next to an archive's data."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated, Literal

import msgspec
from msgspec import Meta, Struct

from etcdtui.model.cluster import ClusterState
from etcdtui.model.copies import OwnWrites, Proof
from etcdtui.model.leftovers import Leftover
from etcdtui.ops.shared.copies.given_up import may_be_recovered_since
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.providers.offline.data_dir import MAX_UNIX_TIME

Operation = Literal["", "restore", "recovery"]


class ArchiveNote(Struct, frozen=True):
    stamp: str
    """`Leftover.stamp` at the time of the comparison."""
    cluster: ClusterMark
    """The cluster that it was compared with."""
    proof: Proof | None = None
    """None if it has writes of its own."""
    count: Annotated[int, Meta(gt=0)] | None = None
    unit: Literal["write", "revision"] = "write"
    given_up_by: Operation = ""
    format: Literal[1] = 1

    @classmethod
    def of(
        cls, archive: Leftover, cluster: ClusterMark, writes: Proof | OwnWrites, operation: Operation = ""
    ) -> ArchiveNote:
        if isinstance(writes, Proof):
            return cls(archive.stamp, cluster, writes)
        return cls(archive.stamp, cluster, None, writes.count, writes.unit, operation)

    def encode(self) -> str:
        return msgspec.json.encode(self).decode()

    def phrase(self) -> str:
        """Complete "the archive has ..."."""
        if self.proof:
            return "no writes of its own"
        writes = OwnWrites(self.count, self.unit)
        when = datetime.fromtimestamp(min(max(0, self.cluster.time), MAX_UNIX_TIME), UTC)
        day = f"{when.day} {when:%B}"
        if self.given_up_by:
            return f"{writes} that the {self.given_up_by} of {day} gave up"
        return f"{writes} that the cluster lacked on {day}"


def read_note(archive: Leftover) -> ArchiveNote | None:
    """Return an archive's note; None if it has none, if it is invalid, or if the data has changed since."""
    try:
        note = msgspec.json.decode(archive.note, type=ArchiveNote)
    except (msgspec.MsgspecError, UnicodeError, RecursionError):
        return None
    return note if archive.stamp and note.stamp == archive.stamp else None


def stored_note(archive: Leftover) -> ArchiveNote | None:
    """Like `read_note`. A recovery replaces the proofs only on the nodes that it can reach."""
    note = read_note(archive)
    return None if note and note.proof and may_be_recovered_since(note.cluster) else note


def current_note(archive: Leftover, state: ClusterState) -> ArchiveNote | None:
    """Like `stored_note`, for a list. An archive is not harmless if the cluster has been rebuilt since."""
    note = stored_note(archive)
    if note is None or note.proof is None:
        return note
    leader = state.leader_row.reading.answer if state.leader_row else None
    return note if leader and state.data_loss is None and note.cluster.fits(leader) else None
