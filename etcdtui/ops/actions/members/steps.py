"""Steps that add and remove members and their nodes."""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from etcdtui.errors import CannotPlan, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Member
from etcdtui.model.notes import Note, Notes, effect, routine, warning
from etcdtui.model.releases.versions import learner_fault, parse_version
from etcdtui.model.settings.versions import learners_allowed
from etcdtui.model.state.membership import MIN_CONNECTED
from etcdtui.model.state.quorum import quorum_of, quorum_status, transferee
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.members import (
    executors,  # noqa: F401 - registers the executors of these steps
    pods,
)
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.members import (
    AddMember,
    Change,
    DecommissionNode,
    EtcdAllows,
    HoldsNoVote,
    Joined,
    LearnerInSync,
    MemberGone,
    MemberListed,
    NodeDecommissioned,
    OfMember,
    PrepareNode,
    PromoteMember,
    QuorumAfterChange,
    RemoveMember,
    RequireData,
)
from etcdtui.ops.arguments.nodes import NodeRunState
from etcdtui.ops.arguments.rolling import OthersHealthy
from etcdtui.ops.engine.action import Kind, Options, Request, option, require_member_list
from etcdtui.ops.engine.plan import Step, wait_step
from etcdtui.ops.shared.ca_key import ca_key_option
from etcdtui.ops.shared.nodes import steps as nodes
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling import steps as rolling_steps
from etcdtui.ops.shared.rolling.checks import is_healthy
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import (
    has_hosts,
    has_member_scripts,
    has_pods,
    lifecycle_of,
    provisioning_of,
    settings_of,
)
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode

MEMBER_STABLE_PERIOD = 6.0
"""Time in seconds that a new member must stay healthy. etcd only treats a member as connected after 5 s."""
WAIT_TIMEOUT = 30.0
CHANGE_TIMEOUT = 15.0
START_TIMEOUT = 30.0
SYNC_TIMEOUT = 900.0
"""Timeout in seconds for a learner to catch up. Allows for a database of several GB on a slow network."""
JOIN_TIMEOUT = 120.0


def require_known_members(state: ClusterState) -> None:
    """Check that the membership is known and can change. Raises MembersUnknown or CannotPlan."""
    name = sanitize(state.name)
    require_member_list(state)
    if state.leader_id is None or not quorum_status(state).has_quorum:
        text = f"{name}: {quorum_status(state).sentence()}"
        raise CannotPlan(
            f"{text}: the membership cannot change without a quorum", "start the stopped members first"
        )


def unhealthy_among(state: ClusterState, member_ids: Iterable[int]) -> list[int]:
    wanted = set(member_ids)
    rows = (row for row in state.rows if row.member is not None and row.member.id in wanted)
    return sorted(row.member_id or 0 for row in rows if not is_healthy(state, row))


def member_row(row: EndpointRow | None, doing: str) -> tuple[EndpointRow, Member]:
    """Return the row and member that an action targets. Raises UsageError if no member is selected."""
    if row is None:
        raise UsageError(f"{doing} needs a member", "select or name one")
    if row.member is None:
        raise UsageError(f"{sanitize(row.name)}: not a member of this cluster")
    return row, row.member


def why_learners_unsupported(state: ClusterState) -> str:
    """Return the reason why new members must join directly as voters, or "" if they can join as learners."""
    return learner_fault(version for s in state.answers if (version := parse_version(s.version)))


def learners(state: ClusterState) -> bool:
    return not why_learners_unsupported(state)


def max_learners(request: Request) -> int | None:
    """Return the maximum number of learners that etcd allows, or None if the node settings are unknown."""
    provider = request.provider
    state = request.state
    if not any(member.is_learner for member in state.members):
        return 1
    if provider.provisioning is None:
        return None
    return learners_allowed(settings_of(provider).node_settings(node.name) for node in state.nodes)


