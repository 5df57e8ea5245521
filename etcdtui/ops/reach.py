"""Refuses actions that need a node which the profile does not reach, and names the missing flag."""

from dataclasses import replace
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, ManagedElsewhere
from etcdtui.etcd.storage.database import DAMAGED, read_file
from etcdtui.model.cluster import ClusterState, EndpointRow, Node
from etcdtui.model.notes import Note, effect, harm, unchecked
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import OnlyControlPlane
from etcdtui.ops.arguments.purposes import Purpose, purpose_of
from etcdtui.ops.arguments.recovery import CheckSnapshot
from etcdtui.ops.engine.action import Action, Reach, Request
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Plan, all_args, with_guard
from etcdtui.ops.engine.preconditions import Facts, review
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.registry import find_action
from etcdtui.ops.shared.distributions.review import with_distribution
from etcdtui.ops.shared.recovery.steps import count_members
from etcdtui.ops.shared.statefulset.lost_pods import LostOption, with_lost_pods
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import for_review

Peers = tuple[tuple[int, tuple[str, ...]], ...]


def plan_within_reach(action: Action, request: Request) -> Plan:
    """Return a plan that only shows whether the action is possible, as a diagnosis needs it."""
    plan = adapt_to_nodes(draft_plan(action, request), request)
    return review(PRECONDITIONS, Facts(plan, plan.steps, request))


def draft_plan(action: Action, request: Request) -> Plan:
    """Plan an action, without the safety passes. Raises CannotPlan if the profile lacks a needed host."""
    try:
        # A diagnosis has no reader.
        with for_review(request.reader is not None):
            return _plan(action, request)
    except ManagedElsewhere as error:
        # The host knows only which step it refuses, such as the stop at the beginning of a restore.
        error.hint = error.procedures.get(action.id, error.hint)
        raise


def adapt_to_nodes(plan: Plan, request: Request) -> Plan:
    """Adapt a plan to distributions and lost pods. Raises CannotPlan or UsageError."""
    is_reviewed = request.reader is not None
    action = find_action(plan.action)
    fields = set(action.fields if action else ())
    has_lost = not plan.mode.continues and set(LostOption.fields) <= fields
    lost = LostOption.of(request).lost if has_lost else None
    with for_review(is_reviewed):
        plan = with_distribution(plan, request.state)
        plan = with_lost_pods(plan, request.provider, request.state, lost, may_probe=is_reviewed)
    return _with_unread_records(plan, request.state)


def unlock_records(action_id: str, row: EndpointRow | None, provider: Provider, state: ClusterState) -> bool:
    """Read the records that need a sudo password, and return whether any host was read again.

    Only the hosts on which the action needs root anyway ask for their password.
    """
    access = provider.host_access
    action = find_action(action_id)
    if access is None or action is None:
        return False

    changes_files = Reach.ONLY_SERVICES not in action.reach
    has_read = False
    for node in _affected_nodes(action.reach, row, state):
        if node.unread_operations and access.unlock_records(node.name, changes_files=changes_files):
            has_read = True
    return has_read


def _affected_nodes(reach: Reach, row: EndpointRow | None, state: ClusterState) -> list[Node]:
    if Reach.ALL_HOSTS in reach or Reach.ALL_RECORDS in reach:
        return list(state.nodes)
    if Reach.OWN_HOST in reach:
        target = row.node.name if row and row.node else ""
        return [node for node in state.nodes if node.name == target]
    return []


def _with_unread_records(plan: Plan, state: ClusterState) -> Plan:
    """Warn before a change if a host may have the record of an unfinished operation."""
    unread = {node.name: node.unread_operations for node in state.nodes if node.unread_operations}
    if not unread or only_reads(plan.steps):
        return plan

    names = list(unread)
    note = unchecked(f"whether an operation is unfinished on {name_list(names)}", unread[names[0]].reason)
    # One record would be enough. A restore replaces the data anyway.
    is_from_nodes = plan.has(Trait.FOUNDS) and not plan.pursues(Purpose.FROM_SNAPSHOT)
    is_all_unread = all(node.unreachable or node.name in unread for node in state.nodes)
    if is_from_nodes and is_all_unread and not plan.mode.continues:
        text = f"{note.text}; its archives may have the newest data, so use an account that can read it"
        note = harm(Risk.DATA_LOSS, text)
    return replace(plan, notes=(*plan.notes, note))


def _plan(action: Action, request: Request) -> Plan:
    provider = request.provider
    state = request.state
    row = request.row
    if provider.host_access is None or not (hint := provider.observer.reach_hint()):
        return action.plan(request)

    name = action.command
    purpose = purpose_of(action.id)
    if Reach.OWN_HOST in action.reach and row is not None and row.node is None:
        raise CannotPlan(f"{name} needs the host of {sanitize(row.name)}", hint)
    # A diagnosis has no reader, and must not ask for a password.
    if action.reach & (Reach.OWN_HOST | Reach.ALL_HOSTS) and request.reader is not None:
        provider.host_access.require_root()
    if Reach.ALL_HOSTS in action.reach:
        provider.host_access.require_hosts(state, name, unless_lost=Purpose.FROM_SURVIVOR in purpose)

    plan = action.plan(request)
    former: Peers = ()
    for snapshot in all_args(plan.steps, CheckSnapshot):
        former = _peers_in(Path(snapshot.copy_of or snapshot.path))
        provider.host_access.require_hosts(state, name, former=[urls for _, urls in former])
    if Purpose.FROM_SNAPSHOT in purpose and len(provider.host_access.hosts()) == 1:
        plan = replace(plan, notes=(*plan.notes, _only_host_note(count_members(former))))
        if endpoint := provider.host_access.shared_api_endpoint():
            plan = replace(plan, steps=with_guard(plan.steps, OnlyControlPlane(endpoint)))
    return plan


def _only_host_note(listed: int) -> Note:
    """A member that has lost its data knows no others, so only the snapshot shows that it was alone."""
    if listed == 1:
        return effect("no other member was found, and the snapshot lists none")

    snapshot = f"the snapshot lists {listed}" if listed else "the members in the snapshot are unknown"
    text = f"no other member was found, but {snapshot}, so the cluster could be split"
    return harm(Risk.SECOND_CLUSTER, f"{text}: add --ssh with their hosts")


def _peers_in(snapshot: Path) -> Peers:
    with suppress(OSError, *DAMAGED):
        return read_file(snapshot).peers
    return ()


def require_nodes(plan: Plan, provider: Provider, state: ClusterState) -> None:
    """Raise CannotPlan if a stored plan was made with more hosts than the profile has now."""
    if provider.host_access is None or not provider.observer.reach_hint():
        return
    needed = {step.node for step in plan.steps if step.node}
    if missing := sorted(needed - provider.host_access.hosts().keys()):
        hint = "use the same --ssh as when the plan was started"
        raise CannotPlan(f"{sanitize(state.name)}: the plan needs {name_list(missing)}", hint)
