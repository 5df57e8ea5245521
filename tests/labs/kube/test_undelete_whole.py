"""A whole namespace comes back from history, a snapshot and a stopped member, encrypted secrets too."""

import base64
import json
import os
import secrets
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml

from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.values import KeyValue, prefix_range
from tests.cli.commands.runs import run
from tests.labs.kube import settings
from tests.labs.kube.api import Api
from tests.labs.kube.cluster import _apiserver
from tests.labs.kube.own_store import etcd, objects
from tests.labs.kube.procs import Processes
from tests.support.kube import Kube, Place
from tests.support.tools import etcd as binary
from tests.support.waiting import wait_until

__all__ = ["etcd"]
pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.alone,
    pytest.mark.timeout(1800),
    pytest.mark.usefixtures("in_the_lab"),
]
ENCRYPTED = b"k8s:enc:aescbc:"
WIDGETS = int(os.environ.get("LAB_OBJECTS", "1000"))
KINDS = "deployments,statefulsets,configmaps,secrets,services,persistentvolumeclaims"
OWNERS = "deployments,replicasets,statefulsets,pods"
RECREATED = "kube-root-ca.crt"
"""Kubernetes creates this ConfigMap in every namespace."""


@pytest.fixture
def encrypting(kube: Kube, etcd: EtcdWriter, tmp_path: Path) -> Iterator[Kube]:
    """Have the API server encrypt secrets at rest."""
    lab = settings.from_environment()
    procs, api, file = Processes(lab.state_dir), Api(lab), tmp_path / "encryption.yaml"
    key = {"name": "one", "secret": base64.b64encode(secrets.token_bytes(32)).decode()}
    rule = {"resources": ["secrets"], "providers": [{"aescbc": {"keys": [key]}}, {"identity": {}}]}
    head = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration"}
    file.write_text(yaml.safe_dump({**head, "resources": [rule]}))

    def restart(*flags: str) -> None:
        procs.stop("kube-apiserver")
        procs.start("kube-apiserver", [*_apiserver(lab), *flags])
        procs.wait("API server", api.ready, 120, "kube-apiserver")

    def stored() -> Sequence[KeyValue]:
        return etcd.read_range(*prefix_range(b"/registry/secrets/"), 10).keys

    restart(f"--encryption-provider-config={file}")
    yield kube
    # The API server needs the key to delete the encrypted Secrets.
    wait_until(lambda: not any(kv.value.startswith(ENCRYPTED) for kv in stored()), "secrets are gone", 300, 1)
    restart()


def stateful(place: Place) -> list[dict[str, Any]]:
    """Return a StatefulSet whose volume outlives its claim."""
    labels = {"app": "store"}
    container = {
        "name": "app", "image": place.kube.image(), "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }  # fmt: skip
    claim = {
        "metadata": {"name": "data"},
        "spec": {
            "accessModes": ["ReadWriteOnce"], "storageClassName": place.name,
            "resources": {"requests": {"storage": "1Mi"}},
        },
    }  # fmt: skip
    return [
        {
            "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": place.name},
            "provisioner": "kubernetes.io/host-path", "reclaimPolicy": "Retain",
        },
        {
            "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "store"},
            "spec": {
                "serviceName": "store", "selector": {"matchLabels": labels}, "volumeClaimTemplates": [claim],
                "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
            },
        },
    ]  # fmt: skip


def managed(place: Place) -> dict[str, dict[str, Any]]:
    """Return the objects that must come back, by UID; none while the API server does not serve them."""
    try:
        items = place.get(f"{KINDS},widgets.{place.name}.example.com")["items"]
    except RuntimeError:
        return {}
    return {item["metadata"]["uid"]: item for item in items if item["metadata"]["name"] != RECREATED}


def test_whole_namespace(
    encrypting: Kube, place: Place, etcd: EtcdWriter, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    definition, *others = objects(place)
    crd, group = definition["metadata"]["name"], definition["spec"]["group"]
    place.apply([definition])
    place.run("wait", "--for=condition=Established", "crd", crd, "--timeout=60s")
    place.apply([*others, *stateful(place)])
    widgets = [
        {"apiVersion": f"{group}/v1", "kind": "Widget", "metadata": {"name": f"w{n}"}} for n in range(WIDGETS)
    ]
    place.run(
        "create",
        "-f",
        "-",
        stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": widgets}),
        timeout=600,
    )
    place.wait_ready(2)
    secret = etcd.get(f"/registry/secrets/{place.name}/web".encode(), 5)
    assert secret is not None
    assert secret.value.startswith(ENCRYPTED)
    before, snapshot, member = managed(place), tmp_path / "backup.db", tmp_path / "member"
    assert len(before) > WIDGETS
    snapshot.write_bytes(b"".join(etcd.snapshot(60)))
    subprocess.run(
        [binary(tool="etcdutl"), "snapshot", "restore", snapshot, "--data-dir", member],
        check=True,
        capture_output=True,
    )
    only = ("--only", place.name, "--endpoints", etcd.target.url)
    for source in ((), ("--from", str(snapshot)), ("--from", str(member))):
        place.run("delete", "namespace", place.name, timeout=600)
        place.run("delete", "crd", crd, timeout=600)
        assert run("undelete", "/registry/", *source, *only, "--yes", "--waive", "keys-as-intended") == 0
        wait_until(lambda: before.keys() <= managed(place).keys(), "all objects are back", 180, 1)
        place.wait_ready(2)
        now = {item["metadata"]["uid"]: item["metadata"] for item in place.get(OWNERS)["items"]}
        owners = {owner["uid"] for item in now.values() for owner in item.get("ownerReferences", ())}
        assert owners
        assert owners <= now.keys()
        capsys.readouterr()
        assert run("diff", "/registry/", "--from", str(snapshot), *only, "-o", "json") == 0
        changes = json.loads(capsys.readouterr().out)
        # Controllers may have recreated these objects, but no others.
        recreated = (
            f"/registry/replicasets/{place.name}/",
            f"/registry/serviceaccounts/{place.name}/default",
        )
        changed = [item["key"] for item in changes if item["change"] != "created"]
        assert [key for key in changed if not key.startswith(recreated)] == [], source
    volumes = [item["spec"]["volumeName"] for item in place.get("persistentvolumeclaims")["items"]]
    place.run("delete", "persistentvolume", *volumes, "--wait=false")
    place.run("delete", "crd", crd, timeout=600)
    place.run("delete", "storageclass", place.name)
