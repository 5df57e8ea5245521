"""Findings in the log of a member: the reason why it does not start, and repeated errors of the last hour."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from etcdtui.model import tls_errors
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings import startup, startup_errors
from etcdtui.model.findings.base import names, observed, problem, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.grpc_causes import EXPIRED_TOKEN, MemberFacts
from etcdtui.model.findings.requests import EXPECTED_IF_ONGOING, MIN_CALLS, MIN_MISTAKE_RATE
from etcdtui.model.health import Finding
from etcdtui.model.monitoring.log_line import read_line
from etcdtui.model.monitoring.measures import TREND_WINDOW
from etcdtui.model.state.events import Severity
from etcdtui.model.text import duration, plural, sanitize

LINES = 2000
"""The number of lines to read from each log."""
MAX_CLOCK_SKEW = 60.0
LOG_DELAY = 5.0
"""Seconds by which the last line of a log that is being written may be older than the diagnosis."""


class _Symptom(NamedTuple):
    code: Code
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
    _Symptom(Code.OOM_KILLED,
             r"killed by the OOM killer|'oom-kill'|Out of memory: Killed process \d+ \(etcd\)", 1,
             "ran out of memory and was killed"),
    _Symptom(Code.TLS_EXPIRY_LOGGED, r"certificate has expired|not yet valid", 3,
             "logged that a certificate has expired or is not yet valid", Severity.CRITICAL),
    _Symptom(Code.MEMBER_RESTARTED, r'"level":"(?:panic|fatal)"|^[\d: .-]+ C \| ', 2, "crashed"),
    _Symptom(Code.SLOW_DISK, r'"slow fdatasync"|sync duration of \S+, expected less than', 3,
             "logged a WAL fsync of over 1 s"),
    _Symptom(Code.PEER_CONNECTION_FLAPS, rf"peer (\w+ )?became inactive(?!.*(?:{_NOT_THE_NETWORK}))", 10,
             "lost the connection to a peer"),
    _Symptom(Code.SLOW_APPLIES, r"apply request took too long|took too long \(", 200,
             "took over 100 ms to apply requests"),
)  # fmt: skip
_LOGGED_REQUESTS = (
    "etcd logs only slow requests: from 100 ms without the client's address, and from 300 ms also with it. "
    "etcd 3.4 logs no address."
)
_REFUSED_HANDSHAKE = re.compile(
    r"rejected connection(?! on peer)(?P<port> on client)?.*?"
    r'(?:"error": ?|\(error )"(?P<error>(?:[^"\\]|\\.)*)'
)
"""etcd 3.4 does not log whether the connection was to its client port."""
_REFUSED_TOKEN = re.compile(r'(?:"msg":"|auth: )(?:invalid auth token|failed to parse a JWT token)')
_RESPONSE_SIZE = re.compile(r"\bsize:(\d+)")
_REMOTE_ADDRESS = re.compile(r'(?:"remote-addr":|rejected connection from )"([^"]+):\d+"')


class Log(NamedTuple):
    """The facts in a member's log. All text is untrusted."""

    recent: Sequence[tuple[float, str]]
    """The lines of the last hour, each with its Unix time."""
    startup_error: str
    slow_clients: Sequence[str]
    is_in_bbolt: bool = False
    """Whether `startup_error` is an unknown panic in the database."""


def log_findings(state: ClusterState, row: EndpointRow, log: Log) -> Iterator[Finding]:
    """Report why a member does not start, and the errors that it logged repeatedly."""
    if (error := log.startup_error) and startup.reported_failure(row) is None:
        if log.is_in_bbolt:
            yield from startup.explain(
                state, row, startup_errors.DAMAGED_DATABASE, f"{error}, in bbolt at startup"
            )
        elif failure := startup_errors.recognize(error):
            yield from startup.explain(state, row, failure, error)
        else:
            yield startup.unknown_failure(state, row, error)
    yield from _refused_handshakes(state, row, log)
    yield from _refused_tokens(state, row, log)
    matches: dict[_Symptom, list[str]] = {}
    last: dict[_Symptom, float] = {}
    for logged_at, line in log.recent:
        symptom = next((symptom for symptom in _SYMPTOMS if re.search(symptom.pattern, line)), None)
        if symptom and not _is_obsolete(symptom, line, logged_at, state):
            matches.setdefault(symptom, []).append(line)
            last[symptom] = logged_at
    for symptom, matched in matches.items():
        # The crashes of a member that is down are part of the finding about that.
        is_reported = symptom.code is Code.MEMBER_RESTARTED and not row.reading.answered
        if len(matched) >= symptom.threshold and not is_reported:
            age = duration(max(0.0, state.wall_time - last[symptom]))
            count = f"{plural(len(matched), 'time')} in the last hour (last {age} ago)"
            text = f"{names([row])} {symptom.text} {count}{_detail(symptom, matched)}"
            if symptom.code is Code.SLOW_APPLIES:
                text = "; ".join((text, *log.slow_clients, "see diagnose --clients"))
            yield observed(problem(symptom.severity, symptom.code, text, about=[row]))


def _ongoing(log: Log, matches: Callable[[str], object], now: float) -> list[tuple[float, str]]:
    """Return the recent lines that match. Empty if they are few, or have stopped."""
    lines = [(at, line) for at, line in log.recent if now - at < TREND_WINDOW and matches(line)]
    if len(lines) < MIN_CALLS:
        return []
    first = lines[0][0]
    last = lines[-1][0]
    has_stopped = now - last >= max(LOG_DELAY, EXPECTED_IF_ONGOING * (last - first) / len(lines))
    return [] if has_stopped else lines


