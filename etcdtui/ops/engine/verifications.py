"""Verifications, which check that a plan step had its intended effect.

The runner evaluates a verification on fresh cluster states until it succeeds, fails permanently or times out.
To add one, decorate a function with `@verification`.
"""

import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any

from msgspec import UNSET

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.state.availability import unseen_members
from etcdtui.model.state.quorum import is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import count_are, name_list, sanitize
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum
from etcdtui.ops.arguments.nodes import MemberDown, MemberHealthy, NodeRunState, NodesDown, OfNode
from etcdtui.ops.engine.node_text import describe_node, node_detail

RESPAWN_WATCH = 5.0
"""Seconds that a process must last if systemd has restarted its unit after a failure."""


@dataclass(frozen=True, slots=True)
class CheckResult:
    done: bool
    text: str
    """Describes the state that was reached, or the condition that is still unmet."""
    lost: bool = False
    """Whether the verification has failed permanently, so that waiting longer cannot help."""
    stable_for: float = 0.0
    """Seconds for which `done` or `lost` must stay true before the step finishes."""
    counts_as_crash: bool = False
    """Whether each new period of `lost` counts toward `waiting.MAX_CRASHES`."""
    final: bool = False
    """For a failure: whether repeating the step cannot help, so that the plan is not offered for resuming."""
    pid: int | None = None
    """The process that the result is about. A new PID counts as a crash, and resets `stable_for`."""
    changes_in: float = math.inf
    """Seconds after which the result changes if the cluster does not, so that it is checked again then."""


Verification = Callable[[Any, ClusterState], CheckResult]
VERIFICATIONS: dict[str, Verification] = {}


def verification[C: CheckArgs](
    kind: type[C],
) -> Callable[[Callable[[C, ClusterState], CheckResult]], Callable[[C, ClusterState], CheckResult]]:
    """Register the verification of a kind of check."""

    def register(function: Callable[[C, ClusterState], CheckResult]) -> Verification:
        VERIFICATIONS[kind.name] = function
        return function

    return register


def run_check(check: CheckArgs, state: ClusterState) -> CheckResult:
    """Evaluate a verification. An unknown verification name fails permanently."""
    function = VERIFICATIONS.get(check.name)
    if function is None:
        return CheckResult(
            done=False,
            text=f"this version of etcdtui has no verification {sanitize(check.name)!r}",
            lost=True,
        )
    return function(check, state)


def _find(args: OfNode, state: ClusterState) -> tuple[EndpointRow | None, Node | None]:
    row = state.row_of_member(args.member) if args.member is not None else None
    if row is None:
        row = state.row_of_node(args.node)
    node = state.node(args.node)
    return row, node or (row.node if row is not None else None)


def _not_running(node: Node | None, name: str) -> CheckResult | None:
    """Return a failed result if the node is not running, otherwise None."""
    if node is None:
        return CheckResult(done=False, text=f"node {sanitize(name)} is not listed")
    if node.run_state.has_ended:
        # Its service manager may be about to restart it.
        return CheckResult(
            done=False, text=describe_node(node), lost=True, stable_for=3.0, counts_as_crash=True
        )
    return None if node.run_state.may_serve else CheckResult(done=False, text=describe_node(node))


def running_voters(state: ClusterState) -> tuple[int, int]:
    """Return the number of voters that respond or have a running process, and the quorum size.

    Without a member list, for example while all nodes are down, every node is treated as a voter.
    """
    if not state.members_known:
        voters = len(state.nodes) + len(unseen_members(state))
        return sum(n.run_state.may_serve for n in state.nodes), quorum_of(voters)
    up = sum(
        row.reading.answered or (row.node is not None and row.node.run_state.may_serve)
        for row in state.voters
    )
    return up, quorum_of(len(state.voters))


@verification(MemberHealthy)
def _member_healthy(args: MemberHealthy, state: ClusterState) -> CheckResult:
    """Check that the node is running and that its member responds and agrees on the leader.

    While too few members are running for a quorum, no member can be healthy, so a process that stays up
    passes.
    """
    row, node = _find(args, state)
    if problem := _not_running(node, args.node):
        return problem

    result = _has_joined(sanitize(row.name if row is not None else args.node), row, state)
    if node is None or not node.respawns:
        return result
    # In a restart loop, most polls find a process, and it may even respond.
    return replace(result, pid=node.pid, stable_for=RESPAWN_WATCH if result.done else 0.0)


def _has_joined(name: str, row: EndpointRow | None, state: ClusterState) -> CheckResult:
    status = row.reading.status if row is not None and row.reading.answered else None
    if row is not None and status is not None:
        if is_healthy_voter(state, row):
            return CheckResult(
                done=True, text=f"{name} answers and agrees on the leader: {quorum_status(state).sentence()}"
            )
        if status.is_learner and status.leader and status.leader == state.leader_id:
            return CheckResult(done=True, text=f"{name} answers as a learner and knows the leader")

    up, quorum = running_voters(state)
    if up < quorum:
        return CheckResult(
            done=True,
            text=f"{name} is running and waits for its peers: {up} running, quorum is {quorum}",
            stable_for=2.0,
        )
    if status is not None:
        return CheckResult(done=False, text=f"{name} responds but does not follow the current leader yet")
    reason = sanitize(row.reading.reason) if row is not None else "it has no endpoint yet"
    return CheckResult(done=False, text=f"{name} does not answer yet: {reason}")


