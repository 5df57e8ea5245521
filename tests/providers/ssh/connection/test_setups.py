"""etcdtui works if `ssh HOST` gets in, and is refused if ssh is."""

import contextlib
import json
import os
import random
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
import pytest
from paramiko.ssh_exception import ChannelException

from etcdtui.cli import session
from etcdtui.cli.commands import status
from etcdtui.config.remote import SshHost
from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.exit_codes import REFUSED
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.provider import SshProvider
from tests.cli.command import Cli
from tests.providers.ssh.connection import setups
from tests.providers.ssh.connection.person import WAIT
from tests.providers.ssh.connection.setups import MENU, SETUPS, Site
from tests.support.etcd import free_ports, running
from tests.support.sshd import USER, keygen
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow
both = pytest.mark.parametrize("transport", ["paramiko", "openssh"])
FORCED = ("site", "--yes", "--override", "site")
PLANS_IN_CI = ("one_session", "open_master")


@pytest.fixture
def site(tmp_path_factory, monkeypatch):
    # The paths of sockets must be short.
    with contextlib.ExitStack() as stack:
        yield Site(tmp_path_factory.mktemp("s"), stack, monkeypatch)


def cases(is_long, *, working=False):
    return [
        pytest.param(name, marks=[pytest.mark.long] * (setup.is_long or is_long(name)))
        for name, setup in SETUPS.items()
        if setup.transport or not working
    ]


def connect(site, transport="auto", hosts=("db",)):
    provider = SshProvider(site.profile(hosts, ssh_transport=transport), prompter=site)
    site.stack.callback(provider.close)
    for host in provider.hosts().values():
        host.connection.wait(scaled_timeout(WAIT))
    return provider


def spent(site, before):
    return {name: count - before[name] for name, count in site.costs().items()}


@pytest.mark.parametrize("transport", ["auto", pytest.param("openssh", marks=pytest.mark.long)])
@pytest.mark.parametrize("name", cases(lambda _name: False))
def test_login_ends_as_with_ssh_and_costs_no_more(site, name, transport):
    SETUPS[name].prepare(site)
    before = site.costs()
    assert site.ssh() == bool(SETUPS[name].transport)
    theirs, before = spent(site, before), site.costs()
    if SETUPS[name].transport:
        host = connect(site, transport).host("db")
        assert host.shell.run(["echo", "in"], timeout=WAIT).text == "in\n"
        assert bool(host.connection.openssh_reason) == (
            "openssh" in (transport, SETUPS[name].transport.lower())
        )
    else:
        with pytest.raises(ProviderError, match=r"login refused|host key|Host key|cipher|no more sessions"):
            connect(site, transport).host("db").shell.run(["true"], timeout=WAIT)
    ours = spent(site, before)
    assert all(ours[cost] <= theirs[cost] for cost in ours), (ours, theirs)


@pytest.fixture
def cli(site, monkeypatch):
    """The command, with a profile for an etcd on `db`."""
    for module in (session, status):
        monkeypatch.setattr(module, "terminal_prompter", lambda: site)
    with running(site.root / "etcd", 1) as cluster:
        (member,), pid_file = cluster.procs, site.root / "pid"
        pid_file.write_text(f"{member.pid}\n")
        site.host.env["PATH"] = f"{Path(member.argv[0]).parent}:{os.defpath}"
        profile = {"kind": "ssh", "hosts": ["db"], "ssh_config": str(site.config), "sudo": False,
                   "pid_file": str(pid_file), "log_file": str(member.log)}  # fmt: skip
        cli = Cli(site.root / "cli", {"HOME": str(site.root)}, apart=False)
        cli.config(json.dumps({"default": "site", "profiles": {"site": profile}}))
        cli.etcdctl, cli.profile = cluster.etcdctl, profile
        cli.pid = lambda: int(pid_file.read_text())
        try:
            yield cli
        finally:
            with contextlib.suppress(psutil.Error, OSError):
                if str(member.data_dir) in (process := psutil.Process(cli.pid())).cmdline():
                    process.kill()


def succeed(done):
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.parametrize("name", cases(lambda name: name not in PLANS_IN_CI, working=True))
def test_status_doctor_restart_and_restore_work(site, cli, name):
    SETUPS[name].prepare(site)
    snapshot, pid = str(site.root / "saved.db"), cli.pid()
    assert "1 of 1 voters healthy" in succeed(cli("status"))
    report = succeed(cli("doctor"))
    assert f"db:{site.host.port} uses {SETUPS[name].transport}, " in report
    assert "files can be copied" in report and "failed" not in report
    cli.etcdctl("put", "key", "saved")
    succeed(cli("snapshot", "save", snapshot))
    cli.etcdctl("put", "key", "later")
    succeed(cli("restart", "n1", *FORCED))
    assert cli.pid() != pid
    succeed(cli("restore", snapshot, *FORCED))
    assert cli.etcdctl("get", "key") == "key\nsaved\n"


