"""``render`` prints the bootstrap files and warns about weak settings."""

import re
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.config.files import SSH


def test_render_prints_the_files_and_warnings(cli: Cli) -> None:
    cli.config(SSH % "members: [{host: b}, {host: c}], run_as_user: kv, tls: none")
    done = cli.process("render", "p")
    assert done.returncode == 0
    assert "# /etc/etcd/b.yaml (mode 0640, root:kv)" in done.stdout
    assert 'initial-cluster-state: "new"' in done.stdout
    assert "2 voters tolerate no more failures than 1" in done.stderr
    assert 'initial-cluster-state: "existing"' in cli("render", "p", "--existing").stdout
    cli.config("profiles: {p: {kind: kube, bootstrap: {tls: none}}}")
    service = cli("render", "p", "--only", "service/etcd-client")
    assert service.returncode == 0 and service.stdout.count("kind: ") == 1 and "etcd-client" in service.stdout
    assert "available: poddisruptionbudget/etcd, service/etcd" in cli("render", "p", "--only", "x/y").stderr
    cli.config("profiles: {p: {kind: kube}}")
    done = cli("render", "p")
    assert (done.returncode, done.stdout) == (2, "")
    assert "has no `bootstrap` section" in done.stderr


@pytest.mark.parametrize("config", [SSH, "profiles: {p: {kind: kube, namespace: db, bootstrap: {%s}}}"])
def test_each_new_cluster_gets_its_own_token(cli: Cli, config: str) -> None:
    def tokens(*words: str) -> set[str]:
        return set(re.findall(r'initial-cluster-token: \\?"([\w/-]+)', cli("render", "p", *words).stdout))

    cli.config(config % "tls: generated")
    (first,), (second,) = tokens(), tokens()
    assert first != second
    assert tokens("--existing") == tokens("--existing")
    cli.config(config % "tls: generated, token: mine")
    assert tokens() == {"mine"}


def test_tls_of_an_existing_cluster_is_not_guessed(cli: Cli, tmp_path: Path) -> None:
    cli.config(
        f"profiles: {{p: {{kind: kube, namespace: db, kubeconfig: {tmp_path}/none, bootstrap: {{}}}}}}"
    )
    assert "secretName: etcd-server" in cli("render", "p").stdout
    refused = cli("render", "p", "--existing")
    assert (refused.returncode, refused.stdout) == (2, "")
    assert "`tls: generated` or `tls: none`" in refused.stderr
