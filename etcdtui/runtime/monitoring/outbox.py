"""Delivers alerts to the targets of a profile, with retries and repeats.

Each target has its own thread, so a failing target delays no other. The `DeliveryRecord` lets several
processes send each alert only once. If it cannot be written or read, the outbox relies on its memory.
"""

import math
import threading
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from etcdtui.config.profiles import OnFinding
from etcdtui.model.findings.resolution import Sighting
from etcdtui.model.state.events import Severity
from etcdtui.providers import process_identity
from etcdtui.runtime.monitoring.alert_targets import AlertTarget, targets_of
from etcdtui.runtime.monitoring.delivery_record import DeliveryRecord, locked
from etcdtui.runtime.monitoring.payload import payload_of
from etcdtui.tasks import Tasks

_CLOSE_TIMEOUT = 5.0
_REPEAT_INTERVAL = 60.0
"""Seconds between the repeats of an alert. Alertmanager forgets its alerts when it restarts."""
_RESOLUTION_PERIOD = 900.0
"""Seconds for which a resolution is repeated, as by Prometheus. Alertmanager passes it on with a delay."""
_RETRY_INTERVALS = (5.0, 30.0, 120.0, 300.0)
"""Seconds between delivery attempts. The last interval repeats until the delivery succeeds."""
_MAX_QUEUED = 4
"""Undelivered alerts per key. Older ones are dropped if a problem flaps while a target is down."""

Report = Callable[[Severity, str], None]
"""Receives a line when the deliveries to a target start to fail, or work again."""


class Outboxes:
    """The running outbox of each target.

    Args:
        file: the `DeliveryRecord`.
    """

    def __init__(self, settings: OnFinding, profile: str, file: Path, report: Report) -> None:
        self.each = [Outbox(target, profile, file, report) for target in targets_of(settings)]
        # Not the session's tasks, because queued alerts are still delivered while the session closes.
        self._tasks = Tasks("alerts")
        for outbox in self.each:
            self._tasks.spawn("delivery", outbox.run)

    def close(self) -> None:
        """Waits a few seconds for alerts that were not attempted yet."""
        for outbox in self.each:
            outbox.stop()
        self._tasks.close(_CLOSE_TIMEOUT)


@dataclass(eq=False)
class _Alert:
    key: str
    message: str
    is_active: bool
    wall_time: float
    sighting: Sighting | None = None
    is_repeat: bool = False
    """A repeat is not retried, because the next one follows anyway."""
    attempts: int = 0
    due: float = 0.0
    """Monotonic time of the next attempt."""


