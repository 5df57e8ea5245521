"""Groups the warnings and errors of a member's log by message. The log is untrusted text."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.etcd.starts import BEGIN, SHUTDOWN, parse_time
from etcdtui.model.monitoring.log_line import is_warning, read_line
from etcdtui.model.observed.evidence import LogGroup, LogTopic
from etcdtui.model.redaction import without_secrets
from etcdtui.model.untrusted import read_json

WINDOW = 3600.0
MAX_GROUPS = 50
_MAX_LINE = 4000
_SHUTDOWN_PERIOD = 15.0
"""Seconds after a shutdown signal during which closed connections cause errors."""
_DATE_PREFIX = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d)(?: \S+ [^\s:]+)?: ?|: ")
"""The prefix of the journal or of a container runtime."""
_CRASH = re.compile(
    r"panic: |fatal error: |runtime/cgo: |unexpected fault address|SIG[A-Z]+: |server error  "
)
_FRAME = re.compile(r"(?m)^(?:go\.etcd\.io|github\.com)/(?:\S*/)?(\w+\.\S+?)(?:\([^()]*\))?$")
_ROUTINE = re.compile(
    r"simple token is not crypto|on single port|[Dd]eprecated|failed to detect default host"
    r"|recommended permission|isn't recommended to use default name|strongly discouraged"
    r"|transport is closing|client disconnected|code = Canceled desc = context canceled|; CANCEL"
    r"|(?:lease_revoke|revoke).*lease not found|compaction:.*has been compacted"
    r"|skipped (?:attributes update of|updating attributes of|removing already) removed (?:member|peer)"
    r"|schema version: missing|found invalid file.*(?:lost\+found|tmp|etcd\.log|etcdtui-history)"
    r"|^Failed to start \S|\.service:? (?:Failed with result|failed\.)|entered failed state"
)
"""The warnings of every start, of a client that leaves, of replayed requests, and systemd's repetitions."""
_TOPICS = {
    LogTopic.PORT_CHECK: re.compile(
        r"(?:rejected connection|TLS handshake error).*(?:EOF|reset by peer|broken pipe)"
        r"|rejected connection(?: on peer endpoint|.*(?:certificate is valid for|any of DNSNames))"
    ),
    LogTopic.EXPIRY: re.compile(r"certificate has expired|not yet valid"),
    LogTopic.CLOCK: re.compile(r"clock drift|clock difference"),
    LogTopic.NO_SPACE: re.compile(
        r"database space exceeded|NOSPACE|exceeded backend quota|: no space\b(?! left)"
    ),
    LogTopic.PEER_REMOVED: re.compile(
        r"stream from .*(?:because|since) it was removed|message from removed member"
    ),
    LogTopic.PEERS: re.compile(
        r"TCP streaming connection|became inactive|prober detected unhealthy|health check for peer"
        r"|failed to reach the peer ?URL|failed to get version|cannot get the version of"
        r"|failed to (?:dial|read|write|heartbeat) \w+ on"
        r"|failed to find (?:remote peer|member \w+) in cluster"
    ),
    LogTopic.WAITING: re.compile(
        r"failed to publish local member|publish error|ReadIndex response|read index|[Nn]o leader"
        r"|stepped down to follower|sending buffer is full"
    ),
    LogTopic.SLOW: re.compile(r"took too long|^request stats|heartbeat on time|likely overloaded"),
}
_PEER_IS_DOWN = re.compile(
    r"^$|<nil>|EOF|refused|reset by peer|broken pipe|canceled|find local node|closed network"
)
_ERROR_OF_3_4 = re.compile(
    r'(?:could not connect: |err is |\(error "|\((?!stream |message send|\d|http))(.*?)(?:", Server.*|\))?$'
)
_VARIABLE = re.compile(r'"(?:[^"\\]|\\.)*"|\b[\da-f]*\d[\w.]*|\d+')
_UNSHOWN = ("ts", "level", "msg", "caller", "logger", "stacktrace", "error", "local-member-id")


class _Entry(NamedTuple):
    at: float
    raw: str
    is_crash: bool = False
    origin: str = ""
    """The first of etcd's functions in the stack trace of a crash."""


