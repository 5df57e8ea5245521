"""Prompts for secrets on a real pseudo-terminal."""

import os
import pty
import subprocess
import sys

import pytest

ASK = "from etcdtui.cli.target import TerminalPrompter; print(TerminalPrompter().ask_secret('sudo: '))"


@pytest.mark.parametrize(
    ("typed_ahead", "answer"), [(b"\x04", "None"), (b"early\n", "secret"), (b"", "secret")]
)
def test_prompt_waits_unless_the_input_has_ended(typed_ahead, answer):
    terminal, inner = pty.openpty()
    os.write(terminal, typed_ahead)
    with subprocess.Popen(
        [sys.executable, "-c", ASK], stdin=inner, stdout=subprocess.PIPE, stderr=inner, start_new_session=True
    ) as process:
        shown = b""
        while b"sudo: " not in shown:
            shown += os.read(terminal, 1000)
        os.write(terminal, b"secret\n")
        printed = process.stdout.read().decode().strip()
    os.close(terminal)
    os.close(inner)

    assert printed == answer
