"""The search for v2 keys in a preallocated WAL, with this machine's tools and with BusyBox's."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.providers.offline.data_dir import ShellFiles

V2_REQUEST = b"\x12\x03PUT\x1a\x09/1/leader"


def tools(tmp_path: Path, kind: str) -> str:
    """Return a PATH."""
    if kind == "system":
        return os.environ["PATH"]
    if not (busybox := shutil.which("busybox")):
        pytest.skip("BusyBox is not installed")

    folder = tmp_path / "bin"
    folder.mkdir()
    for name in ("grep", "tr"):
        (folder / name).symlink_to(busybox)
    if kind == "failing tr":
        (folder / "tr").unlink()
        (folder / "tr").symlink_to(shutil.which("false") or "")
    return f"{folder}:{os.environ['PATH']}"


@pytest.mark.parametrize(
    ("kind", "entry", "expected"),
    [
        ("system", b"", False),
        ("system", V2_REQUEST, True),
        ("busybox", b"", False),
        ("busybox", V2_REQUEST, True),
        ("failing tr", b"", True),
    ],
)
def test_only_a_complete_search_rules_out_v2_keys(
    tmp_path: Path, kind: str, entry: bytes, expected: bool
) -> None:
    for name in ("snap", "wal"):
        (tmp_path / "member" / name).mkdir(parents=True)
    zeros = bytes(10_000)
    (tmp_path / "member/wal/0-0.wal").write_bytes(b"v3 entry" + zeros + entry + zeros)
    environ = {"PATH": tools(tmp_path, kind)}

    def run(argv):
        return subprocess.run(argv, capture_output=True, check=True, env=environ).stdout

    assert ShellFiles(str(tmp_path), run).may_have_v2() is expected


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        (V2_REQUEST, False),
        (b'"Path":"/1/a_b","Value":"/_"', False),
        (b'"Path":"/1/a/_b"', True),
        (b'"Path":"/2/users"', True),
        (b"\x12\x03PUT\x1a\x05/1/_a", True),
        (b"\x12\x03PUT\x1a\x0a/1/pg/_abc", True),
    ],
)
def test_search_for_what_the_api_hides(tmp_path: Path, entry: bytes, expected: bool) -> None:
    for name in ("snap", "wal"):
        (tmp_path / "member" / name).mkdir(parents=True)
    (tmp_path / "member/wal/0-0.wal").write_bytes(entry)
    assert ShellFiles(str(tmp_path), subprocess.check_output).may_have_v2(hidden=True) is expected
