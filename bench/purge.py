"""A writer's latency while a prefix is deleted, compared with its latency just before.

The writer sends puts at a fixed rate. Latency counts from the time at which a put was due, so a blocked
member is not hidden by the puts that could not be sent.
"""

from __future__ import annotations

import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from bench.measure import ETCDTUI, Row, command, etcdctl
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import running
from tests.support.keys import QUICK, fill

PUT_INTERVAL = 0.01


def run(root: Path, quick: bool) -> Iterator[Row]:
    count, idle_seconds = (1000, 0.5) if quick else (30_000, 5.0)
    before, during = _measure(root, count, idle_seconds, with_etcdtui=True)
    _, peer = _measure(root, count, 0.1, with_etcdtui=False)
    work = f"a writer's p99 during a purge of {count:,} keys"
    yield Row(work, "the same writer just before", "ms", 2, 1, during, before)
    yield Row(work, "`etcdctl del --prefix`", "ms", 1, 1, during, peer)


def _measure(root: Path, count: int, idle_seconds: float, *, with_etcdtui: bool) -> tuple[float, float]:
    """Return the p99 before and during the deletion. The member syncs to disk, as in production."""
    with (
        running(Path(tempfile.mkdtemp(dir=root)), 1, extra=QUICK[:1]) as cluster,
        closing(dial(target(url := cluster.urls[0]))) as api,
        ThreadPoolExecutor(1) as pool,
    ):
        fill(cluster, ((b"/flood/%07d" % number, b"x" * 200) for number in range(count)))
        api.put(b"/writer", b"", 30)
        before = _p99_until(api, pool.submit(time.sleep, idle_seconds))
        if with_etcdtui:
            deletion = pool.submit(command, *ETCDTUI, "purge", "/flood/", "--endpoints", url, "--yes")
        else:
            deletion = pool.submit(command, *etcdctl(url), "del", "--prefix", "/flood/")
        during = _p99_until(api, deletion)
        deletion.result()
        assert not api.read_range(b"/flood/", b"/flood0", 30, count_only=True).count
        return before, during


def _p99_until(api: EtcdWriter, job: Future[str] | Future[None]) -> float:
    latencies, due = list[float](), time.perf_counter()
    while not latencies or not job.done():
        time.sleep(max(0.0, due - time.perf_counter()))
        api.put(b"/writer", b"x" * 100, 30)
        latencies.append(time.perf_counter() - due)
        due += PUT_INTERVAL
    return sorted(latencies)[len(latencies) * 99 // 100] * 1000
