"""Several changes in one script, on this machine's shells."""

import shutil
import subprocess
from types import SimpleNamespace

import pytest

from etcdtui.errors import FactsChanged, NodeError
from etcdtui.providers.ssh.connection.commands.chain import Chain, Link
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import HostCommand

SHELLS = [words for words in (["dash"], ["bash"], ["busybox", "sh"]) if shutil.which(words[0])]


@pytest.fixture(params=SHELLS, ids=lambda words: words[0])
def shell(request, tmp_path):
    def run(argv, *, stdin, timeout):
        assert "secret" not in " ".join(argv)
        sent = stdin[: shell.arrives]
        done = subprocess.run(
            [*request.param, *argv[1:]], input=sent, cwd=tmp_path, capture_output=True, check=False
        )
        return CommandResult(done.returncode, done.stdout, done.stderr.decode())

    shell = SimpleNamespace(name="n1", sudo=run, arrives=None)
    return shell


def test_each_command_gets_its_own_words_and_input(shell, tmp_path):
    name, text = "a '$(b)' *", b"secret \\n\n\xff%s\\"
    words = [str(n) for n in range(12)]
    chain = Chain(
        [Link(HostCommand(shell, ["tee", name], stdin=text)), Link(HostCommand(shell, ["touch", *words]))]
    )

    assert chain.send(["cat"], b"the\nrest").out == b"the\nrest"
    assert chain.is_done and (tmp_path / name).read_bytes() == text
    assert {file.name for file in tmp_path.iterdir()} == {name, *words}


@pytest.mark.parametrize("error", [None, FactsChanged("n1: other facts")])
def test_nothing_follows_a_failed_command(shell, tmp_path, error):
    failing = Link(HostCommand(shell, ["sh", "-c", "echo no way; exit 1"]), error and (lambda _: error))
    chain = Chain(
        [Link(HostCommand(shell, ["echo", "done"])), failing, Link(HostCommand(shell, ["touch", "a"]))]
    )

    with pytest.raises(FactsChanged if error else NodeError, match="other facts" if error else "n1: no way"):
        chain.send(["touch", "b"])
    assert not chain.is_done and not list(tmp_path.iterdir())


def test_command_does_not_run_with_a_part_of_its_input(shell, tmp_path):
    shell.arrives = 3
    with pytest.raises(NodeError, match="only a part"):
        Chain([Link(HostCommand(shell, ["tee", "a"], stdin=b"whole"))]).send()
    assert not list(tmp_path.iterdir())
