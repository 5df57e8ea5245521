"""Commands on this host behave as they do behind sshd, and outlive the console."""

import os
import random
import signal
import subprocess
import sys
from contextlib import closing
from unittest import mock

import psutil
import pytest
from paramiko.ssh_exception import SSHException

from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.ssh.connection.commands import launcher
from etcdtui.providers.ssh.connection.commands.shell import Shell, ShellWatch
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.connection.local import LocalChannel, LocalConnection
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.this_host import leads_here
from tests.support.waiting import wait_until

CONSOLE = """
import sys
from etcdtui.providers.ssh.connection.local import LocalConnection
from etcdtui.providers.ssh.connection.commands.shell import Shell
Shell("here", LocalConnection("here", None), None).run(["sh", "-ec", sys.argv[1]], timeout=600)
"""


@pytest.fixture
def shell(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    secrets = Secrets(NoPrompter())
    with closing(LocalConnection("here", secrets)) as connection:
        yield Shell("here", connection, secrets, may_sudo=False)


def test_login_that_runs_another_command_is_no_success(shell, monkeypatch):
    monkeypatch.setattr(launcher, "command_line", lambda _argv: "echo Please log in as ubuntu")
    with pytest.raises(NodeError, match="does not run commands: Please log in as ubuntu"):
        shell.run(["true"])


def test_large_input_and_output_do_not_block_each_other(shell):
    data = random.Random(1).randbytes(1 << 20).hex()
    done = shell.run(["sh", "-c", "tee /dev/stderr; exit 3"], stdin=data.encode(), timeout=60)
    assert (done.code, done.text == data, done.err == data) == (3, True, True)
    assert shell.run(["false"], stdin=data.encode()).code == 1
    assert shell.run(["no-such-command"]).code == 127


def test_own_environment_does_not_reach_commands(shell, monkeypatch, tmp_path):
    for name in ("LD_LIBRARY_PATH", "PYTHONHOME", "SSL_CERT_FILE", "ETCD_NAME", "ETCDCTL_PASSWORD", "PATH"):
        monkeypatch.setenv(name, "leaked")
    variables = shell.run(["env"]).text
    assert "leaked" not in variables and f"HOME={tmp_path}\n" in variables


def test_slow_and_endless_commands_have_an_unknown_outcome(shell):
    with pytest.raises(OutcomeUnknown, match="more than 16 MiB"):
        shell.run(["yes"], timeout=60)
    with pytest.raises(OutcomeUnknown, match="timed out"):
        shell.run(["sh", "-c", "until [ -e go ]; do sleep 0.05; done; rm go"], timeout=0.1)
    shell.run(["sh", "-c", "touch go; while [ -e go ]; do sleep 0.05; done"])


@pytest.mark.parametrize("error", [SSHException, EOFError])
def test_channel_that_closes_during_the_start_is_a_lost_connection(shell, monkeypatch, error):
    shell.has_passwordless_root()
    monkeypatch.setattr(LocalChannel, "exec_command", mock.Mock(side_effect=error))
    for output in (shell.lines(["true"], lambda: False), shell.stream(["true"], root=False, timeout=30)):
        with pytest.raises(ProviderError):
            next(output)
    with pytest.raises(ProviderError):
        shell.start(["true"])


def test_closing_stops_the_long_lived_commands(shell):
    watch = ShellWatch("here", shell.connection, "echo $$", ())
    pid = int(watch.ask(30))
    assert int(watch.ask(30)) == pid
    lines = shell.lines(["sh", "-c", "while echo $$; do sleep 0.05; done"], lambda: False)
    follower = int(next(lines))
    shell.connection.close()
    wait_until(lambda: not any(map(psutil.pid_exists, (pid, follower))), "both commands exit")
    with pytest.raises(ProviderError, match="closed"):
        shell.run(["true"])


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP])
def test_command_finishes_after_the_terminal_has_killed_the_console(tmp_path, number):
    # `cat` returns once the console has closed stdin, so the command is fully set up.
    script = (
        "cat; touch begun; until [ -e go ]; do sleep 0.05; done; seq 99999; seq 99999 >&2; touch finished"
    )
    argv, environ = [sys.executable, "-c", CONSOLE, script], {**os.environ, "HOME": str(tmp_path)}
    with subprocess.Popen(argv, env=environ, start_new_session=True, stderr=subprocess.DEVNULL) as console:
        try:
            wait_until((tmp_path / "begun").exists, "the command runs")
        finally:
            os.killpg(console.pid, number)
    (tmp_path / "go").touch()
    wait_until((tmp_path / "finished").exists, "the command finishes")


def test_upload_is_private_and_names_an_unwritable_path(shell, tmp_path):
    source, copy = tmp_path / "source", tmp_path / "copy"
    source.write_text("data")
    shell.connection.upload(source, str(copy), lambda *_: None)
    assert (copy.read_text(), copy.stat().st_mode & 0o777) == ("data", 0o600)
    with pytest.raises(NodeError, match="missing/copy cannot be written"):
        shell.connection.upload(source, f"{tmp_path}/missing/copy", lambda *_: None)


def test_only_a_direct_route_to_loopback_leads_to_this_host():
    here, other = Hop("alias", "127.0.1.1"), Hop("other", "192.0.2.77")
    assert leads_here([here])
    assert not any(map(leads_here, ([other], [other, here], [Hop("forwarded", "127.0.0.1", 2222)])))
