"""A review is brief until `d` is pressed, and a refusal stays until it is dismissed."""

from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.notes import effect
from etcdtui.ops.engine.answers import Lift
from etcdtui.ui.screens.action import Review
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy, quorum_lost, verdict


async def test_minor_notes_are_behind_d():
    session = ScriptedSession(healthy())
    plan = replace(session.prepare("scale"), notes=tuple(effect(f"note {n}") for n in range(5)))
    async with console(session, (80, 24)) as (app, pilot):
        app.push_screen(Review(plan, (), session.state()))
        text = await shows(app, pilot, "Data loss:", "Writes:", "Undo:", "d: details", "y: run")
        assert "note 4" not in text
        await pilot.press("d")
        await shows(app, pilot, "note 4")


async def test_effect_on_writes_follows_the_cluster():
    session = ScriptedSession(healthy())
    async with console(session, (80, 24)) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "Writes:    continue")
        session.feed(quorum_lost())
        await shows(app, pilot, "Writes:    already fail")


@pytest.mark.parametrize("words", [1, 150])
async def test_refusal_stays_until_escape(words):
    session = ScriptedSession(healthy())
    session.refuse = GuardRefused("why " * words + "the end")
    async with console(session, (80, 24)) as (app, pilot):
        app.NOTIFICATION_TIMEOUT = 0
        await pilot.press("x")
        await shows(app, pilot, "Refused", "the end")
        await pilot.press("j")
        await shows(app, pilot, "Refused", "the end")
        await pilot.press("escape")
        await until(pilot, lambda: "the end" not in screen_text(app))


async def test_intended_outage_is_confirmed_and_a_later_doubt_is_refused():
    session = ScriptedSession(healthy())
    plan = replace(session.prepare("scale"), action="restore")
    doubt = verdict(False, "quorum unknown", True)
    outage = replace(doubt, reason="0 of 3 voters", lift=Lift.CONFIRMATION)
    async with console(session, (80, 24)) as (app, pilot):
        app.push_screen(review := Review(plan, (outage,), session.state()))
        text = await shows(
            app, pilot, "To confirm the outage, type the cluster name (demo)", "Enter: continue"
        )
        assert "refused" not in text and "verride" not in text
        await pilot.press("y")
        assert not review.allowed
        await pilot.press("backspace", *"demo", "enter")
        await shows(app, pilot, "Enter: run")

        review.show_verdicts((doubt,))
        await shows(app, pilot, "✖ refused: quorum unknown", "To override")
        assert not review.allowed
