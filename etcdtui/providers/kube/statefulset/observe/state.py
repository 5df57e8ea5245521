"""The observed state of a StatefulSet and its pods, and the nodes derived from it."""

import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, ClassVar

lazy from kubernetes.utils import parse_quantity

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Node, RunState
from etcdtui.model.findings.pod_reasons import BACKING_OFF, IMAGE_PULL_ERRORS, OOM_KILLED, STARTING
from etcdtui.model.kubernetes.statefulset import (
    HALTED,
    HALTED_SUFFIX,
    SETTLING_TIME,
    STOPPED_SUFFIX,
    PodState,
)
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.text import plural
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.resources import POD, Json, startup_signature
from etcdtui.providers.kube.statefulset.observe.spec import HOLD, EtcdSet
from etcdtui.providers.kube.statefulset.observe.volumes import loss_with_pod
from etcdtui.providers.kube.statefulset.ownership.owners import Autoscaler

MEMBERS = "etcdtui-members"
"""Key in a pod's configuration file that lists all members after `initial-cluster` has been reduced to the
pod's own member. etcd ignores this key.
"""
NODE_LOST = "NodeLost"
"""The status reason that the reader gives a pod whose Kubernetes node is not Ready."""
PLANNED_RUN = "etcdtui/started"
"""Pod annotation with the run (`run_of`) that etcdtui has started. Kubernetes counts it as a restart."""
_NOT_READ = Unknown("not read yet")


def pod_state(pod: Json, container: str) -> PodState:
    status = pod.get("status") or {}
    phase = str(status.get("phase", "Unknown"))
    ready = is_ready(pod)
    container_status = _container_status(pod, container)
    restarts = container_status.get("restartCount", 0)
    last = _exit_reason((container_status.get("lastState") or {}).get("terminated"))
    if problem := node_problem_of(pod):
        deleted_at = timestamp_of(pod["metadata"].get("deletionTimestamp"))
        machine = pod["spec"]["nodeName"]
        return PodState(
            RunState.UNKNOWN,
            problem,
            NODE_LOST,
            ready=False,
            restarts=restarts,
            last_exit=last,
            waiting_reason="",
            machine=machine,
            deleted_at=deleted_at,
            node_problem=problem,
        )
    current = _container_now(pod, container)
    state, summary = _container_state(current, phase, status)
    if state is RunState.FAILED:
        phase = "exited" if "terminated" in current else f"{phase} {status.get('reason') or ''}".strip()
    image = image_of(pod, container)
    is_deleted = "deletionTimestamp" in pod["metadata"]
    if image.endswith(STOPPED_SUFFIX) and state is not RunState.RUNNING and not is_deleted:
        machine = pod["spec"].get("nodeName") or ""
        return PodState(
            RunState.STOPPED,
            "stopped by etcdtui",
            "stopped",
            ready=False,
            restarts=restarts,
            last_exit=last,
            waiting_reason="",
            machine=machine,
            deleted_at=None,
        )
    is_halted = state is RunState.FAILED and image.endswith(HALTED_SUFFIX)
    summary = "halted by etcdtui" if is_halted else summary
    if deleted_at := timestamp_of(pod["metadata"].get("deletionTimestamp")):
        summary = f"terminating ({summary})"
        # A terminating pod has not failed: it is being replaced or scaled away.
        state = RunState.STARTING if state is RunState.FAILED else state
    elif state is RunState.RUNNING:
        summary += ", ready" if ready else ", not ready"
    waiting = waiting_reason(pod, container)
    machine = pod["spec"].get("nodeName") or ""
    ended = current.get("terminated") or (container_status.get("lastState") or {}).get("terminated") or {}
    waiting = HALTED if is_halted else waiting
    is_oom = ended.get("reason") == OOM_KILLED
    return PodState(
        state, summary, phase, ready, restarts, last, waiting, machine, deleted_at, is_oom,
        created_at=timestamp_of(pod["metadata"].get("creationTimestamp")) or 0.0,
        started_at=started_at(pod, container),
    )  # fmt: skip


def image_of(pod: Json, container: str) -> str:
    containers = pod["spec"].get("containers") or ()
    return next((str(entry.get("image", "")) for entry in containers if entry.get("name") == container), "")


