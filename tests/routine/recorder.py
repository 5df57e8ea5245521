"""A running `etcdtui record`, seen from outside: its alerts, its metrics and its output."""

import json
import subprocess
import sys
import time
from urllib.request import urlopen

from prometheus_client.parser import text_string_to_metric_families

from tests.cli.command import Cli
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

Alert = dict[str, str]
SLOW_DISK = "disk latency"
"""etcd measures this itself, and on a busy machine it is true. It is printed, but fails no run."""


class Recorder:
    def __init__(self, cli: Cli, profile: str) -> None:
        self._cli = cli
        self._profile = profile
        self._process: subprocess.Popen[bytes] | None = None
        (self.port,) = free_ports(1)
        self._alerts = cli.root / "alerts.jsonl"
        self._alerts.touch()
        self.log = cli.root / "record.log"
        self.alert_command = ["sh", "-c", 'printf "%s\\n" "$(cat)" >>"$0"', str(self._alerts)]

    def start(self) -> None:
        argv = [sys.executable, "-m", "etcdtui", "record", self._profile, "--listen", str(self.port)]
        with self.log.open("a") as log:
            self._process = subprocess.Popen(
                argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self._cli.environ()
            )

    def stop(self) -> None:
        if self._process is None:
            return

        self._process.terminate()
        try:
            self._process.wait(scaled_timeout(30))
        finally:
            self._process.kill()

    def alerts(self) -> list[Alert]:
        """Return the payloads that the on-call has received."""
        lines = self._alerts.read_text().splitlines(keepends=True)
        return [json.loads(line) for line in lines if line.endswith("\n")]

    def wait_calm(self) -> None:
        """Wait for a new poll with all voters and no critical finding.

        Otherwise a blind recorder would pass, and so would a false finding that is not yet due as an alert.
        """
        now = time.time()
        wait_until(
            lambda: not self._worries(now),
            lambda: f"record is calm {self._worries(now)}",
            40,
            0.5,
            ignore=OSError,
        )

    def _worries(self, since: float) -> list[str]:
        assert self._process and self._process.poll() is None, f"record has exited: {self.log.read_text()}"
        with urlopen(f"http://127.0.0.1:{self.port}/metrics", timeout=scaled_timeout(10)) as response:
            families = text_string_to_metric_families(response.read().decode())
        samples = {family.name: family.samples for family in families}

        if not any(sample.value > since for sample in samples.get("etcdtui_last_poll_timestamp_seconds", ())):
            return ["no new poll"]

        worries = []
        for sample in samples["etcdtui_verdict"]:
            if sample.value and sample.labels["verdict"] != "serving":
                worries.append(sample.labels["verdict"])
        if [sample.value for sample in samples.get("etcdtui_missing_voters", ())] != [0]:
            worries.append("missing voters")
        for sample in samples.get("etcdtui_findings", ()):
            if (
                sample.value
                and sample.labels["severity"] == "critical"
                and sample.labels["check"] != SLOW_DISK
            ):
                worries.append(sample.labels["code"] or sample.labels["check"])
        return worries
