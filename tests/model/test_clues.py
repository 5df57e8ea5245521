"""The choice and the order of evidence, from constructed facts. It does not prove etcd's log format."""

from dataclasses import replace

import pytest

from etcdtui.cli.output.diagnosis import print_diagnosis, summarize
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.findings.base import warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import HealthReport
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.traffic import Calls, Traffic
from etcdtui.model.observed.evidence import LogGroup, LogTopic, Start
from etcdtui.ui.rendering.health_report import report_items
from tests.incidents.replay import FOLDER, Recording
from tests.model.build import up
from tests.model.findings.evidence import NOW, incident


def healthy(**of_n3):
    return incident(readings=[up(1), up(2), up(3)], **of_n3)


def lines(case, *findings):
    return [clue.line(NOW) for clue in clues_of(case.state, case.facts, case.evidence, findings)]


def group(text, times=1, topic=LogTopic.OTHER, age=1, is_new=True):
    return LogGroup(text, topic, text, "", text, times, NOW - age - 30, NOW - age, is_new)


def test_new_and_frequent_messages_come_first():
    case = healthy(
        warnings=(
            group("old", 90, is_new=False),
            group("over", 50, age=900),
            group("rare"),
            group("often", 3),
        )
    )
    case.evidence["n1"].warnings = (group("often", 4, age=10),)
    assert [line.split()[-1] for line in lines(case)] == ["often", "rare", "old", "over"]
    assert lines(case)[0] == "n1, n3 logged 7 times, 40s to 1s ago: often"


def test_findings_restarts_and_own_probes_explain_their_warnings():
    warnings = (
        group("drift", 9, LogTopic.CLOCK),
        group("EOF", 4, LogTopic.PORT_CHECK),
        group("lost", 9, LogTopic.PEERS),
    )
    assert len(lines(healthy(warnings=warnings))) == 2
    assert lines(healthy(warnings=warnings, starts=[Start({}, NOW)]), warning(Code.CLOCK_SKEW, "")) == []


@pytest.mark.parametrize("ready_at", [None, NOW])
def test_restart_after_a_change_does_not_hide_it(ready_at):
    old = Start({}, NOW - 9000, began_at=NOW - 9000, version="3.5.1")
    new = Start({}, ready_at, began_at=NOW - 50, version="3.6.1", given={"max-txn-ops": "5"})
    case = healthy(starts=[old, new, replace(new, began_at=NOW)])
    assert lines(case) == ["n3 started 50s ago: version 3.5.1 → 3.6.1; max-txn-ops (unset) → 5"]


def test_only_an_unexpected_response_is_quoted():
    assert lines(healthy(http_api=(400, '{"error":"etcdserver: user name is empty"}'))) == []
    assert lines(healthy(http_api=(400, "CommonName\x1b"))) == [
        'n3: a read through the HTTP API returns 400 "CommonName�"'
    ]


def test_long_error_keeps_its_reason():
    (line,) = lines(healthy(warnings=(group(f"failed: {'x' * 900}: member count is unequal"),)))
    assert len(line) < 450 and line.endswith("member count is unequal")


def test_recorded_pods_show_the_error_of_their_script_but_no_outdated_event():
    text = "\n".join(lines(Recording.read(FOLDER / "pod-script-has-a-syntax-error.yaml").incident))
    assert "bad substitution" in text and "event Unhealthy" in text and "FailedScheduling" not in text


def test_odd_setting_is_listed():
    assert lines(healthy(settings={"max-txn-ops": "5"})) == ["n3: max-txn-ops is 5 on n3 and unset on n1, n2"]


@pytest.mark.parametrize(("other", "count"), [("Put", 1), ("Snapshot", 0), ("RangeStream", 0)])
def test_sent_bytes_count_as_large_responses_only_without_streams(other, count):
    case = healthy()
    traffic = Traffic(30, {"Range": Calls({"OK": 10}), other: Calls({"OK": 1})}, sent=6e7)
    state = replace(case.state, measures={case.state.rows[0].endpoint: Measures(0, traffic=(traffic,))})
    assert sum("6.0 MB on average" in line for line in lines(replace(case, state=state))) == count


@pytest.mark.parametrize(("problems", "shown"), [(0, 5), (1, 8), (20, 8)])
def test_evidence_is_short_and_on_the_first_screen(capsys, problems, shown):
    findings = tuple(warning(Code.CLOCK_SKEW, f"problem {n}", manual="fix it") for n in range(problems))
    report = HealthReport(
        (), findings, NOW, clues=tuple(Clue(ClueKind.LOG, ("n1",), f"clue {n}") for n in range(30))
    )
    result = summarize(report, (), healthy().state, network=False)
    print_diagnosis(result, [], as_json=False)
    output = capsys.readouterr().out.splitlines()
    positions = [at for at, line in enumerate(output) if line.startswith("evidence: ")]
    assert len(positions) == shown and positions[0] > 0 and positions[-1] < 24
    assert f"{30 - shown} more" in output[positions[-1]] and bool(result.exit_code) == bool(problems)
    evidence = report_items(report, str)[-1]
    assert "clue 29" not in str(evidence.summary) and "clue 29" in str(evidence.page)


@pytest.mark.parametrize(
    ("topic", "text", "times", "is_shown"),
    [
        (LogTopic.PEER_DOWN, "lost TCP streaming connection (remote-peer-id=2bf855566b12b479)", 90, False),
        (LogTopic.PEER_REMOVED, "rejected stream (remote-peer-id-from=2bf855566b12b479)", 2, False),
        (LogTopic.PEER_REMOVED, "rejected stream (remote-peer-id-from=2bf855566b12b479)", 90, True),
        (LogTopic.PEER_DOWN, "failed to find remote peer (remote-peer-id=2bf855566b12b479)", 90, True),
        (LogTopic.PEER_DOWN, "lost TCP streaming connection (remote-peer-id=3)", 2, True),
        (LogTopic.OTHER, "lease 2bf855566b12b479 failed", 2, True),
    ],
)
def test_removal_is_no_evidence_unless_the_former_member_keeps_connecting(topic, text, times, is_shown):
    assert bool(lines(healthy(warnings=(group(text, times, topic),)))) == is_shown
