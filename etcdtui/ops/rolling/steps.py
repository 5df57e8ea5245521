"""The node order and the per-node steps of a rolling restart or upgrade."""

from __future__ import annotations

from dataclasses import dataclass, replace

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.quorum import quorum_status, transferee
from etcdtui.model.text import sanitize
from etcdtui.model.upgrade import downgrade_target
from etcdtui.model.versions import Version, minor_version
from etcdtui.ops import nodes
from etcdtui.ops.engine.action import require_member_list
from etcdtui.ops.engine.executors import startable
from etcdtui.ops.engine.plan import Check, Step
from etcdtui.ops.rolling import executors  # noqa: F401  # registers the verbs of these steps
from etcdtui.ops.rolling.checks import is_healthy
from etcdtui.ops.rolling.installations import Commands
from etcdtui.providers.base import Provider, RestartsInPlace
from etcdtui.providers.capabilities import ManagesNodes, installations, managed
from etcdtui.providers.orchestrated import Orchestrated

MIN_HEALTHY_PERIOD = 5.0
"""Seconds that the cluster must stay healthy between nodes. etcd counts a member as connected after 5 s."""
SETTLE_TIMEOUT = 120.0
"""Timeout in seconds for a started member and the whole cluster to become healthy."""
PULL_TIMEOUT = 300.0
"""Replaces `SETTLE_TIMEOUT` for a pod with a new image, which may have to be pulled first."""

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


def plan_order(state: ClusterState, stable_for: float = MIN_HEALTHY_PERIOD) -> RollingPlan:
    """Order the nodes: unhealthy members first, then learners, followers and the leader.

    Raises:
        MembersUnknown: if the member list is unknown.
        UsageError: if no node is known.
        GuardRefused: if there is no quorum.
    """
    name = sanitize(state.name)
    require_member_list(state)
    if stable_for < MIN_HEALTHY_PERIOD:
        raise UsageError(
            f"--pause {stable_for:g}: etcd only treats a member as connected after {MIN_HEALTHY_PERIOD:g} s",
            f"use at least {MIN_HEALTHY_PERIOD:g}",
        )
    if not quorum_status(state).has_quorum:
        raise GuardRefused(f"{name}: {quorum_status(state).sentence()}", "start the stopped members first")
    pairs: list[Pair] = []
    for member in state.members:
        row = state.row_of_member(member.id)
        if row is not None and row.node is not None:
            pairs.append((row, row.node))
    if not pairs:
        raise UsageError(f"{name}: no member runs on a node of this profile", sanitize(state.provider_error))
    here = {row.member_id for row, _ in pairs}
    exclude = frozenset(
        row.member.id
        for row in state.rows
        if row.member is not None and row.member.id not in here and not is_healthy(state, row)
    )
    pairs.sort(key=lambda pair: (_rank(state, pair[0]), pair[1].name))
    broken = frozenset(row.member.id for row, _ in pairs if row.member and not is_healthy(state, row))
    return RollingPlan(tuple(pairs), exclude, broken, transferee(state), stable_for)


def _rank(state: ClusterState, row: EndpointRow) -> int:
    if not is_healthy(state, row):
        return 0
    if row.member_id == state.leader_id:
        return 3
    return 1 if row.state is State.LEARNER else 2


def steps(
    provider: Provider, rolling: RollingPlan, version: str = "", commands: Commands | None = None
) -> tuple[Step, ...]:
    """Return the steps for all nodes. If `version` is set, each node is also switched to that version."""
    plan_steps: list[Step] = []
    for number, (row, node) in enumerate(rolling.pairs):
        # Unhealthy members that are restarted later do not have to be healthy yet.
        later = rolling.broken & {row.member_id for row, _ in rolling.pairs[number:]}
        exclude = sorted(rolling.exclude | later)
        if row.state is State.LEADER and rolling.transferee is not None:
            plan_steps.append(move_step(row, rolling.transferee))
        change = _NodeChange(provider, row, node, exclude, rolling.stable_for)
        plan_steps += [_pin_to_member(step, row.member_id) for step in change.steps(version, commands)]
    return tuple(plan_steps)


def _pin_to_member(step: Step, member: int | None) -> Step:
    """Make a step and its undo refuse to run if the node belongs to a different member by then."""
    undo = _pin_to_member(step.undo, member) if step.undo is not None else None
    return replace(step, args={**step.args, "member": member}, undo=undo)


