"""Tests logins to real sshds on loopback: keys, host keys, jump hosts and reconnection."""

import contextlib
import os
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import psutil
import pytest
from paramiko import SSHException
from paramiko.common import MSG_KEXINIT
from paramiko.message import Message

from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.providers.base import NoPrompter, Prompter
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.connection.connection import Connection, Status
from etcdtui.providers.ssh.connection.hop import Hop
from etcdtui.providers.ssh.connection.host_keys import entries
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.tunnel import ProxyCommandSocket
from tests.labs.hosts import slow
from tests.providers.ssh.connection.person import WAIT, Person
from tests.support.sshd import USER, Sshd, keygen, listens, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

SECRET = f"correct horse {os.getpid()}"  # unique, because `ps` also lists other test runs
SUDO = """\
#!/bin/sh
echo "%s" >&2
exit 1
"""


@pytest.fixture
def servers(tmp_path: Path) -> Iterator[list[Sshd]]:
    with sshds(tmp_path, 2) as started:
        yield started


def hop(server: Sshd, key: Path, known: Path) -> Hop:
    return Hop(
        name="127.0.0.1", host="127.0.0.1", port=server.port, user=USER, agent="none",
        identity_files=(str(key),), known_hosts=(str(known),), connect_timeout=5,
    )  # fmt: skip


def known(path: Path, *servers: Sshd) -> Path:
    path.write_text("".join(server.known_hosts_line for server in servers))
    return path


def linked(*hops: Hop, prompter: Prompter | None = None, secrets: Secrets | None = None) -> Connection:
    secrets = secrets or Secrets(prompter or NoPrompter())
    link: Connection | None = None
    for hop in hops:
        link = Connection(hop, link, secrets)
    assert link is not None
    return link


def with_openssh(hop: Hop) -> Hop:
    options = {
        "IdentityFile": hop.identity_files,
        "CertificateFile": hop.certificate_files,
        "UserKnownHostsFile": hop.known_hosts,
        "IdentityAgent": [hop.agent or "SSH_AUTH_SOCK"],
        "IdentitiesOnly": ["yes" if hop.identities_only else "no"],
        "HashKnownHosts": ["yes" if hop.hash_known_hosts else "no"],
        "KexAlgorithms": ["curve25519-sha256"],  # the default costs a second on a busy machine
    }
    flags = [f"-o{name}={value}" for name, values in options.items() for value in values]
    return replace(
        hop, transport="openssh", ssh=("-Fnone", *flags, f"-p{hop.port}", f"-l{hop.user}", hop.host)
    )


@pytest.fixture(params=["paramiko", "openssh"])
def connect(request):
    """`linked` with each transport. Tests that use `linked` itself are about paramiko's internals."""
    adapt = with_openssh if request.param == "openssh" else lambda hop: hop
    return lambda *hops, **more: linked(*map(adapt, hops), **more)


def by_transport(link: Connection, paramiko: str, openssh: str) -> str:
    return openssh if link.hop.transport == "openssh" else paramiko


def close(link: Connection) -> None:
    for hop in link.chain():
        hop.close()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("complaint", "root"),
    [
        ("sudo: a password is required", Root.PASSWORD),
        ("sudo: Ein Passwort ist notwendig", Root.PASSWORD),
        ("sudo: il est nécessaire de saisir un mot de passe", Root.PASSWORD),
        ("sudo-rs: interactive authentication is required", Root.PASSWORD),
        ("sudo-rs: I'm sorry eve. I'm afraid I can't do that", Root.NEVER),
        ("Sorry, user eve may not run sudo on n1.", Root.NEVER),
        ("sudo: sorry, you must have a tty to run sudo", Root.TERMINAL),
    ],
)
def test_sudo_error_messages_are_classified(tmp_path: Path, complaint: str, root: Root) -> None:
    """The messages were seen on real hosts. The fake sudo only prints them."""
    (tmp_path / "sudo").write_text(SUDO % complaint)
    (tmp_path / "sudo").chmod(0o755)
    (tmp_path / "id").write_text("#!/bin/sh\necho 1000\n")
    (tmp_path / "id").chmod(0o755)
    key = keygen(tmp_path / "key")
    with sshds(tmp_path) as (server,):
        server.authorize(key)
        server.stop()
        server.env |= {"PATH": f"{tmp_path}:/usr/bin:/bin"}
        server.start()
        link = linked(hop(server, key, known(tmp_path / "known", server)))
        try:
            shell = Shell("n1", link, Secrets(NoPrompter()))
            assert not shell.has_passwordless_root()
            assert shell.root is root
        finally:
            close(link)


