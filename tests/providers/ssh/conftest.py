"""Fixtures for bootstrap tests: empty hosts that are aliases of this machine behind real sshds."""

import pwd
import tarfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.providers.ssh.stage import ADDRESSES, VERSION, Stage
from tests.support.account import getpwuid_with_test_home, path_with_ssh
from tests.support.sshd import keygen, sshds
from tests.support.tools import etcd as etcd_binary


@pytest.fixture(scope="session")
def release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A tarball with the layout of an etcd release. To keep it small, its etcd is a wrapper script."""
    folder = tmp_path_factory.mktemp("release")
    program, path = folder / "etcd", folder / f"etcd-v{VERSION}-linux-amd64.tar.gz"
    program.write_text(f'#!/bin/bash\nexec -a "$0" {etcd_binary()} "$@"\n')
    program.chmod(0o755)
    with tarfile.open(path, "w:gz") as tar:
        tar.add(program, f"etcd-v{VERSION}-linux-amd64/etcd")
    return path


@pytest.fixture
def stage(tmp_path: Path, release: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Stage]:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(pwd, "getpwuid", getpwuid_with_test_home)
    monkeypatch.setenv("PATH", path_with_ssh(tmp_path))
    key = keygen(tmp_path / "key")
    listening = "\n".join(f"ListenAddress {address}" for address in ADDRESSES)
    with sshds(tmp_path, 3, listening, tmp_path) as servers:
        for server in servers:
            server.authorize(key)
        (tmp_path / "known_hosts").write_text("".join(s.known_hosts_line for s in servers))
        made = Stage(tmp_path, release, [s.port for s in servers], key)
        made.servers = servers
        try:
            yield made
        finally:
            made.end()
