"""Stops and starts the etcd container of any pod, by changing the pod's image name.

A StatefulSet recreates deleted pods and scales down only from the end. But with an invalid image name, the
kubelet stops the container and does not start it again.
"""

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.formats import read_annotations
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX, INVALID_IMAGE, STOPPED_SUFFIX
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import STRATEGIC_PATCH, ApiRequest, api_errors, lines_of
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.state import (
    PLANNED_RUN,
    image_of,
    next_run_of,
    run_of,
    waiting_reason,
)
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.operation import Operation

KUBELET_TIMEOUT = 20.0
"""Seconds beyond the grace period to wait until the kubelet reports that the container has stopped."""
RESUME_TIMEOUT = 330.0
"""The kubelet delays the start of a container that has exited several times by up to five minutes."""
CONFIRMED_HALT = "etcdtui/halted"
"""Pod annotation with the run (`run_of`) after which the kubelet has rejected the image."""
_UNCONFIRMED = "the kubelet has not confirmed that its container is stopped"


def _is_halted(pod: Json, container: str) -> bool:
    """Return whether the kubelet has rejected the image, or no kubelet has seen the pod with a valid one.

    Any other status may be outdated: it stays as it is while the kubelet is busy or cut off. The kubelet
    alternates the rejection with CrashLoopBackOff, so an annotation records that it was seen.
    """
    was_rejected = read_annotations(pod).get(CONFIRMED_HALT) == run_of(pod, container)
    is_rejected = was_rejected or waiting_reason(pod, container) == INVALID_IMAGE
    has_halted_image = image_of(pod, container).endswith(HALTED_SUFFIX)
    return has_halted_image and (is_rejected or not pod["spec"].get("nodeName"))


def _confirmation(run: str | None) -> dict[str, Json]:
    return {"metadata": {"annotations": {CONFIRMED_HALT: run}}}


class Halting:
    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    def _request(self, node: str, suffix: str = "") -> ApiRequest:
        """Return the patch that gives a pod its own image name with this suffix.

        It also removes the confirmation of an earlier halt, which `kubectl set image` leaves behind.
        """
        etcd = self._client.state().etcd
        pod = self._client.state().pods.get(node)
        image = (image_of(pod, etcd.container) if pod else "") or etcd.image
        image = image.removesuffix(STOPPED_SUFFIX).removesuffix(HALTED_SUFFIX) + suffix
        containers = [{"name": etcd.container, "image": image}]
        body = {"spec": {"containers": containers}, **_confirmation(None)}
        return ApiRequest("PATCH", self._client.pod_path(node), body)

    def _require_allowed(self, request: ApiRequest) -> None:
        self._client.require_allowed(request, needs=(permissions.PATCH_POD,))

    def _halt(self, node: str, request: ApiRequest) -> None:
        etcd = self._client.state().etcd
        reader = self._client.reader()
        patched = ""
        for _ in self._client.pod_changes(etcd.grace + KUBELET_TIMEOUT):
            if (pod := reader.pods().get(node)) is None:
                return
            if _is_halted(pod, etcd.container):
                with suppress(ProviderError):  # the pod is halted anyway
                    reader.api.patch(request.path, _confirmation(run_of(pod, etcd.container)))
                return
            # A pod that was terminating comes back with the template's image.
            if patched != (uid := pod["metadata"]["uid"]):
                with api_errors(ignore=[404]):
                    reader.api.patch(request.path, request.body, kind=STRATEGIC_PATCH)
                patched = uid
        raise NodeError(_UNCONFIRMED)

    # -- pods whose member is removed ------------------------------------------------------

    def plan_halt(self, node: str) -> Operation:
        """See `Pods.plan_halt`. A pod on a lost machine is left alone if its scripts are harmless."""
        if self._can_skip(node):
            return Operation(f"do not halt {node}: its machine is lost", lambda: f"{node} was not halted")
        request = self._request(node, HALTED_SUFFIX)

        def perform() -> str:
            self._halt(node, request)
            return f"halted {node}"

        summary = f"give pod {node} an invalid image name, so that its scripts do not run again"
        return Operation(summary, perform, lines_of(request))

    def _can_skip(self, node: str) -> bool:
        etcd = self._client.state().etcd
        is_harmless = not etcd.scripted or self._client.ordinal_of(node) < (etcd.initial_size or 0)
        return is_harmless and not etcd.joins_itself and bool(self._client.node_problem(node))

    def doubt(self, node: str) -> str:
        state = self._client.state()
        pod = state.pods.get(node)
        container = state.etcd.container
        if pod is None or _is_halted(pod, container) or self._can_skip(node):
            return ""
        if problem := self._client.node_problem(node):
            return f"{problem}; make sure that the machine is off"
        if image_of(pod, container).endswith(HALTED_SUFFIX):
            return _UNCONFIRMED
        refusal = attempt(lambda: self._require_allowed(self._request(node, HALTED_SUFFIX)))
        return refusal.reason if isinstance(refusal, Unknown) else ""

    # -- pods that stay members ------------------------------------------------------------

    def is_stopped(self, node: str) -> bool:
        state = self._client.state()
        return node in state.pods and image_of(state.pods[node], state.etcd.container).endswith(
            STOPPED_SUFFIX
        )

    def plan_stop(self, node: str) -> Operation:
        request = self._request(node, STOPPED_SUFFIX)

        def check() -> None:
            try:
                self._require_allowed(request)
            except ProviderError as error:
                self._client.rejects_halts = True
                text = f"{node} can only be stopped with an invalid image name: {error.message}"
                raise NodeError(text, f"restart it, or stop {self._client.state().etcd.wanted[-1]}") from None

        def perform() -> str:
            self._halt(node, request)
            return f"{node}: etcd is stopped, and the pod is kept"

        summary = f"give pod {node} an invalid image name, so that the kubelet stops its etcd"
        return Operation(summary, perform, lines_of(request), check=check)

    def plan_resume(self, node: str) -> Operation:
        """Undo `plan_stop`. A deleted pod would not be recreated while an earlier one is unready."""
        request = self._request(node)
        container = self._client.state().etcd.container

        def check() -> None:
            if self.is_stopped(node):
                self._require_allowed(request)

        def perform() -> str:
            reader = self._client.reader()
            before = self._client.refresh().pods.get(node)
            if before is None or not self.is_stopped(node):
                return f"{node}: the StatefulSet is already starting it"
            annotations = {CONFIRMED_HALT: None, PLANNED_RUN: next_run_of(before, container)}
            body = {**request.body, "metadata": {"annotations": annotations}}
            reader.api.patch(request.path, body, kind=STRATEGIC_PATCH)
            for _ in self._client.pod_changes(RESUME_TIMEOUT):
                pod = reader.pods().get(node)
                if pod is None or run_of(pod, container) != run_of(before, container):
                    break
                if waiting_reason(pod, container) not in (INVALID_IMAGE, "CrashLoopBackOff"):
                    break
            return f"{node}: image name restored"

        return Operation(f"restore the image name of pod {node}", perform, lines_of(request), check=check)
