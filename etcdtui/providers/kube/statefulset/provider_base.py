"""Base of the Kubernetes provider: the API server connection, the cached state and pod requests."""

import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import FactsChanged, NodeError, ProviderError
from etcdtui.etcd.access import ClientTls, Credentials, Login
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.cluster import Node
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.base import LoggedIn
from etcdtui.providers.kube.connection.api import MERGE_PATCH, STRATEGIC_PATCH, Api, ApiRequest, api_errors
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.permissions import RbacPermission, missing_permissions
from etcdtui.providers.kube.connection.port_forward import PortForwards
from etcdtui.providers.kube.connection.websocket import ExecTarget
from etcdtui.providers.kube.statefulset.observe.events import KubernetesEvents
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.resources import HELPER_POD_LABEL, Json
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, node_problem_of, run_of
from etcdtui.providers.kube.statefulset.ownership.own_changes import OwnChanges
from etcdtui.providers.kube.statefulset.pods.update_strategy import ON_DELETE, with_on_delete
from etcdtui.providers.kube.statefulset.selection import AmbiguousTarget
from etcdtui.providers.operation import is_for_review

POD_TERMINATION_GRACE = 90.0
"""Extra seconds allowed beyond a pod's grace period. A busy kubelet can take more than a minute."""
HELPER_TIMEOUT = 2 * POD_TERMINATION_GRACE
"""Timeout in seconds for a helper pod's deletion. The kubelet may only finish on its retry a minute later."""
OBJECT_POLL_INTERVAL = 0.3
STALLED_WATCH_INTERVAL = 1.0
"""Seconds without an event after which a wait reads the pods anyway."""
SCALED_AWAY_TTL = 900.0
"""Seconds to keep showing a pod that etcdtui started and another client scaled away."""
PERMISSION_CACHE_TTL = 30.0
API_PROBE_TIMEOUT = 1.0
"""Timeout in seconds for probing the API server when a member does not respond."""
ACCESS_REVIEW_TIMEOUT = 3.0
MAX_PATCH_ATTEMPTS = 5
REMOVED_EXIT_TIMEOUT = 3.0
"""Seconds within which a removed member exits. It waits one second, and answers no request meanwhile."""