def undone_stop(nodes: Iterable[Node | None]) -> CheckResult | None:
    """Return a failed result if something else restarted the stopped nodes, otherwise None."""
    back = [node for node in nodes if node is not None and node.set_back]
    text = f"{', '.join(sanitize(node.name) for node in back)}: {sanitize(back[0].set_back)}" if back else ""
    return CheckResult(done=False, text=f"{text}: change that first", lost=True) if back else None


@verification(MemberDown)
def _member_down(args: MemberDown, state: ClusterState) -> CheckResult:
    """Check that the node's process has exited, or that its service manager has replaced it."""
    row, node = _find(args, state)
    # A killed process is expected to be restarted.
    if args.run is UNSET and (undone := undone_stop([node])):
        return undone
    pid = args.pid
    if node is not None and pid is not None and node.pid not in (None, pid):
        text = f"process {pid} has exited; {describe_node(node)}: its service manager has restarted it"
        return CheckResult(done=True, text=text)
    if node is not None and args.run and node.run not in ("", args.run):
        text = f"the old process has exited; {describe_node(node)}: its service manager has restarted it"
        return CheckResult(done=True, text=text)
    # After a kill, the kubelet may back off for minutes before it starts a static pod again.
    is_starting = node is not None and node.run_state is RunState.STARTING and node.pid is None
    is_pending = is_starting and args.run is not UNSET and pid is not None
    if node is not None and node.run_state.has_process and not is_pending:
        return CheckResult(
            done=False, text=f"{sanitize(node.name)} is still {node.run_state}{node_detail(node)}"
        )
    if row is not None and (row.reading.answered or row.state is State.NOT_PERMITTED):
        return CheckResult(done=False, text=f"{sanitize(row.name)} still answers")
    return CheckResult(done=True, text=f"{sanitize(args.node)} is down: {quorum_status(state).sentence()}")


@verification(NodeRunState)
def _node_run_state(args: NodeRunState, state: ClusterState) -> CheckResult:
    """Check that the node is in one of these ``states`` (`RunState`)."""
    _, node = _find(args, state)
    if node is None:
        return CheckResult(done=False, text=f"node {sanitize(args.node)} is not listed")
    return CheckResult(str(node.run_state) in args.states and not node.is_stopping, describe_node(node))


@verification(NodesDown)
def _nodes_down(_args: NodesDown, state: ClusterState) -> CheckResult:
    """Check that no node runs etcd and no endpoint answers."""
    if undone := undone_stop(state.nodes):
        return undone
    left = [describe_node(node) for node in state.nodes if not node.run_state.has_ended]
    left += [f"{sanitize(row.name)} still answers" for row in state.rows if row.reading.answered]
    return CheckResult(not left, ", ".join(left) or f"{count_are(len(state.nodes), 'node')} down")


def _outsiders(started: Iterable[str], state: ClusterState) -> CheckResult | None:
    """Return a failed result if a started node runs outside of the cluster. A removed member exits."""
    rows = (state.row_of_node(name) for name in started) if state.members_known else ()
    outside = [
        row for row in rows if row and not row.member and row.node and row.node.run_state is RunState.RUNNING
    ]
    if not outside:
        return None

    leaders = [row.name for row in outside if (s := row.reading.answer) and s.leader == s.member_id]
    if not leaders:
        return CheckResult(done=False, text=f"not in the member list: {name_list(r.name for r in outside)}")
    text = f"the nodes run separate clusters, with further leaders on {name_list(leaders)}"
    advice = "stop them, and check their data and their initial-cluster"
    return CheckResult(done=False, text=f"{text}: {advice}", lost=True, stable_for=3.0, final=True)


@verification(HasQuorum)
def _quorum(args: HasQuorum, state: ClusterState) -> CheckResult:
    if problem := _outsiders(args.started, state):
        return problem

    figures = quorum_status(state)
    return CheckResult(figures.confirmed or (figures.known and figures.has_quorum), figures.sentence())


@verification(ClusterHealthy)
def _cluster_healthy(args: ClusterHealthy, state: ClusterState) -> CheckResult:
    """Check that all members answer and agree on one leader."""
    if not state.members_known:
        return CheckResult(
            done=False,
            text=f"the member list is not known yet: {sanitize(state.members_error) or 'no answer'}",
        )
    if problem := _outsiders(args.started, state):
        return problem

    figures = quorum_status(state)
    missing = [
        f"{sanitize(row.name)} is {row.state}"
        for row in state.rows
        if row.member is not None
        and not is_healthy_voter(state, row)
        and not (row.member.is_learner and row.reading.answered)
    ]
    if not missing and figures.has_quorum:
        return CheckResult(done=True, text=f"all members are healthy: {figures.sentence()}")
    return CheckResult(done=False, text=f"{figures.sentence()}; {', '.join(missing) or 'no leader'}")
