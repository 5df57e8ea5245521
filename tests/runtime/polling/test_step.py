"""The poller's decisions on a simulated clock and cluster. It proves nothing about threads or etcd."""

import heapq
import itertools
from collections import Counter
from dataclasses import dataclass, field, replace
from random import Random

import pytest

from etcdtui.errors import DeadlineExceeded, ProviderError, Unreachable
from etcdtui.model.cluster import Alarm, ClusterState, EndpointStatus, Member, Node, RunState, State
from etcdtui.providers.parts.reading import NodeSearch
from etcdtui.runtime.polling.state import (
    NEVER,
    AlarmList,
    Asked,
    Configured,
    CrossCheckResults,
    MemberList,
    Metrics,
    MetricsOf,
    NodeList,
    Observation,
    PollerState,
    PollSettings,
    PollTopic,
    Signal,
    Started,
)
from etcdtui.runtime.polling.step import TOO_BUSY, is_answered, new_reads, step
from etcdtui.runtime.polling.view import view

URLS = {number: f"http://n{number}:2379" for number in (1, 2, 3)}
IDS = {url: number for number, url in URLS.items()}


class Simulation:
    """Each value is read at the start of its read, the earliest possible moment, and has that time in it."""

    def __init__(self, delays=lambda _source: [0.02]):
        self.delays = delays
        """Returns the delay of each delivery of an observation. Without any, it is lost."""
        self.now, self.state = 100.0, PollerState(PollSettings(has_nodes=True))
        self.down, self.removed, self.leader = set(), set(), 1
        self.reads, self.queue, self.order = Counter(), [], itertools.count()
        self.send(Started((URLS[1],)))

    def read(self, source):
        stamp = repr(self.now)
        if source is PollTopic.NODES:
            nodes = tuple(Node(f"n{number}", RunState.RUNNING, detail=stamp) for number in URLS)
            return NodeList(
                ProviderError("no route") if source in self.down else nodes, self.state.known.members
            )
        if source in self.down:
            return Unreachable("refused")
        if source is PollTopic.MEMBERS:
            members = (
                StampedMember(n, f"n{n}", (), (url,), read_at=self.now)
                for n, url in URLS.items()
                if n not in self.removed
            )
            return MemberList(tuple(members), URLS[1])
        if source is PollTopic.CROSS_CHECKS:
            return CrossCheckResults(True, self.now, self.now)
        if isinstance(source, MetricsOf):
            return Metrics(None, stamp)
        return EndpointStatus(7, IDS[source], 1, 2, "3.6.0", 0, self.leader, 5, 5, errors=(stamp,))

    def send(self, event):
        old, self.state = self.state, step(self.state, event, self.now)
        for source, started_at in new_reads(old, self.state).items():
            self.reads[source] += 1
            for delay in self.delays(source):
                seen = Observation(source, self.read(source), started_at, delay)
                heapq.heappush(self.queue, (self.now + delay, next(self.order), seen))

    def advance(self, until):
        """Go to the next event, or to a time."""
        self.now = max(self.now, min(until, self.state.timer_at, *(when for when, *_ in self.queue[:1])))
        is_due = self.queue and self.queue[0][0] <= self.now
        self.send(heapq.heappop(self.queue)[2] if is_due else Signal.TIMER)

    def run(self, seconds):
        """Return the number of reads of each source."""
        self.reads, until = Counter(), self.now + seconds
        while self.now < until:
            self.advance(until)
        return self.reads

    def view(self, not_before=NEVER):
        base = ClusterState("test", nodes=self.state.known.nodes, taken_at=self.now)
        self.state, cluster = view(self.state, base, not_before)
        return cluster

    def fresh(self, not_before, timeout=60, *, compare_all=False, with_metrics=True):
        asked, deadline = Asked(not_before, compare_all, with_metrics), self.now + timeout
        while True:
            self.send(asked)
            if is_answered(self.state, asked) or self.now >= deadline:
                return self.view(not_before)
            self.advance(deadline)

    def read_times(self, cluster):
        """Return the time of each fact that a cluster state presents as current."""
        times = [float(row.reading.answer.errors[0]) for row in cluster.rows if row.reading.answered]
        if cluster.members_known and not cluster.members_error:
            times += [member.read_at for member in cluster.members]
        if not cluster.provider_error:
            times += [float(node.detail) for node in cluster.nodes]
        return times + [self.state.known.cross.quorum_read_at] * cluster.quorum_confirmed


@dataclass(frozen=True)
class StampedMember(Member):
    """Its time is not compared, so that the member list does not seem to change."""

    read_at: float = field(default=0, compare=False)


