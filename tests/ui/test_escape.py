"""Esc followed immediately by another key, which reaches the console as Alt+key."""

import shutil
import subprocess
from pathlib import Path

import pytest
from textual.events import Key

from etcdtui.config.profiles import UiSettings
from etcdtui.ops.engine.action import Kind, Prompt
from etcdtui.ui.screens.action import Form
from etcdtui.ui.textual_patches.keyboard import KeyParser
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import ScriptedSession, healthy
from tests.ui.terminal import Terminal

SENT = {
    "\x1by": ["alt+y"], "\x1bY": ["alt+shift+y"], "\x1b\r": ["alt+enter"], "\x1b ": ["alt+space"],
    # Textual's own parser maps these to ctrl+right, ™ and ctrl+w.
    "\x1bf": ["alt+f"], "\x1b2": ["alt+2"], "\x1b\x7f": ["alt+backspace"],
    "\x1b[121;3u": ["alt+y"], "\x1b[27;3;121~": ["alt+y"], "\x1b[1;3A": ["alt+up"],
    # Followed immediately by another key or a terminal response.
    "\x1by\x1b[A": ["alt+y", "up"], "\x1b[\x1b[A": ["alt+left_square_bracket", "up"],
    "\x1b\x1b[A": ["escape", "up"],
    "\x1b[A": ["up"], "\x1bOP": ["f1"], "^": ["circumflex_accent"], "\x1b[1;2;3;4~j": ["j"],
}  # fmt: skip
"""Maps the bytes that terminals send to the expected keys."""


@pytest.mark.parametrize("sent", SENT)
def test_parser_keeps_the_alt_modifier(sent: str) -> None:
    assert [event.key for event in KeyParser().feed(sent) if isinstance(event, Key)] == SENT[sent]


@pytest.mark.slow
@pytest.mark.parametrize("where", ["terminal", "tmux"])
def test_esc_closes_a_review_whatever_is_typed_after_it(where: str, tmp_path: Path) -> None:
    """tmux waits half a second for the next key and then sends both together."""
    if where == "tmux" and not shutil.which("tmux"):
        pytest.skip("needs tmux")
    socket = tmp_path / "tmux"
    terminal = Terminal("tests.ui.child", "healthy", tmux=socket if where == "tmux" else None)
    try:
        terminal.order("begun")
        terminal.settle()
        terminal.keys("x")
        terminal.until(b"y: run")
        terminal.settle()
        if where == "tmux":
            terminal.keys("\x1b")
            terminal.pump(0.2)
            terminal.keys("y")
        else:
            # A cursor position report may arrive at the same moment.
            terminal.keys("\x1by\x1b[2;3R")
        terminal.settle()
        terminal.keys("y")
        terminal.settle()
        terminal.order("runs")
        assert terminal.replied.startswith(b"0 ")
    finally:
        if where == "tmux":
            subprocess.run(["tmux", "-S", socket, "kill-server"], check=False)
        terminal.close()


@pytest.mark.slow
async def test_alt_key_closes_a_form_but_still_works_as_a_binding() -> None:
    settings = UiSettings(keymap={"health": "alt+h"})
    async with console(ScriptedSession(healthy()), settings=settings) as (app, pilot):
        await pilot.press("alt+h")
        await shows(app, pilot, "Health check")
        await pilot.press("alt+h")
        await until(pilot, lambda: app.screen is app.main)
        answers: list[dict[str, str] | None] = []
        app.push_screen(Form("User", [Prompt("name", "name", Kind.TEXT, "", True, "")]), answers.append)
        await shows(app, pilot, "Enter: review")
        await pilot.press("a", "alt+h")
        await until(pilot, lambda: answers)
        assert answers == [None]
