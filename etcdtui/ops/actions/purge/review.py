"""Describes the selection of a purge. The signs of a mistake come first."""

from collections.abc import Iterator

from etcdtui.model.notes import Note, Topic, effect, harm, warning
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.purge.selection import Selection, Tally
from etcdtui.ops.arguments.keys import PurgeIsSafe
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.keys import undelete_flags
from etcdtui.ops.shared.keys.names import count_keys, join_names
from etcdtui.suggestions import Option

_SHOWN_GROUPS = 8


def review(selection: Selection, prefix: str) -> tuple[Note | str, ...]:
    """Return the consequences of the plan. The prefix must be sanitized."""
    return *_likely_mistakes(selection, prefix), *_effects(selection)


def _likely_mistakes(selection: Selection, prefix: str) -> Iterator[Note]:
    filters = selection.filters
    yield from filters.notes()
    if len(selection.kinds) > 1:
        kinds = [f"{sanitize(kind, 100)} ({count:,})" for kind, count in selection.kinds.most_common()]
        text = f"the prefix spans {len(kinds)} kinds: {join_names(kinds, _SHOWN_GROUPS)}"
        yield harm(Risk.UNINTENDED_KEYS, f"{text}; purge one kind at a time")
    elif selection.longer_names.keys:
        text = f"the prefix does not end in /, so it matches longer names: {_sample(selection.longer_names)}"
        yield harm(Risk.UNINTENDED_KEYS, f"{text}; use {prefix}/")

    if selection.rbac.keys:
        text = "this deletes RBAC objects, so users and controllers can lose their permissions"
        yield warning(f"{text}: {_sample(selection.rbac)}")
    if selection.helm.keys:
        text = "this deletes Helm release records, which Helm needs to upgrade, roll back and uninstall"
        text += f": {_sample(selection.helm)}"
        if filters.mentions("helm") or filters.mentions("tiller"):
            yield warning(text)
        else:
            yield harm(Risk.UNINTENDED_KEYS, f"{text}; leave them out with {Option('except')}")


def _sample(tally: Tally) -> str:
    return f"{tally.keys:,}, such as {tally.samples[0]}"


def _effects(selection: Selection) -> Iterator[Note | str]:
    total = selection.total
    yield effect(
        f"deletes {count_keys(total.keys)} ({si_bytes(total.size)}); {selection.kept:,} do not match",
        topic=Topic.LOSS,
    )
    largest = sorted(selection.groups.items(), key=lambda item: -item[1].keys)[:_SHOWN_GROUPS]
    for name, tally in largest:
        yield f"{sanitize(name, 100)}: {count_keys(tally.keys)}, {si_bytes(tally.size)}"
    if others := total.keys - sum(tally.keys for _, tally in largest):
        yield f"other groups: {count_keys(others)}"
    yield f"for example: {', '.join(total.samples)}"
    if writers := selection.writers.most_common(3):
        names = ", ".join(f"{sanitize(name, 60)} ({count:,})" for name, count in writers)
        yield f"written by {names}; stop the writer first, or the objects come back"
    if selection.has_objects:
        yield warning("this bypasses the API server: no admission webhook runs, and it logs no audit event")
    if selection.leased:
        leased = count_keys(selection.leased)
        yield f"{leased} with a lease: after it expires, undelete needs {undelete_flags.LEASED}"
    yield "keys that are written after this review are kept"
    yield effect("the keys are saved first, and undelete restores them", topic=Topic.UNDO)


def check_purge_is_safe(facts: Facts) -> Answers:
    """Refuse a purge that can damage more than its keys."""
    if risks := facts.arguments(PurgeIsSafe).risks:
        yield Refusal("; ".join(risks), Lift.WAIVER)
    else:
        yield Pass("no protected kinds, finalizers or dependents")
