"""Recent elections and restarts as evidence. `test_recent_events.py` proves etcd's logs and metrics."""

from dataclasses import replace

import pytest

from etcdtui.cli.output.diagnosis import summarize
from etcdtui.cli.output.diagnosis_page import diagnosis_page
from etcdtui.etcd.elections import read_leaders
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.findings.base import ok, problem, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import HealthReport
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.observed.elections import LeaderSeen, OwnWork
from etcdtui.model.observed.evidence import Start
from etcdtui.model.observed.facts import DAY, ClusterFacts
from etcdtui.model.state.events import Severity
from etcdtui.ui.rendering.health_report import report_items
from tests.model.build import snapshot, up, url
from tests.model.findings.evidence import NOW, incident

N3 = frozenset({"n3"})


def start(age, **fields):
    return Start(began_at=NOW - age, ready_at=NOW - age, member_id="3", **fields)


def from_logs(*findings, work=(), **of_n3):
    case = incident(readings=[up(1), up(2), up(3)], **of_n3)
    state = replace(case.state, wall_time=NOW)
    return [clue.line(NOW) for clue in clues_of(state, case.facts, case.evidence, findings, work)]


def from_metrics(term, *members, work=(), version="3.5.1"):
    """Each member is its uptime, the leaders that it has seen, and the peers that it has lost."""
    state = snapshot([up(n, raft_term=term, version=version) for n in (1, 2, 3)])
    measures = {
        url(n): Measures(state.taken_at, started=NOW - age, leaders_seen=seen, lost_peers=frozenset(lost))
        for n, (age, seen, lost) in enumerate(members, 1)
    }
    state = replace(state, wall_time=NOW, measures=measures)
    return [clue.line(NOW) for clue in clues_of(state, ClusterFacts(), {}, (), work)]


def test_restarts_of_the_last_hour_are_counted():
    starts = [start(9000), start(5000), start(300), start(40, follows_shutdown=True)]
    assert from_logs(starts=starts) == ["n3 restarted 2 times, 5m00s to 40s ago: after a normal shutdown"]
    assert from_logs(warning(Code.MEMBER_RESTARTED, "", about=["n3"]), starts=starts) == []


def test_first_start_and_its_retries_are_quiet():
    assert from_logs(starts=[start(50, had_data=False), start(40, is_unused=True)]) == []


def test_own_restart_is_quiet_but_a_crash_just_after_it_is_not():
    work = [OwnWork(NOW - 50, NOW - 41, N3)]
    assert from_logs(starts=[start(9000), start(45)], work=work) == []
    assert from_logs(starts=[start(9000), start(45), start(40)], work=work) == [
        "n3 restarted 40s ago: its earlier run logged no shutdown"
    ]


def test_work_on_another_member_explains_no_restart():
    assert from_logs(starts=[start(9000), start(45)], work=[OwnWork(NOW - 50, NOW, frozenset({"n1"}))])


def test_launch_of_a_local_member_is_quiet():
    assert from_logs(starts=[start(900), start(45)], launched_at=NOW - 45.2) == []
    assert from_logs(starts=[start(900), start(45)], launched_at=NOW - 900.2)


def test_elections_name_the_leaders_unless_they_are_planned():
    leaders = (LeaderSeen(NOW - 900, 2, "1"), LeaderSeen(NOW - 300, 3, "2", "1"))
    leaders += (LeaderSeen(NOW - 40, 4, "1", "2"),)
    assert from_logs(leaders=leaders[:1]) == []
    assert from_logs(leaders=leaders) == ["leader election 2 times, 5m00s to 40s ago: last n2 → n1 in term 4"]
    assert from_logs(leaders=leaders, work=[OwnWork(NOW - 301, NOW - 299, frozenset())]) == [
        "leader election 40s ago: n2 → n1 in term 4"
    ]


@pytest.mark.parametrize(
    ("messages", "replaced"),
    [
        (["elected leader a at term 2"], ""),
        (["lost leader a at term 2", "elected leader a at term 2"], ""),
        (["lost leader a at term 2", "elected leader b at term 3"], "a"),
        (["changed leader from a to b at term 3"], "a"),
        (["lost leader c at term 2", "elected leader c at term 3"], "c"),
    ],
)
def test_member_that_only_finds_its_leader_proves_no_election(messages, replaced):
    (seen,) = read_leaders(f"raft2001/09/09 01:46:40 INFO: raft.node: c {text}" for text in messages)
    assert (seen.at, seen.replaced) == (NOW, replaced)


