"""A writer's latency while a prefix is deleted, compared with its latency before and afterwards.

The writer sends puts at a fixed rate. Latency counts from the time at which a put was due, so a blocked
member is not hidden by the puts that could not be sent. `etcdctl del` ends so soon that it has no meaningful
p99, so the longest waits are compared. It saves nothing and checks nothing; the row shows both durations.
"""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from pathlib import Path
from statistics import median

from bench.measure import ETCDTUI, Row, command, etcdctl, medians
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from tests.support.etcd import running
from tests.support.keys import QUICK, fill

PUT_INTERVAL = 0.01


def run(root: Path, quick: bool) -> Iterator[Row]:
    count, idle_seconds, rounds = (1000, 0.2, 1) if quick else (50_000, 10.0, 3)
    samples = [_measure(root / str(number), count, idle_seconds) for number in range(rounds)]
    ours, idle, peer = zip(*samples, strict=True)
    work = f"during a purge of {count:,} keys ({median(map(len, ours)) * PUT_INTERVAL:.0f} s)"
    figures = medians([*map(_p99, ours)], [*map(_p99, idle)])
    yield Row(f"a writer's p99 {work}", "the writer alone", "ms", 2, *figures)
    name = f"`etcdctl del --prefix` ({median(map(len, peer)) * PUT_INTERVAL:.1f} s)"
    figures = medians([*map(max, ours)], [*map(max, peer)])
    yield Row("its longest wait during that purge", name, "ms", 1, *figures)


def _measure(root: Path, count: int, idle_seconds: float) -> tuple[list[float], list[float], list[float]]:
    """Return the latencies in ms during the purge, without other requests, and during `etcdctl del`."""
    # The member syncs to disk, as in production.
    with (
        running(root, 1, extra=QUICK[:1]) as cluster,
        closing(dial(target(url := cluster.urls[0]))) as api,
        ThreadPoolExecutor(1) as pool,
    ):

        def latencies_during(work: partial[object]) -> list[float]:
            job, latencies, due = pool.submit(work), list[float](), time.perf_counter()
            ended = list[float]()
            job.add_done_callback(lambda _: ended.append(time.perf_counter()))
            while not ended or due < ended[0]:
                time.sleep(max(0.0, due - time.perf_counter()))
                api.put(b"/writer", b"x" * 100, 30)
                latencies.append((time.perf_counter() - due) * 1000)
                due += PUT_INTERVAL
            job.result()
            return latencies

        for prefix in (b"/ours", b"/peer"):
            fill(cluster, ((b"%s/%07d" % (prefix, number), b"x" * 200) for number in range(count)))
        latencies_during(partial(time.sleep, idle_seconds / 10))
        idle = latencies_during(partial(time.sleep, idle_seconds))
        ours = latencies_during(partial(command, *ETCDTUI, "purge", "/ours/", "--endpoints", url, "--yes"))
        idle += latencies_during(partial(time.sleep, idle_seconds))
        peer = latencies_during(partial(command, *etcdctl(url), "del", "--prefix", "/peer/"))
        assert api.read_range(b"/", b"0", 30, count_only=True).count == 1
    return ours, idle, peer


def _p99(latencies: list[float]) -> float:
    return sorted(latencies)[len(latencies) * 99 // 100]
