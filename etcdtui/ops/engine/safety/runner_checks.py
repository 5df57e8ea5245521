"""The checks before a step that are no preconditions, because each needs something that only the runner has.

They find that the cluster, the lock or a node now belongs to someone else. Nothing waives them, they are not
retried, and the first refusal ends the plan.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from etcdtui.errors import PlanStale
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.answers import Answer, Lift, Refusal
from etcdtui.ops.engine.lock import HeldLock
from etcdtui.ops.engine.node_data import foreign_data, unread_warning
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.safety.identity import identity_answers
from etcdtui.ops.engine.safety.split_brain import stop_foreign_nodes
from etcdtui.providers.base import Provider


@dataclass(frozen=True, slots=True)
class BeforeStep:
    """A running plan just before its step with this index."""

    plan: Plan
    index: int
    state: ClusterState
    provider: Provider
    lock: HeldLock | None


def check_no_second_cluster(now: BeforeStep) -> Iterator[Answer]:
    """Stop the nodes that have formed another cluster during the plan. A precondition may change nothing."""
    if split := stop_foreign_nodes(now.provider, now.plan, now.index, now.state):
        yield Refusal(split, Lift.NEW_PLAN)


def check_same_cluster(now: BeforeStep) -> Iterator[Answer]:
    """Before the first step, raise PlanStale instead of refusing, so that the caller can plan again."""
    for answer in identity_answers(now.plan, now.state, now.index):
        if not answer.ok and not now.index:
            raise PlanStale(answer.reason, "make a new plan")
        yield answer


def check_lock_is_held(now: BeforeStep) -> Iterator[Answer]:
    if now.lock is not None and (lost := now.lock.check(now.state)):
        yield Refusal(lost)


def check_own_data(now: BeforeStep) -> Iterator[Answer | Note]:
    """Check whose data the step's node has. The runner also asks this for the steps that it runs at once."""
    step = now.plan.steps[now.index]
    foreign = foreign_data(now.provider, now.plan, step, now.state)
    if isinstance(foreign, Unknown):
        # The step archives that data. A refusal would leave a cluster with a bad sector stopped.
        yield unread_warning(step.node, foreign)
    elif foreign:
        yield Refusal(foreign)


RUNNER_CHECKS: tuple[Callable[[BeforeStep], Iterator[Answer | Note]], ...] = (
    check_no_second_cluster,
    check_same_cluster,
    check_lock_is_held,
    check_own_data,
)