class Outbox:
    """Delivers alerts to one target. The alerts of one key keep their order. Only `run` does I/O."""

    def __init__(self, target: AlertTarget, profile: str, file: Path, report: Report) -> None:
        self._target = target
        self._profile = profile
        self._file = file
        self._report = report
        self.active: dict[str, str] = {}
        """The current message of each open alert, by key."""

        # This target's part of the record.
        self._delivered: dict[str, str] = {}
        self._resolved: dict[str, tuple[float, str]] = {}
        self._unstored: dict[str, Sighting | None] = {}
        self._failure: tuple[float, str] | None = None
        self._is_record_stale = False
        self._load()

        self._queues: dict[str, deque[_Alert]] = {}
        self._wakeup = threading.Condition()
        self._is_stopping = False
        self._repeat_at = time.monotonic() + _REPEAT_INTERVAL

    def fire(self, key: str, message: str, wall_time: float, sighting: Sighting | None = None) -> None:
        with self._wakeup:
            self.active[key] = message
            self._queue(_Alert(key, message, is_active=True, wall_time=wall_time, sighting=sighting))

    def reword(self, key: str, message: str) -> None:
        """Give the retries and repeats of an open alert a new text."""
        with self._wakeup:
            self.active[key] = message
            if queue := self._queues.get(key):
                queue[-1].message = message

    def resolve(self, key: str, wall_time: float) -> None:
        with self._wakeup:
            self._queue(_Alert(key, self.active.pop(key), is_active=False, wall_time=wall_time))

    def adopt(self, key: str, stored: DeliveryRecord) -> None:
        """Count a recorded alert as open, unless this process knows more about it than the record."""
        message = stored.delivered.get(self._target.name, {}).get(key)
        with self._wakeup:
            is_outdated = self._is_record_stale or bool(self._queues.get(key))
            if message is not None and not is_outdated:
                self.active.setdefault(key, message)

    def stop(self) -> None:
        """Let `run` return once no alert is due."""
        with self._wakeup:
            self._is_stopping = True
            self._wakeup.notify()

    def run(self) -> None:
        while True:
            if time.monotonic() >= self._repeat_at:
                self._repeat_at = time.monotonic() + _REPEAT_INTERVAL
                self._store_if_stale()
                self._queue_repeats()

            if alert := self._wait_for_alert():
                self._attempt(alert)
            elif self._is_stopping and self._first_due() > time.monotonic():
                break
        self._store_if_stale()

    # -- the queues ------------------------------------------------------------------------

    def _queue(self, alert: _Alert) -> None:
        self._queues.setdefault(alert.key, deque(maxlen=_MAX_QUEUED)).append(alert)
        self._wakeup.notify()

    def _first_due(self) -> float:
        with self._wakeup:
            return min((queue[0].due for queue in self._queues.values() if queue), default=math.inf)

    def _wait_for_alert(self) -> _Alert | None:
        """Return an alert that is due. Otherwise wait until something may have changed, and return None."""
        with self._wakeup:
            now = time.monotonic()
            due = self._first_due()
            if due <= now:
                return next(queue[0] for queue in self._queues.values() if queue and queue[0].due == due)

            if not self._is_stopping:
                self._wakeup.wait(min(due, self._repeat_at) - now)
            return None

    def _queue_repeats(self) -> None:
        if not self._target.needs_repeats or self._is_stopping:
            return

        self._load()
        with self._wakeup:
            repeats = [
                _Alert(key, message, is_active=True, wall_time=time.time())
                for key, message in self.active.items()
            ]
            repeats += [
                _Alert(key, message, is_active=False, wall_time=resolved_at)
                for key, (resolved_at, message) in self._recent_resolutions().items()
            ]

            for alert in repeats:
                if not self._queues.get(alert.key):
                    alert.is_repeat = True
                    alert.due = time.monotonic()
                    self._queue(alert)

    def _recent_resolutions(self) -> dict[str, tuple[float, str]]:
        return {
            key: (resolved_at, message)
            for key, (resolved_at, message) in self._resolved.items()
            if abs(time.time() - resolved_at) < _RESOLUTION_PERIOD
        }

    # -- delivering ------------------------------------------------------------------------

    def _attempt(self, alert: _Alert) -> None:
        previous = self._failure[1] if self._failure else ""
        error = self._deliver(alert)

        with self._wakeup:
            queue = self._queues[alert.key]
            if error and not alert.is_repeat:
                alert.due = (
                    time.monotonic() + _RETRY_INTERVALS[min(alert.attempts, len(_RETRY_INTERVALS) - 1)]
                )
                alert.attempts += 1
            elif alert in queue:
                queue.remove(alert)

        name = f"on_finding.{self._target.name}"
        if error and error != previous:
            self._report(Severity.WARNING, f"{name}: alert not delivered, retrying: {error}")
        elif previous and not self._failure:
            self._report(Severity.OK, f"{name}: alerts are delivered again")

    def _deliver(self, alert: _Alert) -> str:
        """Send an alert unless another process has sent it, then record the result. Return the error."""
        with locked(self._file, f".{self._target.name}.lock"):
            self._load()
            is_known = (alert.key in self._delivered) == alert.is_active
            if is_known != alert.is_repeat:
                return ""

            # A resolution has the text that this target has seen last.
            message = alert.message if alert.is_active else self._delivered.get(alert.key, alert.message)
            payload = payload_of(self._profile, alert.key, message, alert.is_active, alert.wall_time)
            answer = self._target.send(payload)

            if answer.is_ok:
                self._failure = None
                self._note_delivery(alert, payload["message"])
            else:
                self._failure = (time.time(), answer.text)
            self._store()

        if answer.unresolved:
            self._report(
                Severity.WARNING, f"on_finding.{self._target.name}: {alert.key}: {answer.unresolved}"
            )
        return "" if answer.is_ok else answer.text

    def _note_delivery(self, alert: _Alert, message: str) -> None:
        if alert.is_active:
            self._delivered[alert.key] = message
            self._resolved.pop(alert.key, None)
            self._unstored[alert.key] = alert.sighting or self._unstored.get(alert.key)
        elif not alert.is_repeat:
            del self._delivered[alert.key]
            if self._target.needs_repeats:
                self._resolved[alert.key] = (time.time(), message)

    # -- the record ------------------------------------------------------------------------

    def _load(self) -> None:
        if self._is_record_stale:
            return

        record = DeliveryRecord.read(self._file)
        self._delivered = record.delivered.get(self._target.name, self._delivered)
        self._resolved = record.resolved.get(self._target.name, self._resolved)

    def _store_if_stale(self) -> None:
        """Once the disk has space again, a later process must learn which alerts are open."""
        if self._is_record_stale:
            with locked(self._file, f".{self._target.name}.lock"):
                self._store()

    def _store(self) -> None:
        name = self._target.name
        with locked(self._file, ".lock"):
            record = DeliveryRecord.read(self._file)
            for key, sighting in self._unstored.items():
                record.senders[key] = process_identity.current()
                if sighting is not None:
                    record.sightings[key] = sighting

            record.delivered[name] = self._delivered
            record.resolved[name] = self._recent_resolutions()
            record.failures.pop(name, None)
            if self._failure is not None:
                record.failures[name] = self._failure

            try:
                record.write(self._file)
            except OSError:
                self._is_record_stale = True
            else:
                self._is_record_stale = False
                self._unstored = {}
