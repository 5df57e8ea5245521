"""A failed login is repeated late, and never with a password. The log of a real sshd is the judge."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import NodeError
from etcdtui.providers.ssh.connection import attempts, connection
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.connection.proxy_login import with_errors
from etcdtui.providers.ssh.provider import SshProvider
from tests.providers.ssh.connection.person import WAIT, Person
from tests.support.sshd import keygen, sshds
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow

PROXY = "ProxyCommand ssh -F {config} -W %h:%p -q gate"
SUDO = """\
#!/bin/sh
# A stand-in that proves nothing about PAM. The hosts lab has the real sudo.
[ "$2" = -S ] || exit 1
printf %s "$4" >&2; read -r given
[ "$given" = "$(cat ~/password)" ] || { echo failed >> ~/failures; printf 'Sorry\\n%s' "$4" >&2; exit 1; }
shift 4; [ "$1" != -- ] || shift; exec "$@"
"""


@pytest.fixture
def servers(tmp_path, monkeypatch):
    """A jump host and a host. Any retry comes at once, except after a failed login."""
    monkeypatch.setattr(connection, "RECONNECT_BACKOFF", (0.01,))
    monkeypatch.setattr(connection, "REFUSED_RETRY_DELAY", 0.01)
    monkeypatch.setattr(connection, "SHARED_PROXY_TIMEOUT", WAIT)
    monkeypatch.setattr(attempts, "LOGIN_BACKOFF", (3600,))
    keygen(tmp_path / "id")
    with sshds(tmp_path, 2) as started:
        (tmp_path / "known").write_text("".join(server.known_hosts_line for server in started))
        for server in started:
            server.authorize(tmp_path / "id")
        yield started


@pytest.fixture(params=["auto", pytest.param("openssh", marks=pytest.mark.long)])
def opened(servers, tmp_path, request):
    def open_profile(route="", hosts=("a",), person=None, name="prod", gate=""):
        config = tmp_path / "config"
        config.write_text(
            f"Host gate\nPort {servers[0].port}\n{gate}\nHost * !gate\n{route.format(config=config)}\n"
            f"Host *\nHostName 127.0.0.1\nPort {servers[1].port}\nIdentityFile {tmp_path}/id\n"
            f"IdentityAgent none\nUserKnownHostsFile {tmp_path}/known\nKexAlgorithms curve25519-sha256\n"
        )
        profile = SshProfile(
            name=name, hosts=hosts, ssh_config=config, discover=False, ssh_transport=request.param
        )
        provider = stack.enter_context(closing(SshProvider(profile, prompter=person)))
        return provider, [host.connection for host in provider.hosts().values()]

    with ExitStack() as stack:
        yield open_profile


def wait_for_refusal(links):
    wait_until(lambda: all("Ctrl+R" in link.why() for link in links))
    # A retry would come during this pause.
    time.sleep(0.3)


def restart(server, more):
    server.stop()
    server.more = more
    server.start()


@pytest.mark.parametrize(("route", "at"), [("", 1), ("ProxyJump gate", 0), (PROXY, 0), (PROXY, 1)])
def test_key_that_is_rejected_on_a_reconnect_is_offered_once(servers, opened, tmp_path, route, at):
    provider, (link,) = opened(route)
    link.wait(WAIT)
    servers[at].authorized_keys.write_text("")
    servers[at].drop()
    wait_for_refusal([link])
    assert servers[at].has_logged("Failed ", 1)
    servers[at].authorize(tmp_path / "id")
    provider.connect_now()
    wait_until(lambda: link.status is Status.UP)


@pytest.mark.parametrize("route", ["ProxyJump gate", PROXY])
def test_hosts_and_profiles_share_a_failure_at_their_jump_host(servers, opened, route):
    servers[0].authorized_keys.write_text("")
    wait_for_refusal([link for name in "xy" for link in opened(route, ("a", "b"), name=name)[1]])
    assert servers[0].has_logged("Failed ", 1)


PASSWORDS = "Match all\nPasswordAuthentication yes"


@pytest.mark.parametrize(("route", "at"), [("", 1), ("ProxyJump gate", 0), (PROXY, 0)])
def test_rejected_key_is_retried_without_a_person(servers, opened, tmp_path, monkeypatch, route, at):
    """Like most servers, this one asks for a password after the key."""
    monkeypatch.setattr(attempts, "LOGIN_BACKOFF", (0.1,))
    servers[at].authorized_keys.write_text("")
    restart(servers[at], PASSWORDS)
    _, links = opened(route, ("a", "b"))
    wait_until(lambda: servers[at].log.count("Failed publickey") > 2)
    servers[at].authorize(tmp_path / "id")
    wait_until(lambda: all(link.status is Status.UP for link in links))
    assert "Failed password" not in servers[at].log


def test_retries_are_shared_and_their_intervals_grow(servers, opened, monkeypatch):
    monkeypatch.setattr(attempts, "LOGIN_BACKOFF", (0.01, 0.02, 3600))
    servers[0].authorized_keys.write_text("")
    links = [link for name in "xy" for link in opened("ProxyJump gate", name=name)[1]]
    wait_until(lambda: all("after 60 min" in link.why() for link in links))
    assert servers[0].has_logged("Failed ", 3)


@pytest.mark.parametrize("route", ["ProxyJump gate", PROXY])
@pytest.mark.parametrize("has_askpass", [False, True])
def test_password_is_never_retried(servers, opened, monkeypatch, route, has_askpass):
    monkeypatch.setattr(attempts, "LOGIN_BACKOFF", (0.01, 3600))
    if has_askpass:
        monkeypatch.setenv("SSH_ASKPASS", "echo")
        monkeypatch.setenv("SSH_ASKPASS_REQUIRE", "force")
    restart(servers[0], PASSWORDS)
    _, (link,) = opened(route, person=Person("wrong"), gate="User no-such-user\nNumberOfPasswordPrompts 1")
    # The password that a ProxyCommand gets from SSH_ASKPASS is invisible, so its keys are retried.
    ending = "after 60 min" if has_askpass and route == PROXY else "not retried automatically"
    wait_until(lambda: ending in link.why())
    assert servers[0].has_logged("Failed password", 1)


def test_login_with_a_second_factor_is_left_to_the_operator(servers, opened, monkeypatch):
    monkeypatch.setattr(attempts, "LOGIN_BACKOFF", (0.01, 3600))
    servers[1].first = "PasswordAuthentication yes"
    restart(servers[1], "AuthenticationMethods publickey,password")
    _, (link,) = opened()
    wait_until(lambda: link.needs_operator)
    assert "Failed password" not in servers[1].log


def test_host_behind_a_refusing_jump_host_is_not_taken_for_lost(servers, opened):
    servers[0].authorized_keys.write_text("")
    provider, links = opened("ProxyJump gate")
    wait_for_refusal(links)
    assert [(node.run_state, node.unreachable) for node in provider.nodes()] == [("unknown", False)]


def test_disconnect_after_the_only_key_is_a_failed_login(servers, opened):
    servers[1].authorized_keys.write_text("")
    restart(servers[1], "MaxAuthTries 1")
    wait_for_refusal(opened()[1])
    assert servers[1].has_logged("Failed ", 1)


def test_booting_host_is_retried(servers, opened, tmp_path):
    """sshd's Banner stands in for pam_nologin."""
    (tmp_path / "banner").write_text("System is booting up.\n")
    servers[1].authorized_keys.write_text("")
    restart(servers[1], f"Banner {tmp_path}/banner")
    _, (link,) = opened()
    wait_until(lambda: "booting" in link.why())
    servers[1].authorize(tmp_path / "id")
    wait_until(lambda: link.status is Status.UP)


