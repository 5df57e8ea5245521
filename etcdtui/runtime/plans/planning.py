"""Plans the actions of an open cluster, and asks the preconditions for their review."""

import time
import uuid
from collections.abc import Mapping
from concurrent.futures import Future
from dataclasses import replace
from functools import cache, partial
from typing import Any

from etcdtui.config.profiles import ChangeLock
from etcdtui.errors import (
    AlreadyDone,
    CannotPlan,
    EtcdtuiError,
    GuardRefused,
    PlanStale,
    UsageError,
)
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.topology import moved
from etcdtui.model.text import sanitize
from etcdtui.ops.engine import action as engine_action
from etcdtui.ops.engine import lock as engine_lock
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Action, Request
from etcdtui.ops.engine.answers import Answer, Pass, warns
from etcdtui.ops.engine.drafts import report_draft
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.node_names import find_target, with_current_node_names
from etcdtui.ops.engine.plan import Mode, Plan, Step, check_plan
from etcdtui.ops.engine.preconditions import Facts, RunningChecks, current_answers
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.retry import retry_during_transition
from etcdtui.ops.engine.safety.identity import is_same_cluster, removed_by
from etcdtui.ops.engine.safety.starts import require_saved_starts
from etcdtui.ops.pipeline import Situation, make_safe
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.reach import draft_plan, unlock_records
from etcdtui.ops.registry import actions_for, find_action
from etcdtui.ops.shared.backups import local_copies as snapshot_copies
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.successors import was_replaced_by
from etcdtui.ops.shared.interrupted.reviewed_inputs import (
    find_unreviewed,
)
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.saved_steps import has_same_steps
from etcdtui.providers.survey import Surveys
from etcdtui.runtime.diagnosis import held_before
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.plans.stale import StalePlan
from etcdtui.runtime.surveys import survey_for_review


def _refuse_other_cluster(action: Action, state: ClusterState, row: EndpointRow) -> None:
    """Raise CannotPlan if the action would touch the etcd of another cluster."""
    node = row.node
    status = row.reading.status
    if node is None or status is None or not state.is_foreign(row):
        return
    name = sanitize(node.name)
    if not was_replaced_by(status.cluster_id, state.cluster_id):
        raise CannotPlan(
            f"{name} runs the etcd of another cluster: {sanitize(node.detail)}",
            "use a profile of that cluster; if a restore has replaced it, stop etcd on the host first",
        )
    if not action.takes_old_member:
        raise CannotPlan(f"{name} has the data from before a restore or recovery", "replace it")


def executed_before(plan: Plan, interrupted: InterruptedPlan | None) -> tuple[Step, ...]:
    resumes = plan.mode in (Mode.RESUMED, Mode.RESUMED_UNDO)
    return interrupted.executed if interrupted and resumes else ()


