"""Adds the steps for dependents to any plan, based on the nodes that it stops, starts or gives other data."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, Topic, effect, task, unchecked, warning
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import ResetDependents, RestartDependents, WaitForDependents
from etcdtui.ops.arguments.maintenance import DisarmAlarm
from etcdtui.ops.arguments.members import DecommissionNode, NodeDecommissioned, SetSize
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import ArchiveData, ClearAlarms, NewClusterHealthy, RestoreNode
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.safety.closing import lost_dependents
from etcdtui.ops.engine.safety.service import Dependents, read_dependents
from etcdtui.ops.shared.clients.dependents import labels, reset_step, wait_step
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery.scale_back import scale_back_task
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import control_planes, has_member_scripts


def with_dependents(plan: Plan, provider: Provider, state: ClusterState, done: Sequence[Step] = ()) -> Plan:
    """Return the plan with the steps and review lines for dependents that it does not have yet.

    Args:
        done: the steps that were executed before, if the plan resumes another.
    """
    steps = (*done, *plan.steps)
    replaces_data = any(step.has(Trait.REPLACES_DATA) for step in steps)
    disarms = planner_for(provider).is_unready_in_alarm and any(
        isinstance(step.args, DisarmAlarm) for step in steps
    )
    if not plan.steps or not (replaces_data or disarms or any(_starts(s) or _stops(s) for s in steps)):
        return plan
    if provider.control_planes is not None:
        for name in started_nodes(plan.steps):
            if (node := state.node(name)) is not None and not node.unreachable:
                provider.control_planes.require_kubelet(name)
    nodes = [node.name for node in state.nodes if not node.unreachable]
    # A new pod does not exist yet, and a host whose member was removed may still run its API server.
    nodes += [name for name in started_nodes(steps) if state.node(name) is None]
    answers = read_dependents(provider, nodes)
    plan = _with_unread(plan, state, answers)
    if replaces_data and provider.control_planes is not None and answers.unread:
        text = f"an API server on {name_list(answers.unread)} would keep its cache of the old data"
        stale = warning(f"{text}: restart it yourself", topic=Topic.INCOMPLETE)
        plan = replace(plan, notes=tuple(dict.fromkeys((*plan.notes, stale))))
    dependents = answers.known
    if not dependents:
        return plan
    if replaces_data and provider.control_planes is not None:
        plan = _with_reset(plan, provider, dependents, done)
        notes = _after_rebuild(plan, provider, state, dependents)
    else:
        broken = (d for d in dependents if not d.is_ready and (d.run or not d.is_pod))
        notes = [*_outage_warnings(plan, state, dependents), *plan.notes]
        notes += [effect(f"before this plan, {dependent.sentence()}") for dependent in broken]
    # A resumed plan has most of these notes already.
    return replace(_with_waits(plan, provider, state, dependents, done), notes=tuple(dict.fromkeys(notes)))


def _with_unread(plan: Plan, state: ClusterState, answers: Dependents) -> Plan:
    """Warn about failed probes, and about dead hosts if the other hosts have API servers."""
    warnings = answers.warnings()
    if any(not dependent.is_pod for dependent in answers.known):
        for node in state.nodes:
            if node.unreachable:
                warnings.append(unchecked(f"the API server on {node.name}", "its host is unreachable"))
    return replace(plan, notes=tuple(dict.fromkeys((*plan.notes, *warnings))))


def started_nodes(steps: Sequence[Step]) -> list[str]:
    """Return the nodes that steps start by name, including new nodes."""
    return list(dict.fromkeys(step.node for step in steps if _starts(step) and step.node))


def retires_node(step: Step) -> bool:
    """Return whether the step's node no longer exists afterwards."""
    return step.awaits(NodeDecommissioned)


def _starts(step: Step) -> bool:
    return (
        not retires_node(step) if isinstance(step.args, SetSize) else step.has(Trait.STARTS | Trait.RESTARTS)
    )


def _stops(step: Step) -> bool:
    """Offline restarts do not count: the cluster may work only after the last of them."""
    if isinstance(step.args, Reconfigure):
        return step.args.restart is Restart.ROLLING
    return (
        step.has(Trait.STOPS | Trait.RESTARTS)
        or isinstance(step.args, (RestartDependents, DecommissionNode))
        or retires_node(step)
    )


def _affected(step: Step, dependents: Collection[Dependent]) -> set[Dependent]:
    nodes = [step.node]
    if isinstance(step.args, WaitForDependents):
        nodes = [awaited.node for awaited in step.args.dependents]
    return {d for d in dependents if d.node in nodes or step.has(Trait.ALL_NODES)}


def _insert(plan: Plan, index: int, step: Step) -> Plan:
    if not index:
        # The review shows the preconditions of the first step.
        step = replace(step, guards=plan.steps[0].guards)
    steps = (*plan.steps[:index], step, *plan.steps[index:])
    return replace(plan, steps=steps, undone_before=plan.undone_before + (index < plan.undone_before))


