"""The sources of facts beyond a poll: logs, data directories, member lists, earlier revisions."""

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent import futures
from contextvars import copy_context
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from etcdtui import paths
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.errors import DeadlineExceeded, EtcdtuiError, ProviderError, UsageError
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.cluster import ClusterState, Damage, EndpointRow, Member, Node, RunState, State
from etcdtui.model.findings import (
    api_servers,
    availability,
    combine,
    consistency,
    data_loss,
    environment,
    mounts,
    startup,
    stuck,
)
from etcdtui.model.findings.base import failed_check, not_checked
from etcdtui.model.findings.causes import explain
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.logs import LINES, log_findings, slow_requests
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.observed.elections import OwnWork
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.redaction import without_secrets
from etcdtui.model.state.dependents import Readiness
from etcdtui.model.state.quorum import cut_off
from etcdtui.model.text import about
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.maintenance.compare import hash_data
from etcdtui.ops.shared.nodes.data_checks import check_start
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.providers.survey import Surveys
from etcdtui.providers.surveyed import surveyed
from etcdtui.runtime.diagnosis import held_before, slow_clients
from etcdtui.runtime.diagnosis.evidence import collect
from etcdtui.runtime.diagnosis.floods import find_flood
from etcdtui.runtime.diagnosis.lockout import explain_server, find_lockout
from etcdtui.runtime.diagnosis.logs import last_hour, read_log
from etcdtui.runtime.diagnosis.newer_data import find_newer_data
from etcdtui.runtime.monitoring.alerts import failed_deliveries
from etcdtui.runtime.monitoring.backups import state_file
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.polling.reader import SESSION_CLOSED
from etcdtui.runtime.polling.readings import is_proxy_list
from etcdtui.tasks import parallel

DIAGNOSIS_TIMEOUT = 5.0
"""Default seconds for a source. A source that takes longer is reported as not checked."""
FACTS_TIMEOUT = 15.0
"""Seconds for the settings and certificates. Most causes need them, also on an overloaded host."""
_API_SERVER_TIMEOUT = 25.0
"""Longer than the readiness check's own timeout, so that an API server that hangs counts as not ready."""
_CONNECT_TIMEOUT = 2.0
_MEMBER_CHANGE_TIMEOUT = 1.0
_MAX_STEP_DOWN_WAIT = 4.0
"""Maximum seconds to wait for a leader to step down. It must be shorter than `DIAGNOSIS_TIMEOUT`."""
_LAST_LINES = 20
_MAX_CLIENTS = 10


class FactSource(NamedTuple):
    """Reads facts that polling does not, and passes them to their check. `SOURCES` lists them all."""

    check: str
    """The name under which a failure is reported as not checked."""
    read: Callable[..., Iterable[Finding]]
    """Takes the session, the state and, with `per_row`, a row. May block and raise EtcdtuiError."""
    per_row: bool = True
    timeout: float = DIAGNOSIS_TIMEOUT
    takes_surveys: bool = False
    """Whether `read` gets them as a last argument."""


def investigate(
    session: OpenCluster,
    state: ClusterState,
    facts: ClusterFacts,
    check_health: Callable[[], HealthReport],
    *,
    with_hashes: bool = False,
    evidence: Evidence | None = None,
    killed: Mapping[str, float] | None = None,
    work: Sequence[OwnWork] = (),
    surveys: Surveys | None = None,
) -> HealthReport:
    """Check the health and probe the nodes at the same time, then find the root causes.

    Args:
        evidence: the result of the probes, if they have already run.
        killed: see `Incident.killed`.
        work: the steps whose restarts and elections are no evidence.
    """
    probing = session.tasks.submit("evidence", lambda: evidence or collect(session, state, facts))
    colleagues = session.tasks.submit("team history", session.team.of_colleagues)
    report = check_health()
    findings = complete(session, state, report, with_hashes=with_hashes, surveys=surveys)
    futures.wait([probing])
    if session.tasks.closed.is_set():
        # Reads that the close has cut short say nothing about the cluster.
        raise ProviderError(SESSION_CLOSED)
    nodes = probing.result()
    findings += tuple(
        not_checked(check, about(name, unknown.reason))
        for name, node in nodes.items()
        for check, unknown in node.unread.items()
    )
    incident = Incident(state, facts, nodes, findings, killed or {})
    links = peer_links(incident)
    findings = explain(incident, links)
    clues = clues_of(state, facts, nodes, findings, work, colleagues.result())
    return replace(report, findings=findings, links=links, changed_at=incident.changed_at, clues=clues)


