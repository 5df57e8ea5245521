"""Checks the effective settings: differences between members, values that prevent a start, and compaction."""

import shlex
from collections.abc import Iterator, Mapping
from functools import partial
from itertools import chain

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.durations import parse_duration
from etcdtui.model.findings.base import critical, names, not_checked, observing, ok, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.data_in_use import comeback_of
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.findings.startup import has_other_peer_urls
from etcdtui.model.health import Finding, Instruction, Remedy
from etcdtui.model.observed.facts import COMPARED_SETTINGS, ClusterFacts
from etcdtui.model.settings.effective import differences
from etcdtui.model.settings.member import Flaw, MemberSettings
from etcdtui.model.settings.setting import describe
from etcdtui.model.state.host_comeback import repeats
from etcdtui.model.state.space import spaces
from etcdtui.model.text import name_list, plural, sanitize, si_bytes
from etcdtui.model.unknown import ABSENT
from etcdtui.suggestions import Command

CHECK = "settings"
COMPACTION = "compaction"
UNCOMPACTED_REVISIONS = 100_000
UNCOMPACTED_QUOTA_SHARE = 0.1
"""Uncompacted history is reported above this share of the quota, or above `UNCOMPACTED_REVISIONS`."""
OVERDUE_QUOTA_SHARE = 0.5
"""The higher threshold for a store that was compacted before, because a periodic job may compact it."""
KEPT_REVISIONS = 1000
USELESS_RETENTION_HOURS = 720
_LEADER_ONLY = "Only the leader compacts the store, and it uses its own settings."
_RETENTION = "auto-compaction-retention"
_MODE = "auto-compaction-mode"


@observing
def settings(state: ClusterState) -> Iterator[Finding]:
    """Report settings that differ between members, or with which a member does not start."""
    facts = state.facts or ClusterFacts()
    problems = [
        *_addresses(state, facts),
        *_restored_elsewhere(state),
        *_fatal_settings(state, facts),
        *_quotas(state),
        *_timeouts(facts.settings),
    ]
    yield from problems
    yield from (not_checked(CHECK, text) for check, text in facts.unchecked_lines() if check == CHECK)
    if facts.settings and not problems:
        agree = " and agree" if len(facts.settings) > 1 else ""
        yield ok(CHECK, f"the settings of {plural(len(facts.settings), 'member')} are valid{agree}")


@observing
def permissions(state: ClusterState) -> Iterator[Finding]:
    """Report configuration files and keys that other accounts on a host can write."""
    members: dict[tuple[str, str], list[str]] = {}
    for name, member_settings in (state.facts or ClusterFacts()).settings.items():
        for file in member_settings.writable.items():
            members.setdefault(file, []).append(name)
    for (path, mode), affected in members.items():
        shown = sanitize(path, 300)
        hosts = sanitize(", ".join(affected), 200)
        yield warning(
            Code.FILE_WRITABLE,
            f"other accounts on {hosts} can write {shown} (mode {mode:0>4})",
            about=affected,
            manual=f"run `chmod go-w {shlex.quote(shown)}` on {hosts}, and check that nobody has changed it",
        )


def _fatal_settings(state: ClusterState, facts: ClusterFacts) -> Iterator[Finding]:
    latent: dict[tuple[Code, str, str, str], list[EndpointRow]] = {}
    for row in (row for row in state.rows if row.name in facts.settings):
        member_settings = facts.settings[row.name]
        runs = row.node is None or row.node.run_state in (RunState.RUNNING, RunState.FROZEN)
        for problem in member_settings.problems:
            text = problem.text
            flaw = problem.flaw
            terms = problem.terms
            repair = problem.step
            if (flaw is Flaw.MOVED_PEER_URL and has_other_peer_urls(row)) or (
                flaw is Flaw.LOST_ADDRESS and _move(state, facts, row)
            ):
                # The check "peer URLs" reports this.
                continue
            if repeats(problem, comeback_of(state, row)):
                continue
            code = Code.SETTINGS_FILE_EMPTY if flaw is Flaw.EMPTY_FILE else None
            if row.reading.answered or runs:
                latent.setdefault((code or Code.SETTING_BLOCKS_RESTART, text, terms, repair), []).append(row)
            else:
                yield critical(
                    code or Code.SETTING_BLOCKS_START, f"{names([row])} does not start: {text}", row=row,
                    manual=f"{repair}, then start the member", repair=repair, terms=[terms],
                )  # fmt: skip
    for (code, text, terms, repair), rows in latent.items():
        message = f"{names(rows)} would not rejoin after a restart: {text}"
        manual = f"before the next restart or reboot, {repair}"
        yield warning(code, message, about=rows, manual=manual, terms=[terms])


