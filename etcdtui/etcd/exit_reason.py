"""Finds the line of etcd's log that explains why it has exited."""

import re
from collections.abc import Iterable

from etcdtui.model.monitoring.log_line import read_logrus
from etcdtui.model.redaction import without_secrets
from etcdtui.model.untrusted import read_json

_FATAL_LEVELS = ("fatal", "panic", "dpanic")
# These rank above ordinary errors and warnings. Go's panic line ranks lowest, because it repeats the
# preceding fatal line less clearly. "server error" ranks highest: the server then shuts down (e.g. after its
# removal) and may panic on a request while doing so.
_SERVER_RANK = 6
_FATAL_RANK = 5
_GO_RANK = 4
_REMOVED = "etcdserver: the member has been permanently removed"
_SCRIPT_REMOVED = "Error: etcdserver: member not found"
"""etcdctl's last line in a start script that updates a removed member."""
# etcd 3.4's own format: ``2024-01-01 00:00:00.000000 C | etcdmain: listen tcp ...``.
_CAPNSLOG = re.compile(r"^\d{4}-\d\d-\d\d [\d:.]+ ([A-Z]) \| (.*)$")
_GO = re.compile(
    r"^(panic: .*|fatal error: .*|flag provided but not defined: .*|invalid (boolean )?value .*"
    r"|flag needs an argument: .*|bad flag syntax: .*|[EF]\d{4} .*leaderelection lost.*)$"
)


# Under systemd, etcd 3.4 logs to the journal without a prefix. The etcd inside k3s does not log its start.
_RUN_START = re.compile(r'"msg":"Running: "|(?:^|etcdmain: )etcd Version: |msg="Starting k3s v')
EXIT_LOG_LINES = 1000
"""The number of log lines to search for an exit reason. A panic is followed by long stack traces."""


def last_run(lines: Iterable[str]) -> list[str]:
    """Return the log lines since etcd's last start."""
    lines = list(lines)
    return lines[max((at for at, line in enumerate(lines) if _RUN_START.search(line)), default=0) :]


def exit_reason(lines: Iterable[str], *, fatal_only: bool = False) -> str:
    """Return the log message that best explains why etcd exited, or "". The text is untrusted.

    Args:
        fatal_only: consider only fatal errors and panics.
    """
    best: tuple[int, str] = (_GO_RANK if fatal_only else 0, "")
    for line in last_run(lines):
        rank, reason = _rank(line) if line.strip() else (0, "")
        if rank >= best[0] and reason:
            best = (rank, reason)
    return without_secrets(best[1])


def _rank(line: str) -> tuple[int, str]:
    """Score how well a log line explains why etcd exited. Returns the score and the message."""
    if line.startswith("{"):
        try:
            entry = read_json(line)
            level = str(entry.get("level", ""))
        except ValueError, AttributeError:
            return 0, line
        reason = ": ".join(
            str(entry[key]) for key in ("msg", "environment-variable", "error") if entry.get(key)
        )
        if entry.get("msg") == "server error":
            return _SERVER_RANK, reason
        if entry.get("msg") == "execute job failed":
            # etcd's scheduler repeats the panic of a job.
            return _GO_RANK, f"{reason}: {entry.get('panic', 'panic')}"
        rank = _FATAL_RANK if level in _FATAL_LEVELS else 3 if "error" in entry or level == "error" else 1
        return rank, reason
    if match := _CAPNSLOG.match(line):
        if match.group(2).startswith(_REMOVED):
            return _SERVER_RANK, match.group(2)
        return {"C": _FATAL_RANK, "E": 3}.get(match.group(1), 1), match.group(2)
    if parsed := read_logrus(line):
        return (_GO_RANK, parsed.message) if parsed.level in _FATAL_LEVELS else (0, "")
    return (_GO_RANK, line) if _GO.match(line) or line == _SCRIPT_REMOVED else (0, "")