def with_crashes(session: OpenCluster, state: ClusterState) -> ClusterState | None:
    """Mark the silent nodes whose process has ended since the poll as failed. None if there are none.

    A poll often finds a member in a restart loop running, which would look like a fault of the network.
    """
    silent = [row.node for row in state.rows if row.node and not row.reading.answered and not row.activity]
    suspects = {node.name: node for node in silent if node.run_state is RunState.RUNNING}
    if not suspects or session.provider.observer.nodes is None:
        return None
    failed: dict[str, Node] = {}
    with suppress(EtcdtuiError):
        for now in session.provider.observer.nodes():
            if (old := suspects.get(now.name)) is None or now.run_state is RunState.UNKNOWN:
                continue
            if now.run_state.has_ended:
                failed[now.name] = now
            elif (now.pid, now.restarts) != (old.pid, old.restarts):
                failed[now.name] = replace(now, run_state=RunState.FAILED, pid=None)
    rows = tuple(replace(row, node=row.node and failed.get(row.node.name, row.node)) for row in state.rows)
    nodes = tuple(failed.get(node.name, node) for node in state.nodes)
    return replace(state, rows=rows, nodes=nodes) if failed else None


def complete(
    session: OpenCluster,
    state: ClusterState,
    report: HealthReport,
    *,
    with_hashes: bool = False,
    surveys: Surveys | None = None,
) -> tuple[Finding, ...]:
    """Return the findings of a health report plus the findings of all sources."""
    findings = startup.without_repetitions([*report.findings, *gather(session, state, surveys)])
    if with_hashes or any(alarm.kind == "CORRUPT" for alarm in state.alarms or ()):
        findings = consistency.add_hashes(findings, compare_data(session), is_requested=with_hashes)
    if state.revision_gaps:
        findings = _compare_those_ahead(session, state, findings)
    of_etcd = [finding for finding in findings if finding.check != api_servers.CHECK]
    combined = combine(state, (*availability.failed_reads(state, report, of_etcd), *of_etcd))
    servers = (finding for finding in findings if finding.check == api_servers.CHECK)
    return (*combined, *(api_servers.with_cause(state, server, combined) for server in servers))


def _compare_those_ahead(session: OpenCluster, state: ClusterState, findings: list[Finding]) -> list[Finding]:
    """Check that the majority agrees, before the only member that is behind it is replaced."""
    behind = {gap.behind for gap in state.revision_gaps}
    if len(behind) > 1:
        return findings
    try:
        revision, hashes = hash_data(session, partial=True, without=behind.pop())
    except EtcdtuiError as error:
        return [*findings, not_checked("data", f"the members that are ahead were not compared: {error}")]
    return [consistency.with_hashes_of_others(finding, revision, hashes) for finding in findings]


def compare_data(session: OpenCluster) -> Finding:
    """Compare the hashes of all voters."""
    try:
        if session.state().behind_proxy:
            raise UsageError(session.state().members_error)
        revision, hashes = hash_data(session)
    except EtcdtuiError as error:
        return failed_check("data", error)
    return consistency.compare_hashes(session.state(), revision, hashes)


def find_slow_clients(session: OpenCluster) -> Iterable[Finding]:
    """List the clients and key ranges of the slow requests that the members logged in the last hour."""
    state = session.state()
    source = session.logs
    lines = list[str]()
    members = 0
    nodes = [row.node.name for row in state.rows if row.node is not None]
    if source is None or not nodes:
        yield not_checked(
            "clients", "this needs the members' logs: connect with --this-host, --ssh or --context"
        )
        return
    for node in nodes:
        try:
            lines += (line for _, line in last_hour(source.log_tail(node, LINES), state.wall_time))
            members += 1
        except (EtcdtuiError, OSError) as error:
            yield not_checked("clients", about(node, str(error)))
    if members:
        groups = slow_clients.top_groups(lines, _MAX_CLIENTS)
        names = slow_clients.resolve(session, state, {group.address for group in groups})
        yield slow_requests([group.describe(names) for group in groups])


