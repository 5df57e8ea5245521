"""Uses a stored answer in place of a comparison, for as long as nothing contradicts it."""

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.preconditions import Facts, Moment
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.given_up import compare_former_member
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.stores import Directory

_REVIEWED: dict[tuple[str, str], ArchiveNote] = {}
"""The proofs of this process. A review may store nothing on a node, and the check before each step must not
download the data again."""


def recall_or_compare(
    facts: Facts, copy: Directory, identity: tuple[str, str], stored: ArchiveNote | None
) -> ArchiveNote | Comparison:
    """Return the stored answer if it still holds, and otherwise compare the copy with the cluster now.

    Args:
        identity: a name of the copy, and a stamp that changes with its data; empty if that is unknown.
    """
    reader = facts.reader(CopyReader)
    note = _REVIEWED.get(identity) or stored
    is_review = facts.moment is Moment.REVIEW
    _, stamp = identity

    with reader.serving() as cluster:
        fits = note is not None and facts.state.data_loss is None and note.cluster.is_continued_by(cluster)
        if note is not None and fits and not isinstance(cluster, Unknown):
            effort = Effort.NORMAL if is_review else Effort.QUICK
            if note.proof is None or note.survives(reader.own_writes(copy, cluster, effort), copy, cluster):
                return note

        comparison = compare_former_member(reader, copy, Effort.THOROUGH if is_review else Effort.NORMAL)
        writes = comparison.copy
        if isinstance(writes, Proof) and stamp and not isinstance(cluster, Unknown):
            with suppress(EtcdtuiError):
                _REVIEWED[identity] = ArchiveNote.of(stamp, ClusterMark.of(cluster), writes)

    # The cluster has been rebuilt since, but the note may still say more about the loss.
    is_vague = isinstance(writes, Unknown) or (isinstance(writes, OwnWrites) and writes.count is None)
    if note is not None and note.proof is None and is_vague:
        return note
    return comparison
