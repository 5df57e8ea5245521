"""Start all stopped nodes of a cluster."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, NodeError, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.notes import Note, Topic, warning
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.state.topology import unidentified_nodes
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.nodes.start_stop import may_be_looping, start_sentence
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum
from etcdtui.ops.arguments.nodes import DataIsOlder, StartAll
from etcdtui.ops.engine.action import Action, Reach, Request, Scope, make_plan
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.node_data import stored_data, unread_warning
from etcdtui.ops.engine.plan import Plan, wait_step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.checks.archived_data import require_finished, unfinished_rebuild
from etcdtui.ops.shared.nodes.data_checks import (
    CHECK_DISK,
    StartCheck,
    awaits_kubelet,
    check_start,
    data_without_leader,
    quorum_to_elect,
    unmounted,
)
from etcdtui.ops.shared.nodes.own_etcd import require_own_etcd
from etcdtui.ops.shared.nodes.remaining_steps import voter_data
from etcdtui.ops.shared.nodes.steps import (
    start_all_step,
    start_step,
    with_data,
)
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.statefulset.lost_pods import require_able_to_start
from etcdtui.ops.shortcuts import shortcut
from etcdtui.providers.offline.conflicts import KEEP_ONE, conflict_with_serving, rival_clusters
from etcdtui.providers.offline.data_dir import DataDamaged, Gap, StoredData, find_gap, largest, newest
from etcdtui.providers.orchestrated import RECOVER_HINT, orchestrated
from etcdtui.suggestions import Command


def plan_start_all(request: Request) -> Plan:
    """Plan to start all nodes and only then wait, because no member is healthy until a quorum is running."""
    state = request.state
    if not state.nodes:
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", sanitize(state.provider_error))
    removed = _without_member(state)
    wanted = [node for node in state.nodes if node.name not in removed]
    down = [
        n
        for n in wanted
        if not n.run_state.has_process or n.has_outlived_server or awaits_kubelet(request.provider, n)
    ]
    if not down:
        down = [node for node in wanted if may_be_looping(state, node)]
    if not down:
        require_able_to_start(request.provider, state, wanted)
        for row in state.rows:
            require_own_etcd(request.provider, state, row)
        raise AlreadyDone(f"{sanitize(state.name)}: all nodes are already running")
    if planner_for(request.provider).starts_together:
        return _start_together(request, down)
    checks = {node.name: _check_node(request, node) for node in down}
    if len(down) == len(wanted) and all(
        check.overridable
        and check.problem
        and check.held
        and not check.awaits_others
        and not check.loses_data
        for check in checks.values()
    ):
        # There is no member to copy the data from.
        hint = "no member has its latest data: check the data directories, and override if they are right"
        checks = {name: replace(check, hint=hint) for name, check in checks.items()}
    lost = [node for node in down if checks[node.name].problem and not checks[node.name].overridable]
    # Start the node with the newest data first.
    down = sorted((n for n in down if n not in lost), key=lambda n: _progress(checks[n.name]), reverse=True)
    left: list[Note | str] = [_stays_stopped(checks[node.name]) for node in lost]
    if not down:
        require_finished(request)
        raise _nothing_can_start(request, [checks[node.name] for node in lost], len(wanted) - len(lost))
    rows = [state.row_of_node(node.name) for node in down]
    steps = [
        with_data(start_step(request.provider, row, node, wait=False, guard=False), checks[node.name])
        for row, node in zip(rows, down, strict=True)
    ]
    quorum = quorum_to_elect(state)
    running = len(state.nodes) - len(down) - len(lost) - len(removed)
    data = _voter_data(
        request, {name: check.held for name, check in checks.items() if check.held is not None}
    )
    if behind := _outdated_quorum(data, quorum):
        newest_node = sanitize(max(data, key=lambda name: data[name].progress))
        wait = wait_step(
            f"wait until {newest_node} has a quorum", HasQuorum(), request.provider.timeouts.start
        )
        steps.insert(max(1, quorum - running), wait)
        order = f"{newest_node} has the newest data and runs first, so that only it can lead; {behind}"
    else:
        order = "all nodes are started without waiting in between: no member is healthy before a quorum runs"
    if (gap := find_gap(data, quorum)) is not None and not gap.can_lead:
        steps[0] = replace(steps[0], guards=(*steps[0].guards, _risk_of(gap)))
    started = tuple(node.name for node in down)
    timeout = request.provider.timeouts.start
    if running + len(down) < quorum:
        require_finished(request)
    if running + len(down) < quorum and any(checks[node.name].held is None for node in lost):
        left.append("too few members can start to form a quorum")
    elif running + len(down) < quorum:
        left.append("too few members have data to form a quorum: recover it from one of them afterwards")
    elif lost:
        steps.append(wait_step("wait until the others have a quorum", HasQuorum(started), timeout))
    else:
        steps.append(wait_step("wait until all members are healthy", ClusterHealthy(started), timeout))
    consequences = (
        *left,
        start_sentence(state, down),
        *([order] if len(wanted) > 1 else []),
        *(note for node in down for note in checks[node.name].notes()),
    )
    names = name_list(node.name for node in down)
    known = tuple(row for row in rows if row is not None)
    return make_plan(
        request,
        START_ALL.id,
        f"start {names}",
        tuple(steps),
        consequences,
        known,
        size=largest(data.values()),
        closing=f"Started {names}",
    )


def _without_member(state: ClusterState) -> set[str]:
    """Return the nodes of removed members, which must stay stopped."""
    unmatched = {row.node.name for row in state.rows if row.node and not row.member and state.members_known}
    return unmatched - {node.name for node in unidentified_nodes(state)}


def _nothing_can_start(request: Request, lost: list[StartCheck], running: int) -> CannotPlan:
    """Without a quorum no member can be replaced, so the advice of a single node would lead back here."""
    problems = "; ".join(check.problem for check in lost)
    is_minority = request.state.leader_id is None and 0 < running < quorum_to_elect(request.state)
    are_empty = all(check.held is not None and check.held.empty for check in lost)
    if is_minority and are_empty and not unmounted(request.provider, [check.node for check in lost]):
        hint = "too few members have data to form a quorum, so recover it"
        return CannotPlan(problems, hint, command=Command("recover-quorum"))
    return CannotPlan(problems, lost[0].hint)


def _check_node(request: Request, node: Node) -> StartCheck:
    """Check a node's data and its kubelet. A node that fails must not keep the others from starting."""
    if request.provider.control_planes is not None and not node.unreachable:
        try:
            request.provider.control_planes.require_kubelet(node.name)
        except NodeError as error:
            return StartCheck(node.name, problem=error.message, hint=error.advice)
    try:
        return check_start(request.provider, request.state, node.name)
    except DataDamaged:
        raise
    except ProviderError as error:
        return StartCheck(node.name, problem=error.message, hint=error.advice or CHECK_DISK, is_unread=True)


