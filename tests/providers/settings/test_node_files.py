"""Tests replacing and restoring files, locally and with the scripts for hosts.

The scripts run in a local shell, which proves nothing about SSH or sudo.
"""

import contextlib
import os
import subprocess
from functools import partial
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.leftovers import MADE_LIST
from etcdtui.providers.local.reconfigure import LocalFiles
from etcdtui.providers.ssh.capabilities import SshSettings
from etcdtui.providers.ssh.host.files import UNDO_FILES, WRITE, Files, InstallRecord
from etcdtui.providers.ssh.host.service import static_pod

KEY = b"-----BEGIN PRIVATE KEY-----\n\x00\xff"


def run(argv, stdin=b"", cut=None, timeout=None):
    result = subprocess.run(argv, input=stdin[:cut], capture_output=True, check=False)
    if result.returncode:
        raise NodeError(result.stderr.decode())
    return SimpleNamespace(code=0, text=result.stdout.decode())


def write(record, path, backup=""):
    return record.script(WRITE, str(path), "3", "644", "", backup, stdin=b"new")


def on_host(directory, cut=None):
    host = SimpleNamespace(name="n1", etcd=SimpleNamespace(cwd=str(directory)))
    host.files = Files(host)
    host.files.run = partial(run, cut=cut)
    return SshSettings(SimpleNamespace(host=lambda _node: host))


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
    assert [provider.read_backup("n1", path, "id") for path in paths] == [b"old", None]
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
    assert {path.read_text() for path in tmp_path.iterdir() if path.name != MADE_LIST} == {"old"}


def attributes(file):
    """An SELinux label is an extended attribute. No test runs with SELinux itself."""
    info = file.stat()
    extended = {name: os.getxattr(file, name) for name in os.listxattr(file)}
    return info.st_mode, info.st_uid, info.st_gid, extended


@pytest.mark.parametrize("kind", ["symlink", "chain", "hard link"])
@pytest.mark.parametrize("writer", ["edit", "bootstrap", "replace"])
def test_write_and_undo_keep_links_and_attributes(tmp_path, writer, kind):
    real, link = tmp_path / "site.yaml", tmp_path / "etcd.yaml"
    real.write_text("old")
    real.chmod(0o640)
    with contextlib.suppress(OSError):
        os.setxattr(real, "user.label", b"etc_t")
    if os.geteuid() == 0:
        os.chown(real, 1234, 4321)
    (tmp_path / "chain").symlink_to(real)
    if kind == "hard link":
        link.hardlink_to(real)
    else:
        link.symlink_to("chain" if kind == "chain" else real.name)
    before = attributes(real)
    record = InstallRecord(SimpleNamespace(name="n1"), str(tmp_path / "record"), run)

    if writer == "replace":
        on_host(tmp_path).replace_files("n1", {link.name: b"new"}, "id")
    else:
        assert write(record, link, "before-id" if writer == "edit" else "") == "written"
    assert (real.read_text(), link.samefile(real), attributes(real)) == ("new", True, before)

    if writer == "bootstrap":
        assert not run(["sh", "-c", UNDO_FILES, "sh", record.path, "", str(link)]).code
    else:
        on_host(tmp_path).restore_files("n1", [link.name], "id")
        assert [file.read_text() for file in tmp_path.glob("*.undone-id")] == ["new"]
    assert (real.read_text(), link.samefile(real), attributes(real)) == ("old", True, before)
    assert not list(tmp_path.glob("*part"))


@pytest.mark.parametrize(("target", "error"), [("link", "cannot be resolved"), (".", "not a regular file")])
def test_link_that_leads_to_no_file_is_refused(tmp_path, target, error):
    (link := tmp_path / "link").symlink_to(target)
    with pytest.raises(NodeError, match=error):
        write(InstallRecord(SimpleNamespace(name="n1"), "", run), link)
    assert str(link.readlink()) == target


def test_symlinked_manifest_survives_stop_and_start(tmp_path):
    real, link = tmp_path / "site.yaml", tmp_path / "manifests/etcd.yaml"
    real.write_text("- etcd\n")
    real.chmod(0o640)
    link.parent.mkdir()
    link.symlink_to("../site.yaml")
    run(["sh", "-c", static_pod._MOVE, "sh", str(link), static_pod.stopped_manifest(str(link))])
    assert not list(link.parent.iterdir())
    run(["sh", "-c", static_pod._MOVE, "sh", static_pod.stopped_manifest(str(link)), str(link)])
    assert str(link.readlink()) == "../site.yaml"
    assert (real.read_text(), real.stat().st_mode & 0o777) == ("- etcd\n", 0o640)
