"""Several reads in one script, run by this machine's shell. sudo is a stand-in."""

import random
from contextlib import closing
from unittest import mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.ssh.connection.commands.batch import Batch, Command, read_each, run_together
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import Shell, checked
from etcdtui.providers.ssh.connection.local import LocalConnection
from etcdtui.providers.ssh.connection.secrets import Secrets


@pytest.fixture
def shell():
    secrets = Secrets(NoPrompter(), "test")
    with closing(LocalConnection("n1", secrets)) as connection:
        shell = Shell("n1", connection, secrets, may_sudo=False)
        shell.has_passwordless_root()
        with mock.patch.object(shell, "_run", wraps=shell._run):
            yield shell


def sh(text, *args, **fields):
    return Command(("sh", "-c", text, "sh", *args), **fields)


def test_each_section_gets_what_its_command_alone_would(shell, tmp_path):
    (tmp_path / "binary").write_bytes(random.Random(1).randbytes(70_000))
    commands = [
        sh('printf "[%s]" "$@"', "", "a b", "'\"\\$x `id`\n", "${3}", "é"),
        sh("echo part; echo broken >&2; exit 7"),
        Command(("cat", str(tmp_path / "binary"))),
        Command(("cat",)),
        Command(("cat",), stdin=b"--token='$(id)'\n\xff\n"),
        sh("kill -9 $$"),
        sh('printf %s "$1" | wc -c', "x" * 30_000),
        Command(("cat", "-")),
    ]

    together = run_together(shell, commands, 60)
    assert shell._run.call_count == 1

    assert together[commands[5]].code != 0
    for command in (*commands[:5], *commands[6:]):
        alone = shell.run(command.argv, stdin=command.stdin)
        assert together[command] == CommandResult(alone.code, alone.out, alone.err.rstrip("\n"))


def test_missing_program_fails_only_its_section(shell):
    results = run_together(shell, [Command(("no-such-program",)), sh("echo next")], 60)
    assert [(result.code, result.text) for result in results.values()] == [(127, ""), (0, "next\n")]


def test_input_of_a_section_is_in_no_argument(shell):
    """sudo logs the arguments."""
    batch = Batch(shell, [sh("true"), Command(("cat",), stdin=b"secret")])
    assert not any("secret" in word for word in batch.argv)


def test_truncated_script_has_no_results(shell):
    batch = Batch(shell, [sh("echo first"), Command(("cat",), stdin=b"second"), sh("echo third")])
    with pytest.raises(NodeError, match="has failed"):
        batch.split(shell.run(batch.argv, stdin=batch.stdin[:-2]))


def test_command_of_the_login_user_does_not_run_through_sudo(shell):
    who = 'printf %s "${WHO:-user}"'
    commands = [sh(who), sh(who, is_privileged=False), sh(who, "again")]
    shell.has_passwordless_root = lambda: True
    shell.sudo = lambda argv, ask, **options: shell.run(["env", "WHO=root", *argv], **options)

    with mock.patch.object(Shell, "uses_sudo", new=True):
        results = run_together(shell, commands, 60)
    assert [results[command].text for command in commands] == ["root", "user", "root"]


def count_down(shell, number):
    """A reader whose next command depends on the last result."""
    seen = []
    while number:
        number = int(checked(shell.run_privileged(sh("echo $(($1 - 1))", str(number)).argv), "n1").text)
        seen.append(number % 100)
        number = number if number % 100 else 0
    return seen


def test_readers_share_their_round_trips(shell):
    assert read_each(shell, count_down, [103, 201, 302]) == [[2, 1, 0], [0], [1, 0]]
    assert shell._run.call_count == 3


def test_long_reader_ends_without_starting_over_each_time(shell):
    read = mock.Mock(side_effect=count_down)
    assert read_each(shell, read, [30]) == [list(reversed(range(30)))]
    assert read.call_count < 15
