"""Commands that share an SSH session to save round trips. sshd is real; `id` and `sudo` are stand-ins."""

import os
from contextlib import closing

import pytest

from etcdtui.providers.ssh.connection.shell import Shell, Watch
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.provider import SshProvider
from tests.support.sshd import profile_of, sshds


@pytest.fixture
def server(tmp_path):
    with sshds(tmp_path) as (server,):
        server.stop()
        server.env["PATH"] = f"{tmp_path}:{os.defpath}"
        server.start()
        yield server


def test_first_command_also_detects_sudo(server, tmp_path):
    sudos = {Root.SUDO: "true", Root.PASSWORD: "false", Root.NEVER: "echo may not run >&2; false"}
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        for sessions, (root, sudo) in enumerate(sudos.items(), 1):
            for name, script in (("id", "echo 1234"), ("sudo", sudo)):
                (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
                (tmp_path / name).chmod(0o755)
            shell = Shell("n1", host.connection, provider._secrets)
            assert shell.output_of(["sh", "-c", "printf 0; echo not allowed >&2; exit 127"]) == "0"
            assert (shell.root, shell.uid) == (root, 1234)
            assert shell.has_passwordless_root() == (root is Root.SUDO)
            assert server.log.count("Starting session") == sessions


def test_watch_never_returns_the_output_of_an_earlier_request(server, tmp_path):
    with closing(SshProvider(profile_of(server, server.root))) as provider:
        (host,) = provider.hosts().values()
        watch = Watch("n1", host.connection, 'cat "$1"; false', [str(tmp_path / "value")])
        for value in "abcd":
            (tmp_path / "value").write_text(value)
            assert watch.ask(30) == value
            if value == "b":
                watch.close()
