"""Real SSH servers and clients, set up as companies harden them. No server has SFTP."""

import contextlib
import os
import shutil
import socket
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest

from etcdtui.config.remote import SshProfile
from tests.labs.hosts.base import is_isolated
from tests.providers.ssh.connection.person import WAIT
from tests.support.etcd import free_ports
from tests.support.sshd import USER, Sshd, keygen, listens, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.support.waiting import wait_until

SECRET = "123456"
ASKPASS = """\
#!/bin/sh
cd "${0%/*}"; echo asked >> prompts
case $1 in *code:*) head -n 1 codes; sed -i 1d codes;; *) cat secret;; esac
"""
MENU = "Approve at https://login.example.net/device?request=" + "0123456789" * 10
SOFTHSM = "/usr/lib/softhsm/libsofthsm2.so"


def run(*argv: object, text: str = "") -> str:
    path = f"{os.environ['PATH']}:/usr/sbin"
    if not (program := shutil.which(str(argv[0]), path=path)):
        missing(str(argv[0]), "CONTRIBUTING.md lists the packages of the SSH tests")
    words = [program, *map(str, argv[1:])]
    done = subprocess.run(words, input=text, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def listens_on(port: int) -> bool:
    with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)):
        return True
    return False


class Site:
    """The host `db` and the jump host `gate` with the key `id`, and an operator at the prompts."""

    def __init__(self, root: Path, stack: contextlib.ExitStack, monkeypatch: pytest.MonkeyPatch) -> None:
        self.root, self.stack, self.setenv = root, stack, monkeypatch.setenv
        self.host, self.gate = self.servers = stack.enter_context(sshds(root, 2))
        self.key, self.config, self.known = keygen(root / "id"), root / "config", root / "known"
        self.lines: list[str] = []
        self.shown: list[str] = []
        for server in self.servers:
            server.authorize(self.key)
        self.known.write_text("".join(server.known_hosts_line for server in self.servers))
        for name, text in {"askpass": ASKPASS, "prompts": "", "agent.log": "", "secret": SECRET}.items():
            (root / name).write_text(text)
        (root / "askpass").chmod(0o755)
        self.setenv("SSH_AUTH_SOCK", str(root / "agent"))
        self.setenv("XDG_STATE_HOME", str(root / "state"))
        self.client()

    def client(self, *lines: str, key: Path | None = None) -> None:
        """Add lines for `db` to ssh_config, and replace its key."""
        self.lines += lines
        self.key = key or self.key
        self.config.write_text("\n".join((
            f"Host gate\nPort {self.gate.port}\nIdentityFile {self.root}/id",
            "Host * !gate", *self.lines, f"Port {self.host.port}\nIdentityFile {self.key}",
            f"Host *\nHostName 127.0.0.1\nUserKnownHostsFile {self.known}\nStrictHostKeyChecking yes",
            # The default key exchange of ssh costs a second on a busy machine.
            f"KexAlgorithms ^curve25519-sha256\nConnectTimeout {scaled_timeout(WAIT):.0f}\n",
        )))  # fmt: skip

    def server(self, *lines: str, on: Sshd | None = None) -> None:
        server = on or self.host
        server.stop()
        server.first = "\n".join((*lines, server.first))
        server.start()

    def start(self, *argv: object, log: str = "other.log") -> subprocess.Popen[bytes]:
        with (self.root / log).open("ab") as file:
            process = subprocess.Popen(
                list(map(str, argv)), stdin=subprocess.DEVNULL, stdout=file, stderr=file
            )
        self.stack.enter_context(process)
        self.stack.callback(process.kill)  # ssh can miss a SIGTERM that arrives just before it waits
        return process

    def agent(self, *additions: object) -> None:
        """Run ssh-add, and take the key file away."""
        if not listens(self.root / "agent"):
            self.start("ssh-agent", "-d", "-a", self.root / "agent", log="agent.log")
            wait_until(lambda: listens(self.root / "agent"))
        run("ssh-add", *additions)
        self.client(key=self.root / "absent")

    def mount(self, server: Sshd, target: str, text: str) -> None:
        """Give a server its own version of a system file."""
        if os.geteuid():
            missing("root", "servers with passwords need a mount namespace")
        (file := server.root / Path(target).name).write_text(text)
        script = 'mount --bind "$1" "$2" && shift 2 && exec "$@"'
        server.prefix += ("unshare", "--mount", "sh", "-c", script, "sh", str(file), target)

    def profile(self, hosts: tuple[str, ...] = ("db",), **more: object) -> SshProfile:
        return SshProfile(name="site", hosts=hosts, ssh_config=self.config, sudo=False, **more)

    def ssh(self) -> bool:
        """Return whether ``ssh db`` runs a command."""
        environ = {**os.environ, "SSH_ASKPASS": str(self.root / "askpass"), "SSH_ASKPASS_REQUIRE": "force"}
        argv, quiet = ["ssh", "-F", self.config, "db", "echo in"], subprocess.DEVNULL
        done = subprocess.run(
            argv, env=environ, stdin=quiet, stdout=subprocess.PIPE, stderr=quiet, check=False
        )
        return done.stdout == b"in\n"

    def ask_secret(self, prompt: str) -> str:
        self.shown.append(prompt)
        return run(self.root / "askpass", prompt).strip()

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        self.shown.append(fingerprint)
        return True

    def costs(self) -> dict[str, int]:
        """Return the counts of the servers, the operator and the agent so far."""
        return {
            "failed logins": sum(server.log.count("Failed ") for server in self.servers),
            "prompts": (self.root / "prompts").read_text().count("\n"),
            "signatures": (self.root / "agent.log").read_text().count("process_sign_request2: entering"),
        }


