"""The steps that start, stop and restart nodes."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from msgspec import UNSET

from etcdtui.model.cluster import EndpointRow, Node, RunState
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.cluster import ClusterHealthy
from etcdtui.ops.arguments.nodes import (
    MemberDown,
    MemberHealthy,
    NodeRunState,
    NodesDown,
    NodeStopped,
    QuorumAfterLoss,
    RestartNode,
    StartAll,
    StartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.recovery import (
    NodesStopped,
)
from etcdtui.ops.arguments.rolling import Restarted
from etcdtui.ops.engine.executors import Context, execute
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes.data_checks import StartCheck
from etcdtui.ops.shared.nodes.executors import plan_stop_all
from etcdtui.providers.base import STOP_TIMEOUT, Provider
from etcdtui.providers.capabilities import lifecycle_of
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated

DOWN_TIMEOUT = 15.0
"""Timeout in seconds for a stopped node to be reported as down."""
STOP_ALL_TIMEOUT = 240.0
"""Timeout in seconds for all nodes to be down after a single stop-all call.

A busy service manager may report the stop more than a minute after the grace period, and another minute later
if it missed an event.
"""
RENEW_TIMEOUT = 180.0
"""Timeout in seconds for a node that a kubelet or a distribution's server starts to become healthy."""

Pair = tuple[EndpointRow | None, Node]
"""A node, and the row of its member if that is known."""


def member_of(row: EndpointRow | None) -> int | None:
    return row.member_id if row is not None else None


def loss(rows: Sequence[tuple[EndpointRow | None, Node]], doing: str) -> QuorumAfterLoss:
    """Return the quorum guard for nodes and members that go down together."""
    members = tuple(member for row, _ in rows if (member := member_of(row)) is not None)
    return QuorumAfterLoss(members, tuple(node.name for _, node in rows), doing)


def start_step(
    provider: Provider,
    row: EndpointRow | None,
    node: Node,
    *,
    wait: bool = True,
    guard: bool = True,
    check: bool = True,
) -> Step:
    """Return the step that starts a node.

    Args:
        wait: wait until the member is healthy, not just until its process is running.
        guard: refuse if the node is already running.
        check: refuse if a running node could not start again. The operator may want such a node stopped.
    """
    healthy = MemberHealthy(node.name, member_of(row))
    running = NodeRunState(node.name, member_of(row), states=(RunState.RUNNING,))
    timeout = RENEW_TIMEOUT if node.server else provider.timeouts.start
    call = lifecycle_of(provider).plan_start(node.name)
    if not check:
        call = call.unchecked()
    start = bare_start(node.name, call, healthy if wait else running, timeout)
    return replace(start, guards=(NodeStopped(node.name),)) if guard else start


def bare_start(node: str, call: Operation | str, verify: CheckArgs, timeout: float) -> Step:
    """Return the step that starts a node, without guards and undo."""
    return Step.of(StartNode(node), f"start {sanitize(node)}", call, verify=verify, verify_timeout=timeout)


def start_again(node: str, context: Context) -> StepResult:
    """Start a node that the current step has stopped, with the checks of its data."""
    context.fresh()
    return execute(Step.of(StartNode(node), "", ""), context)


def with_data(start: Step, check: StartCheck) -> Step:
    """Add an overridable guard to a start step if the node's data is older than last seen.

    Raises CannotPlan if the node has lost its data.
    """
    if (accepted := check.accepted()) is not UNSET:
        start = start.with_fields(raft_index=accepted)
    return replace(start, guards=(*start.guards, *check.guards()))


def stop_step(provider: Provider, row: EndpointRow | None, node: Node, guards: Iterable[CheckArgs]) -> Step:
    """Return the step that stops a node gracefully; undoing it starts the node."""
    stop = bare_stop(row, node, lifecycle_of(provider).plan_stop(node.name))
    verify = MemberDown(node.name, member_of(row), node.pid)
    return replace(
        stop, guards=tuple(guards), verify=verify, undo=start_step(provider, row, node, check=False)
    )


def bare_stop(row: EndpointRow | None, node: Node, call: Operation | str = "") -> Step:
    """Return the step that stops a node regardless of its current pid, without guards or undo."""
    return Step.of(
        StopNode(node.name, STOP_TIMEOUT),
        f"stop {sanitize(node.name)}",
        call or f"stop etcd on {sanitize(node.name)}",
        verify=MemberDown(node.name, member_of(row)),
        verify_timeout=DOWN_TIMEOUT,
    )


def restart_step(
    provider: Provider,
    row: EndpointRow | None,
    node: Node,
    guards: Iterable[CheckArgs],
    verify: CheckArgs | None = None,
) -> Step:
    """Return the step that restarts a node and waits until its member is healthy.

    Args:
        verify: a different verification, used by plans that also restart other nodes.
    """
    return Step.of(
        RestartNode(node.name, node.run),
        f"restart {sanitize(node.name)}",
        lifecycle_of(provider).plan_restart(node.name) or "",
        guards=guards,
        verify=verify or Restarted(node.name, member_of(row), node.run),
        verify_timeout=RENEW_TIMEOUT,
    )


def start_all_step(provider: Provider) -> Step:
    """Return the step that starts all nodes with a single provider call."""
    call = orchestrated(provider).pods.plan_start_all()
    return Step.of(StartAll(), "start all nodes", call, verify=ClusterHealthy(), verify_timeout=RENEW_TIMEOUT)


def stop_all_step(
    provider: Provider, args: StopAll, verify: NodesDown | NodesStopped, undo: Step | None
) -> Step:
    """Return the step that stops all nodes with a single provider call."""
    call = plan_stop_all(provider, args)
    return Step.of(args, "stop all nodes", call, verify=verify, verify_timeout=STOP_ALL_TIMEOUT, undo=undo)
