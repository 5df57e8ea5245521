"""Removes and replaces members."""

import time
from collections.abc import Iterable, Sequence
from dataclasses import replace

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Node, RunState
from etcdtui.model.notes import Note, routine, task, warning
from etcdtui.model.state.quorum import is_healthy_voter, transferee
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.actions.members import pods
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.actions.members.host_setup import with_host_setup
from etcdtui.ops.actions.members.new_hosts import available_names, choose_nodes, drop_host_steps
from etcdtui.ops.actions.members.pod_plans import new_member_on, replacement_steps
from etcdtui.ops.arguments.members import (
    ArchiveOldData,
    HoldsNoVote,
    OfMember,
    PrepareNode,
    StartDependencies,
)
from etcdtui.ops.arguments.nodes import NodeRunState
from etcdtui.ops.engine.action import Action, Goal, Kind, Options, Reach, Request, Scope, make_plan, option
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.ca_key import ca_key_option
from etcdtui.ops.shared.containers import leave_replacement
from etcdtui.ops.shared.maintenance.compare import compare_others_step, compare_step
from etcdtui.ops.shared.maintenance.steps import disarm_step
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling.checks import is_healthy
from etcdtui.ops.shortcuts import shortcut
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import has_hosts, on_hosts, provisioning_of
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Command, Option


def plan_remove_member(request: Request) -> Plan:
    """Plan removing a member and its node. A node without a member is only decommissioned."""
    row = request.row
    provider = request.provider
    if row is not None and row.member is None and row.node is not None:
        return _remove_node(request, row, row.node)
    row, member = members_steps.member_row(row, "removing")
    members_steps.require_known_members(request.state)
    if row.node is not None:
        pods.require_removable(provider, row.node.name)
    remaining = _remaining_voters(request.state, row, member)
    steps = members_steps.removal_steps(provider, request.state, row, member)
    budget = pods.DisruptionBudget(provider)
    if not member.is_learner:
        steps = budget.around_removal(remaining + 1, steps)
    consequences: tuple[Note | str, ...] = (
        *([] if member.is_learner else [members_steps.size_note(remaining)]),
        *_removal_sentences(provider, request.state, row, member),
        *budget.remarks(remaining),
        *_control_plane_tasks(provider, request.state, row, member),
    )
    return _removal_plan(request, row, steps, consequences)


def _removal_plan(request: Request, row: EndpointRow, steps: list[Step], notes: Iterable[Note | str]) -> Plan:
    title = f"remove {sanitize(row.name)}"
    closing = f"Removed {sanitize(row.name)}"
    return make_plan(
        request, REMOVE_MEMBER.id, title, tuple(steps), notes, (row,), dangerous=True, closing=closing
    )


def _control_plane_tasks(
    provider: Provider, state: ClusterState, row: EndpointRow, member: Member
) -> list[Note]:
    """Return the tasks that remove the member's node from Kubernetes and replace it."""
    if provider.control_planes is None or not member.name:
        return []
    dependents = read_dependents(provider, [node.name for node in state.nodes if not node.unreachable])
    on_node = [dependent for dependent in dependents.known if row.node and dependent.node == row.node.name]
    others = sorted(
        (d for d in dependents.known if d not in on_node), key=lambda dependent: not dependent.is_ready
    )
    if not others or (row.node and not row.node.unreachable and not on_node):
        return dependents.warnings()
    tasks = provider.control_planes.tasks_after_removal(others[0].node, [member.name])
    return [*dependents.warnings(), *map(task, tasks)]


def plan_membership_only(request: Request) -> Plan:
    """Plan removing a member while leaving its node untouched."""
    row, member = members_steps.member_row(request.row, "removing")
    members_steps.require_known_members(request.state)
    consequences = (members_steps.size_note(_remaining_voters(request.state, row, member)),)
    return _removal_plan(request, row, members_steps.remove_steps(request.state, row, member), consequences)


