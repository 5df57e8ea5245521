"""``render`` prints the bootstrap files and warns about weak settings."""

from tests.cli.command import Cli
from tests.config.files import SSH


def test_render_prints_the_files_and_warnings(cli: Cli) -> None:
    cli.config(SSH % "members: [{host: b}, {host: c}], run_as_user: kv")
    done = cli.process("render", "p")
    assert done.returncode == 0
    assert "# /etc/etcd/b.yaml (mode 0640, root:kv)" in done.stdout
    assert 'initial-cluster-state: "new"' in done.stdout
    assert "2 voters tolerate no more failures than 1" in done.stderr
    assert 'initial-cluster-state: "existing"' in cli("render", "p", "--existing").stdout
    cli.config("profiles: {p: {kind: kube, bootstrap: {}}}")
    service = cli("render", "p", "--only", "service/etcd-client")
    assert service.returncode == 0 and service.stdout.count("kind: ") == 1 and "etcd-client" in service.stdout
    assert "available: poddisruptionbudget/etcd, service/etcd" in cli("render", "p", "--only", "x/y").stderr
    cli.config("profiles: {p: {kind: kube}}")
    done = cli("render", "p")
    assert (done.returncode, done.stdout) == (2, "")
    assert "has no `bootstrap` section" in done.stderr
