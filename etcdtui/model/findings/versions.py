"""Checks of the etcd versions: skew, an unfinished downgrade and known issues."""

from __future__ import annotations

from collections.abc import Iterator

from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.findings.base import critical, names, ok, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize
from etcdtui.model.upgrade import downgrade_target
from etcdtui.model.versions import Version, known_issues, parse_version


def versions(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report version skew and known issues."""
    name = "version skew"
    found: dict[Version, list[EndpointRow]] = {}
    for row, status in snapshot.answering:
        if (version := parse_version(status.version)) is not None:
            found.setdefault(version, []).append(row)
    if not found:
        return
    listed = ", ".join(f"{v} ({names(rows)})" for v, rows in sorted(found.items()))
    minors = {v.minor for v in found}
    if len({major for major, _ in minors}) > 1 or max(minors)[1] - min(minors)[1] > 1:
        yield critical(name, f"members are more than one minor version apart: {listed}")
    elif len(found) > 1:
        yield warning(name, f"members run different versions: {listed}")
    else:
        yield ok(name, f"all members that answer run {next(iter(found))}")
    if enabled := downgrade_target(snapshot):
        text = f"a downgrade to {sanitize(enabled, 20)} is enabled and has not ended"
        yield warning(
            name, f"{text}: finish it, or cancel it by an upgrade to {max(found)}", Remedy("downgrade")
        )
    for version, rows in sorted(found.items()):
        for issue in known_issues(version):
            yield warning("known issues", f"etcd {version} ({names(rows)}) {issue}")
