"""A console in a terminal of tmux: its picture, its size in the system, and what a terminal can do to it."""

from __future__ import annotations

import contextlib
import os
import pty
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

import psutil

from etcdtui.etcd.sockets import PREFIX
from tests.support import tools
from tests.support.patience import patience

SIZES = ((80, 24), (120, 36), (200, 50))


class Footprint(NamedTuple):
    """What a process holds."""

    memory: int
    """Resident bytes."""
    threads: int
    descriptors: int


class Console:
    """``etcdtui`` with some arguments, in a tmux server of its own.

    Args:
        root: for the socket.
        env: variables of the process, all of them.
    """

    def __init__(self, root: Path, name: str, args: list[str], env: Mapping[str, str]) -> None:
        if shutil.which("tmux") is None:
            tools.missing("tmux", "apt-get install tmux")
        self.name = name
        self._socket = root / f"{name}.tmux"
        self._env = dict(env)
        command = shlex.join([sys.executable, "-m", "etcdtui", *args])
        width, height = SIZES[1]
        # What it says last is still to be read when it has ended.
        self._tmux("new-session", "-d", "-x", str(width), "-y", str(height), f"exec {command}", ";",
                   "set-option", "-g", "remain-on-exit", "on")  # fmt: skip
        server, console = self._tmux("display-message", "-p", "#{pid} #{pane_pid}").split()
        self._server = int(server)
        self.process = psutil.Process(int(console))

    def _tmux(self, *args: str) -> str:
        argv = ["tmux", "-f", "/dev/null", "-S", str(self._socket), *args]
        done = subprocess.run(argv, env=self._env, capture_output=True, text=True, timeout=60, check=True)
        return done.stdout

    @property
    def picture(self) -> str:
        """The text on the screen."""
        return self._tmux("capture-pane", "-p")

    def lacking(self, truth: list[re.Pattern[str]]) -> str:
        """Return what the screen should show and does not. Raises AssertionError when it has ended."""
        picture = self.picture
        missing = next((text.pattern for text in truth if not text.search(picture)), "")
        assert not (missing and self.ended), f"{self.name} has ended:\n{picture}"
        return missing

    def wait_for(self, pattern: str, timeout: float = 30) -> None:
        """Until the screen shows it. The output alone may never have it: only changed cells are written."""
        deadline = time.monotonic() + patience(timeout)
        while self.lacking([re.compile(pattern)]):
            assert time.monotonic() < deadline, f"{pattern!r} is not shown:\n{self.picture}"
            time.sleep(0.1)

    def wide_picture(self) -> str:
        """The screen with the reasons, which a small one leaves out."""
        self.resize(*SIZES[-1])
        time.sleep(1)
        return self.picture

    @property
    def footprint(self) -> Footprint:
        with self.process.oneshot():
            memory = self.process.memory_info().rss
            return Footprint(memory, self.process.num_threads(), self.process.num_fds())

    def temporary(self) -> list[Path]:
        """Return its temporary directories."""
        links = [
            link.readlink() for link in Path(f"/proc/{self.process.pid}/fd").iterdir() if link.is_symlink()
        ]
        return [path for path in links if path.name.startswith(PREFIX) and path.is_dir()]

    @property
    def load(self) -> float:
        """Share of a processor that it has taken since its launch."""
        used = self.process.cpu_times()
        return (used.user + used.system) / (time.time() - self.process.create_time())

    @property
    def ended(self) -> bool:
        return self._tmux("display-message", "-p", "#{pane_dead}").strip() == "1"

    def exit_code(self) -> int:
        """Wait for the process, which ends later than its terminal; return its code, or minus its signal."""
        deadline = time.monotonic() + patience(10)
        # tmux may miss the signal of a child that ends: that of another one has it look for all.
        asked = ("run-shell", "true", ";", "display-message", "-p", "#{pane_dead_status}-#{pane_dead_signal}")
        while not (code := self._tmux(*asked).strip().rstrip("-")):
            assert time.monotonic() < deadline, f"{self.name} does not end"
            time.sleep(0.05)
        return int(code)

    def resize(self, width: int, height: int) -> None:
        self._tmux("resize-window", "-x", str(width), "-y", str(height))

    @contextlib.contextmanager
    def blocked(self) -> Iterator[None]:
        """The terminal takes no output, as when the connection to it hangs."""
        os.kill(self._server, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(self._server, signal.SIGCONT)

    @contextlib.contextmanager
    def attached(self) -> Iterator[None]:
        """Somebody looks at it from another terminal, and is gone again."""
        pid, terminal = pty.fork()
        if pid == 0:
            argv = ["tmux", "-f", "/dev/null", "-S", str(self._socket), "attach-session"]
            os.execvpe(argv[0], argv, {**self._env, "TERM": "xterm-256color"})
        try:
            yield
        finally:
            # The window closes: whoever was attached is detached.
            os.close(terminal)
            os.waitpid(pid, 0)

    def quit(self) -> float:
        """Press ``q``; return how many seconds it then takes. Raises AssertionError after a minute."""
        began = time.monotonic()
        self._tmux("send-keys", "q")
        while not self.ended:
            assert time.monotonic() - began < 60, f"{self.name} does not end:\n{self.picture}"
            time.sleep(0.05)
        return time.monotonic() - began

    def close(self) -> None:
        """End terminal and console, whatever they do."""
        with contextlib.suppress(subprocess.SubprocessError):
            self._tmux("kill-server")
