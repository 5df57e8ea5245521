"""Port forwarding and ProxyCommand support."""

import contextlib
import os
import re
import select
import signal
import socket
import subprocess
import tempfile
import termios
import threading
from collections.abc import Callable
from concurrent.futures import wait
from functools import partial
from pathlib import Path
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.sockets import Listener
from etcdtui.model.text import sanitize
from etcdtui.tasks import Tasks

_CHUNK = 65536


class Tunnel:
    """A unix socket that forwards connections until it is closed.

    Args:
        path: path of the socket. Its directory must deny access to other users.
        connect: opens the remote side of a connection. Raises EtcdtuiError.
    """

    def __init__(self, path: Path, connect: Callable[[], Any]) -> None:
        self.path = path
        self.error: EtcdtuiError | None = None
        """Error of the last connection attempt, or None if it succeeded."""
        self._connect = connect
        self._open: set[Any] = set()
        self._lock = threading.Lock()
        self._tasks = Tasks("tunnel")
        self._listener = Listener(path, self._serve)

    def close(self) -> None:
        self._tasks.close()
        self._listener.close()
        with self._lock:
            ends = self._open
            self._open = set()
        for end in ends:
            _close_quietly(end)

    def _serve(self, near: socket.socket) -> None:
        try:
            far = self._connect()
        except EtcdtuiError as error:
            self.error = error
            near.close()
            return
        self.error = None
        far.settimeout(None)
        with self._lock:
            self._open |= {near, far}
        back = self._tasks.spawn("responses", partial(_pump, far, near))
        if not back.cancelled():
            _pump(near, far)
            # The reverse copy ends when the channel closes.
            wait([back], 1.0)
        with self._lock:
            self._open -= {near, far}
        _close_quietly(near)
        _close_quietly(far)


def _pump(source: Any, destination: Any) -> None:
    with suppress(OSError, EOFError):
        while data := source.recv(_CHUNK):
            destination.sendall(data)
    _close_quietly(destination)


def _close_quietly(end: Any) -> None:
    if isinstance(end, socket.socket):
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)
    with suppress(OSError, EOFError):
        end.close()


_SERVER_PROMPT = re.compile(rb"\(\S+@\S+\) ")
"""The start of a question that ssh passes on from a server."""
_EXIT_TIMEOUT = 0.5
"""Timeout in seconds for a ProxyCommand to exit after it has closed its output, or after SIGTERM."""


def _watchdog(leader: subprocess.Popen[bytes]) -> subprocess.Popen[bytes]:
    """Start a shell that kills a process group if its input ends without a line. Raises OSError.

    The hangup of the group's terminal is not enough: under nohup, our children ignore SIGHUP.
    """
    argv = ["/bin/sh", "-c", 'read -r _ || kill -9 "-$0"', str(leader.pid)]
    quiet = subprocess.DEVNULL
    try:
        return subprocess.Popen(
            argv, stdin=subprocess.PIPE, stdout=quiet, stderr=quiet, start_new_session=True
        )
    except OSError:
        with leader:
            leader.kill()
        raise


