"""Reads and watches the StatefulSet and its pods."""

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from etcdtui.config.remote import KubeProfile
from etcdtui.debug_log import log_error
from etcdtui.errors import ProviderError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import Member
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.model.untrusted import read_json
from etcdtui.providers.kube.connection.api import Api, ApiError, ApiForbidden, Json
from etcdtui.providers.kube.statefulset.bitnami.scripts import Files
from etcdtui.providers.kube.statefulset.observe.lost_pods import machine_to_check, with_node_state
from etcdtui.providers.kube.statefulset.observe.resources import matches, port_in
from etcdtui.providers.kube.statefulset.observe.scaled_away import ScaledAway
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, is_held, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.ownership.owners import autoscaler_of
from etcdtui.providers.kube.statefulset.selection import choose
from etcdtui.providers.kube.statefulset.settings.secret_tls import tls_in_secret
from etcdtui.tasks import Tasks

WATCH_TIMEOUT = 45
"""Seconds after which the server closes a watch. A new watch then continues from the same version."""
WATCH_RETRY_INTERVAL = 1.0
"""Seconds to wait after an error, and the minimum time between starting two watches."""
RELATED_INTERVAL = 10.0
"""Seconds between reads of PVCs, budgets and ConfigMaps while the StatefulSet and its pods are unchanged."""

PodChanged = Callable[[str, Json | None], None]
"""Gets a pod's name and the pod, or None if it was deleted. The name is empty if any pod may have changed."""


class PodWatch:
    """Reports changes of pods early. Nothing is read from it, because a watch can stall without an error.

    Args:
        path: API path of the pods, for example ``/api/v1/namespaces/x/pods``.
        selector: the label selector, for example ``app=etcd``.
    """

    def __init__(self, api: Api, path: str, selector: str, changed: PodChanged, tasks: Tasks) -> None:
        self._api = api
        self._path = path
        self._selector = selector
        self._changed = changed
        self._tasks = tasks

    def start(self) -> None:
        self._tasks.spawn("pod watch", self._run)

    def _run(self) -> None:
        while not self._tasks.closed.is_set():
            try:
                pod_list = self._api.get(self._path, {"labelSelector": self._selector})
                self._changed("", None)
                self._follow(pod_list["metadata"]["resourceVersion"])
            except (ProviderError, ValueError, KeyError, TypeError) as error:
                log_error("pod watch", error)
                self._changed("", None)
                self._tasks.closed.wait(WATCH_RETRY_INTERVAL)

    def _follow(self, version: str) -> None:
        """Watch until the server reports an error, such as an expired version."""
        while not self._tasks.closed.is_set():
            query: dict[str, str | int] = {
                "watch": "true",
                "labelSelector": self._selector,
                "resourceVersion": version,
                "allowWatchBookmarks": "true",
                "timeoutSeconds": WATCH_TIMEOUT,
            }
            began = time.monotonic()
            for line in self._api.lines(self._path, query, WATCH_TIMEOUT + 10.0):
                event = read_json(line)
                kind = event["type"]
                pod = event["object"]
                if kind == "ERROR" or self._tasks.closed.is_set():
                    version = ""
                    break
                version = pod["metadata"]["resourceVersion"]
                if kind != "BOOKMARK":
                    self._changed(pod["metadata"]["name"], None if kind == "DELETED" else pod)
            self._tasks.closed.wait(max(0.0, began + WATCH_RETRY_INTERVAL - time.monotonic()))
            if not version:
                return


class _Related(NamedTuple):
    """One read of the objects around a StatefulSet."""

    started_at: float
    basis: tuple[Json, Json]
    """The StatefulSet and its pods at that time."""
    state: StatefulSetState
    """Has no pods, and all budgets of the namespace."""
    scripts: Files
    """The contents of the ConfigMaps with scripts that the pods run."""
    machines: Mapping[str, Json | Unknown]
    """The Nodes of the pods that are not ready."""

    def fits(self, data: Json, pods: Json) -> bool:
        """Return whether a changed StatefulSet and its pods still refer to the same objects."""
        return _references(data, pods) == _references(*self.basis)


