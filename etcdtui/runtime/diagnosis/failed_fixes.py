"""Finds recently failed fixes, killed members and planned restarts in the stored plans, for a diagnosis."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.observed.elections import OwnWork
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import KillNode
from etcdtui.ops.arguments.rolling import MoveLeader
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.ops.engine.records.store import PlanStore, StepStatus, StoredPlan

MAX_AGE = 900.0
"""Seconds after which a fix is offered again, because its obstacle may be gone without a visible change."""
_STARTS = Trait.STARTS | Trait.RESTARTS | Trait.MAY_RESTART | Trait.JOINS


class FailedFix(NamedTuple):
    action: str
    row: str
    """See `Remedy` for both."""
    age: float
    """Seconds since the failure."""
    reason: str


def read_failed_fixes(directory: Path, state: ClusterState, changed_at: float) -> tuple[FailedFix, ...]:
    """Return the `failed_fixes` among the stored plans. An unreadable plan withholds no fix."""
    store = PlanStore(directory)
    return tuple(failed_fixes((*store.entries(), *store.finished()), state, changed_at))


def failed_fixes(plans: Iterable[StoredPlan], state: ClusterState, changed_at: float) -> Iterator[FailedFix]:
    """Yield the recent failures since the last successful change, while the same members respond.

    Args:
        changed_at: see `HealthReport.changed_at`.
    """
    responding = {row.key for row, _ in state.answering}
    for stored in sorted(plans, key=lambda stored: stored.saved, reverse=True):
        plan = stored.plan
        ended = _end_time(stored)
        if not plan.is_for(state):
            continue
        if stored.outcome is Outcome.DONE and not only_reads(plan.steps):
            return
        is_recent = ended > max(changed_at, state.wall_time - MAX_AGE)
        is_same = stored.responding is not None and set(stored.responding) == responding
        if stored.outcome is Outcome.FAILED and not plan.undoes and is_recent and is_same:
            yield FailedFix(plan.action, plan.target, max(0.0, state.wall_time - ended), stored.message)


def killed_members(directory: Path, state: ClusterState) -> dict[str, float]:
    """Return the Unix time at which a plan last killed each node, if any member does not respond."""
    if all(row.reading.answered for row in state.rows):
        return {}
    return {
        step.node: _end_time(stored)
        for stored in PlanStore(directory).finished()
        if stored.outcome is Outcome.DONE and stored.plan.is_for(state)
        for step in stored.plan.steps
        if isinstance(step.args, KillNode)
    }


def read_own_work(directory: Path, state: ClusterState) -> tuple[OwnWork, ...]:
    """Return the steps of the stored plans that can have started a member or caused an election."""
    store = PlanStore(directory)
    plans = (stored for stored in (*store.entries(), *store.finished()) if stored.plan.is_for(state))
    return tuple(work for stored in plans for work in _own_work(stored, state))


def _own_work(stored: StoredPlan, state: ClusterState) -> Iterator[OwnWork]:
    """A step has only the time of its last change, so it begins with the end of the step before it."""
    began = _time(stored.saved)
    for step, progress in zip(stored.plan.steps, stored.states, strict=True):
        if progress.mark is StepStatus.PENDING:
            continue
        is_running = progress.mark is StepStatus.RUNNING and stored.running
        ended = state.wall_time if is_running else _time(progress.time)
        if (members := members_started_by(step, state)) is not None:
            yield OwnWork(began, ended, members)
        began = ended


def members_started_by(step: Step, state: ClusterState) -> frozenset[str] | None:
    """Return the rows that a step may start; None if it cannot even cause an election."""
    if isinstance(step.args, KillNode):
        # A kill simulates a crash, which should look like one.
        return None
    if not step.has(_STARTS):
        return frozenset() if isinstance(step.args, MoveLeader) or step.has(Trait.STOPS) else None
    return frozenset(
        row.name
        for row in state.rows
        if step.has(Trait.ALL_NODES)
        or not step.node
        or step.node == row.name
        or (row.node and row.node.is_named(step.node))
        or (row.member and row.member_id == step.member)
    )


def _end_time(stored: StoredPlan) -> float:
    """Return the Unix time of a plan's last step, or 0 if its file has no valid time."""
    return _time(max((stored.saved, *(step.time for step in stored.states))))


def _time(text: str) -> float:
    try:
        return datetime.fromisoformat(text).timestamp()
    except ValueError:
        return 0.0
