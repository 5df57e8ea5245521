"""Parses log lines from etcd 3.4 and newer."""

import json
import re
from typing import NamedTuple

from etcdtui.model.untrusted import read_json

# The capnslog format of etcd 3.4: ``2024-01-01 00:00:00.000000 C | etcdmain: listen tcp ...``.
_CAPNSLOG = re.compile(r"^(\d{4}-\d\d-\d\d [\d:.]+) ([A-Z]) \| (.*)$")
# The raft library of etcd 3.4: ``raft2024/01/01 00:00:00 INFO: text``.
_RAFT = re.compile(r"raft[\d/]+ ([\d:]+) (DEBUG|INFO|WARN|ERROR|FATAL): (.*)")
# The logrus format of k3s, RKE2 and k0s: ``time="2024-01-01T00:00:00Z" level=info msg="text" key=value``.
_LOGRUS = re.compile(r'time="([^"]*)" level=(\w+) msg=(?:"([^"\\]*(?:\\.[^"\\]*)*)"|(\S*))(.*)')
_GO_ESCAPE = re.compile(r"\\(?:x([0-9a-f]{2})|u([0-9a-f]{4})|(.))")
_STAMP = re.compile(r"(?:\"ts\":\"|^(?:time=\")?)(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)")
_CAPNS = {"C": "fatal", "E": "error", "W": "warn", "N": "info", "I": "info", "D": "debug", "T": "debug"}
_TROUBLE = re.compile(
    r"(?i)(?<![\w/=.-])(error|fail(s|ed|ure)?|cannot|could not|couldn't|unable|denied|rejected"
    r"|timed out|too (many|long|high|large)|mismatch|exceed(s|ed)|unrecognized|not found|no such"
    r"|refused|invalid|warn(ing)?|killed|corrupt|panic|fatal|lost the|sync duration)(?![\w/=-])"
)
_EVENT = re.compile(
    r"is starting a new election|became (leader|candidate)|(elected|lost|changed) leader"
    r"|(starts|finished) leadership transfer|\b(added|removed|promoted?|updated) member(?!.*from store)"
    r"|starting an etcd server|etcd Version: |ready to serve client requests|signal[;,] shutting down"
    r"|leadership transfer (start|finish)|updated (the )?cluster version|^-- .* --$"
)
"""Elections, membership changes, starts, stops, and the markers of missing lines."""
_SYSTEMD = re.compile(
    r"\S+\.(service|mount):? |(Start|Stopp|Mount)(ing|ed) |Failed to (start|mount) |Dependency failed for "
    r"|Unit \S+ entered failed state|start request repeated too quickly"
)


class LogLine(NamedTuple):
    time: str
    level: str
    """``debug``, ``info``, ``warn``, ``error``, ``fatal``, ``panic``; empty when not known."""
    text: str


class LogrusLine(NamedTuple):
    time: str
    level: str
    message: str
    fields: str


def read_logrus(raw: str) -> LogrusLine | None:
    """Parse a line that k3s, RKE2 or k0s has logged itself."""
    if (match := _LOGRUS.match(raw)) is None:
        return None

    def character(escape: re.Match[str]) -> str:
        code = escape[1] or escape[2]
        return chr(int(code, 16)) if code else {"t": "\t", "n": " ", "r": ""}.get(escape[3], escape[3])

    return LogrusLine(match[1], match[2], _GO_ESCAPE.sub(character, match[3] or match[4] or ""), match[5])


def read_line(raw: str) -> LogLine:
    """Parse a log line. A line in an unknown format is returned as plain text."""
    if raw.startswith("{"):
        try:
            entry = read_json(raw)
        except ValueError:
            return LogLine("", "", raw)
        if isinstance(entry, dict) and "msg" in entry:
            rest = " ".join(
                f"{key}={value if isinstance(value, str) else json.dumps(value)}"
                for key, value in entry.items()
                if key not in ("ts", "level", "msg", "caller", "logger", "stacktrace")
            )
            text = f"{entry['msg']}  {rest}" if rest else str(entry["msg"])
            return LogLine(_clock(str(entry.get("ts", ""))), str(entry.get("level", "")), text)
    if match := _CAPNSLOG.match(raw):
        return LogLine(_clock(match[1]), _CAPNS.get(match[2], ""), match[3])
    if match := _RAFT.match(raw):
        return LogLine(match[1], match[2].lower(), f"raft: {match[3]}")
    if parsed := read_logrus(raw):
        return LogLine(
            _clock(parsed.time), parsed.level.replace("warning", "warn"), parsed.message + parsed.fields
        )
    return LogLine("", "", raw)


def is_warning(line: LogLine) -> bool:
    """Return whether a line is a warning or worse.

    The words decide for a line without a level, as from a script. etcd 3.4 also logs refused connections as
    information. Indented lines are stack traces or usage text.
    """
    if line.level and not (line.level == "info" and line.text.startswith(("embed: ", "http: "))):
        return line.level not in ("info", "debug")
    return not line.text[:1].isspace() and _TROUBLE.search(line.text) is not None


def is_from_systemd(raw: str) -> bool:
    """Return whether a line of a unit's journal is systemd's own report about the unit."""
    return _SYSTEMD.match(raw) is not None


def is_event(line: LogLine) -> bool:
    """Return whether a line is an election, a membership change, a start or a stop."""
    return _EVENT.search(line.text) is not None


def stamp_of(raw: str) -> str:
    """Return a line's timestamp as ``YYYY-MM-DD HH:MM:SS``; empty if it has none."""
    match = _STAMP.search(raw)
    return f"{match[1]} {match[2]}" if match else ""


def _clock(stamp: str) -> str:
    """Return ``HH:MM:SS.mmm`` of a timestamp."""
    match = re.search(r"\d\d:\d\d:\d\d(?:\.\d{1,3})?", stamp)
    return match[0] if match else ""
