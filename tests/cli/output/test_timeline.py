"""Tests the report's timeline on histories and audit logs with known times."""

from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from etcdtui.cli.commands.report import Report
from etcdtui.model.cluster import Activity, Alarm, Reading, RunState
from etcdtui.model.location import Location
from etcdtui.model.monitoring.measures import Measures
from etcdtui.ops.engine.records.audit import Phase, Record, members_of
from etcdtui.ops.shared.copies.successors import record_successor
from etcdtui.runtime.monitoring.audited_work import audited_work
from tests.model.build import CLUSTER, down, member, node, snapshot, up, url
from tests.support.history import Written

NOON = datetime(2027, 1, 1, 12, tzinfo=UTC).timestamp()


def cluster(*stopped, leader=1, **fields):
    leader = leader if len(stopped) < 2 else 0
    readings = [down(n) if n in stopped else up(n, leader, **fields) for n in (1, 2, 3)]
    nodes = [node(n, RunState.FAILED, detail="exited with 1") if n in stopped else node(n) for n in (1, 2, 3)]
    return snapshot(readings, nodes=nodes)


WHOLE = cluster()
OTHER = cluster(cluster_id=0xC2)


class Past:
    """Times are seconds after noon."""

    def __init__(self, history):
        self.history = history
        self.audit = []

    def watch(self, *periods, start=0):
        """Poll once a second in one session. Each period is a state and the time at which it ends."""
        second = first = start
        for state, end in periods:
            while second < end:
                self.history.record(replace(state, wall_time=NOON + second, seq=second - first + 1))
                second += 1

    def run(self, title, began, ended, before=WHOLE, after=WHOLE, outcome="done"):
        plan = f"plan{len(self.audit)}"
        head = Record(Phase.PLAN, "demo", "local", "demo", before.cluster_id, plan, title.split()[0], 1)
        lines = (
            (began, replace(head, call=title, members_before=members_of(before))),
            (began, replace(head, phase=Phase.BEGIN, step=1, members_before=members_of(before))),
            (ended, replace(head, phase=Phase.END, step=1, outcome=outcome, members_after=members_of(after))),
        )
        for at, line in lines:
            self.audit.append(line.to_json() | {"time": datetime.fromtimestamp(NOON + at, UTC).isoformat()})

    def report(self, now=WHOLE, at=300, since=-3600):
        now = replace(now, wall_time=NOON + at)
        return Report(now, self.history, NOON + since, works=audited_work(self.audit, "demo", now))

    def rows(self, *args, **options):
        table = "\n".join(self.report(*args, **options).lines()).split("## Timeline")[1].split("##")[0]
        table = table.replace("| 2027-01-01 ", "| ")
        return [line[2:-2].split(" | ") for line in table.splitlines() if line.startswith("| ")][1:]