@dataclass(frozen=True)
class Setup:
    prepare: Callable[[Site], object]
    transport: str
    """The transport that is chosen for `db`; empty if ssh is refused."""
    is_long: bool
    """Whether it needs root or packages that CI lacks."""


SETUPS: dict[str, Setup] = {}


def setup(transport: str, *, is_long: bool = False) -> Callable[[Callable[[Site], object]], object]:
    def register(prepare: Callable[[Site], object]) -> object:
        SETUPS[prepare.__name__] = Setup(prepare, transport, is_long)
        return prepare

    return register


# -- keys ----------------------------------------------------------------------------------------


@setup("paramiko")
def plain_key(site):
    pass


@setup("paramiko")
def key_with_passphrase(site):
    run("ssh-keygen", "-p", "-a", "1", "-N", SECRET, "-f", site.key)


@setup("OpenSSH")
def pkcs8_key_with_passphrase(site):
    run("ssh-keygen", "-t", "ecdsa", "-m", "PKCS8", "-N", SECRET, "-f", key := site.root / "pkcs8")
    site.host.authorize(key)
    site.client(key=key)


@setup("paramiko")
def third_key_of_the_agent(site):
    site.agent(keygen(site.root / "first"), keygen(site.root / "second"), site.key)


@setup("OpenSSH")
def rsa_certificate_alone_in_the_agent(site):
    authority, key = keygen(site.root / "ca"), keygen(site.root / "user", kind="rsa")
    run("ssh-keygen", "-s", authority, "-I", "me", "-n", USER, f"{key}.pub")
    site.server(f"TrustedUserCAKeys {authority}.pub")
    site.agent(key)
    site.agent("-d", "-k", key)


@setup("OpenSSH")
def agent_key_for_one_destination(site):
    site.agent(keygen(site.root / "first"))
    site.agent("-H", site.known, "-h", f"[127.0.0.1]:{site.host.port}", site.root / "id")


@setup("")
def agent_key_for_another_destination(site):
    site.agent("-H", site.known, "-h", f"[127.0.0.1]:{site.gate.port}", site.key)


@setup("")
def unknown_key(site):
    site.agent(keygen(site.root / "first"), keygen(site.root / "second"))


@setup("OpenSSH", is_long=True)
def pkcs11_token(site):
    (site.root / "tokens").mkdir()
    (site.root / "softhsm.conf").write_text(f"directories.tokendir = {site.root}/tokens\n")
    site.setenv("SOFTHSM2_CONF", str(site.root / "softhsm.conf"))
    run("ssh-keygen", "-t", "rsa", "-b", "2048", "-m", "PKCS8", "-N", "", "-f", key := site.root / "card")
    run("softhsm2-util", "--init-token", "--free", "--label", "card", "--pin", SECRET, "--so-pin", SECRET)
    run("softhsm2-util", "--import", key, "--token", "card", "--label", "key", "--id", "01", "--pin", SECRET)
    site.host.authorize(key)
    key.unlink()
    site.client(f"PKCS11Provider {SOFTHSM}", key=site.root / "absent")