@pytest.mark.slow
def test_open_prompt_does_not_block_other_hosts(connect, servers: list[Sshd], tmp_path: Path) -> None:
    """After a prompt is declined, it is not shown again until the user requests a reconnect."""
    keys = [keygen(tmp_path / f"locked{number}", SECRET) for number in range(2)]
    for server, key in zip(servers, keys, strict=True):
        server.authorize(key)
    file = known(tmp_path / "known", *servers)
    open_question, answers = threading.Event(), {str(keys[0]): None, str(keys[1]): SECRET}
    asked: list[str] = []

    class Away(Person):
        """Answers immediately for the second host, and leaves the first host's prompt open."""

        def ask_secret(self, prompt: str) -> str | None:
            name = next(name for name in answers if name in prompt)
            asked.append(name)
            if name == str(keys[0]):
                open_question.wait(WAIT)
            return answers[name]

    secrets = Secrets(Away())
    first, second = (
        connect(hop(server, key, file), secrets=secrets) for server, key in zip(servers, keys, strict=True)
    )
    try:
        first.open()
        wait_until(lambda: asked == [str(keys[0])])
        second.transport(WAIT)
        assert secrets.known("sudo of the second") is None
        assert str(first.status) == "connecting"
        open_question.set()
        wait_until(lambda: first.status is Status.REFUSED)
        first.hurry()
        wait_until(lambda: servers[0].log.count("Connection from") == 2 and first.status is Status.REFUSED)
        assert len(asked) == 2
        answers[str(keys[0])] = SECRET
        secrets.ask_again()
        first.hurry()
        wait_until(lambda: first.status is Status.UP)
        assert len(asked) == 3
    finally:
        open_question.set()
        close(first)
        close(second)