def split_urls(text: str, flag: str) -> tuple[str, ...]:
    """Return the peer URLs in ``http://a:2380,http://b:2380``. Raises UsageError for an invalid one."""
    urls = [part.strip().rstrip("/") for part in text.split(",") if part.strip()]
    for url in urls:
        if not re.fullmatch(r"https?://[^\s/,?#]+:\d{1,5}", url):
            raise UsageError(
                f"{flag}: {sanitize(url, 80)!r} is not a peer URL", "http://HOST:PORT or https://HOST:PORT"
            )
    if not urls:
        raise UsageError(f"{flag}: no peer URL was given", "http://HOST:PORT or https://HOST:PORT")
    return tuple(dict.fromkeys(urls))


def member_ref(row: EndpointRow, member: Member) -> OfMember:
    """Return the step arguments that identify an existing member."""
    return OfMember(member.id, member.peer_urls, row.node.name if row.node is not None else None)


def join_names(names: Iterable[str]) -> str:
    return ", ".join(sanitize(name) for name in names)


def size_note(voters: int) -> Note:
    """Describe the quorum and failure tolerance for a voter count. An even count gets a warning."""
    quorum = quorum_of(voters)
    text = f"{plural(voters, 'voter')}: quorum {quorum}, failure tolerance {voters - quorum}"
    if voters % 2 == 0:
        return warning(f"{text}: {voters} voters tolerate no more failures than {voters - 1}")
    return effect(text)


class ScaleOptions(Options):
    voters = option(
        "Voters",
        Kind.INT,
        "1, 3, 5 or 7; an even number does not tolerate more failures",
        required=True,
        proposal=lambda request: len(request.state.voters) + 2,
        flag_help="the number of voters: 1, 3, 5 or 7. An even number tolerates no more failures than the "
        "odd one below it",
    )
    node = option(
        "New hosts",
        Kind.TEXT,
        "any hosts that ssh can reach, such as n4,n5; empty: the free ones",
        offered=has_hosts,
        is_filter=True,
        flag_help="set up the new members on these hosts, separated by commas: ssh aliases or "
        "[user@]host[:port]. They are added to the profile (default: the profile's hosts without a member)",
    )
    delete_data = option(
        "Delete the PVCs of removed nodes",
        Kind.BOOL,
        "data left by a removed member prevents a new member from starting on the same volume",
        offered=has_pods,
        flag_help="in Kubernetes, delete the PVCs of removed members. Their old data keeps a new member "
        "from starting on the same volume",
    )
    ca_key = ca_key_option(offered=has_hosts, in_form=False)


class ScalingSteps(NamedTuple):
    """The parts of a plan that changes the number of voters."""

    steps: Sequence[Step]
    notes: Sequence[Note | str]
    added: Sequence[str] = ()
    removed: Sequence[str] = ()
    rows: tuple[EndpointRow, ...] = ()
    dangerous: bool = False


# -- joining -------------------------------------------------------------------------------

ONE_AT_A_TIME = routine("members are added one at a time, each once the previous one is a healthy voter")


def join_notes(
    state: ClusterState, new_nodes: Sequence[NewNode], *, learner: bool, voters: int | None = None
) -> tuple[Note | str, ...]:
    """Return the consequences of adding members, for the review.

    Args:
        voters: number of additional voters; defaults to one for each new node.
    """
    voters_before = sum(not m.is_learner for m in state.members)
    return (
        size_note(voters_before + (len(new_nodes) if voters is None else voters)),
        *(f"{sanitize(n.name)}: peer URL {n.peer_url}, client URL {n.client_url}" for n in new_nodes),
        *joining_notes(state, learner=learner),
    )


def joining_notes(state: ClusterState, *, learner: bool) -> tuple[Note | str, ...]:
    """Describe how a new member affects the quorum until it has caught up."""
    if learner:
        return (
            routine(
                "the new member joins as a learner, which does not count for quorum, "
                "and is promoted once in sync"
            ),
        )
    notes = [f"{reason}: it joins as a voter"] if (reason := why_learners_unsupported(state)) else []
    if sum(not member.is_learner for member in state.members) == 1:
        return *notes, warning("the cluster rejects writes until the second voter has started and caught up")
    return *notes, warning("the new voter counts for quorum before it has started and caught up")


