"""Scales a StatefulSet, and replaces the member and the volume of a pod.

Pods are numbered, and only the last one can be removed. The scripts of some charts add and remove the pod's
own member.
"""

from collections.abc import Sequence
from dataclasses import replace

from msgspec import structs

from etcdtui.errors import AlreadyDone, CannotPlan
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState
from etcdtui.model.notes import Note, Notes, warning
from etcdtui.model.state.quorum import transferee
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.members import pods
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.actions.members.steps import (
    MEMBER_STABLE_PERIOD,
    ScaleOptions,
    ScalingSteps,
    join_names,
    size_note,
)
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.bootstrap import ResizeSettings
from etcdtui.ops.arguments.members import (
    HaltNode,
    HoldsNoVote,
    JoinedByScript,
    MemberGone,
    NodeDecommissioned,
    NoMember,
    OfMember,
    RemoveMember,
    ReplaceVolume,
    SetSize,
    StaysHealthy,
)
from etcdtui.ops.arguments.nodes import DataIsOlder, NodeRunState
from etcdtui.ops.arguments.rolling import OthersHealthy
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.plan import Step, wait_step
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shared.rolling import steps as rolling_steps
from etcdtui.ops.shared.rolling.checks import is_healthy
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Command

JOIN_TIMEOUT = 300.0
"""Timeout in seconds for a new pod to join. Its script may fail and restart a few times."""
REGISTRATION_TIMEOUT = 60.0
"""Timeout in seconds for a new pod to exist, in any state."""
LEAVE_TIMEOUT = 300.0
"""Timeout in seconds for a pod to terminate. Its script may use the whole grace period, and a busy kubelet
adds more delay.
"""


# -- scaling -------------------------------------------------------------------------------


def scale(request: Request, wanted: int) -> ScalingSteps:
    """Plan to make the pods with the lowest ordinals the voters, and to remove all other pods and members.

    That also finishes or reverts a ``kubectl scale``, which adds pods without members.
    """
    provider = request.provider
    state = request.state
    order = orchestrated(provider).replicas.removal_order()
    without_node = [row for row in state.rows if row.member is not None and row.node is None]
    if elsewhere := [row for row in without_node if is_healthy(state, row)]:
        raise CannotPlan(
            f"{join_names(row.name for row in elsewhere)} is healthy but has no node in this profile",
            "change the membership with add-member and remove-member",
        )

    staying = order[-wanted:]
    idle = [row for name in reversed(staying) if (row := state.row_of_node(name)) and row.member is None]
    if without_node and (idle or wanted > len(order)):
        names = join_names(row.name for row in without_node)
        first = "remove its member first" if idle else f"scale to {len(order)} first, which removes it"
        raise CannotPlan(f"{names} has no node", first)

    budget = pods.DisruptionBudget(provider)
    joins = _join_idle(request, idle, budget) if idle else ScalingSteps((), ())
    voters = len(state.voters) + len(idle)
    if wanted > len(order):
        rest = _grow(request, wanted, len(order), budget)
    elif wanted < len(order) or without_node:
        rest = _shrink(request, order[: len(order) - wanted], without_node, voters, budget)
    elif idle:
        rest = ScalingSteps((*_resized_steps(provider, wanted), compare_step(joined=True)), ())
    elif steps := budget.sized_for(wanted):
        return ScalingSteps(steps, (size_note(wanted),))
    else:
        raise AlreadyDone(f"{sanitize(state.name)} has {plural(wanted, 'node')} already")

    return ScalingSteps(
        (*joins.steps, *rest.steps),
        tuple(dict.fromkeys((size_note(wanted), *joins.notes, *rest.notes, *_size_remarks(budget, wanted)))),
        added=(*joins.added, *rest.added),
        removed=rest.removed,
        dangerous=joins.dangerous or rest.dangerous,
    )


