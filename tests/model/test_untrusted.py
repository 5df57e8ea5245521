"""Tests that hostile JSON, YAML and gzip data always raise ValueError."""

import gzip

import pytest

from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.model.monitoring.log_line import read_line
from etcdtui.model.settings.config_file import load
from etcdtui.model.untrusted import LineReader, gunzip, read_json

DEEP = "[" * 200_000
GROWING = "a0: &a0 x\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(30))


@pytest.mark.slow
def test_deep_oversized_or_aliased_input_is_refused() -> None:
    for text in (DEEP, "[\n" * 5000, GROWING, "x" * (1 << 20), "a: [1"):
        with pytest.raises(ValueError, match=r"."):
            load(text)
    for text in (DEEP, "{", '"' + "x" * (17 << 20) + '"'):
        with pytest.raises(ValueError, match=r"."):
            read_json(text)
    assert load("name: a\nlisten-peer-urls: http://x:2380\n") == {
        "name": "a",
        "listen-peer-urls": "http://x:2380",
    }


def test_deeply_nested_log_line_is_treated_as_text() -> None:
    line = '{"msg":' + DEEP
    assert read_line(line).text == line
    assert exit_reason([line, '{"level":"fatal","msg":"disk full"}']) == "disk full"


@pytest.mark.parametrize("size", [0, 1, 70_000])
def test_gzip_data_is_unpacked_up_to_the_limit(size):
    assert gunzip(gzip.compress(b"x" * size), size) == b"x" * size
    with pytest.raises(ValueError, match="more than"):
        gunzip(gzip.compress(b"x" * (size + 1)), size)


def test_truncated_or_damaged_gzip_data_is_refused():
    packed = gzip.compress(b"etcd_server_has_leader 1\n" * 100)
    for length in range(len(packed)):
        with pytest.raises(ValueError, match="incomplete"):
            gunzip(packed[:length], 10_000)
    with pytest.raises(ValueError, match="check"):
        gunzip(packed[:-8] + bytes(8), 10_000)


def test_overlong_line_is_truncated() -> None:
    reader = LineReader(8)
    assert reader.feed(b"one\ntwo") == [b"one"]
    assert reader.feed(b" and more") == []
    assert reader.feed(b" and more\n\nthree") == [b"two and ", b""]
    assert reader.rest() == b"three"
    assert reader.rest() == b""
