"""The line of progress that `diagnose` shows on a terminal."""

import os
import sys

from etcdtui.cli.output.printing import Prompts, progress_line

CLEAR = "\r\x1b[K"


def show_around_a_prompt():
    with progress_line() as show:
        show("first")
        with Prompts.guard():
            show("hidden")
        show("x" * 100)
    show("too late")


def test_line_is_replaced_fits_and_leaves_prompts_alone(monkeypatch):
    master, slave = os.openpty()
    with (
        os.fdopen(master, "rb", 0) as screen,
        os.fdopen(slave, "w") as terminal,
        monkeypatch.context() as patch,
    ):
        patch.setenv("TERM", "xterm")
        patch.setattr(sys, "stderr", terminal)
        show_around_a_prompt()
        print("end", file=terminal, flush=True)
        written = screen.readline().decode()
    assert written.split(CLEAR) == ["", "first", "", "x" * 79, "end\r\n"]


def test_nothing_is_written_without_a_terminal(capsys):
    show_around_a_prompt()
    assert capsys.readouterr() == ("", "")