def node_problem_of(pod: Json) -> str:
    """Return `PodState.node_problem`."""
    status = pod.get("status") or {}
    return str(status.get("message") or NODE_LOST) if status.get("reason") == NODE_LOST else ""


def is_ready(pod: Json) -> bool:
    conditions = (pod.get("status") or {}).get("conditions") or ()
    return ("Ready", "True") in ((c.get("type"), c.get("status")) for c in conditions)


def _container_status(pod: Json, container: str) -> Json:
    """Return the status of a pod's container; empty if it has none yet."""
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    return next((status for status in statuses if status.get("name") == container), {})


def _container_now(pod: Json, container: str) -> Json:
    """Return a container's state. The error about a stop's image name outlasts that name for a moment."""
    state: Json = _container_status(pod, container).get("state") or {}
    message = str((state.get("waiting") or {}).get("message") or "")
    is_about_halt = HALTED_SUFFIX in message  # text of Kubernetes
    is_outdated = is_about_halt and not image_of(pod, container).endswith(HALTED_SUFFIX)
    return {"waiting": {}} if is_outdated else state


def _container_state(state: Json, phase: str, status: Json) -> tuple[RunState, str]:
    if "running" in state:
        return RunState.RUNNING, phase
    if "terminated" in state:
        return RunState.FAILED, f"exited: {_exit_reason(state['terminated'])}"
    reason = str((state.get("waiting") or {}).get("reason") or "")
    if not reason or reason in STARTING:
        if phase in ("Failed", "Succeeded"):
            words = (str(status[key]) for key in ("reason", "message") if status.get(key))
            return RunState.FAILED, " ".join((phase, *words))
        return RunState.STARTING, " ".join((phase, *(_unscheduled(status) or (reason,)))).strip()
    message = str((state.get("waiting") or {}).get("message") or "")
    if reason in IMAGE_PULL_ERRORS:
        return RunState.FAILED, f"image pull failed: {reason}: {message}"
    return RunState.FAILED, f"{reason}: {message}" if message and reason != BACKING_OFF else reason


def _unscheduled(status: Json) -> tuple[str, ...]:
    for condition in status.get("conditions") or ():
        if condition.get("type") == "PodScheduled" and condition.get("status") == "False":
            why = condition.get("message") or condition.get("reason") or ""
            return (f"and cannot be scheduled: {why}",)
    return ()


def _exit_reason(ended: Json | None) -> str:
    if not ended:
        return ""
    code = ended.get("exitCode")
    return f"{ended.get('reason') or 'exit'} {code if code is not None else ''}".strip()


def waiting_reason(pod: Json, container: str) -> str:
    """Return the reason why the etcd container is not running, e.g. ``ImagePullBackOff``."""
    for condition in (pod.get("status") or {}).get("conditions") or ():
        if (condition.get("type"), condition.get("status")) == ("PodScheduled", "False"):
            return str(condition.get("reason") or "Unschedulable")
    state = _container_now(pod, container)
    return str((state.get("waiting") or {}).get("reason") or "")


def has_started(pod: Json, container: str) -> bool:
    """Return whether etcd has passed its startup probe."""
    return bool(_container_status(pod, container).get("started"))


def started_at(pod: Json, container: str) -> float:
    """Return the Unix time at which a running container started, or 0."""
    running = (_container_status(pod, container).get("state") or {}).get("running") or {}
    return timestamp_of(running.get("startedAt")) or 0.0


def run_of(pod: Json, container: str) -> str:
    """Return an ID that changes whenever etcd restarts: the pod UID and the container's restart count."""
    restarts = _container_status(pod, container).get("restartCount", 0)
    return f"{pod['metadata'].get('uid', '')}/{restarts}"


def next_run_of(pod: Json, container: str) -> str:
    """Return `run_of` after the container's next start."""
    restarts = _container_status(pod, container).get("restartCount", 0)
    return f"{pod['metadata'].get('uid', '')}/{restarts + 1}"


def _is_planned_run(pod: Json, container: str) -> bool:
    annotations = pod["metadata"].get("annotations") or {}
    return annotations.get(PLANNED_RUN) == run_of(pod, container)


