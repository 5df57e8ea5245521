"""The leftovers in a StatefulSet and its related objects, each with the function that removes it."""

import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from etcdtui.errors import ProviderError
from etcdtui.model import leftovers as kinds
from etcdtui.model.formats import read_annotations
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX
from etcdtui.model.leftovers import Area, Leftover, kind_of_name
from etcdtui.model.notes import Note
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.statefulset.bitnami.disaster_recovery import SUSPENDED
from etcdtui.providers.kube.statefulset.history import HISTORY_SUFFIX
from etcdtui.providers.kube.statefulset.node_lock import KubeLease
from etcdtui.providers.kube.statefulset.observe.resources import Json, referenced_objects
from etcdtui.providers.kube.statefulset.observe.spec import (
    DATA_DIR,
    HOLD,
    OPERATIONS,
    SAVED_STRATEGY,
    STOPPED_FROM,
)
from etcdtui.providers.kube.statefulset.observe.state import timestamp_of
from etcdtui.providers.kube.statefulset.ownership.field_owners import release_patch
from etcdtui.providers.kube.statefulset.ownership.handover import hand_over, pods_to_restart
from etcdtui.providers.kube.statefulset.pods.hold import has_hold, lift_hold
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.update_strategy import suspended_strategy
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.suggestions import Command

_PREFIX = "etcdtui/"
_OF_OTHER_KINDS = (OPERATIONS, SAVED_STRATEGY, SUSPENDED, STOPPED_FROM, DATA_DIR)


class Removable(NamedTuple):
    leftover: Leftover
    remove: Callable[[], object] | None = None