def _join_idle(request: Request, idle: Sequence[EndpointRow], budget: pods.DisruptionBudget) -> ScalingSteps:
    """Plan a member and an empty volume for each of these pods, which exist but have no member."""
    state = request.state

    steps = list[Step]()
    for voters, row in enumerate(idle, len(state.voters)):
        node = row.node
        # A review has the guards of only the first step, and stopped pods start only in order.
        needs_own_plan = (
            node is None
            or not (node.peer_urls and node.client_urls)
            or _volume_guards(request, row, node.name)
            or (steps and node.run_state is RunState.STOPPED)
        )
        if node is None or needs_own_plan:
            hint = f"run {Command.action('replace-member', sanitize(idle[0].name))} first"
            raise CannotPlan(f"no member of this cluster runs on {join_names(r.name for r in idle)}", hint)
        steps += budget.around_addition(voters, _replacement(request, row, new_member_on(state, node)))

    names = [row.name for row in idle]
    notes = (
        f"no member runs on {join_names(names)}: each pod gets a new member and a new PVC",
        members_steps.ONE_AT_A_TIME,
        *members_steps.joining_notes(state, learner=members_steps.learners(state)),
    )
    return ScalingSteps(steps, notes, added=names, dangerous=True)


def new_member_on(state: ClusterState, node: Node) -> NewNode:
    """Return the URLs for a new member in an existing pod."""
    # A pod whose settings do not show the scheme has a URL for each.
    schemes = tuple(url.partition("/")[0] for member in state.members for url in member.peer_urls)
    url = next((url for url in node.peer_urls if url.startswith(schemes)), node.peer_urls[0])
    return NewNode(node.name, url, node.client_urls[0])


def _grow(request: Request, wanted: int, now: int, budget: pods.DisruptionBudget) -> ScalingSteps:
    provider = request.provider
    numbered = orchestrated(request.provider)
    state = request.state
    new_nodes = numbered.replicas.next_nodes(wanted - now)
    scripted = [new_node for new_node in new_nodes if numbered.replicas.registers_itself(new_node.name)]
    learner = members_steps.learners(state)
    max_learners = members_steps.max_learners(request)
    steps = list[Step]()
    comparison = compare_step(joined=True)
    holds = members_steps.join_holds(now, wanted, learner=learner and not scripted)
    for number, (new_node, hold) in enumerate(zip(new_nodes, holds, strict=True), now + 1):
        if new_node in scripted:
            joins = _scripted_join_steps(provider, new_node, number)
        elif new_node is new_nodes[-1] and learner:
            # The watch counts from the member's first answer, so the other work fits into it.
            joins = members_steps.join_steps(provider, new_node, learner=True, most=max_learners, hold=0)
            joins += [comparison, _watch_step(new_node, hold)]
        else:
            joins = members_steps.join_steps(
                provider, new_node, learner=learner, most=max_learners, hold=hold
            )
        steps += budget.around_addition(number - 1, joins)
    notes = members_steps.join_notes(state, new_nodes, learner=learner, voters=wanted - len(state.voters))
    if scripted:
        notes = ("the pods add themselves as voters",)
    steps += _resized_steps(provider, wanted)
    if comparison not in steps:
        steps.append(comparison)
    names = [new_node.name for new_node in new_nodes]
    return ScalingSteps(
        steps, (*notes, members_steps.ONE_AT_A_TIME), added=names, dangerous=bool(scripted) or not learner
    )


def _watch_step(new_node: NewNode, hold: float) -> Step:
    who = OfMember(None, (new_node.peer_url,), new_node.name)
    step = members_steps.joined_step(new_node.name, who, hold, is_new=True)
    return replace(step, title=f"check that all voters stay healthy for {hold:g} s")


