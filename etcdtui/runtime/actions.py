"""Plans, reviews and runs the actions of an open cluster."""

from __future__ import annotations

import threading
import time
import uuid
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from dataclasses import replace
from functools import cache, partial
from typing import Any, NamedTuple

from etcdtui import paths
from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import suppress
from etcdtui.errors import (
    AlreadyDone,
    EtcdtuiError,
    GuardRefused,
    PlanStale,
    ProviderError,
    StoreError,
    UsageError,
)
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.notes import Topic, task, warning
from etcdtui.model.state.events import Severity
from etcdtui.model.state.topology import moved
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members.host_setup import learner_removal
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import WaitForDependents
from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.engine import action as engine_action
from etcdtui.ops.engine import lock as engine_lock
from etcdtui.ops.engine import resume, runner
from etcdtui.ops.engine.action import Action, Request
from etcdtui.ops.engine.answers import Answer, allow
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
from etcdtui.ops.engine.drafts import report_draft
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.node_names import find_target, with_current_node_names
from etcdtui.ops.engine.plan import Mode, Outcome, Plan, Result, Rollback, Step, all_args, check_plan
from etcdtui.ops.engine.preconditions import Facts, RunningChecks, current_answers
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.retry import retry_during_transition
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.engine.safety.identity import is_same_cluster, removed_by
from etcdtui.ops.pipeline import Situation, make_safe
from etcdtui.ops.preconditions import all_preconditions
from etcdtui.ops.reach import draft_plan, require_nodes, unlock_records
from etcdtui.ops.registry import actions_for, find_action
from etcdtui.ops.shared.backups import files as snapshot_copies
from etcdtui.ops.shared.checks.only_copy import depends_on_data
from etcdtui.ops.shared.cleanup.removal import sweep_after
from etcdtui.ops.shared.copies.archiving import ArchiveJudge, record_consent
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.successors import record_successor, was_replaced_by
from etcdtui.ops.shared.interrupted.as_record import record_of
from etcdtui.ops.shared.interrupted.intent import closing_plan, current_target, reached_goal
from etcdtui.ops.shared.interrupted.reviewed_inputs import (
    find_unreviewed,
    options_to_continue,
    reviewed_options,
)
from etcdtui.ops.shared.interrupted.staleness import changes_since, foreign_nodes
from etcdtui.ops.shared.interrupted.stored_steps import adapt_stored
from etcdtui.ops.shared.nodes.read_ahead import moment_of_first_step, moment_of_review
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.saved_steps import has_same_steps
from etcdtui.ops.shared.summary import summarize
from etcdtui.providers.capabilities import has_member_scripts
from etcdtui.runtime.diagnosis import held_before
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.suggestions import Command

_SEVERITY = {
    Outcome.DONE: Severity.OK,
    Outcome.CANCELLED: Severity.WARNING,
    Outcome.REFUSED: Severity.WARNING,
}


def _refuse_other_cluster(action: Action, state: ClusterState, row: EndpointRow) -> None:
    """Raise GuardRefused if the action would touch the etcd of another cluster."""
    node = row.node
    status = row.reading.status
    if node is None or status is None or not state.is_foreign(row):
        return
    name = sanitize(node.name)
    if not was_replaced_by(status.cluster_id, state.cluster_id):
        raise GuardRefused(
            f"{name} runs the etcd of another cluster: {sanitize(node.detail)}",
            "use a profile of that cluster; if a restore has replaced it, stop etcd on the host first",
        )
    if not action.takes_old_member:
        raise GuardRefused(f"{name} has the data from before a restore or recovery", "replace it")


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


def _executed_before(plan: Plan, interrupted: InterruptedPlan | None) -> tuple[Step, ...]:
    resumes = plan.mode in (Mode.RESUMED, Mode.RESUMED_UNDO)
    return interrupted.executed if interrupted and resumes else ()