class ObjectSearch:
    """One search. Its methods raise ProviderError."""

    def __init__(self, client: KubeProviderBase, lifecycle: Lifecycle) -> None:
        self._client = client
        self._lifecycle = lifecycle
        self._reader = client.reader()
        self._state = client.refresh_all()
        self._statefulset = client.statefulset()
        self._name = f"statefulset/{self._reader.name}"
        self.unread: list[str] = []

    def all(self) -> list[Removable]:
        objects = self._read_objects()
        return [*self._of_pods(), *self._devices(), *self._fields(objects), *self._entries(objects)]

    def _read[T](self, subject: str, read: Callable[[], T]) -> T | None:
        result = attempt(read)
        if isinstance(result, Unknown):
            self.unread.append(f"{subject}: {result.reason}")
            return None
        return result

    def _read_objects(self) -> dict[str, Json]:
        """Return the objects that a plan may change, by their paths."""
        names = list(referenced_objects(self._statefulset))
        if secret := self._client.profile.tls_secret:
            names.append(f"secrets/{secret}")

        objects: dict[str, Json] = {self._reader.set_path: self._statefulset}
        for name in names:
            path = f"{self._reader.core}/{name}"
            if data := self._read(name, partial(self._reader.api.find, path)):
                objects[path] = data
        return objects

    def _of_pods(self) -> Iterator[Removable]:
        for name, pod in self._client.helpers().items():
            if "deletionTimestamp" not in pod["metadata"]:
                helper = Leftover(kinds.HELPER, "", f"pod/{name}", age=age_of(pod))
                yield Removable(helper, partial(self._client.delete_helpers, name))

        for name, pod in self._state.pods.items():
            if any(container["image"].endswith(HALTED_SUFFIX) for container in pod["spec"]["containers"]):
                yield Removable(Leftover(kinds.STOPPED, name, f"pod/{name}"))

    def _devices(self) -> Iterator[Removable]:
        annotations = read_annotations(self._statefulset)
        if has_hold(self._statefulset, self._reader.pods()):
            yield Removable(Leftover(kinds.GATE, "", f"{self._name} {HOLD}"), self._lift_gate)

        if SUSPENDED in annotations:
            yield Removable(Leftover(kinds.SCRIPTS, "", f"{self._name} {SUSPENDED}"), self._resume_scripts)
        for pod in self._read("the preStop hooks", self._lifecycle.pre_stop.blocked_pods) or ():
            yield Removable(
                Leftover(kinds.SCRIPTS, "", f"pod/{pod} preStop"), self._lifecycle.pre_stop.unblock
            )

        if suspended_strategy(self._statefulset) or SAVED_STRATEGY in annotations:
            strategy = Leftover(
                kinds.STRATEGY, "", f"{self._name} updateStrategy", needed=self._rollout_risk()
            )
            yield Removable(strategy, self._hand_over)

        if STOPPED_FROM in annotations:
            needed = "pods are stopped" if self._state.etcd.stopped else ""
            size = Leftover(kinds.SIZE, "", f"{self._name} {STOPPED_FROM}", needed=needed)
            patch = {"metadata": {"annotations": {STOPPED_FROM: None, DATA_DIR: None}}}
            yield Removable(size, partial(self._reader.api.patch, self._reader.set_path, patch))

    def _rollout_risk(self) -> str:
        """Return the reason why the update strategy cannot be restored yet."""
        if not suspended_strategy(self._statefulset):
            return ""
        pods = attempt(partial(pods_to_restart, self._client))
        if isinstance(pods, Unknown):
            return pods.reason
        if pods:
            return f"Kubernetes would restart {name_list(pods)}: run {Command('rolling-restart')} instead"
        return ""

    def _fields(self, objects: dict[str, Json]) -> Iterator[Removable]:
        for data in objects.values():
            if release_patch(data):
                fields = Leftover(kinds.FIELDS, "", f"{_name_of(data)} managedFields")
                yield Removable(fields, partial(hand_over, self._client))

    def _entries(self, objects: dict[str, Json]) -> Iterator[Removable]:
        """Yield our annotations, the backups in Secrets, and the Leases."""
        for path, data in objects.items():
            delete = partial(self._reader.api.patch, path)
            for key, value in read_annotations(data).items():
                if not key.startswith(_PREFIX) or key in _OF_OTHER_KINDS:
                    continue
                kind = kinds.BACKUP if _is_backup(key.removeprefix(_PREFIX)) else kinds.BOOKKEEPING
                leftover = Leftover(kind, "", f"{_name_of(data)} {key}", len(value))
                yield Removable(leftover, partial(delete, {"metadata": {"annotations": {key: None}}}))

            for key, value in (data.get("data") or {}).items():
                if data["kind"] == "Secret" and _is_backup(key):
                    leftover = Leftover(
                        kinds.BACKUP,
                        "",
                        f"{_name_of(data)} {key}",
                        len(value),
                        needed="etcd uses it" if self._is_named(key) else "",
                        is_ours=any(key in keys for keys in _made_keys(data).values()),
                    )
                    remove = partial(self._client.update_object, path, partial(_without_key, key))
                    yield Removable(leftover, remove)

        for suffix in ("", HISTORY_SUFFIX):
            if lease := self._read("the Lease", KubeLease(self._client, suffix).read):
                yield Removable(Leftover(kinds.BOOKKEEPING, "", _name_of(lease), age=age_of(lease)))

    def _is_named(self, key: str) -> bool:
        """Return whether the template, the configuration or a current pod names a key of a Secret."""
        pods = [pod["spec"] for pod in self._state.pods.values()]
        return key in str((self._statefulset["spec"], self._state.config, pods))

    def _lift_gate(self) -> None:
        lift_hold(self._client)
        hand_over(self._client)

    def _resume_scripts(self) -> None:
        _require_no_task(self._lifecycle.resume_scripts())

    def _hand_over(self) -> None:
        _require_no_task(hand_over(self._client))


def _require_no_task(tasks: tuple[Note, ...]) -> None:
    if tasks:
        raise ProviderError(tasks[0].sentence())


def _is_backup(name: str) -> bool:
    return kind_of_name(Area.CONFIGURATION, name) is kinds.BACKUP


def _made_keys(secret: Json) -> dict[str, list[str]]:
    """Return the keys that etcdtui has made in a Secret, by the annotation that lists them."""
    annotations = read_annotations(secret).items()
    return {name: keys.split() for name, keys in annotations if name.startswith(kinds.BACKED_UP)}


def _without_key(key: str, secret: Json) -> Json:
    """Return a merge patch that removes a key, also from its annotation."""
    annotations = {
        name: " ".join(other for other in keys if other != key) or None
        for name, keys in _made_keys(secret).items()
        if key in keys
    }
    return {"metadata": {"annotations": annotations}, "data": {key: None}}


def _name_of(data: Json) -> str:
    return f"{data['kind'].lower()}/{data['metadata']['name']}"


def age_of(data: Json) -> float | None:
    created = timestamp_of(data["metadata"].get("creationTimestamp"))
    return None if created is None else max(0.0, time.time() - created)
