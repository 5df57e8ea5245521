"""Polls the endpoints in parallel and publishes the cluster state.

Every tick wakes the workers of all endpoints. The member list can only change through a raft entry, so it is
read again only after a member has applied an entry, or after `MEMBER_LIST_INTERVAL`. Alarms come from the
status responses, because listing them is a raft proposal and monitoring must not cause writes. When
`etcdtui.etcd.rpc.disconnects` reports a closed connection, all workers wake before the next tick. While no
leader is known, ticks use `ELECTION_POLL_INTERVAL`, so that a new leader is shown as soon as it is elected.
Listing the nodes can run a script on every host, so quick ticks and repeated checks do that less often.
"""

from __future__ import annotations

import random
import threading
import time
from collections.abc import Callable, Container
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, TypeVar

from etcdtui.errors import (
    CertificateRefused,
    DeadlineExceeded,
    EtcdtuiError,
    LoginRefused,
    NotPermitted,
    NotYet,
    ProviderError,
    Unreachable,
)
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import (
    DEFAULT_TIMEOUT,
    NO_ANSWER,
    NODES_TIMEOUT,
    BackupState,
    ClusterState,
    DataLoss,
    EndpointStatus,
    Member,
    Node,
    Reading,
    RevisionHistory,
    Route,
    RunState,
    State,
    with_revision,
)
from etcdtui.model.state.topology import join_rows, mark_unreachable, members_in_order
from etcdtui.providers.base import (
    Provider,
)
from etcdtui.runtime.polling import cross_checks
from etcdtui.runtime.polling.pending import Pending
from etcdtui.runtime.polling.readings import (
    PROXY_HIDES_MEMBERS,
    CpuStarvation,
    PollerState,
    alarms_in,
    answered,
    applied_last,
    before_3_4,
    cpu_wait_seconds,
    current_revision,
    is_proxy_list,
    lost,
    outnumbered_clusters,
    unsettled,
    wanted_urls,
)
from etcdtui.runtime.polling.refusals import Refusals
from etcdtui.runtime.worker import Worker
from etcdtui.shared_threads import SHARED, run_in_daemon

if TYPE_CHECKING:
    from concurrent.futures import Future

    from etcdtui.model.observed.facts import ClusterFacts
    from etcdtui.runtime.monitoring.metrics import MetricsReader

ELECTION_POLL_INTERVAL = 0.05
"""Seconds between polls while an election seems to be in progress."""
ELECTION_POLL_WINDOW = 10.0
"""Seconds of fast polling after which the normal interval applies again."""
MEMBER_LIST_INTERVAL = 10.0
"""Seconds after which the member list is read again even if no raft entry was applied."""
NODES_REUSE, MAX_NODES_REUSE = 40, 0.8
"""Quick polls reuse a list of nodes for this many times as long as it took, up to a limit in seconds."""
STEADY_PROBE_TTL = 2.5
"""Seconds for which ticks and waits reuse the probe of a node whose member has responded ever since."""
GRACE = 0.3
"""Seconds that a tick waits for slow endpoints, such as SSH tunnels, unless something has changed."""
DEADLINES_PER_READING = 4
"""Number of request timeouts that a poll, including reconnects, may take before the endpoint is unknown."""
TOO_BUSY = "the poll timed out because this machine is overloaded"
_SLOW_HINT = "this says nothing about the member; try again, or raise --timeout"
_ON_DEMAND = ("alarms", "cross")
"""Side workers that do not run with every poll."""
_NEVER, _FOREVER = float("-inf"), float("inf")
_T = TypeVar("_T")


class _NobodyToAsk(Unreachable):
    """No endpoint has responded, so no request was sent."""


