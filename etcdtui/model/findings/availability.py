"""Checks of availability: leader, quorum, members, learners and nodes."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Route, RunState, State
from etcdtui.model.findings.base import critical, names, not_checked, observing, ok, problem, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import peers_see
from etcdtui.model.findings.rules import Trait, has_trait, ranked
from etcdtui.model.findings.steps import with_step
from etcdtui.model.health import Finding, HealthReport, Remedy
from etcdtui.model.next_step import Missing, to_regain_member, to_use_nodes, to_use_unreachable_node
from etcdtui.model.state.advertised import advertises_loopback, peer_hosts
from etcdtui.model.state.availability import (
    Absence,
    Service,
    is_spare,
    is_unreachable,
    presumed_voters,
    unseen_members,
)
from etcdtui.model.state.events import Severity
from etcdtui.model.state.membership import predict_promote
from etcdtui.model.state.quorum import quorum_of, quorum_status, runs, views
from etcdtui.model.text import as_sentence, plural, sanitize
from etcdtui.model.verdict import Verdict, judge, runs_nowhere

_HAVE_DATA = (Absence.WAITING, Absence.STOPPED, Absence.FROZEN, Absence.SILENT)
_LISTED_BY_PEERS = (
    "It may still run: its peers list it as connected, but they can take minutes to notice a dead host."
)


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
    if len(leaderless) == len(voters):
        text = "no leader is known to the responding voters"
        status = quorum_status(state)
        if status.known and len(voters) >= status.quorum:
            text = f"{len(voters)} voters respond, but have no leader"
        follows = "" if status.known and len(voters) >= status.quorum else "quorum"
        yield critical(Code.NO_LEADER, text, follows=follows)
    elif len(claimants) > 1:
        text = f"{len(claimants)} members claim to be the leader: {names(claimants)}"
        yield critical(Code.SEVERAL_LEADERS, text, about=claimants)
    elif leaderless:
        text = f"{names(leaderless)} cut off from the leader: {sanitize(views(state), 200)}"
        yield critical(Code.CUT_OFF_FROM_LEADER, text, about=named)
    elif len({leader_id for leader_id, _ in leaderships}) > 1:
        claims = ", ".join(f"{names([row])} says {_label(state, s.leader)}" for row, s in voters)
        text = f"the voters disagree about the leader: {claims}"
        yield critical(Code.LEADERS_DIFFER, text, about=named)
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
    check = "quorum"
    status = quorum_status(state)
    verdict = judge(state)
    if status.confirmed:
        yield ok(check, verdict.seen)
    elif verdict.service.is_critical:
        yield outage(state, verdict)
    elif verdict.service is Service.PENDING or (state.timed_out and not verdict.serves):
        yield not_checked(check, verdict.seen)
    elif not status.known:
        text = "unknown: the member list could not be read"
        yield warning(Code.QUORUM_UNKNOWN, text, follows="" if state.answers else "members")
    elif not verdict.serves:
        cause = "Too few voters are reachable from here to determine the quorum."
        yield warning(Code.QUORUM_UNKNOWN, verdict.seen, cause=cause)
    elif any(row.is_pending for row in state.voters):
        yield not_checked(check, "the cluster has quorum, but its failure tolerance is not known yet")
    elif not status.failure_tolerance and status.voters > 1:
        note = "If one more voter fails, etcd rejects all writes."
        yield warning(Code.NO_FAILURE_TOLERANCE, status.sentence(), note=note)
    else:
        yield ok(check, status.sentence())


@observing
def outage(state: ClusterState, verdict: Verdict) -> Finding:
    """Present a critical verdict with its ways out."""
    is_proven = verdict.service is Service.NO_QUORUM
    step = verdict.next_step
    finding = critical(
        Code.QUORUM_LOST if is_proven else Code.QUORUM_UNKNOWN,
        verdict.seen,
        *step.remedies,
        cause=_cause_of_outage(state, verdict),
        note=_note_on_outage(state, verdict),
        manual=step.manual,
    )
    # Without a member list, the finding of each silent endpoint is critical itself, and has its repair.
    is_explained = not (state.members_known or state.answers) and any(row.endpoint for row in state.rows)
    needs_others = verdict.rows(Absence.UNREACHABLE) or (step.last_resort and verdict.rows(*_HAVE_DATA))
    lacks_hosts = verdict.service is Service.NO_ACCESS and runs_nowhere(state)
    return finding.caused_by("members") if is_explained and not (needs_others or lacks_hosts) else finding


def _note_on_outage(state: ClusterState, verdict: Verdict) -> str:
    if verdict.service is Service.NO_ACCESS and runs_nowhere(state):
        if addresses := unseen_members(state):
            return f"Its files name other members. Add their hosts: {sanitize(', '.join(addresses), 300)}."
        if state.rows:
            return "Its files do not show whether it has other members. If so, add their hosts."
        return "No stopped member was found either."
    if verdict.service is Service.NO_ACCESS:
        reasons = (state.provider_error, *(row.reading.reason for row in state.rows), "no etcd was found")
        return as_sentence(f"the cluster may still serve: {sanitize(next(filter(None, reasons)), 300)}")
    unseen = verdict.rows(Absence.UNREACHABLE, Absence.UNREAD)
    if verdict.service is Service.NO_QUORUM or not unseen:
        return ""

    # A member that waits for its peers is in no quorum, so the others would have to form one without it.
    voters = len(presumed_voters(state))
    if voters - len(verdict.rows(Absence.WAITING)) < quorum_of(voters):
        condition = "With" if state.members_known else "If the cluster has only these"
        return f"{condition} {voters} voters, there is no quorum without {names(unseen)}."
    return f"If only the path to {names(unseen)} is broken, the cluster may still serve other clients."


def _cause_of_outage(state: ClusterState, verdict: Verdict) -> str:
    if verdict.service is not Service.NO_QUORUM:
        return ""
    silent = [row for row in presumed_voters(state) if not row.reading.answered]
    cause = ""
    if silent:
        cause = f"Too few voters respond. Missing: {names(silent)}."
    if emptied := verdict.rows(Absence.NO_DATA):
        cause = f"The data of {names(emptied)} is lost."
    for member in (row.member for row in silent if row.member and not row.member.started):
        cause += (
            f" {member.hex_id} ({sanitize(', '.join(member.peer_urls), 120)}) was added but never started."
            " It counts as a voter, and removing it needs a quorum."
        )
    return cause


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
                results.append(warning(Code.MEMBER_DOWN, text, row=row, manual=_regain(state, row)))
            else:
                hidden.append(row)
        elif row.is_pending and not (state.timed_out and not state.answers):
            # If no member at all can be polled, the operator has to know that nothing is being monitored.
            results.append(not_checked(check, f"{names([row])}: {sanitize(row.reading.reason, 200)}"))
        elif state.members_known and row.member is None and _start(row):
            # The check "nodes" reports it. After a recovery it is empty, and must not just be started.
            continue
        elif is_spare(state, row) and is_unreachable(row) and row.endpoint:
            text = f"{names([row])} is not in the member list, and cannot be reached"
            manual = to_use_unreachable_node(row)
            results.append(warning(Code.NODE_WITHOUT_MEMBER, text, row=row, manual=manual))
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
    name = names([row])
    node = row.node
    # If nothing responds, this is the cause of all other findings.
    severity = Severity.WARNING if state.answers or state.members_known else Severity.CRITICAL
    reason = sanitize(row.reading.reason, 200)
    verdict = judge(state)
    absence = verdict.absence(row)
    if absence is Absence.SILENT and verdict.service.is_outage and verdict.next_step.remedies:
        # The start of the others brings the quorum back, so it goes first.
        severity = Severity.WARNING
    if absence in (Absence.UNREACHABLE, Absence.NO_DATA) and absence is not None:
        return _cannot_be_started(state, verdict, Missing(row, absence), severity)
    if node is not None and absence is Absence.FROZEN:
        return problem(
            severity, Code.MEMBER_FROZEN, f"{name} is frozen: {sanitize(node.detail, 200)}", row=row,
            cause="Its process was suspended by a signal.",
            manual=f"kill -CONT {node.pid}" if node.pid else "send SIGCONT to its process",
        )  # fmt: skip
    if row.reading.is_slow:
        return slow_member(row, state.timeout, severity)
    if absence is Absence.WAITING:
        is_starting = node is not None and node.run_state is RunState.STARTING
        text = f"{name} has not started yet" if is_starting else f"{name} is running and waits for its peers"
        return problem(severity, Code.MEMBER_WAITING, text, row=row, follows="members")
    if row.state is State.DOWN and not _start(row) and peers_see(state, row):
        return problem(
            severity, Code.MEMBER_UNREACHABLE, f"{name} is unreachable from here: {reason}", row=row,
            note=_LISTED_BY_PEERS,
            manual="resume its etcd, or start it only if it still has its data; "
            f"if it runs, repair the route or the firewall to {sanitize(row.endpoint, 120)}",
        )  # fmt: skip
    detail = sanitize(node.detail, 200) if node and node.detail != node.run_state else ""
    causes = {
        RunState.STOPPED: f"Its etcd is not running ({detail})." if detail else "Its etcd was stopped.",
        RunState.FAILED: "Its etcd process has exited.",
    }
    cause = causes.get(node.run_state if node else RunState.UNKNOWN, "")
    note = "" if cause else as_sentence(row.reading.hint)
    if node and node.describe_command and node.run_state in (RunState.STARTING, RunState.FAILED):
        cause = f"Kubernetes reports: {detail}."
    if node and node.discovered_at and node.run_state is RunState.UNKNOWN and detail:
        cause = as_sentence(f"its host could not be read: {detail}")
    if row.state is State.NOT_PERMITTED:
        cause = cause or "The member runs, but rejects the user or the certificate of this profile."
    candidates = _start(row)
    stopped = [other for other in verdict.rows(Absence.STOPPED) if other.member or not state.members_known]
    several = len(stopped) > 1 and not verdict.rows(Absence.NO_DATA)
    # If the quorum is known to be lost, its finding offers to start all members.
    if candidates and several and (not state.members_known or verdict.serves):
        candidates = (Remedy("start-all"), *candidates)
    text = f"{name} is {row.state.value}: {reason}"
    if row.state is State.UNKNOWN:
        text = f"the status of {text}"
        note = note or ("" if cause else "etcdtui could not poll it. It may still serve other clients.")
    manual = _regain(state, row) if row.state is State.DOWN else ()
    if row.routine_text:
        text = f"{name} is {row.routine_text}"
    if row.routine_text and candidates:
        cause = "etcdtui has stopped it."
    elif row.routine_text:
        cause = "Its pod was just created."
        manual = ("wait a minute for it to start",)
    code = Code.MEMBER_NOT_PERMITTED if row.state is State.NOT_PERMITTED else Code.MEMBER_DOWN
    finding = problem(severity, code, text, *candidates, row=row, cause=cause, note=note, manual=manual)
    has_ended = bool(candidates) and row.state is State.DOWN
    return replace(finding, brief=f"{name} is {row.routine_text or 'down'}") if has_ended else finding


def _cannot_be_started(
    state: ClusterState, verdict: Verdict, missing: Missing, severity: Severity
) -> Finding:
    """Report a member without its machine or its data. In an outage, the quorum's finding has the advice."""
    row = missing.row
    name = names([row])
    follows = "quorum" if verdict.service.is_outage and not outage(state, verdict).follows else ""
    step = to_regain_member(missing) if verdict.serves else verdict.next_step
    manual = () if follows else step.manual
    report = partial(problem, severity, row=row, follows=follows)
    if missing.absence is Absence.NO_DATA:
        note = "It must not vote again without the writes that it acknowledged."
        return report(
            Code.MEMBER_DOWN, f"{name} is down, and its data directory has no WAL", note=note, manual=manual
        )
    text = f"{name} cannot be reached: {sanitize(row.reading.reason, 200)}"
    if verdict.serves and row.member_id == state.leader_id:
        note = "The other voters still follow it as their leader."
        repair = f"repair the path from here to {name}"
        return report(Code.MEMBER_UNREACHABLE, text, note=note, manual=repair)
    if verdict.serves and peers_see(state, row):
        repair = f"bring its machine back; if it is on, repair the path to {name}"
        return report(Code.MEMBER_UNREACHABLE, text, note=_LISTED_BY_PEERS, manual=repair)
    cause = "Its machine is off, or cut off from here."
    return report(Code.MEMBER_DOWN, text, cause=cause, manual=manual)


