"""Tests data locations and the helper pod's manifest, without Kubernetes."""

from typing import Any

import pytest
import yaml

from etcdtui.errors import NotOffered
from etcdtui.providers.kube.statefulset.data.helper_pod import failure_reason, helper_pod, is_running, pvc_of
from etcdtui.providers.kube.statefulset.observe.resources import HELPER_POD_LABEL, matches
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace, place_of
from tests.support.kube import MANIFESTS

FILE = "name: etcd-1\ndata-dir: /var/lib/etcd/data\n"


def the_set(folder: str) -> dict[str, Any]:
    texts = "\n---\n".join(file.read_text() for file in sorted((MANIFESTS / folder).glob("*.yaml")))
    resource = next(o for o in yaml.safe_load_all(texts) if o and o["kind"] == "StatefulSet")
    resource["metadata"] |= {"namespace": "shop", "uid": "u-1"}
    return dict(resource)


def place(data: dict[str, Any], text: str = FILE) -> DataPlace:
    return place_of(data, read_set(data), {"etcd-1.yaml": text}, "etcd-1")


def container(data: dict[str, Any]) -> dict[str, Any]:
    return dict(data["spec"]["template"]["spec"]["containers"][0])


def test_data_directory_is_found_in_scripts_and_files() -> None:
    scripted = place(the_set("self-managed"))
    assert (scripted.data_dir, scripted.mount) == ("/var/run/etcd/default.etcd", "/var/run/etcd")
    assert place(the_set("config-files")).data_dir == "/var/lib/etcd/data"
    whole = place(the_set("config-files"), FILE.replace("etcd/data", "etcd"))
    assert whole.data_dir == whole.mount == "/var/lib/etcd"
    data = the_set("config-files")
    mount = data["spec"]["template"]["spec"]["containers"][0]["volumeMounts"][0]
    mount["subPathExpr"] = "$(POD_NAME)/x"
    assert place(data).mounts == ({"name": "data", "mountPath": "/var/lib/etcd", "subPath": "etcd-1/x"},)


@pytest.mark.parametrize(
    ("wal_dir", "expected"),
    [("/var/lib/etcd/wal/", "/var/lib/etcd/wal"), ("/var/lib/etcd/data/member/wal", "")],
)
def test_wal_directory_on_a_pvc_is_found(wal_dir: str, expected: str) -> None:
    assert place(the_set("config-files"), f"{FILE}wal-dir: {wal_dir}\n").wal_dir == expected


def test_unrestorable_data_location_is_reported() -> None:
    data = the_set("config-files")
    for text, why in (
        ("name: etcd-1\n", "found no absolute data-dir in its settings or in a running pod"),
        (FILE + "wal-dir: /wal\n", "/wal is in its container and not on a volume"),
        (FILE + "wal-dir: wal\n", "the full path of its wal-dir is unknown"),
        (FILE + "wal-dir: /var/lib/etcd\n", "contains its data"),
        (
            FILE.replace("/var/lib/etcd/data", "/etc/etcd/data"),
            "on configMap volume config: ",
        ),
        (FILE.replace("/var/lib/etcd/data", "/elsewhere"), "in its container and not on a volume"),
    ):
        with pytest.raises(NotOffered, match=f"etcd-1: .*{why}"):
            place(data, text)


def test_helper_pod_is_not_selected_or_adopted_by_the_statefulset() -> None:
    data = the_set("config-files")
    pod = helper_pod(data, "etcd-1", place(data), "busybox:1")
    labels = pod["metadata"]["labels"]
    assert labels[HELPER_POD_LABEL] == "etcd" and not matches(data["spec"]["selector"], labels)
    assert read_set(data).ordinal(pod["metadata"]["name"]) is None
    assert "controller" not in pod["metadata"]["ownerReferences"][0]
    etcd, tools = pod["spec"]["containers"]
    assert etcd["image"] == container(data)["image"] and tools["image"] == "busybox:1"
    assert etcd["command"][0] == "etcd" and "--listen-client-urls=http://127.0.0.1:12379" in etcd["command"]
    assert {m["name"] for m in tools["volumeMounts"]} == {"data", "etcdtui"}
    (pvc, _scratch) = pod["spec"]["volumes"]
    assert pvc == {"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-1"}}
    (alone,) = helper_pod(data, "etcd-1", place(data), "")["spec"]["containers"]
    assert alone["command"][0] == "sh"
    assert pvc_of(data, "data", "etcd-1")["metadata"]["labels"] == {"app": "etcd"}


def test_helper_pod_failure_reason_is_reported() -> None:
    data = the_set("config-files")
    pod = helper_pod(data, "etcd-1", place(data), "")

    def seen(state: dict[str, Any]) -> dict[str, Any]:
        status = {"phase": "Pending", "containerStatuses": [{"name": "etcd", "state": state}]}
        return {**pod, "status": status}

    assert is_running(seen({"running": {}})) and failure_reason(seen({"running": {}})) == ""
    assert failure_reason(seen({"waiting": {"reason": "ContainerCreating"}})) == ""
    assert failure_reason(seen({"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}})) == (
        "etcd: ImagePullBackOff: no such image"
    )
    message = 'exec: "sh": executable file not found in $PATH'
    assert message in failure_reason(seen({"terminated": {"reason": "StartError", "message": message}}))
