"""Real unprivileged sshds on loopback, for SSH tests that need no other host."""

import contextlib
import os
import pwd
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import psutil

from etcdtui.config.remote import SshProfile
from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.support.waiting import wait_until

USER = pwd.getpwuid(os.getuid()).pw_name


def programs() -> str:
    """Return the path of sshd, or skip the test if it is missing."""
    sshd = shutil.which("sshd", path=f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/local/sbin")
    if sshd is None:
        missing("sshd", "apt-get install openssh-server")
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)
    return sshd


def listens(path: Path) -> bool:
    """Return whether a Unix socket accepts connections. Its file exists slightly before it does."""
    with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as sock:
        sock.connect(str(path))
        return True
    return False


def keygen(file: Path, passphrase: str = "", kind: str = "ed25519") -> Path:
    """Generate a key pair and return the private key's path."""
    if shutil.which("ssh-keygen") is None:
        missing("ssh-keygen", "apt-get install openssh-client")
    # RSA key generation takes a random time that grows with the key size, so keep the keys small.
    size = ["-b", "2048"] if kind == "rsa" else []
    argv = ["ssh-keygen", "-q", "-t", kind, *size, "-N", passphrase, "-C", file.name, "-f", str(file)]
    subprocess.run(argv, check=True, timeout=60)
    return file


def _end(process: psutil.Process) -> None:
    """Kill an sshd and its sshd descendants, but not the processes that a login started."""
    with contextlib.suppress(psutil.NoSuchProcess):
        if not process.name().startswith(("sshd", "dropbear")):
            return
        # sshd forks per connection and again after login. Suspend it, so that no new child escapes the kill.
        process.suspend()
        while process.status() not in (psutil.STATUS_STOPPED, psutil.STATUS_ZOMBIE):
            time.sleep(0.001)
        for child in process.children():
            _end(child)
        process.kill()


@dataclass
class Sshd:
    """One sshd. Any key in ``authorized_keys`` logs in as the user who runs the tests."""

    root: Path
    port: int
    more: str = ""
    env: dict[str, str] = field(default_factory=dict)
    """The environment of remote commands. HOME defaults to the server's own directory."""
    process: subprocess.Popen[bytes] | None = None
    first: str = ""
    """Lines that override the usual ones."""
    prefix: tuple[str, ...] = ()
    """A command that prepares the server's surroundings and then executes it."""

    @property
    def authorized_keys(self) -> Path:
        return self.root / "authorized_keys"

    @property
    def log(self) -> str:
        """The server's log since its last start."""
        return (self.root / "log").read_text()

    def has_logged(self, text: str, times: int) -> bool:
        """Wait for that many lines, and return whether there are no more. sshd logs after it has replied."""
        wait_until(lambda: self.log.count(text) >= times, lambda: f"{times} times {text!r} in {self.log}")
        return self.log.count(text) == times

    @property
    def known_hosts_line(self) -> str:
        public = (self.root / "host_key.pub").read_text().split()
        return f"[127.0.0.1]:{self.port} {public[0]} {public[1]}\n"

    @property
    def spot(self) -> str:
        return f"{USER}@127.0.0.1:{self.port}"

    def authorize(self, key: Path) -> None:
        with self.authorized_keys.open("a") as file:
            file.write(key.with_name(key.name + ".pub").read_text())

    def new_host_key(self) -> None:
        for file in self.root.glob("host_key*"):
            file.unlink()
        keygen(self.root / "host_key")

    def start(self) -> None:
        config = self.root / "sshd_config"
        # Set HOME to avoid the user's .bashrc, which may block. sshd honors only one SetEnv line.
        env = " ".join(f"{name}={value}" for name, value in {"HOME": self.root, **self.env}.items())
        config.write_text(
            f"{self.first}\nPort {self.port}\nListenAddress 127.0.0.1\nHostKey {self.root / 'host_key'}\n"
            f"AuthorizedKeysFile {self.authorized_keys}\nPidFile none\nUsePAM no\nStrictModes no\n"
            f"PasswordAuthentication no\nKbdInteractiveAuthentication no\nMaxStartups 100\n"
            f"LogLevel VERBOSE\nSetEnv {env}\n{self.more}\n"
        )
        with (self.root / "log").open("ab") as log:
            argv = [*self.prefix, programs(), "-D", "-e", "-f", str(config)]
            self.process = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stderr=log, stdout=log)
        addresses = 1 + self.more.count("ListenAddress")
        wait_until(
            lambda: self.log.count("listening on") >= addresses or self.process.poll() is not None,
            "sshd starts",
        )
        if self.process.poll() is not None:
            raise RuntimeError(self.log[-2000:])

    def drop(self) -> None:
        """Close all connections. The server keeps accepting new ones."""
        assert self.process is not None
        for connection in psutil.Process(self.process.pid).children():
            _end(connection)

    def stop(self) -> None:
        """Stop the server and close all its connections."""
        if self.process is None:
            return
        _end(psutil.Process(self.process.pid))
        self.process.wait(scaled_timeout(10))
        self.process = None
        (self.root / "log").replace(self.root / "log.before")


@contextlib.contextmanager
def sshds(root: Path, count: int = 1, more: str = "", home: Path | None = None) -> Iterator[list[Sshd]]:
    """Run sshds within the block.

    Args:
        more: additional sshd_config lines.
        home: the home directory for logins; None for the server's own directory.
    """
    programs()
    servers = []
    try:
        for port in free_ports(count):
            place = root / f"sshd-{port}"
            place.mkdir()
            keygen(place / "host_key")
            server = Sshd(place, port, more, {"HOME": str(home or place)})
            server.authorized_keys.touch()
            servers.append(server)
            server.start()
        yield servers
    finally:
        for server in servers:
            server.stop()


def profile_of(server: Sshd, root: Path, **settings: Any) -> SshProfile:
    """Return a profile for this host, with a newly authorized key in `root`."""
    server.authorize(keygen(root / "id"))
    (root / "known_hosts").write_text(server.known_hosts_line)
    return SshProfile(
        name="test",
        hosts=(server.spot,),
        identity_file=root / "id",
        sudo=False,
        discover=False,
        known_hosts=root / "known_hosts",
        ssh_config=Path("/dev/null"),
        **settings,
    )
