"""The console lists interrupted plans at the next launch, and resumes or undoes them through the normal
review.
"""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.model.notes import archived
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ui.screens.action import InterruptedScreen, Review
from etcdtui.ui.screens.main import MainScreen
from tests.ops.stored_args import step_args
from tests.ui.pilot import console, feed, shows, until
from tests.ui.scripted import ScriptedSession, before_first, healthy, interrupted

RESTART = interrupted("p1", "restart n2", "its console ended during step 2 of 3 (start [b]n2)")
SCALE = interrupted("p2", "scale to 5", "failed at step 4")


def left_session(*left: InterruptedPlan) -> ScriptedSession:
    return ScriptedSession(healthy(), left=left)


async def opened(app: Any, pilot: Any, session: ScriptedSession) -> str:
    await feed(pilot, session, healthy())
    await shows(app, pilot, "interrupted operation")
    assert isinstance(app.screen, MainScreen), "a panel that opens automatically would steal key presses"
    await pilot.press("u")
    return await shows(app, pilot, "Interrupted operations", "restart n2", "r: resume")


async def test_interrupted_plan_is_announced_once_and_resumed_through_review() -> None:
    session = left_session(RESTART)
    async with console(session) as (app, pilot):
        text = await opened(app, pilot, session)
        assert "start [b]n2" in text and "✔ stop n2" in text and "▶ start n2" in text
        await pilot.press("r")
        await until(pilot, lambda: isinstance(app.screen, Review))
        assert "finish: stop n2" in await shows(app, pilot, "y: run")
        assert session.executed == []
        await pilot.press("y")
        await shows(app, pilot, "Done")
        await pilot.press("escape")
        await feed(pilot, session, healthy())
        assert isinstance(app.screen, MainScreen)


@pytest.mark.slow
async def test_failed_plan_offers_resume(monkeypatch) -> None:
    session = left_session(RESTART)
    monkeypatch.setattr(
        session, "execute", lambda plan, **_: Result(plan, Outcome.FAILED, "no start", 1, can_resume=True)
    )
    async with console(session) as (app, pilot):
        await opened(app, pilot, session)
        await pilot.press("u")
        await shows(app, pilot, "undo: stop n2", "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Press r to review and resume", "no start", "r: resume")
        await pilot.press("r")
        await shows(app, pilot, "finish: stop n2", "y: run")


async def test_interrupted_plan_is_announced_even_if_no_member_responds() -> None:
    """A bootstrap that was interrupted before starting etcd has no member that could respond."""
    session = left_session(RESTART)
    async with console(session) as (app, pilot):
        await feed(pilot, session, before_first())
        assert isinstance(app.screen, MainScreen)
        session.waited = True
        session.feed(before_first())
        await shows(app, pilot, "1 interrupted operation")


@pytest.mark.slow
async def test_interrupted_plans_can_be_postponed_selected_undone_and_dismissed() -> None:
    session = left_session(RESTART, SCALE)
    async with console(session) as (app, pilot):
        await opened(app, pilot, session)
        await pilot.press("escape")
        await until(pilot, lambda: isinstance(app.screen, MainScreen))
        await pilot.press("u")
        await until(pilot, lambda: isinstance(app.screen, InterruptedScreen))
        await shows(app, pilot, "▸ scale to 5", "failed at step 4")
        await pilot.press("j")
        await shows(app, pilot, "▸ restart n2")
        await pilot.press("u")
        await shows(app, pilot, "undo: stop n2", "y: run")
        await pilot.press("escape", "u")
        await shows(app, pilot, "▸ scale to 5")
        await shows(app, pilot, "interrupted: scale to 5 · u: resume")
        await pilot.press("D")
        await until(pilot, lambda: session.left == (RESTART,))
        await until(pilot, lambda: app.main.interrupted == "")


async def test_message_is_shown_when_there_are_no_interrupted_plans() -> None:
    session = left_session()
    async with console(session) as (app, pilot):
        await feed(pilot, session, healthy())
        await pilot.press("u")
        await shows(app, pilot, "No interrupted operations")


async def test_dismissing_a_plan_with_archived_data_needs_confirmation() -> None:
    entry = RESTART.entry
    steps = (replace(entry.plan.steps[0], args=step_args("data.shelve")), *entry.plan.steps[1:])
    states = (replace(entry.states[0], notes=(archived("n2", "/a/n2-p1"),)), *entry.states[1:])
    moved = replace(RESTART, entry=replace(entry, plan=replace(entry.plan, steps=steps), states=states))
    session = left_session(moved)
    async with console(session) as (app, pilot):
        await opened(app, pilot, session)
        await pilot.press("D")
        await shows(app, pilot, "the old data of n2 is archived in /a/n2-p1", "y: dismiss")
        await pilot.press("escape")
        await until(pilot, lambda: isinstance(app.screen, MainScreen))
        assert session.left == (moved,)
        await pilot.press("u")
        await shows(app, pilot, "r: resume")
        await pilot.press("D")
        await shows(app, pilot, "y: dismiss")
        await pilot.press("y")
        await until(pilot, lambda: session.left == ())
