"""Describes a selection: as lines for the review, and as JSON."""

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain, islice
from typing import Any

from etcdtui.model.notes import Note, effect
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.undelete import risks
from etcdtui.ops.actions.undelete.deletions import Group, deletion_json, format_time, group_deletions
from etcdtui.ops.actions.undelete.selection import Selection
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.ops.shared.keys.catalog import Catalog
from etcdtui.ops.shared.keys.key_map import KeyMap
from etcdtui.ops.shared.keys.names import MAX_NAMES, join_names, to_text
from etcdtui.ops.shared.keys.objects import kind_of
from etcdtui.suggestions import Command

_MAX_GROUPS = 12
_MAX_REASONS = 20
_MAX_KINDS = 8
_MIN_NAMES_PER_GROUP = 5


def name_deletion(group: Group, catalog: Catalog) -> str:
    """Return when and why the keys of a group were deleted."""
    if not group.first:
        return "revision not known"
    text = f"revision {group.first}" if group.first == group.last else f"revisions {group.first}-{group.last}"
    text += f" ({format_time(group.time)})" if group.time else ""
    return text + (f", with {catalog.describe(group.cause)}" if group.cause else "")


class UndeleteReview:
    """The text and the JSON for a selection."""

    def __init__(self, selection: Selection, catalog: Catalog) -> None:
        self._selection = selection
        self._catalog = catalog
        self._groups = group_deletions(deletion for _, deletion in selection.restored.pairs())

    def warnings(self) -> list[str]:
        """Return the risks, followed by the keys that are left out."""
        return [*self._risks(), *filter(None, [self._selection.lost_history]), *self._left_out()]

    def _risks(self) -> Iterator[str]:
        for risk in risks.ORDER:
            if details := self._selection.risks.get(risk):
                limit = len(details) if risk in risks.ALWAYS_LISTED else MAX_NAMES
                shown = islice(details.pairs(), limit)
                names = [self._catalog.describe(key) + (f" ({text})" if text else "") for key, text in shown]
                yield f"RISK: {risk}: {join_names(names, limit, len(details))}"

    def _left_out(self) -> Iterator[str]:
        selection = self._selection
        names = dict[str, list[str]]()
        counts = Counter[str]()
        listed_as_risks = selection.risks.get(risks.RECREATED, ())
        for key, (reason, deletion) in selection.left_out.pairs():
            if key in listed_as_risks:
                continue
            label = f": {reason}"
            if label not in counts and len(counts) >= _MAX_REASONS:
                label = " for other reasons (in a shell, -o json lists them)"
            counts[label] += 1
            if counts[label] <= MAX_NAMES:
                when = f" (revision {deletion.revision})" if deletion.revision else ""
                names.setdefault(label, []).append(self._catalog.describe(key) + when)
        for label, total in counts.items():
            yield f"left out: {plural(total, 'key')}{label}: {join_names(names[label], total=total)}"
        if selection.short_lived:
            count = plural(selection.short_lived, "short-lived object")
            examples = "such as events and pods with an owner"
            yield f"left out: {count}, {examples} ({flags.SHORT_LIVED} includes them)"
        if selection.status_alone:
            yield f"left out: {plural(selection.status_alone, 'object')} that changed only in their status"
        if selection.changed:
            count = plural(selection.changed, "key")
            yield f"{count} changed since and not reset ({flags.CHANGED} includes them)"

    def deletions(self, *, with_keys: bool) -> Iterator[Note]:
        """Yield a note for each deletion, the newest first; optionally with its keys."""
        if (count := sum(bool(group.first) for group in self._groups)) > 1:
            yield effect(
                f"{count} separate deletions are restored; "
                f"choose with {flags.SINCE} and {flags.UNTIL_REVISION}"
            )
        runs = self._runs()
        all_keys = self._keys_by_group()
        limit = max(_MIN_NAMES_PER_GROUP, MAX_NAMES // max(1, len(runs)))
        for run in runs:
            keys = islice(all_keys, size := sum(group.size for group in run))
            shown = list(islice(keys, limit))
            title = name_deletion(run[0], self._catalog)
            if len(run) > 1:
                title = f"{len(run)} deletions in revisions {run[-1].first}-{max(g.last for g in run)}"
            text = f"{title}: {plural(size, 'key')}{self._count_kinds(chain(shown, keys))}"
            names = [self._catalog.describe(key) for key in shown]
            if size > limit:
                names.append(f"and {size - limit} more")
            if len(runs) > 1 or not with_keys:
                yield effect(text, lines=names if with_keys else ())
            else:
                yield from map(effect, (text, *names))
        if needed := sorted(self._selection.needed):
            listed = join_names([self._catalog.describe(key) for key in needed])
            yield effect(f"included because they belong to the selected keys: {listed}")
        if with_keys and any(sum(group.size for group in run) > limit for run in runs):
            yield effect(f"{Command('undelete', flags=('--dry-run', '-o', 'json'))} lists every key")

    def _keys_by_group(self) -> Iterator[bytes]:
        """Return the restored keys in the order of their groups."""
        if len(self._groups) == 1:
            return iter(self._selection.restored)
        ordered = KeyMap[None]()
        for key, deletion in self._selection.restored.pairs():
            ordered[(self._groups[0].first - deletion.group).to_bytes(8) + key] = None
        return (key[8:] for key in ordered)

    def _runs(self) -> list[list[Group]]:
        """Join neighboring deletions until few enough are left. Large and distant ones stay separate."""
        groups = self._groups

        def importance(index: int) -> tuple[int, int]:
            newer = groups[index - 1]
            older = groups[index]
            size = max(newer.size, older.size) if older.first else len(self._selection.restored)
            return size, newer.first - older.last

        starts = [0, *sorted(sorted(range(1, len(groups)), key=importance, reverse=True)[: _MAX_GROUPS - 1])]
        ends = [*starts[1:], len(groups)]
        return [groups[start:end] for start, end in zip(starts, ends, strict=True) if groups]

    def _count_kinds(self, keys: Iterable[bytes]) -> str:
        kinds = Counter(kind_of(parts) for parts in map(self._catalog.parse_name, keys) if parts)
        counts = [f"{sanitize(kind)}: {count}" for kind, count in kinds.most_common()]
        return f" ({join_names(counts, _MAX_KINDS)})" if kinds else ""

    def to_json(self) -> dict[str, Any]:
        """Return every key, deletion and risk."""
        selection = self._selection
        restored = {key: ("", deletion) for key, deletion in selection.restored.pairs()}
        return {
            "selection": [
                {"key": to_text(key), "restore": not reason, "reason": reason or None, **deletion_json(how)}
                for key, (reason, how) in sorted({**restored, **selection.left_out}.items())
            ],
            "deletions": [
                {
                    "first_revision": group.first or None,
                    "last_revision": group.last or None,
                    "cause": to_text(group.cause) or None,
                    "keys": group.size,
                }
                for group in self._groups
            ],
            "risks": [
                {"risk": risk, "key": to_text(key), "detail": detail or None}
                for risk in risks.ORDER
                for key, detail in selection.risks.get(risk, KeyMap()).pairs()
            ],
        }