def change_guards(
    who: OfMember, change: Change, *, learner: bool = False, most: int | None = 1
) -> tuple[EtcdAllows, QuorumAfterChange]:
    """Return the guards of every membership change."""
    return (
        EtcdAllows(**who.ref, change=change, learner=learner, max_learners=most),
        QuorumAfterChange(**who.ref, change=change, learner=learner, max_learners=most),
    )


def undo_add_step(peer_urls: Sequence[str], name: str) -> Step:
    """Return the step that undoes a member add. It uses the peer URLs because the ID is not known yet."""
    who = OfMember(None, tuple(peer_urls), name)
    return Step.of(
        RemoveMember(**who.ref),
        f"remove {sanitize(name)}",
        f"Cluster.MemberRemove(ID of the member with {sanitize(', '.join(peer_urls))})",
        guards=change_guards(who, "remove"),
        verify=MemberGone(**who.ref),
        verify_timeout=CHANGE_TIMEOUT,
    )


def add_steps(
    name: str,
    peer_urls: Sequence[str],
    *,
    learner: bool,
    by_hand: bool = False,
    most: int | None = 1,
) -> list[Step]:
    """Return the steps that wait until etcd accepts another member and then add it. No node is started.

    Args:
        name: the node name, or the member name if there is no node.
        by_hand: True if the operator starts etcd manually, so the plan has no node for the member.
        most: maximum number of learners that etcd allows; see `max_learners`.
    """
    who = OfMember(None, tuple(peer_urls), name)
    allowed, quorum = change_guards(who, "add", learner=learner, most=most)
    add = Step.of(
        AddMember(None, who.peer_urls, None if by_hand else name, learner=learner),
        f"add {sanitize(name)} as a {'learner' if learner else 'voter'}",
        f"Cluster.MemberAdd(peerURLs=[{sanitize(', '.join(peer_urls))}], isLearner={str(learner).lower()})",
        guards=(allowed, quorum, OthersHealthy()),
        verify=MemberListed(**who.ref, voter=False),
        verify_timeout=CHANGE_TIMEOUT,
        undo=undo_add_step(peer_urls, name),
    )
    return [wait_step(f"check that {sanitize(name)} can be added", allowed, WAIT_TIMEOUT, add.guards), add]


def join_steps(
    provider: Provider,
    new_node: NewNode,
    *,
    learner: bool,
    most: int | None = 1,
    hold: float = MIN_CONNECTED,
    leaving: Sequence[int] = (),
) -> list[Step]:
    """Return the steps that add a member, prepare and start its node, and wait until it is a healthy voter.

    Data left by a previous node of the same name is deleted first. After joining, the node is configured not
    to start with an empty data directory. Undo removes the member, then decommissions its node.

    Args:
        hold: seconds for which the new member and all other voters must have responded without a break.
        leaving: the IDs of the members that later steps remove. They may fail once the new one is added.
    """
    node = new_node.name
    urls = (new_node.peer_url,)
    who = OfMember(None, urls, node)
    out = undo_add_step(urls, node)
    running = NodeRunState(node, states=("running", "starting"))
    call = plan_or(
        lambda: lifecycle_of(provider).plan_start(node).unchecked(),
        f"start etcd on {node} with the prepared settings",
    )
    start = nodes.bare_start(node, call, running, START_TIMEOUT).with_fields(member=None, peer_urls=urls)
    return [
        *pods.discard_old_steps(provider, new_node),
        *add_steps(node, urls, learner=learner, most=most),
        prepare_step(provider, new_node, decommission_step(provider, node, who, is_undo=True)),
        replace(start, undo=out),
        *(promote_steps(node, who, undo=out) if learner else ()),
        joined_step(node, who, hold, is_new=True, apart=leaving),
        *require_data_steps(provider, node, who),
    ]


