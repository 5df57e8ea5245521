"""Tests replacing and restoring files, locally and with the scripts for hosts.

The scripts run in a local shell, which proves nothing about SSH or sudo.
"""

from __future__ import annotations

import subprocess
from functools import partial
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.local.reconfigure import LocalFiles
from etcdtui.providers.ssh.host import replace_files as scripts

KEY = b"-----BEGIN PRIVATE KEY-----\n\x00\xff"


def run(argv, stdin=b"", cut=None):
    result = subprocess.run(argv, input=stdin[:cut], capture_output=True, check=False)
    if result.returncode:
        raise NodeError(result.stderr.decode())
    return SimpleNamespace(text=result.stdout.decode())


def on_host(directory, cut=None):
    host = SimpleNamespace(name="n1", etcd=SimpleNamespace(cwd=str(directory)))
    files = SimpleNamespace(host=host, run=partial(run, cut=cut))
    names = ("read_file", "check_files", "replace_files", "restore_files")
    return SimpleNamespace(
        **{name: lambda _node, *args, name=name: getattr(scripts, name)(files, *args) for name in names}
    )


@pytest.fixture(params=["local", "host"])
def provider(request, tmp_path):
    if request.param == "host":
        return on_host(tmp_path)
    local = LocalFiles()
    local.directory = tmp_path
    return local


def test_repeated_replacement_keeps_mode_link_and_first_backup(provider, tmp_path):
    real, link, new = tmp_path / "a file", tmp_path / "link", tmp_path / "new.key"
    real.write_bytes(b"old")
    real.chmod(0o440)
    link.symlink_to(real)
    paths = ["link", "new.key"]
    provider.check_files("n1", paths)
    assert provider.read_file("n1", "new.key") is None
    for content in (b"", b"second"):
        provider.replace_files("n1", {"link": content, "new.key": KEY}, "id")
        assert (provider.read_file("n1", "link"), provider.read_file("n1", "new.key")) == (content, KEY)
    assert link.is_symlink()
    assert (real.stat().st_mode & 0o777, new.stat().st_mode & 0o777) == (0o440, 0o600)

    assert provider.restore_files("n1", paths, "id") == f"restored {_shown(provider, tmp_path, paths)}"
    assert (real.read_bytes(), new.exists()) == (b"old", False)
    assert (tmp_path / "a file.undone-id").read_bytes() == b"second"
    assert provider.restore_files("n1", paths, "id") == "no file had to be restored"


def _shown(provider, directory, paths):
    return ", ".join(paths if isinstance(provider, LocalFiles) else (str(directory / path) for path in paths))


def test_interrupted_transfer_replaces_no_file(tmp_path):
    for name in ("cert", "key"):
        (tmp_path / name).write_text("old")
    with pytest.raises(NodeError, match="key: only a part of it arrived"):
        on_host(tmp_path, cut=-9).replace_files("n1", {"cert": b"new", "key": KEY}, "id")
    assert {path.read_text() for path in tmp_path.iterdir()} == {"old"}
