"""Finds out whether a pod's Kubernetes node can stop and start it, and moves it away from a lost node."""

import itertools
import time
from collections.abc import Iterable, Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.notes import StepResult, warning
from etcdtui.model.state import comeback
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.polling import attempts
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError, Json, lines_of
from etcdtui.providers.kube.statefulset.data.helper_pod import helper_pod
from etcdtui.providers.kube.statefulset.observe.resources import selector_text
from etcdtui.providers.kube.statefulset.observe.state import (
    StatefulSetState,
    is_ready,
    node_problem_of,
    pod_state,
)
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.orchestration import Obstacle, Stuck
from etcdtui.providers.progress import report_progress

KUBELET_PROBE_TIMEOUT = 15.0
SCHEDULER_TIMEOUT = 120.0
UNSCHEDULABLE_PERIOD = 10.0
"""Seconds for which a rejected trial pod may still find a place, for example after another pod exits."""
MAX_NODES = 50
"""A volume that more Kubernetes nodes can mount is assumed to have a usable one."""
_CORDON = "node.kubernetes.io/unschedulable"
_POD_NAME = "statefulset.kubernetes.io/pod-name"
_PROVISIONERS = ("volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner")
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def _volumes_of(state: StatefulSetState, node: str) -> list[str]:
    claims = () if isinstance(state.pvcs, Unknown) else map(state.pvcs.get, state.etcd.pvc_names(node))
    return [name for claim in claims if (name := ((claim or {}).get("spec") or {}).get("volumeName"))]


def _terms(volume: Json) -> list[Json]:
    affinity = ((volume.get("spec") or {}).get("nodeAffinity") or {}).get("required") or {}
    return affinity.get("nodeSelectorTerms") or []


def _label_query(term: Json) -> str:
    """Leave out the comparisons of numbers, so that too many nodes are selected rather than too few."""
    rules = [rule for rule in term.get("matchExpressions") or () if rule["operator"] not in ("Gt", "Lt")]
    return selector_text({**term, "matchExpressions": rules})


def _deletion_problem(volume: Json) -> str:
    meta = volume.get("metadata") or {}
    return f"PersistentVolume {meta['name']} is being deleted" if "deletionTimestamp" in meta else ""


def _tolerates(rule: Json, taint: Json) -> bool:
    """Follows ``Toleration.ToleratesTaint`` in the API group core/v1."""
    is_named = all(rule.get(key, "") in ("", taint[key]) for key in ("key", "effect"))
    return is_named and (rule.get("operator") == "Exists" or rule.get("value", "") == taint.get("value", ""))


