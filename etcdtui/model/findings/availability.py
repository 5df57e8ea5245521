"""Checks of availability: leader, quorum, members, learners and nodes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Route, RunState, State
from etcdtui.model.findings.base import critical, names, not_checked, observing, ok, problem, run, warning
from etcdtui.model.findings.codes import DATA_IS_GONE, Code
from etcdtui.model.findings.metrics import peers_see
from etcdtui.model.findings.rules import ranked
from etcdtui.model.health import Finding, HealthReport, Remedy, Step
from etcdtui.model.state.advertised import advertises_loopback, peer_hosts
from etcdtui.model.state.events import Severity
from etcdtui.model.state.membership import predict_promote
from etcdtui.model.state.quorum import may_return, quorum_of, quorum_status, runs, views, waits_for_peers
from etcdtui.model.text import as_sentence, plural, sanitize
from etcdtui.suggestions import Command

_SLOWING = ("request load", "limits", "memory", "disk latency", "slow requests", "held by clients")


@observing
def leader(state: ClusterState) -> Iterator[Finding]:
    """Check that the voters agree on a leader."""
    check = "leader agreement"
    voters = [(row, status) for row, status in state.answering if row.is_voter]
    if not voters and state.pending:
        return
    if not voters:
        yield critical(Code.LEADER_UNKNOWN, "leader unknown: no voter is responding", follows="members")
        return
    claimants = [row for row, status in voters if status.is_leader]
    leaderless = [row for row, status in voters if not status.leader]
    leaderships = {(status.leader, status.raft_term) for _, status in voters}
    named = [name for row, status in voters for name in (row.name, state.label(status.leader))]
    check_network = "check the network and the firewalls between the peer URLs"
    if len(leaderless) == len(voters):
        text, status = "no leader: no voter reports one", quorum_status(state)
        if status.known and len(voters) >= status.quorum:
            text += f", though {len(voters)} respond: check that they reach each other at their peer URLs"
        follows = "quorum" if status.known and len(voters) < status.quorum else ""
        yield critical(Code.NO_LEADER, text, follows=follows)
    elif len(claimants) > 1:
        text = f"{len(claimants)} members claim to be the leader: {names(claimants)}"
        yield critical(Code.SEVERAL_LEADERS, text, about=claimants)
    elif leaderless:
        text = f"{names(leaderless)} cut off from the leader: {sanitize(views(state), 200)}"
        yield critical(Code.CUT_OFF_FROM_LEADER, text, about=named, manual=check_network)
    elif len({leader_id for leader_id, _ in leaderships}) > 1:
        claims = ", ".join(f"{names([row])} says {_label(state, s.leader)}" for row, s in voters)
        text = f"the voters disagree about the leader: {claims}"
        yield critical(Code.LEADERS_DIFFER, text, about=named, manual=check_network)
    elif len(leaderships) > 1:
        terms = ", ".join(str(term) for term in sorted({term for _, term in leaderships}))
        text = f"the voters agree on the leader but have different raft terms: {terms}"
        yield warning(Code.TERMS_DIFFER, text)
    else:
        leader_id, term = next(iter(leaderships))
        count = plural(len(voters), "responding voter")
        yield ok(check, f"{count}: the leader is {_label(state, leader_id)} in term {term}")


def _label(state: ClusterState, member_id: int) -> str:
    return sanitize(state.label(member_id), 60)


@observing
def quorum(state: ClusterState) -> Iterator[Finding]:
    """Check that enough voters are healthy."""
    check, status = "quorum", quorum_status(state)
    if status.confirmed:
        yield ok(check, status.sentence())
    elif (state.pending or state.timed_out) and (not status.known or status.is_uncertain):
        yield not_checked(check, status.sentence())
    elif state.behind_proxy:
        yield critical(Code.QUORUM_LOST, "a linearizable read through the gRPC proxy failed")
    elif not status.known:
        text = "unknown: the member list could not be read"
        yield warning(Code.QUORUM_UNKNOWN, text, follows="" if state.answers else "members")
    elif status.is_uncertain:
        cause = "Too few voters are reachable from here to determine the quorum."
        yield warning(Code.QUORUM_UNKNOWN, status.sentence(), cause=cause)
    elif not status.has_quorum:
        yield _quorum_lost(state, status.sentence())
    elif any(row.is_pending for row in state.voters):
        yield not_checked(check, "the cluster has quorum, but its failure tolerance is not known yet")
    elif not status.failure_tolerance and status.voters > 1:
        cause = "If one more voter fails, etcd rejects all writes."
        yield warning(Code.NO_FAILURE_TOLERANCE, status.sentence(), cause=cause)
    else:
        yield ok(check, status.sentence())


def _quorum_lost(state: ClusterState, message: str) -> Finding:
    silent = [row for row in state.voters if not row.reading.answered]
    if not silent:
        return critical(Code.QUORUM_LOST, message)
    started = [row for row in silent if row.member is None or row.member.started]
    cause = f"etcd rejects writes until enough of {names(silent)} respond again."
    for member in (row.member for row in silent if row.member and row not in started):
        cause += (
            f" {member.hex_id} ({sanitize(', '.join(member.peer_urls), 120)}) was added but never started."
            " It counts as a voter, and removing it needs a quorum."
        )
    if unseen := [row for row in started if row.node is not None and row.node.run_state is RunState.UNKNOWN]:
        cause += (
            f" Recover the quorum only if etcd is lost for good on {names(unseen)}, which was not checked."
        )
    start = f"start {names(started or silent)}. If too few can return,"
    manual: Step = (
        f"{start} stop all members, back up the data directory of the member with the highest raft index, "
        "and start it once with --force-new-cluster"
    )
    if unseen:
        manual = run(
            f"{start} run", Command("recover-quorum", flags=(f"--override={state.name}",), options=())
        )
    return critical(Code.QUORUM_LOST, message, *quorum_remedies(state, {}), cause=cause, manual=manual)


def quorum_remedies(state: ClusterState, broken: Mapping[str, str]) -> tuple[Remedy, ...]:
    """Return the candidates for a lost quorum: start members, or recover if too few can return.

    Args:
        broken: by row key, the check that explains why that member cannot start.
    """
    stopped = [row for row in state.voters if _start(row)]
    startable = [row for row in stopped if row.key not in broken]
    running = sum(runs(row) and row.key not in broken for row in state.voters)
    if startable and running + len(startable) >= quorum_of(len(state.voters)):
        start_all = (Remedy("start-all"),) if len(startable) > 1 and startable == stopped else ()
        return (*start_all, *_start(startable[0]))
    if not state.nodes or any(check not in DATA_IS_GONE for check in broken.values()):
        # Recovery can lose writes. A full disk or an expired certificate is fixed without it.
        return ()
    if sum(may_return(row) and row.key not in broken for row in state.voters) >= quorum_of(len(state.voters)):
        return ()
    # The guard of this action assumes that every stopped node can be started.
    return (Remedy("recover-quorum", override=bool(broken)),)


def _start(row: EndpointRow) -> tuple[Remedy, ...]:
    """Return the remedy that starts a row's node, if its process has exited."""
    return (Remedy("start-node", row.key),) if row.node is not None and row.node.run_state.has_ended else ()