def group_warnings(lines: Iterable[str], zone: str = "Z", now: float | None = None) -> tuple[LogGroup, ...]:
    """Group the warnings of the last hour. A crash counts once, with its first fatal line.

    Args:
        zone: the UTC offset of timestamps that have none.
        now: the end of that hour on the node's clock; by default the time of the last line.
    """
    dated = list(_dated(lines, zone))
    start = (now or max((entry.at for entry in dated), default=0.0)) - WINDOW
    groups: dict[str, LogGroup] = {}
    earlier: set[str] = set()
    for entry in _warnings(dated):
        group = _group_of(entry)
        if 0 < entry.at < start:
            earlier.add(group.key)
        elif known := groups.get(group.key):
            groups[group.key] = replace(group, times=known.times + 1, first=known.first, is_new=known.is_new)
        elif entry.is_crash or not _ROUTINE.search(f"{group.text} {group.error}"):
            groups[group.key] = replace(group, is_new=group.key not in earlier)
    # etcd logs the error that ends it up to three times.
    fatal = {group.error for group in groups.values() if group.topic is LogTopic.CRASH and group.error}
    distinct = (
        group
        for group in groups.values()
        if group.topic is LogTopic.CRASH or not any(error in group.text for error in fatal)
    )
    ranked = sorted(distinct, key=lambda group: (group.topic is not LogTopic.CRASH, -group.times))
    return tuple(ranked[:MAX_GROUPS])


def _dated(lines: Iterable[str], zone: str) -> Iterator[_Entry]:
    """A line without a time has the time of the previous line."""
    at = 0.0
    for line in lines:
        at = parse_time(line[:80], zone) or at
        prefix = _DATE_PREFIX.match(line)
        yield _Entry(at, line[prefix.end() :] if prefix else line)


def _warnings(entries: Iterable[_Entry]) -> list[_Entry]:
    """Leave out the errors of a normal shutdown, and everything between a crash and the next start."""
    kept: list[_Entry] = []
    has_crashed = False
    quiet_until = -1.0
    for entry in entries:
        line = read_line(entry.raw)
        if re.search(BEGIN, entry.raw):
            has_crashed = False
            quiet_until = -1.0
        elif has_crashed and entry.at <= kept[-1].at + 1:
            if not kept[-1].origin and not read_line(kept[-1].raw).level:
                kept[-1] = kept[-1]._replace(origin="".join(_FRAME.findall(entry.raw[:400])))
        elif line.level in ("fatal", "panic", "dpanic") or _CRASH.match(line.text):
            has_crashed = True
            kept.append(entry._replace(is_crash=True))
        elif SHUTDOWN.search(entry.raw):
            quiet_until = entry.at + _SHUTDOWN_PERIOD
        elif entry.at > quiet_until and is_warning(line):
            has_crashed = False
            kept.append(entry)
    return kept


def _group_of(entry: _Entry) -> LogGroup:
    raw = without_secrets(entry.raw)
    subject, error, text = (part[:_MAX_LINE] for part in _parts(raw))
    topic = next((topic for topic, pattern in _TOPICS.items() if pattern.search(text[:600])), LogTopic.OTHER)
    # The last part of a Go error is its cause. The other parts have addresses and paths.
    root = error.rpartition(": ")[2].rstrip(")")
    if entry.is_crash:
        topic = LogTopic.CRASH
    elif topic is LogTopic.PEERS:
        # etcd reports one broken connection in up to six messages.
        topic = LogTopic.PEER_DOWN if _PEER_IS_DOWN.search(root) else topic
        subject = ""
        root = "" if topic is LogTopic.PEER_DOWN else root
    key = _VARIABLE.sub("#", f"{topic}: {subject}: {root}")
    text += f" (in {entry.origin})" if entry.origin else ""
    return LogGroup(key, topic, text, error, raw[:_MAX_LINE], 1, entry.at, entry.at)


def _parts(raw: str) -> tuple[str, str, str]:
    """Return the message, the error, and the whole line as text with the error before the other fields."""
    with suppress(ValueError, KeyError, TypeError):
        if raw.startswith("{"):
            fields = read_json(raw)
            subject = str(fields["msg"]).replace("request stats", "request stats of a slow call")
            error = str(fields.get("error", ""))
            rest = " ".join(
                f"{key}={value}" for key, value in fields.items() if key not in _UNSHOWN and value != ""
            )
            message = f"{subject}: {error}" if error else subject
            return subject, error, f"{message} ({rest})" if rest else message
    text = read_line(raw).text[:_MAX_LINE]
    match = _ERROR_OF_3_4.search(text)
    return (text[: match.start()], match[1], text) if match else (text, "", text)
