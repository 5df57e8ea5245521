"""The form that an action shows before its review: defaults, validation, and returning to it."""

import pytest

from etcdtui.errors import UsageError
from etcdtui.ui.screens.action import Form, Review
from tests.ui.pilot import SIZES, console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy


@pytest.mark.slow
@pytest.mark.parametrize("size", SIZES)
async def test_form_opens_first_if_a_field_is_required(size: tuple[int, int]) -> None:
    session = ScriptedSession(healthy())
    async with console(session, size) as (app, pilot):
        await pilot.press("S")
        text = await shows(app, pilot, "Scale", "Voters", "how many there shall be", "Pause", "5s", "learner")
        assert "n1" in text and session.prepared == []
        await pilot.press("backspace", "3", "tab", "tab", "right", "enter")
        await until(pilot, lambda: isinstance(app.screen, Review))
        assert session.options == [{"voters": "3", "pause": "5s", "how": "voter"}]
        await pilot.press("y")
        await shows(app, pilot, "Done")


@pytest.mark.slow
async def test_invalid_value_is_reported_and_can_be_corrected() -> None:
    session = ScriptedSession(healthy(), refuse=UsageError("Voters: expected a whole number, got 'x[/]'"))
    async with console(session) as (app, pilot):
        await pilot.press("S")
        await shows(app, pilot, "Voters")
        await pilot.press("backspace", "x", "enter")
        text = await shows(app, pilot, "expected a whole number, got 'x[/]'")
        assert isinstance(app.screen, Form) and "learner" in text
        session.refuse = None
        await pilot.press("backspace", "7", "enter")
        await until(pilot, lambda: isinstance(app.screen, Review))
        assert session.options[-1]["voters"] == "7"


async def test_optional_fields_are_opened_from_the_review() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("O")
        await shows(app, pilot, "o: options", "y: run")
        assert session.options == [{}]
        await pilot.press("o")
        await shows(app, pilot, "Pause", "between two nodes")
        await pilot.press("backspace", "backspace", "9", "s", "enter")
        await until(pilot, lambda: isinstance(app.screen, Review))
        assert session.options[-1] == {"pause": "9s"}


async def test_closing_the_form_cancels_the_action() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("S")
        await shows(app, pilot, "Voters")
        await pilot.press("escape", "x")
        await shows(app, pilot, "Stop n1?")
        assert [action for action, _ in session.prepared] == ["stop-node"]
        assert "Voters" not in screen_text(app)
