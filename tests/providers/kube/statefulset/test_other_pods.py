"""Finding etcd in pods without a StatefulSet. The stored objects prove nothing about an API server."""

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.providers.kube.statefulset.selection import AmbiguousTarget, choose
from tests.providers.kube.sets import shape_of
from tests.providers.kube.statefulset.pods.offline import SPACE, Objects

PROFILE = KubeProfile(name="test", namespace=SPACE)


def pod(name, labels, *flags, deployment="", command="etcd"):
    metadata = {"name": name, "namespace": SPACE, "labels": labels}
    if deployment:
        metadata["labels"] = {**labels, "pod-template-hash": "5d4f"}
        metadata["ownerReferences"] = [
            {"kind": "ReplicaSet", "name": f"{deployment}-5d4f", "controller": True}
        ]
    container = {"name": name, "image": "etcd:v3.5.9", "command": [command, *flags]}
    return {"metadata": metadata, "spec": {"containers": [container]}}


def api(*pods, has_statefulset=False):
    objects = Objects(shape_of())
    if not has_statefulset:
        objects.objects.clear()
    objects.objects |= {f"/api/v1/namespaces/{SPACE}/pods/{own['metadata']['name']}": own for own in pods}
    return objects


def search(*pods):
    with pytest.raises(AmbiguousTarget) as raised:
        choose(api(*pods), PROFILE, "")
    return raised.value


def test_only_deployment_is_opened_with_a_selector_that_outlasts_a_rollout():
    client = pod("client", {"app": "client"}, "3600", command="sleep")
    result = search(pod("db-5d4f-x", {"app": "db", "version": "1"}, deployment="db"), client)
    assert result.instead.selector == "app=db" and "Deployment db" in result.message


def test_statefulset_is_preferred_to_other_pods():
    assert choose(api(pod("db", {"app": "db"}), has_statefulset=True), PROFILE, "") == (SPACE, "etcd")


def test_pods_with_a_common_peer_are_one_cluster_and_other_pods_are_another():
    first = pod("a", {"app": "etcd", "node": "a"}, "--initial-cluster=a=http://a:2380")
    second = pod("b", {"app": "etcd", "node": "b"}, "--initial-cluster=a=http://a:2380,b=http://b:2380")
    other = pod("c", {"app": "etcd", "node": "c"}, "--initial-cluster=c=http://c:2380")

    result = search(first, other, second)
    assert result.instead is None
    assert sorted(own.selector for own in result.candidates) == ["app=etcd,node=c", "node in (a,b)"]


def test_default_peer_url_does_not_join_clusters():
    flag = "--initial-advertise-peer-urls=http://localhost:2380"
    assert len(search(pod("a", {"app": "a"}, flag), pod("b", {"app": "b"}, flag)).candidates) == 2


def test_only_pod_needs_no_label_but_several_clusters_do():
    assert search(pod("a", {})).instead is not None
    with pytest.raises(ProviderError, match="no label distinguishes"):
        choose(api(pod("a", {}), pod("b", {})), PROFILE, "")
