"""Health check: `etcdctl endpoint health` for every endpoint, and findings about the cluster.

The semantics are those of ``etcdctl/ctlv3/command/ep_command.go``: a linearizable Get of the key "health";
no error and ErrPermissionDenied are healthy; from 3.5.0 on the alarms are listed, and any of them, of
whichever member, makes the endpoint unhealthy.
"""

import time
from collections.abc import Callable
from functools import partial

from etcdtui.errors import DeadlineExceeded, EtcdError, EtcdtuiError, ExecTimedOut, ProviderError, Unreachable
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_from_learner, is_permission_denied, is_transient, verbatim_message
from etcdtui.model.cluster import Alarm, ClusterState, EndpointRow, Route, State
from etcdtui.model.findings import findings
from etcdtui.model.findings.base import not_checked
from etcdtui.model.findings.versions import merge_known_issues
from etcdtui.model.health import EndpointHealth, Finding, HealthReport
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.state.availability import WAITS_FOR_PEERS, Absence, waits_for_peers
from etcdtui.model.text import about, sanitize
from etcdtui.model.verdict import judge
from etcdtui.providers.base import Provider
from etcdtui.tasks import run_all

DIAL_TIMEOUT = 2.0
COMMAND_TIMEOUT = 5.0
"""etcdctl's defaults, in seconds."""
LEARNER_NOTE = "learner: cannot serve linearizable reads"
HIDDEN_NOTE = "not checked: unreachable from here"
_UNFINISHED = "etcdtui did not finish the read in time"
_REDIAL_INTERVAL = 0.1
"""Seconds between two attempts while the endpoint is not connected."""
_RETRY_INTERVAL = 0.025
"""Seconds between two attempts while there is no leader, the same as in etcd's client."""
_DEADLINE = "context deadline exceeded"
"""etcdctl's message for a request that timed out."""


def check(
    state: ClusterState,
    reader_of: Callable[[str], EtcdReader],
    *,
    dial_timeout: float = DIAL_TIMEOUT,
    timeout: float = COMMAND_TIMEOUT,
    wall_time: float,
    on_result: Callable[[EndpointHealth], object] = bool,
) -> HealthReport:
    """Check all endpoints in parallel, within dial_timeout + timeout seconds.

    Args:
        reader_of: returns the connection for a row's endpoint URL; may raise EtcdtuiError.
        dial_timeout: seconds to retry while an endpoint refuses the connection.
        timeout: seconds for the reads of one endpoint, like etcdctl's --command-timeout.
        wall_time: the report's timestamp, in Unix seconds.
        on_result: called from another thread with each endpoint's result as soon as it is available.
    """
    endpoints, skipped = check_endpoints(state, reader_of, dial_timeout, timeout, on_result)
    return report_of(state, endpoints, skipped, wall_time)


def check_endpoints(
    state: ClusterState,
    reader_of: Callable[[str], EtcdReader],
    dial_timeout: float,
    timeout: float,
    on_result: Callable[[EndpointHealth], object],
) -> tuple[tuple[EndpointHealth, ...], tuple[Finding, ...]]:
    """Return the health of each endpoint, and a finding for each one that could not be checked."""
    rows = [row for row in state.rows if row.endpoint]
    results: dict[str, EndpointHealth] = {}
    unreached: list[Finding] = []

    def run(row: EndpointRow) -> None:
        try:
            result = _check_row(row, state, reader_of, dial_timeout, timeout)
        except (ProviderError, ExecTimedOut) as error:
            # The way to the member has failed, which says nothing about the member.
            reason = sanitize(error.message)
            unreached.append(not_checked("members", about(row.name, reason)))
            result = EndpointHealth(row.endpoint, row.name, None, note=f"not checked: {reason}")
        results[row.endpoint] = result
        on_result(result)

    run_all((partial(run, row) for row in rows), "health", dial_timeout + timeout + 0.5)
    # Threads that are overdue must not change the results any more.
    finished = dict(results)
    endpoints = tuple(finished.get(row.endpoint) or _unfinished(row) for row in rows)
    unknown = (row for row in rows if row.endpoint not in finished and row.state is not State.DOWN)
    late = (not_checked("members", f"{row.name}: {_UNFINISHED}") for row in unknown)
    return endpoints, (*late, *unreached)


def report_of(
    state: ClusterState, endpoints: tuple[EndpointHealth, ...], skipped: tuple[Finding, ...], wall_time: float
) -> HealthReport:
    """Return the report. The verdict decides on the members whose endpoint could not be checked."""
    unchecked = {item.endpoint for item in endpoints if item.health is None and not item.is_learner}
    unseen = tuple(
        sanitize(f"{row.name}: {row.reading.reason or 'it does not follow the leader'}")
        for row, absence in judge(state).missing
        if row.endpoint in unchecked or (absence is Absence.UNREACHABLE and not row.endpoint)
    )
    return HealthReport(endpoints, (*findings(state), *skipped), wall_time, unseen=unseen, state=state)


