"""Predicts where the next N keys of a range end, based on the key names seen so far.

The predictions affect only speed, not correctness. Statistics are kept per depth, which is the number of
slashes in a prefix and the number of bytes after its last slash. So the pods of one namespace help to predict
the pods of the next.
"""

from __future__ import annotations

from typing import NamedTuple

Depth = tuple[int, int]
Sizes = dict[Depth, int]
"""Estimated number of keys that share a prefix, by the prefix's depth."""
_CLASSES = b"9Zz\xfe"
"""The highest byte of each character class: digits, upper case, lower case and everything else."""
_MAX_KEY_BYTES = 512
"""Only this many leading bytes of a key are considered."""


class _OpenPrefix(NamedTuple):
    """A prefix of the most recent key. `first` is the first key that had this prefix."""

    length: int
    depth: Depth
    passed: int
    """Number of keys before `first`."""
    first: bytes


class KeyNames:
    """Learns from the key names that one cursor passes, in order.

    Args:
        sizes: prefix statistics that are shared with other cursors.
        all_share: the prefix that all keys in the range have.
    """

    def __init__(self, sizes: Sizes, all_share: bytes) -> None:
        self.sizes = sizes
        self._all = _depth(all_share)
        self._open: list[_OpenPrefix] = []
        self._last = b""

    def see(self, key: bytes, passed: int) -> None:
        """Update the statistics with a key that has `passed` keys before it."""
        key = key[:_MAX_KEY_BYTES]
        if key <= self._last:
            return
        length = common(self._last, key) + 1 if self._last else 0
        while self._open and self._open[-1].length >= length > 0:
            ended = self._open.pop()
            # The last group is often a small one, so let the estimate shrink by at most half.
            self.sizes[ended.depth] = max(passed - ended.passed, self.sizes.get(ended.depth, 0) // 2)
        self._open.append(_OpenPrefix(length, _depth(key[:length]), passed, key))
        self._last = key

    def counted(self, at: bytes, end: bytes, count: int) -> None:
        """Record that a range had more keys than expected."""
        self.sizes[_depth(end[: common(at, end) + 1])] = count

    def end(self, at: bytes, most: int) -> bytes:
        """Return the end of a range that starts at `at` and probably contains at most `most` keys."""
        name = self._completed(at.rstrip(b"\0")[:_MAX_KEY_BYTES])
        parts = list(map(len, name.split(b"/")))
        depth, steps, largest = (len(parts) - 1, parts[-1]), 1, 1
        sizes = self.sizes.copy()
        for candidate in sorted(sizes, reverse=True):
            largest = max(largest, sizes[candidate])
            if largest > most or candidate <= self._all:
                break
            if candidate[0] < len(parts) and 0 < candidate[1] <= parts[candidate[0]]:
                depth, steps = candidate, most // largest
        end = self.after(_cut(name, depth), steps)
        while end and end <= at:
            end = self.after(end)
        return end

    def after(self, name: bytes, steps: int = 1) -> bytes:
        """Return the prefix that is `steps` positions after `name` among similar prefixes.

        Empty if none is left.
        """
        while name:
            last = name[-1]
            highest = next((top for top in _CLASSES if last <= top), last)
            if last < highest and last != ord("/"):
                return name[:-1] + bytes((min(last + steps, highest),))
            above = name[:-1] if name[-2:].isdigit() else self.above(name)
            if not above and last < _CLASSES[-1]:
                return name[:-1] + bytes((last + 1,))
            name, steps = above, 1
        return b""

    def above(self, name: bytes) -> bytes:
        """Return the next shorter prefix at which key names are likely to differ."""
        slashes, length = _depth(name)
        here = [at for count, at in self.sizes.copy() if count == slashes and 0 < at < length]
        return _cut(name, (slashes, max(here))) if here else name[: max(0, len(name) - length - 1)]

    def _completed(self, name: bytes) -> bytes:
        """Extend a prefix with the remainder of the first key seen at the same depth."""
        depth = _depth(name)
        first = next((prefix.first for prefix in reversed(self._open) if prefix.depth <= depth), self._last)
        return name + first[len(_cut(first, depth)) :]


def common(one: bytes, other: bytes) -> int:
    """Return the length of the common prefix of two byte strings."""
    size = min(len(one), len(other))
    differ = int.from_bytes(one[:size], "big") ^ int.from_bytes(other[:size], "big")
    return size - (differ.bit_length() + 7) // 8


def _depth(name: bytes) -> Depth:
    return name.count(b"/"), len(name) - name.rfind(b"/") - 1


def _cut(name: bytes, depth: Depth) -> bytes:
    """Truncate a name to a depth. The result is shorter if the path segment there ends earlier."""
    at, (slashes, length) = -1, depth
    for _ in range(slashes):
        at = name.find(b"/", at + 1)
        if at < 0:
            return name
    end = name.find(b"/", at + 1)
    return name[: min(at + 1 + length, end + 1 if end >= 0 else len(name))]
