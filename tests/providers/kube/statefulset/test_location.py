"""The identity of a StatefulSet, on stand-in objects. It does not prove what an API server returns."""

from types import SimpleNamespace

from etcdtui.model.identity import Identity, Relation, share_uid
from etcdtui.providers.kube.provider import KubePods


def identity(server: str, uid: str, name: str = "db", ca: str = "") -> Identity:
    state = SimpleNamespace(etcd=SimpleNamespace(namespace="db", name="etcd", uid=uid))
    provider = SimpleNamespace(
        name=name, _state=state, _reader=SimpleNamespace(api=SimpleNamespace(host=server, ca_digest=ca))
    )
    return Identity(name, "c1", KubePods.location(provider))


def test_recreated_statefulset_behind_a_new_tunnel_port():
    before = identity("https://127.0.0.1:31001", "a", ca="prod")
    assert before.owns(identity("https://127.0.0.1:31002", "b", ca="prod"))
    assert not before.owns(identity("https://127.0.0.1:31002", "b", ca="staging"))


def test_one_manifest_in_two_kubernetes_clusters():
    production = identity("https://10.0.0.1:6443", "a")
    assert production.relation(identity("https://10.0.0.2:6443", "b")) is Relation.OTHER
    assert production.relation(identity("https://proxy.example.org/c-1", "a", "alias")) is Relation.SAME
    assert production.relation(identity("https://10.0.0.1:6443", "recreated")) is Relation.SAME
    assert share_uid(production.location, identity("https://10.0.0.2:6443", "a").location)
    assert "secret" not in str(identity("https://user:secret@10.0.0.1", "a"))
