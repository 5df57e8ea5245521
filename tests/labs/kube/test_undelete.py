"""Objects that were deleted through the API of a real Kubernetes come back, and stay."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from etcdtui.etcd.api import EtcdWriter
from tests.cli.commands.runs import run
from tests.labs.kube.own_store import etcd as etcd
from tests.labs.kube.own_store import objects
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600), pytest.mark.usefixtures("in_the_lab")]

KINDS = ("deployment", "configmap", "secret", "serviceaccount", "service")


def identities(place: Place) -> set[tuple[str, str, str]]:
    """Return kind, name and UID of the objects that must come back."""
    items = place.get(",".join((*KINDS, f"widgets.{place.name}.example.com")))["items"]
    return {(item["kind"], item["metadata"]["name"], item["metadata"]["uid"]) for item in items}


@pytest.fixture
def filled(place: Place) -> Iterator[Place]:
    """A namespace with `objects`, a running pod and three custom resources."""
    definition, *others = objects(place)
    name, group = definition["metadata"]["name"], definition["spec"]["group"]
    place.apply([definition])
    place.run("wait", "--for=condition=Established", "crd", name, "--timeout=60s")
    widget = {"apiVersion": f"{group}/v1", "kind": "Widget"}
    try:
        place.apply([*others, *({**widget, "metadata": {"name": f"w{n}"}} for n in range(3))])
        place.wait_ready(1)
        yield place
    finally:
        place.run("delete", "crd", name, "--ignore-not-found")


@pytest.mark.long
def test_deleted_objects_come_back(filled: Place, etcd: EtcdWriter) -> None:
    before = identities(filled)
    first_deletion = etcd.status(20).revision
    filled.run("delete", "deployment,configmap,service", "web")
    filled.run("delete", "crd", f"widgets.{filled.name}.example.com")
    wait_until(lambda: not filled.pods(), "the pod is gone", 60)
    selection = ("--only", filled.name, "--since", str(first_deletion))
    assert run("undelete", "/registry/", "--endpoints", etcd.target.url, *selection, "--yes") == 0
    filled.wait_ready(1)
    wait_until(lambda: _listed(filled, before), "all objects are back", 60)


def test_deleted_namespace_comes_back_from_a_snapshot(
    filled: Place, etcd: EtcdWriter, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    before, snapshot, files = identities(filled), tmp_path / "backup.db", tmp_path / "files"
    snapshot.write_bytes(b"".join(etcd.snapshot(60)))
    source = ("/registry/", "--from", str(snapshot), "--only", filled.name)
    assert run("undelete", *source, "--to-files", str(files)) == 0
    written = [yaml.safe_load(file.read_text()) for file in files.rglob("*.yaml")]
    assert {"Deployment", "Widget", "ConfigMap", "Secret", "Service"} <= {body["kind"] for body in written}
    filled.run("apply", "--dry-run=server", "-R", "-f", str(files))
    since = ("--since", str(etcd.status(20).revision))
    filled.run("delete", "namespace", filled.name, timeout=150)
    assert run("undelete", *source, *since, "--endpoints", etcd.target.url, "--yes") == 0
    filled.wait_ready(1)
    wait_until(lambda: _listed(filled, before), "the namespace is back with all of them", 60)
    capsys.readouterr()
    assert run("diff", *source, "--endpoints", etcd.target.url, "-o", "json") == 0
    assert not [row for row in json.loads(capsys.readouterr().out) if row["change"] == "deleted"]


def _listed(place: Place, expected: set[tuple[str, str, str]]) -> bool:
    try:
        return expected <= identities(place)
    except RuntimeError:
        # The API server does not serve the custom resource yet.
        return False


def _running_container(place):
    status = place.get("pod", "bare")["status"]["containerStatuses"][0]
    return status["containerID"] if "running" in status["state"] else None


def test_namespace_comes_back_without_earlier_deletions(place, etcd, tmp_path, capsys):
    pod = {"containers": [{"name": "app", "image": place.kube.image()}]}
    template = {"spec": {**pod, "restartPolicy": "Never"}}
    job = {"apiVersion": "batch/v1", "kind": "Job", "spec": {"parallelism": 0, "template": template}}
    place.run("create", "rolebinding", "revoked", "--clusterrole=admin", "--user=eve")
    place.apply([
        {**job, "metadata": {"name": "cancelled"}},
        {**job, "metadata": {"name": "unfinished"}},
        {
            "apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"},
            "imagePullSecrets": [{"name": "registry"}],
        },
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "bare"}, "spec": pod},
        {
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": {"name": "manual"},
            "addressType": "IPv4", "endpoints": [{"addresses": ["192.0.2.1"]}],
        },
        {
            "apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "leader"},
            "spec": {"renewTime": "2026-12-24T05:00:00.120000Z"},
        },
    ])  # fmt: skip
    place.wait_ready(1)
    old_container = _running_container(place)
    place.run("delete", "job/cancelled", "rolebinding/revoked")
    place.run("delete", "namespace", place.name, timeout=150)
    undelete = ("undelete", "/registry/", "--in-namespace", place.name, "--endpoints", etcd.target.url)
    assert run(*undelete, "--short-lived", "--except", "events", "--to-files", str(tmp_path / "files")) == 0
    capsys.readouterr()
    assert run(*undelete, "--yes") == 0
    output = capsys.readouterr().out
    assert f"RISK: Jobs that will run again: jobs {place.name}/unfinished\n" in output
    assert f"jobs {place.name}/cancelled" in output
    assert f"rolebindings {place.name}/revoked" in output
    # The restored status is the old one until the kubelet replaces it.
    wait_until(lambda: _running_container(place) not in (None, old_container), "the pod runs again", 90, 1)
    expected = {"job.batch/unfinished", "pod/bare", "endpointslice.discovery.k8s.io/manual"}
    assert set(place.run("get", "jobs,rolebindings,pods,endpointslices", "-o", "name").split()) == expected
    assert place.get("serviceaccount", "default")["imagePullSecrets"] == [{"name": "registry"}]

    place.run("delete", "jobs,pods,endpointslices", "--all")
    place.run("apply", "-R", "-f", str(tmp_path / "files"))
    assert set(place.run("get", "jobs,rolebindings,pods,endpointslices", "-o", "name").split()) == expected
    assert place.get("lease", "leader")["spec"]["renewTime"] == "2026-12-24T05:00:00.120000Z"


def test_claim_binds_to_its_retained_volume_again(place, etcd, tmp_path):
    size, modes = {"storage": "1Mi"}, {"accessModes": ["ReadWriteOnce"], "storageClassName": ""}
    volume = {**modes, "capacity": size, "hostPath": {"path": f"/tmp/hostpath_pv/{place.name}"}}
    claim = {**modes, "resources": {"requests": size}, "volumeName": place.name}
    place.apply([
        {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": place.name}, "spec": volume},
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": claim},
    ])  # fmt: skip

    def wait_for(phase, *names):
        place.run("wait", f"--for=jsonpath={{.status.phase}}={phase}", *names, "--timeout=90s")

    def delete_claim():
        wait_for("Bound", "pvc/data", f"pv/{place.name}")
        place.run("delete", "pvc", "data")
        wait_for("Released", f"pv/{place.name}")

    undelete = ("undelete", "/registry/", "--in-namespace", place.name, "--endpoints", etcd.target.url)
    delete_claim()
    assert run(*undelete, "--to-files", str(tmp_path / "files")) == 0
    assert run(*undelete, "--yes") == 0
    delete_claim()
    place.run("apply", "-R", "-f", str(tmp_path / "files"))
    place.run("patch", "pv", place.name, "--type=json", "-p", '[{"op":"remove","path":"/spec/claimRef/uid"}]')
    delete_claim()
    place.run("delete", "pv", place.name)
