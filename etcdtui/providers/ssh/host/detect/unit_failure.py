"""Reads why the last run of a systemd unit has ended, from its properties, its journal and its files."""

import posixpath
import re
import time
from collections.abc import Callable, Iterator, Sequence
from itertools import takewhile

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.observed.surroundings import UnitFailure
from etcdtui.model.observed.unit_results import UNIT_RESULTS, Mark, UnitResult
from etcdtui.model.redaction import without_secrets
from etcdtui.providers.inspection import TIMEOUT
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.detect.status import SYSTEMD_EXITS
from etcdtui.providers.ssh.host.service.journal import UnitRun, unit_runs, unit_runs_command
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR

Properties = dict[str, list[str]]
Assignment = tuple[str, str, str]
"""A file, a directive and its value."""

_DIRECTIVES = sorted(
    {name for row in UNIT_RESULTS.values() for name in row.directives.split()}
    | {name for row in SYSTEMD_EXITS.values() for name in row.directives.split()}
)


def _property_of(directive: str) -> str:
    return "EnvironmentFiles" if directive == "EnvironmentFile" else re.sub("Sec$", "USec", directive)


PROPERTIES = (
    "LoadState", "UnitFileState", "ActiveState", "SubState", "Result", "NRestarts", "MainPID",
    "ExecMainCode", "ExecMainStatus", "RemainAfterExit", "FragmentPath", "DropInPaths", "NeedDaemonReload",
    "ConditionResult", "ConditionTimestampMonotonic", "AssertResult", "AssertTimestampMonotonic",
    *(_property_of(name) for name in _DIRECTIVES if name.isalpha()),
)  # fmt: skip
_EXITED, _KILLED = "1", "2"
"""Values of ExecMainCode."""
_FAILED_COMMAND = re.compile(r"path=(\S+) .* ignore_errors=no .* code=\w+ ; status=([1-9]\d{0,2})\b")
_PATH_DIRECTIVES = re.compile(
    r"(Working|Root)Directory|\w+Paths|EnvironmentFile|(Condition|Assert)PathExists"
)
_SIGNAL_STATUSES = range(128, 193)
"""A shell exits with these if its etcd was stopped by a signal."""
_RESULT = re.compile(r"(?:Failed with result|Skipped due to) '([\w-]+)'")
_PHASE = re.compile(r"(?i)([\w-]+) operation timed out")
_REASONS = {
    "timeout": "timed out|time limit",
    "watchdog": "Watchdog timeout",
    "oom-kill": "OOM killer",
    "exit-code": r"process exited, code=exited,? status=[1-9]",
    "signal": "code=killed",
    "core-dump": "code=dumped",
    "resources": "Failed to (load|run|spawn)",
    "start-limit-hit": "repeated too quickly",
    "success": "Deactivated successfully|Succeeded",
    "condition": "skipped",
    "assert": "Assertion failed",
    "bad-setting": "Refusing",
}
"""The line in which systemd gives the reason for a result."""
_AT_ONCE = 10.0
_RETRIES = 3
_RETRY_INTERVAL = 0.3


def read_failure(unit: str, run: Callable[[Sequence[str], float], str]) -> UnitFailure | None:
    """Each start of a restart loop clears the last result, so wait briefly for a running start to end."""
    show = ("systemctl", "show", "-p", ",".join(PROPERTIES), "--", unit)
    output = run(show, TIMEOUT)
    for _ in range(_RETRIES):
        if not re.search(r"(?m)^SubState=(start|condition)", output):
            break
        time.sleep(_RETRY_INTERVAL)
        output = run(show, TIMEOUT)
    if name := _read_main_process(_parse_properties(output), run):
        output += f"\nMainProcess={name}"

    journal = ""
    # A large journal must not use up the time of the other probes.
    with suppress(EtcdtuiError):
        journal = run(unit_runs_command(unit), TIMEOUT / 3)
    failure = parse_failure(unit, output, journal)
    files = _unit_files(_parse_properties(output))
    if failure is None or not files:
        return failure
    pattern = rf"^\s*({'|'.join(_DIRECTIVES)}|TimeoutSec)\s*="
    return parse_failure(unit, output, journal, run(("grep", "-HsE", pattern, "--", *files), TIMEOUT))