@pytest.fixture
def past(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    with closing(Written(tmp_path / "h.sqlite", pytest.fail)) as history:
        yield Past(history)


def test_each_outage_has_one_row_with_its_times_cause_and_repair(past):
    past.watch((WHOLE, 25), (cluster(2), 40), (WHOLE, 100), (cluster(2, 3), 157), (WHOLE, 300))
    past.run("start-all", 150, 158, before=cluster(2, 3))
    past.run("compact", 200, 201)
    past.run("defrag", 210, 215, outcome="failed")
    one, both, *plans = past.rows()

    cause = "etcd on n2 was not running (exited with 1)"
    assert one == [
        "12:00:25",
        "12:00:40",
        "15s",
        "member n2 was out of service",
        cause,
        "nothing with etcdtui",
    ]
    assert both[:4] == ["12:01:40", "12:02:37", "57s", "OUTAGE: the cluster had no quorum (n2, n3 down)"]
    assert both[4:] == [f"{cause}; {cause.replace('n2', 'n3')}", "start-all"]
    assert [(row[3], row[5]) for row in plans] == [
        ("start-all", "done"),
        ("compact", "done"),
        ("defrag", "failed"),
    ]

    spans = [f["first"][11:19] for f in past.report().object()["findings"] if "n2 is down" in f["message"]]
    assert spans == ["12:00:25", "12:01:40"]


def test_outage_that_began_before_the_period_keeps_its_start(past):
    past.watch((WHOLE, 10), (cluster(3), 20), (WHOLE, 25), (cluster(2), 200), (WHOLE, 300))
    assert [row[:3] for row in past.rows(since=100)] == [["12:00:25", "12:03:20", "2m55s"]]


@pytest.mark.parametrize(("start", "clock"), [(41, "12:00:41"), (59, "12:00:59")])
def test_times_that_nobody_observed_are_ranges(past, start, clock):
    past.watch((WHOLE, 31))
    past.watch((cluster(2), start + 11), start=start)
    ((began, ended, length, *_),) = past.rows()
    assert began == f"not observed: between 12:00:30 and {clock}"
    assert ended.startswith("not observed: between ") and ended.endswith(" and 12:05:00")
    assert length == "at least 10s"

    (entry,) = past.report().object()["timeline"]
    assert (entry["start"], entry["end"], entry["is_ongoing"]) == (None, None, False)


def test_audit_log_alone_shows_an_outage_without_inventing_its_start(past):
    past.run("start n2", 60, 62, before=cluster(2))
    outage, _ = sorted(past.rows(), key=lambda row: row[3])
    assert outage[:3] == ["not observed: before 12:01:00", "12:01:02", "unknown"]
    assert outage[4:] == ["not recorded", "start n2"]


def test_outage_that_lasts_is_ongoing(past):
    past.watch((WHOLE, 25), (cluster(2), 300))
    assert [row[:3] for row in past.rows(cluster(2))] == [["12:00:25", "ongoing", "at least 4m35s"]]


def test_alarm_is_an_outage_of_writes(past):
    past.watch((WHOLE, 25), (replace(WHOLE, alarms=(Alarm(1, "NOSPACE"),)), 85), (WHOLE, 300))
    assert [row[2:4] for row in past.rows()] == [
        ["1m00s", "OUTAGE: the cluster refused writes (alarm NOSPACE)"]
    ]


def test_connecting_and_an_election_are_no_outages(past):
    connecting = replace(snapshot([Reading()] * 3), pending=("the first poll",))
    past.watch((connecting, 8), (WHOLE, 50), (cluster(leader=0), 52), (cluster(leader=2), 300))
    assert [row[3] for row in past.rows(cluster(leader=2))] == ["n2 became the leader"]


def test_lasting_lack_of_a_leader_is_an_outage(past):
    past.watch((WHOLE, 50), (cluster(leader=0), 80), (WHOLE, 300))
    assert [row[2:4] for row in past.rows()] == [["30s", "OUTAGE: the cluster had no quorum"]]


def test_lost_link_is_not_counted_as_an_outage(past):
    past.watch((WHOLE, 50), (snapshot([down(n, "timeout") for n in (1, 2, 3)]), 80), (WHOLE, 300))
    assert [entry["kind"] for entry in past.report().object()["timeline"]] == ["contact-outage"]


@pytest.mark.parametrize(("activity", "count"), [(Activity.STARTING, 1), (None, 2)])
def test_restart_is_no_outage_but_a_crash_during_a_plan_is(past, activity, count):
    away = cluster(2)
    rows = tuple(replace(row, activity=activity) if row.name == "n2" else row for row in away.rows)
    past.watch((WHOLE, 50), (replace(away, rows=rows), 60), (WHOLE, 300))
    past.run("restart", 48, 61)
    assert len(past.rows()) == count


def test_first_start_of_a_pod_is_no_outage(past):
    nodes = [node(1), node(2), node(3, RunState.STARTING, is_new=True)]
    past.watch((snapshot([up(1), up(2), down()], nodes=nodes), 20), (WHOLE, 300))
    assert past.rows() == []
    assert "| n3 " not in "".join(past.report().lines()).split("## Findings")[1]


@pytest.mark.parametrize(
    "now", [OTHER, replace(WHOLE, location=Location(uid="new"))], ids=["other ID", "same ID"]
)
def test_earlier_cluster_at_the_same_address_is_left_out(past, now):
    old = Location(uid="old")
    past.watch((replace(WHOLE, location=old), 25), (replace(cluster(2), location=old), 40))
    past.run("compact", 10, 11)
    assert past.rows(now) == []
    assert {f["first"] for f in past.report(now).object()["findings"]} == {"2027-01-01 12:05:00 UTC"}


def test_lost_data_does_not_hide_what_came_before(past):
    old = {"revision": 900, "raft_term": 7}
    past.watch((cluster(**old), 25), (cluster(2, **old), 40), (cluster(**old), 60))
    outage, loss = past.rows()
    assert outage[:2] == ["12:00:25", "12:00:40"] and "from revision 900 to 5" in loss[3]


def test_bootstrap_begins_the_timeline(past):
    past.watch((WHOLE, 25), (cluster(2), 40))
    past.run("bootstrap", 100, 110)
    assert [row[3] for row in past.rows()] == ["bootstrap"]


@pytest.mark.parametrize("proof", ["successor", "audit log", "revision"])
def test_restored_cluster_keeps_its_timeline(past, proof):
    past.watch((WHOLE, 25), (cluster(2), 40), (WHOLE, 60))
    now = cluster(cluster_id=0xC2, revision=5000) if proof == "revision" else OTHER
    if proof == "successor":
        record_successor([CLUSTER], 0xC2)
    if proof == "audit log":
        past.run("restore", 100, 110, after=now)
    assert past.rows(now)[0][:3] == ["12:00:25", "12:00:40", "15s"]


def test_plans_of_a_namesake_are_left_out(past):
    namesake = snapshot([up(7, 7, cluster_id=0xC2)], [replace(member(1), id=7)])
    past.run("compact", 10, 11)
    past.run("restore", 20, 30, before=namesake, after=namesake)
    past.audit.append({"profile": "demo", "plan": "edited", "phase": "end"})
    assert [row[3] for row in past.rows()] == ["compact"]


def test_compaction_with_ctl_is_listed_and_a_put_is_not(past):
    time = datetime.fromtimestamp(NOON, UTC).isoformat()
    for call in ("Put", "Compaction", "Compaction"):
        begin = Record(Phase.BEGIN, "demo", "local", "demo", None, "", call, 1, 1, f"{call} 7")
        for line in (begin, replace(begin, phase=Phase.END, outcome="done")):
            past.audit.append(line.to_json() | {"time": time})
    assert [(row[3], row[5]) for row in past.rows()] == [("Compaction 7", "done")] * 2


def test_defragmentation_by_another_tool_is_listed(past):
    past.watch((cluster(db_size=9_000_000), 125), (WHOLE, 300))
    assert [(row[0], "shrank from 9.0 MB" in row[3]) for row in past.rows()] == [("12:02:05", True)] * 3


def test_start_of_a_process_shows_an_unwatched_restart(past):
    now = replace(WHOLE, measures={url(2): Measures(100.0, "2", NOON + 77)})
    assert [(row[0], row[3]) for row in past.rows(now)] == [
        ("12:01:17", "etcd started on n2 while nobody watched")
    ]