@pytest.mark.parametrize("name", cases(lambda name: name != "pkcs8_key_with_passphrase", working=True))
def test_console_opens(site, cli, name):
    SETUPS[name].prepare(site)
    with contextlib.closing(Console(site.root, "setup", ["launch"], cli.environ())) as console:

        def is_healthy():
            if "Enter: submit" in (picture := console.picture):
                console._tmux("send-keys", site.ask_secret(picture), "Enter")
                wait_until(lambda: console.picture != picture)
            return "1 of 1 voters healthy" in picture

        wait_until(is_healthy)


def test_etcdctl_commands_find_an_unusual_port_on_several_hosts(site, cli):
    """Until a host has been probed, its URL is only a guess."""
    profile = cli.profile | {"hosts": ["db", "db2"]}
    cli.config(json.dumps({"default": "site", "profiles": {"site": profile}}))
    succeed(cli("put", "key", "once"))
    assert succeed(cli("get", "key")) == "key\nonce\n"
    assert "is healthy" in succeed(cli("endpoint", "health"))
    assert json.loads(cli.etcdctl("get", "key", "-w", "json"))["kvs"][0]["version"] == 1


@both
def test_plan_is_finished_after_its_link_drops(site, cli, transport):
    old, flag = psutil.Process(cli.pid()), ("--ssh-transport", transport)
    with ThreadPoolExecutor() as pool:
        restart = pool.submit(cli.process, "restart", "n1", *FORCED, *flag)
        wait_until(lambda: restart.done() or old.status() == psutil.STATUS_ZOMBIE, timeout=2 * WAIT)
        site.host.drop()
        done = restart.result()
    if done.returncode:
        assert "resume" in done.stdout + done.stderr
        succeed(cli("resume", *FORCED, *flag))
    assert site.host.log.count("Accepted ") > 1
    assert cli.pid() != old.pid and "1 of 1 voters healthy" in succeed(cli("status", *flag))


def test_plan_without_a_second_session_is_refused_and_doctor_says_so(site, cli):
    setups.one_session(site)
    setups.open_master(site)
    pid, restart, doctor = cli.pid(), cli("restart", "n1", *FORCED), cli("doctor")
    assert restart.returncode == REFUSED and "MaxSessions" in restart.stderr
    assert doctor.returncode == 1 and "cannot run a plan" in doctor.stdout and "MaxSessions" in doctor.stdout
    assert psutil.Process(pid).status() != psutil.STATUS_ZOMBIE


@pytest.mark.long
@pytest.mark.parametrize("transport", ["auto", "openssh"])
def test_second_factor_is_asked_for_once_with_its_instructions(site, transport):
    setups.second_factor_at_the_jump_host(site)
    connect(site, transport, ("db", "db2", "db3"))
    password, code = site.shown
    assert MENU in password and "Verification code" in code


@pytest.mark.long
@pytest.mark.parametrize("is_right", [True, False])
def test_pin_is_asked_for_once_for_all_hosts(site, is_right):
    (setups.pkcs11_token if is_right else setups.pkcs11_token_with_a_wrong_pin)(site)
    provider = SshProvider(site.profile(("db", "db2", "db3")), prompter=site)
    with contextlib.closing(provider):
        links = [host.connection for host in provider.hosts().values()]
        wait_until(lambda: all(link.status is (Status.UP if is_right else Status.REFUSED) for link in links))
    assert len(site.shown) == 1
    # Each ssh that has sent a wrong PIN ends with this text.
    assert sum("Permission denied" in event.text for event in provider.new_events()) == (not is_right)


@both
def test_commands_and_files_arrive_whole(site, transport):
    setups.one_session(site)
    host = connect(site, transport).host("db")
    data, word = random.Random(0).randbytes(3 << 20), "x'\n" * 10_000
    result = host.shell.run(
        ["sh", "-c", 'printf %s "$0"; cat >&2; exit 255', word], stdin=b"a" * 500_000, timeout=WAIT
    )
    assert (result.code, result.text, result.err) == (255, word, "a" * 500_000)
    (local := site.root / "local").write_bytes(data)
    host.connection.upload(local, str(copy := site.root / "it's"), lambda *_: None)
    assert copy.read_bytes() == data and copy.stat().st_mode & 0o777 == 0o600
    with pytest.raises(NodeError, match=r"none/copy cannot be written: .*\(3145728 bytes"):
        host.connection.upload(local, f"{site.root}/none/copy", lambda *_: None)
    with pytest.raises(ProviderError, match="the upload of local was interrupted"):
        host.connection.upload(
            local, f"{site.root}/cut", lambda done, _: done == 1 << 20 and site.host.drop()
        )
    wait_until(lambda: not list(site.root.glob("cut*")))