@observing
def slow_member(row: EndpointRow, timeout: float, severity: Severity = Severity.WARNING) -> Finding:
    """Report a member that serves clients, but has not responded to a poll in time."""
    return problem(
        severity, Code.MEMBER_SLOW,
        f"{names([row])} is slow, not down: it serves clients, but did not respond within {timeout:g} s",
        row=row,
        cause="It is overloaded, or short of CPU time.",
        note="A restart moves its load to the other members. Raise --timeout to keep watching it.",
    )  # fmt: skip


def with_slow_members(
    findings: Sequence[Finding], rows: Iterable[EndpointRow], timeout: float
) -> tuple[Finding, ...]:
    """Add the members that were examined with a longer timeout, each after its cause."""
    slow = []
    for row in rows:
        member_findings = [finding for finding in ranked(findings) if row.name in finding.members]
        if all(finding.code is not Code.MEMBER_SLOW for finding in member_findings):
            roots = (
                root.check for root in member_findings if has_trait(root, Trait.SLOWS) and not root.follows
            )
            finding = slow_member(row, timeout)
            cause = next(roots, "")
            slow.append(finding.caused_by(cause) if cause else with_step(finding))
    return (*findings, *slow)


def _regain(state: ClusterState, row: EndpointRow) -> tuple[str, ...]:
    """Return the manual steps for a member that is down. Those that lose nothing come first."""
    name = names([row])
    if obstacle := state.start_obstacles.get(row.key):
        return (obstacle,)
    if row.node is not None and row.node.describe_command:
        return (f"remove the obstacle that `{sanitize(row.node.describe_command)}` or the pod's log shows",)
    if row.node is not None and row.node.run_state.has_ended:
        # Its machine answers, so the member is not gone.
        return (f"if {name} still has its data, start its etcd",)
    if row.node is not None and row.node.run_state.has_process:
        return (f"repair the error in the log of {name}, or the route to it; if its etcd hangs, restart it",)
    # A member that starts empty under its old ID could vote against the writes that it has acknowledged.
    start = f"bring the machine or the network of {name} back; start its etcd only if it still has its data"
    if row.member is None:
        return (start,)
    remove = f"etcdctl member remove {row.member.hex_id}"
    return start, f"only if it or its data is gone for good and the others have a quorum, run `{remove}`"


