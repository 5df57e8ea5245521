"""What all benchmarks share: the result row, timers, and the interleaving of both sides."""

import contextlib
import os
import resource
import shlex
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from urllib.parse import urlsplit

from etcdtui.etcd.rpc import generated
from etcdtui.polling import attempts
from tests.support.tools import etcd as binary

ETCDTUI = (sys.executable, "-m", "etcdtui")
COMMAND_TIMEOUT = 1200
PORT_INTERVAL = 0.02
LARGE_QUOTA = "--quota-backend-bytes=8000000000"
IMPORT_ETCD3 = f"""
import importlib.util, sys
spec = importlib.util.spec_from_file_location("generated", {generated.__file__!r})
loader = importlib.util.module_from_spec(spec)
spec.loader.exec_module(loader)
loader.install()
import etcd3
from etcd3 import etcdrpc
clients = [etcd3.client(*url.removeprefix("http://").split(":")) for url in sys.argv[1:]]
"""
"""The start of a peer script that uses the bare library. Its arguments are client URLs.

With a current protobuf, etcd3 imports only in the slow pure-Python mode. That would favor etcdtui, so the
peer gets etcdtui's loader for the message classes, and nothing else of etcdtui.
"""
WITH_PEAK_MEMORY = """
import re, sys
from etcdtui.cli import main
code = main()
# ru_maxrss would start at the value of the parent process.
print(re.search(r"VmHWM:\\s+(\\d+)", open("/proc/self/status").read())[1])
sys.exit(code)
"""


@dataclass(frozen=True)
class Row:
    """One measurement of both sides. Lower figures are better."""

    work: str
    peer_name: str
    unit: str
    goal: float
    """The highest acceptable `ratio`."""
    rounds: int
    ours: float
    peer: float

    @property
    def ratio(self) -> float:
        return self.ours / self.peer

    @property
    def is_met(self) -> bool:
        return self.ratio <= self.goal


def interleave(
    ours: Callable[[], float], peer: Callable[[], float], rounds: int, *, warm_up: bool = False
) -> tuple[int, float, float]:
    """Measure both sides in turn; return the last three fields of a `Row`."""
    return medians(*take_turns((ours, peer), rounds, warm_up=warm_up))


def take_turns(sides: Sequence[Callable[[], float]], rounds: int, *, warm_up: bool) -> list[list[float]]:
    """Return the samples of each side. The order alternates, so that a change in load affects all alike."""
    samples: list[list[float]] = [[] for _ in sides]
    for side in sides if warm_up else ():
        side()
    turns = list(zip(sides, samples, strict=True))
    for _ in range(rounds):
        for side, figures in turns:
            figures.append(side())
        turns.reverse()
    return samples


def medians(ours: list[float], peer: list[float]) -> tuple[int, float, float]:
    """Return the last three fields of a `Row`."""
    return len(ours), statistics.median(ours), statistics.median(peer)


def command(*argv: object, stdin: str = "", exit_codes: tuple[int, ...] = (0,)) -> str:
    """Run a command and return its output. A failed command must not count as a fast one, so it raises."""
    words = [str(word) for word in argv]
    done = subprocess.run(
        words, input=stdin, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    if done.returncode not in exit_codes:
        raise RuntimeError(f"{' '.join(words)[:200]}: exit code {done.returncode}: {done.stderr[-1000:]}")
    return done.stdout


def isolated_environment(directory: str) -> dict[str, str]:
    """Return an environment without the user's configuration. Bytecode is cached, as in an installation."""
    excluded = ("ETCDCTL_", "ETCDTUI_CONFIG", "PYTHONDONTWRITEBYTECODE")
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(excluded)}
    return inherited | {f"XDG_{name}_HOME": f"{directory}/home" for name in ("CONFIG", "STATE", "DATA")}


def peak_memory(*argv: object) -> tuple[str, float]:
    """Run etcdtui; return its output and its peak memory in MB, without child processes."""
    output = command(sys.executable, "-c", WITH_PEAK_MEMORY, *argv)
    return output, int(output.split()[-1]) * 1024 / 1e6


def etcdctl(*urls: str) -> tuple[str, ...]:
    """Return the start of an etcdctl command line."""
    return str(binary(tool="etcdctl")), f"--endpoints={','.join(urls)}"


def wait_for_ports(*urls: str) -> None:
    """Wait until etcd listens. An etcdctl that comes earlier loses a second to gRPC's backoff."""
    for url in map(urlsplit, urls):
        for _ in attempts(COMMAND_TIMEOUT, PORT_INTERVAL):
            with contextlib.suppress(OSError), socket.create_connection((url.hostname, url.port), 1):
                break


def port_wait_script(url: str) -> str:
    """Return a shell command that does the same as `wait_for_ports`."""
    parts = urlsplit(url)
    loop = f"until : 2>/dev/null >/dev/tcp/{parts.hostname}/{parts.port}; do sleep {PORT_INTERVAL}; done"
    return shlex.join(("bash", "-c", loop))


def seconds(call: Callable[..., object], *args: object, **kwargs: object) -> float:
    """Return the elapsed time of a call."""
    began = time.perf_counter()
    call(*args, **kwargs)
    return time.perf_counter() - began


def cpu_ms(*argv: object) -> float:
    """Return the user and system CPU time of a command."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command(*argv)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime) * 1000
