"""`adopt` saves a running cluster as a profile. The SSH and Kubernetes cases are tested in the labs."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.cli.command import Cli, one_line
from tests.support.etcd import running
from tests.support.pki import make_pki
from tests.support.tools import release


@pytest.mark.timeout(120)
def test_adopt_by_endpoints_does_not_overwrite_a_profile_by_default(cli: Cli, tmp_path: Path) -> None:
    file = cli.config("# mine\nprofiles:\n  old: {kind: endpoints, endpoints: ['127.0.0.1:1']}  # keep\n")
    before = file.read_text()
    with running(tmp_path / "kv") as cluster:
        seed = cluster.urls[0].removeprefix("http://")
        shown = cli("adopt", "new", "--endpoints", seed, "--dry-run")
        assert shown.stdout.count(seed) == 1, shown.stdout
        assert shown.returncode == 0 and file.read_text() == before, shown.stderr
        done = cli("adopt", "new", "--endpoints", seed)
        assert done.returncode == 0 and done.stdout == shown.stdout, done.stderr
        assert file.read_text().startswith(before) and f"3 members, etcd {release()}" in done.stderr
        assert len(cli.json("members", "new", "-o", "json")) == 3
        again = cli("adopt", "new", "--endpoints", seed)
        assert again.returncode == 2 and "profile new already exists" in one_line(again)
        assert cli("adopt", "old", "--endpoints", seed, "--overwrite").returncode == 0
        assert "# mine" in file.read_text() and cli("status", "old").returncode == 0
    gone = cli("adopt", "late", "--endpoints", seed)
    assert gone.returncode == 2 and "cannot read the member list" in one_line(gone)


def test_adopted_tls_files_are_found_from_another_directory(cli, tmp_path, monkeypatch):
    files = make_pki(tmp_path / "pki")
    flags = f"--cacert {files.ca.name} --cert {files.client_cert.name} --key {files.client_key.name}"
    with running(tmp_path / "kv", 1, tls=files) as cluster:
        monkeypatch.chdir(files.ca.parent)
        assert cli("adopt", "new", "--endpoints", cluster.urls[0], *flags.split()).returncode == 0
        monkeypatch.chdir("/")
        assert cli("put", "a", "1", "new").stdout == "OK\n"
