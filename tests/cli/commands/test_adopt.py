"""`adopt` saves a running cluster as a profile. The SSH and Kubernetes cases are tested in the labs."""

from dataclasses import replace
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
    assert gone.returncode == 2 and "cannot read the member list: connection refused" in one_line(gone)


def test_adopted_tls_files_are_found_from_another_directory(cli, tmp_path, monkeypatch):
    files = make_pki(tmp_path / "pki")
    flags = f"--cacert {files.ca.name} --cert {files.client_cert.name} --key {files.client_key.name}"
    with running(tmp_path / "kv", 1, tls=files) as cluster:
        monkeypatch.chdir(files.ca.parent)
        for given, advice in (("", ": --cacert)"), (f"--cacert {files.ca.name}", ": --cert, --key)")):
            error = one_line(cli("adopt", "new", "--endpoints", cluster.urls[0], *given.split()))
            assert "TLS failed: " in error and error.endswith(advice)
        assert cli("adopt", "new", "--endpoints", cluster.urls[0], *flags.split()).returncode == 0
        monkeypatch.chdir("/")
        assert cli("put", "a", "1", "new").stdout == "OK\n"


def test_earlier_snapshots_are_listed_and_never_deleted_by_the_profile(cli: Cli, tmp_path: Path) -> None:
    cli = replace(cli, apart=False)
    with running(tmp_path / "kv", 1) as cluster, running(tmp_path / "other", 1) as other:
        url = cluster.urls[0]
        # The third has another name, and the fourth is of another cluster.
        for endpoints in (url, url, f"{url},{url}", other.urls[0]):
            assert cli("snapshot", "save", "--endpoints", endpoints).returncode == 0
        earlier = {
            item["file"]
            for endpoints in (url, f"{url},{url}")
            for item in cli.json("snapshot", "list", "--endpoints", endpoints, "-o", "json")
        }
        assert len(earlier) == 3

        assert cli("adopt", "prod", "--endpoints", url).returncode == 0
        assert cli("adopt", "prod", "--endpoints", url, "--overwrite").returncode == 0
        for _ in range(2):
            assert cli("snapshot", "save", "prod", "--keep", "1").returncode == 0

    listed = {item["file"] for item in cli.json("snapshot", "list", "prod", "-o", "json")}
    assert earlier < listed and len(listed) == 4
    assert "2 snapshots from before this profile" in cli("snapshot", "list", "prod").stdout


def test_override_takes_the_short_and_the_long_name_and_no_other(cli: Cli, tmp_path: Path) -> None:
    cli = replace(cli, apart=False)
    with running(tmp_path / "kv", 1) as cluster:
        address = cluster.urls[0].removeprefix("http://")
        long = f"{address},{address}"
        delete = ("del", "", "--prefix", "--endpoints", long)
        assert f"--override={address}+1" in cli(*delete).stderr
        assert cli(*delete, "--override", address).returncode == 3
        assert [cli(*delete, "--override", name).returncode for name in (long, f"{address}+1")] == [0, 0]


@pytest.mark.parametrize(
    ("guess", "hint"),
    [
        ("profile add", "`etcdtui adopt NAME --ssh HOST`"),
        ("profile add prod --ssh etcd-a", "`etcdtui adopt prod --ssh etcd-a`"),
        ("add-cluster prod", "`etcdtui adopt prod --ssh HOST`"),
        ("config add", "`etcdtui adopt NAME"),
        ("profiles", "`etcdtui status --all`"),
        ("profile rm prod", "`etcdtui config path`"),
        ("use-context prod", "`etcdtui launch NAME`"),
        ("cluster create", "`etcdtui bootstrap`"),
        ("cluster-health", "etcdtui --help-all"),
    ],
)
def test_guessed_profile_command_leads_to_the_right_one(cli: Cli, guess: str, hint: str) -> None:
    done = cli.here(*guess.split())
    assert done.returncode == 2 and hint in one_line(done)
