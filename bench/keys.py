"""The key browser on a large database.

The browser runs in a console that is already connected. Starting etcdctl is a small part of the peer's time.
"""

import shlex
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

from bench.measure import IMPORT_ETCD3, LARGE_QUOTA, Row, command, etcdctl, interleave, medians
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.session import Session
from tests.support.etcd import running
from tests.support.keys import QUICK, fill, objects
from tests.support.waiting import wait_until

SEARCHED = "object-0000123"
WRITER = f"""{IMPORT_ETCD3}
import time
while True:
    began = time.monotonic()
    clients[0].put("/writer", "x" * 100)
    print(began, time.monotonic(), flush=True)
    time.sleep(0.01)
"""
Period = tuple[float, float]


def run(root: Path, quick: bool) -> Iterator[Row]:
    count, rounds = (20_000, 1) if quick else (200_000, 3)
    with running(root, 1, extra=[*QUICK, LARGE_QUOTA]) as cluster:
        fill(cluster, objects(count))
        get = shlex.join(
            [*etcdctl(*cluster.urls), "--command-timeout=120s", "get", "--prefix", "--keys-only"]
        )
        with closing(Session(EndpointsProvider("bench", cluster.urls), profile="bench")) as session:
            session.start()
            wait_until(lambda: bool(session.state().answers), "a response")

            def list_folders() -> int:
                return len(list(KeyReader(session).entries(b"/registry/")))

            def search() -> int:
                return sum(len(page.entries) for page in KeyReader(session).search(b"", SEARCHED.encode()))

            listing = f"{get} /registry/ | cut -d/ -f3 | grep . | uniq | wc -l"
            periods = _compare(list_folders, listing, rounds)
            work = f"list the folders above {count:,} keys"
            yield Row(work, "`etcdctl get --keys-only` and `cut`", "s", 0.33, *_durations(periods))

            peer = "`etcdctl get --keys-only` and `grep`"
            grep = f"{get} '' | grep -c {SEARCHED}"
            yield Row(f"search {count:,} keys", peer, "s", 1, *_durations(_compare(search, grep, rounds)))

            with tempfile.TemporaryFile("w+") as log:
                with subprocess.Popen([sys.executable, "-c", WRITER, *cluster.urls], stdout=log) as writer:
                    try:
                        wait_until(lambda: log.tell() > 0, "a write")
                        periods = _compare(search, grep, rounds)
                    finally:
                        writer.kill()
                log.seek(0)
                writes = [tuple(map(float, line.split())) for line in log.read().splitlines()[:-1]]
            # The browser slows down while other clients write, so show that cost too.
            _, ours, theirs = _durations(periods)
            work = f"slowest write of a client during that search, which then takes {ours:.1f} s"
            slowest = ([_slowest_ms(writes, period) for period in side] for side in periods)
            yield Row(work, f"{peer}, in {theirs:.1f} s", "ms", 1, *medians(*slowest))


def _compare(ours: Callable[[], int], pipeline: str, rounds: int) -> tuple[list[Period], list[Period]]:
    """Return when each side ran. Both must count the same number of results."""
    periods: tuple[list[Period], list[Period]] = ([], [])
    counts = set()

    def measure(side: int, call: Callable[[], int]) -> float:
        began = time.monotonic()
        counts.add(call())
        periods[side].append((began, time.monotonic()))
        return 0

    interleave(
        lambda: measure(0, ours), lambda: measure(1, lambda: int(command("sh", "-c", pipeline))), rounds
    )
    assert len(counts) == 1, f"the results differ: {counts}"
    return periods


def _durations(periods: tuple[list[Period], list[Period]]) -> tuple[int, float, float]:
    return medians(*([end - start for start, end in side] for side in periods))


def _slowest_ms(writes: list[tuple[float, ...]], period: Period) -> float:
    """Return the maximum, because a long stall delays only one write and would not show in a percentile."""
    return max(end - start for start, end in writes if end >= period[0] and start <= period[1]) * 1000
