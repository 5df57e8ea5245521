"""Steps that add and remove members and their nodes."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from etcdtui.errors import GuardRefused, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Member, RunState
from etcdtui.model.membership import MIN_CONNECTED
from etcdtui.model.quorum import quorum_of, quorum_status, transferee
from etcdtui.model.settings.versions import learners_allowed
from etcdtui.model.text import plural, sanitize
from etcdtui.model.versions import learner_fault, parse_version
from etcdtui.ops import nodes
from etcdtui.ops.engine.action import Request, require_member_list
from etcdtui.ops.engine.data_checks import check_removal
from etcdtui.ops.engine.executors import startable
from etcdtui.ops.engine.plan import Check, Step, wait_step
from etcdtui.ops.members.executors import DECOMMISSION
from etcdtui.ops.rolling import steps as rolling_steps
from etcdtui.ops.rolling.checks import is_healthy
from etcdtui.providers.base import Provider, StartStop
from etcdtui.providers.capabilities import ManagesNodes, NewNode, is_managed, managed
from etcdtui.providers.orchestrated import Orchestrated

MEMBER_STABLE_PERIOD = 6.0
"""Time in seconds that a new member must stay healthy. etcd only treats a member as connected after 5 s."""
WAIT_TIMEOUT = 30.0
CHANGE_TIMEOUT = 15.0
START_TIMEOUT = 30.0
SYNC_TIMEOUT = 900.0
"""Timeout in seconds for a learner to catch up. Allows for a database of several GB on a slow network."""
JOIN_TIMEOUT = 120.0


def require_known_members(state: ClusterState) -> None:
    """Check that the membership is known and can change. Raises MembersUnknown or GuardRefused."""
    name = sanitize(state.name)
    require_member_list(state)
    if state.leader_id is None or not quorum_status(state).has_quorum:
        text = f"{name}: {quorum_status(state).sentence()}"
        raise GuardRefused(
            f"{text}: the membership cannot change without a quorum", "start the stopped members first"
        )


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
    provider, state = request.provider, request.state
    if not any(member.is_learner for member in state.members):
        return 1
    if not isinstance(provider, ManagesNodes):
        return None
    return learners_allowed(provider.node_settings(node.name) for node in state.nodes)


def split_urls(text: str, flag: str) -> list[str]:
    """Return the peer URLs in ``http://a:2380,http://b:2380``. Raises UsageError for an invalid one."""
    urls = [part.strip().rstrip("/") for part in text.split(",") if part.strip()]
    for url in urls:
        if not re.fullmatch(r"https?://[^\s/,?#]+:\d{1,5}", url):
            raise UsageError(
                f"{flag}: {sanitize(url, 80)!r} is not a peer URL", "http://HOST:PORT or https://HOST:PORT"
            )
    if not urls:
        raise UsageError(f"{flag}: no peer URL was given", "http://HOST:PORT or https://HOST:PORT")
    return list(dict.fromkeys(urls))


def member_ref(row: EndpointRow, member: Member) -> dict[str, Any]:
    """Return the step arguments that identify an existing member."""
    node = row.node.name if row.node is not None else None
    return {"member": member.id, "peer_urls": list(member.peer_urls), "node": node}


def size_sentence(voters: int) -> str:
    """Describe the quorum and failure tolerance for a voter count, with a warning if it is even."""
    quorum = quorum_of(voters)
    text = f"{plural(voters, 'voter')}: quorum {quorum}, failure tolerance {voters - quorum}"
    if voters % 2 == 0:
        text = f"warning: {text}: {voters} voters tolerate no more failures than {voters - 1}"
    return text


# -- joining -------------------------------------------------------------------------------


