"""Reports the jobs of `record` that fail, and alerts if that lasts. It needs no open cluster."""

import time
from collections.abc import Callable, Mapping
from enum import StrEnum

from etcdtui.config.profiles import RECORD_CHECK, OnFinding
from etcdtui.model.text import sanitize
from etcdtui.runtime.monitoring.delivery_record import DeliveryRecord, jobs_record_file
from etcdtui.runtime.monitoring.outbox import Outboxes

ALERT_DELAY = 60.0
"""Seconds for which a job must fail before it alerts, unless ``on_finding.after`` has another time."""


class Job(StrEnum):
    """Failed backups and deliveries are findings, so they are not listed here."""

    WATCH = "watch"
    HISTORY = "history"
    DEFRAG = "defrag"


_EFFECTS = {
    Job.WATCH: "the cluster is not watched",
    Job.HISTORY: "no history is kept",
    Job.DEFRAG: "the scheduled defragmentation fails",
}
_RECOVERIES = {
    Job.WATCH: "the cluster is watched again",
    Job.HISTORY: "the history is kept again",
    Job.DEFRAG: "the scheduled defragmentation works again",
}


class Jobs:
    """The state of the jobs for one cluster.

    Args:
        log: the recorder's output, called with one line per event.
    """

    def __init__(self, profile: str, settings: OnFinding, log: Callable[[str], None]) -> None:
        self.errors: Mapping[Job, str] = {}
        """The last result of each job that has one. Empty if the job works. Other threads may read it."""
        self._log = log
        self._alert_after = dict(settings.after).get(RECORD_CHECK, ALERT_DELAY)
        self._failing_since: dict[Job, float] = {}

        file = jobs_record_file(profile)
        self._outboxes = Outboxes(settings, profile, file, lambda _severity, text: log(text))

        # Another recorder that still runs may have a problem that this one does not.
        stored = DeliveryRecord.read(file)
        for key, sender in stored.senders.items():
            if not sender.alive:
                for outbox in self._outboxes.each:
                    outbox.adopt(key, stored)

    def close(self) -> None:
        self._outboxes.close()

    def update(self, job: Job, error: str) -> None:
        """Take the current result of a job. Call it regularly while the result is known."""
        if error != self.errors.get(job, ""):
            self._log(f"{_EFFECTS[job]}: {error}" if error else _RECOVERIES[job])
        self.errors = {**self.errors, job: error}

        key = f"{RECORD_CHECK} {job}"
        if error:
            self._note_failure(job, key, sanitize(f"etcdtui record: {_EFFECTS[job]}: {error}", 500))
            return

        self._failing_since.pop(job, None)
        for outbox in self._outboxes.each:
            if key in outbox.active:
                outbox.resolve(key, time.time())

    def _note_failure(self, job: Job, key: str, message: str) -> None:
        since = self._failing_since.setdefault(job, time.monotonic())
        is_due = time.monotonic() - since >= self._alert_after

        for outbox in self._outboxes.each:
            if key in outbox.active:
                outbox.reword(key, message)
            elif is_due:
                outbox.fire(key, message, time.time())
