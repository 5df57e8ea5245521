"""The checks that need more than a poll: logs, data directories, member lists, earlier revisions."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from etcdtui import paths
from etcdtui.errors import DeadlineExceeded, EtcdtuiError, NodeError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.events import Severity
from etcdtui.model.facts import COMPARED_SETTINGS
from etcdtui.model.findings import combine, startup
from etcdtui.model.findings.base import critical, not_checked, ok, warning
from etcdtui.model.findings.consistency import compare_hashes, compare_member_lists
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.quorum import cut_off, quorum_status
from etcdtui.model.text import as_sentence, duration, sanitize
from etcdtui.ops.engine.data_checks import check_start
from etcdtui.ops.maintenance.compare import hash_data
from etcdtui.providers.orchestrated import Orchestrated
from etcdtui.runtime.alerts import failed_deliveries
from etcdtui.runtime.diagnosis import slow_clients
from etcdtui.runtime.diagnosis.floods import find_flood
from etcdtui.runtime.diagnosis.log_findings import LINES, last_hour, log_findings
from etcdtui.runtime.readings import is_proxy_list
from etcdtui.runtime.worker import run_all

if TYPE_CHECKING:
    from etcdtui.runtime.open_cluster import OpenCluster

DIAGNOSIS_TIMEOUT = 5.0
"""Seconds for all sources together. A source that takes longer is reported as not checked."""
_CONNECT_TIMEOUT = 2.0
_MEMBER_CHANGE_TIMEOUT = 1.0
_STEP_DOWN_MARGIN = 0.5
"""Seconds added to the two election timeouts that a cut-off leader needs to step down."""
_MAX_STEP_DOWN_WAIT = 4.0
"""Maximum seconds to wait for a leader to step down. It must be shorter than `DIAGNOSIS_TIMEOUT`."""
_CHECK_DISK = "check its disk (dmesg, iostat -x)"
_LAST_LINES = 20
_MAX_CLIENTS = 10
_DAY = 86_400.0


class Source(NamedTuple):
    """Reads facts that polling does not, and judges them. `SOURCES` lists them all."""

    check: str
    """The name under which a failure is reported as not checked."""
    read: Callable[..., Iterable[Finding]]
    """Takes the session, the state and, with `per_row`, a row. May block and raise EtcdtuiError."""
    per_row: bool = True


def complete(
    session: OpenCluster, state: ClusterState, report: HealthReport, *, with_hashes: bool = False
) -> tuple[Finding, ...]:
    """Return the findings of a health report plus the findings of all sources."""
    findings = startup.without_repetitions([*report.findings, *gather(session, state)])
    corrupt = any(alarm.kind == "CORRUPT" for alarm in state.alarms or ())
    if with_hashes or corrupt:
        data = compare_data(session)
        # The alarm does not always name the right member. The hashes do.
        if data.severity is Severity.CRITICAL:
            findings = [
                replace(finding, follows="data", remedy="", row="", candidates=(), manual="")
                if finding.check == "alarms" and finding.message.startswith("CORRUPT")
                else finding
                for finding in findings
            ]
        if with_hashes or data.severity is Severity.CRITICAL:
            findings.append(data)
    return combine(state, (*_failed_reads(state, report, findings), *findings))


def _failed_reads(state: ClusterState, report: HealthReport, findings: list[Finding]) -> Iterable[Finding]:
    """Report endpoints that fail a linearizable read, unless another finding explains it."""
    causes = [finding for finding in findings if finding.is_problem and finding.check != "known issues"]
    if state.alarms or any(f.check == "quorum" and f.severity is Severity.CRITICAL for f in causes):
        return
    explained = " ".join(finding.message for finding in causes)
    for endpoint in report.endpoints:
        name = sanitize(endpoint.name or endpoint.endpoint, 60)
        if endpoint.health is False and name not in explained:
            yield critical("members", f"{name}: {sanitize(endpoint.error)}")


def compare_data(session: OpenCluster) -> Finding:
    """Compare the hashes of all voters. If that fails, the result is a warning, because it was requested."""
    try:
        if session.state().behind_proxy:
            raise UsageError(session.state().members_error)
        revision, hashes = hash_data(session)
    except EtcdtuiError as error:
        return warning("data", f"not checked: {error}", cause="The data could not be compared.")
    return compare_hashes(session.state(), revision, hashes)


def find_slow_clients(session: OpenCluster) -> Iterable[Finding]:
    """List the clients and key ranges of the slow requests that the members logged in the last hour."""
    state, source, lines, members = session.state(), session.logs, list[str](), 0
    nodes = [row.node.name for row in state.rows if row.node is not None]
    if source is None or not nodes:
        yield not_checked("clients", "this needs the members' logs: connect with --ssh or --context")
        return
    for node in nodes:
        try:
            lines += (line for _, line in last_hour(source.log_tail(node, LINES), state.wall_time))
            members += 1
        except (EtcdtuiError, OSError) as error:
            yield not_checked("clients", f"{node}: {error}")
    if members:
        groups = slow_clients.top_groups(lines, _MAX_CLIENTS)
        names = slow_clients.resolve(session, state, {group.address for group in groups})
        text = f"{'top' if groups else 'no'} slow requests of the last hour, in {LINES} lines of each log"
        details = (*(group.describe(names) for group in groups), slow_clients.LIMITS)
        yield replace(ok("clients", text), details=details)


def gather(session: OpenCluster, state: ClusterState) -> tuple[Finding, ...]:
    """Run all sources in parallel, for at most `DIAGNOSIS_TIMEOUT` seconds."""
    jobs = [(source, row) for source in SOURCES for row in (state.rows if source.per_row else (None,))]
    results: list[list[Finding]] = [[] for _ in jobs]
    errors = dict.fromkeys(range(len(jobs)), f"no result within {DIAGNOSIS_TIMEOUT:g} s")

    def run(index: int) -> None:
        source, row = jobs[index]
        try:
            results[index].extend(source.read(session, state, *([row] if row else [])))
        except (EtcdtuiError, OSError) as error:
            errors[index] = str(error)
        else:
            del errors[index]

    run_all((partial(run, index) for index in range(len(jobs))), "diagnose", DIAGNOSIS_TIMEOUT)
    findings = [finding for result in results for finding in result]
    for index, error in errors.copy().items():
        source, row = jobs[index]
        reason = f"{row.name}: {error}" if row else error
        findings.append(not_checked(source.check, reason, row.key if row else ""))
    return tuple(dict.fromkeys(findings))


def _data(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Check that a stopped node still has its data. Skipped in Kubernetes, where that needs a pod."""
    node, stranger = row.node, state.members_known and row.member is None
    if node is None or stranger or not node.run_state.has_ended or isinstance(session.provider, Orchestrated):
        return
    try:
        check = check_start(session.provider, state, node.name)
    except NodeError as error:
        if "/member is damaged" not in error.message:
            raise
        yield from startup.explain(state, row, error.message)
        return
    if check.problem:
        serves = quorum_status(state).has_quorum
        severity, remedy = (Severity.WARNING, "replace-member") if serves else (Severity.CRITICAL, "")
        hint = check.hint
        if len(state.nodes) == 1 and check.held is not None and not check.held.empty:
            remedy, hint = "salvage", "no other member has a copy: salvage the data, or restore a backup"
        yield Finding("lost data", severity, check.problem, remedy, row.key, as_sentence(hint))


