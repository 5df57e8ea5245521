"""Findings in the log of a member: the reason why it does not start, and repeated errors of the last hour."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from etcdtui.etcd.errors import exit_reason, last_run
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.events import Severity
from etcdtui.model.facts import ClusterFacts
from etcdtui.model.findings import startup
from etcdtui.model.health import Finding
from etcdtui.model.log_line import read_line
from etcdtui.model.text import plural, sanitize
from etcdtui.runtime.diagnosis import slow_clients

HOUR = 3600.0
LINES = 2000
"""The number of lines to read from each log."""
MAX_CLOCK_SKEW = 60.0
_TIMESTAMP = re.compile(r'(?:"ts":"|^)(\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-]\d\d:?\d\d)?)')
_READY = "ready to serve client requests"


@dataclass(frozen=True, slots=True)
class _Symptom:
    check: str
    pattern: str
    """Matches the message of etcd 3.5 and newer, of etcd 3.4, or of systemd."""
    threshold: int
    """The number of matches in an hour that is reported. A few are normal after a restart or under load."""
    text: str
    severity: Severity = Severity.WARNING


_NOT_THE_NETWORK = (
    r"context canceled|failed to find local node|EOF|connection refused|tls: |x509: |ID mismatch"
)
"""Errors of a lost peer connection that mean a stopped member, or a problem that another check reports."""
_SYMPTOMS = (
    _Symptom("memory", r"killed by the OOM killer|'oom-kill'|Out of memory: Killed process \d+ \(etcd\)", 1,
             "ran out of memory and was killed"),
    _Symptom("certificates", r"certificate has expired|not yet valid", 3,
             "logged that a certificate has expired or is not yet valid", Severity.CRITICAL),
    _Symptom("restarts", r'"level":"(?:panic|fatal)"|^[\d: .-]+ C \| ', 2, "crashed"),
    _Symptom("disk latency", r'"slow fdatasync"|sync duration of \S+, expected less than', 3,
             "has a slow disk: a WAL fsync took over 1 s"),
    _Symptom("network", rf"peer (\w+ )?became inactive(?!.*(?:{_NOT_THE_NETWORK}))", 10,
             "lost the connection to a peer"),
    _Symptom("slow requests", r"apply request took too long|took too long \(", 200,
             "took over 100 ms to apply requests"),
)  # fmt: skip
_ANY_SYMPTOM = re.compile("|".join(symptom.pattern for symptom in _SYMPTOMS))
_RESPONSE_SIZE = re.compile(r"\bsize:(\d+)")
_REMOTE_ADDRESS = re.compile(r'(?:"remote-addr":|rejected connection from )"([^"]+):\d+"')


def log_findings(state: ClusterState, row: EndpointRow, lines: Sequence[str]) -> Iterator[Finding]:
    """Yield all findings in the last lines of a member's log, which are untrusted text."""
    status = row.reading.answer
    if status is None and startup.recognize(startup.reported_reason(row)) is None:
        error = _startup_error(row, lines)
        if startup.recognize(error):
            yield from startup.explain(state, row, error)
        elif error:
            yield startup.unknown_failure(row, error)
    hosts = slow_clients.member_hosts(state)
    for finding in complaints(row.name, lines, state.wall_time, state.facts, hosts):
        # The crashes of a member that is down are part of the finding about that.
        if status is not None or finding.check != "restarts":
            yield finding


