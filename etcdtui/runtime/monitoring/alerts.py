"""Notifies the targets of a profile when a problem has lasted, and when it is resolved.

Each target has its own thread, retries and delivery record, so a failing target delays no other.
The record is a file that all etcdtui processes of this user share, so that they send each alert only once.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import math
import os
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from etcdtui import paths
from etcdtui.config.profiles import OnFinding
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import read_record
from etcdtui.debug_log import suppress
from etcdtui.errors import StoreError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.alert_timers import AlertTimers
from etcdtui.model.findings.base import names
from etcdtui.model.findings.resolution import Sighting, is_gone
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import Service
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.verdict import judge
from etcdtui.ops.engine.records import store
from etcdtui.runtime.monitoring.alert_targets import Payload, Target, payload_of, targets_of
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.tasks import Tasks

EVENT_KIND = "alert"
"""The `Event.kind` of the events about deliveries."""
SILENCE_TIMEOUT = 30.0
"""Seconds without any answer before that is sent. A shorter silence may be a break of our own link."""
_CLOSE_TIMEOUT = 5.0
_REPEAT_INTERVAL = 60.0
"""Seconds between the repeats of an open alert. Alertmanager forgets its alerts when it restarts."""
_RETRY_INTERVALS = (5.0, 30.0, 120.0, 300.0)
"""Seconds between delivery attempts. The last interval repeats until the delivery succeeds."""
_FAILURE_TTL = 86_400.0
"""Seconds after the last attempt for which a failed delivery is still reported."""
_MAX_QUEUED = 4
"""Undelivered alerts per finding. Older ones are dropped if a finding flaps while a target is down."""
_ADOPTION_INTERVAL = 10.0
"""Seconds between the searches for open alerts whose sender has exited."""
_FORMAT = 1


class Alerts:
    """Watches one cluster for critical findings."""

    def __init__(self, session: OpenCluster, settings: OnFinding) -> None:
        self._session = session
        self._last_errors: dict[str, str] = {}
        self._settings = settings
        self._is_closing = False
        self._sightings: dict[str, Sighting] = {}
        self._timers = AlertTimers(dict(settings.after))
        self._blind_since = math.inf
        self._record = ""
        self._adopt_at = 0.0
        # Not the session's tasks, because queued alerts are still delivered while the session closes.
        self._tasks = Tasks("alerts")
        self._outboxes: list[_Outbox] = []
        self._unsubscribe = session.subscribe(self._on_poll)

    def _start_targets(self, state: ClusterState) -> None:
        """Only a polled state tells the cluster's record from that of another cluster with its name."""
        session = self._session
        settings = self._settings
        self._record = record_name(session.profile, state)
        stored = _Record.read(self._record)
        self._sightings = stored.sightings
        if stored.problem:
            session.note(Severity.WARNING, stored.problem, EVENT_KIND)
        self._outboxes = [
            _Outbox(target, session.profile, self._record, self._on_attempt)
            for target in targets_of(settings)
        ]
        for outbox in self._outboxes:
            self._tasks.spawn("delivery", outbox.run)
            if self._is_closing:
                outbox.stop()

    def close(self) -> None:
        """Stop watching. Waits a few seconds for alerts that were not attempted yet."""
        self._is_closing = True
        self._unsubscribe()
        for outbox in self._outboxes:
            outbox.stop()
        self._tasks.close(_CLOSE_TIMEOUT)

    def _on_poll(self, state: ClusterState) -> None:
        self._blind_since = (
            min(self._blind_since, state.taken_at) if judge(state).is_out_of_sight else math.inf
        )
        if 0 <= state.taken_at - self._blind_since < SILENCE_TIMEOUT:
            for outbox in self._outboxes:
                outbox.discard_unconfirmed()
            return
        if state.paused:
            return

        # The time also counts while a result is pending, as during each login to a host that is off.
        present, due = self._timers.advance(state)
        if not self._session.can_judge(state):
            return
        if not self._outboxes:
            self._start_targets(state)
        if state.taken_at >= self._adopt_at:
            self._adopt_at = state.taken_at + _ADOPTION_INTERVAL
            self._adopt_orphans()

        self._sightings |= {key: Sighting.of(state, finding) for key, finding in due.items()}
        active = {key: _describe(finding, state) for key, finding in due.items()}
        for outbox in self._outboxes:
            unresolved = {
                key: message
                for key, message in outbox.active.items()
                if key in present or not is_gone(state, self._sightings.get(key) or Sighting.of_key(key))
            }
            outbox.update(unresolved | active, self._sightings, state)

    def _adopt_orphans(self) -> None:
        """Take over the open alerts of processes that have exited, so that they are still resolved.

        A sender that may still run keeps its alerts: it may see a problem that this process does not.
        """
        stored = _Record.read(self._record)
        orphans = [key for key, sender in stored.senders.items() if sender.is_here and not sender.alive]
        for key in orphans:
            if key in stored.sightings:
                self._sightings.setdefault(key, stored.sightings[key])
            for outbox in self._outboxes:
                outbox.adopt(key, stored)

    def _on_attempt(self, target: str, error: str) -> None:
        """Add an event when the result differs from the target's previous attempt."""
        previous, self._last_errors[target] = self._last_errors.get(target, ""), error
        if error != previous:
            text = f"alert not delivered, retrying: {error}" if error else "alerts are delivered again"
            self._session.note(
                Severity.WARNING if error else Severity.OK, f"on_finding.{target}: {text}", EVENT_KIND
            )


