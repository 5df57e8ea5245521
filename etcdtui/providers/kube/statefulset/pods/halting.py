"""Keeps etcd from running in a pod of any ordinal, and protects volumes that hold another cluster's data.

A StatefulSet recreates deleted pods and scales down only from the end. But a pod's image can be changed: with
an invalid image name, the kubelet stops the container and does not start it again.
"""

from __future__ import annotations

import contextlib

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX
from etcdtui.polling import attempts
from etcdtui.providers.kube.connection.api import STRATEGIC_PATCH, ApiRequest, lines_of
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.spec import FOREIGN_VOLUMES
from etcdtui.providers.kube.statefulset.observe.state import pod_state
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.operation import Operation

KUBELET_TIMEOUT = 20.0
"""Seconds beyond the grace period to wait until the kubelet reports that the container has stopped."""


class Halting:
    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle) -> None:
        self._client = client
        self._lifecycle = lifecycle

    def plan_halt(self, node: str) -> Operation:
        """Stop a pod's etcd container until the pod is deleted, and wait for that."""
        etcd, reader = self._client.state().etcd, self._client.reader()
        containers = [{"name": etcd.container, "image": etcd.image + HALTED_SUFFIX}]
        request = ApiRequest("PATCH", self._client.pod_path(node), {"spec": {"containers": containers}})

        def perform() -> str:
            if node in reader.pods():
                reader.api.patch(request.path, request.body, kind=STRATEGIC_PATCH)
            for _ in attempts(etcd.grace + KUBELET_TIMEOUT, OBJECT_POLL_INTERVAL):
                pod = reader.pods().get(node)
                if pod is None or pod_state(pod, etcd.container).run_state is not RunState.RUNNING:
                    return f"halted {node}"
            raise NodeError(f"{node}: the kubelet has not stopped its container")

        summary = f"give pod {node} an invalid image name, so that its scripts do not run again"
        return Operation(summary, perform, lines_of(request))

    def quarantine_node(self, node: str) -> str:
        """Stop a pod that runs another cluster, and mark its PVCs. Raises ProviderError if it still runs."""
        state = self._client.refresh_all()
        etcd, pvcs = state.etcd, state.existing_pvcs(node)
        uids = {(state.pvcs or {})[name]["metadata"]["uid"] for name in pvcs}

        def mark(data: Json) -> Json:
            marked = {*read_annotations(data).get(FOREIGN_VOLUMES, "").split(), *uids}
            return {"metadata": {"annotations": with_format({FOREIGN_VOLUMES: " ".join(sorted(marked))})}}

        with contextlib.suppress(ProviderError):
            self._client.update_object(self._client.reader().set_path, mark)
        kept = f"PVC {', '.join(pvcs)} is kept" if pvcs else "its volume is kept"
        # A halted pod would run again after an eviction, so scale down as well where that keeps the data.
        can_scale = node in etcd.wanted[-1:] and not etcd.deletes_pvcs and not state.loss_with_pod(node)
        try:
            self.plan_halt(node).perform()
        except ProviderError:
            if not can_scale:
                raise
        if not can_scale:
            return f"its etcd is stopped until the pod is deleted, and {kept}"
        etcd = self._client.reader().read_set()
        request = self._lifecycle.scale_request(etcd.count_with(node) - 1)
        self._lifecycle.scale(etcd, request, stopped_from=etcd.size)
        self._lifecycle.end_pods(self._lifecycle.deletions(node))
        self._client.wait_until_gone(node, etcd.grace + KUBELET_TIMEOUT)
        return f"it was stopped, and {kept}"