@pytest.mark.parametrize("name", ["one_session", pytest.param("dropbear", marks=pytest.mark.long)])
@both
def test_simultaneous_commands_all_run(site, transport, name):
    SETUPS[name].prepare(site)
    shell = connect(site, transport).host("db").shell
    lock = shell.start(["cat"], timeout=WAIT)
    with ThreadPoolExecutor(6) as pool:
        texts = list(pool.map(lambda n: shell.run(["printf", str(n)], timeout=WAIT).text, range(30)))
    assert texts == list(map(str, range(30))) and not lock.ended()


@pytest.mark.parametrize("way", ["paramiko", "openssh", "master"])
@pytest.mark.parametrize(("option", "code"), [("yes", 2), ("no", 1)])
def test_forbidden_tunnel_differs_from_a_closed_port(site, way, option, code):
    site.server(f"AllowTcpForwarding {option}")
    if way == "master":
        setups.open_master(site)
    connection = connect(site, "auto" if way == "master" else way).host("db").connection
    with pytest.raises(ChannelException) as refusal:
        connection.channel("127.0.0.1", *free_ports(1), WAIT)
    assert refusal.value.code == code and connection.answers(WAIT)


@both
def test_lost_jump_host_fails_a_command_and_is_reconnected(site, transport):
    site.client("ProxyJump gate")
    host = connect(site, transport).host("db")
    with ThreadPoolExecutor() as pool:
        command = pool.submit(
            host.shell.run, ["sh", "-c", "touch ~/begun; while echo; do sleep 1; done"], timeout=600
        )
        wait_until((site.host.root / "begun").exists)
        site.gate.drop()
        with pytest.raises(OutcomeUnknown):
            command.result()
    wait_until(lambda: host.connection.reconnects and host.connection.status is Status.UP)
    assert host.shell.run(["true"], timeout=WAIT).code == 0


def suspend_sessions(sshd, suspended):
    """Suspend sshd's children, and return whether all had stopped. It still forks after the login."""
    before, is_still = set(suspended), True
    for server in psutil.Process(sshd).children(recursive=True):
        with contextlib.suppress(psutil.NoSuchProcess):
            is_still &= server in before and server.status() in (psutil.STATUS_STOPPED, psutil.STATUS_ZOMBIE)
            server.suspend()
            suspended.add(server)
    return is_still and suspended >= set(psutil.Process(sshd).children(recursive=True))


@pytest.mark.parametrize("way", ["paramiko", "openssh", "master"])
def test_silent_server_is_noticed_and_the_operators_master_survives(site, way):
    if way == "master":
        setups.open_master(site)
    profile = site.profile(ssh_transport="auto" if way == "master" else way, alive_interval=1.0)
    site.client("ServerAliveCountMax 1")
    with contextlib.closing(SshProvider(profile)) as provider:
        (connection := provider.host("db").connection).wait(scaled_timeout(WAIT))
        servers = set()
        wait_until(lambda: suspend_sessions(site.host.process.pid, servers))
        assert not connection.answers(0.2)
        wait_until(lambda: any("lost" in event.text for event in provider.new_events()))
    for server in servers:
        with contextlib.suppress(psutil.NoSuchProcess):
            server.resume()
    assert site.ssh()


@both
def test_unknown_host_key_is_shown_once_and_a_changed_one_is_never_accepted(site, transport):
    site.known.write_text("")
    site.client("StrictHostKeyChecking ask")
    for _ in range(2):
        connect(site, transport)
    assert site.shown == [
        f"ED25519 {setups.run('ssh-keygen', '-lf', site.host.root / 'host_key.pub').split()[1]}"
    ]
    site.lines = ["StrictHostKeyChecking no"]
    site.client()
    setups.changed_host_key(site)
    with pytest.raises(ProviderError, match="has changed"):
        connect(site, transport)
    assert "Accepted" not in site.host.log


@pytest.mark.parametrize("name", ["unknown_key", "changed_host_key"])
def test_refusal_is_not_tried_with_the_other_transport(site, name):
    SETUPS[name].prepare(site)
    with pytest.raises(ProviderError):
        connect(site)
    assert site.host.log.count("Connection from") == 1


