"""Checks that compare the members with each other: identity, membership, data and raft indexes."""

import shlex
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Route
from etcdtui.model.findings.base import critical, names, not_checked, observing, ok, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.state.events import Severity
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.model.waivers import WAIVE_OUTAGE, Risk
from etcdtui.suggestions import Command, is_plain_word

APPLY_LAG_CRITICAL = 5000
"""Committed but unapplied entries at which etcd rejects writes (`maxGapBetweenApplyAndCommitIndex`)."""
APPLY_LAG_WARNING = 1000
MEMBER_LAG_WARNING = 5000
"""Entries that a leader retains for slow followers (`SnapshotCatchUpEntries`). A follower that is further
behind may need a full snapshot."""

_KEEP_ONE_SIDE = (
    "save a snapshot from each side, decide which side has the data to keep, and stop the other side. "
    "Then add its machines as new members with empty data directories"
)


@observing
def identity(state: ClusterState) -> Iterator[Finding]:
    """Check that all endpoints are distinct, listed members of one cluster."""
    answers = [(row, status) for row in state.rows if (status := row.reading.answer) is not None]
    foreign = [row for row, status in answers if not state.is_ours(status)]
    if foreign:
        yield critical(
            Code.OTHER_CLUSTER,
            f"these endpoints belong to another cluster: {names(foreign)}",
            about=foreign,
            manual="correct the list of endpoints. If they should be one cluster, " + _KEEP_ONE_SIDE,
        )
    elif state.cluster_id is not None:
        yield ok("cluster ID", f"all responding endpoints belong to cluster {state.cluster_id:x}")
    for row, status in answers:
        if row.reading.route is Route.CLONE:
            original = next((r.endpoint for r, s in state.answering if s.member_id == status.member_id), "")
            yield critical(
                Code.DUPLICATE_MEMBER_ID,
                f"{sanitize(original, 120)} and {sanitize(row.endpoint, 120)} are different etcd processes "
                f"with the same member ID {status.member_id:x}",
                cause="They were bootstrapped separately with the same settings, or a data directory was "
                "copied. Each has its own data.",
                manual=_KEEP_ONE_SIDE,
            )
    yield from _unlisted(state)


def _unlisted(state: ClusterState) -> Iterator[Finding]:
    """Report endpoints that have this cluster's ID and their own leader, but are not in its member list."""
    if not state.members_known or state.members_error:
        return
    listed = {member.id for member in state.members}
    leaders = {status.leader for _, status in state.answering if status.member_id in listed}
    outside = [
        row
        for row, status in state.answering
        if status.member_id not in listed and status.leader and status.leader not in leaders | listed
    ]
    if outside and leaders - {0}:
        inside = [row for row, status in state.answering if status.member_id in listed]
        text = f"split brain: {names(outside)} and {names(inside)} have different leaders and member lists"
        yield critical(Code.SPLIT_BRAIN, text, about=(*outside, *inside), manual=_KEEP_ONE_SIDE)


@observing
def compare_member_lists(state: ClusterState, lists: Mapping[str, Collection[Member]]) -> Iterator[Finding]:
    """Report differences between the endpoints' member lists, which are given by row name."""
    groups: dict[frozenset[tuple[int, bool]], list[str]] = {}
    for name, members in lists.items():
        groups.setdefault(frozenset((member.id, member.is_learner) for member in members), []).append(name)
    if len(groups) < 2 or any(_unlisted(state)):
        return
    views = [
        f"{', '.join(holders)}: "
        + name_list(m.label + (" (learner)" if m.is_learner else "") for m in lists[holders[0]])
        for holders in groups.values()
    ]
    text = f"the member lists differ ({sanitize('; '.join(views), 300)})"
    named = (*lists, *(member.label for members in lists.values() for member in members))
    if any(not status.leader for status in state.answers):
        # A member without a leader has only missed the change.
        yield warning(Code.MEMBER_LISTS_DIFFER, text, about=named, follows="leader agreement")
    else:
        yield critical(Code.MEMBER_LISTS_DIFFER, text, about=named, manual=_KEEP_ONE_SIDE)


@observing
def revisions(state: ClusterState) -> Iterator[Finding]:
    """Report members with different revisions at the same raft index. The poller has ruled out a race."""
    if not state.revision_gaps:
        if state.behind_proxy or any(row.reading.route is Route.HIDDEN for row in state.rows):
            yield not_checked("data", "members that cannot be reached directly cannot be compared")
        return
    by_member = {
        gap.behind: gap for gap in sorted(state.revision_gaps, key=lambda g: g.expected - g.revision)
    }
    newest = sorted({gap.ahead for gap in state.revision_gaps} - by_member.keys())
    others = sanitize(name_list(map(state.label, newest)), 200)
    text = "; ".join(
        f"{sanitize(state.label(behind), 60)} has lost writes: its revision is {gap.revision}, "
        f"but {gap.expected} on {others} at the same raft index"
        for behind, gap in sorted(by_member.items(), key=lambda item: state.label(item[0]))
    )
    named = [state.label(member) for member in (*by_member, *newest)]
    row = state.row_of_member(next(iter(by_member)))
    if row is None or sum(voter.member_id in newest for voter in state.voters) * 2 <= len(state.voters):
        keeper = state.label(newest[0]) if newest else ""
        yield _diverged(Code.REVISION_GAP, text, named, None, keeper)
    elif len(by_member) > 1:
        # A new member copies the leader's data, so a replacement requires that all other members agree.
        remove = Remedy("remove-member", row.key)
        yield critical(Code.REVISION_GAP, text, remove, about=named, manual=replace_manually(row))
    else:
        yield _diverged(Code.REVISION_GAP, text, named, row)


