"""The console on a pseudo-terminal.

Except for the first frame, the console and its peer run at the same time and observe the same cluster.
"""

import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import mean

import psutil

from bench.measure import ETCDTUI, IMPORT_ETCD3, Row, etcdctl, interleave, medians
from bench.terminal import Terminal
from tests.support.etcd import EtcdCluster, running
from tests.support.tools import missing

WATCH = "`watch -n 1 etcdctl endpoint status`"
SETTLING_TIME = 12
"""Seconds until a console has finished its start, and shows its charts."""
WINDOW = 10
"""Seconds of one round of watching. It includes the work that is not done on every poll."""
BARE_APP = """
from textual.app import App
from textual.widgets import Static
class Bare(App):
    def compose(self):
        yield Static("BENCH-READY")
Bare().run()
"""
BARE_POLLING = f"""{IMPORT_ETCD3}
import time
while True:
    for call in [client.maintenancestub.Status.future(etcdrpc.StatusRequest(), 20) for client in clients]:
        call.result()
    print("BENCH-READY", flush=True)
    time.sleep(1 - time.monotonic() % 1)
"""


def run(root: Path, quick: bool) -> Iterator[Row]:
    if not shutil.which("watch"):
        missing("watch", "apt-get install procps")
    with running(root / "cluster", 3, heartbeat_ms=100, election_ms=1000) as cluster:
        launch = [*ETCDTUI, "launch", "--endpoints", ",".join(cluster.urls)]
        figures = interleave(
            lambda: first_frame(launch, "Quit|quit"),
            lambda: first_frame([sys.executable, "-c", BARE_APP], "BENCH-READY"),
            3 if quick else 21,
            warm_up=True,
        )
        yield Row("first frame", "a bare Textual app", "ms", 1.25, *figures)
        watch_argv = ["watch", "-n", "1", *etcdctl(*cluster.urls), "endpoint", "status"]
        with closing(Terminal(launch)) as console, closing(Terminal(watch_argv)) as watch:
            console.wait_for("3 of 3 voters healthy")
            time.sleep(0 if quick else SETTLING_TIME)
            yield from _idle(console, watch, 1 if quick else 6)
        # Its load would change the round-trip times that the idle console draws.
        yield _fleet(root, cluster.urls, 10 if quick else 100, 1 if quick else 3)
        yield _crash(cluster, launch, watch_argv, 1 if quick else 3)


def first_frame(argv: list[str], pattern: str) -> float:
    with closing(Terminal(argv)) as terminal:
        return (terminal.wait_for(pattern) - terminal.began) * 1000


def _cpu_percent(terminals: tuple[Terminal, Terminal], rounds: int) -> list[list[float]]:
    """Return the shares of a core that each process and its children use during the same windows."""
    processes = [psutil.Process(terminal.process.pid) for terminal in terminals]
    shares: list[list[float]] = [[], []]
    for _ in range(rounds):
        before = [sum(process.cpu_times()[:4]) for process in processes]
        time.sleep(WINDOW)
        for process, start, samples in zip(processes, before, shares, strict=True):
            samples.append((sum(process.cpu_times()[:4]) - start) / WINDOW * 100)
    return shares


def _fleet(root: Path, urls: list[str], count: int, rounds: int) -> Row:
    """Poll one real cluster under many names."""
    config = root / "fleet.yaml"
    profiles = (f"  c{number}: {{kind: endpoints, endpoints: {urls}}}\n" for number in range(count))
    config.write_text("profiles:\n" + "".join(profiles))
    with (
        closing(Terminal([*ETCDTUI, "launch", "c*", "--config", str(config)])) as console,
        closing(Terminal([sys.executable, "-c", BARE_POLLING, *urls * count])) as bare,
    ):
        console.wait_for(f"{count} healthy", 90)
        bare.wait_for("BENCH-READY")
        time.sleep(2)
        figures = medians(*_cpu_percent((console, bare), rounds))
    work = f"CPU with {count} clusters of 3 members"
    return Row(work, "a loop of Status requests with etcd3", "% of a core", 1.5, *figures)


def run_memory(root: Path, quick: bool) -> Iterator[Row]:
    """Compare the resident sizes, once the console has finished its start and shows its charts."""
    script = f"{IMPORT_ETCD3}\nfor client in clients: client.status()\n{BARE_APP}"
    ours, peer = [], []
    with running(root / "cluster", 3, heartbeat_ms=100, election_ms=1000) as cluster, ExitStack() as stack:
        sides = (
            (ours, [*ETCDTUI, "launch", "--endpoints", ",".join(cluster.urls)], "3 of 3 voters healthy"),
            (peer, [sys.executable, "-c", script, *cluster.urls], "BENCH-READY"),
        )
        for number in range(1 if quick else 5):
            for processes, argv, pattern in sides:
                # Each console writes its own history.
                terminal = Terminal(["env", f"XDG_STATE_HOME={root}/{number}", *argv])
                stack.enter_context(closing(terminal)).wait_for(pattern)
                processes.append(psutil.Process(terminal.process.pid))
        time.sleep(SETTLING_TIME)
        sizes = [[process.memory_info().rss / 1e6 for process in side] for side in (ours, peer)]
    yield Row("memory", "a bare Textual app with etcd3 connections", "MB", 1.3, *medians(*sizes))


def _idle(console: Terminal, watch: Terminal, rounds: int) -> Iterator[Row]:
    """These rows are means, because a median would hide a rare redraw."""
    began = time.monotonic()
    duration = rounds * WINDOW
    shares = _cpu_percent((console, watch), rounds)
    yield Row("CPU with an idle cluster", WATCH, "% of a core", 1, rounds, *map(mean, shares))
    written = (len(side.written(began, began + duration)) / duration for side in (console, watch))
    yield Row("terminal output with an idle cluster", WATCH, "bytes/s", 1, rounds, *written)


def _crash(cluster: EtcdCluster, launch: list[str], watch_argv: list[str], rounds: int) -> Row:
    """Kill the leader. Both clocks start before the signal is sent."""
    ours, peer = [], []
    for _ in range(rounds):
        with closing(Terminal(launch)) as console, closing(Terminal(watch_argv)) as watch:
            console.wait_for("3 of 3 voters healthy")
            time.sleep(3)
            leader = cluster.leader()
            began = time.monotonic()
            leader.kill()
            ours.append((console.wait_for("down", since=began) - began) * 1000)
            peer.append((watch.wait_for("Failed|Error|error", since=began) - began) * 1000)
        leader.start()
    return Row("a killed leader is shown as down", WATCH, "ms", 0.1, *medians(ours, peer))