@setup("", is_long=True)
def pkcs11_token_with_a_wrong_pin(site):
    pkcs11_token(site)
    (site.root / "secret").write_text("000000")


# -- Kerberos ------------------------------------------------------------------------------------


@setup("OpenSSH", is_long=True)
def kerberos(site):
    if not is_isolated():
        missing("a network namespace without a default route", "run make test-labs")
    root, (port,) = site.root, free_ports(1)
    (root / "krb5.conf").write_text(
        "[libdefaults]\ndefault_realm = TEST\ndns_lookup_kdc = false\ndns_canonicalize_hostname = false\n"
        f"[realms]\nTEST = {{\nkdc = 127.0.0.1:{port}\ndatabase_name = {root}/principals\n"
        f"key_stash_file = {root}/stash\nkdc_listen = 127.0.0.1:{port}\n"
        f"kdc_tcp_listen = 127.0.0.1:{port}\n}}\n"
    )
    files = {"KRB5_CONFIG": "krb5.conf", "KRB5_KDC_PROFILE": "krb5.conf", "KRB5_KTNAME": "keytab"}
    for name, file in {**files, "KRB5CCNAME": "tickets", "KRB5RCACHEDIR": ""}.items():
        site.setenv(name, str(root / file))
    run("kdb5_util", "create", "-s", "-P", SECRET)
    for query in (f"addprinc -pw {SECRET} {USER}", "addprinc -randkey host/db", "ktadd host/db"):
        run("kadmin.local", "-q", query)
    site.start("/usr/sbin/krb5kdc", "-n")
    wait_until(lambda: listens_on(port))
    run("kinit", USER, text=SECRET)
    site.server("GSSAPIAuthentication yes", "GSSAPIStrictAcceptorCheck no")
    site.client("GSSAPIAuthentication yes", "GSSAPIServerIdentity db", key=keygen(root / "unknown"))


@setup("paramiko", is_long=True)
def kerberos_without_a_ticket_but_with_a_key(site):
    kerberos(site)
    run("kdestroy")
    site.client(key=site.root / "id")


@setup("", is_long=True)
def kerberos_alone_without_a_ticket(site):
    kerberos(site)
    run("kdestroy")
    site.server("PubkeyAuthentication no")


# -- algorithms and host keys --------------------------------------------------------------------


@setup("OpenSSH")
def modern_key_exchanges(site):
    site.server("KexAlgorithms sntrup761x25519-sha512@openssh.com,curve25519-sha256")


@setup("OpenSSH")
def chacha20(site):
    site.server("Ciphers chacha20-poly1305@openssh.com")


@setup("OpenSSH")
def new_host_key_in_batch_mode(site):
    chacha20(site)
    site.client("BatchMode yes", "StrictHostKeyChecking accept-new", "UserKnownHostsFile /dev/null")


@setup("")
def no_common_cipher(site):
    site.server("Ciphers aes128-ctr")
    site.client("Ciphers aes256-ctr")


@setup("")
def changed_host_key(site):
    site.host.new_host_key()
    site.server()


@setup("")
def changed_host_key_with_chacha20(site):
    site.host.new_host_key()
    chacha20(site)


@setup("")
def revoked_host_key_with_chacha20(site):
    chacha20(site)
    site.client(f"RevokedHostKeys {site.host.root}/host_key.pub")


# -- limits of the server ------------------------------------------------------------------------


@setup("paramiko")
def one_session(site):
    site.server("MaxSessions 1")


@setup("paramiko")
def two_sessions(site):
    site.server("MaxSessions 2")


@setup("paramiko")
def three_sessions_without_forwarding(site):
    site.server("MaxSessions 3", "AllowTcpForwarding no")


@setup("OpenSSH")
def one_session_without_forwarding_with_chacha20(site):
    site.server("MaxSessions 1", "AllowTcpForwarding no", "Ciphers chacha20-poly1305@openssh.com")


@setup("")
def no_session(site):
    site.server("MaxSessions 0")