KEY_FLAWS = {
    "mode 0644": lambda key: key.chmod(0o644),
    "no final newline": lambda key: key.write_bytes(key.read_bytes().rstrip()),
    "CRLF": lambda key: key.write_bytes(key.read_bytes().replace(b"\n", b"\r\n")),
}


@pytest.mark.parametrize("flaw", KEY_FLAWS)
def test_key_file_that_ssh_refuses_works_before_and_after_a_switch(site, flaw):
    KEY_FLAWS[flaw](site.key)
    assert not site.ssh()
    assert not connect(site).host("db").connection.openssh_reason
    setups.chacha20(site)
    assert connect(site).host("db").connection.openssh_reason
    assert "Failed " not in site.host.log


def test_commands_warn_once_about_a_key_that_others_can_read(site, cli):
    assert not cli("get", "key").stderr
    site.key.chmod(0o644)
    for done in (cli("status"), cli("get", "key")):
        succeed(done)
        assert done.stderr.count(f"warning: other accounts have access to the SSH key {site.key}") == 1


def test_repaired_key_keeps_its_certificate_and_its_name_in_one_prompt(site):
    authority = keygen(site.root / "ca")
    setups.run("ssh-keygen", "-s", authority, "-I", "me", "-n", USER, f"{site.key}.pub")
    setups.key_with_passphrase(site)
    site.key.chmod(0o644)
    site.host.authorized_keys.write_text("")
    site.server(f"TrustedUserCAKeys {authority}.pub")
    connect(site, "openssh", ("db", "db2"))
    assert [str(site.key) in prompt for prompt in site.shown] == [True]


@pytest.mark.parametrize("fault", ["algorithm", "key"])
def test_paramiko_takes_over_if_ssh_fails_by_itself(site, monkeypatch, fault):
    site.client("HostbasedAuthentication yes")
    if fault == "algorithm":
        site.client("HostKeyAlgorithms rsa-sha2-512")
    else:
        # As on macOS.
        monkeypatch.setattr("etcdtui.providers.ssh.connection.openssh.key_files.memory_file", lambda: None)
        site.key.chmod(0o644)
    connection = connect(site).host("db").connection
    assert connection.fallback_reason and not connection.openssh_reason
    with pytest.raises(ProviderError):
        connect(site, "openssh")


@pytest.mark.parametrize(("checking", "questions"), [("accept-new", 0), ("ask", 1)])
def test_askpass_gives_the_passphrase_and_is_not_asked_about_the_host_key(site, checking, questions):
    setups.key_with_passphrase(site)
    site.known.write_text("")
    site.client(f"StrictHostKeyChecking {checking}")
    site.setenv("SSH_ASKPASS", str(site.root / "askpass"))
    site.setenv("SSH_ASKPASS_REQUIRE", "force")
    connect(site, "openssh")
    assert (site.costs()["prompts"], len(site.shown)) == (1, questions)
    assert site.known.read_text() == site.host.known_hosts_line


def test_master_is_not_used_for_another_route(site):
    setups.open_master(site)
    with (
        contextlib.closing(SshProvider(site.profile(jump=("gate",)))) as provider,
        pytest.raises(ProviderError, match="login refused"),
    ):
        provider.host("db").connection.wait(scaled_timeout(WAIT))


def test_host_like_the_seed_gets_its_options_but_not_its_master(site):
    setups.open_master(site)
    site.gate.authorize(site.key)
    site.server("Ciphers chacha20-poly1305@openssh.com", on=site.gate)
    settings = {"other": SshHost(like="db", address="127.0.0.1", port=site.gate.port)}
    with contextlib.closing(SshProvider(site.profile(("db", "other"), host_settings=settings))) as provider:
        homes = [
            host.shell.run(["printenv", "HOME"], timeout=WAIT).text for host in provider.hosts().values()
        ]
    assert homes == [f"{server.root}\n" for server in site.servers]


def test_own_master_ends_if_etcdtui_is_killed_under_nohup(site, cli):
    site.client("ProxyJump gate")
    argv = ["nohup", sys.executable, "-m", "etcdtui", "watch", "key", "--ssh-transport", "openssh"]
    with subprocess.Popen(
        argv, env=cli.environ(), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL
    ) as process:
        try:
            wait_until(lambda: "Starting session" in site.host.log)
            children = psutil.Process(process.pid).children(recursive=True)
        finally:
            process.send_signal(signal.SIGKILL)

    def is_alive(child):
        with contextlib.suppress(psutil.NoSuchProcess):
            return child.status() != psutil.STATUS_ZOMBIE

    assert len(children) >= 2
    wait_until(lambda: not any(map(is_alive, children)))
