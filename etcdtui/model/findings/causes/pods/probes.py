"""Finds the probes of the kubelet that kill a working etcd, or keep its pod from being ready."""

import re
from collections.abc import Iterator

from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.causes.pods.common import cost_of_unready, of_pod
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import plural

_LOGIN_REJECTED = "invalid user ID or password"
_CANNOT_WORK = re.compile(
    r"(?i)EOF|malformed HTTP|HTTP response to HTTPS|statuscode: 4|tls: |x509|not found|no such file"
    r"|user name is empty|permission denied|invalid user ID|unknown (flag|command)|strconv|port .* not"
)
"""The errors of a probe that would fail with a healthy member too."""
_TIMED_OUT = re.compile(r"timed out|Timeout exceeded")
_PATHS = ("/health", "/livez", "/readyz", "/version", "/metrics")
_METRICS_PORT = 2381


def _error(pod: Pod, kind: str) -> str:
    """Return the most telling failure. A probe also fails while etcd starts or shuts down."""
    prefix = f"{kind.capitalize()} probe "
    errors = [event.message for event in pod.events]
    errors = [
        message.partition(": ")[2] for message in errors if message.startswith(prefix)
    ]  # text of Kubernetes
    ranking = sorted(
        errors, key=lambda message: (_LOGIN_REJECTED in message, "connection refused" not in message)
    )
    return ranking[-1] if ranking else ""


@of_pod
def wrong_probe(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report the kills of a member that had served, unless its probe rightly found it unhealthy."""
    kind = incident.killing_probe(row)
    if not kind or incident.state.alarms or not (incident.serves(row) or incident.good_start(row)):
        return None
    is_healthy = incident.serves(row) and quorum_status(incident.state).has_quorum
    return _kills(incident, row, pod, kind) if is_healthy or _CANNOT_WORK.search(_error(pod, kind)) else None


@of_pod
def _any_kills(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    kind = incident.killing_probe(row)
    return _kills(incident, row, pod, kind) if kind else None


def impatient_probes(search: Search) -> Iterator[Cause]:
    """Report the other kills. A probe rightly fails during an alarm, or an outage that has another cause."""
    has_cause = search.explained or search.incident.with_code(Code.SCALED_DOWN)
    if not search.incident.state.alarms and not (search.others_wait and has_cause):
        yield from filter(None, (_any_kills(search.incident, row) for row in search.open_rows))


def _kills(incident: Incident, row: EndpointRow, pod: Pod, kind: str) -> Cause:
    error = _error(pod, kind)
    restarts = pod.etcd.restarts if pod.etcd else 0
    step, edits = _advice(incident, row, pod, kind, error)
    return Cause(
        Code.PROBE_KILLS,
        kind,
        (row,),
        f"the kubelet kills {row.name} because its {kind} probe fails ({plural(restarts, 'restart')}): "
        + _quoted(error),
        "etcd did not exit on its own, so restarting or replacing the member does not help.",
        (step,),
        needs_restart=edits,
        explains=tuple(incident.problems("elections")),
    )


@of_pod
def never_ready(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a readiness probe that fails although etcd works."""
    probe = pod.probes.get("readinessProbe")
    error = _error(pod, "readiness")
    etcd = pod.etcd
    if probe is None or not error or etcd is None or etcd.is_ready or etcd.started_at is None:
        return None
    works = row.state is State.NOT_PERMITTED or (
        incident.serves(row) and quorum_status(incident.state).has_quorum and not incident.state.alarms
    )
    is_overdue = incident.state.wall_time - etcd.started_at > probe.patience
    is_learner = row.member is not None and row.member.is_learner
    if _LOGIN_REJECTED not in error and (
        is_learner or not works or not (is_overdue or _CANNOT_WORK.search(error))
    ):
        return None
    step, edits = _advice(incident, row, pod, "readiness", error)
    return Cause(
        Code.PROBE_FAILS,
        "readiness",
        (row,),
        f"pod {pod.name} is not ready because its readiness probe fails: {_quoted(error)}",
        cost_of_unready(pod),
        (step,),
        needs_restart=edits,
    )


def _quoted(error: str) -> str:
    """etcdctl logs its retries before the error."""
    if _LOGIN_REJECTED in error:
        return f"etcd rejects its password ({_LOGIN_REJECTED})"
    return error if len(error) <= 300 else f"…{error[-300:]}"


def _advice(incident: Incident, row: EndpointRow, pod: Pod, kind: str, error: str) -> tuple[str, bool]:
    """Return the step, and whether the pods have to be replaced afterwards."""
    manifest = pod.manifest
    field = f"{kind}Probe"
    if _LOGIN_REJECTED in error:
        name, key = pod.workload.password_secret or ("", "")
        place = f"the key {key} of Secret {name}" if name else "the Secret that the probe uses"
        step = f"the volume still has the earlier password: put that into {place}"
        if name:
            step += f", in base64 ({manifest.kubectl('edit', 'secret', name)})"
        if manifest.chart_prefix is not None:
            # Argo CD renders the chart without a cluster, so there the value overwrites the Secret.
            step += ". Correct `auth.rbac.rootPassword` too, but Helm ignores it while the Secret exists"
        return step, True
    probe, (scheme, port, setting) = pod.probes.get(field), _health_endpoint(incident, row)
    is_aimed = probe is not None and (probe.scheme, probe.port) == (scheme, port) and not setting
    is_aimed = is_aimed and probe is not None and probe.path.startswith(_PATHS)
    is_early = kind != "readiness" and not incident.serves(row) and not incident.good_start(row)
    if probe and not _CANNOT_WORK.search(error) and (is_aimed or not probe.scheme):
        if _TIMED_OUT.search(error) and not is_early:
            edit = f"raise `{field}.timeoutSeconds` (now {probe.timeout}) and `failureThreshold`"
            return manifest.change(edit, f"{field}.timeoutSeconds"), True
        if is_early or (is_aimed and kind != "readiness" and "connection refused" in error):
            edit = f"raise `{field}.initialDelaySeconds`, because etcd gets only {probe.patience} s to start"
            return manifest.change(edit, f"{field}.initialDelaySeconds"), True
    # A member must not be killed for a lost quorum or a full database.
    path = "/health" if kind == "readiness" else "/health?serializable=true&exclude=NOSPACE"
    edit = f'{setting}make `{field}` an `httpGet: {{path: "{path}", port: {port}, scheme: {scheme}}}`'
    return manifest.change(edit, f"custom{kind.capitalize()}Probe"), True


def _health_endpoint(incident: Incident, row: EndpointRow) -> tuple[str, int, str]:
    """Return a scheme and port that the kubelet can probe, and the edit that etcd needs for it, if any."""
    settings = incident.settings(row)
    needs_certificate = is_enabled(settings, "client-cert-auth") or bool(settings.get("trusted-ca-file"))
    for name in ("listen-metrics-urls", "listen-client-urls"):
        for url in split_urls(settings.get(name)):
            address = parse_address(re.sub(r"\$[({]?\w+[)}]?", "0.0.0.0", url))  # noqa: S104
            if (
                address
                and not is_loopback(address.url)
                and not (address.scheme == "https" and needs_certificate)
            ):
                return address.scheme.upper(), address.port, ""
    return "HTTP", _METRICS_PORT, f"give etcd `listen-metrics-urls=http://0.0.0.0:{_METRICS_PORT}`, and "
