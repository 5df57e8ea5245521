"""Saving a snapshot, and reading one prefix of a large one.

Both sides are whole commands, and both verify the checksum before they read. The file is in the page cache.
``BENCH_SNAPSHOT`` sets the size of the large one in MB. The saved one has a quarter of that.
"""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from statistics import median

from bench.measure import (
    ETCDTUI,
    LARGE_QUOTA,
    Row,
    command,
    etcdctl,
    interleave,
    medians,
    peak_memory,
    seconds,
)
from etcdtui.etcd.rpc import dial
from etcdtui.ops.shared.backups import snapshots
from etcdtui.providers.endpoints import target
from tests.support.etcd import EtcdCluster, free_ports, running
from tests.support.keys import QUICK, fill
from tests.support.tools import etcd as binary

PREFIX, SECRETS = "/registry/secrets/", 1000
POD = b"x" * 4000
PODS_PER_TRANSACTION = 250


def _large_size(quick: bool) -> int:
    return 100_000_000 if quick else int(os.environ.get("BENCH_SNAPSHOT", "2000")) * 1_000_000


@contextmanager
def filled(root: Path, size: int) -> Iterator[tuple[EtcdCluster, int]]:
    """Yield a member whose database has a size in bytes, and its number of pods."""
    with running(root / "cluster", 1, extra=[*QUICK, LARGE_QUOTA]) as cluster:
        fill(cluster, ((f"{PREFIX}ns/s-{number}".encode(), b"x" * 200) for number in range(SECRETS)))
        yield cluster, _grow(cluster, 0, size)


def run_save(root: Path, quick: bool) -> Iterator[Row]:
    small = root / "small.db"
    with filled(root, _large_size(quick) // 4) as (cluster, _):
        url = cluster.urls[0]

        def save(*argv: str) -> float:
            small.unlink(missing_ok=True)
            return seconds(command, *argv, small)

        def save_with_etcdctl() -> float:
            saves.append(save(*etcdctl(url), "snapshot", "save"))
            return saves[-1] + seconds(command, etcdutl, "snapshot", "status", small)

        saves: list[float] = []
        # The binary that etcdtui uses, because the versions differ in speed.
        etcdutl, _ = snapshots.find() or (binary(tool="etcdutl"), "")
        rounds, ours, verified = interleave(
            lambda: save(*ETCDTUI, "snapshot", "save", "--endpoints", url, "--file"),
            save_with_etcdctl,
            1 if quick else 5,
        )
        work = f"save and verify a snapshot of {size_of(small)}"
        yield Row(work, "`etcdctl snapshot save`", "s", 1.2, rounds, ours, median(saves))
        yield Row("the same", "that, then `etcdutl snapshot status`", "s", 1.1, rounds, ours, verified)


def run_read(root: Path, quick: bool) -> Iterator[Row]:
    small, large, size = root / "small.db", root / "large.db", _large_size(quick)
    with filled(root, size // 4) as (cluster, pods):
        save_from(cluster.urls[0], small)
        _grow(cluster, pods, size)
        save_from(cluster.urls[0], large)
    shutil.rmtree(root / "cluster")

    peaks: list[float] = []
    figures = interleave(
        lambda: seconds(lambda: peaks.append(_read(large))), lambda: _read_with_etcd(large), 1 if quick else 3
    )
    peer = "`etcdutl snapshot restore`, etcd, `etcdctl get`"
    yield Row(f"read one prefix of a snapshot of {size_of(large)}", peer, "s", 0.1, *figures)
    yield Row(
        "peak memory of that command",
        f"itself, with {size_of(small)}",
        "MB",
        1.2,
        *medians(peaks, [_read(small) for _ in peaks]),
    )


def save_from(url: str, file: Path) -> None:
    command(*etcdctl(url), "snapshot", "save", file)


def size_of(file: Path) -> str:
    return f"{file.stat().st_size / 1e9:.2g} GB"


def _grow(cluster: EtcdCluster, pods: int, size: int) -> int:
    """Add pods until the database has a size in bytes; return their total number."""
    with closing(dial(target(cluster.urls[0]))) as api:
        while api.status(30).db_size < size:
            numbers = range(pods, pods := pods + PODS_PER_TRANSACTION)
            fill(cluster, ((b"/registry/pods/ns/p-%07d" % number, POD) for number in numbers))
    return pods


def _read(file: Path) -> float:
    """Write the keys of the prefix to files; return the peak memory in MB, without child processes."""
    files = file.with_suffix(".files")
    shutil.rmtree(files, ignore_errors=True)
    output, peak = peak_memory("undelete", PREFIX, "--from", file, "--to-files", files)
    assert output.startswith(f"{SECRETS} keys"), output
    return peak


def _read_with_etcd(file: Path) -> float:
    """Return the seconds it takes to restore a snapshot, start etcd on it and get the prefix."""
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    data = file.with_suffix(".etcd")
    shutil.rmtree(data, ignore_errors=True)
    took = seconds(command, binary(tool="etcdutl"), "snapshot", "restore", file, "--data-dir", data)
    argv = [binary(), f"--data-dir={data}", f"--listen-client-urls={client}", LARGE_QUOTA,
            f"--advertise-client-urls={client}", f"--listen-peer-urls={peer}"]  # fmt: skip

    def get() -> None:
        timeouts = ("--dial-timeout=200s", "--command-timeout=200s")
        assert command(*etcdctl(client), *timeouts, "get", PREFIX, "--prefix").count(PREFIX) == SECRETS

    with subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as etcd:
        try:
            return took + seconds(get)
        finally:
            etcd.kill()
