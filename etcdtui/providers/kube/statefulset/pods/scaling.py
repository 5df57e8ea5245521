"""Adds and removes pods, and replaces their volumes."""

import json
import re
import time
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotOffered, ProviderError
from etcdtui.model.findings.statefulset import DATA_LOST_MESSAGES
from etcdtui.model.notes import Note, StepResult, unchecked
from etcdtui.model.settings.config_file import load, settings_of
from etcdtui.model.settings.etcd_config import as_yaml
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.polling import attempts
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiRequest, api_errors, lines_of
from etcdtui.providers.kube.siblings import concat_unique, on_all_sets
from etcdtui.providers.kube.statefulset.bitnami.join_command import bypass_blocked_reason
from etcdtui.providers.kube.statefulset.data.helper_owners import release_pvcs
from etcdtui.providers.kube.statefulset.observe.reclaim import are_retained, reclaim_notes
from etcdtui.providers.kube.statefulset.observe.resources import POD, options
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, host_of
from etcdtui.providers.kube.statefulset.observe.state import MEMBERS, StatefulSetState
from etcdtui.providers.kube.statefulset.observe.volumes import stays_with_volume
from etcdtui.providers.kube.statefulset.pods.joining import (
    after_join,
    before_join,
    bypasses_scripts,
    has_image_scripts,
)
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle, require_creation, require_next
from etcdtui.providers.kube.statefulset.pods.side_effects import describe_removed_volume
from etcdtui.providers.kube.statefulset.provider_base import (
    OBJECT_POLL_INTERVAL,
    POD_TERMINATION_GRACE,
    KubeProviderBase,
)
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Command

_NAME = "name"
_CLUSTER = "initial-cluster"
_STATE = "initial-cluster-state"
PVC_DELETE_TIMEOUT = 60.0
"""Timeout in seconds for a PVC's deletion. A PVC remains while a pod uses it, and controllers can be slow."""
POD_RECREATE_TIMEOUT = 40.0
"""Seconds beyond the grace period to wait for a pod to be recreated with a new PVC."""


