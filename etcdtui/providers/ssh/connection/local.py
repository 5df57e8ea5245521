"""A connection to this machine that needs no sshd: commands run as child processes."""

import os
import shutil
import socket
import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import IO

from paramiko.ssh_exception import ChannelException

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError, os_errors
from etcdtui.paths import replacing
from etcdtui.providers.ssh.connection.commands.pipes import PipeChannel
from etcdtui.providers.ssh.connection.commands.result import MAX_OUTPUT
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.hop import CHANNEL_TIMEOUT, Hop, SessionUse, Status
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.connection.ssh_config import account
from etcdtui.tasks import Tasks

SYSTEM_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
_CONNECT_FAILED = 2
"""SSH's code for a forwarded connection that could not be established."""
_RELAY = f"cat 2>/dev/null || exec head -c {MAX_OUTPUT} >/dev/null"
"""Passes on a command's output. Once etcdtui stops reading, the rest is discarded to prevent SIGPIPE."""


def login_environment() -> dict[str, str]:
    """Return the environment of a new login. etcd, etcdctl and kubeadm would obey our own variables."""
    user, home = account()
    with suppress(KeyError, OSError):
        # `sudo -E` keeps another account's HOME, where root must not create files.
        if Path(os.environ["HOME"]).stat().st_uid == os.getuid():
            home = os.environ["HOME"]
    own_path = [
        folder for folder in os.get_exec_path() if folder.startswith("/") and os.access(folder, os.X_OK)
    ]
    path = ":".join(dict.fromkeys((*SYSTEM_PATH, *own_path)))
    session = {name: os.environ[name] for name in ("XDG_RUNTIME_DIR",) if name in os.environ}
    return {"HOME": home, "USER": user, "LOGNAME": user, "PATH": path, **session}


def _spawn(command: str, stdin: int | IO[bytes], stderr: int) -> subprocess.Popen[bytes]:
    """Start a shell command in its own session, where the terminal's Ctrl+C and hangup do not reach it."""
    environ = login_environment()
    return subprocess.Popen(
        ["/bin/sh", "-c", command], bufsize=0, stdin=stdin, stdout=subprocess.PIPE, stderr=stderr,
        env=environ, cwd=environ["HOME"] if os.access(environ["HOME"], os.X_OK) else "/",
        umask=0o022, start_new_session=True,
    )  # fmt: skip


def _pipe(stream: IO[bytes] | None) -> IO[bytes]:
    assert stream is not None  # noqa: S101  # opened with PIPE
    return stream


class LocalChannel(PipeChannel):
    """A child process.

    As with sshd, closing the channel closes the command's pipes and sends no signal.

    Args:
        must_finish: whether the command may still print after the channel is closed or etcdtui has exited.
    """

    def __init__(self, *, must_finish: bool) -> None:
        super().__init__()
        self._must_finish = must_finish

    def exec_command(self, command: str) -> None:
        """Start a shell command. Raises ProviderError."""
        with os_errors(ProviderError, "cannot start a command on this host"):
            process = _spawn(command, subprocess.PIPE, subprocess.PIPE)
        pipes = [_pipe(stream) for stream in (process.stdin, process.stdout, process.stderr)]
        os.set_blocking(pipes[0].fileno(), False)
        relays = []
        try:
            if self._must_finish:
                for number in self._received:
                    with pipes[number] as direct:
                        relays.append(_spawn(_RELAY, direct, subprocess.DEVNULL))
                    pipes[number] = _pipe(relays[-1].stdout)
        finally:
            self._pipes = pipes
            # This task ends with the command, which must be reaped even if the connection is closed by now.
            Tasks("local command").spawn("reap", partial(self._reap, process, *relays))
        if self.closed:
            self.close()

    def _reap(self, process: subprocess.Popen[bytes], *relays: subprocess.Popen[bytes]) -> None:
        # paramiko reports -1 for a command that a signal has killed.
        self._code = max(-1, process.wait())
        self.status_event.set()
        for relay in relays:
            relay.wait()


class LocalConnection(Connection):
    """The connection to this machine. It is up until it is closed."""

    is_local = True

    def __init__(self, name: str, secrets: Secrets) -> None:
        super().__init__(Hop(name, "127.0.0.1", user=account()[0]), None, secrets)
        self.status = Status.UP
        self.reason = ""
        self._channels: list[LocalChannel] = []

    def wait(self, timeout: float) -> None:
        if not self.answers(timeout):
            raise ProviderError(self.why())

    def answers(self, timeout: float) -> bool:
        del timeout
        return self.status is Status.UP

    def channel(self, host: str, port: int, timeout: float = CHANNEL_TIMEOUT) -> socket.socket:
        try:
            return socket.create_connection((host, port), timeout)
        except TimeoutError:
            raise ProviderError(f"{host}:{port} cannot be reached from {self.hop.name}: timed out") from None
        except (OSError, UnicodeError) as error:
            raise ChannelException(_CONNECT_FAILED, str(error)) from None

    def session(
        self, timeout: float, *, must_finish: bool = False, use: SessionUse = SessionUse.COMMAND
    ) -> LocalChannel:
        del use
        channel = LocalChannel(must_finish=must_finish)
        with self._cv:
            self.wait(timeout)
            self._channels = [*(other for other in self._channels if not other.closed), channel]
        return channel

    def upload(self, local: Path, path: str, progress: Callable[[int, int], None]) -> None:
        size = local.stat().st_size
        with (
            self.hop.logged(f"upload {path}"),
            os_errors(NodeError, f"{self.hop.name}: {path} cannot be written ({size} bytes are needed)"),
            local.open("rb") as source,
            replacing(Path(path), durable=False) as destination,
        ):
            shutil.copyfileobj(source, destination)
        progress(size, size)

    def close(self) -> None:
        super().close()
        for channel in self._channels:
            channel.close()
