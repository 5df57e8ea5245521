"""Reads what Kubernetes knows about the pods of a StatefulSet. Only a diagnosis does that, never a poll."""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.findings.pod_reasons import BACKING_OFF, STARTING, Source, find_reason
from etcdtui.model.kubernetes.pods import (
    Container,
    KubeletProbe,
    Manifest,
    PendingClaim,
    Pod,
    PodEvent,
    Service,
    Workload,
)
from etcdtui.model.redaction import without_secrets
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.websocket import execute
from etcdtui.providers.kube.statefulset.observe.events import list_events
from etcdtui.providers.kube.statefulset.observe.resources import (
    Json,
    container_of,
    matches,
    options,
    selector_text,
    sources_at,
)
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, is_ready, timestamp_of
from etcdtui.providers.kube.statefulset.ownership.helm_release import read_release
from etcdtui.providers.kube.statefulset.ownership.helm_values import is_bitnami
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.password_secret import root_password_sources

_EXEC_TIMEOUT = 4.0
_LOG_LINES = 5
_SEARCH_DOMAIN = re.compile(r"^search\b.*?\ssvc\.([\w.-]*\w)", re.MULTILINE)
_CHART_VERSION = re.compile(r"-(\d+)\.(\d+)\.\d")
_PROBES = ("startupProbe", "livenessProbe", "readinessProbe")


def read_pods(provider: KubeProviderBase) -> dict[str, Pod]:
    """Return the wanted pods that are not simply terminating. Raises ProviderError."""
    reader = provider.reader()
    state = provider.state()
    data = reader.api.get(reader.set_path)
    listed = attempt(lambda: list(list_events(reader.api, f"{reader.core}/events")))
    events = [] if isinstance(listed, Unknown) else listed
    services = attempt(lambda: tuple(_services(provider, state)))
    unread = "; ".join(answer.reason for answer in (listed, services) if isinstance(answer, Unknown))
    workload = replace(describe_workload(state, data), services=services, unread=unread)
    pods = describe_pods(state, data, workload, events)
    if all(pod.is_healthy for pod in pods.values()):
        return pods
    workload = _with_surroundings(provider, data, workload, list(pods.values()))
    return {name: _with_logs(provider, replace(pod, workload=workload)) for name, pod in pods.items()}


def describe_workload(state: StatefulSetState, data: Json) -> Workload:
    etcd = state.etcd
    owner = ""
    if etcd.owners:
        owner = f"the {'values' if etcd.owners[0].is_helm else 'source'} of {etcd.owners[0].name}"
    prefix = Unknown("the release was not read") if owner and is_bitnami(etcd.template) else None
    references = (
        (entry.get("valueFrom") or {}).get("secretKeyRef")
        for entry in etcd.template.get("env") or ()
        if re.search("PASS|USER", entry["name"])
    )
    secret = next(filter(None, references), None)
    chart = _CHART_VERSION.search((data["metadata"].get("labels") or {}).get("helm.sh/chart", ""))
    resources = etcd.template.get("resources")
    # Newer charts mount the password as a file.
    password = (secret["name"], secret["key"]) if secret else next(root_password_sources(data), None)
    manifest = Manifest(
        etcd.namespace,
        etcd.name,
        etcd.container,
        owner,
        prefix,
        chart_version=tuple(map(int, chart.groups())) if chart else (),
        resources=json.dumps(resources, separators=(",", ":")) if resources else "",
        is_down=sum(map(is_ready, state.pods.values())) < quorum_of(etcd.size),
        cluster=etcd.kubectl,
    )
    return Workload(
        manifest,
        data["spec"].get("serviceName") or "",
        etcd.selector,
        is_ordered=etcd.in_order,
        rolls_out=not etcd.on_delete and not etcd.partition,
        password_secret=password,
    )


def describe_pods(
    state: StatefulSetState, data: Json, workload: Workload, events: Sequence[Json]
) -> dict[str, Pod]:
    """Reduce the objects to facts. Sends no requests."""
    pods = {}
    paths = (path for name in FILE_KINDS for path in options(container_of(data), name))
    sources = {path: tuple(sources_at(data, path)) for path in paths}
    for name in state.etcd.wanted:
        pod = state.pods.get(name)
        spec = (pod or data["spec"]["template"])["spec"]
        bare = _with_spec(Pod(name, workload, tls_sources=sources), state, spec)
        if pod is None:
            error = _creation_error(name, events_of(events, data))
            ends = events_of(events, {"metadata": {"name": name, "uid": ""}})
            pods[name] = replace(bare, waits_for=state.waits_for(name), not_created=error, events=ends)
        elif not pod["metadata"].get("deletionTimestamp") or _ended(pod):
            pods[name] = _with_status(bare, state, pod, events)
    return pods


