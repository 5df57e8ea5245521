"""The preconditions for the quorum and the nodes, which hold however few of a plan's steps are left."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list
from etcdtui.ops.arguments.base import CheckArgs, Trait
from etcdtui.ops.arguments.nodes import QuorumAfterLoss, StopAll, StopNode
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import NoQuorum, QuorumLost, SalvageNeeded
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.cancelling import stopped_nodes
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.engine.resume import serves_again
from etcdtui.ops.engine.safety.expectations import differences
from etcdtui.ops.engine.safety.identity import removed_by
from etcdtui.ops.engine.safety.starts import changed_starts, start_advice
from etcdtui.ops.shared.checks.quorum import quorum_after_loss
from etcdtui.ops.shared.nodes.data_checks import data_without_leader, quorum_to_elect
from etcdtui.ops.shared.nodes.steps import loss
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData, find_gap
from etcdtui.suggestions import Command


def _has_guard(plan: Plan, *kinds: type[CheckArgs]) -> bool:
    return any(isinstance(check, kinds) for step in plan.steps for check in step.guards)


def check_stops(facts: Facts) -> Answers:
    """Protect the quorum of a serving cluster against the stops that list no `QuorumAfterLoss`."""
    plan = facts.plan
    state = facts.state
    if not state.members_known or not quorum_status(state).has_quorum:
        return
    if plan.pursues(Purpose.REMOVES_CLUSTER) or _has_guard(plan, QuorumLost, SalvageNeeded, NoQuorum):
        return
    if plan.is_mid_rebuild and facts.interrupted and not serves_again(facts.interrupted.forward, state):
        # The rebuild has created this cluster, and `check_writes_kept` protects its data.
        return

    stopped = {stop.node for stop in all_args(plan.steps, StopNode)}
    if all_args(plan.steps, StopAll):
        stopped = {node.name for node in state.nodes}
    for step in plan.steps:
        for check in step.guards:
            if isinstance(check, QuorumAfterLoss):
                stopped -= set(check.nodes)

    removed = removed_by(plan.steps)
    voters = [
        (row, row.node)
        for row in state.voters
        if row.node and row.node.name in stopped and row.member_id not in removed
    ]
    if voters:
        yield quorum_after_loss(loss(voters, "stopping"), state)


def voter_data(provider: Provider, state: ClusterState) -> dict[str, StoredData]:
    """For `Facts.reader`."""
    return data_without_leader(provider, state, {})


def check_election(facts: Facts) -> Answers:
    """Refuse to start nodes that could elect a leader without all acknowledged writes."""
    plan = facts.plan
    state = facts.state
    if plan.is_mid_rebuild or plan.rebuilds or state.leader_id is not None:
        return
    # A planner orders its starts so that the newest node wins. The rest of a plan has lost that order.
    if not plan.mode.continues:
        return
    if gap := find_gap(facts.reader(voter_data), quorum_to_elect(state)):
        way = Command("start-all" if gap.can_lead else "recover-quorum")
        text = f"a leader that lacks acknowledged writes could be elected: {gap.sentence()}; use {way}"
        yield Refusal(text, Lift.DATA_LOSS)


def check_quorum_returns(facts: Facts) -> Answers:
    """Refuse a membership change at once if it would wait for a quorum that only other nodes can restore."""
    plan = facts.plan
    state = facts.state
    if plan.is_mid_rebuild or plan.has(Trait.FOUNDS) or (state.leader_id and not state.members_known):
        return

    stopped = stopped_nodes(state) - {step.node for step in plan.steps}
    started = {step.node for step in plan.steps if step.has(Trait.STARTS | Trait.JOINS)}
    may_vote = sum(
        not row.node or not row.node.run_state.has_ended or row.node.name in started for row in state.voters
    )
    if stopped and may_vote < quorum_to_elect(state):
        text = f"the membership cannot change without a quorum: start {name_list(stopped)} first"
        yield Refusal(f"{text}, with {Command('start-all')}", Lift.NEW_PLAN)


def check_starts(facts: Facts) -> Answers:
    """Refuse before a stop if the start after it would be refused, because it is not the reviewed one."""
    if facts.moment is Moment.REVIEW:
        return

    for problem in changed_starts(facts.plan, facts.steps, facts.provider):
        yield Refusal(f"{problem}: {start_advice(has_begun=facts.index > 0)}")


def check_expectations(facts: Facts) -> Answers:
    """Refuse if the member, the version or the settings of a node are not as its step expects."""
    if facts.moment is Moment.REVIEW and not facts.plan.origin:
        # They have only just been recorded.
        return

    advice = "make a new plan"
    if facts.plan.origin:
        advice = f"dismiss this plan with {Command('forget')}, and make a new one"

    # No planner can make a stale undo again, so the operator decides.
    if facts.plan.undoes and facts.plan.changed_since and facts.moment is not Moment.STEP:
        changes = "; ".join(facts.plan.changed_since)
        text = f"the cluster has changed since the undo was interrupted ({changes})"
        yield Refusal(f"{text}: {advice}", Lift.WAIVER)

    for step in facts.steps:
        for difference in differences(step, facts.state, facts.provider):
            yield replace(difference, reason=f"{difference.reason}: {advice}", subjects=(step.node,))

        edit = step.args
        if (
            isinstance(edit, Reconfigure)
            and edit.undo
            and edit.settings_paths
            and step.expects.settings is None
        ):
            text = f"later changes to the settings of {step.node} are reverted too, if there are any"
            yield Refusal(f"{text}: {advice}", Lift.WAIVER, subjects=(step.node,))
