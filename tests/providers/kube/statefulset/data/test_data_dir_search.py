"""Tests finding a pod's data directory from the log and open files of a real etcd."""

import subprocess
from pathlib import Path

import pytest

from etcdtui.providers.kube.statefulset.data.data_dir_search import Dirs, dirs_from_log, dirs_from_open_files
from tests.support.releases import BUILT, DEBIAN, FOLDER

NOWHERE = "http://127.0.0.1:0"


@pytest.mark.slow
@pytest.mark.parametrize("version", [DEBIAN, *BUILT.values()])
@pytest.mark.parametrize("own_wal", [False, True])
def test_data_dir_is_found_in_log_and_open_files(tmp_path: Path, version: str, own_wal: bool) -> None:
    program, data = FOLDER / version / "etcd", tmp_path / "etcd-1.d"
    if not program.is_file():
        pytest.skip(f"there is no etcd {version}")
    words = [f"--data-dir={data}", *([f"--wal-dir={tmp_path}/wal"] if own_wal else [])]
    urls = [f"--{kind}-urls={NOWHERE}" for kind in ("listen-peer", "listen-client", "advertise-client")]
    etcd = subprocess.Popen(
        [program, *words, *urls], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=tmp_path
    )
    try:
        assert etcd.stdout is not None
        text = ""
        for line in etcd.stdout:
            text += line
            if "became leader" in line or "elected leader" in line:
                break
        listing = subprocess.run(["ls", "-l", f"/proc/{etcd.pid}/fd"], capture_output=True, text=True).stdout
    finally:
        etcd.kill()
        etcd.wait()
    assert dirs_from_log(text) == Dirs(str(data), own_wal), text
    assert dirs_from_open_files(listing) == Dirs(str(data), own_wal), listing


def test_data_dir_is_unknown_for_two_etcds_or_a_relative_path() -> None:
    listing = "l 1 root root 64 Dec 24 10:00 5 -> /{}/member/snap/db\n"
    assert dirs_from_open_files(listing.format("a") + listing.format("b")) is None
    assert dirs_from_open_files("l 1 root root 64 Dec 24 10:00 5 -> /dev/null\n") is None
    assert dirs_from_log('{"msg":"starting an etcd server","data-dir":"default.etcd","wal-dir":""}') is None