class ProxyCommandSocket:
    """A socket for paramiko that is connected to a ProxyCommand, which runs in the user's shell as with ssh.

    paramiko's ProxyCommand class uses no shell, and busy-loops on its pipe after the command exits.

    The command gets a terminal of its own for its prompts. Without one, ssh sends empty passwords.

    Args:
        is_master: whether the command is our own ssh. All its prompts then go to its terminal, and it is
            killed when etcdtui exits.

    Raises OSError if the shell cannot be started.
    """

    def __init__(self, command: str, shell: str = "", *, is_master: bool = False) -> None:
        self.needs_person = False
        """Whether the command has been given a password, a PIN or a code."""
        self._stderr = tempfile.TemporaryFile()  # noqa: SIM115 - lives as long as the command
        self._closed = self._stopped_by_us = self._has_answered = False
        self._closing = threading.Lock()
        self._terminal, self._their_terminal = (os.fdopen(end, "r+b", 0) for end in os.openpty())
        os.set_blocking(self._terminal.fileno(), False)
        self._shown = b""
        self._errors_from = 0
        self._sock, theirs = socket.socketpair()
        with theirs:
            # With SHLVL unset or 0 and a socket on stdin, bash assumes a remote login and reads .bashrc. Any
            # output from .bashrc would precede the server's banner.
            environ = {**os.environ, "SHLVL": os.environ.get("SHLVL", "").strip("0") or "1"}
            if is_master:
                environ["SSH_ASKPASS_REQUIRE"] = "never"
            elif environ.get("SSH_ASKPASS"):
                environ.setdefault("SSH_ASKPASS_REQUIRE", "prefer")
            # In a new session, our Ctrl+C does not reach the command, and the first terminal that it opens
            # becomes its /dev/tty.
            attach = ["/bin/sh", "-c", ': <>"$0"; exec "$@"', os.ttyname(self._their_terminal.fileno())]
            shell = shell or os.environ.get("SHELL") or "/bin/sh"
            self._process = subprocess.Popen(
                [*attach, shell, "-c", f"exec {command}"], env=environ,
                stdin=theirs.fileno(), stdout=theirs.fileno(), stderr=self._stderr, start_new_session=True,
            )  # fmt: skip
        self._watchdog = _watchdog(self._process) if is_master else None
        # Reap the process whenever it exits, so that it does not become a zombie.
        self._tasks = Tasks("ProxyCommand")
        self._tasks.spawn("run", self._reap)
        self._passed = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._sock, name)

    def _reap(self) -> None:
        with self._terminal, self._their_terminal, contextlib.closing(self._tasks):
            self._process.wait()
            if self._watchdog is not None:
                self._watchdog.communicate(b"\n")

    def prompt(self) -> str:
        """Return the prompt at which the command is waiting, or an empty string. The text is untrusted."""
        with suppress(OSError, ValueError, termios.error):
            if text := self._terminal.read(_CHUNK):
                # The rest of the prompt may follow.
                self._shown = (self._shown + text)[-_CHUNK:]
                return ""
            text = self._shown.replace(b"\r", b"")
            # The first line after an answer is its echo.
            text = text.split(b"\n", 1)[-1] if self._has_answered else text
            is_hidden = not termios.tcgetattr(self._their_terminal)[3] & termios.ECHO
            if is_hidden or text.rstrip(b" ").endswith((b":", b"?")) or _SERVER_PROMPT.match(text):
                return text.decode("utf-8", "replace").strip()
        return ""

    def answer(self, text: str) -> None:
        self._has_answered = True
        self._shown, self._errors_from = b"", os.fstat(self._stderr.fileno()).st_size
        with suppress(OSError, ValueError):
            self._terminal.write(os.fsencode(f"{text}\n"))

    def errors(self) -> str:
        """Return the end of the command's stderr since the last answer. The text is untrusted."""
        start = max(self._errors_from, os.fstat(self._stderr.fileno()).st_size - _CHUNK)
        return os.pread(self._stderr.fileno(), _CHUNK, start).decode("utf-8", "replace")

    @property
    def exit_code(self) -> int | None:
        return self._process.returncode

    def take_over(self, timeout: float) -> None:
        """Receive the socket of ProxyUseFdpass. Without one, `ended` has the reason. Raises OSError."""
        try:
            self._sock.settimeout(timeout)
            _, passed, _, _ = socket.recv_fds(self._sock, 1, 1)
        except OSError:
            self.close()
            raise
        if passed:
            self._sock.close()
            self._sock = socket.socket(fileno=passed[0])
            self._passed = True

    def close(self) -> None:
        """Terminate the command and its child processes without waiting."""
        with self._closing:
            if not self._closed:
                self._stopped_by_us = self._process.returncode is None and not self._hung_up()
            self._closed = True
        self._signal(signal.SIGTERM)
        self._tasks.schedule("kill", partial(self._signal, signal.SIGKILL), _EXIT_TIMEOUT)
        with contextlib.suppress(OSError):
            # Wake up any thread that is blocked reading the socket.
            self._sock.shutdown(socket.SHUT_RDWR)
        self._sock.close()

    def _signal(self, number: int) -> None:
        if self._process.returncode is None:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self._process.pid, number)

    def _hung_up(self) -> bool:
        # Despite MSG_DONTWAIT, Python's recv waits for the socket's timeout.
        poll = select.poll()
        try:
            poll.register(self._sock, select.POLLIN)
            return bool(poll.poll(0)) and self._sock.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT) == b""
        except BlockingIOError, TimeoutError:
            return False
        except OSError, ValueError:
            return True

    def ended(self) -> str:
        """Describe the command's exit. Empty if it is still running or was stopped by `close`.

        The text is untrusted and already sanitized.
        """
        try:
            code = self._process.wait(_EXIT_TIMEOUT)
        except subprocess.TimeoutExpired:
            return ""
        if self._stopped_by_us or self._passed:
            return ""
        lines = self.errors().split("\n")
        last = next((line for line in reversed(lines) if line.strip()), "")
        how = f"exit code {code}" if code >= 0 else f"signal {-code}"
        return f"its ProxyCommand exited ({how})" + (f": {sanitize(last.strip(), 160)}" if last else "")
