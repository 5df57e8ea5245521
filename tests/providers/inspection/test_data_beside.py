"""The search for unused data next to a data directory, in a local shell."""

import os
import subprocess
import tempfile
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.inspection.node import read_data_beside
from etcdtui.runtime.diagnosis.evidence import _is_retired
from tests.support.etcd import running

NOBODY = 65534


def beside(data_dir: Path, **options) -> list[str]:
    def run(argv, timeout):
        done = subprocess.run(argv, capture_output=True, text=True, timeout=timeout, check=False, **options)
        return done.stdout + done.stderr

    return [Path(path).name for path in read_data_beside(NodeAccess(run, lambda _: ()), str(data_dir))]


def lay(root: Path, *files: str) -> None:
    for name in files:
        (root / name).parent.mkdir(parents=True)
        (root / name).touch()


def test_only_other_directories_with_a_wal_are_found(tmp_path):
    lay(
        tmp_path, "data/member/wal/0.wal", "it's old/member/wal/0.wal", "empty/member/wal/0.tmp", "logs/0.wal"
    )
    assert beside(tmp_path / "data") == ["it's old"]


@pytest.mark.parametrize("user", [None, NOBODY], ids=["same account", "another account"])
def test_wal_of_a_running_etcd_is_in_use(user):
    if user is not None and os.getuid() != 0:
        pytest.skip("needs root")

    with tempfile.TemporaryDirectory() as folder, running(Path(folder), 1) as cluster:
        subprocess.run(["chmod", "-R", "a+rX", folder], check=True)
        assert beside(Path(folder, "data"), user=user, cwd="/") == []

        cluster.procs[0].kill()
        assert beside(Path(folder, "data"), user=user, cwd="/") == ["m1"]


def test_wal_is_not_unused_if_the_locks_cannot_be_read(tmp_path):
    lay(tmp_path, "old/member/wal/0.wal", "bin/cat")
    (tmp_path / "bin/cat").write_text("#!/bin/sh\nexit 1\n")
    (tmp_path / "bin/cat").chmod(0o755)

    with pytest.raises(NodeError, match="locks"):
        beside(tmp_path / "data", env={"PATH": f"{tmp_path}/bin:{os.environ['PATH']}"})


@pytest.mark.parametrize(
    "name",
    ["etcd.shelf-a421dd7b767c", "n1.etcd.aside-20260101T000000Z", "etcd.etcdtui-part", "etcd.destroyed.1"],
)
def test_archives_are_no_lost_data(name):
    assert _is_retired(f"/var/lib/{name}")


@pytest.mark.parametrize(
    "name", ["etcd", "default.etcd", "etcd.bak", "shelf-a421dd7b767c", "etcd.shelf-a421dd7b767c/old"]
)
def test_other_directories_may_be_lost_data(name):
    assert not _is_retired(f"/var/lib/{name}")
