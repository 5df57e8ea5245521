"""Restoring and salvaging a store of 1 GB on three SSH hosts, as in ``bench/ssh.py``.

The peer of a restore works on all hosts in parallel: it copies the snapshot, restores it next to the old
data, stops etcd with SIGTERM, swaps the directories and starts etcd. It stops the leader last, which would
otherwise wait 7 s for a successor. It ends with the first healthy response of every member, and checks
nothing else. A client writes every 20 ms on both sides.

For the salvage, all members are killed. One database loses its meta pages, and the other two are deleted.
``BENCH_RESTORE`` sets another size in MB.

`run_over_link` restores generated pods through a jump host. All connections share the link to that host.
"""

import contextlib
import json
import os
import shlex
import shutil
import tempfile
import time
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import median
from unittest import mock

import psutil
import yaml

from bench import snapshot, ssh
from bench.measure import ETCDTUI, Row, command, etcdctl, interleave, medians, peak_memory, seconds
from bench.pods import pod
from etcdtui.ops.arguments.recovery import REVISION_BUMP
from tests.support.etcd import running
from tests.support.keys import QUICK, fill
from tests.support.tools import etcd as binary
from tests.support.writer import Writer

MAX_MEMORY = 150.0
LINK_SPEED = 100e6
LINK_ROUND_TRIP = 0.01


class Cluster:
    """Three members that etcdtui has bootstrapped, and the figures of its runs."""

    def __init__(self, root: Path, config: Path, tarball: Path, file: Path) -> None:
        self._root, self._config, self._file = root, config, file
        self.profile, self._urls = ssh.write_profile(root, config, tarball)
        command(*ETCDTUI, "bootstrap", *self.profile, "--yes")
        self._data = [root / f"data/m{n}" for n in ssh.HOSTS]
        self.peaks: list[float] = []

    def etcdtui(self, *argv: object) -> float:
        """Return the seconds of an action. It has no memory of the other runs, which replace the data."""
        with mock.patch.dict(os.environ, XDG_STATE_HOME=tempfile.mkdtemp(dir=self._root)):
            argv = (*argv, *self.profile, "--yes", "--override", self.profile[0])
            took = seconds(lambda: self.peaks.append(peak_memory(*argv)[1]))
        self._delete_old_data()
        return took

    def restore(self) -> float:
        return self.etcdtui("restore", self._file)

    def salvage(self) -> float:
        processes = [self._process(n) for n in ssh.HOSTS]
        for process in processes:
            process.kill()
        psutil.wait_procs(processes, 10)
        with (self._data[0] / "member/snap/db").open("r+b") as database:
            database.write(bytes(8192))
        for data in self._data[1:]:
            (data / "member/snap/db").unlink()
        with tempfile.TemporaryDirectory(dir=self._root) as directory:
            return self.etcdtui("salvage", "--accept-data-loss", "--directory", directory, "m0")

    def restore_with_script(self, *scp_flags: str) -> float:
        starts = [self._process(n).cmdline() for n in ssh.HOSTS]
        settings = [
            yaml.safe_load(Path(start[-1].partition("=")[2] or start[-1]).read_text()) for start in starts
        ]
        members = ",".join(f"{own['name']}={own['initial-advertise-peer-urls']}" for own in settings)
        token = f"script-{time.time_ns()}"

        def prepare(n: int) -> None:
            data, own = self._data[n], settings[n]
            command("scp", "-q", *scp_flags, "-F", self._config, self._file, f"h{n}:{data}.db")
            restore = shlex.join([
                str(binary(tool="etcdutl")), "snapshot", "restore", f"{data}.db", f"--data-dir={data}.new",
                f"--name={own['name']}", f"--initial-cluster={members}", f"--initial-cluster-token={token}",
                f"--initial-advertise-peer-urls={own['initial-advertise-peer-urls']}",
                f"--bump-revision={REVISION_BUMP}", "--mark-compacted",
            ])  # fmt: skip
            self._on(n, f"{restore}; rm {data}.db")

        def stop(n: int) -> None:
            pid = self._process(n).pid
            self._on(n, f"kill {pid}; while [ -e /proc/{pid}/exe ]; do sleep 0.02; done")

        def start(n: int) -> None:
            data = self._data[n]
            etcd = f"nohup {shlex.join(starts[n])} >>{data}.log 2>&1 </dev/null & echo $! >{data}.pid"
            self._on(n, f"mv {data} {data}.old; mv {data}.new {data}; {etcd}")

        leader, began = self._leader(), time.monotonic()
        ssh.on_all_hosts(prepare)
        ssh.on_all_hosts(lambda n: None if n == leader else stop(n))
        stop(leader)
        ssh.on_all_hosts(start)
        ssh.wait_until_healthy(self._urls)
        took = time.monotonic() - began
        self._delete_old_data()
        return took

    def under_writes(self, restore: Callable[[], float], gaps: list[float]) -> float:
        """Return the seconds of a restore, and append its longest time without a write to `gaps`."""
        with Writer(self._urls) as writer:
            took = restore()
            writer.wait_for(1)
        gaps.append(writer.verify([]).longest_gap)
        return took

    def _leader(self) -> int:
        endpoints = json.loads(command(*etcdctl(*self._urls), "endpoint", "status", "-w", "json"))
        urls = {own["Status"]["header"]["member_id"]: own["Endpoint"] for own in endpoints}
        return self._urls.index(urls[endpoints[0]["Status"]["leader"]])

    def _on(self, host: int, script: str) -> None:
        command("ssh", "-F", self._config, f"h{host}", f"set -e; {script}")

    def _process(self, host: int) -> psutil.Process:
        return psutil.Process(int(Path(f"{self._data[host]}.pid").read_text()))

    def _delete_old_data(self) -> None:
        for old in filter(Path.is_dir, self._root.glob("data/m*.*")):
            shutil.rmtree(old)


