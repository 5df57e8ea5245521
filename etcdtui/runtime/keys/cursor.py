"""Iterates over a key range by splitting it into short subranges.

For each Range request, etcd counts all keys in the range regardless of the limit, and blocks writes while it
does. That takes half a second for a million keys, so we keep each range as short as possible.

The end of each range is predicted from the key names seen so far, which affects only speed. Statistics are
kept per depth: the number of slashes in a prefix and the number of bytes after its last slash. So the pods of
one namespace help to predict the pods of the next.
"""

from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import NamedTuple

from etcdtui.etcd.values import KeyPage
from etcdtui.tasks import Tasks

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
        depth = (len(parts) - 1, parts[-1])
        steps = 1
        largest = 1
        sizes = self.sizes.copy()
        for candidate in sorted(sizes, reverse=True):
            largest = max(largest, sizes[candidate])
            if largest > most or candidate <= self._all:
                break
            if candidate[0] < len(parts) and 0 < candidate[1] <= parts[candidate[0]]:
                depth = candidate
                steps = most // largest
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
            name = above
            steps = 1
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


SHORT_RANGE_KEYS = 2000
"""Target number of keys in a short range."""
_PREFETCH_KEYS = 32
"""Number of keys to prefetch with a request that counts keys."""
_PIECES = 16
"""A range of up to this many short ranges is counted in pieces instead of in one request."""
_MAX_EMPTY_RANGES = 50
"""After this many empty guessed ranges in a row, the rest of the range is requested at once."""
_GROWTH_FACTOR = 1.4
"""Factor by which guessed ranges grow after a range that had far too few keys."""
_SAMPLED_KEYS = 16
"""Number of keys per response that are sampled to predict later key names."""
UNKNOWN = 1 << 62
"""Placeholder key count for a range that has not been counted."""


Read = Callable[[bytes, bytes, int], KeyPage]
"""Takes a start, an end and a limit. Returns the first keys and the total number of keys in that range."""


def is_before(place: bytes, end: bytes) -> bool:
    """Return whether a key sorts before a range end. An end of ``\\0`` sorts after all keys."""
    return place != b"\0" and (end == b"\0" or place < end)


class _Prefetch(NamedTuple):
    """A range that is being read in the background while the previous range is processed."""

    start: bytes
    end: bytes
    page: Future[KeyPage]


