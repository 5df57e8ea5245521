"""Findings about a cluster as a whole, from one snapshot: what is well, what deserves a look, what is broken.

Most checks give an OK line when they pass, so that the result also tells what was checked. The limits are
named below, with where they come from.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import lru_cache

from etcdtui.model.advertised_findings import advertised
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow, RunState, State
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding
from etcdtui.model.membership import predict_promote
from etcdtui.model.metric_findings import performance
from etcdtui.model.quorum import quorum_status, views, waits_for_peers
from etcdtui.model.space import low_disks, summary
from etcdtui.model.text import as_sentence, duration, plural, sanitize, si_bytes
from etcdtui.model.upgrade import downgrade_target
from etcdtui.model.versions import Version, known_issues, parse_version

APPLY_LAG_WARNING = 1000
"""Entries agreed but not applied: a fifth of the 5000 (`maxGapBetweenApplyAndCommitIndex`) at which etcd
refuses writes with "too many requests"."""
APPLY_LAG_CRITICAL = 5000
MEMBER_LAG_WARNING = 5000
"""Entries behind the furthest member: what a leader keeps for slow followers (`SnapshotCatchUpEntries`);
beyond it a follower may need a whole snapshot."""
QUOTA_WARNING, QUOTA_CRITICAL = 80, 95
"""Percent of the quota in use; 95 is the limit of etcd's own alert."""
IN_USE_PERCENT, IN_USE_BYTES = 50, 100 * 1024 * 1024
"""Less than this share in use, with more than these bytes in use: etcd's own alert for defragmentation."""

SNAPSHOT_LATE, SNAPSHOT_MISSED = 13 / 12, 2
"""Times the span between two snapshots: 26 hours for those of every day, then two days."""

_REMEDIES = {"NOSPACE": "free-space"}
"""The action for an alarm, by its kind; all others are disarmed once their cause is gone."""

_Check = Callable[[ClusterSnapshot], Iterator[Finding]]


