"""Explains how to keep a change when Helm, a GitOps tool or kubectl applies the StatefulSet again."""

import shlex
from collections.abc import Collection, Iterator

from etcdtui.model.notes import Note, Topic, effect, task, warning
from etcdtui.model.releases.versions import version_key
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import plural
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.resources import referenced_objects
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.ownership.field_owners import is_bootstrapped, managers_of
from etcdtui.providers.kube.statefulset.ownership.helm_release import last_applied, read_release
from etcdtui.providers.kube.statefulset.ownership.helm_values import HIDDEN, is_bitnami, values_to_keep
from etcdtui.providers.kube.statefulset.ownership.operators import patch_command
from etcdtui.providers.kube.statefulset.ownership.owners import StatefulSetOwner
from etcdtui.providers.kube.statefulset.pods.lifecycle import image_version
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase


class OwnerAdvice:
    """Compares the StatefulSet with its owner's version of it. All methods raise ProviderError."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._reader = reader = client.reader()
        self._data = data = reader.api.get(reader.set_path)
        self._etcd = read_set(data)
        self._release = read_release(reader.api, data["metadata"])
        # A manifest does not show the prefix of a chart's values.
        if not (self._etcd.owners and is_bitnami(self._etcd.template)):
            self._release = self._release or last_applied(data)
        self._state = client.state()
        self._operator = next((owner for owner in self._state.etcd.owners if owner.is_etcd_operator), None)
        self._source = self._apply = ""
        if self._operator:
            self._source = f"the spec of {self._operator.name}"
            self._apply = "sync"
        elif self._etcd.owners:
            owner = self._etcd.owners[0]
            self._source = f"the {'values' if owner.is_helm else 'source'} of {owner.name}"
            self._apply = "`helm upgrade`" if owner.is_helm else "sync"
        elif {"kubectl", "kubectl-client-side-apply"} & managers_of(data, "spec") and not is_bootstrapped(
            data
        ):
            self._source = f"the manifest of StatefulSet {reader.name}"
            self._apply = "`kubectl apply`"

    def revert_warnings(
        self, added: Collection[str], removed: Collection[str], version: str
    ) -> tuple[Note, ...]:
        """See `ObjectOwner.revert_warnings`."""
        if not self._source:
            return ()
        etcd = self._etcd
        pods = {*etcd.wanted, *etcd.stopped, *added} - set(removed)
        size = sum(etcd.ordinal(pod) is not None for pod in pods)
        advice = effect("the result shows how to keep the change", topic=Topic.KEEP_CHANGE)
        notes = list(self._warnings(size, version or image_version(etcd.image)))
        # The operator would start a new member on the PVC of a removed one.
        has_old_pvcs = isinstance(self._state.pvcs, Unknown) or any(map(self._state.existing_pvcs, added))
        if self._operator and size != etcd.size and not has_old_pvcs:
            command = patch_command(self._operator, size=size)
            notes.append(
                effect(f"instead of this plan, the operator can scale: {command}", topic=Topic.OWNER)
            )
        return (*notes, advice)

    def tasks_to_keep(self) -> tuple[Note, ...]:
        """See `ObjectOwner.tasks_to_keep`."""
        if not self._source:
            return ()
        if self._operator:
            return self._operator_tasks(self._operator)
        etcd = self._etcd
        tasks = []
        values = values_to_keep(etcd.template, etcd.size, self._release, is_chart=bool(etcd.owners))
        if flags := shlex.join(values.flags):
            tasks.append(f"to keep the change, add to {self._source}: `{flags}`")
            if HIDDEN in flags:
                tasks.append(
                    f"put your own values in place of {HIDDEN}; they may be secret and are not shown"
                )
            if self._release is None:
                tasks.append("if etcd is a subchart, as in Milvus and APISIX, prefix each key with `etcd.`")
        if others := [*values.others, *self._changed_files()]:
            tasks.append(f"to keep the change, update {self._source} to match: {', '.join(others)}")
        if self._release is None:
            tasks.append(
                f"copy any other changed settings there too. With fewer replicas or an older image, the next "
                f"{self._apply} would remove members or downgrade etcd"
            )
        return (*map(task, tasks), *self._warnings(etcd.size, image_version(etcd.image)))

    def _operator_tasks(self, operator: StatefulSetOwner) -> tuple[Note, ...]:
        """An EtcdCluster has neither replicas nor an image. Its version is the image's tag."""
        spec: dict[str, object] = {"size": self._etcd.size}
        if image_version(self._etcd.image):
            spec["version"] = self._etcd.image.rpartition(":")[2]
        return (
            task(f"to keep the change, update {self._source}: {patch_command(operator, **spec)}"),
            task(
                "add any changed settings to its etcdOptions: the operator resets all others when it scales"
            ),
        )

    def _warnings(self, size: int, version: str) -> Iterator[Note]:
        """Yield the damage that the owner's next apply would do to a cluster of this size and version."""
        release = self._release
        etcd = self._etcd
        replicas = release.replicas if release else etcd.size
        old = image_version(str(release.container.get("image")) if release else etcd.image)
        start = f"unless you update {self._source}, the next {self._apply} would"
        if replicas is not None and replicas < size:
            quorum = ", and may break the quorum" if replicas < quorum_of(size) else ""
            yield warning(f"{start} remove {size - replicas} of {plural(size, 'member')}{quorum}")
        elif replicas is not None and replicas > size:
            yield warning(f"{start} start {plural(replicas - size, 'removed pod')} again")
        if old and version and version_key(old) < version_key(version):
            yield warning(f"{start} downgrade etcd from {version} to {old}")

    def _changed_files(self) -> Iterator[str]:
        """Name the keys of the release's ConfigMaps and Secrets that have other contents now."""
        for name in referenced_objects(self._data):
            if self._release and (declared := self._release.files.get(name)):
                current = (self._reader.api.find(f"{self._reader.core}/{name}") or {}).get("data") or {}
                yield from (f"{key} in {name}" for key in declared if current.get(key) != declared[key])
