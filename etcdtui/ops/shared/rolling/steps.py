"""The node order and the per-node steps of a rolling restart or upgrade."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, State
from etcdtui.model.notes import Note, Topic, effect, routine, warning
from etcdtui.model.releases.upgrade import downgrade_target
from etcdtui.model.releases.versions import Version, minor_version
from etcdtui.model.state.quorum import quorum_status, transferee
from etcdtui.model.state.topology import unidentified_nodes
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.nodes import NodeStopped
from etcdtui.ops.arguments.rolling import (
    CancelDowngrade,
    CanLead,
    CanSwitchBack,
    DowngradeReady,
    EnableDowngrade,
    HealthyAgain,
    LeaderMoved,
    MoveLeader,
    OthersHealthy,
    RestartWithVersion,
    SwitchVersion,
    ValidateDowngrade,
    VersionSwitched,
)
from etcdtui.ops.engine.action import require_member_list
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.nodes import steps as nodes
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling import (
    executors,  # noqa: F401  # registers the verbs of these steps
    pods,
)
from etcdtui.ops.shared.rolling.checks import is_healthy
from etcdtui.ops.shared.rolling.installations import Commands
from etcdtui.ops.shared.rolling.options import MIN_HEALTHY_PERIOD
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import lifecycle_of, on_hosts
from etcdtui.providers.operation import joined
from etcdtui.providers.parts.nodes import Lifecycle
from etcdtui.suggestions import Option

SETTLE_TIMEOUT = 120.0
"""Timeout in seconds for a started member and the whole cluster to become healthy."""

Pair = tuple[EndpointRow, Node]
"""A member and the node it runs on."""
READY_TIMEOUT = 30.0
"""Timeout in seconds for all members to migrate their data to the older format. etcd checks every 4 s."""


@dataclass(frozen=True, slots=True)
class RollingPlan:
    """The order of the nodes, and the cluster facts that their steps need."""

    pairs: tuple[Pair, ...]
    exclude: frozenset[int]
    """IDs of unhealthy members that have no node in this profile, so the plan cannot restart them."""
    broken: frozenset[int]
    """IDs of unhealthy members that have a node. They are restarted first."""
    transferee: EndpointRow | None
    """The voter that takes over leadership while the leader restarts, or None if no voter can."""
    stable_for: float = MIN_HEALTHY_PERIOD
    has_one_member: bool = False


def plan_order(state: ClusterState, stable_for: float = MIN_HEALTHY_PERIOD) -> RollingPlan:
    """Order the nodes: unhealthy members first, then learners, followers and the leader.

    Raises:
        MembersUnknown: if the member list is unknown.
        UsageError: if no node is known.
        CannotPlan: if there is no quorum.
    """
    name = sanitize(state.name)
    require_member_list(state)
    if stable_for < MIN_HEALTHY_PERIOD:
        raise UsageError(
            f"{Option('pause', f'{stable_for:g}')}: "
            f"etcd only treats a member as connected after {MIN_HEALTHY_PERIOD:g} s",
            f"use at least {MIN_HEALTHY_PERIOD:g}",
        )
    if not quorum_status(state).has_quorum:
        raise CannotPlan(f"{name}: {quorum_status(state).sentence()}", "start the stopped members first")
    rows = (state.row_of_member(member.id) for member in state.members)
    pairs = [(row, row.node) for row in rows if row is not None and row.node is not None]
    if not pairs:
        raise UsageError(f"{name}: no member runs on a node of this profile", sanitize(state.provider_error))
    here = {row.member_id for row, _ in pairs}
    left_out = [row.name for row in state.rows if row.member and not row.node and row.reading.answered]
    if left_out and (unread := unidentified_nodes(state)):
        problem = f"the node of {name_list(left_out)} is unknown: {sanitize(unread[0].detail)}"
        raise CannotPlan(problem, f"check {sanitize(unread[0].name)}, and try again")
    for node in (row.node for row in state.rows if left_out and row.node and not row.member):
        # Its settings would name its member.
        if node.run_state.has_process and not node.peer_urls and node.unread_operations:
            problem = f"the node of {name_list(left_out)} is unknown: {node.unread_operations.reason}"
            raise CannotPlan(sanitize(problem, 400), f"check {sanitize(node.name)}, and try again")

    exclude = frozenset(
        row.member.id
        for row in state.rows
        if row.member is not None and row.member.id not in here and not is_healthy(state, row)
    )
    pairs.sort(key=lambda pair: (_rank(state, pair[0]), pair[1].name))
    broken = frozenset(row.member.id for row, _ in pairs if row.member and not is_healthy(state, row))
    return RollingPlan(tuple(pairs), exclude, broken, transferee(state), stable_for, len(state.members) == 1)


def _rank(state: ClusterState, row: EndpointRow) -> int:
    if not is_healthy(state, row):
        return 0
    if row.member_id == state.leader_id:
        return 3
    return 1 if row.state is State.LEARNER else 2


@dataclass(frozen=True, slots=True)
class Turn:
    """The restart of one node in a rolling change."""

    row: EndpointRow
    node: Node
    exclude: tuple[int, ...]
    """IDs of other members that do not have to be healthy during the restart."""
    stable_for: float
    transfer: tuple[Step, ...]
    """For the leader: the step that first moves leadership away."""

    def guards(self, doing: str) -> tuple[CheckArgs, ...]:
        others = tuple(sorted({*self.exclude, self.row.member_id or 0}))
        return (nodes.loss([(self.row, self.node)], doing), OthersHealthy(others))

    def settled(self, version: str, run: str | None = None) -> CheckArgs:
        member = self.row.member_id
        return HealthyAgain(self.node.name, member, self.exclude, self.stable_for, version or None, run)


def turns(rolling: RollingPlan) -> Iterator[Turn]:
    for number, (row, node) in enumerate(rolling.pairs):
        # Unhealthy members that are restarted later do not have to be healthy yet.
        later = rolling.broken & {row.member_id for row, _ in rolling.pairs[number:]}
        target = rolling.transferee if row.state is State.LEADER else None
        transfer = (move_step(row, target),) if target is not None else ()
        yield Turn(row, node, tuple(sorted(rolling.exclude | later)), rolling.stable_for, transfer)


def steps(
    provider: Provider,
    rolling: RollingPlan,
    version: str = "",
    commands: Commands | None = None,
    image: str = "",
) -> tuple[Step, ...]:
    """Return the steps for all nodes. If `version` is set, each node is also switched to that version."""
    plan_steps: list[Step] = []
    for turn in turns(rolling):
        node_steps = _NodeChange(provider, turn).steps(version, commands, image)
        plan_steps += (*turn.transfer, *(_pin_to_member(step, turn.row.member_id) for step in node_steps))
    return tuple(plan_steps)


def _pin_to_member(step: Step, member: int | None) -> Step:
    """Make a step and its undo refuse to run if the node belongs to a different member by then."""
    undo = _pin_to_member(step.undo, member) if step.undo is not None else None
    return replace(step.with_fields(member=member), undo=undo)


def move_step(leader: EndpointRow, target: EndpointRow, *, is_exact: bool = False) -> Step:
    """Return the step that transfers leadership to a voter.

    Args:
        is_exact: accept only the target as the new leader. Otherwise any other member will do.
    """
    ids = None if is_exact else leader.member_id, target.member_id or 0
    return Step.of(
        MoveLeader(*ids),
        f"move leadership from {sanitize(leader.name)} to {sanitize(target.name)}",
        f"Maintenance.MoveLeader(targetID={ids[1]:x}) to {sanitize(leader.endpoint)}",
        guards=(CanLead(*ids),),
        verify=LeaderMoved(*ids),
        verify_timeout=15.0,
    )


@dataclass(frozen=True, slots=True)
class _NodeChange:
    """Builds the steps that restart one node, optionally with another etcd version."""

    provider: Provider
    turn: Turn

    def steps(self, version: str, commands: Commands | None, image: str) -> list[Step]:
        """Return one step for a pod, a static pod or a command. Otherwise stop, switch and start."""
        provider = self.provider
        turn = self.turn
        node = self.turn.node
        running = not node.run_state.has_ended
        planner = planner_for(provider)
        is_controlled = planner.is_controlled(node)
        if not version and (running or is_controlled) and planner.restarts_in_place(node):
            settled = turn.settled("", node.run)
            return [nodes.restart_step(provider, turn.row, node, turn.guards("restarting"), settled)]
        if is_controlled:
            return [self._upgrade_pod(version, image)]
        stops = [self._stop(turn.guards("stopping"), self._start(is_undo=True))] if running else []
        if not version:
            return [*stops, self._start()]
        releases = lifecycle_of(provider)
        before = releases.node_release(node.name)
        if commands and commands.install and before != version:
            return [self._install(commands, version, before)]
        old_image, image = pods.images(provider, node.name, version, image)
        undo = switch_step(releases, SwitchVersion(node.name, before, image=old_image)) if before else None
        switch = switch_step(releases, SwitchVersion(node.name, version, image=image, start=running), undo)
        # To switch back, the node must be stopped again.
        guards = (*([CanSwitchBack(before)] if before else []), turn.guards("stopping")[0])
        return [*stops, switch, self._start(version, self._stop(guards, None))]

    def _start(self, version: str = "", undo: Step | None = None, *, is_undo: bool = False) -> Step:
        name = self.turn.node.name
        call = lifecycle_of(self.provider).plan_start(name, version)
        # An upgrade is also the way out if the old version is no longer installed.
        call = call.unchecked() if is_undo else call
        return replace(nodes.bare_start(name, call, self.turn.settled(version), SETTLE_TIMEOUT), undo=undo)

    def _stop(self, guards: tuple[CheckArgs, ...], undo: Step | None) -> Step:
        call = lifecycle_of(self.provider).plan_stop(self.turn.node.name)
        return replace(nodes.bare_stop(self.turn.row, self.turn.node, call), guards=guards, undo=undo)

    def _install(self, commands: Commands, version: str, before: str) -> Step:
        step = self._command_step(commands.install, version)
        # An earlier command may have installed a version that the member never ran.
        before = status.version if (status := self.turn.row.reading.answer) else before
        if not commands.undo or not before:
            return step
        undo = self._command_step(commands.undo, before)
        return replace(step, undo=replace(undo, guards=(CanSwitchBack(before), undo.guards[0])))

    def _command_step(self, command: str, version: str) -> Step:
        name = self.turn.node.name
        service = lifecycle_of(self.provider)
        call = on_hosts(self.provider).installation(name).plan_command(command, version)
        restart = (service.plan_stop(name), service.plan_start(name))
        return Step.of(
            RestartWithVersion(name, version, command=command),
            f"install etcd {sanitize(version)} on {sanitize(name)}",
            joined((call, "then, unless the command has restarted etcd", *restart)),
            guards=self.turn.guards("restarting"),
            verify=self.turn.settled(version),
            verify_timeout=SETTLE_TIMEOUT,
            # The command may have failed after it restarted etcd.
            again=True,
        )

    def _upgrade_pod(self, version: str, image: str) -> Step:
        """Return a single step that switches the version and restarts, so that its undo is also one step."""
        provider = self.provider
        turn = self.turn
        name = self.turn.node.name
        before = lifecycle_of(provider).node_release(name)
        guards = turn.guards("restarting")
        old_image, image = pods.images(provider, name, version, image)
        status = turn.row.reading.status
        run = None if status is not None and status.version == version else turn.node.run
        change = RestartWithVersion(name, version, image=image)
        step = pods.upgrade_step(provider, change, guards, turn.settled(version, run))
        if not before or before == version:
            return step
        back = RestartWithVersion(name, before, image=old_image)
        undo = pods.upgrade_step(provider, back, (CanSwitchBack(before), *guards), turn.settled(before))
        return replace(step, undo=undo)


def switch_step(lifecycle: Lifecycle, args: SwitchVersion, undo: Step | None = None) -> Step:
    """Return the step that sets the etcd version for a stopped node's next start."""
    return Step.of(
        args,
        f"switch {sanitize(args.node)} to etcd {sanitize(args.version)}",
        lifecycle.plan_switch(args.node, args.image or args.version),
        guards=(NodeStopped(args.node),),
        verify=VersionSwitched(args.node, args.version),
        undo=undo,
        # Always repeat this step on resume, because not every provider can report a stopped node's version.
        again=True,
    )


