"""A static pod's log is found by its namespace, name and UID."""

import pytest

from etcdtui.providers.ssh.host.detect.manifest import pod_in
from etcdtui.providers.ssh.host.detect.pod_name import PodName

OLD, NEW, OTHER = "a" * 32, "b" * 32, "c" * 32


def log(pod, uid, run=0, namespace="kube-system", container="etcd"):
    return f"/var/log/pods/{namespace}_{pod}_{uid}/{container}/{run}.log"


@pytest.mark.parametrize(
    "newer",
    [
        log("etcd-events-n1", OTHER),
        log("etcd-0", "0b9c2f0e-5d0a-4c53-9d5e-6f1f4c7c1a11"),
        log("etcd-n1", OTHER, namespace="shop"),
        log("etcd-n1", NEW, container="etcd-metrics"),
        log("etcd-n1", NEW) + ".20260101-000000",
    ],
)
def test_log_that_only_looks_right_is_skipped(newer):
    ours = [log("etcd-n1", NEW, 9), log("etcd-n1", NEW, 10)]
    assert PodName().current_logs([newer, *reversed(ours), log("etcd-n1", OLD)]) == ours


def test_uid_of_the_process_or_the_manifest_beats_the_time():
    paths = [log("etcd-n1", NEW), log("etcd-n1", OLD)]
    assert PodName().current_logs(paths, OLD) == PodName(uid=OLD).current_logs(paths) == paths[1:]
    assert PodName().current_logs(paths, OTHER) == []


def test_sibling_pod_is_told_from_a_node_with_a_similar_name():
    manifest = "metadata: {{name: {}, namespace: kube-system}}\nspec: {{containers: [{{name: etcd}}]}}"
    pod = pod_in(manifest.format("etcd"), [manifest.format("etcd-events"), "damaged: ["])
    assert pod.current_logs([log("etcd-events-n1", OTHER)]) == []
    paths = [log("etcd-events-events-1", OTHER), log("etcd-events-1", NEW)]
    assert pod.current_logs(paths) == paths[1:]
