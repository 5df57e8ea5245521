"""Lets a step begin once its preconditions pass, or the operator's consent covers their refusals."""

import time
from collections.abc import Callable, Sequence

from etcdtui.debug_log import logger
from etcdtui.errors import (
    EtcdtuiError,
    PlanStale,
)
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.arguments.nodes import KillNode, RestartNode, StartNode, StopNode
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.consent import Consent, waivable
from etcdtui.ops.engine.link import MAX_LOSSES
from etcdtui.ops.engine.plan import (
    Outcome,
    Step,
    Waiver,
)
from etcdtui.ops.engine.preconditions import Evaluation, RunningChecks
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.running.polls import can_share, outline
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.ops.engine.running.run import PlanStopped, Run
from etcdtui.ops.engine.safety.identity import changed_membership
from etcdtui.ops.engine.safety.runner_checks import RUNNER_CHECKS, check_own_data
from etcdtui.ops.engine.safety.transition import is_in_transition
from etcdtui.ops.engine.waiting import CHECK_INTERVAL
from etcdtui.providers.capabilities import has_member_scripts

_LOG = logger("plans")
GUARD_WAIT = 8.0
"""Seconds to keep retrying preconditions that fail for a temporary reason, such as a leader election."""
GUARD_WAIT_MIDWAY = 30.0
"""Like `GUARD_WAIT`, for later steps. It is longer because a slow plan is better than a half-done one."""

CheckData = Callable[[ClusterState], ClusterState]
ONLY_PROCESSES = (StartNode, StopNode, RestartNode, KillNode)


