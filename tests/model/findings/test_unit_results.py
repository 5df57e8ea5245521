"""Each result of a systemd unit has a row, and only a unit that is at fault is blamed.

The properties and the lines come from systemd 252. A journal without `IGNORED` stands for 256.
"""

import gzip
import json
import re
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.cluster import RunState
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.observed.evidence import Start
from etcdtui.model.observed.unit_results import UNIT_RESULTS
from etcdtui.providers.ssh.host.detect import unit_failure
from etcdtui.providers.ssh.host.detect.unit_failure import parse_failure, read_failure
from etcdtui.providers.ssh.host.service.journal import unit_runs
from tests.model.build import up
from tests.model.findings.evidence import NOW, file, incident, problems

UNIT = "etcd.service"
FILE = f"/etc/systemd/system/{UNIT}"
DROP_IN = f"{FILE}.d/site.conf"
MANUAL = Path("/usr/share/man/man5/systemd.exec.5.gz")
RESULTS = {
    "success", "resources", "protocol", "timeout", "exit-code", "signal", "core-dump", "watchdog",
    "start-limit-hit", "oom-kill", "exec-condition",
}  # fmt: skip
"""``ServiceResult`` in systemd's ``src/core/service.h``."""
COVERED = {result for row in UNIT_RESULTS.values() for result in row.results.split()}
UNIT_CODES = (Code.UNIT_FAILS, Code.UNIT_STOPS_ETCD)

TIMED_OUT = "start operation timed out. Terminating."
IGNORED = "Got notification message from PID 9, but reception only permitted for main PID 8"
ACTIVATING = {"Result": "success", "ActiveState": "activating", "SubState": "start", "NRestarts": "2"}
ACTIVE = ACTIVATING | {"ActiveState": "active", "SubState": "running"}
SERVED = [Start(ready_at=NOW - 55)]


def command(path, status=0):
    return f"{{ path={path} ; argv[]={path} secret ; ignore_errors=no ; code=exited ; status={status} }}"


SHELL = {"ExecStart": command("/bin/sh")}


def journal(*runs, seconds=50):
    """The last run begins a minute ago, and each run logs its lines after `seconds`."""
    entries = []
    for number, lines in enumerate(runs, 1):
        began = NOW - 60 * (len(runs) - number + 1)
        timed = [(began, f"Starting {UNIT} - etcd..."), *((began + seconds, line) for line in lines)]
        entries += (
            {"UNIT": UNIT, "INVOCATION_ID": str(number), "MESSAGE": text, "__REALTIME_TIMESTAMP": at * 1e6}
            for at, text in timed
        )
    return "\n".join(map(json.dumps, entries))


def failed(result, *lines):
    return [f"{UNIT}: {line}" for line in (*lines, f"Failed with result '{result}'.")]


def failure_of(properties, log="", written=""):
    shown = {
        "LoadState": "loaded", "ActiveState": "failed", "SubState": "failed", "Type": "notify",
        "ExecStart": command("/usr/bin/etcd"), "TimeoutStartUSec": "50s", "RemainAfterExit": "no",
        "FragmentPath": FILE, "DropInPaths": DROP_IN, "NotifyAccess": "main",
    } | properties  # fmt: skip
    directives = f"{FILE}:Type=notify\n" + "".join(f"{DROP_IN}:{line}\n" for line in written.split())
    return parse_failure(UNIT, "\n".join(map("=".join, shown.items())), log, directives)


def down(failure, **evidence):
    evidence.setdefault("starts", SERVED)
    return problems(incident(RunState.FAILED, unit_failure=failure, log=["stopped"], **evidence))[0]


def serving(failure, **evidence):
    return problems(incident(readings=[up(1), up(2), up(3)], unit_failure=failure, **evidence))


def test_each_result_has_a_row_without_conditions():
    last_rows = [row for row in UNIT_RESULTS.values() if not row.given and not row.logged]
    assert {result for row in last_rows for result in row.results.split()} >= RESULTS


@pytest.mark.skipif(not MANUAL.exists(), reason="systemd's manual is not installed")
def test_each_result_of_the_manual_has_a_row():
    text = gzip.decompress(MANUAL.read_bytes()).decode().replace("\\-", "-")
    table = text[text.index("Summary of possible service result") :].partition(".TE")[0]
    results = set(re.findall(r'(?m)^T\{\n"([a-z-]+)"\nT\}:', table))
    assert RESULTS <= results <= COVERED


def exited(result, line, **properties):
    return {"Result": result, **properties}, journal(failed(result, line))


