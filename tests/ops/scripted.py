"""A scripted cluster and a fake clock, for injecting events at exact points and recording all requests.

The members' responses come from the model in `tests.ops.random_worlds`. These tests show how the engine
reacts to responses, but prove nothing about etcd itself.
"""

import heapq
import itertools
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from random import Random
from typing import Any, cast

import pytest

from etcdtui.errors import DeadlineExceeded, EtcdtuiError, Refused, Unreachable
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.values import HashKv, KeyValue
from etcdtui.model.cluster import ClusterState, Member, Node, Reading, RunState
from etcdtui.ops.actions.members import executors as membership
from etcdtui.ops.engine import link, lock, plan_log, waiting
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.running import gate, polls, verification
from etcdtui.ops.engine.safety import closing
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode
from tests.ops.random_worlds import GrowingProvider, Seat, World
from tests.ops.stored_args import step_args

Call = Callable[[], object]


class Clock:
    """A fake clock that advances only when the code under test waits. Replaces `time` and `threading`.

    Threads run one at a time. A waiting thread resumes when the clock reaches its wake-up time.
    """

    strftime, localtime = staticmethod(time.strftime), staticmethod(time.localtime)

    def __init__(self) -> None:
        self.now = 1000.0
        self.slept = 0.0
        """Total seconds for which the machine was suspended."""
        self._agenda: list[tuple[float, int, Call]] = []
        self._order = itertools.count()

    def monotonic(self) -> float:
        return self.now

    def boottime(self) -> float:
        return self.now + self.slept

    def time(self) -> float:
        return 1.7e9 + self.now + self.slept

    def at(self, when: float, event: Call) -> None:
        heapq.heappush(self._agenda, (when, next(self._order), event))

    def sleep(self, seconds: float) -> None:
        end = self.now + seconds
        while self._agenda and self._agenda[0][0] <= end:
            when, _, event = heapq.heappop(self._agenda)
            self.now = max(self.now, when)
            event()
        self.now = end

    def Event(self) -> Signal:  # named like threading.Event
        return Signal(self)


class ClockTasks:
    """Runs one task on the fake clock. It does not prove that the real `Tasks` ends its threads."""

    def __init__(self, clock: Clock) -> None:
        self._clock, self.closed, self._thread = clock, Signal(clock), None

    def spawn(self, name: str, work: Call) -> Turns:
        self._thread = Turns(self._clock, work, f"etcdtui-{name}")
        self._thread.start()
        return self._thread

    def submit(self, _name: str, work: Call) -> Future[object]:
        done = Future[object]()
        try:
            done.set_result(work())
        except EtcdtuiError as error:
            done.set_exception(error)
        return done

    def close(self, timeout: float) -> None:
        self.closed.set()
        if self._thread:
            self._thread.join(timeout)


class Signal(threading.Event):
    """A threading.Event that waits on the fake clock."""

    def __init__(self, clock: Clock) -> None:
        super().__init__()
        self._clock = clock

    def wait(self, timeout: float | None = None) -> bool:
        assert timeout is not None, "no call may wait forever"
        thread = threading.current_thread()
        if isinstance(thread, Turns):
            thread.pause(timeout)
        elif not self.is_set():
            self._clock.sleep(timeout)
        return self.is_set()


class Turns(threading.Thread):
    """A thread that runs only while the thread that advances the clock is blocked."""

    def __init__(self, clock: Clock, target: Call, name: str) -> None:
        super().__init__(name=name, daemon=True)
        self._clock, self._work = clock, target
        self._mine, self._theirs = threading.Semaphore(0), threading.Semaphore(0)

    def start(self) -> None:
        super().start()
        self._theirs.acquire()

    def run(self) -> None:
        try:
            self._work()
        finally:
            self._work = lambda: None
            self._theirs.release()

    def pause(self, seconds: float) -> None:
        self._clock.at(self._clock.now + seconds, self._go_on)
        self._theirs.release()
        self._mine.acquire()

    def _go_on(self) -> None:
        if self.is_alive():
            self._mine.release()
            self._theirs.acquire()

    def join(self, timeout: float | None = None) -> None:
        self._go_on()
        super().join(timeout)