class Machines:
    """See `etcdtui.providers.parts.orchestration.Machines`."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    def obstacle(self, node: str, *, responds: bool, with_volumes: bool = True) -> Obstacle | None:
        state = self._client.state()
        pod = state.pods.get(node)
        status = pod_state(pod, state.etcd.container) if pod else None
        if status and status.node_problem:
            return Obstacle(Stuck.LOST, f"{node}: {status.node_problem}")
        if status and status.machine and not responds and (error := self._kubelet_error(node)):
            text = f"{node}: the kubelet of Kubernetes node {status.machine} does not respond ({error})"
            return Obstacle(Stuck.SILENT, text)
        volumes = _volumes_of(state, node) if with_volumes else []
        has_machine = bool(status and status.machine)
        for name in volumes:
            # A Role cannot grant access to volumes and Nodes. Then only a pending pod shows the problem.
            with suppress(ApiError):
                if problem := self._mount_problem(self._volume(name)):
                    return Obstacle(Stuck.PINNED, f"{node}: its volume {problem}", is_latent=has_machine)
        if status and volumes and status.waiting_reason == "Unschedulable":
            return Obstacle(Stuck.PENDING, f"{node} is {status.summary}")
        return None

    def placement_problems(self, node: str, data: Json, state: StatefulSetState) -> list[comeback.Obstacle]:
        """Return the reasons why the next pod would find no machine, or not get its volume there.

        The scheduler has no dry run. A Role cannot grant these reads, so the list is empty if they are
        forbidden. Raises ApiError.
        """
        spec = data["spec"]["template"]["spec"]
        if spec.get("nodeName") or not state.pods[node]["spec"].get("nodeName"):
            return []

        try:
            volumes = [self._volume(name) for name in _volumes_of(state, node)]
            problem = next(filter(None, map(_deletion_problem, volumes)), "")
            problem = problem or self._template_problem(spec, volumes)
        except ApiError as error:
            if error.is_lasting:
                return []
            raise
        # An autoscaler may add a node, and some drivers still attach such a volume.
        remedy = "make sure that a Kubernetes node can run the pod with its volume"
        obstacle = comeback.Obstacle(
            comeback.Lack.START, problem, remedy, is_certain=False, origin=comeback.Origin.PLACEMENT
        )
        return [obstacle] if problem else []

    def _template_problem(self, spec: Json, volumes: Sequence[Json]) -> str:
        """Return the reason why no Kubernetes node suits both the template and the volumes."""
        affinity = ((spec.get("affinity") or {}).get("nodeAffinity") or {}).get(_REQUIRED) or {}
        choices = (affinity.get("nodeSelectorTerms") or [{}], *(_terms(volume) or [{}] for volume in volumes))
        labels = {"matchLabels": spec.get("nodeSelector")}
        selectors = [
            ",".join(filter(None, map(_label_query, (labels, *terms))))
            for terms in itertools.product(*choices)
        ]
        reasons = self._unusable_nodes(selectors)
        if reasons is None or not (reasons or any(selectors)):
            return ""
        places = ", ".join(f"{name} is {reason}" for name, reason in reasons.items())
        return f"no Kubernetes node can take the next pod: {places or f'none has {selectors[0]}'}"

    def _volume(self, name: str) -> Json:
        return self._client.reader().api.get(f"/api/v1/persistentvolumes/{name}")

    def _kubelet_error(self, node: str) -> str:
        """Read a byte of the pod's log. Kubernetes needs most of a minute to notice a dead node."""
        query: dict[str, str | int] = {"container": self._client.state().etcd.container, "limitBytes": 1}
        try:
            list(
                self._client.reader().api.lines(
                    f"{self._client.pod_path(node)}/log", query, KUBELET_PROBE_TIMEOUT
                )
            )
        except ApiError as error:
            if not 400 <= error.status < 500 and not self._client.api_server_error():
                return error.message.rpartition(": ")[2]  # text of Kubernetes
        return ""

    def _mount_problem(self, volume: Json) -> str:
        """Return the reason why no Kubernetes node can take a pod with this volume. Raises ApiError."""
        reasons = self._unusable_nodes(map(_label_query, terms)) if (terms := _terms(volume)) else None
        if reasons is None:
            return ""
        places = ", ".join(f"{name} ({reason})" for name, reason in reasons.items())
        return f"is bound to Kubernetes node {places}" if places else "is bound to a deleted Kubernetes node"

    def _unusable_nodes(self, selectors: Iterable[str]) -> dict[str, str] | None:
        """Return why each selected Kubernetes node takes no pod; None if one does. Raises ApiError."""
        reasons: dict[str, str] = {}
        for selector in selectors:
            query: dict[str, str | int] = {"labelSelector": selector, "limit": MAX_NODES}
            listed = self._client.reader().api.get("/api/v1/nodes", query)
            if listed.get("metadata", {}).get("continue"):
                return None
            reasons |= {item["metadata"]["name"]: self._unusable(item) for item in listed["items"]}
        return reasons if all(reasons.values()) else None

    def schedulable(self) -> list[str]:
        """Return some Kubernetes nodes that take any pod. Empty if they cannot be listed, as with a Role."""
        with suppress(ProviderError):
            nodes = self._client.reader().api.get("/api/v1/nodes", {"limit": MAX_NODES})["items"]
            return [
                node["metadata"]["name"]
                for node in nodes
                if is_ready(node) and not node["spec"].get("taints")
            ]
        return []

    def _unusable(self, node: Json) -> str:
        if not is_ready(node):
            return "not Ready"
        taints = [
            taint for taint in node["spec"].get("taints") or () if taint["effect"] != "PreferNoSchedule"
        ]
        if node["spec"].get("unschedulable"):
            taints.insert(0, {"key": _CORDON, "effect": "NoSchedule"})
        if not taints:
            return ""

        # Admission may add tolerations, which only the pods show.
        state = self._client.state()
        specs = (pod["spec"] for pod in (state.statefulset["spec"]["template"], *state.pods.values()))
        rules = [rule for spec in specs for rule in spec.get("tolerations") or ()]
        for taint in taints:
            if not any(_tolerates(rule, taint) for rule in rules):
                return "cordoned" if taint["key"] == _CORDON else f"tainted with {taint['key']}"
        return ""

    # -- a place on another node -----------------------------------------------------------

    def plan_placement(self, node: str, leaving: Sequence[str]) -> Operation:
        def check() -> None:
            self._client.require_permissions(permissions.CREATE_POD)
            with suppress(ApiError):
                self._require_spare_volumes(node, len(leaving))

        pods = plural(len(leaving), "temporary pod")
        summary = f"schedule {pods} with the template's requests and placement rules, and delete them"
        return Operation(summary, partial(self._try_placement, node, leaving), check=check)

    def _require_spare_volumes(self, node: str, count: int) -> None:
        """Raise NodeError if no provisioner has made the pod's volume, and too few others are available."""
        state = self._client.state()
        api = self._client.reader().api
        for claim in (state.known_pvcs()[name] for name in state.existing_pvcs(node)):
            if any(key in (claim["metadata"].get("annotations") or {}) for key in _PROVISIONERS):
                continue
            wanted = claim["spec"].get("storageClassName") or ""
            spare = (
                volume
                for volume in api.get("/api/v1/persistentvolumes")["items"]
                if volume["status"].get("phase") == "Available"
                and (volume["spec"].get("storageClassName") or "") == wanted
                and not self._mount_problem(volume)
            )
            if len(list(zip(range(count), spare, strict=False))) < count:
                text = (
                    f"{node}: too few PersistentVolumes of class {sanitize(wanted) or 'none'} are available"
                )
                raise NodeError(f"{text} on usable Kubernetes nodes", f"create {count} there first")

    def _try_placement(self, node: str, leaving: Sequence[str]) -> StepResult:
        api = self._client.reader().api
        path = f"{self._client.reader().core}/pods"
        manifest = self._trial_pod(node, leaving)
        names = list[str]()
        try:
            names.extend(api.post(path, manifest)["metadata"]["name"] for _ in leaving)
            machines = [self._wait_for_scheduler(node, name) for name in names]
        finally:
            for name in names:
                with suppress(ApiError):
                    api.delete(self._client.pod_path(name), gracePeriodSeconds=0)
        staying = [pod for name, pod in self._client.state().pods.items() if name not in leaving]
        used = [*machines, *(pod["spec"].get("nodeName") for pod in staying)]
        shared = sorted({machine for machine in machines if used.count(machine) > 1})
        text = f"several members may now share Kubernetes node {name_list(shared)}, and would fail together"
        return StepResult(
            f"there is room on {name_list(sorted({*machines}))}", (warning(text),) if shared else ()
        )

    def _trial_pod(self, node: str, leaving: Sequence[str]) -> Json:
        """Return a helper pod without volumes that also avoids the pods which the template avoids."""
        data = self._client.statefulset()
        pod = helper_pod(data, node, DataPlace("", "", ()), "")
        pod["metadata"]["generateName"] = f"{pod['metadata'].pop('name')}-place-"
        pod["spec"]["containers"][0]["command"] = ["etcd", "--version"]
        rules = (data["spec"]["template"]["spec"].get("affinity") or {}).get("podAntiAffinity") or {}
        for term in rules.get(_REQUIRED) or ():
            selector = term.get("labelSelector") or {}
            stays = {"key": _POD_NAME, "operator": "NotIn", "values": list(leaving)}
            selector = {**selector, "matchExpressions": [*(selector.get("matchExpressions") or ()), stays]}
            anti_affinity = pod["spec"].setdefault("affinity", {}).setdefault("podAntiAffinity", {})
            anti_affinity.setdefault(_REQUIRED, []).append({**term, "labelSelector": selector})
        return pod

    def _wait_for_scheduler(self, node: str, name: str) -> str:
        """Return the Kubernetes node of a trial pod. Raises NodeError."""
        began = time.monotonic()
        why = "the scheduler does not respond"
        for _ in attempts(SCHEDULER_TIMEOUT, OBJECT_POLL_INTERVAL):
            if (pod := self._client.helpers().get(name)) is None:
                raise NodeError(f"{node}: the temporary pod {name} was deleted", "try again")
            status = pod_state(pod, "")
            if status.machine:
                return status.machine
            report_progress(status.summary)
            if status.waiting_reason == "Unschedulable" and time.monotonic() - began > UNSCHEDULABLE_PERIOD:
                why = status.summary.partition(": ")[2]  # text of Kubernetes
                break
        text = f"no other Kubernetes node can run {node}: {sanitize(why, 400)}"
        raise NodeError(text, "nothing was changed; add a node, or bring the old one back", final=True)

    # -- giving up a node ------------------------------------------------------------------

    def plan_release(self, node: str) -> Operation:
        request = self._client.pod_deletion(node, gracePeriodSeconds=0)

        def perform() -> str:
            pod = self._client.refresh_all().pods.get(node)
            if pod is None or not pod["spec"].get("nodeName"):
                return f"{node}: no Kubernetes node has its pod"
            if not node_problem_of(pod):
                raise ProviderError(f"{node}: its Kubernetes node is Ready", "make a new plan", final=True)
            self._client.delete_object(node, request.path, pod["metadata"]["uid"], **request.body)
            return f"{node}: pod force-deleted"

        summary = f"force-delete pod {node}, without waiting for its kubelet"
        check = partial(self._client.require_allowed, request, needs=(permissions.DELETE_POD,))
        return Operation(summary, perform, lines_of(request), check=check)
