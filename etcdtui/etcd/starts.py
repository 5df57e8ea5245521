"""Reads the starts of etcd from its log: when it became ready, and with which settings."""

import re
from collections.abc import Iterable
from datetime import datetime
from itertools import pairwise

from etcdtui.debug_log import suppress
from etcdtui.model.observed.evidence import Start
from etcdtui.model.redaction import public_value, without_secrets
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.untrusted import read_json

BEGIN = r'"msg":"Running: "|etcd Version: |msg="Starting k3s v'
READY = "ready to serve client requests"
SHUTDOWN = re.compile(r"received (\w+ )?signal[;,] shutting down")
_SHUTDOWN_LINE = "received ([a-z]+ )?signal[;,] shutting down"
_MEMBER = r"(re)?starting (local )?member"
_LABELS_OF_3_4 = {
    "name": "name", "data dir": "data-dir", "dedicated WAL dir": "wal-dir",
    "heartbeat": "heartbeat-interval", "election": "election-timeout",
    "advertise client URLs": "advertise-client-urls", "snapshot count": "snapshot-count",
}  # fmt: skip
_SETTING_OF_3_4 = f"(^|: )({'|'.join(_LABELS_OF_3_4)}) = (.*)"
_SETTINGS = "starting an etcd server"
_VARIABLE = "recognized and used environment variable"
_REVISION = (
    '(kvstore restored","current-rev":|compact tree index","revision":'
    "|index: compact |restore compact to )([0-9]{1,19})"
)
_RESTORED = "newRaft .* term: 1, commit: [1-9], applied: [1-9],"
"""A restore writes a raft snapshot in term 1, with one entry for each member."""
_UNUSED = "newRaft .* applied: 0, lastindex: [0-9]+, lastterm: [01]]"
"""No leader exists in term 1, so such a raft log has only the members of a bootstrap."""
_PEER_LISTENER = "listening for peers on "
RELEVANT_LINES = "|".join(
    (
        BEGIN,
        READY,
        _SHUTDOWN_LINE,
        _MEMBER,
        _SETTING_OF_3_4,
        _SETTINGS,
        "trusted-ca = ",
        _VARIABLE,
        _REVISION,
        _RESTORED,
        _UNUSED,
        _PEER_LISTENER,
    )
)
"""A pattern for ``grep -E``. Other lines do not change the result."""
_COMPARABLE = re.compile(
    r"name|(data|wal)-dir|.*-urls|force-new-cluster|heartbeat-interval|election-timeout|etcd-version"
    r"|quota-backend-bytes|max-request-bytes|max-concurrent-streams|(peer-)?(cert|key|trusted-ca)-file"
)
_NOT_SETTINGS = re.compile(
    r"level|ts|caller|msg|logger|git-sha|go-.*|etcd-version|member-.*|wal-dir-dedicated|auto-compaction-interval|.*password"
)
_TLS_FIELDS = {
    "cert": "cert-file", "key": "key-file", "trusted-ca": "trusted-ca-file",
    "client-cert-auth": "client-cert-auth", "crl-file": "crl-file",
}  # fmt: skip
_TIME = re.compile(r"(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d)(\.\d+)?(Z| ?[+-]\d\d:?\d\d)?")


def read_starts(lines: Iterable[str], zone: str = "Z") -> list[Start]:
    """Return the starts, oldest first. `zone` is the UTC offset of timestamps that have none."""
    starts = [start := Start()]
    variables: dict[str, str] = {}
    is_shut_down = False
    for line in map(without_secrets, filter(re.compile(RELEVANT_LINES).search, lines)):
        if _VARIABLE in line:
            # etcd logs its variables before the first line of the start.
            for name, value in re.findall(r'ETCD_(\w+)(?:=|","variable-value":")(.*?)(?:"})?$', line):
                variables[name.lower().replace("_", "-")] = value
        elif re.search(BEGIN, line):
            starts.append(start := _begin(line, variables, zone))
            start.follows_shutdown, is_shut_down = is_shut_down, False
            variables = {}
        elif SHUTDOWN.search(line):
            is_shut_down = True
        else:
            _add_line(start, line, zone)
    # The log can begin in the middle of a run.
    is_known = starts[0].settings or starts[0].member_id or starts[0].ready_at is not None
    for earlier, later in pairwise(starts):
        has_served = earlier.ready_at is not None and earlier.highest_revision
        later.earlier_revision = max(earlier.highest_revision, 0 if has_served else earlier.earlier_revision)
    return starts if is_known else starts[1:]


def _begin(line: str, variables: dict[str, str], zone: str) -> Start:
    argv = _fields(line).get("args")
    words = list(map(str, argv)) if isinstance(argv, list) else []
    flags = parse_flags(words)
    return Start(
        began_at=parse_time(line, zone),
        version="".join(re.findall(r"etcd Version: (\S+)", line)),
        given={
            name: public_value(name, value)
            for name, value in (variables | flags).items()
            if not _NOT_SETTINGS.fullmatch(name)
        },
        logs_flags=argv is not None,
        program="".join(words[:1]),
    )


def _add_line(start: Start, line: str, zone: str) -> None:
    if READY in line:
        start.ready_at = parse_time(line, zone)
    elif match := re.search(_MEMBER, line):
        start.had_data = bool(match[1])
        start.member_id = "".join(re.findall(r'(?:member-id":"|member )([\da-f]+)', line)[:1])
        start.cluster_id = "".join(re.findall(r'(?:cluster-id":"|in cluster )([\da-f]+)', line)[:1])
    elif match := re.search(_REVISION, line):
        start.highest_revision = max(start.highest_revision, int(match[2]))
        if match[1].startswith("kvstore"):
            start.revision = start.revision or int(match[2])
    elif re.search(_RESTORED, line):
        start.is_restored = True
    elif re.search(_UNUSED, line):
        start.is_unused = True
    elif _PEER_LISTENER in line:
        start.logged["peer address"] = max(start.logged.get("peer address", ""), line.rpartition(" ")[2])
    else:
        values = _settings(line)
        start.version = values.get("etcd-version", start.version)
        start.settings |= {name: value for name, value in values.items() if _COMPARABLE.fullmatch(name)}
        start.logged |= {name: value for name, value in values.items() if not _NOT_SETTINGS.fullmatch(name)}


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
    return {name: _text(value) for name, value in _fields(line).items()}


def _fields(line: str) -> dict[str, object]:
    with suppress(ValueError):
        return dict(read_json(line[line.index("{") :]))
    return {}


def _text(value: object) -> str:
    if isinstance(value, list):
        return ",".join(map(str, value))
    return str(value).lower() if isinstance(value, bool) else str(value)
