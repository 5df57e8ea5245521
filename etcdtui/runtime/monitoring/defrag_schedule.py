"""Defragments a cluster at intervals while `etcdtui record` runs."""

import math
import time
from collections.abc import Callable
from typing import NamedTuple

from msgspec import Struct

from etcdtui import paths
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.errors import AlreadyDone, EtcdtuiError, GuardRefused
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.verdict import judge
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.monitoring.backoff import Backoff
from etcdtui.runtime.session import Session
from etcdtui.runtime.worker import report_internal_error

_CHECK_INTERVAL = 1.0
_FIRST_RETRY_DELAY = 300.0
"""Seconds until a run is retried. It is long, because each attempt may block a member."""
_TOLERATED_FAILURES = 2


class _Record(Struct, frozen=True):
    interval_started_at: float


def schedule_file(name: str) -> StateFile[_Record]:
    return StateFile(paths.of_profile("defrag", name, ".json"), _Record, IfUnreadable.REPLACED)


class DefragRun(NamedTuple):
    outcome: Outcome
    line: str = ""
    """For the log. Empty if no member needed it."""


def defragment_if_needed(session: Session, **options: object) -> DefragRun:
    """Run the `defrag` action.

    Nobody reviews the plan, so no check is overridden, and a plan that would block the cluster is skipped.
    """
    try:
        if not judge(session.settled(fresh=True)).serves:
            return DefragRun(Outcome.REFUSED, "defragmentation skipped: the cluster does not serve")
        plan = session.prepare("defrag", None, options)
        if plan.dangerous:
            return DefragRun(Outcome.DONE, "defragmentation skipped: it would block the only voter")
        result = session.execute(plan)
        # The next run plans again, so nothing is left for an operator to resume.
        for interrupted in session.interrupted():
            if interrupted.id == plan.id:
                session.dismiss(interrupted)
    except AlreadyDone:
        return DefragRun(Outcome.DONE)
    except EtcdtuiError as error:
        outcome = Outcome.REFUSED if isinstance(error, GuardRefused) else Outcome.FAILED
        return DefragRun(outcome, f"defragmentation skipped: {error}")

    label = "" if result.outcome is Outcome.DONE else f"{result.outcome.value}: "
    return DefragRun(result.outcome, f"{plan.title}: {label}{result.message}")


class DefragSchedule:
    """Applies the rule of `defrag` every `interval` seconds, until the session closes.

    An exit in the middle is safe: a member finishes its defragmentation without the client.
    """

    def __init__(self, session: Session, interval: float, log: Callable[[str], None]) -> None:
        self.trouble: str | None = None
        """The last error if several runs have failed, empty after a good run, and otherwise None."""
        self._session = session
        self._interval = interval
        self._log = log
        self._backoff = Backoff(min(_FIRST_RETRY_DELAY, interval), interval)
        self._failures = 0
        self._due_at = math.inf
        session.tasks.spawn("defrag", self._run)

    def _run(self) -> None:
        closed = self._session.tasks.closed
        # Two clusters can share a name, so the right file is known only after the first poll.
        while not self._session.ready:
            if closed.wait(_CHECK_INTERVAL):
                return

        self._resume()
        while not closed.wait(min(_CHECK_INTERVAL, self._interval)):
            if time.monotonic() >= self._due_at and self._backoff.is_due:
                self._attempt()

    def _resume(self) -> None:
        """Continue the interval that an earlier process has started."""
        stored = self._file().read()
        if isinstance(stored, Unknown):
            self._log(f"the time of the last defragmentation is unknown: {stored.reason}")
        elif stored is not None and (elapsed := time.time() - stored.interval_started_at) >= 0:
            self._due_at = time.monotonic() + self._interval - elapsed
            return
        self._start_interval()

    def _start_interval(self) -> None:
        self._due_at = time.monotonic() + self._interval
        self._file().save(_Record(time.time()))

    def _file(self) -> StateFile[_Record]:
        return schedule_file(record_name(self._session.profile, self._session.state()))

    def _attempt(self) -> None:
        try:
            run = defragment_if_needed(self._session)
        except Exception as error:  # noqa: BLE001  # later runs must still start
            run = DefragRun(Outcome.FAILED, report_internal_error("defrag", error))
        if run.line:
            self._log(sanitize(run.line))

        if run.outcome is Outcome.DONE:
            self.trouble = ""
            self._failures = 0
            self._backoff.reset()
            self._start_interval()
            return

        self._backoff.fail()
        # The reason for a refusal, such as a missing voter, has its own alert.
        if run.outcome is not Outcome.REFUSED:
            self._failures += 1
            if self._failures > _TOLERATED_FAILURES:
                self.trouble = sanitize(run.line, 400)
