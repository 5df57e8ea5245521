"""Checks the effective settings: differences between members, values that prevent a start, and compaction."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.facts import COMPARED_SETTINGS, ClusterFacts, MemberSettings
from etcdtui.model.findings.base import critical, not_checked, ok, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.settings.effective import GO_DURATION, differences
from etcdtui.model.settings.setting import describe
from etcdtui.model.space import spaces
from etcdtui.model.text import plural, sanitize, si_bytes

CHECK, COMPACTION = "settings", "compaction"
UNCOMPACTED_REVISIONS = 100_000
UNCOMPACTED_QUOTA_SHARE = 0.1
"""Uncompacted history is reported above this share of the quota, or above `UNCOMPACTED_REVISIONS`."""
OVERDUE_QUOTA_SHARE = 0.5
"""The higher threshold for a store that was compacted before, because a periodic job may compact it."""
KEPT_REVISIONS = 1000
USELESS_RETENTION_HOURS = 720
_RETENTION, _MODE = "auto-compaction-retention", "auto-compaction-mode"


def settings(state: ClusterState) -> Iterator[Finding]:
    """Report settings that differ between members, or with which a member does not start."""
    facts = state.facts or ClusterFacts()
    problems = [
        *_addresses(state, facts),
        *_fatal_settings(state, facts),
        *_quotas(state),
        *_timeouts(facts.settings),
    ]
    yield from problems
    yield from (not_checked(CHECK, text) for check, text in facts.unchecked_lines() if check == CHECK)
    if facts.settings and not problems:
        yield ok(CHECK, f"the settings of {plural(len(facts.settings), 'member')} are valid and agree")


def permissions(state: ClusterState) -> Iterator[Finding]:
    """Report configuration files and keys that other accounts on a host can write."""
    members: dict[tuple[str, str], list[str]] = {}
    for name, own in (state.facts or ClusterFacts()).settings.items():
        for file in own.writable.items():
            members.setdefault(file, []).append(name)
    for (path, mode), names in members.items():
        shown, hosts = sanitize(path, 300), sanitize(", ".join(names), 200)
        yield warning(
            "file permissions",
            f"other accounts on {hosts} can write {shown} (mode {mode:0>4})",
            manual=f"run `chmod go-w {shlex.quote(shown)}` on {hosts}, and check that nobody has changed it",
        )


def _fatal_settings(state: ClusterState, facts: ClusterFacts) -> Iterator[Finding]:
    latent: dict[str, list[str]] = {}
    for row in state.rows:
        for text in facts.settings[row.name].problems if row.name in facts.settings else ():
            if _has_moved(row) and "member list" in text:
                # The check "peer URLs" reports this.
                continue
            if facts.settings[row.name].moved and "does not have the address" in text:
                continue
            if (
                row.reading.answered
                or row.node is None
                or row.node.run_state in (RunState.RUNNING, RunState.FROZEN)
            ):
                latent.setdefault(text, []).append(sanitize(row.name, 60))
            else:
                message = f"{sanitize(row.name, 60)} does not start: {text}"
                yield critical(CHECK, message, row=row.key, manual="correct that, then start the member")
    for text, members in latent.items():
        message = f"{', '.join(members)} would not rejoin after a restart: {text}"
        yield warning(CHECK, message, manual="correct that before the next restart or reboot")


def _addresses(state: ClusterState, facts: ClusterFacts) -> Iterator[Finding]:
    """Report hosts that no longer have the address that their etcd listens on."""
    rows = [row for row in state.rows if row.name in facts.settings and facts.settings[row.name].moved]
    moves = {row.node.name: facts.settings[row.name].moved for row in rows if row.node is not None}
    if not moves:
        return
    text = ", ".join(f"{name} from {old} to {new}" for name, (old, new) in moves.items())
    addresses = " ".join(f"{name}={new}" for name, (_, new) in moves.items())
    yield critical(
        "peer URLs",
        f"the host's address has changed: {sanitize(text, 400)}",
        Remedy("change-address", options=(("addresses", addresses),)),
        cause="etcd still uses the old address, so its peers cannot reach it and it cannot restart.",
        manual=f"restore the old address, or run `etcdtui change-address {sanitize(addresses, 400)}`",
    )


def _set(assignments: str) -> Remedy:
    return Remedy("settings-set", options=(("settings", assignments),))


def _has_moved(row: EndpointRow) -> bool:
    return bool(row.node and row.member and not set(row.node.peer_urls) & set(row.member.peer_urls))


def _quotas(state: ClusterState) -> Iterator[Finding]:
    by_quota: dict[int, list[str]] = {}
    for row, space in spaces(state):
        if space.quota and row.member is not None:
            by_quota.setdefault(space.quota, []).append(row.name)
    if len(by_quota) > 1:
        is_exact = len(set(map(si_bytes, by_quota))) < len(by_quota)
        listed = {
            str(quota) if is_exact else si_bytes(quota): names for quota, names in sorted(by_quota.items())
        }
        yield warning(
            CHECK,
            f"the members have different quotas: {_by_value(listed)}",
            _set(f"quota-backend-bytes={max(by_quota)}"),
            cause="The member with the smallest quota raises NOSPACE for the whole cluster.",
            manual=f"set quota-backend-bytes={max(by_quota)} on all members, and restart them one at a time",
        )


def _timeouts(members: Mapping[str, MemberSettings]) -> Iterator[Finding]:
    # A value that prevents the start has its own finding.
    valid = {name: own for name, own in members.items() if not own.problems}
    for name, default in COMPARED_SETTINGS.items():
        if len(by_value := differences(valid, name, default)) > 1:
            yield warning(
                CHECK,
                f"the members have different values of {name}: {_by_value(by_value, ' ms')}",
                _set(f"{name}={max(by_value, key=lambda value: len(by_value[value]))}"),
                cause="Different timeouts cause needless elections.",
                manual=f"set the same {name} on all members, and restart them one at a time",
                details=(
                    f"{sanitize(member, 60)}: {describe(own.values[name])}"
                    for member, own in valid.items()
                    if name in own.values
                ),
            )


def _by_value(members: Mapping[str, list[str]], unit: str = "") -> str:
    return sanitize(", ".join(f"{value}{unit} ({', '.join(names)})" for value, names in members.items()), 300)


def uncompacted_history(state: ClusterState) -> tuple[int, int] | None:
    """Return the last compacted revision and the number of old revisions, if those are a risk."""
    for row, space in spaces(state):
        measures, status = state.measures.get(row.endpoint), row.reading.answer
        if measures is None or status is None or measures.compact_revision is None or measures.keys is None:
            continue
        compacted = max(0, round(measures.compact_revision))
        old = status.revision - compacted - round(measures.keys)
        share = (space.in_use or 0) / space.quota if space.quota else 0.0
        is_large = share >= UNCOMPACTED_QUOTA_SHARE or old >= UNCOMPACTED_REVISIONS
        if old > max(measures.keys, 10) and (share >= OVERDUE_QUOTA_SHARE if compacted else is_large):
            return compacted, old
    return None


def compaction(state: ClusterState) -> Iterator[Finding]:
    """Report a store whose history grows because neither etcd nor Kubernetes compacts it."""
    facts = state.facts
    if facts is None or facts.kubernetes_compacts:
        return
    manual = f"set {_RETENTION}=1h and {_MODE}=periodic on all members, and restart them one at a time"
    enable = _set(f"{_RETENTION}=1h {_MODE}=periodic")
    members = list(facts.settings.values())
    enabled = [own for own in members if own.get(_RETENTION, "0") not in ("", "0", "0s")]
    flaws = [_retention_flaw(own) for own in enabled]
    if not all(flaws):
        return
    history = uncompacted_history(state)
    if history is None:
        if any(own.get(_MODE) == "revision" for own in enabled):
            yield warning(COMPACTION, f"auto-compaction never runs: {flaws[0]}", enable, manual=manual)
        return
    compacted, old = history
    is_known_off = bool(members) and all(own.is_complete for own in members)
    if compacted and not is_known_off:
        return
    reason = (
        flaws[0] if flaws else "auto-compaction is off" if is_known_off else "it has never been compacted"
    )
    yield warning(
        COMPACTION,
        f"the store is not being compacted and keeps {old:,} old revisions: {reason}",
        enable,
        Remedy("compact", options=(("keep", str(min(KEPT_REVISIONS, old // 10))),)),
        cause=f"The database grows until NOSPACE. To prevent that, {manual}.",
        manual=manual,
    )


def _retention_flaw(own: MemberSettings) -> str:
    """Return the reason that an auto-compaction setting has no effect; empty if it works."""
    retention = own.values[_RETENTION]
    if own.get(_MODE) == "revision":
        is_duration = GO_DURATION.fullmatch(retention.value)
        return f"{describe(retention)} is a duration, but {_MODE} is revision" if is_duration else ""
    is_long = retention.value.isdecimal() and int(retention.value) >= USELESS_RETENTION_HOURS
    return f"{describe(retention)} means {retention.value} hours, not revisions" if is_long else ""
