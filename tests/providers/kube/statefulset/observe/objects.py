"""Manifests, pods and a fake reader, which proves nothing about an API server."""

import copy
import functools
from collections.abc import Mapping
from typing import Any, NoReturn

import yaml

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Member
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from tests.support.kube import MANIFESTS


@functools.cache
def parsed(folder: str) -> dict[str, Any]:
    """Return the StatefulSet in a manifest directory. Cached, because parsing is slower than most tests."""
    texts = "\n---\n".join(file.read_text() for file in sorted((MANIFESTS / folder).glob("*.yaml")))
    resource: dict[str, Any] = next(o for o in yaml.safe_load_all(texts) if o and o["kind"] == "StatefulSet")
    return resource


def manifest(folder: str, **changes: Any) -> dict[str, Any]:
    objects = copy.deepcopy(parsed(folder))
    objects["metadata"] = {**objects["metadata"], "namespace": "shop", **changes.pop("metadata", {})}
    objects["spec"].update(changes)
    return dict(objects)


class FakeReader:
    """A fake reader that returns a fixed state."""

    core = "/api/v1/namespaces/shop"
    set_path = "/apis/apps/v1/namespaces/shop/statefulsets/etcd"

    def __init__(self, picture: StatefulSetState) -> None:
        self._state = picture

    @property
    def access(self) -> NoReturn:
        raise ProviderError("there is no API server")

    api = access

    def read_set(self) -> EtcdSet:
        return self._state.etcd

    def pods(self) -> Mapping[str, Any]:
        return self._state.pods

    def invalidate(self) -> None:
        """Nothing is read again."""

    def close(self) -> None:
        """There is no connection."""

    def refresh(self) -> StatefulSetState:
        return self._state


def pod(name: str = "etcd-0", **status: Any) -> dict[str, Any]:
    container = status.pop("container", {"state": {"running": {}}})
    deleted = {"deletionTimestamp": "2024-01-01T00:00:00Z"} if status.pop("deleted", False) else {}
    return {
        "metadata": {"name": name, "uid": name, "creationTimestamp": "2024-01-01T00:00:00Z", **deleted},
        "spec": {"containers": [{"name": "etcd", "image": "etcd:v3.5.1"}]},
        "status": {
            "phase": "Running",
            "containerStatuses": [{"name": "etcd", "restartCount": 0, **container}],
            **status,
        },
    }


READY = [{"type": "Ready", "status": "True"}]


def member(number: int, name: str = "", pod: str = "") -> Member:
    host = f"{pod or f'etcd-{number}'}.etcd.shop.svc.cluster.local"
    return Member(number + 1, name or f"etcd-{number}", (f"http://{host}:2380",), (f"http://{host}:2379",))
