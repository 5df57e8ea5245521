"""Checks of the etcd versions: skew, an unfinished downgrade and known issues."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import critical, names, observing, ok, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.releases.upgrade import downgrade_target
from etcdtui.model.releases.versions import (
    OLDEST_PATCHED,
    Version,
    first_fixed,
    known_defect,
    known_issues,
    parse_version,
)
from etcdtui.model.text import plural, sanitize


@observing
def versions(state: ClusterState) -> Iterator[Finding]:
    rows_by_version: dict[Version, list[EndpointRow]] = {}
    for row, status in state.answering:
        if (version := parse_version(status.version)) is not None:
            rows_by_version.setdefault(version, []).append(row)
    if not rows_by_version:
        return
    listed = ", ".join(f"{version} ({names(group)})" for version, group in sorted(rows_by_version.items()))
    rows = [row for group in rows_by_version.values() for row in group]
    oldest = min(rows_by_version)
    newest = max(rows_by_version)
    downgrade = downgrade_target(state)
    if oldest[0] != newest[0] or newest[1] - oldest[1] > 1:
        text = f"members are more than one minor version apart: {listed}"
        yield critical(Code.VERSIONS_TOO_FAR_APART, text, about=rows)
    elif oldest != newest and downgrade:
        yield warning(Code.VERSIONS_DIFFER, f"members run different versions: {listed}", about=rows)
    elif oldest != newest:
        upgrade = Remedy("upgrade", options=(("version", str(newest)),))
        manual = f"upgrade the other members to {newest}, one at a time"
        text = f"members run different versions: {listed}"
        yield warning(Code.VERSIONS_DIFFER, text, upgrade, about=rows, manual=manual)
    else:
        yield ok("version skew", f"all responding members run {newest}")
    if downgrade:
        text = f"a downgrade to {sanitize(downgrade, 20)} is enabled and not finished"
        yield warning(Code.DOWNGRADE_UNFINISHED, text, Remedy("downgrade"))
    yield from _known_issues(rows_by_version)


def _known_issues(rows_by_version: Mapping[Version, list[EndpointRow]]) -> Iterator[Finding]:
    """Yield one finding for all known issues, with the version that fixes them."""
    affected = sorted(version for version in rows_by_version if known_issues(version))
    if not affected:
        return
    details = [f"etcd {version} {issue}" for version in affected for issue in known_issues(version)]
    listed = ", ".join(f"{version} ({names(rows_by_version[version])})" for version in affected)
    target = first_fixed(max(rows_by_version))
    text = f"etcd {listed} has {plural(len(details), 'known issue')}: upgrade to {target} or newer"
    yield warning(Code.VERSION_HAS_ISSUES, text, details=details)


def binary_defect(running: str) -> str:
    """Return the reason to upgrade a local etcd; empty if there is none."""
    if (version := parse_version(running)) is None:
        return ""
    return "no longer receives patches" if version < OLDEST_PATCHED else known_defect(version)


@observing
def outdated_binary(running: str, newer: list[str], how_to_get: str) -> Finding:
    advice = f"{', '.join(newer)} can be installed" if newer else how_to_get
    remedies = [Remedy("upgrade")] if newer else []
    return warning(Code.VERSION_HAS_ISSUES, f"etcd {running} {binary_defect(running)}: {advice}", *remedies)


def merge_known_issues(findings: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Merge `outdated_binary`, which knows the installed versions, into the general finding."""
    issues = [finding for finding in findings if finding.check == "known issues"]
    if len(issues) < 2:
        return findings
    general = issues[0]
    installed = issues[-1]
    details = (*general.details, installed.message)
    merged = replace(general, remedy=installed.remedy, candidates=installed.remedies, details=details)
    return (*(finding for finding in findings if finding not in issues), merged)
