"""Deleted keys brought back, and a large snapshot read, against what etcd's own tools need for it."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from bench.result import Row, faster, longer
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import EtcdCluster, free_ports, running
from tests.support.keys import QUICK, fill
from tests.support.tools import etcd as binary

SNAPSHOT = int(os.environ.get("BENCH_SNAPSHOT", "2000"))
"""Megabytes."""
_DELETED = 10_000
_SAMPLE = 50
"""Keys that etcdctl writes: a process for each."""
_VALUE = 4000
_LIST = """
import re, sys, time
from pathlib import Path
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
began = time.perf_counter()
file = SnapshotFile(Path(sys.argv[1]))
assert sum(1 for _ in file.keys(b"/registry/secrets/")) == int(sys.argv[2])
ended = time.perf_counter()
# The usual figure, ru_maxrss, is that of the parent where it has more.
print(ended - began, int(re.search(r"VmHWM:\\s+(\\d+)", Path("/proc/self/status").read_text())[1]) / 1024)
"""


def _run(*argv: object) -> float:
    """Seconds of a command."""
    began = time.perf_counter()
    subprocess.run([str(word) for word in argv], check=True, capture_output=True, timeout=600)
    return time.perf_counter() - began


def _undelete(cluster: EtcdCluster) -> Iterator[Row]:
    url, api = cluster.urls[0], dial(target(cluster.urls[0]))
    keys = [b"/config/%05d" % number for number in range(_DELETED)]
    fill(cluster, ((key, b"x" * 200) for key in keys))
    api.delete(b"/config/", 30, end=b"/config0")
    ours = _run(sys.executable, "-m", "etcdtui", "undelete", "/config/", "--endpoints", url, "--yes")
    assert api.read_range(b"/config/", b"/config0", 30, count_only=True).count == _DELETED
    api.close()
    ctl = (binary(tool="etcdctl"), "--endpoints", url, "put")
    peer = sum(_run(*ctl, key.decode(), "x" * 200) for key in keys[:_SAMPLE]) * _DELETED / _SAMPLE
    yield faster(f"undelete of {_DELETED:,} keys, against `etcdctl put` of each", ours, peer, "s", 10)


def _listed(file: Path, count: int) -> tuple[float, float]:
    """Seconds and megabytes for all keys of a prefix."""
    argv = [sys.executable, "-c", _LIST, str(file), str(count)]
    done = subprocess.run(argv, check=True, capture_output=True, text=True, timeout=600)
    seconds, megabytes = map(float, done.stdout.split())
    return seconds, megabytes


def _listed_by_etcd(file: Path, restored: Path) -> float:
    """Seconds to restore a snapshot, start etcd on it and list the prefix."""
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    began = time.perf_counter()
    _run(binary(tool="etcdutl"), "snapshot", "restore", file, "--data-dir", restored)
    argv = [str(binary()), f"--data-dir={restored}", f"--listen-client-urls={client}",
            f"--advertise-client-urls={client}", f"--listen-peer-urls={peer}",
            "--quota-backend-bytes=8000000000"]  # fmt: skip
    with subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as etcd:
        try:
            _run(binary(tool="etcdctl"), "--endpoints", client, "--dial-timeout=60s", "--command-timeout=60s",
                 "get", "/registry/secrets/", "--prefix", "--keys-only")  # fmt: skip
            return time.perf_counter() - began
        finally:
            etcd.kill()


def run(root: Path) -> Iterator[Row]:
    """Delete keys and bring them back; then fill the member, and read its snapshots."""
    with running(root / "cluster", 1, extra=[*QUICK, "--quota-backend-bytes=8000000000"]) as cluster:
        yield from _undelete(cluster)
        files, written, secrets = [root / "small.db", root / "large.db"], 0, 1000
        fill(cluster, ((b"/registry/secrets/ns/s-%04d" % number, b"x" * 200) for number in range(secrets)))
        api = dial(target(cluster.urls[0]))
        for file, size in zip(files, (SNAPSHOT // 10, SNAPSHOT), strict=True):
            count = size * 1_000_000 // _VALUE
            # Transactions of 5000 operations take 1.5 MB at most.
            for first in range(written, count, 250):
                some = range(first, min(first + 250, count))
                fill(cluster, ((b"/registry/pods/ns/p-%07d" % number, b"x" * _VALUE) for number in some))
            written = count
            with file.open("wb") as stream:
                stream.writelines(api.snapshot(600))
        api.close()
    (_, little), (ours, much) = (_listed(file, secrets) for file in files)
    peer = _listed_by_etcd(files[1], root / "restored")
    what = f"a prefix in a snapshot of {SNAPSHOT / 1000:g} GB, against etcdutl restore, etcd and etcdctl get"
    yield faster(what, ours, peer, "s", 1)
    yield longer(f"memory for that, against {SNAPSHOT / 10:g} MB", much, little, "MB", 20)
