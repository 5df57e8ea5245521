"""The preconditions that protect the only copy of the data, after a cluster has lost it."""

from etcdtui.model.notes import warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import UpdatePeerUrls
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import ArchiveData, CopyData
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment, required
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.ops.shared.checks.archived_data import unread_operations
from etcdtui.providers.capabilities import has_member_scripts

_ENDANGERS_DATA = Trait.SAVES_SNAPSHOT | Trait.STARTS | Trait.MAY_RESTART | Trait.CHANGES_MEMBERS
"""Once a node starts, the leader can overwrite its data, and the start script of a pod can delete it."""


def depends_on_data(plan: Plan) -> bool:
    """Return whether a plan can do harm if the cluster has lost its data."""
    # In the middle of a rebuild, `check_writes_kept` protects the data instead.
    is_own = Purpose.CREATES_CLUSTER in plan.purpose or plan.is_mid_rebuild
    return not is_own and any(
        s.has(_ENDANGERS_DATA) or isinstance(s.args, (UpdatePeerUrls, ArchiveData)) for s in plan.steps
    )


def check_only_copy(facts: Facts) -> Answers:
    """Refuse a plan that would make `ClusterState.data_loss` permanent."""
    plan = facts.plan
    loss = facts.state.data_loss
    if loss is None or not depends_on_data(plan):
        return
    if facts.moment is Moment.STEP and not _may_delete_data_again(facts):
        return

    if loss.keeper:
        sources = {step.node for step in plan.steps if isinstance(step.args, (CopyData, SaveStoppedNode))}
        is_harmful = sources != {loss.keeper}
    else:
        founds_empty = loss.current is None and plan.has(Trait.STARTS)
        is_harmful = not plan.rebuilds and (founds_empty or plan.has(Trait.SAVES_SNAPSHOT))

    if is_harmful:
        way = f"recover the quorum from {sanitize(loss.keeper)}" if loss.keeper else "restore a snapshot"
        yield Refusal(f"{loss.sentence()}; {way}", Lift.DATA_LOSS)


def _may_delete_data_again(facts: Facts) -> bool:
    """Return whether the next step restarts a pod whose script can delete its data."""
    return facts.plan.restarts_with_data(facts.steps[0]) and has_member_scripts(facts.provider)


def check_records_readable(facts: Facts) -> Answers:
    """Refuse a plan whose data checks had to do without the records of the cluster's earlier data.

    A warning is enough for a snapshot, and while all voters respond and can be compared with each other.
    """
    if not depends_on_data(facts.plan):
        return
    yield from _check_operations_read(facts)
    if not facts.unreadable_records:
        return

    text = sanitize("; ".join(facts.unreadable_records))
    voters = facts.state.voters
    all_respond = bool(voters) and all(row.reading.answered for row in voters)
    if all_respond or all(step.has(Trait.SAVES_SNAPSHOT) for step in facts.steps):
        yield warning(text)
    else:
        yield Refusal(text, Lift.WAIVER)


def _check_operations_read(facts: Facts) -> Answers:
    """Without a leader, the newest data may be in the archives of an operation that only its record shows."""
    state = facts.state
    if state.leader_id is not None or (unread := unread_operations(facts.provider, state)) is None:
        return

    question = unread.about("whether an operation is unfinished")
    if unread.has_failed:
        yield required(question)
    for node in nodes_at_stake(facts.steps, Stake.START, state):
        yield Assurance(Stake.START, node, question)