def _ended(pod: Json) -> PodEvent | None:
    status = pod.get("status") or {}
    if status.get("phase") not in ("Failed", "Succeeded") or not status.get("reason"):
        return None
    return PodEvent(status["reason"], _cleaned(status.get("message")), 0.0)


def _cleaned(message: object) -> str:
    return without_secrets(" ".join(str(message or "").split()))


def _creation_error(pod: str, events: Sequence[PodEvent]) -> str:
    """Return the error of the controller's last attempt to create a pod or its PVCs."""
    for event in reversed(events):
        if f"Pod {pod} " in event.message:  # text of Kubernetes
            return event.message.partition("failed error: ")[2]  # text of Kubernetes
    return ""


def _with_spec(bare: Pod, state: StatefulSetState, spec: Json) -> Pod:
    etcd = state.etcd
    container: Json = next((entry for entry in spec["containers"] if entry["name"] == etcd.container), {})
    security = {**(spec.get("securityContext") or {}), **(container.get("securityContext") or {})}
    policy = spec.get("dnsPolicy", "ClusterFirst")
    on_host = bool(spec.get("hostNetwork"))
    has_hook = any((entry.get("lifecycle") or {}).get("preStop") for entry in spec["containers"])
    return replace(
        bare,
        claims=etcd.pvc_names(bare.name),
        probes={kind: _probe(container[kind], container) for kind in _PROBES if container.get(kind)},
        requests=(container.get("resources") or {}).get("requests") or {},
        mounts={mount.path: mount.kind for mount in etcd.mounts},
        user=security.get("runAsUser"),
        fs_group=security.get("fsGroup"),
        uses_host_network=on_host,
        uses_cluster_dns=policy != "Default" and not (on_host and policy == "ClusterFirst"),
        keeps_data=not state.unread_files and not state.loss_with_pod(bare.name),
        has_hooks=has_hook or etcd.scripted,
    )


def _with_status(bare: Pod, state: StatefulSetState, pod: Json, events: Sequence[Json]) -> Pod:
    status = pod.get("status") or {}
    conditions = {condition.get("type"): condition for condition in status.get("conditions") or ()}
    scheduled = conditions.get("PodScheduled", {})
    pvcs = {} if isinstance(state.pvcs, Unknown) else state.pvcs
    pending = (pvcs[name] for name in bare.claims if name in pvcs)
    return replace(
        bare,
        created_at=timestamp_of(pod["metadata"].get("creationTimestamp")) or 0.0,
        address=status.get("podIP") or "",
        is_ready=is_ready(pod),
        is_outdated=bare.name in state.outdated,
        not_scheduled=scheduled.get("message") or "" if scheduled.get("status") == "False" else "",
        containers=tuple(_containers(pod, events)),
        events=events_of(events, pod),
        ended=_ended(pod),
        pending_claims=tuple(
            PendingClaim(
                pvc["metadata"]["name"],
                (pvc.get("spec") or {}).get("storageClassName") or "",
                next((event.message for event in reversed(events_of(events, pvc))), ""),
            )
            for pvc in pending
            if (pvc.get("status") or {}).get("phase") == "Pending"
        ),
    )


def events_of(events: Sequence[Json], subject: Json) -> tuple[PodEvent, ...]:
    """Return the events of an object, oldest first. A pod that has ended is replaced by another object."""
    meta = subject["metadata"]
    matching = []
    for event in events:
        about = event.get("involvedObject") or {}
        reason = event.get("reason", "")
        is_namesake = about.get("name") == meta["name"] and about.get("kind", "Pod") == "Pod"
        if about.get("uid") == meta.get("uid") or (is_namesake and find_reason(Source.POD, reason)):
            series = (event.get("series") or {}).get("lastObservedTime")
            at = timestamp_of(series or event.get("lastTimestamp") or event.get("eventTime")) or 0.0
            matching.append(PodEvent(reason, _cleaned(event.get("message")), at))
    return tuple(sorted(matching, key=lambda event: event.at))


def _containers(pod: Json, events: Sequence[Json]) -> Iterator[Container]:
    for key, is_init in (("initContainer", True), ("container", False)):
        statuses = {
            reported["name"]: reported for reported in (pod.get("status") or {}).get(f"{key}Statuses") or ()
        }
        for spec in pod["spec"].get(f"{key}s") or ():
            status = statuses.get(spec["name"], {})
            current = status.get("state") or {}
            waiting = current.get("waiting") or {}
            ended = current.get("terminated") or (status.get("lastState") or {}).get("terminated") or {}
            is_explained = waiting.get("reason") not in (None, BACKING_OFF, *STARTING)
            path = f"spec.{key}s{{{spec['name']}}}"
            own = [event for event in events if (event.get("involvedObject") or {}).get("fieldPath") == path]
            kills = [
                kill for kill in events_of(own, pod) if find_reason(Source.KILL, kill.reason, kill.message)
            ]
            yield Container(
                spec["name"],
                spec.get("image", ""),
                is_init,
                bool(status.get("ready")),
                status.get("restartCount", 0),
                waiting.get("reason") or "",
                _cleaned((waiting if is_explained else ended).get("message")),
                timestamp_of((current.get("running") or {}).get("startedAt")),
                ended.get("reason") or "",
                ended.get("exitCode"),
                timestamp_of(ended.get("finishedAt")) or 0.0,
                is_sidecar=is_init and spec.get("restartPolicy") == "Always",
                has_started=bool(status.get("started")),
                last_kill=kills[-1] if kills else None,
            )