def order_notes(rolling: RollingPlan) -> Iterator[Note]:
    """Describe the node order and its effect on the cluster."""
    if not rolling.pairs:
        yield effect("no node is restarted")
        return

    # With one member there is no order, and the review's line about writes states the outage.
    topic = Topic.ROUTINE if rolling.has_one_member else Topic.NONE
    text = f"one node at a time: {', '.join(sanitize(node.name) for _, node in rolling.pairs)}"
    yield effect(f"{text}; the cluster must be healthy for {rolling.stable_for:g} s in between", topic=topic)
    leader = next((row for row, _ in rolling.pairs if row.state is State.LEADER), None)
    if leader is not None and rolling.transferee is not None:
        yield routine(
            f"{sanitize(leader.name)} is the leader and comes last: leadership is transferred to "
            f"{sanitize(rolling.transferee.name)} first"
        )
    elif leader is not None:
        yield warning(
            f"{sanitize(leader.name)} is the leader and no other voter can take over: "
            "the cluster rejects writes while it is restarted",
            topic=topic,
        )


def enable_steps(target: Version) -> tuple[Step, ...]:
    """Return the steps that validate and enable a downgrade. etcd finishes the downgrade automatically."""
    version = str(target.minor)
    return (
        Step.of(
            ValidateDowngrade(version),
            f"check that etcd allows a downgrade to {version}",
            f"Maintenance.Downgrade(VALIDATE, {version})",
        ),
        Step.of(
            EnableDowngrade(version),
            f"enable the downgrade to {version}",
            f"Maintenance.Downgrade(ENABLE, {version})",
            verify=DowngradeReady(version, enabled=True),
            verify_timeout=READY_TIMEOUT,
            undo=_cancel_step(version, []),
        ),
    )


