"""Adapts any plan to pods that their machines cannot stop or start, or refuses it before its first step.

A pod is force-deleted only after its member was removed, or if the operator has named it in ``--lost``.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.notes import Note, harm, warning
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import StepArgs
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum
from etcdtui.ops.arguments.members import DecommissionNode, ReplaceVolume, SetSize, TryPlacement
from etcdtui.ops.arguments.nodes import KillNode, RestartNode, StartAll, StartNode, StopAll, StopNode
from etcdtui.ops.arguments.recovery import (
    AbandonVolume,
    ArchiveData,
    ReleasePod,
    RestoreNode,
    SaveV2Keys,
    StageRestore,
    UnarchiveData,
)
from etcdtui.ops.arguments.rolling import RestartWithVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.action import Kind, Options, option
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.statefulset.volume_loss import lost_volume_notes, voters_of
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_pods
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.providers.parts.orchestration import Obstacle, Stuck
from etcdtui.suggestions import Command, Option
from etcdtui.tasks import parallel

_NO_KUBELET = (Stuck.LOST, Stuck.SILENT)
_FAILS_WITH: dict[type[StepArgs], Collection[Stuck]] = {
    **dict.fromkeys((StopNode, StopAll, SetSize), _NO_KUBELET),
    **dict.fromkeys(
        (StartNode, RestartNode, KillNode, RestartWithVersion, Reconfigure), (*_NO_KUBELET, Stuck.PINNED)
    ),
    **dict.fromkeys((ArchiveData, UnarchiveData, RestoreNode, SaveStoppedNode), tuple(Stuck)),
    **dict.fromkeys((ReplaceVolume, DecommissionNode), (Stuck.SILENT,)),
    StartAll: (),
}
"""The steps that involve a pod's machine, and the obstacles with which they cannot finish."""


class LostOption(Options):
    lost = option(
        "Lost pods",
        Kind.TEXT,
        "pods whose machines you know to be off, comma-separated; their PVCs are deleted",
        flag_help="in Kubernetes, give up these pods, whose machines are off: delete them and their PVCs "
        "(comma-separated)",
        offered=has_pods,
    )


def with_lost_pods(
    plan: Plan, provider: Provider, state: ClusterState, lost: str | None = None, *, may_probe: bool = True
) -> Plan:
    """Return the plan with the steps that move pods to other machines. Raises CannotPlan or UsageError.

    Args:
        lost: the value of `LostOption`; None if the action does not have it.
        may_probe: whether to send requests. Without them, only the machines that are not Ready are found.
    """
    given = sorted({name.strip() for name in (lost or "").split(",")} - {""})
    if provider.orchestration is None:
        if given:
            raise UsageError(f"{Option('lost')}: this cluster does not run in a StatefulSet", "omit it")
        return plan
    names = list(dict.fromkeys(name for step in plan.steps for name, _ in _pods_of(step, state)))
    only_stops = all(isinstance(step.args, StopNode) for step in plan.steps)
    obstacles = _find_obstacles(provider, state, names, may_probe=may_probe, with_volumes=not only_stops)
    if given:
        plan = _without_machines(plan, provider, state, given, obstacles)
    _require_possible(plan, state, obstacles, has_option=lost is not None)
    for step in plan.steps:
        if (
            isinstance(step.args, ReplaceVolume)
            and step.node in obstacles
            and may_probe
            and not plan.mode.continues
        ):
            plan = _insert(plan, 0, _placement_step(provider, [step.node]))
    return _start_others(plan, state, obstacles)


def require_able_to_start(provider: Provider, state: ClusterState, nodes: Iterable[Node]) -> None:
    """Raise CannotPlan if a pod counts as starting, but no machine can run it."""
    names = [node.name for node in nodes if node.run_state is RunState.STARTING]
    found = _find_obstacles(provider, state, names, may_probe=True) if provider.orchestration else {}
    if stuck := {name: obstacle for name, obstacle in found.items() if not obstacle.is_latent}:
        raise _refusal(state, stuck)


