"""Scale a cluster to a given number of voters.

StatefulSet pods are numbered and only the last one can be removed; see the ``*_by_ordinal`` functions. With
other providers, any node can be removed.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from etcdtui.errors import AlreadyDone, GuardRefused, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.membership import MIN_CONNECTED
from etcdtui.model.quorum import quorum_of
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.bootstrap import resized_steps
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Check, Plan, Step
from etcdtui.ops.maintenance.compare import compare_step
from etcdtui.ops.members import scripted_pods
from etcdtui.ops.members import steps as members_steps
from etcdtui.ops.members.add import join_sentences
from etcdtui.ops.members.checks import find
from etcdtui.ops.members.host_setup import CA_KEY_FLAG, with_host_setup
from etcdtui.ops.members.scripted_pods import DisruptionBudget
from etcdtui.ops.rolling.checks import is_healthy, unhealthy_members
from etcdtui.providers.capabilities import is_managed, managed
from etcdtui.providers.orchestrated import Orchestrated


def _with_voter_count_guards(state: ClusterState, steps: Iterable[Step]) -> tuple[Step, ...]:
    """Add a guard to each membership change that checks that the voter count still matches the plan."""
    voters, votes = len(state.voters), {row.member_id for row in state.voters}
    out = []
    for step in steps:
        change = next((guard for guard in step.guards if guard.name == "quorum-after-change"), None)
        if change is not None:
            counted = Check("voters-as-planned", {**change.args, "voters": voters})
            step = replace(step, guards=(counted, *step.guards))
        voters += step.verb == "member.promote" or (step.verb == "member.add" and not step.args["learner"])
        leaves = find(step.args, state.members) if step.verb == "member.remove" else None
        voters -= leaves is not None and leaves.id in votes
        out.append(step)
    return tuple(out)


def _scale_by_ordinal(request: Request, provider: Orchestrated, wanted: int) -> Plan:
    """Plan to add or remove the nodes with the highest ordinals, and to remove members that have no node."""
    order = provider.removal_order()
    without_node = [row for row in request.state.rows if row.member is not None and row.node is None]
    elsewhere = [row for row in without_node if is_healthy(request.state, row)]
    if elsewhere:
        raise GuardRefused(
            f"{_join_names(row.name for row in elsewhere)} is healthy but has no node in this profile",
            "change the membership with add-member and remove-member",
        )
    staying = order[-wanted:]
    if idle := [
        r.node.name for r in request.state.rows if r.node and r.node.name in staying and not r.member
    ]:
        hint = f"run `etcdtui replace-member {sanitize(idle[0])}` first"
        raise GuardRefused(f"no member of this cluster runs on {_join_names(idle)}", hint)
    if wanted > len(order):
        if without_node:
            names = _join_names(row.name for row in without_node)
            raise GuardRefused(f"{names} has no node", f"scale to {len(order)} first, which removes it")
        return _grow_by_ordinal(request, provider, wanted, len(order))
    if wanted == len(order) and not without_node:
        return _adjust_budget(request, wanted)
    return _shrink_by_ordinal(request, provider, order[: len(order) - wanted], without_node, wanted)


def _adjust_budget(request: Request, wanted: int) -> Plan:
    """Plan a change of the PodDisruptionBudget only, without adding or removing nodes."""
    steps = tuple(DisruptionBudget(request.provider).sized_for(wanted))
    if not steps:
        raise AlreadyDone(f"{sanitize(request.state.name)} has {plural(wanted, 'node')} already")
    title = f"stay at {plural(wanted, 'voter')}: {steps[0].title}"
    return make_plan(request, SCALE.id, title, steps, (members_steps.size_sentence(wanted),), ())


def _grow_by_ordinal(request: Request, numbered: Orchestrated, wanted: int, now: int) -> Plan:
    provider, state, more = request.provider, request.state, wanted - now
    _require_healthy(state, set())
    scripted_pods.require_reachable_peers(state)
    new_nodes = numbered.next_nodes(more)
    scripted = [new_node for new_node in new_nodes if numbered.registers_itself(new_node.name)]
    learner = members_steps.learners(state)
    max_learners = members_steps.max_learners(request)
    steps, budget = list[Step](), DisruptionBudget(provider)
    for number, new_node in enumerate(new_nodes, now + 1):
        if new_node in scripted:
            joins = scripted_pods.join_steps(provider, new_node, number)
        else:
            joins = members_steps.join_steps(provider, new_node, learner=learner, most=max_learners)
        steps += budget.around_addition(number - 1, joins)
    consequences = [members_steps.size_sentence(wanted)]
    if scripted:
        consequences.append("the pods add themselves as voters")
    else:
        consequences = [*join_sentences(state, list(new_nodes), learner=learner)]
    consequences.append("members are added one at a time, each once the previous one is a healthy voter")
    consequences += [*budget.remarks(wanted), *filter(None, (numbered.resize_remark(wanted),))]
    steps += [*resized_steps(provider, wanted), compare_step(joined=True)]
    title = f"grow to {plural(wanted, 'voter')}: add {_join_names(new_node.name for new_node in new_nodes)}"
    counted = _with_voter_count_guards(state, steps)
    return make_plan(
        request, SCALE.id, title, counted, tuple(consequences), (), dangerous=bool(scripted) or not learner
    )


def _shrink_by_ordinal(
    request: Request,
    numbered: Orchestrated,
    going: tuple[str, ...],
    without_node: list[EndpointRow],
    wanted: int,
) -> Plan:
    provider, state = request.provider, request.state
    rows = {row.node.name: row for row in state.rows if row.node is not None and row.node.name in going}
    nodes = {node.name: node for node in state.nodes}
    removed = {r.member_id for r in (*rows.values(), *without_node) if r.member_id is not None}
    _require_healthy(state, removed)
    exclude = _unhealthy_ids(state, removed)
    steps: list[Step] = []
    for orphan in without_node:
        if orphan.member is not None:
            steps += members_steps.remove_steps(state, orphan, orphan.member, exclude)
    size = len(numbered.removal_order())
    budget = DisruptionBudget(provider)
    for name in going:
        size -= 1
        row, node = rows.get(name), nodes[name]
        if numbered.registers_itself(name):
            removal = scripted_pods.removal_steps(provider, state, row, node, size, exclude)
        elif row is not None and row.member is not None:
            removal = members_steps.removal_steps(provider, state, row, row.member, exclude)
        else:
            ref = {"member": None, "peer_urls": list(node.peer_urls), "node": name}
            removal = [members_steps.decommission_step(provider, name, ref)]
        steps += budget.around_removal(size + 1, removal)
        if request.options.get("delete_data"):
            steps.append(scripted_pods.discard_step(numbered, node))
    steps += [*budget.sized_for(wanted), *(resized_steps(provider, wanted) if going else ())]
    consequences = (
        members_steps.size_sentence(wanted),
        "nodes are removed in reverse ordinal order, each after its member is gone from the member list",
        "the PVCs of removed nodes and their data will be deleted"
        if request.options.get("delete_data")
        else numbered.removal_remark(),
        *budget.remarks(wanted),
        *filter(None, (numbered.resize_remark(wanted),)),
    )
    names = _join_names((*(row.name for row in without_node), *going))
    title = f"shrink to {plural(wanted, 'voter')}: remove {names}"
    return make_plan(
        request, SCALE.id, title, _with_voter_count_guards(state, steps), consequences, (), dangerous=True
    )


def _unhealthy_ids(state: ClusterState, among: set[int]) -> list[int]:
    """Return the IDs in `among` that belong to unhealthy members."""
    rows = (row for row in state.rows if row.member is not None and row.member.id in among)
    return sorted(row.member_id or 0 for row in rows if not is_healthy(state, row))


MAX_VOTERS = 9
"""Upper limit for scaling. More voters slow down writes for little gain in fault tolerance; etcd recommends
at most seven.
"""


def plan_scale(request: Request) -> Plan:
    """Plan to add or remove voters one at a time, waiting for a healthy cluster before each change."""
    state = request.state
    members_steps.require_known_members(state)
    if isinstance(request.provider, Orchestrated):
        return _scale_by_ordinal(request, request.provider, _requested_voters(request))
    if request.options.get("delete_data"):
        raise UsageError("--delete-data: this provider archives the data of removed nodes", "omit the flag")
    wanted, now = _requested_voters(request), len(state.voters)
    if wanted == now:
        raise AlreadyDone(f"{sanitize(state.name)} has {plural(now, 'voter')} already")
    if wanted > now:
        return with_host_setup(request, _grow(request, wanted, wanted - now))
    return _shrink(request, wanted, now - wanted)


def _requested_voters(request: Request) -> int:
    try:
        wanted = int(request.options.get("voters") or 0)
    except (TypeError, ValueError):
        wanted = 0
    if not 1 <= wanted <= MAX_VOTERS:
        raise UsageError(f"--voters: expected a number from 1 to {MAX_VOTERS}", "1, 3, 5 or 7")
    return wanted


def _grow(request: Request, wanted: int, count: int) -> Plan:
    provider, state = request.provider, request.state
    _require_healthy(state, set())
    try:
        new_nodes = list(managed(provider).propose_nodes(count))
    except ProviderError as error:
        former = _join_names(r.node.name for r in state.rows if r.member is None and r.node is not None)
        if not former:
            raise
        hint = "replace each with `etcdtui replace-member`, which archives its data and adds it again"
        raise GuardRefused(f"{error.message}. Former members still have data: {former}", hint) from None
    learner, max_learners = members_steps.learners(state), members_steps.max_learners(request)
    steps: list[Step] = []
    proven = len(state.voters)
    for voters, new_node in enumerate(new_nodes, proven + 1):
        # The next member may join at once if quorum survives the failure of all members that are not proven.
        is_held = not learner or voters == wanted or proven < quorum_of(voters + 1)
        proven = voters if is_held else proven
        hold = MIN_CONNECTED if is_held else 0.0
        steps += members_steps.join_steps(provider, new_node, learner=learner, most=max_learners, hold=hold)
    steps.append(compare_step(joined=True))
    return make_plan(
        request,
        SCALE.id,
        f"grow to {plural(wanted, 'voter')}: add {_join_names(new_node.name for new_node in new_nodes)}",
        _with_voter_count_guards(state, steps),
        (
            *join_sentences(state, new_nodes, learner=learner),
            "members are added one at a time, each once the previous one is a healthy voter",
        ),
        (),
        dangerous=not learner,
    )


def _shrink(request: Request, wanted: int, count: int) -> Plan:
    provider, state = request.provider, request.state
    going = members_steps.select_for_removal(state, count)
    ids = {member.id for _, member in going}
    _require_healthy(state, ids)
    exclude = _unhealthy_ids(state, ids)
    steps: list[Step] = []
    for row, member in going:
        steps += members_steps.removal_steps(provider, state, row, member, exclude)
    return make_plan(
        request,
        SCALE.id,
        f"shrink to {plural(wanted, 'voter')}: remove {_join_names(row.name for row, _ in going)}",
        _with_voter_count_guards(state, steps),
        (
            members_steps.size_sentence(wanted),
            f"removed: {_join_names(_reason(state, row) for row, _ in going)}",
            "each member is removed, its node stopped and decommissioned, and its data archived",
        ),
        tuple(row for row, _ in going),
        dangerous=True,
    )


def _require_healthy(state: ClusterState, exclude: set[int]) -> None:
    """Raise GuardRefused if any member outside `exclude` is unhealthy."""
    if unhealthy := unhealthy_members(state, exclude):
        text = f"not all members are healthy: {', '.join(unhealthy)}"
        raise GuardRefused(text, "start, replace or remove them first")


def _reason(state: ClusterState, row: EndpointRow) -> str:
    if not is_healthy(state, row):
        return f"{row.name} ({row.state})"
    return f"{row.name} ({'leads' if row.member_id == state.leader_id else 'newest'})"


def _join_names(names: Iterable[str]) -> str:
    return ", ".join(sanitize(name) for name in names)


DISCARD_FIELD = Field(
    name="delete_data",
    label="Delete the PVCs of removed nodes",
    kind=Kind.BOOL,
    help="data left by a removed member prevents a new member from starting on the same volume",
    offered=lambda provider: isinstance(provider, Orchestrated),
)

SCALE = Action(
    id="scale",
    title="Scale",
    key="S",
    help="Add or remove members, one at a time, until the cluster has this number of voters",
    examples=("scale 5 prod",),
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_scale,
    fields=(
        Field(
            name="voters",
            label="Voters",
            kind=Kind.INT,
            help="1, 3, 5 or 7; an even number does not tolerate more failures",
            required=True,
            default=lambda request: len(request.state.voters) + 2,
        ),
        DISCARD_FIELD,
        CA_KEY_FLAG,
    ),
    group="members",
)