def _remaining_voters(state: ClusterState, row: EndpointRow, member: Member) -> int:
    """Return the number of voters left after the removal. Raises CannotPlan if none would be left."""
    remaining = sum(not m.is_learner and m.id != member.id for m in state.members)
    if not remaining:
        raise CannotPlan(f"{sanitize(row.name)} is the last voter and cannot be removed")
    return remaining


def _remove_node(request: Request, row: EndpointRow, node: Node) -> Plan:
    """Plan decommissioning a node that has no member, for example after an interrupted removal."""
    members_steps.require_known_members(request.state)
    name = sanitize(node.name)
    if not is_managed(request.provider):
        raise UsageError(f"{name}: no member of this cluster runs there, so nothing can be removed")
    who = OfMember(row.member_id, node.peer_urls, node.name)
    return make_plan(
        request,
        REMOVE_MEMBER.id,
        f"decommission {name}",
        (members_steps.decommission_step(request.provider, node.name, who),),
        (f"no member of this cluster runs on {name}: the membership does not change",),
        (),
        closing=f"Decommissioned {name}",
    )


def _removal_sentences(
    provider: Provider, state: ClusterState, row: EndpointRow, member: Member
) -> tuple[Note | str, ...]:
    """Return the consequences of a removal for leadership and for the member's node."""
    name = sanitize(row.name)
    consequences = list[Note | str]()
    target = transferee(state)
    if member.id == state.leader_id:
        consequences.append(
            f"{name} is the leader: leadership is transferred to {sanitize(target.name)} first"
            if target is not None
            else f"{name} is the leader and no other voter can take over"
        )
    consequences.append(routine(f"{name} can rejoin only as a new member with an empty data directory"))
    consequences += members_steps.node_fate(provider, row)
    return tuple(consequences)


REMOVE_MEMBER = Action(
    **shortcut("remove-member"),
    help="Remove a member, stop its node and archive its data",
    examples=("remove-member n3 prod",),
    scope=Scope.NODE,
    plan=plan_remove_member,
    group="members",
    goal=Goal.MEMBERSHIP,
)


def plan_replace_member(request: Request) -> Plan:
    """Plan removing the member, archiving its data and adding a new member on its node or on another host."""
    plan = with_host_setup(request, _plan_replacement(request))
    row = request.row
    if row is None or row.member is None or not ReplaceOptions.of(request).diverged:
        return plan
    # The new member copies the leader's data, so the remaining members must agree with each other.
    first = replace(compare_others_step(row), guards=plan.steps[0].guards)
    corrupt = any(alarm.kind == "CORRUPT" for alarm in request.state.alarms or ())
    return replace(plan, steps=(first, *plan.steps, *([disarm_step("CORRUPT", None)] if corrupt else [])))


