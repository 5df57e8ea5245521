"""Type-ahead: keys typed quickly never run a plan, and they reach the intended field."""

import os
from collections.abc import Iterator

import pytest
from textual.events import Key

from etcdtui.ops.engine.action import Kind, Prompt
from etcdtui.ui.screens.action import Form
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import ScriptedSession, healthy
from tests.ui.terminal import Terminal

TIMES = int(os.environ.get("HASTE", "1"))
"""Number of times each burst is typed. Use hundreds to find rare races."""
BURSTS = ["xyyyy\r\r", "ur\r", "jkxjy\ry\ryGcxyyyyyy"]


@pytest.fixture
def terminal() -> Iterator[Terminal]:
    """A console in a pty, with an interrupted plan."""
    opened = Terminal("tests.ui.child", "healthy", "left")
    try:
        opened.order("begun")
        opened.settle()
        yield opened
    finally:
        opened.close()


def runs(terminal: Terminal) -> int:
    terminal.order("runs")
    return int(terminal.replied.split()[0])


@pytest.mark.slow
def test_nothing_runs_before_its_review_was_visible(terminal: Terminal) -> None:
    for keys in BURSTS * TIMES:
        terminal.keys(keys)
        terminal.settle()
        assert not runs(terminal), keys
        for _ in range(3):
            terminal.keys("\x1b")
            terminal.settle(0.2)
    # Simulate a slow connection: the review has not reached the operator, who keeps typing.
    terminal.answers = False
    terminal.keys("x")
    terminal.until(b"\x1b[6n")
    for _ in range(3):
        terminal.keys("yy\r")
        terminal.pump(0.5)
    assert not runs(terminal)
    terminal.answer()
    terminal.until(b"y: run")
    terminal.keys("y")
    terminal.until(b"Done")
    assert runs(terminal) == 1


async def test_typed_ahead_keys_reach_the_right_fields() -> None:
    name, secret, role = (
        Prompt(word, word, kind, "", True, "")
        for word, kind in (("name", Kind.TEXT), ("password", Kind.SECRET), ("role", Kind.TEXT))
    )
    async with console(ScriptedSession(healthy())) as (app, pilot):
        answers: list[dict[str, str] | None] = []
        app.push_screen(Form("User", [name, secret, role]), answers.append)
        await shows(app, pilot, "Enter: review")
        keys = [*"adax", "backspace", "tab", *"s3cret", "tab", *"root", "enter", *"yyx"]
        for key in keys:
            app.post_message(Key(key, key if len(key) == 1 else None))
        await until(pilot, lambda: answers)
        assert answers == [{"name": "ada", "password": "s3cret", "role": "root"}]


async def test_quitting_asks_while_a_plan_runs() -> None:
    session = ScriptedSession(healthy())
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "running")
        await pilot.press("ctrl+q")
        await shows(app, pilot, "Stop n1 is still running", "y: quit after this step")
        await pilot.press("escape")
        await shows(app, pilot, "c: cancel after this step")
        await pilot.press("ctrl+q")
        await shows(app, pilot, "y: quit after this step")
        await pilot.press("y")
        assert app.is_running
        session.run_gate.set()
        await until(pilot, lambda: app.return_code is not None or not app.is_running)
    assert app.return_value == 0


async def test_opening_a_screen_while_quitting_does_not_crash() -> None:
    async with console(ScriptedSession(healthy())) as (app, _):
        app.exit(0)
        app.push_screen(Form("User", [Prompt("name", "name", Kind.TEXT, "", True, "")]))
    assert (app.return_code, app.return_value) == (0, 0)