def gather(session: OpenCluster, state: ClusterState, surveys: Surveys | None = None) -> tuple[Finding, ...]:
    """Run all sources in parallel, each for at most its timeout."""
    jobs = [(source, row) for source in SOURCES for row in (state.rows if source.per_row else (None,))]
    results: dict[int, list[Finding]] = {}
    errors: dict[int, str] = {}

    def run(index: int) -> None:
        source, row = jobs[index]
        read = partial(source.read, session, state, *([row] if row else []))
        try:
            results[index] = list(read(surveys or {}) if source.takes_surveys else read())
        except (EtcdtuiError, OSError) as error:
            errors[index] = str(error)

    began = time.monotonic()
    tasks = []
    for index, (source, _) in enumerate(jobs):
        tasks.append(session.tasks.spawn(source.check, partial(copy_context().run, run, index)))
    for task, (source, _) in zip(tasks, jobs, strict=True):
        futures.wait([task], max(0.0, began + state.scaled(source.timeout) - time.monotonic()))
    findings = []
    for index, (source, row) in enumerate(jobs):
        error = errors.get(index, f"no result within {state.scaled(source.timeout):g} s")
        skipped = not_checked(source.check, about(row.name, error) if row else error, row.key if row else "")
        findings += results.get(index, [skipped])
    return tuple(dict.fromkeys(findings))


def _data(session: OpenCluster, state: ClusterState, row: EndpointRow, surveys: Surveys) -> Iterable[Finding]:
    """Check that a stopped node still has its data. Skipped in Kubernetes, where that needs a pod."""
    node = row.node
    stranger = state.members_known and row.member is None
    if node is None or stranger or not node.run_state.has_ended or mounts.missing_on(state, row):
        return
    if session.provider.inspector.needs_helper_pod:
        yield from data_loss.unread_volume(state, row)
        return
    try:
        check = check_start(surveyed(session.whole_provider, surveys), state, node.name)
    except DataDamaged as error:
        yield from startup.explain_damage(state, row, Damage(node.name, error.message, error.is_database))
        return
    has_files = check.held is not None and not check.held.empty
    # Intact data that cannot start at all is held back by a setting, which has its own check.
    if check.is_unread:
        yield not_checked(
            "lost data", f"{row.name}: its data directory is not accessible on the host", row.key
        )
    elif check.problem and (check.overridable or not has_files):
        yield data_loss.lost_data(state, row, check.problem, check.hint, has_files)


