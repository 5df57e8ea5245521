"""One dead member is one finding on each screen, and JSON keeps all findings."""

from operator import attrgetter

import pytest

from etcdtui.cli.output.diagnosis import objects_of, print_diagnosis, summarize
from etcdtui.cli.output.diagnosis_page import diagnosis_page
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.cluster import RunState
from etcdtui.model.findings import availability, findings
from etcdtui.model.findings.base import not_checked, problem, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.notes import NOTES
from etcdtui.model.findings.rules import RULES, manual_of
from etcdtui.model.health import HealthReport
from etcdtui.model.observed.evidence import LogGroup, LogTopic, NodeEvidence, Probe
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.network import Layer
from etcdtui.model.state.events import Severity
from etcdtui.model.verdict import judge
from etcdtui.model.views.diagnosis import overview_of
from etcdtui.ui.rendering.finding_lines import finding_lines
from etcdtui.ui.rendering.health_report import report_items
from tests.model.build import down, member, node, snapshot, up

TIP = problem(Severity.ADVICE, Code.NOT_HARDENED, "not hardened")
READINGS = [up(1), up(2), down()]
KILLED = snapshot(READINGS, nodes=[node(1), node(2), node(3, RunState.FAILED)])
OFF = snapshot(READINGS, nodes=[node(1), node(2), node(3, RunState.UNKNOWN, unreachable=True)])
ENDPOINTS = snapshot(READINGS)
OF_FIVE = snapshot([*READINGS, up(4), up(5)])


def report_of(state, *more):
    return HealthReport((), (*findings(state), TIP, *more), state.wall_time)


def piped(capsys, state, *more, verbose=False):
    result = summarize(report_of(state, *more), (), state, network=False)
    print_diagnosis(result, [], as_json=False, verbose=verbose)
    return capsys.readouterr().out


@pytest.mark.parametrize("state", [KILLED, OFF, ENDPOINTS, OF_FIVE])
def test_each_screen_has_one_finding(state, capsys):
    report = report_of(state)
    result = summarize(report, (), state, network=False)
    label = attrgetter("remedy")
    console = [item.summary[0] for item in report_items(report, label)], finding_lines(report.findings, label)
    screens = [piped(capsys, state), "\n".join(diagnosis_page(result, [], (80, 24)).lines)]
    screens += ("\n".join("".join(span.text for span in line) for line in lines) for lines in console)
    for screen in screens:
        headings = screen.replace("minor warning", "")
        assert headings.count("warning") == 1 and "advice" not in headings and "1 tip" in screen, screen


def test_json_and_verbose_keep_all_findings(capsys):
    result = summarize(report_of(KILLED), (), KILLED, network=False)
    objects = {item["code"]: item for item in objects_of(result, [])}
    assert {"member-down", "no-failure-tolerance", "version-has-issues", "not-hardened"} <= objects.keys()
    lost = objects["no-failure-tolerance"]
    assert (lost["follows"], lost["cause"]) == (None, None) and "one more voter" in lost["details"][-1]
    assert result.exit_code == 6 and "advice: " in piped(capsys, KILLED, verbose=True)


def test_second_problem_and_unrelated_skipped_check_stay(capsys):
    output = piped(capsys, KILLED, warning(Code.SLOW_DISK, "n1 is slow"), not_checked("logs", "n1: denied"))
    assert "warning: disk latency" in output and "not checked: logs: n1: denied" in output
    assert "2 skipped checks (nodes, logs)" in piped(capsys, OFF, not_checked("logs", "n3: timeout"))


def test_dead_learner_does_not_explain_the_failure_tolerance():
    state = snapshot(READINGS, [member(1), member(2), member(3, is_learner=True)])
    assert Code.NO_FAILURE_TOLERANCE in [group.first.code for group in overview_of(findings(state)).risks]


@pytest.mark.parametrize(
    ("state", "safe"),
    [
        (ENDPOINTS, "bring the machine or the network of n3 back; start its etcd only if it still has"),
        (OFF, "bring n3 back"),
    ],
)
def test_safe_remedy_comes_before_the_removal(state, safe):
    manual = manual_of(overview_of(findings(state)).causes[0].first)
    assert manual.startswith(safe) and "remove" in manual


@pytest.mark.parametrize(
    ("nodes", "is_warned"),
    [([], True), ([node(1), node(2, RunState.STOPPED), node(3, RunState.STOPPED)], False)],
    ids=["plain endpoints", "etcdtui starts them"],
)
def test_outage_warns_of_a_start_without_data_unless_the_start_checks_it(nodes, is_warned):
    step = judge(snapshot([up(1), down(), down()], nodes=nodes)).next_step
    assert step.lossless[0].startswith("start ")
    assert ("do not start a member that has lost its data" in step.lossless) == is_warned


def test_member_that_its_peers_list_is_started_only_with_its_data(monkeypatch):
    monkeypatch.setattr(availability, "peers_see", lambda *_: True)
    (finding,) = availability.members(ENDPOINTS)
    assert "start it only if it still has its data" in manual_of(finding)


@pytest.mark.parametrize(("state", "is_folded"), [(OFF, True), (ENDPOINTS, False)])
def test_errors_about_a_peer_are_minor_only_if_it_is_known_to_be_dead(state, is_folded):
    line = 'prober detected unhealthy status, "remote-peer-id":"3"'
    seen = NodeEvidence(
        probes={member(3).peer_urls[0]: Probe(failed=Layer.TCP, error="timeout")},
        warnings=(LogGroup("key", LogTopic.PEERS, line, "", line, 9, state.wall_time, state.wall_time),),
    )
    clues = clues_of(state, ClusterFacts(), {"n1": seen}, ())
    assert [clue.is_minor for clue in clues] == [is_folded] * 2


def test_each_note_belongs_to_a_rule():
    assert NOTES.keys() <= {rule.name for rule in RULES}
