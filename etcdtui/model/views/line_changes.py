"""Compares and merges lists of lines in bounded time."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

_MAX_PAIRS = 40_000
"""difflib needs up to cubic time, so it only gets blocks with at most this many pairs of lines."""


class LineChange(NamedTuple):
    """Replaces the old lines `start:end` with the new lines `new_start:new_end`."""

    start: int
    end: int
    new_start: int
    new_end: int


def split_lines(text: str) -> list[str]:
    """Split at LF only, and keep it."""
    *ended, last = text.split("\n")
    return [f"{line}\n" for line in ended] + ([last] if last else [])


def common_ends(old: Sequence[object], new: Sequence[object]) -> tuple[int, int]:
    """Return the number of equal items at the start, and of further equal items at the end."""
    most = min(len(old), len(new))
    head = next((at for at in range(most) if old[at] != new[at]), most)
    return head, next((at for at in range(most - head) if old[-1 - at] != new[-1 - at]), most - head)


def changes(old: Sequence[str], new: Sequence[str]) -> Iterator[LineChange]:
    """Yield the changes in order. A large block without unique lines can become a single change."""
    start = new_start = 0
    for end, new_end in (*_anchors(old, new), (len(old), len(new))):
        if (before := old[start:end]) != (after := new[new_start:new_end]):
            head, tail = common_ends(before, after)
            before = before[head : len(before) - tail]
            after = after[head : len(after) - tail]
            at = start + head
            new_at = new_start + head
            if len(before) * len(after) > _MAX_PAIRS:
                yield LineChange(at, end - tail, new_at, new_end - tail)
            else:
                for kind, a, b, c, d in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
                    if kind != "equal":
                        yield LineChange(at + a, at + b, new_at + c, new_at + d)
        start = end + 1
        new_start = new_end + 1


def _anchors(old: Sequence[str], new: Sequence[str]) -> list[tuple[int, int]]:
    """Return the positions of the longest sequence of lines that each side has once, in the same order."""
    in_old = Counter(old)
    in_new = Counter(new)
    places = {line: at for at, line in enumerate(new) if in_new[line] == 1 and in_old[line] == 1}
    ends: list[int] = []
    """For each length, the lowest position in `new` at which such a sequence ends."""
    earlier: dict[int, tuple[int, int]] = {}
    """By position in `new`: the position in `old`, and the previous position in `new`."""
    for at, line in enumerate(old):
        if (place := places.get(line)) is not None:
            length = bisect_left(ends, place)
            earlier[place] = at, ends[length - 1] if length else -1
            ends[length : length + 1] = [place]
    anchors = []
    last = ends[-1] if ends else -1
    while last >= 0:
        anchors.append((earlier[last][0], last))
        last = earlier[last][1]
    return anchors[::-1]


def merge(base: Sequence[str], ours: Sequence[str], theirs: Sequence[str]) -> list[str] | None:
    """Apply the changes of both sides to `base`. Returns None if they affect the same place."""
    edits = {
        (change.start, change.end, tuple(side[change.new_start : change.new_end]))
        for side in (ours, theirs)
        for change in changes(base, side)
    }
    merged: list[str] = []
    done = 0
    previous = -1
    for start, end, lines in sorted(edits):
        if start < done or start == previous:
            return None
        merged += (*base[done:start], *lines)
        done = end
        previous = start
    merged += base[done:]
    return merged if all(line.endswith("\n") for line in merged[:-1]) else None
