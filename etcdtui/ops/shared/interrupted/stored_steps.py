"""Adapts the stored steps of a resumed plan or an undo to the nodes that run now."""

from dataclasses import replace

from etcdtui.errors import CannotPlan
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Topic, effect, warning
from etcdtui.model.state.quorum import is_responding, quorum_of
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartNode, StopAll, StopNode
from etcdtui.ops.arguments.recovery import ArchiveData, UnarchiveData
from etcdtui.ops.arguments.rolling import CanSwitchBack, SwitchVersion, VersionChange
from etcdtui.ops.engine.plan import Plan, Step, all_args, with_guard
from etcdtui.ops.engine.resume import InterruptedPlan, undoes_note
from etcdtui.ops.shared.copies.reading import NO_DATA, CopyReader
from etcdtui.ops.shared.interrupted.staleness import foreign_nodes
from etcdtui.ops.shared.nodes.data_checks import check_start
from etcdtui.ops.shared.nodes.steps import loss, stop_step, with_data
from etcdtui.ops.shared.recovery.steps import make_way_step, revert_settings_step
from etcdtui.ops.shared.rolling.reboots import without_finished_reboots
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel


def adapt_stored(plan: Plan, interrupted: InterruptedPlan, reader: CopyReader) -> Plan:
    """Return the plan with the steps that the nodes need now. Raises CannotPlan."""
    if plan.undoes:
        listed = undoes_note(plan.steps)
        plan = _with_way_made(plan, interrupted, reader)
        plan = _without_needless_moves(plan, interrupted, reader)
        plan = _with_safe_switches(plan, reader.state, reader.provider)
        notes = (undoes_note(plan.steps) if note == listed else note for note in plan.notes)
        plan = replace(plan, notes=tuple(notes))
    plan = replace(plan, steps=without_finished_reboots(plan.steps, reader.provider))
    plan = _with_current_data(plan, reader.state, reader.provider)
    return _with_lasting_outage(plan, interrupted, reader.state)


def _with_current_data(plan: Plan, state: ClusterState, provider: Provider) -> Plan:
    """Let the operator decide about a start on data that has become older. The step would only fail."""
    replaced = {step.node for step in plan.steps if step.has(Trait.REPLACES_DATA | Trait.JOINS)}

    def checked(step: Step) -> Step:
        if not isinstance(step.args, StartNode) or step.node in replaced:
            return step
        check = attempt(lambda: check_start(provider, state, step.node))
        if isinstance(check, Unknown) or check.held is None or check.held.empty or not check.overridable:
            return step
        return with_data(step, check)

    return replace(plan, steps=tuple(parallel("data", checked, plan.steps)))


def _with_way_made(undo: Plan, interrupted: InterruptedPlan, reader: CopyReader) -> Plan:
    """Archive the data that someone else has put where an archive is to be moved back."""
    archive_ids = {back.node: back.archive_id for back in reversed(all_args(undo.steps, UnarchiveData))}
    forward = interrupted.forward
    if not archive_ids or forward.entry.plan.undoes:
        return undo

    foreign = foreign_nodes(forward, reader)
    moved = {move.node for move in all_args(undo.steps, ArchiveData)}
    added = []
    for name, copy in split(reader.read((*archive_ids, *foreign)))[0].items():
        node = reader.state.node(name)
        if node is None or copy.data.empty or (name in moved and name not in foreign):
            continue
        archive = reader.read([name], archive_ids[name])[name] if name in archive_ids else NO_DATA
        has_archive = isinstance(archive, Unknown) or not archive.data.empty
        if name in foreign and not has_archive:
            text = f"cannot undo: {sanitize(name)} has the data of another cluster now, and no archive"
            raise CannotPlan(text, "keep the cluster as it is", command=interrupted.command("forget"))
        if has_archive and name not in moved:
            added.append(make_way_step(reader.provider, node, archive_ids[name], undo.id))

    # All new data goes before any old data returns, so that a reboot cannot start both clusters.
    at = next(index for index, step in enumerate(undo.steps) if isinstance(step.args, UnarchiveData))
    return replace(undo, steps=(*undo.steps[:at], *added, *undo.steps[at:]))


