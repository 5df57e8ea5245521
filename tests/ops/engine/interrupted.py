"""Plans that were interrupted."""

from dataclasses import replace
from typing import Any

from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.providers import process_identity
from tests.model.state.states import seen
from tests.ops.stored_args import step_args
from tests.ops.worlds import CLUSTER

ENDED = replace(process_identity.current(), started="0")
MARKS = {"-": "pending", "r": "begun", "d": "done", "f": "failed"}


def node(verb: str, number: int = 3, **more: Any) -> Step:
    """Return a node step whose title and call are both "VERB nNUMBER"."""
    name = f"{verb} n{number}"
    fields = {key: more.pop(key) for key in ("undo", "verify", "guards", "final", "again") if key in more}
    return Step(step_args(f"node.{verb}", node=f"n{number}", **more), name, name, **fields)


def left(marks: str, *steps: Step, before: tuple[Step, ...] = (), **fields: Any) -> InterruptedPlan:
    """Build an interrupted plan.

    `marks` has one letter per step: done (d), running (r), failed (f), pending (-).
    """
    plan = Plan("p1", "test", "test", "lab", CLUSTER, steps, member_ids=(1, 3), members=(1, 2, 3), **fields)
    states = tuple(StepState(StepStatus(MARKS[mark])) for mark in marks)
    return InterruptedPlan(StoredPlan(plan, states, "lab", "paper", ENDED, {}, "", before), "why")


START = node("start", undo=node("stop"))
STOP = node("stop", undo=node("start"))
UP, DOWN = seen(3), seen(3, down=(3,))