@observing
def members(state: ClusterState) -> Iterator[Finding]:
    """Report members that do not respond."""
    check = "members"
    if state.behind_proxy:
        yield not_checked(check, state.members_error)
        return
    results = [not_checked(check, state.timeout_sentence())] if state.timed_out else []
    if state.members_error and not (state.pending or state.timed_out):
        text = f"the member list could not be read: {sanitize(state.members_error, 200)}"
        results.append(warning(Code.MEMBER_LIST_UNREADABLE, text, follows="" if state.answers else check))
    hidden = []
    for row in state.rows:
        if row.member is not None and not row.member.started:
            results.append(_never_started(row, row.member))
        elif row.reading.route is Route.HIDDEN:
            if peers_see(state, row) is False:
                text = f"{names([row])} is down: its peers are not connected to it"
                results.append(warning(Code.MEMBER_DOWN, text, row=row, manual=_inspect(row)))
            else:
                hidden.append(row)
        elif row.is_pending and not (state.timed_out and not state.answers):
            # If no member at all can be polled, the operator has to know that nothing is being monitored.
            results.append(not_checked(check, f"{names([row])}: {sanitize(row.reading.reason, 200)}"))
        elif state.members_known and row.member is None and _start(row):
            # The check "nodes" reports it. After a recovery it is empty, and must not just be started.
            continue
        elif row.state in (State.DOWN, State.UNKNOWN, State.NOT_PERMITTED) and row.endpoint:
            results.append(_not_responding(state, row))
    if hidden:
        results.append(not_checked(check, f"{names(hidden)} cannot be reached at the advertised client URLs"))
    yield from results
    if not results and state.rows:
        yield ok(check, f"{plural(len(state.rows), 'endpoint')} answered")