def refused(line, **properties):
    return {"Result": "success", "ActiveState": "inactive", **properties}, journal([line], seconds=1)


CONTROL = "Control process exited, code=exited, status=1/FAILURE"
FAILS = command("/bin/x", 1)
SAMPLES = {
    "masked": (refused("", LoadState="masked", UnitFileState="masked"), "", "`systemctl unmask etcd."),
    "masked until the next boot": (
        refused("", LoadState="masked", UnitFileState="masked-runtime"), "", "unmask --runtime"),
    "invalid unit": (
        refused("Service has no ExecStart=. Refusing.", LoadState="bad-setting"), "", "systemctl cat"),
    "condition": (
        refused("etcd was skipped because of an unmet condition check (ConditionPathExists=/b).",
                ConditionResult="no", ConditionTimestampMonotonic="5"),
        "ConditionPathExists=/b", "may protect the data"),
    "assertion": (
        refused("Assertion failed for etcd.", AssertResult="no", AssertTimestampMonotonic="5"),
        "AssertPathIsMountPoint=/data", DROP_IN),
    "condition command": (
        refused("Skipped due to 'exec-condition'.", Result="exec-condition", ExecCondition=FAILS,
                ConditionResult="no", ConditionTimestampMonotonic="5"), "ExecCondition=/bin/x", DROP_IN),
    "resources": (
        exited("resources", "Failed to load environment files: No such file or directory",
               EnvironmentFiles="/a (ignore_errors=no)"), "EnvironmentFile=/a", "correct EnvironmentFile"),
    "ignored notification": (
        ({"Result": "timeout", **SHELL}, journal(failed("timeout", IGNORED, TIMED_OUT))), "",
        f"set NotifyAccess=all under [Service] in {FILE},"),
    "no PID file": (
        ({"Result": "timeout", "Type": "forking", "PIDFile": "/run/a", **SHELL},
         journal(failed("timeout", "Can't open PID file /run/a (yet?) after start", TIMED_OUT))),
        "PIDFile=/run/a", "remove PIDFile"),
    "exit without a PID file": (
        exited("protocol", "", Type="forking", PIDFile="/run/a"), "PIDFile=/run/a", "correct PIDFile"),
    "wrong type": (exited("timeout", TIMED_OUT, Type="forking"), "Type=forking", f"notify in {DROP_IN}"),
    "start not noticed": (exited("timeout", TIMED_OUT, NotifyAccess="all", **SHELL), "", "set Type=simple"),
    "condition command hangs": (
        exited("timeout", "condition operation timed out. Terminating.", ExecCondition=command("/bin/x")),
        "ExecCondition=/bin/x", "correct ExecCondition"),
    "command before etcd hangs": (
        exited("timeout", "start-pre operation timed out. Terminating.", ExecStartPre=command("/bin/x")),
        "ExecStartPre=/bin/x", "correct ExecStartPre"),
    "command after etcd hangs": (
        exited("timeout", "start-post operation timed out. Stopping.", ExecStartPost=command("/bin/x")),
        "ExecStartPost=/bin/x", "correct ExecStartPost"),
    "runtime limit": (
        exited("timeout", "Service reached runtime time limit. Stopping.", RuntimeMaxUSec="50s"),
        "RuntimeMaxSec=50s", "remove RuntimeMaxSec"),
    "slow stop": (
        exited("timeout", "State 'stop-sigterm' timed out. Killing.", TimeoutStopUSec="5s"),
        "TimeoutStopSec=5s", "raise TimeoutStopSec"),
    "watchdog": (exited("watchdog", "Watchdog timeout (limit 50s)!"), "WatchdogSec=50", "remove WatchdogSec"),
    "watchdog of a wrapper": (
        exited("watchdog", "Watchdog timeout (limit 50s)!", **SHELL), "WatchdogSec=50", "unless the wrapper"),
    "exit before the notification": (exited("protocol", "", **SHELL), "ExecStart=/bin/sh", "foreground"),
    "command before etcd": (
        exited("exit-code", CONTROL, ExecStartPre=FAILS), "ExecStartPre=/bin/x", "correct ExecStartPre"),
    "condition command fails": (
        exited("exit-code", CONTROL, ExecCondition=FAILS), "ExecCondition=/bin/x", "correct ExecCondition"),
    "command after etcd": (
        exited("exit-code", CONTROL, ExecStartPost=FAILS), "ExecStartPost=/bin/x", "correct ExecStartPost"),
    "setup": (exited("exit-code", "", ExecMainStatus="217", User="x"), "User=x", f"User in {DROP_IN}"),
    "start command": (exited("exit-code", "", ExecMainCode="1", ExecMainStatus="255"), "", "ExecStart ("),
    "forbidden system call": (
        exited("signal", "Main process exited, code=killed, status=31/SYS", SystemCallFilter="~bind"),
        "SystemCallFilter=~@network-io", "@system-service"),
    "signal": (
        ({"Result": "core-dump"},
         journal(*[failed("core-dump", "Main process exited, code=dumped, status=7/BUS")] * 3)), "", "dmesg"),
    "out of memory": (
        exited("oom-kill", "A process of this unit has been killed by the OOM killer.", MemoryMax="9"),
        "MemoryMax=9", "more memory"),
    "start limit": (
        exited("start-limit-hit", "Start request repeated too quickly.", StartLimitBurst="2"),
        "StartLimitBurst=2", "`systemctl reset-failed etcd.service`"),
    "etcd in the background": (
        refused("Deactivated successfully.", Type="simple", **SHELL), "ExecStart=/bin/sh", "Type=forking"),
}  # fmt: skip