@pytest.mark.parametrize("seeds", [range(25), pytest.param(range(25, 500), marks=pytest.mark.long)])
def test_no_answer_is_older_than_was_asked_for(seeds):
    facts = 0
    for seed in seeds:
        rng = Random(seed)

        def delays(_source, rng=rng):
            (deliveries,) = rng.choices((0, 1, 2), (1, 150, 30))
            return [rng.random() * rng.choice((0.01, 0.1, 0.1, 0.5, 4)) for _ in range(deliveries)]

        world = Simulation(delays)
        for _ in range(20):
            world.down = {source for source in (*IDS, *PollTopic) if rng.random() < 0.25}
            world.removed = {3} if rng.random() < 0.3 else set()
            world.send(rng.choice((*Signal, Asked(world.now), Configured({"paused": rng.random() < 0.5}))))
            world.run(rng.choice((0, 0.05, 0.5)))
            not_before = world.now + rng.choice((0, 0, 0.1, -rng.random()))
            cluster = world.fresh(not_before, rng.choice((0, 0.1, 1)), compare_all=rng.random() < 0.2)
            times = world.read_times(cluster)
            assert all(time >= not_before for time in times), f"seed {seed}"
            facts += len(times)
    # Reporting everything as unknown must not pass.
    assert facts > 20 * len(seeds)


@pytest.fixture
def world():
    world = Simulation()
    world.run(5.5)
    return world


def test_step_leaves_the_old_state_unchanged(world):
    old, text = world.state, repr(world.state)
    world.removed, world.down = {3}, {URLS[2]}
    world.fresh(world.now)
    assert repr(old) == text != repr(world.state)


def test_read_that_began_before_the_question_is_repeated(world):
    world.send(Configured({"paused": True}))
    world.send(Asked(world.now))
    world.run(0.01)
    not_before = world.now
    times = world.read_times(world.fresh(not_before))
    assert len(times) == 9 and min(times) >= not_before


def test_reads_that_are_recent_enough_are_shared(world):
    not_before = world.now
    world.reads.clear()
    for _ in range(3):
        world.fresh(not_before)
    assert world.reads == dict.fromkeys((*IDS, PollTopic.MEMBERS, PollTopic.NODES), 1)


def test_late_answer_of_a_dropped_endpoint_does_not_replace_a_newer_one(world):
    world.removed, world.delays = {3}, lambda source: [3 if source == URLS[3] else 0.02]
    world.fresh(world.now)
    world.removed, world.down, world.delays = set(), {URLS[3]}, lambda _: [0.02]
    world.fresh(world.now)
    world.send(Configured({"paused": True}))
    while world.queue:
        world.advance(world.now + 1)
        assert world.view().find("n3").state is State.DOWN


@pytest.mark.parametrize(
    ("search", "is_silent", "after_a_minute"),
    [
        (NodeSearch.DONE, True, "settled"),
        (NodeSearch.IF_SILENT, False, "settled"),
        (NodeSearch.IF_SILENT, True, "timed out"),
        (NodeSearch.RUNNING, False, "timed out"),
        (NodeSearch.ASKING, False, "pending"),
    ],
)
def test_state_waits_for_the_search_and_without_a_limit_for_its_prompt(search, is_silent, after_a_minute):
    class Searching(Simulation):
        def read(self, source):
            if source is PollTopic.NODES:
                return NodeList((), self.state.known.members, search)
            return Unreachable("refused") if is_silent else super().read(source)

    world = Searching()
    for _ in range(6):
        world.run(10)
        cluster = world.view()
    assert (
        "pending" if cluster.pending else "timed out" if cluster.timed_out else "settled"
    ) == after_a_minute


def test_source_that_hangs_becomes_unknown_and_is_not_read_twice(world):
    world.delays = lambda source: [] if source == URLS[3] else [0.02]
    reads = world.run(20)
    assert (reads[URLS[2]], reads[URLS[3]], world.view().find("n3").state) == (20, 1, State.UNKNOWN)


def test_idle_console_probes_the_hosts_every_few_ticks_until_a_member_is_silent(world):
    published, reads = world.state.publications, world.run(60)
    assert reads == {**dict.fromkeys(IDS, 60), PollTopic.NODES: 20, PollTopic.MEMBERS: 6}
    assert world.state.publications == published + 60
    world.down = {URLS[3]}
    assert world.run(10)[PollTopic.NODES] >= 9


def test_quick_polls_of_an_election_list_the_nodes_only_after_a_change(world):
    world.down, world.leader = {URLS[1]}, 0
    world.send(Signal.CHANGE)
    # The member was found dead while the nodes were being listed.
    assert world.run(0.2)[PollTopic.NODES] == 1
    reads = world.run(4)
    assert reads[URLS[2]] > 70 and reads[PollTopic.NODES] <= 5
    world.run(10)
    assert world.run(4)[URLS[2]] == 4


def test_fresh_state_waits_for_a_scrape_that_is_due(world):
    world.send(Configured({"metrics_interval": float("inf")}))
    assert world.fresh(world.now).metrics_errors.keys() == IDS.keys()
    assert not world.run(10)[MetricsOf(URLS[1])]