def _addresses(state: ClusterState, facts: ClusterFacts) -> Iterator[Finding]:
    """Report hosts that no longer have the address that their etcd listens on."""
    moves = {row.node.name: move for row in state.rows if row.node and (move := _move(state, facts, row))}
    if not moves:
        return
    text, remedy, step = address_repair(moves)
    yield critical(
        Code.ADDRESS_CHANGED,
        f"the host's address has changed: {text}",
        remedy,
        about=sorted(moves),
        terms=(address for _, move in sorted(moves.items()) for address in move),
        cause="etcd still uses the old address, so it cannot be reached there, and cannot restart.",
        manual=step,
    )


def _restored_elsewhere(state: ClusterState) -> Iterator[Finding]:
    """Report a k0s controller that was restored from another one's archive. It serves, but only alone."""
    started = [row for row in state.rows if row.member and row.member.started]
    if len(started) != 1 or not (row := started[0]).reading.answered or not has_other_peer_urls(row):
        return
    node, member = row.node, row.member
    if not (node and member and node.server) or node.server.distribution.is_rancher:
        return

    own = ",".join(node.peer_urls)
    listed = sanitize(", ".join(member.peer_urls), 120)
    yield warning(
        Code.PEER_URL_MISMATCH,
        f"no controller can join {names([row])}: the member list has {listed}, not {sanitize(own, 120)}",
        Remedy("update-peer-urls", row.key, (("peer_urls", own),)),
        row=row,
        cause="`k0s restore` gives the member the address of the controller that saved the archive.",
        manual=f"etcdctl member update {row.key} --peer-urls={sanitize(own, 120)}",
    )


def _move(state: ClusterState, facts: ClusterFacts, row: EndpointRow) -> tuple[str, ...]:
    is_known = row.name in facts.settings and not has_never_run(state, row)
    return facts.settings[row.name].moved if is_known and not _has_copied_urls(state, row) else ()


def _has_copied_urls(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a node has the peer URLs of another node, whose etcd answers."""
    urls = row.node.peer_urls if row.node else ()
    others = (other.node for other, _ in state.answering if other.node and other.key != row.key)
    return bool(urls) and any(node.peer_urls == urls for node in others)


def has_never_run(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a node has no data, and the cluster does not know it to have started."""
    return storage_of(state, row).data is ABSENT and not (row.member and row.member.started)


def address_repair(moves: Mapping[str, tuple[str, ...]]) -> tuple[str, Remedy, Instruction]:
    """Return a description, the fix and the manual step. `moves` has the old and new address, by node."""
    ordered = sorted(moves.items())
    text = ", ".join(f"{name} from {old} to {new}" for name, (old, new) in ordered)
    addresses = tuple(f"{name}={new}" for name, (_, new) in ordered)
    step = run("restore the old address, or run", Command.action("change-address", addresses=addresses))
    return (
        sanitize(text, 400),
        Remedy("change-address", options=(("addresses", " ".join(addresses)),)),
        step._replace(otherwise="restore the old address, on the host and in etcd's settings"),
    )


def _set(assignments: str) -> Remedy:
    return Remedy("settings-set", options=(("settings", assignments),))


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
            Code.QUOTAS_DIFFER,
            f"the members have different quotas: {_by_value(listed)}",
            _set(f"quota-backend-bytes={max(by_quota)}"),
            about=chain(*listed.values()),
            terms=["quota-backend-bytes"],
            note="The member with the smallest quota raises NOSPACE for the whole cluster.",
            manual=f"set quota-backend-bytes={max(by_quota)} on all members, and restart them one at a time",
        )


def _timeouts(members: Mapping[str, MemberSettings]) -> Iterator[Finding]:
    # A value that prevents the start has its own finding.
    valid = {
        name: member_settings for name, member_settings in members.items() if not member_settings.problems
    }
    for name, default in COMPARED_SETTINGS.items():
        if len(by_value := differences(valid, name, default)) > 1:
            yield warning(
                Code.TIMEOUTS_DIFFER,
                f"the members have different values of {name}: {_by_value(by_value, ' ms')}",
                _set(f"{name}={max(by_value, key=lambda value: len(by_value[value]))}"),
                about=chain(*by_value.values()),
                terms=(name, *by_value),
                note="Different timeouts cause needless elections.",
                manual=f"set the same {name} on all members, and restart them one at a time",
                details=(
                    f"{sanitize(member, 60)}: {describe(member_settings.values[name])}"
                    for member, member_settings in valid.items()
                    if name in member_settings.values
                ),
            )


def _by_value(members: Mapping[str, list[str]], unit: str = "") -> str:
    return sanitize(", ".join(f"{value}{unit} ({name_list(names)})" for value, names in members.items()), 300)


