"""Runs the install script in local shells."""

import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.host.join import installer
from etcdtui.providers.ssh.host.join.installer import Installer


class LocalShell:
    name = "n1"

    def __init__(self, program: str) -> None:
        self.program, self.input_limit = program, None

    def run(self, argv, stdin, timeout):
        sent = stdin[: self.input_limit]
        done = subprocess.run(argv, executable=self.program, input=sent, capture_output=True, timeout=timeout)
        return CommandResult(done.returncode, done.stdout, done.stderr.decode())


@pytest.fixture(params=["sh", "bash"])
def shell(request):
    return LocalShell(shutil.which(request.param))


def test_new_paths_are_recorded_and_a_second_run_changes_nothing(shell, tmp_path: Path) -> None:
    data, record = tmp_path / "data", tmp_path / "record"
    key, config, kept = (str(tmp_path / "etc" / name) for name in ("key.pem", "etcd.yaml", "kept.pem"))
    files = [installer.file(path, 0o600, "") for path in (key, kept, config)]
    script = Installer([installer.data_directory(str(data), ""), *files], root=False, record=str(record))
    texts = {key: "secret\n", config: "name: a\n"}

    assert script.run(shell, texts, unrecorded=[config]) == f"n1: made {data}, wrote {key}, wrote {config}"
    assert script.run(shell, texts, unrecorded=[config]) == "n1: up to date"

    assert {str(path): path.read_text() for path in (tmp_path / "etc").iterdir()} == texts
    assert (data.stat().st_mode & 0o777, Path(key).stat().st_mode & 0o777) == (0o700, 0o600)
    assert record.read_text().splitlines() == [f"data {data}", f"dir {tmp_path}/etc", f"file {key}"]
    assert "secret" not in " ".join(script.argv)


def test_truncated_input_keeps_the_old_file(shell, tmp_path: Path) -> None:
    (path := tmp_path / "etcd.yaml").write_text("old")
    shell.input_limit = 20
    with pytest.raises(NodeError, match=r"etcd\.yaml: only a part of it arrived"):
        Installer([installer.file(str(path), 0o644, "")], root=False).run(shell, {str(path): "new" * 20})
    assert path.read_text() == "old"


def test_failed_write_stops_the_script(shell, tmp_path: Path) -> None:
    later = str(tmp_path / "later")
    items = [installer.file(str(tmp_path), 0o644, ""), installer.directory(later)]
    with pytest.raises(NodeError, match="not a regular file"):
        Installer(items, root=False).run(shell, {str(tmp_path): "text"})
    assert not Path(later).exists()


def test_binary_is_installed_and_its_upload_deleted(shell, tmp_path: Path) -> None:
    (upload := tmp_path / "upload").write_text("binary")
    path = tmp_path / "bin/etcd"
    Installer([installer.binary(str(upload), str(path))], root=False).run(shell)
    assert (path.read_text(), path.stat().st_mode & 0o777, upload.exists()) == ("binary", 0o755, False)


@pytest.mark.parametrize("planted", ["link", "open directory"])
def test_binary_is_not_installed_where_others_could_replace_it(shell, tmp_path: Path, planted) -> None:
    (upload := tmp_path / "upload").write_text("binary")
    (target := tmp_path / "target").mkdir()
    folder = target
    if planted == "link":
        (folder := tmp_path / "etcd").symlink_to(target)
    else:
        target.chmod(0o777)

    with pytest.raises(NodeError, match="is a link, or other accounts can write to it"):
        Installer([installer.binary(str(upload), f"{folder}/etcd")], root=False).run(shell)
    assert list(target.iterdir()) == []
