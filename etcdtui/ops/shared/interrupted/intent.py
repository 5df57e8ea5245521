"""The purpose of a stale plan: whether someone else has achieved it, and else what to plan again."""

from dataclasses import replace
from pathlib import Path

from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.copies import CopyOutcome
from etcdtui.model.notes import effect
from etcdtui.model.state.membership import member_by_urls
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.members import AddMember
from etcdtui.ops.arguments.recovery import CheckSnapshot, EndOperation, RestoreNode
from etcdtui.ops.engine.action import Goal, Request, make_plan
from etcdtui.ops.engine.plan import Mode, Plan, Step, all_args
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety.identity import removed_by
from etcdtui.ops.shared.cleanup.removal import with_hand_back
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.restored import was_restored_from
from etcdtui.ops.shared.copies.retirement import has_data, source_node
from etcdtui.ops.shared.copies.reviewed import ReviewedData, old_data_steps
from etcdtui.ops.shared.interrupted.staleness import foreign_nodes
from etcdtui.ops.shared.recovery.restore_source import has_checksum
from etcdtui.suggestions import Command

CLOSE = "close"
"""The action of a `closing_plan` in the audit log."""


def reached_goal(
    goal: Goal | None, interrupted: InterruptedPlan, request: Request, reader: CopyReader
) -> str:
    """Describe the goal if it is reached, for the actions whose planners would do their work twice."""
    plan = interrupted.entry.plan
    steps = (*interrupted.entry.before, *plan.steps)
    state = request.state
    if not state.members_known or state.members_error or state.leader_id is None:
        return ""

    if goal in (Goal.MEMBERSHIP, Goal.NEW_MEMBER):
        return "the membership is as planned" if _has_members(steps, state) else ""
    if not all(is_healthy_voter(state, row) for row in state.voters):
        return ""
    if goal is Goal.SNAPSHOT and foreign_nodes(interrupted, reader) and _has_snapshot(steps, reader):
        return "the cluster serves, and has been restored with the data of the snapshot"
    if goal is Goal.QUORUM and _has_all_writes(interrupted, reader):
        return "the cluster has its quorum again, and all of its data"
    return ""


def _has_members(steps: tuple[Step, ...], state: ClusterState) -> bool:
    if any(member.id in removed_by(steps) for member in state.members):
        return False
    for add in all_args(steps, AddMember):
        member = member_by_urls(state.members, add.peer_urls)
        row = state.row_of_node(add.node or "") or (member and state.row_of_member(member.id))
        if not row or not is_healthy_voter(state, row):
            return False
    # A node without a member still has to join, or to be decommissioned.
    rows = (state.row_of_node(step.node) for step in steps if step.node)
    has_ids = bool(removed_by(steps) or all_args(steps, AddMember))
    return has_ids and all(row is None or row.member is not None for row in rows)


def _has_snapshot(steps: tuple[Step, ...], reader: CopyReader) -> bool:
    snapshot = Path(all_args(steps, RestoreNode)[-1].snapshot)
    is_as_reviewed = all(has_checksum(snapshot, check) for check in all_args(steps, CheckSnapshot))
    return is_as_reviewed and was_restored_from(snapshot, reader)


def _has_all_writes(interrupted: InterruptedPlan, reader: CopyReader) -> bool:
    state = reader.state
    copies = [reader.directory(row.node.name) for row in state.rows if row.node and row.member is None]
    copies += (reader.directory(move.node, move.archive_id) for move in old_data_steps(interrupted.executed))

    # Without the old data to compare, only raft shows that the cluster has it.
    source = source_node(interrupted.all_steps)
    has_source = any(copy.node == source and has_data(copy) for copy in copies)
    if not has_source and not _continues_reviewed_log(interrupted, reader):
        return False

    comparisons = (reader.compare_with_cluster(copy, Effort.THOROUGH) for copy in copies)
    return all(comparison.outcome is CopyOutcome.NOTHING_LOST for comparison in comparisons)


def _continues_reviewed_log(interrupted: InterruptedPlan, reader: CopyReader) -> bool:
    reviewed = ReviewedData.of(interrupted)
    leader = reader.state.leader_row
    if leader is None or leader.node is None or (status := leader.reading.answer) is None:
        return False
    copy = reader.directory(leader.node.name).copy
    is_same_log = not isinstance(copy, Unknown) and reviewed.has_log_of(copy)
    return is_same_log and status.revision >= reviewed.seen.revision


def current_target(
    goal: Goal | None, interrupted: InterruptedPlan, state: ClusterState
) -> EndpointRow | None:
    """Return the row to plan the action for. Raises UsageError if a new plan would hit another member."""
    plan = interrupted.entry.plan
    steps = (*interrupted.entry.before, *plan.steps)
    if goal is Goal.NEW_MEMBER:
        for add in all_args(steps, AddMember):
            if member := member_by_urls(state.members, add.peer_urls):
                text = f"{sanitize(member.label)} has been added, but is not a healthy voter yet"
                raise UsageError(text, "see what it needs", command=Command("diagnose"))

    if not plan.target:
        return None
    if row := state.row_by_key(plan.target):
        return row

    node = source_node(steps) or next((step.node for step in steps if step.node), "")
    row = state.row_of_node(node)
    added = {add.member for add in all_args(steps, AddMember)}
    if row is None or (row.member is not None and row.member.id not in added):
        raise UsageError(f"its member on {sanitize(node)} no longer exists")
    return row


def closing_plan(interrupted: InterruptedPlan, request: Request, goal: str) -> Plan:
    """Return a plan that only closes an interrupted one, so that a dry run changes nothing."""
    old = interrupted.entry.plan
    state = request.state
    records = [record.id for node in state.nodes for record in node.operations if record.plan == old.id]
    if records:
        step = Step.of(EndOperation(records[0]), "close the plan", "delete its record on the nodes")
    else:
        step = Step.of(Wait(), "close the plan", "remove it from the interrupted plans")

    notes = (effect(f"nothing is left to do: {goal}"), *interrupted.archives)
    closing = f'Closed "{old.subject}" without a change: {goal}'
    plan = make_plan(request, CLOSE, f"close: {old.subject}", (step,), notes, (), closing=closing)
    plan = with_hand_back(plan, interrupted, request.provider)
    return replace(plan, origin=old.id, mode=Mode.REPEATED, starts_over=True)
