"""Takes back a failed or cancelled plan, if it would leave members stopped or a learner behind."""

from collections.abc import Callable
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import (
    EtcdtuiError,
    UsageError,
)
from etcdtui.model.notes import Topic, task
from etcdtui.ops.actions.members.host_setup import learner_removal
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Rollback
from etcdtui.ops.registry import find_action
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.plans.planning import Planning
from etcdtui.runtime.plans.resuming import Resuming
from etcdtui.suggestions import Command


def _rolled_back(failure: Result, undo: Result, rollback: Rollback) -> Result:
    """Add the result of the automatic undo to the result of a failed plan."""
    ending = rollback.value
    if undo.outcome is not Outcome.DONE:
        rollback = Rollback.FAILED
        ending = f"{undo.plan.title}: {undo.message}"
    # The undo has moved the archives back, or has become the plan that knows about them.
    notes = (*(note for note in failure.notes if note.topic is Topic.OWNER), *undo.notes)
    return replace(
        failure, notes=notes, to_undo="", aftermath=(*failure.aftermath, ending), rollback=rollback
    )


class AutomaticRollback:
    """Undoes a plan that has just ended.

    Args:
        run: runs an undo. It waives no check.
    """

    def __init__(
        self, session: OpenCluster, planning: Planning, resuming: Resuming, run: Callable[[Plan], Result]
    ) -> None:
        self._session = session
        self._planning = planning
        self._resuming = resuming
        self._run = run

    def after(self, plan: Plan, result: Result) -> Result:
        """Roll the plan back if its result calls for that, and return the final result."""
        if result.goes_back:
            return self._go_back(result)
        if result.outcome is Outcome.FAILED and result.steps_done < plan.undone_before:
            return self._undo_failed(plan, result)
        if result.outcome in (Outcome.FAILED, Outcome.UNKNOWN) and self._adds_on_hosts(plan):
            return self._remove_learner(plan, result)
        return result

    def _go_back(self, result: Result) -> Result:
        """Undo a cancelled rebuild, or drop it if it has only run checks."""
        plan = result.plan
        done = plan.steps[: result.steps_done]
        if plan.origin or any(step.own_undo for step in done):
            result = self._undo_failed(plan, result)
            if result.rollback is Rollback.UNDONE:
                return replace(result, completed="", aftermath=(Rollback.UNDONE.value,))
            # Members may be stopped, which an orderly cancel never leaves.
            return replace(result, outcome=Outcome.FAILED)

        for interrupted in self._planning.interrupted():
            if interrupted.id == plan.id:
                self._resuming.dismiss(interrupted)
        return replace(result, aftermath=(*result.aftermath, "no data was changed"))

    def _undo_failed(self, plan: Plan, result: Result) -> Result:
        """Undo the completed steps of a failed or cancelled plan, if possible."""
        try:
            interrupted = next(
                candidate for candidate in self._planning.interrupted() if candidate.id == plan.id
            )
            undo = self._resuming.undo(interrupted, is_reviewed=False)
        except StopIteration, UsageError:
            return result
        except EtcdtuiError as error:
            aftermath = (*result.aftermath, f"it was not undone: {error}")
            return replace(result, aftermath=aftermath, rollback=Rollback.FAILED)
        return _rolled_back(result, self._run(undo), Rollback.UNDONE)

    def _adds_on_hosts(self, plan: Plan) -> bool:
        action = find_action(plan.action)
        is_addition = action is not None and action.adds_members and not plan.undoes
        return is_addition and self._session.provider.host_access is not None

    def _remove_learner(self, plan: Plan, result: Result) -> Result:
        """Remove the learner that a failed plan has added, because it would block the next attempt."""
        with suppress(StopIteration, UsageError):
            interrupted = next(stored for stored in self._planning.interrupted() if stored.id == plan.id)
            undo = self._resuming.undo(interrupted, is_reviewed=False)
            if removal := learner_removal(undo, self._session.fresh()):
                # The task is part of the plan, so that it is also shown after a `resume` of the removal.
                again = task("fix the cause, then try again", self._next_attempt(plan))
                removal = replace(removal, notes=(*removal.notes, again))
                result = _rolled_back(result, self._run(removal), Rollback.LEARNER_REMOVED)
                if result.rollback is Rollback.LEARNER_REMOVED:
                    return replace(result, notes=(again,))
        return result

    def _next_attempt(self, plan: Plan) -> Command:
        """A member that was to be moved may still be there."""
        row = self._session.state().row_by_key(plan.target)
        is_there = row is not None and row.member is not None
        command = Command.action(plan.action, row.name) if row and is_there else Command.action("add-member")
        host = plan.options.get("node", "")
        return command.with_option("node", host) if host and not plan.performs("scale") else command
