"""Runs the scripts for plain binaries and install commands in a local shell, without SSH or sudo."""

import shutil
import subprocess
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.releases import installation, job
from etcdtui.providers.ssh.host.releases.packages import PACKAGE_OF
from etcdtui.providers.ssh.host.releases.plain_binary import REPLACE
from etcdtui.providers.ssh.host.releases.versions import Releases
from tests.support.releases import DEBIAN
from tests.support.tools import etcd


def run(argv, stdin=b"", timeout=None):
    result = subprocess.run(argv, capture_output=True, check=False)
    return CommandResult(result.returncode, result.stdout, result.stderr.decode())


def releases_in(directory):
    directory.mkdir(0o755)
    service = DetectedService(argv=(shutil.copy(etcd(DEBIAN), directory),))
    shell = Shell("n1", SimpleNamespace(hop=SimpleNamespace(label="n1")), None)
    shell.sudo = shell.run_privileged = run
    return Releases(SimpleNamespace(host=SimpleNamespace(name="n1", probed=True, etcd=service, shell=shell)))


@pytest.mark.slow
def test_replacement_is_complete_or_absent_and_can_be_reversed(tmp_path):
    def files():
        return {file.name: file.read_text() for file in tmp_path.iterdir() if file.is_file()}

    def switch(to, away, limit=""):
        return run(
            ["sh", "-c", limit + REPLACE, "sh", tmp_path / "etcd", tmp_path / to, tmp_path / away]
        ).code

    old, new = {"etcd": "old", "etcdctl": "#!wrapper"}, {"etcd": "x" * 9000, "etcdctl": "c", "etcdutl": "u"}
    (tmp_path / "new").mkdir(0o755)
    for directory, contents in ((tmp_path, old), (tmp_path / "new", new)):
        for name, text in contents.items():
            (directory / name).write_text(text)
    (tmp_path / "etcd").chmod(0o750)
    assert switch("new", "old", "ulimit -f 4\n") != 0
    assert files() == old
    assert switch("new", "old") == 0
    assert files() == new | {"etcdctl": "#!wrapper"}
    assert (tmp_path / "etcd").stat().st_mode & 0o777 == 0o750
    assert switch("old", "new") == 0
    assert files() == old


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "mode", "words"),
    [(f"v{DEBIAN}", 0o755, "version in its path"), ("bin", 0o777, "other accounts")],
)
def test_pinned_or_exposed_binary_is_not_replaced(tmp_path, name, mode, words):
    releases = releases_in(tmp_path / name)
    (tmp_path / name).chmod(mode)
    with pytest.raises(NodeError, match=words):
        releases.plan_switch("3.5.32")


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("dpkg-query"), reason="needs dpkg")
def test_dpkg_finds_the_owner_through_a_merged_usr_and_a_linked_directory(tmp_path):
    (tmp_path / "link").symlink_to("/usr/bin")
    paths = ("/usr/bin/sed", "/bin/dpkg", tmp_path / "link/tar", tmp_path / "link")
    result = run(["sh", "-c", PACKAGE_OF + 'for file; do package_of "$file"; done', "sh", *paths])
    assert result.text.splitlines() == ["apt-get sed", "apt-get dpkg", "apt-get tar"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "words"),
    [
        ("echo 'Continue?'; read answer", r"exited with 1: Continue\?"),
        ("echo 'no quote", "exited with 2"),
        ("true", f"is etcd {DEBIAN}, not 3.5.32"),
    ],
)
def test_command_that_does_not_install_the_version_fails(tmp_path, monkeypatch, command, words):
    monkeypatch.setattr(installation, "JOB_DIR", str(tmp_path / "job"))
    monkeypatch.setattr(job, "POLL_INTERVAL", 0.1)
    with pytest.raises(NodeError, match=words):
        installation.HostInstallation(releases_in(tmp_path / "bin")).plan_command(command, "3.5.32").run()


def test_command_that_is_slow_to_start_is_not_taken_for_killed(tmp_path, monkeypatch):
    # Like a process during an exec, this setsid does not show its arguments for a while.
    (tmp_path / "setsid").write_text(
        '#!/bin/sh\nA=$3 B=$5 C=$6 exec sh -c \'sleep 0.5; exec sh -c "$A" sh "$B" "$C"\'\n'
    )
    (tmp_path / "setsid").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    monkeypatch.setattr(installation, "JOB_DIR", str(tmp_path / "job"))
    monkeypatch.setattr(job, "POLL_INTERVAL", 0.1)
    with pytest.raises(NodeError, match="exited with 3"):
        installation.HostInstallation(releases_in(tmp_path / "bin")).plan_command("exit 3", "3.5.32").run()