def _plan_replacement(request: Request) -> Plan:
    provider = request.provider
    state = request.state
    if _is_move(request):
        return _plan_move(request)
    _require_other_voter(state, request.row)
    if request.row is not None and request.row.member is None and request.row.node is not None:
        return _replace_former_member(request, request.row, request.row.node)
    row, member = members_steps.member_row(request.row, "replacing")
    members_steps.require_known_members(state)
    name = sanitize(row.name)
    node = row.node
    # Most pods cannot be stopped first, and a replacement is the only way to give one a new volume.
    needed = ReplaceOptions.of(request).diverged or planner_for(provider).has_volumes
    if is_healthy(state, row) and not needed:
        hint = f"if its data has diverged, use {Option('diverged')}; otherwise stop it first"
        if has_hosts(provider):
            hint = f"to move it, name a host in {Option('node')}; {hint}"
        raise CannotPlan(f"{name} is healthy and does not need to be replaced", hint)
    if (
        (node is None or node.run_state is RunState.FAILED)
        and provider.host_access is not None
        and (blank := provider.host_access.blank_node(member.peer_urls))
    ):
        return _replace_on_blank_host(request, row, member, replace(blank, member=member.name))
    if node is None or not node.client_urls:
        hint = f"name another host in {Option('node')}" if has_hosts(provider) else ""
        raise UsageError(
            f"{name}: its node is not managed by this profile", hint or "remove it, and add another member"
        )
    if planner_for(provider).is_out_of_reach(node):
        instead = f"name another host in {Option('node')}" if has_hosts(provider) else "use remove-member"
        raise UsageError(
            f"{name}: the state of {sanitize(node.name)} is unknown{node_detail(node)}",
            f"make it reachable again; if it is lost, {instead}",
        )
    leave_replacement(request, row)
    new_node = NewNode(node.name, (node.peer_urls or member.peer_urls)[0], node.client_urls[0])
    if planner_for(provider).has_volumes:
        url = (*member.peer_urls, new_node.peer_url)[0]
        return _replace_with_volume(request, row, replace(new_node, peer_url=url))
    removal = members_steps.remove_steps(state, row, member)
    dependency_steps = attempt(lambda: _dependency_steps(provider, node, removal[0]))
    steps = (
        *(() if isinstance(dependency_steps, Unknown) else dependency_steps),
        *removal,
        *planner_for(provider).stop_removed(row),
        _archive_step(provider, node, members_steps.member_ref(row, member)),
        *members_steps.join_steps(provider, new_node, learner=members_steps.learners(state)),
    )
    consequences: list[Note | str] = [
        _replacement_sentence(state, row, member),
        f"its data is archived; the new member on {sanitize(node.name)} copies everything from the leader",
    ]
    if isinstance(dependency_steps, Unknown):
        text = f"not checked: whether a unit that etcd requires has failed ({dependency_steps.reason})"
        consequences.append(warning(sanitize(text, 500)))
    if reason := members_steps.why_learners_unsupported(state):
        consequences.append(warning(f"{reason}: the new member is a voter before it has caught up"))
    return _replacement_plan(request, row, steps, consequences)


def _replacement_plan(
    request: Request, row: EndpointRow, steps: Sequence[Step], notes: Iterable[Note | str]
) -> Plan:
    title = f"replace {sanitize(row.name)}"
    closing = f"Replaced {sanitize(row.name)}"
    steps = (*steps, compare_step(joined=True))
    return make_plan(request, REPLACE_MEMBER.id, title, steps, notes, (row,), dangerous=True, closing=closing)


def _is_move(request: Request) -> bool:
    """Return whether the operator has named a host, and not the member's own."""
    typed = ReplaceOptions.of(request).node
    node = request.row.node if request.row else None
    return bool(typed) and not (node is not None and node.is_named(typed))


def _plan_move(request: Request) -> Plan:
    """Plan a replacement on another host. Only a healthy voter stays until its successor votes."""
    provider = request.provider
    state = request.state
    row, member = members_steps.member_row(request.row, "moving")
    members_steps.require_known_members(state)
    name = sanitize(row.name)
    options = ReplaceOptions.of(request)
    learner = members_steps.learners(state)
    # If another tool runs the member, its refusal comes before any complaint about the new host.
    retirement = members_steps.retirement_steps(provider, row, member)

    new_node = _joined_successor(request)
    joins = []
    if new_node is None:
        (new_node,) = choose_nodes(request, options.node, 1)
        joins = members_steps.join_steps(provider, new_node, learner=learner, leaving=[member.id])
    joins.append(compare_step(joined=True))
    successor = sanitize(new_node.name)

    removal = members_steps.remove_steps(state, row, member)
    if is_healthy(state, row) and not (member.is_learner or options.diverged):
        # After the removal, an undo would only take the new member away as well.
        steps = [*joins, *removal[:-1], replace(removal[-1], final=True)]
        order = f"{successor} joins first, and {name} is removed once {successor} is a healthy voter"
    else:
        steps = [*removal, *joins]
        order = _replacement_sentence(state, row, member)
    # The old host comes last, so that a broken disk there cannot keep the new member from joining.
    steps += retirement
    steps += drop_host_steps(provider, row.node.name) if row.node else ()

    old_urls = sanitize(", ".join(member.client_urls)) or name
    endpoints = f"replace {old_urls} with {new_node.client_url} in the endpoints of your clients"
    notes = [
        order,
        f"{successor}: peer URL {new_node.peer_url}, client URL {new_node.client_url}",
        *members_steps.joining_notes(state, learner=learner),
        *_removal_sentences(provider, state, row, member),
        task(endpoints),
        *_control_plane_tasks(provider, state, row, member),
    ]
    if len(state.voters) == 1:
        notes.append(warning(f"clients that know only {old_urls} lose the cluster when {name} is removed"))
    title, closing = f"move {name} to {successor}", f"Moved {name} to {successor}"
    return make_plan(
        request, REPLACE_MEMBER.id, title, tuple(steps), notes, (row,), dangerous=True, closing=closing
    )


