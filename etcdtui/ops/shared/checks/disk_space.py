"""The precondition of the steps in which etcd writes a second database to a disk."""

from etcdtui.model.state.space import WAL_SEGMENT_BYTES, largest_database, spaces
from etcdtui.model.text import si_bytes
from etcdtui.ops.arguments.maintenance import Compact, Defragment
from etcdtui.ops.arguments.members import PrepareNode
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.suggestions import Command


def no_space(reason: str) -> Refusal:
    text = f"{reason}: the old data is kept in addition to the new data, so free some space first"
    text += f"; {Command('cleanup')} lists etcdtui's archives"
    return Refusal(text, Lift.WAIVER)


def check_database_space(facts: Facts) -> Answers:
    """Refuse if a node is known to lack space for a new member's database, or for a defragmented one."""
    state = facts.state
    sizes = [(state.node(join.node), largest_database(state)) for join in all_args(facts.steps, PrepareNode)]

    # After a compaction in the same plan, less is in use than now.
    if not any(isinstance(step.args, Compact) for step in facts.plan.steps):
        members = {defrag.member for defrag in all_args(facts.steps, Defragment)}
        sizes += [(row.node, space.max_in_use) for row, space in spaces(state) if row.member_id in members]

    reasons = []
    for node, size in sizes:
        if node is None or not node.disks:
            continue
        free, _ = node.disks[0]
        needed = size + WAL_SEGMENT_BYTES
        if free < needed:
            reasons.append(f"{node.name}: its disk has {si_bytes(free)} free, and needs {si_bytes(needed)}")
    if reasons:
        yield no_space("; ".join(reasons))
