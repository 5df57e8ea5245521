"""Compares the data on a pod's volume with the cluster, also if its image has no shell to read it."""

from functools import partial

from etcdtui.model.cluster import State
from etcdtui.model.copies import Comparison, Proof, Side
from etcdtui.model.observed.evidence import Start
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.ops.shared.copies.notes import ArchiveNote, volume_note
from etcdtui.ops.shared.copies.pod_log import doubt_about_member, last_start
from etcdtui.ops.shared.copies.reading import CopyReader, Damaged
from etcdtui.ops.shared.copies.recall import recall_or_compare
from etcdtui.ops.shared.copies.retirement import was_member, was_removed_by_plan
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.providers.offline.data_dir import is_blank
from etcdtui.providers.offline.recent_writes import DataCopy
from etcdtui.providers.orchestrated import orchestrated


def compare_volume(facts: Facts, pod: str, unsearched: Unknown | None) -> Comparison:
    """Compare the data directory on a volume.

    Args:
        unsearched: the reason why the volume may hold other data too.
    """
    if was_removed_by_plan(facts, pod):
        return Comparison(Proof.RAFT)

    start = last_start(facts, pod)
    doubt = doubt_about_member(start, facts)
    for unknown in (doubt, unsearched):
        if unknown is not None and unknown.has_failed:
            return Comparison(unknown)
    if doubt is None and was_member(facts, pod):
        return Comparison(Proof.RAFT)

    copy = facts.reader(CopyReader).directory(pod)
    if isinstance(copy.copy, Unknown) and not isinstance(copy.copy, Damaged):
        if copy.copy.has_failed:
            return Comparison(copy.copy)
        return Comparison(_without_shell(facts, pod, start, copy.copy))

    if unsearched is not None:
        return Comparison(unsearched)
    if isinstance(copy.copy, DataCopy) and copy.copy.data.empty:
        return Comparison(attempt(partial(_without_wal, facts, pod)))
    return _compare_files(facts, copy)


def _compare_files(facts: Facts, copy: Directory) -> Comparison:
    note = volume_note(facts.provider, copy.node)
    stamp = ""
    if isinstance(copy.copy, DataCopy):
        data = copy.copy.data
        stamp = f"{data.member_id} {data.raft_index} {copy.copy.fingerprint}"
        # Someone may have started or restored a member on the volume since its note was written.
        if note:
            is_of_other_cluster = data.cluster_id != note.cluster.cluster_id
            has_gone_on = data.committed > note.cluster.raft_index
            if is_of_other_cluster or has_gone_on:
                note = None

    answer = recall_or_compare(facts, copy, (copy.node, stamp), note)
    if isinstance(answer, ArchiveNote):
        return Comparison(answer.proof or Unknown(f"it has {answer.phrase()}"))
    return answer


def _without_wal(facts: Facts, pod: str) -> Side:
    with orchestrated(facts.provider).volumes.open_files(pod, "") as files:
        if files is None or is_blank(files):
            return Proof.NO_WRITES
    return Unknown("it has a database or a snapshot, but no WAL")


def _without_shell(facts: Facts, pod: str, start: Start | Unknown | None, why: Unknown) -> Side:
    """Judge by the pod's log, the note of its removal, and the image's own etcdutl."""
    state = facts.state
    row = state.row_of_node(pod)
    has_started_blank = isinstance(start, Start) and start.has_no_writes
    if has_started_blank and row is not None and row.state is State.DOWN:
        return Proof.NO_WRITES
    if doubt := doubt_about_member(start, facts):
        return doubt
    if row is not None and row.reading.answered:
        return why

    stored = attempt(partial(orchestrated(facts.provider).volumes.ask_etcdutl, pod))
    if isinstance(stored, Unknown) and stored.has_failed:
        return stored
    if not isinstance(stored, Unknown) and stored.is_blank:
        return Proof.NO_WRITES

    note = volume_note(facts.provider, pod)
    leader = state.leader_row.reading.answer if state.leader_row else None
    if note is None or leader is None or state.data_loss is not None or not note.cluster.fits(leader):
        return why
    if not isinstance(stored, Unknown) and stored.revision > note.cluster.revision:
        return Unknown(f"it is at revision {stored.revision}, and was removed at {note.cluster.revision}")
    return note.proof or why
