"""Describes an interrupted plan like a record, for the plans of which the nodes have none."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.recovery import ArchiveData, UnarchiveData
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.lookup import has_inherited_volumes
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety.node_records import describe


def record_of(interrupted: InterruptedPlan) -> OperationRecord:
    first = interrupted.forward.entry
    whole_plan = replace(first.plan, steps=(*first.before, *first.plan.steps))
    record = describe(whole_plan, first.who, first.saved)
    if first.began_at is not None and not record.revision:
        record = replace(record, raft_term=first.began_at[0], revision=first.began_at[1])
    return replace(record, plan=interrupted.id, is_undo=interrupted.entry.plan.undoes, is_own=True)


def may_have_stopped_members(
    interrupted: InterruptedPlan, record: OperationRecord, state: ClusterState
) -> bool:
    """Return whether a plan without a record on the nodes can be the reason why members are down."""
    entry = interrupted.entry
    if record.changes_version:
        # A member that has failed to start has a cause of its own.
        rows = (state.row_of_node(step.node) for step in interrupted.executed[-1:])
        return entry.outcome is not Outcome.FAILED and any(row and not row.reading.answered for row in rows)

    # Otherwise someone has removed the record on purpose.
    is_record_lost = entry.plan.data_seen is None or has_inherited_volumes(entry, state)
    if not record.replaces_data or not is_record_lost:
        return False
    if record.is_undo:
        return any(isinstance(step.args, UnarchiveData) for step, _ in interrupted.open)
    return any(isinstance(step.args, ArchiveData) or step.has(Trait.STOPS) for step in interrupted.executed)