@observing
def learners(state: ClusterState) -> Iterator[Finding]:
    """Report learners that were not promoted."""
    waiting = [(row, row.member) for row in state.rows if row.member is not None and row.member.is_learner]
    for row, member in waiting:
        text = f"{names([row])} is a learner that was not promoted"
        report = partial(warning, Code.LEARNER_NOT_PROMOTED, row=row)
        if (server := state.server) is not None and server.distribution.is_rancher:
            automatic_handling = (
                f"{server.distribution} promotes it when it is in sync, or removes it after 5 stalled minutes"
            )
            yield report(text, manual=f"wait: {automatic_handling}")
        elif row.reading.route is Route.HIDDEN:
            yield report(text, manual=f"etcdctl member promote {member.hex_id}")
        elif not row.reading.answered:
            yield report(f"{text}: it does not respond", follows="members")
        elif predict_promote(state, member.id).refused:
            yield report(f"{text}: it is still catching up")
        else:
            text += ", although it is in sync: promote it, or remove it"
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
        if node.is_new:
            yield not_checked("nodes", f"{names([row])} is starting, and is not in the member list yet")
            continue
        is_named = any(member.name == node.name for member in state.members)
        mismatch = "does not match the member of that name" if is_named else "is not in the member list"
        yield warning(
            Code.NODE_WITHOUT_MEMBER,
            f"{names([row])} {node.run_state.phrase} and {mismatch}",
            *to_use_nodes(state, row).remedies,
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
