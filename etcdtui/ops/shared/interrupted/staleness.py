"""Compares a cluster with the state that an interrupted plan has left: members, data, versions, settings.

Any difference makes the stored steps stale. A step that was running may or may not have taken effect, so both
results count as unchanged. So do stopped and started nodes, and the clients' writes to a cluster that stays.
"""

from collections.abc import Iterator
from enum import Enum

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import AddMember
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import ArchiveData, RestoreNode
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.resume import InterruptedPlan, serves_again, with_member_id
from etcdtui.ops.engine.safety.expectations import differences, reverted
from etcdtui.ops.engine.safety.identity import removed_by
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.retirement import is_newly_unread, source_node
from etcdtui.ops.shared.copies.reviewed import ReviewedData, old_data_steps
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_member_scripts
from etcdtui.providers.offline.recent_writes import DataCopy


class Content(Enum):
    """The data of a node during a rebuild. The values complete "the node has ..."."""

    EMPTY = "no data"
    OLD = "its old data again"
    WRITTEN = "accepted writes"
    NEW = "the new data"
    FOREIGN = "the data of another cluster"


def changes_since(interrupted: InterruptedPlan, reader: CopyReader) -> tuple[str, ...]:
    """Describe each difference. Empty if the stored steps may run."""
    plan = interrupted.entry.plan
    state = reader.state
    provider = reader.provider
    acts_on_members = any(step.node or step.member or step.has(Trait.ALL_NODES) for step in plan.steps)
    if plan.may_lack_nodes or not acts_on_members:
        return ()

    if plan.undoes and (interrupted.is_mid_rebuild or Purpose.REBUILDS in plan.purpose):
        changes = list(_replaced_data(interrupted.forward, reader))
    elif old_data_steps((*interrupted.done, *plan.steps)):
        changes = list(_data_changes(interrupted, reader))
    else:
        changes = list(_member_changes(with_member_id(interrupted, state), state, provider))

    remaining = [step for step, _ in interrupted.open]
    for step in remaining:
        changes += (difference.reason for difference in differences(step, state, provider))

    last_done = {(step.verb, step.node): step for step in interrupted.done}
    for step in last_done.values():
        if not any(later.node == step.node for later in remaining):
            changes += reverted(step, state, provider)
    return tuple(dict.fromkeys(sanitize(change) for change in changes))


def _member_changes(interrupted: InterruptedPlan, state: ClusterState, provider: Provider) -> Iterator[str]:
    planned = interrupted.entry.plan.members
    # Without a member list no planner can work, and the guards of the steps decide.
    if planned is None or not state.members_known or state.members_error:
        return

    executed = interrupted.executed
    added = {add.member for add in all_args(executed, AddMember) if add.member is not None}
    expected = (set(planned) | added) - removed_by(interrupted.done)
    new = [member for member in state.members if member.id not in expected]
    gone = expected - {member.id for member in state.members} - removed_by(executed)

    if has_member_scripts(provider):
        # A script adds, removes or replaces the member of each pod that the plan touches.
        if any(step.has(Trait.ALL_NODES) for step in executed):
            return
        touched = {step.node for step in executed if step.node}
        if len(new) <= len(touched) and len(gone) <= len(touched):
            return

    for member in new:
        yield f"{member.label} has joined as member {member.hex_id}"
    for member_id in sorted(gone):
        yield f"member {member_id:x} was removed"


def _replaced_data(rebuild: InterruptedPlan, reader: CopyReader) -> Iterator[str]:
    """While a rebuild is undone, a node has the new data, the old data, or none."""
    if rebuild.entry.plan.undoes:
        # The rebuild itself is no longer stored.
        return

    copies, _ = split(reader.read(foreign_nodes(rebuild, reader)))
    for node, copy in copies.items():
        if copy.data.has_writes:
            yield f"{node} has {Content.FOREIGN.value}"