def test_each_row_with_a_remedy_has_a_sample():
    assert {name for name, row in UNIT_RESULTS.items() if row.step} - SAMPLES.keys() == {"not ready"}


@pytest.mark.parametrize("kind", SAMPLES)
def test_finding_has_the_directive_its_file_and_a_remedy(kind):
    shown, written, step = SAMPLES[kind]
    failure = failure_of(*shown, written)
    first = down(failure, was_shut_down=True, sources=(FILE,))

    assert failure.kind == kind and first.code in UNIT_CODES
    assert failure.meaning in first.message and "secret" not in first.message
    assert not written or f"{DROP_IN} has {written}" in first.message
    assert step in manual_of(first.offering())


def test_loop_is_reported_while_etcd_serves_between_the_kills():
    kill = failed("timeout", IGNORED, TIMED_OUT)
    (finding,) = serving(failure_of(ACTIVATING | SHELL, journal(kill, kill, [])))

    assert (finding.code, finding.certainty) == (Code.UNIT_STOPS_ETCD, "confirmed")
    assert finding.message.startswith(f'systemd has stopped n3 2 times in a row: "{TIMED_OUT}"')


@pytest.mark.parametrize("access", ["main", "exec"])
def test_ignored_notification_is_found_without_its_log_line(access):
    first = down(failure_of(*exited("timeout", TIMED_OUT, NotifyAccess=access, **SHELL)))
    assert "set NotifyAccess=all" in manual_of(first.offering())


@pytest.mark.parametrize(
    ("main_process", "access", "kind"),
    [
        ("sh\n", "main", "ignored notification"),
        ("etcd\n", "main", None),
        ("", "main", None),
        ("sh\n", "all", None),
    ],
    ids=["etcd is a child", "the wrapper used exec", "the process is gone", "all may notify"],
)
def test_ignored_notification_is_foreseen_from_the_main_process(monkeypatch, main_process, access, kind):
    shown = ACTIVATING | SHELL | {"NRestarts": "0", "Type": "notify", "TimeoutStartUSec": "50s"}
    shown |= {"MainPID": "8", "NotifyAccess": access}

    def run(argv, _timeout):
        if argv[0] == "systemctl":
            return "\n".join(map("=".join, shown.items()))
        return main_process if argv[-1] == "/proc/8/comm" else journal([])

    monkeypatch.setattr(unit_failure, "_RETRIES", 0)
    failure = read_failure(UNIT, run)
    assert (failure and failure.kind) == kind


def test_first_kill_is_foreseen_only_if_it_is_certain():
    first_start = ACTIVATING | {"NRestarts": "0", "Type": "forking"}
    (finding,) = serving(failure_of(first_start, journal([])))
    assert finding.message.startswith("systemd will stop n3")

    assert failure_of(first_start | SHELL, journal([])) is None
    assert failure_of(first_start | {"TimeoutStartUSec": "infinity"}, journal([])) is None


@pytest.mark.parametrize(
    "properties", [ACTIVE, ACTIVATING | {"NRestarts": "0"}], ids=["became active", "started by a command"]
)
def test_kills_before_a_repair_are_forgotten(properties):
    assert failure_of(properties | SHELL, journal(failed("timeout", IGNORED, TIMED_OUT), [])) is None