def stale_downgrade(state: ClusterState, target: Version) -> str:
    """Return the version of an enabled downgrade that differs from `target`, or an empty string.

    Such a downgrade would pin the cluster version, regardless of the version that the members run.
    """
    enabled = downgrade_target(state)
    return "" if minor_version(enabled) == target.minor else enabled


def cancel_steps(state: ClusterState, target: Version, rolling: RollingPlan) -> tuple[Step, ...]:
    """Return the step that cancels an interrupted downgrade to a different version, if there is one."""
    enabled = stale_downgrade(state, target)
    return (_cancel_step(enabled, sorted(rolling.exclude | rolling.broken)),) if enabled else ()


def cancel_notes(state: ClusterState, target: Version) -> Iterator[Note]:
    """Describe `cancel_steps`."""
    if enabled := stale_downgrade(state, target):
        yield effect(f"a downgrade to {sanitize(enabled)} is still enabled: it will be cancelled first")


def _cancel_step(version: str, exclude: list[int]) -> Step:
    version = str(minor_version(version)) or version
    title = f"cancel the downgrade to {sanitize(version)}"
    verify = DowngradeReady(version, enabled=False, apart=tuple(exclude))
    return Step.of(CancelDowngrade(), title, "Maintenance.Downgrade(CANCEL)", verify=verify)
