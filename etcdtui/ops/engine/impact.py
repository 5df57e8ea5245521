"""Answers the three questions that lead every review: what is lost, do writes stop, and can it be undone.

A planner can answer one with a note of its `Topic`. Otherwise the answer follows from the steps, and from
the assurances that the checks have given for them. A warning marks an answer that needs attention.
"""

from collections.abc import Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, Topic, effect, warning
from etcdtui.model.state.quorum import is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import name_list, plural
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import Trait, UnknownStep
from etcdtui.ops.arguments.cluster import Settled
from etcdtui.ops.arguments.maintenance import Defragment, DisarmAlarm, VerifyWrites
from etcdtui.ops.arguments.members import AddMember, PromoteMember, RemoveMember
from etcdtui.ops.arguments.nodes import (
    DataIsOlder,
    KillNode,
    RestartNode,
    StartAll,
    StartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.rolling import MoveLeader
from etcdtui.ops.engine.answers import KEEPS_DATA, WRITES_KEPT, Answer
from etcdtui.ops.engine.assurances import LEADER_HAS_ALL, Stake
from etcdtui.ops.engine.cancelling import left_down
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.outage import restarts_only_voter
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.safety.closing import gives_up_quorum
from etcdtui.ops.engine.stakes import nodes_at_stake

LABELS = {Topic.LOSS: "Data loss", Topic.OUTAGE: "Writes", Topic.UNDO: "Undo"}
_TRANSIENT = (
    StartNode, StopNode, RestartNode, KillNode, StartAll, StopAll, MoveLeader, Defragment, DisarmAlarm,
    VerifyWrites,
)  # fmt: skip
"""The verbs that change no key, setting or membership."""
_QUESTIONS = {
    Stake.STOP: "whether the data outlasts a stop",
    Stake.START: "whether this is the data that was used last",
    Stake.REMOVAL: "whether the data has writes of its own",
}


def impact(plan: Plan, verdicts: Sequence[Answer], state: ClusterState | None) -> dict[Topic, list[Note]]:
    """Return notes for each topic of `LABELS`, unless the plan only reads. Their texts are untrusted."""
    stated = {topic: _stated(plan, topic) for topic in LABELS}
    if only_reads(plan.steps):
        return {topic: notes for topic, notes in stated.items() if notes}
    return {
        Topic.LOSS: _doubts(plan, verdicts, state) or [_reassurance(plan, state)],
        Topic.OUTAGE: stated[Topic.OUTAGE] or [_writes(plan, state)],
        Topic.UNDO: stated[Topic.UNDO] or [_undo(plan)],
    }


def promises_no_loss(plan: Plan, verdicts: Sequence[Answer], state: ClusterState | None) -> bool:
    """Return whether the review says that no loss of data is expected."""
    return not only_reads(plan.steps) and not _doubts(plan, verdicts, state)


def _stated(plan: Plan, topic: Topic) -> list[Note]:
    return [note for note in plan.notes if note.topic is topic and not note.risk]


def _doubts(plan: Plan, verdicts: Sequence[Answer], state: ClusterState | None) -> list[Note]:
    """Return the losses that are known or possible, or else the stakes that lack an assurance."""
    stated = _stated(plan, Topic.LOSS)
    # A comparison of copies states its loss in a note.
    refused = [v for v in verdicts if _protects_data(v) and not (stated and v.check == WRITES_KEPT)]
    if refused:
        return [warning("possible, as explained above"), *stated]
    if stated:
        return stated
    if plan.has(Trait.REPLACES_DATA) or (plan.undoes and plan.removes_cluster):
        return [warning("possible: the current data is taken out of service")]
    if deleting := [step for step in plan.steps if step.has(Trait.DELETES_DATA)]:
        return [warning(f"data is deleted in {_name_steps(deleting)}")]
    if unknown := [step for step in plan.steps if isinstance(step.args, UnknownStep)]:
        return [warning(f"not checked: {_name_steps(unknown)}")]
    if state is None or any(not v.ok and v.check == Settled.name for v in verdicts):
        return [warning("not checked: the cluster has not been read completely")]
    return [
        warning(f"not checked for {name_list(nodes)}: {basis.reason}")
        for basis, nodes in _bases(plan, state).items()
        if isinstance(basis, Unknown)
    ]


def _protects_data(verdict: Answer) -> bool:
    return not verdict.ok and (
        verdict.loses_data or verdict.check in (KEEPS_DATA, DataIsOlder.name, WRITES_KEPT)
    )


def _reassurance(plan: Plan, state: ClusterState | None) -> Note:
    bases = [basis for basis in _bases(plan, state) if isinstance(basis, str)] if state else []
    return effect(f"none expected: {'; '.join(bases) or 'nothing is stopped or deleted'}")


def _bases(plan: Plan, state: ClusterState) -> dict[str | Unknown, list[str]]:
    """Return the answers for all stakes of a plan, each with its nodes."""
    nodes: dict[str | Unknown, list[str]] = {}
    for stake in Stake:
        for node in nodes_at_stake(plan.steps, stake, state):
            nodes.setdefault(_basis(plan, stake, node, state), []).append(node)
    return nodes


def _basis(plan: Plan, stake: Stake, node: str, state: ClusterState) -> str | Unknown:
    """Return what the checks have established about one stake."""
    bases = [given.basis for given in plan.assurances if (given.stake, given.node) == (stake, node)]
    if stake is Stake.START and state.leader_id is not None and state.data_loss is None:
        bases.insert(0, LEADER_HAS_ALL)
    gap = next((basis for basis in bases if isinstance(basis, Unknown)), None)
    return gap or next(iter(bases), Unknown(_QUESTIONS[stake]))


def _writes(plan: Plan, state: ClusterState | None) -> Note:
    if plan.creates_cluster:
        return effect("begin once the new cluster has a quorum")
    if state is None or not state.members_known or quorum_status(state).is_uncertain:
        return warning("unknown: too few members respond")
    if not quorum_status(state).has_quorum:
        return warning("already fail: there is no quorum")
    if gives_up_quorum(plan, state):
        return warning("stop, and do not resume afterwards")
    if number := _first_step_without_quorum(plan, state):
        if restarts_only_voter(plan, state):
            return warning("stop while the only voter restarts, and so do reads")
        return warning(f"stop at step {number}, until a quorum serves again")
    if state.alarms:
        return warning("already fail: an alarm is active")
    if any(
        isinstance(step.args, MoveLeader) or state.leader_id in _taken_down(step, state)
        for step in plan.steps
    ):
        return effect("pause briefly while the leader changes")
    return effect("continue")


def _first_step_without_quorum(plan: Plan, state: ClusterState) -> int:
    """Return the number of the first step during which too few voters serve, or 0."""
    voters = {row.member_id for row in state.voters}
    serving = {row.member_id for row in state.voters if is_healthy_voter(state, row)}
    joined = 0
    for number, step in enumerate(plan.steps, 1):
        down = _taken_down(step, state)
        # A new voter counts before it has started.
        joining = isinstance(step.args, AddMember) and not step.args.learner
        if isinstance(step.args, RemoveMember):
            voters -= down
        if (down or joining) and len(serving - down) + joined < quorum_of(len(voters) + joined + joining):
            return number
        joined += joining or isinstance(step.args, PromoteMember)
        if step.has(Trait.STOPS):
            serving -= down
        elif step.has(Trait.STARTS | Trait.RESTARTS):
            serving |= _voters_of(step, state) & voters
    return 0


def _taken_down(step: Step, state: ClusterState) -> set[int | None]:
    """Return the IDs of the voters that do not serve during a step."""
    is_disruptive = step.has(Trait.STOPS | Trait.RESTARTS) or isinstance(step.args, Defragment)
    return _voters_of(step, state) if is_disruptive else set()


def _voters_of(step: Step, state: ClusterState) -> set[int | None]:
    return {
        row.member_id
        for row in state.voters
        if step.has(Trait.ALL_NODES)
        or row.member_id == step.member
        or (step.node and row.node and row.node.is_named(step.node))
    }


def _undo(plan: Plan) -> Note:
    changes = [
        step
        for step in plan.steps
        if not (
            isinstance(step.args, _TRANSIENT)
            or step.has(Trait.NOTHING_TO_UNDO | Trait.AUXILIARY)
            or only_reads([step])
        )
    ]
    if final := [step for step in plan.steps if step.final or step.has(Trait.DELETES_DATA)]:
        return warning(f"not possible after {_name_steps(final[:1])}")
    if lasting := [step for step in changes if step.undo is None]:
        return effect(f"none for {_name_steps(lasting)}")
    if changes:
        return effect("these steps can be reverted until the plan ends")
    if down := left_down(plan.steps):
        return effect(f"start {', '.join(node or 'all nodes' for node in down)} again")
    return effect("not needed: keys, settings and membership stay as they are")


def _name_steps(steps: Sequence[Step]) -> str:
    return f'"{steps[0].title}"' + (f" and {plural(len(steps) - 1, 'more step')}" if steps[1:] else "")
