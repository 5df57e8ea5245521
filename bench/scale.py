"""Scaling a local cluster from three members to five and back, with etcd's default timing.

etcd rejects a membership change until its peers have been connected for 5 s. Both sides start after that.
"""

import json
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from bench.measure import ETCDTUI, Row, command, etcdctl, medians, seconds
from etcdtui.providers.local.demo import open_demo
from tests.support.etcd import EtcdCluster, joining, running
from tests.support.tools import etcd as binary

SETTLE_TIME = 5.5
RETRY_INTERVAL = 0.2
RETRY_TIMEOUT = 60


def run(root: Path, quick: bool) -> Iterator[Row]:
    ours, peer = zip(*(_measure(root / str(number)) for number in range(1 if quick else 3)), strict=True)
    figures = medians([*ours], [*peer])
    yield Row("scale from 3 to 5 to 3 members", "the same steps with etcdctl", "s", 1.2, *figures)


def _measure(root: Path) -> tuple[float, float]:
    target = ("--local", "--dir", root / "demo", "--yes")

    def scale() -> None:
        for voters in (5, 3):
            command(*ETCDTUI, "scale", voters, *target)

    try:
        with (
            closing(open_demo(root / "demo", nodes=3, binary=binary())),
            running(root / "script", 3, heartbeat_ms=100, election_ms=1000) as cluster,
        ):
            time.sleep(SETTLE_TIME)
            return seconds(scale), seconds(_scale_with_etcdctl, cluster)
    finally:
        command(*ETCDTUI, "demo", "--stop", "--dir", root / "demo")


def _scale_with_etcdctl(cluster: EtcdCluster) -> None:
    """Add each member as a learner and promote it, then remove both. Check the health after each change."""
    ctl, added = etcdctl(*cluster.urls), []
    for name in ("n4", "n5"):
        proc = joining(cluster, name)
        proc.argv += ["--heartbeat-interval=100", "--election-timeout=1000"]
        output = _retry(*ctl, "member", "add", name, "--learner", "--peer-urls", proc.peer_url, "-w", "json")
        member = f"{json.loads(output)['member']['ID']:x}"
        proc.start()
        _retry(*ctl, "member", "promote", member)
        _retry(*ctl, "endpoint", "health", "--cluster")
        added.append((member, proc))
    for member, proc in reversed(added):
        _retry(*ctl, "member", "remove", member)
        proc.process.terminate()
        proc.process.wait(RETRY_TIMEOUT)
        _retry(*ctl, "endpoint", "health", "--cluster")


def _retry(*argv: str) -> str:
    deadline = time.monotonic() + RETRY_TIMEOUT
    while True:
        try:
            return command(*argv)
        except RuntimeError:
            if time.monotonic() > deadline:
                raise
            time.sleep(RETRY_INTERVAL)