@dataclass(frozen=True, slots=True)
class StatefulSetState:
    """The observed StatefulSet with its pods, PVCs, PodDisruptionBudgets and ConfigMap."""

    kind: ClassVar[str] = "StatefulSet"
    etcd: EtcdSet
    pods: Mapping[str, Json]
    pvcs: Mapping[str, Json] | Unknown = _NOT_READ
    """The namespace's PVCs by name."""
    budgets: tuple[Json, ...] | None = None
    """The PodDisruptionBudgets that cover the pods. None without permission to list them."""
    notes: tuple[str, ...] = ()
    """Messages about resources that could not be read."""
    config: Mapping[str, str] = field(default_factory=dict)
    """Contents of the ConfigMap, if each pod has its own configuration file."""
    autoscaler: Autoscaler | None = None
    ending: str = ""
    """Names the namespace or StatefulSet if it is being deleted. Kubernetes then creates no more pods."""
    immutable: bool = False
    """Whether the ConfigMap behind `config` is marked immutable."""
    unread_files: Unknown | None = None
    """Set if a ConfigMap with the pods' settings or scripts could not be read."""
    statefulset: dict[str, Any] = field(default_factory=dict)
    """The object from which `etcd` was read."""

    @property
    def node_names(self) -> tuple[str, ...]:
        """The names of all desired, stopped and still existing pods, sorted by ordinal."""
        names = {*self.etcd.wanted, *self.etcd.stopped, *self.pods}
        return tuple(sorted(names, key=lambda name: self.etcd.ordinal(name) or 0))

    @property
    def peers(self) -> tuple[str, ...]:
        """The host names of all members listed in the pods' settings."""
        texts = (
            self.etcd.initial_cluster,
            *(
                settings_of(text).get(key, "")
                for text in self.config.values()
                for key in ("initial-cluster", MEMBERS)
            ),
        )
        urls = (pair.partition("=")[2] for text in texts for pair in text.split(","))
        return tuple(dict.fromkeys(url.partition("://")[2].partition(":")[0] for url in urls if url))

    @property
    def outdated(self) -> tuple[str, ...]:
        """The pods that run an old template revision. Differences only in the join settings are ignored."""
        old = filter(self._has_old_revision, self.pods)
        return tuple(sorted(name for name in old if not self._differs_only_in_join_settings(self.pods[name])))

    def _has_old_revision(self, name: str) -> bool:
        labels = self.pods[name]["metadata"].get("labels") if name in self.pods else None
        revision = (labels or {}).get("controller-revision-hash")
        return bool(self.etcd.revision and revision) and revision != self.etcd.revision

    def _differs_only_in_join_settings(self, pod: Json) -> bool:
        container: Json = next((c for c in pod["spec"]["containers"] if c["name"] == self.etcd.container), {})
        all_equal, others_equal = (
            startup_signature(container, joining=joining)
            == startup_signature(self.etcd.template, joining=joining)
            for joining in (True, False)
        )
        return others_equal and not all_equal

    def known_pvcs(self) -> Mapping[str, Json]:
        """Return `pvcs`. Raises ProviderError if they are unknown, like the other methods about PVCs."""
        if isinstance(self.pvcs, Unknown):
            raise self._unread_error("PVCs", self.pvcs)
        return self.pvcs

    def require_files(self) -> None:
        """Raise ProviderError if the pods' settings or scripts are unknown."""
        if self.unread_files is not None:
            raise self._unread_error("ConfigMaps", self.unread_files)

    def require_own_port(self, port: int) -> None:
        """Raise ProviderError if a client port is only a guess, and another etcd may have it."""
        etcd = self.etcd
        if not etcd.is_port_guessed or port != etcd.client_port:
            return

        if etcd.has_second_etcd or etcd.has_host_network:
            self.require_files()
        if etcd.has_second_etcd:
            problem = f"{etcd.name}: its pods run two etcd servers, and the client port is unknown"
            raise ProviderError(problem, f"name it `client` in the ports of the container {etcd.container}")

    def _unread_error(self, what: str, unknown: Unknown) -> ProviderError:
        text = f"{self.etcd.name}: its {what} could not be read: {unknown.reason}"
        return ProviderError(text, "check your permissions, or try again")

    def existing_pvcs(self, pod: str) -> list[str]:
        """Return the names of a pod's existing PVCs."""
        return [name for name in self.etcd.pvc_names(pod) if name in self.known_pvcs()]

    def pods_with_pvcs(self) -> list[str]:
        """Return the names of the present and former pods that have a PVC, sorted by ordinal."""
        named = {
            name.removeprefix(f"{template}-") for template in self.etcd.pvcs for name in self.known_pvcs()
        }
        pods = (pod for pod in named if self.etcd.ordinal(pod) is not None and self.existing_pvcs(pod))
        return sorted(pods, key=self.etcd.count_with)

    def identity_of(self, pod: str) -> object:
        """Return the objects that a pod's next start depends on, without their status."""
        pvcs = {} if isinstance(self.pvcs, Unknown) else self.pvcs
        objects = (self.pods.get(pod), *map(pvcs.get, self.etcd.pvc_names(pod)))
        metas = [data["metadata"] for data in objects if data]
        uids = [(meta.get("uid"), meta.get("deletionTimestamp")) for meta in metas]
        return self.etcd.uid, self.etcd.generation, self.config, uids

    def is_retrying(self, pod: str) -> bool:
        """Return whether a pod may be in a crash loop although it runs. Start scripts can take minutes."""
        status = pod_state(self.pods[pod], self.etcd.container)
        is_unready = status.run_state is RunState.RUNNING and not status.ready
        return self.etcd.joins_itself and is_unready and status.restarts > 0

    def foreign_pvcs(self, pod: str) -> list[str]:
        """Return the names of the PVCs on which a pod ran another cluster."""
        uids = {name: pvc.get("metadata", {}).get("uid") for name, pvc in self.known_pvcs().items()}
        return [name for name in self.etcd.pvc_names(pod) if uids.get(name) in self.etcd.foreign_volumes]

    def loss_with_pod(self, pod: str) -> str:
        """Return the reason why deleting the pod may lose its data. Empty if the data persists."""
        return loss_with_pod(self.etcd, self.config, pod)

    def lost_data(self, pod: str) -> str:
        """Return the reason why a missing pod would start without data. Empty if its data may exist."""
        if pod in self.pods:
            return ""
        gone = len(self.existing_pvcs(pod)) < len(self.etcd.pvcs)
        return self.loss_with_pod(pod) or ("the PVC is gone" if gone else "")

    @property
    def all_lost(self) -> bool:
        """Whether all pods have lost their data and the cluster has no members in other StatefulSets."""
        alone = all(map(self.etcd.pod_at, self.peers))
        return alone and all(map(self.lost_data, (*self.etcd.wanted, *self.etcd.stopped)))

    def waits_for(self, pod: str) -> tuple[str, ...]:
        """Return the pods that must be ready before Kubernetes recreates this pod."""
        earlier = self.etcd.wanted[: self.etcd.count_with(pod) - 1] if self.etcd.in_order else ()
        return tuple(name for name in earlier if name not in self.pods or not is_ready(self.pods[name]))

    def is_stopped_on_purpose(self, pod: str) -> bool:
        """Return whether etcdtui has given a pod an invalid image name."""
        image = image_of(self.pods[pod], self.etcd.container) if pod in self.pods else ""
        return image.endswith((STOPPED_SUFFIX, HALTED_SUFFIX))

    def owns(self, kind: str, name: str) -> bool:
        """Return whether an object is the StatefulSet or one of its pods, PVCs or PodDisruptionBudgets."""
        if kind == "PodDisruptionBudget":
            return name in (budget["metadata"]["name"] for budget in self.budgets or ())
        if kind == "PersistentVolumeClaim":
            pods = (name.removeprefix(f"{t}-") for t in self.etcd.pvcs if name.startswith(f"{t}-"))
            return any(self.etcd.ordinal(pod) is not None for pod in pods)
        if kind == "Pod":
            return self.etcd.ordinal(name) is not None
        return (kind, name) == (self.kind, self.etcd.name)

    def nodes(self, *, tls: bool, more: Iterable[str] = ()) -> tuple[Node, ...]:
        """Return a node for each name in `node_names` and in `more`."""
        return tuple(self._node(name, tls) for name in dict.fromkeys((*self.node_names, *more)))

    def _node(self, name: str, tls: bool) -> Node:
        pod = self.pods.get(name)
        bare = Node(
            name=name,
            member_name=name,
            client_urls=(self.etcd.client_url(name, tls=tls),),
            peer_urls=self._peer_urls(name),
            operations=self.etcd.operations,
            inherited_volume=self._inherited_volume(name),
            volume_uid=self._volume_uid(name),
            describe_command=self.etcd.command(
                "describe", *(("pod", name) if pod else ("sts", self.etcd.name))
            ),
            kubectl=self.etcd.kubectl,
        )
        if pod is None:
            why = "no pod" if name in self.etcd.wanted else self.etcd.set_back()
            details = (("PVC", pvc),) if (pvc := self._pvc_summary(name)) else ()
            return replace(
                bare, run_state=RunState.STOPPED, detail=why, brief="no pod", details=details, cells=details
            )
        state = pod_state(pod, self.etcd.container)
        return replace(
            bare,
            run_state=state.run_state,
            detail=self._detail(name, pod, state),
            run=run_of(pod, self.etcd.container),
            restarts=state.restarts,
            is_new=state.is_new(time.time()),
            is_restart_planned=_is_planned_run(pod, self.etcd.container),
            unreachable=bool(state.node_problem),
            machine=state.machine,
            last_end=state.last_exit,
            was_oom_killed=state.was_oom_killed,
            memory_limit=_memory_limit(pod, self.etcd.container),
            brief=_brief(state),
            details=self._details(name, pod, state),
            cells=self._cells(name, pod, state),
            is_stopping=state.run_state.has_process and self._is_stopping(name, state),
        )

    def _is_stopping(self, name: str, state: PodState) -> bool:
        is_ending = bool(state.deleted_at) or name not in self.etcd.wanted or self.is_stopped_on_purpose(name)
        return is_ending or name == self._next_in_rollout()

    def _next_in_rollout(self) -> str:
        """Return the pod that a rolling update is about to delete; empty if none runs, or it is stuck."""
        etcd = self.etcd
        old = [name for name in etcd.wanted[etcd.partition :] if self._has_old_revision(name)]
        if etcd.on_delete or not old:
            return ""

        awaited = etcd.wanted if etcd.in_order else etcd.wanted[etcd.count_with(old[-1]) :]
        return old[-1] if all(map(self._is_ready_soon, awaited)) else ""

    def _is_ready_soon(self, name: str) -> bool:
        if name not in self.pods:
            return False
        state = pod_state(self.pods[name], self.etcd.container)
        is_warming_up = not state.restarts and time.time() - state.started_at < SETTLING_TIME
        return not state.deleted_at and (state.ready or is_warming_up)

    def _volume_uid(self, pod: str) -> str:
        if isinstance(self.pvcs, Unknown):
            return ""
        uids = [
            self.pvcs.get(name, {}).get("metadata", {}).get("uid", "") for name in self.etcd.pvc_names(pod)
        ]
        return " ".join(uids) if all(uids) else ""

    def _inherited_volume(self, pod: str) -> float | None:
        set_created = timestamp_of(self.etcd.created)
        if isinstance(self.pvcs, Unknown) or set_created is None:
            return None

        for name in self.existing_pvcs(pod):
            created = timestamp_of(self.pvcs[name].get("metadata", {}).get("creationTimestamp"))
            if created is not None and created < set_created:
                return created
        return None

    def _peer_urls(self, name: str) -> tuple[str, ...]:
        """Return the peer URLs from the pod's settings, or else the default URL with both http and https."""
        text = self.config.get(self.etcd.config_file.format(pod=name), "")
        given = settings_of(text).get("initial-advertise-peer-urls", "") or self.etcd.peer_urls.replace(
            POD, name
        )
        if given:
            return tuple(given.split(","))
        return tuple(f"{s}://{self.etcd.host(name)}:{self.etcd.peer_port}" for s in ("http", "https"))

    def _detail(self, name: str, pod: Json, state: PodState) -> str:
        parts = [state.summary]
        if state.restarts:
            last = f" ({state.last_exit})" if state.last_exit else ""
            parts.append(f"{plural(state.restarts, 'restart')}{last}")
        if age := _age(pod):
            parts.append(f"{age} old")
        if state.machine and not state.node_problem:
            parts.append(f"on {state.machine}")
        if pvc := self._pvc_summary(name):
            parts.append(f"PVC {pvc}")
        return " · ".join(parts)

    def _details(self, name: str, pod: Json, state: PodState) -> tuple[tuple[str, str], ...]:
        last = f", last exit: {state.last_exit}" if state.last_exit else ""
        image = image_of(pod, self.etcd.container)
        rows = (
            ("pod", state.summary),
            ("restarts", f"{state.restarts}{last}"),
            ("age", f"{age} old" if (age := _age(pod)) else ""),
            ("Kubernetes node", state.machine),
            ("pod address", (pod.get("status") or {}).get("podIP") or ""),
            ("image", image),
            ("PVC", self._pvc_summary(name)),
            (self.kind, self.sentence()),
            ("PodDisruptionBudget", self.budget_text()),
        )
        return tuple((title, value) for title, value in rows if value)

    def _cells(self, name: str, pod: Json, state: PodState) -> tuple[tuple[str, str], ...]:
        """Return the values of the Kubernetes-specific table columns."""
        last = f" ({state.last_exit})" if state.last_exit else ""
        return (
            ("restarts", f"{state.restarts}{last}"),
            ("pod age", _age(pod)),
            ("PVC", self._pvc_summary(name)),
            ("Kubernetes node", state.machine),
        )

    def _pvc_summary(self, name: str) -> str:
        if isinstance(self.pvcs, Unknown):
            return ""
        out = []
        for pvc in self.etcd.pvc_names(name):
            claim = self.pvcs.get(pvc)
            status = (claim or {}).get("status") or {}
            size = (status.get("capacity") or {}).get("storage", "")
            phase = status.get("phase", "")
            parts = [pvc, size, *([] if phase == "Bound" else [phase])] if claim else [f"no {pvc}"]
            out.append(" ".join(w for w in parts if w))
        return ", ".join(out)

    def sentence(self) -> str:
        """Return a summary, such as ``etcd: 3 wanted, 3 ready, 3 updated``."""
        e = self.etcd
        stopped = f" ({e.size} before it was stopped)" if e.size > e.replicas else ""
        if e.held_replicas:
            stopped = f" but held by the scheduling gate {HOLD}"
        return f"{e.name}: {e.declared_replicas} wanted{stopped}, {e.ready} ready, {e.updated} updated"

    def budget_text(self) -> str:
        """Describe the number of disruptions that each PodDisruptionBudget allows."""
        out = []
        for budget in self.budgets or ():
            allowed = (budget.get("status") or {}).get("disruptionsAllowed", 0)
            out.append(f"{budget['metadata']['name']} allows {plural(allowed, 'disruption')}")
        return ", ".join(out)

    def note(self) -> str:
        """Return a short summary, such as ``shop/etcd 3/3 ready, PDB allows 1``."""
        e = self.etcd
        text = f"{e.namespace}/{e.name} {e.ready}/{e.declared_replicas} ready"
        if e.updated != e.declared_replicas:
            text += f", {e.updated} updated"
        if self.budgets:
            allowed = min((b.get("status") or {}).get("disruptionsAllowed", 0) for b in self.budgets)
            text += f", PDB allows {allowed}"
        return "; ".join((text, *self.notes))


