"""The etcd of the lab's API server, and its objects."""

import fcntl
from collections.abc import Iterator
from typing import Any

import pytest

from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from tests.labs.kube import settings
from tests.support.kube import Kube, Place


@pytest.fixture
def etcd(kube: Kube) -> Iterator[EtcdWriter]:
    """A client for the API server's etcd. Its tests take turns, because they share one change lock."""
    lab = settings.from_environment()
    url = f"http://127.0.0.1:{lab.etcd_port}"
    api = dial(Target(url, url.removeprefix("http://")))
    with (lab.state_dir / "undelete.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield api
    api.close()


def objects(place: Place) -> list[dict[str, Any]]:
    """Return a CustomResourceDefinition, and a Deployment with its ConfigMap, Secret and Service."""
    group = f"{place.name}.example.com"
    names = {"plural": "widgets", "singular": "widget", "kind": "Widget"}
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    pod = {
        "containers": [
            {"name": "app", "image": place.kube.image(), "envFrom": [{"configMapRef": {"name": "web"}}]}
        ]
    }
    labels = {"app": "web"}
    return [
        {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": f"widgets.{group}"},
            "spec": {
                "group": group, "scope": "Namespaced", "names": names,
                "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
            },
        },
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}, "data": {"COLOR": "green"}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "web"}, "stringData": {"password": "x"}},
        {
            "apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
            "spec": {"selector": labels, "ports": [{"port": 2379}]},
        },
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": "web"},
            "spec": {
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": pod},
            },
        },
    ]  # fmt: skip
