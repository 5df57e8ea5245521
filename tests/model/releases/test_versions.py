"""Tests parsing and ordering version strings."""

import pytest

from etcdtui.model.releases.versions import minor_version, parse_version, version_key


@pytest.mark.parametrize(
    ("text", "expected"),
    [("3.5.1", (3, 5, 1)), ("3.6.0-rc.1", (3, 6, 0)), ("v3.4", (3, 4, 0)), ("", None), ("unknown", None)],
)
def test_parse_version(text: str, expected: tuple[int, int, int] | None) -> None:
    assert parse_version(text) == expected


def test_versions_print_as_etcd_does() -> None:
    version = parse_version("v3.5.1")
    assert version
    assert f"{version}, {version.minor}" == "3.5.1, 3.5"
    assert minor_version("3.5.1") == version.minor < minor_version("3.10.0")
    assert minor_version("unknown") < (3, 4)


@pytest.mark.parametrize(
    ("older", "newer"),
    [
        ("unknown", "3.4.0"),
        ("3.4.23", "3.5.1"),
        ("3.5.9", "3.5.10"),
        ("3.6.0-rc.1", "3.6.0"),
        ("3.6.9", "4.0.0"),
    ],
)
def test_versions_are_ordered(older: str, newer: str) -> None:
    assert version_key(older) < version_key(newer)
