"""The command `diagnose` on real members. The incidents of the documentation are in test_incidents.py."""

import json
from pathlib import Path
from typing import Any

import pytest

from etcdtui.exit_codes import NO_QUORUM, WARNINGS
from etcdtui.runtime.diagnosis.service import DiagnosisService
from etcdtui.runtime.session import Session
from tests.cli.command import Cli
from tests.support.etcd import EtcdCluster, make_cluster, running
from tests.support.pki import make_pki
from tests.support.writer import Writer
from tests.ui.scripted import healthy

pytestmark = pytest.mark.usefixtures("patched_etcd")


def diagnosed(cli: Cli, *target: str) -> tuple[int, list[dict[str, Any]]]:
    done = cli("diagnose", "--watch", "0.6s", *target, "-o", "json")
    # Exit code 5 occurs if there is briefly no leader, which happens on a busy machine.
    assert done.returncode in (0, 1, 5, WARNINGS), done
    findings = [finding for finding in json.loads(done.stdout) if finding["check"] != "evidence"]
    return done.returncode, findings if done.returncode else []


def urls(cluster: EtcdCluster) -> tuple[str, str]:
    return "--endpoints", ",".join(cluster.urls)


@pytest.mark.slow
def test_healthy_cluster_under_load_has_no_findings(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        with Writer(cluster.urls, pause=0):
            done = cli.process("diagnose", *urls(cluster))
    verdict, checked, requests, unseen = done.stdout.splitlines()
    assert (done.returncode, verdict) == (0, "no known problem: 3 endpoints checked")
    assert "quorum" in checked and requests.startswith("  requests: watched for ") and "logs" in unseen


def test_exit_code_belongs_to_the_state_that_was_diagnosed(cli: Cli, monkeypatch) -> None:
    run = DiagnosisService.run

    def recover_afterwards(*args, **options):
        report = run(*args, **options)
        monkeypatch.setattr(Session, "state", lambda _session: healthy())
        return report

    monkeypatch.setattr(DiagnosisService, "run", recover_afterwards)
    code, findings = diagnosed(cli, "--endpoints", "127.0.0.1:1", "--timeout", "200ms")

    assert "quorum-unknown" in [finding["code"] for finding in findings]
    assert code == NO_QUORUM


@pytest.mark.slow
def test_network_matrix_shows_the_stopped_member(demo: Cli) -> None:
    assert demo("stop", "n3", "demo", "--yes").returncode == 0
    lines = demo("diagnose", "demo", "--network", "--watch", "0.6s").stdout.splitlines()
    assert [line.split() for line in lines[-4:-1]] == [[f"n{n}", "ok", "ok", "down"] for n in (1, 2, 3)]
    assert lines[-1] == "down: etcd is not running, or is frozen"


@pytest.mark.slow
def test_certificates_that_expire_soon_are_reported(cli: Cli, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki", days=3)
    with running(tmp_path / "c", tls=pki) as cluster:
        cluster.wait_healthy()
        files = ("--cacert", str(pki.ca), "--cert", str(pki.client_cert), "--key", str(pki.client_key))
        code, results = diagnosed(cli, *urls(cluster), *files)
    assert code == WARNINGS
    assert {finding["check"] for finding in results} == {"certificates"}
    told = [finding["message"] for finding in results]
    assert sorted(told) == [
        "the server certificate of n1, n2, n3 expires in 2d23h",
        f"your CA certificate ({pki.ca}) expires in 2d23h",
        f"your client certificate ({pki.client_cert}) expires in 2d23h",
    ]


def test_expiring_peer_certificate_is_reported(cli: Cli, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki", days=3)
    tls = [f"--peer-cert-file={pki.server_cert}", f"--peer-key-file={pki.server_key}",
           f"--peer-trusted-ca-file={pki.ca}", "--peer-client-cert-auth"]  # fmt: skip
    cluster = make_cluster(tmp_path / "c", 1, extra=tls)
    (member,) = cluster.procs
    member.argv = [
        word.replace(member.peer_url, member.peer_url.replace("http", "https")) for word in member.argv
    ]
    try:
        cluster.start()
        cluster.wait_healthy()
        _, results = diagnosed(cli, *urls(cluster))
    finally:
        cluster.close()
    place = f"presented at {member.peer_url.replace('http', 'https')}"
    assert [finding["message"] for finding in results] == [
        f"the peer certificate of n1 ({place}) expires in 2d23h"
    ]


@pytest.mark.parametrize("text", ["-1s", "soon"])
def test_invalid_duration_is_a_usage_error(cli: Cli, text: str) -> None:
    done = cli("diagnose", "--endpoints", "http://127.0.0.1:1", f"--watch={text}")
    assert (done.returncode, "expected a duration" in done.stderr) == (2, True)