def _stays_stopped(check: StartCheck) -> Note:
    topic = Topic.INCOMPLETE if check.is_unread else Topic.NONE
    return warning(f"{check.problem}: it stays stopped; {check.hint}", topic=topic)


def _start_together(request: Request, down: list[Node]) -> Plan:
    """Plan a single call that starts all nodes. An orchestrator cannot hold some nodes back."""
    state = request.state
    provider = request.provider
    if why := orchestrated(provider).pods.start_blocked_reason():
        scale = "scale down to the running nodes, then scale up again"
        raise CannotPlan(why, scale if quorum_status(state).has_quorum else RECOVER_HINT)
    step = replace(start_all_step(provider), verify=ClusterHealthy(tuple(n.name for n in down)))
    notes = (start_sentence(state, down),)
    return make_plan(request, START_ALL.id, step.title, (step,), notes, (), closing="Started all nodes")


def _voter_data(request: Request, known: Mapping[str, StoredData]) -> dict[str, StoredData]:
    """Return the data of all voters, or nothing if there is a leader, since no election can happen then.

    Raises CannotPlan if no order of the starts gives one cluster with all data.
    """
    if request.state.leader_id is not None:
        return {}
    held = data_without_leader(request.provider, request.state, known)
    for veto in _check_one_cluster(request, held):
        raise veto.as_error(CannotPlan)
    return held


