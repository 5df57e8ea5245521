"""The poller on real etcd processes."""

import contextlib
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import NoReturn

import pytest

from etcdtui.errors import DeadlineExceeded
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.state.quorum import quorum_status
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.polling.poller import Poller
from etcdtui.runtime.polling.reader import ClusterReader
from etcdtui.runtime.polling.state import Observation, PollerState, PollSettings, Started
from etcdtui.runtime.polling.step import TOO_BUSY, step
from etcdtui.tasks import Tasks
from tests.runtime.watch import Watch, settled, state_of
from tests.support.etcd import EtcdCluster, joining, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until


@contextlib.contextmanager
def polling(urls: list[str], refresh: float = 0.5, timeout: float = 1.0) -> Iterator[tuple[Poller, Watch]]:
    watch = Watch()
    poller = Poller(EndpointsProvider("test", urls), watch, refresh=refresh, timeout=timeout)
    poller.start()
    try:
        yield poller, watch
    finally:
        poller.close()


@pytest.fixture(params=OLD_TOO)
def cluster(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[EtcdCluster]:
    with running(tmp_path, 3, request.param) as made:
        yield made


def test_one_seed_finds_all_members(cluster: EtcdCluster) -> None:
    with polling(cluster.urls[:1]) as (_, watch):
        _, shot = watch.until(settled(3))
        assert [r.name for r in shot.rows] == ["n1", "n2", "n3"]
        assert quorum_status(shot).failure_tolerance == 1
        assert shot.alarms == ()

        def told() -> bool:
            # Retry, because an election can happen between our poll and etcdctl's.
            now = watch.seen[-1][1]
            return now.label(now.leader_id) == cluster.leader().name

        wait_until(told, "etcdctl and we name the same leader")


def test_killed_leader_and_its_successor_are_detected_between_polls(cluster: EtcdCluster) -> None:
    with polling(cluster.urls, refresh=30) as (_, watch):
        watch.until(settled(3))
        leader = cluster.leader()
        killed = time.monotonic()
        leader.kill()
        # The next poll is 30 s away, so only the closed connection can reveal the failure.
        down_at, shot = watch.until(state_of(leader.name, State.DOWN), since=killed)
        assert down_at - killed < 5
        row = next(r for r in shot.rows if r.name == leader.name)
        # A dying process may still accept a connection and close it immediately.
        assert re.search("refused|closed|closes|reset", row.reading.reason)
        assert row.reading.status is not None
        _, after = watch.until(
            lambda s: s.leader_row is not None and s.leader_row.name != leader.name, since=killed
        )
        assert after.raft_term is not None
        # The other member may learn of the new leader slightly later, but well before the next poll.
        wanted = "2 of 3 voters healthy, quorum 2, failure tolerance 0"
        seen, _ = watch.until(lambda s: quorum_status(s).sentence() == wanted, since=killed)
        assert seen - killed < 25


def test_quorum_loss_and_recovery_are_detected(cluster: EtcdCluster) -> None:
    with polling(cluster.urls) as (_, watch):
        watch.until(settled(3))
        killed = time.monotonic()
        for proc in cluster.procs[:2]:
            proc.kill()
        _, shot = watch.until(lambda s: not quorum_status(s).has_quorum and s.leader_id is None, since=killed)
        assert (quorum_status(shot).healthy, quorum_status(shot).voters) == (0, 3)
        began = time.monotonic()
        for proc in cluster.procs[:2]:
            proc.start()
        watch.until(settled(3), since=began)


def test_frozen_member_is_reported_down_after_the_timeout(cluster: EtcdCluster) -> None:
    with polling(cluster.urls, refresh=0.2, timeout=0.5) as (_, watch):
        watch.until(settled(3))
        leader = cluster.leader()
        frozen = next(p for p in cluster.procs if p is not leader)
        frozen.freeze()
        try:
            _, shot = watch.until(state_of(frozen.name, State.DOWN), since=time.monotonic())
            row = next(r for r in shot.rows if r.name == frozen.name)
            assert "no answer within 0.5 s" in row.reading.reason
        finally:
            frozen.thaw()
        watch.until(settled(3), since=time.monotonic())


def test_seed_that_changes_before_the_start_leaves_no_row() -> None:
    """An SSH host's URL is a guess until the host has been probed, which can finish at any moment."""
    seeds = ["http://127.0.0.1:1"]
    provider = EndpointsProvider("test", seeds)
    provider.seeds = lambda: tuple(seeds)
    with contextlib.closing(Poller(provider, lambda _: None)) as poller:
        seeds[:] = ["http://127.0.0.1:2"]
        poller.start()
        assert [row.endpoint for row in poller.fresh(scaled_timeout(10)).rows] == seeds


@pytest.mark.skipif(not Path("/proc/thread-self/schedstat").exists(), reason="this kernel counts no waiting")
def test_member_is_not_down_if_its_poll_was_cpu_starved() -> None:
    """The poll starts on time, but many short CPU waits use up its deadline, as in a TLS handshake."""
    provider = EndpointsProvider("test", ["127.0.0.1:1"])
    state = step(PollerState(PollSettings(timeout=0.2)), Started(provider.seeds()), 0)
    (url,) = provider.seeds()
    spin = f"import os\nwhile os.getppid() == {os.getpid()}: pass"

    def handshake(_timeout: float) -> NoReturn:
        done = time.thread_time() + 0.3
        while time.thread_time() < done:
            pass
        raise DeadlineExceeded("no answer")

    def read() -> Observation:
        # The affinity applies only to this thread and the process it starts.
        os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
        with subprocess.Popen([sys.executable, "-Sc", spin]) as other:
            seen = ClusterReader(provider, bool).observe(url, state, 0)
            other.kill()
        return seen

    provider.dial = lambda _: SimpleNamespace(status=handshake, on_disconnect=bool)
    reading = step(state, Tasks("test").submit("read", read).result(), 1).known.readings[url]
    assert (reading.state, reading.reason) == (State.UNKNOWN, TOO_BUSY)


def test_hanging_request_does_not_delay_other_members(cluster: EtcdCluster) -> None:
    with polling(cluster.urls, refresh=0.1, timeout=60) as (_, watch):
        watch.until(settled(3))
        frozen = next(p for p in cluster.procs if p is not cluster.leader())
        frozen.freeze()
        since = time.monotonic() + 0.2
        try:

            def others_read(shot: ClusterState) -> bool:
                # The frozen member's request hangs for a minute. The others must be polled after it started.
                late = [r.reading.answered_at or 0 for r in shot.rows if r.name != frozen.name]
                return len(late) == 2 and min(late) > since

            watch.until(others_read, timeout=20)
        finally:
            frozen.thaw()


def test_new_member_appears_automatically(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster, polling(cluster.urls) as (_, watch):
        watch.until(settled(1))
        proc = joining(cluster, "n2")
        cluster.etcdctl(
            "member", "add", "n2", "--learner", f"--peer-urls={proc.peer_url}", endpoints=cluster.urls[:1]
        )
        _, shot = watch.until(lambda s: len(s.rows) == 2)
        assert shot.rows[1].state is State.UNKNOWN
        proc.start()
        _, shot = watch.until(lambda s: any(r.state is State.LEARNER for r in s.rows))
        assert [r.name for r in shot.rows] == ["n1", "n2"]
        assert len(shot.voters) == 1


def test_fresh_polls_again_even_when_paused(cluster: EtcdCluster) -> None:
    with polling(cluster.urls, refresh=60) as (poller, watch):
        watch.until(settled(3))
        poller.configure(paused=True)
        asked = time.monotonic()
        shot = poller.fresh(5)
        assert all(r.reading.read_at is not None and r.reading.read_at >= asked for r in shot.rows)
        assert shot.members_known
        victim = next(p for p in cluster.procs if p is not cluster.leader())
        victim.kill()
        assert state_of(victim.name, State.DOWN)(poller.fresh(5))


def test_fresh_times_out_and_marks_the_member_unknown(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster, polling(cluster.urls, refresh=60, timeout=20) as (poller, watch):
        watch.until(settled(1))
        cluster.procs[0].freeze()
        try:
            shot = poller.fresh(0.3)
        finally:
            cluster.procs[0].thaw()
        assert shot.rows[0].state is State.UNKNOWN
        assert "no new status within 0.3 s" in shot.rows[0].reading.reason


def test_member_list_is_not_reread_while_the_cluster_is_idle(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster, polling(cluster.urls, refresh=0.1) as (_, watch):
        watch.until(settled(1))

        def rested(_: ClusterState) -> bool:
            # Ten snapshots share the same object, so the member list was not read again.
            last = [shot.members for _, shot in watch.seen[-10:]]
            return len(last) == 10 and all(members is last[0] for members in last)

        watch.until(rested)


def test_dead_seed_stays_listed_with_its_error(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster:
        dead = "http://127.0.0.1:1"
        with polling([dead, *cluster.urls]) as (_, watch):
            # The dead seed is polled independently, so wait until it has a result too.
            _, shot = watch.until(
                lambda s: s.members_known and len(s.answers) == 1 and all(r.reading.read_at for r in s.rows)
            )
            row = next(r for r in shot.rows if r.endpoint == dead)
            assert row.state is State.DOWN
            assert "refused" in row.reading.reason
            assert quorum_status(shot).voters == 1


def test_close_does_not_wait_for_an_unresponsive_member(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster:
        cluster.procs[0].freeze()
        watch = Watch()
        poller = Poller(EndpointsProvider("test", cluster.urls), watch, refresh=0.1, timeout=30)
        poller.start()
        poller.refresh_now()
        began = time.monotonic()
        poller.close()
        assert time.monotonic() - began < scaled_timeout(5)
        cluster.procs[0].thaw()
