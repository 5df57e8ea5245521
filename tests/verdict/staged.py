"""Stages faults on three real members, and compares each surface with the result of etcdctl."""

import contextlib
import json
import re
import shlex
import subprocess
import sys

from etcdtui.exit_codes import FAILED, NO_QUORUM
from etcdtui.model.findings.safe_advice import RISKY_FIXES
from tests.runtime.monitoring.receivers import keeping
from tests.support.tmux import Console
from tests.support.waiting import wait_until
from tests.verdict.world import OUTAGE_LABELS, Fault

FAULTS = [fault for fault in Fault if fault is not Fault.UP]
PEER_TRAFFIC = ("tcp dport 2380", "tcp sport 2380")
_OUTAGE = "|".join((*OUTAGE_LABELS, "Voters unknown"))


@contextlib.contextmanager
def dropped(pid, *matches, hook="input"):
    """Drop packets in the network namespace of a process, which may be gone at the end."""
    nft = ["nsenter", "-t", str(pid), "-n", "nft"]
    chain = f"add table inet staged; add chain inet staged wall {{ type filter hook {hook} priority 0; }}"
    rules = "".join(f"; add rule inet staged wall {match} drop" for match in matches)
    subprocess.run([*nft, chain + rules], check=True)
    try:
        yield
    finally:
        subprocess.run([*nft, "delete table inet staged"], check=False)


def on_finding(folder):
    return {"command": list(keeping(folder / "alerts").command)}


class Surfaces(contextlib.ExitStack):
    """A recorder and a console that stay open, and the commands, for the default profile ``prod``.

    Args:
        writes: returns whether etcdctl can write through any member that etcdtui can reach.
    """

    def __init__(self, cli, writes):
        super().__init__()
        self.cli = cli
        self.writes = writes

    def __enter__(self):
        argv = [sys.executable, "-m", "etcdtui", "record", "prod"]
        recorder = self.enter_context(
            subprocess.Popen(argv, env=self.cli.environ(), stdin=subprocess.DEVNULL)
        )
        self.callback(recorder.terminate)
        self.console = self.enter_context(self._open("early"))
        return self

    def _open(self, name):
        return contextlib.closing(Console(self.cli.root, name, ["launch", "prod"], self.cli.environ()))

    def alerts(self):
        file = self.cli.root / "alerts"
        return [json.loads(line) for line in file.read_text().splitlines()] if file.exists() else []

    def open_alerts(self):
        states = {alert["finding"]: alert["state"] for alert in self.alerts()}
        return {key for key, state in states.items() if state == "appeared"}

    def run(self, *words):
        result = self.cli(*words)
        print("$ etcdtui", *words, f"# {result.returncode}\n{result.stdout}{result.stderr}", flush=True)
        return result

    def _wait_for_line(self, console, pattern):
        console.wait_for(rf"\A.*\n.*({pattern})", 120)
        print(re.sub(r"\n\s*\n+", "\n", console.picture), flush=True)

    def assert_healthy(self):
        wait_until(self.writes, "etcdctl writes", 180, 1)
        self.console.wait_for("3 of 3 voters healthy", 180)
        assert self.run("wait", "--deadline=3m").returncode == 0
        wait_until(lambda: not self.open_alerts(), lambda: self.run("diagnose") and self.alerts(), 60)
        print(*(alert["text"] for alert in self.alerts()), sep="\n")

    def assert_degraded(self, name):
        wait_until(self.writes, "etcdctl writes", 60, 1)
        self._wait_for_line(self.console, name)
        assert [self.run(command).returncode for command in ("status", "health")] == [FAILED] * 2
        result = self.run("diagnose", "--watch=1s")
        assert result.returncode not in (0, NO_QUORUM)
        assert name in result.stdout.splitlines()[0]

    def assert_outage(self, *, has_data=True, exit_code=NO_QUORUM):
        """Return the first finding. With another exit code, the commands cannot even open the cluster."""
        wait_until(lambda: not self.writes(), "etcdctl fails", 60, 1)
        sent = len(self.alerts())
        self._wait_for_line(self.console, _OUTAGE)
        with self._open("late") as late:
            assert [self.run(command).returncode for command in ("status", "health")] == [exit_code] * 2
            result = self.cli("diagnose", "--watch=1s", "-o", "json")
            self._wait_for_line(late, _OUTAGE)
        assert self.cli("wait", "--for=quorum", "--deadline=3s").returncode == 124
        wait_until(self.open_alerts, "an alert is open", 90)
        assert all(alert["state"] == "appeared" for alert in self.alerts()[sent:])
        assert result.returncode == exit_code, result.stdout
        if exit_code != NO_QUORUM:
            return None
        first, *_ = findings = json.loads(result.stdout)
        for finding in findings:
            print(
                *filter(
                    None, map(finding.get, ("severity", "follows", "message", "verify", "fix", "manual"))
                ),
                sep=" | ",
            )
        assert first["severity"] == "critical" and (first["fix"] or first["manual"])
        assert not (has_data and any(finding["remedy"] in RISKY_FIXES for finding in findings))
        return first

    def escalate(self, stage, fault, names, *, last_code=NO_QUORUM):
        """Let the third, the second and the first member fail in the same way, and then repair all."""
        self.assert_healthy()
        has_data = fault is not Fault.NO_DISK
        with stage(fault, 3):
            self.assert_degraded(names[2])
            with stage(fault, 2):
                if fault is Fault.HIDDEN:
                    self.assert_degraded(names[1])
                elif fault is Fault.NO_DISK:
                    self._wait_for_line(self.console, f"{names[1]}, {names[2]} are without data")
                    first = self.assert_outage(has_data=False)
                    assert "recover-quorum" in (first["fix"] or first["manual"])
                else:
                    self.assert_outage()
                with stage(fault, 1):
                    self.assert_outage(has_data=has_data, exit_code=last_code)
        self.assert_healthy()

    def follow_last_resort(self, finding):
        """Run the printed command, which must come after the way that loses nothing."""
        match = re.search(r"nothing is lost.*gone for good, run `etcdtui ([^`]*)`", finding["manual"])
        assert self.run(*shlex.split(match[1]), "--yes").returncode == 0
        wait_until(self.writes, "etcdctl writes", 60, 1)
