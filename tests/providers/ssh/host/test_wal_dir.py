"""The checks of a separate WAL directory before a plan, on local files. No host is involved."""

import os
import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.data.data_dir import DataDir
from etcdtui.providers.ssh.host.data.wal_dir import join_obstacles, require_movable
from tests.providers.offline.plain_node import call


def local_files(*, is_available: bool = False) -> Mock:
    def run(argv: Sequence[str]) -> CommandResult:
        code, out, err = call(argv)
        return checked(CommandResult(code, out.encode(), err), "n1")

    files = Mock(run=run)
    files.host.name, files.host.available = "n1", is_available
    return files


def obstacles(wal: Path | str, account: str = "", *, is_available: bool = False, **volumes: str) -> str:
    model = Mock(container=None, mounts=volumes)
    return "; ".join(join_obstacles(local_files(is_available=is_available), str(wal), account, model))


def test_usual_wal_directory_takes_a_new_member(tmp_path: Path) -> None:
    assert not obstacles(tmp_path / "missing/wal", is_available=True)
    for name in ("0-0.wal", "0-0.wal.broken", "0.tmp"):
        (tmp_path / name).touch()
    assert not obstacles(tmp_path)
    assert "the WAL of another member" in obstacles(tmp_path, is_available=True)


def test_directory_that_etcd_cannot_replace_takes_no_new_member(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to(tmp_path)
    assert "is a symlink" in obstacles(tmp_path / "link")
    assert "is a mount point" in obstacles("/proc")
    assert "is a mount point" in obstacles(tmp_path / "wal", volume=str(tmp_path / "wal"))


def test_files_that_etcd_would_delete_are_named(tmp_path: Path) -> None:
    (tmp_path / "backups").mkdir()
    assert f"etcd would delete {tmp_path}/backups" in obstacles(tmp_path)


@pytest.mark.skipif(os.getuid() != 0, reason="needs root")
def test_etcd_must_be_able_to_write_to_the_parent() -> None:
    with tempfile.TemporaryDirectory() as parent:
        assert f"4242 cannot write to {parent}" in obstacles(f"{parent}/wal", "4242")
        os.chown(parent, 4242, 4242)
        assert not obstacles(f"{parent}/wal", "4242")


def test_wal_on_another_disk_must_fit_into_the_archive(tmp_path: Path) -> None:
    with tempfile.TemporaryDirectory(dir="/var/tmp") as wal:
        if Path(wal).stat().st_dev == tmp_path.stat().st_dev:
            pytest.skip("needs two file systems")
        file = Path(wal, "0-0.wal")
        file.write_text("small")
        require_movable(local_files(), str(tmp_path), wal)

        os.truncate(file, 2 * shutil.disk_usage(tmp_path).total)
        with pytest.raises(NodeError, match="the archive needs"):
            require_movable(local_files(), str(tmp_path), wal)


@pytest.mark.parametrize(
    ("setting", "real"), [("link", "disk"), ("data/member/wal/", ""), ("alias/member/wal", ""), ("", "")]
)
def test_real_wal_directory_is_found(tmp_path: Path, setting: str, real: str) -> None:
    (tmp_path / "link").symlink_to("disk")
    (tmp_path / "alias").symlink_to("data")
    files = local_files()
    files.host.etcd = SimpleNamespace(
        data_dir=f"{tmp_path}/data", wal_dir=setting and f"{tmp_path}/{setting}", container=None, is_pod=False
    )
    assert DataDir(files).locate().wal_dir == (real and f"{tmp_path}/{real}")