def _shrink(
    request: Request,
    going: tuple[str, ...],
    without_node: list[EndpointRow],
    voters: int,
    budget: pods.DisruptionBudget,
) -> ScalingSteps:
    """Plan to remove these pods, and the members without a pod. `voters` is the count before that."""
    provider = request.provider
    numbered = orchestrated(request.provider)
    state = request.state
    rows = {row.node.name: row for row in state.rows if row.node is not None and row.node.name in going}
    nodes_by_name = {node.name: node for node in state.nodes}
    removed = {r.member_id for r in (*rows.values(), *without_node) if r.member_id is not None}
    exclude = members_steps.unhealthy_among(state, removed)
    steps: list[Step] = []
    for orphan in without_node:
        if orphan.member is not None:
            steps += members_steps.remove_steps(state, orphan, orphan.member, exclude)
            voters -= 1 if orphan.is_voter else 0

    size = len(numbered.replicas.removal_order())
    overlaps = len(going) > 1 and all(_may_linger(provider, rows.get(name)) for name in going)
    completions: list[Step] = []
    for name in going:
        size -= 1
        row = rows.get(name)
        node = nodes_by_name[name]
        if _leaves_before_member(provider, node):
            removal = _scripted_removal_steps(provider, state, row, node, size, exclude)
        elif row is not None and row.member is not None:
            removal = members_steps.removal_steps(provider, state, row, row.member, exclude)
        else:
            removal = [members_steps.decommission_step(provider, name, OfMember(None, node.peer_urls, name))]
        if overlaps:
            removal[-1], finish = _split_decommission(provider, removal[-1])
            completions.append(finish)
        if row is not None and row.is_voter:
            removal = budget.around_removal(voters, removal)
            voters -= 1
        steps += removal
        if ScaleOptions.of(request).delete_data:
            discard = pods.discard_step(provider, name, node.peer_urls, sanitize(name))
            (completions if overlaps else steps).append(discard)

    steps += [*completions, *budget.sized_for(size), *(_resized_steps(provider, size) if going else ())]
    deleted = warning("the PVCs of removed nodes will be deleted")
    notes: Notes = (
        *_order_notes(provider, [nodes_by_name[name] for name in going]),
        *([deleted] if ScaleOptions.of(request).delete_data else numbered.pods.removal_notes()),
    )
    return ScalingSteps(steps, notes, removed=(*(row.name for row in without_node), *going), dangerous=True)


def _leaves_before_member(provider: Provider, node: Node) -> bool:
    """The pod's scripts would add its member again."""
    return orchestrated(provider).replicas.registers_itself(node.name) and not node.unreachable


def _order_notes(provider: Provider, going: Sequence[Node]) -> Notes:
    if scripted := [node.name for node in going if _leaves_before_member(provider, node)]:
        text = f"the scripts of {join_names(scripted)} change the member list"
        return (f"{text}, so each of these pods is deleted before its member is known to be gone",)
    return ("pods are removed from the highest ordinal down, each after its member",) if going else ()


def _may_linger(provider: Provider, row: EndpointRow | None) -> bool:
    """Return whether the next member may be removed while this member's pod terminates.

    A pod's scripts may change the member list until it is gone, and only a forced deletion ends a lost pod.
    """
    if row is None or row.node is None or row.member is None or not row.reading.answered:
        return False
    replicas = orchestrated(provider).replicas
    return not (
        replicas.manages_members() or replicas.registers_itself(row.node.name) or row.node.unreachable
    )


def _split_decommission(provider: Provider, whole: Step) -> tuple[Step, Step]:
    """Return the steps that begin and finish a decommissioning. It has been checked as a whole."""
    replicas = orchestrated(provider).replicas
    begin = Step.of(
        structs.replace(whole.args, part="begin"),
        f"let the pod {sanitize(whole.node)} terminate",
        replicas.plan_begin_decommission(whole.node).unchecked(),
        guards=whole.guards,
    )
    finish = whole.with_fields(part="finish")
    return begin, finish.with_call(replicas.plan_finish_decommission(whole.node).unchecked())


