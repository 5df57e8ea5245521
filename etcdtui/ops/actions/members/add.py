"""Adds members and promotes learners."""

from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import task
from etcdtui.model.state.membership import joining_flags, member_by_urls, predict_add
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.actions.members.checks import refusal
from etcdtui.ops.actions.members.host_setup import with_host_setup
from etcdtui.ops.actions.members.new_hosts import available_names, choose_nodes
from etcdtui.ops.actions.members.pods import DisruptionBudget
from etcdtui.ops.engine.action import Action, Goal, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.shared.ca_key import ca_key_option
from etcdtui.ops.shared.interrupted.reviewed_inputs import same_host
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shortcuts import shortcut
from etcdtui.providers.base import is_managed
from etcdtui.providers.capabilities import has_hosts
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Option


def plan_add_member(request: Request) -> Plan:
    """Plan adding a member on a new node. If peer URLs are given, no node is prepared."""
    state = request.state
    members_steps.require_known_members(state)
    learner = not AddOptions.of(request).voter
    if learner and (reason := members_steps.why_learners_unsupported(state)):
        raise UsageError(reason, f"add a voter: {Option('voter')}")
    peer_urls = AddOptions.of(request).peer_urls
    if peer_urls and AddOptions.of(request).node:
        raise UsageError(
            f"{Option('node')} cannot be used with {Option('peer_urls')}", "leave one of them out"
        )
    if peer_urls:
        return _add_without_node(
            request, members_steps.split_urls(peer_urls, str(Option("peer_urls"))), learner
        )
    if not is_managed(request.provider):
        raise UsageError(
            f"{sanitize(request.provider.name)}: {request.provider.kind} providers cannot prepare nodes",
            f"start etcd manually and pass its peer URL with {Option('peer_urls')}",
        )
    new_node = _new_node(request)
    budget = DisruptionBudget(request.provider)
    joins = members_steps.join_steps(
        request.provider, new_node, learner=learner, most=members_steps.max_learners(request)
    )
    what = f"{sanitize(new_node.name)} as a {'member' if learner else 'voter'}"
    what += f" named {sanitize(new_node.member)}" if new_node.member else ""
    plan = make_plan(
        request,
        ADD_MEMBER.id,
        f"add {what}",
        (*budget.around_addition(len(state.voters), joins), compare_step(joined=True)),
        (
            *members_steps.join_notes(state, [new_node], learner=learner),
            _undo_sentence(learner),
            *budget.remarks(len(state.voters) + 1),
        ),
        (),
        dangerous=not learner,
        closing=f"Added {what}",
    )
    return with_host_setup(request, plan)


def _new_node(request: Request) -> NewNode:
    """Return the requested node, or the next available node. Raises UsageError or ProviderError."""
    options = AddOptions.of(request)
    provider = request.provider
    if (options.node or options.name) and provider.host_access is None:
        raise UsageError(
            f"{sanitize(provider.name)}: nodes and members are named automatically",
            f"leave out {Option('node')} and {Option('name')}, "
            f"or start etcd manually and pass its {Option('peer_urls')}",
        )
    if options.name:
        _check_name(request.state, options.name)
    (new_node,) = choose_nodes(request, options.node, 1)
    return replace(new_node, member=options.name or new_node.member)


def _check_name(state: ClusterState, name: str) -> None:
    if not name.isprintable() or set(name) & set("=, /\"'"):
        raise UsageError(
            f"{Option('name')}: {sanitize(name, 40)!r} is not allowed in --initial-cluster",
            "use letters and digits",
        )
    if name in {member.name for member in state.members}:
        raise UsageError(
            f"{Option('name')}: a member {sanitize(name, 40)} already exists", "choose another name"
        )


