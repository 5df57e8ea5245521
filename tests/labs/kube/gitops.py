"""Stands in for Argo CD and Flux with a server-side apply. It proves nothing about their controllers."""

import contextlib
import json
from collections.abc import Callable
from typing import Any

from tests.support.kube import Place
from tests.support.waiting import wait_until

TRACKING_ID = "argocd.argoproj.io/tracking-id"


def adopt(place: Place) -> Callable[[], None]:
    """Give the StatefulSet and its files to an Application named after the namespace. Return its sync."""
    source = []
    for item in place.get("statefulsets,configmaps")["items"]:
        kind = item["kind"]
        name = item["metadata"]["name"]
        if name != "kube-root-ca.crt":
            group = item["apiVersion"].rpartition("/")[0]
            meta = {
                "name": name,
                "annotations": {TRACKING_ID: f"{place.name}:{group}/{kind}:{place.name}/{name}"},
            }
            source.append({key: item[key] for key in item.keys() - {"status"}} | {"metadata": meta})
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": source})

    def sync() -> None:
        place.run(
            "apply",
            "--server-side",
            "--force-conflicts",
            "--field-manager=argocd-controller",
            "-f-",
            stdin=text,
        )

    sync()
    return sync


def declare(place: Place, api_version: str, kind: str, spec: dict[str, Any]) -> None:
    """Apply an owner's object, named after the namespace, and its CustomResourceDefinition."""
    group, version = api_version.split("/")
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [{"name": version, "served": True, "storage": True, "schema": schema}],
        },
    }
    place.run("apply", "--server-side", "-f-", stdin=json.dumps(definition))

    def is_applied() -> bool:
        with contextlib.suppress(RuntimeError):  # until the new kind is served
            place.apply(
                [{"apiVersion": api_version, "kind": kind, "metadata": {"name": place.name}, "spec": spec}]
            )
            return True
        return False

    wait_until(is_applied, f"the {kind} exists", 60, 0.5)