class _Stale(NamedTuple):
    """An interrupted plan whose action is planned again."""

    interrupted: InterruptedPlan
    changes: tuple[str, ...]
    copies: CopyReader

    def replaced_by(self, plan: Plan) -> Plan:
        notes = plan.notes
        if self.changes:
            notes = (warning(f"planned again, because {self.sentence()}"), *notes)
        return replace(
            plan,
            title=f"finish: {plan.title}",
            notes=notes,
            origin=self.interrupted.id,
            mode=Mode.REPEATED,
            changed_since=self.changes,
            starts_over=bool(foreign_nodes(self.interrupted, self.copies)),
        )

    def require_as_reviewed(self, plan: Plan, request: Request) -> None:
        """Raise GuardRefused if the new plan has a file or a target that the interrupted plan lacks."""
        state = request.state
        if other := find_unreviewed(self.interrupted.all_steps, plan, state, request.provider):
            hint, command = resume.way_back(self.interrupted, state)
            raise GuardRefused(other.problem, other.advice(hint), command=command)

    def sentence(self) -> str:
        return f"the cluster has changed since the interruption ({'; '.join(self.changes)})"


class ActionService:
    """Plans and runs actions for a session.

    Args:
        lock: excludes other consoles while a plan runs; None to run without a lock.
        store: stores running and interrupted plans; defaults to the user's store.
    """

    def __init__(
        self, session: OpenCluster, lock: ChangeLock | None = None, store: PlanStore | None = None
    ) -> None:
        self._session = session
        self._lock = lock
        self.lock_key = lock.key if lock else ""
        self._asked = ""
        """ID of the plan that the change lock was last checked for."""
        self._lock_verdict = allow()
        self._early_checks: dict[str, Future[Answer]] = {}
        """The check of the change lock that began with the last review, by the ID of its plan."""
        self._reviewed_at: dict[str, float] = {}
        """The monotonic time of the last review, by the ID of its plan."""
        self.store = store or PlanStore(paths.plans_dir())

    def actions(self) -> tuple[Action, ...]:
        return actions_for(self._session.provider, self._session.read_only)

    def prepare(
        self, action_id: str, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Plan:
        """Plan an action against the settled cluster state. Raises UsageError or GuardRefused.

        If the action is refused during an election, or while a running member does not respond, this blocks
        for a few seconds and tries again.

        Args:
            options: the values of the action's fields, either parsed or as typed.
        """
        return self._prepare(action_id, row, options)

    def _prepare(
        self,
        action_id: str,
        row: EndpointRow | None,
        options: Mapping[str, Any] | None,
        stale: _Stale | None = None,
    ) -> Plan:
        def attempt(state: ClusterState) -> Plan:
            state = self._with_records(action_id, row, state)

            # A row that was selected before its member was known has another key now.
            key = row and (moved(row, state) if row.member_id is None else None)
            current = row and (state.row_by_key(key or row.key) or row)
            if self._locate(action_id, state, current, options):
                state = self._session.settled(fresh=True)
                current = current and state.row_by_key(moved(current, state) or current.key)
            with moment_of_review(self._action(action_id), self._session.provider, state, current):
                return self._plan(action_id, state, current, options, stale)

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

    def _with_records(self, action_id: str, row: EndpointRow | None, state: ClusterState) -> ClusterState:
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
        stale: _Stale | None = None,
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
        request = self._full_request(state, row, values)
        if stale is not None:
            request = replace(request, leaving=removed_by(stale.interrupted.all_steps))

        stored = engine_action.options_to_store(action, request)
        plan = replace(draft_plan(action, request), target="" if row is None else row.key, options=stored)
        if stale is not None:
            stale.require_as_reviewed(plan, request)
        report_draft(plan)
        if stale is not None:
            return self._make_safe(stale.replaced_by(plan), request, stale.interrupted, stale.copies)
        if superseded := self._superseded_by(action):
            plan = replace(plan, origin=superseded.id, mode=Mode.REPEATED)
        return self._make_safe(plan, request, None, self._copies(state))

    def _with_repairs(self, state: ClusterState) -> ClusterState:
        """Check the data, which can show that a restore or recovery is no longer unfinished."""
        if any(record.replaces_data for record in state.unfinished):
            return self._session.check_data(state)
        return state

    def _superseded_by(self, action: Action) -> InterruptedPlan | None:
        candidates = reversed(self.interrupted()) if action.resumable else ()
        return next((candidate for candidate in candidates if candidate.entry.plan.action == action.id), None)

    def _full_request(
        self, state: ClusterState, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Request:
        """Return the request for a plan that will be reviewed."""
        request = self._request(row, options, uuid.uuid4().hex[:12])
        return replace(request, state=state, reader=self._session.reader, scan=self._session.scan)

    def _copies(self, state: ClusterState) -> CopyReader:
        return CopyReader(self._session.provider, state)

    def _make_safe(
        self, plan: Plan, request: Request, interrupted: InterruptedPlan | None, copies: CopyReader
    ) -> Plan:
        action = find_action(plan.action)
        situation = Situation(
            request,
            self._session,
            copies,
            tuple(held_before.unreadable(request.state)),
            interrupted,
            executed=_executed_before(plan, interrupted),
            is_data_checked=action is not None and action.needs_data_check and not plan.mode.continues,
        )
        self._check_lock_early(plan)
        plan = make_safe(plan, situation)
        self._reviewed_at = {plan.id: time.monotonic()}
        return plan

    def _check_lock_early(self, plan: Plan) -> None:
        """Read the lock of a remote cluster while the other checks run."""
        session = self._session
        if self._lock is not None and session.provider.observer.is_remote and not only_reads(plan.steps):
            check = partial(engine_lock.check_lock, self._lock, session)
            self._early_checks = {plan.id: session.tasks.submit("lock", check)}

    def _check_lock(self, plan: Plan, lock: ChangeLock) -> Answer:
        """Use the early check only if it has found no obstacle, because that may have gone since."""
        early = self._early_checks.pop(plan.id, None)
        if (
            early is not None
            and not early.cancelled()
            and (answer := early.result()).ok
            and not answer.warning
        ):
            return answer
        return engine_lock.check_lock(lock, self._session)

    def _continued_by(self, plan: Plan) -> InterruptedPlan | None:
        if not (plan.mode.continues or plan.changed_since):
            return None
        return next((found for found in self.interrupted() if found.id == plan.origin), None)

    def _preconditions(self, plan: Plan, interrupted: InterruptedPlan | None) -> RunningChecks:
        session = self._session
        unreadable_records = cache(lambda: tuple(held_before.unreadable(session.state())))

        def facts_of(current: Plan, state: ClusterState) -> Facts:
            request = Request(state, session.provider, reader=session.reader, scan=session.scan)
            executed = _executed_before(plan, interrupted)
            return Facts(
                current,
                current.steps,
                request,
                interrupted=interrupted,
                executed=executed,
                unreadable_records=unreadable_records(),
            )

        return RunningChecks(all_preconditions(), facts_of, self._reviewed_at.get(plan.id))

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
        new_plan = self.prepare(plan.action, row, reviewed_options(plan, plan.steps))
        if not has_same_steps(self._action(plan.action), plan, new_plan, state, self._session.provider):
            steps = ", ".join(step.title for step in new_plan.steps)
            raise PlanStale(f"the steps have changed since the plan was saved: {steps}", "make a new plan")
        if other := find_unreviewed(plan.steps, new_plan, state, self._session.provider):
            raise PlanStale(f"the saved plan cannot run: {other.problem}", other.advice("make a new plan"))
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
            return current_answers(all_preconditions(), facts)

        if self._asked != plan.id:
            # Check the lock only once per plan. The check is slow, and the review is redrawn on every poll.
            self._asked, self._lock_verdict = plan.id, self._check_lock(plan, self._lock)
        return current_answers(all_preconditions(), facts, self._lock_verdict)

    def execute(
        self,
        plan: Plan,
        *,
        consent: Consent = NO_CONSENT,
        progress: Callable[[runner.Progress], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        """Run a reviewed plan. Blocks until it finishes."""
        session = self._session
        before = self._session.state()
        overridden = " (safety check overridden)" if consent.is_given else ""
        session.note(Severity.OK, f"{plan.title}: started{overridden}", plan=plan.id)
        result = self._run(plan, consent, progress, cancel)
        has_run = result.outcome is Outcome.DONE or bool(result.broken)
        if has_run and self._gives_up_data(plan, accepted=consent.accept_data_loss):
            session.accept_data()
        if result.goes_back:
            result = self._go_back(result, progress)
        elif result.outcome is Outcome.FAILED and result.steps_done < plan.undone_before:
            result = self._undo_failed(plan, result, progress)
        elif result.outcome in (Outcome.FAILED, Outcome.UNKNOWN) and self._adds_on_hosts(plan):
            result = self._remove_learner(plan, result, progress)
        if result.outcome is Outcome.REFUSED and (reason := self.already_done(plan)):
            result = Result(plan, Outcome.DONE, reason)
        self._close_taken_over(plan.steps[: result.steps_done])
        if plan.new_cluster_id is not None and result.steps_done:
            record_successor(plan.clusters, plan.new_cluster_id)
        if plan.clusters or plan.new_cluster_id is not None:
            # As a side effect, listing retires the plans that this restore or recovery has superseded.
            self.interrupted()
        if result.outcome is not Outcome.REFUSED:
            # A refused plan may be run again with an override.
            snapshot_copies.release_copies(plan, self.store)
        if result.outcome not in (Outcome.DONE, Outcome.REFUSED):
            result = self._with_ways_out(result)
        # The runner has just polled the cluster, unless a step has ended without an answer.
        after = session.fresh() if result.outcome is Outcome.UNKNOWN else session.state()
        session.refresh_now()
        summary = summarize(result, before, after)
        for detail in summary.details:
            session.note(Severity.OK, detail, plan=plan.id)
        failure = f"{plan.title}: {result.outcome.value}: {result.message}"
        text = summary.sentence() if result.outcome is Outcome.DONE else failure
        session.note(_SEVERITY.get(result.outcome, Severity.CRITICAL), text, plan=plan.id)
        return replace(result, summary=summary)

    def _close_taken_over(self, done: Sequence[Step]) -> None:
        """Retire this account's plans for the operations that these steps have ended."""
        ended = {end.operation for end in all_args(done, EndOperation)}
        if not ended:
            return
        for interrupted in self.interrupted():
            if record_of(interrupted).id in ended:
                with suppress(StoreError):
                    self.store.retire(interrupted.id)

    def _with_ways_out(self, result: Result) -> Result:
        """Record in the result of an unfinished plan whether to offer resuming and undoing it."""
        state = self._session.state()
        steps = result.plan.steps
        failed_wait = any(step.is_a(WaitForDependents) for step in steps[result.steps_done :][:1])
        has_broken = bool(result.broken) or (failed_wait and result.outcome is Outcome.FAILED)
        with suppress(EtcdtuiError, StopIteration):
            interrupted = next(stored for stored in self.interrupted() if stored.id == result.plan.id)
            wants_undo = has_broken or result.goes_back or result.is_too_late
            offers_undo = wants_undo and not result.plan.undoes and resume.can_undo(interrupted, state)
            return replace(result, can_resume=resume.can_finish(interrupted, state), offers_undo=offers_undo)
        return result

    def _gives_up_data(self, plan: Plan, *, accepted: bool) -> bool:
        """Return whether the cluster's earlier data no longer counts after this plan."""
        if plan.creates_cluster or plan.removes_cluster or plan.has(Trait.FOUNDS):
            return True
        if not accepted:
            return False
        loss = self._session.check_data(self._session.fresh()).data_loss
        return loss is None or not loss.keeper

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
        node = plan.steps[0].node if plan.steps else ""
        try:
            self._plan(plan.action, state, state.row_of_node(node), plan.options)
        except AlreadyDone as done:
            return done.message
        except EtcdtuiError:
            pass
        return ""

    def _run(
        self,
        plan: Plan,
        consent: Consent,
        progress: Callable[[runner.Progress], None] | None,
        cancel: threading.Event | None = None,
    ) -> Result:
        if consent.accept_data_loss:
            record_consent(plan, self._copies(self._session.state()))

        interrupted = self._continued_by(plan)
        earlier = _executed_before(plan, interrupted)
        with ArchiveJudge(plan, earlier, self._session.provider) as judge:
            return runner.run(
                plan,
                self._session,
                self._preconditions(plan, interrupted),
                consent=consent,
                progress=progress,
                cancel=cancel,
                lock=self._lock,
                store=self.store,
                check_data=self._recheck_data if self._has_pods_at_risk(plan) else None,
                after_steps=judge,
                read_ahead=lambda: moment_of_first_step(self._session.provider, self._session.state(), plan),
                clean_up=sweep_after,
            )

    def _has_pods_at_risk(self, plan: Plan) -> bool:
        """Return whether a plan may start pods whose scripts can delete their data."""
        is_risky = depends_on_data(plan) and not only_reads(plan.steps)
        return is_risky and has_member_scripts(self._session.provider)

    def _recheck_data(self, state: ClusterState) -> ClusterState:
        loss = self._session.check_data(state, "planning").data_loss
        # Reading the volumes can take a while, and the quorum guards need a recent state.
        return replace(self._session.settled(fresh=True), data_loss=loss)

    def _go_back(self, result: Result, progress: Callable[[runner.Progress], None] | None) -> Result:
        """Undo a cancelled rebuild, or drop it if it has only run checks."""
        plan = result.plan
        done = plan.steps[: result.steps_done]
        if plan.origin or any(step.own_undo for step in done):
            result = self._undo_failed(plan, result, progress)
            if result.rollback is Rollback.UNDONE:
                return replace(result, completed="", aftermath=(Rollback.UNDONE.value,))
            # Members may be stopped, which an orderly cancel never leaves.
            return replace(result, outcome=Outcome.FAILED)

        for interrupted in self.interrupted():
            if interrupted.id == plan.id:
                self.dismiss(interrupted)
        return replace(result, aftermath=(*result.aftermath, "no data was changed"))

    def _undo_failed(
        self, plan: Plan, result: Result, progress: Callable[[runner.Progress], None] | None
    ) -> Result:
        """Undo the completed steps of a failed or cancelled plan, if possible."""
        try:
            interrupted = next(candidate for candidate in self.interrupted() if candidate.id == plan.id)
            undo = self.undo(interrupted)
        except (StopIteration, UsageError):
            return result
        except EtcdtuiError as error:
            aftermath = (*result.aftermath, f"it was not undone: {error}")
            return replace(result, aftermath=aftermath, rollback=Rollback.FAILED)
        return _rolled_back(result, self._run(undo, NO_CONSENT, progress), Rollback.UNDONE)

    def _adds_on_hosts(self, plan: Plan) -> bool:
        action = find_action(plan.action)
        is_addition = action is not None and action.adds_members and not plan.undoes
        return is_addition and self._session.provider.host_access is not None

    def _remove_learner(
        self, plan: Plan, result: Result, progress: Callable[[runner.Progress], None] | None
    ) -> Result:
        """Remove the learner that a failed plan has added, because it would block the next attempt."""
        with suppress(StopIteration, UsageError):
            undo = self.undo(next(stored for stored in self.interrupted() if stored.id == plan.id))
            if removal := learner_removal(undo, self._session.fresh()):
                # The task is part of the plan, so that it is also shown after a `resume` of the removal.
                again = task("fix the cause, then try again", Command("add-member"))
                removal = replace(removal, notes=(*removal.notes, again))
                result = _rolled_back(
                    result, self._run(removal, NO_CONSENT, progress), Rollback.LEARNER_REMOVED
                )
                if result.rollback is Rollback.LEARNER_REMOVED:
                    return replace(result, notes=(again,))
        return result

    # -- interrupted operations ------------------------------------------------------------

    def interrupted(self) -> tuple[InterruptedPlan, ...]:
        """Return the interrupted plans of this cluster, oldest first."""
        plans = resume.interrupted_plans(self.store, self._session.state())
        snapshot_copies.delete_unused_copies(self.store)
        return plans

    def resume(self, plan: InterruptedPlan) -> Plan:
        """Return a plan for the remaining steps, or a new plan if the cluster has changed since.

        Raises UsageError or GuardRefused.
        """
        interrupted = self._reload(plan)
        old = interrupted.entry.plan
        state = self._state_for(old)
        request = self._full_request(state)
        copies = self._copies(state)

        action = next((action for action in self.actions() if old.performs(action.id)), None)
        if action is not None and (changes := changes_since(interrupted, copies)):
            return self._plan_again(action, _Stale(interrupted, changes, copies), request)
        if action is not None and action.replanned:
            with suppress(UsageError):
                return self._prepare(action.id, None, old.options, _Stale(interrupted, (), copies))

        rest = resume.finish_plan(interrupted, state, request.plan_id)
        if old.undoes:
            rest = replace(rest, changed_since=changes_since(interrupted, copies))
        return self._make_safe(adapt_stored(rest, interrupted, copies), request, interrupted, copies)

    def _state_for(self, stored: Plan) -> ClusterState:
        """Return the state to resume or undo a plan in. Raises GuardRefused if a host is missing."""
        # Poll again, because clients may have written up to this moment.
        state = self._session.settled(fresh=True)
        require_nodes(stored, self._session.provider, state)
        return self._with_records(stored.action, state.row_by_key(stored.target), state)

    def _plan_again(self, action: Action, stale: _Stale, request: Request) -> Plan:
        interrupted = stale.interrupted
        try:
            if goal := reached_goal(action.goal, interrupted, request, stale.copies):
                raise AlreadyDone(goal)
            options = options_to_continue(action, interrupted, request.provider)
            row = current_target(action.goal, interrupted, request.state)
            return self._prepare(action.id, row, options, stale)
        except AlreadyDone as done:
            return closing_plan(interrupted, request, done.message)
        except (UsageError, GuardRefused, ProviderError) as error:
            error.message = f"{stale.sentence()}, and a new plan is not possible: {error.message}"
            if not error.advice or error.command == interrupted.command("resume"):
                error.hint, error.command = resume.way_back(interrupted, request.state)
            raise

    def undo(self, plan: InterruptedPlan) -> Plan:
        """Return a plan that reverts the completed steps. Raises UsageError when that is not possible."""
        interrupted = self._reload(plan)
        state = self._state_for(interrupted.entry.plan)
        request = self._full_request(state)
        copies = self._copies(state)
        undo = resume.undo_plan(interrupted, state, request.plan_id)
        return self._make_safe(adapt_stored(undo, interrupted, copies), request, interrupted, copies)

    def dismiss(self, plan: InterruptedPlan) -> None:
        """Remove a plan from the list and change nothing else. Raises UsageError or StoreError."""
        self.store.retire(self._reload(plan).id)
        for note in node_records.forget(plan.entry.plan, self._session):
            self._session.note(Severity.WARNING, note.text)
        snapshot_copies.delete_unused_copies(self.store)
        self._session.note(Severity.WARNING, f"{plan.title}: dismissed, {plan.why}")

    def _reload(self, plan: InterruptedPlan) -> InterruptedPlan:
        """Reload a plan, because another console may have resumed it."""
        for candidate in self.interrupted():
            if candidate.id == plan.id:
                return candidate
        raise UsageError(f"plan {plan.id} is no longer interrupted")