def _configured(settings: OnFinding) -> list[str]:
    return [target.name for target in targets_of(settings)]


def _describe(finding: Finding, state: ClusterState) -> str:
    """Return the message of a finding, with the names of the affected members if it lacks them."""
    if finding.check == "quorum" and judge(state).service is Service.NO_ACCESS:
        # The members were not asked, so the fault is on the way to them, for example in the API server.
        reasons = (state.provider_error, *(row.reading.reason for row in state.rows), finding.message)
        return sanitize(f"etcd cannot be polled, and may still serve: {next(filter(None, reasons))}", 500)

    message = sanitize(finding.message, 350)
    if finding.row and finding.check != "quorum":
        label = "member"
        rows = [row for row in state.rows if row.key == finding.row]
    else:
        label = "not responding:"
        rows = [row for row in state.rows if not row.reading.answered]
    if all(row.name in finding.members for row in rows):
        return message
    return sanitize(f"{message} ({label} {names(rows)})", 500)


# -- the delivery record -------------------------------------------------------------------


def record_file(profile: str) -> Path:
    return paths.of_profile("findings", profile, ".json")


@dataclass
class _Record:
    """The content of `record_file`."""

    delivered: dict[str, dict[str, str]] = field(default_factory=dict)
    """For each target, the messages of the unresolved findings that it has received, by finding."""
    failures: dict[str, tuple[float, str]] = field(default_factory=dict)
    """For each failing target, the Unix time and the error of its last attempt."""
    sightings: dict[str, Sighting] = field(default_factory=dict)
    """The observation behind each alert, with which a later process resolves it."""
    senders: dict[str, store.Owner] = field(default_factory=dict)
    """The process that has sent each alert."""
    problem: str = ""
    """The error from reading the file. The record is empty then, and alerts are sent again."""

    @classmethod
    def read(cls, profile: str) -> _Record:
        record = read_record(record_file(profile), cls._parse, cls())
        return (
            cls(problem=f"earlier alerts are unknown: {record.reason}")
            if isinstance(record, Unknown)
            else record
        )

    @classmethod
    def _parse(cls, stored: Any) -> _Record:
        if "format" not in stored:
            stored = {"told": stored}
        # Earlier versions wrote only `told`, for all targets together.
        targets = stored.get("targets") or dict.fromkeys(("command", "url"), stored["told"])
        return cls(
            {
                name: {str(key): sanitize(str(text), 500) for key, text in messages.items()}
                for name, messages in targets.items()
            },
            {name: (float(at), str(why)) for name, (at, why) in stored.get("failures", {}).items()},
            {
                key: Sighting(
                    str(seen["check"]),
                    str(seen["row"]),
                    tuple(seen["members"]),
                    bool(seen["is_from_metrics"]),
                )
                for key, seen in stored.get("sightings", {}).items()
            },
            {key: store.Owner.from_json(sender) for key, sender in stored.get("senders", {}).items()},
        )

    def write(self, profile: str) -> None:
        told = {key: text for messages in self.delivered.values() for key, text in messages.items()}
        sightings = {key: seen._asdict() for key, seen in self.sightings.items() if key in told}
        stored = {
            "format": _FORMAT,
            "told": told,
            "targets": self.delivered,
            "failures": self.failures,
            "sightings": sightings,
            "senders": {key: sender.to_json() for key, sender in self.senders.items() if key in told},
        }
        paths.replace_file(record_file(profile), json.dumps(stored))


def failed_deliveries(profile: str, settings: OnFinding) -> tuple[str, ...]:
    """Return one line for each configured target whose last delivery failed. Raises StoreError."""
    record = _Record.read(profile)
    if record.problem and _configured(settings):
        raise StoreError(record.problem)
    return tuple(
        f"on_finding.{name}: {sanitize(error, 300)}"
        for name, (failed_at, error) in sorted(record.failures.items())
        if name in _configured(settings) and time.time() - failed_at < _FAILURE_TTL
    )


@contextlib.contextmanager
def _locked(profile: str, suffix: str) -> Iterator[None]:
    """Hold a lock that all processes share. If it cannot be created, go on without it: alerts matter more."""
    file = record_file(profile).with_suffix(suffix)
    with contextlib.ExitStack() as stack:
        with suppress(OSError):
            file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            descriptor = os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            stack.callback(os.close, descriptor)
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield


# -- delivering ----------------------------------------------------------------------------


@dataclass(eq=False)
class _Alert:
    payload: Payload
    sighting: Sighting | None
    is_repeat: bool = False
    """A repeat is not retried, because the next one follows anyway."""
    attempts: int = 0
    due: float = 0.0
    """Monotonic time of the next attempt."""


