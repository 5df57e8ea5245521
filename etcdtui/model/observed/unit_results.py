"""The ways in which a run of a systemd service ends, and their remedies.

The results are the values of ``$SERVICE_RESULT`` in systemd.exec(5), and the load states are those of
``systemctl --state=help``. Both lists and the quoted lines are from systemd 252.
"""

from enum import Flag, auto
from typing import NamedTuple


class Mark(Flag):
    NONE = 0
    KILLS = auto()
    """systemd has stopped etcd, so the end of etcd's log is an effect."""
    AFTER_READY = auto()
    """The unit is at fault only if etcd has served. Until then, etcd may be waiting for its quorum."""
    FORESEEN = auto()
    """The running start is certain to end in this way."""
    YIELDS = auto()
    """An error of etcd has the same result, and explains more."""
    REPEATED = auto()
    """An operator can cause it too, so only a series of such runs is a fault."""
    LIKELY = auto()
    MAY_START = auto()
    """Another start can succeed without a repair."""


class UnitResult(NamedTuple):
    """A row of `UNIT_RESULTS`. A row without a step is no cause: the member is only reported as down."""

    results: str
    """The values of ``Result`` or ``LoadState``, separated by spaces."""
    reason: str = ""
    step: str = ""
    """Its fields are ``unit``, ``file``, ``directive`` and ``repair``. A reload follows one with a file."""
    directives: str = ""
    """The patterns of the directives that are shown. The first one is at fault."""
    marks: Mark = Mark.NONE
    logged: str = ""
    """The pattern of a line that systemd must have logged for the run."""
    given: tuple[str, ...] = ()
    """The patterns of ``NAME=VALUE`` that the unit's properties must match."""
    pending: tuple[str, ...] = ()
    """Like `given`, for a run that is heading for the same end as the previous run."""


_IN_START = ("SubState=start", r"TimeoutStartUSec=\d.*")
_WATCHED = ("SubState=running", "WatchdogUSec=[1-9].*")
AT_START = "Phase=start"
_COMMAND = "repair what that command needs, or correct {directive} in {file}"
_GUARD = "meet that condition, which may protect the data; correct {file} only if it is outdated"
_BEFORE_ETCD = "systemd fails before it runs etcd, so replacing the member does not help."

