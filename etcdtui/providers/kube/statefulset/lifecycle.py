"""Starts, stops, restarts and kills pods, and changes the etcd image."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from typing import Any

from etcdtui.errors import NodeError, NotOffered, ProviderError
from etcdtui.model.formats import with_format
from etcdtui.model.text import sanitize
from etcdtui.model.versions import version_key
from etcdtui.providers.capabilities import Release
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.statefulset.data_dir_search import with_data_dir
from etcdtui.providers.kube.statefulset.disaster_recovery import DisasterRecovery
from etcdtui.providers.kube.statefulset.image_scripts import ImageScripts
from etcdtui.providers.kube.statefulset.pre_stop import PreStop
from etcdtui.providers.kube.statefulset.provider_base import (
    POD_TERMINATION_GRACE,
    KubeProviderBase,
    short_call,
)
from etcdtui.providers.kube.statefulset.resources import mentions_etcd
from etcdtui.providers.kube.statefulset.spec import DATA_DIR, STOPPED_FROM, EtcdSet
from etcdtui.providers.kube.statefulset.state import StatefulSetState
from etcdtui.providers.orchestrated import RECOVER_HINT

MAX_PATCH_ATTEMPTS = 5
"""Maximum number of attempts for a patch that conflicts with the controller's status updates."""
_TAG = re.compile(r"(?P<before>.*:v?)(?P<version>\d+\.\d+\.\d+)(?P<after>[^/@]*)")


def require_creation(state: StatefulSetState) -> None:
    """Raise ProviderError if Kubernetes no longer creates pods for the StatefulSet."""
    if state.ending:
        raise ProviderError(
            f"{state.ending}: Kubernetes no longer creates pods there", "save a snapshot while etcd runs"
        )