def _port(port: int | str, container: Json) -> int | str:
    """Return the number of a named port, or the name if the container has no such port."""
    numbers = {
        declared.get("name"): declared.get("containerPort") for declared in container.get("ports") or ()
    }
    return numbers.get(port) or port


def _probe(probe: Json, container: Json) -> KubeletProbe:
    http = probe.get("httpGet") or {}
    failures = probe.get("periodSeconds", 10) * probe.get("failureThreshold", 3)
    return KubeletProbe(
        _port(http.get("port", 0), container),
        http.get("scheme", "HTTP") if http else "",
        http.get("path", ""),
        probe.get("timeoutSeconds", 1),
        probe.get("initialDelaySeconds", 0) + failures,
    )


def _services(provider: KubeProviderBase, state: StatefulSetState) -> Iterator[Service]:
    reader = provider.reader()
    etcd = state.etcd
    labels = [etcd.labels, *(pod["metadata"].get("labels") or {} for pod in state.pods.values())]
    for service in reader.api.get(f"{reader.core}/services").get("items") or ():
        name = service["metadata"]["name"]
        spec = service["spec"]
        selector = {"matchLabels": spec["selector"]} if spec.get("selector") else None
        selects = any(matches(selector, pod_labels) for pod_labels in labels)
        ports = (port for port in spec.get("ports") or () if port.get("port") == etcd.client_port)
        target = next((_port(port.get("targetPort", port["port"]), etcd.template) for port in ports), None)
        is_empty = False
        if selector and target and not selects and name.startswith(etcd.name):
            query: dict[str, str | int] = {"labelSelector": selector_text(selector)}
            is_empty = not reader.api.get(f"{reader.core}/pods", query).get("items")
        is_headless = spec.get("clusterIP") == "None"
        publishes = bool(spec.get("publishNotReadyAddresses"))
        yield Service(name, is_headless, publishes, selector_text(selector), selects, target, is_empty)


def _with_surroundings(
    provider: KubeProviderBase, data: Json, workload: Workload, pods: Sequence[Pod]
) -> Workload:
    """Add the facts that only make advice more precise. Each may be forbidden."""
    reader = provider.reader()
    manifest = workload.manifest

    def names(path: str, applies: Callable[[Json], bool]) -> tuple[str, ...]:
        listed = attempt(lambda: reader.api.get(path).get("items") or ())
        items = () if isinstance(listed, Unknown) else listed
        return tuple(item["metadata"]["name"] for item in items if applies(item))

    if manifest.chart_prefix is not None and (release := read_release(reader.api, data["metadata"])):
        workload = replace(workload, manifest=manifest._replace(chart_prefix=release.prefix))
    if any(pod.pending_claims for pod in pods):
        workload = replace(workload, storage_classes=names("/apis/storage.k8s.io/v1/storageclasses", bool))
    for pod in [pod for pod in pods if pod.etcd and pod.etcd.started_at and pod.uses_cluster_dns][:1]:
        with suppress(EtcdtuiError):
            resolver = execute(provider.container(pod.name), ["cat", "/etc/resolv.conf"], _EXEC_TIMEOUT)
            if domain := _SEARCH_DOMAIN.search(resolver.out):
                workload = replace(workload, cluster_domain=domain[1])
    labels = provider.state().etcd.labels
    path = f"/apis/networking.k8s.io/v1/namespaces/{reader.namespace}/networkpolicies"
    policies = names(path, lambda policy: matches(policy["spec"].get("podSelector") or {}, labels))
    return replace(workload, policies=policies)


def _with_logs(provider: KubeProviderBase, pod: Pod) -> Pod:
    """Add the last log line of each container that is not ready. etcd's own log is read elsewhere."""
    reader = provider.reader()

    def with_line(container: Container) -> Container:
        if container.has_run and not container.is_ready and container.name != pod.manifest.container:
            with suppress(EtcdtuiError):
                query: dict[str, str | int] = {"container": container.name, "tailLines": _LOG_LINES}
                lines = reader.api.lines(f"{reader.core}/pods/{pod.name}/log", query, _EXEC_TIMEOUT)
                last = [line.decode(errors="replace").strip() for line in lines if line.strip()][-1:]
                return container._replace(last_line=without_secrets("".join(last)))
        return container

    return replace(pod, containers=tuple(map(with_line, pod.containers)))
