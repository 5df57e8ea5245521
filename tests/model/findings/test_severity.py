"""Severity follows the impact, and a cause shows its values. The facts are data, so no probe is tested."""

from dataclasses import replace

import pytest

from etcdtui.model.clues.changes import setting_clues
from etcdtui.model.cluster import RunState
from etcdtui.model.findings.base import warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.events import Severity
from etcdtui.providers.ssh.host.detect.unit_failure import parse_failure, read_failure
from tests.incidents.replay import FOLDER, Recording, replay
from tests.model.build import up
from tests.model.findings.evidence import NOW, file, incident, problems

HIDDEN = MemberSettings({}, is_complete=False)
"""The settings of a pod with a start script."""
CHDIR = "ExecMainStatus=200\nWorkingDirectory=/gone"


def command(directive, status, ignore="no"):
    result = f"ignore_errors={ignore} ; pid=7 ; code=exited ; status={status}"
    return f"{directive}={{ path=/bin/x ; argv[]=/bin/x secret ; {result} }}"


def with_unit(shown, **evidence):
    evidence.setdefault("files", {"/gone": None})
    return problems(incident(RunState.FAILED, unit_failure=parse_failure("etcd.service", shown), **evidence))[
        0
    ]


def first_of(name):
    return ranked(replay(Recording.read(FOLDER / f"{name}.yaml")))[0]


def test_unknown_error_is_critical_unless_a_start_may_help():
    blocked = problems(incident(RunState.FAILED, exit_error="novel"))[0]
    crashed = problems(incident(RunState.FAILED, exit_error="novel", has_crashed=True))[0]

    assert (blocked.severity, blocked.remedy) == (Severity.CRITICAL, "")
    assert (crashed.severity, crashed.remedy) == (Severity.WARNING, "start-node")


@pytest.mark.parametrize(
    ("shown", "value", "step"),
    [
        (CHDIR, "(200/CHDIR); etcd.service has WorkingDirectory=/gone", "restore /gone,"),
        ("ExecMainStatus=217\nUser=etdc", "(217/USER); etcd.service has User=etdc", "correct User"),
        ("ExecMainStatus=226\nReadWritePaths=-/a /gone\nPrivateTmp=no", "=-/a /gone", "restore /gone,"),
        (f"ExecMainStatus=203\n{command('ExecStart', 203)}", "has ExecStart=/bin/x", "correct ExecStart"),
        (f"WorkingDirectory=/gone\n{command('ExecStartPre', 200)}", "Directory=/gone", "restore /gone,"),
        (f"{CHDIR}\n{command('ExecStartPre', 1)}", "has ExecStartPre=/bin/x", "correct ExecStartPre"),
    ],
)
def test_failure_of_systemd_has_the_value_of_the_unit(shown, value, step):
    first = with_unit(shown)

    assert (first.code, first.severity, first.certainty) == (Code.UNIT_FAILS, Severity.CRITICAL, "confirmed")
    assert first.message.endswith(value) and step in manual_of(first)


@pytest.mark.parametrize(
    "shown",
    [
        "",
        f"Result=resources\n{CHDIR}",
        "ExecMainCode=2\nExecMainStatus=9",
        "ExecMainCode=1\nExecMainStatus=143",
        command("ExecStartPre", 1, ignore="yes"),
    ],
)
def test_signal_or_outdated_status_is_no_failure_of_the_unit(shown):
    first = with_unit(shown, log=["stopped"], was_shut_down=True)
    assert (first.code, first.severity, first.remedy) == (Code.MEMBER_DOWN, Severity.WARNING, "start-node")


def test_start_in_a_restart_loop_is_awaited():
    outputs = iter(["SubState=start-pre\nExecMainStatus=0", f"SubState=auto-restart\n{CHDIR}", ""])
    assert read_failure("etcd.service", lambda *_: next(outputs)).paths == ("/gone",)


def test_unit_is_started_once_its_directory_is_back():
    first = with_unit(CHDIR, files={"/gone": file(NOW)})
    assert (first.remedy, first.certainty) == ("start-node", "likely")


def test_failing_wrapper_is_not_confirmed_as_a_normal_shutdown():
    first = with_unit("ExecMainCode=1\nExecMainStatus=3", log=["vault is sealed"], was_shut_down=True)
    assert (first.code, first.severity, first.certainty) == (Code.UNIT_FAILS, Severity.CRITICAL, "likely")


def test_only_a_probe_that_keeps_hanging_is_a_warning():
    readings = [up(1), up(2), up(3)]
    assert not problems(incident(readings=readings, http_error="timed out"))

    case = incident(readings=readings, http_error="timed out", http_hangs=True)
    (hangs,) = problems(case)
    assert (hangs.code, hangs.severity, hangs.remedy) == (Code.HTTP_API_HANGS, Severity.WARNING, "")

    overloaded = replace(case, findings=[warning(Code.FREQUENT_LOGINS, "logins", about=["n3"])])
    assert [finding.code for finding in problems(overloaded)] == [Code.FREQUENT_LOGINS]


def test_member_that_was_added_again_is_not_called_unlisted():
    assert "initial-cluster-state=new" in first_of("added-again-with-state-new").message

    with_old_data = first_of("added-again-with-old-data")
    assert "initial-cluster-state" not in with_old_data.message
    assert "the member list now has 632ddf877a6ec26e" in with_old_data.proof


@pytest.mark.parametrize("has_script", [False, True])
def test_mistyped_entry_of_initial_cluster_is_shown(has_script):
    recording = Recording.read(FOLDER / "typo-in-initial-cluster.yaml")
    if has_script:
        recording.incident.facts.settings.update(n1=HIDDEN, n2=HIDDEN)

    assert ranked(replay(recording))[0].message.endswith(
        'has "n2=http://192.0.192.0.2.2:2380" on n1, and has "n2=http://192.0.2.2:2380" on n2'
    )


def test_default_token_is_no_difference():
    assert "token" not in first_of("started-without-member-add").message


def test_setting_is_called_missing_only_if_all_settings_are_known():
    error = "--advertise-client-urls is required when --listen-metrics-urls is set"
    starts = [Start(given={"listen-metrics-urls": "http://a:1"})]
    case = incident(RunState.FAILED, exit_error=error, starts=starts)
    assert "; advertise-client-urls is not set on n3" in problems(case)[0].message

    case.facts.settings["n3"] = HIDDEN
    assert problems(case)[0].message.endswith(f"{error}; n3 has listen-metrics-urls=http://a:1")


def test_odd_setting_behind_a_start_script_is_evidence():
    case = incident(starts=[Start(given={"max-txn-ops": "5"})])
    case.facts.settings.update(n2=HIDDEN, n3=HIDDEN)

    (clue,) = setting_clues(case.facts, case.evidence)
    assert clue.text == "max-txn-ops is unset on n1 and 5 on n3"
