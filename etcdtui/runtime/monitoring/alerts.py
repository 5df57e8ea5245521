"""Notifies the targets of a profile when a problem has lasted, and when it is resolved."""

import math
import time
from collections.abc import Mapping
from pathlib import Path

from etcdtui.config.profiles import OnFinding
from etcdtui.config.record_names import record_name
from etcdtui.errors import StoreError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.alert_timers import AlertTimers
from etcdtui.model.findings.base import names
from etcdtui.model.findings.resolution import Sighting, is_gone
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import Service
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.runtime.monitoring.alert_targets import targets_of
from etcdtui.runtime.monitoring.delivery_record import DeliveryRecord, record_file, unreadable
from etcdtui.runtime.monitoring.outbox import Outbox, Outboxes
from etcdtui.runtime.open_cluster import OpenCluster

EVENT_KIND = "alert"
"""The `Event.kind` of the events about deliveries."""
SILENCE_TIMEOUT = 30.0
"""Seconds without any answer before that is sent. A shorter silence may be a break of our own link."""
_FAILURE_TTL = 86_400.0
"""Seconds after the last attempt for which a failed delivery is still reported."""
_ADOPTION_INTERVAL = 10.0
"""Seconds between the searches for open alerts whose sender has exited."""


class Alerts:
    """Watches one cluster for critical findings."""

    def __init__(self, session: OpenCluster, settings: OnFinding) -> None:
        self._session = session
        self._settings = settings
        self._is_closing = False
        self._sightings: dict[str, Sighting] = {}
        self._timers = AlertTimers(dict(settings.after))
        self._blind_since = math.inf
        self._file = Path()
        self._adopt_at = 0.0
        self._outboxes: Outboxes | None = None
        self._changed_at: dict[Outbox, dict[str, float]] = {}
        """The times of the changes that have not lasted for a poll interval yet, by key."""
        self._unsubscribe = session.subscribe(self._on_poll)

    def _start_targets(self, state: ClusterState) -> Outboxes:
        """Only a polled state tells the cluster's record from that of another cluster with its name."""
        self._file = record_file(record_name(self._session.profile, state))
        stored = DeliveryRecord.read(self._file)
        self._sightings = stored.sightings
        if problem := unreadable(self._file):
            self._note(Severity.WARNING, problem)

        outboxes = self._outboxes = Outboxes(self._settings, self._session.profile, self._file, self._note)
        # Starting from the record, a restarted process reports findings that were resolved meanwhile.
        for messages in stored.delivered.values():
            for key in messages:
                self._adopt(key, stored, outboxes)

        if self._is_closing:
            outboxes.close()
        return outboxes

    def close(self) -> None:
        """Stop watching. Waits a few seconds for alerts that were not attempted yet."""
        self._is_closing = True
        self._unsubscribe()
        if self._outboxes is not None:
            self._outboxes.close()

    def _on_poll(self, state: ClusterState) -> None:
        self._blind_since = (
            min(self._blind_since, state.taken_at) if judge(state).is_out_of_sight else math.inf
        )
        if 0 <= state.taken_at - self._blind_since < SILENCE_TIMEOUT:
            self._changed_at = {}
            return
        if state.paused:
            return

        # The time also counts while a result is pending, as during each login to a host that is off.
        present, due = self._timers.advance(state)
        if not self._session.can_judge(state):
            return
        outboxes = self._outboxes or self._start_targets(state)
        if state.taken_at >= self._adopt_at:
            self._adopt_at = state.taken_at + _ADOPTION_INTERVAL
            self._adopt_orphans(outboxes)

        self._sightings |= {key: Sighting.of(state, finding) for key, finding in due.items()}
        messages = {key: _describe(finding, state) for key, finding in present.items()}
        for outbox in outboxes.each:
            for key in outbox.active.keys() & messages.keys():
                outbox.reword(key, messages[key])

            appeared = due.keys() - outbox.active.keys()
            gone = {key for key in outbox.active.keys() - present.keys() if self._is_gone(key, state)}
            self._send_changes(outbox, appeared | gone, messages, state)

    def _is_gone(self, key: str, state: ClusterState) -> bool:
        return is_gone(state, self._sightings.get(key) or Sighting.of_key(key))

    def _send_changes(
        self, outbox: Outbox, keys: set[str], messages: Mapping[str, str], state: ClusterState
    ) -> None:
        """Queue an alert for each change that has lasted for one poll interval."""
        now = state.taken_at
        before = self._changed_at.get(outbox, {})
        waiting = self._changed_at[outbox] = {}

        for key in keys:
            since = before.get(key, now)
            if since == now or now - since < state.refresh:
                waiting[key] = since
            elif key in outbox.active:
                outbox.resolve(key, state.wall_time)
            else:
                outbox.fire(key, messages[key], state.wall_time, self._sightings.get(key))

    def _adopt_orphans(self, outboxes: Outboxes) -> None:
        """Take over the open alerts of processes that have exited, so that they are still resolved.

        A sender that may still run keeps its alerts: it may see a problem that this process does not.
        """
        stored = DeliveryRecord.read(self._file)
        for key, sender in stored.senders.items():
            if sender.is_here and not sender.alive:
                self._adopt(key, stored, outboxes)

    def _adopt(self, key: str, stored: DeliveryRecord, outboxes: Outboxes) -> None:
        if key in stored.sightings:
            self._sightings.setdefault(key, stored.sightings[key])
        for outbox in outboxes.each:
            outbox.adopt(key, stored)

    def _note(self, severity: Severity, text: str) -> None:
        self._session.note(severity, text, EVENT_KIND)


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


def failed_deliveries(profile: str, settings: OnFinding) -> tuple[str, ...]:
    """Return one line for each configured target whose last delivery failed. Raises StoreError."""
    file = record_file(profile)
    if _configured(settings) and (problem := unreadable(file)):
        raise StoreError(problem)
    record = DeliveryRecord.read(file)
    return tuple(
        f"on_finding.{name}: {sanitize(error, 300)}"
        for name, (failed_at, error) in sorted(record.failures.items())
        if name in _configured(settings) and time.time() - failed_at < _FAILURE_TTL
    )
