"""Tests the host scripts on data directories that are symlinks."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from etcdtui.providers.ssh.host import data_dir


def run(script: str, *args: str) -> str:
    done = subprocess.run(["sh", "-c", script, "sh", *args], capture_output=True, text=True, check=True)
    return done.stdout.strip()


@pytest.mark.parametrize("relative", [False, True])
def test_symlinked_data_is_archived_on_its_own_disk_and_restored(tmp_path: Path, relative: bool) -> None:
    real, link = tmp_path / "disk" / "etcd", tmp_path / "lib" / "etcd"
    (real / "member").mkdir(parents=True)
    link.parent.mkdir()
    link.symlink_to("../disk/etcd" if relative else real)
    assert run(data_dir._ASIDE, str(link), "shelf-1") == f"{real}.shelf-1"
    assert not (real / "member").exists()
    assert run(data_dir._BACK, str(link), "shelf-1") == str(real)
    assert (link / "member").is_dir()


def test_archive_left_next_to_the_link_by_an_older_version_is_found(tmp_path: Path) -> None:
    real, link = tmp_path / "disk", tmp_path / "etcd"
    real.mkdir()
    link.symlink_to(real)
    (tmp_path / "etcd.shelf-1" / "member").mkdir(parents=True)
    run(data_dir._BACK, str(link), "shelf-1")
    assert (real / "member").is_dir()