def _hanging(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Find out why a member that runs does not answer: it has no file descriptors left, or it is blocked."""
    stopped = row.node is not None and row.node.run_state.cannot_answer
    if row.state is not State.DOWN or stopped or row.member is None or state.leader_id is None:
        return
    log = session.logs.log_tail(row.node.name, _LAST_LINES) if session.logs and row.node else ()
    metrics = b""
    timed_out = False
    # A member that serves no metrics is down, which is already reported.
    with suppress(EtcdtuiError):
        metrics = session.reader(row.endpoint).metrics(state.scaled(_CONNECT_TIMEOUT)).metrics
    if metrics:
        try:
            session.reader(row.endpoint).status(state.scaled(_CONNECT_TIMEOUT))
        except EtcdtuiError as error:
            timed_out = isinstance(error, DeadlineExceeded)
    yield from stuck.hanging(row, log, metrics, timed_out)


def _stale_term(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    """Poll a member in an old raft term again, after it has had time to notice that it is cut off."""
    before = row.reading.answer
    leadership = state.leadership
    if before is None or leadership is None or not before.leader or before.raft_term >= leadership[0]:
        return
    if row in cut_off(state) and state.is_ours(before):
        wait = stuck.step_down_time(state, row)
        after = None
        if wait <= _MAX_STEP_DOWN_WAIT:
            session.tasks.closed.wait(wait)
            after = session.reader(row.endpoint).status(state.scaled(_CONNECT_TIMEOUT))
        yield from stuck.stale_term(row, before, after, leadership[0], wait)


def _member_lists(session: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Compare the member lists of all endpoints. A difference must persist: a change may be in progress."""
    rows = [row for row, _ in state.answering]
    if len(rows) < 2 or not state.members_known:
        return ()

    def read(row: EndpointRow) -> tuple[str, tuple[Member, ...]]:
        return row.name, session.reader(row.endpoint).member_list(state.scaled(_CONNECT_TIMEOUT))

    differences: tuple[Finding, ...] = ()
    for pause in (0.0, _MEMBER_CHANGE_TIMEOUT):
        session.tasks.closed.wait(pause)
        lists = {
            name: members for name, members in parallel("members", read, rows) if not is_proxy_list(members)
        }
        if not (differences := tuple(consistency.compare_member_lists(state, lists))):
            break
    return differences


def _log(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    source = session.logs
    if source is not None and row.node is not None:
        lines = list(map(without_secrets, source.log_tail(row.node.name, LINES)))
        yield from log_findings(state, row, read_log(state, row, lines))


def _api_servers(session: OpenCluster, state: ClusterState, row: EndpointRow) -> Iterable[Finding]:
    node = row.node
    provider = session.provider
    if node is None or node.run_state is RunState.UNKNOWN or state.is_foreign(row):
        return
    if provider.inspector.dependents is None:
        return

    for server in provider.inspector.dependents(node.name):
        if server.is_pod:
            continue
        yield api_servers.readiness(row, server)
        if (server.readiness is Readiness.NOT_READY or server.was_denied) and node.run_state.may_serve:
            yield from filter(None, [explain_server(session, state, row, server)])


def _earlier_revision(_: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Compare the revision with the highest one of the last day, and store it for the next run."""
    leader = state.leader_row
    status = leader.reading.answer if leader is not None else None
    if status is None or state.cluster_id is None:
        return
    path = paths.of_profile("revisions", record_name(f"{state.cluster_id:x}", state), ".json")
    file = StateFile(path, tuple[int, int, float], IfUnreadable.KEPT)

    stored = file.read()
    if isinstance(stored, Unknown):
        yield not_checked("restored data", stored.reason)
        return
    if stored is not None:
        revision, index, when = stored
        if restored := list(data_loss.restored_data(status, revision, index, state.wall_time - when)):
            yield from restored
            return
    file.save((status.revision, status.raft_index, state.wall_time))


def _records(session: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Report the unreadable records that other checks depend on."""
    yield from (not_checked("lost data", problem) for problem in held_before.unreadable(state))
    if session.snapshots.every:
        stored = state_file(record_name(session.profile, state)).read()
        if isinstance(stored, Unknown):
            yield not_checked("backups", stored.reason)


def _alert_deliveries(session: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Report `on_finding` targets that a console or recorder on this machine failed to notify."""
    return map(
        environment.failed_alert, failed_deliveries(record_name(session.profile, state), session.on_finding)
    )


SOURCES = (
    FactSource("alerts", _alert_deliveries, per_row=False),
    FactSource("records", _records, per_row=False),
    FactSource("logs", _log, timeout=FACTS_TIMEOUT),
    FactSource("lost data", _data, timeout=3 * FACTS_TIMEOUT, takes_surveys=True),
    FactSource("newer data", find_newer_data, per_row=False, timeout=FACTS_TIMEOUT),
    FactSource("stuck member", _hanging),
    FactSource("stuck member", _stale_term),
    FactSource("membership", _member_lists, per_row=False),
    FactSource(api_servers.CHECK, _api_servers, timeout=_API_SERVER_TIMEOUT),
    FactSource(api_servers.ACCESS, find_lockout, per_row=False, timeout=_API_SERVER_TIMEOUT),
    FactSource("flood", find_flood, per_row=False),
    FactSource("restored data", _earlier_revision, per_row=False),
)
