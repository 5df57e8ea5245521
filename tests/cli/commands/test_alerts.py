"""`alerts test`, and the exporter of `record` with its rules. Prometheus and promtool are the judges."""

import contextlib
import json
import socket
import subprocess
import sys
import time
from urllib.request import urlopen

import psutil
import pytest
from cryptography import x509

from etcdtui.runtime.monitoring.exporter import METRICS
from tests.cli.command import one_line
from tests.runtime.monitoring.receivers import keeping, told, webhook
from tests.support.etcd import free_ports, running
from tests.support.monitoring import alertmanager, get_json, prometheus, promtool
from tests.support.pki import make_pki
from tests.support.waiting import wait_until


def configure(cli, **settings):
    profile = {"kind": "endpoints", "endpoints": [f"127.0.0.1:{free_ports(1)[0]}"], **settings}
    cli.config(json.dumps({"profiles": {"prod": profile}}))


@pytest.mark.slow
def test_every_kind_of_target_gets_the_test_alert(cli, tmp_path):
    with webhook() as (url, posted), alertmanager(tmp_path, free_ports(1)[0], url) as manager:
        targets = {
            "command": keeping(tmp_path / "told").command,
            "url": url.replace("//", "//ops:p%2Fw@rd@") + "/login",
            "alertmanager": [manager, f"{manager}/api/v2/alerts"],
            "apprise": url.replace("http", "json"),
        }
        configure(cli, on_finding=targets)
        done = cli("alerts", "test", "prod")
        assert done.returncode == 0, done.stdout + done.stderr
        wait_until(lambda: any(body.get("status") == "firing" for body in posted), "Alertmanager notifies")

    assert done.stdout.splitlines()[1:] == [
        "on_finding.url: delivered: 127.0.0.1: HTTP 200",
        "on_finding.alertmanager[0]: delivered: 127.0.0.1: HTTP 200",
        "on_finding.alertmanager[1]: delivered: 127.0.0.1: HTTP 200",
        "on_finding.apprise[0]: delivered: json: accepted",
        "on_finding.apprise[0]: note: Apprise cannot resolve an alert in this service, "
        "so the resolution is a second message",
    ]
    assert [state for state, _ in told(tmp_path / "told")] == ["appeared", "ended"]
    assert [body["type"] for body in posted if "type" in body] == ["failure", "success"]


def test_each_failure_is_printed_without_its_secret(cli):
    with webhook() as (url, _):
        url = url.replace("//", "//ops:s3cret@") + "/login"
        apprise = [url.replace("http", "json"), "nosuch://s3cret"]
        configure(cli, on_finding={"command": "true", "url": url, "apprise": apprise})
        done = cli("alerts", "test", "prod", "-o", "json")

    results = json.loads(done.stdout)
    assert done.returncode == 1
    assert [result["delivered"] for result in results] == [True, False, False, False]
    assert "401" in results[1]["answer"] and "401" in results[2]["answer"]
    assert "s3cret" not in done.stdout + done.stderr


def test_missing_apprise_is_reported_with_the_configuration(cli, tmp_path):
    # Another test may have resolved the lazy import in this process.
    (tmp_path / "sitecustomize.py").write_text("import sys\nsys.modules['apprise'] = None\n")
    configure(cli, on_finding={"apprise": "nosuch://x"})
    done = cli.process("alerts", "test", "prod", PYTHONPATH=str(tmp_path))
    assert "install apprise" in done.stderr and "apprise is missing" in done.stdout


@pytest.mark.parametrize(
    ("settings", "error"),
    [
        ({"after": {"members": 0, "disk latency": "1h"}}, "prod has no alert target"),
        ({"after": {"member": "5m"}}, "did you mean members?"),
        ({"after": {"members": "soon"}}, "expected a time"),
        ({"after": {"members": [1]}}, "expected a time"),
        ({"alertmanager": "localhost:9093"}, "on_finding.alertmanager"),
        ({"apprise": "discord"}, "expected Apprise URLs"),
    ],
)
def test_unusable_settings_are_named(cli, settings, error):
    configure(cli, on_finding=settings)
    done = cli("alerts", "test", "prod")
    assert done.returncode == 2 and error in done.stderr


def test_unusable_port_is_one_line(cli):
    configure(cli)
    assert "expected PORT" in one_line(cli("record", "prod", "--listen", "70000"))
    with socket.create_server(("127.0.0.1", 0)) as taken:
        assert "already in use" in one_line(cli("record", "prod", "--listen", str(taken.getsockname()[1])))


@pytest.fixture
def rules(cli, tmp_path):
    file = tmp_path / "rules.yaml"
    file.write_text(cli("alerts", "rules").stdout)
    return str(file)


@pytest.mark.slow
@pytest.mark.timeout(180)
@pytest.mark.parametrize("target", ["prod", pytest.param("--all", marks=pytest.mark.long)])
def test_prometheus_sees_the_cluster_its_outage_and_a_dead_recorder(cli, rules, tmp_path, target):
    (port,) = free_ports(1)
    pki = make_pki(tmp_path / "pki")
    began = time.time()

    with contextlib.ExitStack() as stack:
        url = stack.enter_context(
            prometheus(tmp_path, {"etcdtui": [f"127.0.0.1:{port}"]}, rule_files=[rules])
        )
        cluster = stack.enter_context(running(tmp_path / "cluster", 1, tls=pki))
        tls = {"ca": str(pki.ca), "cert": str(pki.client_cert), "key": str(pki.client_key)}
        configure(cli, endpoints=cluster.urls, tls=tls, snapshots={"every": "1h"})
        argv = [sys.executable, "-m", "etcdtui", "record", target, "--listen", str(port)]
        recorder = stack.enter_context(subprocess.Popen(argv, env=cli.environ(), stdin=subprocess.DEVNULL))
        stack.callback(recorder.kill)

        def wait_for(query):
            wait_until(
                lambda: get_json(f"{url}/api/v1/query?query={query}")["data"]["result"], query, 60, 0.3
            )

        expiry = x509.load_pem_x509_certificate(pki.server_cert.read_bytes()).not_valid_after_utc.timestamp()
        wait_for('etcdtui_verdict{cluster="prod",verdict="serving"}==1')
        wait_for(f"etcdtui_last_snapshot_timestamp_seconds>{began}")
        wait_for(f"etcdtui_last_poll_timestamp_seconds>{began}")
        wait_for(f'etcdtui_certificate_expiry_timestamp_seconds{{role="server"}}=={expiry}')
        sockets = psutil.Process(recorder.pid).net_connections()
        assert [entry.laddr for entry in sockets if entry.status == "LISTEN"] == [("127.0.0.1", port)]

        cluster.close()
        wait_for('etcdtui_findings{check="quorum",severity="critical"}')
        wait_for('ALERTS{alertname="EtcdtuiNoQuorumSeen"}')
        with urlopen(f"http://127.0.0.1:{port}/metrics") as response:
            text = response.read().decode()
        promtool("check", "metrics", stdin=text)
        assert all(f"\netcdtui_{name}{{" in text for name in METRICS)

        recorder.terminate()
        assert recorder.wait() == 0
        wait_for('ALERTS{alertname="EtcdtuiRecordDown"}')
        wait_for('etcdtui:open_alerts{alertname="EtcdtuiNoQuorumSeen"}')
