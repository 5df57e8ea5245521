"""Custom resources stored as CBOR. The encoder below follows RFC 8949; it is not the API server's."""

import struct

from hypothesis import given
from hypothesis import strategies as st

from etcdtui.model.kubernetes.objects import CBOR, decode, identity

VALUES = st.recursive(
    st.none() | st.booleans() | st.integers(-(2**63), 2**63) | st.floats(allow_nan=False) | st.text(),
    lambda children: st.lists(children, max_size=4) | st.dictionaries(st.text(), children, max_size=4),
    max_leaves=10,
)


def head(major, number):
    if number < 24:
        return bytes([major << 5 | number])
    exponent = next(exponent for exponent in range(4) if number < 256 ** (1 << exponent))
    return bytes([major << 5 | 24 + exponent]) + number.to_bytes(1 << exponent)


def encode(value):
    match value:
        case None | bool():
            return {False: b"\xf4", True: b"\xf5", None: b"\xf6"}[value]
        case int():
            return head(0, value) if value >= 0 else head(1, -1 - value)
        case float():
            return b"\xfb" + struct.pack(">d", value)
        case str():
            return head(2, len(value.encode())) + value.encode()
        case list():
            return head(4, len(value)) + b"".join(map(encode, value))
    return head(5, len(value)) + b"".join(encode(key) + encode(item) for key, item in value.items())


@given(VALUES, st.integers(0, 200), st.binary(max_size=3))
def test_objects_are_decoded_and_damage_raises_nothing(spec, at, junk):
    metadata = {"uid": "u", "deletionTimestamp": "2026-12-24T05:00:00Z"}
    body = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": metadata, "spec": spec}
    value = CBOR + encode(body)
    assert decode(value).body == body
    assert identity(value) == ("u", (), True)
    assert decode(value[:-1]) is None
    for read in (decode, identity):
        read(value[:at] + junk + value[at + 1 :])
