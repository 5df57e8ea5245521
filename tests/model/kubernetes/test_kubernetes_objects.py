"""Tests decoding stored Kubernetes objects into their JSON shape, and reading their identity."""

import json

from etcdtui.model.kubernetes.objects import (
    ObjectIdentity,
    OwnerReference,
    decode,
    differ_in_status_alone,
    identity,
)
from tests.etcd.encoded import number, text
from tests.model.views.samples import metadata, stored


def test_inlined_fields_are_moved_up_as_in_json() -> None:
    volume = text(1, b"data") + text(2, text(19, text(1, text(1, b"web"))))
    probe = text(1, text(1, text(1, b"true"))) + number(2, 5)
    container = text(1, b"app") + text(10, probe)
    decoded = decode(stored(b"v1", b"Pod", metadata(b"web") + text(2, text(1, volume) + text(2, container))))
    assert decoded is not None
    assert decoded.body["spec"] == {
        "volumes": [{"name": "data", "configMap": {"name": "web"}}],
        "containers": [
            {"name": "app", "livenessProbe": {"exec": {"command": ["true"]}, "initialDelaySeconds": 5}}
        ],
    }


def test_identity_is_read_from_protobuf_and_json() -> None:
    owner = OwnerReference("apps/v1", "ReplicaSet", "web-1", "o")
    reference = text(13, text(1, b"ReplicaSet") + text(3, b"web-1") + text(4, b"o") + text(5, b"apps/v1"))
    deletion = text(9, number(1, 1000))
    value = stored(b"v1", b"Pod", metadata(b"web", text(5, b"u"), deletion, reference) + text(2, b""))
    assert identity(value) == ObjectIdentity("u", (owner,), is_deleted=True)
    assert identity(stored(b"v1", b"Pod", metadata(b"web", text(5, b"u")))) == ObjectIdentity(
        "u", (), is_deleted=False
    )
    in_json = {
        "uid": "u",
        "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-1", "uid": "o"}],
    }
    assert identity(json.dumps({"apiVersion": "v1", "metadata": in_json}).encode()) == ObjectIdentity(
        "u", (owner,), False
    )
    for other in (
        b"",
        b"k8s\0",
        b"k8s\0\xff",
        b"k8s:enc:aescbc:v1:key:\0",
        b'{"apiVersion"',
        b'{"apiVersion": 1}',
        b"text",
    ):
        assert identity(other) is None


def test_status_only_changes_are_detected() -> None:
    def deployment(replicas: int, ready: int, generation: int, revision: bytes, label: bytes = b"a") -> bytes:
        count, manager = number(7, generation), text(17, text(1, b"kubelet") + text(2, revision))
        labels = text(11, text(1, b"app") + text(2, label))
        annotation = text(12, text(1, b"deployment.kubernetes.io/revision") + text(2, revision))
        body = text(2, number(1, replicas)) + text(3, number(1, ready))
        return stored(b"apps/v1", b"Deployment", metadata(b"web", count, labels, annotation, manager) + body)

    def widget(size: int, **more: object) -> bytes:
        meta = {"name": "w", "generation": len(more), "managedFields": [more]}
        body = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": meta, "spec": {"size": size}}
        return json.dumps({**body, **more}).encode()

    first = deployment(3, 3, 1, b"1")
    assert differ_in_status_alone(first, deployment(3, 0, 2, b"2"))
    assert not differ_in_status_alone(first, deployment(4, 3, 1, b"1"))
    assert not differ_in_status_alone(first, deployment(3, 3, 1, b"1", b"b"))
    assert differ_in_status_alone(widget(1), widget(1, status={"ready": True}))
    assert not differ_in_status_alone(widget(1), widget(2, status={"ready": True}))
    for other in (b"", b"text", b"k8s\0", b"k8s\0\xff", b"k8s:enc:aescbc:v1:key:\0", b'{"apiVersion": 1}'):
        assert not differ_in_status_alone(other, other)
        assert not differ_in_status_alone(first, other)
