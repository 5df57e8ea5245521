"""The request for a reboot and the wait for it. The shell is a script of answers, and runs no command."""

from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, NoHostAnswers, ProviderError
from etcdtui.providers.operation import Operation
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import CommandLost
from etcdtui.providers.ssh.reboot import machine

OLD_BOOT, NEW_BOOT = CommandResult(0, b"", ""), CommandResult(0, b"yes\n", "")
OFF = ProviderError("connection refused")


class ScriptedShell:
    name = "n1"

    def __init__(self, request, answers):
        self._request = request
        self._answers = iter([CommandResult(0, b"old 10.0.0.9\n", ""), *answers])
        self.requests = 0

    def run(self, argv):
        return _given(next(self._answers))

    def sudo(self, argv, **options):
        self.requests += 1
        return _given(self._request)

    def operation(self, summary, perform, *commands):
        return Operation(summary, perform)


def _given(answer):
    if isinstance(answer, Exception):
        raise answer
    return answer


@pytest.fixture(autouse=True)
def three_attempts(monkeypatch):
    monkeypatch.setattr(machine, "attempts", lambda _timeout, _interval: range(3))


def reboot(shell):
    host = SimpleNamespace(name="n1", shell=shell, connection=SimpleNamespace(is_local=False), probe=dict)
    return machine.HostMachine(host).plan_reboot("old", "job", 60).run().text


@pytest.mark.parametrize("sent", [OLD_BOOT, CommandLost("n1", ""), CommandResult(143, b"", "")])
def test_only_a_new_boot_id_ends_the_wait(sent):
    starting, running = (CommandResult(1, state, "") for state in (b"starting\n", b"degraded\n"))
    shell = ScriptedShell(sent, [OLD_BOOT, OFF, NEW_BOOT, starting, running])
    assert reboot(shell) == "n1: has rebooted"
    assert shell.requests == 1


@pytest.mark.parametrize(
    ("sent", "answers", "error", "text"),
    [
        (CommandResult(1, b"", "Operation inhibited"), [], NodeError, "cannot reboot: Operation inhibited"),
        (OLD_BOOT, [OFF, OLD_BOOT, OLD_BOOT], NodeError, "has not rebooted"),
        (OLD_BOOT, [OLD_BOOT, OFF, OFF], NoHostAnswers, "is not back after 1m00s: connection refused"),
    ],
)
def test_host_that_stays_up_differs_from_one_that_stays_away(sent, answers, error, text):
    with pytest.raises(error, match=text):
        reboot(ScriptedShell(sent, answers))


def test_own_machine_gets_no_request(monkeypatch):
    monkeypatch.setattr(machine, "_own_boot", lambda: "old")
    shell = ScriptedShell(OLD_BOOT, [])
    with pytest.raises(NodeError, match="etcdtui runs on this host"):
        reboot(shell)
    assert not shell.requests