def join_holds(voters: int, wanted: int, *, learner: bool) -> list[float]:
    """Return the seconds for which each new voter is watched before the plan continues.

    The next member may join at once if the quorum survives the failure of all members that were not watched.
    The last watch covers them too.
    """
    holds = []
    proven = voters
    for count in range(voters + 1, wanted + 1):
        is_held = not learner or count == wanted or proven < quorum_of(count + 1)
        if is_held:
            proven = count
        holds.append(MIN_CONNECTED if is_held else 0.0)
    return holds


def require_data_steps(provider: Provider, node: str, who: OfMember) -> list[Step]:
    """Return the step that prevents a joined member from starting with an empty data directory."""
    if provider.provisioning is None:
        return []
    call = plan_or(
        lambda: provisioning_of(provider).plan_require_data(node), f"set --initial-cluster to {node} alone"
    )
    if not call:
        return []
    title = f"prevent {sanitize(node)} from starting without its data"
    if has_member_scripts(provider):
        title = f"remove the join settings of {sanitize(node)}"
    return [Step.of(RequireData(node, who.member, who.peer_urls), title, call)]


def prepare_step(provider: Provider, new_node: NewNode, undo: Step | None) -> Step:
    """Return the step that writes the settings a node needs to join the cluster."""
    node = new_node.name
    url = new_node.peer_url
    args = PrepareNode(
        node, None, (url,), peer_url=url, client_url=new_node.client_url, member_name=new_node.member
    )
    return Step.of(
        args, f"prepare {sanitize(node)}", provisioning_of(provider).plan_prepare(new_node, {}), undo=undo
    )


def promote_steps(name: str, who: OfMember, undo: Step | None = None) -> list[Step]:
    """Return the steps that wait until a learner is in sync with the leader, and promote it."""
    which = f"{who.member:x}" if who.member is not None else f"ID of {', '.join(who.peer_urls)}"
    promote = Step.of(
        PromoteMember(**who.ref),
        f"promote {sanitize(name)}",
        f"Cluster.MemberPromote({sanitize(which)})",
        guards=change_guards(who, "promote"),
        verify=MemberListed(**who.ref, voter=True),
        verify_timeout=CHANGE_TIMEOUT,
        undo=undo,
    )
    wait = f"wait until {sanitize(name)} is in sync"
    return [wait_step(wait, LearnerInSync(**who.ref), SYNC_TIMEOUT), promote]


def joined_step(
    name: str,
    who: OfMember,
    hold: float = MEMBER_STABLE_PERIOD,
    *,
    is_new: bool = False,
    apart: Sequence[int] = (),
) -> Step:
    """Return the step that waits until a member is a healthy voter and etcd allows the next change."""
    check = Joined(**who.ref, hold=hold, apart=tuple(apart), is_new=is_new)
    return wait_step(f"wait until {sanitize(name)} is a healthy voter", check, JOIN_TIMEOUT)


def decommission_step(provider: Provider, node: str, who: OfMember, *, is_undo: bool = False) -> Step:
    """Return the step that decommissions a node that is not a voter. Its data is archived or its PVC kept."""
    planner = planner_for(provider)

    def plan() -> Operation:
        operation = planner.decommission(node)
        return operation.unchecked() if is_undo else operation

    return Step.of(
        DecommissionNode(node, who.member, who.peer_urls),
        f"decommission {sanitize(node)}" + ("" if planner.has_volumes else " and archive its data"),
        plan_or(plan, f"decommission {node}"),
        guards=(HoldsNoVote(**who.ref),),
        verify=NodeDecommissioned(node),
        verify_timeout=CHANGE_TIMEOUT,
    )


def plan_or[T](plan: Callable[[], T], otherwise: str) -> T | str:
    """Return an operation, or a description if its node cannot be asked before the earlier steps have run."""
    try:
        return plan()
    except ProviderError:
        return otherwise


