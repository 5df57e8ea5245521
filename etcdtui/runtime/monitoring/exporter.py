"""Serves metrics for Prometheus: only the facts that etcd's own metrics lack."""

import contextlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from prometheus_client import CollectorRegistry, start_http_server
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.resolution import missing_voters
from etcdtui.model.observed.facts import CertificateFact
from etcdtui.model.state.availability import Service
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.runtime.monitoring.recorder import Recorder
from etcdtui.runtime.session import Session

METRICS = {
    "last_poll_timestamp_seconds": "Unix time of the last poll, or 0 before the first.",
    "opened_timestamp_seconds": "Unix time at which this process has opened the cluster.",
    "job_failing": "1 while a job of `record` fails, and 0 while it works.",
    "verdict": "1 for the current verdict on the cluster, and 0 for the others.",
    "planned_work": "1 while a running plan explains every member that is down.",
    "missing_voters": "The number of voters that are not seen to serve. Absent without a member list.",
    "findings": "The number of findings, without passed checks and the effects of other findings.",
    "last_snapshot_timestamp_seconds": "Unix time of the last good snapshot, or 0 if there is none.",
    "snapshot_interval_seconds": "The interval of scheduled snapshots.",
    "certificate_expiry_timestamp_seconds": "Unix time of the first expiry, by member and role.",
}
"""The help text of each gauge, by its name without ``etcdtui_``."""

_Sample = tuple[str, dict[str, str], float]


@contextlib.contextmanager
def exporting(recorders: Mapping[str, Recorder], host: str, port: int) -> Iterator[None]:
    """Answer scrapes from the latest polls, without any request to a cluster. Raises UsageError."""
    registry = CollectorRegistry()
    registry.register(_Clusters(recorders))
    try:
        server, _ = start_http_server(port, host, registry)
    except (OSError, UnicodeError) as error:
        reason = getattr(error, "strerror", None) or "invalid host name"
        text = f"--listen: cannot listen on port {port} of {sanitize(host)}: {reason}"
        raise UsageError(text, "choose another port or address") from None

    with server:
        try:
            yield
        finally:
            server.shutdown()


class _Clusters(Collector):
    def __init__(self, recorders: Mapping[str, Recorder]) -> None:
        self._recorders = recorders

    def collect(self) -> Iterable[GaugeMetricFamily]:
        gauges = {name: GaugeMetricFamily(f"etcdtui_{name}", text) for name, text in METRICS.items()}
        for cluster, recorder in self._recorders.items():
            for name, labels, value in (*_own_state(recorder), *_samples(recorder.session)):
                gauges[name].add_sample(gauges[name].name, {"cluster": sanitize(cluster), **labels}, value)
        return gauges.values()


def _own_state(recorder: Recorder) -> Iterator[_Sample]:
    if recorder.session is not None:
        yield "opened_timestamp_seconds", {}, recorder.opened_at
    if recorder.jobs is not None:
        for job, error in recorder.jobs.errors.items():
            yield "job_failing", {"name": job.value}, bool(error)


def _samples(session: Session | None) -> Iterator[_Sample]:
    if session is None or not session.state().seq:
        yield "last_poll_timestamp_seconds", {}, 0
        return

    state = session.state()
    yield "last_poll_timestamp_seconds", {}, state.wall_time
    yield from _health(state)
    yield from _expiries(session.diagnosis.certificates())

    if session.snapshots.every:
        yield "snapshot_interval_seconds", {}, session.snapshots.every
    if state.backups is not None:
        yield "last_snapshot_timestamp_seconds", {}, state.backups.saved_at or 0


def _health(state: ClusterState) -> Iterator[_Sample]:
    for service in Service:
        yield "verdict", {"verdict": service.name.lower()}, judge(state).service is service
    yield "planned_work", {}, state.as_planned
    if state.members_known:
        yield "missing_voters", {}, len(missing_voters(state))

    counts: Counter[tuple[str, str, str]] = Counter()
    for finding in findings(state):
        if finding.severity is not Severity.OK and not finding.follows:
            counts[finding.check, str(finding.code), finding.severity.value] += 1
    for (check, code, severity), count in counts.items():
        yield "findings", {"check": check, "code": code, "severity": severity}, count


def _expiries(facts: Iterable[CertificateFact]) -> Iterator[_Sample]:
    times: dict[tuple[str, str], list[float]] = {}
    for fact in facts:
        if fact.certificate is not None:
            place = (sanitize(fact.member, 100), fact.role.short)
            times.setdefault(place, []).append(fact.certificate.not_after)

    for (member, role), ends in times.items():
        yield "certificate_expiry_timestamp_seconds", {"member": member, "role": role}, min(ends)