def _joined_successor(request: Request) -> NewNode | None:
    """If an interrupted move is planned again, return the node that it has made a healthy voter."""
    for prepare in all_args(request.reviewed, PrepareNode):
        row = request.state.row_of_node(prepare.node)
        if row is not None and row.member_id == prepare.member and is_healthy_voter(request.state, row):
            return NewNode(prepare.node, prepare.peer_url, prepare.client_url)
    return None


def _replace_on_blank_host(request: Request, row: EndpointRow, member: Member, new_node: NewNode) -> Plan:
    """Plan replacing a member whose host was reinstalled."""
    state = request.state
    joins = members_steps.join_steps(request.provider, new_node, learner=members_steps.learners(state))
    steps = (*members_steps.remove_steps(state, row, member), *joins)
    consequences = [
        _replacement_sentence(state, row, member),
        f"{sanitize(new_node.name)} has no etcd, and is set up like the other hosts",
    ]
    if copies := on_hosts(request.provider).unused_copies(new_node.name):
        consequences.append(f"the data in {name_list(copies)} stays as it is, and is not used")
    return _replacement_plan(request, row, steps, consequences)


def _require_other_voter(state: ClusterState, row: EndpointRow | None) -> None:
    """Raise CannotPlan if no other voter is known, from which a replacement could copy the data."""
    rows = state.voters if state.members_known else state.rows
    if row is not None and [other.key for other in rows] == [row.key]:
        only = "voter" if state.members_known else "known member"
        raise CannotPlan(
            f"{sanitize(row.name)} is the only {only}, so a replacement has no member to copy the data from",
            f"if its data is damaged, use {Command('salvage')}, "
            f"or {Command.action('restore', snapshot='SNAPSHOT')}",
        )


def _replacement_sentence(state: ClusterState, row: EndpointRow, member: Member) -> str:
    remaining = plural(_remaining_voters(state, row, member), "voter")
    return (
        f"{sanitize(row.name)} is removed first: the cluster has {remaining} until the new member catches up"
    )


def _dependency_steps(provider: Provider, node: Node, removal: Step) -> list[Step]:
    """Start the failed units that etcd requires, so that the plan fails before it removes the member."""
    if provider.host_access is None or not node.run_state.has_ended:
        return []
    if (start := provider.host_access.plan_start_dependencies(node.name)) is None:
        return []
    title = f"start the failed units that etcd requires on {sanitize(node.name)}"
    return [replace(Step.of(StartDependencies(node.name), title, start), guards=removal.guards)]


def _archive_step(provider: Provider, node: Node, who: OfMember) -> Step:
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    return Step.of(
        ArchiveOldData(node.name, stamp),
        f"archive the data of {sanitize(node.name)}",
        members_steps.plan_or(
            lambda: provisioning_of(provider).plan_archive_old_data(node.name, stamp), "archive its data"
        ),
        guards=(HoldsNoVote(**who.ref),),
        verify=NodeRunState(node.name, states=("stopped", "failed")),
        verify_timeout=members_steps.CHANGE_TIMEOUT,
    )