def move_step(leader: EndpointRow, target: EndpointRow) -> Step:
    """Return the step that transfers leadership to a voter, unless leadership has already moved."""
    args = {"from": leader.member_id, "target": target.member_id}
    return Step(
        verb="leader.move",
        args=args,
        title=f"move leadership from {sanitize(leader.name)} to {sanitize(target.name)}",
        call=f"Maintenance.MoveLeader(targetID={target.member_id or 0:x}) to {sanitize(leader.endpoint)}",
        guards=(Check("leader-target", args),),
        verify=Check("leader-moved", args),
        verify_timeout=15.0,
    )


@dataclass(frozen=True, slots=True)
class _NodeChange:
    """Builds the steps that restart one node, optionally with another etcd version."""

    provider: Provider
    row: EndpointRow
    node: Node
    exclude: list[int]
    """IDs of other members that do not have to be healthy during the restart."""
    stable_for: float

    def steps(self, version: str, commands: Commands | None) -> list[Step]:
        """Return one step for a pod, a static pod or a command. Otherwise stop, switch and start."""
        provider, node = self.provider, self.node
        if isinstance(provider, Orchestrated) and node.run_state is not RunState.STOPPED:
            return [self._upgrade(provider, version) if version else self._restart(provider)]
        running = not node.run_state.has_ended
        if running and not version and nodes.restarts_in_place(provider, node):
            return [self._restart(provider)]
        node_steps = [self._stop(self._guards("stopping"), self._start())] if running else []
        if not version:
            return [*node_steps, self._start()]
        releases = managed(provider)
        before = releases.node_release(node.name)
        if commands and commands.install and before != version:
            return [self._install(commands, version, before)]
        undo = switch_step(releases, node, before, None) if before else None
        node_steps.append(switch_step(releases, node, version, undo, start=running))
        # To switch back, the node must be stopped again.
        guards = (*([_can_switch_back(before)] if before else []), self._guards("stopping")[0])
        return [*node_steps, self._start(version, self._stop(guards, None))]

    def _guards(self, doing: str) -> tuple[Check, Check]:
        others = sorted({*self.exclude, self.row.member_id or 0})
        return nodes.loss([(self.row, self.node)], doing), Check("others-well", {"apart": others})

    def _settled(self, version: str, **more: str | None) -> Check:
        args = {
            "node": self.node.name,
            "member": self.row.member_id,
            "apart": self.exclude,
            "hold": self.stable_for,
            "version": version or None,
        }
        return Check("settled", {**args, **more})

    def _start(self, version: str = "", undo: Step | None = None) -> Step:
        name = self.node.name
        if version:
            call = f"with etcd {version}: {managed(self.provider).describe_start_with(name, version)}"
        else:
            call = startable(self.provider).describe_start(name)
        return replace(nodes.bare_start(name, call, self._settled(version), SETTLE_TIMEOUT), undo=undo)

    def _stop(self, guards: tuple[Check, ...], undo: Step | None) -> Step:
        call = startable(self.provider).describe_stop(self.node.name)
        return replace(nodes.bare_stop(self.row, self.node, call), guards=guards, undo=undo)

    def _restart(self, provider: RestartsInPlace) -> Step:
        settled = self._settled("", run=self.node.run)
        return nodes.restart_step(provider, self.row, self.node, self._guards("restarting"), settled)

    def _install(self, commands: Commands, version: str, before: str) -> Step:
        step = self._command_step(commands.install, version)
        # An earlier command may have installed a version that the member never ran.
        before = status.version if (status := self.row.reading.answer) else before
        if not commands.undo or not before:
            return step
        undo = self._command_step(commands.undo, before)
        return replace(step, undo=replace(undo, guards=(_can_switch_back(before), undo.guards[0])))

    def _command_step(self, command: str, version: str) -> Step:
        call = installations(self.provider).installation(self.node.name).describe_command(command)
        return Step(
            verb="node.renew",
            args={"node": self.node.name, "version": version, "command": command},
            title=f"install etcd {sanitize(version)} on {sanitize(self.node.name)}",
            call=f"{call}; restart etcd unless the command did",
            guards=self._guards("restarting"),
            verify=self._settled(version),
            verify_timeout=SETTLE_TIMEOUT,
            # The command may have failed after it restarted etcd.
            again=True,
        )

    def _upgrade(self, provider: Orchestrated, version: str) -> Step:
        """Return a single step that switches the version and restarts, so that its undo is also one step."""
        before = managed(self.provider).node_release(self.node.name)
        undo = None
        if before and before != version:
            undo = self._upgrade_step(provider, before)
            undo = replace(undo, guards=(_can_switch_back(before), *undo.guards))
        status = self.row.reading.status
        run = None if status is not None and status.version == version else self.node.run
        step = self._upgrade_step(provider, version)
        return replace(step, verify=self._settled(version, run=run), undo=undo)

    def _upgrade_step(self, provider: Orchestrated, version: str) -> Step:
        return Step(
            verb="node.renew",
            args={"node": self.node.name, "version": version},
            title=f"restart {sanitize(self.node.name)} with etcd {sanitize(version)}",
            call=provider.describe_upgrade(self.node.name, version),
            guards=self._guards("restarting"),
            verify=self._settled(version),
            verify_timeout=PULL_TIMEOUT,
        )


