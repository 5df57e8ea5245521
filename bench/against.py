"""Compares this checkout with another one, such as the last release: ``python -m bench.against CHECKOUT``.

Two runs of `make bench` differ by more than most changes. Here both versions take turns on the same cluster,
with the same Python and libraries. Each has its own records. The parts follow the parts of `make bench`.
"""

import argparse
import contextlib
import math
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from unittest import mock

from bench import console, restore, scale, snapshot, ssh
from bench.measure import ETCDTUI, command, cpu_ms, etcdctl, medians, seconds, take_turns
from etcdtui.providers.local.demo import open_demo
from tests.support.etcd import running
from tests.support.tools import etcd as binary

THIS = Path(__file__).parent.parent
RESTORE_SIZE = int(os.environ.get("BENCH_RESTORE", "50")) * 1_000_000
"""Small by default, so that etcdtui's own share of the time is large."""
RESTORE_ROUNDS = 15
"""Each of the three members exits at once or after 1 s, at random, so a few rounds say little."""


class Comparison:
    def __init__(self, other: Path, root: Path) -> None:
        self.root = root
        self.checkouts = (THIS, other)

    @contextlib.contextmanager
    def using(self, checkout: Path) -> Iterator[None]:
        """``python -m`` takes the package in the working directory."""
        home = self.root / f"home-{self.checkouts.index(checkout)}"
        folders = {f"XDG_{name}_HOME": str(home) for name in ("CONFIG", "STATE", "DATA")}
        with contextlib.chdir(checkout), mock.patch.dict(os.environ, folders):
            yield

    def measure(self, work: str, unit: str, figure: Callable[[], float], rounds: int) -> None:
        def side(checkout: Path) -> float:
            with self.using(checkout):
                return figure()

        sides = [partial(side, checkout) for checkout in self.checkouts]
        report(work, unit, *take_turns(sides, rounds, warm_up=rounds > 5))


def report(work: str, unit: str, ours: list[float], theirs: list[float]) -> None:
    """Print the medians and their ratio, and the mean difference of the rounds ± two standard errors."""
    rounds, this, other = medians(ours, theirs)
    differences = [one - another for one, another in zip(ours, theirs, strict=True)]
    noise = 2 * statistics.stdev(differences) / math.sqrt(rounds)
    difference = f"{statistics.mean(differences):+.3g} ± {noise:.2g} {unit}"
    figures = f"{this:.4g} {unit} | {other:.4g} {unit} | {this / other:.2f} | {difference}"
    print(f"| {work} | {figures} | {rounds} |", flush=True)


def compare_status(both: Comparison) -> None:
    with running(both.root / "cluster", 5, heartbeat_ms=100, election_ms=1000) as cluster:
        endpoints = ("--endpoints", ",".join(cluster.urls))
        both.measure("CPU of `status`", "ms", partial(cpu_ms, *ETCDTUI, "status", *endpoints), 31)
        both.measure("CPU of `get`", "ms", partial(cpu_ms, *ETCDTUI, "get", "key", *endpoints), 31)


def compare_console(both: Comparison) -> None:
    with running(both.root / "cluster", 3, heartbeat_ms=100, election_ms=1000) as cluster:
        launch = [*ETCDTUI, "launch", "--endpoints", ",".join(cluster.urls)]
        both.measure("first frame", "ms", partial(console.first_frame, launch, "Quit|quit"), 21)


def compare_ssh(both: Comparison) -> None:
    with ssh.started_hosts(both.root) as (config, tarball, jump_port):
        new, _ = ssh.write_profile(both.root / "ours", config, tarball)
        command(*ETCDTUI, "bootstrap", *new, "--yes")
        profile = ssh.write_plain_profile(both.root / "ours", config)
        status = partial(seconds, command, *ETCDTUI, "status", *profile)
        grid = partial(console.first_frame, [*ETCDTUI, "launch", *profile], "3 of 3 voters healthy")
        frame = partial(console.first_frame, [*ETCDTUI, "launch", *profile], "Quit|quit")

        both.measure("`status` of 3 SSH hosts", "s", status, 15)
        both.measure("their first frame", "ms", frame, 11)
        with ssh.behind_jump_host(config, jump_port):
            both.measure("`status` behind a jump host", "s", status, 11)
            both.measure("the same with OpenSSH", "s", partial(status, "--ssh-transport", "openssh"), 7)
            both.measure("the first full grid there", "ms", grid, 11)


def compare_scale(both: Comparison) -> None:
    """Each run has a new cluster. An older one sends raft snapshots, which delay a join by 7 s at random."""

    def there_and_back() -> float:
        directory = Path(tempfile.mkdtemp(dir=both.root)) / "demo"
        target = ("--local", "--dir", directory, "--yes")
        demo = open_demo(directory, nodes=3, binary=binary())
        try:
            time.sleep(scale.SETTLE_TIME)
            return sum(seconds(command, *ETCDTUI, "scale", voters, *target) for voters in (5, 3))
        finally:
            # Only their parent can reap the members. As zombies, they would slow the probes of later parts.
            demo.shutdown(everything=True)

    both.measure("scale from 3 to 5 to 3 members", "s", there_and_back, 7)


def compare_restore(both: Comparison) -> None:
    file = both.root / "snapshot.db"
    with snapshot.filled(both.root, RESTORE_SIZE) as (source, _):
        command(*etcdctl(*source.urls), "snapshot", "save", file)

    with ssh.started_hosts(both.root, "etcdutl") as (config, tarball, _):
        cluster = restore.Cluster(both.root / "ours", config, tarball, file)
        cluster.restore_with_script()
        gaps: dict[Path, list[float]] = {checkout: [] for checkout in both.checkouts}
        work = f"restore {snapshot.size_of(file)} on 3 SSH hosts"

        def under_writes() -> float:
            return cluster.under_writes(cluster.restore, gaps[Path.cwd()])

        both.measure(work, "s", under_writes, RESTORE_ROUNDS)
        after_warm_up = (samples[-RESTORE_ROUNDS:] for samples in gaps.values())
        report("its time without writes", "s", *after_warm_up)


PARTS = {
    "status": compare_status,
    "console": compare_console,
    "ssh": compare_ssh,
    "scale": compare_scale,
    "restore": compare_restore,
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m bench.against", description=__doc__)
    parser.add_argument("checkout", type=Path)
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=list(PARTS))
    args = parser.parse_args()
    other = args.checkout.resolve()
    if other == THIS or not (other / "etcdtui/__main__.py").exists():
        parser.error(f"{other} is not another checkout of etcdtui")

    command(sys.executable, "-m", "compileall", "-q", THIS / "etcdtui", other / "etcdtui")
    for name in args.parts:
        with tempfile.TemporaryDirectory(prefix="etcdtui-bench-") as root:
            both = Comparison(other, Path(root))
            with both.using(THIS):
                PARTS[name](both)


if __name__ == "__main__":
    main()
