"""Custom commands: placeholder expansion, and the terminal state before, during and after a command."""

import os
import re
import signal
import termios
import time
from collections.abc import Iterator
from dataclasses import replace

import pytest

from etcdtui.config.profiles import OwnCommand, UiSettings
from etcdtui.errors import UsageError
from etcdtui.ui.custom_commands import expand, placeholder_values
from tests.ui.pilot import console, shows
from tests.ui.scripted import IDS, ScriptedSession, healthy
from tests.ui.terminal import Terminal

SSH = OwnCommand("shell", "f5", ("ssh", "{host}", "journalctl -u {member}"))


def test_placeholders_are_filled_from_the_selected_row() -> None:
    values = placeholder_values(healthy().rows[1], "demo", "")
    assert expand(SSH, values) == ["ssh", "n2", "journalctl -u n2"]
    etcdctl = OwnCommand("status", "", ("etcdctl", "--endpoints={endpoint}", "{id}"))
    assert expand(etcdctl, values) == ["etcdctl", "--endpoints=http://127.0.0.1:12381", f"{IDS[1]:x}"]
    with pytest.raises(UsageError, match="the selected row has no namespace"):
        expand(OwnCommand("logs", "", ("kubectl", "-n", "{namespace}")), values)


@pytest.mark.parametrize(
    "name",
    ["-oProxyCommand=reboot", "a b", "a;reboot", "$(reboot)", "`x`", "../x", "a\n", "a'b", "ä", "\x1b[2J"],
)
def test_unsafe_member_name_is_refused(name: str) -> None:
    with pytest.raises(UsageError, match=r"refused: the member .* is not a plain name") as caught:
        expand(SSH, {"host": "n1", "member": name})
    assert "\x1b" not in str(caught.value)


async def test_refused_command_shows_the_reason() -> None:
    state = healthy()
    first, *rest = state.rows
    assert first.member is not None
    hostile = replace(first, member=replace(first.member, name="-oProxyCommand=reboot"))
    session = ScriptedSession(replace(state, rows=(hostile, *rest)))
    async with console(session, settings=UiSettings(commands=(SSH,))) as (app, pilot):
        await pilot.press("f5")
        await shows(app, pilot, "shell: refused: the member '-oProxyCommand=reboot'")
        session.read_only = True
        await pilot.press("f5")
        await shows(app, pilot, "shell is not available in read-only mode")


@pytest.fixture
def terminal() -> Iterator[Terminal]:
    opened = Terminal("tests.ui.child", "healthy")
    opened.pump(20, [b"quit"])
    opened.order("begun")
    yield opened
    opened.close()


@pytest.mark.slow
def test_command_takes_over_the_terminal_and_returns_it(terminal: Terminal) -> None:
    terminal.keys("\x1b[17~")
    terminal.until(b"24 80")
    assert terminal.order("bump 1") == b""
    terminal.keys("word\n")
    terminal.until(b"Enter: back")
    assert b"read word on n1" in terminal.output
    terminal.keys("\n")
    terminal.until(b"well: exit status 0", b"1843")
    assert b"\x1b[?1049h" in terminal.output
    terminal.keys("q")
    assert terminal.wait() == 0


@pytest.mark.slow
def test_command_runs_while_terminal_output_is_backed_up() -> None:
    terminal = Terminal("tests.ui.child", "healthy", size=(200, 50))
    try:
        terminal.pump(20, [b"quit"])
        terminal.order("begun")
        # Produce far more output than the terminal can buffer while it is not being read.
        for _ in range(40):
            terminal.keys("w")
            time.sleep(0.02)
        terminal.keys("\x1b[17~")
        time.sleep(1)
        terminal.until(b"50 200")
        terminal.keys("word\n")
        terminal.until(b"Enter: back")
        terminal.keys("\n")
        terminal.until(b"well: exit status 0", b"1842")
        assert b"\x1b[?1049h" in terminal.output
    finally:
        terminal.close()


def test_terminal_is_restored_after_a_command_is_killed(terminal: Terminal) -> None:
    terminal.keys("\x1b[18~")
    terminal.until(b"killed by SIGKILL")
    assert termios.tcgetattr(terminal.master)[3] & termios.ECHO
    terminal.keys("\n")
    terminal.until(b"killed: killed by SIGKILL")
    terminal.keys("q")
    assert terminal.wait() == 0
    assert b"\x1b[?1049l" in terminal.output


def test_sigterm_stops_the_console_and_the_running_command(terminal: Terminal) -> None:
    terminal.keys("\x1b[19~")
    terminal.until(b" waiting")
    match = re.search(rb"(\d+) waiting", terminal.output)
    assert match is not None
    terminal.process.send_signal(signal.SIGTERM)
    assert terminal.wait() == 0
    with pytest.raises(ProcessLookupError):
        os.kill(int(match[1]), 0)
