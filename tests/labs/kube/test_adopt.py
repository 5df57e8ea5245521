"""Adopting an existing StatefulSet creates a profile that can open and change it, but not render it."""

from pathlib import Path

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.kube.support import LAB_COMMAND_TIMEOUT, on_a_terminal, read_until
from tests.support.kube import Place
from tests.support.tools import release

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


@pytest.mark.long
def test_adopted_profile_works_without_the_original_flags(three: Place, tmp_path: Path) -> None:
    cli = Cli(tmp_path, timeout=LAB_COMMAND_TIMEOUT)
    file = cli.config("# mine\nprofiles:\n  old: {kind: endpoints, endpoints: ['127.0.0.1:1']}\n")
    env = {"KUBECONFIG": three.kube.kubeconfig} if three.kube.kubeconfig else {}
    where = ("--context", three.kube.context, "-n", three.name, "--timeout", "10s")
    shown = cli("adopt", "shop", *where, "--dry-run", **env)
    assert shown.returncode == 0 and "shop" not in file.read_text(), shown.stderr
    done = cli("adopt", "shop", *where, **env)
    assert done.returncode == 0 and done.stdout == shown.stdout, done.stderr
    assert f"3 members, etcd {release()}" in done.stderr
    assert "open it with `etcdtui launch shop`" in done.stderr
    parsed = yaml.safe_load(file.read_text())["profiles"]["shop"]
    assert (parsed["kind"], parsed["namespace"], parsed["statefulset"]) == ("kube", three.name, "etcd")
    assert file.read_text().startswith("# mine\n")
    # From here on KUBECONFIG is not set, so the profile must contain everything.
    rows = cli.json("status", "shop", "-o", "json", "--timeout", "10s")
    assert sorted(row["name"] for row in rows) == ["etcd-0", "etcd-1", "etcd-2"]
    with on_a_terminal(cli, "launch", "shop") as master:
        read_until(master, b"3 of 3 voters healthy")
    # The profile can change the running cluster, but has no bootstrap section to render.
    uid = three.pods()["etcd-2"]["metadata"]["uid"]
    done = cli("restart", "etcd-2", "shop", "--yes")
    assert done.returncode == 0 and three.pods()["etcd-2"]["metadata"]["uid"] != uid, done.stderr
    refused = cli("render", "shop")
    assert refused.returncode == 2 and "has no `bootstrap` section" in refused.stderr
    assert file.stat().st_mode & 0o777 == 0o600