class KubeProviderBase(LoggedIn):
    """Holds the connection to the API server and the latest state of a StatefulSet.

    Args:
        tls: certificates loaded from files; None to use the profile's Secret, if it names one.
        credentials: the etcd user, if authentication is enabled.
    """

    kind = "kube"
    reader_type = StatefulSetReader

    def __init__(
        self,
        profile: KubeProfile,
        *,
        tls: ClientTls | None = None,
        credentials: Credentials | None = None,
    ) -> None:
        self.name = profile.name
        self.profile = profile
        self._tls = tls
        self._login = Login(credentials)
        self._forwards = PortForwards(partial(self._pod_changed, "", None))
        self.tasks = IoTasks(self.name)
        self._connecting = threading.RLock()
        """Held during the first login and the search for the StatefulSet, so that each runs only once."""
        self._api: Api | None = None
        self._reader: StatefulSetReader | None = None
        self._ambiguous: AmbiguousTarget | None = None
        self._state: StatefulSetState | None = None
        self._api_error = ""
        self._observed_at = float("-inf")
        self._lock = threading.Lock()
        self._granted: dict[RbacPermission, float] = {}
        self._terminating: tuple[Node, ...] = ()
        """The nodes that already show the deletion of their pod."""
        self._started: dict[str, float] = {}
        self.stopped: frozenset[str] = frozenset()
        """The pods that etcdtui stopped most recently."""
        self.review_helpers: dict[str, str] = {}
        """By name, the UIDs of the helper pods that this console has created since its last plan finished."""
        self._helper_uses = Counter[str]()
        self.rejects_halts = False
        """Whether a review has found that a pod's image name may not be made invalid."""
        self.failures: dict[str, tuple[str, str]] = {}
        """Maps a node to its last failed run and the failure reason from its log."""
        self.unread_logs: dict[str, float] = {}
        """The failed nodes whose log could not be read, with the monotonic time of the next attempt."""
        self._runs: dict[str, str] = {}
        self._deleted_runs: dict[str, str] = {}
        """By pod name, the last run whose deletion the watch has reported."""
        self._callbacks: list[Callable[[], None]] = []
        self.events = KubernetesEvents()
        self.own_changes = OwnChanges()
        self.checked: dict[str, StatefulSetState] = {}
        """By pod, the state from which the checks last concluded whether it would come back."""

    def api(self) -> Api:
        """Return the client for the API server, logging in on first use. Raises ProviderError."""
        with self._connecting:
            return self._api or self._log_in_to_api()

    def _log_in_to_api(self) -> Api:
        self._check_open()
        profile = self.profile
        keys = self._forwards.directory
        access = open_access(profile.context, profile.kubeconfig, keys=keys, tasks=self.tasks)
        access.time_factor = max(1.0, (profile.timeout or 0) / profile.least_timeout)
        self._api = Api(access)
        self._api.on_patch = self.own_changes.record
        return self._api

    def reader(self) -> StatefulSetReader:
        """Return the reader, connecting on first use. Raises ProviderError."""
        with self._connecting:
            self._check_open()
            if self._ambiguous is not None:
                raise self._ambiguous
            if self._reader is None:
                try:
                    # Each attempt reads the kubeconfig, which the user may have corrected.
                    self._reader = self.reader_type(self.profile, self._log_in_to_api(), self._pod_changed)
                except AmbiguousTarget as error:
                    self._ambiguous = error
                    raise
                self._check_open()
            return self._reader

    def _check_open(self) -> None:
        if self.tasks.closed.is_set():
            raise ProviderError(f"{self.name}: the connection is closed")

    def refresh(self) -> StatefulSetState:
        """Return a state whose StatefulSet and pods were read after this call. Raises ProviderError."""
        started_at = time.monotonic()
        try:
            state = self.reader().refresh()
        except ProviderError as error:
            self._observe(started_at, None, error.message)
            raise
        self._observe(started_at, state, "")
        return state

    def polled_state(self) -> StatefulSetState:
        """Like `state`, but raises ProviderError if the last poll has failed."""
        return self.refresh() if self._api_error else self.state()

    def refresh_as_checked(self, node: str) -> StatefulSetState:
        """Like `refresh_all`, just before a pod is stopped. Raises FactsChanged."""
        checked = self.checked.pop(node, None)
        now = self.refresh_all()
        if checked is not None and checked.identity_of(node) != now.identity_of(node):
            self.check_again(f"{node}: its pod, PVC, ConfigMap or StatefulSet has changed since its checks")
        return now

    def check_again(self, reason: str) -> None:
        """Raise FactsChanged, unless the plan has written objects itself. Its step may then be half done."""
        if not self.own_changes:
            raise FactsChanged(reason)

    def _observe(self, started_at: float, state: StatefulSetState | None, error: str) -> None:
        """Store the result of a read, unless a read that started later has already succeeded."""
        with self._lock:
            if started_at >= self._observed_at:
                self._api_error = error
                if state is not None:
                    self._observed_at = started_at
                    self._state = state

    def api_server_error(self) -> str:
        """Return the API server's error, or an empty string if it responds.

        Pods are only reachable through the API server, so this is called when a member does not respond or
        its connection breaks. Blocks for at most `API_PROBE_TIMEOUT` seconds.
        """
        if self._reader is None:
            return ""
        if not self._api_error:
            started_at = time.monotonic()
            try:
                self._reader.api.get("/version", timeout=API_PROBE_TIMEOUT)
            except ProviderError as error:
                self._observe(started_at, None, error.message)
                return error.message
        return self._api_error

    def require_permissions(self, *wanted: RbacPermission) -> None:
        """Check in advance that the user has the permissions that a plan needs.

        Raises ProviderError if any are missing. Passes if the permissions cannot be checked.
        """
        reader = self.reader()
        now = time.monotonic()
        unchecked = [
            permission
            for permission in wanted
            if now - self._granted.get(permission, float("-inf")) > PERMISSION_CACHE_TTL
        ]
        if not unchecked or self._api_error:
            return
        if lacking := missing_permissions(reader.api, reader.namespace, unchecked, ACCESS_REVIEW_TIMEOUT):
            raise ProviderError(f"may not {'; may not '.join(lacking)}", "request that permission")
        self._granted |= dict.fromkeys(unchecked, now)

    def require_allowed(self, *requests: ApiRequest, needs: Iterable[RbacPermission] = ()) -> None:
        """Check permissions and, for a review, ask admission with dry runs. Raises ProviderError."""
        self.require_permissions(*needs)
        api = self.reader().api
        if not is_for_review() or self._api_error:
            return

        for request in requests:
            what = sanitize("/".join(request.path.split("/")[-2:]))
            # An earlier step may create or change the object.
            with api_errors(f"dry run: cannot {request.method.lower()} {what}", ignore=[404, 409]):
                if request.method == "DELETE":
                    api.delete(request.path, dryRun=["All"], **request.body)
                else:
                    api.patch(request.path, request.body, {"dryRun": "All"}, STRATEGIC_PATCH)

    def state(self) -> StatefulSetState:
        """Return the cached state, reading it on first use. Raises ProviderError."""
        return self._state or self.refresh()

    def statefulset(self) -> dict[str, Any]:
        """Fetch the StatefulSet's JSON. Raises ProviderError."""
        return self.reader().api.get(self.reader().set_path)

    def pod_of(self, url: str) -> tuple[str, int]:
        """Return the pod and the port of a client URL. Raises ProviderError."""
        state = self.state()
        try:
            parts = urlsplit(url)
            host, port = parts.hostname or "", parts.port or state.etcd.client_port
        except ValueError:
            host = ""
            port = 0
        if pod := state.etcd.pod_at(host):
            return pod, port
        for name, pod_json in state.pods.items():
            if host and (pod_json.get("status") or {}).get("podIP") == host:
                return name, port
        owner = "StatefulSet" if state.kind == StatefulSetState.kind else "the selection"
        raise ProviderError(f"{host or url}: not a pod of {owner} {state.etcd.name}")

    def ordinal_of(self, node: str) -> int:
        """Return the ordinal of a node. Raises NodeError."""
        ordinal = self.state().etcd.ordinal(node)
        if ordinal is None:
            raise NodeError(f"{node}: not a pod of StatefulSet {self.state().etcd.name}")
        return ordinal

    def count_with(self, node: str) -> int:
        """Return the replica count at which this node is the last pod. Raises NodeError."""
        self.ordinal_of(node)
        return self.state().etcd.count_with(node)

    def pod_changes(self, timeout: float) -> Iterator[None]:
        """Yield now and after each change of a pod. The watch can fail, so also yield at an interval."""
        deadline = time.monotonic() + timeout
        changed = threading.Event()
        self._callbacks.append(changed.set)
        try:
            yield
            while time.monotonic() < deadline:
                changed.wait(STALLED_WATCH_INTERVAL)
                changed.clear()
                yield
        finally:
            self._callbacks.remove(changed.set)

    def disconnected_from(self, *nodes: str) -> AbstractContextManager[None]:
        """Close the port-forwards to pods, and keep them closed while the pods are stopped."""
        return self._forwards.suspended(*nodes)

    def disconnect_briefly(self, node: str) -> None:
        """Close the port-forwards to a pod whose member was removed, until its etcd has exited."""
        self._forwards.suspend_for(node, REMOVED_EXIT_TIMEOUT)

    def wait_until_terminating(self, node: str) -> None:
        """Wait until the deletion of a pod has begun. Raises NodeError."""
        for _ in self.pod_changes(POD_TERMINATION_GRACE):
            pod = self.reader().pods().get(node)
            if pod is None or "deletionTimestamp" in pod["metadata"]:
                return
        raise NodeError(f"{node}: Kubernetes does not delete its pod", "check the StatefulSet's replicas")

    def wait_until_gone(self, node: str, timeout: float) -> None:
        """Wait until a pod is deleted.

        Raises NodeError if the StatefulSet is scaled up again or the pod still exists after `timeout`
        seconds.
        """
        for _ in self.pod_changes(timeout):
            etcd, runnable = self.reader().read_set_and_pods()
            if node in etcd.wanted:
                text = f"{node} was scaled up again: {etcd.set_back()}"
                raise NodeError(text, "disable that scaling first")
            if node not in runnable:
                return
        raise NodeError(f"{node}: pod still exists after {timeout:g} s", "check its events")

    def wait_for_scale_down(self, pods: Iterable[str], timeout: float) -> None:
        """Wait up to `timeout` seconds for the pods of a StatefulSet that was scaled to 0 to be deleted.

        Raises NodeError if another client scales it up again.
        """
        names = set(pods)
        for _ in self.pod_changes(timeout):
            etcd, runnable = self.reader().read_set_and_pods()
            if etcd.replicas:
                raise NodeError(
                    f"{etcd.name}: {etcd.set_back()} while it was stopped", "disable that scaling first"
                )
            if not names & runnable:
                return

    def template_patch(self, container: Json) -> ApiRequest:
        """Return the strategic merge patch that changes the etcd container's template without a rollout."""
        etcd = self.state().etcd
        if variables := container.get("env"):
            # The patch imposes its order. The owner's next apply would restore its own, and restart all pods.
            places = {entry["name"]: place for place, entry in enumerate(etcd.template.get("env") or ())}
            container = {
                **container,
                "env": sorted(variables, key=lambda entry: places.get(entry["name"], -1)),
            }
        template = {"spec": {"containers": [{"name": etcd.container, **container}]}}
        spec = {"updateStrategy": ON_DELETE, "template": template}
        return ApiRequest("PATCH", self.reader().set_path, {"spec": spec})

    def patch_template(self, request: ApiRequest, annotations: Json | None = None) -> None:
        """Send a `template_patch`, with these annotations. `end_plan` restores the update strategy."""
        patch = {"metadata": {"annotations": annotations or {}}, **request.body}
        self.update_object(request.path, lambda data: with_on_delete(data, patch), STRATEGIC_PATCH)

    def update_object(
        self,
        path: str,
        patch_for: Callable[[Json], Json],
        kind: str = MERGE_PATCH,
        *,
        known: Json | None = None,
    ) -> None:
        """Read an object and send the patch derived from it, if any. Retries after a conflict.

        Args:
            known: the object as it was just read, for the first attempt.
        """
        reader = self.reader()
        for attempts_left in reversed(range(MAX_PATCH_ATTEMPTS)):
            data = known or reader.api.get(path)
            known = None
            if not (patch := patch_for(data)):
                return
            meta = {**patch.get("metadata", {}), "resourceVersion": data["metadata"].get("resourceVersion")}
            with api_errors(ignore=[409] if attempts_left else []):
                reader.api.patch(path, {**patch, "metadata": meta}, kind=kind)
                break
        reader.invalidate()

    def pod_deletion(self, node: str, **options: int) -> ApiRequest:
        """Return the request that deletes a pod, with `options` as DeleteOptions."""
        return ApiRequest("DELETE", self.pod_path(node), options)

    def delete_removed_pod(self, node: str) -> None:
        """Delete a pod that has no voting member. On a lost Kubernetes node, do not wait for the kubelet."""
        if (pod := self.refresh_all().pods.get(node)) is not None:
            force = {"gracePeriodSeconds": 0} if node_problem_of(pod) else {}
            self.delete_object(node, self.pod_path(node), pod["metadata"]["uid"], **force)

    def node_problem(self, node: str) -> str:
        """Return `PodState.node_problem` from the cached state."""
        return node_problem_of(self.state().pods.get(node, {}))

    def delete_object(self, what: str, path: str, uid: str, **options: Any) -> None:
        """Delete an object by UID, so that a replacement with the same name is safe. Raises ApiError."""
        with api_errors(what, ignore=[409]):
            self.reader().api.delete(path, uid, **options)

    def container(self, pod: str, name: str = "") -> ExecTarget:
        """Return a container of a pod; by default the etcd container."""
        reader = self.reader()
        return ExecTarget(reader.access, reader.namespace, pod, name or self.state().etcd.container)

    def remember(self, pods: Iterable[str], former: Iterable[str] = ()) -> None:
        """Record the pods that are desired now and the `former` ones, to detect scaling by others."""
        self._started = dict.fromkeys(pods, time.monotonic())
        self.stopped = frozenset(former) - self._started.keys()

    def scaled_away(self) -> tuple[str, ...]:
        """Return the pods that etcdtui recently started. If one is missing, another client scaled it away."""
        since = time.monotonic() - SCALED_AWAY_TTL
        return tuple(pod for pod, when in self._started.items() if when > since)

    def pod_path(self, node: str) -> str:
        return f"{self.reader().core}/pods/{node}"

    def pvc_uids(self) -> dict[str, str]:
        """Fetch the UIDs of the namespace's PVCs, by name."""
        path = f"{self.reader().core}/persistentvolumeclaims"
        items = self.reader().api.get(path)["items"]
        return {pvc["metadata"]["name"]: pvc["metadata"]["uid"] for pvc in items}

    def helpers(self) -> dict[str, Any]:
        """Return the helper pods of this StatefulSet by name. Raises ProviderError."""
        reader = self.reader()
        response = reader.api.get(
            f"{reader.core}/pods", {"labelSelector": f"{HELPER_POD_LABEL}={reader.name}"}
        )
        return {pod["metadata"]["name"]: pod for pod in response["items"]}

    @contextmanager
    def using_helper(self, name: str) -> Iterator[None]:
        """Delete a helper pod when its last user has ended. Raises ProviderError."""
        with self._lock:
            self._helper_uses[name] += 1
        try:
            yield
        finally:
            with self._lock:
                self._helper_uses[name] -= 1
                is_last = not self._helper_uses[name]
            if is_last:
                self.delete_helpers(name, wait=False)

    def delete_helpers(self, name: str, *, wait: bool = True) -> None:
        """Delete the named helper pod; see `delete_helpers_if`."""
        self.delete_helpers_if(lambda pod: pod["metadata"]["name"] == name, wait=wait)

    def delete_helpers_if(self, is_selected: Callable[[Json], bool], *, wait: bool = True) -> None:
        """Delete some of the helper pods, and wait until they are gone. Raises ProviderError."""
        requested: set[str] = set()
        left = {}
        for _ in attempts(HELPER_TIMEOUT, OBJECT_POLL_INTERVAL):
            left = {name: pod for name, pod in self.helpers().items() if is_selected(pod)}
            for helper, pod in left.items():
                if helper not in requested:
                    uid = pod["metadata"]["uid"]
                    self.delete_object(helper, self.pod_path(helper), uid, gracePeriodSeconds=1)
                    requested.add(helper)
                    self.review_helpers.pop(helper, None)
            if not left or not wait:
                return
        raise ProviderError(
            f"helper pod {', '.join(left)} still exists after {HELPER_TIMEOUT:g} s",
            "check its events",
        )

    def refresh_all(self) -> StatefulSetState:
        """Read everything again, including PVCs, budgets and files. Raises ProviderError."""
        self.reader().invalidate()
        return self.refresh()

    def close(self) -> None:
        """End all requests, port-forwards and background work, without waiting."""
        self.tasks.close()
        self._forwards.close()

    def mark_terminating(self, nodes: tuple[Node, ...]) -> tuple[Node, ...]:
        """Show the deletion of a pod while the StatefulSet and its related objects are still being read."""
        return tuple(
            replace(node, brief="terminating", detail=f"terminating · {node.detail}", is_stopping=True)
            if node.run != ""
            and self._deleted_runs.get(node.name) == node.run
            and node not in self._terminating
            else node
            for node in nodes
        )

    def _pod_changed(self, pod: str, pod_json: Json | None) -> None:
        """Close the port-forwards to a pod that was replaced or restarted, and run the callbacks."""
        if pod and self._state is not None and self._reader is not None:
            # The next poll needs the related objects again, and then reads them together with the pods.
            self._reader.invalidate()
            run = run_of(pod_json, self._state.etcd.container) if pod_json else ""
            if pod_json and pod_json["metadata"].get("deletionTimestamp"):
                self._deleted_runs[pod] = run
            if self._runs.get(pod, run) != run:
                self._forwards.cut(pod)
            self._runs[pod] = run
        for callback in tuple(self._callbacks):
            callback()
