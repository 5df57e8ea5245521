"""Describes a selection: as lines for the review, and as JSON."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from etcdtui.model.text import plural, sanitize
from etcdtui.ops.keys import to_text
from etcdtui.ops.undelete import risks
from etcdtui.ops.undelete.catalog import Catalog
from etcdtui.ops.undelete.deletions import Group, deletion_json, format_time, group_deletions
from etcdtui.ops.undelete.objects import kind_of
from etcdtui.ops.undelete.selection import RECREATED, Selection

MAX_NAMES = 50
"""The maximum number of keys that one list shows."""
_MAX_GROUPS, _MAX_REASONS, _MAX_KINDS = 12, 20, 8
_MIN_NAMES_PER_GROUP = 5


def join_names(names: Sequence[str], limit: int = MAX_NAMES) -> str:
    """Return names separated by commas, with a count for those beyond the limit."""
    return ", ".join(names[:limit]) + (f" and {len(names) - limit} more" if len(names) > limit else "")


def name_deletion(group: Group, catalog: Catalog) -> str:
    """Return when and why the keys of a group were deleted."""
    if not group.first:
        return "revision not known"
    text = f"revision {group.first}" if group.first == group.last else f"revisions {group.first}-{group.last}"
    text += f" ({format_time(group.time)})" if group.time else ""
    return text + (f", with {catalog.describe(group.cause)}" if group.cause else "")


class Review:
    """The text and the JSON for a selection."""

    def __init__(self, selection: Selection, catalog: Catalog) -> None:
        self._selection, self._catalog = selection, catalog
        self._groups = group_deletions(selection.restored.items())

    def warnings(self) -> list[str]:
        """Return the risks, followed by the keys that are left out."""
        return [*self._risks(), *filter(None, [self._selection.lost_history]), *self._left_out()]

    def _risks(self) -> Iterator[str]:
        for risk in risks.ORDER:
            details = sorted(self._selection.risks.get(risk, {}).items())
            names = [self._catalog.describe(key) + (f" ({text})" if text else "") for key, text in details]
            if names:
                limit = len(names) if risk in risks.ALWAYS_LISTED else MAX_NAMES
                yield f"RISK: {risk}: {join_names(names, limit)}"

    def _left_out(self) -> Iterator[str]:
        selection, names = self._selection, dict[str, list[str]]()
        for key, (reason, deletion) in sorted(selection.left_out.items()):
            if reason != RECREATED:
                when = f" (revision {deletion.revision})" if deletion.revision else ""
                names.setdefault(reason, []).append(self._catalog.describe(key) + when)
        for reason, keys in list(names.items())[:_MAX_REASONS]:
            yield f"left out: {plural(len(keys), 'key')}: {reason}: {join_names(keys)}"
        if others := [name for keys in list(names.values())[_MAX_REASONS:] for name in keys]:
            yield f"left out: {plural(len(others), 'key')} for other reasons (-o json): {join_names(others)}"
        if selection.short_lived:
            count = plural(selection.short_lived, "short-lived object")
            yield f"left out: {count}, such as events and pods with an owner (--short-lived includes them)"
        if selection.status_alone:
            yield f"left out: {plural(selection.status_alone, 'object')} that changed only in their status"
        if selection.changed:
            yield f"{plural(selection.changed, 'key')} changed since and not reset (--changed includes them)"

    def deletions(self, *, with_keys: bool) -> list[str]:
        """Return a line for each deletion, the newest first; optionally followed by its keys."""
        lines, count = list[str](), sum(bool(group.first) for group in self._groups)
        if count > 1:
            lines.append(f"{count} separate deletions are restored; choose with --since and --until REVISION")
        runs = self._runs()
        limit = max(_MIN_NAMES_PER_GROUP, MAX_NAMES // max(1, len(runs)))
        indent = "  " if len(runs) > 1 else ""
        for run in runs:
            keys = [key for group in run for key in group.keys]
            title = name_deletion(run[0], self._catalog)
            if len(run) > 1:
                title = f"{len(run)} deletions in revisions {run[-1].first}-{max(g.last for g in run)}"
            lines.append(f"{title}: {self._count_kinds(keys)}")
            if with_keys:
                lines += [indent + self._catalog.describe(key) for key in keys[:limit]]
                lines += [f"{indent}and {len(keys) - limit} more"] * (len(keys) > limit)
        if needed := sorted(self._selection.needed):
            names = join_names([self._catalog.describe(key) for key in needed])
            lines.append(f"included because they belong to the selected keys: {names}")
        if with_keys and any(sum(len(group.keys) for group in run) > limit for run in runs):
            lines.append("`etcdtui undelete --dry-run -o json` lists every key")
        return lines

    def _runs(self) -> list[list[Group]]:
        """Join neighboring deletions until few enough are left. Large and distant ones stay separate."""
        groups = self._groups

        def importance(index: int) -> tuple[int, int]:
            newer, older = groups[index - 1], groups[index]
            size = max(len(newer.keys), len(older.keys)) if older.first else len(self._selection.restored)
            return size, newer.first - older.last

        starts = [0, *sorted(sorted(range(1, len(groups)), key=importance, reverse=True)[: _MAX_GROUPS - 1])]
        ends = [*starts[1:], len(groups)]
        return [groups[start:end] for start, end in zip(starts, ends, strict=True) if groups]

    def _count_kinds(self, keys: Sequence[bytes]) -> str:
        kinds = Counter(kind_of(parts) for parts in map(self._catalog.parse_name, keys) if parts)
        counts = [f"{sanitize(kind)}: {count}" for kind, count in kinds.most_common()]
        return plural(len(keys), "key") + (f" ({join_names(counts, _MAX_KINDS)})" if kinds else "")

    def to_json(self) -> dict[str, Any]:
        """Return every key, deletion and risk."""
        selection = self._selection
        restored = {key: ("", deletion) for key, deletion in selection.restored.items()}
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
                    "keys": len(group.keys),
                }
                for group in self._groups
            ],
            "risks": [
                {"risk": risk, "key": to_text(key), "detail": detail or None}
                for risk in risks.ORDER
                for key, detail in sorted(selection.risks.get(risk, {}).items())
            ],
        }