def remove_steps(
    state: ClusterState, row: EndpointRow, member: Member, exclude: Sequence[int] = ()
) -> list[Step]:
    """Return the steps that transfer leadership, wait until etcd allows the removal, and remove a member.

    Args:
        exclude: IDs of other members that do not have to be healthy because they are also being removed.
    """
    who = member_ref(row, member)
    name = sanitize(row.name)
    allowed, quorum = change_guards(who, "remove")
    guards: tuple[CheckArgs, ...] = (allowed, quorum)
    votes = not member.is_learner and is_healthy(state, row)
    if votes:
        # Only needed for a healthy voter. Removing a learner or an unhealthy member cannot cost the quorum.
        guards += (OthersHealthy(apart=tuple(sorted({*exclude, member.id}))),)
    remove = Step.of(
        RemoveMember(**who.ref),
        f"remove {name}",
        f"Cluster.MemberRemove({member.hex_id})",
        guards=guards,
        verify=MemberGone(**who.ref),
        verify_timeout=CHANGE_TIMEOUT,
    )
    steps = [remove]
    if votes:
        steps.insert(0, wait_step(f"check that {name} can be removed", allowed, WAIT_TIMEOUT, guards))
    target = transferee(state)
    # A leader that has just failed is still reported by the other members, but cannot transfer leadership.
    if member.id == state.leader_id and row.reading.answered and target is not None:
        move = rolling_steps.move_step(row, target)
        steps.insert(0, replace(move, guards=(*guards, *move.guards)))
    return steps


def removal_steps(
    provider: Provider,
    state: ClusterState,
    row: EndpointRow,
    member: Member,
    exclude: Sequence[int] = (),
) -> list[Step]:
    """Return the steps that remove a member, stop its node and decommission it."""
    removal = pods.with_halt(provider, remove_steps(state, row, member, exclude))
    return [*removal, *retirement_steps(provider, row, member)]


def retirement_steps(provider: Provider, row: EndpointRow, member: Member) -> list[Step]:
    """Return the steps that stop and decommission the node of a removed member, if it can be reached."""
    planner = planner_for(provider)
    steps = list(planner.stop_removed(row))
    if row.node is not None and not planner.is_out_of_reach(row.node) and is_managed(provider):
        steps.append(decommission_step(provider, row.node.name, member_ref(row, member)))
    return steps


def node_fate(provider: Provider, row: EndpointRow) -> Notes:
    """Describe what the `removal_steps` do to the member's node."""
    planner = planner_for(provider)
    if row.node is None:
        return (f"{sanitize(row.name)}: its node is not managed by this profile: stop its etcd manually",)
    if planner.is_out_of_reach(row.node):
        return (f"the state of {sanitize(row.node.name)} is unknown: its etcd is not stopped",)
    return planner.removal_notes(row.node)


def select_for_removal(
    state: ClusterState, count: int, reviewed: frozenset[int] = frozenset()
) -> list[tuple[EndpointRow, Member]]:
    """Select the voters to remove: `reviewed` first, then unhealthy ones, the newest, and the leader last.

    Providers list their nodes from oldest to newest. The age of a member without a node is guessed from its
    name.
    """
    order = {node.name: number for number, node in enumerate(state.nodes)}

    def rank(pair: tuple[EndpointRow, Member]) -> tuple[Any, ...]:
        row, member = pair
        age = order.get(row.node.name, -1) if row.node is not None else -1
        leads = member.id == state.leader_id
        return (member.id not in reviewed, is_healthy(state, row), leads, -age, _descending(member.label))

    voters = [(row, row.member) for row in state.voters if row.member is not None]
    return sorted(voters, key=rank)[:count]


def _descending(name: str) -> tuple[tuple[int, int, str], ...]:
    """Return a sort key that puts ``n10`` before ``n9`` before ``n1``."""
    parts = re.findall(r"\d+|\D+", name)
    return tuple(
        (0, -int(part), "") if part.isdigit() else (1, 0, "".join(chr(0x10FFFF - ord(c)) for c in part))
        for part in parts
    )
