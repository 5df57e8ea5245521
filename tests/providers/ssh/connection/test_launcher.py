"""The launcher gives a command the same arguments, input and environment under every login shell."""

import io
import shutil
import subprocess

import pytest

from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.launcher import OutputStream, command_line

SHELLS = ("sh", "bash", "dash", "busybox ash", "zsh", "fish", "tcsh", "bsd-csh")
WORDS = (
    "",
    "a\nb\n\n",
    "!! !$ ^a^b",
    'it\'s "x"',
    "\\",
    "\\\\'\\n\\0101\\c",
    "$(id) `id` * ~ {a,b} %s",
    "é\t\x01",
)
REPORT = Script('printf "%s\\0" "$@" "$(umask)" "$LC_ALL"\ncat; echo problem >&2; exit 3', needs="cat")


def read(stream: bytes, size: int) -> tuple[bytes, bool]:
    output = OutputStream(io.BytesIO(stream).read)
    return b"".join(iter(lambda: output(size), b"")), output.has_started


@pytest.mark.parametrize("shell", SHELLS)
def test_command_arrives_unchanged(shell, tmp_path):
    if not shutil.which(shell.split()[0]):
        pytest.skip(f"{shell} is not installed")
    words = (*WORDS, "'\\\n!" * 2000)
    line = "umask 077; echo Welcome; " + command_line(script(REPORT, *words))
    done = subprocess.run(
        [*shell.split(), "-c", line], input=b"\0data\n", capture_output=True, check=False,
        env={"HOME": str(tmp_path), "PATH": "/usr/bin:/bin", "LC_ALL": "C.UTF-8"},
    )  # fmt: skip
    expected = "".join(f"{word}\0" for word in (*words, "0022", "C")).encode() + b"\0data\n"
    for size in (3, 65536):
        assert read(done.stdout, size) == (expected, True)
    assert (done.returncode, read(done.stderr, 1)) == (3, (b"problem\n", True))


def test_text_of_a_shell_that_runs_nothing_is_kept():
    assert read(b"This account is not available.\n", 4) == (b"This account is not available.\n", False)


def test_kill_needs_no_binary(tmp_path):
    (tmp_path / "sh").symlink_to("/bin/sh")
    line = command_line(["kill", "-0", "0"])
    subprocess.run(["/bin/sh", "-c", line], env={"PATH": str(tmp_path)}, check=True, capture_output=True)
