"""Adds the steps for dependents to any plan, based on the nodes that it stops, starts or gives other data."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.dependents import Dependent, Readiness
from etcdtui.model.text import sanitize
from etcdtui.ops import reconfigure
from etcdtui.ops.dependents import RESET, RESTART, WAIT, labels, reset_step, wait_step
from etcdtui.ops.engine.closing import lost_dependents
from etcdtui.ops.engine.plan import AFTERWARDS, Plan, Step
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.ops.engine.service import read_dependents
from etcdtui.ops.reconfigure import Restart
from etcdtui.ops.recovery.actions import WATCHER_NOTES
from etcdtui.ops.recovery.checks import NEW_CLUSTER
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import ControlsDependents, MayNeedKubelet
from etcdtui.providers.orchestrated import Orchestrated

_RESTARTS = ("node.restart", "node.renew", "node.empty")
_STARTS = ("node.start", "nodes.start", "node.force-new", *_RESTARTS)
_STOPS = ("node.stop", "nodes.stop", "node.kill", "member.remove", RESTART, *_RESTARTS)
_REPLACES_DATA = ("node.restore", "data.copy", "data.unshelve", "node.force-new")


def with_dependents(plan: Plan, provider: Provider, state: ClusterState, done: Sequence[Step] = ()) -> Plan:
    """Return the plan with the steps and review lines for dependents that it does not have yet.

    Args:
        done: the steps that were executed before, if the plan resumes another.
    """
    steps = (*done, *plan.steps)
    verbs = (*_REPLACES_DATA, "alarm.disarm") if isinstance(provider, Orchestrated) else _REPLACES_DATA
    if not plan.steps or not any(_starts(s) or _stops(s) or s.verb in verbs for s in steps):
        return plan
    if isinstance(provider, MayNeedKubelet):
        for name in dict.fromkeys(s.args["node"] for s in plan.steps if _starts(s) and "node" in s.args):
            if (node := state.node(name)) is not None and not node.unreachable:
                provider.require_kubelet(name)
    nodes = [node.name for node in state.nodes if not node.unreachable]
    # A new pod does not exist yet, and a host whose member was removed may still run its API server.
    nodes += [name for name in started_nodes(steps) if state.node(name) is None]
    dependents = read_dependents(provider, nodes)
    if not dependents:
        return plan
    if any(step.verb in _REPLACES_DATA for step in steps) and isinstance(provider, ControlsDependents):
        plan = _with_reset(plan, provider, dependents, done)
        lines = [line for line in plan.consequences if not line.startswith(WATCHER_NOTES)]
        lines += [AFTERWARDS + line for line in _after_rebuild(plan, provider, state, dependents)]
    else:
        lines = [*_outage_warnings(plan, state, dependents), *plan.consequences]
        lines += [
            f"before this plan, {d.sentence()}"
            for d in dependents
            if not d.is_ready and (d.run or not d.is_pod)
        ]
    plan = _with_waits(plan, state, dependents, done)
    # A resumed plan has most of these lines already. Indented lines are parts of a diff, and may repeat.
    lines = [line for at, line in enumerate(lines) if line.startswith(" ") or line not in lines[:at]]
    return replace(plan, notes=notes_of(tuple(lines)))


def _restart_mode(step: Step) -> str:
    return step.args["restart"] if step.verb == reconfigure.VERB else ""


def started_nodes(steps: Sequence[Step]) -> list[str]:
    """Return the nodes that steps start by name, including new nodes."""
    return list(dict.fromkeys(step.args["node"] for step in steps if _starts(step) and step.args.get("node")))


def retires_node(step: Step) -> bool:
    """Return whether the step's node no longer exists afterwards."""
    return step.verify is not None and step.verify.name == "node-retired"


def _starts(step: Step) -> bool:
    if step.verb == "nodes.size":
        return not retires_node(step)
    return step.verb in _STARTS or _restart_mode(step) in (Restart.ROLLING, Restart.OFFLINE)


def _stops(step: Step) -> bool:
    """Offline restarts do not count: the cluster may work only after the last of them."""
    return step.verb in _STOPS or retires_node(step) or _restart_mode(step) == Restart.ROLLING


def _affected(step: Step, dependents: Collection[Dependent]) -> set[Dependent]:
    nodes = [entry.get("node") for entry in step.args.get("dependents", [step.args])]
    return {d for d in dependents if d.node in nodes or step.verb in ("nodes.start", "nodes.stop")}


def _insert(plan: Plan, index: int, step: Step) -> Plan:
    if not index:
        # The review shows the guards of the first step.
        step = replace(step, guards=plan.steps[0].guards)
    steps = (*plan.steps[:index], step, *plan.steps[index:])
    return replace(plan, steps=steps, undone_before=plan.undone_before + (index < plan.undone_before))