def _resized_steps(provider: Provider, members: int) -> list[Step]:
    """Return the step that updates the member count in the node settings, if the profile defines them."""
    call = orchestrated(provider).owner.plan_resize(members)
    title = f"update the settings to {plural(members, 'member')}"
    return [Step.of(ResizeSettings(members), title, call)] if call else []


@executor(ResizeSettings)
def _resize(args: ResizeSettings, context: Context) -> Done:
    return (
        orchestrated(context.provider).owner.plan_resize(args.members) or "the profile has no node settings"
    )


def _size_remarks(budget: pods.DisruptionBudget, voters: int) -> tuple[Note | str, ...]:
    return *budget.remarks(voters), *orchestrated(budget.provider).owner.resize_notes(voters)


# -- pods whose scripts add and remove their members ---------------------------------------


def _scripted_join_steps(provider: Provider, new_node: NewNode, size: int) -> list[Step]:
    """Return the steps that grow to `size` pods and wait until the new member is a healthy voter."""
    node = new_node.name
    urls = (new_node.peer_url,)
    name = sanitize(new_node.name)
    return [
        *pods.discard_old_steps(provider, new_node),
        _wait_healthy_step(f"wait until the cluster is healthy before {name} adds itself", ()),
        Step.of(
            SetSize(size, node),
            f"scale to {plural(size, 'node')}: {name} adds its own member",
            orchestrated(provider).replicas.plan_size(size),
            guards=(OthersHealthy(), NoMember(node, urls)),
            verify=NodeRunState(node, states=("running", "starting", "failed")),
            verify_timeout=REGISTRATION_TIMEOUT,
            # Undo runs in reverse order, so the node is removed before the member. Otherwise the pod's script
            # would add the member again.
            undo=members_steps.undo_add_step(urls, node),
        ),
        replace(_joined_step(node, urls), undo=_shrink_step(provider, size - 1, node, ())),
    ]


def _joined_step(node: str, peer_urls: tuple[str, ...]) -> Step:
    """Return the step that waits until a pod has added its own member and is a healthy voter."""
    joined = JoinedByScript(None, peer_urls, node, hold=MEMBER_STABLE_PERIOD)
    return wait_step(f"wait until {sanitize(node)} is a healthy voter", joined, JOIN_TIMEOUT)


def _scripted_removal_steps(
    provider: Provider,
    state: ClusterState,
    row: EndpointRow | None,
    node: Node,
    size: int,
    exclude: Sequence[int],
) -> list[Step]:
    """Return the steps that transfer leadership, remove a pod, and remove its member if still listed.

    Args:
        row: the row of the pod's member, if it has one.
        size: number of pods afterwards.
        exclude: IDs of members that do not have to be healthy.
    """
    member = row.member if row is not None else None
    who = OfMember(None, member.peer_urls if member is not None else node.peer_urls, node.name)
    steps: list[Step] = []
    if row is not None and row.member_id is not None and row.member_id == state.leader_id:
        target = transferee(state)
        steps += [rolling_steps.move_step(row, target)] if target is not None else []
    name = sanitize(node.name)
    urls = sanitize(", ".join(who.peer_urls))
    others = tuple(exclude)
    allowed, quorum = members_steps.change_guards(who, "remove")
    return [
        *steps,
        _wait_healthy_step(f"wait until the cluster is healthy before {name} is removed", others),
        _shrink_step(provider, size, node.name, (OthersHealthy(apart=others), quorum)),
        Step.of(
            RemoveMember(**who.ref, had_started=bool(member and member.client_urls)),
            f"remove the member of {name} unless its script has done so",
            f"Cluster.MemberRemove(ID of the member with {urls}), if there is one",
            guards=(allowed,),
            verify=MemberGone(**who.ref),
            verify_timeout=members_steps.CHANGE_TIMEOUT,
        ),
    ]


def _wait_healthy_step(title: str, exclude: tuple[int, ...]) -> Step:
    return wait_step(title, StaysHealthy(MEMBER_STABLE_PERIOD, exclude), members_steps.WAIT_TIMEOUT * 2)


