"""Actions that start, stop, restart or kill a node, and that stop all nodes."""

from collections.abc import Iterable
from dataclasses import replace

from etcdtui.errors import AlreadyDone, NodeError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.notes import Note, Notes, Topic, effect, harm, routine, suggestion, warning
from etcdtui.model.releases.upgrade import lowest
from etcdtui.model.releases.versions import kill_defects, parse_version
from etcdtui.model.state.quorum import after_losing, is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.nodes import manual_start
from etcdtui.ops.arguments.nodes import (
    KillNode,
    MemberDown,
    NodeNotBack,
    NodeRunning,
    RestartNode,
    StopAll,
    StopNode,
)
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    CopyData,
    RestoreNode,
    StageRestore,
    UnarchiveData,
)
from etcdtui.ops.engine.action import Action, Reach, Request, Scope, make_plan, target
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.cancelling import stopped_nodes
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.safety.transition import is_down
from etcdtui.ops.shared.checks.archived_data import require_finished
from etcdtui.ops.shared.nodes import pods
from etcdtui.ops.shared.nodes.data_checks import awaits_kubelet, check_start, check_votes
from etcdtui.ops.shared.nodes.own_etcd import require_own_etcd
from etcdtui.ops.shared.nodes.steps import (
    Pair,
    loss,
    member_of,
    restart_step,
    start_step,
    stop_step,
    with_data,
)
from etcdtui.ops.shared.planners.choice import Planner, planner_for
from etcdtui.ops.shared.statefulset.lost_pods import require_able_to_start
from etcdtui.ops.shortcuts import can_start, shortcut
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import lifecycle_of
from etcdtui.providers.offline.data_dir import largest
from etcdtui.providers.survey import FOR_RESTART, FOR_START, FOR_STOP
from etcdtui.suggestions import Command, is_plain_word


def stopped_first(plan: Plan, state: ClusterState, provider: Provider) -> Plan:
    """Prepend stop steps to a resumed plan or an undo for running nodes whose data the plan moves."""
    planner = planner_for(provider)
    running: list[Pair] = []
    known: set[str] = set()
    for step in plan.steps:
        if isinstance(step.args, StopAll):
            break
        moves_data = step.node not in known and isinstance(
            step.args, (ArchiveData, UnarchiveData, RestoreNode, CopyData)
        )
        node = state.node(step.node) if moves_data else None
        # After a reboot, the service manager keeps restarting a node whose data is archived.
        if node is not None and (
            node.run_state.has_process or node.may_restart or _keeps_failing(planner, node)
        ):
            running.append((state.row_of_node(step.node), node))
        if not isinstance(step.args, StageRestore):
            known.add(step.node)
    return replace(plan, steps=(*planner.bare_stops(running), *plan.steps)) if running else plan


def _keeps_failing(planner: Planner, node: Node) -> bool:
    return node.run_state is RunState.FAILED and planner.is_controlled(node)


def leadership_sentence(row: EndpointRow) -> str:
    """Describe the effect on leadership of stopping this member gracefully."""
    name = sanitize(row.name)
    if row.state is State.LEADER:
        return f"{name} is the leader: on SIGTERM it transfers leadership before it exits"
    if row.state is State.LEARNER:
        return f"{name} is a learner: quorum and leader do not change"
    return f"{name} is not the leader"


def budget_note(state: ClusterState, row: EndpointRow, then: str = "then") -> Note:
    """Describe the effect on the quorum of losing this member."""
    if not state.members_known:
        return effect("the member list is unknown, so the effect on quorum is unknown")
    if not row.is_voter:
        return effect(f"quorum does not change: {quorum_status(state).sentence()}")
    after = after_losing(state, [row])
    if is_down(state, row):
        return effect(f"{sanitize(row.name)} is already down: {quorum_status(state).sentence()}")
    text = f"{then} {after.healthy} of {after.voters} voters healthy"
    if not after.has_quorum:
        # In a cluster of one, the review's line about writes says no less.
        topic = Topic.ROUTINE if after.voters == 1 else Topic.NONE
        return warning(f"{then} the cluster rejects writes", topic=topic)
    return effect(f"{text}, failure tolerance {after.failure_tolerance}")