def _replace_former_member(request: Request, row: EndpointRow, node: Node) -> Plan:
    """Plan adding a new member on a node that came back after a recovery had removed its member."""
    provider = request.provider
    state = request.state
    name = sanitize(node.name)
    members_steps.require_known_members(state)
    if planner_for(provider).is_out_of_reach(node):
        raise UsageError(f"{name}: its state is unknown{node_detail(node)}", "make it reachable again")
    if not node.peer_urls or not node.client_urls:
        # This happens on a host that has just come back.
        raise UsageError(
            f"{name}: the URLs of its etcd are not known yet",
            f"try again, or use {Command.action('scale', voters=len(state.voters) + 1)}",
        )
    if planner_for(provider).has_volumes:
        return _replace_with_volume(request, row, new_member_on(state, node))
    leave_replacement(request, row)
    new_node = NewNode(node.name, node.peer_urls[0], node.client_urls[0])
    steps = (
        *planner_for(provider).stop_removed(row),
        _archive_step(provider, node, OfMember(None, node.peer_urls, node.name)),
        *members_steps.join_steps(provider, new_node, learner=members_steps.learners(state)),
    )
    consequences = (
        f"{name} belongs to no member of this cluster: its data is archived, and a new member is added there",
        members_steps.size_note(len(state.voters) + 1),
    )
    return _replacement_plan(request, row, steps, consequences)


def _replace_with_volume(request: Request, row: EndpointRow, new_node: NewNode) -> Plan:
    """Plan replacing a pod's volume and its member, which may have been removed already."""
    state = request.state
    member = row.member
    remaining = _remaining_voters(state, row, member) if member else len(state.voters)
    consequences = (
        _replacement_sentence(state, row, member) if member else members_steps.size_note(remaining + 1),
        f"the PVC of {sanitize(new_node.name)} will be deleted; the new member copies "
        "everything from the leader",
        *(
            [f"pod {sanitize(new_node.name)} is then force-deleted, and moves to another machine"]
            if row.node is not None and row.node.unreachable
            else []
        ),
    )
    return _replacement_plan(request, row, replacement_steps(request, row, new_node, remaining), consequences)


def _locate_replaced(request: Request) -> bool:
    """See `Action.locate`."""
    hosts, row = request.provider.host_access, request.row
    if hosts is None or row is None or row.node is None or row.node.remembered_at is None:
        return False
    return hosts.locate_replaced(request.state, row)


class ReplaceOptions(Options):
    node = option(
        "New host",
        Kind.CHOICE,
        "any host that ssh can reach; empty: the member's own",
        choices=available_names,
        offered=has_hosts,
        flag_help="move the member to this host: an ssh alias or [user@]host[:port]. It takes the old "
        "host's place in the profile",
    )
    diverged = option(
        "Its data has diverged",
        Kind.BOOL,
        "replace it although it responds, and disarm a CORRUPT alarm afterwards",
        in_form=False,
        flag_help="replace a member that responds but has wrong data, and disarm a CORRUPT alarm afterwards",
    )
    ca_key = ca_key_option(offered=has_hosts, in_form=False)


REPLACE_MEMBER = Action(
    **shortcut("replace-member"),
    help="Replace a failed member, or move a member to another host; data is archived, but a PVC is deleted",
    examples=("replace-member n3 prod", "replace-member n3 prod --node n4"),
    scope=Scope.NODE,
    plan=plan_replace_member,
    locate=_locate_replaced,
    fields=ReplaceOptions.fields,
    has_options_for=lambda provider, _row: has_hosts(provider),
    group="members",
    is_for_down_node=True,
    reach=Reach.OWN_HOST | Reach.ALL_RECORDS,
    takes_old_member=True,
    takes_foreign_pod=True,
    adds_members=True,
    goal=Goal.MEMBERSHIP,
)
