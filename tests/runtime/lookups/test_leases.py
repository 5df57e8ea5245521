"""The requests of the lease reader. The fake etcd and clock prove nothing about a real cluster's load."""

from types import SimpleNamespace

import pytest

from etcdtui.errors import NotPermitted, Unreachable
from etcdtui.etcd.values import Lease
from etcdtui.runtime.lookups import leases


class World:
    """An etcd with leases, and a clock that advances while the reader waits."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, keys=(), error=None) -> None:
        self.now, self.end, self.requests, self.keys, self.error = 100.0, 0.0, [], keys, error
        monkeypatch.setattr(leases, "time", SimpleNamespace(monotonic=lambda: self.now))
        monkeypatch.setattr(leases, "leader_api", lambda _: self)
        self.reader = leases.LeaseReader(None)
        event = SimpleNamespace(wait=self.wait, is_set=lambda: self.now >= self.end, set=int, clear=int)
        self.reader._wake = self.reader._closed = event

    def wait(self, seconds: float) -> None:
        self.now = min(self.end, self.now + seconds)

    def lease(self, lease: int, _timeout: float, *, keys: bool = False) -> Lease | None:
        self.requests.append((lease, keys))
        if keys and self.error:
            raise self.error
        return Lease(lease, 40, 60, self.keys if keys else ()) if lease else None

    def run(self, seconds: float) -> None:
        self.end = self.now + seconds
        self.reader.run("", lambda: None)


def test_ttl_counts_down_between_requests_and_an_expired_lease_is_read_once(monkeypatch) -> None:
    world = World(monkeypatch)
    world.reader.follow([0, 1])
    world.run(15.5)
    assert world.reader.known[1].remaining == 25 and not world.reader.known[0].exists
    world.run(10)
    assert world.requests == [(0, True), (1, True), (1, True)]


def test_scan_has_a_bounded_rate_and_visible_leases_come_first(monkeypatch) -> None:
    world = World(monkeypatch)
    world.reader.scan(range(1, 100_000))
    world.reader.follow([99_999])
    world.run(2)
    assert world.requests[0][0] == 99_999 and len(world.requests) == pytest.approx(
        2 * leases.SCAN_RATE, abs=2
    )


def test_many_keys_are_listed_once(monkeypatch) -> None:
    world = World(monkeypatch, keys=[b"%d" % number for number in range(5000)])
    world.reader.follow([1])
    world.run(30)
    status = world.reader.known[1]
    assert world.requests == [(1, True), (1, False)]
    assert (status.key_count, len(status.keys)) == (5000, leases.SAMPLE_KEYS)


def test_ttl_is_shown_if_the_keys_are_not_permitted(monkeypatch) -> None:
    world = World(monkeypatch, error=NotPermitted("denied"))
    world.reader.follow([1])
    world.run(1)
    assert (world.reader.known[1].granted_ttl, world.reader.known[1].key_count) == (60, None)


def test_failed_requests_are_retried_slowly(monkeypatch) -> None:
    world = World(monkeypatch, error=Unreachable("down"))
    world.reader.follow(range(40))
    world.run(5)
    assert (world.reader.problem, len(world.requests)) == ("down", 3)
