"""Collects the alerts that were sent."""

from __future__ import annotations

import json
import sys
from pathlib import Path

from etcdtui.config.profiles import OnFinding


def keeping(file: Path) -> OnFinding:
    """Return a command that appends each alert to a file."""
    program = "import sys, os; open(sys.argv[1], 'a').write(sys.stdin.read() + chr(10))"
    return OnFinding(command=(sys.executable, "-c", program, str(file)))


def told(file: Path) -> list[tuple[str, str]]:
    lines = file.read_text().splitlines() if file.exists() else []
    return [(alert["state"], alert["message"]) for alert in map(json.loads, lines)]
