"""Checks for a key prefix that dominates the stored data or the writes."""

import shlex
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from etcdtui.model.findings.base import observing, ok, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.releases.upgrade import DEFAULT_QUOTA
from etcdtui.model.text import duration, sanitize, si_bytes

MIN_SHARE = 0.7
MIN_OBJECTS, MIN_OBJECT_BYTES = 20_000, 200_000_000
"""The number or size of the Kubernetes objects of one kind that is a flood even if the store has room."""
GROWTH_HORIZON = 86_400.0
"""A prefix grows fast if its new keys would fill the quota within this many seconds."""
MIN_KEYS = 1000
HIGH_WRITE_RATE = 100
"""Write rate per second that triggers a warning if more than half of the writes go to one prefix."""


class DominantPrefix(NamedTuple):
    """A prefix with at least `MIN_SHARE` of the data. Its size is estimated from samples."""

    name: str
    keys: int
    size: int
    share: float
    resource: str
    """The Kubernetes resource of its keys; empty for other keys."""
    database_size: int
    is_near_quota: bool
    quota: int | None
    may_be_too_broad: bool = False
    """Whether the flood may be in a longer prefix, such as one namespace, that was not examined."""

    @property
    def is_large(self) -> bool:
        """Whether its size alone is a problem. Pods, or one application's prefix, normally dominate."""
        has_many = self.keys >= MIN_OBJECTS or self.size >= MIN_OBJECT_BYTES
        # If old revisions take most of the space, compaction helps and deletion does not.
        fills = self.is_near_quota and self.keys >= MIN_KEYS and self.size * 4 >= self.database_size
        return fills or (has_many and self.resource not in ("", "pods"))

    @property
    def room_in_keys(self) -> float:
        return ((self.quota or DEFAULT_QUOTA) - self.database_size) * self.keys / self.size

    def grows_fast(self, rate: float) -> bool:
        return rate >= max(1.0, self.room_in_keys / GROWTH_HORIZON)


@observing
def flood(prefix: DominantPrefix, rate: float, writer: str) -> Iterator[Finding]:
    """Report a prefix that is large or grows fast. `rate` is its new keys per second."""
    if not prefix.is_large and not prefix.grows_fast(rate):
        return
    name = sanitize(prefix.name, 200)
    share = f"about {prefix.share:.0%} of the data ({si_bytes(min(prefix.size, prefix.database_size))})"
    text = f"{name} has {prefix.keys:,} keys and {share}{f', written by {writer}' if writer else ''}"
    if rate >= 1:
        text += f"; it grows by {rate:,.0f} per second"
    if prefix.grows_fast(rate) and prefix.room_in_keys > 0:
        quota = "quota" if prefix.quota else "default quota"
        text += f", which fills the {quota} in {duration(prefix.room_in_keys / rate)}"

    if prefix.may_be_too_broad:
        then = f"narrow them down with space {shlex.quote(name)} before you purge any"
    else:
        then = f"review their deletion with purge {shlex.quote(name)} --dry-run"
    manual = f"if these keys are not wanted, stop {writer or 'their writer'} first. Then {then}"
    yield warning(Code.PREFIX_FLOOD, text, manual=manual)


@observing
def most_written(writes: Counter[str], sizes: Counter[str], took: float) -> Finding:
    """Report the longest prefix that got more than half of the writes in `took` seconds."""
    total = writes[""]
    if not total:
        return ok("writes", f"nothing was written in {took:.0f} s")
    most = max((prefix for prefix, count in writes.items() if count * 2 > total), key=len, default="")
    rate = f"{total / took:.0f} writes a second"
    if not most:
        return ok("writes", f"{rate}, and no prefix gets more than half of them")
    share = f"{writes[most] * 100 // total} % are below {sanitize(most, 100)}"
    text = f"{rate}: {share}, {si_bytes(round(sizes[most] / took))}/s"
    return warning(Code.WRITE_FLOOD, text) if total / took >= HIGH_WRITE_RATE else ok("writes", text)
