"""The history database that consoles record and read."""

import os
import signal
import sqlite3
import subprocess
import sys
import threading
import time
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.views.charts import sparkline
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.monitoring.history import UNCHANGED_RECORD_INTERVAL, History
from tests.support.consoles import session_on
from tests.support.etcd import free_ports, running
from tests.support.history import Written
from tests.support.waiting import wait_until
from tests.ui.scripted import healthy, leader_killed

NOW = 1_790_000_000.0


def at(state: ClusterState, second: float, fsync: float | None = None) -> ClusterState:
    measures = {row.endpoint: Measures(second, fsync=fsync) for row in state.rows}
    return replace(state, wall_time=NOW + second, taken_at=second, measures=measures)


@pytest.fixture
def history(tmp_path: Path) -> History:
    return Written(tmp_path / "state" / "prod.sqlite", pytest.fail)


def count(history: History) -> int:
    return int(history._db.execute("SELECT count(*) FROM snapshots").fetchone()[0])


def test_any_point_in_time_returns_the_state_at_that_time(history: History) -> None:
    for second in range(60):
        history.record(at(leader_killed() if 20 <= second < 23 else healthy(), second))
    for moment, wanted in (
        (19.9, healthy()),
        (20.0, leader_killed()),
        (22.5, leader_killed()),
        (59.0, healthy()),
    ):
        state = history.moment(NOW + moment)
        assert state is not None
        assert (state.rows, state.members, state.alarms) == (wanted.rows, wanted.members, wanted.alarms)
    assert history.moment(NOW - 1) is None
    # Only the two changes are stored, plus a periodic snapshot while nothing changes.
    assert count(history) <= 2 + 60 / UNCHANGED_RECORD_INTERVAL + 1