def _start_again(state: ClusterState, stopping: Iterable[Node]) -> Note:
    """Suggest the command that starts these nodes, and any other stopped members."""
    node, *more = stopping
    others = (state.row_of_node(name) for name in stopped_nodes(state) if name != node.name)
    if more or any(row is None or row.member is not None or not state.members_known for row in others):
        text = "start them again" if more else "start it and the other stopped members"
        return suggestion(text, Command("start-all"), topic=Topic.START_AGAIN)

    # The review has used the member's name. A command accepts it if the host's own settings have it.
    name = node.member_name if node.member_name in node.other_names else node.name
    command = Command.action("start", name) if is_plain_word(name) else Command("start-all")
    return suggestion("start it again", command, topic=Topic.START_AGAIN)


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


def may_be_looping(state: ClusterState, node: Node) -> bool:
    """Return whether a unit may have a process only because systemd keeps restarting it."""
    if not node.respawns or node.run_state not in (RunState.STARTING, RunState.RUNNING):
        return False
    row = state.row_of_node(node.name)
    return row is None or row.state in (State.DOWN, State.UNKNOWN, State.NO_LEADER)


def plan_start_node(request: Request) -> Plan:
    row, node = target(request, "start")
    provider = request.provider
    state = request.state

    is_looping = may_be_looping(state, node)
    is_half_started = is_looping or awaits_kubelet(provider, node) or node.has_outlived_server
    if node.run_state.has_process and not is_half_started:
        require_able_to_start(provider, state, [node])
        require_own_etcd(provider, state, row)
        raise AlreadyDone(f"{sanitize(node.name)} is already running{node_detail(node)}")
    if _keeps_failing(planner_for(provider), node):
        text = f"{sanitize(node.name)} fails whenever Kubernetes starts it{node_detail(node)}"
        raise NodeError(text, "fix the cause and restart it, or replace the member")

    check = check_start(provider, state, node.name)
    check = check_votes(provider, state, check)
    if check.held is not None and check.held.empty and not check.problem:
        require_finished(request)

    start = start_step(provider, row, node, guard=not is_half_started)
    if node.is_restarting and not is_half_started:
        # In a restart loop, processes come and go between the review and the step.
        start = replace(start, guards=(NodeNotBack(node.name),))
    steps = (with_data(start, check), *manual_start.saving_steps(request, node.name))

    consequences = [start_sentence(state, [node]), *check.notes()]
    if is_looping:
        text = f"{sanitize(node.name)} may be in a restart loop{node_detail(node)}"
        consequences.append(warning(f"{text}; the plan waits until it stays up"))
    name = sanitize(node.name)
    size = largest([check.held])
    return make_plan(
        request,
        START_NODE.id,
        f"start {name}",
        steps,
        consequences,
        (row,),
        size=size,
        closing=f"Started {name}",
    )


START_NODE = Action(
    **shortcut("start-node"),
    help="Start etcd on a node and wait until its member is healthy",
    examples=("start n2 prod",),
    fields=manual_start.StartOptions.fields,
    has_options_for=manual_start.is_manual,
    locate=manual_start.locate,
    scope=Scope.NODE,
    plan=plan_start_node,
    is_for_down_node=True,
    reach=Reach.OWN_HOST | Reach.ONLY_SERVICES,
    survey=FOR_START,
    sets_run_state=True,
)


