"""Checks of availability: leader, quorum, members, learners and nodes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.advertised import advertises_loopback, peer_hosts
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow, RunState, State
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import critical, names, ok, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.membership import predict_promote
from etcdtui.model.quorum import quorum_status, views, waits_for_peers
from etcdtui.model.text import as_sentence, plural, sanitize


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


def _start(row: EndpointRow) -> tuple[Remedy, ...]:
    """Return the action that starts a row's node; empty if it has not ended."""
    return (Remedy("start-node", row.key),) if row.node is not None and row.node.run_state.has_ended else ()


def leader(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Check that the voters agree on a leader."""
    name = "leader agreement"
    voters = [(row, s) for row, s in snapshot.answering if row.is_voter]
    if not voters:
        yield replace(critical(name, "leader unknown: no voter is responding"), follows="members")
        return
    claimants = [row for row, s in voters if s.is_leader]
    without = [row for row, s in voters if not s.leader]
    seats = {(s.leader, s.raft_term) for _, s in voters}
    if len(without) == len(voters):
        why, now = "", quorum_status(snapshot)
        if now.known and len(voters) >= now.quorum:
            why = f", though {len(voters)} respond: check that they reach each other at their peer URLs"
        found = critical(name, f"no leader: no voter knows one{why}")
        yield found if why or not now.known else replace(found, follows="quorum")
    elif len(claimants) > 1:
        yield critical(name, f"{len(claimants)} members claim to be the leader: {names(claimants)}")
    elif without:
        yield critical(name, f"{names(without)} cut off from the leader: {sanitize(views(snapshot), 200)}")
    elif len({leader for leader, _ in seats}) > 1:
        answers = ", ".join(
            f"{sanitize(row.name, 60)} says {_label(snapshot, s.leader)}" for row, s in voters
        )
        yield critical(name, f"the voters disagree about the leader: {answers}")
    elif len(seats) > 1:
        terms = ", ".join(str(term) for term in sorted({term for _, term in seats}))
        yield warning(name, f"the voters agree on the leader and differ in the raft term: {terms}")
    else:
        leader_id, term = next(iter(seats))
        who = _label(snapshot, leader_id)
        yield ok(name, f"{plural(len(voters), 'answering voter')}: the leader is {who} in term {term}")


def _label(snapshot: ClusterSnapshot, member_id: int) -> str:
    return sanitize(snapshot.label(member_id), 60)


def quorum(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Check that enough voters are healthy."""
    name, now = "quorum", quorum_status(snapshot)
    if not now.known:
        found = warning(name, "unknown: the member list could not be read")
        yield found if snapshot.answers else replace(found, follows="members")
    elif now.is_uncertain:
        yield warning(name, now.sentence())
    elif not now.has_quorum:
        silent = [row for row in snapshot.voters if not row.reading.answered]
        cause = f"Etcd rejects writes until enough of {names(silent)} respond again." if silent else ""
        yield replace(critical(name, now.sentence()), cause=cause)
    elif not now.failure_tolerance and now.voters > 1:
        cause = "If one more voter fails, etcd rejects all writes."
        yield replace(warning(name, now.sentence()), cause=cause)
    else:
        yield ok(name, now.sentence())


def members(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report members that do not respond."""
    name = "members"
    bad = False
    if snapshot.members_error:
        bad = True
        found = warning(name, f"the member list could not be read: {sanitize(snapshot.members_error, 200)}")
        yield found if snapshot.answers else replace(found, follows=name)
    for row in snapshot.rows:
        if row.member is not None and not row.member.started:
            bad = True
            urls = sanitize(", ".join(row.member.peer_urls), 120)
            counts = "" if row.member.is_learner else "it counts for quorum all the same; "
            text = f"member {row.member.hex_id} ({urls}) was added but never started"
            what = f"{counts}start its node, or remove the member"
            yield warning(name, f"{text}: {what}", *_start(row), row=row.key)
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
            make = warning if snapshot.answers or snapshot.members_known else critical
            found = make(name, text, *_start(row), row=row.key)
            yield replace(found, follows=name) if waits else replace(found, cause=_silent_cause(row))
    if not bad and snapshot.rows:
        yield ok(name, f"{plural(len(snapshot.rows), 'endpoint')} answered")


def learners(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report learners that were not promoted."""
    waiting = [row for row in snapshot.rows if row.member is not None and row.member.is_learner]
    for row in waiting:
        what, remedy = "start its node, or remove it", _start(row)
        if row.reading.answered and row.member is not None:
            late = predict_promote(snapshot, row.member.id).refused
            what = "it is still catching up" if late else "it is in sync: promote it, or remove it"
            remedy = () if late else (Remedy("promote", row.key),)
        text = f"{names([row])} is a learner that was not promoted: {what}"
        yield warning("learners", text, *remedy, row=row.key)
    if not waiting and snapshot.members_known:
        yield ok("learners", "no learners")


def nodes(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find nodes without a member, as an interrupted change leaves them."""
    if not snapshot.members_known or not snapshot.nodes:
        return
    nodes = [row for row in snapshot.rows if row.node is not None and row.member is None]
    # What runs on a host that is not reached is not known.
    idle = [row for row in nodes if row.node is not None and row.node.run_state is not RunState.UNKNOWN]
    for row in idle:
        if row.node is not None:
            what = f"{names([row])} is {row.node.run_state} and no member of this cluster runs on it"
            yield warning("nodes", f"{what}: replace it to have a member there again, or remove it")
    if not idle:
        yield ok("nodes", f"a member runs on each of {plural(len(snapshot.nodes), 'node')}")


def errors(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report the errors in the members' statuses."""
    errors = [(row, status, text) for row, status in snapshot.answering for text in status.errors]
    for row, status, text in errors:
        found = warning("errors", f"{sanitize(row.name, 60)} reports: {sanitize(text, 200)}")
        # The members without a leader were named already.
        known = text.endswith("no leader") and row.is_voter and not status.leader
        yield replace(found, follows="leader agreement") if known else found
    if not errors and snapshot.answers:
        yield ok("errors", "no member reports an error")


def advertised(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Yield a finding where several members advertise an address that leads each client elsewhere."""
    given = [member for member in snapshot.members if advertises_loopback(member)]
    hosts = [peer_hosts(member) for member in given]
    if len(given) < 2 or not set.union(*hosts) - set.intersection(*hosts):
        return
    urls = sorted({url for member in given for url in member.client_urls})
    labels = ", ".join(sanitize(member.label) for member in given)
    yield Finding(
        "advertised addresses",
        Severity.WARNING,
        f"{labels} run on different machines and advertise {sanitize(', '.join(urls), 120)}, which leads "
        "each client to its own machine; set --advertise-client-urls to an address that others reach",
    )
