"""Tests a terminal that hangs up with output pending, and the terminal output after a crash."""

import os
import pty
import select
import subprocess
import sys
from functools import partialmethod

import pytest

from etcdtui.ui.app import EtcdtuiApp, run_console
from tests.support.timeouts import scaled_timeout
from tests.ui.scripted import ScriptedSession, healthy

PROGRAM = """
import asyncio, signal, sys
from textual.app import App
from textual.widgets import Static
from etcdtui.ui.textual_patches.terminal import robust_driver

class Drawing(App):
    drawn = left = 0
    def get_driver_class(self):
        usual = super().get_driver_class()
        return robust_driver(usual) if sys.argv[1] == "robust_driver" else usual
    def compose(self):
        yield Static("0")
    def on_mount(self):
        loop = asyncio.get_running_loop()
        for number in (signal.SIGHUP, signal.SIGTERM):
            signal.signal(number, lambda *_: loop.call_soon_threadsafe(self.asked))
        self.set_interval(0.01, self.draw)
    def asked(self):
        self.left = self.left or self.drawn + 100
    def draw(self):
        self.drawn += 1
        self.query_one(Static).update(str(self.drawn))
        if self.left and self.drawn > self.left:
            self.exit(7)

sys.exit(Drawing().run())
"""
"""An app that keeps drawing after it is asked to exit, like a console that waits for its nodes."""


@pytest.mark.slow
@pytest.mark.parametrize("driver", ["robust_driver", "Textual's own"])
def test_app_exits_after_terminal_hangup(driver: str) -> None:
    master, slave = pty.openpty()
    process = subprocess.Popen(
        ["setsid", "--ctty", sys.executable, "-c", PROGRAM, driver.split("'")[0]],
        stdin=slave, stdout=slave, stderr=slave, env={**os.environ, "TERM": "xterm-256color"},
    )  # fmt: skip
    os.close(slave)
    try:
        output = b""
        while b"50" not in output:
            assert select.select([master], [], [], 20)[0], output
            output += os.read(master, 65536)
        os.close(master)
        if driver == "robust_driver":
            assert process.wait(scaled_timeout(40)) == 7
        else:
            # Textual's own driver hangs here. Once it no longer does, `robust_driver` can be removed.
            with pytest.raises(subprocess.TimeoutExpired):
                process.wait(3)
    finally:
        process.kill()
        process.wait(scaled_timeout(10))


def test_crash_prints_no_local_variables(
    monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    """The error propagates to the entry point, which writes a crash report without local variables."""

    def crash(_app: EtcdtuiApp) -> None:
        password = "s3cret"
        raise ValueError(len(password))

    monkeypatch.setattr(EtcdtuiApp, "on_mount", crash)
    monkeypatch.setattr(EtcdtuiApp, "run", partialmethod(EtcdtuiApp.run, headless=True))
    with pytest.raises(ValueError, match="6"):
        run_console(EtcdtuiApp(ScriptedSession(healthy())))
    out, err = capfd.readouterr()
    assert "s3cret" not in out + err