def test_poll_for_a_plan_does_not_wait_for_a_scrape(world):
    world.delays = lambda source: [1.0 if isinstance(source, MetricsOf) else 0.01]
    world.send(Configured({"metrics_interval": float("inf")}))
    began = world.now

    state = world.fresh(began, with_metrics=False)

    assert not state.metrics_errors and min(world.read_times(state)) >= began


@pytest.mark.parametrize(
    ("delay", "error", "expected"),
    [
        (0, DeadlineExceeded("no answer"), (State.DOWN, "no answer")),
        (1.5, DeadlineExceeded("no answer"), (State.UNKNOWN, TOO_BUSY)),
        (1.5, Unreachable("refused"), (State.DOWN, "refused")),
    ],
)
def test_member_is_not_down_because_this_machine_is_too_busy(world, delay, error, expected):
    world.now = world.state.timer_at + delay
    world.send(Signal.TIMER)
    world.send(Observation(URLS[1], error, world.now))
    reading = world.view().find("n1").reading
    assert (reading.state, reading.reason) == expected


def test_first_list_of_nodes_shares_only_a_recent_probe():
    idle = PollerState(PollSettings(has_nodes=True, is_remote=True))
    for connected_since, expected in ((99, 99), (10, 97.5), (float("inf"), 100)):
        state = step(idle, Started((), connected_since=connected_since), 100)
        assert new_reads(idle, state)[PollTopic.NODES] == expected


class Listed(Simulation):
    """A cluster in a fleet. Its answers have no time in them, so they repeat."""

    revision = 1
    detail = ""

    def __init__(self, quiet_interval=5.0):
        super().__init__()
        self.send(Configured({"quiet_interval": quiet_interval}))
        self.run(5.5)

    def read(self, source):
        value = super().read(source)
        if isinstance(value, NodeList) and source not in self.down:
            return value._replace(nodes=tuple(replace(node, detail=self.detail) for node in value.nodes))
        is_status = isinstance(value, EndpointStatus)
        return replace(value, errors=(), revision=self.revision) if is_status else value

    def send(self, event):
        publications = self.state.publications
        super().send(event)
        if self.state.publications > publications:
            cluster = self.view()
            rows = [(row.state, row.reading.status, row.node, row.member) for row in cluster.rows]
            self.shown = rows, cluster.pending, cluster.provider_error, cluster.members_error


def test_idle_minute_in_a_fleet_makes_the_same_requests_and_few_views():
    world = Listed()
    published = world.state.publications
    assert world.run(60) == {**dict.fromkeys(IDS, 60), PollTopic.NODES: 20, PollTopic.MEMBERS: 6}
    assert world.state.publications == published + 10


@pytest.mark.parametrize("seed", range(10))
def test_skipping_repeats_delays_no_change(seed):
    rng = Random(seed)
    worlds = Listed(), Listed(quiet_interval=0.0)
    for number in range(12):
        change = rng.choice([
            {"down": {rng.choice((*IDS, *PollTopic))}}, {"leader": rng.randrange(4)}, {"revision": number},
            {"removed": {3}}, {"detail": str(number)},
            {"delays": lambda source: [12 if source == URLS[2] else 0.02]},
        ])  # fmt: skip
        healthy = {"down": set(), "removed": set(), "leader": 1, "delays": lambda _: [0.02]}
        for _ in range(rng.randrange(1, 15)):
            for world in worlds:
                vars(world).update(healthy if number % 2 else change)
                world.run(1)
            assert worlds[0].shown == worlds[1].shown


class WithoutAlarmsInStatus(Simulation):
    """etcd 3.3, whose alarms take half a second to list."""

    def __init__(self, *alarms):
        self.alarms = alarms
        super().__init__(lambda source: [0.5 if source is PollTopic.ALARMS else 0.02])

    def read(self, source):
        if source is PollTopic.ALARMS:
            return AlarmList(self.alarms)
        value = super().read(source)
        return replace(value, raft_applied_index=None, errors=()) if source in IDS else value


def test_first_settled_state_of_etcd_3_3_has_its_alarms():
    world = WithoutAlarmsInStatus(Alarm(1, "NOSPACE"))
    world.run(0.3)
    assert "the alarms" in world.view().pending

    world.run(0.4)
    cluster = world.view()
    assert cluster.alarms == (Alarm(1, "NOSPACE"),)
    assert "the alarms" not in cluster.pending


def test_alarms_of_etcd_3_3_are_listed_often_only_while_one_is_active():
    world = WithoutAlarmsInStatus(Alarm(1, "NOSPACE"))
    world.run(3)
    world.alarms = ()
    world.run(2)

    assert world.view().alarms == ()
    assert world.run(30)[PollTopic.ALARMS] <= 3