@pytest.mark.slow
def test_passphrase_is_asked_once_for_two_hops_and_never_exposed(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    key = keygen(tmp_path / "locked", SECRET)
    for server in servers:
        server.authorize(key)
    file = known(tmp_path / "known", *servers)
    person = Person(SECRET)
    secrets = Secrets(person)
    link = connect(*(hop(server, key, file) for server in servers), secrets=secrets)
    try:
        link.transport(WAIT)
        shell = Shell("n1", link, secrets)
        assert shell.run(["printf", "%s", "a b'c\n$HOME"]).text == "a b'c\n$HOME"
        assert len(person.asked) == 1
        assert SECRET not in repr(secrets) + repr(link.__dict__) + repr(link.via.__dict__ if link.via else "")
        output = subprocess.run(["ps", "-eo", "args"], capture_output=True, text=True, check=True).stdout
        assert SECRET not in output
    finally:
        close(link)


@pytest.mark.slow
def test_command_with_endless_output_is_aborted(connect, servers: list[Sshd], tmp_path: Path) -> None:
    key = keygen(tmp_path / "key")
    servers[0].authorize(key)
    link = connect(hop(servers[0], key, known(tmp_path / "known", servers[0])))
    try:
        link.transport(WAIT)
        shell = Shell("n1", link, Secrets(NoPrompter()))
        with pytest.raises(OutcomeUnknown, match="was sent but timed out"):
            shell.run(["sh", "-c", "while :; do echo x; sleep 0.02; done"], timeout=1)
        with pytest.raises(OutcomeUnknown, match="printed more than 16 MiB"):
            shell.run(["sh", "-c", "yes x"], timeout=WAIT)
    finally:
        close(link)


def test_log_stream_distinguishes_its_end_from_a_lost_connection(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    key = keygen(tmp_path / "key")
    servers[0].authorize(key)
    link = connect(hop(servers[0], key, known(tmp_path / "known", servers[0])))
    try:
        shell = Shell("n1", link, Secrets(NoPrompter()))
        assert list(shell.lines(["echo", "all"], lambda: False)) == ["all"]
        followed = shell.lines(["sh", "-c", "echo first; exec sleep 600"], lambda: False)
        assert next(followed) == "first"
        servers[0].drop()
        with pytest.raises(ProviderError, match="n1: the connection was lost"):
            next(followed)
    finally:
        close(link)


@pytest.mark.slow
def test_wrong_or_withheld_passphrase_gives_a_clear_error(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    key = keygen(tmp_path / "locked", SECRET)
    servers[0].authorize(key)
    file = known(tmp_path / "known", servers[0])
    for person, questions in ((Person("hunter2"), 3), (Person(None), 1)):
        link = connect(hop(servers[0], key, file), prompter=person)
        ours, of_ssh = "locked .its passphrase was not given", "Permission denied.*key and its passphrase"
        with pytest.raises(ProviderError, match=f"login refused: .*{by_transport(link, ours, of_ssh)}"):
            link.transport(WAIT)
        assert link.status is Status.REFUSED
        assert len(person.asked) == questions
        assert "hunter2" not in link.reason
        close(link)


@pytest.mark.slow
def test_agent_and_a_certificate_are_used(
    connect, servers: list[Sshd], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = keygen(tmp_path / "inagent")
    servers[0].authorize(key)
    ca, person = keygen(tmp_path / "ca"), keygen(tmp_path / "person")
    sign = ["ssh-keygen", "-q", "-s", str(ca), "-I", "test", "-n", USER, str(person.with_suffix(".pub"))]
    subprocess.run(sign, check=True)
    servers[1].stop()
    servers[1].more = f"TrustedUserCAKeys {ca}.pub"
    servers[1].start()
    sock = tmp_path / "agent"
    agent = subprocess.Popen(["ssh-agent", "-D", "-a", str(sock)], stdout=subprocess.DEVNULL)
    try:
        wait_until(lambda: listens(sock))
        monkeypatch.setenv("SSH_AUTH_SOCK", str(sock))
        subprocess.run(
            ["ssh-add", "-q", str(key)], check=True, env={**os.environ, "SSH_AUTH_SOCK": str(sock)}
        )
        file = known(tmp_path / "known", servers[0])
        for named in ("", str(sock)):
            if named:
                monkeypatch.setenv("SSH_AUTH_SOCK", str(tmp_path / "another"))
            link = connect(replace(hop(servers[0], tmp_path / "none", file), agent=named))
            link.transport(WAIT)
            close(link)
        # Use only the agent key that an identity file names, together with its certificate.
        subprocess.run(
            ["ssh-add", "-q", str(person)], check=True, env={**os.environ, "SSH_AUTH_SOCK": str(sock)}
        )
        person.rename(tmp_path / "away")
        held = hop(servers[1], person, known(tmp_path / "known", servers[1]))
        link = connect(replace(held, agent=str(sock), identities_only=True))
        link.transport(WAIT)
        close(link)
        (tmp_path / "away").rename(person)
    finally:
        agent.terminate()
        agent.wait(5)
    for exclude in (False, True):
        held = hop(servers[1], person, known(tmp_path / "known", servers[1]))
        if exclude:
            place = tmp_path / "elsewhere"
            (tmp_path / "person-cert.pub").rename(place)
            held = replace(held, certificate_files=(str(tmp_path / "none"), str(place)))
        link = connect(held)
        link.transport(WAIT)
        close(link)
    # A certificate for another user does not prevent trying the plain key.
    subprocess.run([*sign[:7], "nobody", sign[-1]], check=True)
    servers[1].authorize(person)
    link = connect(hop(servers[1], person, known(tmp_path / "known", servers[1])))
    link.transport(WAIT)
    close(link)


@pytest.mark.slow
def test_unknown_host_key_is_shown_and_written_only_when_accepted(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    file = tmp_path / "new" / "known_hosts"
    shown = subprocess.run(
        ["ssh-keygen", "-lf", str(servers[0].root / "host_key.pub")],
        capture_output=True,
        text=True,
        check=True,
    ).stdout.split()[1]
    asked = hop(servers[0], key, file)
    refusing = Person(accept=False)
    link = connect(asked, prompter=refusing)
    with pytest.raises(ProviderError, match="was not accepted"):
        link.transport(WAIT)
    close(link)
    assert refusing.asked == [f"ED25519 {shown}"]
    assert not file.exists()

    strict = Person(accept=True)
    link = connect(replace(asked, strict=True), prompter=strict)
    with pytest.raises(ProviderError, match=by_transport(link, "StrictHostKeyChecking", "strict checking")):
        link.transport(WAIT)
    close(link)
    assert not strict.asked

    unasked = replace(asked, accept_new=True, known_hosts=(str(tmp_path / "unasked"),))
    link = connect(unasked, prompter=refusing)
    link.transport(WAIT)
    close(link)
    assert len(refusing.asked) == 1
    assert len(entries(unasked.known_hosts, unasked.key_name)) == 1

    for hashed in (True, False):
        link = connect(replace(asked, hash_known_hosts=hashed), prompter=(accepting := Person(accept=True)))
        link.transport(WAIT)
        close(link)
        # The key is known on the second attempt, and OpenSSH finds it too.
        assert len(accepting.asked) == int(hashed)
    name = f"[127.0.0.1]:{servers[0].port}"
    subprocess.run(["ssh-keygen", "-F", name, "-f", str(file)], check=True, stdout=subprocess.DEVNULL)
    assert file.stat().st_mode & 0o777 == 0o600
    assert len(entries([str(file)], name)) == 1


@pytest.mark.slow
def test_proxy_command_runs_like_in_ssh_and_its_exit_is_reported(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    way = hop(servers[0], key, known(tmp_path / "known", servers[0]))
    carry = f"{sys.executable} {Path(slow.__file__)} 127.0.0.1 {servers[0].port} 0 0"
    link = connect(replace(way, proxy_command=f'{carry} 2>"{tmp_path}/told"'))
    try:
        link.transport(WAIT)
        (process,) = proxies()
        process.kill()
        wait_until(lambda: link.status is Status.LOST)
        assert "its ProxyCommand exited (signal 9)" in link.reason or "(exit code" in link.reason
        wait_until(lambda: link.reconnects >= 1 and link.status is Status.UP)
    finally:
        close(link)
    wait_until(lambda: proxies() == [])
    # This imitates ssh. An exit that etcdtui caused must not be reported as the cause of the failure.
    killed = """sh -c 'trap "echo Killed by signal 15. >&2; exit 255" TERM; sleep 60 & wait'"""
    for command, timeout, words in (
        ("no-such-program", 5, r"ProxyCommand exited \(exit code 127\).*not found"),
        ("sh -c 'echo it is forbidden >&2; exit 3'", 5, r"exited \(exit code 3\): it is forbidden"),
        ("sleep 60", 1, "no SSH greeting"),
        (killed, 1, "no SSH greeting"),
    ):
        link = connect(replace(way, proxy_command=command, connect_timeout=timeout))
        with pytest.raises(ProviderError, match=words):
            link.transport(WAIT)
        close(link)


def test_exit_of_a_closed_proxy_command_is_not_reported() -> None:
    for command, words in (("sleep 60", ""), ("exit 3", "its ProxyCommand exited (exit code 3)")):
        piped = ProxyCommandSocket(f"sh -c '{command}'")
        if words:
            assert piped.recv(1) == b""
        piped.close()
        piped.close()
        assert piped.ended() == words


def proxies() -> list[psutil.Process]:
    """Return this process's ProxyCommand children."""

    def carries(process: psutil.Process) -> bool:
        # The process may exit and become a zombie while it is inspected.
        with contextlib.suppress(psutil.NoSuchProcess):
            return process.name() != "sshd" and Path(slow.__file__).name in str(process.cmdline())
        return False

    return [child for child in psutil.Process().children(recursive=True) if carries(child)]


def test_changed_and_a_revoked_host_key_are_refused(connect, servers: list[Sshd], tmp_path: Path) -> None:
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    old = servers[0].known_hosts_line
    servers[0].stop()
    servers[0].new_host_key()
    servers[0].start()
    file = tmp_path / "known"
    for line, words in (
        (f"# first\n{old}", [f"has changed.*{file}:2"] * 2),
        (f"@revoked {servers[0].known_hosts_line}", [f"revoked: {file}:1", "was revoked"]),
    ):
        file.write_text(line)
        person = Person(accept=True)
        link = connect(hop(servers[0], key, file), prompter=person)
        with pytest.raises(ProviderError, match=by_transport(link, *words)):
            link.transport(WAIT)
        close(link)
        assert not person.asked


@pytest.mark.slow
def test_host_certificate_from_a_trusted_ca_is_verified(connect, servers: list[Sshd], tmp_path: Path) -> None:
    key, server = keygen(tmp_path / "id"), servers[0]
    authority, other = keygen(tmp_path / "authority"), keygen(tmp_path / "other")
    server.authorize(key)
    server.more = f"HostCertificate {server.root / 'host_key-cert.pub'}"
    file = tmp_path / "known"
    trusted = authority.with_suffix(".pub").read_text()
    sign = ["ssh-keygen", "-q", "-I", "n1", str(server.root / "host_key.pub")]
    for signer, more, words in (
        (authority, ["-h", "-n", "localhost,127.0.0.*"], ""),
        (authority, ["-h", "-n", "localhost,127.0.0.1"], ""),
        (authority, ["-h", "-n", "db-1.example"], "its host certificate is for db-1.example"),
        (authority, ["-h", "-V", "-2d:-1d"], "its host certificate has expired"),
        (authority, ["-n", "127.0.0.1"], "host key .* is unknown|is not valid for hosts"),
        (other, ["-h", "-n", "127.0.0.1"], "its host key ED25519 .* is unknown and was not accepted"),
    ):
        subprocess.run([*sign[:2], "-s", str(signer), *more, *sign[2:]], check=True)
        server.stop()
        server.start()
        file.write_text(f"@cert-authority 127.0.0.1,*.example {trusted}")
        person = Person(accept=False)
        link = connect(hop(server, key, file), prompter=person)
        if link.hop.transport == "openssh" and "*" in more[-1]:
            continue  # it depends on the version of ssh
        if words:
            with pytest.raises(
                ProviderError, match=by_transport(link, words, "is unknown and was not accepted")
            ):
                link.transport(WAIT)
        else:
            link.transport(WAIT)
            assert not person.asked
        close(link)
        assert file.read_text().count("\n") == 1


@pytest.mark.slow
def test_lost_connection_is_reported_and_reestablished(connect, servers: list[Sshd], tmp_path: Path) -> None:
    key = keygen(tmp_path / "id")
    for server in servers:
        server.authorize(key)
    file = known(tmp_path / "known", *servers)
    link = connect(*(hop(server, key, file) for server in servers))
    try:
        link.transport(WAIT)
        servers[0].stop()
        # Both hops notice the loss, slightly apart. After that, the error names the jump host.
        wait_until(lambda: link.status is Status.LOST and f"{servers[0].port}" in link.why())
        with pytest.raises(ProviderError, match=rf"{servers[0].port}"):
            link.transport(0.1)
        servers[0].start()
        wait_until(lambda: link.status is Status.UP)
        assert link.reconnects == 1
    finally:
        began = time.monotonic()
        close(link)
        assert time.monotonic() - began < scaled_timeout(5)


@pytest.mark.slow
def test_connection_lost_during_login_is_retried_without_the_refusal_delay(
    connect, servers: list[Sshd], tmp_path: Path
) -> None:
    class Interrupted(Person):
        def ask_secret(self, prompt: str) -> str | None:
            servers[0].drop()
            return super().ask_secret(prompt)

    key = keygen(tmp_path / "locked", SECRET)
    servers[0].authorize(key)
    link = connect(hop(servers[0], key, known(tmp_path / "known", servers[0])), prompter=Interrupted(SECRET))
    try:
        link.open()
        # A refused login would be retried only after a minute.
        wait_until(lambda: link.status is Status.UP)
    finally:
        close(link)


@pytest.fixture
def connected(servers: list[Sshd], tmp_path: Path) -> Iterator[Connection]:
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    link = linked(hop(servers[0], key, known(tmp_path / "known", servers[0])))
    yield link
    close(link)


def test_connection_recovers_from_a_break_while_opening_a_channel(
    connected: Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, crashes = connected.transport(WAIT), list[object]()
    monkeypatch.setattr(threading, "excepthook", crashes.append)

    class Breaking(dict[int, object]):
        """paramiko writes to this dict after registering a channel and before setting its transport."""

        def __setitem__(self, number: int, event: object) -> None:
            first.sock.shutdown(socket.SHUT_RDWR)
            wait_until(lambda: not (first.active and first.is_alive()))

    first.channel_events = Breaking()
    with pytest.raises((EOFError, OSError, SSHException)):
        first.open_session()
    assert not crashes
    wait_until(lambda: connected._transport not in (None, first))
    assert connected.answers(scaled_timeout(WAIT))


def test_connection_recovers_after_its_thread_crashes(
    connected: Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    """paramiko then reports it as active forever, and a keepalive that cannot be sent returns immediately."""
    first, crashes = connected.transport(WAIT), list[object]()
    monkeypatch.setattr(threading, "excepthook", crashes.append)
    channel = first.open_session()

    def crash() -> None:
        del channel._unlink
        raise RuntimeError

    channel._unlink = crash
    first.sock.shutdown(socket.SHUT_RDWR)
    wait_until(lambda: crashes)
    wait_until(lambda: connected._transport not in (None, first))
    assert connected.answers(scaled_timeout(WAIT))


def test_late_message_for_a_closed_channel_does_not_break_the_connection(
    servers: list[Sshd], tmp_path: Path
) -> None:
    """Simulates a channel closing after `shutdown_write` has built its message but before it is sent."""
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    messages: list[str] = []

    def changed(link: Connection, _old: Status, _new: Status) -> None:
        messages.append(link.reason)

    way = hop(servers[0], key, known(tmp_path / "known", servers[0]))
    link = Connection(way, None, Secrets(NoPrompter()), changed)
    try:
        channel = link.session(WAIT)
        ends = tmp_path / "ends"
        channel.exec_command(f"until [ -e {ends} ]; do sleep 0.02; done")
        late = channel._send_eof()
        ends.touch()
        wait_until(lambda: channel.closed)
        # Our close was sent before the first ping, and sshd dropped the channel before the second.
        assert link.answers(WAIT) and link.answers(WAIT)
        channel.transport._send_user_message(late)
        assert link.answers(WAIT) and link.reconnects == 0
        # If the same message bypasses the channel, sshd disconnects.
        link.transport(WAIT)._send_user_message(Message(late.asbytes()))
        wait_until(lambda: link.reconnects == 1)
        assert "the server disconnected: " in messages[1] and "nonexistent channel" in messages[1]
    finally:
        close(link)


def test_channel_closes_cleanly_when_the_connection_has_just_broken(
    servers: list[Sshd], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The break has not been detected yet, so the close message is still sent."""

    def broken(_data: bytes) -> None:
        raise EOFError

    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    link = linked(hop(servers[0], key, known(tmp_path / "known", servers[0])))
    try:
        channel = link.session(WAIT)
        monkeypatch.setattr(link.transport(WAIT).packetizer, "write_all", broken)
        with pytest.raises(EOFError):
            channel.exec_command("true")
        channel.close()
        assert channel.closed
    finally:
        close(link)


def test_channel_that_closes_during_a_rekey_does_not_break_the_connection(
    servers: list[Sshd], tmp_path: Path
) -> None:
    """paramiko starts a key exchange after every 512 MiB, so a large transfer has several."""
    key = keygen(tmp_path / "id")
    servers[0].authorize(key)
    link = linked(hop(servers[0], key, known(tmp_path / "known", servers[0])))
    try:
        transport, ends = link.transport(WAIT), tmp_path / "ends"
        channel = link.session(WAIT)
        channel.exec_command(f"until [ -e {ends} ]; do sleep 0.02; done")
        send = transport._send_message

        def delayed(message: Message) -> None:
            # The request for new keys is still on its way when sshd closes the channel.
            if message.asbytes()[0] == MSG_KEXINIT:
                ends.touch()
                wait_until(lambda: channel.closed)
            send(message)

        transport._send_message = delayed
        transport.renegotiate_keys()
        assert channel.recv_exit_status() == 0
        assert link.answers(WAIT) and link.reconnects == 0
    finally:
        close(link)