@lru_cache(maxsize=2)
def findings(snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
    """Return all findings of a snapshot, check by check in a fixed order."""
    return tuple(finding for check in _CHECKS for finding in check(snapshot))


def compared(snapshot: ClusterSnapshot, revision: int, hashes: Mapping[str, int]) -> Finding:
    """Return what comparing the members' data has found.

    Args:
        hashes: of the data of each voter up to that revision, by its name.
    """
    (common, count), *others = Counter(hashes.values()).most_common()
    if not others:
        return _ok("data", f"{plural(len(hashes), 'voter')} hold the same data up to revision {revision}")
    text = f"the data of {sanitize(', '.join(hashes), 200)} differs at revision {revision}"
    odd = [row for row in snapshot.voters if hashes.get(row.name, common) != common]
    if count * 2 <= len(hashes) or not odd:
        return _critical("data", f"{text}: no majority agrees")
    return _critical("data", f"{_names(odd)} holds other data than the others at revision {revision}",
                     "replace-member", odd[0].key)  # fmt: skip


def _ok(check: str, message: str) -> Finding:
    return Finding(check, Severity.OK, message)


def _warning(check: str, message: str, remedy: str = "", row: str = "") -> Finding:
    return Finding(check, Severity.WARNING, message, remedy, row)


def _critical(check: str, message: str, remedy: str = "", row: str = "") -> Finding:
    return Finding(check, Severity.CRITICAL, message, remedy, row)


def _silent_cause(row: EndpointRow) -> str:
    """Return why a member does not respond, as far as its node or the connection tells; else nothing."""
    state = row.node.run_state if row.node is not None else RunState.UNKNOWN
    if state is RunState.FROZEN:
        return "Its process was stopped by a signal and can go on: kill -CONT."
    if state is RunState.STOPPED:
        return "Its etcd was stopped."
    if state is RunState.FAILED:
        return "Its etcd has ended by itself: see its log."
    return as_sentence(row.reading.hint)


def _start(row: EndpointRow) -> str:
    """Return the action that starts a row's node; empty if it has not ended."""
    return "start-node" if row.node is not None and row.node.run_state.has_ended else ""


def _names(rows: list[EndpointRow]) -> str:
    return ", ".join(sanitize(row.name, 60) for row in rows)


def _leader(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name = "leader agreement"
    voters = [(row, s) for row, s in snapshot.answering if row.is_voter]
    if not voters:
        yield replace(_critical(name, "leader unknown: no voter is responding"), follows="members")
        return
    claimants = [row for row, s in voters if s.is_leader]
    without = [row for row, s in voters if not s.leader]
    seats = {(s.leader, s.raft_term) for _, s in voters}
    if len(without) == len(voters):
        why, now = "", quorum_status(snapshot)
        if now.known and len(voters) >= now.quorum:
            why = f", though {len(voters)} respond: check that they reach each other at their peer URLs"
        found = _critical(name, f"no leader: no voter knows one{why}")
        yield found if why or not now.known else replace(found, follows="quorum")
    elif len(claimants) > 1:
        yield _critical(name, f"{len(claimants)} members claim to be the leader: {_names(claimants)}")
    elif without:
        yield _critical(name, f"{_names(without)} cut off from the leader: {sanitize(views(snapshot), 200)}")
    elif len({leader for leader, _ in seats}) > 1:
        answers = ", ".join(
            f"{sanitize(row.name, 60)} says {_label(snapshot, s.leader)}" for row, s in voters
        )
        yield _critical(name, f"the voters disagree about the leader: {answers}")
    elif len(seats) > 1:
        terms = ", ".join(str(term) for term in sorted({term for _, term in seats}))
        yield _warning(name, f"the voters agree on the leader and differ in the raft term: {terms}")
    else:
        leader, term = next(iter(seats))
        who = _label(snapshot, leader)
        yield _ok(name, f"{plural(len(voters), 'answering voter')}: the leader is {who} in term {term}")


def _label(snapshot: ClusterSnapshot, member_id: int) -> str:
    return sanitize(snapshot.label(member_id), 60)


def _identity(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name = "cluster ID"
    foreign = [
        row
        for row in snapshot.rows
        if (status := row.reading.answer) is not None and not snapshot.is_ours(status)
    ]
    if foreign:
        yield _critical(name, f"these endpoints belong to another cluster: {_names(foreign)}")
    elif snapshot.cluster_id is not None:
        yield _ok(name, f"all endpoints that answer belong to cluster {snapshot.cluster_id:x}")


def _quorum(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name, now = "quorum", quorum_status(snapshot)
    if not now.known:
        found = _warning(name, "unknown: the member list could not be read")
        yield found if snapshot.answers else replace(found, follows="members")
    elif now.is_uncertain:
        yield _warning(name, now.sentence())
    elif not now.has_quorum:
        silent = [row for row in snapshot.voters if not row.reading.answered]
        cause = f"Etcd rejects writes until enough of {_names(silent)} respond again." if silent else ""
        yield replace(_critical(name, now.sentence()), cause=cause)
    elif not now.failure_tolerance and now.voters > 1:
        cause = "If one more voter fails, etcd rejects all writes."
        yield replace(_warning(name, now.sentence()), cause=cause)
    else:
        yield _ok(name, now.sentence())


def _size(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    if not snapshot.members_known:
        return
    name, voters = "number of voters", sum(1 for m in snapshot.members if not m.is_learner)
    if voters and voters % 2 == 0:
        yield _warning(name, f"{voters} is even: it tolerates no more failures than {voters - 1} would")
    else:
        yield _ok(name, plural(voters, "voter"))


def _members(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name = "members"
    bad = False
    if snapshot.members_error:
        bad = True
        found = _warning(name, f"the member list could not be read: {sanitize(snapshot.members_error, 200)}")
        yield found if snapshot.answers else replace(found, follows=name)
    for row in snapshot.rows:
        if row.member is not None and not row.member.started:
            bad = True
            urls = sanitize(", ".join(row.member.peer_urls), 120)
            counts = "" if row.member.is_learner else "it counts for quorum all the same; "
            text = f"member {row.member.hex_id} ({urls}) was added but never started"
            what = f"{counts}start its node, or remove the member"
            yield _warning(name, f"{text}: {what}", _start(row), row.key)
        elif row.state is State.UNKNOWN and row.reading.read_at is None:
            # It is about to be read, or was only guessed from the name of a host.
            continue
        elif row.state in (State.DOWN, State.UNKNOWN, State.NOT_PERMITTED) and row.endpoint:
            bad = True
            frozen = row.node is not None and row.node.run_state is RunState.FROZEN
            reason = row.node.detail if row.node is not None and frozen else row.reading.reason
            state = "frozen" if frozen else row.state.value
            waits = waits_for_peers(snapshot, row)
            problem = "runs and waits for its peers" if waits else f"is {state}: {sanitize(reason, 200)}"
            text = f"{sanitize(row.name, 60)} {problem}"
            # Where nothing answers, this is the reason for everything else.
            make = _warning if snapshot.answers or snapshot.members_known else _critical
            found = make(name, text, _start(row), row.key)
            yield replace(found, follows=name) if waits else replace(found, cause=_silent_cause(row))
    if not bad and snapshot.rows:
        yield _ok(name, f"{plural(len(snapshot.rows), 'endpoint')} answered")


_ENDS: tuple[tuple[str, str, str, str], ...] = (
    # What etcd wrote when it ended, what was found, what to do, the action.
    (r"permanently removed from the cluster", "removed member",
     "its member was removed: its data cannot be used again", "replace-member"),
    (r"unmatched member while checking PeerURLs", "peer URLs",
     "its peer URLs are not those of the member list", "update-peer-urls"),
    (r"failed to purge|/member/\S*: no such file or directory", "lost data",
     "the files of its data are gone", "replace-member"),
    (r"crc mismatch|tocommit\(\d+\) is out of range|failed to find database snapshot|invalid database",
     "damaged data", "its data is damaged", "replace-member"),
    (r"no space left on device", "disk space", "its disk is full", ""),
    (r"certificate [^;]*has expired|not yet valid", "certificates", "a certificate has expired", ""),
)  # fmt: skip


def _ends(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find out why nodes ended, from what their service manager or log says of it."""
    for row in snapshot.rows:
        reason = f"{row.reading.reason} {row.node.detail if row.node is not None else ''}"
        if row.reading.answered:
            continue
        for pattern, name, text, remedy in _ENDS:
            if found := re.search(pattern, reason):
                yield _critical(name, f"{_names([row])}: {text} ({sanitize(found[0], 80)})", remedy, row.key)
                break


def _learners(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    waiting = [row for row in snapshot.rows if row.member is not None and row.member.is_learner]
    for row in waiting:
        what, remedy = "start its node, or remove it", _start(row)
        if row.reading.answered and row.member is not None:
            late = predict_promote(snapshot, row.member.id).refused
            what = "it is still catching up" if late else "it is in sync: promote it, or remove it"
            remedy = "" if late else "promote"
        text = f"{_names([row])} is a learner that was not promoted: {what}"
        yield _warning("learners", text, remedy, row.key)
    if not waiting and snapshot.members_known:
        yield _ok("learners", "no learners")


def _nodes(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find nodes without a member, as an interrupted change leaves them."""
    if not snapshot.members_known or not snapshot.nodes:
        return
    nodes = [row for row in snapshot.rows if row.node is not None and row.member is None]
    # What runs on a host that is not reached is not known.
    idle = [row for row in nodes if row.node is not None and row.node.run_state is not RunState.UNKNOWN]
    for row in idle:
        if row.node is not None:
            what = f"{_names([row])} is {row.node.run_state} and no member of this cluster runs on it"
            yield _warning("nodes", f"{what}: replace it to have a member there again, or remove it")
    if not idle:
        yield _ok("nodes", f"a member runs on each of {plural(len(snapshot.nodes), 'node')}")


def _disks(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    # A node without a member needs no room.
    nodes = [row.node for row in snapshot.rows if row.node is not None and row.member is not None]
    low = [(node, severity, text) for node in nodes for severity, text in low_disks(node.disks)]
    for node, severity, text in low:
        yield Finding("disk space", severity, f"{sanitize(node.name)}: {text}; etcd ends when it is full")
    if not low and any(node.disks for node in nodes):
        yield _ok("disk space", "the disks of the data have room")


def _alarms(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    if snapshot.alarms is None:
        why = sanitize(snapshot.alarms_error, 200) or "not read yet"
        found = _warning("alarms", f"the alarms could not be read: {why}")
        yield found if snapshot.answers else replace(found, follows="members")
    elif snapshot.alarms:
        for alarm in snapshot.alarms:
            text = f"{sanitize(alarm.kind, 20)} on {_label(snapshot, alarm.member_id)}"
            yield _critical("alarms", text, _REMEDIES.get(alarm.kind, "disarm-alarm"))
    else:
        yield _ok("alarms", "no alarm is active")


def _errors(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    errors = [(row, status, text) for row, status in snapshot.answering for text in status.errors]
    for row, status, text in errors:
        found = _warning("errors", f"{sanitize(row.name, 60)} reports: {sanitize(text, 200)}")
        # The members without a leader were named already.
        known = text.endswith("no leader") and row.is_voter and not status.leader
        yield replace(found, follows="leader agreement") if known else found
    if not errors and snapshot.answers:
        yield _ok("errors", "no member reports an error")


def _versions(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name = "version skew"
    found: dict[Version, list[EndpointRow]] = {}
    for row, status in snapshot.answering:
        if (version := parse_version(status.version)) is not None:
            found.setdefault(version, []).append(row)
    if not found:
        return
    listed = ", ".join(f"{v} ({_names(rows)})" for v, rows in sorted(found.items()))
    minors = {v.minor for v in found}
    if len({major for major, _ in minors}) > 1 or max(minors)[1] - min(minors)[1] > 1:
        yield _critical(name, f"members are more than one minor version apart: {listed}")
    elif len(found) > 1:
        yield _warning(name, f"members run different versions: {listed}")
    else:
        yield _ok(name, f"all members that answer run {next(iter(found))}")
    if enabled := downgrade_target(snapshot):
        text = f"a downgrade to {sanitize(enabled, 20)} is enabled and has not ended"
        yield _warning(name, f"{text}: finish it, or cancel it by an upgrade to {max(found)}", "downgrade")
    for version, rows in sorted(found.items()):
        for issue in known_issues(version):
            yield _warning("known issues", f"etcd {version} ({_names(rows)}) {issue}")


def _lag(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name, bad = "index lag", False
    leader_index = max((s.raft_index for s in snapshot.answers), default=0)
    for row, status in snapshot.answering:
        who = sanitize(row.name, 60)
        if status.raft_applied_index is not None:
            lag = status.raft_index - status.raft_applied_index
            if lag > APPLY_LAG_WARNING:
                bad = True
                make = _critical if lag > APPLY_LAG_CRITICAL else _warning
                yield make(name, f"{who} has {lag} committed entries that are not applied yet")
        if (behind := leader_index - status.raft_index) > MEMBER_LAG_WARNING:
            bad = True
            yield _warning(name, f"{who} is {behind} entries behind the furthest member")
    if not bad and snapshot.answers:
        yield _ok(name, "every member that answers is up to date")


def _database(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    name, bad = "database size", False
    for row, status in snapshot.answering:
        who, size = sanitize(row.name, 60), status.db_size
        if status.db_size_quota:
            percent = size * 100 / status.db_size_quota
            if percent > QUOTA_WARNING:
                bad = True
                make = _critical if percent > QUOTA_CRITICAL else _warning
                quota = f"{si_bytes(size)} of {si_bytes(status.db_size_quota)}"
                yield make(name, f"{who} has used {percent:.0f} % of its quota: {quota}", "compact")
        used = status.db_size_in_use
        if used is not None and used > IN_USE_BYTES and used * 100 < size * IN_USE_PERCENT:
            bad = True
            text = f"uses {si_bytes(used)} of {si_bytes(size)}; defragment it to reclaim the rest"
            yield _warning("fragmentation", f"{who} {text}", "defrag")
    if not bad and snapshot.answers:
        yield _ok(name, f"{sanitize(summary(snapshot), 200)}; nothing worth defragmenting")


def _snapshots(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find out whether the snapshots are saved at their times."""
    name, state = "snapshots", snapshot.backups
    if state is None:
        return
    why = f": {sanitize(state.trouble, 200)}" if state.trouble else ""
    if state.saved_at is None:
        yield _warning(name, f"no snapshot has been saved yet{why}")
        return
    age = max(0.0, snapshot.wall_time - state.saved_at)
    if age > state.every * SNAPSHOT_LATE:
        make = _critical if age > state.every * SNAPSHOT_MISSED else _warning
        yield make(name, f"no good snapshot for {duration(age)}{why}")
    else:
        yield _ok(name, f"the last one was saved {duration(age)} ago")


_CHECKS: tuple[_Check, ...] = (
    _leader,
    _quorum,
    _members,
    _ends,
    _identity,
    _size,
    advertised,
    _learners,
    _nodes,
    _disks,
    _alarms,
    _errors,
    _versions,
    _lag,
    _database,
    _snapshots,
    performance,
)
