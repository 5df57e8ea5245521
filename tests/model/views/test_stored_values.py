"""Tests displaying manually encoded values: Kubernetes objects, JSON, text, bytes and hostile input."""

import json
import random
import time
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from etcdtui.model.kubernetes.objects import decode, last_write, rfc3339, yaml_lines
from etcdtui.model.views.stored_values import describe, is_secret
from etcdtui.model.wire import MAX_PROTOBUF_FIELDS
from tests.etcd.encoded import number, text
from tests.model.views.samples import POD, custom, metadata, stored


def test_protobuf_pod_is_decoded() -> None:
    decoded = decode(POD)
    assert decoded is not None
    assert (decoded.api_version, decoded.kind, decoded.namespace, decoded.name) == (
        "v1",
        "Pod",
        "default",
        "web-1-x",
    )
    assert decoded.owners == ("ReplicaSet web-1",)
    assert [write.manager for write in decoded.writes] == ["kubelet", "kube-scheduler"]
    assert decoded.writes[0].time == "1970-01-01T00:33:20Z"
    value = describe(POD)
    assert value.form == "YAML, decoded from protobuf"
    assert yaml.safe_load("\n".join(value.lines)) == {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": "web-1-x", "namespace": "default", "labels": {"app": "web"},
            "ownerReferences": [{"kind": "ReplicaSet", "name": "web-1"}],
        },
        "spec": {
            "containers": [{"name": "app", "image": "nginx:1", "resources": {"limits": {"cpu": "100m"}}}],
            "nodeName": "node-1",
            "99": {"1": "unheard of", "2": 7},
        },
    }  # fmt: skip


def test_secret_and_unknown_kind_are_decoded() -> None:
    secret = decode(stored(b"v1", b"Secret", metadata(b"s") + text(2, text(1, b"key") + text(2, b"\xff\0"))))
    assert secret is not None and secret.is_secret
    assert yaml_lines(secret.body)[-2:] == ["data:", "  key: /wA="]
    other = decode(
        stored(b"new.k8s.io/v1", b"Thing", metadata(b"t") + text(2, text(1, b"text") + number(3, 5)))
    )
    assert other is not None and other.name == "t"
    assert other.body["2"] == {"1": "text", "3": 5}


def test_custom_resource_is_stored_as_json() -> None:
    written = {"manager": "operator", "operation": "Apply", "time": "2026-01-02T03:04:05Z"}
    spec = {"script": "#!/bin/sh\nexit 0\n", "on": "yes", "n": "1.5", "empty": {}, "list": [[1], {"a": None}]}
    body = {"apiVersion": "x.io/v1", "kind": "Widget", "metadata": {"name": "w", "managedFields": [written]}}
    body["spec"] = spec
    decoded = describe(json.dumps(body).encode())
    assert decoded.object is not None and decoded.object.writes[0].manager == "operator"
    assert "  script: |" in decoded.lines
    assert yaml.safe_load("\n".join(decoded.lines)) == {**body, "metadata": {"name": "w"}}


def test_empty_text_json_binary_and_encrypted_values_are_described() -> None:
    assert describe(b"") == ("empty", [], None, False, "")
    assert describe(b"one\ntwo\n") == ("text", ["one", "two"], None, False, "")
    assert describe(b'{"b":1,"a":[2]}').lines == ["{", '  "b": 1,', '  "a": [', "    2", "  ]", "}"]
    assert describe(b"{broken").form == "text"
    assert describe(b"\0\1abc").lines == [
        f"{'00000000  00 01 61 62 63':<58}  |..abc|".replace("  |", "  |", 1)
    ]
    assert describe(b"k8s:enc:aescbc:v1:key1:\xff\xfe").form == "encrypted by Kubernetes' API server (aescbc)"


