"""Lists the changes on a node since its last good start."""

from __future__ import annotations

from collections.abc import Iterator

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.observed.facts import DAY
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.text import duration


def changes(incident: Incident, row: EndpointRow) -> Iterator[str]:
    """Yield one line, or nothing if no change is proven. Both times come from the node's own clock."""
    node, good = incident.node(row), incident.good_start(row)
    if good is None or not good.ready_at:
        return
    paths = dict.fromkeys((node.binary, *node.sources, *map(incident.settings(row).get, FILE_KINDS)))
    times = {path: file.changed for path in paths if (file := node.files.get(path))}
    by_time: dict[str, list[str]] = {}
    for subject, time in sorted({**times, "host rebooted": node.booted}.items(), key=lambda item: item[1]):
        if time > good.ready_at:
            by_time.setdefault(_format(time, incident), []).append(subject)
    if by_time:
        listed = "; ".join(f"{', '.join(subjects)} at {time}" for time, subjects in by_time.items())
        yield f"{row.name}: {listed} (last good start: {_format(good.ready_at, incident)})"


def _format(time: float, incident: Incident) -> str:
    (day, second), now = divmod(int(time), int(DAY)), incident.state.wall_time
    clock = f"{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02} UTC"
    return clock if day >= now // DAY else f"{clock}, {duration(now - time)} ago"
