"""Checks a stopped node's data before it starts. A voter that has lost its data must not vote again.

Such a voter would vote for any candidate, even one that lacks writes the voter had acknowledged.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from msgspec import UNSET, UnsetType

from etcdtui.errors import CannotPlan, NodeError, NotOffered, OutcomeUnknown, ProviderError
from etcdtui.model.cluster import ClusterState, EndpointStatus, Node, RunState
from etcdtui.model.notes import Note, harm
from etcdtui.model.observed.mounts import refuse_missing
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.state.quorum import is_responding, quorum_of
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown, attempt, split
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.nodes import DataIsOlder
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.node_data import read_data, unread_warning
from etcdtui.ops.engine.records.last_seen import LastSeen, last_seen
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.nodes.old_copies import refuse_old_copy
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts
from etcdtui.providers.offline.conflicts import conflict_with_serving
from etcdtui.providers.offline.data_dir import DataDamaged, StoredData, find_gap, newest
from etcdtui.providers.offline.raft_log import started_before
from etcdtui.tasks import parallel

REPLACE = "replace it once the others have a quorum: it then joins as a new member and copies all data"
UNDO = "if a restore or recovery was interrupted, resume or undo it, or take it over"
REJOIN = "replace it, which archives its data"
CHECK_DISK = "check the host and its data disk, and try again"
START_OTHERS = "start the others first; if they cannot form a quorum, recover the quorum from one of them"


def _usable_data(inspect: Callable[[str], StoredData], node: str) -> Presence:
    """Return whether a node has data that it can start with. Damage is a result, unlike a failed read."""

    def probe() -> Presence:
        try:
            return ABSENT if inspect(node).empty else PRESENT
        except DataDamaged:
            return ABSENT

    return attempt(probe)


def maybe_intact(provider: Provider, names: Iterable[str]) -> tuple[str, ...]:
    """Return the nodes that are not known to be empty or damaged."""
    if provider.inspector.inspect_data is None:
        return ()
    return tuple(name for name in names if _usable_data(provider.inspector.inspect_data, name) is not ABSENT)


def unmounted(provider: Provider, names: Sequence[str]) -> dict[str, Refusal]:
    """Return a refusal for each node whose data disk is not mounted, or may not be."""

    def refusal(name: str) -> Refusal | None:
        try:
            return _missing_mount(provider, name)
        except (ProviderError, OutcomeUnknown) as error:
            return Refusal(f"the mounts of {sanitize(name)} are unknown: {error.message}", hint=CHECK_DISK)

    return {
        name: reason for name, reason in zip(names, parallel("data", refusal, names), strict=True) if reason
    }


def _missing_mount(provider: Provider, name: str) -> Refusal | None:
    mounts = (
        provider.inspector.node_storage(name).missing() if provider.inspector.node_storage is not None else ()
    )
    if not mounts:
        return None
    reason, hint = refuse_missing(name, mounts)
    return Refusal(reason, hint=hint)


@dataclass(frozen=True, slots=True)
class StartCheck:
    """The data of a stopped node, and whether the node may start with it."""

    node: str
    held: StoredData | None = None
    """The node's data, or None if it was not inspected."""
    problem: str = ""
    """The reason why the node should not start, or an empty string if it may."""
    hint: str = REPLACE
    """The recommended alternative."""
    overridable: bool = False
    loses_data: bool = False
    """Whether overriding the problem can lose writes that no running member has."""
    awaits_others: bool = False
    """Whether the problem may disappear once the other nodes have a quorum."""
    warnings: tuple[Note, ...] = ()
    is_unread: bool = False
    """Whether the data could not be read."""

    def notes(self) -> tuple[Note | str, ...]:
        """Describe the node's data for the review, and the checks that could not run."""
        held = [f"{sanitize(self.node)}: {self.held.sentence()}"] if self.held is not None else []
        return (*held, *self.warnings)

    def guards(self) -> tuple[CheckArgs, ...]:
        """Return a guard that blocks the start unless the operator overrides it, if there is a problem.

        Raises CannotPlan if the problem cannot be overridden.
        """
        if self.problem and not self.overridable:
            raise CannotPlan(self.problem, self.hint)
        reason = f"{self.problem}; {self.hint}"
        return (DataIsOlder(self.node, reason, self.loses_data),) if self.problem else ()

    def accepted(self) -> int | UnsetType:
        """Return the `StartNode.raft_index` that records the operator's acceptance of this data."""
        return self.held.raft_index if self.held is not None and self.problem else UNSET


