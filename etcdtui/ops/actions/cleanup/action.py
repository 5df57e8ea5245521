"""Plans the removal of the selected leftovers."""

from collections.abc import Iterator, Sequence

from etcdtui.errors import AlreadyDone, CannotPlan, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.leftovers import ARCHIVE, FENCE, KINDS, VOLUME, Leftover, Survey, by_node
from etcdtui.model.notes import Note, Topic, effect, harm, warning
from etcdtui.model.text import name_list, plural, sanitize, si_bytes
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.lock import node_lock_refusal
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.cleanup.survey import survey
from etcdtui.suggestions import Command

UNNEEDED = "unneeded"


class CleanupOptions(Options):
    remove = option(
        "Remove",
        Kind.TEXT,
        "IDs, kinds or plan IDs, with commas",
        is_filter=True,
        default=UNNEEDED,
        flag_help="remove the leftover with this ID, all of this kind, or all of this plan. Can be repeated",
    )


def plan_cleanup(request: Request) -> Plan:
    is_reviewed = request.reader is not None
    # A running plan needs its files, and a search would disturb its helper pods.
    if is_reviewed:
        lock = node_lock_refusal(request.provider)
        if lock and not lock.overridable:
            raise lock

    found = survey(request.provider, request.state, may_create_pod=is_reviewed)
    words = CleanupOptions.of(request).remove.replace(",", " ").split()
    matches: list[Leftover] = []
    for word in words:
        matches += _select(word, found)
    selected = list(dict.fromkeys(matches))
    selected += _on_volumes(selected, found)
    skipped = _skipped(words, selected, found)

    if not selected and found.unread:
        raise ProviderError(sanitize(f"found nothing to remove, but could not search {found.unread[0]}", 400))
    if not selected and skipped:
        raise AlreadyDone(f"nothing to remove; {describe_unproven(skipped)}")
    if not selected:
        raise AlreadyDone(f"nothing to remove; {Command('cleanup')} lists what stays")

    steps = tuple(_removal_step(node, leftovers) for node, leftovers in by_node(selected).items())
    amount = describe_amount(selected)
    notes = (*fence_notes(selected, request.state), *_notes(selected, skipped, found))
    return make_plan(request, CLEANUP.id, f"remove {amount}", steps, notes, (), closing=f"Removed {amount}")


def _select(word: str, found: Survey) -> list[Leftover]:
    """Return the leftovers that a word selects. Raises UsageError, or CannotPlan if all are needed."""
    if word == UNNEEDED:
        return [leftover for leftover in found.leftovers if leftover.is_unneeded]

    matches = [item for item in found.leftovers if word == item.id or _is_in_group(item, word)]
    is_kind = word in KINDS or word.removesuffix("s") in KINDS
    if not matches and not is_kind:
        raise UsageError(
            f"no leftover matches {sanitize(word, 60)!r}", "list them", command=Command("cleanup")
        )

    removable = [leftover for leftover in matches if not leftover.needed]
    if matches and not removable:
        raise CannotPlan(sanitize(f"{matches[0].path} is needed: {matches[0].needed}"))
    return [leftover for leftover in removable if leftover.is_ours or word == leftover.id]


def _on_volumes(selected: Sequence[Leftover], found: Survey) -> list[Leftover]:
    """Return the further leftovers that go with the selected volumes, so that they are checked too."""
    pods = {leftover.node for leftover in selected if leftover.kind is VOLUME}
    contents = [
        leftover for leftover in found.leftovers if leftover.node in pods and leftover not in selected
    ]
    for leftover in contents:
        if leftover.needed:
            raise CannotPlan(sanitize(f"{leftover.label} is on the volume, and is needed: {leftover.needed}"))
    return contents


def _is_in_group(leftover: Leftover, word: str) -> bool:
    return word in (leftover.kind.name, f"{leftover.kind.name}s", leftover.plan)


def _skipped(words: Sequence[str], selected: Sequence[Leftover], found: Survey) -> list[Leftover]:
    """Return the leftovers that a kind or a plan ID would select if they were known to be ours."""
    skipped = []
    for leftover in found.leftovers:
        if leftover.is_ours or leftover.needed or leftover in selected:
            continue
        if any(_is_in_group(leftover, word) for word in words):
            skipped.append(leftover)
    return skipped


def describe_unproven(leftovers: Sequence[Leftover]) -> str:
    ids = ",".join(leftover.id for leftover in leftovers)
    return f"removed only by ID, because only the name suggests that etcdtui made it: {ids}"


def describe_amount(leftovers: Sequence[Leftover], noun: str = "leftover") -> str:
    """Return a text such as ``3 leftovers (1.2 GB)``."""
    count = plural(len(leftovers), noun)
    size = sum(leftover.size or 0 for leftover in leftovers)
    return f"{count} ({si_bytes(size)})" if size else count


def _removal_step(node: str, leftovers: Sequence[Leftover]) -> Step:
    selected = tuple(Selected(item.kind.name, item.path, item.data_dir) for item in leftovers)
    place = f"on {sanitize(node)}" if node else "of the cluster"
    return Step.of(
        RemoveLeftovers(node, selected),
        f"remove {plural(len(leftovers), 'leftover')} {place}",
        sanitize(f"remove {', '.join(leftover.path for leftover in leftovers)}"),
    )


def fence_notes(selected: Sequence[Leftover], state: ClusterState) -> Iterator[Note]:
    """A fence may go with its volume, or from a node that has been added as a member and is about to join."""
    exempt = {item.node for item in selected if item.kind is VOLUME}
    exempt |= {row.node.name for row in state.rows if row.node and row.member}
    if fenced := [item.node for item in selected if item.kind is FENCE and item.node not in exempt]:
        text = f"without a fence, {name_list(fenced)} can start without data, and may form an empty cluster"
        way = f"keep it until {Command('add-member')} or {Command('scale')} removes it"
        yield harm(Risk.SPLIT_BY_START, f"{text}: {way}")


def _notes(selected: Sequence[Leftover], skipped: Sequence[Leftover], found: Survey) -> Iterator[Note]:
    volumes = {leftover.node: leftover.path for leftover in selected if leftover.kind is VOLUME}
    if volumes:
        yield warning(f"deletes {name_list(volumes.values())}, which may also hold files that are not etcd's")

    if skipped:
        yield warning(f"keeps {plural(len(skipped), 'leftover')}; {describe_unproven(skipped)}")
    for reason in found.unread:
        yield warning(sanitize(f"not searched: {reason}", 300))

    yield effect("removes:", lines=[sanitize(leftover.label) for leftover in selected])
    yield warning("not possible: the leftovers are deleted", topic=Topic.UNDO)

    kept = [leftover for leftover in found.leftovers if leftover.kind is ARCHIVE and leftover not in selected]
    if kept:
        yield effect(f"keeps {describe_amount(kept, 'archive')}")


CLEANUP = Action(
    id="cleanup",
    title="Remove leftovers",
    help="List or remove the archives, backups and fences that etcdtui has left",
    examples=("cleanup prod", "cleanup prod --remove unneeded", "cleanup prod --remove archive --dry-run"),
    scope=Scope.CLUSTER,
    offered=lambda provider: provider.leftovers is not None,
    plan=plan_cleanup,
    fields=CleanupOptions.fields,
    group="maintenance",
    resumable=True,
)