@setup("paramiko", is_long=True)
def dropbear(site):
    server = site.host
    server.stop()
    run("dropbearconvert", "openssh", "dropbear", server.root / "host_key", key := server.root / "key")
    (server.root / ".ssh").mkdir()
    shutil.copy(server.authorized_keys, server.root / ".ssh")
    site.mount(server, "/etc/passwd", f"root:x:0:0::{server.root}:/bin/sh\n")
    argv = [*server.prefix, "/usr/sbin/dropbear", "-FEs", "-r", key, "-p", f"127.0.0.1:{server.port}"]
    server.process = site.start(*argv, "-P", server.root / "pid", log=f"{server.root.name}/log")
    site.stack.callback(server.stop)
    wait_until(lambda: listens_on(server.port))


# -- masters and jump hosts ----------------------------------------------------------------------


@setup("OpenSSH")
def open_master(site):
    """Its login cannot be repeated."""
    site.client(f"ControlPath {site.root}/m")
    site.master = site.start("ssh", "-F", site.config, "-MN", "db")
    wait_until(lambda: listens(site.root / "m"))
    for server in site.servers:
        server.authorized_keys.write_text("")


@setup("OpenSSH")
def open_master_behind_a_jump_host_without_forwarding(site):
    site.server("AllowTcpForwarding no")
    site.client("ProxyJump gate")
    open_master(site)


@setup("paramiko")
def master_that_gets_no_consent(site):
    site.client(f"ControlPath {site.root}/m")
    site.start("env", "SSH_ASKPASS=false", "ssh", "-F", site.config, "-MMN", "db")
    wait_until(lambda: listens(site.root / "m"))


@setup("paramiko")
def master_that_asks(site):
    site.client(f"ControlPath {site.root}/m", "ControlMaster ask")
    askpass = f"SSH_ASKPASS={site.root}/askpass"
    site.start("env", askpass, "SSH_ASKPASS_REQUIRE=force", "ssh", "-F", site.config, "-N", "db")
    wait_until(lambda: listens(site.root / "m"))


@setup("paramiko")
def socket_of_a_dead_master(site):
    with socket.socket(socket.AF_UNIX) as sock:
        sock.bind(str(site.root / "m"))
    site.client(f"ControlPath {site.root}/m")


@setup("paramiko")
def jump_host_with_chacha20_and_no_sessions(site):
    site.server("Ciphers chacha20-poly1305@openssh.com", "MaxSessions 0", on=site.gate)
    site.client("ProxyJump gate")


@setup("OpenSSH")
def chacha20_behind_a_jump_host(site):
    chacha20(site)
    site.client("ProxyJump gate")


@setup("OpenSSH")
def chacha20_behind_a_proxy_command(site):
    chacha20(site)
    site.client(f"ProxyCommand ssh -F {site.config} -W %h:%p gate")


# -- passwords and codes -------------------------------------------------------------------------


def _require_password(site, server, method):
    hashed = run("openssl", "passwd", "-6", SECRET).strip()
    site.mount(server, "/etc/shadow", f"root:{hashed}:20000:0:99999:7:::\n")
    switches = ("PasswordAuthentication yes", "KbdInteractiveAuthentication yes", "PermitRootLogin yes")
    site.server(*switches, f"AuthenticationMethods {method}", on=server)


@setup("paramiko", is_long=True)
def password(site):
    _require_password(site, site.host, "password")


@setup("", is_long=True)
def wrong_password_with_one_attempt(site):
    password(site)
    site.client("NumberOfPasswordPrompts 1")
    (site.root / "secret").write_text("wrong")


@setup("", is_long=True)
def password_in_batch_mode(site):
    password(site)
    site.client("BatchMode yes")


@setup("OpenSSH", is_long=True)
def second_factor_at_the_jump_host(site):
    if not list(Path("/usr/lib").glob("*/security/pam_google_authenticator.so")):
        missing("pam_google_authenticator", "apt-get install libpam-google-authenticator")
    codes, seed = "".join(f"{number}\n" for number in range(11111110, 11111120)), site.root / "seed"
    (site.root / "codes").write_text(codes)
    seed.write_text(f'{"A" * 16}\n" TOTP_AUTH\n{codes}')
    seed.chmod(0o600)
    modules = (f"pam_echo.so {MENU}", "pam_unix.so", f"pam_google_authenticator.so secret={seed}")
    stack = "".join(f"auth required {module}\n" for module in modules)
    site.mount(
        site.gate,
        "/etc/pam.d/sshd",
        stack + "account required pam_permit.so\nsession required pam_permit.so\n",
    )
    site.gate.first = "UsePAM yes"
    _require_password(site, site.gate, "keyboard-interactive")
    chacha20_behind_a_jump_host(site)
