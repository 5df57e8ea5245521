"""Runs a row of the incident table in incidents.md against a cluster in which it was staged.

To add an incident, add a row to the table and a test that stages it and calls `resolve_incident` with the
row's first cell as a string literal. `test_incidents.py` fails if a row has no such call.
"""

import contextlib
import json
import os
import pty
import re
import subprocess
import sys
from pathlib import Path

from tests.support.waiting import wait_until

DOCUMENT = Path(__file__).with_suffix(".md")


def incident_table():
    """Return the first finding and the remedy of each row, by incident."""
    table = DOCUMENT.read_text(encoding="utf-8").partition("| incident | first finding | remedy |\n")[2]
    rows = [line.strip("| ").split(" | ") for line in table.partition("\n\n")[0].splitlines()[1:]]
    return {incident: (finding.partition(" (")[0], remedy) for incident, finding, remedy in rows}


def problems(cli, *target):
    """Return the warnings and critical findings of `diagnose`."""
    done = cli("diagnose", "--watch", "0.6s", *target, "-o", "json")
    assert done.returncode in (0, 1, 5, 6), done
    findings = [
        finding for finding in json.loads(done.stdout) if finding["severity"] in ("warning", "critical")
    ]
    assert bool(findings) == bool(done.returncode), done
    return findings


def resolve_incident(incident, cli, *target, message="", manual=None, remaining=()):
    """Assert the first finding of an incident, apply its remedy, and assert that no known problem is left.

    If the table's remedy is a command in backticks, the printed `fix:` line must be that command, and it is
    run unchanged. Otherwise no `fix:` line may be printed for the finding, and `manual` is called.

    Args:
        target: the arguments of `diagnose`.
        message: a regular expression that the first finding's message must contain.
        manual: does what the table tells the operator to do; it receives the finding.
        remaining: checks whose warnings outlast the repair, such as a recent restart.

    Returns the first finding, as in the JSON output.
    """
    check, remedy = incident_table()[incident]
    command = re.fullmatch(r"`([^`]+)`", remedy)
    findings = []

    def is_first():
        findings[:] = problems(cli, *target)
        first = findings[0] if findings else {"check": None}
        if first["check"] != check or not re.search(message, first["message"]):
            return False
        # etcd refuses membership changes for 5 s after a member has connected.
        return bool(first["fix"]) == bool(command)

    _wait(is_first, f"{check} ({message}) is the first finding, with the remedy {remedy}", findings)
    first = findings[0]
    if command:
        name, *flags = command[1].split()
        assert first["fix"].startswith(f"etcdtui {name} ") and all(flag in first["fix"] for flag in flags), (
            first
        )
        text = cli("diagnose", "--watch", "0.6s", *target).stdout
        assert re.search(r"(?m)^  fix: (.*)", text)[1] == first["fix"], text
        run_in_terminal(cli, first["fix"])
    else:
        manual(first)

    def is_healthy():
        findings[:] = problems(cli, *target)
        return all(f["severity"] == "warning" and f["check"] in remaining for f in findings)

    _wait(is_healthy, "no known problem is left", findings)
    return first


def _wait(condition, what, findings):
    try:
        wait_until(condition, what, 30)
    except (AssertionError, TimeoutError) as error:
        error.add_note(json.dumps(findings, indent=1))
        raise


def run_in_terminal(cli, line):
    """Run a shell command on a terminal, answer its confirmation with yes, and return its output."""
    master, slave = pty.openpty()
    env = cli.environ(PATH=f"{Path(sys.executable).parent}{os.pathsep}{cli.environ()['PATH']}")
    output = b""
    with subprocess.Popen(["sh", "-c", line], stdin=slave, stdout=slave, stderr=slave, env=env) as shell:
        os.close(slave)
        # Reading fails with EIO once the command has exited.
        with contextlib.suppress(OSError):
            while chunk := os.read(master, 4096):
                output += chunk
                if output.endswith(b"[y/N] "):
                    os.write(master, b"y\n")
    os.close(master)
    assert shell.returncode == 0, f"{line}\n{output.decode(errors='replace')}"
    return output.decode(errors="replace")