def test_json_keeps_its_tokens() -> None:
    rng = random.Random(78)
    scalars = ["1.10", "1e400", "-0", "1E+2", "9" * 5000, "null", r'"\u00e9\/\"[,"', '"\u200c\xa0\u2028"']

    def tokens(depth: int) -> list[str]:
        if rng.randrange(4) < depth:
            return [rng.choice(scalars)]
        start, name, end = rng.choice([("[", [], "]"), ("{", ['"same"', ":"], "}")])
        members = [token for _ in range(rng.randrange(4)) for token in (",", *name, *tokens(depth + 1))]
        return [start, *members[1:], end]

    for _ in range(300):
        wanted = tokens(0)
        shown = describe("".join(token + rng.choice(["", " ", "\r\n\t"]) for token in wanted).encode())
        assert (shown.form, "".join(shown.lines).replace(" ", "")) == ("JSON", "".join(wanted))


@pytest.mark.parametrize("spec", ["1.10", "0.12345678901234567890", "1e400", "-0", '{"a":1,"a":2}', "NaN"])
def test_object_is_not_shown_as_yaml_if_that_would_change_it(spec: str) -> None:
    shown = describe(custom(spec))
    assert shown.object is not None and "".join(shown.lines).replace(" ", "") == custom(spec).decode()


def test_json_that_only_contains_an_object_is_not_one() -> None:
    assert decode(b'{"status":1,"item":' + custom("1") + b"}") is None


@pytest.mark.parametrize("line", ["[NaN, 1]", "[INFO] a, b", '{"a":1} {"a":2}', "a\u200cb\xa0c"])
def test_other_text_is_not_reformatted(line: str) -> None:
    assert describe(line.encode())[:2] == ("text", [line])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("depth", "items", "limit"),
    [(101, 1, "100 levels"), (600, 1, "100 levels"), (90, 30_000, "4 MB"), (1, 200_001, "200,000 lines")],
)
def test_value_beyond_a_limit_is_plain_text(depth: int, items: int, limit: str) -> None:
    spec = "[" * depth + ",".join(['""'] * items) + "]" * depth
    for value in (spec.encode(), custom(spec, "Secret")):
        shown = describe(value)
        assert shown.lines == [value.decode()] and limit in shown.limit
    assert is_secret(b"k", value)


HOSTILE = {
    "nested": stored(b"v1", b"Pod", b"\x12\x02" * 3000),
    "deep": b"".join([b"k8s\0", text(2, text(9, text(9, text(9, b"\n\0")))) * 5]),
    "many fields": stored(b"v1", b"Pod", metadata(b"x") + number(50, 1) * (MAX_PROTOBUF_FIELDS + 1)),
    "cut off": POD[:-3],
    "JSON of another kind": b'{"apiVersion": 1, "kind": [], "metadata": "x"}',
    "deep JSON": b'{"apiVersion":1,"kind":1,"a":' + b"[" * 100_000,
    "no text": b"k8s\0" + text(1, text(1, b"\xff") + text(2, b"\xfe")),
}


@pytest.mark.parametrize("value", HOSTILE.values(), ids=HOSTILE.keys())
def test_hostile_value_is_described_quickly(value: bytes) -> None:
    began = time.process_time()
    assert describe(value).form
    last_write(value)
    assert time.process_time() - began < 2


@given(st.binary(max_size=300))
def test_any_bytes_can_be_described(data: bytes) -> None:
    for value in (data, b"k8s\0" + data, stored(b"v1", b"Pod", data)):
        assert describe(value).form


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(),
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(), inner, max_size=4),
    max_leaves=12,
)


@pytest.mark.slow
@given(JSON)
def test_yaml_output_round_trips(value: Any) -> None:
    assert yaml.safe_load("\n".join(yaml_lines(value))) == value


def test_timestamps_are_formatted_as_rfc3339() -> None:
    assert [rfc3339(s) for s in (0, 951_782_399, 951_868_800, 4_102_444_800)] == [
        "1970-01-01T00:00:00Z", "2000-02-28T23:59:59Z", "2000-03-01T00:00:00Z", "2100-01-01T00:00:00Z",
    ]  # fmt: skip
