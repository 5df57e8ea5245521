"""Starts, stops, restarts, kills and halts pods, and changes the etcd image."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotOffered, ProviderError
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.notes import Note, StepResult, warning
from etcdtui.model.releases.versions import version_key
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError, ApiRequest, lines_of
from etcdtui.providers.kube.siblings import concat_unique, join_texts, on_all_sets
from etcdtui.providers.kube.statefulset.bitnami.disaster_recovery import DisasterRecovery
from etcdtui.providers.kube.statefulset.bitnami.image_scripts import ImageScripts
from etcdtui.providers.kube.statefulset.bitnami.pre_stop import PreStop
from etcdtui.providers.kube.statefulset.data.data_dir_search import with_data_dir
from etcdtui.providers.kube.statefulset.data.fence import plan_fence
from etcdtui.providers.kube.statefulset.data.helper_owners import clear_for_start
from etcdtui.providers.kube.statefulset.observe.resources import Json, mentions_etcd
from etcdtui.providers.kube.statefulset.observe.spec import (
    DATA_DIR,
    FOREIGN_VOLUMES,
    HOLD,
    STOPPED_FROM,
    EtcdSet,
)
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.pods.admission import try_creation
from etcdtui.providers.kube.statefulset.pods.halting import KUBELET_TIMEOUT, Halting
from etcdtui.providers.kube.statefulset.pods.hold import delete_held_pods, gates_patch, lift_hold, should_hold
from etcdtui.providers.kube.statefulset.pods.image_pull import plan_pull
from etcdtui.providers.kube.statefulset.pods.side_effects import (
    notes_on_removed_volumes,
    notes_on_stop_in_place,
)
from etcdtui.providers.kube.statefulset.provider_base import (
    MAX_PATCH_ATTEMPTS,
    POD_TERMINATION_GRACE,
    KubeProviderBase,
)
from etcdtui.providers.kube.statefulset.settings.tls_files import refresh_mounts
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.orchestrated import RECOVER_HINT
from etcdtui.providers.parts.nodes import Release
from etcdtui.tasks import parallel

_TAG = re.compile(r"(?P<before>.*:v?)(?P<version>\d+\.\d+\.\d+)(?P<after>[^/@]*)")


def require_creation(state: StatefulSetState) -> None:
    """Raise ProviderError if Kubernetes no longer creates pods for the StatefulSet."""
    if state.ending:
        raise ProviderError(
            f"{state.ending}: Kubernetes no longer creates pods there", "save a snapshot while etcd runs"
        )


def require_next(etcd: EtcdSet, count: int) -> None:
    """Raise NodeError if this replica count would start more than one node."""
    if count > etcd.replicas + 1:
        node = etcd.pod(etcd.start + count - 1)
        first = etcd.pod(etcd.end)
        raise NodeError(f"{node}: a StatefulSet starts its pods in order", f"start {first} first")


def _changed_meanwhile(etcd: EtcdSet) -> ProviderError:
    text = f"StatefulSet {etcd.name} was changed by another client in the meantime"
    return ProviderError(text, "check the cluster, and retry if the change is still needed")


class Lifecycle:
    """Starts, stops and upgrades the pods of a StatefulSet without changing the cluster membership."""

    can_kill = True

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client
        scripts = ImageScripts(client)
        self._halting = Halting(client)
        self.pre_stop = PreStop(client, scripts)
        self._disaster_recovery = DisasterRecovery(client, scripts)

    def resume_scripts(self) -> tuple[Note, ...]:
        """Let the image's scripts act again after a plan, and return notes for the operator."""
        if not self._client.state().etcd.joins_itself:
            return ()
        self.pre_stop.unblock()
        return self._disaster_recovery.resume()

    # -- start -----------------------------------------------------------------------------

    def plan_start(self, node: str, version: str = "") -> Operation:
        """Increase the replicas to include the node. The version is ignored: the template sets the image."""
        del version
        if self._halting.is_stopped(node) or self._stops_in_place(node):
            return self._plan_resume(node)

        state = self._client.state()
        count = self._client.count_with(node)
        request = self.scale_request(count)

        def check() -> None:
            if node in state.etcd.stopped and (why := state.lost_data(node)):
                hint = "replace it while the others have a quorum"
                raise NodeError(f"{node} has lost its data: {why}", hint)
            self.check_creation(node)

        def perform() -> str:
            now = self._client.refresh_all()
            if (now.etcd.uid, now.etcd.generation) != (state.etcd.uid, state.etcd.generation):
                self._client.check_again(_changed_meanwhile(now.etcd).message)
            require_creation(now)
            is_outdated = self._disaster_recovery.suspend(now, node)
            etcd = self._without_stale_hold(self._client.reader().read_set() if is_outdated else now.etcd)
            if count <= etcd.replicas:
                return f"{node}: the StatefulSet is already starting it"

            require_next(etcd, count)
            self.scale(etcd, request, stopped_from=etcd.size)
            return f"{node}: replicas raised from {etcd.replicas} to {count}"

        summary = f"{self.scale_summary(count)} to start {node}"
        if count <= state.etcd.replicas:
            summary += ", unless it starts that pod automatically"
        summary += self._disaster_recovery.remark()
        return Operation(summary, perform, lines_of(request), check=check)

    def _plan_resume(self, node: str) -> Operation:
        """Start a pod that was stopped in place."""
        if not self._client.state().etcd.joins_itself:
            return self._halting.plan_resume(node)

        # Only a new pod can have Bitnami's disaster recovery turned off.
        restart = self.plan_restart(node)

        def perform() -> StepResult | str:
            self._client.refresh()
            if not self._halting.is_stopped(node):
                return f"{node} is not stopped"
            return restart.perform()

        return replace(restart, perform=perform)

    def check_creation(self, node: str) -> None:
        """Raise ProviderError if the pod cannot be created, regardless of the contents of its volume."""
        state = self._client.state()
        count = self._client.count_with(node)
        require_creation(state)
        if count >= state.etcd.replicas:
            require_next(state.etcd, count)
            self.check_scale(count)

    # -- stop ------------------------------------------------------------------------------

    def stop_blocked_reason(self, node: str) -> str:
        try:
            self._require_stoppable(self._client.state().etcd, node)
        except NodeError as error:
            return str(error)
        return ""

    def _stops_in_place(self, node: str) -> bool:
        return node in self._client.state().etcd.wanted[:-1]

    def in_place_notes(self, node: str) -> tuple[Note, ...]:
        return notes_on_stop_in_place(self._client.state(), node) if self._stops_in_place(node) else ()

    def _plan_stop_in_place(self, node: str) -> Operation:
        stop = self._halting.plan_stop(node)

        def check() -> None:
            self.pre_stop.must_block(node)
            stop.check()

        def perform() -> StepResult | str:
            self._prepare_stop(self._client.refresh_as_checked(node), node)
            return stop.perform()

        summary = stop.summary + self._disaster_recovery.remark() + self.pre_stop.remark(node)
        return Operation(summary, perform, stop.commands, check=check)

    def _prepare_stop(self, state: StatefulSetState, node: str) -> None:
        """Disarm the scripts that would run when a pod stops and comes back."""
        if self._disaster_recovery.suspend(state, node):
            self._client.refresh_all()
        self.pre_stop.block(node)

    def plan_stop(self, node: str, timeout: float = STOP_TIMEOUT) -> Operation:
        """Scale the last pod away, or halt any other, and wait. The member stays in the cluster."""
        if self._stops_in_place(node):
            return self._plan_stop_in_place(node)

        count = self._client.count_with(node)
        request = self.scale_request(count - 1)
        deletions = self.deletions(node)

        def check() -> None:
            self.require_kept_pvcs(self._client.state().etcd)
            dry_runs = [partial(self._check_scale_down, count - 1)]
            if node in self._client.state().etcd.wanted:
                dry_runs.append(partial(self.check_creation, node))
            parallel("dry runs", lambda dry_run: dry_run(), dry_runs)

        def perform() -> str:
            etcd = self._client.refresh_as_checked(node).etcd
            if count <= etcd.replicas:
                self._require_stoppable(etcd, node)
                self.pre_stop.block(node)

            with self._client.disconnected_from(node):
                if count <= etcd.replicas:
                    self.scale(etcd, request, stopped_from=etcd.size)
                self.end_pods(deletions)
                # etcd exits immediately, but the kubelet may take the whole grace period to report it.
                self._client.wait_until_gone(node, max(timeout, etcd.grace + POD_TERMINATION_GRACE))
            return f"{node}: stopped, replicas are {count - 1} of {etcd.size}"

        summary = f"{self.scale_summary(count - 1)} to stop {node}{self.pre_stop.remark(node)}"
        return Operation(summary, perform, lines_of(request, *deletions.values()), check=check)

    def deletions(self, *nodes: str, hold: bool = False) -> dict[str, ApiRequest]:
        """Return, by node, the requests that delete scaled-down pods which Kubernetes might otherwise keep.

        With the ``OrderedReady`` policy, Kubernetes deletes no pod while a pod with a lower ordinal is not
        ready. With `hold`, a sync may bring the replicas back before Kubernetes has deleted any pod.
        """
        in_order = self._client.state().etcd.in_order
        if not in_order and not hold:
            return {}
        return {node: self._client.pod_deletion(node) for node in nodes}

    def end_pods(self, deletions: Mapping[str, ApiRequest]) -> None:
        """Send the `deletions` of the pods that are not terminating or gone yet."""
        for node, request in deletions.items():
            pod = self._client.reader().pods().get(node)
            if pod is not None and "deletionTimestamp" not in pod["metadata"]:
                self._client.delete_object(node, request.path, pod["metadata"]["uid"])

    def _check_scale_down(self, replicas: int) -> None:
        self.check_scale(replicas)
        if self._client.state().etcd.in_order:
            deletions = self.deletions(*self._client.state().etcd.wanted[replicas:]).values()
            self._client.require_allowed(*deletions, needs=(permissions.DELETE_POD,))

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
                "stopped, so they would start again without data",
                "set its whenScaled to Retain first",
            )

    # -- restart and kill ------------------------------------------------------------------

    def plan_restart(self, node: str) -> Operation:
        """Delete the pod gracefully so that the StatefulSet recreates it."""
        return self._plan_recreation(node, self._client.pod_deletion(node), "restarting")

    def plan_kill(self, node: str) -> Operation:
        """Delete the pod with a grace period of one second.

        With a grace period of zero, Kubernetes would remove the pod object immediately and create a new one,
        although the old pod may still be running on an unreachable machine.
        """
        request = self._client.pod_deletion(node, gracePeriodSeconds=1)
        return self._plan_recreation(node, request, "killing", " with a grace period of 1 s")

    def _plan_recreation(self, node: str, request: ApiRequest, doing: str, how: str = "") -> Operation:
        def check() -> None:
            self._disaster_recovery.require_permission()
            self.pre_stop.must_block(node, doing)
            require_creation(self._client.state())
            self._client.require_allowed(request, needs=(permissions.DELETE_POD,))

        def perform() -> str:
            state = self._client.refresh_as_checked(node)
            require_creation(state)
            self._without_stale_hold(state.etcd)
            if node not in state.pods:
                raise NodeError(f"{node}: no such pod")

            self._prepare_stop(state, node)
            uid = state.pods[node]["metadata"]["uid"]
            self._client.delete_object(node, request.path, uid, **request.body)
            return f"{node}: pod deleted{how}"

        remarks = self._disaster_recovery.remark() + self.pre_stop.remark(node)
        summary = f"delete pod {node}{how}; the StatefulSet recreates it{remarks}"
        return Operation(summary, perform, lines_of(request), check=check)

    def return_blocked_reason(self, node: str) -> str:
        state = self._client.state()
        if not (first := state.waits_for(node)):
            return ""
        return (
            f"Kubernetes recreates {node} only when {', '.join(first)} is ready "
            f"(podManagementPolicy OrderedReady of StatefulSet {state.etcd.name})"
        )

    def admits_image(self, node: str, image: str) -> bool:
        return try_creation(self._client, self._client.statefulset(), [node], image) is None

    def leaving_reason(self, node: str) -> str:
        state = self._client.refresh()
        if node not in state.etcd.wanted:
            return state.etcd.set_back()

        pod = state.pods.get(node)
        if pod is None or "deletionTimestamp" in pod["metadata"]:
            return "its pod is terminating"
        return ""

    def expect_exit(self, node: str) -> None:
        self._client.disconnect_briefly(node)

    def plan_halt(self, node: str) -> Operation:
        return self._halting.plan_halt(node)

    def halt_doubt(self, node: str) -> str:
        return self._halting.doubt(node)

    def quarantine_node(self, node: str) -> str:
        """Stop a pod that runs another cluster, and mark its PVCs. Raises ProviderError if it still runs."""
        state = self._client.refresh_all()
        etcd = state.etcd
        pvcs = state.etcd.pvc_names(node)

        def mark(data: Json) -> Json:
            uids = {state.known_pvcs()[name]["metadata"]["uid"] for name in state.existing_pvcs(node)}
            marked = {*read_annotations(data).get(FOREIGN_VOLUMES, "").split(), *uids}
            return {"metadata": {"annotations": with_format({FOREIGN_VOLUMES: " ".join(sorted(marked))})}}

        kept = f"PVC {', '.join(pvcs)} is kept" if pvcs else "its volume is kept"
        try:
            self._client.update_object(self._client.reader().set_path, mark)
        except ProviderError as error:
            kept += f", but not protected from later plans ({error.message})"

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
        request = self.scale_request(etcd.count_with(node) - 1)
        self.scale(etcd, request, stopped_from=etcd.size)
        self.end_pods(self.deletions(node))
        self._client.wait_until_gone(node, etcd.grace + KUBELET_TIMEOUT)
        return f"it was stopped, and {kept}"

    # -- all nodes -------------------------------------------------------------------------

    @on_all_sets(joined)
    def plan_stop_all(self) -> Operation:
        """Scale to 0 replicas, record the previous count, and wait until the pods are gone."""
        return self._plan_stop_all(hold=False)

    @on_all_sets(joined)
    def plan_hold_all(self) -> Operation:
        return self._plan_stop_all(hold=should_hold(self._client.state().etcd))

    @on_all_sets(any)
    def is_held(self) -> bool:
        return self._client.state().etcd.is_held

    @on_all_sets(joined)
    def plan_fence(self, nodes: Sequence[str]) -> Operation:
        return plan_fence(self._client, nodes)

    def _plan_stop_all(self, *, hold: bool) -> Operation:
        etcd = self._client.state().etcd
        request = self.scale_request(0)
        deletions = self.deletions(*etcd.wanted, *etcd.stopped, hold=hold)

        def check() -> None:
            self._require_all_stoppable()
            self._check_scale_down(0)

        def perform() -> StepResult:
            state = self._client.refresh()
            self._require_all_stoppable()
            for node in state.pods:
                if problem := self._client.node_problem(node):
                    raise NodeError(f"{node}: {problem}", "make a new plan", final=True)

            # Someone else may start the pods again.
            self._disaster_recovery.suspend(self._client.refresh_all())
            etcd = self._client.refresh_all().etcd
            notes: tuple[Note, ...] = ()
            lacks_hold = hold and not etcd.is_held
            must_scale = etcd.replicas or etcd.scaled_away or lacks_hold
            if must_scale:
                self.pre_stop.block(*etcd.wanted)

            with self._client.disconnected_from(*state.pods):
                if must_scale:
                    notes = self._scale_to_zero(etcd, hold=hold)
                # Pods from an earlier scale-down may be left too.
                self.end_pods(self.deletions(*state.pods, hold=hold) | deletions)
                self._client.wait_for_scale_down(state.pods, etcd.grace + POD_TERMINATION_GRACE)

            if not etcd.replicas:
                return StepResult(f"{etcd.name}: already scaled to 0 replicas", notes)
            return StepResult(f"{etcd.name}: replicas lowered from {etcd.replicas} to 0", notes)

        remarks = self._disaster_recovery.remark() + self.pre_stop.remark(*etcd.wanted)
        if hold:
            remarks += f"; add the scheduling gate {HOLD} until the next start, so that a sync starts no pod"
        summary = f"{self.scale_summary(0)}, and record its size of {etcd.size} in {STOPPED_FROM}{remarks}"
        return Operation(summary, perform, lines_of(request, *deletions.values()), check=check)

    def _scale_to_zero(self, etcd: EtcdSet, *, hold: bool) -> tuple[Note, ...]:
        """Return a warning if a policy rejects the hold, or the API server is too old for it."""
        try:
            self.scale(etcd, self.scale_request(0), stopped_from=etcd.size, hold=hold)
        except ApiError as error:
            if not hold or error.status not in (400, 403, 422):
                raise
            self._scale_to_zero(etcd, hold=False)

        if not hold or self._client.reader().read_set().is_held:
            return ()
        return (warning(f"Kubernetes did not accept the scheduling gate {HOLD}: a sync can start the pods"),)

    def _require_all_stoppable(self) -> None:
        etcd = self._client.state().etcd
        self.require_kept_pvcs(etcd)
        if (first := etcd.moves_from) and etcd.end > first:
            raise ProviderError(
                f"{etcd.name}: its scripts would remove the members from ordinal {first} up",
                f"scale to {first - etcd.start} first",
            )
        for node in etcd.wanted:
            self.pre_stop.must_block(node)

        # The stop records the data directory, because stopped pods cannot report it.
        with suppress(NotOffered):
            with_data_dir(self._client)

    @on_all_sets(join_texts)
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

    @on_all_sets(joined)
    def plan_start_all(self) -> Operation:
        """Restore the previous number of replicas. It fails if some volumes are gone."""
        state = self._client.refresh()
        size = state.etcd.size
        request = self.scale_request(size)

        def perform() -> str:
            if why := self.start_blocked_reason():
                raise ProviderError(why, RECOVER_HINT)
            self._disaster_recovery.suspend(self._client.state())
            etcd = self._without_stale_hold(self._client.reader().read_set())
            if etcd.replicas >= etcd.size:
                return f"{etcd.name}: already scaled to {etcd.replicas} replicas"
            if etcd.size != size:
                raise _changed_meanwhile(etcd)

            self.scale(etcd, request)
            return f"{etcd.name}: replicas raised from {etcd.replicas} to {size}"

        summary = self.scale_summary(size) + self._disaster_recovery.remark()
        if state.all_lost:
            summary += "; all PVCs are gone: etcd starts with an empty database"
        scaling = Operation(summary, perform, lines_of(request), check=lambda: self.check_scale(size))

        operations = [scaling]
        for node in state.etcd.wanted:
            can_resume = self._halting.is_stopped(node) and not self._client.node_problem(node)
            if can_resume:
                operations.append(self._plan_resume(node))
        return joined(operations)

    # -- replica count ---------------------------------------------------------------------

    def scale_request(self, replicas: int) -> ApiRequest:
        return ApiRequest("PATCH", self._client.reader().set_path, {"spec": {"replicas": replicas}})

    def scale_summary(self, replicas: int) -> str:
        etcd = self._client.state().etcd
        return f"scale StatefulSet {etcd.namespace}/{etcd.name} to {plural(replicas, 'replica')}"

    def scale(
        self, decided: EtcdSet, request: ApiRequest, *, stopped_from: int = 0, hold: bool = False
    ) -> None:
        """Send a `scale_request`, and record in an annotation the count before nodes were stopped.

        The patch includes the resourceVersion of `decided`, so it fails if another client has changed the
        StatefulSet since. It is retried if only the status has changed. The same patch sets the `hold`, or
        lifts it if pods are to run.

        Raises FactsChanged or ProviderError if the StatefulSet was changed concurrently.
        """
        reader = self._client.reader()
        replicas = request.body["spec"]["replicas"]
        wanted = [decided.pod(decided.start + offset) for offset in range(replicas)]
        if replicas:
            starting = [pod for pod in wanted if pod not in decided.wanted]
            if starting or self._client.review_helpers:
                clear_for_start(self._client, [pvc for pod in starting for pvc in decided.pvc_names(pod)])
            decided = self._without_stale_hold(decided)

        is_stopped = stopped_from > replicas
        annotations = with_format({STOPPED_FROM: str(stopped_from) if is_stopped else None})
        if data_dir := self._client.state().etcd.known_data_dir:
            # Record the data directory for a later restore, because stopped pods cannot report it.
            annotations[DATA_DIR] = data_dir if is_stopped else None

        lifts_hold = decided.is_held and replicas > 0
        spec = dict(request.body["spec"])
        if hold or lifts_hold:
            spec.update(gates_patch(decided, hold=hold))

        version = decided.version
        for retries_left in reversed(range(MAX_PATCH_ATTEMPTS)):
            if lifts_hold:
                version = delete_held_pods(self._client)
            meta = {"annotations": annotations, "resourceVersion": version}
            try:
                reader.api.patch(request.path, {"metadata": meta, "spec": spec})
                break
            except ApiError as error:
                if error.status != 409 or not retries_left:
                    raise

                current = reader.api.get(reader.set_path)["metadata"]
                # The generation changes with the spec, but not with the status.
                has_other_spec = current["generation"] != decided.generation and not lifts_hold
                if has_other_spec or current["uid"] != decided.uid:
                    self._client.check_again(_changed_meanwhile(decided).message)
                    raise _changed_meanwhile(decided) from None
                version = current["resourceVersion"]

        reader.scaled_away.own_replicas = replicas
        self._client.remember(wanted, decided.wanted)
        reader.invalidate()

    def _without_stale_hold(self, etcd: EtcdSet) -> EtcdSet:
        """Lift a hold that someone has bypassed to run pods, and return the StatefulSet afterwards."""
        if not (etcd.is_held and etcd.replicas):
            return etcd
        lift_hold(self._client)
        return self._client.reader().read_set()

    def check_scale(self, replicas: int) -> None:
        """Raise ProviderError if the user may not set this replica count, or it would be reverted."""
        self.require_kept(replicas)
        self._client.require_allowed(self.scale_request(replicas), needs=(permissions.PATCH_SET,))

    def require_kept(self, replicas: int) -> None:
        """Raise ProviderError if an autoscaler would revert this replica count."""
        scaler = self._client.state().autoscaler
        if scaler is not None and scaler.would_revert(replicas):
            raise ProviderError(f"{scaler.sentence()}: it would revert scaling to {replicas}", scaler.way)

    @on_all_sets(concat_unique)
    def removal_notes(self) -> tuple[Note, ...]:
        return notes_on_removed_volumes(self._client.state())

    def refresh_mounts(self, node: str) -> None:
        refresh_mounts(self._client, node)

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

    def plan_pull(self, node: str, image: str, version: str) -> Operation:
        del node
        return plan_pull(self._client, image, version)

    def plan_switch(self, node: str, version: str) -> Operation:
        """Set the image of a version, or a complete image reference, in the template.

        Existing pods keep their image until they are deleted.
        """
        etcd = self._client.state().etcd
        image = self._image(etcd, version)
        request = self._client.template_patch({"image": image})
        check = partial(self._client.require_allowed, request, needs=(permissions.PATCH_SET,))

        def perform() -> str:
            now = self._client.reader().read_set()
            if now.image == image and now.on_delete:
                return f"{node}: StatefulSet {etcd.name} already uses {image}"
            self._client.patch_template(request)
            return f"{node}: StatefulSet {etcd.name} now uses {image}"

        summary = f"set image {image} in StatefulSet {etcd.namespace}/{etcd.name}, without a rollout"
        return Operation(summary, perform, lines_of(request), check=check)

    def plan_upgrade(self, node: str, version: str) -> Operation:
        """Like `plan_switch`, and then delete the pod, unless it already runs that image."""
        switch = self.plan_switch(node, version)
        restart = self.plan_restart(node)

        def check() -> None:
            switch.check()
            restart.check()

        def perform() -> StepResult:
            result = StepResult.of(switch.perform())
            pod = self._client.reader().pods().get(node)
            etcd = self._client.reader().read_set()
            images = [container["image"] for container in pod["spec"]["containers"]] if pod else []
            if pod and etcd.image in images and "deletionTimestamp" not in pod["metadata"]:
                return result.then("the pod already runs it")
            return result.then(restart.perform())

        summary = f"{switch.summary}; {restart.summary}"
        commands = (*switch.commands, *restart.commands)
        return Operation(summary, perform, commands, check=check)

    def _image(self, etcd: EtcdSet, version: str) -> str:
        """Return the image of a version. `version` may also be a complete image reference."""
        image = version if ":" in version else image_for(etcd.image, version)
        if not image or not mentions_etcd(etcd.template):
            raise NotOffered(f"{etcd.name}: the tag of {sanitize(etcd.image, 120)} contains no etcd version")
        return image


def image_version(image: str) -> str:
    """Return the version in an image tag, such as ``3.5.9``, or an empty string."""
    match = _TAG.fullmatch(image)
    return match["version"] if match else ""


def image_for(image: str, version: str) -> str:
    """Return the image with its tag changed to another version. Empty if the tag contains no version."""
    match = _TAG.fullmatch(image)
    return f"{match['before']}{version}{match['after']}" if match else ""
