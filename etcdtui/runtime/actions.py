"""Runs the reviewed plans of an open cluster."""

import threading
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from etcdtui import paths
from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import suppress
from etcdtui.errors import (
    EtcdtuiError,
    StoreError,
)
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import WaitForDependents
from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step, Summary, all_args
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.runner import Hooks, Runner
from etcdtui.ops.engine.running.polls import poll
from etcdtui.ops.engine.running.progress import Progress
from etcdtui.ops.shared.backups import local_copies as snapshot_copies
from etcdtui.ops.shared.checks.only_copy import depends_on_data
from etcdtui.ops.shared.cleanup.removal import sweep_after
from etcdtui.ops.shared.copies.archiving import ArchiveJudge, record_consent
from etcdtui.ops.shared.copies.lost_writes import final_loss
from etcdtui.ops.shared.copies.successors import record_successor
from etcdtui.ops.shared.interrupted.as_record import record_of
from etcdtui.ops.shared.summary import summarize
from etcdtui.providers.capabilities import has_member_scripts
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.plans.planning import Planning, executed_before
from etcdtui.runtime.plans.resuming import Resuming
from etcdtui.runtime.plans.rollback import AutomaticRollback

_SEVERITY = {
    Outcome.DONE: Severity.OK,
    Outcome.CANCELLED: Severity.WARNING,
    Outcome.REFUSED: Severity.WARNING,
}


class ActionService:
    """Runs plans for a session, and is its one entrance to planning and resuming them.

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
        self.store = store or PlanStore(paths.plans_dir())

        self._planning = planning = Planning(session, lock, self.store)
        self.actions = planning.actions
        self.prompts = planning.prompts
        self.request = planning.request
        self.prepare = planning.prepare
        self.replan = planning.replan
        self.verdicts = planning.verdicts
        self.already_done = planning.already_done
        self.interrupted = planning.interrupted

        self._resuming = resuming = Resuming(session, planning, self.store)
        self.resume = resuming.resume
        self.undo = resuming.undo
        self.dismiss = resuming.dismiss

    def execute(
        self,
        plan: Plan,
        *,
        consent: Consent = NO_CONSENT,
        progress: Callable[[Progress], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        """Run a reviewed plan. Blocks until it finishes."""
        session = self._session
        before = self._session.state()
        overridden = " (safety check overridden)" if consent.is_given and not consent.confirms_outage else ""
        session.note(Severity.OK, f"{plan.title}: started{overridden}", plan=plan.id)
        result = self._run(plan, consent, progress, cancel)
        has_run = result.outcome is Outcome.DONE or bool(result.broken)
        if has_run and self._gives_up_data(plan, accepted=consent.accept_data_loss):
            session.accept_data()
        run_undo = partial(self._run, consent=NO_CONSENT, progress=progress)
        result = AutomaticRollback(session, self._planning, self._resuming, run_undo).after(plan, result)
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

    def _run(
        self,
        plan: Plan,
        consent: Consent,
        progress: Callable[[Progress], None] | None,
        cancel: threading.Event | None = None,
    ) -> Result:
        if consent.accept_data_loss:
            record_consent(plan, self._planning.copies(self._session.state()))

        interrupted = self._continued_by(plan)
        earlier = executed_before(plan, interrupted)
        with ArchiveJudge(plan, earlier, self._session.provider) as judge:
            hooks = Hooks(
                check_data=self._recheck_data if self._has_pods_at_risk(plan) else None,
                after_steps=judge,
                clean_up=sweep_after,
            )
            checks = self._planning.running_checks(plan, interrupted)
            runner = Runner(self._session, checks, self._lock, self.store, hooks)
            result = runner.run(plan, consent, progress, cancel)
        return replace(result, summary=Summary(details=final_loss(result, earlier, judge.given_up)))

    def _continued_by(self, plan: Plan) -> InterruptedPlan | None:
        if not (plan.mode.continues or plan.changed_since):
            return None
        return next((found for found in self.interrupted() if found.id == plan.origin), None)

    def _has_pods_at_risk(self, plan: Plan) -> bool:
        """Return whether a plan may start pods whose scripts can delete their data."""
        is_risky = depends_on_data(plan) and not only_reads(plan.steps)
        return is_risky and has_member_scripts(self._session.provider)

    def _recheck_data(self, state: ClusterState) -> ClusterState:
        loss = self._session.check_data(state, "planning").data_loss
        # Reading the volumes can take a while, and the quorum guards need a recent state.
        return replace(poll(self._session, settled=True), data_loss=loss)

    def _gives_up_data(self, plan: Plan, *, accepted: bool) -> bool:
        """Return whether the cluster's earlier data no longer counts after this plan."""
        if plan.creates_cluster or plan.removes_cluster or plan.has(Trait.FOUNDS):
            return True
        if not accepted:
            return False
        loss = self._session.check_data(self._session.fresh()).data_loss
        return loss is None or not loss.keeper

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
        failed_wait = any(isinstance(step.args, WaitForDependents) for step in steps[result.steps_done :][:1])
        has_broken = bool(result.broken) or (failed_wait and result.outcome is Outcome.FAILED)
        with suppress(EtcdtuiError, StopIteration):
            interrupted = next(stored for stored in self.interrupted() if stored.id == result.plan.id)
            wants_undo = has_broken or result.goes_back or result.is_too_late
            offers_undo = wants_undo and not result.plan.undoes and resume.can_undo(interrupted, state)
            return replace(result, can_resume=resume.can_finish(interrupted, state), offers_undo=offers_undo)
        return result
