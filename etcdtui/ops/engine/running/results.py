"""Describes how a run has ended."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import (
    AuditError,
)
from etcdtui.model.notes import NoteKind, StepResult, Topic
from etcdtui.model.text import natural_order, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import RepeatClosingCheck, WaitForDependents
from etcdtui.ops.engine.cancelling import (
    end_if_cancelled,
    stopped_nodes,
)
from etcdtui.ops.engine.effects import undo_steps
from etcdtui.ops.engine.plan import (
    Outcome,
    Result,
)
from etcdtui.ops.engine.records.audit import Phase
from etcdtui.ops.engine.running.run import PlanStopped, Run
from etcdtui.ops.engine.safety.closing import Closing, ClosingCheck, check_step


class DoneStep(NamedTuple):
    result: StepResult
    text: str
    """The texts of its result and of its verification."""


def success(run: Run, done_steps: Sequence[DoneStep], closing: Closing) -> Result:
    """Return the result of a plan whose steps are all done."""
    steps = run.plan.steps
    broken, remaining, needs_attention = closing
    is_incomplete = any(note.topic is Topic.INCOMPLETE for note in (*run.plan.notes, *run.notes))

    # The wait for dependents says nothing about etcd, so the result of the step before it is kept.
    shown = done_steps[-2:] if steps and isinstance(steps[-1].args, WaitForDependents) else done_steps[-1:]
    planned = [note for note in run.plan.notes if note.kind is NoteKind.TASK or note.topic is Topic.BUDGET]
    # An owner is resumed last, once its source has the change.
    notes = sorted((*planned, *run.notes), key=lambda note: note.topic is Topic.OWNER)
    return Result(
        run.plan,
        Outcome.DONE,
        "; ".join(step.text for step in shown) if steps else "there was nothing to do",
        len(steps),
        notes=tuple(dict.fromkeys(notes)),
        step_results=tuple(step.result for step in done_steps),
        broken=broken,
        remaining=remaining,
        needs_attention=needs_attention or is_incomplete,
    )


def failed_closing(run: Run, result: Result, check: ClosingCheck) -> Result:
    """Turn the result of a plan whose steps are all done into a failure of its closing check."""
    cause = "; ".join(condition.problem for condition in result.broken)
    steps = tuple(step for step in run.plan.steps if not isinstance(step.args, RepeatClosingCheck))
    try:
        # With a failed step, the plan stays in the store, so that it can be undone or checked again.
        run.log.update(replace(run.plan, steps=(*steps, check_step(check.required))))
        run.log.write(Phase.BEGIN, len(steps), before=run.state)
        run.log.write(Phase.END, len(steps), outcome=Outcome.FAILED, result=cause)
    except AuditError as error:
        result = replace(result, aftermath=(f"and {error}",))
    return replace(result, outcome=Outcome.FAILED, cause=cause)


def failure(run: Run, done_steps: Sequence[DoneStep], end: PlanStopped) -> Result:
    """Return the result of a plan that stops at the current step."""
    done = run.plan.steps[: run.index]
    # Skip undo steps that the plan has already run, such as starting a node that it stopped.
    ran = {(step.verb, step.node) for step in done if step.has(Trait.STARTS | Trait.STOPS)}
    undos = [u for u in undo_steps(done, run.plan.steps[run.index :]) if (u.verb, u.node) not in ran]

    aftermath: tuple[str, ...] = ()
    if down := stopped_nodes(run.state) - run.idle - {end.described}:
        names = ", ".join(sanitize(name) for name in sorted(down, key=natural_order))
        aftermath = (f"{names} {'is' if len(down) == 1 else 'are'} stopped now",)

    return Result(
        run.plan,
        end.outcome,
        end.cause,
        run.index,
        end.overridable,
        end.loses_data,
        notes=tuple(run.notes),
        final=end.final,
        completed=f"done before: {', '.join(step.title for step in done)}" if done else "",
        to_undo=f"to undo: {', '.join(dict.fromkeys(step.title for step in undos))}" if undos else "",
        aftermath=aftermath,
        step_results=tuple(step.result for step in done_steps),
    )


def cancellation(run: Run, done_steps: Sequence[DoneStep], stopped: PlanStopped) -> Result:
    end = end_if_cancelled(run.plan, run.index, run.idle)
    result = replace(failure(run, done_steps, stopped), goes_back=end.goes_back, is_too_late=end.is_too_late)
    if end.is_too_late:
        return replace(result, cause=f"too late to go back, the data is replaced; {result.cause}")
    return result
