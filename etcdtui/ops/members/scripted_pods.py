"""Scaling of pods whose scripts add and remove their own members, and of the PodDisruptionBudget.

A node drain counts available pods, whether or not they vote. While a cluster changes between n and n + 1
voters, there may be one more pod than voters, so quorum(n) + 1 pods must stay available. The budget is raised
to that value before the pod is added or its member is removed, so a drain cannot break the quorum. During
that time a drain may evict one pod fewer than usual. Afterwards the budget is set to the quorum of the new
size.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from etcdtui.errors import GuardRefused, Refused
from etcdtui.model.advertised import is_loopback
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState
from etcdtui.model.quorum import quorum_of, quorum_status, transferee
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Args, Check, Step, wait_step
from etcdtui.ops.engine.verifications import CheckResult, verification
from etcdtui.ops.members.checks import MAX_NODE_RESTARTS, check_voter, find, member_name_in
from etcdtui.ops.members.steps import (
    CHANGE_TIMEOUT,
    MEMBER_STABLE_PERIOD,
    WAIT_TIMEOUT,
    discard_steps,
    undo_add_step,
)
from etcdtui.ops.rolling import steps as rolling_steps
from etcdtui.ops.rolling.checks import unhealthy_members
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import NewNode
from etcdtui.providers.orchestrated import Orchestrated, orchestrated

JOIN_TIMEOUT = 300.0
"""Timeout in seconds for a new pod to join. Its script may fail and restart a few times."""
REGISTRATION_TIMEOUT = 60.0
"""Timeout in seconds for a new pod to exist, in any state."""
LEAVE_TIMEOUT = 300.0
"""Timeout in seconds for a pod to terminate. Its script may use the whole grace period, and a busy kubelet
adds more delay.
"""


# -- steps ---------------------------------------------------------------------------------


def discard_step(provider: Orchestrated, node: Node) -> Step:
    """Return the step that deletes a node's data after an earlier step of the plan has removed the node."""
    return Step(
        verb="node.discard",
        args={"node": node.name},
        title=f"delete the data of {sanitize(node.name)}",
        call=provider.describe_discard(node.name) or f"DELETE the PVCs of {sanitize(node.name)}",
        guards=(Check("no-member", {"peer_urls": list(node.peer_urls), "node": node.name}),),
    )


def join_steps(provider: Provider, new_node: NewNode, size: int) -> list[Step]:
    """Return the steps that add a node and wait until its member is a healthy voter.

    Args:
        size: number of nodes afterwards.
    """
    ref = {"member": None, "peer_urls": [new_node.peer_url], "node": new_node.name}
    name = sanitize(new_node.name)
    return [
        *discard_steps(provider, new_node.name, [new_node.peer_url]),
        _wait_healthy_step(f"wait until the cluster is healthy before {name} adds itself", []),
        Step(
            verb="nodes.size",
            args={"size": size, "node": new_node.name},
            title=f"scale to {plural(size, 'node')}: {name} adds its own member",
            call=orchestrated(provider).describe_size(size),
            guards=(
                Check("others-well", {"apart": []}),
                Check("no-member", ref),
                *join_guards(provider, new_node.name),
            ),
            verify=Check(
                "node-run-state", {"node": new_node.name, "states": ["running", "starting", "failed"]}
            ),
            verify_timeout=REGISTRATION_TIMEOUT,
            # Undo runs in reverse order, so the node is removed before the member. Otherwise the pod's script
            # would add the member again.
            undo=undo_add_step([new_node.peer_url], new_node.name),
        ),
        replace(joined_step(ref), undo=_size_step(provider, size - 1, new_node.name, ())),
    ]


def joined_step(ref: Args) -> Step:
    """Return the step that waits until a pod has added its own member and is a healthy voter."""
    joined = Check("joined-by-itself", {**ref, "hold": MEMBER_STABLE_PERIOD})
    return wait_step(f"wait until {sanitize(ref['node'])} is a healthy voter", joined, JOIN_TIMEOUT)


def join_guards(provider: Provider, node: str) -> tuple[Check, ...]:
    """Return a guard that requires an override if the pod may bootstrap its own cluster."""
    doubt = orchestrated(provider).join_doubt(node)
    return (Check("join-is-certain", {"reason": sanitize(doubt)}),) if doubt else ()


