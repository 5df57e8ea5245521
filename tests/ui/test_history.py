"""Browsing history and metric charts in the console, using a history file on disk."""

import re
import time
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.state.events import Event, Severity
from tests.support.history import Written
from tests.ui.pilot import console, feed, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy, leader_killed


@pytest.fixture
def session(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ScriptedSession:
    """A session with one hour of history that contains a failure 30 minutes ago."""
    # No new sample arrives, so the last one would become stale while a test runs.
    monkeypatch.setattr("etcdtui.ui.screens.charts._STALE_AGE", 600.0)
    history, now = Written(tmp_path / "prod.sqlite", pytest.fail), time.time()
    for ago in range(3600, 0, -30):
        shot = leader_killed() if 1800 >= ago > 1700 else healthy()
        measures = {row.endpoint: Measures(-ago, fsync=0.004, memory=5e7) for row in shot.rows}
        history.record(replace(shot, wall_time=now - ago, taken_at=-ago, measures=measures))
    history.note(Event(now - 1800, "down", Severity.CRITICAL, "n1 down: connection refused"))
    return ScriptedSession(healthy(), history=history)


async def test_jump_to_last_failure_shows_history_and_blocks_actions(session: ScriptedSession) -> None:
    async with console(session, (120, 36)) as (app, pilot):
        await pilot.press("left_curly_bracket")
        text = await shows(app, pilot, "30m", "✖ down", "n1 down: connection refused")
        assert "Failure tolerance: 0" in text
        session.feed(healthy())
        await pilot.press("x")
        await shows(app, pilot, "You are viewing history", "✖ down")
        assert session.prepared == []
        await pilot.press("c")
        await shows(app, pilot, "▲ warning   members: n1 is down")
        await pilot.press("escape", "escape")
        text = await shows(app, pilot, "3 of 3 voters healthy", "No events yet")
        assert "ago" not in text
        await pilot.press("x")
        await until(pilot, lambda: session.prepared)


async def test_history_steps_back_and_forward_by_minutes(session: ScriptedSession) -> None:
    async with console(session) as (app, pilot):
        for pressed, shown in (("[", "1m"), ("[", "2m"), ("]", "1m")):
            await pilot.press({"[": "left_square_bracket", "]": "right_square_bracket"}[pressed])
            await shows(app, pilot, shown)
        # The clock keeps running, so the last step may be shorter than a minute.
        while (at := app.past.at) is not None:
            await pilot.press("right_square_bracket")
            await until(pilot, lambda at=at: app.past.at != at)  # type: ignore[misc]
        await pilot.press("left_curly_bracket")
        await shows(app, pilot, "30m")
        await pilot.press("left_curly_bracket")
        await shows(app, pilot, "The history begins here")


async def test_member_metrics_are_shown_as_charts(session: ScriptedSession) -> None:
    async with console(session, (120, 36)) as (app, pilot):
        await feed(pilot, session, healthy())
        await shows(app, pilot, "[m] Metrics of n1", "disk fsync p99", "4 ms")
        await pilot.press("m")
        await shows(app, pilot, "Metrics of n1  last 15 minutes", "disk fsync p99: 4 ms", "highest 50 MB")
        await pilot.press("minus", "right")
        await shows(app, pilot, "Metrics of n2  last hour")
        await pilot.press("escape")


async def test_charts_of_all_members_follow_the_cluster(session: ScriptedSession, monkeypatch) -> None:
    monkeypatch.setattr("etcdtui.ui.screens.charts._INTERVAL", 0.0)
    async with console(session) as (app, pilot):
        await pilot.press("m", "a")
        assert (await shows(app, pilot, "Metrics of all members", "50 MB")).count("50 MB") == 3
        session.feed(leader_killed())
        await until(pilot, lambda: re.search(r"memory +- +50 MB +50 MB", screen_text(app)))
        await pilot.press("a")
        await shows(app, pilot, "Metrics of n1")


async def test_dead_member_has_no_current_metrics(session: ScriptedSession) -> None:
    async with console(session, (120, 36)) as (app, pilot):
        await feed(pilot, session, healthy())
        await shows(app, pilot, "[m] Metrics of n1", "50 MB")

        await feed(pilot, session, leader_killed())
        assert "50 MB" not in await shows(app, pilot, "(not responding)", "memory")
        await pilot.press("m")
        await shows(app, pilot, "memory: 50 MB, ")


async def test_chart_pane_is_shown_before_any_metrics_arrive(tmp_path: Path) -> None:
    """Otherwise the panes below it would move when the first metrics arrive."""
    history = Written(tmp_path / "empty.sqlite", pytest.fail)
    session = ScriptedSession(healthy(), history=history)
    async with console(session, (120, 36)) as (app, pilot):
        await feed(pilot, session, healthy())
        await shows(app, pilot, "[m] Metrics of n1", "No metrics yet")


async def test_charts_update_when_new_metrics_are_recorded(session: ScriptedSession) -> None:
    async with console(session, (120, 36)) as (app, pilot):
        await feed(pilot, session, healthy())
        await shows(app, pilot, "memory", "50 MB")
        assert session.history is not None
        shot = healthy()
        measures = {row.endpoint: Measures(shot.taken_at, memory=9e7) for row in shot.rows}
        session.history.record(replace(shot, wall_time=time.time(), measures=measures))
        assert app._strip is not None
        app._strip._read = (app._strip._read[0], 0.0)
        await feed(pilot, session, healthy())
        await shows(app, pilot, "90 MB")


async def test_missing_history_shows_a_notice() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("left_square_bracket", "m")
        await shows(app, pilot, "No history is recorded")
