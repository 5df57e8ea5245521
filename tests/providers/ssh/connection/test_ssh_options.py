"""Individual ssh_config options, tested against a real sshd."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import ProviderError
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.route import HopResolver
from etcdtui.providers.ssh.connection.secrets import Secrets
from tests.support.sshd import Sshd, keygen, sshds

WAIT = 30.0
SECRET = "correct horse"
PASSING = """\
import socket, sys
there = socket.create_connection((sys.argv[1], int(sys.argv[2])))
socket.send_fds(socket.socket(fileno=1), [b"x"], [there.fileno()])
"""


class Person(NoPrompter):
    """A prompter that enters one fixed passphrase and accepts every host key."""

    def __init__(self) -> None:
        self.asked: list[str] = []
        self.shown: list[str] = []

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        self.shown.append(f"{host} {fingerprint}")
        return True

    def ask_secret(self, prompt: str) -> str | None:
        self.asked.append(prompt)
        return SECRET


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Sshd]:
    with sshds(tmp_path) as (started,):
        started.authorize(keygen(tmp_path / "id"))
        (tmp_path / "known").write_text(started.known_hosts_line)
        yield started


def connect(
    server: Sshd, root: Path, *lines: str, person: NoPrompter | None = None, transport: str = "auto"
) -> str:
    """Connect with these ssh_config lines before the default ones. Return the error, or an empty string."""
    usual = (f"IdentityFile {root}/id", f"UserKnownHostsFile {root}/known", "StrictHostKeyChecking yes",
             "IdentityAgent none", "HostName 127.0.0.1", f"Port {server.port}")  # fmt: skip
    config = root / "config"
    config.write_text("\n".join((*lines, *usual)))
    (hop,) = HopResolver(SshProfile(name="x", ssh_config=config, ssh_transport=transport)).hops("db")
    link = Connection(hop, None, Secrets(person or NoPrompter()))
    try:
        link.transport(WAIT)
        return ""
    except ProviderError as error:
        return str(error)
    finally:
        link.close()


@pytest.mark.slow
def test_passphrase_is_requested_only_for_the_key_that_the_server_accepts(
    server: Sshd, tmp_path: Path
) -> None:
    for name in ("strange", "stranger", "right"):
        keygen(tmp_path / name, SECRET, "rsa" if name == "right" else "ed25519")
        # Remove the .pub file, so that the public key must be read from the private key file.
        (tmp_path / f"{name}.pub").rename(tmp_path / f"{name}.away")
    server.authorized_keys.write_text((tmp_path / "right.away").read_text())
    person = Person()
    files = [f"IdentityFile {tmp_path}/{name}" for name in ("strange", "stranger", "right")]
    assert connect(server, tmp_path, *files, person=person) == ""
    assert len(person.asked) == 1 and f"{tmp_path}/right" in person.asked[0]


def test_revoked_host_keys_are_read_as_plain_list_and_as_krl(server: Sshd, tmp_path: Path) -> None:
    host, other, file = server.root / "host_key.pub", tmp_path / "id.pub", tmp_path / "revoked"
    option = f"RevokedHostKeys {file}"
    for key, revoked in ((host, True), (other, False)):
        file.write_text(f"# list\n{key.read_text()}")
        assert ("is revoked" in connect(server, tmp_path, option)) is revoked
        subprocess.run(["ssh-keygen", "-q", "-k", "-f", str(file), str(key)], check=True)
        assert ("is revoked" in connect(server, tmp_path, option)) is revoked
    file.unlink()
    assert "RevokedHostKeys cannot be read" in connect(server, tmp_path, option)


def test_known_hosts_command_supplies_host_keys(server: Sshd, tmp_path: Path) -> None:
    (tmp_path / "known").rename(tmp_path / "told")
    assert "is unknown" in connect(server, tmp_path)
    look = f"KnownHostsCommand /bin/grep -F %H {tmp_path}/told"
    assert connect(server, tmp_path, look) == ""
    assert "KnownHostsCommand failed" in connect(server, tmp_path, "KnownHostsCommand /bin/false %H")


def test_proxy_command_can_pass_a_socket_with_fdpass(server: Sshd, tmp_path: Path) -> None:
    program = tmp_path / "pass.py"
    program.write_text(PASSING)
    option = f"ProxyCommand {sys.executable} {program} %h %p"
    assert "ProxyCommand exited" in connect(server, tmp_path, option)
    assert connect(server, tmp_path, option, "ProxyUseFdpass yes") == ""
    broken = connect(server, tmp_path, "ProxyCommand echo no way >&2; exit 3", "ProxyUseFdpass yes")
    assert "ProxyCommand exited" in broken


def test_bind_address_and_bind_interface_are_honored(server: Sshd, tmp_path: Path) -> None:
    assert connect(server, tmp_path, "BindAddress 127.0.0.9") == ""
    assert "Connection from 127.0.0.9 " in server.log
    assert connect(server, tmp_path, "BindInterface lo", "AddressFamily inet") == ""
    assert "no address for BindInterface none0" in connect(server, tmp_path, "BindInterface none0")
    assert "no address for AddressFamily inet6" in connect(server, tmp_path, "AddressFamily inet6")


def test_error_of_forced_paramiko_names_the_option(server: Sshd, tmp_path: Path) -> None:
    server.stop()
    server.more = "Ciphers chacha20-poly1305@openssh.com"
    server.start()
    assert "none of the server's Ciphers is supported" in connect(server, tmp_path, transport="paramiko")
    assert connect(server, tmp_path) == ""


def test_unusable_identity_file_does_not_block_the_others(server: Sshd, tmp_path: Path) -> None:
    """Only OpenSSH can sign with the identity file of a FIDO security key."""
    (tmp_path / "id_sk").write_text("-----BEGIN OPENSSH PRIVATE KEY-----\nbm90aGluZw==\n")
    (tmp_path / "id_sk.pub").write_text(
        "sk-ssh-ed25519@openssh.com AAAAGnNrLXNzaC1lZDI1NTE5QG9wZW5zc2guY29t x\n"
    )
    options = [f"IdentityFile {tmp_path}/{name}" for name in ("id_sk", "known", "none")]
    assert connect(server, tmp_path, *options) == ""
    assert connect(server, tmp_path, *options, transport="paramiko") == ""
    server.authorized_keys.write_text("")
    assert "id_sk (cannot be used: a security key" in connect(
        server, tmp_path, *options, transport="paramiko"
    )


def test_invalid_known_hosts_entries_are_not_reported_as_a_changed_key(server: Sshd, tmp_path: Path) -> None:
    name, kind, key = server.known_hosts_line.split()
    skipped = (f"{name} 1024 35 123456789", f"{name} {kind} {key[:20]}", f"{name} ssh-rsa {key}",
               f"{name} ssh-newer {key}", f"{name} {kind} {key[:-2]}")  # fmt: skip
    (tmp_path / "known").write_text("\n".join((*skipped, "")))
    assert "is unknown" in connect(server, tmp_path)
    (tmp_path / "known").write_text("\n".join((*skipped, server.known_hosts_line)))
    assert connect(server, tmp_path) == ""


@pytest.mark.parametrize("file", ["none", "/proc/none/known_hosts"])
def test_accepted_host_key_is_remembered_if_known_hosts_is_not_writable(
    server: Sshd, tmp_path: Path, file: str
) -> None:
    """This happens in a container without a writable home directory. The user is asked only once."""
    config, person = tmp_path / "config", Person()
    config.write_text(
        f"IdentityFile {tmp_path}/id\nUserKnownHostsFile {file}\nHostName 127.0.0.1\nPort {server.port}\n"
    )
    (hop,) = HopResolver(SshProfile(name="x", ssh_config=config)).hops("db")
    secrets = Secrets(person)
    for _ in range(2):
        link = Connection(hop, None, secrets)
        link.transport(WAIT)
        link.close()
    assert len(person.shown) == 1


def test_latin_1_user_name_is_sent_to_the_server(server: Sshd, tmp_path: Path) -> None:
    """Like ssh, we send the raw bytes from the configuration.

    The server has no such user and refuses the login.
    """
    config = tmp_path / "config"
    config.write_bytes(
        f"User j\xfcrgen\nHostName 127.0.0.1\nPort {server.port}\nStrictHostKeyChecking no\n"
        f"UserKnownHostsFile {tmp_path}/known\n".encode("latin-1")
    )
    (hop,) = HopResolver(SshProfile(name="x", ssh_config=config)).hops("db")
    link = Connection(hop, None, Secrets(NoPrompter()))
    with pytest.raises(ProviderError, match="login refused"):
        link.transport(WAIT)
    link.close()


@pytest.mark.slow
def test_revoked_certificates_are_judged_as_by_ssh(server: Sshd, tmp_path: Path) -> None:
    ca, file, signed = keygen(tmp_path / "ca"), tmp_path / "revoked", server.root / "host_key-cert.pub"
    subprocess.run(
        ["ssh-keygen", "-qhs", ca, "-I", "db", "-z", "7", server.root / "host_key.pub"], check=True
    )
    authority, other = ((tmp_path / f"{name}.pub").read_text() for name in ("ca", "id"))
    (tmp_path / "known").write_text(f"@cert-authority * {authority}")
    server.stop()
    server.more = f"HostCertificate {signed}"
    server.start()

    def krl(text: str) -> bytes:
        subprocess.run(["ssh-keygen", "-qkf", file, "-s", f"{ca}.pub", "-"], input=text.encode(), check=True)
        return file.read_bytes()

    lists = {
        "is revoked": (
            *map(krl, ("serial: 5-9", "id: db", authority)),
            authority.encode(),
            signed.read_bytes(),
        ),
        "cannot be read": (krl("serial: 8")[:-3], f"{other}not a key\n".encode(), f"db {other}".encode()),
        "": (krl("serial: 8"), f"# {authority}{other}".encode(), b""),
    }
    for words, contents in lists.items():
        for content in contents:
            file.write_bytes(content)
            error = connect(
                server, tmp_path, f"RevokedHostKeys {file}", "NoHostAuthenticationForLocalhost yes"
            )
            ssh = ["ssh", "-F", tmp_path / "config", "-oKexAlgorithms=curve25519-sha256", "db", "true"]
            is_refused = subprocess.run(ssh, capture_output=True, check=False).returncode != 0
            assert words in error and bool(error) == is_refused, content
