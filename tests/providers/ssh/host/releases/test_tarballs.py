"""Repackaged etcd release tarballs, unpacked by the script that runs on hosts."""

import subprocess
import tarfile
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import ProviderError
from etcdtui.providers.ssh.host.releases import unpacking
from etcdtui.providers.ssh.host.releases.versions import _check_tarball


def packed(folder: Path, ending: str, names: tuple[str, ...]) -> Path:
    """Create a tarball of fake binaries with these names, which report etcd version 3.9.9."""
    program, path = folder / "program", folder / f"release.{ending}"
    program.write_text("#!/bin/sh\necho etcd Version: 3.9.9\n")
    program.chmod(0o755)
    mode: Any = f"w:{ending.partition('.')[2]}"
    with tarfile.open(path, mode) as tar:
        for name in names:
            tar.add(program, name)
    return path


def unpack(tarball: Path, target: Path) -> str:
    """Run the unpack script and return its stderr, which is empty on success."""
    argv = ["sh", "-c", unpacking.SCRIPT, "sh", "", str(tarball), str(target), "3.9.9"]
    return subprocess.run(argv, capture_output=True, text=True, check=False).stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ending", "folder"),
    [("tar.gz", "etcd-v3.9.9/"), ("tar.gz", "./etcd-v3.9.9/"), ("tar.xz", "a/b/"), ("tar", "")],
)
def test_release_can_be_in_any_directory_of_the_tarball(tmp_path: Path, ending: str, folder: str) -> None:
    tarball = packed(tmp_path, ending, (f"{folder}etcd", f"{folder}etcdctl"))
    _check_tarball(tarball)
    assert unpack(tarball, tmp_path / "opt/v3.9.9") == ""
    assert {path.name for path in (tmp_path / "opt/v3.9.9").iterdir()} == {"etcd", "etcdctl"}
    assert [path.name for path in (tmp_path / "opt").iterdir()] == ["v3.9.9"]


@pytest.mark.parametrize(
    ("names", "why"), [(("a/etcd", "b/etcd"), "several etcd binaries: a/etcd, b/etcd"), (("a/x",), "no etcd")]
)
def test_tarball_without_exactly_one_etcd_is_refused(
    tmp_path: Path, names: tuple[str, ...], why: str
) -> None:
    tarball = packed(tmp_path, "tar.gz", names)
    with pytest.raises(ProviderError, match=why) as refusal:
        _check_tarball(tarball)
    assert str(tarball) in refusal.value.message
    assert "no etcd in it, or several" in unpack(tarball, tmp_path / "opt")