def test_election_is_read_from_the_journal_of_etcd_3_4():
    (seen,) = read_leaders(
        ["2001-09-09T01:46:40+0000 n1 etcd[5]: raft.node: c changed leader from a to b at term 3"]
    )
    assert seen == LeaderSeen(NOW, 3, "b", "a")


def test_key_in_a_logged_request_is_no_election():
    line = '{"msg":"slow","request":"key:\\"raft.node: c changed leader from a to b at term 3\\""}'
    assert read_leaders([line]) == ()


def test_metrics_of_a_new_cluster_and_of_a_new_member_are_quiet():
    assert from_metrics(2, (90, 1, ""), (60, 1, ""), (30, 1, "")) == []
    assert from_metrics(20, (90, 1, ""), (60, 1, ""), (30, 1, ""), version="3.4.1") == []
    assert from_metrics(7, (DAY, 1, ""), (DAY, 1, ""), (30, 1, "")) == []


def test_metrics_show_a_restart():
    (line,) = from_metrics(2, (DAY, 1, "3"), (DAY, 1, "3"), (30, 1, ""))
    assert line.startswith("n3 restarted 30s ago")
    (line,) = from_metrics(3, (30, 1, ""), (30, 1, ""), (30, 1, ""))
    assert line.startswith("n1, n2, n3 started 30s ago")


def test_metrics_count_elections_in_the_shortest_known_period():
    members = (9 * DAY, 3, ""), (9 * DAY, 3, ""), (600, 3, "")
    assert from_metrics(6, *members) == [
        "leader election 2 times: at some time in the last 10m00s; n1 leads now"
    ]
    assert from_metrics(6, *members, work=[OwnWork(NOW - 9, NOW - 8, frozenset())] * 2) == []


def test_own_restart_of_a_member_hides_no_election_that_it_has_counted():
    work = [OwnWork(NOW - 63, NOW - 61, frozenset()), OwnWork(NOW - 60.5, NOW - 58, N3)]
    assert from_metrics(3, (DAY, 2, "3"), (DAY, 2, "3"), (60, 1, ""), work=work) == []
    assert from_metrics(3, (DAY, 2, "3"), (DAY, 2, "3"), (60, 2, ""), work=work) == [
        "leader election: at some time in the last 1m00s; n1 leads now"
    ]


def test_undated_election_is_shown_unless_the_metrics_prove_that_it_is_old():
    assert from_metrics(3, (DAY, 2, ""), (DAY, 2, ""), (DAY, 2, ""))
    assert from_metrics(3, (DAY, 2, ""), (DAY, 2, ""), (7200, 1, "")) == []


def test_news_fit_a_crowded_first_screen_and_change_no_exit_code():
    news = [Clue(ClueKind.RESTART, (f"n{n}",), "after a normal shutdown", n, last=NOW - 9) for n in (1, 2, 3)]
    news.append(Clue(ClueKind.ELECTION, ("n1",), "n2 → n1 in term 4", last=NOW - 9))
    others = [Clue(ClueKind.LOG, ("n1",), "word " * 50 + str(n)) for n in range(5)]
    tips = [problem(Severity.ADVICE, f"tip {n}", "word " * 30, manual=f"step {n}") for n in range(3)]
    passed = [ok(f"check number {n}", "") for n in range(16)]
    report = HealthReport((), (*tips, *passed), NOW, clues=(*others, *news))

    result = summarize(report, (), snapshot([up(1), up(2), up(3)]), network=False)
    lines = diagnosis_page(result, [], (80, 24)).lines
    assert result.exit_code == 0 and len(lines) <= 22
    assert all(f"evidence: {clue.line(NOW)}" in lines for clue in news)

    headings = ["".join(span.text for span in item.summary[0]) for item in report_items(report, str)]
    assert all(f"· evidence  {clue.line(NOW)}" in headings for clue in news)