def test_silent_proxy_command_is_not_run_again(servers, opened):
    servers[0].authorized_keys.write_text("")
    wait_for_refusal(opened(f"{PROXY} 2>/dev/null")[1])
    assert servers[0].has_logged("Failed ", 1)


@pytest.mark.parametrize(("answer", "failures"), [(None, 0), ("wrong", 3)])
def test_proxy_command_sends_only_passwords_that_were_typed(servers, opened, answer, failures):
    restart(servers[0], "Match all\nPasswordAuthentication yes\nPubkeyAuthentication no")
    wait_for_refusal(opened(PROXY, ("a", "b"), person := Person(answer), gate="User no-such-user")[1])
    assert servers[0].has_logged("Failed ", failures)
    assert len(person.asked) == max(1, failures)


def test_proxy_command_prompts_once_and_retries_a_host_that_is_down(servers, opened, tmp_path):
    servers[0].authorized_keys.write_text("")
    servers[0].authorize(key := keygen(tmp_path / "locked", "secret"))
    servers[1].stop()
    _, (link,) = opened(PROXY, person=(person := Person("secret")), gate=f"IdentityFile {key}")
    wait_until(lambda: link.status is Status.LOST)
    servers[1].start()
    wait_until(lambda: link.status is Status.UP)
    assert len(person.asked) == 1


def test_unexplained_exit_of_a_proxy_command_keeps_the_passphrase(servers, opened, tmp_path):
    servers[0].authorized_keys.write_text("")
    servers[0].authorize(key := keygen(tmp_path / "locked", "secret"))
    servers[1].stop()
    person = Person("secret")
    provider, (link,) = opened(f"{PROXY} 2>/dev/null", person=person, gate=f"IdentityFile {key}")
    wait_for_refusal([link])
    servers[1].start()
    provider.connect_now()
    wait_until(lambda: link.status is Status.UP)
    assert len(person.asked) == 1


def test_only_the_quiet_flag_of_ssh_is_undone():
    assert with_errors("ssh -qa gate nc -q 0 a 22") == "ssh -o LogLevel=INFO -Ta gate nc -q 0 a 22"
    for command in ("nc -q 0 a 22", "ssh gate relay -q a"):
        assert with_errors(command) == command


@pytest.mark.parametrize("is_stream", [False, True])
def test_changed_sudo_password_is_sent_once(servers, opened, is_stream):
    home = servers[1].root
    for name, text in (("sudo", SUDO), ("id", "#!/bin/sh\necho 1000\n"), ("password", "old")):
        (home / name).write_text(text)
        (home / name).chmod(0o755)
    servers[1].env["PATH"] = f"{home}:/usr/bin:/bin"
    restart(servers[1], "")
    shell = opened(person=Person("old"))[0].hosts()["a"].shell
    result = shell.sudo(["sh", "-c", "cat; echo error >&2"], stdin=b"input")
    assert (result.text, result.err) == ("input", "error\n")
    (home / "password").write_text("new")

    def use(_number):
        with suppress(NodeError):
            return list(shell.lines(["id"], bool, root=True)) if is_stream else shell.sudo(["id"], ask=False)

    with ThreadPoolExecutor(4) as pool:
        assert not any(pool.map(use, range(4)))
    assert (home / "failures").read_text() == "failed\n"