@dataclass
class Cluster(GrowingProvider):
    """A fake that acts as provider, Context and etcd members. Tests can inject an event at any named call.

    The call names ("moments") are ``fresh`` (poll all members), provider calls (``node.stop``) and etcd calls
    (``get``, ``put_if``, ``member_add``). With the suffix `` done``, the event fires after the call has taken
    effect, so an error raised there simulates a lost response.
    """

    clock: Clock
    audit: AuditLog
    world: World
    sent: list[str] = field(default_factory=list)
    """All write requests, in the order in which they were sent."""
    keys: dict[str, KeyValue] = field(default_factory=dict)
    leases: dict[int, float] = field(default_factory=dict)
    """Expiry time of each lease."""
    fields: dict[str, Any] = field(default_factory=dict)
    """Snapshot fields to override, such as ``members_error``."""
    lists: dict[int, tuple[Member, ...]] = field(default_factory=dict)
    """Outdated member lists that individual members return, by member ID."""
    name: str = "lab"
    kind: str = "scripted"
    profile: str = "lab"
    _script: defaultdict[tuple[str, int], list[Call]] = field(default_factory=lambda: defaultdict(list))
    _calls: Counter[str] = field(default_factory=Counter)
    _since: dict[str, float] = field(default_factory=dict)
    """For each URL, the time since which it has responded continuously."""
    _revision: int = 10

    def __post_init__(self) -> None:
        self._since = {row.endpoint: self.clock.now - 60 for row in self.world.state().rows}
        self._latest = self._read()

    # -- the script ------------------------------------------------------------------------

    def on(self, moment: str, event: Call, nth: int = 1) -> Cluster:
        """Run `event` during the `nth` future call with this name."""
        self._script[moment, self._calls[moment] + nth].append(event)
        return self

    def fail(self, moment: str, error: Exception, nth: int = 1, times: int = 1) -> Cluster:
        """Make `times` calls with this name raise an error, starting at the `nth` future call."""

        def raising() -> None:
            raise error

        for number in range(nth, nth + times):
            self.on(moment, raising, number)
        return self

    def count(self, moment: str) -> int:
        """Return the number of calls with this name so far."""
        return self._calls[moment]

    def wait(self, seconds: float) -> Cluster:
        self.clock.sleep(seconds)
        return self

    def _happen(self, moment: str) -> None:
        self._calls[moment] += 1
        for event in self._script.pop((moment, self._calls[moment]), ()):
            event()

    @contextmanager
    def call(self, moment: str, text: str = "") -> Iterator[None]:
        self._happen(moment)
        if text:
            self.sent.append(text)
        yield
        self._happen(f"{moment} done")

    def seat(self, number: int) -> Seat:
        return next(seat for seat in self.world.seats if seat.number == number)

    def crash(self, number: int, run: RunState = RunState.FAILED) -> Cluster:
        """Make a member stop responding. With `run` set to RUNNING, its node shows no cause."""
        seat = self.seat(number)
        seat.up, seat.seen, seat.run = run is RunState.RUNNING, "silent", run
        self.world.elect(Random(0))
        return self

    def recover(self, number: int) -> Cluster:
        seat = self.seat(number)
        seat.up, seat.seen, seat.run = True, "answers", RunState.RUNNING
        self.world.elect(Random(0))
        return self

    def remove(self, number: int) -> Cluster:
        """Simulate another client removing a member."""
        self.world.run_step(Step(step_args("member.remove", member=self.seat(number).id), "", ""), Random(0))
        return self

    # -- Context ---------------------------------------------------------------------------

    @property
    def provider(self) -> Cluster:
        return self

    def state(self) -> ClusterState:
        return self._latest

    def settled(self, *, fresh: bool = False) -> ClusterState:
        return self.fresh() if fresh else self.state()

    def wait_for_change(self, timeout: float) -> None:
        self.clock.sleep(timeout)

    def fresh(self, timeout: float = 6, *, not_before: float | None = None) -> ClusterState:
        self._happen("fresh")
        self._latest = self._read()
        return self._latest

    def _read(self) -> ClusterState:
        now, seen = self.clock.now, self.world.state()
        rows = tuple(replace(row, reading=self._dated(row.endpoint, row.reading)) for row in seen.rows)
        return replace(seen, **{"rows": rows, "taken_at": now, **self.fields})

    def _dated(self, url: str, reading: Reading) -> Reading:
        now = self.clock.now
        if not reading.answered:
            self._since.pop(url, None)
            return replace(reading, read_at=now)
        since = self._since.setdefault(url, now)
        return replace(reading, read_at=now, answered_at=now, answering_since=since)

    def writer(self, member_id: int) -> EtcdWriter:
        return cast(EtcdWriter, Api(self, member_id))

    def reader(self, url: str) -> EtcdWriter:
        row = next(row for row in self._latest.rows if row.endpoint == url)
        return self.writer(row.member_id or 0)

    # -- Provider --------------------------------------------------------------------------

    def nodes(self) -> tuple[Node, ...]:
        return self.world.state().nodes

    def start_node(self, node: str) -> str:
        return self._change("node.start", node)

    def stop_node(self, node: str, timeout: float) -> str:
        return self._change("node.stop", node)

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        joins = f" to join {', '.join(sorted(initial_cluster))}"
        return Operation("", lambda: self._change("node.prepare", node.name, joins))

    def plan_decommission(self, node: str) -> Operation:
        return Operation("", lambda: self._change("node.retire", node))

    def set_aside(self, node: str) -> str:
        return self._change("node.set-aside", node)

    def _change(self, verb: str, node: str, more: str = "") -> str:
        text = f"{verb.removeprefix('node.')} {node}{more}"
        with self.call(verb, text):
            self.world.run_step(Step(step_args(verb, node=node), "", ""), Random(0))
        return f"{text}: done"

    # -- etcd's keys -----------------------------------------------------------------------

    def key(self, name: str) -> KeyValue | None:
        """Return a key unless its lease has expired. Leases do not expire while there is no leader."""
        entry = self.keys.get(name)
        if entry and entry.lease and self.leases.get(entry.lease, 0) <= self.clock.now and self.world.works:
            del self.keys[name]
            return None
        return entry

    def write(self, name: str, value: bytes, lease: int = 0) -> None:
        self._revision += 1
        self.keys[name] = KeyValue(name.encode(), value, self._revision, self._revision, 1, lease)