def _without_needless_moves(undo: Plan, interrupted: InterruptedPlan, reader: CopyReader) -> Plan:
    """Leave the nodes running whose old data is back already."""
    archive_ids = {move.node: move.archive_id for move in all_args(undo.steps, UnarchiveData)}
    back = [
        name
        for name, archive_id in archive_ids.items()
        if _runs_on_old_data(name, archive_id, interrupted, reader)
    ]
    # Pods are stopped together, or not at all.
    must_stop_all = bool(all_args(undo.steps, StopAll)) and len(back) < len(archive_ids)
    if not back or must_stop_all:
        return undo

    steps = []
    for step in undo.steps:
        is_back = step.node in back
        if is_back and isinstance(step.args, UnarchiveData):
            steps.append(revert_settings_step(step.node, archive_ids[step.node]))
        elif not isinstance(step.args, StopAll) and not (
            is_back and isinstance(step.args, (StopNode, ArchiveData))
        ):
            steps.append(step)

    kept = effect(f"the old data is back already on {name_list(back)}: etcd keeps running there")
    return replace(undo, steps=tuple(steps), notes=(kept, *undo.notes))


def _runs_on_old_data(name: str, archive_id: str, interrupted: InterruptedPlan, reader: CopyReader) -> bool:
    """Return True only if both the data directory and the archive were read."""
    node = reader.state.node(name)
    if node is None or not node.run_state.has_process:
        return False

    archive = reader.read([name], archive_id)[name]
    if isinstance(archive, Unknown) or not archive.data.empty or archive.fingerprint:
        return False
    current = reader.read([name])[name]
    if isinstance(current, Unknown) or current.data.empty:
        return False

    plan = interrupted.forward.entry.plan
    return current.data.cluster_id in (plan.clusters or (plan.cluster_id,))


def _with_lasting_outage(plan: Plan, interrupted: InterruptedPlan, state: ClusterState) -> Plan:
    """Keep the last steps of a plan from reporting a plain success while the cluster is down."""
    steps = plan.steps if plan.undoes else (*interrupted.done, *plan.steps)
    should_serve = any(step.has(Trait.CHANGES_MEMBERS | Trait.STARTS | Trait.RESTARTS) for step in steps)
    if not should_serve or plan.has(Trait.STARTS | Trait.RESTARTS | Trait.JOINS):
        return plan

    silent, minority = (
        warning(f"{problem}, and these steps do not change that", Command("diagnose"), topic=Topic.INCOMPLETE)
        for problem in ("no member responds", "too few voters respond for a quorum")
    )
    # An earlier attempt may have stored a warning.
    notes = tuple(note for note in plan.notes if note not in (silent, minority))
    # An election is no outage, so count the responses and not the healthy voters.
    responding = sum(map(is_responding, state.voters))
    if not state.answers:
        notes = (silent, *notes)
    elif state.members_known and responding < quorum_of(len(state.voters)):
        notes = (minority, *notes)
    return replace(plan, notes=notes)


def _with_safe_switches(plan: Plan, state: ClusterState, provider: Provider) -> Plan:
    """Let an undo switch a node back only while it is stopped, and to a version that the cluster accepts.

    A host that reboots after the switch runs the new version, which can complete the upgrade.
    """
    steps: list[Step] = []
    for index, step in enumerate(plan.steps):
        if not isinstance(step.args, VersionChange):
            steps.append(step)
            continue
        node = state.node(step.node)
        is_stopped = any(isinstance(other.args, StopNode) and other.node == step.node for other in steps)
        is_started = any(
            isinstance(other.args, StartNode) and other.node == step.node for other in plan.steps[index:]
        )
        if (
            isinstance(step.args, SwitchVersion)
            and node
            and node.run_state.has_process
            and is_started
            and not is_stopped
        ):
            row = state.row_of_node(node.name)
            steps.append(stop_step(provider, row, node, [loss([(row, node)], "stopping")]))
        steps += with_guard([step], CanSwitchBack(step.args.version))
    return replace(plan, steps=tuple(steps))
