"""The console on a pty. However it exits, its nodes are stopped unless asked to keep them."""

import contextlib
import os
import pty
import select
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import IO

import psutil
import pytest

from etcdtui.model.findings.base import run, warning
from etcdtui.suggestions import Command
from etcdtui.ui.rendering.finding_lines import finding_lines
from tests.cli.command import Cli
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd
from tests.support.waiting import wait_until


class Console:
    """Runs ``etcdtui demo`` on a pty and collects its output."""

    def __init__(self, cli: Cli, *args: str, stderr: IO[bytes] | None = None) -> None:
        self.cli = cli
        self.master, slave = pty.openpty()
        path = f"{etcd().parent}:{os.environ['PATH']}"
        self.process = subprocess.Popen(
            # setsid makes the pty the controlling terminal, so that closing it is a hang-up.
            ["setsid", "--ctty", "--wait", sys.executable, "-m", "etcdtui", "demo", *args],
            stdin=slave, stdout=slave, stderr=stderr or slave,
            env=cli.environ(TERM="xterm-256color", PATH=path),
        )  # fmt: skip
        os.close(slave)
        self.output = b""
        self._closed = False
        self._reader = threading.Thread(target=self._drain, daemon=True)
        self._reader.start()

    def _drain(self) -> None:
        while not self._closed:
            try:
                if select.select([self.master], [], [], 0.1)[0]:
                    self.output += os.read(self.master, 65536)
            except OSError:
                return

    @property
    def pid(self) -> int:
        """The console's pid, which differs from the child's if setsid has forked."""
        started = psutil.Process(self.process.pid)
        if not started.cmdline()[0].endswith("setsid"):
            # setsid did not fork. Do not search the children: a node looks like the console until it has
            # exec'd etcd.
            return started.pid
        return next(c.pid for c in started.children() if "etcdtui" in c.cmdline())

    def wait_healthy(self) -> list[int]:
        """Wait until ``etcdtui status`` reports a healthy cluster, and return the nodes' pids."""
        deadline = time.monotonic() + scaled_timeout(40)
        while time.monotonic() < deadline:
            done = self.cli("status", "demo")
            if done.returncode == 0:
                return [row["pid"] for row in self.cli.rows()]
            assert self.process.poll() is None, self.output[-2000:]
        raise TimeoutError(done.stderr)

    def ended(self) -> int:
        """Wait for the console to exit, read its remaining output, and return the exit code."""
        code = self.process.wait(scaled_timeout(30))
        self._reader.join(scaled_timeout(10))
        return code

    def hang_up(self) -> None:
        self._closed = True
        self._reader.join(5)
        os.close(self.master)

    def close(self) -> None:
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait(scaled_timeout(10))
        self.cli("demo", "--stop")


@pytest.fixture
def console(cli: Cli) -> Iterator[Console]:
    opened = Console(cli)
    yield opened
    opened.close()


def gone(pids: list[int]) -> bool:
    return not any(lives(pid) for pid in pids)


def lives(pid: int) -> bool:
    # The process may be reaped between the two calls.
    with contextlib.suppress(psutil.NoSuchProcess):
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    return False


@pytest.mark.slow
@pytest.mark.parametrize("how", ["twice", "hang-up"])
def test_sigterm_and_hang_up_stop_the_started_nodes(console: Console, how: str) -> None:
    pids = console.wait_healthy()
    assert len(pids) == 3
    pid = console.pid
    if how == "hang-up":
        console.hang_up()
    else:
        os.kill(pid, signal.SIGTERM)
        os.kill(pid, signal.SIGTERM)
    code = console.ended()
    assert gone(pids)
    assert code == 128 + (signal.SIGHUP if how == "hang-up" else signal.SIGTERM)
    assert b"Traceback" not in console.output
    assert list((console.cli.root / "state").rglob("crash-*")) == []


def test_console_is_drawn_on_the_terminal_when_stderr_is_redirected(cli: Cli, tmp_path: Path) -> None:
    """Otherwise it would accept keys and change the cluster behind a blank screen."""
    errors = tmp_path / "errors.log"
    with errors.open("wb") as file, contextlib.closing(Console(cli, "--nodes", "1", stderr=file)) as console:
        wait_until(lambda: b"Timeline" in console.output + errors.read_bytes(), "the first frame")
        assert b"\x1b" not in errors.read_bytes()


def test_signal_during_startup_leaves_no_node_running(cli: Cli) -> None:
    console = Console(cli)
    try:
        deadline = time.monotonic() + scaled_timeout(20)
        while not list(cli.demo.glob("*.run.json")) and time.monotonic() < deadline:
            time.sleep(0.002)
        os.kill(console.pid, signal.SIGTERM)
        assert console.ended() == 128 + signal.SIGTERM
        assert cli("demo", "--stop").stdout == "no demo cluster is running\n"
    finally:
        console.close()


@pytest.mark.slow
def test_keep_leaves_the_members_and_the_next_launch_adopts_them(cli: Cli) -> None:
    console = Console(cli, "--keep-running", "--nodes", "1")
    try:
        pids = console.wait_healthy()
        os.write(console.master, b"q")
        assert console.ended() == 0
        assert not gone(pids)
        assert b"still running: n1; `etcdtui demo --stop` stops the cluster" in console.output
    finally:
        console.process.kill()
    second = Console(cli)
    try:
        assert second.wait_healthy() == pids
        os.kill(second.pid, signal.SIGTERM)
        second.ended()
        assert not gone(pids)
    finally:
        second.close()
    assert gone(pids)


def test_mismatched_node_count_is_a_usage_error(demo: Cli, tmp_path: Path) -> None:
    console = Console(demo, "--nodes", "5")
    try:
        assert console.ended() == 2
    finally:
        console.close()
    assert b"the demo in" in console.output


@pytest.mark.parametrize("arguments", ["--endpoints 127.0.0.1:1", "demo"])
def test_advice_in_the_console_selects_the_open_cluster(cli: Cli, monkeypatch, arguments: str) -> None:
    """The name of a cluster that is given by flags is not a profile."""
    apps = []
    monkeypatch.setattr("etcdtui.cli.commands.launch.in_terminal", lambda _instead, run: run())
    monkeypatch.setattr("etcdtui.cli.commands.launch.run_console", lambda app: apps.append(app) or 0)
    assert cli.here("launch", *arguments.split()).returncode == 0
    finding = warning("settings", "wrong", manual=run("run", Command("restart", ("n1",))))
    *_, advice = finding_lines([finding], str, apps[0].session.target.split())
    assert "".join(span.text for span in advice[1:]) == f"run `etcdtui restart n1 {arguments}`"