class Lifecycle:
    """Starts, stops and upgrades the pods of a StatefulSet without changing the cluster membership."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client
        self.scripts = ImageScripts(client)
        self.pre_stop = PreStop(client, self.scripts)
        self._disaster_recovery = DisasterRecovery(client, self.scripts)

    def resume_scripts(self) -> tuple[str, ...]:
        """Let the image's scripts act again after a plan, and return notes for the operator."""
        if not self._client.state().etcd.joins_itself:
            return ()
        self.pre_stop.unblock()
        return self._disaster_recovery.resume()

    # -- start -----------------------------------------------------------------------------

    def describe_start(self, node: str) -> str:
        """Describe the StatefulSet patch that starts a node.

        Raises NodeError if another node must be started first, or if the stopped node has lost its data.
        """
        state = self._client.state()
        if node in state.etcd.stopped and (why := state.lost_data(node)):
            raise NodeError(f"{node} has lost its data: {why}", "replace it while the others have a quorum")
        return self.describe_creation(node)

    def describe_creation(self, node: str) -> str:
        """Describe the patch that creates a pod, regardless of the contents of its volume.

        Raises NodeError if another node must be started first.
        """
        state, count = self._client.state(), self._client.count_with(node)
        require_creation(state)
        if count < state.etcd.replicas:
            return f"nothing: StatefulSet {state.etcd.name} starts {node} automatically"
        self._require_next(state.etcd, count)
        return self._disaster_recovery.describe() + self.describe_replicas(count, state.etcd.size)

    def start_node(self, node: str) -> str:
        """Increase the replicas to include the node, and return a summary.

        Raises NodeError if a node with a lower ordinal must be started first.
        """
        require_creation(self._client.refresh())
        self._disaster_recovery.suspend(node)
        etcd, count = self._client.reader().read_set(), self._client.count_with(node)
        if count <= etcd.replicas:
            return f"{node}: the StatefulSet is already starting it"
        self._require_next(etcd, count)
        self.scale_to(etcd, count, stopped_from=etcd.size if count < etcd.size else None)
        return f"{node}: replicas raised from {etcd.replicas} to {count}"

    @staticmethod
    def _require_next(etcd: EtcdSet, count: int) -> None:
        """Raise NodeError if this replica count would start more than one node."""
        if count > etcd.replicas + 1:
            node, first = etcd.pod(etcd.start + count - 1), etcd.pod(etcd.end)
            raise NodeError(f"{node}: a StatefulSet starts its pods in order", f"start {first} first")

    # -- stop ------------------------------------------------------------------------------

    def stop_blocked_reason(self, node: str) -> str:
        try:
            self._require_stoppable(self._client.state().etcd, node)
        except NodeError as error:
            return str(error)
        return ""

    def describe_stop(self, node: str) -> str:
        """Describe the StatefulSet patch that stops a node.

        Raises NodeError if stopping would delete the node's PVC.
        """
        etcd = self._client.state().etcd
        self.require_kept_pvcs(etcd)
        patch = self.describe_replicas(self._client.count_with(node) - 1, etcd.size)
        block = "" if self.stop_blocked_reason(node) else self.pre_stop.describe(node)
        return block + patch + self._deletion(node)

    def stop_node(self, node: str, timeout: float) -> str:
        """Decrease the replicas by one and wait until the pod is gone. The member stays in the cluster.

        Raises NodeError if the node does not have the highest ordinal, or if its pod still exists after
        `timeout` seconds.
        """
        etcd, count = self._client.reader().read_set(), self._client.count_with(node)
        if count <= etcd.replicas:
            self._require_stoppable(etcd, node)
            self.pre_stop.block(node)
            self.scale_to(etcd, count - 1, stopped_from=etcd.size)
        self.end_pods(etcd, (node,))
        # etcd exits immediately, but the kubelet may take the whole grace period to report it.
        self._client.wait_until_gone(node, max(timeout, etcd.grace + POD_TERMINATION_GRACE))
        return f"{node}: stopped, replicas are {count - 1} of {etcd.size}"

    def end_pods(self, etcd: EtcdSet, nodes: Iterable[str]) -> None:
        """Delete scaled-down pods that Kubernetes might otherwise keep.

        With the ``OrderedReady`` policy, Kubernetes deletes no pod while a pod with a lower ordinal is not
        ready.
        """
        pods = self._client.reader().pods() if etcd.in_order else {}
        for node in nodes:
            if node in pods and "deletionTimestamp" not in pods[node]["metadata"]:
                self._client.delete_object(node, self._client.pod_path(node), pods[node]["metadata"]["uid"])

    def _deletion(self, *nodes: str) -> str:
        """Describe the API calls of `end_pods`."""
        if not self._client.state().etcd.in_order:
            return ""
        self._client.require_permissions(permissions.DELETE_POD)
        return "".join(f"; {short_call('DELETE', self._client.pod_path(node))}" for node in nodes)

    def _require_stoppable(self, etcd: EtcdSet, node: str) -> None:
        if self._client.count_with(node) < etcd.replicas:
            last = etcd.wanted[-1]
            raise NodeError(
                f"{node}: Kubernetes stops the highest ordinal first, and that is {last}",
                f"stop {last}, or restart {node}",
            )
        self.require_kept_pvcs(etcd)
        self.pre_stop.must_block(node)

    @staticmethod
    def require_kept_pvcs(etcd: EtcdSet) -> None:
        """Raise NodeError if stopping a pod would delete its data."""
        if etcd.deletes_pvcs:
            raise NodeError(
                f"{etcd.name}: its persistentVolumeClaimRetentionPolicy deletes the PVCs of pods that are "
                "stopped, with all data",
                "set its whenScaled to Retain first",
            )

    # -- restart and kill ------------------------------------------------------------------

    def describe_restart(self, node: str) -> str:
        """Describe the pod deletion that restarts a node.

        Raises ProviderError if the pod's scripts would remove its member, or if the pod would not be
        recreated.
        """
        return self._describe_recreation(node, "restarting") + "; the StatefulSet recreates it"

    def restart_node(self, node: str) -> str:
        """Delete the pod gracefully so that the StatefulSet recreates it.

        Raises ProviderError if the pod does not exist, and in the same cases as `describe_restart`.
        """
        self._recreate(node)
        return f"{node}: pod deleted"

    def describe_kill(self, node: str) -> str:
        """Describe the pod deletion with the shortest grace period.

        Raises the same errors as `describe_restart`.
        """
        return self._describe_recreation(node, "killing", '{"gracePeriodSeconds": 1}')

    def kill_node(self, node: str) -> str:
        """Delete the pod with a grace period of one second.

        With a grace period of zero, Kubernetes would remove the pod object immediately and create a new one,
        although the old pod may still be running on an unreachable machine.

        Raises the same errors as `restart_node`.
        """
        self._recreate(node, gracePeriodSeconds=1)
        return f"{node}: pod deleted with a grace period of 1 s"

    def _describe_recreation(self, node: str, doing: str, body: str = "") -> str:
        before = self._disaster_recovery.describe() + self.pre_stop.describe(node, doing=doing)
        require_creation(self._client.state())
        self._client.require_permissions(permissions.DELETE_POD)
        return before + short_call("DELETE", self._client.pod_path(node), body)

    def _recreate(self, node: str, **options: int) -> None:
        require_creation(self._client.refresh_all())
        self._disaster_recovery.suspend(node)
        self.pre_stop.block(node)
        self._client.delete_pod(node, **options)

    def loss_reason(self, node: str) -> str:
        return self._state_with_data_dir().loss_with_pod(node)

    def _state_with_data_dir(self) -> StatefulSetState:
        """Return the state, including the data directory if it can be determined."""
        try:
            return with_data_dir(self._client)
        except ProviderError:
            return self._client.state()

    def return_blocked_reason(self, node: str) -> str:
        state = self._client.state()
        if not (first := state.waits_for(node)):
            return ""
        return (
            f"Kubernetes recreates {node} only when {', '.join(first)} is ready "
            f"(podManagementPolicy OrderedReady of StatefulSet {state.etcd.name})"
        )

    # -- all nodes -------------------------------------------------------------------------

    def describe_stop_all(self) -> str:
        """Describe the StatefulSet patch that stops all nodes.

        Raises ProviderError if pod scripts would remove members, or if data would be lost.
        """
        state = self._state_with_data_dir()
        self._require_all_stoppable(state)
        block = self._disaster_recovery.describe() + self.pre_stop.describe(*state.etcd.wanted)
        return block + self.describe_replicas(0, state.etcd.size) + self._deletion(*state.pods)

    def stop_all(self) -> str:
        """Scale to 0 replicas, record the previous count, and wait until the pods are gone."""
        self._client.refresh()
        self._require_all_stoppable(state := self._state_with_data_dir())
        # Someone else may start the pods again.
        self._disaster_recovery.suspend()
        etcd = self._client.reader().read_set()
        if etcd.replicas:
            self.pre_stop.block(*etcd.wanted)
            self.scale_to(etcd, 0, stopped_from=etcd.size)
        self.end_pods(etcd, state.pods)
        self._client.wait_for_scale_down(state.pods, etcd.grace + POD_TERMINATION_GRACE)
        if not etcd.replicas:
            return f"{etcd.name}: already scaled to 0 replicas"
        return f"{etcd.name}: replicas lowered from {etcd.replicas} to 0"

    def _require_all_stoppable(self, state: StatefulSetState) -> None:
        etcd = state.etcd
        self.require_kept_pvcs(etcd)
        for node in etcd.wanted:
            if why := state.loss_with_pod(node):
                raise ProviderError(f"{node}: {why}", "move the data to PVCs (volumeClaimTemplates) first")
        if (first := etcd.moves_from) and etcd.end > first:
            raise ProviderError(
                f"{etcd.name}: its scripts would remove the members from ordinal {first} up",
                f"scale to {first - etcd.start} first",
            )
        for node in etcd.wanted:
            self.pre_stop.must_block(node)

    def start_blocked_reason(self) -> str:
        """Return a message naming the stopped pods that have lost their data while others still have theirs.

        Such pods could elect a leader among themselves, which would leave the cluster empty. Returns an empty
        string if there are none.
        """
        state = self._client.refresh_all()
        etcd = state.etcd
        require_creation(state)
        lost = {name: why for name in etcd.stopped if (why := state.lost_data(name))}
        if not lost or (state.all_lost and etcd.pvcs):
            return ""
        return f"{', '.join(lost)} would start without data: {next(iter(lost.values()))}"

    def describe_start_all(self) -> str:
        state = self._client.state()
        empty = "; all PVCs are gone: etcd starts with an empty database" if state.all_lost else ""
        return self._disaster_recovery.describe() + self.describe_replicas(state.etcd.size) + empty

    def start_all(self) -> str:
        """Restore the previous number of replicas. Raises ProviderError if some volumes are gone."""
        if why := self.start_blocked_reason():
            raise ProviderError(why, RECOVER_HINT)
        self._disaster_recovery.suspend()
        etcd = self._client.reader().read_set()
        if etcd.replicas >= etcd.size:
            return f"{etcd.name}: already scaled to {etcd.replicas} replicas"
        self.scale_to(etcd, etcd.size, stopped_from=None)
        return f"{etcd.name}: replicas raised from {etcd.replicas} to {etcd.size}"

    # -- replica count ---------------------------------------------------------------------

    def scale_to(self, decided: EtcdSet, replicas: int, *, stopped_from: int | None) -> None:
        """Set the replica count, and record in an annotation the count before nodes were stopped.

        The patch includes the resourceVersion of `decided`, so it fails if another client has changed the
        StatefulSet since. It is retried if only the status has changed.

        Raises ProviderError if the StatefulSet was changed concurrently or the API server rejects the patch.
        """
        if replicas:
            # A new pod could not mount a volume that a helper pod is still using.
            self._client.delete_helpers()
        reader = self._client.reader()
        body = self._patch(replicas, stopped_from)
        if data_dir := self._client.state().etcd.known_data_dir:
            # Record the data directory for a later restore, because stopped pods cannot report it.
            stopped = body["metadata"]["annotations"][STOPPED_FROM] is not None
            body["metadata"]["annotations"][DATA_DIR] = data_dir if stopped else None
        version = decided.version
        for left in reversed(range(MAX_PATCH_ATTEMPTS)):
            body["metadata"]["resourceVersion"] = version
            try:
                reader.api.patch(reader.set_path, body)
                break
            except ApiError as error:
                if error.status != 409 or not left:
                    raise
                now = reader.api.get(reader.set_path)["metadata"]
                # The generation changes with the spec, but not with the status.
                if (now["uid"], now["generation"]) != (decided.uid, decided.generation):
                    text = f"StatefulSet {decided.name} was changed by another client in the meantime"
                    raise ProviderError(
                        text, "check the cluster, and retry if the change is still needed"
                    ) from None
                version = now["resourceVersion"]
        now = map(decided.pod, range(decided.start, decided.start + replicas))
        self._client.remember(now, decided.wanted)
        reader.invalidate()

    def require_kept(self, replicas: int) -> None:
        """Raise ProviderError if an autoscaler would revert this replica count."""
        scaler = self._client.state().autoscaler
        if scaler is not None and scaler.would_revert(replicas):
            raise ProviderError(f"{scaler.sentence()}: it would revert scaling to {replicas}", scaler.way)

    def owner_remarks(self) -> tuple[str, ...]:
        return tuple(owner.sentence() for owner in self._client.state().etcd.owners)

    def removal_remark(self) -> str:
        if self._client.state().etcd.deletes_pvcs:
            return "Kubernetes deletes their PVCs with all data (persistentVolumeClaimRetentionPolicy)"
        return "their PVCs are kept, and deleted when nodes with these names are added again"

    @staticmethod
    def _patch(replicas: int, stopped_from: int | None) -> dict[str, Any]:
        kept = str(stopped_from) if stopped_from is not None and stopped_from > replicas else None
        return {
            "metadata": {"annotations": with_format({STOPPED_FROM: kept})},
            "spec": {"replicas": replicas},
        }

    def describe_replicas(self, replicas: int, stopped_from: int | None = None) -> str:
        """Describe the API call of `scale_to`. Raises ProviderError if an autoscaler would revert it."""
        self.require_kept(replicas)
        self._client.require_permissions(permissions.PATCH_SET)
        body = self._patch(replicas, stopped_from)
        if not stopped_from:
            body.pop("metadata")
        return short_call("PATCH", self._client.reader().set_path, json.dumps(body))

    # -- versions --------------------------------------------------------------------------

    def releases(self) -> tuple[Release, ...]:
        """Return the current image and, if nodes can be listed, its other versions cached on them."""
        etcd = self._client.state().etcd
        images = {image_version(etcd.image): etcd.image}
        try:
            nodes = self._client.reader().api.get("/api/v1/nodes")["items"]
        except ApiError:
            nodes = []
        for node in nodes:
            for image in (node.get("status") or {}).get("images") or ():
                for name in image.get("names") or ():
                    version = image_version(name)
                    if version and name == image_for(etcd.image, version):
                        images.setdefault(version, name)
        images.pop("", None)
        return tuple(Release(version, images[version]) for version in sorted(images, key=version_key))

    def can_fetch(self, version: str) -> bool:
        """Return whether the image tag contains a version, so that other versions' tags can be derived."""
        etcd = self._client.state().etcd
        return mentions_etcd(etcd.template) and bool(image_for(etcd.image, version))

    def node_release(self, node: str) -> str:
        del node
        return image_version(self._client.state().etcd.image)

    def node_image(self, node: str, version: str = "") -> str:
        del node
        etcd = self._client.state().etcd
        return self._image(etcd, version) if version else etcd.image

    def describe_switch(self, node: str, version: str) -> str:
        del node
        self._client.require_permissions(permissions.PATCH_SET)
        etcd = self._client.state().etcd
        return short_call("PATCH", self._client.reader().set_path, json.dumps(self._switch(etcd, version)))

    def describe_start_with(self, node: str, version: str) -> str:
        """Describe the call that creates the pod.

        The version is ignored because the template sets the image.
        """
        del version
        return self.describe_start(node)

    def switch_release(self, node: str, version: str) -> str:
        """Set the image in the template.

        Existing pods keep their image until they are deleted. Raises ProviderError.
        """
        reader = self._client.reader()
        etcd = reader.read_set()
        image = self._image(etcd, version)
        if etcd.image == image and etcd.on_delete:
            return f"{node}: StatefulSet {etcd.name} already uses {image}"
        self._client.patch_template(self._switch(etcd, version)["spec"]["template"])
        return f"{node}: StatefulSet {etcd.name} now uses {image}"

    def describe_upgrade(self, node: str, version: str) -> str:
        """Describe the template patch and the pod deletion.

        Raises ProviderError if the upgrade would lose the members' data, and in the same cases as
        `describe_restart`.
        """
        if why := self.loss_reason(node):
            raise ProviderError(f"{node}: {why}", "move the data to PVCs (volumeClaimTemplates) first")
        return f"{self.describe_switch(node, version)}; {self.describe_restart(node)}"

    def upgrade_node(self, node: str, version: str) -> str:
        """Set the image in the template and delete the pod, unless the pod already runs that image.

        Raises:
            ProviderError: the StatefulSet cannot be changed.
            NodeError: see `restart_node`.
        """
        result = self.switch_release(node, version)
        pod = self._client.reader().pods().get(node)
        etcd = self._client.reader().read_set()
        images = [container["image"] for container in pod["spec"]["containers"]] if pod is not None else []
        if pod is not None and etcd.image in images and "deletionTimestamp" not in pod["metadata"]:
            return f"{result}; the pod already runs it"
        return f"{result}; {self.restart_node(node)}"

    def _image(self, etcd: EtcdSet, version: str) -> str:
        """Return the image of a version. `version` may also be a complete image reference."""
        image = version if ":" in version else image_for(etcd.image, version)
        if not image or not mentions_etcd(etcd.template):
            raise NotOffered(f"{etcd.name}: the tag of {sanitize(etcd.image, 120)} contains no etcd version")
        return image

    def _switch(self, etcd: EtcdSet, version: str) -> dict[str, Any]:
        containers = [{"name": etcd.container, "image": self._image(etcd, version)}]
        # A Kubernetes rolling update ignores etcd's health, so pods are replaced only when we delete them.
        strategy = {"type": "OnDelete", "rollingUpdate": None}
        return {"spec": {"updateStrategy": strategy, "template": {"spec": {"containers": containers}}}}


def image_version(image: str) -> str:
    """Return the version in an image tag, such as ``3.5.9``, or an empty string."""
    match = _TAG.fullmatch(image)
    return match["version"] if match else ""


def image_for(image: str, version: str) -> str:
    """Return the image with its tag changed to another version. Empty if the tag contains no version."""
    match = _TAG.fullmatch(image)
    return f"{match['before']}{version}{match['after']}" if match else ""
