"""Commands that share an SSH session to save round trips. sshd is real; `id` and `sudo` are stand-ins."""

import os
from contextlib import closing

import pytest
from paramiko.common import MSG_CHANNEL_DATA, MSG_CHANNEL_OPEN, MSG_SERVICE_REQUEST, MSG_USERAUTH_REQUEST
from paramiko.packet import Packetizer

from etcdtui.providers.ssh.connection.commands.shell import Shell, ShellWatch, watching_output
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.provider import SshProvider
from tests.support.sshd import profile_of, sshds
from tests.support.waiting import wait_until


@pytest.fixture
def server(tmp_path):
    with sshds(tmp_path) as (server,):
        server.stop()
        server.env["PATH"] = f"{tmp_path}:{os.defpath}"
        server.start()
        yield server


def stand_ins(folder, sudo):
    for name, script in (("id", "echo 1234"), ("sudo", f'echo "$2" >> {folder}/sudo.log; {sudo}')):
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)


WHO = ["sh", "-c", 'printf %s "${WHO:-user}"; exit 3']


def test_first_command_also_detects_sudo(server, tmp_path):
    sudos = {
        Root.SUDO: 'shift 2; WHO=root exec "$@"',
        Root.PASSWORD: "false",
        Root.NEVER: "echo may not run >&2; false",
    }
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        for sessions, (root, sudo) in enumerate(sudos.items(), 1):
            stand_ins(tmp_path, sudo)
            shell = Shell("n1", host.connection, provider._secrets)
            own = ["sh", "-c", 'printf %s "${WHO:-0}"; echo not allowed >&2; exit 127']
            output, result = shell.run_both(own, WHO, 30)
            assert (output, result.code) == ("0", 3)
            assert result.text == ("root" if root is Root.SUDO else "user")
            assert (shell.root, shell.uid) == (root, 1234)
            assert shell.has_passwordless_root() == (root is Root.SUDO)
            assert server.log.count("Starting session") == sessions


def test_sudo_is_never_called_if_the_profile_forbids_it(server, tmp_path):
    stand_ins(tmp_path, 'shift 2; WHO=root exec "$@"')
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        assert host.shell.run_both(["true"], WHO, 30)[1].text == "user"
        assert host.shell.root is Root.NEVER
    assert not (tmp_path / "sudo.log").exists()


def test_watch_never_returns_the_output_of_an_earlier_request(server, tmp_path):
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        watch = ShellWatch("n1", host.connection, 'cat "$1"; false', [str(tmp_path / "value")])
        for value in "abcd":
            (tmp_path / "value").write_text(value)
            assert watch.ask(30) == value
            if value == "b":
                watch.close()


@pytest.fixture
def sent(monkeypatch):
    """The types of the SSH messages that were sent, in order."""
    kinds, send = [], Packetizer.send_message

    def record(self, message):
        kinds.append(message.asbytes()[0])
        send(self, message)

    monkeypatch.setattr(Packetizer, "send_message", record)
    return kinds


def test_login_requests_its_service_once(server, sent):
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        host.connection.wait(30)
    assert (sent.count(MSG_SERVICE_REQUEST), sent.count(MSG_USERAUTH_REQUEST)) == (1, 2)


def test_survey_is_sent_with_its_request_and_not_a_round_trip_later(server, sent):
    with closing(SshProvider(profile_of(server, server.root, pid_file=str(server.root / "pid")))) as provider:
        (host,) = provider.hosts().values()
        host.probe(30)
        assert MSG_CHANNEL_DATA not in sent
        assert host.shell.run(["echo", "x" * 40_000]).text == "x" * 40_000 + "\n"


def test_series_opens_the_next_session_early_and_leaves_none_open(server, sent):
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        with host.shell.series():
            assert [host.shell.run(["echo", word]).text for word in "abc"] == ["a\n", "b\n", "c\n"]
            wait_until(lambda: sent.count(MSG_CHANNEL_OPEN) == 4, "a fourth session is open")
        wait_until(lambda: server.log.count("Close session") == 4, "all sessions are closed")
        assert host.shell.run(["echo", "d"]).text == "d\n"
        assert sent.count(MSG_CHANNEL_OPEN) == 5


def test_series_works_without_room_for_a_second_session(tmp_path):
    with (
        sshds(tmp_path, more="MaxSessions 1") as (server,),
        closing(SshProvider(profile_of(server, server.root))) as provider,
    ):
        (host,) = provider.hosts().values()
        with host.shell.series():
            assert [host.shell.run(["echo", word]).text for word in "abc"] == ["a\n", "b\n", "c\n"]


def test_first_output_is_passed_on_while_its_command_runs(server, tmp_path):
    seen = tmp_path / "seen"
    argv = ["sh", "-c", 'echo early; until [ -s "$0" ]; do sleep 0.02; done; cat "$0"', str(seen)]
    with closing(SshProvider(profile_of(server, server.root))) as provider, watching_output(seen.write_bytes):
        (host,) = provider.hosts().values()
        assert host.shell.run(argv, timeout=30).text == "early\nearly\n"