class Cursor:
    """A position in a key range.

    Args:
        at: an existing key, or the start of the range. In the latter case the whole range is counted once.
        left: an upper bound on the number of keys from `at` to the end.
        counted: returns the current maximum number of keys in a short range.
    """

    def __init__(
        self,
        read: Read,
        at: bytes,
        end: bytes,
        left: int = UNKNOWN,
        counted: Callable[[], int] = lambda: SHORT_RANGE_KEYS,
        sizes: Sizes | None = None,
    ) -> None:
        self._read = read
        self._at = at
        self._end = end
        self.left = left
        """Number of keys from the cursor to the end. `UNKNOWN` until the first response."""
        self._counted = counted
        self.beside: Callable[[], Tasks | None] = lambda: None
        """Returns the executor for prefetching the next range, or None to disable prefetching."""
        self._prefetch: _Prefetch | None = None
        shared = b"" if end == b"\0" else at[: common(at, end) + 1]
        self._names = KeyNames({} if sizes is None else sizes, shared)
        self._passed = 0
        self._range = end, 0
        """End of the last requested range, and the number of its keys that are after the cursor."""
        self._is_new = True
        """True until `skip` has recounted the last requested range."""
        self._missed, self._steps = b"", 1
        """After an empty range: the key prefix to search after, and the number of similar prefixes to try at
        once.
        """
        self._empty_ranges = 0
        """Number of consecutive ranges that contained no key."""
        self._skipped = 0
        """Number of keys that the last `skip` passed over."""
        self._range_scale = 1.0
        """Multiplier for the size of guessed ranges. It grows while the ranges turn out too small."""
        self._page: KeyPage | None = None
        """The next keys, if a counting request has already returned them."""
        if left != UNKNOWN:
            self._names.see(at, 0)

    def next(self, limit: int) -> KeyPage | None:
        """Return the next keys, or None at the end. The cursor advances only with `pass_keys` or `skip`."""
        page = self._page
        self._page = None
        while self.left and (page is None or not page.keys):
            page = self._ask(limit, max(self._counted(), limit))
            if not page.keys:
                self._at = self._range[0]
        return page if page and page.keys else None

    def has_all_to(self, place: bytes, page: KeyPage) -> bool:
        """Return whether the page from `next` contains all keys before `place`."""
        end, in_range = self._range
        return len(page.keys) == in_range and not is_before(end, place)

    def pass_keys(self, page: KeyPage, count: int) -> None:
        """Advance past the first `count` keys of the page from `next`."""
        end, in_range = self._range
        self._at = end if count == in_range else page.keys[count - 1].key + b"\0"
        self._range = end, in_range - count
        self._pass(count)

    def skip(self, to: bytes) -> int:
        """Advance to a key beyond the page from `next`, and return the number of keys skipped."""
        end, passed = self._range
        if not is_before(to, self._end):
            passed = self.left
        elif is_before(to, end) and (self._is_new or passed <= self._counted()):
            # If a range has more keys than expected, most of them probably share the first prefix.
            self._page = self._read(to, end, _PREFETCH_KEYS)
            self._is_new = False
            passed -= self._page.count
            self._range = end, self._page.count
        elif is_before(to, end):
            passed = self._count(self._at, to)
        else:
            passed += self._count(end, to)
        self._at, self._missed, self._steps = to, to[:-1], 1
        self._skipped = passed
        self._pass(passed)
        return passed

    def _count(self, start: bytes, end: bytes) -> int:
        """Count the keys in a range. Split it into short ranges if only a few are likely to be needed."""
        if not is_before(start, end):
            return 0
        if not self._counted() < self._skipped < _PIECES * self._counted():
            return self._read(start, end, 1).count
        cursor = Cursor(self._read, start, end, UNKNOWN - 1, self._counted, self._names.sizes)
        return sum(page.count for page in cursor.pieces())

    def pieces(self) -> Iterator[KeyPage]:
        """Cover the rest of the range with short ranges, and yield the first key and the count of each."""
        while self.left:
            page = self._ask(1, self._counted())
            if page.keys:
                yield page
            self._at = self._range[0]
            self._pass(page.count)

    def _pass(self, count: int) -> None:
        self.left -= count
        self._passed += count

    def _ask(self, limit: int, most: int) -> KeyPage:
        """Read the next keys, from a subrange of about `most` keys if more than that remain."""
        coming = self._prefetch
        if coming is not None and coming.start == self._at:
            end = coming.end
            self._prefetch = self._start_prefetch(coming.end, limit, most)
            page = coming.page.result()
        else:
            end = self._next_end(most, int(most * self._range_scale))
            if coming is None:
                self._prefetch = self._start_prefetch(end, limit, most)
            elif is_before(coming.start, end):
                end = coming.start
            page = self._read(self._at, end, limit)
        self._range = (end, page.count)
        self._is_new = True
        if end == self._end:
            self.left = page.count
        elif page.count > most:
            self._names.counted(self._at, end, page.count)
            self._range_scale = 1.0
        elif 8 * page.count < most and self._range_scale < most:
            self._range_scale *= _GROWTH_FACTOR
        for index in range(0, len(page.keys), max(1, len(page.keys) // _SAMPLED_KEYS)):
            self._names.see(page.keys[index].key, self._passed + index)
        self._empty_ranges += 1
        if page.keys:
            self._missed = b""
            self._steps = 1
            self._empty_ranges = 0
        elif not self._missed:
            self._missed = self._names.above(end)
        return page

    def _start_prefetch(self, start: bytes, limit: int, most: int) -> _Prefetch | None:
        """Start prefetching the following range, if that is likely to help."""
        tasks = None if self._empty_ranges else self.beside()
        end = self._names.end(start, int(most * self._range_scale)) if tasks and start != self._end else b""
        if tasks is None or not (is_before(start, end) and is_before(end, self._end)):
            return None
        return _Prefetch(start, end, tasks.submit("range", lambda: self._read(start, end, limit)))

    def _next_end(self, most: int, guess: int) -> bytes:
        if self.left <= most or self.left == UNKNOWN or self._empty_ranges > _MAX_EMPTY_RANGES:
            return self._end
        name = self._names.after(self._missed, self._steps) if self._missed else b""
        if name > self._at:
            # Double the step on each attempt, as long as the prefix length stays the same.
            self._steps = 2 * self._steps if len(name) == len(self._missed) else 1
            self._missed = name
        else:
            name = self._at
            self._missed = self._missed and self._at
        end = self._names.end(name, guess)
        return end if is_before(self._at, end) and is_before(end, self._end) else self._end