def require_reachable_peers(state: ClusterState) -> None:
    """Raise GuardRefused if a new pod could not connect to a member, which is common with one replica."""
    for row in state.rows:
        if row.member and row.node and row.member.peer_urls and all(map(is_loopback, row.member.peer_urls)):
            name, url = sanitize(row.name), sanitize((*row.node.peer_urls, "URL")[0])
            raise GuardRefused(
                f"a new pod cannot reach {name} at its peer URL {sanitize(row.member.peer_urls[0])}",
                f"make it listen on the pod's address, then run `etcdtui update-peer-urls {name} {url}`",
            )


def removal_steps(
    provider: Provider,
    state: ClusterState,
    row: EndpointRow | None,
    node: Node,
    size: int,
    exclude: Sequence[int],
) -> list[Step]:
    """Return the steps that transfer leadership, remove a node, and remove its member if still listed.

    Args:
        row: the row of the node's member, if it has one.
        size: number of nodes afterwards.
        exclude: IDs of members that do not have to be healthy.
    """
    member = row.member if row is not None else None
    urls = list(member.peer_urls if member is not None else node.peer_urls)
    ref = {"member": None, "peer_urls": urls, "node": node.name}
    steps: list[Step] = []
    if row is not None and row.member_id is not None and row.member_id == state.leader_id:
        target = transferee(state)
        steps += [rolling_steps.move_step(row, target)] if target is not None else []
    name, others = sanitize(node.name), sorted(exclude)
    quorum = Check("quorum-after-change", {**ref, "change": "remove"})
    return [
        *steps,
        _wait_healthy_step(f"wait until the cluster is healthy before {name} is removed", others),
        _size_step(provider, size, node.name, (Check("others-well", {"apart": others}), quorum)),
        Step(
            verb="member.remove",
            args=ref,
            title=f"remove the member of {name} unless its script has done so",
            call=f"Cluster.MemberRemove(ID of the member with {sanitize(', '.join(urls))}), if there is one",
            guards=(Check("etcd-allows", {**ref, "change": "remove"}),),
            verify=Check("member-gone", ref),
            verify_timeout=CHANGE_TIMEOUT,
        ),
    ]


def _wait_healthy_step(title: str, exclude: Sequence[int]) -> Step:
    return wait_step(
        title, Check("steady", {"apart": list(exclude), "hold": MEMBER_STABLE_PERIOD}), WAIT_TIMEOUT * 2
    )


def _size_step(provider: Provider, size: int, node: str, guards: tuple[Check, ...]) -> Step:
    return Step(
        verb="nodes.size",
        args={"size": size, "node": node},
        title=f"scale to {plural(size, 'node')}: remove {sanitize(node)}",
        call=orchestrated(provider).describe_size(size),
        guards=guards,
        verify=Check("node-retired", {"node": node}),
        verify_timeout=LEAVE_TIMEOUT,
    )


# -- executors and guards --------------------------------------------------------------------


@executor("nodes.size")
def _set_size(args: Args, context: Context) -> str:
    """Set the number of nodes. Args: ``size``, ``node`` (the node that is added or removed)."""
    return orchestrated(context.provider).set_size(args["size"])


@executor("node.discard")
def _discard(args: Args, context: Context) -> str:
    """Delete the data of a removed node. Args: ``node``."""
    return orchestrated(context.provider).discard_data(args["node"])


@executor("node.empty")
def _empty(args: Args, context: Context) -> str:
    """Replace the volumes of a node. Args: ``node``, ``marks`` (the volume UIDs), ``peer_urls``.

    A pod that keeps restarting may already have joined as the new member. Its volumes then hold that member's
    data and must not be deleted. With ``registers_itself``, the pod adds its member after this step.
    """
    provider = orchestrated(context.provider)
    member = find({"peer_urls": args["peer_urls"]}, context.fresh().members)
    if member is None and not args.get("registers_itself"):
        raise Refused(
            f"{sanitize(args['node'])}: no member has this node's peer URL anymore", "check the cluster again"
        )
    if member is not None and member.started:
        return f"{sanitize(args['node'])} has joined already, with its current volume"
    return provider.replace_volume(args["node"], args["marks"])


@guard("join-is-certain")
def _join_is_certain(args: Args, _state: ClusterState) -> Answer:
    """Refuse unless overridden. Args: ``reason``, determined at planning time."""
    return Answer(False, args["reason"], True)


