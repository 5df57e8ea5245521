"""Waits until the cluster shows the effect of a step."""

import time

from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.cancelling import (
    can_end_wait,
)
from etcdtui.ops.engine.idle import IdleBreaker
from etcdtui.ops.engine.plan import (
    Outcome,
)
from etcdtui.ops.engine.running.polls import can_share
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.ops.engine.running.run import PlanStopped, Run
from etcdtui.ops.engine.safety.split_brain import stop_foreign_nodes
from etcdtui.ops.engine.verifications import CheckResult, run_check
from etcdtui.ops.engine.waiting import WaitEnd, wait_for


def verify(run: Run, did: str, not_before: float | None) -> str:
    """Evaluate the current step's verification until it succeeds, fails permanently or times out.

    Args:
        did: the text of the executor's result.
        not_before: the time from which polls count for the first evaluation. None asks for a new one.
    """
    step = run.step
    if (check := step.verify) is None:
        return did
    idle = IdleBreaker(run.context)

    # A wait has changed nothing since the poll for its guards.
    reuses_poll = isinstance(step.args, Wait) and can_share(run.context, run.state)

    def pause(seconds: float) -> None:
        """A pause ends early because a poll has shown a change, so that poll is the one to judge."""
        nonlocal not_before
        began = time.monotonic()
        run.context.wait_for_change(seconds)
        was_woken = time.monotonic() - began < seconds
        not_before = began if was_woken and run.context.provider.observer.is_remote else None

    def evaluate() -> CheckResult:
        nonlocal reuses_poll
        if run.lock is not None:
            run.lock.confirm_ahead(run.state, step)
        if not reuses_poll:
            run.poll(not_before=not_before)
        reuses_poll = False

        if run.link.is_in_doubt(step, run.state) and run.wait_for_link(step, Outcome.UNKNOWN):
            run.poll()
        state = run.state
        if split := stop_foreign_nodes(run.context.provider, run.plan, run.index + 1, state):
            raise PlanStopped(Outcome.FAILED, f"{step.title}: {split}", final=True)
        idle.observe(state)
        return run_check(check, state)

    with run.logged(f"verify {check.name}") as logged:
        end, result = wait_for(
            evaluate,
            step.verify_timeout,
            lambda text: run.report(StepPhase.VERIFY, text),
            lambda error: f"the cluster could not be read: {sanitize(str(error))}",
            lambda: run.cancel.is_set() and can_end_wait(run.plan, run.index),
            run.link.clock,
            pause,
        )
        logged.outcome = end.name.lower()

    if end is WaitEnd.DONE:
        return f"{did}; {result.text}" if did else result.text
    if end is WaitEnd.CANCELLED:
        raise PlanStopped(Outcome.CANCELLED, f"{step.title}: cancelled: {result.text}")
    but = f"{did}, but " if did else ""
    later = f"{step.verify_timeout:g} s later: " if end is WaitEnd.TIMED_OUT else ""
    raise PlanStopped(Outcome.FAILED, f"{step.title}: {but}{later}{result.text}", final=result.final)
