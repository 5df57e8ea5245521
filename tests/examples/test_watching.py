"""The examples that only read, or that need no cluster."""

import json
import shutil
from urllib.request import urlopen

import pytest
import yaml

from etcdtui import __version__
from etcdtui.exit_codes import INTERRUPTED, WARNINGS
from tests.examples.shell import HEALTHY
from tests.support.etcd import free_ports
from tests.support.monitoring import promtool
from tests.support.tools import missing
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]
NOT_CRITICAL = (0, WARNINGS)
"""A busy machine, or an etcd with known issues, causes warnings."""


def test_reports(shell, prod):
    revision = prod.revision()
    ids = prod.ids().values()

    for line in ("etcdtui status prod", "etcdtui members prod"):
        output = shell.table(line)
        assert HEALTHY in output and all(member in output for member in ids)
    for line in ("etcdtui health prod", "etcdtui diagnose prod"):
        assert shell.table(line, NOT_CRITICAL).startswith("The cluster serves clients with 3 of 3")
    assert "healthy" in shell.run("etcdtui wait prod --deadline 5m")
    assert json.loads(shell.run("etcdtui certs list --all -o json"))[0]["certificates"] == []

    shell.run("etcdtui report prod --since 6h > prod.md", NOT_CRITICAL)
    assert all(member in (shell.home / "prod.md").read_text() for member in ids)
    shell.console("etcdtui launch prod")
    assert prod.revision() == revision


@pytest.mark.long
def test_variants_of_reports(shell, prod):
    shutil.which("jq") or missing("jq", "apt-get install jq")
    shell.configure(prod=prod.profile, **{"prod-eu": {**prod.profile, "groups": ["eu"]}})
    shell.replacements["10.0.0.1:2379"] = prod.url("n1")
    revision = prod.revision()

    assert (
        shell.run("etcdtui status prod -o json | jq -r '.[] | select(.is_leader) | .name'") == prod.leader()
    )
    assert prod.ids()["n3"] in shell.table("etcdtui status --endpoints 10.0.0.1:2379")
    rows = json.loads(shell.run("etcdtui status --endpoints 10.0.0.1:2379 -o json"))
    assert {row["name"]: row["id"] for row in rows} == prod.ids()
    assert "RAFT APPLIED INDEX" in shell.run("etcdtui status prod --wide")
    assert shell.table("etcdtui status --all").count("3/3") == 2
    assert [row["healthy"] for row in json.loads(shell.run("etcdtui health --all -o json"))] == [True, True]
    assert "quorum" in shell.run("etcdtui wait prod --for quorum")

    for line, expected in (
        ("etcdtui diagnose prod --clients", "clients:"),
        ("etcdtui diagnose prod --data", f"revision {revision}"),
        ("etcdtui diagnose prod --verbose", "3 of 3"),
        ("etcdtui diagnose prod --watch 10s", "3 of 3"),
        ("etcdtui diagnose prod --writes 10s", "writes:"),
    ):
        assert expected in " ".join(shell.table(line, NOT_CRITICAL).split())
    findings = json.loads(shell.run("etcdtui diagnose prod -o json", NOT_CRITICAL))
    assert "critical" not in [finding["severity"] for finding in findings]

    shell.console("etcdtui launch prod --read-only", f"(?is)read.only.*{HEALTHY}")
    for line in ("etcdtui launch --all", "etcdtui launch eu", "etcdtui launch 'prod-*'"):
        shell.console(line, "prod-eu .* 3/3")
    assert prod.revision() == revision


def test_monitoring(shell, single):
    alerts = shell.home / "alerts"
    shell.configure(prod={**single.profile, "on_finding": {"command": ["touch", str(alerts)]}})
    assert "delivered" in shell.run("etcdtui alerts test prod")
    assert alerts.exists()

    shell.run("etcdtui alerts rules > etcdtui-rules.yaml")
    promtool("check", "rules", shell.home / "etcdtui-rules.yaml")

    (port,) = free_ports(1)
    shell.replacements["9479"] = port

    def metrics():
        with urlopen(f"http://127.0.0.1:{port}/metrics", timeout=30) as response:
            return response.read().decode()

    with shell.started("etcdtui record prod --listen 9479") as terminal:
        wait_until(lambda: '"prod"' in metrics(), ignore=OSError)
        terminal.press("C-c")
        shell.finish(terminal, (0, INTERRUPTED))


@pytest.mark.long
def test_record(shell, single):
    with shell.started("etcdtui record prod") as terminal:
        wait_until(lambda: list(shell.cli.audit.parent.glob("history/*.sqlite")), "the history is written")
        terminal.press("C-c")
        shell.finish(terminal, (0, INTERRUPTED))


def test_configuration(shell, single):
    shell.replacements["URL"] = single.url("n1")
    shell.run("etcdtui adopt other --endpoints URL")
    assert shell.cli.json("members", "other", "-o", "json")[0]["id"] == single.ids()["n1"]
    assert "prod (local), other (endpoints)" in shell.run("etcdtui config check")

    shell.run("etcdtui config example > config.yaml")
    profiles = yaml.safe_load((shell.home / "config.yaml").read_text())["profiles"].values()
    shell.configure(prod=next(own for own in profiles if own["kind"] == "kube" and "bootstrap" in own))
    assert shell.run("etcdtui config path") == str(shell.cli.root / "config/etcdtui/config.yaml")
    assert "StatefulSet" in [item["kind"] for item in yaml.safe_load_all(shell.run("etcdtui render prod"))]
    assert "kind: Role" in shell.run("etcdtui rights prod --read-only")


def test_help(shell):
    assert __version__ in shell.run("etcdtui version")
    assert ".yaml" in shell.run("etcdtui themes")
    assert "etcdtui" in shell.run("etcdtui completion bash > script && . ./script && complete -p etcdtui")
    assert ".TH ETCDTUI" in shell.run("etcdtui man > page && head -n 3 page")


@pytest.mark.long
def test_variants_of_help(shell):
    shutil.which("man") or missing("man", "apt-get install man-db")
    assert "SYNOPSIS" in shell.run("etcdtui man | man -l - | sed -n 1,20p")
    assert "etcdtui" in shell.run("etcdtui completion zsh > script && zsh -n script && cat script")
    assert "etcdtui" in shell.run("etcdtui completion fish > script && fish -n script && cat script")