def _references(data: Json, pods: Json) -> object:
    machines = {pod["metadata"].get("uid", name): machine_to_check(pod) for name, pod in pods.items()}
    return data["metadata"].get("uid"), data["spec"]["template"], machines


class StatefulSetReader:
    """Reads one StatefulSet and its related objects. Any call may block for several seconds.

    Raises ProviderError if the server is unreachable or the profile does not match exactly one StatefulSet.
    """

    def __init__(self, profile: KubeProfile, api: Api, changed: PodChanged) -> None:
        self.api = api
        self.access = api.access
        self._tasks = api.access.tasks
        self._related: _Related | None = None
        self._invalidated_at = float("-inf")
        self.scaled_away = ScaledAway()
        self.known_data_dir = ""
        """The data directory reported by the pods; see `EtcdSet`."""
        self.namespace, self.name = self._which(profile)
        self._selector = self._labels()
        self.tls: ClientTls | None = None
        self.lacking = ""
        """The error if reading the certificate's Secret is forbidden. The pods are still shown."""
        self._tls_secret = profile.tls_secret
        self.read_tls()
        PodWatch(api, f"{self.core}/pods", self._selector, changed, self._tasks).start()

    def read_tls(self) -> None:
        """Load the client certificate from its Secret, picking up renewals. Raises ProviderError."""
        if not self._tls_secret:
            return
        try:
            data = self.api.get(f"{self.core}/secrets/{self._tls_secret}").get("data") or {}
            what = f"Secret {sanitize(self.namespace)}/{sanitize(self._tls_secret)}"
            self.tls = tls_in_secret(data, what)
            self.lacking = ""
        except ApiForbidden as error:
            self.lacking = error.message

    def _which(self, profile: KubeProfile) -> tuple[str, str]:
        """Return the namespace and name of the StatefulSet. Raises ProviderError."""
        return choose(self.api, profile, self.access.namespace)

    def _labels(self) -> str:
        """Return the label selector of the StatefulSet's pods. Raises ProviderError."""
        return read_set(self._fetch_set()).selector

    @property
    def core(self) -> str:
        """API path of the namespace's pods, PVCs and other core objects."""
        return f"/api/v1/namespaces/{self.namespace}"

    @property
    def set_path(self) -> str:
        return f"/apis/apps/v1/namespaces/{self.namespace}/statefulsets/{self.name}"

    @property
    def budgets_path(self) -> str:
        return f"/apis/policy/v1/namespaces/{self.namespace}/poddisruptionbudgets"

    def read_set(self) -> EtcdSet:
        """Fetch the StatefulSet from the API server. Raises ProviderError."""
        data = self._fetch_set()
        pods = self.pods() if is_held(data["spec"]["template"]) else {}
        return self._parse(data, pods, self._related)

    def read_set_and_pods(self) -> tuple[EtcdSet, set[str]]:
        """Like `read_set`, with the names of the pods that are not held."""
        with Tasks("") as tasks:
            listing = tasks.submit("pods", self.pods)
            data = self._fetch_set()
        pods = listing.result()
        return self._parse(data, pods, self._related), {name for name in pods if not is_held(pods[name])}

    def _parse(self, data: Json, pods: Json, related: _Related | None) -> EtcdSet:
        etcd = read_set(data, related.scripts if related else None, self.access.kubectl)
        if etcd.held_replicas:
            etcd = etcd.with_pods(pods.values())
        if related is None:
            return etcd
        return replace(etcd, scaled_away=self.scaled_away.find(replace(related.state, etcd=etcd)))

    def _fetch_set(self) -> Json:
        if (data := self.api.find(self.set_path)) is None:
            raise ProviderError(f"StatefulSet {self.namespace}/{self.name} no longer exists")
        return data

    def refresh(self) -> StatefulSetState:
        """Read the StatefulSet and its pods, and the related objects if they are due.

        Raises ProviderError if the StatefulSet or its pods cannot be read.
        """
        began = time.monotonic()
        listing = self._tasks.submit("pods", self.pods)
        checking = self._tasks.submit("related", self._current_related)
        if listing.cancelled() or checking.cancelled():
            raise ProviderError(f"{self.api.where}: the connection is closed")
        data = self._fetch_set()
        listed = listing.result()
        related = checking.result()

        etcd = self._parse(data, listed, related)
        pods = {name: pod for name, pod in listed.items() if etcd.owns(pod)}
        if etcd.is_held and not etcd.replicas:
            pods = {name: pod for name, pod in pods.items() if not is_held(pod)}
        if related is not None and related.started_at >= began and related.fits(data, pods):
            self._related = related = related._replace(basis=(data, pods))
        if related is None or related.basis != (data, pods):
            self._related = related = self._read_related(etcd, (data, pods))
            etcd = self._parse(data, listed, related)

        extra = related.state
        pods = {name: with_node_state(p, related.machines) for name, p in pods.items()}
        labels = [pod["metadata"].get("labels") or {} for pod in pods.values()] or [etcd.labels]
        budgets = extra.budgets and tuple(budget for budget in extra.budgets if _covers(budget, labels))
        ending = f"StatefulSet {sanitize(etcd.name)} is being deleted" if etcd.deleted else ""
        data_dir = self.known_data_dir or etcd.known_data_dir
        etcd = replace(_with_config(etcd, extra.config), known_data_dir=data_dir)
        ending = extra.ending or ending
        return replace(extra, etcd=etcd, pods=pods, budgets=budgets, ending=ending, statefulset=data)

    def _current_related(self) -> _Related | None:
        """Read the related objects again if they are due. They count only if they fit the new state."""
        if (related := self._related) is None:
            return None

        data, pods = related.basis
        etcd = self._parse(data, pods, related)
        if self._is_outdated(related, etcd, pods):
            self._related = related = self._read_related(etcd, related.basis)
        return related

    def _is_outdated(self, related: _Related, etcd: EtcdSet, pods: Json) -> bool:
        if related.started_at <= max(self._invalidated_at, time.monotonic() - RELATED_INTERVAL):
            return True
        state = replace(related.state, etcd=etcd, pods=pods)
        if not etcd.pvcs or isinstance(state.pvcs, Unknown) or (pods and pods.keys() >= {*state.node_names}):
            return False
        # Kubernetes protects a PVC from deletion only while a pod uses it.
        return state.pvcs != attempt(lambda: _by_name(self.api.get(f"{self.core}/persistentvolumeclaims")))

    def use_members(self, members: Sequence[Member]) -> None:
        """Take the member list into account for `EtcdSet.scaled_away`."""
        self.scaled_away.members = members

    def pods(self) -> dict[str, Json]:
        """Fetch the pods, by name. Raises ProviderError."""
        listed = self.api.get(f"{self.core}/pods", {"labelSelector": self._selector})
        if "items" not in listed:
            raise ProviderError(f"{self.api.where}: did not return a list of pods")
        return _by_name(listed)

    def invalidate(self) -> None:
        """Make the next `refresh` read everything again, including PVCs, budgets and files."""
        self._invalidated_at = time.monotonic()

    def _read_related(self, etcd: EtcdSet, basis: tuple[Json, Json]) -> _Related:
        """Read the related objects as permitted."""
        started_at = time.monotonic()
        notes = ["may not get secrets"] if self.lacking else []

        pvcs_path = f"{self.core}/persistentvolumeclaims"
        scalers_path = f"/apis/autoscaling/v2/namespaces/{self.namespace}/horizontalpodautoscalers"
        names = filter(None, (etcd.config_map, *etcd.script_maps))
        map_paths = {name: f"{self.core}/configmaps/{name}" for name in names}
        paths = [self.budgets_path, *map_paths.values(), scalers_path, self.core]
        if etcd.pvcs:
            paths.append(pvcs_path)
        machines = set(filter(None, map(machine_to_check, basis[1].values())))
        with closing(Tasks("")) as tasks:
            responses = {path: tasks.submit("related", partial(self.api.get, path)) for path in paths}
            nodes = {name: tasks.submit("related", partial(self.read_node, name)) for name in machines}

        def read(permission: str, path: str, *, is_optional: bool = False) -> Mapping[str, Any] | Unknown:
            """Return an empty mapping if the object does not exist."""
            try:
                return responses[path].result()
            except ApiError as error:
                if error.status == 404:
                    return {}
                if error.status != 403:
                    # Retry on the next poll.
                    self.invalidate()
                reason = f"may not {permission}" if error.status == 403 else f"{permission}: {error.message}"
                if not (is_optional and error.status == 403):
                    notes.append(reason)
                return Unknown(reason)

        pvcs = read("list persistentvolumeclaims", pvcs_path) if etcd.pvcs else {}
        if not isinstance(pvcs, Unknown):
            pvcs = _by_name(pvcs)
        budgets = read("list poddisruptionbudgets", self.budgets_path)
        maps, unread = split({name: read("get configmaps", path) for name, path in map_paths.items()})
        config_map = maps.get(etcd.config_map, {})
        scripts = {name: maps.get(name, {}).get("data") or {} for name in etcd.script_maps}
        scalers = read("list horizontalpodautoscalers", scalers_path, is_optional=True)
        namespace = read("get namespaces", self.core, is_optional=True)
        is_ending = not isinstance(namespace, Unknown) and "deletionTimestamp" in namespace.get(
            "metadata", {}
        )
        state = StatefulSetState(
            etcd,
            {},
            pvcs,
            None if isinstance(budgets, Unknown) or not budgets else tuple(budgets["items"]),
            tuple(dict.fromkeys(notes)),
            config_map.get("data") or {},
            None
            if isinstance(scalers, Unknown)
            else autoscaler_of(scalers.get("items") or (), self.name, etcd.kubectl),
            f"namespace {sanitize(self.namespace)} is being deleted" if is_ending else "",
            bool(config_map.get("immutable")),
            next(iter(unread.values()), None),
        )
        return _Related(started_at, basis, state, scripts, {name: nodes[name].result() for name in machines})

    def read_node(self, name: str) -> Json | Unknown:
        """Fetch a Node. Empty if it does not exist. A Role cannot grant this, so it is often unknown."""
        return attempt(lambda: self.api.find(f"/api/v1/nodes/{name}") or {})


