"""Actions that start, stop, restart or kill a node, and that stop all nodes."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, TypeGuard

from etcdtui.errors import AlreadyDone, GuardRefused, NodeError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.quorum import after_losing, is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Action, Request, Scope, make_plan, target
from etcdtui.ops.engine.data_checks import StartCheck, awaits_kubelet, check_start, check_votes
from etcdtui.ops.engine.executors import killable, startable
from etcdtui.ops.engine.guards import Answer, guard, is_down, lost_rows, node_detail
from etcdtui.ops.engine.plan import Args, Check, Plan, Step
from etcdtui.ops.restart_check import check_restart
from etcdtui.providers.base import STOP_TIMEOUT, HasNodes, Killable, Provider, RestartsInPlace, StartStop
from etcdtui.providers.data_dir import largest
from etcdtui.providers.orchestrated import Orchestrated

DOWN_TIMEOUT = 15.0
"""Timeout in seconds for a stopped node to be reported as down."""
STOP_ALL_TIMEOUT = 240.0
"""Timeout in seconds for all nodes to be down after a single stop-all call.

A busy service manager may report the stop more than a minute after the grace period, and another minute later
if it missed an event.
"""
RENEW_TIMEOUT = 180.0
"""Timeout in seconds for an orchestrated node to become healthy. A pod may have to be rescheduled first."""
START_TIMEOUT = 60.0
"""Timeout in seconds for a started member to become healthy. It may have to catch up first."""


def can_start(provider: Provider) -> bool:
    return isinstance(provider, StartStop) and isinstance(provider, HasNodes)


def can_kill(provider: Provider) -> bool:
    return isinstance(provider, Killable) and isinstance(provider, HasNodes)


def ids(row: EndpointRow | None, node: Node) -> dict[str, Any]:
    """Return the verification arguments that identify a node and its member."""
    return {"node": node.name, "member": row.member_id if row is not None else None}


def loss(rows: list[tuple[EndpointRow | None, Node]], doing: str) -> Check:
    """Return the quorum guard for nodes and members that go down together."""
    members = [row.member_id for row, _ in rows if row is not None and row.member_id is not None]
    return Check(
        "quorum-after-loss", {"members": members, "nodes": [n.name for _, n in rows], "doing": doing}
    )


def kept_data(provider: object, row: EndpointRow | None, node: Node, way: str = "") -> tuple[Check, ...]:
    """Return a guard against stopping a node that may lose its data, or no guard if the data persists.

    Args:
        way: the recommended alternative.
    """
    why = provider.loss_reason(node.name) if isinstance(provider, Orchestrated) else ""
    reason = "; ".join(filter(None, (f"{sanitize(node.name)}: {why}", way)))
    return (Check("keeps-data", {**loss([(row, node)], "").args, "reason": reason}),) if why else ()


def owner_remarks(provider: object) -> tuple[str, ...]:
    """Return warnings about other controllers that manage the nodes and may revert a change."""
    return provider.owner_remarks() if isinstance(provider, Orchestrated) else ()


REPLACE = "replace the member instead"


@guard("keeps-data")
def _keeps_data(args: Args, state: ClusterState) -> Answer:
    """Refuse to stop nodes that may lose their data. Can be overridden if the others form a quorum.

    Args: ``members`` and ``nodes`` (as for ``quorum-after-loss``), ``reason``.
    """
    after = after_losing(state, lost_rows(args, state))
    if state.members_known and after.has_quorum:
        return Answer(False, args["reason"], True)
    text = f"{args['reason']}; {after.healthy} of {after.voters} voters would keep their data"
    return Answer(False, f"{text}, quorum is {after.quorum}")


def start_step(
    provider: Provider, row: EndpointRow | None, node: Node, *, wait: bool = True, guard: bool = True
) -> Step:
    """Return the step that starts a node.

    Args:
        wait: wait until the member is healthy, not just until its process is running.
        guard: refuse if the node is already running.
    """
    healthy = Check("member-healthy", ids(row, node))
    running = Check("node-run-state", {**ids(row, node), "states": [str(RunState.RUNNING)]})
    timeout = RENEW_TIMEOUT if isinstance(provider, Orchestrated) else START_TIMEOUT
    call = startable(provider).describe_start(node.name)
    start = bare_start(node.name, call, healthy if wait else running, timeout)
    return replace(start, guards=(Check("node-stopped", {"node": node.name}),)) if guard else start


def bare_start(node: str, call: str, verify: Check, timeout: float) -> Step:
    """Return the step that starts a node, without guards and undo."""
    args, title = {"node": node}, f"start {sanitize(node)}"
    return Step("node.start", args, title, call, verify=verify, verify_timeout=timeout)


def with_data(start: Step, check: StartCheck) -> Step:
    """Add an overridable guard to a start step if the node's data is older than last seen.

    Raises GuardRefused if the node has lost its data.
    """
    args, guards = {**start.args, **check.accepted()}, (*start.guards, *check.guards())
    return replace(start, args=args, guards=guards)


def stop_step(provider: Provider, row: EndpointRow | None, node: Node, guards: tuple[Check, ...]) -> Step:
    """Return the step that stops a node gracefully; undoing it starts the node."""
    stop = bare_stop(row, node, startable(provider).describe_stop(node.name))
    verify = Check("member-down", {**ids(row, node), "pid": node.pid})
    return replace(stop, guards=guards, verify=verify, undo=start_step(provider, row, node))


def bare_stop(row: EndpointRow | None, node: Node, call: str = "") -> Step:
    """Return the step that stops a node regardless of its current pid, without guards or undo."""
    return Step(
        verb="node.stop",
        args={"node": node.name, "timeout": STOP_TIMEOUT},
        title=f"stop {sanitize(node.name)}",
        call=call or f"stop etcd on {sanitize(node.name)}",
        verify=Check("member-down", ids(row, node)),
        verify_timeout=DOWN_TIMEOUT,
    )


def stopped_first(plan: Plan, state: ClusterState, provider: Provider) -> Plan:
    """Prepend stop steps to a resumed plan or an undo for running nodes whose data the plan moves."""
    stops: list[Step] = []
    known: set[str] = set()
    for step in plan.steps:
        name = step.args.get("node", "")
        if step.verb == "nodes.stop":
            break
        node = state.node(name) if name not in known and step.verb in _DATA_MOVING_VERBS else None
        if node is not None and node.run_state.has_process:
            if isinstance(provider, Orchestrated):
                return replace(plan, steps=(stop_all_step(provider, "nodes-stopped", None), *plan.steps))
            call = startable(provider).describe_stop(name)
            stops.append(bare_stop(state.row_of_node(name), node, call))
        if step.verb != "restore.stage":
            known.add(name)
    return replace(plan, steps=(*stops, *plan.steps)) if stops else plan


_DATA_MOVING_VERBS = ("data.shelve", "data.unshelve")


def restarts_in_place(provider: object, node: Node) -> TypeGuard[RestartsInPlace]:
    """Return whether a single step restarts the node, as for pods and static pods."""
    if isinstance(provider, Orchestrated):
        return True
    return isinstance(provider, RestartsInPlace) and bool(provider.describe_restart(node.name))


def restart_step(
    provider: RestartsInPlace,
    row: EndpointRow | None,
    node: Node,
    guards: tuple[Check, ...],
    verify: Check | None = None,
) -> Step:
    """Return the step that restarts a node and waits until its member is healthy.

    Args:
        verify: a different verification, used by plans that also restart other nodes.

    Raises GuardRefused if `verify` is given and a restart loses the node's data, because such a plan would
    wipe one member after another.
    """
    kept = kept_data(provider, row, node, REPLACE)
    if kept and verify is not None:
        raise GuardRefused(kept[0].args["reason"])
    return Step(
        verb="node.restart",
        args={"node": node.name, "run": node.run},
        title=f"restart {sanitize(node.name)}",
        call=provider.describe_restart(node.name),
        guards=(*guards, *kept),
        verify=verify or Check("renewed", {**ids(row, node), "run": node.run}),
        verify_timeout=RENEW_TIMEOUT,
    )


def start_all_step(provider: Orchestrated) -> Step:
    """Return the step that starts all nodes with a single provider call."""
    return Step(
        verb="nodes.start",
        args={},
        title="start all nodes",
        call=provider.describe_start_all(),
        verify=Check("cluster-healthy"),
        verify_timeout=RENEW_TIMEOUT,
    )


def stop_all_step(provider: Orchestrated, check: str, undo: Step | None) -> Step:
    """Return the step that stops all nodes with a single provider call.

    Args:
        check: name of the verification: ``nodes-down`` or ``nodes-stopped``.
    """
    return Step(
        verb="nodes.stop",
        args={},
        title="stop all nodes",
        call=provider.describe_stop_all(),
        verify=Check(check),
        verify_timeout=STOP_ALL_TIMEOUT,
        undo=undo,
    )


def leadership_sentence(row: EndpointRow) -> str:
    """Describe the effect on leadership of stopping this member gracefully."""
    name = sanitize(row.name)
    if row.state is State.LEADER:
        return f"{name} is the leader: on SIGTERM it transfers leadership before it exits"
    if row.state is State.LEARNER:
        return f"{name} is a learner: quorum and leader do not change"
    return f"{name} is not the leader: the leader does not change"


def budget_sentence(state: ClusterState, row: EndpointRow, then: str = "then") -> str:
    """Describe the effect on the quorum of losing this member."""
    if not state.members_known:
        return "the member list is unknown, so the effect on quorum is unknown"
    if not row.is_voter:
        return f"quorum does not change: {quorum_status(state).sentence()}"
    after = after_losing(state, [row])
    if is_down(state, row):
        return f"{sanitize(row.name)} is already down: {quorum_status(state).sentence()}"
    text = f"{then} {after.healthy} of {after.voters} voters are healthy"
    if not after.has_quorum:
        return f"warning: {text}, quorum is {after.quorum}: the cluster rejects writes"
    return f"{text}, failure tolerance {after.failure_tolerance}"


def start_sentence(state: ClusterState, starting: list[Node]) -> str:
    """Describe the effect on the quorum of starting these nodes."""
    if not state.members_known:
        return "the member list is unknown until enough members run for a quorum"
    names = {node.name for node in starting}
    voters = state.voters
    running = sum(
        is_healthy_voter(state, row)
        or row.reading.answered
        or (row.node is not None and (row.node.name in names or row.node.run_state is RunState.RUNNING))
        for row in voters
    )
    quorum = quorum_of(len(voters))
    text = f"then {running} of {len(voters)} voters run, quorum is {quorum}"
    return text if running >= quorum else f"{text}: they wait for the others"


def plan_start_node(request: Request) -> Plan:
    row, node = target(request, "start")
    is_waiting = awaits_kubelet(request.provider, node)
    if node.run_state.has_process and not is_waiting:
        raise AlreadyDone(f"{sanitize(node.name)} is already running{node_detail(node)}")
    if isinstance(request.provider, Orchestrated) and node.run_state is RunState.FAILED:
        text = f"{sanitize(node.name)} fails whenever Kubernetes starts it{node_detail(node)}"
        raise NodeError(text, "fix the cause and restart it, or replace the member")
    check = check_start(request.provider, request.state, node.name)
    check = check_votes(request.provider, request.state, check)
    steps = (with_data(start_step(request.provider, row, node, guard=not is_waiting), check),)
    consequences = (start_sentence(request.state, [node]), *filter(None, (check.sentence(),)))
    title = f"start {sanitize(node.name)}"
    return make_plan(request, START_NODE.id, title, steps, consequences, (row,), size=largest([check.held]))


START_NODE = Action(
    id="start-node",
    title="Start",
    key="s",
    help="Start etcd on a node and wait until its member is healthy",
    examples=("start n2 prod",),
    scope=Scope.NODE,
    offered=can_start,
    plan=plan_start_node,
)


def plan_stop_node(request: Request) -> Plan:
    """Plan to stop a node, unless that would break the quorum."""
    row, node = target(request, "stop")
    if node.run_state.has_ended:
        raise AlreadyDone(f"{sanitize(node.name)} is not running{node_detail(node)}")
    if isinstance(request.provider, Orchestrated) and (
        why := request.provider.stop_blocked_reason(node.name)
    ):
        raise UsageError(why)
    guards = (
        Check("node-running", {"node": node.name}),
        loss([(row, node)], "stopping"),
        *kept_data(request.provider, row, node, REPLACE),
    )
    consequences = (
        budget_sentence(request.state, row),
        leadership_sentence(row),
        f"{sanitize(node.name)} stays stopped until it is started",
        *owner_remarks(request.provider),
    )
    steps = (stop_step(request.provider, row, node, guards),)
    return make_plan(request, STOP_NODE.id, f"stop {sanitize(node.name)}", steps, consequences, (row,))


STOP_NODE = Action(
    id="stop-node",
    title="Stop",
    key="x",
    help="Stop etcd on a node gracefully (SIGTERM)",
    examples=("stop n2 prod --dry-run", "stop n2 prod"),
    scope=Scope.NODE,
    offered=can_start,
    plan=plan_stop_node,
)


def _require_restartable(provider: Provider, node: Node) -> None:
    """Raise GuardRefused if the orchestrator would not start the node again after it stops."""
    if isinstance(provider, Orchestrated) and (why := provider.return_blocked_reason(node.name)):
        raise GuardRefused(why, "first fix the pods that are not ready")


def plan_restart_node(request: Request) -> Plan:
    """Plan a restart: one step if the provider can restart nodes itself, otherwise a stop and a start."""
    row, node = target(request, "restart")
    provider, name = request.provider, sanitize(node.name)
    # Allow a failed orchestrated node, because the orchestrator keeps restarting it anyway.
    returns = isinstance(provider, Orchestrated) and node.run_state is RunState.FAILED
    if node.run_state.has_ended and not returns:
        raise UsageError(f"{name} is not running{node_detail(node)}", "start it")
    _require_restartable(provider, node)
    quorum = loss([(row, node)], "restarting")
    consequences = [budget_sentence(request.state, row, "in between"), leadership_sentence(row)]
    consequences += check_restart(provider, request.state, [node.name])
    if restarts_in_place(provider, node):
        steps = [restart_step(provider, row, node, (quorum,))]
    else:
        guards = (Check("node-running", {"node": node.name}), quorum)
        steps = [stop_step(provider, row, node, guards), start_step(provider, row, node, guard=False)]
        consequences.append(f"if the start fails, {name} stays stopped")
    return make_plan(request, RESTART_NODE.id, f"restart {name}", tuple(steps), tuple(consequences), (row,))


RESTART_NODE = Action(
    id="restart-node",
    title="Restart",
    key="r",
    help="Stop etcd on a node gracefully, then start it and wait until its member is healthy",
    examples=("restart n2 prod --yes",),
    scope=Scope.NODE,
    offered=can_start,
    plan=plan_restart_node,
)


def _election_sentence(row: EndpointRow) -> str:
    if row.state is State.LEADER:
        return (
            f"{sanitize(row.name)} is the leader: writes stop for about a second until a new one is elected"
        )
    return f"{sanitize(row.name)} is not the leader: no election is needed"


def plan_kill_node(request: Request) -> Plan:
    """Plan to kill a node, unless that would break the quorum."""
    row, node = target(request, "kill")
    provider = request.provider
    if node.run_state.has_ended:
        raise AlreadyDone(f"{sanitize(node.name)} is not running{node_detail(node)}")
    _require_restartable(provider, node)
    step = Step(
        verb="node.kill",
        args={"node": node.name},
        title=f"kill -9 {sanitize(node.name)}",
        call=killable(provider).describe_kill(node.name),
        guards=(
            Check("node-running", {"node": node.name}),
            loss([(row, node)], "killing"),
            *kept_data(provider, row, node, REPLACE),
        ),
        verify=Check("member-down", {**ids(row, node), "pid": node.pid, "run": node.run}),
        # A busy kubelet may take more than a minute to report the kill.
        verify_timeout=STOP_TIMEOUT if isinstance(provider, Orchestrated) else DOWN_TIMEOUT,
        undo=start_step(provider, row, node) if can_start(provider) else None,
    )
    consequences = (
        budget_sentence(request.state, row),
        _election_sentence(row),
        "the process cannot shut down cleanly; it replays its write-ahead log at the next start",
    )
    return make_plan(request, KILL_NODE.id, step.title, (step,), consequences, (row,), dangerous=True)


KILL_NODE = Action(
    id="kill-node",
    title="Kill -9",
    key="K",
    help="Kill etcd on a node (SIGKILL)",
    examples=("kill n2 prod",),
    scope=Scope.NODE,
    offered=can_kill,
    plan=plan_kill_node,
)


def _stop_order(pair: tuple[EndpointRow | None, Node]) -> int:
    """Sort non-voters first and the leader last, so that leadership never has to move."""
    row = pair[0]
    if row is not None and row.state is State.LEADER:
        return 2
    return 1 if row is not None and row.is_voter else 0


def plan_stop_all(request: Request) -> Plan:
    """Plan to stop all nodes. The first step carries the quorum guard for all of them."""
    state = request.state
    if not state.nodes:
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", sanitize(state.provider_error))
    pairs = [(state.row_of_node(n.name), n) for n in state.nodes if not n.run_state.has_ended]
    if not pairs:
        raise AlreadyDone(f"{sanitize(state.name)}: no node runs")
    pairs.sort(key=_stop_order)
    provider = request.provider
    if isinstance(provider, Orchestrated):
        steps = [stop_all_step(provider, "nodes-down", start_all_step(provider))]
        order = "all nodes are stopped together"
    else:
        steps = [stop_step(provider, row, node, ()) for row, node in pairs]
        order = "the leader is stopped last, so that leadership does not move"
    steps[0] = replace(steps[0], guards=(loss(pairs, "stopping"),))
    consequences = (
        f"{sanitize(state.name)} rejects reads and writes until a quorum runs again",
        order,
        "data directories are not changed",
        *owner_remarks(provider),
    )
    title = f"stop {', '.join(sanitize(node.name) for _, node in pairs)}"
    known = tuple(row for row, _ in pairs if row is not None)
    return make_plan(request, STOP_ALL.id, title, tuple(steps), consequences, known, dangerous=True)


STOP_ALL = Action(
    id="stop-all",
    title="Stop all",
    key="X",
    help="Stop all nodes gracefully, the leader last; requires the cluster name",
    examples=("stop-all prod --override prod",),
    scope=Scope.CLUSTER,
    offered=can_start,
    plan=plan_stop_all,
)
