"""Runs a console in tmux, to inspect its screen and resource use and to simulate terminal events."""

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
from tests.support.waiting import wait_until

SIZES = ((80, 24), (120, 36), (200, 50))


class Footprint(NamedTuple):
    """The resources that a process uses."""

    memory: int
    """Resident bytes."""
    threads: int
    descriptors: int


class Console:
    """Runs ``etcdtui`` with the given arguments in a separate tmux server.

    Args:
        root: the directory for the tmux socket.
        args: the arguments, or a whole command for the shell.
        env: the complete environment of the process.
    """

    def __init__(
        self,
        root: Path,
        name: str,
        args: list[str] | str,
        env: Mapping[str, str],
        size: tuple[int, int] = SIZES[1],
    ) -> None:
        if shutil.which("tmux") is None:
            tools.missing("tmux", "apt-get install tmux")
        self.name = name
        self._socket = root / f"{name}.tmux"
        self._env = dict(env)
        command = args if isinstance(args, str) else shlex.join([sys.executable, "-m", "etcdtui", *args])
        width, height = size
        # Keep the pane after the process exits, so that its last output can be read.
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

    @property
    def transcript(self) -> str:
        """The scrollback and the screen. Lines that the terminal has wrapped are joined."""
        lines = self._tmux("capture-pane", "-p", "-J", "-S", "-").splitlines()
        return "\n".join(line.rstrip() for line in lines).strip()

    def lacking(self, truth: list[re.Pattern[str]]) -> str:
        """Return the first pattern that is not on the screen. Raises AssertionError if the console exited."""
        picture = self.picture
        missing = next((text.pattern for text in truth if not text.search(picture)), "")
        assert not (missing and self.ended), f"{self.name} has ended:\n{picture}"
        return missing

    def wait_for(self, pattern: str, timeout: float = 30) -> None:
        """Wait until the screen matches. The raw output may never match: only changed cells are written."""
        wait_until(
            lambda: not self.lacking([re.compile(pattern)]),
            lambda: f"{self.picture}\n{pattern!r}",
            timeout,
            0.1,
        )

    def wide_picture(self) -> str:
        """Enlarge the window and return the screen, including the reasons that a small window omits."""
        self.resize(*SIZES[-1])
        time.sleep(1)
        return self.picture

    @property
    def footprint(self) -> Footprint:
        with self.process.oneshot():
            memory = self.process.memory_info().rss
            return Footprint(memory, self.process.num_threads(), self.process.num_fds())

    def temporary(self) -> list[Path]:
        """Return the console's temporary directories."""
        links = [
            link.readlink() for link in Path(f"/proc/{self.process.pid}/fd").iterdir() if link.is_symlink()
        ]
        return [path for path in links if path.name.startswith(PREFIX) and path.is_dir()]

    @property
    def load(self) -> float:
        """The average CPU usage since the launch, as a fraction of one CPU."""
        used = self.process.cpu_times()
        return (used.user + used.system) / (time.time() - self.process.create_time())

    @property
    def ended(self) -> bool:
        return self._tmux("display-message", "-p", "#{pane_dead}").strip() == "1"

    def exit_code(self) -> int:
        """Wait for the process, which outlives its terminal. Return its exit code or negated signal."""
        # tmux can miss a SIGCHLD. Running another child makes it reap all of them.
        asked = ("run-shell", "true", ";", "display-message", "-p", "#{pane_dead_status}-#{pane_dead_signal}")
        code = wait_until(lambda: self._tmux(*asked).strip().rstrip("-"), f"{self.name} ends", 10, 0.05)
        return int(code)

    def resize(self, width: int, height: int) -> None:
        self._tmux("resize-window", "-x", str(width), "-y", str(height))

    @contextlib.contextmanager
    def blocked(self) -> Iterator[None]:
        """Make the terminal accept no output within the block, as if its connection hung."""
        os.kill(self._server, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(self._server, signal.SIGCONT)

    @contextlib.contextmanager
    def attached(self) -> Iterator[None]:
        """Attach a second terminal within the block."""
        pid, terminal = pty.fork()
        if pid == 0:
            argv = ["tmux", "-f", "/dev/null", "-S", str(self._socket), "attach-session"]
            os.execvpe(argv[0], argv, {**self._env, "TERM": "xterm-256color"})
        try:
            yield
        finally:
            # Closing the terminal detaches the client.
            os.close(terminal)
            os.waitpid(pid, 0)

    def press(self, *keys: str) -> None:
        """Send keys by their tmux names. Any other word is typed."""
        self._tmux("send-keys", *keys)

    def quit(self) -> float:
        """Press ``q`` and return the seconds until the exit. Raises TimeoutError after a minute."""
        began = time.monotonic()
        self._tmux("send-keys", "q")
        wait_until(lambda: self.ended, lambda: f"{self.picture}\n{self.name} ends", 60, 0.05)
        return time.monotonic() - began

    def close(self) -> None:
        """Kill the tmux server and the console, in any state."""
        with contextlib.suppress(subprocess.SubprocessError):
            self._tmux("kill-server")
