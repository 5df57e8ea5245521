"""The visible screen is current. The tests read tmux's cells, because a widget can hold more."""

import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.polling import wait_until
from etcdtui.ui.screens.lists.registry import LISTS
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.ui.terminal import Terminal

pytestmark = pytest.mark.slow
REVIEW = "perform('stop-node')"
FORM = "perform('scale')"
VIEWS = ("health", "details", "log", "all_logs", "help", "columns", "run_command", "keys", REVIEW, FORM)
STACKS = [
    *((view,) for view in VIEWS),
    *((f"list('{name}')", REVIEW) for name in LISTS),
    ("list('alarms')", FORM),
    ("health", "run_command"),
    ("list('audit')", REVIEW, "help"),
]


class Cells:
    """A console on a scripted session, in tmux."""

    def __init__(self, socket: Path) -> None:
        self.socket = socket
        self.terminal = Terminal("tests.ui.child", "healthy", size=(120, 40), tmux=socket)

    def order(self, line: str) -> None:
        self.terminal.send(line)
        self.terminal.wait_for_reply()
        self.terminal.pump(0.02)

    def lines(self) -> list[str]:
        self.terminal.pump(0.02)
        capture = ["tmux", "-S", str(self.socket), "capture-pane", "-p"]
        return subprocess.run(capture, capture_output=True, text=True, check=True).stdout.splitlines()

    def shows(self, text: str, rows: slice = slice(None)) -> None:
        is_shown = wait_until(lambda: text in "\n".join(self.lines()[rows]), scaled_timeout(10), 0.05)
        assert is_shown, "\n".join((f"no {text!r} in:", *self.lines()))


@pytest.fixture
def cells() -> Iterator[Cells]:
    if not shutil.which("tmux"):
        missing("tmux", "install it")

    with tempfile.TemporaryDirectory() as directory:
        opened = Cells(Path(directory, "tmux"))
        try:
            opened.order("begun")
            yield opened
        finally:
            subprocess.run(["tmux", "-S", str(opened.socket), "kill-server"], capture_output=True)
            opened.terminal.close()


def test_header_follows_the_cluster_above_every_stack_of_screens(cells: Cells) -> None:
    header = slice(2)
    for stack in STACKS:
        for action in stack:
            cells.order(f"open {action}")
        cells.shows("3 of 3 voters healthy", header)

        cells.order("scene leader_killed")
        cells.shows("n1 is down", header)

        cells.order("close")
        cells.order("scene healthy")


def test_list_below_a_review_follows_the_cluster(cells: Cells) -> None:
    cells.order("open list('alarms')")
    cells.order(f"open {REVIEW}")
    cells.shows("y: run")

    cells.order("scene nospace")
    cells.shows("NOSPACE", slice(3, 10))


def test_followed_log_shows_its_last_line(cells: Cells) -> None:
    cells.order("open log")
    cells.shows("following")
    cells.shows("panic: the last line")


def test_review_result_and_timeline_name_the_member_of_the_table(cells: Cells) -> None:
    cells.order("rename")
    cells.shows("etcd1")
    cells.order(f"open {REVIEW}")
    for text in ("Stop etcd1?", "etcd1 leads", "y: run"):
        cells.shows(text)
    cells.terminal.keys("d")
    cells.shows("1. stop etcd on etcd1")

    cells.terminal.keys("y")
    cells.shows("Stop etcd1: Done")
    cells.shows("Stop etcd1: done")
