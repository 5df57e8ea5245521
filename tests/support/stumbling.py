"""Runs a plan that is interrupted twice in each step: just before the step acts, and just after."""

from collections import Counter
from unittest import mock

from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.running import execution
from etcdtui.ops.engine.running.run import PlanStopped
from etcdtui.runtime.session import Session

_INTERRUPTION = "its console has died"


def stumble_through(session: Session, plan: Plan) -> set[str]:
    """Resume the plan after each interruption. Assert that every step has acted, and return their verbs."""
    execute = execution.execute
    attempts = Counter()
    planned = {step.title: step.verb for step in plan.steps if not isinstance(step.args, Wait)}

    def interrupted(step, *args):
        attempts[step.title] += 1
        attempt = attempts[step.title] if step.title in planned else None
        result = None if attempt == 1 else execute(step, *args)
        if attempt in (1, 2):
            raise PlanStopped(Outcome.UNKNOWN, _INTERRUPTION)
        return result

    # A step with companions would hide their interruptions.
    with (
        mock.patch.object(execution, "execute", interrupted),
        mock.patch.object(execution, "companions", _none),
    ):
        while True:
            result = session.execute(plan, consent=Consent.to_review(session.verdicts(plan)))
            if result.outcome is Outcome.DONE:
                break
            assert _INTERRUPTION in result.message, result.message
            session.settled(fresh=True)
            plan = session.resume(*session.interrupted())

    skipped = [title for title in planned if attempts[title] < 2]
    assert not skipped, f"resume has skipped steps that had not acted: {skipped}"
    return set(planned.values())


def _none(*_args):
    return ()
