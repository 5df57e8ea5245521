"""Outages during which `record` or Alertmanager has a problem of its own. Each pages and resolves once."""

import contextlib
import errno
import shutil
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random

from tests.routine.month import Month
from tests.runtime.monitoring.receivers import webhook
from tests.support.etcd import free_ports
from tests.support.monitoring import alertmanager, get_json, prometheus
from tests.support.waiting import wait_until


def full_disk(month: Month, random: Random) -> None:
    """Only the history stops. Alerts and backups go on."""
    with _small_state_disk(month) as disk, month.alerting("record history", _filled(disk), 150):
        month.expect_alert("quorum", month.without_majority(random), 60)

        before = set(month.backups.glob("*.db.json"))
        wait_until(lambda: set(month.backups.glob("*.db.json")) - before, "record saves a snapshot", 150)


@contextlib.contextmanager
def _small_state_disk(month: Month) -> Iterator[Path]:
    state = month.operator.root / "state"
    month.recorder.stop()
    aside = state.rename(state.with_suffix(".aside"))
    state.mkdir()

    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m", "state", state], check=True)
    try:
        shutil.copytree(aside, state, dirs_exist_ok=True)
        month.restart_recorder()
        month.recorder.wait_calm()
        yield state
    finally:
        month.recorder.stop()
        shutil.rmtree(aside)
        shutil.copytree(state, aside)
        subprocess.run(["umount", "--lazy", state], check=True)
        aside.replace(state)
        month.restart_recorder()


@contextlib.contextmanager
def _filled(disk: Path) -> Iterator[None]:
    filler = disk / "filler"
    try:
        with filler.open("wb", buffering=0) as stream:
            while True:
                stream.write(bytes(4096))
    except OSError as error:
        assert error.errno == errno.ENOSPC, error

    try:
        yield
    finally:
        filler.unlink()


def missing_credentials(month: Month, random: Random) -> None:
    """`record` starts before its password file exists, and the outage begins before that too."""
    password = month.root / "password"
    password.unlink(missing_ok=True)

    @contextlib.contextmanager
    def without_password() -> Iterator[None]:
        month.restart_recorder(password_file=password)
        yield
        password.write_text("etcd ignores it without authentication\n")

    @contextlib.contextmanager
    def unseen_outage() -> Iterator[None]:
        with contextlib.ExitStack() as outage:
            with month.alerting("record watch", without_password(), 120):
                outage.enter_context(month.without_majority(random))
            yield

    try:
        month.expect_alert("quorum", unseen_outage(), 90)
    finally:
        month.restart_recorder()


def monitoring_restarts(month: Month, random: Random) -> None:
    """Both restart during the outage, and Alertmanager again while it holds back the resolution."""
    root = month.root / f"monitoring-{len(month.days)}"
    root.mkdir()
    rules = root / "rules.yaml"
    rules.write_text(month.run("alerts", "rules"))

    (port,) = free_ports(1)
    url = f"http://127.0.0.1:{port}"
    jobs = {"etcdtui": [f"127.0.0.1:{month.recorder.port}"]}

    with (
        webhook() as (pager, pages),
        prometheus(root, jobs, rule_files=[str(rules)]) as rules_url,
        contextlib.ExitStack() as manager,
    ):

        def restart_alertmanager() -> None:
            manager.close()
            manager.enter_context(alertmanager(root, port, pager, "1h", remembers=True))

        def open_alerts() -> list[object]:
            return get_json(f"{url}/api/v2/alerts")

        restart_alertmanager()
        month.restart_recorder(alertmanager=url)
        month.recorder.wait_calm()

        with month.alerting("quorum", month.without_majority(random), 60):
            wait_until(lambda: pages, "Alertmanager pages")
            since = wait_until(lambda: _outage_fires_since(rules_url), "the rule fires", 120, 0.5)

            month.recorder.stop()
            wait_until(lambda: _query(rules_url, 'up{job="etcdtui"}==0'), "a scrape fails")
            restarted_at = time.time()
            month.restart_recorder(alertmanager=url)
            restart_alertmanager()

            wait_until(open_alerts, "the alert is repeated", 120, 0.5)
            assert _query(rules_url, f"etcdtui_last_poll_timestamp_seconds>{restarted_at}")
            assert _outage_fires_since(rules_url) == since, "the restart of record has resolved the rule"

        wait_until(lambda: not open_alerts(), "Alertmanager has the resolution")
        restart_alertmanager()
        wait_until(lambda: len(pages) > 1, "the resolution is repeated", 120, 0.5)
        wait_until(lambda: not _outage_fires_since(rules_url), "the rule is resolved")
        month.restart_recorder()

    assert [page["status"] for page in pages] == ["firing", "resolved"]


def _query(url: str, expression: str) -> list[object]:
    return get_json(f"{url}/api/v1/query?query={expression}")["data"]["result"]


def _outage_fires_since(url: str) -> str:
    for alert in get_json(f"{url}/api/v1/alerts")["data"]["alerts"]:
        if alert["labels"]["alertname"] == "EtcdtuiNoQuorumSeen" and alert["state"] == "firing":
            return alert["activeAt"]
    return ""
