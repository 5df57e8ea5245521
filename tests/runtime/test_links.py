"""Repeatedly breaks the connections to a real cluster and checks the lock order during reconnects."""

import contextlib
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState
from etcdtui.providers.base import Provider
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.polling.poller import Poller
from tests.runtime.watch import Watch
from tests.support.etcd import EtcdCluster, make_cluster
from tests.support.gate import Gate, behind_gates
from tests.support.locks import Locks, watched_locks
from tests.support.sshd import profile_of, sshds

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture(scope="module")
def gated(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[EtcdCluster, list[list[Gate]]]]:
    """Three members that advertise two client URLs each."""
    cluster = make_cluster(tmp_path_factory.mktemp("gated"), 3)
    with behind_gates(cluster) as gates:
        try:
            cluster.start()
            cluster.wait_healthy()
            yield cluster, gates
        finally:
            cluster.close()


@contextlib.contextmanager
def directly(urls: list[str], _: Path) -> Iterator[tuple[Provider, Callable[[], object]]]:
    yield EndpointsProvider("test", urls), lambda: None


@contextlib.contextmanager
def by_ssh(urls: list[str], root: Path) -> Iterator[tuple[Provider, Callable[[], object]]]:
    """Reach the members through a real sshd.

    Yields the provider and a function that drops its connections.
    """
    with sshds(root) as (server,):
        provider = open_provider(profile_of(server, root))
        # All three members are on one host, where discovery would only find the first.
        setattr(provider, "seeds", lambda: tuple(urls))  # noqa: B010
        try:
            yield provider, server.drop
        finally:
            provider.close()


def documented() -> set[tuple[str, str]]:
    """Return the lock order from ``docs/architecture.md``, including its transitive closure."""
    text = (ROOT / "docs/architecture.md").read_text().partition("## Concurrency")[2].partition("\n## ")[0]
    rows = [re.findall(r"`(\w+\.\w+)`", line) for line in text.splitlines() if line.startswith("| `")]
    pairs = {(held, inside) for held, *others in rows for inside in others}
    while further := {(a, d) for a, b in pairs for c, d in pairs if b == c} - pairs:
        pairs |= further
    return pairs


def check(locks: Locks) -> None:
    """Assert that locks nest only as documented, and that the poller calls no callback under a lock."""
    ours = {pair: at for pair, at in locks.inside.items() if all("._" in name for name in pair)}
    assert {pair: at for pair, at in ours.items() if pair not in documented()} == {}
    assert locks.circles() == []
    assert locks.inside_of("Poller") == {}


@pytest.mark.slow
@pytest.mark.parametrize("way", [directly, by_ssh])
def test_poller_recovers_from_broken_links_and_keeps_the_lock_order(
    gated: tuple[EtcdCluster, list[list[Gate]]], tmp_path: Path, way: Callable[..., object]
) -> None:
    _, gates = gated
    urls = [f"http://127.0.0.1:{first.port}" for first, _ in gates]
    watch = Watch()

    def all_answer(shot: ClusterState) -> bool:
        return len(shot.members) == 3 and len({s.member_id for s in shot.answers}) == 3

    with watched_locks() as locks, way(urls, tmp_path) as (provider, drop):  # type: ignore[attr-defined]
        poller = Poller(provider, watch, refresh=0.1, timeout=0.5)
        poller.start()
        try:
            watch.until(all_answer)
            for number in range(6):
                # Break one URL of a member at a time, so that the poller switches to the other URL and back.
                with gates[number % 3][number // 3].shut():
                    drop()
                    broken = time.monotonic()
                    watch.until(all_answer, since=broken)
        finally:
            poller.close()
    check(locks)