def test_runtime_limit_counts_until_it_is_removed_or_outlived():
    log = journal(failed("timeout", "Service reached runtime time limit. Stopping."), [])
    failure = failure_of(ACTIVE | {"RuntimeMaxUSec": "50s"}, log)
    old = failure._replace(began_at=NOW - 600, ended_at=NOW - 550)

    assert serving(failure, started=NOW - 10)
    assert not serving(old, started=NOW - 540)
    assert failure_of(ACTIVE | {"RuntimeMaxUSec": "infinity"}, log) is None


def test_unit_is_started_once_systemd_has_loaded_an_edit():
    shown, written, _ = SAMPLES["watchdog"]
    failure = failure_of(*shown, written)

    assert down(failure, files={DROP_IN: file(NOW)}).remedy == "start-node"
    assert not down(failure, files={DROP_IN: file(NOW - 600)}).remedy
    assert not down(failure._replace(is_loaded=False), files={DROP_IN: file(NOW)}).remedy


@pytest.mark.parametrize("lines", [[TIMED_OUT], [IGNORED, TIMED_OUT]])
def test_etcd_that_was_not_ready_gets_another_start_and_keeps_its_type(lines):
    failure = failure_of({"Result": "timeout", **SHELL}, journal(failed("timeout", *lines)))
    first = down(failure, starts=[Start()])

    assert (first.remedy, first.certainty) == ("start-node", "likely")
    assert "Type" not in first.message + manual_of(first.offering())


def test_unit_is_not_blamed_without_a_quorum():
    failure = failure_of(*exited("timeout", TIMED_OUT))
    readings = [replace(up(n), status=replace(up(n).status, leader=0)) for n in (1, 2)]
    case = incident(RunState.FAILED, unit_failure=failure, starts=[Start()])
    rows = [replace(row, reading=new) for row, new in zip(case.state.rows, readings, strict=False)]
    case = replace(case, state=replace(case.state, rows=(*rows, case.state.rows[2])))

    assert not [finding for finding in problems(case) if finding.code in UNIT_CODES]


def test_masked_unit_that_no_member_uses_is_left_alone():
    assert down(failure_of(*SAMPLES["masked"][0])).code is Code.MEMBER_DOWN


def test_series_of_signals_is_not_called_a_failed_start():
    assert down(failure_of(*SAMPLES["signal"][0])).message.startswith("n3 was killed 3 times in a row")


def test_single_kill_is_fixed_by_a_start():
    first = down(failure_of(*exited("signal", "Main process exited, code=killed, status=9/KILL")))
    assert (first.code, first.remedy) == (Code.MEMBER_DOWN, "start-node")
    assert "status=9/KILL" in first.proof


@pytest.mark.parametrize(
    "shown",
    [
        (SHELL | {"Type": "simple"}, journal(["Stopping etcd...", "Deactivated successfully."], seconds=1)),
        (SHELL | {"Type": "simple"}, journal(["Deactivated successfully."], seconds=50)),
        (SHELL | {"Type": "simple", "ExecMainCode": "2"}, journal(["Deactivated successfully."], seconds=1)),
        ({"ConditionResult": "no", "AssertResult": "no", "ConditionTimestampMonotonic": "0"}, ""),
    ],
    ids=["stopped", "ran for long", "terminated", "never started"],
)
def test_unit_that_is_just_down_has_no_failure(shown):
    assert failure_of({"Result": "success", "ActiveState": "inactive"} | shown[0], shown[1]) is None


def test_error_of_etcd_comes_before_its_effect_on_the_unit():
    first = down(failure_of(*exited("protocol", "", **SHELL)), exit_error="novel")
    assert first.code is Code.START_FAILED


def test_unit_file_of_a_package_is_not_edited_in_place():
    shown, written, _ = SAMPLES["watchdog"]
    failure = failure_of(*shown, written)._replace(files=(("WatchdogSec", f"/lib/systemd/system/{UNIT}"),))
    assert f"systemctl edit --full {UNIT}" in manual_of(down(failure))


def test_runs_are_told_apart_without_invocation_ids():
    log = journal(failed("timeout", TIMED_OUT), []).replace("INVOCATION_ID", "OTHER")
    assert [len(run.lines) for run in unit_runs(f"No journal files were found.\n[]\n{log}")] == [3, 1]


def test_result_is_reported_without_a_journal():
    def run(argv, _timeout):
        if argv[0] == "journalctl":
            raise NodeError("timed out")
        return "Result=watchdog"

    assert read_failure(UNIT, run).meaning == "systemd shows its unit as watchdog"
