"""The cross-checks, on simulated members. They do not prove the order in which real etcd fills a status."""

import threading
from random import Random

import pytest

from etcdtui.model.cluster import EndpointStatus, Member, Reading
from etcdtui.runtime.polling import cross_checks
from etcdtui.runtime.polling.state import Observed


class Cluster:
    """Three members whose raft log grows between any two reads of a status field."""

    def __init__(self, rng, speed, lost=0):
        self.rng, self.speed, self.lost = rng, speed, lost
        self.committed = dict.fromkeys((1, 2, 3), 100)
        self.applied = dict(self.committed)
        self.newest = 100
        self.lock = threading.Lock()

    def advance(self):
        # The comparisons run in parallel. Without the lock, an index could go backwards.
        with self.lock:
            self.newest += self.rng.randint(0, self.speed)
            for member in self.committed:
                self.committed[member] = self.rng.choice((self.committed[member], self.newest, self.newest))
                self.applied[member] = self.rng.choice((self.applied[member], *[self.committed[member]] * 3))

    def status(self, member):
        self.advance()
        revision = self.applied[member] - (self.lost if member == 3 else 0)
        self.advance()
        committed = self.committed[member]
        self.advance()
        return EndpointStatus(7, member, revision, 2, "3.6.17", 0, 1, committed, self.applied[member])

    def connect(self, url):
        return type("Reader", (), {"status": lambda _self, _timeout: self.status(int(url))})()

    def poll(self):
        order = self.rng.sample((1, 2, 3), 3)
        readings = {str(member): Reading(None, self.status(member), read_at=0.0) for member in order}
        return Observed(readings, tuple(Member(member) for member in order), members_known=True)


@pytest.mark.slow
def test_busy_healthy_members_never_look_diverged():
    suspected = 0
    for seed in range(1500):
        cluster = Cluster(Random(seed), speed=1 + seed % 3)
        known = cluster.poll()
        suspected += cross_checks.needs_comparison(known)
        assert not cross_checks.run(known, cluster.connect, 1, compare_all=True).gaps, seed
    # Comparing the statuses of one poll would have raised false alarms.
    assert suspected > 100


@pytest.mark.parametrize(("speed", "lost"), [(0, 1), (1, 20)])
def test_lost_writes_are_found_and_forgotten_after_the_repair(speed, lost):
    cluster = Cluster(Random(1), speed, lost)
    known = cluster.poll()
    known = known._replace(cross=cross_checks.run(known, cluster.connect, 1, compare_all=True))
    assert {(gap.behind, gap.ahead) for gap in known.cross.gaps} == {(3, 1), (3, 2)}
    assert cross_checks.without_outdated(known).gaps == known.cross.gaps
    known = known._replace(readings=Cluster(Random(1), 0).poll().readings)
    assert not cross_checks.without_outdated(known).gaps


def test_healthy_idle_cluster_needs_no_extra_request():
    known = Cluster(Random(1), 0).poll()
    assert not cross_checks.needs_comparison(known) and not cross_checks.quorum_in_doubt(known)
