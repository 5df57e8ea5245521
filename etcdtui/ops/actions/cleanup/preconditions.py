"""The preconditions for removing leftovers."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.copies import OwnWrites, Proof, Side, describe_fetching, state_writes
from etcdtui.model.leftovers import STAGED, VOLUME, Leftover, by_node
from etcdtui.model.notes import Topic, effect, warning
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.engine.answers import refuse
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.shared.cleanup.removal import leftovers_of, selected_in
from etcdtui.ops.shared.cleanup.survey import reason_to_keep
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.given_up import compare_former_member
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote, stored_note
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.providers.offline.data_dir import is_blank
from etcdtui.providers.orchestrated import orchestrated

_REVIEWED: dict[tuple[str, str], ArchiveNote] = {}
"""The proofs of this process, by the archive's ID and stamp. A review may store nothing on a node, and the
check before each step must not download the data again."""


def _selected(facts: Facts) -> list[Leftover]:
    return [leftover for args in all_args(facts.steps, RemoveLeftovers) for leftover in selected_in(args)]


def check_not_needed(facts: Facts) -> Answers:
    """Refuse if an operation has begun, or the cluster has failed, since the leftovers were selected."""
    for leftover in _selected(facts):
        if reason := reason_to_keep(leftover, facts.state):
            yield refuse(f"{leftover.path} is needed: {reason}")
            return


def check_staged_data(facts: Facts) -> Answers:
    """Without a leader, staged data may be the only sound copy. It may also have filled the disk."""
    staged = [leftover for leftover in _selected(facts) if leftover.kind is STAGED]
    if staged and facts.state.leader_id is None:
        text = f"the cluster has no leader, and {staged[0].path} may have data that no member has"
        yield refuse(text, loses_data=True)


def check_archives(facts: Facts) -> Answers:
    """Deleting cannot be undone, so an archive that cannot be compared needs consent too."""
    selected = [leftover for leftover in _selected(facts) if leftover.data_dir]
    if not selected:
        return

    # The members' archives usually have the same answer.
    lossy: dict[str, list[Leftover]] = {}
    for archive in _with_notes(selected, facts):
        if loss := _describe_loss(_compare(archive, facts)):
            lossy.setdefault(loss, []).append(archive)
    if not lossy:
        text = "only values that were changed or deleted since: no archive has writes of its own"
        yield effect(text, topic=Topic.LOSS)
        return

    texts = [
        f"the archive on {name_list(archive.node for archive in archives)} {loss}"
        for loss, archives in lossy.items()
    ]
    yield from (warning(text, topic=Topic.LOSS) for text in texts)
    first = next(iter(lossy.values()))[0]
    yield refuse(f"{texts[0]}: {describe_fetching(f'{first.node}:{first.data_dir}')}", loses_data=True)


def check_volumes(facts: Facts) -> Answers:
    """A PVC goes without consent only with the proof that its data has no writes of its own."""
    selected = _selected(facts)
    volumes = [leftover for leftover in selected if leftover.kind is VOLUME]
    losses = [
        f"{volume.path} {loss}"
        for volume in volumes
        if (loss := _describe_loss(_compare_volume(volume.node, selected, facts)))
    ]
    yield from (warning(text, topic=Topic.LOSS) for text in losses)
    if losses:
        yield refuse(losses[0], loses_data=True)
    elif volumes and not any(leftover.data_dir for leftover in selected):
        yield effect("none expected: no volume has writes of its own", topic=Topic.LOSS)


def _compare_volume(pod: str, selected: Sequence[Leftover], facts: Facts) -> Side:
    """Compare the data directory on a volume. `check_archives` compares the selected archives beside it."""
    found = attempt(partial(leftovers_of(facts.provider).find, pod))
    if isinstance(found, Unknown):
        return found
    if found.unread:
        return Unknown(found.unread[0])
    reviewed = {leftover.id for leftover in selected}
    if new := [leftover for leftover in found.leftovers if leftover.id not in reviewed]:
        return Unknown(f"{new[0].label} was not reviewed")

    copy = facts.reader(CopyReader).directory(pod)
    if not isinstance(copy.copy, Unknown) and copy.copy.data.empty:
        return attempt(partial(_without_wal, pod, facts))
    effort = Effort.THOROUGH if facts.moment is Moment.REVIEW else Effort.NORMAL
    return compare_former_member(facts.reader(CopyReader), copy, effort).copy


def _without_wal(pod: str, facts: Facts) -> Side:
    with orchestrated(facts.provider).volumes.open_files(pod, "") as files:
        if files is None or is_blank(files):
            return Proof.NO_WRITES
    return Unknown("it has a database or a snapshot, but no WAL")


def _describe_loss(answer: ArchiveNote | Side) -> str:
    """Complete "the archive ..."; empty if it has no writes of its own."""
    if isinstance(answer, ArchiveNote):
        return "" if answer.proof else f"has {answer.phrase()}"
    return "" if isinstance(answer, Proof) else state_writes(answer, "that the cluster lacks")


def _with_notes(selected: Sequence[Leftover], facts: Facts) -> list[Leftover]:
    """A plan stores only the paths, and the data may have changed since its review."""
    part = leftovers_of(facts.provider)
    current: dict[tuple[str, str], Leftover] = {}
    for node in by_node(selected):
        found = attempt(partial(part.find, node))
        if not isinstance(found, Unknown):
            current |= {(leftover.id, leftover.data_dir): leftover for leftover in found.leftovers}
    return [current.get((archive.id, archive.data_dir), archive) for archive in selected]


def _compare(archive: Leftover, facts: Facts) -> ArchiveNote | Side:
    """Return the stored answer if it still holds, and otherwise compare the archive now."""
    reader = facts.reader(CopyReader)
    copy = reader.archive(archive)
    note = _REVIEWED.get((archive.id, archive.stamp)) or stored_note(archive)

    with reader.serving() as cluster:
        holds = note is not None and facts.state.data_loss is None and note.cluster.is_continued_by(cluster)
        if note is not None and holds:
            # A loss that can be seen now outranks the note.
            writes = reader.own_writes(copy, cluster, Effort.QUICK) if note.proof else None
            return writes if isinstance(writes, OwnWrites) else note

        effort = Effort.THOROUGH if facts.moment is Moment.REVIEW else Effort.NORMAL
        writes = compare_former_member(reader, copy, effort).copy
        if isinstance(writes, Proof) and archive.stamp and not isinstance(cluster, Unknown):
            with suppress(EtcdtuiError):
                _REVIEWED[archive.id, archive.stamp] = ArchiveNote.of(
                    archive, ClusterMark.of(cluster), writes
                )

    # The cluster has been rebuilt since, but the note may still say more about the loss.
    is_vague = isinstance(writes, Unknown) or (isinstance(writes, OwnWrites) and writes.count is None)
    if note is not None and note.proof is None and is_vague:
        return note
    return writes
