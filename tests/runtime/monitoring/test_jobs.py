"""The retries and alerts of the recorder's own jobs."""

import json
import time
from contextlib import closing
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui import paths
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers import process_identity
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.monitoring import backoff, defrag_schedule
from etcdtui.runtime.monitoring.defrag_schedule import DefragRun, DefragSchedule
from etcdtui.runtime.monitoring.jobs import Job, Jobs
from etcdtui.tasks import Tasks
from tests.runtime.monitoring.receivers import keeping, told
from tests.support.consoles import session_on
from tests.support.etcd import free_ports
from tests.support.waiting import wait_until


def play(file, *errors, after=0.0):
    """Return the output of a recorder whose history has these results."""
    lines = []
    with closing(Jobs("prod", keeping(file)._replace(after=(("record", after),)), lines.append)) as jobs:
        for error in errors:
            jobs.update(Job.HISTORY, error)
    return lines


def test_short_failure_is_logged_and_pages_nobody(tmp_path):
    lines = play(tmp_path / "told", "", "disk full", "disk full", "", after=3600)
    assert lines == ["no history is kept: disk full", "the history is kept again"]
    assert not told(tmp_path / "told")


def test_lasting_failure_pages_and_resolves_once(tmp_path):
    play(tmp_path / "told", "disk full", "disk full", "", "")
    message = "etcdtui record: no history is kept: disk full"
    assert told(tmp_path / "told") == [("appeared", message), ("ended", message)]


@pytest.mark.parametrize(
    ("process", "sent"), [({"started": "earlier"}, 2), ({}, 1)], ids=["exited", "running"]
)
def test_only_the_alert_of_an_exited_recorder_is_resolved(tmp_path, process, sent):
    other = replace(process_identity.current(), **process)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(process_identity, "current", lambda: other)
        play(tmp_path / "told", "disk full")

    play(tmp_path / "told", "")
    assert len(told(tmp_path / "told")) == sent


def test_pause_doubles_up_to_its_limit(monkeypatch):
    clock = SimpleNamespace(now=0)
    monkeypatch.setattr(backoff, "time", SimpleNamespace(monotonic=lambda: clock.now))
    pauses = backoff.Backoff(1, 4)

    attempts = []
    for clock.now in range(12):
        if pauses.is_due:
            attempts.append(clock.now)
            pauses.fail()
    assert attempts == [0, 1, 3, 7, 11]


def test_failing_subscriber_hides_no_poll_from_the_others(tmp_path):
    seen = []
    with session_on(EndpointsProvider("lab", (f"127.0.0.1:{free_ports(1)[0]}",)), tmp_path) as session:
        unsubscribe = session.subscribe(lambda state: 1 / 0)
        session.subscribe(seen.append)
        wait_until(lambda: len(seen) > 1, "the later subscriber gets polls")
        assert "ZeroDivisionError" in session.subscriber_error

        unsubscribe()
        wait_until(lambda: not session.subscriber_error, "the error is gone")


@pytest.fixture
def session():
    """A fake session. It proves no defragmentation."""
    with Tasks("test") as tasks:
        yield SimpleNamespace(profile="prod", tasks=tasks, ready=True, state=lambda: None)


@pytest.mark.parametrize(
    ("outcome", "troubles"),
    [(Outcome.FAILED, [None, None, None, "no", ""]), (Outcome.REFUSED, [None, None, None, None, ""])],
)
def test_defragmentation_is_retried_and_only_repeated_failures_count(session, monkeypatch, outcome, troubles):
    seen = []

    def defragment(_session):
        seen.append(wait_until(lambda: schedules, "the schedule exists")[0].trouble)
        return DefragRun(outcome, "no") if len(seen) <= 3 else DefragRun(Outcome.DONE)

    monkeypatch.setattr(defrag_schedule, "defragment_if_needed", defragment)
    schedules = []
    schedules.append(DefragSchedule(session, 0.01, lambda _: None))
    wait_until(lambda: len(seen) >= 5, "five runs")
    assert seen[:5] == troubles


@pytest.mark.parametrize(("age", "remaining"), [(600, 3000), (-86_400, 3600)], ids=["restart", "wrong clock"])
def test_restart_continues_the_interval(session, age, remaining):
    record = json.dumps({"interval_started_at": time.time() - age})
    paths.save_record(paths.of_profile("defrag", "prod", ".json"), record)
    due_at = time.monotonic() + remaining

    schedule = DefragSchedule(session, 3600, pytest.fail)
    wait_until(lambda: schedule._due_at == pytest.approx(due_at, abs=100), "the rest of the interval")