class Api:
    """A fake client for one member, with the calls that the engine uses."""

    def __init__(self, cluster: Cluster, member: int) -> None:
        self._cluster, self._member = cluster, member

    @contextmanager
    def _call(self, moment: str, text: str = "") -> Iterator[None]:
        with self._cluster.call(moment, text):
            seat = next((s for s in self._cluster.world.seats if s.id == self._member), None)
            if seat is None or not seat.up:
                raise Unreachable("connection refused")
            if not self._cluster.world.works:
                raise Refused("no leader", details="etcdserver: no leader")
            yield

    def get(self, key: bytes, timeout: float, *, serializable: bool = False) -> KeyValue | None:
        assert not serializable, "only a quorum knows who holds a lock"
        with self._call("get"):
            return self._cluster.key(key.decode())

    def put_if(self, key: bytes, value: bytes, mod_revision: int, timeout: float, *, lease: int = 0) -> bool:
        with self._call("put_if"):
            there = self._cluster.key(key.decode())
            if mod_revision != (there.mod_revision if there else 0):
                return False
            self._cluster.sent.append(f"lock with lease {lease}")
            self._cluster.write(key.decode(), value, lease)
            return True

    def lease_grant(self, ttl: int, timeout: float) -> int:
        with self._call("lease_grant"):
            lease = 1 + sum(other < 90 for other in self._cluster.leases)
            self._cluster.leases[lease] = self._cluster.clock.now + ttl
            return lease

    def lease_keep_alive(self, lease: int, timeout: float) -> int:
        with self._call("lease_keep_alive"):
            if self._cluster.leases.get(lease, 0) <= self._cluster.clock.now:
                return 0
            self._cluster.leases[lease] = self._cluster.clock.now + TTL
            return TTL

    def lease_ttl(self, lease: int, timeout: float) -> int:
        with self._call("lease_ttl"):
            return round(self._cluster.leases[lease] - self._cluster.clock.now)

    def lease_revoke(self, lease: int, timeout: float) -> None:
        with self._call("lease_revoke", f"revoke lease {lease}"):
            self._cluster.leases[lease] = 0.0

    def move_leader(self, target_id: int, timeout: float) -> None:
        with self._call("move_leader", f"n{self._member}: move leadership to n{target_id}"):
            if self._member != self._cluster.world.leader:
                raise Refused("not the leader", details="etcdserver: not leader")
            self._cluster.world.leader = target_id

    def hash_kv(self, timeout: float, *, revision: int = 0) -> HashKv:
        with self._call("hash_kv"):
            return HashKv(hash=1, compact_revision=0, revision=revision)

    def alarms(self, timeout: float) -> tuple[()]:
        with self._call("alarms"):
            return ()

    def member_list(self, timeout: float, *, linearizable: bool = False) -> tuple[Member, ...]:
        with self._call("member_list"):
            if any(seat.id == self._member and seat.seen == "silent" for seat in self._cluster.world.seats):
                raise DeadlineExceeded("no answer")
            return self._cluster.lists.get(self._member) or self._cluster.world.state().members

    def member_add(self, peer_urls: Sequence[str], timeout: float, *, learner: bool) -> Member:
        number = int(peer_urls[0].split(".")[3].split(":")[0])
        args = {"member": None, "peer_urls": peer_urls, "learner": learner, "node": f"n{number}"}
        with self._change("member.add", f"add n{number} as a {'learner' if learner else 'voter'}", args):
            return self._cluster.world.state().members[-1]

    def member_update(self, member_id: int, peer_urls: Sequence[str], timeout: float) -> None:
        with self._call("member.update", f"n{self._member}: {self._name(member_id)} is at {peer_urls[0]}"):
            urls, listed = tuple(peer_urls), self._cluster.world.state().members
            now = tuple(replace(m, peer_urls=urls) if m.id == member_id else m for m in listed)
            self._cluster.fields["members"] = now

    def member_promote(self, member_id: int, timeout: float) -> None:
        with self._change("member.promote", f"promote {self._name(member_id)}", {"member": member_id}):
            """`_change` has already promoted the member."""

    def member_remove(self, member_id: int, timeout: float) -> None:
        with self._change("member.remove", f"remove {self._name(member_id)}", {"member": member_id}):
            """`_change` has already removed the member."""

    def _name(self, member_id: int) -> str:
        return next(f"n{seat.number}" for seat in self._cluster.world.seats if seat.id == member_id)

    @contextmanager
    def _change(self, verb: str, text: str, args: Mapping[str, object]) -> Iterator[None]:
        with self._call(verb, f"n{self._member}: {text}"):
            self._cluster.world.run_step(Step(step_args(verb, args), "", ""), Random(0))
            yield

    def downgrade(self, action: str, version: str, timeout: float) -> str:
        with self._call("downgrade", f"n{self._member}: downgrade {action} {version}".rstrip()):
            return "3.6.0"


TTL = 15


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    made = Clock()
    for module in (gate, polls, verification, link, waiting, closing, plan_log, lock, membership):
        monkeypatch.setattr(module, "time", made)
        monkeypatch.setattr(module, "threading", made, raising=False)
    monkeypatch.setattr(lock, "Tasks", lambda _owner: ClockTasks(made))
    monkeypatch.setattr(lock, "boottime", made.boottime)
    return made


@pytest.fixture
def cluster(clock: Clock, tmp_path: Path) -> Cluster:
    """Three voters on three nodes, with n1 as the leader."""
    world = World([Seat(n, n) for n in (1, 2, 3)], "3.6.17", leader=1)
    return Cluster(clock, AuditLog(tmp_path / "audit.jsonl"), world)
