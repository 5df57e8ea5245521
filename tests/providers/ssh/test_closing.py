"""A closed SSH provider leaves no thread, socket or child process, whatever it was waiting for."""

import socket
import subprocess
from contextlib import ExitStack, closing
from dataclasses import replace

import psutil
import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import ProviderError
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.tasks import Tasks
from tests.support.etcd import running
from tests.support.leaks import close_at_random_moments, no_leaks
from tests.support.sshd import USER, listens, profile_of, sshds
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def reachable(tmp_path_factory):
    """An sshd, and the profile of an etcd behind it."""
    root = tmp_path_factory.mktemp("closing")
    with running(root / "etcd", 1) as cluster, sshds(root) as (server,):
        (member,) = cluster.procs
        (root / "pid").write_text(f"{member.pid}\n")
        yield server, profile_of(server, root, pid_file=str(root / "pid"), log_file=str(member.log))


def by_way(way, server, profile):
    ssh = f"ssh -F /dev/null -i {profile.identity_file} -o UserKnownHostsFile={profile.known_hosts}"
    settings = {
        "direct": {},
        "jump host": {"jump": (server.spot,)},
        "ProxyCommand": {"proxy_command": f"{ssh} -p {server.port} -W %h:%p {USER}@127.0.0.1"},
        "OpenSSH": {"jump": (server.spot,), "ssh_transport": "openssh"},
        "this host": {"hosts": (), "this_host": True},
    }
    return replace(profile, **settings[way])


@pytest.mark.slow
@pytest.mark.parametrize("way", ["direct", "jump host", "ProxyCommand", "OpenSSH", "this host"])
def test_closing_at_random_moments_leaves_nothing(reachable, way, tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    close_at_random_moments(lambda: SshProvider(by_way(way, *reachable)), seed=way)


def close_while_connecting(profile, is_waiting):
    with no_leaks(), closing(SshProvider(replace(profile, connect_timeout=600))) as provider:
        calls = [Tasks("user").submit("connect", lambda: provider.connect(600)) for _ in range(2)]
        wait_until(is_waiting, timeout=30, pause=0.02)
        # No lock is held meanwhile.
        assert provider.new_events() == ()
        assert not any(call.done() for call in calls)
    for call in calls:
        with pytest.raises(ProviderError, match="closed"):
            call.result(0)


@pytest.mark.slow
@pytest.mark.parametrize("way", ["direct", "jump host", "ProxyCommand", "OpenSSH"])
@pytest.mark.parametrize("state", [psutil.CONN_SYN_SENT, psutil.CONN_ESTABLISHED])
def test_closing_ends_the_wait_for_a_host_that_never_answers(reachable, way, state):
    with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, ExitStack() as others:
        address = silent.getsockname()
        if state == psutil.CONN_SYN_SENT:
            # Once the backlog is full, the kernel drops new connection requests.
            others.enter_context(socket.create_connection(address))
        close_while_connecting(
            replace(by_way(way, *reachable), hosts=(f"127.0.0.1:{address[1]}",)),
            lambda: any(
                (link.raddr, link.status) == (address, state) for link in psutil.net_connections("tcp4")
            ),
        )


@pytest.mark.parametrize("option", ["Match exec", "ProxyCommand", "ProxyUseFdpass yes\nProxyCommand"])
def test_closing_kills_a_command_of_the_ssh_configuration(tmp_path, option):
    (tmp_path / "hang").write_text(f"#!/bin/sh\ntrap '' TERM; touch {tmp_path}/begun; sleep 60\n")
    (tmp_path / "hang").chmod(0o755)
    (tmp_path / "config").write_text(f"{option} {tmp_path}/hang\n")
    profile = SshProfile(name="test", hosts=("127.0.0.1",), ssh_config=tmp_path / "config")
    close_while_connecting(profile, (tmp_path / "begun").exists)


def test_login_closes_its_connection_to_the_agent(reachable, tmp_path, monkeypatch):
    _, profile = reachable
    monkeypatch.setenv("SSH_AUTH_SOCK", str(path := tmp_path / "a"))
    with subprocess.Popen(["ssh-agent", "-D", "-a", path], stdout=subprocess.DEVNULL) as agent:
        try:
            wait_until(lambda: listens(path), timeout=30, pause=0.02)
            subprocess.run(["ssh-add", "-q", profile.identity_file], check=True)
            with no_leaks(), closing(SshProvider(profile)) as provider:
                provider.connect(30)
        finally:
            agent.kill()
