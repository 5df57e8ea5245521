"""Ctrl+C and Ctrl+Z have their usual effect in a terminal."""

import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from etcdtui.config.profiles import UiSettings
from etcdtui.polling import wait_until
from etcdtui.ui import input as input_module
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "text"),
    [("x", "y: run"), ("S", "Enter: review"), ("c", "Health"), ("e", "Audit"), ("colon", "Esc")],
)
async def test_ctrl_c_closes_a_screen_and_then_quits(key: str, text: str) -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press(key)
        await until(pilot, lambda: app.screen is not app.main and text in screen_text(app))

        await pilot.press("ctrl+c")
        await until(pilot, lambda: app.screen is app.main)
        assert app.return_code is None and not app.busy and not session.executed

        await pilot.press("ctrl+c")
        await until(pilot, lambda: app.return_code is not None)
    assert app.return_value == 0


async def test_ctrl_c_cancels_a_plan_and_a_second_one_offers_to_quit() -> None:
    session = ScriptedSession(healthy())
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "c: cancel after this step")

        await pilot.press("ctrl+c")
        await shows(app, pilot, "Cancelling after this step")
        await pilot.press("ctrl+c")
        await shows(app, pilot, "Q: quit now")
        await pilot.press("ctrl+c")

        session.run_gate.set()
        await shows(app, pilot, "Stop n1: Cancelled")


@pytest.mark.parametrize("key", ["ctrl+c", "ctrl+z"])
async def test_key_of_the_keymap_keeps_its_meaning(key: str) -> None:
    async with console(ScriptedSession(healthy()), settings=UiSettings(keymap={"health": key})) as (
        app,
        pilot,
    ):
        await pilot.press(key)
        await shows(app, pilot, "Health check")


async def test_ctrl_z_suspends_except_while_a_plan_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    suspended = []
    monkeypatch.setattr(input_module, "suspend", suspended.append)
    session = ScriptedSession(healthy())
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("ctrl+z")
        await until(pilot, lambda: suspended)

        await pilot.press("y")
        await shows(app, pilot, "c: cancel after this step")
        await pilot.press("ctrl+z")
        await shows(app, pilot, "Not suspended: a plan is running")
        session.run_gate.set()
    assert len(suspended) == 1


Tmux = Callable[..., str]
CONSOLE = shlex.join([sys.executable, "-m", "tests.ui.scripted"])


@pytest.fixture
def tmux() -> Iterator[Tmux]:
    if not shutil.which("tmux"):
        missing("tmux", "install it")

    with tempfile.TemporaryDirectory() as directory:

        def run(*words: str) -> str:
            command = ["tmux", "-u", "-f", "/dev/null", "-S", f"{directory}/tmux", *words]
            return subprocess.run(
                command, cwd=Path(__file__).parents[2], capture_output=True, text=True
            ).stdout

        yield run
        run("kill-server")


def sees(tmux: Tmux, text: str) -> None:
    assert wait_until(lambda: text in tmux("capture-pane", "-p"), scaled_timeout(20), 0.05), tmux(
        "capture-pane", "-p"
    )


@pytest.mark.slow
def test_shell_gets_the_terminal_back_also_through_a_parent_such_as_make(tmux: Tmux) -> None:
    tmux("new-session", "-d", "HISTFILE= LC_ALL=C.UTF-8 bash --norc")
    tmux("send-keys", shlex.join(["sh", "-c", f"{CONSOLE}; true"]), "Enter")
    sees(tmux, "3 of 3 voters healthy")

    tmux("send-keys", "C-z")
    sees(tmux, "Stopped")

    tmux("send-keys", "fg", "Enter")
    sees(tmux, "3 of 3 voters healthy")
    tmux("send-keys", "c")
    sees(tmux, "Health check")


@pytest.mark.slow
def test_console_without_a_shell_goes_on_after_ctrl_z(tmux: Tmux) -> None:
    tmux("new-session", "-d", f"exec {CONSOLE}")
    sees(tmux, "3 of 3 voters healthy")

    tmux("send-keys", "C-z")

    def opens_help() -> bool:
        tmux("send-keys", "?")
        return bool(wait_until(lambda: "jk: scroll" in tmux("capture-pane", "-p"), 1, 0.05))

    assert wait_until(opens_help, scaled_timeout(20), 0.05)