def _unread_volume(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Warn about a pod that missed the founding of the cluster, because its volume may be older."""
    is_down = row.node is not None and row.node.run_state.has_ended and row.activity is None
    is_absent = row.member is not None and row.member.never_joined and state.leader_id is not None
    if is_down and is_absent and state.data_loss is None and isinstance(session.provider, Orchestrated):
        yield warning(
            "lost data",
            f"{sanitize(row.name, 60)} has never joined this cluster: its volume may have the only copy of "
            "earlier data",
            row=row.key,
            cause="If the other pods lost their volumes, they have founded an empty cluster.",
            manual="if keys are missing, run `stop-all`, then `recover-quorum`, which compares the volumes",
        )


def _hanging(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Find out why a member that runs does not answer: it has no file descriptors left, or it is blocked."""
    stopped = row.node is not None and row.node.run_state.cannot_answer
    if row.state is not State.DOWN or stopped or row.member is None or state.leader_id is None:
        return
    name, hint = (
        sanitize(row.name, 60),
        "stop the client that leaks connections, or raise the limit (LimitNOFILE)",
    )
    log = session.logs.log_tail(row.node.name, _LAST_LINES) if session.logs and row.node else ()
    if any("too many open files" in line for line in log):
        yield critical("open files", f"{name} has no file descriptors left", row=row.key, manual=hint)
        return
    try:
        reader = session.reader(row.endpoint)
        metrics = reader.metrics(_CONNECT_TIMEOUT).metrics
    except EtcdtuiError:
        # The member is down, which is already reported.
        return
    if b"\netcd_disk_defrag_inflight 1" in metrics:
        text, cause = f"{name} is being defragmented", "A member answers no requests during defragmentation."
        yield critical("stuck member", text, row=row.key, cause=cause, manual="wait; do not restart it")
        return
    try:
        reader.status(_CONNECT_TIMEOUT)
    except DeadlineExceeded:
        text = f"{name} is stuck: it serves its metrics, but status requests time out"
        yield critical("stuck member", text, row=row.key, manual=_CHECK_DISK)


def _stale_term(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Find a member whose raft loop is blocked: it still answers, but with the leader of an old term.

    A member that is only cut off from its peers forgets its leader within two election timeouts.
    """
    before, leadership = row.reading.answer, state.leadership
    if before is None or leadership is None or not before.leader or before.raft_term >= leadership[0]:
        return
    if row not in cut_off(state) or not state.is_ours(before):
        return
    wait = 2 * _election_timeout(state, row) + _STEP_DOWN_MARGIN
    terms = f"it stays in raft term {before.raft_term}, while the quorum is in term {leadership[0]}"
    if wait > _MAX_STEP_DOWN_WAIT:
        text = f"{sanitize(row.name, 60)} is stuck, or was cut off less than {wait:g} s ago: {terms}"
        yield warning("stuck member", text, row=row.key, manual=f"if this stays, {_CHECK_DISK}")
        return
    time.sleep(wait)
    after = session.reader(row.endpoint).status(_CONNECT_TIMEOUT)
    if (after.raft_term, after.leader) == (before.raft_term, before.leader):
        text = f"{sanitize(row.name, 60)} is stuck: {terms}"
        yield critical("stuck member", text, row=row.key, manual=_CHECK_DISK)


def _election_timeout(state: ClusterState, row: EndpointRow) -> float:
    """Return a member's election timeout in seconds; etcd's default if its settings are unknown."""
    settings = state.facts.settings.get(row.name) if state.facts else None
    value = settings.get("election-timeout") if settings else ""
    return int(value if value.isdecimal() else COMPARED_SETTINGS["election-timeout"]) / 1000


def _member_lists(session: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Compare the member lists of all endpoints. A difference must persist: a change may be in progress."""
    rows = [row for row, _ in state.answering]
    if len(rows) < 2 or not state.members_known:
        return ()
    differences: tuple[Finding, ...] = ()
    for pause in (0.0, _MEMBER_CHANGE_TIMEOUT):
        time.sleep(pause)
        lists = {row.name: session.reader(row.endpoint).member_list(_CONNECT_TIMEOUT) for row in rows}
        lists = {name: members for name, members in lists.items() if not is_proxy_list(members)}
        if not (differences := tuple(compare_member_lists(state, lists))):
            break
    return differences


def _log(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    source = session.logs
    if source is None or row.node is None:
        return
    yield from log_findings(state, row, source.log_tail(row.node.name, LINES))


def _earlier_revision(_: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Compare the revision with the highest one of the last day, and store it for the next run.

    A restore also lowers the raft index. That tells it from a new leader that has not applied everything.
    """
    leader = state.leader_row
    status = leader.reading.answer if leader is not None else None
    if status is None or state.cluster_id is None:
        return
    file = paths.state_dir() / "revisions" / f"{state.cluster_id:x}.json"
    with contextlib.suppress(OSError, ValueError, TypeError):
        revision, index, when = json.loads(file.read_bytes())
        ago = state.wall_time - when
        if status.revision < revision and status.raft_index < index and ago < _DAY:
            before = f"{duration(ago)} ago" if ago >= 0 else "before"
            text = f"the revision is {status.revision}, and was {revision} {before}"
            yield Finding("restored data", Severity.WARNING, f"{text}: an older snapshot was restored")
            return
    with contextlib.suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        text = json.dumps([status.revision, status.raft_index, state.wall_time])
        paths.replace_file(file, text, durable=False)


def _alert_deliveries(session: OpenCluster, _: ClusterState) -> Iterable[Finding]:
    """Report `on_finding` targets that a console or recorder on this machine failed to notify."""
    for failure in failed_deliveries(session.profile, session.on_finding):
        yield Finding("alerts", Severity.WARNING, f"an alert was not delivered: {failure}")


SOURCES = (
    Source("alerts", _alert_deliveries, per_row=False),
    Source("logs", _log),
    Source("lost data", _data),
    Source("lost data", _unread_volume),
    Source("stuck member", _hanging),
    Source("stuck member", _stale_term),
    Source("membership", _member_lists, per_row=False),
    Source("flood", find_flood, per_row=False),
    Source("restored data", _earlier_revision, per_row=False),
)