def _read_main_process(properties: Properties, run: Callable[[Sequence[str], float], str]) -> str:
    """Return the name of the main process while systemd waits for its notification. Empty if unknown."""
    pid = _value(properties, "MainPID")
    if not _match(("SubState=start", "Type=notify.*", r"MainPID=[1-9]\d*"), properties):
        return ""
    # Unlike cat, this prints no error if the process has exited.
    return run(("grep", "-s", "", f"/proc/{pid}/comm"), TIMEOUT).partition("\n")[0]


def parse_failure(unit: str, output: str, journal: str = "", directives: str = "") -> UnitFailure | None:
    """Return None unless a row of `UNIT_RESULTS` with a remedy fits.

    Args:
        output: of ``systemctl show`` with `PROPERTIES`, and ``MainProcess`` if its name is known.
        journal: the output of `unit_runs_command`.
        directives: lines of the unit's files, as ``FILE:NAME=VALUE``.
    """
    properties = _parse_properties(output)
    runs = unit_runs(journal)
    # A start clears Result, so only the journal knows how the previous run has ended.
    is_live = _value(properties, "Result") == "success" and _is_live(properties)
    current = UnitRun()
    if is_live:
        if runs and not _logged_result(runs[-1]):
            current = runs.pop()
        # A start by a command resets the counter, and may follow a repair.
        if (restarts := _value(properties, "NRestarts")).isdecimal():
            runs = runs[max(0, len(runs) - int(restarts)) :]

    last = runs[-1] if runs else UnitRun()
    for result, run in _candidates(properties, last, current, is_live=is_live):
        known = properties | _derived(properties, run, is_live=is_live, is_current=run is current)
        fitting = (
            name
            for name, row in UNIT_RESULTS.items()
            if _fits(row, result, known, run) and (run is not current or Mark.FORESEEN in row.marks)
        )
        row = UNIT_RESULTS.get(name := next(fitting, ""))
        if row and row.step and (not is_live or (row.pending and _match(row.pending, properties))):
            series = takewhile(lambda other: _logged_result(other) == _logged_result(last), reversed(runs))
            times = 0 if run is current else max(1, len(list(series)) if run is last else 1)
            failure = _describe(unit, name, result, known, run, _parse_assignments(directives))
            return failure._replace(times=times)
    return None


def _parse_properties(output: str) -> Properties:
    properties: Properties = {}
    for line in output.splitlines():
        name, _, value = line.partition("=")
        if value:
            properties.setdefault(name, []).append(value)
    return properties


def _parse_assignments(lines: str) -> list[Assignment]:
    """An empty value resets a directive."""
    assignments: list[Assignment] = []
    for file, name, value in re.findall(r"(?m)^(/.*?):\s*(\w+)[ \t]*=[ \t]*(.*?)\s*$", lines):
        for directive in ("TimeoutStartSec", "TimeoutStopSec") if name == "TimeoutSec" else (name,):
            if value:
                assignments.append((file, directive, value))
            else:
                assignments = [other for other in assignments if other[1] != directive]
    return assignments


def _value(properties: Properties, name: str) -> str:
    return " ".join(properties.get(name, ()))


def _unit_files(properties: Properties) -> list[str]:
    return f"{_value(properties, 'FragmentPath')} {_value(properties, 'DropInPaths')}".split()


def _is_live(properties: Properties) -> bool:
    is_up = _value(properties, "ActiveState") not in ("", "inactive", "failed")
    return is_up and not _value(properties, "SubState").startswith("auto-restart")


def _logged_result(run: UnitRun) -> str:
    return next((match[1] for _, text in run.lines if (match := _RESULT.match(text))), "")