def _with_waits(
    plan: Plan, provider: Provider, state: ClusterState, dependents: Sequence[Dependent], done: Sequence[Step]
) -> Plan:
    """Wait for the dependents of started nodes before the next node goes down, and at the end."""
    ready = {dependent for dependent in dependents if dependent.is_ready}
    down = {d for d in dependents if not (node := state.node(d.node)) or node.run_state.has_ended}
    pending: set[Dependent] = set()
    waits: dict[int, set[Dependent]] = {}
    for index, step in enumerate((*done, *plan.steps), -len(done)):
        affected = _affected(step, dependents)
        if isinstance(step.args, WaitForDependents):
            pending -= affected
        if _stops(step):
            if ready and ready <= affected and not waits:
                # The last ready pod is about to stop, while others only wait for their first probe.
                pending |= {d for d in dependents if d.is_new} - down
            pending -= affected
            # A broken dependent may need its own restart, which comes later.
            due = pending & ready if isinstance(step.args, RestartDependents) else set(pending)
            if due and index >= 0:
                # Another dependent may have failed since the review, and the next one may be the last.
                waits[index] = due | (ready - down - affected)
                pending -= due
            if not isinstance(step.args, RestartDependents):
                down |= affected
        if _starts(step):
            down -= affected
            # A node that brings back the quorum repairs the dependents of the other nodes too.
            pending |= affected if state.leader_id is not None else set(dependents) - down
        if step.awaits(NewClusterHealthy) and not done and any(d.is_pod for d in pending):
            # A start script can run etcd briefly before the real start, which would fail the next checks.
            waits[index + 1], pending = pending, set()
        if isinstance(step.args, (DisarmAlarm, ClearAlarms)):
            pending |= {d for d in dependents if d.is_pod} - down
    if pending and not _can_end_unready((*done, *plan.steps), provider, dependents):
        waits[len(plan.steps)] = pending
    for index, due in reversed(waits.items()):
        plan = _insert(plan, index, wait_step([d for d in dependents if d in due]))
    return plan


def _can_end_unready(steps: Sequence[Step], provider: Provider, dependents: Sequence[Dependent]) -> bool:
    """Return whether steps only start one pod, whose readiness neither the Service nor another pod needs."""
    parts = provider.orchestration
    if parts is None or len(steps) != 1 or not isinstance(steps[0].args, StartNode):
        return False
    if has_member_scripts(provider):
        # The etcd that responds may be one that the start script runs only briefly.
        return False

    others = [dependent for dependent in dependents if dependent.node != steps[0].node]
    is_awaited = any(parts.pods.return_blocked_reason(other.node) for other in others)
    return bool(others) and all(other.is_ready for other in others) and not is_awaited


def _with_reset(
    plan: Plan, provider: Provider, dependents: Sequence[Dependent], done: Sequence[Step]
) -> Plan:
    """Restart the dependents before etcd starts on other data, so that no stale cache can cause a write."""
    steps = (*done, *plan.steps)
    restartable = [dependent for dependent in dependents if dependent.can_restart]
    replaced = next(at for at, step in enumerate(steps) if step.has(Trait.REPLACES_DATA))
    start = next((at for at in range(replaced, len(steps)) if _starts(steps[at])), len(steps))
    # If a plan was interrupted before the start, the old data may have been served again since its reset.
    if not restartable or any(
        isinstance(step.args, ResetDependents) for step in (steps if start < len(done) else plan.steps)
    ):
        return plan
    if start == replaced + 1 and isinstance(restore := steps[replaced].args, RestoreNode) and restore.staged:
        # On a single node, swapping the data takes about as long as the restart, so let them overlap.
        start = next((at for at in range(replaced) if isinstance(steps[at].args, ArchiveData)), replaced)
    return _insert(plan, max(0, start - len(done)), reset_step(provider, restartable))


def _outage_warnings(plan: Plan, state: ClusterState, dependents: Sequence[Dependent]) -> Iterator[Note]:
    """Warn if the plan interrupts the last working one of several dependents, or leaves one without etcd."""
    working = [
        dependent
        for dependent in dependents
        if dependent.readiness is not Readiness.NOT_READY or dependent.is_new
    ]
    is_last = len(dependents) > 1 and len(working) == 1 and not working[0].is_new
    if is_last and any(_stops(s) and _affected(s, working) for s in plan.steps):
        yield warning(f"only {working[0].label} is ready, and this plan interrupts it")
    elif lost := lost_dependents(plan.steps, state, (d for d in working if not d.is_pod)):
        yield warning(f"{labels(lost)} has no other etcd endpoint and stops working")
    only = dependents[0]
    if len(dependents) == 1 and only.is_pod and any(_stops(s) and _starts(s) for s in plan.steps):
        yield effect(
            f"the Service has no ready pod for up to {only.probe_time:g} s after {only.label} restarts"
        )


def _after_rebuild(
    plan: Plan, provider: Provider, state: ClusterState, dependents: Sequence[Dependent]
) -> list[Note]:
    """Return the notes of a restore or recovery. Tasks for the known clients replace the general ones."""
    replaced = {Topic.WATCHERS, Topic.UNCERTAIN_BUMP}
    tasks = []
    if manual := [dependent for dependent in dependents if not dependent.can_restart]:
        tasks.append(
            task(f"restart {labels(manual)} and its clients yourself: they have cached the old data")
        )
    started = {d.node for step in plan.steps if _starts(step) for d in _affected(step, dependents)}
    if started and not plan.undoes and not any(note.topic is Topic.REBUILD for note in plan.notes):
        archived = {archive.node for archive in all_args(plan.steps, ArchiveData)}
        if stopped := [dependent for dependent in dependents if dependent.node in archived - started]:
            text = f"{labels(stopped)} has no etcd member now; add the members again"
            tasks.append(scale_back_task(state, text, len(archived)))
        lost = [
            sanitize(row.name) for row in state.rows if (row.node.unreachable if row.node else row.member)
        ]
        rejoin = control_planes(provider).tasks_after_removal(min(started), lost)
        tasks += map(task, (control_planes(provider).task_after_rebuild(min(started)), *rejoin))
        replaced |= {Topic.SCALE_BACK} if stopped or rejoin else set()
    kept = [note for note in plan.notes if note.topic not in replaced or note.kind is NoteKind.WARNING]
    return [*kept, *(replace(note, topic=Topic.REBUILD) for note in tasks)]