UNIT_RESULTS = {
    "masked": UnitResult(
        "masked", "systemd starts no masked unit.",
        "unless etcd is meant to stay down, run `systemctl unmask {unit}`", given=("UnitFileState=masked",)),
    "masked until the next boot": UnitResult(
        "masked", "systemd starts no masked unit.",
        "unless etcd is meant to stay down, run `systemctl unmask --runtime {unit}`"),
    "invalid unit": UnitResult(
        "bad-setting error", _BEFORE_ETCD,
        "correct that in the files of `systemctl cat {unit}`, and run `systemctl daemon-reload`"),
    "no unit": UnitResult("not-found stub merged"),
    "condition": UnitResult(
        "condition", "systemd skips each start while the condition is not met.", _GUARD, r"Condition\w+"),
    "assertion": UnitResult(
        "assert", "systemd fails each start while the assertion is not met.", _GUARD, r"Assert\w+"),
    "condition command": UnitResult(
        "exec-condition", "systemd skips each start while that command fails.", _GUARD, "ExecCondition"),
    "resources": UnitResult(
        "resources", _BEFORE_ETCD, "{repair}, or correct {directive} in {file}",
        "EnvironmentFile", logged="Failed to (load|run|spawn)"),
    "ignored notification": UnitResult(
        "timeout", "etcd reports that it is ready, but systemd accepts that only from the main process. "
        "If the wrapper clears NOTIFY_SOCKET, as sudo does, set Type=simple instead.",
        "set NotifyAccess=all under [Service] in {file}", "NotifyAccess Type TimeoutStartSec",
        Mark.KILLS | Mark.AFTER_READY | Mark.FORESEEN,
        # Since version 256, systemd logs an ignored notification only at the debug level.
        given=(AT_START, "Type=notify.*", "NotifyAccess=(main|exec)", "RunsEtcd=no", "MainIsWrapper=yes"),
        pending=_IN_START),
    "no PID file": UnitResult(
        "timeout", "systemd waits for a PID file that the start command does not write.",
        "correct or remove PIDFile in {file}", "PIDFile Type", Mark.KILLS | Mark.YIELDS,
        "PID file", (AT_START,), _IN_START),
    "exit without a PID file": UnitResult(
        "protocol", "No process is left after the start command, or the PID file names another one.",
        "find etcd's error in the output of the start command, or correct PIDFile in {file}",
        "PIDFile ExecStart", Mark.YIELDS | Mark.LIKELY, given=("Type=forking",)),
    "wrong type": UnitResult(
        "timeout", "etcd does not fork, exit or use D-Bus, so a start of this type never finishes.",
        "set Type=notify in {file}", "Type TimeoutStartSec", Mark.KILLS | Mark.FORESEEN,
        given=(AT_START, "Type=(forking|oneshot|dbus)", "RunsEtcd=yes"), pending=_IN_START),
    "start not noticed": UnitResult(
        "timeout", "etcd becomes ready, but systemd does not learn that the start has finished.",
        "set Type=simple in {file}, with an ExecStart that keeps etcd in the foreground",
        "Type TimeoutStartSec", Mark.KILLS | Mark.AFTER_READY, given=(AT_START,), pending=_IN_START),
    "not ready": UnitResult(
        "timeout", "etcd is ready only when it has loaded its data, reached a quorum and caught up. "
        "If it only needs more time, raise TimeoutStartSec.",
        "if its log shows that it only needs more time, raise TimeoutStartSec in {file}", "TimeoutStartSec",
        Mark.KILLS | Mark.YIELDS | Mark.LIKELY | Mark.MAY_START, given=(AT_START,)),
    "condition command hangs": UnitResult(
        "timeout", _BEFORE_ETCD, _COMMAND, "ExecCondition TimeoutStartSec",
        given=("Phase=condition",), pending=("SubState=condition",)),
    "command before etcd hangs": UnitResult(
        "timeout", _BEFORE_ETCD, _COMMAND, "ExecStartPre TimeoutStartSec",
        given=("Phase=start-pre",), pending=("SubState=start-pre",)),
    "command after etcd hangs": UnitResult(
        "timeout", "etcd becomes ready, but the start lasts until that command exits.", _COMMAND,
        "ExecStartPost TimeoutStartSec", Mark.KILLS | Mark.AFTER_READY,
        given=("Phase=start-post",), pending=("SubState=start-post",)),
    "runtime limit": UnitResult(
        "timeout", "systemd stops the unit after that time, even if etcd is healthy.",
        "remove RuntimeMaxSec from {file}", "RuntimeMaxSec", Mark.KILLS,
        "runtime time limit", pending=("SubState=running", r"RuntimeMaxUSec=\d.*")),
    "slow stop": UnitResult(
        "timeout", "The unit was being stopped. If each stop takes too long, raise TimeoutStopSec.",
        "if that happens at each stop, raise TimeoutStopSec in {file}", "TimeoutStopSec",
        Mark.KILLS | Mark.YIELDS | Mark.MAY_START, "(?i)(stop|final).* timed out"),
    "no reason in the journal": UnitResult("timeout resources"),
    "watchdog": UnitResult(
        "watchdog", "etcd sends no keep-alive messages, so the watchdog also aborts a healthy etcd.",
        "remove WatchdogSec from {file}", "WatchdogSec", Mark.KILLS,
        given=("RunsEtcd=yes",), pending=_WATCHED),
    "watchdog of a wrapper": UnitResult(
        "watchdog", "etcd sends no keep-alive messages, and its wrapper has sent none in time.",
        "unless the wrapper is meant to send them, remove WatchdogSec from {file}", "WatchdogSec ExecStart",
        Mark.KILLS | Mark.LIKELY, pending=_WATCHED),
    "exit before the notification": UnitResult(
        "protocol", "The start command exits before etcd is ready, and systemd then stops all its processes.",
        "make ExecStart in {file} run etcd in the foreground, with `exec` and without `&`",
        "ExecStart Type", Mark.YIELDS | Mark.LIKELY),
    "command before etcd": UnitResult(
        "exit-code signal core-dump", _BEFORE_ETCD, _COMMAND, "ExecStartPre",
        given=("Failed=ExecStartPre",)),
    "condition command fails": UnitResult(
        "exit-code signal core-dump", _BEFORE_ETCD, _COMMAND, "ExecCondition",
        given=("Failed=ExecCondition",)),
    "command after etcd": UnitResult(
        "exit-code signal core-dump", "That command has failed. If it checks etcd, it may lack a quorum.",
        _COMMAND, "ExecStartPost", Mark.KILLS | Mark.YIELDS, "Control process exited",
        ("Failed=ExecStartPost",), ("SubState=start-post",)),
    "setup": UnitResult(
        "exit-code", _BEFORE_ETCD, "{repair}, or correct {directive} in {file}",
        given=("Failed=setup",)),
    "start command": UnitResult(
        "exit-code", "",
        "correct ExecStart (`systemctl cat {unit}`) or the logged error", "", Mark.YIELDS | Mark.LIKELY,
        given=("Failed=ExecStart",)),
    "exit after a signal": UnitResult("exit-code"),
    "forbidden system call": UnitResult(
        "signal core-dump", "The kernel kills a process for a system call that the filter forbids.",
        "set SystemCallFilter=@system-service in {file}, in place of its other filters", "SystemCallFilter",
        logged=r"status=\d+/SYS", given=("SystemCallFilter=(?!~$).+",)),
    "signal": UnitResult(
        "signal core-dump", "The signal comes from the kernel or another process, not from systemd.",
        "stop its source, which `dmesg -T` or the whole journal shows", "",
        Mark.YIELDS | Mark.REPEATED | Mark.LIKELY),
    "out of memory": UnitResult(
        "oom-kill", "The unit or the host needs more memory. The killed process need not be etcd.",
        "give the unit or the host more memory", "MemoryMax OOMPolicy",
        Mark.KILLS | Mark.MAY_START),
    "start limit": UnitResult(
        "start-limit-hit", "systemd refuses further starts for a while, also manual ones.",
        "stop the timer or script that starts the unit so often",
        "StartLimitBurst StartLimitIntervalSec", Mark.YIELDS),
    "etcd in the background": UnitResult(
        "success", "The start command exits at once, and systemd then stops all its processes.",
        "set Type=forking in {file}, or Type=simple with etcd in the foreground", "Type ExecStart",
        Mark.YIELDS | Mark.LIKELY,
        given=("EndsAtOnce=yes", "RunsEtcd=no", "Type=(simple|exec|idle|oneshot)", "RemainAfterExit=no")),
    "success": UnitResult("success"),
}  # fmt: skip
"""The first row that fits counts. "not ready" replaces a row with `Mark.AFTER_READY`.

``condition`` and ``assert`` stand for a failed ``ConditionResult`` and ``AssertResult``. These properties
are derived:

- ``Phase``: the step of the start that has timed out;
- ``Failed``: the directive whose command has failed, or ``setup`` for an exit status of systemd;
- ``RunsEtcd``: whether ``ExecStart`` is etcd itself;
- ``MainIsWrapper``: whether the unit's main process is not etcd. A wrapper that uses ``exec`` becomes etcd;
- ``EndsAtOnce``: whether the run has ended within seconds, although it was not stopped.
"""