def plan_stop_node(request: Request) -> Plan:
    """Plan to stop a node, unless that would break the quorum."""
    row, node = target(request, "stop")
    if node.run_state.has_ended and not node.may_restart:
        raise AlreadyDone(f"{sanitize(node.name)} is not running{node_detail(node)}")

    in_place = pods.stop_notes(request.provider, node.name)
    guards = (
        *([] if node.is_restarting or node.container else [NodeRunning(node.name)]),
        loss([(row, node)], "stopping"),
    )

    consequences: Notes = (
        budget_note(request.state, row),
        routine(leadership_sentence(row)),
        *in_place,
        _start_again(request.state, [node]),
    )
    steps = (stop_step(request.provider, row, node, guards),)
    name = sanitize(node.name)
    return make_plan(
        request, STOP_NODE.id, f"stop {name}", steps, consequences, (row,), closing=f"Stopped {name}"
    )


STOP_NODE = Action(
    **shortcut("stop-node"),
    help="Stop etcd on a node gracefully (SIGTERM)",
    examples=("stop n2 prod --dry-run", "stop n2 prod"),
    scope=Scope.NODE,
    plan=plan_stop_node,
    survey=FOR_STOP,
    reach=Reach.OWN_HOST | Reach.ONLY_SERVICES,
    takes_old_member=True,
    sets_run_state=True,
)


def plan_restart_node(request: Request) -> Plan:
    """Plan a restart: one step if the provider can restart nodes itself, otherwise a stop and a start."""
    row, node = target(request, "restart")
    provider = request.provider
    name = sanitize(node.name)
    planner = planner_for(provider)
    if node.run_state.has_ended and not _keeps_failing(planner, node):
        raise UsageError(f"{name} is not running{node_detail(node)}", "start it")

    quorum = loss([(row, node)], "restarting")
    consequences: list[Note | str] = [
        budget_note(request.state, row, "in between"),
        routine(leadership_sentence(row)),
    ]
    if planner.restarts_in_place(node):
        steps = [restart_step(provider, row, node, (quorum,))]
    else:
        guards = (NodeRunning(node.name), quorum)
        # For a healthy voter, `check_comeback` has the same answer from the survey.
        start = start_step(provider, row, node, guard=False, check=not is_healthy_voter(request.state, row))
        steps = [stop_step(provider, row, node, guards), start]
        consequences.append(routine(f"if the start fails, {name} stays stopped"))
    return make_plan(
        request,
        RESTART_NODE.id,
        f"restart {name}",
        tuple(steps),
        consequences,
        (row,),
        closing=f"Restarted {name}",
    )


RESTART_NODE = Action(
    **shortcut("restart-node"),
    help="Stop etcd on a node gracefully, then start it and wait until its member is healthy",
    examples=("restart n2 prod --yes",),
    scope=Scope.NODE,
    plan=plan_restart_node,
    reach=Reach.OWN_HOST | Reach.ONLY_SERVICES,
    survey=FOR_RESTART,
)


def check_pod_has_its_turn(facts: Facts) -> Answers:
    """Refuse to restart or kill a pod that its StatefulSet would create only after others that are not ready.

    A rolling plan is exempt, because it begins with those others.
    """
    parts = facts.provider.orchestration
    if parts is None or not facts.plan.performs(RESTART_NODE.id, KILL_NODE.id):
        return
    for step in facts.steps:
        if isinstance(step.args, (StopNode, RestartNode, KillNode)) and (
            why := parts.pods.return_blocked_reason(step.node)
        ):
            yield Refusal(why, hint="first fix the pods that are not ready")


def _election_sentence(state: ClusterState, row: EndpointRow) -> str:
    if row.state is State.LEADER and not after_losing(state, [row]).has_quorum:
        return f"{sanitize(row.name)} is the leader, and too few voters remain to elect another"
    if row.state is State.LEADER:
        return (
            f"{sanitize(row.name)} is the leader: writes stop for about a second until a new one is elected"
        )
    if state.leader_id is None or not after_losing(state, [row]).has_quorum:
        return f"{sanitize(row.name)} is not the leader"
    return f"{sanitize(row.name)} is not the leader: no election is needed"


