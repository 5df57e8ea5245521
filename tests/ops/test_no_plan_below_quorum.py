"""Property test over 100,000 random clusters: no step of any plan breaks the quorum."""

import contextlib
from collections import Counter
from random import Random
from typing import Any

import pytest

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_of
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Request, Scope
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety.identity import identity_answers
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers import process_identity
from tests.ops.random_worlds import GrowingProvider, World, disturb, draw
from tests.ops.reviews import evaluate

CHUNKS, EACH, QUICK = 20, 5_000, 1
"""Only the first chunk runs in `make test`."""
BY_ID = {action.id: action for action in ACTIONS}
PROVIDER = GrowingProvider()
OWNER = process_identity.current()
KINDS = (
    *("scale",) * 5, *("remove-member",) * 4, *("replace-member",) * 3, *("add-member",) * 2,
    *("promote",) * 2, "update-peer-urls", "restart-node", "stop-node", "kill-node", "rolling-restart",
    "move-leader",
)  # fmt: skip


def options(kind: str, rng: Random) -> dict[str, Any]:
    if kind == "scale":
        return {"voters": rng.randint(1, 7)}
    if kind == "add-member":
        return {"voter": rng.random() < 0.5}
    return {"peer_urls": "http://10.9.9.9:2380"} if kind == "update-peer-urls" else {}


def planned(kind: str, state: ClusterState, rng: Random) -> Plan:
    action = BY_ID[kind]
    rows = state.rows
    if kind == "promote":
        rows = tuple(r for r in rows if r.member is not None and r.member.is_learner) or rows
    elif kind == "replace-member":
        rows = tuple(r for r in rows if not r.reading.answered) or rows
    row = rng.choice(rows) if action.scope is Scope.NODE else None
    return action.plan(Request(state, PROVIDER, row, options(kind, rng), "p"))


def carried_out(plan: Plan, world: World, rng: Random, until: int) -> str:
    """Run each step that passes its guards, check the quorum after it, and return how the plan ended.

    Args:
        until: index of the step before which the plan is interrupted.
    """
    state: ClusterState | None = None
    for index, step in enumerate(plan.steps[:until]):
        if index and rng.random() < 0.04:
            disturb(world, rng)
            state = None
        if step.guards or index == 0:
            # Give the guards a fresh snapshot, as the runner does.
            state = state or world.state()
            answers = [
                *identity_answers(plan, state, index),
                *(evaluate(check, state) for check in step.guards),
            ]
            if not all(answer.ok for answer in answers):
                return "refused" if not index else "stopped by a guard"
        if step.verb == "wait":
            continue
        worked, before = world.works, (world.voting, world.voters)
        world.run_step(step, rng)
        state = None
        if worked and not world.works:
            raise AssertionError(
                f"{plan.title}: {step.title} left {world.voting} of {world.voters} voters, quorum is "
                f"{quorum_of(world.voters)}; before {before}"
            )
    return "done" if until >= len(plan.steps) else "cut off"


def next_launch(plan: Plan, done: int, world: World, rng: Random) -> Plan:
    """Return the resume or undo plan that a console would offer after an interruption."""
    states = [StepState(StepStatus.DONE)] * done
    if done < len(plan.steps):
        states += [StepState(rng.choice((StepStatus.RUNNING, StepStatus.PENDING)))]
        states += [StepState()] * (len(plan.steps) - done - 1)
    entry = StoredPlan(plan, tuple(states), "lab", "paper", OWNER, {}, "")
    way = resume.undo_plan if rng.random() < 0.5 else resume.finish_plan
    return way(InterruptedPlan(entry, "cut off"), world.state(), "q")


@pytest.mark.parametrize(
    "chunk", [pytest.param(n, marks=[pytest.mark.long] * (n >= QUICK)) for n in range(CHUNKS)]
)
@pytest.mark.slow
def test_no_step_of_any_plan_leaves_fewer_voters_than_quorum(chunk: int) -> None:
    ends: Counter[str] = Counter()
    completed: Counter[str] = Counter()
    for number in range(chunk * EACH, (chunk + 1) * EACH):
        rng = Random(number)
        world = draw(rng)
        kind = rng.choice(KINDS)
        try:
            plan = planned(kind, world.state(), rng)
        except EtcdtuiError:
            ends["no plan"] += 1
            continue
        until = rng.randint(1, len(plan.steps)) if rng.random() < 0.3 else len(plan.steps)
        try:
            end = carried_out(plan, world, rng, until)
            if end == "cut off":
                with contextlib.suppress(UsageError):
                    plan = next_launch(plan, until, world, rng)
                    end = f"taken up: {carried_out(plan, world, rng, len(plan.steps))}"
        except AssertionError as error:
            raise AssertionError(f"world {number}: {error}") from error
        ends[end] += 1
        completed[kind] += end == "done"
    # Make sure that enough plans complete. Otherwise the test would prove nothing.
    assert ends["done"] > EACH / 5, ends
    assert min(ends["stopped by a guard"], ends["taken up: done"]) > EACH / 500, ends
    assert min(completed[kind] for kind in set(KINDS)) > EACH / 500, completed