def _refused_tokens(state: ClusterState, row: EndpointRow, log: Log) -> Iterator[Finding]:
    """Report expired tokens on open streams. The metrics count a stream's error only when it closes."""
    refusals = _ongoing(log, _REFUSED_TOKEN.search, state.wall_time)
    stats = state.measures.get(row.endpoint)
    seconds = max(1.0, state.wall_time - refusals[0][0]) if refusals else 1.0
    # Use the shortest period that covers the lines. Errors from before them would hide new ones.
    periods = stats.traffic if stats else ()
    covering = [period for period in periods if period.seconds >= seconds] or periods[-1:]
    methods = covering[0].methods.values() if covering else ()
    uncounted = len(refusals) - sum(calls.codes.get("Unauthenticated", 0) for calls in methods)
    if uncounted >= max(MIN_CALLS, MIN_MISTAKE_RATE * seconds, len(refusals) / 2):
        cause = EXPIRED_TOKEN.text
        manual = EXPIRED_TOKEN.fix(MemberFacts())
        text = f"{names([row])} refused an auth token {len(refusals):,} times in the last {duration(seconds)}"
        yield observed(warning(Code.REQUESTS_REFUSED, text, about=[row], cause=cause, manual=manual))


def _refused_handshakes(state: ClusterState, row: EndpointRow, log: Log) -> Iterator[Finding]:
    """Report clients that keep failing at TLS, which no metric counts, while the members work together."""
    now = state.wall_time
    certificates = state.facts.certificates if state.facts else ()
    if not all(other.reading.answer and other.reading.answer.leader for other in state.rows) or any(
        defect.is_fatal for fact in certificates for defect in fact.problems_at(now)
    ):
        return
    has_peer_tls = any(url.startswith("https:") for member in state.members for url in member.peer_urls)
    errors = {line: _client_error(line, has_peer_tls=has_peer_tls) for _, line in log.recent}
    for error in dict.fromkeys(filter(None, errors.values())):
        same = {line for line, other in errors.items() if other is error}
        if not (refusals := _ongoing(log, same.__contains__, now)):
            continue
        (first, _), (_, line) = refusals[0], refusals[-1]
        hosts = dict.fromkeys(host for _, message in refusals for host in _REMOTE_ADDRESS.findall(message))
        _, quote = _REFUSED_HANDSHAKE.findall(line)[0]
        hint = tls_errors.client_hint(error, is_reported_by_client=False).text
        finding = warning(
            Code.HANDSHAKES_REFUSED,
            f"{names([row])} refused {len(refusals):,} TLS handshakes of {sanitize(', '.join(hosts), 120)} "
            f"in the last {duration(max(1.0, now - first))}: {sanitize(quote, 400)}",
            about=[row],
            cause=tls_errors.sentence(error, "etcd", "that client"),
            manual=f"for that client, {hint}",
        )
        yield observed(finding)


def _client_error(line: str, *, has_peer_tls: bool) -> tls_errors.TlsError | None:
    """Return the error of a client's handshake, if it has a remedy and no other finding."""
    match = _REFUSED_HANDSHAKE.search(line)
    error = match and tls_errors.recognize(match["error"])
    if not match or not error or error is tls_errors.EXPIRED:
        return None
    # etcdtui's probes in a pod without a shell send plain text to the peer port.
    may_be_probe = error.repair is tls_errors.MATCH_SCHEME and has_peer_tls and not match["port"]
    return (
        None if may_be_probe or not tls_errors.client_hint(error, is_reported_by_client=False).text else error
    )


def slow_requests(groups: Sequence[str]) -> Finding:
    """List the clients and key ranges with the most slow requests."""
    text = f"{'top' if groups else 'no'} slow requests of the last hour, in {LINES} lines of each log"
    return Finding("clients", Severity.OK, text, details=(*groups, _LOGGED_REQUESTS))


def _is_obsolete(symptom: _Symptom, line: str, logged_at: float, state: ClusterState) -> bool:
    """Return whether a line is about a problem that has been fixed, or that the facts describe better."""
    if symptom.code is Code.MEMBER_RESTARTED:
        # The member runs, so a known reason for not starting is gone.
        return startup_errors.recognize(line) is not None
    if symptom.code is Code.PEER_CONNECTION_FLAPS and "error" not in line:  # text of etcd
        # etcd 3.4 logs no reason, so the stop of a member looks like a broken network.
        last_start = max((measures.started or 0 for measures in state.measures.values()), default=0)
        return logged_at < last_start + LOG_DELAY or not all(row.reading.answered for row in state.rows)
    if symptom.code is not Code.TLS_EXPIRY_LOGGED or (facts := state.facts) is None:
        return False
    if not facts.certificate_count:
        # Either no certificate could be read, or TLS has been turned off since.
        urls = [url for member in state.members for url in (*member.peer_urls, *member.client_urls)]
        return bool(urls) and all(url.startswith("http://") for url in urls)
    # Newer lines are about a certificate that etcdtui cannot read, such as another client's.
    return facts.valid_since is None or not facts.valid_since < logged_at < state.wall_time + MAX_CLOCK_SKEW


def _detail(symptom: _Symptom, lines: list[str]) -> str:
    if symptom.code is Code.MEMBER_RESTARTED:
        return f": {sanitize(read_line(lines[-1]).text, 200)}"
    if symptom.code is Code.TLS_EXPIRY_LOGGED:
        hosts = dict.fromkeys(host for line in lines for host in _REMOTE_ADDRESS.findall(line))
        return f", for connections from {sanitize(', '.join(hosts), 120)}" if hosts else ""
    largest = max((int(size) for line in lines for size in _RESPONSE_SIZE.findall(line)), default=0)
    if symptom.code is Code.SLOW_APPLIES and largest > 1 << 20:
        return f"; the largest response had {largest >> 20} MB"
    return ""
