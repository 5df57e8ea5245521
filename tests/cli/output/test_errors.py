"""Errors in a narrow terminal."""

import contextlib
import os
import shlex
import termios

import pytest

from etcdtui.cli.output.printing import print_error

COMMAND = "etcdtui space '/a key with  spaces/' --config /home/operator/clusters/config.yaml"
ERROR = f"the cluster's leader refused the request, and the member's log has no reason (try: {COMMAND})"


def in_terminal(text, columns):
    master, slave = os.openpty()
    termios.tcsetwinsize(slave, (24, columns))
    with os.fdopen(master, "rb", buffering=0) as screen, os.fdopen(slave, "w") as stream:
        with contextlib.redirect_stderr(stream):
            print_error(text)
        return screen.readline().decode().removesuffix("\r\n")


@pytest.mark.parametrize("columns", [45, 52, 80])
def test_error_wraps_between_words_and_its_command_can_be_copied(columns):
    line = in_terminal(ERROR, columns)
    rows = [line[at : at + columns] for at in range(0, len(line), columns)]
    assert " ".join(rows).split() == f"etcdtui: {ERROR}".split()
    assert shlex.split(line.partition("try:")[2].removesuffix(")")) == shlex.split(COMMAND)


def test_error_in_a_pipe_is_unchanged(capsys):
    print_error(ERROR)
    assert capsys.readouterr().err == f"etcdtui: {ERROR}\n"