def _leader_status(state: ClusterState) -> EndpointStatus | None:
    row = state.leader_row
    return row.reading.status if row is not None and row.reading.answered else None


def awaits_kubelet(provider: Provider, node: Node) -> bool:
    """Return whether a static pod has its manifest but no process. A start ends the kubelet's back-off."""
    if node.run_state is not RunState.STARTING or node.pid is not None or not has_hosts(provider):
        return False
    return provider.lifecycle is not None and provider.lifecycle.plan_restart(node.name) is not None


def check_start(provider: Provider, state: ClusterState, name: str) -> StartCheck:
    """Check whether a node can safely start as its previous member.

    The check is skipped for a running node and for providers that cannot inspect data.
    Data that is always out of reach, as in a container without a mount, `is_unread`.
    Raises ProviderError if a read fails.
    """
    try:
        check = _check_data(provider, state, name)
        is_suspect = check.held is not None and (check.held.empty or check.problem)
        refusal = _missing_mount(provider, name) if is_suspect else None
    except OutcomeUnknown as error:
        # A read has changed nothing.
        raise NodeError(error.message, CHECK_DISK) from None
    return StartCheck(name, check.held, refusal.reason, refusal.hint) if refusal else check


def _check_data(provider: Provider, state: ClusterState, name: str) -> StartCheck:
    node = state.node(name)
    if provider.inspector.inspect_data is None or node is None:
        return StartCheck(name)
    unknown = node.run_state is RunState.UNKNOWN
    if not (unknown or node.run_state.has_ended or awaits_kubelet(provider, node)):
        return StartCheck(name)
    try:
        held = provider.inspector.inspect_data(name)
        held.require_whole_wal(name)
    except NotOffered as error:
        return _check_out_of_reach(provider, state, name, Unknown(error.message))
    except DataDamaged as error:
        # A node in an unknown state may be running and modifying its files. In any case, it has data.
        if unknown:
            return StartCheck(name, warnings=(unread_warning(name, Unknown(error.message)),))
        raise
    if held.empty:
        check = _check_empty(provider, state, node, held)
        return (
            replace(check, hint=f"{UNDO}; else {check.hint}", awaits_others=False) if held.archived else check
        )
    # After a loss of data, `OnlyCopy` decides: the serving cluster is then the wrong one.
    if state.data_loss is None and (conflict := conflict_with_serving(provider, name, held, state)):
        return StartCheck(name, held, conflict, _way_to_rejoin(provider, state, name))
    refuse_old_copy(provider, state, name, held)
    check = StartCheck(name, held)
    if held.members != 1 and (check := _check_force_new(provider, check)).problem:
        return check
    last = last_seen(held.cluster_id, state).get(held.member_id)
    if last is None or held.raft_index >= last.raft_index or _is_outdated(state, last, held):
        return check
    text = f"{sanitize(name)} holds older data than before: {held.sentence()}"
    was = f"at {last.when} it was at revision {last.revision}, raft index {last.raft_index}"
    return replace(check, problem=f"{text}; {was}", overridable=True)


def _way_to_rejoin(provider: Provider, state: ClusterState, name: str) -> str:
    """Mention going back to a node's data only if that is known to lose nothing."""
    if provider.inspector.needs_helper_pod:
        return REJOIN
    reader = CopyReader(provider, state)
    if reader.compare_with_cluster(reader.directory(name), Effort.QUICK).can_go_back:
        return f"{REJOIN}; to keep its data instead, stop the other members first"
    return REJOIN