def _shrink_step(provider: Provider, size: int, node: str, guards: tuple[CheckArgs, ...]) -> Step:
    return Step.of(
        SetSize(size, node),
        f"scale to {plural(size, 'node')}: remove {sanitize(node)}",
        orchestrated(provider).replicas.plan_size(size),
        guards=guards,
        verify=NodeDecommissioned(node),
        verify_timeout=LEAVE_TIMEOUT,
    )


# -- replacing -----------------------------------------------------------------------------


def replacement_steps(request: Request, row: EndpointRow, new_node: NewNode, voters: int) -> list[Step]:
    """Return the steps that replace a pod's volume and its member, which may have been removed already.

    Args:
        voters: the number of voters without this pod's member.
    """
    members = len(request.state.members) + (0 if row.member else 1)
    steps = [*_replacement(request, row, new_node), *_resized_steps(request.provider, members)]
    return pods.DisruptionBudget(request.provider).around_addition(voters, steps)


def _replacement(request: Request, row: EndpointRow, new_node: NewNode) -> list[Step]:
    provider = request.provider
    state = request.state
    node = new_node.name
    guards: tuple[CheckArgs, ...] = (NoMember(node, (new_node.peer_url,)), OthersHealthy())
    if row.member is not None:
        # A pod in a crash loop could join as the new member just before its volume is deleted.
        is_looping = row.node is not None and row.node.run_state is RunState.FAILED
        steps = pods.with_halt(
            provider, members_steps.remove_steps(state, row, row.member), is_preferred=is_looping
        )
        guards = ()
    elif doubt := pods.halt_guard(provider, node):
        steps = []
        guards = (*guards, doubt)
    else:
        steps = [
            Step.of(HaltNode(node), f"halt {sanitize(node)}", orchestrated(provider).pods.plan_halt(node))
        ]
    steps += _rejoin_steps(request, new_node)
    steps[0] = replace(steps[0], guards=(*guards, *steps[0].guards, *_volume_guards(request, row, node)))
    return steps


def _volume_guards(request: Request, row: EndpointRow, node: str) -> tuple[CheckArgs, ...]:
    """Return the guards against deleting data that the other members do not have."""
    reason = orchestrated(request.provider).replicas.foreign_data_reason(node)
    if not reason and (status := row.reading.answer) is not None and not request.state.is_ours(status):
        reason = f"{node} runs another cluster ({status.cluster_id:x}), which may have accepted writes"
    return (DataIsOlder(node, sanitize(reason), loses_data=True),) if reason else ()


def _rejoin_steps(request: Request, new_node: NewNode) -> list[Step]:
    """Return the steps that give a pod a new volume and a new member.

    The member is added first, because the pod starts automatically as soon as it has a new volume.
    """
    replicas = orchestrated(request.provider).replicas
    node = new_node.name
    urls = (new_node.peer_url,)
    who = OfMember(None, urls, node)
    registers_itself = replicas.registers_itself(node)
    uids = replicas.volume_uids(node)
    empty = Step.of(
        ReplaceVolume(node, uids, urls, registers_itself),
        f"replace the volume of {sanitize(node)} with an empty one",
        replicas.plan_replace_volume(node, uids),
        guards=(HoldsNoVote(**who.ref),),
        verify=NodeRunState(node, states=("running", "starting")),
        verify_timeout=members_steps.START_TIMEOUT,
    )
    if registers_itself:
        return [empty, _joined_step(node, urls)]
    learner = members_steps.learners(request.state)
    undo = members_steps.undo_add_step(urls, node)
    return [
        *members_steps.add_steps(node, urls, learner=learner),
        members_steps.prepare_step(request.provider, new_node, None),
        empty,
        *(members_steps.promote_steps(node, who, undo=undo) if learner else ()),
        members_steps.joined_step(node, who),
        *members_steps.require_data_steps(request.provider, node, who),
    ]
