"""Finds the key prefix with the most writes by watching all keys for a few seconds."""

from __future__ import annotations

import re
import time
from collections import Counter
from typing import TYPE_CHECKING

from etcdtui.errors import EtcdtuiError
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.runtime.keys.browser import reports

if TYPE_CHECKING:
    from collections.abc import Iterator

    from etcdtui.runtime.session import Session

HIGH_WRITE_RATE = 100
"""Write rate per second that triggers a warning if more than half of the writes go to one prefix."""
_ALL = b"\0"


def find_most_written(session: Session, seconds: float) -> Finding:
    """Watch all keys for `seconds` and report the longest prefix that gets more than half of the writes."""
    state = session.state()
    rows = [row for row in state.rows if row.reading.answered]
    # Prefer a follower, because it has less load than the leader.
    rows.sort(key=lambda row: row.member_id == state.leader_id)
    writes, sizes = Counter[str](), Counter[str]()
    try:
        if not rows:
            raise EtcdtuiError("no endpoint answers")
        watch = session.reader(rows[0].endpoint).watch(_ALL, _ALL, 5.0)
        began = time.monotonic()
        for report in reports(watch, seconds):
            for event in report.events:
                name, size = event.key.key.decode(errors="replace"), len(event.key.key) + len(event.key.value)
                for prefix in _prefixes(name):
                    writes[prefix] += 1
                    sizes[prefix] += size
        took = time.monotonic() - began
    except EtcdtuiError as error:
        return Finding("writes", Severity.WARNING, f"the writes could not be counted: {error}")
    total = writes[""]
    if not total:
        return Finding("writes", Severity.OK, f"nothing was written in {took:.0f} s")
    most = max((prefix for prefix, count in writes.items() if count * 2 > total), key=len, default="")
    rate = f"{total / took:.0f} writes a second"
    if not most:
        return Finding("writes", Severity.OK, f"{rate}, and no prefix gets more than half of them")
    severity = Severity.WARNING if total / took >= HIGH_WRITE_RATE else Severity.OK
    share = f"{writes[most] * 100 // total} % are below {sanitize(most, 100)}"
    return Finding("writes", severity, f"{rate}: {share}, {si_bytes(round(sizes[most] / took))}/s")


def _prefixes(key: str) -> Iterator[str]:
    """Yield the prefixes of a key that end at a separator."""
    yield ""
    for part in re.finditer(r"(?<=[^/])/" if "/" in key[1:] else r"[:._-]", key):
        yield key[: part.end()]