def _kill_risks(state: ClusterState, row: EndpointRow, node: Node) -> list[Note]:
    status = row.reading.status
    version = parse_version(status.version if status else node.etcd_version) or lowest(state)
    defects = kill_defects(version, is_alone=len(state.voters) == 1) if version else ()
    if not defects:
        return []

    text = f"etcd {version} {' and '.join(defects)}"
    return [
        harm(Risk.DEFECTIVE_VERSION, f"{text}; stop it gracefully", Command.action("stop", node.name)),
        warning(f"possible: {text}", topic=Topic.LOSS),
    ]


def _return_after_kill(node: Node) -> list[Note]:
    name = sanitize(node.name)
    if manager := node.restarted_by or ("Kubernetes" if node.describe_command else ""):
        return [effect(f"not needed: {manager} starts {name} again", topic=Topic.UNDO)]
    if node.container:
        return [effect(f"the container's restart policy may start {name} again")]
    return []


def plan_kill_node(request: Request) -> Plan:
    """Plan to kill a node, unless that would break the quorum."""
    row, node = target(request, "kill")
    provider = request.provider
    if node.run_state.has_ended:
        raise AlreadyDone(f"{sanitize(node.name)} is not running{node_detail(node)}")
    step = Step.of(
        KillNode(node.name),
        f"kill -9 {sanitize(node.name)}",
        lifecycle_of(provider).plan_kill(node.name),
        guards=(
            NodeRunning(node.name),
            loss([(row, node)], "killing"),
        ),
        verify=MemberDown(node.name, member_of(row), node.pid, node.run),
        verify_timeout=provider.timeouts.kill,
        undo=start_step(provider, row, node, check=False) if can_start(provider) else None,
    )
    consequences: Notes = (
        *_kill_risks(request.state, row, node),
        budget_note(request.state, row),
        *_return_after_kill(node),
        routine(_election_sentence(request.state, row)),
        routine("the process cannot shut down cleanly; it replays its write-ahead log at the next start"),
        _start_again(request.state, [node]),
    )
    closing = f"Killed {sanitize(node.name)}"
    return make_plan(
        request, KILL_NODE.id, step.title, (step,), consequences, (row,), dangerous=True, closing=closing
    )


KILL_NODE = Action(
    **shortcut("kill-node"),
    help="Kill etcd on a node (SIGKILL)",
    examples=("kill n2 prod",),
    scope=Scope.NODE,
    plan=plan_kill_node,
    survey=FOR_STOP,
    reach=Reach.OWN_HOST | Reach.ONLY_SERVICES,
    takes_old_member=True,
    sets_run_state=True,
)


def plan_stop_all(request: Request) -> Plan:
    """Plan to stop all nodes. The first step carries the quorum precondition for all of them."""
    state = request.state
    if not state.nodes:
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", sanitize(state.provider_error))
    pairs = [
        (state.row_of_node(n.name), n) for n in state.nodes if not n.run_state.has_ended or n.may_restart
    ]
    if not pairs:
        raise AlreadyDone(f"{sanitize(state.name)}: no node runs")
    planner = planner_for(request.provider)
    steps = planner.stop_all(pairs)
    steps[0] = replace(steps[0], guards=(loss(pairs, "stopping"),))
    consequences: Notes = (
        effect(
            f"{sanitize(state.name)} rejects reads and writes until a quorum runs again", topic=Topic.OUTAGE
        ),
        routine(planner.stop_order),
        _start_again(state, state.nodes),
    )
    names = name_list(node.name for _, node in pairs)
    known = tuple(row for row, _ in pairs if row is not None)
    return make_plan(
        request,
        STOP_ALL.id,
        f"stop {names}",
        tuple(steps),
        consequences,
        known,
        dangerous=True,
        closing=f"Stopped {names}",
    )


STOP_ALL = Action(
    **shortcut("stop-all"),
    help="Stop all nodes gracefully, the leader last; requires the cluster name",
    examples=("stop-all prod --waive quorum-after-loss",),
    scope=Scope.CLUSTER,
    plan=plan_stop_all,
    reach=Reach.ALL_HOSTS | Reach.ONLY_SERVICES,
    sets_run_state=True,
)
