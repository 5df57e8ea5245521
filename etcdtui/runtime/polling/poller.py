"""Owns the polled state of one cluster: feeds events to `step`, and starts its reads and timers."""

import contextlib
import math
import random
import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Unpack

from etcdtui.model.cluster import DEFAULT_TIMEOUT, ClusterState
from etcdtui.providers.base import Provider
from etcdtui.runtime.polling.reader import ClusterReader
from etcdtui.runtime.polling.state import (
    NEVER,
    Asked,
    Configured,
    Event,
    MetricsOf,
    PollerState,
    PollSettings,
    PollTopic,
    PublishFailed,
    SeedsChanged,
    SettingChanges,
    Signal,
    Source,
    Started,
)
from etcdtui.runtime.polling.step import ELECTION_POLL_INTERVAL, is_answered, new_reads, step
from etcdtui.runtime.polling.view import view
from etcdtui.runtime.worker import Worker
from etcdtui.tasks import Tasks


class Poller:
    """Polls a cluster until it is closed. Only `fresh`, `settled` and `api` block.

    Args:
        publish: called with each new cluster state, in order, on a shared thread.
        refresh: seconds between ticks.
        timeout: timeout of each request in seconds.
        tasks: runs the reads and timers, and is closed with the poller.
    """

    def __init__(
        self,
        provider: Provider,
        publish: Callable[[ClusterState], None],
        *,
        refresh: float = 1.0,
        timeout: float = DEFAULT_TIMEOUT,
        tasks: Tasks | None = None,
    ) -> None:
        self._provider = provider
        self._publish = publish
        self._tasks = tasks or Tasks(provider.name)
        self._observer = observer = provider.observer
        self._reader = ClusterReader(provider, self._on_change)
        self.api = self._reader.api

        self._ticker = Worker(self._tasks, "tick", self._on_timer, lambda why: self._send(PublishFailed(why)))
        self._cv = threading.Condition(threading.RLock())
        self._state = PollerState(
            PollSettings(refresh, timeout, observer.nodes is not None, observer.is_remote)
        )
        self._timers: list[float] = []

    @property
    def settings(self) -> PollSettings:
        return self._state.settings

    def configure(self, **changes: Unpack[SettingChanges]) -> None:
        """Change settings, and publish a state with them."""
        self._send(Configured(changes))

    def start(self, connected_since: float = math.inf) -> None:
        """Start polling, unless it has already started. See `Started` for the argument."""
        with self._changing() as old:
            if old.reads or self._tasks.closed.is_set():
                return
            jitter = random.uniform(0.2, 1)  # noqa: S311
            self._step(Started(self._provider.seeds(), jitter, connected_since))

        self._observer.on_change(self._on_change)

    def close(self) -> None:
        """Stop polling and close all connections."""
        self._tasks.close()
        with self._cv:
            self._cv.notify_all()
        self._reader.close()

    def refresh_now(self) -> None:
        """Poll all endpoints now, including endpoints that rejected our credentials."""
        self._reader.refusals.ask_now()
        self._send(Asked(time.monotonic()))

    def fresh(
        self,
        timeout: float | None = None,
        *,
        not_before: float | None = None,
        compare_all: bool = False,
        with_metrics: bool = True,
    ) -> ClusterState:
        """Return a state from reads that started at `not_before` or later. The default is now.

        Whatever has not been read after `timeout` seconds is unknown. See `Asked` for the flags.
        """
        now = time.monotonic()
        if timeout is None:
            timeout = self.settings.poll_timeout
        if not_before is None:
            not_before = now

        asked = Asked(not_before, compare_all, with_metrics)
        deadline = now + timeout
        self._tasks.closed.wait(min(asked.not_before, deadline) - now)

        while True:
            with self._changing():
                state = self._step(asked)
                if is_answered(state, asked) or self._is_over(deadline):
                    return self._view(asked.not_before, timeout)
            self._wait(state, deadline)

    def settled(self, deadline: float, not_before: float = NEVER) -> ClusterState:
        """Return the state once nothing is pending, or at the monotonic time `deadline`."""
        while True:
            with self._changing():
                cluster = self._view(not_before)
                if not cluster.pending or self._is_over(deadline):
                    return cluster
                state = self._step(Signal.SETTLING)
            self._wait(state, time.monotonic() + ELECTION_POLL_INTERVAL)

    def _is_over(self, deadline: float) -> bool:
        return self._tasks.closed.is_set() or time.monotonic() >= deadline

    def _wait(self, seen: PollerState, deadline: float) -> None:
        """Wait until a read finishes, unless one has finished since `seen`."""
        with self._cv:
            if self._state.reads == seen.reads and not self._is_over(deadline):
                self._cv.wait(deadline - time.monotonic())

    # -- applying events -------------------------------------------------------------------

    @contextlib.contextmanager
    def _changing(self) -> Iterator[PollerState]:
        """Hold the lock for `_step` and `_view`, and yield the old state. Then act on the new state."""
        with contextlib.ExitStack() as unlocked, self._cv:
            old = self._state
            try:
                yield old
            finally:
                unlocked.callback(self._act, old, self._state)

                when = self._state.timer_at
                if when < min(self._timers, default=math.inf):
                    self._timers.append(when)
                    unlocked.callback(self._set_timer, when)

    def _step(self, event: Event) -> PollerState:
        # Closing the connections fails the running reads, which says nothing about the members.
        if not self._tasks.closed.is_set():
            self._state = step(self._state, event, time.monotonic())
        return self._state

    def _view(self, not_before: float = NEVER, waited: float | None = None) -> ClusterState:
        base = ClusterState(
            self._provider.name,
            is_ad_hoc=self._provider.is_ad_hoc,
            former_names=self._provider.former_names,
            nodes=self._observer.mark_terminating(self._state.known.nodes),
            provider_note=self._observer.note(),
            location=self._observer.location(),
            taken_at=time.monotonic(),
            wall_time=time.time(),
        )
        self._state, cluster = view(self._state, base, not_before, waited)
        return cluster

    def _send(self, event: Event) -> None:
        with self._changing():
            self._step(event)

    def _act(self, old: PollerState, new: PollerState) -> None:
        for source, started_at in new_reads(old, new).items():
            self._tasks.schedule(f"poll {_kind(source)}", partial(self._read, source, started_at))

        dropped = old.known.readings.keys() - new.known.readings.keys()
        for url in dropped:
            if old.reads[url].running_since is None:
                self._reader.disconnect(url)

    def _set_timer(self, when: float) -> None:
        delay = when - time.monotonic()
        if delay > 0:
            self._tasks.schedule("tick", self._ticker.run, delay)
        else:
            self._ticker.wake(again=True)

    # -- the origins of events -------------------------------------------------------------

    def _read(self, source: Source, started_at: float) -> None:
        observation = self._reader.observe(source, self._state, started_at)
        with self._changing() as old:
            self._cv.notify_all()
            new = self._step(observation)
            if new.known.probed_at != old.known.probed_at:
                # The first probe of a node may have found its TLS files.
                self._reader.refusals.ask_now()

            if isinstance(source, PollTopic):
                seeds = self._provider.seeds()
                if seeds != old.known.seeds:
                    self._step(SeedsChanged(seeds))

        if not isinstance(source, PollTopic) and source not in self._state.reads:
            # The endpoint was dropped during the read, so `_act` has left its connection open.
            self._reader.disconnect(source.url if isinstance(source, MetricsOf) else source)

    def _on_timer(self) -> None:
        with self._changing() as old:
            self._timers = [when for when in self._timers if when > time.monotonic()]
            new = self._step(Signal.TIMER)
            if new.publications == old.publications:
                return
            cluster = self._view()

        self._publish(cluster)

    def _on_change(self) -> None:
        nodes = self._state.known.nodes
        if self._observer.mark_terminating(nodes) == nodes:
            self._send(Signal.CHANGE)
        else:
            self._send(Signal.TERMINATING)


def _kind(source: Source) -> str:
    """Name a source for the debug log. It omits the URL, which may contain a password."""
    if isinstance(source, PollTopic):
        return source.value
    if isinstance(source, MetricsOf):
        return "metrics"
    return "status"