def _data_changes(interrupted: InterruptedPlan, reader: CopyReader) -> Iterator[str]:
    state = reader.state
    if serves_again(interrupted, state):
        yield "the cluster serves again"
        return
    remaining = [step for step, _ in interrupted.open]
    moves_data = any(isinstance(step.args, ArchiveData) or step.has(Trait.FOUNDS) for step in remaining)
    if not moves_data and (state.leader_id is not None or not any(s.has(Trait.STARTS) for s in remaining)):
        return

    reviewed = ReviewedData.of(interrupted)
    waiting = {archive.node for archive in old_data_steps(remaining)}
    unexpected: dict[Content, list[str]] = {}
    for node, copy in read_rebuilt_nodes(interrupted, reader).items():
        if isinstance(copy, DataCopy):
            content = content_of(interrupted, node, copy)
            if content not in _left_by_plan(interrupted, node):
                unexpected.setdefault(content, []).append(node)
        elif node in waiting and is_newly_unread(reviewed, state, node, copy):
            yield f"the data of {node} cannot be read ({copy.reason})"

    for content, nodes in unexpected.items():
        yield f"{name_list(nodes)} {'has' if len(nodes) == 1 else 'have'} {content.value}"


def read_rebuilt_nodes(interrupted: InterruptedPlan, reader: CopyReader) -> dict[str, DataCopy | Unknown]:
    """Read the data of all nodes, also of any that has come back, except for those that have rejoined."""
    joined = {step.node for step in interrupted.executed if step.has(Trait.JOINS)}
    return reader.read(node.name for node in reader.state.nodes if node.name not in joined)


def content_of(interrupted: InterruptedPlan, node: str, copy: DataCopy) -> Content:
    """Classify the data of a node, given the plan that has carried out the rebuild."""
    data = copy.data
    if data.empty:
        return Content.EMPTY

    new_cluster_id = interrupted.entry.plan.new_cluster_id
    founded = [step for step in interrupted.executed if step.has(Trait.FOUNDS) and step.node == node]
    # A recovery can keep the cluster ID, and its survivor then has the old writes.
    is_recovered = (
        any(not isinstance(step.args, RestoreNode) for step in founded)
        and data.cluster_id in interrupted.entry.plan.clusters
    )
    if founded and (data.cluster_id == new_cluster_id or is_recovered):
        return Content.NEW

    reviewed = ReviewedData.of(interrupted)
    if not reviewed.has_log_of(copy):
        return Content.FOREIGN
    return Content.WRITTEN if reviewed.later_writes(copy) else Content.OLD


def _left_by_plan(interrupted: InterruptedPlan, node: str) -> set[Content]:
    """Return the contents that a node can have if only the plan has changed it."""
    remaining = [step for step, _ in interrupted.open if step.node == node]
    done = [step for step in interrupted.done if step.node == node]
    begun = [step for step in interrupted.executed if step.node == node]

    if old_data_steps(remaining):
        is_source = node == source_node(remaining) and not old_data_steps(begun)
        return {Content.OLD} if is_source else {Content.OLD, Content.EMPTY}
    if any(step.has(Trait.FOUNDS) for step in remaining):
        return {Content.EMPTY, Content.NEW}
    if any(step.has(Trait.FOUNDS) for step in done):
        return {Content.NEW}
    if old_data_steps(done):
        # The archive of a lost member is optional, and may have failed.
        return {Content.EMPTY, Content.OLD}
    # The plan leaves this node alone. It matters only if the old cluster has gone on there.
    return set(Content) - {Content.WRITTEN}


def foreign_nodes(interrupted: InterruptedPlan, reader: CopyReader) -> list[str]:
    """Return the nodes of a rebuild to which someone else has given the data of another cluster."""
    steps = (*interrupted.done, *interrupted.entry.plan.steps)
    rebuilt = {archive.node for archive in old_data_steps(steps)}
    if not rebuilt:
        return []
    copies, _ = split(read_rebuilt_nodes(interrupted, reader))
    return [
        node
        for node, copy in copies.items()
        if node in rebuilt and content_of(interrupted, node, copy) is Content.FOREIGN
    ]