def undo_add_step(peer_urls: Sequence[str], name: str) -> Step:
    """Return the step that undoes a member add. It uses the peer URLs because the ID is not known yet."""
    args = {"member": None, "peer_urls": list(peer_urls), "node": name}
    change = {**args, "change": "remove"}
    return Step(
        verb="member.remove",
        args=args,
        title=f"remove {sanitize(name)}",
        call=f"Cluster.MemberRemove(ID of the member with {sanitize(', '.join(peer_urls))})",
        guards=(Check("etcd-allows", change), Check("quorum-after-change", change)),
        verify=Check("member-gone", args),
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
    args = {"member": None, "peer_urls": list(peer_urls), "learner": learner, "node": name}
    change = {**args, "change": "add", "max_learners": most}
    guards = (
        Check("etcd-allows", change),
        Check("quorum-after-change", change),
        Check("others-well", {"apart": []}),
    )
    add = Step(
        verb="member.add",
        args={**args, "node": None if by_hand else name},
        title=f"add {sanitize(name)} as a {'learner' if learner else 'voter'}",
        call=(
            f"Cluster.MemberAdd(peerURLs=[{sanitize(', '.join(peer_urls))}], "
            f"isLearner={str(learner).lower()})"
        ),
        guards=guards,
        verify=Check("member-listed", {**args, "voter": False}),
        verify_timeout=CHANGE_TIMEOUT,
        undo=undo_add_step(peer_urls, name),
    )
    wait = f"check that {sanitize(name)} can be added"
    return [wait_step(wait, Check("etcd-allows", change), WAIT_TIMEOUT, guards), add]


def discard_steps(provider: Provider, node: str, peer_urls: Sequence[str]) -> list[Step]:
    """Return the step that deletes data left by a previous node of the same name, if there is any."""
    call = provider.describe_discard(node) if isinstance(provider, Orchestrated) else ""
    if not call:
        return []
    return [
        Step(
            verb="node.discard",
            args={"node": node},
            title=f"delete the data of the previous {sanitize(node)}",
            call=call,
            guards=(Check("no-member", {"peer_urls": list(peer_urls), "node": node}),),
        )
    ]


def join_steps(
    provider: Provider,
    new_node: NewNode,
    *,
    learner: bool,
    most: int | None = 1,
    hold: float = MIN_CONNECTED,
) -> list[Step]:
    """Return the steps that add a member, prepare and start its node, and wait until it is a healthy voter.

    Data left by a previous node of the same name is deleted first. After joining, the node is configured not
    to start with an empty data directory. Undo removes the member, then decommissions its node.

    Args:
        hold: seconds for which the new member and all other voters must have responded without a break.
    """
    ref = {"member": None, "peer_urls": [new_node.peer_url], "node": new_node.name}
    out = undo_add_step([new_node.peer_url], new_node.name)
    running = Check("node-run-state", {"node": new_node.name, "states": ["running", "starting"]})
    call = _describe_or(
        lambda: startable(provider).describe_start(new_node.name),
        f"start etcd on {new_node.name} with the prepared settings",
    )
    steps = [
        *discard_steps(provider, new_node.name, [new_node.peer_url]),
        *add_steps(new_node.name, [new_node.peer_url], learner=learner, most=most),
        prepare_step(provider, new_node, decommission_step(provider, new_node.name, ref)),
        replace(nodes.bare_start(new_node.name, call, running, START_TIMEOUT), args=ref, undo=out),
    ]
    if learner:
        steps += promote_steps(new_node.name, ref, undo=out)
    return [
        *steps,
        joined_step(new_node.name, {**ref, "hold": hold, "is_new": True}),
        *require_data_steps(provider, new_node.name, ref),
    ]


def require_data_steps(provider: Provider, node: str, ref: dict[str, Any]) -> list[Step]:
    """Return the step that prevents a joined member from starting with an empty data directory."""
    if not isinstance(provider, ManagesNodes):
        return []
    call = _describe_or(
        lambda: provider.describe_require_data(node), f"set --initial-cluster to {node} alone"
    )
    if not call:
        return []
    title = f"prevent {sanitize(node)} from starting without its data"
    if isinstance(provider, Orchestrated) and provider.manages_members():
        title = f"remove the join settings of {sanitize(node)}"
    return [Step(verb="node.require-data", args=ref, title=title, call=call)]


def prepare_step(provider: Provider, new_node: NewNode, undo: Step | None) -> Step:
    """Return the step that writes the settings a node needs to join the cluster."""
    return Step(
        verb="node.prepare",
        args={
            "member": None,
            "peer_urls": [new_node.peer_url],
            "node": new_node.name,
            "peer_url": new_node.peer_url,
            "client_url": new_node.client_url,
            "member_name": new_node.member,
        },
        title=f"prepare {sanitize(new_node.name)}",
        call=managed(provider).describe_prepare(new_node),
        undo=undo,
    )


def promote_steps(name: str, ref: dict[str, Any], undo: Step | None = None) -> list[Step]:
    """Return the steps that wait until a learner is in sync with the leader, and promote it."""
    change = {**ref, "change": "promote"}
    guards = (Check("etcd-allows", change), Check("quorum-after-change", change))
    which = f"{ref['member']:x}" if ref["member"] is not None else f"ID of {', '.join(ref['peer_urls'])}"
    promote = Step(
        verb="member.promote",
        args=ref,
        title=f"promote {sanitize(name)}",
        call=f"Cluster.MemberPromote({sanitize(which)})",
        guards=guards,
        verify=Check("member-listed", {**ref, "voter": True}),
        verify_timeout=CHANGE_TIMEOUT,
        undo=undo,
    )
    wait = f"wait until {sanitize(name)} is in sync"
    return [wait_step(wait, Check("learner-in-sync", ref), SYNC_TIMEOUT), promote]


def joined_step(name: str, ref: dict[str, Any]) -> Step:
    """Return the step that waits until a member is a healthy voter and etcd allows the next change."""
    check = Check("joined", {"hold": MEMBER_STABLE_PERIOD, **ref, "apart": []})
    return wait_step(f"wait until {sanitize(name)} is a healthy voter", check, JOIN_TIMEOUT)


def decommission_step(provider: Provider, node: str, ref: dict[str, Any]) -> Step:
    """Return the step that decommissions a node that is not a voter. Its data is archived or its PVC kept."""
    data = "keep" if isinstance(provider, Orchestrated) else "archive"
    return Step(
        verb=DECOMMISSION,
        args=ref,
        title=f"decommission {sanitize(node)} and {data} its data",
        call=_describe_or(lambda: managed(provider).describe_decommission(node), f"decommission {node}"),
        guards=(Check("holds-no-vote", ref),),
        verify=Check("node-retired", ref),
        verify_timeout=CHANGE_TIMEOUT,
    )


def _describe_or(describe: Callable[[], str], otherwise: str) -> str:
    """Return the exact command, or `otherwise` if the command is unknown until the node is prepared."""
    try:
        return describe()
    except ProviderError:
        return otherwise


def remove_steps(
    state: ClusterState, row: EndpointRow, member: Member, exclude: Sequence[int] = ()
) -> list[Step]:
    """Return the steps that transfer leadership, wait until etcd allows the removal, and remove a member.

    Args:
        exclude: IDs of other members that do not have to be healthy because they are also being removed.
    """
    ref, name = member_ref(row, member), sanitize(row.name)
    change = {**ref, "change": "remove"}
    guards: tuple[Check, ...] = (Check("etcd-allows", change), Check("quorum-after-change", change))
    guards += check_removal(state, row)
    votes = not member.is_learner and is_healthy(state, row)
    if votes:
        # Only needed for a healthy voter. Removing a learner or an unhealthy member cannot cost the quorum.
        guards += (Check("others-well", {"apart": sorted({*exclude, member.id})}),)
    remove = Step(
        verb="member.remove",
        args=ref,
        title=f"remove {name}",
        call=f"Cluster.MemberRemove({member.hex_id})",
        guards=guards,
        verify=Check("member-gone", ref),
        verify_timeout=CHANGE_TIMEOUT,
    )
    steps = [remove]
    if votes:
        wait = f"check that {name} can be removed"
        steps.insert(0, wait_step(wait, Check("etcd-allows", change), WAIT_TIMEOUT, guards))
    target = transferee(state)
    # A leader that has just failed is still reported by the other members, but cannot transfer leadership.
    if member.id == state.leader_id and row.reading.answered and target is not None:
        move = rolling_steps.move_step(row, target)
        steps.insert(0, replace(move, guards=(*guards, *move.guards)))
    return steps


def with_halt(provider: Provider, steps: list[Step]) -> list[Step]:
    """Make the last step, which removes a member, also halt its pod if scripts could add the member again."""
    *before, remove = steps
    if not (remove.args["node"] and isinstance(provider, Orchestrated) and provider.manages_members()):
        return steps
    call = f"{remove.call}; {describe_halt(remove.args['node'])}"
    return [*before, replace(remove, args={**remove.args, "halt": True}, call=call)]


def describe_halt(node: str) -> str:
    return f"PATCH pod {sanitize(node)}: an invalid image name, so that its scripts do not run again"


def stop_steps(provider: Provider, row: EndpointRow) -> list[Step]:
    """Return the step that stops the node of a removed member, which must not start again.

    Returns no step if the node's state is unknown.
    """
    if isinstance(provider, Orchestrated):
        # Decommissioning also stops the node. A plain stop may be refused because it would lose data.
        return []
    if not isinstance(provider, StartStop) or row.node is None or row.node.run_state is RunState.UNKNOWN:
        return []
    stop = nodes.bare_stop(None, row.node, provider.describe_stop(row.node.name))
    return [replace(stop, args={**stop.args, "member": row.member_id})]


def removal_steps(
    provider: Provider,
    state: ClusterState,
    row: EndpointRow,
    member: Member,
    exclude: Sequence[int] = (),
) -> list[Step]:
    """Return the steps that remove a member, stop its node and decommission it."""
    steps = [*with_halt(provider, remove_steps(state, row, member, exclude)), *stop_steps(provider, row)]
    if row.node is not None and row.node.run_state is not RunState.UNKNOWN and is_managed(provider):
        steps.append(decommission_step(provider, row.node.name, member_ref(row, member)))
    return steps


def select_for_removal(state: ClusterState, count: int) -> list[tuple[EndpointRow, Member]]:
    """Select the voters to remove: unhealthy members first, then the newest, and the leader last.

    Providers list their nodes from oldest to newest. The age of a member without a node is guessed from its
    name.
    """
    order = {node.name: number for number, node in enumerate(state.nodes)}

    def rank(pair: tuple[EndpointRow, Member]) -> tuple[Any, ...]:
        row, member = pair
        age = order.get(row.node.name, -1) if row.node is not None else -1
        return (is_healthy(state, row), member.id == state.leader_id, -age, _descending(member.label))

    voters = [(row, row.member) for row in state.voters if row.member is not None]
    return sorted(voters, key=rank)[:count]


def _descending(name: str) -> tuple[tuple[int, int, str], ...]:
    """Return a sort key that puts ``n10`` before ``n9`` before ``n1``."""
    parts = re.findall(r"\d+|\D+", name)
    return tuple(
        (0, -int(part), "") if part.isdigit() else (1, 0, "".join(chr(0x10FFFF - ord(c)) for c in part))
        for part in parts
    )