def _candidates(
    properties: Properties, last: UnitRun, current: UnitRun, *, is_live: bool
) -> Iterator[tuple[str, UnitRun]]:
    """Yield the results that can explain the unit's state, each with its run. The first that fits counts."""
    if is_live:
        yield _logged_result(last), last
        yield "timeout", current
        return

    # A start that systemd refuses is no run of its own, and only the last line can be about it.
    refusal = UnitRun(last.lines[-1:])
    result = _value(properties, "Result") or "exit-code"
    if (state := _value(properties, "LoadState")) not in ("", "loaded"):
        yield state, refusal
        return
    # A failed ExecCondition sets ConditionResult too.
    for check in ("Condition", "Assert") if result != "exec-condition" else ():
        was_checked = _value(properties, f"{check}TimestampMonotonic") not in ("", "0")
        if was_checked and _value(properties, f"{check}Result") == "no":
            yield check.lower(), refusal
            return

    # The start limit can hide the result of the runs that have used it up.
    if result == "start-limit-hit":
        yield _logged_result(last).replace("start-limit-hit", "success"), last
    yield result, last
    if result != "success" and last.find(_REASONS["start-limit-hit"]):
        yield "start-limit-hit", last


def _derived(properties: Properties, run: UnitRun, *, is_live: bool, is_current: bool) -> Properties:
    """Return the further properties that the rows of `UNIT_RESULTS` use."""
    phase = next((match[1].lower() for _, text in run.lines if (match := _PHASE.match(text))), "")
    # After a restart, systemd logs "Stopped" too.
    own_lines = list(takewhile(lambda line: "restart" not in line[1].lower(), run.lines))
    ends_at_once = (
        bool(own_lines)
        and own_lines[-1][0] - own_lines[0][0] < _AT_ONCE
        and not any(text.startswith("Stopp") for _, text in own_lines)
        and _value(properties, "ExecMainCode") != _KILLED
    )
    failed, status = _failed_command(properties)
    if is_live:
        # A start clears the statuses of the commands, and the journal does not name the one that has failed.
        failed = "" if properties.keys() & {"ExecCondition", "ExecStartPre"} else "ExecStartPost"
    runs_etcd = is_server(_programs(properties.get("ExecStart", ())))
    if main_process := _value(properties, "MainProcess"):
        is_main_wrapper = not is_server(main_process)
    else:
        # A run that has timed out although etcd was ready shows that its wrapper did not use exec.
        is_main_wrapper = not runs_etcd and not is_current
    return {
        "Phase": [_value(properties, "SubState") if is_current else phase],
        "RunsEtcd": ["yes" if runs_etcd else "no"],
        "MainIsWrapper": ["yes" if is_main_wrapper else "no"],
        "EndsAtOnce": ["yes" if ends_at_once else "no"],
        "Failed": [failed],
        "FailedStatus": [status],
    }


def _failed_command(properties: Properties) -> tuple[str, str]:
    """Return the property ``Failed`` of `UNIT_RESULTS`, and the exit status."""
    # ExecMainStatus is from an earlier run if a command before it has failed.
    for directive in ("ExecCondition", "ExecStartPre", "ExecStartPost"):
        for failed in filter(None, map(_FAILED_COMMAND.search, properties.get(directive, ()))):
            is_setup = failed[2] in SYSTEMD_EXITS and SYSTEMD_EXITS[failed[2]].name != "EXEC"
            return "setup" if is_setup else directive, failed[2]

    status = _value(properties, "ExecMainStatus")
    if status in SYSTEMD_EXITS:
        return "setup", status
    has_exited = _value(properties, "ExecMainCode") == _EXITED and status.isdecimal()
    return "ExecStart" if has_exited and int(status) not in (0, *_SIGNAL_STATUSES) else "", status


def _match(patterns: Sequence[str], properties: Properties) -> bool:
    lines = [f"{name}={_value(properties, name)}" for name in properties]
    return all(any(re.fullmatch(pattern, line) for line in lines) for pattern in patterns)


def _fits(row: UnitResult, result: str, properties: Properties, run: UnitRun) -> bool:
    is_logged = not row.logged or bool(run.find(row.logged))
    return result in row.results.split() and is_logged and _match(row.given, properties)


def _programs(commands: Sequence[str]) -> str:
    """Return the command that has failed, or else all. The arguments can have secrets."""
    failed = list(filter(_FAILED_COMMAND.search, commands))
    return " ".join(re.findall(r"\{ path=(\S+)", " ".join(failed[:1] or commands)))