class Gate:
    """Asks the preconditions of one run."""

    def __init__(
        self, run: Run, preconditions: RunningChecks, consent: Consent, check_data: CheckData | None
    ) -> None:
        self._run = run
        self.preconditions = preconditions
        self.consent = consent
        self._check_data = check_data
        self.waived: list[Waiver] = []
        self.waivable: tuple[str, ...] = ()
        """After a refusal: the checks that the operator would have to waive."""

    def require(self, step: Step, given: ClusterState | None = None, *, can_cancel: bool = True) -> None:
        """Ask the preconditions until they pass, the retry time runs out, or the operator overrides them.

        Args:
            given: the last poll before this phase, if the plan has changed nothing since.
        """
        run = self._run
        run.report(StepPhase.GUARD, "reading the cluster", is_routine=True)
        deadline = run.link.clock() + (GUARD_WAIT_MIDWAY if run.index else GUARD_WAIT)
        while refused := self._refused_while_connected(step, given):
            given = None
            is_decided = all(v.loses_data or self.consent.covers(v) for v in refused)
            can_retry = not is_decided and is_in_transition(run.state)
            if not can_retry or run.link.clock() >= deadline:
                self._refuse_or_override(step, refused)
                return
            time.sleep(CHECK_INTERVAL)
            if can_cancel and run.should_cancel:
                return
            run.report(StepPhase.GUARD, f"checking again: {refused[0].reason}")

    def is_clear(self, index: int) -> bool:
        """Return whether a later step passes its checks. The current step has checked the cluster."""
        objections = list(check_own_data(self._run.before_step(index)))
        return not objections and not self._ask_live(index)

    def _refused_while_connected(self, step: Step, given: ClusterState | None) -> list[Refusal]:
        """Like `_refused`, but asks again if it has asked without a connection."""
        run = self._run
        for attempt in range(MAX_LOSSES):
            try:
                refused = self._refused(step, None if attempt else given)
            except PlanStopped as stopped:
                if stopped.final or not run.wait_for_link(step):
                    raise
                continue

            is_in_doubt = bool(refused) or run.link.is_in_doubt(step, run.state)
            if not (is_in_doubt and run.wait_for_link(step)):
                return refused
        return self._refused(step, None)

    def _refused(self, step: Step, given: ClusterState | None) -> list[Refusal]:
        """Return the refusals on a fresh state. Raises if the plan cannot continue at all."""
        run = self._run
        if given is not None and run.index == 0 and self._only_starts_and_stops():
            # That poll began before the locks were held. The answers for it count if the next one agrees.
            run.state = given
            evaluation = self._ask_nodes(step)
            self._poll(step)
            if outline(run.state) == outline(given):
                return [*self._ask_live(0), *evaluation.refusals]
            self.preconditions.forget(keeps_review=True)
        elif given is None or run.index == 0 or not can_share(run.context, given):
            self._poll(step)

        evaluation = self._ask_nodes(step)
        if self._check_data and (run.index == 0 or run.plan.restarts_with_data(step)):
            # It ends with a poll.
            run.state = self._check_data(run.state)
        elif evaluation.may_have_read or _takes_voter_away(step):
            self._poll(step)
        return [*self._ask_live(run.index), *evaluation.refusals]

    def _only_starts_and_stops(self) -> bool:
        """Return whether the `outline` of a poll has all that the plan's checks of the nodes rely on."""
        plan = self._run.plan
        is_plain = self._check_data is None and not plan.mode.continues
        return is_plain and all(isinstance(step.args, ONLY_PROCESSES) for step in plan.steps)

    def _require_own_cluster(self, step: Step) -> None:
        """Stop the plan if one of the `RUNNER_CHECKS` refuses."""
        run = self._run
        now = run.before_step(run.index)
        answers = (answer for check in RUNNER_CHECKS for answer in check(now))
        try:
            for answer in answers:
                if isinstance(answer, Note):
                    run.notes.append(answer)
                elif not answer.ok:
                    self._refuse(step, answer.reason, final=answer.lift is Lift.NEW_PLAN)
        except PlanStale as stale:
            run.log.write(Phase.REFUSED, run.index, result=stale.message)
            raise

    def _poll(self, step: Step) -> None:
        try:
            self._run.poll(settled=True)
        except EtcdtuiError as error:
            self._refuse(step, f"the cluster could not be read: {error}")

    def _ask_nodes(self, step: Step) -> Evaluation:
        """Ask all checks that may read something."""
        run = self._run
        self._require_own_cluster(step)
        evaluation = self.preconditions.ask_nodes(run.plan, run.index, run.state)
        run.notes += (note for note in evaluation.notes if note not in run.notes)
        return evaluation

    def _ask_live(self, index: int) -> tuple[Refusal, ...]:
        """Return the refusals of the preconditions that read only the polled state."""
        evaluation = self.preconditions.ask_live(self._run.plan, index, self._run.state)
        for answer in evaluation.answers:
            _LOG.debug("%s guard %s: %s", self._run.plan.id, answer.check, "ok" if answer.ok else "refused")
        return evaluation.refusals

    def _refuse_or_override(self, step: Step, refused: list[Refusal]) -> None:
        """Stop the plan, unless the operator's consent covers all of these refusals."""
        if self.consent.is_given and (change := self._change_since_consent(refused)):
            self._refuse(step, f"{change}, and your consent was for the earlier members: make a new plan")

        left = self.consent.refusals_left(refused)
        if not left:
            self.waive(refused)
            return

        can_pass = all(v.yields_to_consent for v in left)
        loses_data = can_pass and any(v.loses_data for v in left)
        if can_pass:
            self.waivable = waivable(left)
        reasons = "; ".join(verdict.reason for verdict in left)
        is_final = any(verdict.lift is Lift.NEW_PLAN for verdict in left)
        self._refuse(
            step, reasons, overridable=can_pass and not loses_data, loses_data=loses_data, final=is_final
        )

    def _change_since_consent(self, refused: Sequence[Refusal]) -> str:
        """Describe a change of the members that voids the consent to these refusals, if there is one."""
        run = self._run
        if run.index:
            # A plan that is under way stops only for an outage. Some pods replace their member in a restart.
            is_outage = any(verdict.lift is Lift.CONFIRMATION for verdict in refused)
            if not is_outage or has_member_scripts(run.context.provider):
                return ""
        return changed_membership(run.plan, run.state, run.index)

    def waive(self, refused: Sequence[Refusal]) -> None:
        """Log refusals that the operator has consented to, and report each one once."""
        run = self._run
        names = list(dict.fromkeys(verdict.check for verdict in refused))
        is_confirmed = self.consent.confirms_outage and all(
            verdict.lift is Lift.CONFIRMATION for verdict in refused
        )
        if is_confirmed:
            decision = "the outage was confirmed"
        elif any(verdict.loses_data for verdict in refused):
            decision = "data loss was accepted to override"
        elif self.consent.override is not None:
            decision = f"{self.consent.override!r} was typed to override"
        else:
            decision = f"waived {', '.join(names)}"
        text = f"{decision}: {'; '.join(verdict.reason for verdict in refused)}"
        run.log.write(Phase.OVERRIDE, run.index, result=text, before=run.state, waived=names)

        for verdict in refused:
            waiver = Waiver(verdict.check, verdict.reason)
            if waiver not in self.waived:
                self.waived.append(waiver)
                if not is_confirmed:
                    run.report(StepPhase.GUARD, waiver.sentence(), is_notice=True)

    def _refuse(
        self,
        step: Step,
        reason: str,
        *,
        overridable: bool = False,
        loses_data: bool = False,
        final: bool = False,
    ) -> None:
        run = self._run
        run.log.write(Phase.REFUSED, run.index, result=reason, before=run.state)
        if not run.index:
            raise PlanStopped(Outcome.REFUSED, reason, overridable=overridable, loses_data=loses_data)
        text = f"stopped before step {run.index + 1} of {len(run.plan.steps)} ({step.title}): {reason}"
        raise PlanStopped(Outcome.FAILED, text, final=final)


def _takes_voter_away(step: Step) -> bool:
    """Return whether a step relies on the other voters, so that their poll must be its last read."""
    relies_on_others = any(guard.has(Trait.NEEDS_OTHER_VOTERS) for guard in step.guards)
    return relies_on_others or isinstance(step.args, RemoveMember)
