"""Scale a cluster to a given number of voters."""

from collections.abc import Iterable
from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.members import pod_plans as membership_plans
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.actions.members.checks import find
from etcdtui.ops.actions.members.host_setup import with_host_setup
from etcdtui.ops.actions.members.new_hosts import choose_nodes
from etcdtui.ops.actions.members.steps import ScaleOptions, ScalingSteps, join_names
from etcdtui.ops.arguments.members import (
    AddMember,
    PrepareNode,
    PromoteMember,
    QuorumAfterChange,
    RemoveMember,
    VotersAsPlanned,
)
from etcdtui.ops.engine.action import Action, Reach, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling.checks import is_healthy
from etcdtui.ops.shortcuts import shortcut
from etcdtui.suggestions import Command, Option


def _with_voter_count_guards(state: ClusterState, steps: Iterable[Step]) -> tuple[Step, ...]:
    """Require before each membership change that the voter count still matches the plan."""
    voters = len(state.voters)
    votes = {row.member_id for row in state.voters}
    out = []
    for step in steps:
        if change := next((guard for guard in step.guards if isinstance(guard, QuorumAfterChange)), None):
            counted = VotersAsPlanned(**change.ref, change=change.change, voters=voters)
            step = replace(step, guards=(counted, *step.guards))
        match step.args:
            case PromoteMember() | AddMember(learner=False):
                voters += 1
            case RemoveMember() as removal:
                leaves = find(removal, state.members)
                if leaves is not None and leaves.id in votes:
                    voters -= 1
        out.append(step)
    return tuple(out)


MAX_VOTERS = 9
"""Upper limit for scaling. More voters slow down writes for little gain in fault tolerance; etcd recommends
at most seven.
"""


def plan_scale(request: Request) -> Plan:
    """Plan to add or remove voters one at a time, waiting for a healthy cluster before each change."""
    state = request.state
    members_steps.require_known_members(state)
    planner = planner_for(request.provider)
    if ScaleOptions.of(request).delete_data and not planner.has_volumes:
        raise UsageError(
            f"{Option('delete_data')}: this provider archives the data of removed nodes", "omit it"
        )
    wanted = _requested_voters(request)
    now = len(state.voters)
    if ScaleOptions.of(request).node and (wanted < now or request.provider.host_access is None):
        raise UsageError(f"{Option('node')} is only for the new members of a cluster on hosts", "omit it")
    if planner.has_ordinals:
        return _plan(request, wanted, membership_plans.scale(request, wanted))
    if wanted == now:
        raise AlreadyDone(f"{sanitize(state.name)} has {plural(now, 'voter')} already")
    if wanted > now:
        return with_host_setup(request, _plan(request, wanted, _grow(request, wanted, wanted - now)))
    return _plan(request, wanted, _shrink(request, wanted, now - wanted))


def _plan(request: Request, wanted: int, scaling: ScalingSteps) -> Plan:
    size = plural(wanted, "voter")
    steps = _with_voter_count_guards(request.state, scaling.steps)
    if scaling.added and scaling.removed:
        added, removed = join_names(scaling.added), join_names(scaling.removed)
        title = f"scale to {size}: add {added}, remove {removed}"
        closing = f"Scaled to {size}: added {added}, removed {removed}"
    elif names := join_names(scaling.added):
        title = f"grow to {size}: add {names}"
        closing = f"Grew to {size}: added {names}"
    elif names := join_names(scaling.removed):
        title = f"shrink to {size}: remove {names}"
        closing = f"Shrank to {size}: removed {names}"
    else:
        title = f"stay at {size}: {steps[0].title}"
        closing = f"Stayed at {size}: {steps[0].title}"
    return make_plan(
        request,
        SCALE.id,
        title,
        steps,
        scaling.notes,
        scaling.rows,
        dangerous=scaling.dangerous,
        closing=closing,
    )


def _requested_voters(request: Request) -> int:
    wanted = ScaleOptions.of(request).voters or 0
    if wanted not in range(1, MAX_VOTERS + 1):
        raise UsageError(f"{Option('voters')}: expected a number from 1 to {MAX_VOTERS}", "1, 3, 5 or 7")
    return wanted


def _grow(request: Request, wanted: int, count: int) -> ScalingSteps:
    provider = request.provider
    state = request.state
    typed = _hosts_to_add(request)
    try:
        new_nodes = choose_nodes(request, typed, count)
    except ProviderError as error:
        former = join_names(r.node.name for r in state.rows if r.member is None and r.node is not None)
        if typed or not former:
            raise
        replace_node = Command.action("replace-member", "NODE")
        hint = f"replace each with {replace_node}, which archives its data and adds it again"
        raise CannotPlan(f"{error.message}. Former members still have data: {former}", hint) from None
    learner = members_steps.learners(state)
    max_learners = members_steps.max_learners(request)
    steps: list[Step] = []
    holds = members_steps.join_holds(len(state.voters), wanted, learner=learner)
    for new_node, hold in zip(new_nodes, holds, strict=True):
        steps += members_steps.join_steps(provider, new_node, learner=learner, most=max_learners, hold=hold)
    steps.append(compare_step(joined=True))
    notes = (*members_steps.join_notes(state, new_nodes, learner=learner), members_steps.ONE_AT_A_TIME)
    return ScalingSteps(steps, notes, added=[new_node.name for new_node in new_nodes], dangerous=not learner)


def _hosts_to_add(request: Request) -> str:
    """Return the hosts that were named. If an interrupted plan is planned again, some may have joined."""
    typed = ScaleOptions.of(request).node
    prepared = [prepare.node for prepare in all_args(request.reviewed, PrepareNode)]
    joined = {row.node.name for row in request.state.voters if row.node}
    if typed and joined.intersection(prepared):
        # The session has all of these hosts, so that their names are enough.
        return ",".join(dict.fromkeys(name for name in prepared if name not in joined))
    return typed


def _shrink(request: Request, wanted: int, count: int) -> ScalingSteps:
    provider = request.provider
    state = request.state
    going = members_steps.select_for_removal(state, count, request.leaving)
    exclude = members_steps.unhealthy_among(state, (member.id for _, member in going))
    steps: list[Step] = []
    for row, member in going:
        steps += members_steps.removal_steps(provider, state, row, member, exclude)
    rows = tuple(row for row, _ in going)
    notes = (
        members_steps.size_note(wanted),
        f"removed: {join_names(_reason(state, row) for row in rows)}",
        *(note for row in rows for note in members_steps.node_fate(provider, row)),
    )
    return ScalingSteps(steps, notes, removed=[row.name for row in rows], rows=rows, dangerous=True)


def _reason(state: ClusterState, row: EndpointRow) -> str:
    if not is_healthy(state, row):
        return f"{row.name} ({row.state})"
    return f"{row.name} ({'leads' if row.member_id == state.leader_id else 'newest'})"


SCALE = Action(
    **shortcut("scale"),
    help="Add or remove members, one at a time, until the cluster has this number of voters",
    examples=("scale 5 prod", "scale 3 prod --node n2,n3"),
    scope=Scope.CLUSTER,
    plan=plan_scale,
    fields=ScaleOptions.fields,
    group="members",
    reach=Reach.ALL_HOSTS,
    adds_members=True,
)
