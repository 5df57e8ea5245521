"""The `Leftovers` of a StatefulSet: those in its objects, and those on its volumes."""

import json
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial

from etcdtui.errors import NodeError, NotOffered, NotReadable
from etcdtui.model.cluster import RunState
from etcdtui.model.findings.pod_reasons import IMAGE_PULL_ERRORS
from etcdtui.model.leftovers import ARCHIVE, VOLUME, Leftover, Survey, Wanted, everything, merge_surveys
from etcdtui.providers.kube.siblings import on_all_sets
from etcdtui.providers.kube.statefulset.data import archive_marks
from etcdtui.providers.kube.statefulset.data.helper_pod import Helper, HelperPods
from etcdtui.providers.kube.statefulset.leftovers.objects import ObjectSearch
from etcdtui.providers.kube.statefulset.leftovers.volumes import find_volumes, other_data
from etcdtui.providers.kube.statefulset.observe.state import pod_state
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.kube.statefulset.pods.scaling import Scaling
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import read_launch
from etcdtui.providers.leftovers.directory_search import (
    TIMEOUT,
    around_data,
    find_files,
    named_places,
    or_unread,
    remove_files,
    write_note_file,
)
from etcdtui.providers.leftovers.named_paths import paths_in_settings, paths_in_text
from etcdtui.providers.offline.data_dir import DataFiles, ShellFiles
from etcdtui.tasks import parallel


class SetLeftovers:
    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle) -> None:
        self._client = client
        self._lifecycle = lifecycle
        self._pods = HelperPods(client)

    @on_all_sets(merge_surveys)
    def find(
        self, node: str | None = None, *, may_create_pod: bool = True, only_archives: Wanted | None = None
    ) -> Survey:
        surveys = []
        # The objects come first, so that the helper pods of this search are not listed.
        if not node:
            search = ObjectSearch(self._client, self._lifecycle)
            leftovers = tuple(removable.leftover for removable in search.all())
            surveys.append(Survey(leftovers, tuple(search.unread)))

        surveys.append(Survey(tuple(find_volumes(self._client, node))))

        def on_volume(pod: str) -> Survey:
            with self._shell(pod, may_create_pod=may_create_pod) as helper:
                places = [*around_data(helper.place.data_dir), *named_places(self._named_paths(pod))]
                run = partial(self._run, helper)
                search = partial(find_files, pod, places, run, is_etcd_hidden=self._hides_etcd(helper, pod))
                if only_archives or pod in self._client.state().node_names:
                    return search(only_archives=only_archives)

                survey = search()
                # The PVC of a removed pod can be deleted, and only the known data is compared before that.
                mounts = [mount["mountPath"] for mount in helper.place.mounts]
                listed = [leftover.path for leftover in survey.leftovers]
                others = other_data(mounts, helper.place.data_dir, listed, run)
                unread = [f"{pod} ({path} has other data of etcd)" for path in others]
                return merge_surveys([survey, Survey(unread=tuple(unread))])

        def on_any_volume(pod: str) -> Survey:
            try:
                return on_volume(pod)
            except NodeError as error:
                # Kubernetes has answered, so the fault is in the volume or its machine.
                raise NotReadable(error.message, error.hint) from None

        pods = [pod for pod in self._pods_with_volumes() if node in (None, pod)]
        surveys += parallel("leftovers", lambda pod: or_unread(pod, partial(on_any_volume, pod)), pods)
        return merge_surveys(surveys)

    @on_all_sets(lambda _: None)
    def remove(self, node: str, leftovers: Sequence[Leftover]) -> None:
        if not node:
            ids = {leftover.id for leftover in leftovers}
            for leftover, remove in ObjectSearch(self._client, self._lifecycle).all():
                if leftover.id in ids and remove is not None:
                    remove()
        elif any(leftover.kind is VOLUME for leftover in leftovers):
            # The other leftovers are on that volume.
            Scaling(self._client, self._lifecycle).plan_discard(node).perform()
        elif node in self._pods_with_volumes():
            with self._shell(node, is_writable=True) as helper:
                run = partial(self._run, helper)
                remove_files(leftovers, run, is_etcd_hidden=self._hides_etcd(helper, node))
                if any(leftover.kind is ARCHIVE for leftover in leftovers):
                    left = find_files(node, around_data(helper.place.data_dir), run, only_archives=everything)
                    if not (left.leftovers or left.unread):
                        archive_marks.unmark(self._client, node)

    def write_note(self, node: str, data_dir: str, text: str) -> None:
        with self._shell(node, is_writable=True) as helper:
            write_note_file(data_dir, text, partial(self._run, helper))

    @contextmanager
    def open_archive(self, node: str, data_dir: str) -> Iterator[DataFiles]:
        with self._shell(node) as helper:
            yield ShellFiles(data_dir, lambda argv: b"".join(self._pods.stream(helper, argv)))

    def _named_paths(self, node: str) -> list[str]:
        """Return the paths in the template, in the files of its ConfigMap, and in the current pod."""
        launch = read_launch(self._client, node)
        settings = [(setting.name, setting.value) for setting in (*launch.given, *launch.declared())]
        state = self._client.state()
        texts = [json.dumps(state.pods.get(node, {}).get("spec", {})), *state.config.values()]
        return [*paths_in_settings(settings, "/"), *(path for text in texts for path in paths_in_text(text))]

    def _hides_etcd(self, helper: Helper, node: str) -> bool:
        return helper.pod != node and self._is_running(node)

    def _is_running(self, node: str) -> bool:
        state = self._client.state()
        if node not in state.pods:
            return False
        return pod_state(state.pods[node], state.etcd.container).run_state is RunState.RUNNING

    def _pods_with_volumes(self) -> list[str]:
        state = self._client.refresh_all()
        bound = {
            name for name, pvc in state.known_pvcs().items() if (pvc.get("spec") or {}).get("volumeName")
        }
        return [pod for pod in state.pods_with_pvcs() if bound.issuperset(state.etcd.pvc_names(pod))]

    def _shell(
        self, node: str, *, may_create_pod: bool = True, is_writable: bool = False
    ) -> AbstractContextManager[Helper]:
        """Return a container with a shell and a node's volume. A new helper pod is deleted afterwards."""
        self._pods.require_shell()
        state = self._client.state()
        status = pod_state(state.pods[node], state.etcd.container) if node in state.pods else None
        is_running = self._is_running(node)
        if is_running and not self._client.profile.helper_image:
            return nullcontext(Helper(node, node, self._pods.place(node), state.etcd.container))

        if not may_create_pod:
            raise NotOffered("reading its volume needs a helper pod")
        obstacle = Machines(self._client).obstacle(node, responds=is_running)
        if obstacle is not None and not obstacle.is_latent:
            raise NodeError(obstacle.problem)
        if status is not None and status.waiting_reason in (*IMAGE_PULL_ERRORS, "ContainerCreating"):
            # A helper pod would wait for the same image or volume.
            raise NodeError(f"its pod does not start: {status.summary}")
        return self._pods.beside(node, status.machine if status else "", is_writable=is_writable)

    def _run(self, helper: Helper, argv: Sequence[str]) -> str:
        return self._pods.run(helper, argv, timeout=TIMEOUT).out
