"""Records a running plan in the audit log and the plan store."""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace

from etcdtui.errors import AuditError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, warning
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.engine.records.audit import Phase, Record, members_of, who
from etcdtui.ops.engine.records.store import PlanFile, PlanStore, StepStatus
from etcdtui.ops.engine.resume import done_before


class PlanLog:
    """Records a running plan.

    Args:
        store: stores the plan from its first step until it finishes; None to store nothing.
    """

    def __init__(self, plan: Plan, context: Context, store: PlanStore | None = None) -> None:
        self._store = store
        self._file: PlanFile | None = None
        self._plan = plan
        self._context = context
        self._who = who()
        self._began = 0.0
        self._error: AuditError | None = None
        """The first failure to write a record."""
        self.is_optional = False
        """Whether a failed write is only reported at the end, because members wait to be started again."""

    def reserve(self) -> None:
        """Reserve the space for the records of a new plan that stops members. Raises StoreError."""
        plan = self._plan
        if (
            self._store is not None
            and plan.has(Trait.STOPS | Trait.RESTARTS | Trait.FOUNDS)
            and not plan.mode.continues
        ):
            self._store.reserve.fill(plan)

    @contextmanager
    def _recording(self) -> Iterator[None]:
        try:
            yield
        except AuditError as error:
            self._error = self._error or error
            if not self.is_optional:
                raise

    def write(
        self,
        phase: Phase,
        index: int | None = None,
        *,
        outcome: Outcome | None = None,
        result: str = "",
        before: ClusterState | None = None,
        after: ClusterState | None = None,
        commands: Sequence[str] = (),
        notes: Sequence[Note] = (),
        waived: Sequence[str] = (),
    ) -> None:
        """Write a line to the audit log and fsync it. Raises AuditError.

        Args:
            index: the zero-based index of the step; None for the plan as a whole.
            commands: see `Record.commands`.
            notes: see `StepState.notes`.
            waived: see `Record.waived`.
        """
        if index is not None:
            with self._recording():
                self._store_status(phase, index, outcome, result, notes)
        now = time.monotonic()
        if phase is Phase.BEGIN:
            self._began = now
        plan = self._plan
        seen = after or before
        self._append(
            Record(
                phase=phase,
                profile=self._context.profile,
                provider=self._context.provider.kind,
                cluster=plan.cluster_name,
                cluster_id=plan.cluster_id
                if plan.cluster_id is not None or seen is None
                else seen.cluster_id,
                plan=plan.id,
                origin=plan.origin,
                action=plan.action,
                total=len(plan.steps),
                step=0 if index is None else index + 1,
                call=plan.title if index is None else plan.steps[index].call,
                commands=tuple(commands),
                waived=tuple(waived),
                outcome=outcome,
                result=result,
                duration=now - self._began if phase is Phase.END else None,
                members_before=members_of(before),
                members_after=members_of(after),
                who=self._who,
            )
        )

    def _append(self, record: Record) -> None:
        with self._recording():
            if self._store is None:
                self._context.audit.write(record)
            else:
                self._store.reserve.spend_on(lambda: self._context.audit.write(record))

    def update(self, plan: Plan) -> None:
        """Store the plan again after its steps gained details, such as a member ID. Raises StoreError."""
        self._plan = plan
        if self._file is not None:
            with self._recording():
                self._file.update(plan)

    def end(self, result: Result) -> Result:
        """Store the plan's outcome and return the result. If storing fails, the error is appended to it."""
        store = self._store
        plan = self._plan
        if self._error is not None and self.is_optional:
            note = warning(f"some steps were not recorded: {self._error.message}")
            result = replace(result, notes=(*result.notes, note), needs_attention=True)
        try:
            if self._file is not None:
                responding = tuple(row.key for row, _ in self._context.state().answering)
                self._file.end(result.outcome, result.message, final=result.final, responding=responding)
            elif store is not None and plan.origin and result.outcome is Outcome.DONE:
                store.retire(plan.origin)
        except AuditError as error:
            # The same problem has probably stopped the plan already.
            return result if self._error else replace(result, aftermath=(*result.aftermath, f"and {error}"))
        return result

    def _store_status(
        self, phase: Phase, index: int, outcome: Outcome | None, result: str, notes: Sequence[Note]
    ) -> None:
        """Store the status of a step, before its line in the audit log is written. Raises StoreError."""
        if self._store is None:
            return
        if phase is Phase.BEGIN:
            if self._file is None:
                before = done_before(self._store, self._plan, self._context.state())
                kind = self._context.provider.kind
                answers = self._context.state().answers
                now = max(((status.raft_term, status.revision) for status in answers), default=None)
                self._file = self._store.begin(self._plan, self._context.profile, kind, before, now)
            self._observe(self._file, index, is_done=False)
            self._file.mark(index, StepStatus.RUNNING)
        elif phase is Phase.END and self._file is not None:
            # A step with an unknown outcome stays running: the next console checks whether it took effect.
            marks = {
                Outcome.DONE: StepStatus.DONE,
                Outcome.UNKNOWN: StepStatus.RUNNING,
                Outcome.REFUSED: StepStatus.PENDING,
                Outcome.CANCELLED: StepStatus.PENDING,
            }
            self._observe(self._file, index, is_done=outcome is Outcome.DONE)
            self._file.mark(index, marks.get(outcome or Outcome.FAILED, StepStatus.FAILED), result, notes)

    def _observe(self, file: PlanFile, index: int, *, is_done: bool) -> None:
        """Record how far clients have written before a rebuild has stopped the old cluster."""
        seen = file.entry.plan.data_seen
        steps = self._plan.steps
        if seen is None or any(isinstance(step.args, ArchiveData) for step in steps[: index + 1]):
            return
        has_stopped = is_done and steps[index].has(Trait.STOPS)
        is_first = index == 0 and not is_done
        file.see(seen.during_plan(self._context.state(), has_locked=is_first, has_stopped=has_stopped))