def run(root: Path, quick: bool) -> Iterator[Row]:
    size = 100_000_000 if quick else int(os.environ.get("BENCH_RESTORE", "1000")) * 1_000_000
    file, rounds = root / "snapshot.db", 1 if quick else 3
    with snapshot.filled(root, size) as (source, _):
        snapshot.save_from(source.urls[0], file)
    shutil.rmtree(root / "cluster")
    with ssh.started_hosts(root, "etcdutl") as (config, tarball, _):
        cluster = Cluster(root / "ours", config, tarball, file)
        cluster.restore_with_script()  # so that every round replaces a full store
        gaps: tuple[list[float], list[float]] = [], []
        figures = interleave(
            lambda: cluster.under_writes(cluster.restore, gaps[0]),
            lambda: cluster.under_writes(cluster.restore_with_script, gaps[1]),
            rounds,
        )
        peer = "`scp`, `etcdutl snapshot restore`, stop, swap and start, in parallel"
        yield Row(f"restore {snapshot.size_of(file)} on 3 SSH hosts", peer, "s", 1.2, *figures)
        yield Row("its time without writes", "the same", "s", 1, *medians(*gaps))
        salvage = median(cluster.salvage() for _ in range(rounds))
        yield Row(
            "salvage that store without its meta pages", "that restore", "s", 2, rounds, salvage, figures[1]
        )
        peak = max(cluster.peaks)
        yield Row("peak memory of both", "a limit", "MB", 1, len(cluster.peaks), peak, MAX_MEMORY)


def run_over_link(root: Path, quick: bool) -> Iterator[Row]:
    file = root / "snapshot.db"
    rounds = 1 if quick else 2
    with running(root / "cluster", 1, extra=QUICK) as source:
        for first in range(0, 2500 if quick else 30_000, snapshot.PODS_PER_TRANSACTION):
            numbers = range(first, first + snapshot.PODS_PER_TRANSACTION)
            fill(source, ((b"/registry/pods/ns/p-%07d" % number, pod(number)) for number in numbers))
        snapshot.save_from(source.urls[0], file)
    share = len(zlib.compress(file.read_bytes(), 1)) / file.stat().st_size
    with ssh.started_hosts(root, "etcdutl") as (config, tarball, jump_port), contextlib.ExitStack() as stack:
        cluster = Cluster(root / "ours", config, tarball, file)
        stack.enter_context(ssh.behind_jump_host(config, jump_port, LINK_ROUND_TRIP, LINK_SPEED))
        _, ours, plain = interleave(cluster.restore, cluster.restore_with_script, rounds)
        work = (
            f"restore {snapshot.size_of(file)} of pods, which gzip shrinks to {share * 100:.0f} %, "
            f"over {LINK_SPEED / 1e6:.0f} Mbit/s to a jump host"
        )
        yield Row(work, "the script with `scp`", "s", 0.6, rounds, ours, plain)
        compressed = median(cluster.restore_with_script("-C") for _ in range(rounds))
        yield Row("the same", "the script with `scp -C`", "s", 1.2, rounds, ours, compressed)
