"""Reads and watches the StatefulSet and its pods."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from etcdtui.config.remote import KubeProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import Member
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, split
from etcdtui.model.untrusted import read_json
from etcdtui.providers.kube.connection.api import Api, ApiError, ApiForbidden
from etcdtui.providers.kube.statefulset.bitnami.scripts import Files
from etcdtui.providers.kube.statefulset.observe.resources import matches, port_in
from etcdtui.providers.kube.statefulset.observe.scaled_away import ScaledAway
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.ownership.owners import autoscaler_of
from etcdtui.providers.kube.statefulset.selection import choose
from etcdtui.providers.kube.statefulset.settings.secret_tls import tls_in_secret
from etcdtui.providers.timeouts import effective_timeout
from etcdtui.tasks import Tasks

WATCH_TIMEOUT = 45
"""Seconds after which the server closes a watch. A new watch then continues from the same version."""
WATCH_RETRY_INTERVAL = 1.0
"""Seconds to wait after an error, and the minimum time between starting two watches."""


class PodWatch:
    """Watches pods and caches their latest state.

    Args:
        path: API path of the pods, for example ``/api/v1/namespaces/x/pods``.
        selector: the label selector, for example ``app=etcd``.
        changed: called in the watch thread with the name of a changed pod, or with an empty string if any pod
            may have changed.
    """

    def __init__(
        self, api: Api, path: str, selector: str, changed: Callable[[str], None], tasks: Tasks
    ) -> None:
        self._tasks = tasks
        self._api = api
        self._path = path
        self._selector = selector
        self._changed = changed
        self._lock = threading.Lock()
        self._pods: dict[str, dict[str, Any]] = {}
        self.live = False
        """Whether the watch is connected and the cache is current. Clear it to list the pods again."""

    def start(self) -> None:
        self._tasks.spawn("pod watch", self._run)

    def pods(self) -> dict[str, dict[str, Any]]:
        """Return the pods by name, listing them if the watch is not connected. Raises ProviderError."""
        if not self.live:
            return self._by_name(self._list()["items"])
        with self._lock:
            return dict(self._pods)

    def _list(self) -> dict[str, Any]:
        return self._api.get(self._path, {"labelSelector": self._selector})

    @staticmethod
    def _by_name(items: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
        return {pod["metadata"]["name"]: pod for pod in items}

    def _run(self) -> None:
        while not self._tasks.closed.is_set():
            try:
                pod_list = self._list()
                with self._lock:
                    self._pods = self._by_name(pod_list["items"])
                self.live = True
                self._changed("")
                self._follow(pod_list["metadata"]["resourceVersion"])
            except (ProviderError, ValueError, KeyError, TypeError):
                # After any failure, the cache may be outdated.
                self.live = False
                self._changed("")
                self._tasks.closed.wait(WATCH_RETRY_INTERVAL)

    def _follow(self, version: str) -> None:
        """Watch until the server reports an error (an expired version, for example) or the cache is stale."""
        while not self._tasks.closed.is_set() and self.live:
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
                kind, pod = event["type"], event["object"]
                if kind == "ERROR" or self._tasks.closed.is_set():
                    version = ""
                    break
                version = pod["metadata"]["resourceVersion"]
                if kind != "BOOKMARK":
                    self._apply_event(kind, pod)
            self._tasks.closed.wait(max(0.0, began + WATCH_RETRY_INTERVAL - time.monotonic()))
            if not version:
                return

    def _apply_event(self, kind: str, pod: dict[str, Any]) -> None:
        name = pod["metadata"]["name"]
        with self._lock:
            if kind == "DELETED":
                self._pods.pop(name, None)
            else:
                self._pods[name] = pod
        self._changed(name)


READ_INTERVAL = 2.0
"""Seconds between polls of the StatefulSet while the watch reports no change."""
MAX_AGE = 5.0
"""Maximum age in seconds of a cached state that `refresh` returns."""
EXTRA_INTERVAL = 10.0
"""Seconds between polls of PVCs, PodDisruptionBudgets and ConfigMaps while no pod changes."""


class StatefulSetReader:
    """Reads one StatefulSet and its related objects. Any call may block for several seconds.

    Args:
        changed: called in another thread with the name of a changed pod; see `PodWatch`.
        read: called in another thread after the StatefulSet was read; it may send its own requests.

    Raises ProviderError if the server is unreachable or the profile does not match exactly one StatefulSet.
    """

    def __init__(
        self,
        profile: KubeProfile,
        api: Api,
        changed: Callable[[str], None],
        read: Callable[[StatefulSetReader], None],
    ) -> None:
        self.api, self.access, self._tasks = api, api.access, api.access.tasks
        self._changed = changed
        self._on_read = read
        self._change = object()
        """A token that is replaced on every change. A state read under an older token is outdated."""
        self._reading = threading.Lock()
        self._last: tuple[float, object, StatefulSetState] | None = None
        """The start time, change token and result of the last read."""
        self._failed: tuple[float, ProviderError] | None = None
        self._refreshed_at = float("-inf")
        self._extra_at = float("-inf")
        self._extra: StatefulSetState | None = None
        self._scripts: Files | None = None
        """The contents of the ConfigMaps with scripts that the pods run."""
        self.scaled_away = ScaledAway()
        self.known_data_dir = ""
        """The data directory reported by the pods; see `EtcdSet`."""
        self.namespace, self.name = self._which(profile)
        self._watch = PodWatch(self.api, f"{self.core}/pods", self._labels(), self._pod_changed, self._tasks)
        self.tls: ClientTls | None = None
        self.lacking = ""
        """The error if reading the certificate's Secret is forbidden. The pods are still shown."""
        self._tls_secret = profile.tls_secret
        self.read_tls()
        self._watch.start()
        self._tasks.spawn("read ahead", self._read_ahead)

    def read_tls(self) -> None:
        """Load the client certificate from its Secret, picking up renewals. Raises ProviderError."""
        if not self._tls_secret:
            return
        try:
            data = self.api.get(f"{self.core}/secrets/{self._tls_secret}").get("data") or {}
            what = f"Secret {sanitize(self.namespace)}/{sanitize(self._tls_secret)}"
            self.tls, self.lacking = tls_in_secret(data, what), ""
        except ApiForbidden as error:
            self.lacking = error.message

    def _which(self, profile: KubeProfile) -> tuple[str, str]:
        """Return the namespace and name of the StatefulSet. Raises ProviderError."""
        return choose(self.api, profile, self.access.namespace)

    def _labels(self) -> str:
        """Return the label selector of the StatefulSet's pods. Raises ProviderError."""
        return self.read_set().selector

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
        return self._with_scaled_away(self._fetch_set())

    def _with_scaled_away(self, etcd: EtcdSet) -> EtcdSet:
        if self._extra is None:
            return etcd
        return replace(etcd, scaled_away=self.scaled_away.find(replace(self._extra, etcd=etcd)))

    def _fetch_set(self) -> EtcdSet:
        if (data := self.api.find(self.set_path)) is None:
            raise ProviderError(f"StatefulSet {self.namespace}/{self.name} no longer exists")
        return read_set(data, self._scripts)

    def owns(self, kind: str, name: str) -> bool:
        """Return whether an object belongs to the StatefulSet; see `StatefulSetState.owns`."""
        return self._last is not None and self._last[2].owns(kind, name)

    def refresh(self) -> StatefulSetState:
        """Read everything that the permissions allow, or return the cached state if nothing has changed.

        Raises ProviderError if the StatefulSet or its pods cannot be read.
        """
        self._refreshed_at = time.monotonic()
        return self._cached_state(MAX_AGE) or self._renew(MAX_AGE)

    def _cached_state(self, limit: float) -> StatefulSetState | None:
        """Return the cached state, or None if something changed or it is older than `limit` seconds."""
        if self._last is None or not self._watch.live:
            return None
        read_at, change, state = self._last
        return state if change is self._change and time.monotonic() - read_at < limit else None

    def _renew(self, limit: float) -> StatefulSetState:
        """Read the state, unless another thread has done so meanwhile. Raises ProviderError."""
        called_at = time.monotonic()
        with self._reading:
            if (cached := self._cached_state(limit)) is not None:
                return cached
            if self._failed is not None and self._failed[0] >= called_at and effective_timeout(0) == 0:
                # Another thread's read failed while this thread waited for the lock. Reuse its error, unless
                # this thread is allowed a longer timeout.
                raise self._failed[1]
            # A change that arrives during this read triggers another read.
            now, change = time.monotonic(), self._change
            try:
                state = self._read(self._last is not None and self._last[1] is not change)
            except ProviderError as error:
                self._failed = (time.monotonic(), error)
                raise
            self._last = (now, change, state)
            return state

    def _read_ahead(self) -> None:
        """Prefetch the state while `refresh` is in use, so that it does not wait for the API server."""
        while not self._tasks.closed.wait(READ_INTERVAL / 2):
            if self._watch.live and time.monotonic() - self._refreshed_at < MAX_AGE:
                # `refresh` reports errors.
                with suppress(ProviderError, ValueError, KeyError, TypeError):
                    self._renew(READ_INTERVAL)
                    self._on_read(self)

    def _read(self, changed: bool) -> StatefulSetState:
        try:
            etcd = self._fetch_set()
            pods = {name: pod for name, pod in self._watch.pods().items() if etcd.owns(pod)}
        except ProviderError:
            self._watch.live = False
            self.invalidate()
            raise
        now = time.monotonic()
        if changed or self._extra is None or now - self._extra_at >= EXTRA_INTERVAL:
            self._extra_at = now
            self._extra = self._read_extra(etcd)
            if etcd.script_maps:
                etcd = self._fetch_set()
        extra, etcd = self._extra, self._with_scaled_away(etcd)
        labels = [pod["metadata"].get("labels") or {} for pod in pods.values()] or [etcd.labels]
        budgets = extra.budgets and tuple(budget for budget in extra.budgets if _covers(budget, labels))
        ending = f"StatefulSet {sanitize(etcd.name)} is being deleted" if etcd.deleted else ""
        data_dir = self.known_data_dir or etcd.known_data_dir
        etcd = replace(_with_config(etcd, extra.config), known_data_dir=data_dir)
        return replace(extra, etcd=etcd, pods=pods, budgets=budgets, ending=extra.ending or ending)

    def use_members(self, members: Sequence[Member]) -> None:
        """Take the member list into account for `EtcdSet.scaled_away`."""
        if members == self.scaled_away.members:
            return
        with self._reading:
            self.scaled_away.members = members
            if self._last is not None:
                read_at, change, state = self._last
                etcd = self._with_scaled_away(replace(state.etcd, scaled_away=()))
                self._last = read_at, change, replace(state, etcd=etcd)

    def pods(self) -> dict[str, dict[str, Any]]:
        """Return the pods by name, from the watch's cache. Raises ProviderError."""
        return self._watch.pods()

    def invalidate(self) -> None:
        """Make the next `refresh` read everything again, including PVCs, budgets and files."""
        self._change = object()

    def _pod_changed(self, name: str) -> None:
        self.invalidate()
        self._changed(name)

    def _read_extra(self, etcd: EtcdSet) -> StatefulSetState:
        """Read the related objects as permitted. The result has no pods, and all budgets of the namespace."""
        notes = ["may not get secrets"] if self.lacking else []

        def read(permission: str, path: str, *, is_optional: bool = False) -> Mapping[str, Any] | Unknown:
            """Return an empty mapping if the object does not exist."""
            try:
                return self.api.get(path)
            except ApiError as error:
                if error.status == 404:
                    return {}
                if error.status != 403:
                    # Retry on the next poll.
                    self._extra_at = float("-inf")
                reason = f"may not {permission}" if error.status == 403 else f"{permission}: {error.message}"
                if not (is_optional and error.status == 403):
                    notes.append(reason)
                return Unknown(reason)

        pvcs = read("list persistentvolumeclaims", f"{self.core}/persistentvolumeclaims") if etcd.pvcs else {}
        if not isinstance(pvcs, Unknown):
            pvcs = {pvc["metadata"]["name"]: pvc for pvc in pvcs.get("items") or ()}
        budgets = read("list poddisruptionbudgets", self.budgets_path)
        names = dict.fromkeys(filter(None, (etcd.config_map, *etcd.script_maps)))
        maps, unread = split(
            {name: read("get configmaps", f"{self.core}/configmaps/{name}") for name in names}
        )
        config_map = maps.get(etcd.config_map, {})
        self._scripts = {name: maps.get(name, {}).get("data") or {} for name in etcd.script_maps}
        path = f"/apis/autoscaling/v2/namespaces/{self.namespace}/horizontalpodautoscalers"
        scalers = read("list horizontalpodautoscalers", path, is_optional=True)
        namespace = read("get namespaces", self.core, is_optional=True)
        is_ending = not isinstance(namespace, Unknown) and "deletionTimestamp" in namespace.get(
            "metadata", {}
        )
        return StatefulSetState(
            etcd,
            {},
            pvcs,
            None if isinstance(budgets, Unknown) or not budgets else tuple(budgets["items"]),
            tuple(dict.fromkeys(notes)),
            config_map.get("data") or {},
            None if isinstance(scalers, Unknown) else autoscaler_of(scalers.get("items") or (), self.name),
            f"namespace {sanitize(self.namespace)} is being deleted" if is_ending else "",
            bool(config_map.get("immutable")),
            next(iter(unread.values()), None),
        )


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
        peer_port=port_in(urls["peer"]) or etcd.peer_port,
    )