class Scaling:
    """Adds and removes pods, including their ConfigMap entries and volumes."""

    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle) -> None:
        self._client = client
        self._lifecycle = lifecycle

    @on_all_sets(concat_unique)
    def removal_order(self) -> tuple[str, ...]:
        """Return the nodes, highest ordinal first."""
        return tuple(reversed(self._client.state().node_names))

    def propose_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return the nodes with the next ordinals, with URLs derived from the existing pods.

        Raises ProviderError if nodes are stopped or the settings for new pods are unknown.
        """
        state = self._client.refresh()
        require_creation(state)
        self._client.require_permissions(permissions.PATCH_SET, permissions.PATCH_FILES)
        if not state.etcd.own_file:
            return before_join(self._client).propose(_next_names(state.etcd, count))

        nodes = []
        for pod in _next_names(state.etcd, count):
            settings = load(self._file_of(state, pod, {}))
            peer = settings["initial-advertise-peer-urls"]
            client = settings["advertise-client-urls"]
            nodes.append(NewNode(pod, peer.partition(",")[0], client.partition(",")[0]))
        return tuple(nodes)

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        """Write the settings that a pod needs to join. The request depends on the future member list."""
        etcd = self._client.state().etcd

        def check() -> None:
            if self.registers_itself(node.name):
                raise NotOffered(
                    f"{node.name}: its start script adds its own member", f"use {Command('scale')}"
                )
            if etcd.own_file:
                self.require_changeable()
                key = etcd.config_file.format(pod=node.name)
                self._client.require_allowed(self._file_patch(key, self._client.state().config.get(key, "")))
            else:
                before_join(self._client).check_prepare()

        if etcd.own_file:
            summary = f"write {_file_name(etcd, node.name)}, with the members and {_STATE} existing"
        else:
            summary = before_join(self._client).prepare_summary()
        return Operation(summary, lambda: self._prepare(node, initial_cluster), check=check)

    def _prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        """Raises NodeError if the pod's PVC still exists with the data of a removed member."""
        state = self._client.refresh()
        # A stopped node may still have its PVC, because the plan deletes the volume in the next step.
        is_new = node.name not in state.pods and node.name not in state.etcd.stopped
        if is_new and (left := state.existing_pvcs(node.name)):
            raise NodeError(
                f"{node.name}: its PVC {', '.join(left)} holds the data of a removed member",
                f"copy the data that you need, then: {state.etcd.command('delete', 'pvc', *left)}",
            )
        if not state.etcd.own_file:
            return f"{node.name}: {before_join(self._client).prepare(node, initial_cluster)}"

        key = state.etcd.config_file.format(pod=node.name)
        text = self._file_of(state, node.name, initial_cluster)
        if state.config.get(key) == text:
            return f"{node.name}: file {key} already exists"

        self.write_file(key, text)
        return f"{node.name}: wrote {key} into ConfigMap {state.etcd.config_map}"

    def plan_require_data(self, node: str) -> Operation | None:
        """Prevent a member that has joined from starting without its data, for example after a volume loss.

        Otherwise it would vote again although it has lost writes that it had acknowledged. The request
        depends on the settings that `plan_prepare` writes.
        """
        etcd = self._client.state().etcd
        if self.registers_itself(node):
            return None
        if etcd.own_file:
            summary = f"set {_CLUSTER} to {node} alone in {_file_name(etcd, node)}"
        else:
            summary = after_join(self._client).settle_summary()
        return Operation(summary, lambda: self._require_data(node))

    def _require_data(self, node: str) -> str:
        state = self._client.refresh_all()
        if not state.etcd.own_file:
            return f"{node}: {after_join(self._client).require_data()}"

        key = state.etcd.config_file.format(pod=node)
        text = state.config.get(key, "")
        peer_urls = settings_of(text).get("initial-advertise-peer-urls", "")
        only_itself = initial_cluster_flag({node: peer_urls})
        changed = changed_file(node, text, {_CLUSTER: only_itself, _STATE: "existing"})
        if changed == text:
            return f"{node}: file {key} already prevents a start without data"

        self.write_file(key, changed)
        return f"{node}: no longer starts without its data"

    def plan_decommission(self, node: str) -> Operation:
        """Scale down if necessary and remove the node's configuration file. It deletes no PVC."""
        scaling = self._plan_scale_down(node)
        rest = self.plan_finish_decommission(node)

        def perform() -> StepResult | str:
            scaling.perform()
            return rest.perform()

        return replace(joined((scaling, rest)), perform=perform)

    def plan_begin_decommission(self, node: str) -> Operation:
        scaling = self._plan_scale_down(node)

        def perform() -> str:
            scaling.perform()
            # Until then, a PodDisruptionBudget counts the pod as available.
            self._client.wait_until_terminating(node)
            return f"{node}: its pod is terminating"

        return replace(scaling, perform=perform)

    def _plan_scale_down(self, node: str) -> Operation:
        """Make the StatefulSet give up its last pod, unless it has done so."""
        new_size = self._client.count_with(node) - 1
        request = self._lifecycle.scale_request(new_size)
        deletions = self._lifecycle.deletions(node)

        def perform() -> str:
            etcd = self._client.reader().read_set()
            if new_size + 1 < etcd.size:
                last = etcd.pod(etcd.start + etcd.size - 1)
                raise NodeError(f"{node}: a StatefulSet removes its highest ordinal first, {last}")
            if new_size + 1 == etcd.size:
                scale_down = request
                if etcd.replicas < new_size:
                    # Stopped nodes stay stopped, so only the recorded size changes.
                    scale_down = self._lifecycle.scale_request(etcd.replicas)
                self._lifecycle.scale(etcd, scale_down, stopped_from=new_size)

            self._client.remember(())
            self._lifecycle.end_pods(deletions)
            return f"{node}: scaled away"

        def check() -> None:
            self._lifecycle.check_scale(new_size)
            self._client.require_allowed(*deletions.values())

        summary = self._lifecycle.scale_summary(new_size)
        return Operation(summary, perform, lines_of(request, *deletions.values()), check=check)

    def plan_finish_decommission(self, node: str) -> Operation:
        state = self._client.state()
        etcd = state.etcd
        key = etcd.config_file.format(pod=node)
        removals = [self._file_patch(key, None)] if etcd.own_file and not state.immutable else []
        resets_template = not etcd.own_file and not self.registers_itself(node)

        def perform() -> str:
            if self._client.node_problem(node):
                self._client.delete_removed_pod(node)
            self._client.wait_until_gone(node, etcd.grace + POD_TERMINATION_GRACE)

            now = self._client.refresh()
            if removals and key in now.config:
                self._patch_files(*removals)
            if resets_template:
                # If the node never joined, the pod template still has the join settings. Reset them.
                with suppress(NotOffered):
                    after_join(self._client).settle()

            return "; ".join(filter(None, (f"{node}: decommissioned", describe_removed_volume(now, node))))

        parts = [f"force-delete pod {node}"] if self._client.node_problem(node) else []
        if etcd.own_file:
            parts.append(f"{'delete' if removals else 'keep'} {_file_name(etcd, node)}")
        elif resets_template:
            parts.append(after_join(self._client).settle_summary())

        parts.append(describe_removed_volume(state, node) or "it has no PVC")
        check = partial(self._client.require_allowed, *removals)
        return Operation("; ".join(parts), perform, lines_of(*removals), check=check)

    def plan_archive_old_data(self, node: str, stamp: str = "") -> Operation:
        """Raise NotOffered: a PVC cannot be archived."""
        del stamp
        etcd = self._client.state().etcd
        pvcs = etcd.pvc_names(node)
        raise NotOffered(
            f"{node}: a PVC cannot be archived",
            f"stop the node and copy the data that you need, then: {etcd.command('delete', 'pvc', *pvcs)}",
        )

    # -- the files -------------------------------------------------------------------------

    def _file_of(self, state: StatefulSetState, pod: str, initial_cluster: Mapping[str, str]) -> str:
        """Return a pod's configuration file, derived from another pod's file or else from its own.

        Raises NodeError if there is no file to copy.
        """
        etcd = state.etcd
        # Use the pod's own file last. It is needed when a StatefulSet's only pod is replaced while members in
        # other StatefulSets keep quorum.
        for other in sorted(state.node_names, key=lambda name: name == pod):
            text = state.config.get(etcd.config_file.format(pod=other))
            if text is None:
                continue
            try:
                settings = load(text)
                named = {**settings, _NAME: pod}
            except (ValueError, TypeError) as error:
                raise NodeError(f"{other}: its file in ConfigMap {etcd.config_map}: {error}") from None
            return as_yaml(_settings_for_pod(named, other, pod, initial_cluster))
        raise NodeError(f"{pod}: ConfigMap {etcd.config_map} has no file to copy")

    def write_file(self, key: str, text: str) -> None:
        """Write a file to the ConfigMap. Raises ProviderError."""
        self.require_changeable()
        self._patch_files(self._file_patch(key, text))

    def _file_patch(self, key: str, text: str | None) -> ApiRequest:
        """Return the request that writes a file to the ConfigMap, or deletes it if `text` is None."""
        path = f"{self._client.reader().core}/configmaps/{self._client.state().etcd.config_map}"
        return ApiRequest("PATCH", path, {"data": {key: text}})

    def _patch_files(self, request: ApiRequest) -> None:
        with api_errors(f"ConfigMap {self._client.state().etcd.config_map}"):
            self._client.reader().api.patch(request.path, request.body)
        self._client.reader().invalidate()

    def require_changeable(self) -> None:
        """Raise NotOffered if the ConfigMap with the per-pod files is immutable."""
        state = self._client.state()
        if state.etcd.own_file and state.immutable:
            text = f"ConfigMap {sanitize(state.etcd.config_map)} with the pods' files is immutable"
            raise NotOffered(f"{state.etcd.name}: {text}", "switch the pods to a mutable ConfigMap")

    # -- pods that register themselves -----------------------------------------------------

    def manages_members(self) -> bool:
        self._client.state().require_files()
        etcd = self._client.state().etcd
        return etcd.scripted or etcd.joins_itself

    def registers_itself(self, node: str) -> bool:
        self._client.state().require_files()
        etcd = self._client.state().etcd
        if bypasses_scripts(etcd) or not (etcd.registers_at_start or has_image_scripts(etcd)):
            return False
        return etcd.initial_size is None or self._client.ordinal_of(node) >= etcd.initial_size

    def join_doubt(self, node: str) -> str:
        etcd = self._client.state().etcd
        if not self.registers_itself(node) or etcd.initial_size is not None:
            return ""

        why = bypass_blocked_reason(etcd.template) if has_image_scripts(etcd) else ""
        listed = [pair.partition("=")[0] for pair in etcd.initial_cluster.split(",")]
        # etcd bootstraps a cluster only if the state is new and the initial cluster contains its name.
        is_known = len(listed) > 1 and "$" not in etcd.initial_cluster and POD not in listed
        if is_known and (node not in listed or set(options(etcd.template, _STATE)) == {"existing"}):
            return ""
        return (
            f"{node} may bootstrap a second cluster: {why or 'its start script decides whether it joins'}; "
            f"first list all pods in {_CLUSTER} and set {_STATE} to existing"
        )

    def next_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return the nodes with the next ordinals. Raises ProviderError if they cannot join."""
        etcd = self._client.state().etcd
        names = _next_names(etcd, count)
        if etcd.registers_at_start and etcd.end + 1 < (etcd.initial_size or 0):
            raise NotOffered(
                f"{names[0]}: its script expects {etcd.initial_size} pods and bootstraps a new cluster",
                f"set INITIAL_CLUSTER_SIZE to {etcd.end} in the StatefulSet first",
            )
        if etcd.own_file:
            self._client.require_permissions(permissions.PATCH_SET, permissions.PATCH_FILES)
        if not self.registers_itself(names[0]):
            return self.propose_nodes(count)

        # Peers and clients need not both use TLS.
        scheme = etcd.peer_urls.partition("://")[0]
        if not scheme:
            scheme = "https" if etcd.tls else "http"
        nodes = []
        for name in names:
            peer_url = f"{scheme}://{etcd.host(name)}:{etcd.peer_port}"
            nodes.append(NewNode(name, peer_url, etcd.client_url(name)))
        return tuple(nodes)

    def plan_size(self, nodes: int) -> Operation:
        """Scale the StatefulSet up or down by one replica. It fails if the change would be larger."""
        request = self._lifecycle.scale_request(nodes)

        def perform() -> StepResult | str:
            etcd = self._client.reader().read_set()
            removes_stopped_node = nodes == etcd.size - 1 and etcd.replicas <= nodes
            if removes_stopped_node:
                return self.plan_decommission(etcd.stopped[-1]).perform()
            if etcd.replicas == nodes:
                return f"{etcd.name}: replicas are already {nodes}"
            if abs(etcd.replicas - nodes) != 1:
                raise ProviderError(
                    f"{etcd.name}: cannot scale from {etcd.replicas} to {nodes} replicas in one step",
                    "another client is scaling it: try again",
                )

            self._lifecycle.scale(etcd, request)
            direction = "raised" if nodes > etcd.replicas else "lowered"
            return f"{etcd.name}: replicas {direction} to {nodes}"

        summary = self._lifecycle.scale_summary(nodes)
        check = partial(self._lifecycle.check_scale, nodes)
        return Operation(summary, perform, lines_of(request), check=check)

    # -- PVCs ------------------------------------------------------------------------------

    def foreign_data_reason(self, node: str) -> str:
        pvcs = ", ".join(self._client.state().foreign_pvcs(node))
        if not pvcs:
            return ""
        return f"PVC {pvcs} holds the data of another cluster, which may have accepted writes"

    def _require_discardable(self, node: str) -> None:
        if reason := self.foreign_data_reason(node):
            state = self._client.state()
            command = state.etcd.command("delete", "pvc", *state.foreign_pvcs(node))
            raise NodeError(f"{node}: {reason}", f"copy the data that you need, then run `{command}`")

    def deletes_volumes(self, node: str) -> bool:
        del node
        return self._client.state().etcd.deletes_pvcs

    def reclaim_notes(self, node: str) -> tuple[Note, ...]:
        state = self._client.state()
        if isinstance(state.pvcs, Unknown):
            return (unchecked(f"the reclaim policy of the volumes of {node}", state.pvcs.reason),)
        claims = [state.pvcs[name] for name in state.existing_pvcs(node)]
        return reclaim_notes(self._client.reader().api, claims)

    def retains_files(self, node: str) -> bool:
        state = self._client.state()
        claims = [state.known_pvcs()[name] for name in state.existing_pvcs(node)]
        return are_retained(self._client.reader().api, claims)

    def has_old_data(self, node: str) -> bool:
        state = self._client.state()
        return bool(_remaining_pvcs(state, node) or state.foreign_pvcs(node))

    def plan_discard(self, node: str) -> Operation:
        """Delete a removed pod's PVCs and wait until they are gone."""
        deletions = self._pvc_deletions(node)

        def check() -> None:
            self._require_discardable(node)
            if self.has_old_data(node):
                self._client.require_allowed(*deletions.values(), needs=(permissions.DELETE_PVC,))

        summary = f"delete the PVCs of {node}: {', '.join(deletions) or 'none'}"
        perform = partial(self._discard, node, deletions)
        return Operation(summary, perform, lines_of(*deletions.values()), check=check)

    def _discard(self, node: str, deletions: Mapping[str, ApiRequest]) -> str:
        reader = self._client.reader()
        self._client.ordinal_of(node)
        etcd = reader.read_set()
        if node in (*etcd.wanted, *etcd.stopped) or node in reader.pods():
            raise NodeError(f"{node}: its data is in use by the StatefulSet")

        state = self._client.refresh_all()
        self._require_discardable(node)
        pvcs = _remaining_pvcs(state, node)
        release_pvcs(self._client, node, pvcs)
        self._delete_pvcs(node, deletions, {pvc: state.known_pvcs()[pvc]["metadata"]["uid"] for pvc in pvcs})
        self._wait_for_pvc_deletion(node, pvcs)
        return f"{node}: deleted PVC {', '.join(pvcs)}" if pvcs else f"{node}: no PVC to delete"

    def _wait_for_pvc_deletion(self, node: str, pvcs: list[str]) -> None:
        left = pvcs
        for _ in attempts(PVC_DELETE_TIMEOUT, OBJECT_POLL_INTERVAL):
            existing = self._client.refresh_all().pvcs
            left = [pvc for pvc in pvcs if isinstance(existing, Unknown) or pvc in existing]
            if not left:
                return
        raise NodeError(f"{node}: PVC {', '.join(left)} still exists after {PVC_DELETE_TIMEOUT:g} s")

    def _pvc_deletions(self, node: str) -> dict[str, ApiRequest]:
        path = f"{self._client.reader().core}/persistentvolumeclaims"
        return {
            pvc: ApiRequest("DELETE", f"{path}/{pvc}") for pvc in self._client.state().etcd.pvc_names(node)
        }

    def _delete_pvcs(self, node: str, deletions: Mapping[str, ApiRequest], uids: Mapping[str, str]) -> None:
        # Delete by UID: another console may recreate a PVC with this name for a new member.
        for pvc, uid in uids.items():
            self._client.delete_object(f"{node}: PVC {pvc}", deletions[pvc].path, uid)

    # -- replacing a volume ----------------------------------------------------------------

    def volume_uids(self, node: str) -> dict[str, str]:
        """Return the UIDs of a pod's PVCs, or the pod's own UID if the StatefulSet has no PVCs."""
        state = self._client.state()
        if state.etcd.pvcs:
            pvcs = state.known_pvcs()
            return {name: pvcs[name]["metadata"]["uid"] for name in state.existing_pvcs(node)}
        pod = state.pods.get(node)
        return {node: pod["metadata"]["uid"]} if pod is not None else {}

    def plan_replace_volume(self, node: str, uids: Mapping[str, str]) -> Operation:
        """Delete the pod and the PVCs with these UIDs, and wait until Kubernetes has recreated them.

        A stopped node is started. The state at that time decides whether its pod is deleted or created, so
        the commands have only the PVCs.
        """
        etcd = self._client.state().etcd
        deletions = self._pvc_deletions(node)

        def check() -> None:
            self._require_replaceable(etcd, node)
            needs = (permissions.DELETE_PVC, permissions.DELETE_POD, permissions.PATCH_FILES)
            self._client.require_allowed(*deletions.values(), self._client.pod_deletion(node), needs=needs)
            if node not in etcd.wanted:
                self._lifecycle.check_creation(node)

        recreation = self._lifecycle.plan_start(node).summary
        if node in etcd.wanted:
            delete = "force-delete" if self._client.node_problem(node) else "delete"
            recreation = f"{delete} pod {node}; the StatefulSet recreates it with an empty volume"

        summary = "; ".join((*(f"delete PVC {pvc}" for pvc in deletions), recreation))
        perform = partial(self._replace_volume, node, deletions, uids)
        return Operation(summary, perform, lines_of(*deletions.values()), check=check)

    def _replace_volume(
        self, node: str, deletions: Mapping[str, ApiRequest], uids: Mapping[str, str]
    ) -> StepResult | str:
        reader = self._client.reader()
        etcd = reader.read_set()
        self._require_replaceable(etcd, node)

        existing = self._client.pvc_uids()
        old = {name: uid for name, uid in uids.items() if existing.get(name) == uid}
        if node not in etcd.wanted:
            release_pvcs(self._client, node, old)
            self._delete_pvcs(node, deletions, old)
            self._wait_for_pvc_deletion(node, list(old))
            return self._lifecycle.plan_start(node).perform()

        pod = reader.pods().get(node)
        before = pod["metadata"]["uid"] if pod is not None else ""
        has_new_pvcs = etcd.pvcs and uids and not old
        is_new_pod_without_pvcs = not etcd.pvcs and uids.get(node) != before
        if has_new_pvcs or is_new_pod_without_pvcs:
            return f"{node}: volume was already replaced"

        self._delete_pvcs(node, deletions, old)
        if pod is not None:
            self._client.delete_removed_pod(node)
        self._wait_for_new_pod(etcd, node, before, old)

        deleted = f"PVC {', '.join(old)} and pod" if old else "pod"
        return f"{node}: {deleted} deleted and recreated"

    def plan_abandon_volume(self, node: str, uids: Mapping[str, str]) -> Operation:
        """Delete the PVCs with these UIDs of a stopped pod. Its helper pod then gets new ones."""
        deletions = self._pvc_deletions(node)

        def perform() -> str:
            if node in self._client.reader().read_set().wanted:
                raise NodeError(f"{node}: its data is in use by the StatefulSet")

            existing = self._client.pvc_uids()
            old = {name: uid for name, uid in uids.items() if existing.get(name) == uid}
            self._delete_pvcs(node, deletions, old)
            self._wait_for_pvc_deletion(node, list(old))
            return f"{node}: deleted PVC {', '.join(old)}" if old else f"{node}: no PVC to delete"

        check = partial(self._client.require_allowed, *deletions.values(), needs=(permissions.DELETE_PVC,))
        summary = f"delete PVC {', '.join(deletions)}"
        return Operation(summary, perform, lines_of(*deletions.values()), check=check)

    def _require_replaceable(self, etcd: EtcdSet, node: str) -> None:
        count = self._client.count_with(node)
        failure = self._client.failures.get(node, ("", ""))[1]
        data_lost = any(phrase in failure for phrase in DATA_LOST_MESSAGES)  # text of etcd
        if not data_lost and (reason := stays_with_volume(etcd, self._client.state().config, node)):
            raise NotOffered(
                f"{node}: {reason}",
                "if the others have a quorum, move that data away first, so that etcd fails without it",
            )
        require_next(etcd, count)

    def _wait_for_new_pod(self, etcd: EtcdSet, node: str, before: str, old: Mapping[str, str]) -> None:
        deadline = time.monotonic() + etcd.grace + POD_TERMINATION_GRACE + POD_RECREATE_TIMEOUT
        while True:
            existing = self._client.pvc_uids()
            pod = self._client.reader().pods().get(node)
            uid = pod["metadata"]["uid"] if pod is not None else before
            left = [name for name in old if existing.get(name) in (None, old[name])]

            if uid != before and not left:
                self._client.reader().invalidate()
                return
            if time.monotonic() > deadline:
                raise NodeError(f"{node}: was not recreated with a new volume", "check its events")

            if uid != before and all(name not in existing for name in left):
                # The pod was created while the old PVC was terminating. It would wait forever, because the
                # controller only creates a PVC together with its pod.
                self._client.delete_object(node, self._client.pod_path(node), uid)
                before = uid
            time.sleep(OBJECT_POLL_INTERVAL)


