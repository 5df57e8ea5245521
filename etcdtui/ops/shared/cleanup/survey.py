"""Lists the leftovers of a cluster, and decides which of them are still needed."""

from dataclasses import replace
from datetime import datetime

from etcdtui.debug_log import suppress
from etcdtui.errors import NotOffered
from etcdtui.model import leftovers as kinds
from etcdtui.model.cluster import ClusterState
from etcdtui.model.leftovers import KINDS, Leftover, Lifetime, Survey
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.state.unfinished import OperationRecord, merge_records
from etcdtui.model.text import natural_order, sanitize
from etcdtui.ops.arguments.base import Lock
from etcdtui.ops.arguments.purposes import Purpose, purpose_of
from etcdtui.ops.engine.executors import required_lock
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.shared.copies.notes import current_note
from etcdtui.providers.base import Provider
from etcdtui.providers.leftovers.directory_search import or_unread
from etcdtui.suggestions import Command


def survey(provider: Provider, state: ClusterState, *, may_create_pod: bool = True) -> Survey:
    """Search all nodes. Raises ProviderError."""
    if provider.inspector.find_leftovers is None:
        hint = provider.observer.reach_hint()
        raise NotOffered(f"{provider.name}: this profile has no access to the nodes' files", hint)

    found = provider.inspector.find_leftovers(may_create_pod=may_create_pod)
    records = merge_records(record for node in state.nodes for record in node.operations)
    leftovers = [*found.leftovers, *(record_leftover(record, state) for record in records)]
    leftovers = [_judged(leftover, state) for leftover in leftovers]

    order = list(KINDS.values())
    leftovers.sort(key=lambda leftover: (order.index(leftover.kind), natural_order(leftover.node)))
    unreached = [f"{row.name}: its node is not in the profile" for row in state.rows if row.node is None]
    return Survey(tuple(leftovers), (*found.unread, *unreached))


def _judged(leftover: Leftover, state: ClusterState) -> Leftover:
    leftover = replace(leftover, needed=reason_to_keep(leftover, state))
    note = current_note(leftover, state)
    if note is None:
        return leftover
    return replace(leftover, writes=note.phrase(), is_harmless=note.proof is not None)


def describe_remaining(provider: Provider, dismissed: InterruptedPlan) -> list[str]:
    """Return sanitized lines about the temporary leftovers and fences that a dismissed plan leaves."""
    find = provider.inspector.find_leftovers
    steps = (*dismissed.entry.before, *dismissed.entry.plan.steps)
    if find is None or required_lock(steps) is not Lock.NODES:
        return []

    found = or_unread(provider.name, lambda: find(may_create_pod=True))
    lines = []
    for leftover in found.leftovers:
        if leftover.kind.blocks:
            lines.append(f"stays: {leftover.label}, which blocks {leftover.kind.blocks}")
        elif leftover.kind.lifetime is Lifetime.TEMPORARY:
            lines.append(f"stays: {leftover.label}")
    lines += (f"not searched: {reason}" for reason in found.unread)

    if lines:
        lines.append(f"see {Command('cleanup')}")
    return [sanitize(line, 400) for line in lines]


def record_leftover(record: OperationRecord, state: ClusterState) -> Leftover:
    age = None
    with suppress(ValueError, OverflowError):
        age = state.wall_time - datetime.fromisoformat(record.started).timestamp()
    return Leftover(kinds.RECORD, "", f"{record.action} {record.id}", age=age)


def reason_to_keep(leftover: Leftover, state: ClusterState) -> str:
    """Return the reason why a leftover must not be removed now; empty if it may be."""
    kind = leftover.kind
    if kind.lifetime is Lifetime.IN_USE:
        return f"it is kept {kind.needed}; {kind.removed_by} removes it"

    for record in state.unfinished:
        # Older archives may have to make room for the rest of the operation.
        is_older_archive = kind is kinds.ARCHIVE and record.id not in leftover.path
        if not is_older_archive and kind is not kinds.UPLOAD:
            return f"{record.sentence()}: end it first, see {Command('diagnose')}"

    purposes = (purpose_of(record.action) for record in state.outdated_records if record.is_own)
    may_be_undone = any(Purpose.REMOVES_LEFTOVERS not in purpose for purpose in purposes)
    if kind is kinds.BACKUP and may_be_undone:
        return f"an interrupted plan may need it for its undo, see {Command('plans')}"

    if kind in (kinds.FENCE, kinds.GATE) and state.leader_id is None:
        return f"the cluster has no leader: repair it first, see {Command('diagnose')}"

    if kind is kinds.FENCE and (not state.members_known or state.members_error):
        return "the member list could not be read, so the node may still be a voter"

    if kind is kinds.VOLUME and (reason := _reason_to_keep_volume(leftover.node, state)):
        return reason

    row = state.row_of_node(leftover.node)
    if kind is kinds.FENCE and row is not None and row.member is not None and row.member.started:
        return f"its member would vote without its data: run {Command.action('replace-member', row.name)}"
    return leftover.needed


def _reason_to_keep_volume(pod: str, state: ClusterState) -> str:
    if state.leader_id is None:
        return f"the cluster has no leader: repair it first, see {Command('diagnose')}"
    if not state.members_known or state.members_error:
        return "the member list could not be read, so the volume may belong to a member"

    for member in state.members:
        hosts = (address.host for address in map(parse_address, member.peer_urls) if address)
        if member.name == pod or any(host.partition(".")[0] == pod for host in hosts):
            return f"{pod} is still member {member.hex_id}, see {Command('diagnose')}"
    return ""