def check_start_all(facts: Facts) -> Answers:
    """Compare the data of the nodes that `start-all` starts."""
    if not facts.plan.performs(START_ALL.id):
        return

    state = facts.state
    if any(isinstance(step.args, StartAll) for step in facts.steps):
        yield from _check_election(facts) if state.leader_id is None else _check_against_serving(facts)
    elif facts.plan.mode.continues and state.leader_id is None:
        # The planner of single starts needs the data for their order, and asks this itself.
        yield from _check_one_cluster(facts.request, facts.reader(voter_data))


def _check_election(facts: Facts) -> Iterator[Refusal]:
    """Refuse if nodes that start together could elect a leader that lacks acknowledged writes."""
    state = facts.state
    held = facts.reader(voter_data)
    yield from _check_one_cluster(facts.request, held)

    quorum = quorum_to_elect(state)
    empty = [name for name, data in held.items() if data.empty]
    if (gap := find_gap(held, quorum)) is not None:
        risk = _risk_of(gap)
        yield Refusal(risk.reason, Lift.DATA_LOSS, check=risk.name)
    elif state.data_loss is None and quorum <= len(empty) < len(held):
        text = f"{name_list(empty)} have no data, and could form an empty cluster"
        yield Refusal(text, hint=RECOVER_HINT, command=Command("recover-quorum"))


def _check_one_cluster(request: Request, held: Mapping[str, StoredData]) -> Iterator[Refusal]:
    """Refuse if too much data is archived, or if the nodes would form two clusters."""
    holders = sum(not data.empty for data in held.values())
    if holders < quorum_to_elect(request.state) and (veto := unfinished_rebuild(request)):
        yield veto
    # After a loss of data, `OnlyCopy` refuses, and names the node to recover from.
    if request.state.data_loss is None and (rivals := rival_clusters(held)):
        yield Refusal(rivals, hint=KEEP_ONE)


def _check_against_serving(facts: Facts) -> Iterator[Refusal | Note]:
    """Refuse if a stopped node conflicts with the serving cluster. The one call starts each of them."""
    state = facts.state
    hint = "replace it, or start the other nodes one by one"
    stopped = [node.name for node in state.nodes if node.run_state is RunState.STOPPED]
    removed = _without_member(state)
    for name in stopped:
        # After a loss of data, `OnlyCopy` decides: the serving cluster is then the wrong one.
        if name in removed and state.data_loss is None:
            yield Refusal(f"{sanitize(name)} would start too, but it has no member in the cluster", hint=hint)

    for name in stopped:
        data = stored_data(facts.provider, name)
        if isinstance(data, Unknown):
            yield unread_warning(name, data)
        elif state.data_loss is None and (why := conflict_with_serving(facts.provider, name, data, state)):
            yield Refusal(why, hint=hint)


def _progress(check: StartCheck) -> tuple[int, int]:
    """Return the last raft term and index of a node's log, which elections compare."""
    return check.held.progress if check.held is not None else (0, 0)


def _outdated_quorum(held: Mapping[str, StoredData], quorum: int) -> str:
    """Describe the outdated nodes if they are enough to elect a leader, else return an empty string.

    This requires that a majority of the disks were rolled back. The caller then starts a bare quorum that
    includes the newest node, so that only that node can win the election.
    """
    best = newest(held.values())
    if best is None:
        return ""
    older = (name for name, data in held.items() if not data.empty and data.progress < best.progress)
    behind = [f"{sanitize(name)} lacks {best.raft_index - held[name].raft_index}" for name in older]
    return f"of its raft log entries {', '.join(behind)}" if len(behind) >= quorum else ""


def _risk_of(gap: Gap) -> DataIsOlder:
    text = f"a leader that lacks acknowledged writes could be elected: {gap.sentence()}"
    return DataIsOlder(gap.keeper, f"{text}; recover the quorum from {sanitize(gap.keeper)}", loses_data=True)


START_ALL = Action(
    **shortcut("start-all"),
    help="Start all stopped nodes and wait until the cluster is healthy",
    examples=("start-all prod",),
    scope=Scope.CLUSTER,
    plan=plan_start_all,
    reach=Reach.ALL_HOSTS | Reach.ONLY_SERVICES,
    sets_run_state=True,
    starts_by_log=True,
)
