"""The difference between two values, as short lines in which every changed byte is visible."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from etcdtui.model.kubernetes.objects import ENVELOPE
from etcdtui.model.text import code_point, plural, visible
from etcdtui.model.views.line_changes import LineChange, changes, common_ends, split_lines
from etcdtui.model.views.stored_values import MAX_HEXDUMP_BYTES, describe, hex_dump
from etcdtui.model.views.value_syntax import is_json, is_one_line, unfold
from etcdtui.ui.rendering.spans import Line, Span

MAX_LINES = 2000
_CONTEXT_LINES = 2
_BLANK = re.compile("[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2800\ufe00-\ufe0f\U000e0100-\U000e01ef]")
"""Characters that count as printable, but have no glyph."""


class _Limits(NamedTuple):
    lines: int
    context: int
    """The number of unchanged characters to show on each side of a change within a line."""
    changed: int
    """The number of changed characters to show in one line."""


_BRIEF = _Limits(MAX_LINES, 28, 600)
_FULL = _Limits(40_000, 200, 100_000)


class _Sides(NamedTuple):
    lines: list[list[str]]
    """The old and the new lines."""
    warning: str = ""


def diff_lines(old: bytes, new: bytes, *, is_full: bool = False) -> list[Line]:
    """Return a sanitized diff of about `MAX_LINES` lines at most; empty only if the bytes are equal.

    Lines start with ``- ``, ``+ `` or two spaces. One-line JSON is compared member by member, and
    Kubernetes' protobuf as YAML.

    Args:
        is_full: for the viewer. The limits are higher, and values are compared in the form that it shows.
    """
    if old == new:
        return []
    limits = _FULL if is_full else _BRIEF
    (before, after), warning = _comparable((old, new), as_viewed=is_full)
    lines = _diff(before, after, limits)
    shown = list(islice(lines, limits.lines))
    if next(lines, None) is not None:
        shown.append((Span(f"… the diff is cut after {limits.lines} lines", "warn"),))
    return [(Span(warning, "warn"),), *shown] if warning else shown


def _comparable(values: tuple[bytes, bytes], *, as_viewed: bool) -> _Sides:
    """Return two different values in the most readable form in which they still differ."""
    try:
        texts = [value.decode() for value in values if not value.startswith(ENVELOPE)]
    except UnicodeDecodeError:
        texts = []
    is_text = len(texts) == len(values)
    if as_viewed or not is_text:
        old, new = map(describe, values)
        if old.is_dump and new.is_dump:
            return _dumps(*values)
        if old.lines != new.lines:
            if not is_text or (old.object and new.object and old.form == new.form):
                return _Sides(_ended(old.lines, new.lines))
            if (
                old.form == new.form
                and is_one_line(texts[0]) != is_one_line(texts[1])
                and all(map(is_json, texts))
            ):
                return _Sides(_ended(old.lines, new.lines), "The line breaks differ too")
        elif not is_text:
            return _dumps(*values, "Only bytes that the YAML omits differ, such as managedFields")
    unfolded = [lines for text in texts if (lines := text and unfold(text)) is not None]
    return _Sides([split_lines(text) for text in (unfolded if len(unfolded) == len(texts) else texts)])


def _dumps(old: bytes, new: bytes, warning: str = "") -> _Sides:
    """Return hex dumps that start just before the first difference."""
    start = 16 * max(0, common_ends(old, new)[0] // 16 - _CONTEXT_LINES)
    end = start + MAX_HEXDUMP_BYTES
    if not warning and old[end:] != new[end:]:
        warning = f"Further differences after offset {end:08x} are not shown"
    return _Sides(_ended(hex_dump(old, start), hex_dump(new, start)), warning)


def _ended(*sides: list[str]) -> list[list[str]]:
    return [[f"{line}\n" for line in lines] for lines in sides]


def _diff(old: Sequence[str], new: Sequence[str], limits: _Limits) -> Iterator[Line]:
    def context(start: int, end: int) -> Iterator[Line]:
        for line in old[start:end]:
            yield (Span(f"  {visible(_start_of(line.rstrip(), 2 * limits.context))}", "dim"),)

    shown = 0
    for change in changes(old, new):
        if shown:
            yield from context(shown, end := min(shown + _CONTEXT_LINES, change.start))
            shown = end
        if (start := max(shown, change.start - _CONTEXT_LINES)) > shown:
            yield (Span(f"@ line {change.new_start - (change.start - start) + 1}", "dim"),)
        yield from context(start, change.start)
        yield from _changed(change, old, new, limits)
        shown = change.end
    if old != new:
        yield from context(shown, shown + _CONTEXT_LINES)


def _changed(change: LineChange, old: Sequence[str], new: Sequence[str], limits: _Limits) -> Iterator[Line]:
    """Yield the removed and the added lines. Lines at the same offset are compared with each other."""
    removed = old[change.start : change.end]
    added = new[change.new_start : change.new_end]
    for sign, tone, lines, others in (("- ", "bad", removed, added), ("+ ", "ok", added, removed)):
        for at, line in enumerate(lines[: limits.lines // 4]):
            yield _line(Span(sign, tone), line, others[at] if at < len(others) else None, limits)
        if (hidden := len(lines) - limits.lines // 4) > 0:
            yield (Span(f"{sign}… {plural(hidden, 'more line')}", "warn"),)


def _line(sign: Span, line: str, other: str | None, limits: _Limits) -> Line:
    """Return a changed line, with its difference from `other` highlighted."""
    if other is not None and line.endswith("\r\n") and other.endswith("\r\n"):
        line = f"{line[:-2]}\n"
        other = f"{other[:-2]}\n"
    head, tail = (0, 0) if other is None else common_ends(line, other)
    before = line[:head]
    changed = line[head : len(line) - tail]
    after = line[len(line) - tail :]
    if other is not None and not changed.isascii() and _appearance(line) == _appearance(other):
        changed = re.sub(r"[^\0-\x7f]", lambda match: code_point(match[0]), changed)
    marks_spaces = other is not None and line.split() == other.split()
    if marks_spaces:
        before, changed, after = (part.replace(" ", "·") for part in (before, changed, after))
    if other is None or line.endswith("\n") == other.endswith("\n"):
        # The line break is not the difference, so it needs no symbol.
        changed, after = (changed, after.removesuffix("\n")) if after else (changed.removesuffix("\n"), "")
    if not after.strip():
        changed = re.sub(r"(?<! ) +(?=\r?\n?$)", lambda spaces: "·" * len(spaces[0]), changed)
    if len(changed) > limits.changed:
        half = limits.changed // 2
        changed = f"{changed[:half]} … {len(changed) - limits.changed:,} characters … {changed[-half:]}"
    if len(before) + len(after) > 2 * limits.context:
        before = _start_of(before[::-1], limits.context)[::-1]
        after = _start_of(after, limits.context)
    highlight = "caution" if head or tail > 1 else sign.tone
    parts = ((before, sign.tone), (changed, highlight), (after, sign.tone))
    return (sign, *(Span(visible(text), tone) for text, tone in parts if text))


def _start_of(text: str, length: int) -> str:
    return text if len(text) <= length else f"{text[:length]}…"


def _appearance(text: str) -> str:
    """Return a text that is equal for lines that look the same, such as é as one and as two characters."""
    return _BLANK.sub("", unicodedata.normalize("NFKC", visible(text))).replace("·", " ")
