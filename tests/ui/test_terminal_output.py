"""Tests the amount of terminal output: none while idle, and little when one cell changes."""

import signal
import termios
from collections.abc import Callable, Iterator

import pytest

from tests.support.timeouts import scaled_timeout
from tests.ui.terminal import Terminal

Opener = Callable[..., Terminal]


@pytest.fixture
def open_terminal() -> Iterator[Opener]:
    opened: list[Terminal] = []

    def opener(scene: str = "healthy", size: tuple[int, int] = (80, 24)) -> Terminal:
        terminal = Terminal("tests.ui.child", scene, size=size)
        opened.append(terminal)
        terminal.pump(20, [b"quit"])
        terminal.order("begun")
        terminal.settle()
        return terminal

    yield opener
    for terminal in opened:
        terminal.close()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scene", "size"), [("healthy", (80, 24)), ("leader_killed", (120, 36)), ("healthy", (200, 50))]
)
def test_idle_writes_nothing_and_one_cell_at_most_200_bytes(
    open_terminal: Opener, scene: str, size: tuple[int, int]
) -> None:
    terminal = open_terminal(scene, size)
    # A tall terminal shows the findings pane, which the first poll fills.
    findings = b"Start n1" if scene == "leader_killed" else b"checks passed"
    terminal.order("same 1", shows=findings if size[1] >= 36 else b"")
    assert size[1] < 36 or findings in terminal.output
    # The pane changes the layout, so the next polls may still redraw the headline.
    terminal.order("same 3")
    terminal.settle()
    assert terminal.order("same 10") == b""
    if scene == "healthy":
        written = terminal.order("bump 1", shows=b"1843")
        assert b"1843" in written
        assert len(written) <= 200, written


@pytest.mark.slow
def test_open_panel_writes_nothing_and_quit_restores_terminal(open_terminal: Opener) -> None:
    terminal = open_terminal()
    # The first polls may still redraw the headline.
    terminal.order("same 3")
    terminal.settle()
    terminal.drawn("?")
    assert terminal.order("same 5") == b""
    terminal.drawn("\x1b")
    terminal.keys("q")
    assert terminal.wait() == 0
    assert b"\x1b[?1049l" in terminal.output


def test_sigterm_exits_and_restores_terminal(open_terminal: Opener) -> None:
    terminal = open_terminal()
    terminal.process.send_signal(signal.SIGTERM)
    assert terminal.wait() == 0
    assert b"\x1b[?1049l" in terminal.output


@pytest.mark.slow
def test_sigterm_restores_terminal_if_the_console_hangs(open_terminal: Opener) -> None:
    terminal = open_terminal()
    terminal.order("hang")
    terminal.process.send_signal(signal.SIGTERM)
    assert terminal.wait() == 128 + signal.SIGTERM
    assert b"\x1b[?1049l" in terminal.output
    assert termios.tcgetattr(terminal.master)[3] & termios.ECHO


def test_console_exits_when_terminal_hangs_up(open_terminal: Opener) -> None:
    terminal = open_terminal()
    terminal.hang_up()
    terminal.wait()


def block(terminal: Terminal) -> None:
    """Trigger more output than the terminal can buffer while it is not being read."""
    terminal.send("lag")
    terminal.wait_for_reply()


@pytest.mark.slow
@pytest.mark.parametrize("by_signal", [True, False])
def test_blocked_terminal_does_not_prevent_exit(open_terminal: Opener, by_signal: bool) -> None:
    terminal = open_terminal(size=(200, 50))
    block(terminal)
    if by_signal:
        terminal.process.send_signal(signal.SIGTERM)
    else:
        terminal.keys("q")
    terminal.process.wait(scaled_timeout(30))
    terminal.pump(1)
    assert b"\x1b[?1049l" in terminal.output[-200:]


@pytest.mark.slow
def test_dropped_output_is_redrawn_when_terminal_catches_up(open_terminal: Opener) -> None:
    terminal = open_terminal(size=(200, 50))
    block(terminal)
    for command in ("bump 1", "drawn"):
        terminal.send(command)
        terminal.wait_for_reply()
    # The footer is unchanged, so only a full redraw writes it.
    terminal.until(b"1843", b"quit")
    terminal.keys("q")
    assert terminal.wait() == 0
