"""Each job of `record` fails alone, is retried, and alerts if that lasts."""

import contextlib
import json
import signal
import subprocess
import sys
import time
from urllib.request import urlopen

import pytest

from tests.runtime.monitoring.receivers import keeping
from tests.support.etcd import free_ports, running
from tests.support.pki import make_pki
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until


@contextlib.contextmanager
def recording(cli, *words, output=None):
    argv = [sys.executable, "-m", "etcdtui", "record", *words]
    with (
        (output or cli.root / "record.log").open("a") as log,
        subprocess.Popen(
            argv, env=cli.environ(), stdin=subprocess.DEVNULL, stdout=log, stderr=log
        ) as process,
    ):
        try:
            yield process
        finally:
            process.kill()


def stop(process):
    process.send_signal(signal.SIGTERM)
    return process.wait(scaled_timeout(30))


def profile(cli, **settings):
    """Nothing listens on its endpoint, which is an outage."""
    on_finding = {"command": keeping(cli.root / "alerts").command, "after": {"record": "0s"}}
    endpoints = [f"127.0.0.1:{free_ports(1)[0]}"]
    return {"kind": "endpoints", "endpoints": endpoints, "on_finding": on_finding, **settings}


def configure(cli, **profiles):
    cli.config(json.dumps({"profiles": profiles}))


def alerts(cli):
    file = cli.root / "alerts"
    lines = file.read_text().splitlines(keepends=True) if file.exists() else []
    sent = [json.loads(line) for line in lines if line.endswith("\n")]
    return [f"{alert['cluster']}: {alert['finding']} {alert['state']}" for alert in sent]


def wait_for_alert(cli, text):
    wait_until(lambda: text in alerts(cli), lambda: f"{text} in {alerts(cli)}", 60)


def wait_for_line(cli, text):
    log = cli.root / "record.log"
    wait_until(lambda: text in log.read_text(), lambda: f"{text} in {log.read_text()}", 60)


@pytest.mark.slow
def test_outage_alerts_without_a_state_directory_and_without_an_output(cli, tmp_path):
    configure(cli, prod=profile(cli))
    blocker = cli.root / "state"
    blocker.touch()
    full = tmp_path / "full"
    full.symlink_to("/dev/full")

    with recording(cli, "prod", output=full):
        wait_for_alert(cli, "prod: quorum appeared")
        wait_for_alert(cli, "prod: record history appeared")
        blocker.unlink()
        wait_for_alert(cli, "prod: record history ended")

    assert len(alerts(cli)) == 3


@pytest.mark.slow
def test_missing_credentials_stop_only_their_cluster_and_only_until_they_exist(cli, tmp_path):
    pki = make_pki(tmp_path / "pki")
    late = tmp_path / "late.pem"
    (port,) = free_ports(1)

    with running(tmp_path / "cluster", 1, tls=pki) as cluster:
        tls = {"ca": str(pki.ca), "cert": str(pki.client_cert), "key": str(late)}
        configure(cli, prod=profile(cli, endpoints=cluster.urls, tls=tls), other=profile(cli))

        with recording(cli, "--all", "--listen", str(port)) as process:
            wait_for_alert(cli, "prod: record watch appeared")
            wait_for_alert(cli, "other: quorum appeared")
            with urlopen(f"http://127.0.0.1:{port}/metrics") as response:
                assert b'etcdtui_job_failing{cluster="prod",name="watch"} 1' in response.read()

            late.write_bytes(pki.client_key.read_bytes())
            wait_for_alert(cli, "prod: record watch ended")
            cluster.close()
            wait_for_alert(cli, "prod: quorum appeared")
            assert stop(process) == 0

    assert len(alerts(cli)) == 4
    assert (cli.root / "record.log").read_text().count("prod: the cluster is not watched: ") == 1


@pytest.mark.slow
def test_alert_about_a_job_is_resolved_by_the_next_process(cli, tmp_path):
    password = tmp_path / "password"
    configure(cli, prod=profile(cli, user="root", password_file=str(password)))

    with recording(cli, "prod") as process:
        wait_for_alert(cli, "prod: record watch appeared")
        assert stop(process) == 2

    password.write_text("secret")
    with recording(cli, "prod"):
        wait_for_alert(cli, "prod: record watch ended")
    assert alerts(cli).count("prod: record watch appeared") == 1


@pytest.mark.parametrize(
    ("settings", "words", "error"),
    [
        ({"user": "root"}, (), "no password is set"),
        ({"endpoints": ["ftp://127.0.0.1:1"]}, (), "ftp"),
        ({"read_only": True}, ("--defrag-every", "1h"), "prod is read-only"),
    ],
)
def test_invalid_configuration_exits_at_once(cli, settings, words, error):
    configure(cli, prod=profile(cli, **settings))
    done = cli("record", "prod", *words)
    assert done.returncode == 2 and error in done.stderr.splitlines()[-1]


@pytest.mark.slow
def test_defragmentation_schedule_survives_a_restart(cli, tmp_path):
    schedule = cli.root / "state/etcdtui/defrag/prod.json"

    def started_at():
        return json.loads(schedule.read_text())["interval_started_at"]

    with running(tmp_path / "cluster", 1) as cluster:
        configure(cli, prod=profile(cli, endpoints=cluster.urls, snapshots={"every": "1h"}))
        with recording(cli, "prod", "--defrag-every", "24h"):
            wait_until(schedule.exists, "the interval starts", 60)
            wait_for_line(cli, "snapshots.keep is not set")

        almost_over = time.time() - 86_400 + 2
        schedule.write_text(json.dumps({"format": 1, "interval_started_at": almost_over}))
        with recording(cli, "prod", "--defrag-every", "24h"):
            wait_until(lambda: started_at() >= almost_over + 86_400, "the run has finished", 60)

    assert alerts(cli) == []