def _check_out_of_reach(provider: Provider, state: ClusterState, name: str, data: Unknown) -> StartCheck:
    """Without a leader, nodes that have lost their data could elect one among themselves."""
    check = StartCheck(name, warnings=(unread_warning(name, data),), is_unread=True)
    if quorum_to_elect(state) == 1 or provider.inspector.needs_helper_pod:
        return check
    check = _check_force_new(provider, check)
    if check.problem or state.leader_id is not None:
        return check
    text = (
        f"the data of {sanitize(name)} cannot be read, and without it the node could found an empty cluster"
    )
    hint = "check that its data directory has files in member/wal, and override if it does"
    return replace(check, problem=text, hint=hint, overridable=True)


def _check_force_new(provider: Provider, check: StartCheck) -> StartCheck:
    """Add to a check whether the node would drop the other members at its start."""
    where = attempt(lambda: _force_new_source(provider, check.node))
    if isinstance(where, Unknown):
        text = f"not checked: whether {check.node} has {FORCE_NEW_CLUSTER}, which would split the cluster"
        reason = sanitize(f"{text} ({where.reason})", 500)
        unread = harm(Risk.SPLIT_BY_START, f"{reason}: use an account that can read its settings")
        return replace(check, warnings=(*check.warnings, unread))
    if not where:
        return check
    text = f"{sanitize(check.node)} has {FORCE_NEW_CLUSTER} set, which would split it from the cluster"
    return StartCheck(check.node, check.held, text, f"remove the setting from {sanitize(where, 200)}")


def _force_new_source(provider: Provider, node: str) -> str:
    """Return the file in which force-new-cluster is enabled; empty if it is not. Raises ProviderError."""
    inspector = provider.inspector
    if provider.host_access is None or inspector.node_config is None:
        return ""

    if inspector.next_settings is not None:
        settings = inspector.next_settings(node)
    else:
        settings = inspector.node_config(node).settings
    return settings.values[FORCE_NEW_CLUSTER].where if is_enabled(settings, FORCE_NEW_CLUSTER) else ""


def check_votes(provider: Provider, state: ClusterState, check: StartCheck) -> StartCheck:
    """Add a problem to the check if this start lets nodes with missing writes elect a leader.

    That happens if the disks of a majority were rolled back. The check is skipped while there is a leader.
    """
    is_final = check.problem and (check.loses_data or not check.overridable)
    if is_final or check.held is None or state.leader_id is not None:
        return check
    quorum = quorum_to_elect(state)
    running = {check.node, *(node.name for node in state.nodes if not node.run_state.has_ended)}
    if len(running) < quorum:
        return check
    gap = find_gap(data_without_leader(provider, state, {check.node: check.held}), quorum)
    if gap is None or len(running & gap.lacks.keys()) < quorum:
        return check
    recover = f"recover the quorum from {sanitize(gap.keeper)}"
    hint = f"start {sanitize(gap.keeper)} first, or {recover}" if gap.can_lead else recover
    text = f"{sanitize(check.node)} could elect a leader that lacks acknowledged writes: {gap.sentence()}"
    return replace(check, problem=text, hint=hint, overridable=True, loses_data=True, awaits_others=False)


def quorum_to_elect(state: ClusterState) -> int:
    """Return the number of votes needed to elect a leader. Without a member list, all nodes are counted."""
    return quorum_of(len(state.voters if state.members_known else state.nodes))