def _by_name(listed: Mapping[str, Any]) -> dict[str, Json]:
    return {item["metadata"]["name"]: item for item in listed.get("items") or ()}


def _covers(budget: Mapping[str, Any], labels: list[Mapping[str, str]]) -> bool:
    """Return whether a PodDisruptionBudget selects a pod with any of these label sets."""
    selector = (budget.get("spec") or {}).get("selector")
    return any(matches(selector, pod_labels) for pod_labels in labels)


def _with_config(etcd: EtcdSet, config: Mapping[str, str]) -> EtcdSet:
    """Return the StatefulSet with the TLS setting and ports taken from the pods' configuration files."""
    texts = list(config.values()) if etcd.config_file else []
    secure = any(
        "https://" in settings_of(text).get(f"{kind}-client-urls", "")
        for text in texts
        for kind in ("listen", "advertise")
    )
    urls = {
        kind: ",".join(settings_of(text).get(f"listen-{kind}-urls", "") for text in texts)
        for kind in ("client", "peer")
    }
    return replace(
        etcd,
        tls=etcd.tls or secure,
        client_port=port_in(urls["client"]) or etcd.client_port,
        is_port_guessed=etcd.is_port_guessed and not port_in(urls["client"]),
        peer_port=port_in(urls["peer"]) or etcd.peer_port,
    )