def _unfinished(row: EndpointRow) -> EndpointHealth:
    """Fall back on the poll: a read that outlasts its own deadline was delayed on this machine."""
    if row.state is State.DOWN:
        return EndpointHealth(row.endpoint, row.name, health=False, error=_DEADLINE)
    return EndpointHealth(row.endpoint, row.name, None, note=f"not checked: {_UNFINISHED}")


def add_provider_findings(
    polled: tuple[Finding, ...], provider: Provider, state: ClusterState
) -> tuple[Finding, ...]:
    """Return the polled findings plus the provider's findings. Known issues are merged into one finding."""
    try:
        provider_findings = provider.observer.findings(state)
    except EtcdtuiError as error:
        provider_findings = (not_checked("nodes", str(error)),)
    return merge_known_issues((*polled, *provider_findings))


def _check_row(
    row: EndpointRow,
    state: ClusterState,
    reader_of: Callable[[str], EtcdReader],
    dial_timeout: float,
    timeout: float,
) -> EndpointHealth:
    if row.reading.route is Route.HIDDEN:
        return EndpointHealth(row.endpoint, row.name, None, note=HIDDEN_NOTE)
    if row.is_pending and state.timed_out:
        return EndpointHealth(row.endpoint, row.name, None, note=f"not checked: {row.reading.reason}")
    try:
        reader = reader_of(row.endpoint)
    except EtcdtuiError as exc:
        return EndpointHealth(row.endpoint, row.name, health=False, error=str(exc))

    if row.node is not None and row.node.run_state.has_ended:
        # It is still asked once, but a refused connection is no reason to wait.
        dial_timeout = 0
    took, error = _with_retries(lambda left: reader.get(b"health", left), dial_timeout, timeout)
    if error is not None and not is_permission_denied(error):
        if is_from_learner(error):
            return EndpointHealth(row.endpoint, row.name, None, note=LEARNER_NOTE, is_learner=True)
        message = WAITS_FOR_PEERS if waits_for_peers(state, row) else _message(error)
        return EndpointHealth(row.endpoint, row.name, health=False, took=took, error=message)
    note = "permission denied for the key; quorum confirmed" if error is not None else ""
    alarm = _alarm_error(reader, timeout - took) if _lists_alarms(row, state) else ""
    return EndpointHealth(row.endpoint, row.name, not alarm, took, alarm, note)


def _with_retries(
    read: Callable[[float], object], dial_timeout: float, timeout: float
) -> tuple[float, EtcdError | None]:
    """Call `read` with the seconds that are left, and return its duration and its error.

    As etcd's own client does (``client/v3/retry.go``), a read is retried until the timeout during an
    election, and until the dial timeout if the connection is refused. The duration includes the retries.
    """
    began = time.monotonic()
    while True:
        left = began + timeout - time.monotonic()
        try:
            read(max(left, 0.001))
        except ExecTimedOut:
            raise
        except EtcdError as exc:
            took = time.monotonic() - began
            if isinstance(exc, Unreachable):
                pause = _REDIAL_INTERVAL
                until = dial_timeout
            elif is_transient(exc):
                pause = _RETRY_INTERVAL
                until = timeout
            else:
                return took, exc
            if took + pause >= until:
                return took, exc
            time.sleep(pause)
        else:
            return time.monotonic() - began, None


def _lists_alarms(row: EndpointRow, state: ClusterState) -> bool:
    """Return whether the server is 3.5.0 or newer, or its version unknown."""
    statuses = [row.reading.status] if row.reading.status is not None else list(state.answers)
    versions = [v for v in (parse_version(status.version) for status in statuses) if v is not None]
    return not versions or max(versions) >= (3, 5, 0)


def _alarm_error(reader: EtcdReader, timeout: float) -> str:
    """Return etcdctl's message about active alarms; empty if there are none."""
    alarms: list[Alarm] = []
    _, error = _with_retries(lambda left: alarms.extend(reader.alarms(left)), 0, timeout)
    if error is not None:
        return "Unable to fetch the alarm list"
    return "Active Alarm(s): " + "".join(f"{sanitize(alarm.kind)} " for alarm in alarms) if alarms else ""


def _message(error: EtcdError) -> str:
    if isinstance(error, DeadlineExceeded):
        return _DEADLINE
    return verbatim_message(error) or str(error)