@observing
def compare_hashes(state: ClusterState, revision: int, hashes: Mapping[str, int]) -> Finding:
    """Compare the hashes of the voters' data up to a revision, which are given by row name."""
    if state.revision_gaps:
        # The hashes cover only the revisions that all members have.
        return next(revisions(state))
    (common, count), *others = Counter(hashes.values()).most_common()
    if len(hashes) == 1:
        return ok("data", f"there is no other voter to compare with at revision {revision}")
    if not others:
        return ok("data", f"{plural(len(hashes), 'voter')} hold the same data up to revision {revision}")
    odd = [row for row in state.voters if hashes.get(row.name, common) != common]
    if count * 2 <= len(hashes) or not odd:
        members = sanitize(name_list(hashes), 200)
        text = f"the data of {members} differs at revision {revision}: no majority agrees"
        return _diverged(Code.HASH_MISMATCH, text, hashes, None)
    text = f"{names(odd)} has different data than the majority at revision {revision}"
    return _diverged(Code.HASH_MISMATCH, text, (row.name for row in odd), odd[0])


@observing
def with_hashes_of_others(finding: Finding, revision: int, hashes: Mapping[str, int]) -> Finding:
    """Withdraw the replacement of a member that has lost writes, if the others differ among themselves."""
    if finding.code is not Code.REVISION_GAP or len(set(hashes.values())) < 2:
        return finding
    others = sanitize(name_list(hashes), 200)
    text = f"{finding.message}; the data of {others} differs too, at revision {revision}"
    return _diverged(finding.code, text, finding.members, None)


def add_hashes(findings: list[Finding], hashes: Finding, *, is_requested: bool) -> list[Finding]:
    """Add the result of `compare_hashes`. Unlike a CORRUPT alarm, it always names the right member."""
    if hashes.severity is not Severity.CRITICAL:
        return [*findings, hashes] if is_requested else findings
    alarms = [f for f in findings if f.code is Code.ALARM_CORRUPT]
    return [*(replace(f.caused_by("data"), row="") if f in alarms else f for f in findings), hashes]


def _diverged(
    code: Code,
    message: str,
    about: Iterable[str],
    row: EndpointRow | None,
    newest: str = "",
) -> Finding:
    """Return a finding about diverged data.

    Args:
        row: the member to replace; None if no majority agrees.
        newest: the member with the highest revision, if that is known.
    """
    if row is not None:
        return critical(code, message, replace_diverged(row), about=about, manual=replace_manually(row))
    name = newest if is_plain_word(newest) else "NAME"
    save = Command("snapshot save", flags=(f"--member={name}", f"--file={name}.db", "--accept-data-loss"))
    restore = Command("restore", (f"{name}.db",), (WAIVE_OUTAGE, f"--waive={Risk.UNVERIFIED_SNAPSHOT}"))
    choice = f"To keep the data of {name}, which has the most writes," if name == newest else "Then"
    return critical(
        code,
        message,
        about=about,
        note="No majority has the same data, so replacing one member cannot repair it. "
        "Clients get different answers.",
        manual=(run(f"stop the writers, and decide which member has the right data. {choice} run", save),
                run("then run", restore, otherwise="then restore that snapshot on all members")),
    )  # fmt: skip


def replace_diverged(row: EndpointRow) -> Remedy:
    """Return the remedy for a member that responds normally but has wrong data."""
    return Remedy("replace-member", row.key, (("diverged", "yes"),))


def replace_manually(row: EndpointRow) -> str:
    """Return the instruction to replace a member with etcdctl."""
    known = row.member or row.node
    name = (row.member.name if row.member else "") or (row.node.member_name if row.node else "")
    urls = ",".join(known.peer_urls if known else ())
    steps = [f"stop {names([row])}"]
    if row.member is not None:
        steps.append(f"run `etcdctl member remove {row.member.hex_id}`")
    else:
        steps.append("remove its member if `etcdctl member list` has one")
    add = sanitize(shlex.join(["etcdctl", "member", "add", name, f"--peer-urls={urls}"]))
    steps += "move its data directory away", f"run `{add}`" if name and urls else "add it as a new member"
    return (
        f"{', '.join(steps)}, and start it with the printed settings (--initial-cluster-state=existing). "
        "Do this only if its data disk is mounted, and the other members have a quorum and your keys"
    )


@observing
def lag(state: ClusterState) -> Iterator[Finding]:
    """Report members that are behind in the raft log."""
    check = "index lag"
    results = []
    newest = max((status.raft_index for status in state.answers), default=0)
    for row, status in state.answering:
        applied = status.raft_index if status.raft_applied_index is None else status.raft_applied_index
        if (unapplied := status.raft_index - applied) > APPLY_LAG_WARNING:
            report = critical if unapplied > APPLY_LAG_CRITICAL else warning
            text = f"{names([row])} has {unapplied} committed entries that are not applied yet"
            results.append(report(Code.APPLY_LAG, text, about=[row]))
        if (behind := newest - status.raft_index) > MEMBER_LAG_WARNING:
            text = f"{names([row])} is {behind} entries behind the most up-to-date member"
            results.append(warning(Code.RAFT_LAG, text, about=[row]))
    yield from results
    if not results and state.answers:
        yield ok(check, "all responding members are up to date")