def _startup_error(row: EndpointRow, lines: Sequence[str]) -> str:
    """Return the error that keeps a member from serving; empty if there is none."""
    run = last_run(lines)
    has_served = any(_READY in line for line in run)
    if row.node is not None and row.node.run_state is RunState.RUNNING:
        # A member that has served logs the same messages about other members.
        texts = () if has_served else (read_line(line).text for line in run[-200:])
        known = ((text, startup.recognize(text)) for text in texts)
        return next((text for text, failure in known if failure and failure.while_running), "")
    fatal = exit_reason(run, fatal_only=True)
    reason = fatal or exit_reason(run[-3:])
    if startup.recognize(reason):
        return reason
    if has_served or len(run) >= LINES:
        return ""
    # A damaged database causes many different panics. The stack of the first goroutine shows their origin.
    stack = "\n".join(run).partition("\ngoroutine ")[2].partition("\n\n")[0]
    return f"{fatal}, in bbolt at startup" if fatal and "/bbolt" in stack else fatal


def complaints(
    name: str,
    lines: Iterable[str],
    now: float,
    facts: ClusterFacts | None = None,
    hosts: Mapping[str, str] | None = None,
) -> Iterator[Finding]:
    """Yield the errors that a member logged repeatedly in the hour before the Unix time `now`.

    Args:
        lines: oldest first. A line without a timestamp has the time of the previous line.
        hosts: names for the addresses of clients.
    """
    matches: dict[_Symptom, list[str]] = {}
    recent = list(last_hour(lines, now))
    for logged_at, line in recent:
        if _ANY_SYMPTOM.search(line):
            symptom = next(symptom for symptom in _SYMPTOMS if re.search(symptom.pattern, line))
            if not _is_obsolete(symptom, line, logged_at, now, facts):
                matches.setdefault(symptom, []).append(line)
    for symptom, matched in matches.items():
        if len(matched) >= symptom.threshold:
            count = f"{plural(len(matched), 'time')} in the last hour{_detail(symptom, matched)}"
            text = f"{sanitize(name, 60)} {symptom.text} {count}"
            if symptom.check == "slow requests":
                groups = slow_clients.top_groups((line for _, line in recent), 2)
                text += (
                    "".join(f"; {group.describe(hosts or {})}" for group in groups)
                    + "; see diagnose --clients"
                )
            yield Finding(symptom.check, symptom.severity, text)


def last_hour(lines: Iterable[str], now: float) -> Iterator[tuple[float, str]]:
    """Yield the lines of the hour before `now`, each with its Unix time."""
    logged_at = now
    for line in lines:
        if timestamp := _TIMESTAMP.search(line[:200]):
            logged_at = _unix_time(timestamp[1])
        if now - logged_at < HOUR:
            yield logged_at, line


def _is_obsolete(
    symptom: _Symptom, line: str, logged_at: float, now: float, facts: ClusterFacts | None
) -> bool:
    """Return whether a line is about a problem that has been fixed, or that the facts describe better."""
    if symptom.check == "restarts":
        # The member runs, so a known reason for not starting is gone.
        return startup.recognize(line) is not None
    if symptom.check != "certificates" or facts is None or not facts.certificate_count:
        return False
    # Newer lines are about a certificate that etcdtui cannot read, such as another client's.
    return facts.valid_since is None or not facts.valid_since < logged_at < now + MAX_CLOCK_SKEW


def _detail(symptom: _Symptom, lines: list[str]) -> str:
    if symptom.check == "restarts":
        return f": {sanitize(read_line(lines[-1]).text, 200)}"
    if symptom.check == "certificates":
        hosts = dict.fromkeys(host for line in lines for host in _REMOTE_ADDRESS.findall(line))
        return f", for connections from {sanitize(', '.join(hosts), 120)}" if hosts else ""
    largest = max((int(size) for line in lines for size in _RESPONSE_SIZE.findall(line)), default=0)
    if symptom.check == "slow requests" and largest > 1 << 20:
        return f"; the largest response had {largest >> 20} MB"
    return ""


def _unix_time(timestamp: str) -> float:
    """Parse a timestamp. One without a time zone is taken as UTC."""
    try:
        moment = datetime.fromisoformat(timestamp.rstrip("."))
    except ValueError:
        return 0.0
    return (moment if moment.tzinfo is not None else moment.replace(tzinfo=UTC)).timestamp()
