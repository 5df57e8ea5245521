"""Runs the console in its own pty and records every byte that it writes."""

import fcntl
import os
import pty
import re
import select
import signal
import struct
import subprocess
import sys
import termios
import time
from collections.abc import Sequence
from pathlib import Path

from tests.support.timeouts import scaled_timeout


def in_tmux(socket: Path, argv: Sequence[str]) -> list[str]:
    """Wrap a command in a private tmux that waits half a second for a key after Esc.

    tmux closes inherited file descriptors, so the command reopens its control channel (its first two
    arguments).
    """
    python, dash, module, command, reply, *args = argv
    inner = " ".join(["exec", python, dash, module, "8", "9", *args])
    inner += f" 8</proc/$$/fd/{command} 9>/proc/$$/fd/{reply}"
    tmux = f"exec tmux -S {socket} -f /dev/null set -s escape-time 500"
    return ["sh", "-c", f'{tmux} \\; new-session "{inner}"']


class Terminal:
    """A child process on a pty, with a separate line-based control channel.

    Args:
        tmux: socket of a tmux server to run the child in, or None.
    """

    def __init__(
        self, module: str, *args: str, size: tuple[int, int] = (80, 24), tmux: Path | None = None
    ) -> None:
        self.master, slave = pty.openpty()
        fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", size[1], size[0], 0, 0))
        command_read, self._command = os.pipe()
        self._reply, reply_write = os.pipe()
        env = {**os.environ, "TERM": "xterm-256color", "COLORTERM": "truecolor", "TEXTUAL_ANIMATIONS": "none"}
        for name in ("COLUMNS", "LINES", "NO_COLOR", "TMUX"):
            env.pop(name, None)
        argv = [sys.executable, "-m", module, str(command_read), str(reply_write), *args]
        self.process = subprocess.Popen(
            argv if tmux is None else in_tmux(tmux, argv),
            stdin=slave, stdout=slave, stderr=slave, pass_fds=(command_read, reply_write), env=env,
            cwd=Path(__file__).resolve().parents[2],
            start_new_session=True, preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0),
        )  # fmt: skip
        for fd in (slave, command_read, reply_write):
            os.close(fd)
        self.output = b""
        self.answers = True
        """Whether to answer cursor position requests, as real terminals do."""
        self.replied = b""
        """The child's last answer on the control channel."""
        self._asked = (b"1", b"1")

    def pump(self, seconds: float, until: Sequence[bytes] = ()) -> bytes:
        """Return the output of the next `seconds` seconds, stopping early if one of `until` appears."""
        got = b""
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0:
            if not select.select([self.master], [], [], left)[0]:
                break
            try:
                data = self._read()
            except OSError:
                break
            if not data:
                break
            got += data
            if any(word in self.output for word in until):
                break
        return got

    def _read(self) -> bytes:
        data = os.read(self.master, 65536)
        self.output += data
        if asked := re.findall(rb"\x1b\[(\d+);(\d+)H\x1b\[6n", data):
            self._asked = asked[-1]
            if self.answers:
                self.answer()
        return data

    def answer(self) -> None:
        """Report the cursor position, as a terminal does after drawing everything before the request."""
        os.write(self.master, b"\x1b[%s;%sR" % self._asked)

    def until(self, *words: bytes) -> None:
        """Discard the previous output and wait until all `words` are written, in any order."""
        self.output = b""
        for word in words:
            if word not in self.output:
                self.pump(scaled_timeout(20), [word])
            if word not in self.output:
                raise TimeoutError(f"{word!r} was not written: {self.output!r}")

    def settle(self, quiet: float = 0.6, limit: float = 20) -> None:
        """Wait until there has been no output for `quiet` seconds."""
        deadline = time.monotonic() + scaled_timeout(limit)
        while time.monotonic() < deadline:
            if not self.pump(quiet):
                return
        raise TimeoutError("the console does not stop writing")

    def send(self, line: str) -> None:
        """Send a command without reading any output."""
        os.write(self._command, line.encode() + b"\n")

    def wait_for_reply(self) -> None:
        """Wait for the reply to `send` without reading any output."""
        if not select.select([self._reply], [], [], scaled_timeout(20))[0]:
            raise TimeoutError("no reply")
        self.replied = os.read(self._reply, 100)

    def order(self, line: str, timeout: float = 20, shows: bytes = b"") -> bytes:
        """Send a command, wait for the child's reply, and return the output written in the meantime.

        Args:
            shows: output to wait for as well.
        """
        self.send(line)
        got = b""
        deadline = time.monotonic() + scaled_timeout(timeout)
        while time.monotonic() < deadline:
            ready = select.select([self.master, self._reply], [], [], 0.2)[0]
            if self.master in ready:
                got += self._read()
            if self._reply in ready:
                self.replied = os.read(self._reply, 100)
                break
        else:
            raise TimeoutError(f"no answer to {line!r}")
        while shows not in got and time.monotonic() < deadline:
            got += self.pump(0.1)
        return got + self.pump(0.6)

    def keys(self, text: str) -> None:
        os.write(self.master, text.encode())

    def drawn(self, text: str) -> None:
        """Type keys and wait until the screen has been updated."""
        self.keys(text)
        if not select.select([self.master], [], [], scaled_timeout(20))[0]:
            raise TimeoutError(f"nothing was drawn after {text!r}")
        self.settle()

    def hang_up(self) -> None:
        """Close the terminal, as if the connection had dropped."""
        os.close(self.master)
        self.master = -1

    def wait(self, timeout: float = 30) -> int:
        """Wait for the child to exit and return its exit code."""
        deadline = time.monotonic() + scaled_timeout(timeout)
        while self.process.poll() is None and time.monotonic() < deadline:
            if self.master >= 0:
                self.pump(0.05)
            else:
                time.sleep(0.02)
        if self.process.poll() is None:
            raise TimeoutError("still running")
        if self.master >= 0:
            # Read any remaining output.
            self.pump(1)
        return self.process.returncode

    def close(self) -> None:
        """Kill the child if it is still running, and close all file descriptors."""
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGKILL)
            self.process.wait(scaled_timeout(10))
        for fd in (self.master, self._command, self._reply):
            if fd >= 0:
                os.close(fd)
