"""Stored data that cannot be read is reported, kept, and never taken for absent."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from etcdtui import paths
from etcdtui.cli import main
from etcdtui.cli.commands.report import Report
from etcdtui.config.profiles import OnFinding, Snapshots
from etcdtui.errors import ProviderError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.records import last_seen
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.backups.catalog import backups_in
from etcdtui.ops.shared.backups.lineage import lost_writes
from etcdtui.ops.shared.backups.snapshots import SnapshotError, SnapshotStatus
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.checks.only_copy import check_records_readable
from etcdtui.runtime.diagnosis import held_before, sources
from etcdtui.runtime.keys.revisions import revision_at
from etcdtui.runtime.monitoring.history import History
from etcdtui.tasks import Tasks
from tests.ops.reviews import review, reviewed
from tests.ops.stored_args import step_args
from tests.ops.worlds import CLUSTER, simple
from tests.support.consoles import cluster, console, do, done, ready
from tests.support.fake import FakeProvider
from tests.support.waiting import wait_until

STATE = simple(3)
GUARDING = (f"held/{STATE.name}.json", f"members/{CLUSTER:x}.json")
OTHERS = ("findings/prod.json", "snapshots/prod.json", f"revisions/{CLUSTER:x}.json")


def store(name, text):
    paths.save_record(file := paths.state_dir() / name, text)
    return file


@pytest.mark.parametrize("text", ["", "[]", '{"a": 1}', '{"format": 2}'])
@pytest.mark.parametrize("name", GUARDING)
def test_record_of_earlier_data_is_reported_and_not_overwritten(name, text):
    assert held_before.unreadable(STATE) == []
    file = store(name, text)
    last_seen.remember(STATE)
    held_before.advance(STATE, held_before.load(STATE))
    assert file.read_text() == text
    for state in (STATE, ClusterState(STATE.name)):
        (problem,) = held_before.unreadable(state)
        assert str(file) in problem


@pytest.mark.parametrize("name", [*GUARDING, *OTHERS])
def test_diagnosis_names_the_file_that_it_could_not_open(name, monkeypatch):
    (file := paths.state_dir() / name).mkdir(parents=True)
    local = [source for source in sources.SOURCES if source.check in ("records", "alerts", "restored data")]
    monkeypatch.setattr(sources, "SOURCES", local)
    session = SimpleNamespace(
        tasks=Tasks("test"),
        profile="prod",
        on_finding=OnFinding(command=("true",)),
        snapshots=Snapshots(every=60),
    )
    (finding,) = sources.gather(session, STATE)
    assert finding.severity is Severity.NOT_CHECKED
    assert f"{file}: Is a directory" in finding.message


@pytest.mark.parametrize(
    ("verb", "down", "refusals", "warnings"),
    [
        ("member.remove", (3,), 1, 0),
        ("member.remove", (), 0, 1),
        ("snapshot.save", (3,), 0, 1),
        ("wait", (3,), 0, 0),
    ],
)
def test_only_plans_that_endanger_unseen_data_are_refused(verb, down, refusals, warnings):
    plan = Plan("1", "any", "", STATE.name, CLUSTER, (Step(step_args(verb), "", ""),))
    state = simple(3, down)
    plan = reviewed(
        plan, Request(state, FakeProvider()), check_records_readable, unreadable_records=("damaged",)
    )
    assert (sum(not verdict.ok for verdict in review(plan, state)), len(plan.notes)) == (
        refusals,
        warnings,
    )


@pytest.mark.slow
def test_start_needs_an_override_while_the_last_seen_state_is_damaged(tmp_path):
    with cluster(tmp_path / "c", 1) as provider:
        with console(provider, tmp_path) as session:
            file = store(f"members/{ready(session, 1).cluster_id:x}.json", "")
            done(do(session, "stop-node", "n1", override="demo"))
        with console(provider, tmp_path) as session:
            result = do(session, "start-node", "n1")
            assert result.outcome is Outcome.REFUSED and f"{file} is damaged" in result.message
            done(do(session, "start-node", "n1", override="demo"))
            wait_until(lambda: any(str(file) in e.text and not e.plan for e in session.events()), "a warning")


@pytest.mark.parametrize("data", [b"damaged", None])
def test_report_counts_unreadable_states(tmp_path, data):
    with closing(History(tmp_path / "h.sqlite", pytest.fail)) as history:
        with closing(sqlite3.connect(history.file, isolation_level=None)) as database:
            database.execute("INSERT INTO snapshots VALUES (?, 1, ?)", (STATE.wall_time, data))
        assert "1 record of the history cannot be read" in "".join(
            Report(STATE, history, STATE.wall_time - 60).lines()
        )
        with pytest.raises(ProviderError, match="cannot be read"):
            history.moment(STATE.wall_time)


def test_unreadable_finished_plan_is_reported_once():
    file, plans = store("plans/finished/a.json", ""), PlanStore(paths.plans_dir())
    assert plans.finished() == plans.finished() == ()
    assert [str(file) in problem for problem in plans.problems] == [True]


@pytest.mark.parametrize("text", ["", '{"by": "etcdtui"}', '{"by": "etcdtui", "format": 2}'])
def test_retention_stops_at_a_record_that_may_show_a_loss(tmp_path, capsys, text):
    record = json.loads((Path(__file__).parents[1] / "released/b8a8d818/snapshot.json").read_text())
    for number, revision in enumerate((100, 2, 200), 1):
        (tmp_path / f"{number}.db.age").write_text("x")
        own = {**record, "number": number, "revision": revision, "stored": 1}
        (tmp_path / f"{number}.db.age.json").write_text(text if revision == 2 else json.dumps(own))
    with pytest.raises(SnapshotError, match=r"2\.db\.age\.json cannot be read"):
        SnapshotStore.at(tmp_path).prune("3.db.age", 1, 0, 0)
    assert (tmp_path / "1.db.age").exists()
    assert [own.name for own in backups_in(str(tmp_path)) if own.record_problem] == ["2.db.age"]
    assert main(["snapshot", "list", str(tmp_path), "-o", "json"]) == 0
    output = capsys.readouterr()
    assert len(json.loads(output.out)) == 2 and "2.db.age.json cannot be read" in output.err


def test_restore_warns_about_a_damaged_record_but_not_about_a_missing_one(tmp_path):
    def notes():
        return set(lost_writes(STATE, tmp_path / "a.db", SnapshotStatus(1, ""), None, {}))

    without = notes()
    (tmp_path / "a.db.json").write_text("{")
    (added,) = notes() ^ without
    assert "a.db.json cannot be read" in added.text


def test_audit_counts_its_unreadable_lines(capsys):
    store("audit.jsonl", '{"step": 1}\n{"st\n\n7\n{"step": 2}\n')
    assert main(["audit", "-o", "json"]) == 0
    output = capsys.readouterr()
    assert len(json.loads(output.out)) == 2 and "2 unreadable lines, first at line 2" in output.err


def test_damaged_history_gives_no_revision():
    store("history/prod.sqlite", "damaged" * 100)
    with pytest.raises(UsageError, match="cannot read the history"):
        revision_at("prod", 1.0)
