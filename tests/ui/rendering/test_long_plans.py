"""A plan with many steps stays short in its review and in the timeline."""

import threading
from dataclasses import replace

import pytest

from etcdtui.model.state.events import Event, Severity, fold_plans
from etcdtui.ops.engine.plan import Step
from etcdtui.ui.rendering.review_lines import grouped_steps
from etcdtui.ui.screens.action import ProgressPanel, Review
from etcdtui.ui.widgets.listing import text_of
from tests.ops.stored_args import step_args
from tests.ui.pilot import console, shows
from tests.ui.scripted import ScriptedSession, healthy, verdict

PLANNED = (
    ("node.stop", "n1", "stop n1"),
    ("node.stop", "n10", "stop n10"),
    ("member.add", "n10", "add n10"),
    ("node.start", "n10", "start n10"),
    ("leader.move", None, "move from n1 to n2"),
    ("hash.compare", None, "compare"),
    ("node.start", "n1", "start n1"),
)
STEPS = tuple(
    Step(step_args(verb, node=node), title, f"call {n}", commands=(f"script {n}",))
    for n, (verb, node, title) in enumerate(PLANNED, 1)
)


def test_steps_are_grouped_without_changing_their_order():
    assert list(map(text_of, grouped_steps(STEPS, healthy().rows))) == [
        "1-2. stop n1, then n10",
        "3-4. n10: add n10 → start n10",
        "5. move from n1 to n2",
        "6. compare",
        "7. start n1",
    ]


@pytest.mark.parametrize(
    ("passes", "hint", "keys"), [(True, "d", ["d"]), (False, "Tab, then d", ["tab", "d"])]
)
async def test_review_shows_the_calls_on_request(passes, hint, keys):
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(
            Review(replace(session.prepare("scale"), steps=STEPS), [verdict(passes, "quorum", True)])
        )
        assert "call 1" not in await shows(app, pilot, f"· {hint}: details", "Esc: cancel")
        await pilot.press(*keys)
        await shows(app, pilot, "call 1", "script 1", "call 3")


def test_failures_and_recoveries_during_a_plan_are_not_folded():
    events = started, joined, down, elected, up, failed, done = [
        Event(1, "action", Severity.OK, "started", plan="p"),
        Event(2, "up", Severity.OK, "n4 is up", 4, "p"),
        Event(3, "down", Severity.CRITICAL, "n1 down", 1, "p"),
        Event(4, "leader", Severity.OK, "n2 leads", 2, "p"),
        Event(5, "up", Severity.OK, "n1 is up", 1, "p"),
        Event(6, "node", Severity.WARNING, "n3 failed", plan="p"),
        Event(7, "action", Severity.OK, "done", plan="p"),
    ]
    assert fold_plans(events) == [
        (down, []),
        (elected, []),
        (up, []),
        (failed, []),
        (done, [started, joined]),
    ]
    assert fold_plans(events[:2]) == [(started, [joined])]
    assert fold_plans([joined]) == [(joined, [])]
    note = replace(joined, kind="provider")
    lost = replace(note, severity=Severity.WARNING)
    assert fold_plans([note, done]) == [(done, [note])]
    assert fold_plans([lost, note, done]) == [(lost, []), (note, []), (done, [])]


async def test_timeline_entry_opens_and_the_filter_finds_folded_events():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        for kind, text in (("action", "grow: started"), ("member", "n4 promoted"), ("action", "grow: done")):
            session.note(Severity.OK, text, kind, "p")
        assert "n4" not in await shows(app, pilot, "grow: done  ▸ 2 events")
        await pilot.press("3", "enter")
        await shows(app, pilot, "│ n4 promoted", "⏎ fold/unfold")
        await pilot.click("#timeline", offset=(15, 0))
        assert "n4" not in await shows(app, pilot, "▸ 2 events")
        await pilot.press("slash", "4")
        await shows(app, pilot, "● n4 promoted")


async def test_current_step_and_outcome_of_a_long_plan_stay_visible():
    session = ScriptedSession(healthy())
    plan = replace(session.prepare("scale"), steps=STEPS * 5, title="long " * 20)
    async with console(session) as (app, pilot):
        await app.push_screen(panel := ProgressPanel(plan, threading.Event()))
        panel.advance(33, "1.0 MB of 4.0 MB", fraction=0.25)
        await shows(app, pilot, "33 of 35 steps done", "▶ compare", " █████░")
        panel.finish(session.execute(plan))
        await shows(app, pilot, "…: Done")