def _pods_of(step: Step, state: ClusterState) -> Iterator[tuple[str, Collection[Stuck]]]:
    for kind, fails_with in _FAILS_WITH.items():
        if isinstance(step.args, kind):
            yield from ((node.name, fails_with) for node in state.nodes if step.node in ("", node.name))


def _responds(state: ClusterState, name: str) -> bool:
    return (row := state.row_of_node(name)) is not None and row.reading.answered


def _find_obstacles(
    provider: Provider, state: ClusterState, names: list[str], *, may_probe: bool, with_volumes: bool = True
) -> dict[str, Obstacle]:
    if not may_probe:
        nodes = (node for node in state.nodes if node.unreachable)
        return {node.name: Obstacle(Stuck.LOST, f"{node.name}: its machine is not Ready") for node in nodes}
    find = partial(orchestrated(provider).machines.obstacle, with_volumes=with_volumes)
    found = parallel("machines", lambda name: find(name, responds=_responds(state, name)), names)
    return {name: obstacle for name, obstacle in zip(names, found, strict=True) if obstacle}


def _require_possible(
    plan: Plan, state: ClusterState, obstacles: Mapping[str, Obstacle], *, has_option: bool
) -> None:
    abandoned = {step.node for step in plan.steps if isinstance(step.args, AbandonVolume)}
    blocked = {
        name: obstacles[name]
        for step in plan.steps
        for name, fails_with in _pods_of(step, state)
        if name in obstacles and obstacles[name].kind in fails_with
        if name not in abandoned or obstacles[name].kind is Stuck.SILENT
    }
    if blocked:
        raise _refusal(state, blocked, has_option=has_option)


def _refusal(state: ClusterState, blocked: Mapping[str, Obstacle], *, has_option: bool = False) -> CannotPlan:
    text = sanitize("; ".join(obstacle.problem for obstacle in blocked.values()), 1000)
    kinds = {obstacle.kind for obstacle in blocked.values()}
    first = sanitize(min(blocked))
    if Stuck.SILENT in kinds:
        return CannotPlan(text, "check that node; if it is down, try again once it is shown as not Ready")
    hint = (
        "bring the node back" if Stuck.LOST in kinds else "make the node schedulable again (kubectl uncordon)"
    )
    if any(_responds(state, name) for name in blocked):
        text += ", so the pod would not start again"
    elif has_option:
        flag = str(Option("lost", sanitize(",".join(blocked))))
        return CannotPlan(
            text, f"{hint}; or make sure that the machine is off, and give up its data with {flag}"
        )
    return CannotPlan(text, f"{hint}, or move the member with {Command.action('replace-member', first)}")


def _without_machines(
    plan: Plan, provider: Provider, state: ClusterState, lost: list[str], obstacles: Mapping[str, Obstacle]
) -> Plan:
    """Make a plan that rebuilds the cluster give these pods new volumes, on other machines."""
    parts = orchestrated(provider)
    for name in lost:
        node = state.node(name)
        what = str(Option("lost", sanitize(name)))
        if node is None or not any(
            isinstance(step.args, ArchiveData) and step.node == name for step in plan.steps
        ):
            raise UsageError(f"{what}: not a pod of this cluster", "name pods, not Kubernetes nodes")
        if _responds(state, name) or (name not in obstacles and node.run):
            raise UsageError(f"{what}: no problem with its machine is known", "omit it")
        if any(isinstance(step.args, SaveStoppedNode) and step.node == name for step in plan.steps):
            raise UsageError(f"{what}: its data cannot be read", "recover from another node")
    released = [name for name in lost if name in obstacles and obstacles[name].kind is Stuck.LOST]
    for name in released:
        release = Step.of(ReleasePod(name), f"force-delete {name}", parts.machines.plan_release(name))
        plan = _insert(plan, _index(plan, StopAll), release)
    plan = _insert(plan, _index(plan, ReleasePod, StopAll), _placement_step(provider, lost))
    # The other pods' helpers start first, so that the new volumes avoid their machines.
    archives = [step for step in plan.steps if isinstance(step.args, ArchiveData) and step.node in lost]
    # Staging would wait for the lost volumes. Without it, each restore prepares its own data.
    dropped = [*archives, *(step for step in plan.steps if isinstance(step.args, StageRestore))]
    others = tuple(_without_reading(step, lost) for step in plan.steps if step not in dropped)
    plan = replace(plan, steps=others, undone_before=plan.undone_before - len(dropped))
    for archive in archives:
        name = archive.node
        uids = parts.replicas.volume_uids(archive.node)
        call = parts.replicas.plan_abandon_volume(name, uids)
        abandon = Step.of(AbandonVolume(name, uids), f"delete the PVCs of {name}", call)
        plan = _insert(plan, _index(plan, RestoreNode), abandon, archive)
    notes = (*lost_volume_notes(provider, state, lost), *_release_notes(state, released))
    return replace(plan, notes=(*notes, *plan.notes))