def uncompacted_history(state: ClusterState) -> tuple[int, int] | None:
    """Return the last compacted revision and the number of old revisions, if those are a risk."""
    for row, space in spaces(state):
        measures = state.measures.get(row.endpoint)
        status = row.reading.answer
        if measures is None or status is None or measures.compact_revision is None or measures.keys is None:
            continue
        compacted = max(0, round(measures.compact_revision))
        old = status.revision - compacted - round(measures.keys)
        share = space.max_in_use / space.quota if space.quota else 0.0
        is_large = share >= UNCOMPACTED_QUOTA_SHARE or old >= UNCOMPACTED_REVISIONS
        if old > max(measures.keys, 10) and (share >= OVERDUE_QUOTA_SHARE if compacted else is_large):
            return compacted, old
    return None


@observing
def compaction(state: ClusterState) -> Iterator[Finding]:
    """Report a store that nothing compacts, now or after an election: only the leader's setting counts."""
    facts = state.facts
    leader = state.leader_row
    if facts is None or facts.kubernetes_compacts:
        return
    flaws = {
        name: flaw
        for name, member_settings in facts.settings.items()
        if (flaw := compaction_flaw(member_settings)) is not None
    }
    working = [facts.settings[name] for name, flaw in flaws.items() if not flaw]
    retention, mode = (working[0].get(_RETENTION), working[0].get(_MODE)) if working else ("1h", "")
    values = sanitize(f"{_RETENTION}={retention}", 100), sanitize(f"{_MODE}={mode or 'periodic'}", 100)
    enable = _set(" ".join(values))
    manual = f"set {' and '.join(values)} on all members, and restart them one at a time"
    compacted, old = uncompacted_history(state) or (0, 0)
    if leader is not None and leader.name in flaws:
        reason = flaws[leader.name] and f"on the leader {sanitize(leader.name, 60)}, {flaws[leader.name]}"
    else:
        reason = "" if compacted or working else "it has never been compacted"
    broken = {name: flaw for name, flaw in flaws.items() if flaw}
    report = partial(warning, manual=manual, terms=values)
    # With a duration, the mode `revision` never compacts.
    has_wrong_mode = any(
        name in broken and member_settings.get(_MODE) == "revision" and _retention_hours(member_settings)
        for name, member_settings in facts.settings.items()
    )
    if old and reason and facts.kubernetes_compacts is None:
        yield not_checked(COMPACTION, "it is not known whether Kubernetes compacts the store")
    elif old and reason:
        yield report(
            Code.NOT_COMPACTED,
            f"the store is not being compacted and keeps {old:,} old revisions: {reason}",
            enable,
            Remedy("compact", options=(("keep", str(min(KEPT_REVISIONS, old // 10))),)),
            note=f"The database grows until NOSPACE. To prevent that, {manual}.",
            about=[leader] if leader is not None and leader.name in flaws else [],
        )
    elif broken and (working or has_wrong_mode):
        when = f" while {sanitize(' or '.join(broken), 200)} is the leader" if working else ""
        text = f"auto-compaction never runs{when}: {'; '.join(dict.fromkeys(broken.values()))}"
        named = broken if working else ()
        yield report(Code.COMPACTION_NEVER_RUNS, text, enable, about=named, note=_LEADER_ONLY)
    elif (
        len(
            {
                (member_settings.get(_MODE) or "periodic", _retention_hours(member_settings))
                for member_settings in working
            }
        )
        > 1
    ):
        listed = _by_value(differences(facts.settings, _RETENTION, "0"))
        text = f"the members have different values of {_RETENTION} or {_MODE}: {listed}"
        yield report(Code.COMPACTION_DIFFERS, text, enable, about=facts.settings, note=_LEADER_ONLY)


def compaction_flaw(member_settings: MemberSettings) -> str | None:
    """Return the reason that a member does not compact as the leader; empty if it does, None if unknown."""
    retention = member_settings.values.get(_RETENTION)
    hours = _retention_hours(member_settings)
    if hours is None or (retention is None and not member_settings.is_complete):
        return None
    if retention is None or not hours:
        return "auto-compaction is off"
    is_number = retention.value.isdecimal()
    if member_settings.get(_MODE) == "revision":
        return "" if is_number else f"{describe(retention)} is a duration, but {_MODE} is revision"
    is_long = is_number and hours >= USELESS_RETENTION_HOURS
    return f"{describe(retention)} means {retention.value} hours, not revisions" if is_long else ""


def _retention_hours(member_settings: MemberSettings) -> float | None:
    text = member_settings.get(_RETENTION) or "0"
    number = parse_duration(text)
    return number if number is None or text.isdecimal() else number / 3600