def _can_switch_back(version: str) -> Check:
    return Check("way-back", {"version": version})


def switch_step(
    provider: ManagesNodes, node: Node, version: str, undo: Step | None, *, start: bool = False
) -> Step:
    """Return the step that sets the etcd version for a stopped node's next start.

    Args:
        start: start the node with its old version if the switch fails.
    """
    args = {"node": node.name, "version": version}
    return Step(
        verb="release.switch",
        args={**args, "start": True} if start else args,
        title=f"switch {sanitize(node.name)} to etcd {sanitize(version)}",
        call=provider.describe_switch(node.name, version),
        guards=(Check("node-stopped", {"node": node.name}),),
        verify=Check("release-switched", args),
        undo=undo,
        # Always repeat this step on resume, because not every provider can report a stopped node's version.
        again=True,
    )


def order_sentences(rolling: RollingPlan) -> tuple[str, ...]:
    """Describe the node order and its effect on the cluster, for the review."""
    if not rolling.pairs:
        return ("no node is restarted",)
    text = f"one node at a time: {', '.join(sanitize(node.name) for _, node in rolling.pairs)}"
    consequences = [f"{text}; the cluster must be healthy for {rolling.stable_for:g} s in between"]
    leader = next((row for row, _ in rolling.pairs if row.state is State.LEADER), None)
    if leader is not None and rolling.transferee is not None:
        consequences.append(
            f"{sanitize(leader.name)} is the leader and comes last: leadership is transferred to "
            f"{sanitize(rolling.transferee.name)} first"
        )
    elif leader is not None:
        consequences.append(
            f"warning: {sanitize(leader.name)} is the leader and no other voter can take over: "
            "the cluster rejects writes while it is restarted"
        )
    return tuple(consequences)


def enable_steps(target: Version) -> tuple[Step, ...]:
    """Return the steps that validate and enable a downgrade. etcd finishes the downgrade automatically."""
    version = str(target.minor)
    return (
        Step(
            verb="downgrade.validate",
            args={"version": version},
            title=f"check that etcd allows a downgrade to {version}",
            call=f"Maintenance.Downgrade(VALIDATE, {version})",
        ),
        Step(
            verb="downgrade.enable",
            args={"version": version},
            title=f"enable the downgrade to {version}",
            call=f"Maintenance.Downgrade(ENABLE, {version})",
            verify=Check("downgrade-ready", {"version": version, "enabled": True}),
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


def cancel_sentences(state: ClusterState, target: Version) -> tuple[str, ...]:
    """Return the review text for `cancel_steps`."""
    if not (enabled := stale_downgrade(state, target)):
        return ()
    return (f"a downgrade to {sanitize(enabled)} is still enabled: it will be cancelled first",)


def _cancel_step(version: str, exclude: list[int]) -> Step:
    version = str(minor_version(version)) or version
    return Step(
        verb="downgrade.cancel",
        args={},
        title=f"cancel the downgrade to {sanitize(version)}",
        call="Maintenance.Downgrade(CANCEL)",
        verify=Check("downgrade-ready", {"version": version, "enabled": False, "apart": exclude}),
    )
