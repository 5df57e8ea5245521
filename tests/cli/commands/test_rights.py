"""Tests the output of `etcdtui rights`. The Kubernetes lab tests that these roles are sufficient."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.kube.support import documented_rules
from tests.support.etcd import running
from tests.support.tools import GUARDED
from tests.support.waiting import wait_until


def granted(*rules: dict[str, Any]) -> set[tuple[str, str, str]]:
    return {
        (verb, group, resource)
        for rule in rules
        for verb in rule["verbs"]
        for group in rule["apiGroups"]
        for resource in rule["resources"]
    }


def test_printed_role_matches_the_documentation(cli: Cli) -> None:
    reading, operating = documented_rules()
    printed = yaml.safe_load(cli.process("rights", "--context", "x", "--read-only").stdout)
    assert granted(*printed["rules"]) == granted(*reading)
    printed = yaml.safe_load(cli("rights", "--context", "x", "-n", "db", "--tls-secret", "certs").stdout)
    assert printed["metadata"] == {"name": "etcdtui-operating", "namespace": "db"}
    assert granted(*printed["rules"]) == granted(*reading, *operating)
    assert ("patch", "", "secrets") in granted(*printed["rules"]) - granted(*reading)
    assert {
        "apiGroups": [""],
        "resources": ["secrets"],
        "resourceNames": ["certs"],
        "verbs": ["get"],
    } in printed["rules"]


def test_sudoers_lines_are_printed_only_for_changes(cli: Cli, tmp_path: Path) -> None:
    file = tmp_path / "ssh_config"
    file.write_text("Host b\n    User pat\n")
    cli.config(f"profiles: {{prod: {{kind: ssh, hosts: [ops@a, b, ops@c, root@d], ssh_config: {file}}}}}\n")
    output = cli("rights", "prod").stdout.splitlines()
    assert output[-4:] == [
        "# on a, c:",
        "ops ALL=(root) NOPASSWD: ALL",
        "# on b:",
        "pat ALL=(root) NOPASSWD: ALL",
    ]
    assert "NOPASSWD: ALL" not in cli("rights", "prod", "--read-only").stdout
    assert "NOPASSWD: ALL" not in cli("rights", "--ssh", "root@a").stdout


@pytest.mark.timeout(90)
@pytest.mark.slow
def test_user_with_the_printed_role_operates_a_cluster(cli: Cli, tmp_path: Path) -> None:
    """The printed commands are run unchanged, apart from adding a password. Monitoring needs no role."""
    with running(tmp_path / "etcd", 3, GUARDED, extra=("--bcrypt-cost=4",)) as cluster:
        name = ("--endpoints", ",".join(proc.client_url for proc in cluster.procs))

        def run_printed(user: str, *words: str) -> None:
            for line in cli("rights", *name, "--user", user, *words).stdout.splitlines():
                if line.startswith("etcdctl "):
                    cluster.etcdctl(*line.replace(f"add {user}", f"add {user}:secret").split()[1:])

        run_printed("watcher", "--read-only")
        run_printed("operator")
        cluster.etcdctl("user", "add", "root:r")
        cluster.etcdctl("user", "grant-role", "root", "root")
        cluster.etcdctl("auth", "enable")
        for word in ("status", "members", "health", "diagnose"):
            # Retry, because a member can be slow to issue a token on a busy machine.
            wait_until(lambda: cli(word, *name, "--user", "watcher:secret").returncode == 0, word)  # noqa: B023
        last = cluster.procs[2].name
        for words in (
            ("defrag-member", last),
            ("snapshot", "save", "--file", str(tmp_path / "saved")),
            ("move-leader", last),
            ("remove-member", last),
        ):
            done = cli(*words, *name, "--user", "watcher:secret", *given(words))
            assert done.returncode != 0, done.stdout
            done = cli(*words, *name, "--user", "operator:secret", *given(words))
            assert done.returncode == 0, done.stdout + done.stderr
            assert "other consoles can make changes" not in done.stdout + done.stderr


def given(words: tuple[str, ...]) -> tuple[str, ...]:
    return () if "snapshot" in words else ("--yes",)