def _brief(state: PodState) -> str:
    """Return a short pod status, e.g. ``ready``, ``terminating`` or ``CrashLoopBackOff ↻3``."""
    word = state.waiting_reason or state.phase
    if state.deleted_at and not state.node_problem:
        word = "terminating"
    elif word == "Running" and state.run_state is RunState.RUNNING:
        word = "ready" if state.ready else "not ready"
    return f"{word} ↻{state.restarts}" if state.restarts else word


def _memory_limit(pod: Json, container: str) -> int | None:
    """Return the memory limit of a container in bytes, or None if it has no limit."""
    spec: Json = next((c for c in pod["spec"]["containers"] if c.get("name") == container), {})
    text = str(((spec.get("resources") or {}).get("limits") or {}).get("memory") or "")
    try:
        return round(float(parse_quantity(text)))
    except ValueError, ArithmeticError:
        return None


def timestamp_of(word: object) -> float | None:
    """Convert a Kubernetes timestamp to Unix time. Returns None if the value is not a timestamp."""
    try:
        return datetime.fromisoformat(str(word).replace("Z", "+00:00")).timestamp()
    except ValueError:
        return None


def _age(pod: Json) -> str:
    """Format the age of a pod in a single unit, so that the displayed value rarely changes."""
    if (born := timestamp_of(pod["metadata"].get("creationTimestamp"))) is None:
        return ""
    seconds = int(time.time() - born)
    for size, unit in ((86400, "d"), (3600, "h"), (60, "m")):
        if seconds >= size:
            return f"{seconds // size}{unit}"
    return "under 1m"