def test_consoles_share_the_history_without_duplicates(history: History) -> None:
    with_others = Written(history.file, pytest.fail)
    event = Event(NOW, "down", Severity.CRITICAL, "n1 down")

    def watch(one: History) -> None:
        for second in range(200):
            one.record(at(healthy(), second))
        one.note(event)

    threads = [threading.Thread(target=watch, args=(one,)) for one in (history, with_others)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    history.note(replace(event, wall_time=NOW + 1))
    assert history.events(NOW + 10) == (event,)
    assert count(history) <= 2 * 200 / UNCHANGED_RECORD_INTERVAL
    assert history.file.stat().st_mode & 0o077 == 0


def test_chart_shows_the_maximum_of_each_bucket(history: History) -> None:
    for second in range(0, 1000, 5):
        history.record(at(healthy(), second, fsync=0.5 if second == 400 else 0.001))
    key = healthy().rows[0].key
    values = history.charts(key, NOW + 999, 1000, 10)["fsync"]
    assert sorted(values, key=lambda value: value or 0) == [0.001] * 9 + [0.5]
    assert history.charts(key, NOW + 100_000, 1000, 10)["fsync"] == [None] * 10
    assert sparkline([None, 0, 1, 8]) == " ▁▂█"


def test_retention_keeps_recent_records_despite_a_clock_jump(
    history: History, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.runtime.monitoring.history.HISTORY_RETENTION_PERIOD", 600.0)
    monkeypatch.setattr("etcdtui.runtime.monitoring.history._PRUNE_INTERVAL", 0.0)
    for second in range(0, 600, 10):
        history.record(at(healthy(), second))
    # A record written while the clock was a year ahead must not expire the others.
    history.record(replace(at(healthy(), 601), wall_time=NOW + 365 * 86_400))
    assert history.moment(NOW + 10) is not None
    for second in range(610, 1200, 10):
        history.record(at(healthy(), second))
    assert history.moment(NOW + 400) is None
    assert history.moment(NOW + 700) is not None


def test_full_disk_stops_recording_but_not_reading(tmp_path: Path) -> None:
    messages: list[str] = []
    history = Written(tmp_path / "a.sqlite", messages.append)
    history._db.execute("PRAGMA max_page_count = 8")
    for second in range(0, 20_000, 11):
        history.record(at(healthy(5), second))
    assert len(messages) == 1
    assert "a.sqlite: database or disk is full" in messages[0]
    assert history.moment(NOW) is not None


@pytest.mark.slow
def test_recording_continues_once_the_disk_has_space(tmp_path: Path) -> None:
    history = Written(tmp_path / "a.sqlite", lambda _: None)
    history._db.execute("PRAGMA max_page_count = 8")
    for second in range(0, 20_000, 11):
        history.record(at(healthy(5), second))
    assert history.trouble

    history._db.execute("PRAGMA max_page_count = 10000")
    wait_until(lambda: history.record(at(healthy(5), 30_000)) or not history.trouble, "a retry works")
    assert history.moment(NOW + 30_000).wall_time == NOW + 30_000


@pytest.mark.parametrize("pattern", ["prod.sqlite", "*"])
def test_deleted_file_is_created_again(history: History, pattern: str) -> None:
    history.record(at(healthy(), 0))
    for file in history.file.parent.glob(pattern):
        file.unlink()

    history.record(at(healthy(), 1))
    assert History(history.file, pytest.fail).moment(NOW + 5).wall_time == NOW + 1


def test_blocked_database_does_not_block_the_caller(tmp_path: Path) -> None:
    history = History(tmp_path / "a.sqlite", pytest.fail)
    slow = sqlite3.connect(history.file, isolation_level=None)
    slow.execute("BEGIN EXCLUSIVE")
    for second in range(1000):
        history.record(at(healthy(), second))
    assert history._work.full()
    slow.execute("COMMIT")
    wait_until(history._work.empty, "all that waited is written", 30)
    history.record(at(healthy(), 2000))
    # Records that hit the two-second lock timeout were dropped, but recording continues.
    wait_until(lambda: getattr(history.moment(NOW + 2000), "wall_time", 0) == NOW + 2000, "it goes on", 30)


@pytest.mark.parametrize("made", ["file", "link", "text"])
def test_unusable_history_path_is_reported(tmp_path: Path, made: str) -> None:
    path = tmp_path / "state" / "prod.sqlite"
    if made == "file":
        path.parent.write_text("")
    else:
        path.parent.mkdir()
        if made == "link":
            path.symlink_to(tmp_path / "other")
        else:
            path.write_text("not a database" * 100)
    with pytest.raises(OSError, match="state"):
        History(path, pytest.fail)


def test_history_of_a_real_cluster_is_read_back(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        with session_on(EndpointsProvider("lab", cluster.urls), tmp_path) as session:
            session.keep_history()
            history = session.history
            assert history is not None
            wait_until(lambda: len(session.fresh(5).answers) == 3, "all answer")
            wait_until(lambda: history.moment(time.time()) is not None, "it was recorded")
            os.kill(cluster.procs[0].pid, signal.SIGKILL)
            wait_until(lambda: down(history.moment(time.time())) == 1, "its loss was recorded")
            assert down(next(history.changes(time.time())).state) == 0


def test_events_before_the_recording_began_are_recorded(tmp_path):
    """`record` starts its session before it opens the history, so the first poll can come first."""
    with session_on(EndpointsProvider("lab", (f"http://127.0.0.1:{free_ports(1)[0]}",)), tmp_path) as session:
        session.note(Severity.WARNING, "early")
        session.keep_history()
        session.note(Severity.WARNING, "late")

        def texts():
            return [event.text for event in session.history.events(time.time()) if event.kind == "action"]

        wait_until(lambda: "late" in texts(), "the later event is recorded")
        assert texts() == ["early", "late"]


def down(state: ClusterState | None) -> int:
    return sum(row.state is State.DOWN for row in state.rows) if state is not None else 0


def test_reading_a_closed_history_raises_provider_error(history: History) -> None:
    history.record(at(healthy(), 0))
    history.close()
    for read in (
        lambda: history.events(NOW),
        lambda: history.moment(NOW),
        lambda: history.charts("1", NOW, 60, 10),
    ):
        with pytest.raises(ProviderError, match=r"prod\.sqlite: "):
            read()


def test_old_history_file_is_migrated_and_a_newer_one_is_refused(tmp_path: Path) -> None:
    """The old file has no format version, fewer chart columns, and one unreadable record."""
    file = tmp_path / "old.sqlite"
    with sqlite3.connect(file) as old:
        old.execute(
            "CREATE TABLE measures (slot INTEGER, member TEXT, PRIMARY KEY (member, slot)) WITHOUT ROWID"
        )
        old.execute(
            "CREATE TABLE events (at REAL, text TEXT, data BLOB, PRIMARY KEY (at, text)) WITHOUT ROWID"
        )
        old.execute("INSERT INTO events VALUES (?, 'x', '{}')", (NOW - 5,))
    history = Written(file, pytest.fail)
    history.record(at(healthy(), 1, 0.5))
    assert history.moment(NOW + 1) is not None
    (event,) = history.events(NOW + 2)
    assert event.text == "1 record of the history cannot be read"
    history.close()
    with sqlite3.connect(file) as newer:
        newer.execute("PRAGMA user_version = 99")
    with pytest.raises(OSError, match=r"written by a newer etcdtui \(format 99\)"):
        History(file, pytest.fail)


def test_state_is_decoded_by_a_process_that_has_imported_nothing_else() -> None:
    script = """
from etcdtui.runtime.monitoring import history
print(history.decode(b'{"name": "prod"}', history.ClusterState).name)
"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=False)
    assert (done.stdout, done.stderr) == ("prod\n", "")
