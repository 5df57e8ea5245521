"""A provider on stored objects. It proves nothing about an API server."""

from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import NodeError
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.kube.connection.websocket import ExecTarget
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset import provider_base
from etcdtui.providers.kube.statefulset.data import data_dir_search
from etcdtui.providers.kube.statefulset.data.data_dir import DataDir
from etcdtui.providers.kube.statefulset.observe import reader
from etcdtui.providers.kube.statefulset.pods.admission import template_pod
from etcdtui.providers.kube.statefulset.settings import trial_start
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.suggestions import Kubectl
from tests.model.build import CLUSTER
from tests.providers.kube.sets import SIZE, Shape, objects
from tests.support.releases import BUILT

SPACE = "shop"
Json = dict[str, Any]


class Objects:
    """A fake API with the objects of a namespace, keyed by API path."""

    host = "https://kube.invalid"

    def __init__(self, shape: Shape, stopped: int = 0) -> None:
        self.shape = shape
        self.objects: dict[str, Json] = {}
        for resource in objects(shape, SPACE, f"localhost/etcd:v{BUILT['3.5']}"):
            resource["metadata"] |= {
                "namespace": SPACE,
                "uid": f"{resource['kind']}-{resource['metadata']['name']}",
            }
            group = resource["apiVersion"] if "/" in resource["apiVersion"] else ""
            root = f"/apis/{group}" if group else "/api/v1"
            kind = f"{resource['kind'].lower()}s"
            self.objects[f"{root}/namespaces/{SPACE}/{kind}/{resource['metadata']['name']}"] = resource
        for name in shape.sets:
            self._run(name, stopped if name == "etcd" else 0)

    def _run(self, name: str, stopped: int) -> None:
        made = self.objects[f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/{name}"]
        pods, spec = self.shape.pods(name), made["spec"]
        if stopped:
            made["metadata"]["annotations"] = {"etcdtui/stopped-from": str(spec["replicas"])}
            spec["replicas"] -= stopped
        for at, pod in enumerate(pods):
            core = f"/api/v1/namespaces/{SPACE}"
            meta = {"namespace": SPACE, "labels": spec["template"]["metadata"]["labels"]}
            if not self.shape.volume and (at < spec["replicas"] or not deletes(self.shape)):
                claim = {"metadata": {**meta, "name": f"data-{pod}", "uid": f"pvc-{pod}"}}
                self.objects[f"{core}/persistentvolumeclaims/data-{pod}"] = {
                    **claim,
                    "status": {"phase": "Bound"},
                }
            if at < spec["replicas"]:
                names = [container["name"] for container in spec["template"]["spec"]["containers"]]
                running = [{"name": n, "restartCount": 0, "state": {"running": {}}} for n in names]
                status = {
                    "phase": "Running",
                    "conditions": [{"type": "Ready", "status": "True"}],
                    "containerStatuses": running,
                }
                self.objects[f"{core}/pods/{pod}"] = {
                    "metadata": {**meta, "name": pod, "uid": f"pod-{pod}"},
                    "spec": {
                        **spec["template"]["spec"],
                        "volumes": template_pod(made, pod)["spec"]["volumes"],
                    },
                    "status": status,
                }

    # -- the `Api` interface ---------------------------------------------------------------

    def get(self, path: str, query: object = None, timeout: float = 0) -> Json:
        del query, timeout
        if (resource := self.find(path)) is not None:
            return resource
        return {"items": [each for at, each in self.objects.items() if at.rpartition("/")[0] == path]}

    def find(self, path: str) -> Json | None:
        return self.objects.get(path)

    def post(self, path: str, body: Json, timeout: float = 0) -> Json:
        del path, body, timeout
        return {"status": {"allowed": True}}

    def lines(self, path: str, query: object, timeout: float, stop: object = None) -> list[bytes]:
        """Return no log: the pods do not run."""
        del path, query, timeout, stop
        return []


def deletes(shape: Shape) -> bool:
    return shape.retention.get("whenScaled") == "Delete"


@pytest.fixture
def offline(monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """Yield a function that opens a provider on fake objects. Close all providers afterwards."""
    opened = []

    def on(found: Objects) -> KubeProvider:
        monkeypatch.setattr(provider_base, "Api", lambda access: setattr(found, "access", access) or found)
        opened.append(provider := KubeProvider(KubeProfile(name="test", namespace=SPACE, statefulset="etcd")))
        return provider

    monkeypatch.setattr(
        provider_base,
        "open_access",
        lambda *_, **given: SimpleNamespace(namespace=SPACE, context="x", kubectl=Kubectl("x"), **given),
    )

    def inspected(data_dir: DataDir, node: str) -> StoredData:
        held = f"data-{node}" in data_dir._client.pvc_uids()
        return (
            StoredData("/data", CLUSTER, 1, 2, 9, revision=9, members=SIZE) if held else StoredData("/data")
        )

    def no_pod(container: ExecTarget, *_: object) -> None:
        raise NodeError(f"{container.pod} does not run")

    monkeypatch.setattr(data_dir_search, "execute", no_pod)
    monkeypatch.setattr(trial_start, "execute", no_pod)
    monkeypatch.setattr(trial_start, "run_until", no_pod)
    monkeypatch.setattr(DataDir, "inspect_data", inspected)
    monkeypatch.setattr(reader.PodWatch, "start", lambda _: None)
    monkeypatch.setattr("etcdtui.providers.kube.provider.EVENTS_DELAY", 3600)
    yield on
    for provider in opened:
        provider.close()


BY_ID = {action.id: action for action in ACTIONS}
