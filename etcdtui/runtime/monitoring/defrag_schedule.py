"""Defragments a cluster at intervals while `etcdtui record` runs."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, EtcdtuiError
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Outcome

if TYPE_CHECKING:
    from etcdtui.runtime.session import Session


def defragment_if_needed(session: Session, **options: object) -> str:
    """Run the `defrag` action and return a line for the log. Empty if no member needs it.

    Nobody reviews the plan, so no guard is overridden, and a plan that would block the cluster is skipped.
    """
    try:
        session.settled(fresh=True)
        plan = session.prepare("defrag", None, options)
        if plan.dangerous:
            return "defragmentation skipped: it would block the only voter"
        result = session.execute(plan)
        # The next run plans again, so nothing is left for an operator to resume.
        for interrupted in session.interrupted():
            if interrupted.id == plan.id:
                session.dismiss(interrupted)
    except AlreadyDone:
        return ""
    except EtcdtuiError as error:
        return f"defragmentation skipped: {error}"
    outcome = "" if result.outcome is Outcome.DONE else f"{result.outcome.value}: "
    return f"{plan.title}: {outcome}{result.message}"


def schedule_defrag(session: Session, interval: float, log: Callable[[str], None]) -> None:
    """Apply the rule of `defrag` every `interval` seconds, until the session closes.

    An exit in the middle is safe: a member finishes its defragmentation without the client.
    """

    def run() -> None:
        while not session.tasks.closed.wait(interval):
            if line := defragment_if_needed(session):
                with suppress(OSError):
                    log(sanitize(line))

    session.tasks.spawn("defrag", run)