class Poller:
    """Polls a cluster until it is closed.

    Code that holds the poller's lock must not block or take another lock, so connections are opened and
    closed outside of it. See "Locks" in ``docs/architecture.md``.

    Args:
        provider: the workers call its `dial` and `nodes` methods.
        publish: called with each new cluster state, in order, on a shared thread.
        refresh: seconds between ticks.
        timeout: timeout of each request in seconds.
    """

    def __init__(
        self,
        provider: Provider,
        publish: Callable[[ClusterState], None],
        *,
        refresh: float = 1.0,
        timeout: float = DEFAULT_TIMEOUT,
    ) -> None:
        self.provider = provider
        # isinstance with a Protocol is too slow for every poll.
        self._note: Callable[[], str] = provider.observer.note
        self._place: Callable[[], str] = provider.observer.place
        self._remote = provider.observer if provider.observer.is_remote else None
        self._prober = getattr(provider.observer, "nodes_reusing", None)
        self.refresh = refresh
        self.timeout = timeout
        self.paused = False
        self._publish = publish
        self._cv = threading.Condition(threading.RLock())
        self._known = PollerState(readings={url: Reading() for url in provider.seeds()})
        self._pending = Pending()
        self._tried: set[str] = set()
        """The endpoints, and ``members``, for which a request has succeeded or timed out."""
        self._apis: dict[str, EtcdReader] = {}
        self._early_members: dict[str, Future[tuple[Member, ...]]] = {}
        self._refusals = Refusals(provider)
        self._workers: dict[str, Worker] = {}
        """The worker of each endpoint, by URL."""
        self._side: dict[str, Worker] = {}
        """The workers that read the member list, alarms and nodes, and run the cross-checks."""
        self._next_tick = _NEVER
        self._turns = Worker(self._turn, partial(self._side_failed, "poller"))
        """The worker that runs `_turn`."""
        self._turn_at = _FOREVER
        """Monotonic time of the next call of `_turn`."""
        self._starvation = CpuStarvation()
        self._tick_began = _NEVER
        self._publish_at: float | None = None
        self._unsettled_since: float | None = None
        self._applied: tuple[int, int] = (-1, -1)
        self._members_woken = _NEVER
        self._nodes_due = _NEVER
        """Monotonic time until which quick polls reuse the list of nodes."""
        self._probe_began: dict[str, float] = {}
        """Monotonic time of the last probe of each node."""
        self._all_probes_asked = _NEVER
        """Monotonic time of the last request to probe every node. Earlier probes are not reused."""
        self._answers_changed = _NEVER
        """Monotonic time at which an endpoint last began or ceased to respond."""
        self._held_until: float | None = None
        """Monotonic time until which publishing waits for the cross-checks."""
        self._compare_all = False
        self.refused_remedies: frozenset[str] = frozenset()
        self._seq = 0
        self._revisions: RevisionHistory = ()
        self._waiting = 0
        self._closed = False
        self.metrics: MetricsReader | None = None
        """If set, the poller also scrapes the metrics."""
        self.facts: ClusterFacts | None = None
        self.data_loss: DataLoss | None = None
        self.backups: BackupState | None = None

    # -- start and stop --------------------------------------------------------------------

    def start(self) -> None:
        """Start polling. Does not block."""
        with self._cv:
            work = {"members": self._read_members, "alarms": self._read_alarms, "cross": self._cross_check}
            if self.provider.observer.nodes is not None:
                work["nodes"] = self._read_nodes
            for name, read in work.items():
                self._side[name] = Worker(read, partial(self._side_failed, name), self._worker_done)
            self._match_workers()
            self._turn_by(time.monotonic())
        if self._remote is not None:
            self._remote.on_change(self._read_at_once)

    def close(self) -> None:
        """Stop polling and close all connections. Does not block."""
        with self._cv:
            self._closed = True
            workers = [self._turns, *self._workers.values(), *self._side.values()]
            apis = list(self._apis.values())
            self._apis.clear()
            self._cv.notify_all()
        for worker in workers:
            worker.close()
        for api in apis:
            api.close()

    # -- for the session -------------------------------------------------------------------

    @property
    def patience(self) -> float:
        """Seconds after which an endpoint with an unfinished poll is reported as unknown."""
        return DEADLINES_PER_READING * self.timeout + 2

    def refresh_now(self) -> None:
        """Poll all endpoints now, including endpoints that rejected our credentials. Does not block."""
        self._refusals.ask_now()
        with self._cv:
            self._wake_all()

    def changed(self) -> None:
        """Publish again after a setting such as `paused` has changed."""
        with self._cv:
            self._next_tick = _NEVER
            self._due(time.monotonic())

    def fresh(self, timeout: float, *, compare_all: bool = False, is_repeat: bool = False) -> ClusterState:
        """Return a cluster state that only contains polls started after this call.

        Blocks for at most `timeout` seconds. Endpoints that have not responded by then are reported as
        unknown.

        Args:
            compare_all: whether to compare the revisions of all members even if they look consistent.
            is_repeat: whether the caller is waiting for something and has just polled. The nodes can then be
                up to `STEADY_PROBE_TTL` seconds old, except a node that runs without responding.
        """
        deadline = time.monotonic() + timeout
        with self._cv:
            asked = time.monotonic()
            self._early_members = {}
            reused = {"nodes"} if is_repeat and asked < self._nodes_due and self._all_answer() else set()
            self._wake_all(reused, is_repeat=is_repeat)
            # Workers notify the condition only while this counter is positive.
            self._waiting += 1
            while True:
                late = self._older(asked) - reused
                if not late and compare_all:
                    self._compare_all, compare_all = True, False
                if not late and self._start_cross_checks(asked):
                    late = {"cross"}
                if not late or self._closed or time.monotonic() >= deadline:
                    break
                self._cv.wait(deadline - time.monotonic())
            self._waiting -= 1
            return self._state(late, timeout)

    def settled(self, deadline: float, since: float | None = None) -> ClusterState:
        """Return the state once nothing is pending, or at the monotonic time `deadline`.

        Args:
            since: polls that started before this monotonic time do not count.
        """
        with self._cv:
            self._waiting += 1
            while True:
                now = time.monotonic()
                late = self._hanging(now - self.patience) | (set() if since is None else self._older(since))
                state = self._state(late, self.patience)
                if not state.pending or self._closed or now >= deadline:
                    break
                for name, worker in {**self._workers, **self._side}.items():
                    if name in self._pending.workers and now - worker.began >= ELECTION_POLL_INTERVAL:
                        worker.wake()
                self._cv.wait(ELECTION_POLL_INTERVAL)
            self._waiting -= 1
            return state

    def api(self, url: str) -> EtcdReader:
        """Return the connection to an endpoint. Raises ProviderError or ConfigError."""
        with self._cv:
            api = self._apis.get(url)
        if api is not None:
            return api
        new_api = self.provider.dial(url)
        with self._cv:
            api = self._apis.setdefault(url, new_api)
        if api is new_api:
            new_api.on_disconnect(self._read_at_once)
        else:
            # Another thread connected first.
            new_api.close()
        return api

    # -- scheduling ------------------------------------------------------------------------

    def _turn(self) -> None:
        """Run the tick and publish the state if they are due, then schedule the next call."""
        try:
            with self._cv:
                now = time.monotonic()
                if now >= self._turn_at:
                    self._starvation.note_turn(self._turn_at, self.timeout)
                    self._turn_at = _FOREVER
                if now >= self._next_tick:
                    self._tick(now)
                if self._publish_at is None or now < self._publish_at:
                    return
                if not self.paused and self._start_cross_checks(self._tick_began):
                    # Without their result, a cluster behind a load balancer would look down for a moment.
                    self._held_until = self._held_until or now + GRACE
                    if now < self._held_until:
                        self._publish_at = self._held_until
                        return
                self._publish_at = self._held_until = None
                state = self._state(self._hanging(now - self.patience), self.patience)
            self._publish(state)
        finally:
            with self._cv:
                self._turn_by(min(self._next_tick, self._publish_at or self._next_tick))

    def _turn_by(self, when: float) -> None:
        """Schedule `_turn` to run no later than `when`. Requires the lock."""
        when = max(when, time.monotonic())
        if when < self._turn_at and not self._closed:
            self._turn_at = when
            SHARED.run_at(when, partial(self._turns.wake, again=True))

    def _older(self, since: float) -> set[str]:
        """Return the regular workers whose last completed poll started before `since`."""
        workers = {**self._workers, **self._side}
        return {name for name, worker in workers.items() if worker.began < since and name not in _ON_DEMAND}

    def _all_answer(self) -> bool:
        """Return whether every running node responds, so that its status would show a crash."""
        rows = join_rows(self._known.members, self._known.nodes, self._known.readings)
        return all(row.reading.answered for row in rows if row.node and row.node.run_state.may_serve)

    def _steady_nodes(self, now: float) -> set[str]:
        """Return the nodes that need no probe, because their members' statuses would have shown a change."""
        oldest = max(self._all_probes_asked, now - STEADY_PROBE_TTL)
        return {
            row.node.name
            for row in join_rows(self._known.members, self._known.nodes, self._known.readings)
            if row.node and row.node.run_state is RunState.RUNNING and row.reading.answering_since is not None
            if self._probe_began.get(row.node.name, _NEVER) > max(oldest, row.reading.answering_since)
        }

    def _hanging(self, since: float) -> set[str]:
        """Return the workers whose current poll started before `since`. Their results are stale."""
        workers = {**self._workers, **self._side}
        return {n for n, w in workers.items() if w.running_since is not None and w.running_since < since}

    def _tick(self, now: float) -> None:
        self._tick_began, self._next_tick = now, now + self.refresh
        # Jitter the first tick, so that clusters that were opened together do not all poll at once.
        share = random.uniform(0.2, 1) if self._seq == 0 else 1.0  # noqa: S311
        self._next_tick = now + share * self._pace(now)
        if self.paused:
            self._due(now)
            return
        for worker in self._workers.values():
            worker.wake()
        if "nodes" in self._side and now >= self._nodes_due:
            self._side["nodes"].wake()
        if now - self._members_woken >= MEMBER_LIST_INTERVAL:
            self._wake_members(now)
            if before_3_4(self._known.readings.values()):
                self._side["alarms"].wake()
        self._due(now + GRACE)

    def _pace(self, now: float) -> float:
        if self._known.cross.quorum_confirmed or not unsettled(self._known.readings.values()):
            self._unsettled_since = None
            return self.refresh
        if self._unsettled_since is None:
            self._unsettled_since = now
        is_recent = now - self._unsettled_since < ELECTION_POLL_WINDOW
        return min(ELECTION_POLL_INTERVAL, self.refresh) if is_recent else self.refresh

    def _due(self, when: float) -> None:
        if self._publish_at is None or when < self._publish_at:
            self._publish_at = when
            self._turn_by(when)

    def _wake_all(self, but: Container[str] = (), *, is_repeat: bool = False) -> None:
        if not is_repeat:
            self._all_probes_asked = time.monotonic()
        for worker in self._workers.values():
            worker.wake(again=True)
        for name, worker in self._side.items():
            if name not in _ON_DEMAND and name not in but:
                worker.wake(again=True)
        self._members_woken = time.monotonic()
        self._next_tick = self._members_woken + self._pace(self._members_woken)
        self._tick_began = self._members_woken
        self._turn_by(self._next_tick)

    def _wake_members(self, now: float) -> None:
        self._members_woken = now
        self._side["members"].wake(again=True)

    def _read_at_once(self) -> None:
        """Wake all workers before the next tick, because a connection closed or a node changed."""
        with self._cv:
            if not self._closed and not self.paused:
                if self._nodes() != self._known.nodes:
                    self._due(time.monotonic())
                self._wake_all()

    def _worker_done(self, worker: Worker) -> None:
        with self._cv:
            now = time.monotonic()
            others = [*self._workers.values(), *self._side.values()]
            if not any(other.busy for other in others if other is not worker):
                self._due(now)
            elif self._publish_at is None:
                self._due(max(now, self._tick_began + GRACE))
            if self._waiting:
                self._cv.notify_all()

    def _side_failed(self, name: str, text: str) -> None:
        field = f"{name}_error" if name in ("members", "alarms") else "provider_error"
        with self._cv:
            setattr(self._known, field, text)

    # -- polling ---------------------------------------------------------------------------

    def _match_workers(self) -> None:
        """Start and stop workers so that each endpoint to poll has one. Requires the lock."""
        known = self._known
        # An endpoint is dropped as a duplicate only once it is known to be the same process.
        keep = {
            *known.proxies,
            *known.cross.clones,
            *(url for _, url in cross_checks.unresolved_twins(known)),
        }
        direct = {url: reading for url, reading in known.readings.items() if url not in keep}
        wanted = (*wanted_urls(self.provider.seeds(), known.members, direct), *(keep & known.readings.keys()))
        for url in [u for u in known.readings if u not in wanted]:
            del known.readings[url]
            # A seed has no worker if the provider replaced it before `start`.
            if url in self._workers:
                self._workers.pop(url).close()
        for url in wanted:
            if url not in self._workers and not self._closed:
                self._known.readings.setdefault(url, Reading())
                read, hang_up = partial(self._read_status, url), partial(self._hang_up, url)
                self._workers[url] = worker = Worker(read, self._failed(url), self._worker_done, hang_up)
                worker.wake()

    def _hang_up(self, url: str) -> None:
        """Close the connection to an endpoint that is no longer polled."""
        with self._cv:
            gone = url not in self._workers
        if gone:
            self._disconnect(url)

    def _read_status(self, url: str) -> None:
        began, waited = time.monotonic(), cpu_wait_seconds()
        try:
            status = self._call(url, "status", partial(self._status, url))
        except EtcdtuiError as error:
            self._starvation.note_reading(cpu_wait_seconds() - waited, self.timeout)
            self._store_error(url, self._second_chance(url, error, began))
            if isinstance(error, NotPermitted):
                self._refresh_members(None)
        else:
            ended = time.monotonic()
            self._tried.add(url)
            self._store(url, lambda old: answered(old, status, began, ended))
            self._refresh_members(status)
            if self.metrics is not None:
                self.metrics.read(url, self.api(url), self.timeout)

    def _status(self, url: str, api: EtcdReader) -> EndpointStatus:
        """Return the status. The first request also asks for the members, which saves a round trip."""
        with self._cv:
            reading = self._known.readings.get(url)
            is_first = reading is not None and not (reading.read_at or self._known.members_known)
        if is_first and self._remote is not None:
            early = run_in_daemon("members", partial(api.member_list, self.timeout))
            with self._cv:
                self._early_members[url] = early
        return api.status(self.timeout)

    def _member_list(self, url: str, api: EtcdReader) -> tuple[Member, ...]:
        with self._cv:
            # A slower endpoint may have added its early list after the first one was read.
            early = None if self._known.members_known else self._early_members.get(url)
            self._early_members = {}
        if early is None:
            return api.member_list(self.timeout)
        members = early.result()
        with self._cv:
            # This list may be slightly older than the status, so the next poll reads it again.
            self._applied = (-1, -1)
        return members

    def _call(self, url: str, purpose: str, call: Callable[[EtcdReader], _T]) -> _T:
        """Send a request, unless the endpoint just rejected our credentials. Retry if they were replaced."""
        key = f"{purpose} {url}"
        self._refusals.check(key)
        while True:
            try:
                answer = call(self.api(url))
            except (CertificateRefused, LoginRefused) as error:
                # The open connection would keep presenting the rejected credentials.
                self._disconnect(url)
                if not self._refusals.add(key, error):
                    raise
            else:
                self._refusals.accepted(key)
                return answer

    def _disconnect(self, url: str) -> None:
        with self._cv:
            api = self._apis.pop(url, None)
        if api is not None:
            api.close()

    def _failed(self, url: str) -> Callable[[str], None]:
        return lambda text: self._store_error(url, ProviderError(text))

    def _second_chance(self, key: str, error: EtcdtuiError, began: float) -> EtcdtuiError:
        """Turn the timeout of a first request into NotYet if that request also had to open a tunnel."""
        is_timeout = isinstance(error, DeadlineExceeded) or time.monotonic() - began >= self.timeout
        if self._remote is None or key in self._tried or isinstance(error, NotYet) or not is_timeout:
            return error
        self._tried.add(key)
        return NotYet("the first request timed out; retrying")

    def _unless_starved(self, error: EtcdtuiError) -> EtcdtuiError:
        """Turn a timeout into NotYet on a busy jump host, where healthy clusters would appear to be down."""
        is_ours = isinstance(error, DeadlineExceeded) and self._starvation.was_recent(self.timeout)
        return NotYet(TOO_BUSY, _SLOW_HINT) if is_ours else error

    def _store_error(self, url: str, error: EtcdtuiError) -> None:
        error = self._unless_starved(error)
        with self._cv:
            self._early_members.pop(url, None)
        self._store(url, lambda old: lost(old, error, time.monotonic()))

    def _store(self, url: str, make: Callable[[Reading], Reading]) -> None:
        with self._cv:
            old = self._known.readings.get(url)
            if old is None:
                return
            new = make(old)
            self._known.readings[url] = new
            changed = old.state is not new.state
            if old.status is not None and new.status is not None:
                changed |= old.status.leader != new.status.leader
                if old.status.member_id != new.status.member_id:
                    # A load balancer has switched to another member.
                    self._match_workers()
            if new.answered != old.answered:
                self._nodes_due, self._answers_changed = _NEVER, time.monotonic()
            if changed:
                # Publish the change without waiting for the slower endpoints of this tick.
                self._due(time.monotonic() + 0.002)
                if self._pace(time.monotonic()) < self.refresh:
                    self._next_tick = min(self._next_tick, time.monotonic() + ELECTION_POLL_INTERVAL)
                if new.answered != old.answered and self._known.members_known:
                    self._match_workers()
                if new.answered != old.answered and outnumbered_clusters(self._known.readings.values()):
                    self._wake_members(time.monotonic())

    def _refresh_members(self, status: EndpointStatus | None) -> None:
        """Reload the member list if it may have changed. Without a status, load it only if it is unknown."""
        with self._cv:
            seen = applied_last(self._known.readings.values()) if status is not None else self._applied
            again = self._known.members_error and not self._known.members_denied
            old = again and time.monotonic() - self._members_woken >= self.refresh
            lacking = old or not (self._known.members_known or self._known.members_denied)
            # Compare with !=, because the index goes down when another cluster replaces this one.
            if seen != self._applied or (lacking and not self._side["members"].busy):
                self._applied = seen
                self._wake_members(time.monotonic())

    def _ask(self, call: Callable[[str, EtcdReader], _T]) -> tuple[_T | None, EtcdtuiError | None, str]:
        """Send a request to the most up-to-date endpoint. Return the response, the error and the URL.

        Endpoints that denied the status request are tried too: some etcd versions deny it to a user who may
        read the member list.
        """
        with self._cv:
            known = self._known
            readings = {u: r for u, r in known.readings.items() if u not in known.cross.clones}
            if readings.keys() - known.proxies:
                readings = {u: r for u, r in readings.items() if u not in known.proxies}
        live = [(u, r.answer) for u, r in readings.items() if r.answer is not None]
        live.sort(key=lambda x: (x[1].raft_applied_index or x[1].raft_index, x[1].is_leader), reverse=True)
        # Indexes of different clusters cannot be compared, and `ClusterState.cluster_id` is the majority's.
        others = outnumbered_clusters(readings.values())
        live.sort(key=lambda x: x[1].cluster_id in others)
        refusing = [u for u, r in readings.items() if r.state is State.NOT_PERMITTED]
        error: EtcdtuiError = _NobodyToAsk(NO_ANSWER)
        for url in [*(url for url, _ in live), *refusing][:3]:
            try:
                return self._call(url, "members", partial(call, url)), None, url
            except NotPermitted as refusal:
                return None, refusal, url
            except EtcdtuiError as problem:
                error = problem
        return None, error, ""

    def _read_members(self) -> None:
        began = time.monotonic()
        members, error, url = self._ask(self._member_list)
        error = error and self._unless_starved(self._second_chance("members", error, began))
        with self._cv:
            self._known.members_pending = isinstance(error, NotYet)
            if members is not None and is_proxy_list(members):
                if url not in self._known.proxies:
                    self._known.proxies |= {url}
                    self._known.members_pending = True
                    self._wake_members(time.monotonic())
                members, error = None, NotPermitted(PROXY_HIDES_MEMBERS)
            self._known.members_error = error.message if error is not None else ""
            self._known.members_unasked = isinstance(error, _NobodyToAsk)
            self._known.members_denied = isinstance(error, NotPermitted)
            if members is not None:
                if not self._known.members_known:
                    self._due(time.monotonic())
                self._known.members, self._known.members_known = members, True
                self._known.members_by_name = members_in_order(members)
                self._match_workers()
                if "nodes" in self._side and members != self._known.listed_for:
                    self._side["nodes"].wake(again=True)

    def _start_cross_checks(self, since: float) -> bool:
        """Start the cross-checks if results newer than `since` are needed. Requires the lock."""
        known, worker = self._known, self._side.get("cross")
        known.cross = cross_checks.without_outdated(known)
        if worker is None:
            return False
        read = known.cross.quorum_read_at < since and cross_checks.quorum_in_doubt(known)
        compare = self._compare_all or (worker.began < since and cross_checks.needs_comparison(known))
        if read or compare:
            worker.wake()
        return read or compare

    def _cross_check(self) -> None:
        with self._cv:
            known, compare_all = replace(self._known, readings=dict(self._known.readings)), self._compare_all
        # If the requests raise an unexpected error, they are not repeated before the next poll.
        results = replace(known.cross, quorum_confirmed=False, quorum_read_at=time.monotonic())
        try:
            results = cross_checks.run(known, self.api, self.timeout, compare_all=compare_all)
        finally:
            with self._cv:
                self._compare_all = self._compare_all and not compare_all
                self._known.proxies |= known.proxies
                self._known.cross = results
                if results.clones != known.cross.clones:
                    self._wake_members(time.monotonic())
                self._match_workers()

    def _read_alarms(self) -> None:
        alarms, error, _ = self._ask(lambda _url, api: api.alarms(self.timeout))
        with self._cv:
            self._known.alarms, self._known.alarms_error = alarms, error.message if error is not None else ""

    def _read_nodes(self) -> None:
        known = self._known
        members, nodes, error, began = known.members, known.nodes, "", time.monotonic()
        with self._cv:
            steady = self._steady_nodes(began) if self._prober else set()
        try:
            if self._remote is not None:
                self._remote.discover(members)
            if self._prober and steady:
                nodes = self._prober(steady)
            else:
                nodes = (self.provider.observer.nodes or tuple)()
            self._probe_began |= {node.name: began for node in nodes if node.name not in steady}
        except ProviderError as problem:
            error = problem.message
        finally:
            with self._cv:
                known.listed_for, known.nodes, known.provider_error = members, nodes, error
                reuse = NODES_REUSE * (time.monotonic() - began)
                if self._answers_changed < began:
                    self._nodes_due = began + min(reuse, MAX_NODES_REUSE, 0.8 * self.refresh)
                probed = {node.name for node in nodes if not node.pending} - known.probed_at.keys()
                if probed and self._remote is not None:
                    known.probed_at |= dict.fromkeys(probed, time.monotonic())
                    self._refusals.ask_now()
                self._match_workers()

    # -- the cluster state -----------------------------------------------------------------

    def _nodes(self) -> tuple[Node, ...]:
        return self.provider.observer.mark_terminating(self._known.nodes)

    def _state(self, late: set[str], waited: float) -> ClusterState:
        """Return the current state, with the results of `late` workers as unknown. Requires the lock."""
        known, nodes = self._known, self._nodes()
        readings = dict(known.readings)
        for url in late & readings.keys():
            has_failed = readings[url].read_at and not (readings[url].answered or readings[url].pending)
            error = (ProviderError if has_failed else NotYet)(
                f"no new status within {waited:g} s", _SLOW_HINT
            )
            readings[url] = lost(readings[url], error, time.monotonic())
        for urls, route in ((known.proxies, Route.PROXY), (known.cross.clones, Route.CLONE)):
            readings |= {url: replace(readings[url], route=route) for url in urls & readings.keys()}
        rows = join_rows(known.members, nodes, readings)
        confirmed = (
            known.cross.quorum_confirmed and "cross" not in late and cross_checks.quorum_in_doubt(known)
        )
        alarms = alarms_in(readings.values())
        if known.alarms and alarms is not None:
            alarms = tuple(dict.fromkeys([*alarms, *known.alarms]))
        if alarms:
            places = {row.member_id: place for place, row in enumerate(rows)}
            alarms = tuple(sorted(alarms, key=lambda alarm: places.get(alarm.member_id, len(rows))))
        self._seq += 1
        if current := current_revision(readings.values()):
            self._revisions = with_revision(self._revisions, *current)
        state = ClusterState(
            name=self.provider.name,
            rows=mark_unreachable(rows, self.provider.seeds()) if confirmed else rows,
            members=known.members_by_name,
            members_known=known.members_known and "members" not in late,
            members_error=known.members_error,
            members_denied=known.members_denied,
            alarms=alarms,
            alarms_error=known.alarms_error,
            nodes=nodes,
            provider_error=known.provider_error or (NODES_TIMEOUT if "nodes" in late else ""),
            taken_at=time.monotonic(),
            wall_time=time.time(),
            seq=self._seq,
            refresh=self.refresh,
            paused=self.paused,
            history=self._revisions,
            provider_note=self._note(),
            place=self._place(),
            measures=self.metrics.measures() if self.metrics is not None else {},
            facts=self.facts,
            backups=self.backups,
            data_loss=self.data_loss,
            metrics_errors=dict(self.metrics.errors) if self.metrics is not None else {},
            quorum_confirmed=confirmed,
            revision_gaps=known.cross.gaps,
            refused_remedies=self.refused_remedies,
            timeout=self.timeout,
        )
        began = {name: worker.began for name, worker in {**self._workers, **self._side}.items()}
        return self._pending.mark(state, known, began)