def _release_notes(state: ClusterState, released: list[str]) -> Iterator[Note]:
    if len(released) >= quorum_of(voters_of(state)):
        text = f"{name_list(released)} can form a second cluster if their machines are on"
        yield harm(Risk.SECOND_CLUSTER, f"{text}: bring them back first, or make sure that they stay off")
        return
    for name in released:
        yield warning(f"{name} is force-deleted: if its machine is on, it may go on serving old data")


def _without_reading(step: Step, lost: list[str]) -> Step:
    if isinstance(step.args, StopAll):
        return step.with_fields(fence=tuple(pod for pod in step.args.fence if pod not in lost))
    if not isinstance(step.args, SaveV2Keys):
        return step
    if not (nodes := tuple(name for name in step.args.nodes if name not in lost)):
        raise UsageError(
            f"{Option('lost')}: no pod is left from which the v2 keys can be read", "bring one of them back"
        )
    return step.with_fields(nodes=nodes)


def _index(plan: Plan, *kinds: type[StepArgs]) -> int:
    return next(at for at, step in enumerate(plan.steps) if isinstance(step.args, kinds))


def _insert(plan: Plan, at: int, *steps: Step) -> Plan:
    """Insert steps. The first one also gets the preconditions of the step that it precedes."""
    steps = (replace(steps[0], guards=plan.steps[at].guards), *steps[1:])
    undone = plan.undone_before
    if at < undone:
        undone += len(steps)
    return replace(plan, steps=(*plan.steps[:at], *steps, *plan.steps[at:]), undone_before=undone)


def _placement_step(provider: Provider, names: list[str]) -> Step:
    call = orchestrated(provider).machines.plan_placement(names[0], names)
    return Step.of(TryPlacement(tuple(names)), f"check that another machine can run {name_list(names)}", call)


def _start_others(plan: Plan, state: ClusterState, obstacles: Mapping[str, Obstacle]) -> Plan:
    """Let a start of all pods wait only for a quorum if some cannot run."""
    if not obstacles or len(plan.steps) != 1 or not plan.steps[0].awaits(ClusterHealthy):
        return plan
    if not any(node.run_state.has_ended and node.name not in obstacles for node in state.nodes):
        raise _refusal(state, obstacles)
    notes = (warning(sanitize(f"not started: {obstacle.problem}", 400)) for obstacle in obstacles.values())
    step = replace(plan.steps[0], verify=HasQuorum())
    closing = f"Started all nodes except {name_list(obstacles)}"
    return replace(plan, steps=(step,), notes=(*notes, *plan.notes), closing=closing)


@executor(TryPlacement)
def _try_placement(args: TryPlacement, context: Context) -> Operation:
    return orchestrated(context.provider).machines.plan_placement(args.nodes[0], args.nodes)


@executor(ReleasePod)
def _release(args: ReleasePod, context: Context) -> Operation:
    return orchestrated(context.provider).machines.plan_release(args.node)


@executor(AbandonVolume)
def _abandon(args: AbandonVolume, context: Context) -> Operation:
    return orchestrated(context.provider).replicas.plan_abandon_volume(args.node, args.uids)
