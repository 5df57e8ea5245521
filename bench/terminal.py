"""Runs a command on a pseudo-terminal and records when its output arrives."""

import contextlib
import fcntl
import os
import re
import select
import signal
import struct
import subprocess
import termios
import threading
import time
from collections.abc import Sequence

_ESCAPES = re.compile(
    rb"\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\)|P[^\x1b]*\x1b\\|[@-Z\\-_=>])"
)
_CURSOR_QUERY = re.compile(rb"\x1b\[(\d+;\d+)H\x1b\[6n")


class Terminal:
    """A running command. A thread reads its output."""

    def __init__(self, argv: Sequence[str], columns: int = 120, lines: int = 36) -> None:
        self.master, slave = os.openpty()
        fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", lines, columns, 0, 0))
        full = {**os.environ, "TERM": "xterm-256color", "COLORTERM": "truecolor"}
        full.pop("NO_COLOR", None)
        self.began = time.monotonic()
        self.process = subprocess.Popen(
            argv, stdin=slave, stdout=slave, stderr=slave, env=full, start_new_session=True, close_fds=True
        )
        os.close(slave)
        self.chunks: list[tuple[float, bytes]] = []
        self._cv = threading.Condition()
        self._ended = False
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def _read(self) -> None:
        while True:
            try:
                ready, _, _ = select.select([self.master], [], [], 0.5)
                data = os.read(self.master, 65536) if ready else None
            except OSError, ValueError:
                data = b""
            if data is None:
                continue
            with self._cv:
                if data:
                    self.chunks.append((time.monotonic(), data))
                else:
                    self._ended = True
                self._cv.notify_all()
            if not data:
                return
            self._answer_cursor_queries(data)

    def _answer_cursor_queries(self, data: bytes) -> None:
        """A review accepts keys only after this answer, which shows that the terminal has drawn it."""
        for position in _CURSOR_QUERY.findall(data):
            with contextlib.suppress(OSError):
                os.write(self.master, b"\x1b[%bR" % position)

    def press(self, keys: str) -> float:
        """Send keys, and return the time just before."""
        now = time.monotonic()
        os.write(self.master, keys.encode())
        return now

    def wait_for(self, pattern: str, timeout: float = 30.0, since: float = 0.0) -> float:
        """Wait until the text written after `since` matches; return when the match arrived."""
        wanted = re.compile(pattern.encode())
        deadline = time.monotonic() + timeout
        seen = b""
        checked = 0
        with self._cv:
            while True:
                for at, data in self.chunks[checked:]:
                    if at >= since:
                        # A long search would take the CPU from the command that is measured.
                        seen = _ESCAPES.sub(b"", seen + data)
                        if wanted.search(seen):
                            return at
                checked = len(self.chunks)
                left = deadline - time.monotonic()
                if left <= 0 or self._ended:
                    tail = seen[-1500:].decode(errors="replace")
                    raise TimeoutError(f"{pattern!r} was not shown; last output: {tail}")
                self._cv.wait(left)

    def written(self, since: float, until: float) -> bytes:
        """Return the output between two monotonic times."""
        with self._cv:
            return b"".join(data for at, data in self.chunks if since <= at < until)

    def close(self) -> None:
        """Stop the command with SIGTERM, or with SIGKILL if it does not exit."""
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait(10)
        # The reader must stop first, because the file descriptor may be reused after it is closed.
        self._reader.join(5)
        with contextlib.suppress(OSError):
            os.close(self.master)
