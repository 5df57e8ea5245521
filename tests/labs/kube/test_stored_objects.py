"""Compares our decoding of objects in the control plane's etcd with the API server's own output."""

from typing import Any

import pytest
import yaml

from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import prefix_range
from etcdtui.model.kubernetes.objects import decode
from etcdtui.model.views.stored_values import describe
from tests.labs.kube import settings
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.usefixtures("in_the_lab")]

WRITTEN = """
apiVersion: v1
kind: ConfigMap
metadata: {name: written, labels: {app: web}, annotations: {note: "two\\nlines"}}
data: {port: "80"}
---
apiVersion: v1
kind: Secret
metadata: {name: written}
stringData: {password: hunter2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: written}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: app, image: none, resources: {limits: {cpu: 100m, memory: 1Gi}}, ports: [{containerPort: 80}]}
"""
PLACES = {"ConfigMap": "configmaps", "Secret": "secrets", "Deployment": "deployments"}


def _without_empty(value: Any) -> Any:
    """Drop empty values, because protobuf does not distinguish a missing field from an empty one."""
    if isinstance(value, dict):
        child = {key: _without_empty(item) for key, item in value.items()}
        return {key: item for key, item in child.items() if item not in (None, "", 0, False, {}, [])}
    return [_without_empty(item) for item in value] if isinstance(value, list) else value


def test_objects_are_decoded_as_kubectl_shows_them(place: Place) -> None:
    place.run("apply", "-f", "-", stdin=WRITTEN)
    url = f"http://127.0.0.1:{settings.from_environment().etcd_port}"
    etcd = dial(Target(url, url.removeprefix("http://")))
    try:
        for kind, plural in PLACES.items():
            expected = place.get(kind.lower(), "written")
            expected["metadata"] = {
                key: value
                for key, value in expected["metadata"].items()
                if key not in ("managedFields", "resourceVersion")
            }
            stored = etcd.get(f"/registry/{plural}/{place.name}/written".encode(), 5)
            assert stored is not None
            decoded = decode(stored.value)
            assert decoded is not None
            assert (decoded.kind, decoded.name, decoded.namespace) == (kind, "written", place.name)
            assert decoded.writes[0].manager.startswith(("kubectl", "kube-controller-manager"))
            shown = yaml.safe_load("\n".join(describe(stored.value).lines))
            assert _without_empty(shown) == _without_empty(expected)
        everything = etcd.read_range(*prefix_range(b"/registry/"), 20).keys
        unnamed = {kv.key for kv in everything if (decoded := decode(kv.value)) and _unnamed(decoded.body)}
        assert not unnamed, "the schema is too old: see tests/support/kubernetes_schema.py"
    finally:
        etcd.close()


def _unnamed(body: Any) -> bool:
    """Return whether a field was decoded without a name. Skips user-defined keys, which may be numeric."""
    if not isinstance(body, dict):
        return any(map(_unnamed, body)) if isinstance(body, list) else False
    named = {key: value for key, value in body.items() if key not in ("data", "labels", "annotations")}
    return any(key.isdigit() for key in named) or any(map(_unnamed, named.values()))