class Planning:
    """Makes the plans of a session. It changes nothing in the cluster."""

    def __init__(self, session: OpenCluster, lock: ChangeLock | None, store: PlanStore) -> None:
        self._session = session
        self._lock = lock
        self._store = store
        self._asked = ""
        """ID of the plan that the change lock was last checked for."""
        self._lock_verdict: Answer = Pass()
        self._early_checks: dict[str, Future[Answer]] = {}
        """The check of the change lock that began with the last review, by the ID of its plan."""
        self._reviews: dict[str, tuple[float, Surveys]] = {}
        """The monotonic time and the surveys of the last review, by the ID of its plan."""

    def actions(self) -> tuple[Action, ...]:
        return actions_for(self._session.provider, self._session.read_only)

    def interrupted(self) -> tuple[InterruptedPlan, ...]:
        """Return the interrupted plans of this cluster, oldest first."""
        plans = resume.interrupted_plans(self._store, self._session.state())
        snapshot_copies.delete_unused_copies(self._store)
        return plans

    def prepare(
        self,
        action_id: str,
        row: EndpointRow | None = None,
        options: Mapping[str, Any] | None = None,
        stale: StalePlan | None = None,
        *,
        saved: tuple[Step, ...] = (),
    ) -> Plan:
        """Plan an action against the settled cluster state. Raises UsageError or GuardRefused.

        If the action is refused during an election, or while a running member does not respond, this blocks
        for a few seconds and tries again.

        Args:
            options: the values of the action's fields, either parsed or as typed.
            stale: the interrupted plan whose place the new plan takes.
            saved: the steps of the saved plan that is planned again.
        """

        def attempt(state: ClusterState) -> Plan:
            state = self.with_records(action_id, row, state)

            # A row that was selected before its member was known has another key now.
            key = row and (moved(row, state) if row.member_id is None else None)
            current = row and (state.row_by_key(key or row.key) or row)
            if self._locate(action_id, state, current, options):
                state = self._session.settled(fresh=True)
                current = current and state.row_by_key(moved(current, state) or current.key)
            return self._plan(action_id, state, current, options, stale, saved)

        try:
            return retry_during_transition(attempt, self._session)
        except (UsageError, GuardRefused) as error:
            self._check_other_console(error)
            raise

    def _locate(
        self, action_id: str, state: ClusterState, row: EndpointRow | None, options: Mapping[str, Any] | None
    ) -> bool:
        action = self._action(action_id)
        values = engine_action.values(action, options or {}) if action.locate else {}
        return action.locate is not None and action.locate(
            Request(state, self._session.provider, row, values)
        )

    def with_records(self, action_id: str, row: EndpointRow | None, state: ClusterState) -> ClusterState:
        """Return the state with the records that only a sudo password reveals. May prompt."""
        if unlock_records(action_id, row, self._session.provider, state):
            return self._session.settled(fresh=True)
        return state

    def _plan(
        self,
        action_id: str,
        state: ClusterState,
        row: EndpointRow | None,
        options: Mapping[str, Any] | None,
        stale: StalePlan | None = None,
        saved: tuple[Step, ...] = (),
    ) -> Plan:
        action = self._action(action_id)
        # A pod that runs another cluster is still ours. Its replacement has a guard against data loss.
        if row is not None and not (
            action.takes_foreign_pod and planner_for(self._session.provider).has_volumes
        ):
            _refuse_other_cluster(action, state, row)
        values = engine_action.values(action, options or {})
        if action.needs_data_check:
            state = self._session.check_data(state, "planning")
        else:
            state = self._with_repairs(state)
        request = replace(self.full_request(state, row, values), reviewed=saved)
        if stale is not None:
            steps = stale.interrupted.all_steps
            request = replace(request, leaving=removed_by(steps), reviewed=() if action.replanned else steps)

        # The plan for a stopped node depends on its data. Any other is shown as a draft during the survey.
        if action.is_for_down_node:
            request = self._surveyed(action, request)
        stored = engine_action.options_to_store(action, request)
        plan = replace(draft_plan(action, request), target="" if row is None else row.key, options=stored)
        if stale is not None:
            stale.require_as_reviewed(plan, request)
        report_draft(plan)
        if not action.is_for_down_node:
            request = self._surveyed(action, request)

        if stale is not None:
            return self.make_safe(stale.replaced_by(plan), request, stale.interrupted, stale.copies)
        if superseded := self._superseded_by(action):
            plan = replace(plan, origin=superseded.id, mode=Mode.REPEATED)
        return self.make_safe(plan, request, None, self.copies(state))

    def _surveyed(self, action: Action, request: Request) -> Request:
        node = request.row.node if request.row is not None else None
        if node is None or not action.survey:
            return request
        if not (node.run_state.has_ended if action.is_for_down_node else node.run_state.has_process):
            return request

        self._check_lock_early(request.plan_id)
        return request.with_surveys(survey_for_review(request.provider, request.state, node, action.survey))

    def _with_repairs(self, state: ClusterState) -> ClusterState:
        """Check the data, which can show that a restore or recovery is no longer unfinished."""
        if any(record.replaces_data for record in state.unfinished):
            return self._session.check_data(state)
        return state

    def _superseded_by(self, action: Action) -> InterruptedPlan | None:
        candidates = reversed(self.interrupted()) if action.resumable else ()
        return next((candidate for candidate in candidates if candidate.entry.plan.action == action.id), None)

    def full_request(
        self, state: ClusterState, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Request:
        """Return the request for a plan that will be reviewed."""
        request = self._request(row, options, uuid.uuid4().hex[:12])
        return replace(request, state=state, reader=self._session.reader, scan=self._session.scan)

    def copies(self, state: ClusterState) -> CopyReader:
        return CopyReader(self._session.provider, state)

    def make_safe(
        self,
        plan: Plan,
        request: Request,
        interrupted: InterruptedPlan | None,
        copies: CopyReader,
        *,
        is_reviewed: bool = True,
    ) -> Plan:
        action = find_action(plan.action)
        situation = Situation(
            request,
            self._session,
            copies,
            tuple(held_before.unreadable(request.state)),
            interrupted,
            executed=executed_before(plan, interrupted),
            is_data_checked=action is not None and action.needs_data_check and not plan.mode.continues,
            is_reviewed=is_reviewed,
        )
        if not only_reads(plan.steps):
            self._check_lock_early(plan.id)
        plan = make_safe(plan, situation)
        self._reviews = {plan.id: (time.monotonic(), request.surveys)}
        return plan

    def _check_lock_early(self, plan_id: str) -> None:
        """Read the lock of a remote cluster while the other checks run."""
        session = self._session
        if (
            self._lock is not None
            and session.provider.observer.is_remote
            and plan_id not in self._early_checks
        ):
            check = partial(engine_lock.check_lock, self._lock, session)
            self._early_checks = {plan_id: session.tasks.submit("lock", check)}

    def _check_lock(self, plan: Plan, lock: ChangeLock) -> Answer:
        """Use the early check only if it has found no obstacle, because that may have gone since."""
        early = self._early_checks.pop(plan.id, None)
        if (
            early is not None
            and not early.cancelled()
            and (answer := early.result()).ok
            and not warns(answer)
        ):
            return answer
        return engine_lock.check_lock(lock, self._session)

    def running_checks(self, plan: Plan, interrupted: InterruptedPlan | None) -> RunningChecks:
        session = self._session
        unreadable_records = cache(lambda: tuple(held_before.unreadable(session.state())))

        def facts_of(current: Plan, state: ClusterState) -> Facts:
            request = Request(state, session.provider, reader=session.reader, scan=session.scan)
            executed = executed_before(plan, interrupted)
            return Facts(
                current,
                current.steps,
                request,
                interrupted=interrupted,
                executed=executed,
                unreadable_records=unreadable_records(),
            )

        def survey_again(state: ClusterState) -> Surveys:
            node = state.node(plan.steps[0].node)
            action = find_action(plan.action)
            if not surveys or node is None or action is None:
                return {}
            return survey_for_review(session.provider, state, node, action.survey)

        reviewed_at, surveys = self._reviews.get(plan.id, (None, {}))
        checks = RunningChecks(PRECONDITIONS, facts_of, reviewed_at)
        checks.surveys = surveys
        checks.survey_again = survey_again
        return checks

    def _check_other_console(self, error: EtcdtuiError) -> None:
        """Raise GuardRefused if another console is changing the cluster, which would explain the error.

        For example, "n2 is not running: start it" is bad advice while that console is restarting n2.
        """
        if self._lock is None:
            return
        verdict = engine_lock.check_lock(self._lock, self._session)
        if not verdict.ok and not verdict.overridable:
            raise GuardRefused(f"{error.message}; {verdict.reason}", "wait until it has finished") from error

    def replan(self, plan: Plan) -> Plan:
        """Plan the action of a saved plan again, with the same options. Blocks for a few seconds.

        Raises:
            PlanStale: if the cluster, its members, an input file or the steps have changed.
            UsageError: if nothing is left to do or the action is not available.
        """
        state = self._session.settled()
        check_plan(plan, state)
        plan = with_current_node_names(plan, state)
        row = find_target(plan, state, self._session.provider) if plan.target else None
        new_plan = self.prepare(plan.action, row, plan.options, saved=plan.steps)
        if not has_same_steps(self._action(plan.action), plan, new_plan, state, self._session.provider):
            steps = ", ".join(step.title for step in new_plan.steps)
            raise PlanStale(f"the steps have changed since the plan was saved: {steps}", "make a new plan")
        if other := find_unreviewed(plan.steps, new_plan, state, self._session.provider):
            raise PlanStale(f"the saved plan cannot run: {other.problem}", other.advice("make a new plan"))
        require_saved_starts(plan, new_plan)
        return replace(new_plan, mode=Mode.SAVED) if new_plan.mode is Mode.FRESH else new_plan

    def prompts(
        self, action_id: str, row: EndpointRow | None = None, typed: Mapping[str, str] | None = None
    ) -> tuple[engine_action.Prompt, ...]:
        """Return the form of an action; empty if it has no fields. May block."""
        return engine_action.prompts(self._action(action_id), self._request(row), typed)

    def request(self) -> Request:
        """Return a request for a plan that belongs to no action. Raises UsageError in a read-only session."""
        if self._session.read_only:
            raise UsageError("read-only mode", "restart without --read-only")
        return self._request(None, None, uuid.uuid4().hex[:12])

    def _request(
        self, row: EndpointRow | None, options: Mapping[str, Any] | None = None, plan_id: str = ""
    ) -> Request:
        session = self._session
        return Request(session.settled(), session.provider, row, options or {}, plan_id, session.snapshots)

    def _action(self, action_id: str) -> Action:
        for action in self.actions():
            if action.id == action_id:
                return action
        session = self._session
        kind = session.provider.kind
        reason = "read-only mode" if session.read_only else f"not supported for kind {kind}"
        hint = (
            ""
            if session.read_only or session.provider.lifecycle is not None
            else session.provider.observer.reach_hint()
        )
        raise UsageError(f"{action_id} is not available: {reason}", hint)

    def verdicts(self, plan: Plan) -> tuple[Answer, ...]:
        """Return the results of the checks before the first step, failures first.

        These include the change lock, if there is one. Checking it can block for a few seconds.
        """
        facts = Facts(plan, plan.steps, Request(self._session.state(), self._session.provider))
        if self._lock is None or only_reads(plan.steps):
            return current_answers(PRECONDITIONS, facts)

        if self._asked != plan.id:
            # Check the lock only once per plan. The check is slow, and the review is redrawn on every poll.
            self._asked, self._lock_verdict = plan.id, self._check_lock(plan, self._lock)
        return current_answers(PRECONDITIONS, facts, self._lock_verdict)

    def already_done(self, plan: Plan) -> str:
        """Return the reason a plan to start or stop nodes is no longer needed; empty if it is still needed.

        systemd or the kubelet may restart etcd between planning and the guards, which then refuse the plan.
        """
        action = find_action(plan.action)
        if action is None or not action.sets_run_state or plan.mode.continues:
            return ""
        state = self._session.state()
        if not is_same_cluster(plan, state):
            return ""
        node = next((step.node for step in plan.steps if step.node), "")
        try:
            self._plan(plan.action, state, state.row_of_node(node), plan.options)
        except AlreadyDone as done:
            return done.message
        except EtcdtuiError:
            pass
        return ""
