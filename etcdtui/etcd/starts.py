"""Reads the starts of etcd from its log: when it became ready, and with which settings."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import datetime

from etcdtui.debug_log import suppress
from etcdtui.model.observed.evidence import Start
from etcdtui.model.untrusted import read_json

_BEGIN = r'"msg":"Running: "|etcd Version: |msg="Starting k3s v'
READY = "ready to serve client requests"
_MEMBER = r"(re)?starting (local )?member"
_LABELS_OF_3_4 = {
    "name": "name", "data dir": "data-dir", "dedicated WAL dir": "wal-dir",
    "heartbeat": "heartbeat-interval", "election": "election-timeout",
    "advertise client URLs": "advertise-client-urls",
}  # fmt: skip
_SETTING_OF_3_4 = f"(^|: )({'|'.join(_LABELS_OF_3_4)}) = (.*)"
_SETTINGS = "starting an etcd server"
RELEVANT_LINES = "|".join((_BEGIN, READY, _MEMBER, _SETTING_OF_3_4, _SETTINGS, "trusted-ca = "))
"""A pattern for ``grep -E``. Other lines do not change the result."""
_COMPARABLE = re.compile(
    r"name|(data|wal)-dir|.*-urls|force-new-cluster|heartbeat-interval|election-timeout|etcd-version"
    r"|quota-backend-bytes|max-request-bytes|max-concurrent-streams"
)
_TLS_FIELDS = {"cert": "cert-file", "key": "key-file", "trusted-ca": "trusted-ca-file"}
_TIME = re.compile(r"(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)(\.\d+)?(Z| ?[+-]\d\d:?\d\d)?")


def read_starts(lines: Iterable[str], zone: str = "Z") -> list[Start]:
    """Return the starts, oldest first. `zone` is the UTC offset of timestamps that have none."""
    starts = [start := Start()]
    for line in filter(re.compile(RELEVANT_LINES).search, lines):
        if re.search(_BEGIN, line):
            starts.append(start := Start())
        elif READY in line:
            start.ready_at = parse_time(line, zone)
        elif match := re.search(_MEMBER, line):
            start.had_data = bool(match[1])
            start.member_id = "".join(re.findall(r'(?:member-id":"|member )([\da-f]+)', line)[:1])
        else:
            start.settings |= _settings(line)
    return starts[1:] if starts[0] == Start() else starts


def parse_time(text: str, zone: str = "Z") -> float:
    """Return the first timestamp in a text, or 0. A time in whole seconds is rounded up."""
    with suppress(ValueError, OverflowError):
        if match := _TIME.search(text[:200]):
            moment = datetime.fromisoformat(match[1] + (match[3] or zone).strip())
            return moment.timestamp() + float(match[2] or 1)
    return 0.0


def _settings(line: str) -> dict[str, str]:
    if "trusted-ca = " in line:
        prefix = "peer-" if re.search("peer ?TLS", line) else ""
        fields = dict(re.findall(r'([\w-]+) = ([^,"]*)', line))
        paths = {prefix + name: fields[key] for key, name in _TLS_FIELDS.items() if key in fields}
        # etcd generates the files in `fixtures` for --auto-tls.
        return {name: path for name, path in paths.items() if "/fixtures/" not in path}
    if _SETTINGS not in line:
        match = re.search(_SETTING_OF_3_4, line)
        if match and match[2] == "data dir":
            return {"data-dir": match[3], "wal-dir": ""}
        return {_LABELS_OF_3_4[match[2]]: match[3]} if match else {}
    with suppress(ValueError):
        entry = read_json(line[line.index("{") :])
        return {name: _text(value) for name, value in entry.items() if _COMPARABLE.fullmatch(name)}
    return {}


def _text(value: object) -> str:
    if isinstance(value, list):
        return ",".join(map(str, value))
    return str(value).lower() if isinstance(value, bool) else str(value)
