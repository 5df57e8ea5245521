"""Finds the key prefix with the most writes by watching all keys for a few seconds."""

import re
import time
from collections import Counter
from collections.abc import Iterator

from etcdtui.errors import EtcdtuiError
from etcdtui.model.findings.base import failed_check
from etcdtui.model.findings.floods import most_written
from etcdtui.model.health import Finding
from etcdtui.runtime.keys.browser import reports
from etcdtui.runtime.open_cluster import OpenCluster

_ALL = b"\0"


def find_most_written(session: OpenCluster, seconds: float) -> Finding:
    """Watch all keys for `seconds` and report the longest prefix that gets more than half of the writes."""
    state = session.state()
    rows = [row for row in state.rows if row.reading.answered]
    # Prefer a follower, because it has less load than the leader.
    rows.sort(key=lambda row: row.member_id == state.leader_id)
    writes = Counter[str]()
    sizes = Counter[str]()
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
    except EtcdtuiError as error:
        return failed_check("writes", error)
    return most_written(writes, sizes, time.monotonic() - began)


def _prefixes(key: str) -> Iterator[str]:
    """Yield the prefixes of a key that end at a separator."""
    yield ""
    for part in re.finditer(r"(?<=[^/])/" if "/" in key[1:] else r"[:._-]", key):
        yield key[: part.end()]
