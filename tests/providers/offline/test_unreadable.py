"""Only a missing file is absent. strace makes the real system calls on one path fail."""

import shutil
import subprocess

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.unknown import ABSENT, PRESENT, Unknown
from etcdtui.providers.offline.archive import archiving
from etcdtui.providers.offline.data_dir import LocalFiles, ShellFiles
from etcdtui.providers.script import script
from etcdtui.providers.ssh.host.detect.mounts import read_storage
from tests.support.tools import missing


@pytest.fixture
def data(tmp_path):
    for name in ("snap/db", "wal/0.wal"):
        file = tmp_path / "data/member" / name
        file.parent.mkdir(parents=True)
        file.touch()
    return tmp_path / "data"


def failing(path, error):
    if not shutil.which("strace"):
        missing("strace", "apt-get install strace")

    def run(argv):
        paths = "-P", path, "-P", f"{path}/"
        strace = "strace", "-f", "-o", "/dev/null", *paths, "-e", f"inject=%file:error={error}"
        done = subprocess.run([*strace, *argv], capture_output=True, check=False)
        if done.returncode:
            raise NodeError(done.stderr.decode())
        return done.stdout

    return run


@pytest.mark.parametrize(("error", "text"), [("EIO", "Input/output error"), ("EACCES", "Permission denied")])
@pytest.mark.parametrize("name", ["member/wal", "member/wal/0.wal", "member/snap/db"])
def test_unreadable_data_is_unknown(data, name, error, text):
    run = failing(data / name, error)
    with pytest.raises(NodeError, match=text):
        ShellFiles(str(data), run).list()
    found = read_storage(lambda argv: run(argv).decode(), str(data)).data
    assert isinstance(found, Unknown) and text in found.reason


def test_missing_data_is_absent(data):
    def run(argv):
        return subprocess.check_output(argv, text=True)

    assert read_storage(run, str(data)).data is PRESENT
    shutil.rmtree(data / "member")
    assert read_storage(run, str(data)).data is ABSENT
    assert ShellFiles(str(data), subprocess.check_output).list() == LocalFiles(data).list() == {}


def test_archiving_does_not_skip_unreadable_data(data):
    with pytest.raises(NodeError, match="Input/output error"):
        failing(data / "member", "EIO")(script(archiving(), str(data), f"{data}.old"))


def test_unreadable_local_wal_is_not_empty(data):
    wal = data / "member/wal"
    shutil.rmtree(wal)
    wal.symlink_to(wal)
    with pytest.raises(NodeError, match="cannot be read"):
        LocalFiles(data).list()