def _never_started(row: EndpointRow, member: Member) -> Finding:
    urls = sanitize(", ".join(member.peer_urls), 120)
    votes = "" if member.is_learner else ", and it counts for quorum"
    # The process of a member that is joining runs before the member has published its name.
    remove = () if runs(row) else (Remedy("remove-member", row.key),)
    return warning(
        Code.MEMBER_NEVER_STARTED,
        f"member {member.hex_id} ({urls}) was added but never started{votes}",
        *_start(row),
        *remove,
        row=row,
        cause="Its etcd was not started after `member add`, or the peer URL is wrong.",
        manual=f"start etcd at {urls} with --initial-cluster-state=existing",
    )


def _not_responding(state: ClusterState, row: EndpointRow) -> Finding:
    name, node = names([row]), row.node
    # If nothing responds, this is the cause of all other findings.
    severity = Severity.WARNING if state.answers or state.members_known else Severity.CRITICAL
    reason = sanitize(row.reading.reason, 200)
    if node is not None and node.run_state is RunState.FROZEN:
        return problem(
            severity, Code.MEMBER_FROZEN, f"{name} is frozen: {sanitize(node.detail, 200)}", row=row,
            cause="Its process was suspended by a signal.",
            manual=f"kill -CONT {node.pid}" if node.pid else "send SIGCONT to its process",
        )  # fmt: skip
    if row.reading.is_slow:
        return slow_member(row, state.timeout, severity)
    if waits_for_peers(state, row):
        text = f"{name} is running and waits for its peers"
        return problem(severity, Code.MEMBER_WAITING, text, row=row, follows="members")
    if row.state is State.DOWN and not _start(row) and peers_see(state, row):
        return problem(
            severity, Code.MEMBER_UNREACHABLE, f"{name} is unreachable from here: {reason}", row=row,
            cause="Its peers are connected to it, so it runs. Only its client URL fails.",
            manual=f"check the route and the firewall to {sanitize(row.endpoint, 120)}",
        )  # fmt: skip
    detail = sanitize(node.detail, 200) if node and node.detail != node.run_state else ""
    causes = {
        RunState.STOPPED: f"Its etcd is not running ({detail})." if detail else "Its etcd was stopped.",
        RunState.FAILED: "The etcd process exited. See its log.",
    }
    cause = causes.get(node.run_state if node else RunState.UNKNOWN) or as_sentence(row.reading.hint)
    if node and node.describe_command and node.run_state in (RunState.STARTING, RunState.FAILED):
        cause = f"Kubernetes reports: {detail}."
    if row.state is State.NOT_PERMITTED:
        cause = cause or "The member runs, but rejects the user or the certificate of this profile."
    candidates = _start(row)
    own_rows = (other for other in state.rows if other.member is not None or not state.members_known)
    several = sum(bool(_start(other)) for other in own_rows) > 1
    # If the quorum is known to be lost, its finding offers to start all members.
    if candidates and several and (not state.members_known or quorum_status(state).has_quorum):
        candidates = (Remedy("start-all"), *candidates)
    text = f"{name} is {row.state.value}: {reason}"
    manual = _inspect(row) if row.state is State.DOWN else ""
    code = Code.MEMBER_NOT_PERMITTED if row.state is State.NOT_PERMITTED else Code.MEMBER_DOWN
    return problem(severity, code, text, *candidates, row=row, cause=cause, manual=manual)


@observing
def slow_member(row: EndpointRow, timeout: float, severity: Severity = Severity.WARNING) -> Finding:
    """Report a member that serves clients, but has not responded to a poll in time."""
    return problem(
        severity, Code.MEMBER_SLOW,
        f"{names([row])} is slow, not down: it serves clients, but did not respond within {timeout:g} s",
        row=row,
        cause="It is overloaded, or short of CPU time. A restart moves its load to the other members.",
        manual="check the load of its clients and of its host; raise --timeout to keep watching it",
    )  # fmt: skip


def with_slow_members(
    findings: Sequence[Finding], rows: Iterable[EndpointRow], timeout: float
) -> tuple[Finding, ...]:
    """Add the members that were examined with a longer timeout, each after its cause."""
    slow = []
    for row in rows:
        own = [finding for finding in ranked(findings) if row.name in finding.members]
        if all(finding.code is not Code.MEMBER_SLOW for finding in own):
            roots = (root.check for root in own if root.check in _SLOWING and not root.follows)
            finding, cause = slow_member(row, timeout), next(roots, "")
            slow.append(finding.caused_by(cause) if cause else finding)
    return (*findings, *slow)


def _inspect(row: EndpointRow) -> str:
    if row.node is not None and row.node.describe_command:
        return f"run `{sanitize(row.node.describe_command)}`, and read the log of {names([row])}"
    text = f"check the machine, the etcd process and the log of {names([row])}"
    if row.member is None:
        return text
    remove = f"etcdctl member remove {row.member.hex_id}"
    return f"{text}. If it is gone for good and the others have a quorum: {remove}"


