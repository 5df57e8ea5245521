"""The text and the inputs of a script, as the shell gets them."""

import shutil
import subprocess

import pytest

from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script


@pytest.mark.parametrize("shell", [["sh"], ["bash"], ["busybox", "sh"]], ids=" ".join)
@pytest.mark.parametrize("value", ["", "--", "a=b", " two  words *", 'it\'s "$(echo x)" `echo y` \\n;\n'])
def test_named_inputs_arrive_unchanged(shell, value):
    if not shutil.which(shell[0]):
        pytest.skip(f"{shell[0]} is not installed")
    text = Script(NAMED_INPUTS, """printf '%s|' "$first" "$second" "$@" """)
    _, *arguments = script(text, *named(first=value, second="2"), "--flag=1", "--")

    assert subprocess.check_output([*shell, *arguments], text=True) == f"{value}|2|--flag=1|--|"


def test_header_is_not_sent():
    assert EXISTS.startswith("\nis_absent() {")
