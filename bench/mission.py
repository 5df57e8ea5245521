"""The keys that stop, start, restart and check a follower, pressed in the real console.

`bench.ssh` provides the hosts and the jump host. The console is logged in. Its peer is one ``ssh -J``
command, with two logins, that does the job and waits for the exit, or for the port and then for
``etcdctl endpoint health``.

An action's time runs from its key to the review, and from `y` to the result. The pause in between belongs to
the operator, and includes the guard against typing ahead. Set ETCDTUI_LOG_FILE for the console's debug log.
"""

import json
import shlex
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from pathlib import Path

import psutil

from bench import ssh
from bench.measure import ETCDTUI, Row, command, etcdctl, medians, port_wait_script, seconds
from bench.terminal import Terminal

PAUSE = 2.5
"""Seconds between two measurements of either side. The console finishes its background reads meanwhile.

The peer pauses too, because an etcd that has run for only a second often exits a second sooner.
"""
ROUNDS = 7
"""The time that etcd takes to exit varies by a second."""
TIMEOUT = 60
ESCAPE = "\x1b"
Samples = defaultdict[str, list[float]]


class Operator:
    """Presses keys in a console, and collects the seconds until their results are shown."""

    def __init__(self, arguments: Sequence[str]) -> None:
        self.console = Terminal([*ETCDTUI, "launch", *arguments])
        self.samples: Samples = defaultdict(list)

    def close(self) -> None:
        self.console.close()

    def select(self, row: int) -> None:
        self.console.wait_for("3 of 3 voters healthy", TIMEOUT)
        self.console.press("g" + "j" * row)
        time.sleep(PAUSE)

    def wait(self, pattern: str, since: float) -> float:
        return self.console.wait_for(pattern, TIMEOUT, since) - since

    def perform(self, name: str, keys: str) -> None:
        """Review and run an action."""
        pressed = self.console.press(keys)
        review = self.wait(r"\bRun\b", pressed)
        self.wait("y: run", pressed)
        running = self.wait("Done", self.console.press("y"))

        self.samples[f"review of {name}"].append(review)
        self.samples[name].append(review + running)
        self._close_panel()

    def check(self, name: str) -> None:
        pressed = self.console.press("c")
        self.samples[f"endpoints of {name}"].append(self.wait("(?s)(✔ healthy.*){3}|last run", pressed))
        self.samples[name].append(self.wait("last run", pressed))
        self._close_panel()

    def _close_panel(self) -> None:
        time.sleep(PAUSE / 2)
        self.console.press(ESCAPE)
        time.sleep(PAUSE / 2)


def timed(samples: list[float], work: Callable[..., object], *args: object) -> None:
    """Add the duration of a peer's work to its samples."""
    samples.append(seconds(work, *args))
    time.sleep(PAUSE)


def member_id(status: str) -> str:
    """Return the ID in the output of ``etcdctl endpoint status -w json``."""
    return f"{json.loads(status)[0]['Status']['header']['member_id']:x}"


def run(root: Path, quick: bool) -> Iterator[Row]:
    rounds = 1 if quick else ROUNDS
    with ssh.started_hosts(root) as (config, tarball, jump_port):
        new, urls = ssh.write_profile(root / "ours", config, tarball)
        command(*ETCDTUI, "bootstrap", *new, "--yes")
        leader = member_id(command(*etcdctl(urls[-1]), "endpoint", "status", "-w", "json"))
        command(*etcdctl(*urls), "move-leader", leader)

        with ssh.behind_jump_host(config, jump_port):
            ours = _with_console(ssh.write_plain_profile(root / "ours", config), rounds)
            # An open console would take CPU from the peer.
            peer = _with_ssh(config, root / "ours/data/m0.pid", urls, rounds)

    for key, name in (("x", "stop"), ("s", "start"), ("r", "restart")):
        figures = medians(ours[name], peer[name])
        yield Row(f"`{key}`: {name} a member on a host", "one `ssh -J` command", "s", 1, *figures)
        figures = medians(ours[f"review of {name}"], peer["login"])
        yield Row(f"`{key}`, until the review", "`ssh -J JUMP HOST true`", "s", 0.4, *figures)

    figures = medians(ours["endpoints of check"], peer["check"])
    yield Row("`c`, until the endpoints' health", "`ssh -J JUMP HOST etcdctl`", "s", 0.3, *figures)
    figures = medians(ours["check with a stopped member"], ours["check"])
    yield Row("the whole of `c` with a stopped member", "`c` in a healthy cluster", "s", 1, *figures)


def _with_console(profile: Sequence[str], rounds: int) -> Samples:
    with closing(Operator(profile)) as operator:
        operator.select(0)
        for _ in range(rounds):
            operator.check("check")
            operator.perform("stop", "x")
            operator.check("check with a stopped member")
            operator.perform("start", "s")
            operator.perform("restart", "r")
    return operator.samples


def _with_ssh(config: Path, pid_file: Path, urls: Sequence[str], rounds: int) -> Samples:
    etcd = shlex.join(psutil.Process(int(pid_file.read_text())).cmdline())
    health = shlex.join([*etcdctl(urls[0]), "endpoint", "health"])
    stop = f"pid=$(cat {pid_file}); kill $pid; while [ -e /proc/$pid/exe ]; do sleep 0.02; done"
    spawn = f"nohup {etcd} >/dev/null 2>&1 </dev/null & echo $! >{pid_file}"
    start = f"{spawn}; {port_wait_script(urls[0])}; until {health}; do :; done"
    scripts = {
        "login": "true",
        "check": f"{health} --cluster",
        "stop": stop,
        "start": start,
        "restart": f"{stop}; {start}",
    }

    samples: Samples = defaultdict(list)
    for _ in range(rounds):
        for name, script in scripts.items():
            timed(samples[name], command, "ssh", "-F", config, "h0", script)
    return samples