@observing
def learners(state: ClusterState) -> Iterator[Finding]:
    """Report learners that were not promoted."""
    waiting = [(row, row.member) for row in state.rows if row.member is not None and row.member.is_learner]
    for row, member in waiting:
        text = f"{names([row])} is a learner that was not promoted"
        report = partial(warning, Code.LEARNER_NOT_PROMOTED, row=row)
        if (server := state.server) is not None and server.distribution.is_rancher:
            own = (
                f"{server.distribution} promotes it when it is in sync, or removes it after 5 stalled minutes"
            )
            yield report(text, manual=f"wait: {own}")
        elif row.reading.route is Route.HIDDEN:
            yield report(text, manual=f"etcdctl member promote {member.hex_id}")
        elif not row.reading.answered:
            yield report(f"{text}: it does not respond", follows="members")
        elif predict_promote(state, member.id).refused:
            yield report(f"{text}: it is still catching up")
        else:
            text += ": it is in sync: promote it, or remove it"
            yield report(text, Remedy("promote", row.key))
    if not waiting and state.members_known:
        yield ok("learners", "no learners")


@observing
def nodes(state: ClusterState) -> Iterator[Finding]:
    """Report nodes without a member, which an interrupted change can leave behind."""
    if state.provider_error:
        yield not_checked("nodes", state.provider_error)
        return
    if not state.members_known or not state.nodes:
        return
    idle = [
        (row, row.node)
        for row in state.rows
        if row.node is not None and row.member is None and row.node.run_state is not RunState.UNKNOWN
    ]
    for row, node in idle:
        yield warning(
            Code.NODE_WITHOUT_MEMBER,
            f"{names([row])} is {node.run_state} and no member of this cluster runs on it",
            Remedy("replace-member", row.key),
            row=row,
            manual="add a new member on this node, or remove the node",
        )
    if unknown := [sanitize(node.name, 60) for node in state.nodes if node.run_state is RunState.UNKNOWN]:
        yield not_checked("nodes", f"the state of {', '.join(unknown)} is unknown")
    elif not idle:
        yield ok("nodes", f"a member runs on each of {plural(len(state.nodes), 'node')}")


@observing
def errors(state: ClusterState) -> Iterator[Finding]:
    """Report the errors in the members' statuses. Alarms are listed there too, but have their own check."""
    reported = [(row, status, text) for row, status in state.answering for text in status.errors]
    for row, status, text in reported:
        if state.alarms and "alarm:" in text:
            continue
        leaderless = text.endswith("no leader") and row.is_voter and not status.leader
        follows = "leader agreement" if leaderless else ""
        message = f"{names([row])} reports: {sanitize(text, 200)}"
        yield warning(Code.STATUS_ERROR, message, about=[row], follows=follows)
    if not reported and state.answers:
        yield ok("errors", "no member reports an error")


@observing
def advertised(state: ClusterState) -> Iterator[Finding]:
    """Report members on different machines that all advertise a loopback address."""
    affected = [member for member in state.members if advertises_loopback(member)]
    hosts = [peer_hosts(member) for member in affected]
    # k0s always advertises a loopback address, and its clients are local.
    is_k0s = state.server is not None and not state.server.distribution.is_rancher
    if is_k0s or len(affected) < 2 or not set.union(*hosts) - set.intersection(*hosts):
        return
    urls = sanitize(", ".join(sorted({url for member in affected for url in member.client_urls})), 120)
    labels = ", ".join(sanitize(member.label) for member in affected)
    yield warning(
        Code.LOOPBACK_ADVERTISED,
        f"{labels} run on different machines and advertise {urls}, so clients connect to themselves",
        manual="set --advertise-client-urls to an address that other machines can reach",
        about=(member.label for member in affected),
        terms=("advertise-client-urls", urls),
    )


@observing
def failed_reads(state: ClusterState, report: HealthReport, findings: list[Finding]) -> Iterator[Finding]:
    """Report endpoints that fail a linearizable read, unless another finding explains it."""
    causes = [finding for finding in findings if finding.is_problem and finding.check != "known issues"]
    if state.alarms or any(f.check == "quorum" and f.severity is Severity.CRITICAL for f in causes):
        return
    explained = {name for finding in causes for name in finding.members}
    for endpoint in report.endpoints:
        name = endpoint.name or endpoint.endpoint
        if endpoint.health is False and name not in explained:
            yield critical(
                Code.READ_FAILED, f"{sanitize(name, 60)}: {sanitize(endpoint.error)}", about=[name]
            )
