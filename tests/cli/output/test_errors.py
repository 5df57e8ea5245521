"""Errors in a narrow terminal."""

import contextlib
import os
import shlex
import termios

import pytest

from etcdtui.cli.output.printing import print_error

COMMAND = "etcdtui space '/a key with  spaces/' --config /home/operator/clusters/config.yaml"
ERROR = f"the cluster's leader refused the request, and the member's log has no reason (try: `{COMMAND}`)"


def in_terminal(text, columns):
    master, slave = os.openpty()
    termios.tcsetwinsize(slave, (24, columns))
    with os.fdopen(master, "rb") as screen, os.fdopen(slave, "w") as stream:
        with contextlib.redirect_stderr(stream):
            print_error(text)
        print("END", file=stream, flush=True)
        return [line.decode().removesuffix("\r\n") for line in iter(screen.readline, b"END\r\n")]


@pytest.mark.parametrize("columns", range(45, 81))
def test_error_wraps_between_words_and_its_command_can_be_copied(columns):
    *sentence, command = in_terminal(ERROR, columns)
    rows = [*sentence, *(command[at : at + columns] for at in range(0, len(command), columns))]

    assert " ".join(rows).split() == f"etcdtui: {ERROR}".split()
    assert {len(row) - len(row.lstrip()) for row in rows[1:]} == {4}
    assert not [line for line in sentence if "  " in line.strip() or len(line) > columns]
    assert shlex.split(command.split("`")[1]) == shlex.split(COMMAND)


def test_error_in_a_pipe_is_unchanged(capsys):
    print_error(ERROR)
    assert capsys.readouterr().err == f"etcdtui: {ERROR}\n"