def _add_without_node(request: Request, urls: tuple[str, ...], learner: bool) -> Plan:
    """Plan adding a member that the operator starts manually, using the flags shown in the review."""
    state = request.state
    max_learners = members_steps.max_learners(request)
    if member_by_urls(state.members, urls) is not None:
        raise CannotPlan(refusal(predict_add(state, learner=learner, peer_urls=urls)))
    taken = {member.name for member in state.members}
    free_name = next(f"n{n}" for n in range(1, len(taken) + 2) if f"n{n}" not in taken)
    name = AddOptions.of(request).name or free_name
    _check_name(state, name)
    flags = joining_flags(state.members, name, urls)
    instructions = (
        task(f"start etcd on the new host with: {flags}"),
        task("its data directory must be empty" + ("; once it is in sync, promote it" if learner else "")),
        "once it is a healthy member, list only this member in its --initial-cluster: "
        "if it loses its data, it then exits instead of voting without the entries it had acknowledged",
    )
    what = f"{sanitize(name)} as a {'learner' if learner else 'voter'}"
    return make_plan(
        request,
        ADD_MEMBER.id,
        f"add {what}",
        tuple(members_steps.add_steps(name, urls, learner=learner, by_hand=True, most=max_learners)),
        (*members_steps.join_notes(state, [], learner=learner, voters=0 if learner else 1), *instructions),
        (),
        dangerous=not learner,
        closing=f"Added {what}",
    )


def _undo_sentence(learner: bool) -> str:
    if learner:
        return "an interrupted plan can be resumed or undone"
    return "once added, the member must be started: undoing needs a quorum that includes it"


class AddOptions(Options):
    node = option(
        "Host",
        Kind.CHOICE,
        "any host that ssh can reach; empty: the next free one",
        choices=available_names,
        offered=has_hosts,
        flag_help="set up the member on this host: an ssh alias or [user@]host[:port]. It is added to the "
        "profile (default: the profile's next host without a member)",
    )
    voter = option(
        "Add as voter",
        Kind.BOOL,
        "skip the learner phase; needed for etcd 3.3 and 3.6.0 to 3.6.3",
        proposal=lambda request: not members_steps.learners(request.state),
        flag_help="add the member as a voter at once, without the learner phase. etcd 3.3 and 3.6.0 to "
        "3.6.3 need this",
    )
    peer_urls = option(
        "Peer URLs",
        Kind.TEXT,
        "only for an etcd that you start yourself",
        flag_help="only register a member with these peer URLs. You then start its etcd yourself",
    )
    name = option(
        "Name",
        Kind.TEXT,
        "member name (--name); empty: derived from the existing members",
        offered=has_hosts,
        flag_help="give the member this name (default: derived from the names of the others)",
    )
    ca_key = ca_key_option(offered=has_hosts)


ADD_MEMBER = Action(
    **shortcut("add-member"),
    help="Add a member on a new node as a learner and promote it once it is in sync",
    examples=("add-member prod", "add-member prod --node etcd-e --name m5"),
    scope=Scope.CLUSTER,
    plan=plan_add_member,
    fields=AddOptions.fields,
    group="members",
    adds_members=True,
    goal=Goal.NEW_MEMBER,
    pinned_options=same_host,
)


def plan_promote(request: Request) -> Plan:
    """Plan waiting until a learner is in sync and then promoting it."""
    members_steps.require_known_members(request.state)
    row, member = members_steps.member_row(request.row, "promoting")
    name = sanitize(row.name)
    if not member.is_learner:
        raise AlreadyDone(f"{name} is already a voter")
    who = members_steps.member_ref(row, member)
    wait, promote = members_steps.promote_steps(name, who)
    steps = (
        replace(wait, guards=promote.guards),
        promote,
        members_steps.joined_step(name, who),
        *(members_steps.require_data_steps(request.provider, row.node.name, who) if row.node else ()),
    )
    voters = 1 + sum(not m.is_learner for m in request.state.members)
    consequences = (
        members_steps.size_note(voters),
        f"{name} will vote and serve linearizable reads and writes",
        "to make it a learner again, it must be removed and added again",
    )
    return make_plan(
        request, PROMOTE.id, f"promote {name}", steps, consequences, (row,), closing=f"Promoted {name}"
    )


PROMOTE = Action(
    **shortcut("promote"),
    help="Make a learner a voter once it is in sync with the leader",
    examples=("promote m5 prod",),
    scope=Scope.NODE,
    plan=plan_promote,
    group="members",
)
