"""Keeps the jobs of `record` running for one cluster. Each job fails alone, and is retried."""

import threading
import time
from collections.abc import Callable
from contextlib import AbstractContextManager, closing

from etcdtui.config.profiles import Profile
from etcdtui.config.record_names import SPLIT_EVENT
from etcdtui.errors import CredentialsUnavailable, EtcdtuiError, ProviderError, UsageError
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.runtime.monitoring import alerts
from etcdtui.runtime.monitoring.backoff import Backoff
from etcdtui.runtime.monitoring.defrag_schedule import DefragSchedule
from etcdtui.runtime.monitoring.jobs import Job, Jobs
from etcdtui.runtime.session import Session
from etcdtui.runtime.worker import report_internal_error

METRICS_INTERVAL = 5.0
_CHECK_INTERVAL = 1.0
_MAX_POLL_AGE = 60.0
"""Seconds by which a poll may be overdue before the cluster counts as not watched."""

Opener = Callable[[], AbstractContextManager[Session]]


class Recorder:
    """Records one cluster.

    Args:
        write: prints a line, and never raises.
        defrag_every: seconds between defragmentations; None for none.
    """

    def __init__(self, profile: Profile, write: Callable[[str], None], defrag_every: float | None) -> None:
        self.session: Session | None = None
        """None until the cluster is open."""
        self.opened_at = 0.0
        """The Unix time at which `session` was opened."""
        self.jobs: Jobs | None = None
        self._profile = profile
        self._write = write
        self._defrag_every = defrag_every
        self._defrag: DefragSchedule | None = None
        self._history_backoff = Backoff()
        self._history_error = ""
        self._open_error: EtcdtuiError | None = None

    def run(self, open_session: Opener, stop: threading.Event) -> None:
        """Run until `stop` is set. Raises the EtcdtuiError of an invalid configuration."""
        backoff = Backoff()
        with closing(Jobs(self._profile.name, self._profile.on_finding, self._log)) as jobs:
            self.jobs = jobs
            while not stop.is_set():
                if backoff.is_due:
                    self._open_and_watch(open_session, jobs, stop)
                    backoff.fail()
                if self._open_error is not None:
                    # The line of each cluster starts with its name already.
                    text = str(self._open_error).removeprefix(f"{self._profile.name}: ")  # text of profiles
                    jobs.update(Job.WATCH, text)
                stop.wait(_CHECK_INTERVAL)

    @property
    def has_result(self) -> bool:
        """Whether an attempt to open the cluster has finished."""
        return self.session is not None or self._open_error is not None

    def summary(self) -> str:
        """Return the last line. Raises EtcdtuiError if the cluster or its history could not be used."""
        if self._open_error is not None:
            raise self._open_error

        history = self.session.history if self.session else None
        if error := history.trouble if history else self._history_error:
            raise UsageError(f"no history is kept: {error}")
        return f"recorded: {si_bytes(history.size() if history else 0)} for the last day"

    def _open_and_watch(self, open_session: Opener, jobs: Jobs, stop: threading.Event) -> None:
        try:
            with open_session() as session:
                self._open_error = None
                self._start(session)
                while not stop.wait(_CHECK_INTERVAL):
                    self._check(session, jobs)
        except (CredentialsUnavailable, ProviderError) as error:
            self._open_error = error
        except EtcdtuiError:
            raise
        except Exception as error:  # noqa: BLE001  # an exit would end the alerts too
            self._open_error = EtcdtuiError(report_internal_error("record", error))

    def _start(self, session: Session) -> None:
        self.opened_at = time.time()
        self.session = session
        session.read_metrics(METRICS_INTERVAL)
        self._open_history(session)
        place = f" in {session.history.file}" if session.history else " without a history"
        silence = "" if session.on_finding.has_targets else "; on_finding has no target for alerts"
        self._write(f"recording {session.profile}{place}{silence}; press Ctrl+C to stop")

        session.subscribe_events(self._log_event)
        for event in session.events():
            self._log_event(event)

        if session.snapshots.every and not session.snapshots.keep:
            self._log("snapshots.keep is not set, so scheduled snapshots are never deleted")
        session.start_background_tasks(self._log)
        if self._defrag_every is not None:
            self._defrag = DefragSchedule(session, self._defrag_every, self._log)

    def _open_history(self, session: Session) -> None:
        self._history_error = session.keep_history()
        if self._history_error:
            self._history_backoff.fail()

    def _check(self, session: Session, jobs: Jobs) -> None:
        """Pass on the result of each job that has one. An unknown result must not resolve an alert."""
        state = session.state()
        if state.seq:
            is_stuck = time.monotonic() - state.taken_at > state.refresh + state.scaled(_MAX_POLL_AGE)
            jobs.update(Job.WATCH, "the polls have stopped" if is_stuck else session.subscriber_error)

        if session.history is None and self._history_backoff.is_due:
            self._open_history(session)
        if session.history is None:
            jobs.update(Job.HISTORY, self._history_error)
        elif session.history.trouble or session.history.has_recorded:
            jobs.update(Job.HISTORY, session.history.trouble)

        defrag_trouble = "" if self._defrag is None else self._defrag.trouble
        if defrag_trouble is not None:
            jobs.update(Job.DEFRAG, defrag_trouble)

    def _log(self, text: str) -> None:
        self._write(sanitize(f"{self._profile.name}: {text}"))

    def _log_event(self, event: Event) -> None:
        # A refused login stops the backups, so the operator has to learn about it.
        is_refusal = event.kind == "provider" and event.severity is Severity.CRITICAL
        if event.kind in (alerts.EVENT_KIND, SPLIT_EVENT) or is_refusal:
            self._log(event.text)