def data_without_leader(
    provider: Provider, state: ClusterState, known: Mapping[str, StoredData]
) -> dict[str, StoredData]:
    """Return the data of every voter's node, taken from `known`, else its disk, else its etcd status."""
    rows = [row for row in state.rows if row.node and (row.is_voter or not state.members_known)]
    reported = {
        row.node.name: StoredData(
            "", status.cluster_id, status.member_id, status.raft_term, status.raft_index,
            committed=status.raft_index,
        )
        for row in rows
        if row.node and row.reading.answered and (status := row.reading.status)
    }  # fmt: skip
    names = [row.node.name for row in rows if row.node]
    on_disk, _ = split(read_data(provider, [name for name in names if name not in known]))
    held = {**reported, **on_disk, **known}
    return {name: held[name] for name in names if name in held}


def _is_outdated(state: ClusterState, last: LastSeen, held: StoredData) -> bool:
    """Return whether `last` comes from a previous cluster with the same IDs, e.g. before a manual restore."""
    if (status := _leader_status(state)) is not None:
        # The leader's raft index never decreases within one cluster.
        return status.raft_index < last.raft_index

    # A restored log gets its first request only from a quorum.
    has_served = held.start.is_restored and bool(held.start.founded)
    if not has_served or not last.seen_at or held.clock_offset is None:
        return False
    return not started_before(held.start.founded, last.seen_at, held.clock_offset)


def _check_empty(provider: Provider, state: ClusterState, node: Node, held: StoredData) -> StartCheck:
    """Check whether a node without data may start. It may only if it has certainly never run."""
    name = sanitize(node.name)
    row = state.row_of_node(node.name)
    member = row.member if row is not None else None
    if member is not None and member.client_urls:
        text = f"{name} has lost its data: {held.sentence()}, and member {member.hex_id} has run before"
        return StartCheck(node.name, held, text)
    # A member list that does not come from a quorum may predate this member's first start, so it is not
    # trusted. There are two exceptions. With two voters, each has all committed writes and an empty one
    # cannot outvote the other. In a new cluster that is started node by node, no key has been written yet.
    if state.members_known and state.answers:
        count = len(state.voters)
        enough = count == 2 or sum(map(is_responding, state.voters)) >= quorum_of(count)
        safe = enough or all(status.revision <= 1 for status in state.answers)
        text = f"{name} holds no data, and too few members are running to check whether it lost any"
        if enough or not safe:
            return StartCheck(node.name, held, "" if safe else text, START_OTHERS, awaits_others=True)
    # A cluster also looks new if the running members have lost their data, so read the other disks.
    others, unread = _data_of_others(provider, state, node)
    best = newest(data for data in others.values() if data.has_writes)
    if best is not None and best.members != 2:
        holder = next(sanitize(other) for other, data in others.items() if data is best)
        text = f"{name} holds no data, and {holder} has some: {best.sentence()}"
        return StartCheck(node.name, held, text, START_OTHERS, awaits_others=True)
    text = f"{name} holds no data, and the data on {', '.join(map(sanitize, unread))} is unknown"
    return StartCheck(
        node.name,
        held,
        text if unread else "",
        START_OTHERS,
        overridable=True,
        loses_data=bool(unread),
        awaits_others=True,
    )


def _data_of_others(
    provider: Provider, state: ClusterState, node: Node
) -> tuple[dict[str, StoredData], list[str]]:
    """Return the data of the other nodes by name, and the names of the nodes whose data is unknown."""
    data: dict[str, StoredData] = {}
    unread: list[str] = []
    for other in state.nodes:
        if other.name == node.name:
            continue
        try:
            if other.run_state is RunState.UNKNOWN or provider.inspector.inspect_data is None:
                unread.append(other.name)
            else:
                data[other.name] = provider.inspector.inspect_data(other.name)
        except (ProviderError, OutcomeUnknown) as error:
            # The files of a running node can change while they are read, and a pod's volume is in use.
            row = state.row_of_node(other.name)
            is_in_use = isinstance(error, DataDamaged) or provider.inspector.needs_helper_pod
            if other.run_state.has_ended or not (is_in_use or (row and row.reading.answered)):
                unread.append(other.name)
    return data, unread