def _directives(
    patterns: Sequence[str], properties: Properties, assignments: Sequence[Assignment], reason: str
) -> Iterator[tuple[str, str, str]]:
    """Yield each directive with its value and its files. A default has no file."""
    for pattern in patterns:
        written = [entry for entry in assignments if re.fullmatch(pattern, entry[1])]
        shown = properties.get(_property_of(pattern), ())
        if not pattern.isalpha():
            # The reason names the condition that is not met.
            named = [entry for entry in written if f"({entry[1]}={entry[2]})" in reason] or written
            for directive in dict.fromkeys(entry[1] for entry in named):
                same = [entry for entry in named if entry[1] == directive]
                yield directive, " ".join(entry[2] for entry in same), _files(same)
        elif pattern.startswith("Exec"):
            programs = _programs(shown)
            yield pattern, programs, _files([entry for entry in written if programs in entry[2]] or written)
        elif pattern == "EnvironmentFile":
            yield (
                pattern,
                " ".join(re.findall(r"(/\S+) \(ignore_errors=no", " ".join(shown))),
                _files(written),
            )
        elif pattern == "SystemCallFilter":
            # systemd shows hundreds of calls.
            yield pattern, " ".join(entry[2] for entry in written), _files(written)
        elif pattern == "WatchdogSec":
            # systemd shows the value of the last start.
            yield pattern, written[-1][2] if written else "", _files(written[-1:])
        else:
            yield pattern, " ".join(shown), _files(written if pattern.endswith("s") else written[-1:])


def _files(assignments: Sequence[Assignment]) -> str:
    return " or ".join(dict.fromkeys(file for file, _, _ in assignments))


def _reason(name: str, result: str, properties: Properties, run: UnitRun) -> tuple[float, str]:
    """Return the time of the failure, and systemd's words for it."""
    row = UNIT_RESULTS[name]
    status = _value(properties, "FailedStatus")
    reason = run.find(_REASONS.get(result, _RESULT.pattern))
    lines = dict.fromkeys(filter(None, (reason, run.find(row.logged) if row.logged else None)))
    text = ", ".join(f'"{without_secrets(text)[:240]}"' for _, text in lines)
    if name == "setup":
        text = SYSTEMD_EXITS[status].sentence(status)
    elif name == "start command":
        text = f"its start command exits with status {status}"
    return reason[0] if reason else 0.0, text


def _describe(
    unit: str, name: str, result: str, properties: Properties, run: UnitRun, assignments: Sequence[Assignment]
) -> UnitFailure:
    ended_at, meaning = _reason(name, result, properties, run)
    source = SYSTEMD_EXITS[_value(properties, "FailedStatus")] if name == "setup" else UNIT_RESULTS[name]
    directives = [
        entry
        for entry in _directives(source.directives.split(), properties, assignments, meaning)
        if entry[1] not in ("", "no", "infinity")
    ]
    paths = [
        path
        for directive, value, _ in directives
        if _PATH_DIRECTIVES.fullmatch(directive)
        for path in ([value] if directive.endswith("Directory") else value.split())
        # A path with a prefix may be missing.
        if path.startswith("/")
    ]

    sources = _unit_files(properties)
    # A removed drop-in changes only its directory.
    sources += (*map(posixpath.dirname, sources[1:]), f"{ADMIN_UNIT_DIR}/{unit}.d") if sources else ()
    state = "activating" if _value(properties, "SubState") == "start" else result
    return UnitFailure(
        unit,
        meaning or f"systemd shows its unit as {state}",
        {directive: value[:200] for directive, value, _ in directives},
        tuple(paths),
        kind=name,
        files=tuple((directive, files) for directive, _, files in directives if files),
        sources=tuple(dict.fromkeys(sources)),
        is_loaded=_value(properties, "NeedDaemonReload") != "yes",
        began_at=run.lines[0][0] if run.lines else 0.0,
        ended_at=ended_at,
        is_rate_limited=result == "start-limit-hit" or bool(run.find(_REASONS["start-limit-hit"])),
    )
