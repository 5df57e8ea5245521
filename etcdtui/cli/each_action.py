"""Runs an action on several clusters."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from functools import partial
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli.fleet import Reply, Stop, run_on_each
from etcdtui.cli.planning import prepared
from etcdtui.config.profiles import Profile
from etcdtui.errors import UsageError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.session import Session

_STEP_END_WAIT = 86_400.0
"""Seconds to wait for the current step to finish after a signal. A second signal stops immediately."""


def act_on_each(profiles: Sequence[Profile], args: argparse.Namespace, given: dict[str, Any]) -> int:
    """Plan and run an action on each cluster, and return the most severe exit code. Raises UsageError.

    Args:
        given: the action's options.
    """
    if args.save or args.override:
        raise UsageError("--save and --override work only with one cluster", "specify a single profile")
    if not (args.yes or args.dry_run):
        raise UsageError("cannot ask for confirmation with several clusters", "use --yes or --dry-run")
    stop = Stop(_STEP_END_WAIT)
    return run_on_each(profiles, args, partial(_reply, args, given, stop), read_only=False, stop=stop)


def _reply(
    args: argparse.Namespace, given: dict[str, Any], stop: Stop, session: Session, timeout: float
) -> Reply:
    plan = prepared(session, timeout, args, given)
    if args.dry_run:
        refused = [verdict.reason for verdict in session.verdicts(plan) if not verdict.ok]
        text = f"refused: {'; '.join(refused)}" if refused else f"would {plan.title}"
        return Reply(
            exit_codes.REFUSED if refused else 0, text, {"steps": [step.title for step in plan.steps]}
        )
    result = session.execute(plan, cancel=stop)
    code = exit_codes.OF_OUTCOME[result.outcome]
    details = {"outcome": result.outcome.value, "steps": len(plan.steps), "steps_done": result.steps_done}
    text = "done" if result.outcome is Outcome.DONE else result.outcome.value
    return Reply(code, f"{text}: {result.message}", details)