@guard("no-member")
def _no_member(args: Args, state: ClusterState) -> Answer:
    """Check that the node's member is not in the member list. Args: ``peer_urls``, ``node``."""
    member = find({"peer_urls": args["peer_urls"]}, state.members)
    if not state.members_known or state.members_error:
        return Answer(False, "the member list is not known")
    if member is not None:
        text = f"a previous {sanitize(args['node'])} is still member {member.hex_id}: remove it first"
        return Answer(False, text)
    return Answer(True, f"{sanitize(args['node'])} is not a member yet")


# -- verifications ---------------------------------------------------------------------------


@verification("steady")
def _is_steady(args: Args, state: ClusterState) -> CheckResult:
    """Check that all members are healthy for ``hold`` seconds. Args: ``hold``, ``apart`` (IDs to exclude)."""
    if not state.members_known:
        return CheckResult(False, "the member list is not known yet")
    if unhealthy := unhealthy_members(state, set(args["apart"])):
        return CheckResult(False, ", ".join(unhealthy))
    stable_for = float(args["hold"])
    return CheckResult(
        True, f"healthy for {stable_for:g} s: {quorum_status(state).sentence()}", stable_for=stable_for
    )


@verification("joined-by-itself")
def _joined(args: Args, state: ClusterState) -> CheckResult:
    """Check that a node has added its own member and that all voters stay healthy for ``hold`` seconds.

    The pod's script may fail and restart, so the check gives up only after several restarts.

    Args: the member reference, ``node``, ``hold``.
    """
    node = state.node(args["node"])
    member, name = find(args, state.members), member_name_in(args, state)
    row = state.row_of_member(member.id) if member is not None else None
    if node is not None and node.run_state is RunState.FAILED:
        text = f"{name} has failed ({sanitize(node.detail)})"
        return CheckResult(False, text, lost=(node.restarts or 0) >= MAX_NODE_RESTARTS, stable_for=3.0)
    if member is None or row is None:
        return CheckResult(False, f"{name} has not added itself yet")
    return check_voter(state, row, name, set(), args["hold"])


KEEP = "nodes.keep"


@dataclass
class DisruptionBudget:
    """Builds the steps that update the PodDisruptionBudget, if etcdtui manages it."""

    provider: Provider
    now: int | None = field(init=False)
    """``minAvailable`` after the steps planned so far. None if etcdtui does not manage the budget."""

    def __post_init__(self) -> None:
        self.now = self.provider.min_available() if isinstance(self.provider, Orchestrated) else None

    def around_addition(self, voters: int, steps: Sequence[Step]) -> list[Step]:
        """Wrap the steps that add one voter with budget updates. `voters` is the count before the change."""
        before = self._set_to(quorum_of(voters) + 1)
        return [*before, *steps, *self._set_to(quorum_of(voters + 1))]

    def around_removal(self, voters: int, steps: Sequence[Step]) -> list[Step]:
        """Wrap the steps that remove one voter with budget updates.

        `voters` is the count before the change.
        """
        before = self._set_to(quorum_of(voters - 1) + 1)
        # The last step has no undo. Undo cannot bring the member back, so the old budget would be wrong.
        return [*before, *steps, *self._set_to(quorum_of(voters - 1), back=False)]

    def sized_for(self, voters: int) -> list[Step]:
        """Return the step that sets the budget for this voter count, or no step if it is already correct."""
        return self._set_to(quorum_of(voters))

    def remarks(self, voters: int) -> tuple[str, ...]:
        """Return warnings about budgets that etcdtui does not manage and that do not fit this voter count."""
        return self.provider.budget_remarks(voters) if isinstance(self.provider, Orchestrated) else ()

    def _set_to(self, nodes: int, *, back: bool = True) -> list[Step]:
        if self.now in (None, nodes) or not isinstance(self.provider, Orchestrated):
            return []
        undo = _budget_step(self.provider, self.now) if back and self.now is not None else None
        self.now = nodes
        return [_budget_step(self.provider, nodes, undo)]


def _budget_step(provider: Orchestrated, nodes: int, undo: Step | None = None) -> Step:
    title = f"require at least {plural(nodes, 'available pod')} (PodDisruptionBudget)"
    return Step(KEEP, {"keep": nodes}, title, provider.describe_min_available(nodes), undo=undo)


@executor(KEEP)
def _set_min_available(args: Args, context: Context) -> str:
    """Set ``minAvailable`` of the PodDisruptionBudget. Args: ``keep``."""
    return orchestrated(context.provider).set_min_available(args["keep"])
