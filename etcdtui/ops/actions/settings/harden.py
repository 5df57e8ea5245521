"""The action that makes members on hosts refuse to start with an empty data directory."""

from dataclasses import replace
from functools import partial

from etcdtui.errors import AlreadyDone, CannotPlan, GuardRefused, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.notes import Topic, effect, warning
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.membership import hardening_changes, initial_cluster_flag
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.actions.settings.set_unset import diff_notes
from etcdtui.ops.arguments.nodes import NodeStopped
from etcdtui.ops.arguments.settings import Restart
from etcdtui.ops.engine.action import (
    Action,
    Kind,
    Options,
    Request,
    Scope,
    make_plan,
    option,
    require_member_list,
)
from etcdtui.ops.engine.node_data import stored_data
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps
from etcdtui.providers.capabilities import has_hosts, settings_of
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.suggestions import Option
from etcdtui.tasks import Tasks

_EFFECTS = {
    "harden": effect("a member that loses its data then exits, instead of voting or starting a new cluster"),
    "unharden": warning("members that lose their data can then start a new, empty cluster"),
}


def _preview(request: Request, node: Node) -> tuple[Changes, tuple[FileEdit, ...]]:
    """Return a node's changes and their edits. Raises CannotPlan or ProviderError to skip the node."""
    provider = request.provider
    row = request.state.row_of_node(node.name)
    settings = {name: setting.value for name, setting in read_settings(provider, node.name).values.items()}
    changes: Changes = hardening_changes(settings)
    if HardenOptions.of(request).undo:
        changes = {} if changes else _bootstrap_settings(request.state)
    if not changes:
        return changes, ()
    edits = settings_of(provider).preview_settings(node.name, changes)
    # `existing` alone would be worse than `new`: with a list of the others, an empty member rejoins.
    is_identified = settings.keys() >= {"name", "initial-advertise-peer-urls"}
    if not is_identified and len(request.state.rows) > 1:
        raise CannotPlan(f"{node.name}: name or initial-advertise-peer-urls is not set or not readable")
    has_run = row is not None and row.member is not None and row.member.client_urls
    if not has_run and (isinstance(data := stored_data(provider, node.name), Unknown) or data.empty):
        raise CannotPlan(f"{node.name} may still need its initial-cluster to join", "start it first")
    if _needs_stop(edits) and not node.run_state.has_ended and not HardenOptions.of(request).restart:
        raise CannotPlan(
            f"{node.name}: a change of {edits[0].path} requires a restart", f"use {Option('restart')}"
        )
    return changes, edits


def _bootstrap_settings(state: ClusterState) -> Changes:
    """Return the settings of a fresh installation. A backup could list members that are gone."""
    require_member_list(state)
    members = sorted((member.name, ",".join(member.peer_urls)) for member in state.members if member.name)
    return {"initial-cluster": initial_cluster_flag(dict(members)), "initial-cluster-state": "new"}


def _needs_stop(edits: tuple[FileEdit, ...]) -> bool:
    return any(edit.needs_stop for edit in edits)


def _while_stopped(step: Step) -> Step:
    guards = (NodeStopped(step.node),)
    return replace(step, guards=guards, undo=step.undo and replace(step.undo, guards=guards))


def plan_harden(request: Request) -> Plan:
    """Plan to harden every member that allows it. If it skips one, its result is incomplete."""
    state = request.state
    verb = "unharden" if HardenOptions.of(request).undo else "harden"
    nodes = [row.node for row in state.rows if row.node and (row.member or not state.members_known)]
    if not nodes:
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", sanitize(state.provider_error))
    with Tasks("") as tasks:
        previews = [tasks.submit("preview", partial(_preview, request, node)) for node in nodes]
    steps: list[Step] = []
    edits = {}
    restarted = {}
    skipped = [
        f"{sanitize(r.name)} has no host in this profile" for r in state.rows if r.member and not r.node
    ]
    for node, preview in zip(nodes, previews, strict=True):
        try:
            changes, node_edits = preview.result()
        except (GuardRefused, ProviderError) as error:
            skipped.append(sanitize(str(error)))
            continue
        if not node_edits:
            continue
        edits[node.name] = node_edits
        title = f"{verb} {sanitize(node.name)}"
        paths = tuple(edit.path for edit in node_edits)
        change = NodeChange(node.name, title, settings=changes, settings_paths=paths)
        if not _needs_stop(node_edits):
            steps += change_steps(request, [change], Restart.NONE)
        elif node.run_state.has_ended:
            steps += map(_while_stopped, change_steps(request, [change], Restart.NONE))
        else:
            restarted[node.name] = replace(change, title=f"{title} and restart it")
    if not edits:
        # After a UsageError, the console opens the form, where restarts can be allowed.
        raise UsageError("; ".join(skipped)) if skipped else AlreadyDone(f"all members are already {verb}ed")
    if restarted:
        steps += change_steps(request, list(restarted.values()), Restart.ROLLING)
    restarts = f"restarted one at a time: {sanitize(', '.join(restarted))}"
    notes = (
        *(warning(f"skipped: {reason}", topic=Topic.INCOMPLETE) for reason in skipped),
        warning("Ansible, kubeadm or another tool that manages these files may put the old values back"),
        _EFFECTS[verb],
        effect(restarts if restarted else "no member is restarted"),
        # The provider's remarks would suggest kubeadm's extraArgs, with which no new member could join.
        *diff_notes(edits),
    )
    rows = tuple(row for row in state.rows if row.node and row.node.name in edits)
    names = name_list(edits)
    closing = f"Unhardened {names}" if HardenOptions.of(request).undo else f"Hardened {names}"
    return make_plan(request, HARDEN.id, f"{verb} {names}", tuple(steps), notes, rows, closing=closing)


class HardenOptions(Options):
    restart = option(
        "Allow restarts",
        Kind.BOOL,
        "restart static pods and manually started processes",
        flag_help="also harden static pods and manually started processes, which restarts them",
    )
    undo = option(
        "Undo",
        Kind.BOOL,
        "list all members again, and set the initial state to new",
        flag_help="revert the hardening: list all members again, and set the initial cluster state to new",
    )


HARDEN = Action(
    id="harden",
    title="Harden",
    help="Prevent members from starting with an empty data directory",
    examples=("harden prod --dry-run",),
    scope=Scope.CLUSTER,
    offered=has_hosts,
    plan=plan_harden,
    fields=HardenOptions.fields,
    group="maintenance",
)
