"""Plans the rest of an interrupted plan or its undo, or dismisses it."""

from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import (
    AlreadyDone,
    GuardRefused,
    ProviderError,
    UsageError,
)
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.ops.actions.members.new_hosts import take_planned_hosts
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Action, Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.reach import require_nodes
from etcdtui.ops.shared.backups import local_copies as snapshot_copies
from etcdtui.ops.shared.interrupted.intent import closing_plan, current_target, reached_goal
from etcdtui.ops.shared.interrupted.reviewed_inputs import (
    options_to_continue,
)
from etcdtui.ops.shared.interrupted.staleness import changes_since
from etcdtui.ops.shared.interrupted.stored_steps import adapt_stored
from etcdtui.ops.shared.keys.saved_by_plans import finish_files
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.plans.planning import Planning
from etcdtui.runtime.plans.stale import StalePlan


class Resuming:
    """The operator's ways on from an interrupted plan."""

    def __init__(self, session: OpenCluster, planning: Planning, store: PlanStore) -> None:
        self._session = session
        self._planning = planning
        self._store = store

    def resume(self, plan: InterruptedPlan) -> Plan:
        """Return a plan for the remaining steps, or a new plan if the cluster has changed since.

        Raises UsageError or GuardRefused.
        """
        self._take_hosts(plan)
        interrupted = self._reload(plan)
        old = interrupted.entry.plan
        state = self._state_for(old)
        request = self._planning.full_request(state)
        copies = self._planning.copies(state)

        action = next((action for action in self._planning.actions() if old.performs(action.id)), None)
        if action is not None and (changes := changes_since(interrupted, copies)):
            return self._plan_again(action, StalePlan(interrupted, changes, copies), request)
        if action is not None and action.replanned:
            with suppress(UsageError):
                return self._planning.prepare(
                    action.id, None, old.options, StalePlan(interrupted, (), copies)
                )

        rest = resume.finish_plan(interrupted, state, request.plan_id)
        if old.undoes:
            rest = replace(rest, changed_since=changes_since(interrupted, copies))
        return self._planning.make_safe(adapt_stored(rest, interrupted, copies), request, interrupted, copies)

    def _take_hosts(self, plan: InterruptedPlan) -> None:
        """Connect to the hosts that the plan has brought in, so that its steps find their nodes."""
        if take_planned_hosts(self._session.provider, plan.forward.all_steps):
            self._session.settled(fresh=True)

    def _state_for(self, stored: Plan) -> ClusterState:
        """Return the state to resume or undo a plan in. Raises GuardRefused if a host is missing."""
        # Poll again, because clients may have written up to this moment.
        state = self._session.settled(fresh=True)
        require_nodes(stored, self._session.provider, state)
        return self._planning.with_records(stored.action, state.row_by_key(stored.target), state)

    def _plan_again(self, action: Action, stale: StalePlan, request: Request) -> Plan:
        interrupted = stale.interrupted
        try:
            if goal := reached_goal(action.goal, interrupted, request, stale.copies):
                raise AlreadyDone(goal)
            options = options_to_continue(action, interrupted, request.provider)
            row = current_target(action.goal, interrupted, request.state)
            return self._planning.prepare(action.id, row, options, stale)
        except AlreadyDone as done:
            return closing_plan(interrupted, request, done.message)
        except (UsageError, GuardRefused, ProviderError) as error:
            error.message = f"{stale.sentence()}, and a new plan is not possible: {error.message}"
            if not error.advice or error.command == interrupted.command("resume"):
                error.hint, error.command = resume.way_back(interrupted, request.state)
            raise

    def undo(self, plan: InterruptedPlan, *, is_reviewed: bool = True) -> Plan:
        """Return a plan that reverts the completed steps. Raises UsageError when that is not possible."""
        # A learner can be removed without its host.
        with suppress(ProviderError):
            self._take_hosts(plan)
        interrupted = self._reload(plan)
        state = self._state_for(interrupted.entry.plan)
        request = self._planning.full_request(state)
        copies = self._planning.copies(state)
        undo = adapt_stored(resume.undo_plan(interrupted, state, request.plan_id), interrupted, copies)
        return self._planning.make_safe(undo, request, interrupted, copies, is_reviewed=is_reviewed)

    def dismiss(self, plan: InterruptedPlan) -> None:
        """Remove a plan from the list and change nothing else. Raises UsageError or StoreError."""
        self._store.retire(self._reload(plan).id)
        for note in (*node_records.forget(plan.entry.plan, self._session), *finish_files(plan.all_steps)):
            self._session.note(Severity.WARNING, note.text)
        snapshot_copies.delete_unused_copies(self._store)
        self._session.note(Severity.WARNING, f"{plan.title}: dismissed, {plan.why}")

    def _reload(self, plan: InterruptedPlan) -> InterruptedPlan:
        """Reload a plan, because another console may have resumed it."""
        for candidate in self._planning.interrupted():
            if candidate.id == plan.id:
                return candidate
        raise UsageError(f"plan {plan.id} is no longer interrupted")
