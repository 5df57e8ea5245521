"""The people and processes around the cluster: an operator, a colleague, `record` and a writer."""

import contextlib
import json
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

from tests.cli.command import Cli
from tests.ops.actions.certs.support import Authority
from tests.routine.recorder import Alert, Recorder
from tests.routine.world import World
from tests.support.timeouts import scaled_timeout
from tests.support.varied_writer import VariedWriter
from tests.support.waiting import wait_until
from tests.support.writer import Writer

PROFILE = "prod"
KEEP = 3


class Month:
    """Only the schedule of the snapshots is compressed, not the durations of the alerts.

    Args:
        is_patient: allow for a machine that is so busy that elections and snapshots are really late.
    """

    def __init__(
        self, world: World, root: Path, ca: Authority, *, seed: int = 1, is_patient: bool = False
    ) -> None:
        self.world = world
        self.root = root
        self._seed = seed
        self._is_patient = is_patient
        self.backups = root / "backups"
        self.operator = Cli(root / "operator")
        self.colleague = Cli(root / "colleague", {"ETCDTUI_MACHINE_ID": "laptop"})

        ca_key = self.operator.root / "data/etcdtui/pki" / PROFILE / "ca-key.pem"
        ca_key.parent.mkdir(parents=True)
        ca_key.touch(0o600)
        ca_key.write_text(ca.key)

        self.recorder = Recorder(self.operator, PROFILE)
        self.writers: list[Writer] = []
        self.restores = 0
        self.true_alerts: list[Alert] = []
        self.days: list[tuple[float, float]] = []
        """The start and the end of each finished event, in Unix seconds."""

    def start(self) -> None:
        self.backups.mkdir()
        self.start_writer()
        self.restart_recorder()
        self.recorder.wait_calm()
        wait_until(lambda: any(self.backups.glob("*.db.json")), "record saves its first snapshot")

    def close(self) -> None:
        for writer in self.writers:
            writer.stop()
        self.recorder.stop()

    def start_writer(self) -> None:
        prefix = b"writer-%d/" % len(self.writers)
        writer = VariedWriter(
            self.world.urls(), seed=self._seed, current=self.world.urls, pause=0.2, prefix=prefix
        )
        self.writers.append(writer)
        writer.start()

    def restart_recorder(self, *, alertmanager: str = "", password_file: Path | None = None) -> None:
        """Write the profiles as they are now, and start `record` with them."""
        self.recorder.stop()

        shared: dict[str, Any] = {"snapshots": {"to": str(self.backups), "keep": KEEP, "every": "1m"}}
        on_finding: dict[str, Any] = {"command": self.recorder.alert_command}
        if alertmanager:
            on_finding["alertmanager"] = [alertmanager]
        if self._is_patient:
            shared["timeout"] = "5s"
            on_finding["after"] = {"quorum": "15s", "snapshots": "10m"}

        profile = self.world.profile() | shared | {"on_finding": on_finding}
        if password_file:
            prefix = "etcd_" if profile["kind"] == "ssh" else ""
            profile |= {f"{prefix}user": "root", f"{prefix}password_file": str(password_file)}
        self.operator.config(json.dumps({"profiles": {PROFILE: profile}}))
        self.colleague.config(json.dumps({"profiles": {PROFILE: self.world.direct_profile() | shared}}))

        self.recorder.start()

    def run(self, *args: str, by: Cli | None = None) -> str:
        """Run a command and return its stdout. It is safe, so it must succeed at once."""
        cli = by or self.operator
        cli.timeout = scaled_timeout(400)
        began = time.strftime("%T")
        done = cli(*args)

        command = " ".join(args)
        with (self.root / "commands.log").open("a") as log:
            log.write(f"{began} {cli.root.name}$ etcdtui {command}\n{done.stdout}{done.stderr}\n")
        assert done.returncode == 0, f"`{command}` exited with {done.returncode}: {done.stderr[-600:]}"
        return done.stdout

    def change(self, *args: str, by: Cli | None = None) -> None:
        self.run(*args, PROFILE, "--yes", by=by)

    def save(self, by: Cli | None = None) -> None:
        self.run("snapshot", "save", PROFILE, by=by)

    def snapshots(self) -> list[dict[str, Any]]:
        """Return the rows of `snapshot list`, oldest first."""
        listed = json.loads(self.run("snapshot", "list", PROFILE, "-o", "json"))
        return sorted(listed, key=lambda row: row["time"])

    @contextlib.contextmanager
    def alerting(
        self, finding: str, fault: contextlib.AbstractContextManager[object], timeout: float
    ) -> Iterator[None]:
        """Run the block once a fault has alerted. Then end the fault, and wait until that is resolved.

        Any further alert is false.
        """
        earlier = len(self.recorder.alerts())

        def received(state: str) -> Alert | None:
            for alert in self.recorder.alerts()[earlier:]:
                if alert["finding"] == finding and alert["state"] == state:
                    return alert
            return None

        with fault:
            self.true_alerts.append(wait_until(lambda: received("appeared"), f"{finding} alerts", timeout))
            yield
            assert not received("ended"), f"{finding} was resolved while its fault lasted"
        self.true_alerts.append(wait_until(lambda: received("ended"), f"{finding} is resolved", timeout))

    def expect_alert(
        self, finding: str, fault: contextlib.AbstractContextManager[object], timeout: float
    ) -> None:
        with self.alerting(finding, fault, timeout):
            pass

    def without_majority(self, random: Random) -> contextlib.AbstractContextManager[None]:
        return self.world.without(random.sample(sorted(self.world.members()), 2))
