"""The one rule for deleting an archive or a PVC: a proof that it has no writes of its own, or consent."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from etcdtui.model.copies import Comparison, Proof, Side, describe_fetching, state_writes
from etcdtui.model.leftovers import VOLUME, Leftover, Survey, by_node, everything
from etcdtui.model.notes import Note, Topic, effect, warning
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.cleanup import RemoveLeftovers
from etcdtui.ops.engine.answers import Answer, Lift, Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.shared.cleanup.removal import leftovers_of, selected_in
from etcdtui.ops.shared.copies.notes import ArchiveNote, stored_note
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.recall import recall_or_compare
from etcdtui.ops.shared.copies.retirement import (
    Discarded,
    advised,
    assure,
    judge_discarded,
    pods_losing_volumes,
    was_member,
)
from etcdtui.ops.shared.copies.volumes import compare_volume
from etcdtui.ops.shared.statefulset.volume_loss import may_have_archives
from etcdtui.providers.leftovers.directory_search import or_unread
from etcdtui.tasks import parallel

_LACKS = "that the cluster lacks"
_MAKE_SEARCHABLE = "set helper_image to an image with a shell (busybox), or bring a lost machine back"


class _Loss(NamedTuple):
    writes: Side
    phrase: str
    """Completes "the archive ..."."""


def selected_leftovers(facts: Facts) -> list[Leftover]:
    return [leftover for args in all_args(facts.steps, RemoveLeftovers) for leftover in selected_in(args)]


def check_deletions(facts: Facts) -> Answers:
    """Nothing undoes a deletion, so an answer that is unknown needs consent, like a loss."""
    selected = selected_leftovers(facts)
    pods = [leftover.node for leftover in selected if leftover.kind is VOLUME]
    if facts.may_read_data:
        pods += pods_losing_volumes(facts)

    archives = _selected_archives(selected, facts)
    with facts.reader(CopyReader).holding(archives):
        losses = {archive: _loss_with(archive, facts) for archive in archives}

    volumes: dict[str, Comparison] = {}
    unsearched: list[Discarded] = []
    for pod in pods:
        found = _search(pod, facts)
        volumes[pod] = _compare_volume(pod, found, selected, facts)
        is_unsearched = bool(found.unread) and isinstance(volumes[pod].copy, Proof)
        if is_unsearched and may_have_archives(facts.provider, facts.state, pod):
            why = Unknown(f"its volume was rebuilt, and cannot be searched: {found.unread[0]}")
            unsearched.append(Discarded(pod, why, "in an archive", _MAKE_SEARCHABLE, must_be_known=True))
        if not selected:
            for leftover in found.leftovers:
                if leftover.data_dir:
                    losses[leftover] = _loss_with(leftover, facts, pods)

    yield from _judge_archives(losses, is_remote=facts.provider.observer.is_remote)
    deleted = [advised(facts, pod, volumes[pod], must_be_known=True) for pod in volumes]
    yield from judge_discarded(deleted)
    yield from map(assure, deleted)
    yield from judge_discarded(unsearched)

    are_volumes_proven = all(isinstance(comparison.copy, Proof) for comparison in volumes.values())
    is_proven = are_volumes_proven and not unsearched and not any(losses.values())
    if is_proven and selected and losses:
        text = "only values that were changed or deleted since: no archive has writes of its own"
        yield effect(text, topic=Topic.LOSS)
    elif is_proven and selected and volumes:
        yield effect("only old data: no volume has writes of its own", topic=Topic.LOSS)


# -- volumes ---------------------------------------------------------------------------------


def _search(pod: str, facts: Facts) -> Survey:
    """Return the leftovers on a volume, beside its data directory."""
    part = facts.provider.leftovers
    is_member = was_member(facts, pod)
    # No plan archives anything on a member's volume while this one holds the lock.
    if part is None or (is_member and facts.moment is Moment.STEP):
        return Survey()
    return or_unread(pod, partial(part.find, pod, only_archives=everything if is_member else None))


def _compare_volume(pod: str, found: Survey, selected: Sequence[Leftover], facts: Facts) -> Comparison:
    reviewed = {leftover.id for leftover in selected}
    unreviewed = [leftover for leftover in found.leftovers if leftover.id not in reviewed]
    if selected and unreviewed:
        return Comparison(Unknown(f"{unreviewed[0].label} was not reviewed"))

    unsearched = Unknown(found.unread[0], found.has_failed) if found.unread else None
    return compare_volume(facts, pod, unsearched)


# -- archives --------------------------------------------------------------------------------


def _selected_archives(selected: Sequence[Leftover], facts: Facts) -> list[Leftover]:
    """A plan stores only the paths, and the data may have changed since its review."""
    archives = [leftover for leftover in selected if leftover.data_dir]

    def search(node: str) -> Survey | Unknown:
        return attempt(partial(leftovers_of(facts.provider).find, node))

    current: dict[tuple[str, str], Leftover] = {}
    for found in parallel("leftovers", search, by_node(archives)):
        if isinstance(found, Unknown):
            continue
        for leftover in found.leftovers:
            current[leftover.id, leftover.data_dir] = leftover

    return [current.get((archive.id, archive.data_dir), archive) for archive in archives]


def _loss_with(archive: Leftover, facts: Facts, deleted_volumes: Collection[str] = ()) -> _Loss | None:
    """Return the writes that would be lost with an archive.

    Args:
        deleted_volumes: given if it only goes with its volume. The archives on all others stay.
    """
    copy = facts.reader(CopyReader).archive(archive)
    answer = recall_or_compare(facts, copy, (archive.id, archive.stamp), stored_note(archive))
    if isinstance(answer, ArchiveNote):
        if answer.proof:
            return None
        loss = _Loss(answer.writes, f"has {answer.phrase()}")
    else:
        writes = answer.copy
        if isinstance(writes, Proof):
            return None
        loss = _Loss(writes, state_writes(writes, _LACKS))

    if deleted_volumes and _is_kept_elsewhere(archive, deleted_volumes, facts):
        return None
    return loss


def _is_kept_elsewhere(archive: Leftover, deleted_volumes: Collection[str], facts: Facts) -> bool:
    """A restore leaves an archive on each volume, and one of them is enough."""
    reader = facts.reader(CopyReader)
    copy = reader.archive(archive)
    find = partial(leftovers_of(facts.provider).find, only_archives=everything)

    for node in facts.state.nodes:
        if node.name in deleted_volumes:
            continue
        for other in or_unread("", partial(find, node.name)).leftovers:
            is_of_same_plan = bool(other.data_dir) and other.plan == archive.plan
            if is_of_same_plan and isinstance(reader.own_writes(copy, reader.archive(other)), Proof):
                return True
    return False


def _judge_archives(losses: Mapping[Leftover, _Loss | None], *, is_remote: bool) -> Iterator[Answer | Note]:
    # The members' archives usually have the same answer.
    lossy: dict[_Loss, list[Leftover]] = {}
    for archive, loss in losses.items():
        if loss:
            lossy.setdefault(loss, []).append(archive)
    if not lossy:
        return

    texts = []
    for loss, archives in lossy.items():
        nodes = name_list(archive.node for archive in archives)
        texts.append(f"the archive on {nodes} {loss.phrase}")
    for text in texts:
        yield warning(text, topic=Topic.LOSS)

    loss = next(iter(lossy))
    first = lossy[loss][0]
    advice = describe_fetching(first.node, first.data_dir, loss.writes, is_remote=is_remote)
    yield Refusal(f"{texts[0]}: {advice}", Lift.DATA_LOSS)
