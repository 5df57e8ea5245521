"""The difference between two values, as short lines in which every changed byte is visible."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice

from etcdtui.model.kubernetes.objects import ENVELOPE
from etcdtui.model.text import plural
from etcdtui.model.views.line_changes import Change, changes, common_ends, split_lines
from etcdtui.model.views.stored_values import describe
from etcdtui.model.views.value_syntax import is_one_line, starts_like_json, unfold
from etcdtui.ui.rendering.spans import Line, Span

MAX_LINES = 2000
_CONTEXT_LINES = 2
_CONTEXT = 28
"""The number of unchanged characters to show on each side of a change within a line."""
_MAX_CHANGED = 600
"""The number of changed characters to show in one line."""
_NAMES = {"\n": "↵", "\r": "␍", "\t": "→"}


def diff_lines(old: bytes, new: bytes) -> list[Line]:
    """Return a sanitized diff of about `MAX_LINES` lines at most; empty if the values are equal.

    Lines start with ``- ``, ``+ `` or two spaces. One-line JSON is compared member by member, and
    Kubernetes' protobuf as YAML.
    """
    if old == new:
        return []
    before, after = _comparable(old, new)
    lines = _diff(before, after)
    shown = list(islice(lines, MAX_LINES))
    if next(lines, None) is not None:
        shown.append((Span(f"… the diff is cut after {MAX_LINES} lines", "warn"),))
    return shown or [(Span("the values differ only in bytes that are not shown", "warn"),)]


def _comparable(*values: bytes) -> list[list[str]]:
    try:
        texts = [value.decode() for value in values if not value.startswith(ENVELOPE)]
    except UnicodeDecodeError:
        texts = []
    if len(texts) < len(values):
        return [[f"{line}\n" for line in describe(value).lines] for value in values]
    if all(is_one_line(text) and (starts_like_json(text) or not text) for text in texts):
        texts = [unfold(text) for text in texts]
    return [split_lines(text) for text in texts]


def _diff(old: Sequence[str], new: Sequence[str]) -> Iterator[Line]:
    def context(start: int, end: int) -> Iterator[Line]:
        for line in old[start:end]:
            yield (Span(f"  {_visible(_start_of(line.rstrip(), 2 * _CONTEXT))}", "dim"),)

    shown = 0
    for change in changes(old, new):
        if shown:
            yield from context(shown, end := min(shown + _CONTEXT_LINES, change.start))
            shown = end
        if (start := max(shown, change.start - _CONTEXT_LINES)) > shown:
            yield (Span(f"@ line {change.new_start - (change.start - start) + 1}", "dim"),)
        yield from context(start, change.start)
        yield from _changed(change, old, new)
        shown = change.end
        last = change
    if old != new:
        yield from context(last.end, last.end + _CONTEXT_LINES)


def _changed(change: Change, old: Sequence[str], new: Sequence[str]) -> Iterator[Line]:
    """Yield the removed and the added lines. Lines at the same offset are compared with each other."""
    removed, added = old[change.start : change.end], new[change.new_start : change.new_end]
    for sign, tone, lines, others in (("- ", "bad", removed, added), ("+ ", "ok", added, removed)):
        for at, line in enumerate(lines[: MAX_LINES // 4]):
            yield _line(Span(sign, tone), line, others[at] if at < len(others) else None)
        if (hidden := len(lines) - MAX_LINES // 4) > 0:
            yield (Span(f"{sign}… {plural(hidden, 'more line')}", "warn"),)


def _line(sign: Span, line: str, other: str | None) -> Line:
    """Return a changed line, with its difference from `other` highlighted."""
    if other is not None and line.endswith("\r\n") and other.endswith("\r\n"):
        line, other = f"{line[:-2]}\n", f"{other[:-2]}\n"
    head, tail = (0, 0) if other is None else common_ends(line, other)
    before, changed, after = line[:head], line[head : len(line) - tail], line[len(line) - tail :]
    marks_spaces = other is not None and line.split() == other.split()
    if marks_spaces:
        before, changed, after = (part.replace(" ", "·") for part in (before, changed, after))
    if other is None or line.endswith("\n") == other.endswith("\n"):
        # The line break is not the difference, so it needs no symbol.
        changed, after = (changed, after.removesuffix("\n")) if after else (changed.removesuffix("\n"), "")
    if not after.strip():
        changed = re.sub(r"(?<! ) +(?=\r?\n?$)", lambda spaces: "·" * len(spaces[0]), changed)
    if len(changed) > _MAX_CHANGED:
        half = _MAX_CHANGED // 2
        changed = f"{changed[:half]} … {len(changed) - _MAX_CHANGED:,} characters … {changed[-half:]}"
    if len(before) + len(after) > 2 * _CONTEXT:
        before, after = _start_of(before[::-1], _CONTEXT)[::-1], _start_of(after, _CONTEXT)
    highlight = "caution" if head or tail > 1 else sign.tone
    parts = ((before, sign.tone), (changed, highlight), (after, sign.tone))
    return (sign, *(Span(_visible(text), tone) for text, tone in parts if text))


def _start_of(text: str, length: int) -> str:
    return text if len(text) <= length else f"{text[:length]}…"


def _visible(text: str) -> str:
    """Replace unprintable characters with symbols or their code points."""
    return "".join(
        character if character.isprintable() else _NAMES.get(character, f"<U+{ord(character):04X}>")
        for character in text
    )