def changed_file(node: str, text: str, changes: dict[str, str]) -> str:
    """Return a pod's file with these settings applied; unchanged if it already has them. Raises NodeError."""
    try:
        settings = load(text)
        new = {**settings, **changes}
        if _CLUSTER in changes and _names_other_sets(cluster := str(settings.get(_CLUSTER, "")), node):
            # initial-cluster will list only this member, so record the other members for discovery.
            new[MEMBERS] = cluster
    except (ValueError, TypeError) as error:
        raise NodeError(f"{node}: its file in the ConfigMap: {' '.join(str(error).split())}") from None
    return as_yaml(new) if new != settings else text


def _names_other_sets(initial_cluster: str, node: str) -> bool:
    """Return whether an initial-cluster value lists pods from a different StatefulSet than `node`."""
    pods = (host_of(pair).partition(".")[0] for pair in initial_cluster.split(",") if pair)
    return any(pod.rpartition("-")[0] != node.rpartition("-")[0] for pod in pods)


def _file_name(etcd: EtcdSet, node: str) -> str:
    return f"file {etcd.config_file.format(pod=node)} of ConfigMap {etcd.namespace}/{etcd.config_map}"


def _remaining_pvcs(state: StatefulSetState, node: str) -> list[str]:
    """Return the PVCs of a pod that no longer exists."""
    return [] if node in state.pods else state.existing_pvcs(node)


def _next_names(etcd: EtcdSet, count: int) -> list[str]:
    """Return the names of the next pods. Raises ProviderError if a stopped one has the next ordinal."""
    if etcd.size > etcd.replicas:
        raise ProviderError(f"{etcd.pod(etcd.end)} is stopped and has the next ordinal", "start it first")
    return [etcd.pod(ordinal) for ordinal in range(etcd.end, etcd.end + count)]


def _settings_for_pod(
    settings: Mapping[str, Any], other: str, pod: str, initial_cluster: Mapping[str, str]
) -> dict[str, Any]:
    """Adapt the settings of pod `other` to pod `pod`, so that it joins the given cluster."""
    name = re.compile(rf"(?<![\w-]){re.escape(other)}(?![\w-])")
    out = json.loads(name.sub(pod, json.dumps({k: v for k, v in settings.items() if k != _CLUSTER})))
    pairs = [f"{member}={url}" for member, urls in initial_cluster.items() for url in urls.split(",")]
    return {**out, _CLUSTER: ",".join(pairs), _STATE: "existing"}