def _with_waits(
    plan: Plan, state: ClusterState, dependents: Sequence[Dependent], done: Sequence[Step]
) -> Plan:
    """Wait for the dependents of started nodes before the next node goes down, and at the end."""
    ready = {dependent for dependent in dependents if dependent.is_ready}
    down = {d for d in dependents if not (node := state.node(d.node)) or node.run_state.has_ended}
    pending: set[Dependent] = set()
    waits: dict[int, set[Dependent]] = {}
    for index, step in enumerate((*done, *plan.steps), -len(done)):
        affected = _affected(step, dependents)
        if step.verb == WAIT:
            pending -= affected
        if _stops(step):
            if ready and ready <= affected and not waits:
                # The last ready pod is about to stop, while others only wait for their first probe.
                pending |= {d for d in dependents if d.is_new} - down
            pending -= affected
            # A broken dependent may need its own restart, which comes later.
            due = pending & ready if step.verb == RESTART else set(pending)
            if due and index >= 0:
                # Another dependent may have failed since the review, and the next one may be the last.
                waits[index] = due | (ready - down - affected)
                pending -= due
            if step.verb != RESTART:
                down |= affected
        if _starts(step):
            down -= affected
            # A node that brings back the quorum repairs the dependents of the other nodes too.
            pending |= affected if state.leader_id is not None else set(dependents) - down
        is_founded = step.verify is not None and step.verify.name == NEW_CLUSTER
        if is_founded and not done and any(d.is_pod for d in pending):
            # A start script can run etcd briefly before the real start, which would fail the next checks.
            waits[index + 1], pending = pending, set()
        if step.verb in ("alarm.disarm", "alarm.clear"):
            pending |= {d for d in dependents if d.is_pod} - down
    if pending:
        waits[len(plan.steps)] = pending
    for index, due in reversed(waits.items()):
        plan = _insert(plan, index, wait_step([d for d in dependents if d in due]))
    return plan


def _with_reset(
    plan: Plan, provider: ControlsDependents, dependents: Sequence[Dependent], done: Sequence[Step]
) -> Plan:
    """Restart the dependents before etcd starts on other data, so that no stale cache can cause a write."""
    steps = (*done, *plan.steps)
    restartable = [dependent for dependent in dependents if dependent.can_restart]
    replaced = next(at for at, step in enumerate(steps) if step.verb in _REPLACES_DATA)
    start = next((at for at in range(replaced, len(steps)) if _starts(steps[at])), len(steps))
    # If a plan was interrupted before the start, the old data may have been served again since its reset.
    if not restartable or any(step.verb == RESET for step in (steps if start < len(done) else plan.steps)):
        return plan
    if start == replaced + 1 and steps[replaced].args.get("staged"):
        # On a single node, swapping the data takes about as long as the restart, so let them overlap.
        start = next((at for at in range(replaced) if steps[at].verb == "data.shelve"), replaced)
    return _insert(plan, max(0, start - len(done)), reset_step(provider, restartable))


def _outage_warnings(plan: Plan, state: ClusterState, dependents: Sequence[Dependent]) -> Iterator[str]:
    """Warn if the plan interrupts the last working one of several dependents, or leaves one without etcd."""
    working = [
        dependent
        for dependent in dependents
        if dependent.readiness is not Readiness.NOT_READY or dependent.is_new
    ]
    is_last = len(dependents) > len(working) == 1 and not working[0].is_new
    if is_last and any(_stops(s) and _affected(s, working) for s in plan.steps):
        yield f"warning: only {working[0].label} is ready, and this plan interrupts it"
    elif lost := lost_dependents(plan.steps, state, (d for d in working if not d.is_pod)):
        yield f"warning: {labels(lost)} has no other etcd endpoint and stops working"
    only = dependents[0]
    if len(dependents) == 1 and only.is_pod and any(_stops(s) and _starts(s) for s in plan.steps):
        yield f"the Service has no ready pod for up to {only.probe_time:g} s after {only.label} restarts"


def _after_rebuild(
    plan: Plan, provider: ControlsDependents, state: ClusterState, dependents: Sequence[Dependent]
) -> Iterator[str]:
    """Yield the tasks that a restore or recovery leaves to the operator."""
    if manual := [dependent for dependent in dependents if not dependent.can_restart]:
        yield f"restart {labels(manual)} and its clients yourself: they have cached the old data"
    started = {d.node for step in plan.steps if _starts(step) for d in _affected(step, dependents)}
    if plan.undoes or not started or any(line.startswith(AFTERWARDS) for line in plan.consequences):
        return
    archived = {step.args["node"] for step in plan.steps if step.verb == "data.shelve"}
    if stopped := [dependent for dependent in dependents if dependent.node in archived - started]:
        scale = f"etcdtui scale {len(archived)} PROFILE"
        yield f"{labels(stopped)} has no etcd member now; add the members again with `{scale}`"
    lost = [row for row in state.rows if (row.node.unreachable if row.node else row.member)]
    yield from provider.tasks_after_rebuild(min(started), [sanitize(row.name) for row in lost])