class _Outbox:
    """Delivers alerts to one target. The alerts of one finding keep their order.

    Args:
        record: the cluster's `record_name`.
        on_attempt: called with the target's name and the error, which is empty on success.
    """

    def __init__(
        self, target: Target, profile: str, record: str, on_attempt: Callable[[str, str], None]
    ) -> None:
        self._target = target
        self._profile = profile
        self._on_attempt = on_attempt
        self._record = record
        self._delivered = _Record.read(record).delivered.get(target.name, {})
        """This target's part of the record, for when the file cannot be written."""
        self._is_record_stale = False
        # Starting from the record, a restarted process reports findings that were resolved meanwhile.
        self.active = dict(self._delivered)
        self._changed_at: dict[str, float] = {}
        self._queues: dict[str, deque[_Alert]] = {}
        self._wakeup = threading.Condition()
        self._is_stopping = False
        self._repeat_at = time.monotonic() + _REPEAT_INTERVAL if target.needs_repeats else math.inf

    def update(
        self, active: Mapping[str, str], sightings: Mapping[str, Sighting], state: ClusterState
    ) -> None:
        """Queue an alert for each change that has lasted for one poll interval. Does no I/O."""
        now = state.taken_at
        self._changed_at = {key: self._changed_at.get(key, now) for key in active.keys() ^ self.active.keys()}
        for key, since in list(self._changed_at.items()):
            if since == now or now - since < state.refresh:
                continue
            del self._changed_at[key]
            if key in active:
                message = self.active[key] = active[key]
            else:
                message = self.active.pop(key)
            payload = payload_of(self._profile, key, message, key in active, state.wall_time)
            alert = _Alert(payload, sightings.get(key))
            with self._wakeup:
                self._queues.setdefault(key, deque(maxlen=_MAX_QUEUED)).append(alert)
                self._wakeup.notify()

    def adopt(self, key: str, stored: _Record) -> None:
        """Count a recorded alert as open, unless this process knows more about it than the record."""
        message = stored.delivered.get(self._target.name, {}).get(key)
        with self._wakeup:
            is_outdated = self._is_record_stale or bool(self._queues.get(key))
        if message is not None and not is_outdated:
            self.active.setdefault(key, message)

    def discard_unconfirmed(self) -> None:
        """Forget the changes that have not lasted for a poll interval yet."""
        self._changed_at = {}

    def stop(self) -> None:
        """Let `run` return once no alert is due."""
        with self._wakeup:
            self._is_stopping = True
            self._wakeup.notify()

    def run(self) -> None:
        while alert := self._next_due():
            error = self._deliver(alert)
            with self._wakeup:
                queue = self._queues[alert.payload["finding"]]
                if error and not alert.is_repeat:
                    interval = _RETRY_INTERVALS[min(alert.attempts, len(_RETRY_INTERVALS) - 1)]
                    alert.attempts, alert.due = alert.attempts + 1, time.monotonic() + interval
                elif alert in queue:
                    queue.remove(alert)
            self._on_attempt(self._target.name, error)

    def _next_due(self) -> _Alert | None:
        with self._wakeup:
            while True:
                now = time.monotonic()
                if now >= self._repeat_at and not self._is_stopping:
                    self._repeat_at = now + _REPEAT_INTERVAL
                    self._queue_repeats()

                heads = (queue[0] for queue in self._queues.values() if queue)
                alert = min(heads, key=lambda alert: alert.due, default=None)
                if alert is not None and alert.due <= now:
                    return alert
                if self._is_stopping:
                    return None

                wake_at = min(self._repeat_at, math.inf if alert is None else alert.due)
                self._wakeup.wait(None if wake_at == math.inf else wake_at - now)

    def _queue_repeats(self) -> None:
        for key, message in self.active.copy().items():
            queue = self._queues.setdefault(key, deque(maxlen=_MAX_QUEUED))
            if not queue:
                payload = payload_of(self._profile, key, message, True, time.time())
                queue.append(_Alert(payload, None, is_repeat=True, due=time.monotonic()))

    def _deliver(self, alert: _Alert) -> str:
        """Send an alert unless another process has sent it, then record the result. Return the error."""
        name = self._target.name
        profile = self._record
        payload = alert.payload
        key = payload["finding"]
        is_active = payload["state"] == "appeared"
        with _locked(profile, f".{name}.lock"):
            if not self._is_record_stale:
                self._delivered = _Record.read(profile).delivered.get(name, {})
            is_open = key in self._delivered
            is_needed = is_open if alert.is_repeat else is_open != is_active
            if not is_needed:
                return ""

            answer = self._target.send(payload)
            error = "" if answer.is_ok else answer.text
            if not error and is_active:
                self._delivered[key] = payload["message"]
            elif not error:
                del self._delivered[key]
            with _locked(profile, ".lock"):
                record = _Record.read(profile)
                record.delivered[name] = self._delivered
                if alert.sighting is not None:
                    record.sightings[key] = alert.sighting
                record.senders[key] = store.current()
                record.failures.pop(name, None)
                if error:
                    record.failures[name] = time.time(), error
                try:
                    record.write(profile)
                    self._is_record_stale = False
                except OSError:
                    self._is_record_stale = True
            return error
