"""Extracts facts from the log of a member, which is untrusted text."""

import re
from collections.abc import Iterable, Iterator, Sequence

from etcdtui.etcd.exit_reason import exit_reason, last_run
from etcdtui.etcd.starts import READY, SHUTDOWN, parse_time
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.logs import LINES, Log
from etcdtui.model.monitoring.log_line import read_line
from etcdtui.runtime.diagnosis import slow_clients

HOUR = 3600.0
_TIMESTAMP = re.compile(r'(?:"ts":"|^)(\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-]\d\d:?\d\d)?)')
_EXEC_ERROR = re.compile(
    r"Permission denied|Exec format error|No such file|limit exceeded|loading shared libraries"
    r"|^unexpected error|^error |^Error|open sink"
)
_REJECTED = re.compile(
    r"to verify flags|error verifying flags"
    r"|registered with discovery service|duplicated name has already|discovery token was already used"
)
"""etcd logs these as warnings, and exits."""


def read_log(state: ClusterState, row: EndpointRow, lines: Sequence[str]) -> Log:
    """Summarize the last lines of a member's log, given oldest first."""
    recent = list(last_hour(lines, state.wall_time))
    hosts = slow_clients.member_hosts(state)
    groups = slow_clients.top_groups((line for _, line in recent), 2)
    error, is_in_bbolt = ("", False) if row.reading.answered else _startup_error(row, lines)
    return Log(recent, error, [group.describe(hosts) for group in groups], is_in_bbolt)


def relevant_run(row: EndpointRow, lines: Sequence[str]) -> list[str]:
    """Return the lines of the last run. In a restart loop, that is the last run that has already failed."""
    run = last_run(lines)
    has_failed = row.node is not None and row.node.run_state is RunState.FAILED
    if not has_failed or exit_error(run) or any(READY in line or SHUTDOWN.search(line) for line in run):
        return run
    previous = last_run(lines[: -len(run)])
    return previous if exit_reason(previous, fatal_only=True) and len(run) < len(previous) else run


def _startup_error(row: EndpointRow, lines: Sequence[str]) -> tuple[str, bool]:
    """Return the error that keeps a member from serving, if any, and `Log.is_in_bbolt`."""
    run = relevant_run(row, lines)
    has_served = any(READY in line for line in run)
    if row.node is not None and row.node.run_state is RunState.RUNNING:
        # A member that has served logs the same messages about other members.
        texts = () if has_served else (read_line(line).text for line in run[-200:])
        known = ((text, startup_errors.recognize(text)) for text in texts)
        return next((text for text, failure in known if failure and failure.while_running), ""), False
    fatal = exit_reason(run, fatal_only=True)
    reason = fatal or exit_reason(run[-3:])
    if startup_errors.recognize(reason):
        return reason, False
    if has_served or len(run) >= LINES:
        return "", False
    # A damaged database causes many different panics. The stack of the first goroutine shows their origin.
    stack = "\n".join(run).partition("\ngoroutine ")[2].partition("\n\n")[0]
    return fatal, "/bbolt" in stack


def exit_error(run: Sequence[str]) -> str:
    """Return the error with which a run failed. Empty if it served until it was stopped or killed."""
    ends = [at + 1 for at, line in enumerate(run) if READY in line or SHUTDOWN.search(line)]
    rest = run[max(ends, default=0) :]
    # A shell, systemd or etcd's flag parser can fail before etcd logs its start.
    early = [line for line in rest[-10:] if _EXEC_ERROR.search(line) and not read_line(line).level]
    # A build with cgo aborts, and prints its stacks and registers after the reason.
    early += (line for line in rest if line.startswith("runtime/cgo: "))
    flags = [line for line in rest[-400:] if _REJECTED.search(line)]
    return exit_reason(rest, fatal_only=True) or exit_reason(flags) or "".join(early[-1:])


def has_crashed(run: Sequence[str], error: str) -> bool:
    """Return whether an error has ended a run that served. etcd can also fail before it logs its start."""
    failure = startup_errors.recognize(error)
    is_early = not exit_reason(run, fatal_only=True) or (failure is not None and failure.check == "settings")
    return bool(error) and not is_early and any(READY in line for line in run) and not was_shut_down(run)


def is_dated(run: Sequence[str]) -> bool:
    """Return whether the run's error comes from etcd's logger. A shell and the flag parser log no time."""
    error = exit_reason(run, fatal_only=True)
    return bool(error) and not error.startswith(("flag ", "bad flag ", "invalid "))


def was_shut_down(run: Sequence[str]) -> bool:
    return any(map(SHUTDOWN.search, run))


def last_logged(run: Sequence[str], zone: str) -> float:
    """Return the time of the last line that has one, or 0."""
    return next(filter(None, (parse_time(line, zone) for line in reversed(run))), 0.0)


def last_hour(lines: Iterable[str], now: float) -> Iterator[tuple[float, str]]:
    """Yield the last hour's lines with their Unix time. A line without one has the previous line's time."""
    logged_at = now
    for line in lines:
        if timestamp := _TIMESTAMP.search(line[:200]):
            logged_at = parse_time(timestamp[1])
        if now - logged_at < HOUR:
            yield logged_at, line
