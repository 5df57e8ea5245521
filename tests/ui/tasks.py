"""Does four everyday tasks in the real console under tmux, and counts their keystrokes."""

import json
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

from etcdtui.polling import wait_until
from tests.cli.command import Cli
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing

CONFIG = '{"mode":"blue","replicas":3,"owner":"shop"}'


class Tmux:
    """The console in a tmux server of its own."""

    def __init__(self, cli: Cli, size: tuple[int, int], *args: str) -> None:
        if not shutil.which("tmux"):
            missing("tmux", "install it")
        self._tmux = ("tmux", "-u", "-f", "/dev/null", "-S", str(cli.root / "tmux"))
        self._env = cli.environ(TERM="xterm-256color")
        self.pressed: list[str] = []
        width, height = map(str, size)
        self._run("new-session", "-d", "-x", width, "-y", height, sys.executable, "-m", "etcdtui", *args)
        self._run("set", "-s", "escape-time", "0")

    def _run(self, *args: str) -> str:
        return subprocess.run([*self._tmux, *args], env=self._env, capture_output=True, text=True).stdout

    def close(self) -> None:
        self._run("kill-server")

    def text(self) -> str:
        return self._run("capture-pane", "-p")

    def shows(self, *words: str, timeout: float = 20) -> str:
        found = wait_until(lambda: all(word in self.text() for word in words), scaled_timeout(timeout), 0.1)
        assert found, f"{words} after {self.pressed}:\n{self.text()}"
        return self.text()

    def press(self, *keys: str, then: str = "") -> None:
        self.pressed += keys
        self._run("send-keys", *keys)
        self.shows(then)

    def back_to_main(self) -> None:
        for _ in range(10):
            if wait_until(lambda: "? help" in self.text(), scaled_timeout(1), 0.1):
                return
            self._run("send-keys", "Escape")
        raise AssertionError(self.text())


def do_tasks(cli: Cli, profile: str, size: tuple[int, int], etcdctl: Callable[..., str]) -> None:
    """Do the tasks on a running cluster, and print their keys and their last screens."""
    etcdctl("put", "/app/config", CONFIG)
    etcdctl("put", "/orders/1042", "one zebra, paid")
    assert cli("snapshot", "save", profile).returncode == 0
    (record,) = (cli.root / "data/etcdtui/snapshots" / profile).glob("*.json")
    _make_a_day_older(record)
    holder, waiter = (etcdctl("lease", "grant", "3600").split()[1].lstrip("0") for _ in range(2))
    for lease in (holder, waiter):
        etcdctl("put", f"/locks/deploy/{lease}", "", f"--lease={lease}")
    assert cli("snapshot", "save", profile).returncode == 0
    tmux = Tmux(cli, size, "launch", profile)

    def open_keys() -> None:
        tmux.press("b", then=" keys")
        if not wait_until(lambda: "/app/" in tmux.text(), scaled_timeout(3), 0.1):
            # Kubernetes has a key outside `/`, so the tree starts one level higher.
            tmux.press("Enter", then="/app/")

    def done(task: str) -> None:
        print(f"{task}: {len(tmux.pressed)} keys: {' '.join(tmux.pressed)}\n{tmux.text()}")
        tmux.pressed.clear()
        tmux.back_to_main()

    try:
        tmux.shows("voters healthy", "? help")
        open_keys()
        tmux.press("j", then=holder)
        text = tmux.shows(waiter)
        assert re.search(rf"holder .*{holder}", text), text
        done("find the holder of a lock")

        open_keys()
        tmux.press("Enter", then="replicas")
        tmux.press("e", then="Ctrl+S")
        tmux.press("Down", "Down", "End", "Left", "BSpace", "5", "C-s", then="y: run")
        tmux.press("y", then="Done")
        assert etcdctl("get", "/app/config", "--print-value-only").strip() == CONFIG.replace("3", "5")
        done("change one field of a JSON value")

        tmux.press("b", then=" keys")
        tmux.press("f", *"zebra", "Enter", then="/orders/1042")
        done("find a value by its content")

        tmux.press(":", *"snap", "Enter", then="Snapshots  2")
        tmux.shows("1d00h")
        tmux.press("j", "R", then="Enter: review")
        tmux.press("Enter", then="Enter: continue")
        name = tmux.text().partition("type the cluster name (")[2].partition(")")[0]
        tmux.press(*name, "Enter", then="Enter: run")
        tmux.press("Enter")
        tmux.shows("Restored", timeout=90)
        assert etcdctl("get", "/app/config", "--print-value-only").strip() == CONFIG
        assert not etcdctl("get", "/locks/", "--prefix", "--keys-only").strip()
        done("restore yesterday's snapshot")
    finally:
        tmux.close()


def _make_a_day_older(record: Path) -> None:
    fields = json.loads(record.read_text())
    record.write_text(json.dumps({**fields, "time": fields["time"] - 86_400}))
