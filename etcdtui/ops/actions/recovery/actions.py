"""Actions that restore a snapshot or recover from quorum loss.

A quorum is recovered from the data of one node, which becomes the only member. In Kubernetes a pod cannot be
started alone, and a container cannot join as a new member, so that node's data is restored on all nodes.
"""

import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, GuardRefused, NodeError, UsageError
from etcdtui.etcd.storage.admin_data import read_admin_data
from etcdtui.etcd.storage.database import DAMAGED, read_file
from etcdtui.model.cluster import ClusterState, DataLoss, EndpointRow, Node
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.codes import Code
from etcdtui.model.identity import Identity
from etcdtui.model.notes import Note, Topic, effect, harm, task, warning
from etcdtui.model.state.client_access import ROOT
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.access import api_servers as api_access
from etcdtui.ops.actions.recovery.stopped_node import save_database_step
from etcdtui.ops.arguments.nodes import NodeStopped, StartAll, StartNode
from etcdtui.ops.arguments.recovery import (
    REVISION_BUMP,
    ClearAlarms,
    CopyData,
    QuorumLost,
    ServesAlone,
)
from etcdtui.ops.engine.action import Action, Goal, Kind, Options, Reach, Request, Scope, make_plan, option
from etcdtui.ops.engine.plan import Plan, Step, wait_step, with_guard
from etcdtui.ops.shared.backups import save_snapshot, snapshots
from etcdtui.ops.shared.backups.address import is_address
from etcdtui.ops.shared.backups.local_copies import delete_with_plan, forget_steps, local_file
from etcdtui.ops.shared.checks.archived_data import require_finished
from etcdtui.ops.shared.clients import lockout
from etcdtui.ops.shared.distributions import procedures
from etcdtui.ops.shared.interrupted.reviewed_inputs import same_snapshot, same_survivor
from etcdtui.ops.shared.maintenance import steps as maintenance_steps
from etcdtui.ops.shared.maintenance.compare import compare_step, count_step
from etcdtui.ops.shared.nodes import steps as nodes
from etcdtui.ops.shared.nodes.data_checks import quorum_to_elect, unmounted
from etcdtui.ops.shared.nodes.steps import Pair
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import steps as recovery_steps
from etcdtui.ops.shared.recovery.alarms import CLEAR_ALARMS, alarm_notes, survivor_notes
from etcdtui.ops.shared.recovery.authentication import authentication_notes
from etcdtui.ops.shared.recovery.restore_source import RestoreSource, restore_source
from etcdtui.ops.shared.recovery.scale_back import scale_back_task
from etcdtui.ops.shared.recovery.steps import BUMPED, RESTART_WATCHERS
from etcdtui.ops.shared.recovery.v2_keys import (
    V2Transfer,
    directory_option,
    plan_restore_transfer,
    plan_transfer,
)
from etcdtui.ops.shared.statefulset.lost_pods import LostOption
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import data_of, has_pods, offline_tools
from etcdtui.providers.offline.data_dir import StoredData, find_gap, largest
from etcdtui.providers.offline.sole_member import SoleMember
from etcdtui.suggestions import Command
from etcdtui.user_files import user_path


def newest(request: Request) -> str | None:
    """Return the path of this cluster's newest snapshot in the default directory, or None.

    Snapshots of other clusters with the same name are skipped if the cluster ID is known.
    """
    if request.state.data_loss is not None:
        return _last_before_loss(request, request.state.data_loss)
    try:
        saved = snapshots.newest_saved(request.state.names, Identity.of(request.state))
    except snapshots.SnapshotError:
        return None
    return str(saved.path) if saved else None


def _last_before_loss(request: Request, loss: DataLoss) -> str | None:
    """Return the last snapshot of the lost data. Later ones can be snapshots of the emptied store."""
    state = request.state
    candidates = list[snapshots.Saved]()
    directories = (str(snapshots.directory_for(name)) for name in state.names)
    for place in filter(None, (request.snapshot_settings.to, *directories)):
        # Planning a restore downloads its snapshot, which a diagnosis must not do.
        if not is_address(place):
            with suppress(snapshots.SnapshotError):
                candidates += snapshots.list_snapshots(user_path(place))

    cluster = Identity.of(state)._replace(cluster_id=f"{loss.cluster_id:x}")
    ours = []
    for saved in candidates:
        origin = saved.origin
        has_writes = (origin.revision or 0) > 1
        if origin.is_of(cluster) and origin.time < loss.since and has_writes:
            ours.append(saved)
    if not ours:
        return None

    ahead_of_cluster = [saved for saved in ours if (saved.origin.revision or 0) > (loss.current or 0)]
    last = max(ahead_of_cluster or ours, key=lambda saved: saved.origin.time)
    return str(last.path)


def require_all_managed(request: Request) -> None:
    """Raise UsageError if a member is running on a node that this profile cannot stop."""
    serving = [name for name, answers in recovery_steps.unmanaged_members(request).items() if answers]
    if serving:
        raise UsageError(
            f"not managed by this profile: {', '.join(serving)}: the old cluster would keep running there",
            "add its host to the profile, or remove the member and stop its etcd",
        )


def _leave_to_distribution(request: Request, snapshot: str = "") -> None:
    """Raise ManagedElsewhere on k3s, RKE2 and k0s, with their procedure for a restore or else a recovery."""
    state = request.state
    server = state.server
    # A diagnosis has no reader, and shows only the one-line hint of the host's refusal.
    if server is None or request.reader is None:
        return

    pairs = tuple((row, node) for row, node in recovery_steps.pairs_of(request) if node.server is not None)
    if not pairs:
        raise UsageError(f"{sanitize(state.name)}: no host of a member can be reached")

    backup = None
    if snapshot:
        # Path.is_file() raises for a path such as /root/FILE, which may be meant for the host.
        is_here = is_address(snapshot) or os.path.isfile(os.path.expanduser(snapshot))  # noqa: PTH111, PTH113
        if is_here and snapshot.endswith(".db") and not is_address(snapshot):
            snapshots.snapshot_status(user_path(snapshot))
        backup = procedures.Backup(snapshot, not is_here)
        _, survivor = pairs[0]
    else:
        held = recovery_steps.held_data(request.provider, pairs)
        _, survivor = find_survivor(pairs, held, _wanted_survivor(request, pairs, held))
    raise procedures.refusal(state, server, survivor, backup)


def plan_restore(request: Request) -> Plan:
    """Plan to replace the cluster with a new one restored from a snapshot. Reads the whole file."""
    given = RestoreOptions.of(request).snapshot or newest(request)
    _leave_to_distribution(request, str(given or "SNAPSHOT"))
    if not given:
        raise UsageError("snapshot required", "specify the snapshot file")

    pairs = recovery_steps.pairs_of(request)
    require_all_managed(request)

    identity = RestoreOptions.of(request).identity
    path = local_file(str(given), Path(identity) if identity else None)
    provider = request.provider
    names = [node.name for _, node in pairs]
    held = recovery_steps.held_data(provider, pairs)
    source = restore_source(request, path, snapshots.snapshot_status(path, copies=True), names, held)

    bump = RestoreOptions.of(request).revision_bump
    safe_bump = recovery_steps.bump_beyond(source.status.revision or 0, request.state, held)
    if bump == REVISION_BUMP:
        bump = safe_bump

    dry_run = planner_for(provider).dry_run()
    v2 = plan_restore_transfer(request, names, source)
    token = f"restored-{request.plan_id}"
    rebuild = recovery_steps.rebuild(request, pairs, source.path, token, bump, v2)
    steps = (
        *with_guard([source.check], nodes.loss(list(pairs), "restoring")),
        *dry_run,
        *rebuild.staging,
        *planner_for(provider).stop_for_rebuild(pairs),
        *rebuild.steps,
        *compare_steps(rebuild.new_cluster_id, source, bump),
        *forget_steps(path),
    )

    admin = read_admin_data(path)
    notes = v2.around(
        *recovery_steps.absent_notes(request, listed=recovery_steps.stored_members(held) or members_in(path)),
        *source.notes,
        *(warning(f"{record.sentence()}: this restore replaces it") for record in request.state.unfinished),
        *alarm_notes(admin.alarms, source.origin),
        *restore_notes(rebuild.new_cluster_id, pairs),
        *authentication_notes(request, held, is_kept=admin.users is not None),
        BUMPED if bump > safe_bump - REVISION_BUMP else RESTART_WATCHERS,
    )

    change = f"{path.name} into a new cluster on {name_list(names)}"
    size = max(source.status.size, largest(held.values()))
    plan = make_plan(
        request, RESTORE.id, f"restore {path.name}", steps, notes, (), dangerous=True, size=size,
        closing=f"Restored {change}",
    )  # fmt: skip
    clusters = recovery_steps.held_clusters(pairs, held)
    plan = replace(plan, founds=rebuild.new_cluster_id, undone_before=first_start(steps), clusters=clusters)
    if admin.users is None:
        return plan
    return _with_api_access(request, plan, admin.users)


def members_in(snapshot: Path) -> int:
    """Return the number of members that a snapshot lists; 0 if that is unknown."""
    with suppress(OSError, *DAMAGED):
        return recovery_steps.count_members(read_file(snapshot).peers)
    return 0


def _with_api_access(request: Request, plan: Plan, users: lockout.Users) -> Plan:
    """Keep the API servers' access although the snapshot enables authentication. Raises CannotPlan."""
    lockouts = lockout.auth_lockouts(request, lockout.kubernetes_clients(request), users)
    known = [client for client, obstacle in lockouts if client.node and obstacle.is_certain]
    if not known:
        # The snapshot may be the only copy of the data, so the operator decides.
        return lockout.with_lockout_risk(plan, lockouts)

    problem = f"the snapshot enables authentication, and has no user for {known[0].label}"
    notes = list[Note]()
    login = request.provider.observer.etcd_user()
    try:
        grant = api_access.grant_step(request, known, notes, is_root=login is not None and login.user == ROOT)
    except (GuardRefused, UsageError) as error:
        hint = "choose another snapshot, or set the user root with the snapshot's password in the profile"
        raise CannotPlan(f"{problem}: {error.message}", hint) from None

    at = plan.steps.index(CLEAR_ALARMS)
    steps = (*plan.steps[:at], grant, *plan.steps[at:])
    return replace(plan, steps=steps, notes=(*plan.notes, warning(problem), *notes))


def compare_steps(new_cluster_id: int, source: RestoreSource, bump: int) -> tuple[Step, ...]:
    """Return the steps that compare the new members with each other and with the snapshot."""
    saved = source.status.revision
    origin = source.origin
    if saved is None:
        return (compare_step(),)

    # An empty store is at revision 1, but its snapshot records 0, which etcd would interpret as "latest".
    unbumped = max(saved, 1)
    revisions = [saved + bump, unbumped] if bump else [unbumped]
    keys = origin.keys if origin is not None else None
    return compare_step(), count_step(new_cluster_id, keys, revisions, source.path)


def restore_notes(new_cluster_id: int, pairs: tuple[Pair, ...]) -> tuple[Note | str, ...]:
    """Describe the effects of restoring a snapshot on these nodes."""
    return (
        _new_cluster_sentence(new_cluster_id, pairs),
        _OUTAGE,
        _UNDO,
    )


def _new_cluster_sentence(new_cluster_id: int, pairs: tuple[Pair, ...]) -> str:
    voters = plural(len(pairs), "voter")
    text = f"creates a new cluster, {new_cluster_id:x}, with {voters} and new member IDs"
    return f"{text}; client URLs do not change"


_OUTAGE = effect(
    "no reads or writes from the first stop until the new cluster has quorum", topic=Topic.OUTAGE
)
_UNDO = effect("possible until the plan ends; the old data directories stay archived", topic=Topic.UNDO)


class RestoreOptions(LostOption):
    snapshot = option(
        "Snapshot",
        Kind.PATH,
        "a local file, or a URL in object storage",
        required=True,
        proposal=newest,
        flag_help="the snapshot: a local file, or an address in object storage such as "
        "s3://bucket/prod/NAME.db",
    )
    identity = option(
        "Secret key",
        Kind.PATH,
        "file with the key of an encrypted snapshot",
        flag_help="decrypt the snapshot with the secret key in FILE",
    )
    revision_bump = option(
        "Revision bump",
        Kind.INT,
        "so that watchers notice; 0: none",
        default=REVISION_BUMP,
        flag_help="raise the revision by N, so that clients with watches notice the restore and read "
        "their keys again. 0 turns this off",
    )


RESTORE = Action(
    id="restore",
    title="Restore a snapshot",
    help="Rebuild the cluster from a snapshot; writes since then are lost",
    examples=("restore snapshot.db prod --dry-run", "restore snapshot.db prod"),
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_restore,
    fields=RestoreOptions.fields,
    group="recovery",
    reach=Reach.ALL_HOSTS,
    needs_data_check=True,
    goal=Goal.SNAPSHOT,
    pinned_options=same_snapshot,
)


def _quorum_lost_guard(request: Request, held: Mapping[str, StoredData]) -> QuorumLost:
    """Return the guard that refuses a recovery while starting nodes could still restore the quorum."""
    gap = find_gap(held, quorum_to_elect(request.state))
    empty = [name for name, data in held.items() if data.empty]

    # Nodes that are started one at a time can be ordered so that the node with all writes becomes the leader.
    if gap is None or (gap.can_lead and not planner_for(request.provider).starts_together):
        return QuorumLost(tuple(empty))
    return QuorumLost((*gap.lacks, *empty))


SURVIVOR_START_TIMEOUT = 60.0
"""Timeout in seconds for the survivor to start serving alone. It has to replay its WAL first."""


def survivors(request: Request) -> tuple[str, ...]:
    """Return the nodes that the cluster can be recovered from, newest data first."""
    if not request.state.nodes:
        return ()

    pairs = recovery_steps.pairs_of(request)
    held = recovery_steps.held_data(request.provider, pairs)
    names = [node.name for _, node in sorted(pairs, key=partial(_data_rank, held), reverse=True)]
    keeper = _keeper(request.state, held)
    return tuple(sorted(names, key=lambda name: name != keeper))


def _keeper(state: ClusterState, held: Mapping[str, StoredData]) -> str:
    """Return the node with committed writes that a quorum lacks, even if it would lose an election."""
    if state.data_loss is not None:
        return state.data_loss.keeper
    gap = find_gap(held, quorum_to_elect(state))
    return gap.keeper if gap is not None and not gap.can_lead else ""


def best(request: Request) -> str | None:
    """Return the node with the newest data, or None if that is unknown."""
    pairs = recovery_steps.pairs_of(request) if request.state.nodes else ()
    held = recovery_steps.held_data(request.provider, pairs)
    return _keeper(request.state, held) or _best(pairs, held)


def _best(pairs: tuple[Pair, ...], held: Mapping[str, StoredData]) -> str | None:
    pair = max(pairs, key=partial(_data_rank, held), default=None)
    if pair is None or not any(_data_rank(held, pair)):
        return None
    _, node = pair
    return node.name


def _wanted_survivor(request: Request, pairs: tuple[Pair, ...], held: Mapping[str, StoredData]) -> str:
    """Return the node that the operator has named, or else the best one; empty if that is unknown."""
    named = RecoverOptions.of(request).node
    if not named:
        return _keeper(request.state, held) or _best(pairs, held) or ""
    if any(node.is_named(named) for _, node in pairs):
        return named

    # A review calls a node by its member's name.
    row = request.state.find(named)
    return row.node.name if row is not None and row.node is not None else named


def _data_rank(held: Mapping[str, StoredData], pair: Pair) -> tuple[int, int, int]:
    """Rank a node's data as an election would: by raft term and index. The healthier member wins a tie."""
    row, node = pair
    status = row.reading.status if row is not None and row.is_voter and row.reading.answered else None
    if status is not None and status.raft_term:
        # A running member reports its commit index. Its log may have a few more entries.
        return status.raft_term, status.raft_index, 1

    data = held.get(node.name)
    if data is None or not (data.raft_term or data.raft_index):
        return 0, 0, 0

    failure = startup_errors.recognize(node.detail)
    is_damaged = failure is not None and failure.check == "damaged data"
    has_failed_as_removed = failure is not None and failure.code is Code.MEMBER_REMOVED
    is_removed = data.member_id in data.removed or has_failed_as_removed
    health = -1 if is_damaged or is_removed else 0
    return data.raft_term, data.raft_index, health


@dataclass(frozen=True, slots=True)
class Recovery:
    """The parts of a plan that creates a cluster from the data of one node."""

    stops: tuple[Step, ...]
    steps: tuple[Step, ...]
    """The steps for the stopped nodes."""
    notes: tuple[Note | str, ...]
    new_cluster_id: int | None
    size: int
    rows: tuple[EndpointRow, ...] = ()
    """The members that keep their ID."""
    keeps_id: bool = False
    """Whether the cluster keeps the ID that is in the node's data."""


def plan_recover_quorum(request: Request) -> Plan:
    """Plan a new cluster from a surviving node: either that node alone, or its data on all nodes."""
    _leave_to_distribution(request)
    require_finished(request)

    provider = request.provider
    state = request.state
    pairs = recovery_steps.pairs_of(request)
    held = recovery_steps.held_data(provider, pairs)
    wanted = _wanted_survivor(request, pairs, held)
    require_survivor_mounted(provider, pairs, wanted)
    chosen = find_survivor(pairs, held, wanted)
    row, node = chosen
    name = sanitize(node.name)

    gone = _quorum_lost_guard(request, held)
    v2 = plan_transfer(request, [node.name], is_recovery=True)
    has_containers = any(other.container for _, other in pairs)
    can_start_alone = data_of(provider).tools is not None and not has_containers
    if can_start_alone:
        recovery = force_new_cluster(request, pairs, chosen, held, v2)
        steps = (
            *recovery.stops,
            *recovery.steps,
            *recovery_steps.move_steps(provider, chosen, held.get(node.name)),
        )
    else:
        dry_run = planner_for(provider).dry_run()
        recovery = _rebuild_from(request, pairs, node.name, held, v2)
        # Check again before the stop. With a quorum, new writes could be committed that the saved data lacks.
        steps = (*dry_run, *with_guard((*recovery.stops, *recovery.steps), gone))
    steps = with_guard(steps, gone)

    notes = v2.around(
        *recovery_steps.absent_notes(
            request, name if recovery.keeps_id else "", recovery_steps.stored_members(held)
        ),
        *_writes_lost_by_recovery(held, pairs, chosen, state.data_loss),
        *survivor_notes(state, held, node.name),
        *recovery.notes,
        _OUTAGE,
    )

    status = row.reading.answer if row else None
    revision = f" at revision {status.revision}" if status and status.revision else ""
    title = f"recover {sanitize(state.name)} from {name} (force new cluster)"
    plan = make_plan(
        request, RECOVER_QUORUM.id, title, steps, notes, recovery.rows, dangerous=True, size=recovery.size,
        closing=f"Quorum recovered from {name}{revision}",
    )  # fmt: skip
    clusters = recovery_steps.held_clusters(pairs, held)
    return replace(plan, founds=recovery.new_cluster_id, undone_before=first_start(steps), clusters=clusters)


def require_survivor_mounted(provider: Provider, pairs: tuple[Pair, ...], survivor: str) -> None:
    """Raise CannotPlan if the survivor's data disk is not mounted, so that it only seems to be empty."""
    refusals = unmounted(provider, [node.name for _, node in pairs])
    is_none_mounted = len(refusals) == len(pairs)
    for _, node in pairs:
        if node.name in refusals and (is_none_mounted or node.is_named(survivor)):
            raise refusals[node.name].as_error(CannotPlan)


def find_survivor(pairs: tuple[Pair, ...], held: Mapping[str, StoredData], name: str) -> Pair:
    """Return the node to recover from. Raises UsageError, or NodeError if it has no data."""
    if not name:
        names = name_list(node.name for _, node in pairs)
        raise UsageError(
            "no member answers, so it is unknown which one has the newest data",
            f"choose the node to recover from: {names}",
        )

    for row, node in pairs:
        if not node.is_named(name):
            continue
        data = held.get(node.name)
        if data is not None and data.empty:
            raise NodeError(f"{sanitize(node.name)}: {data.sentence()}", "choose another node")
        return row, node

    raise UsageError(f"{sanitize(name)}: no member of this cluster runs there, or it is unreachable")


def _rebuild_from(
    request: Request, pairs: tuple[Pair, ...], node: str, held: Mapping[str, StoredData], v2: V2Transfer
) -> Recovery:
    """Plan to restore the data of one node on all nodes. Raises UsageError or ProviderError."""
    known = request.state.cluster_id
    directory = RecoverOptions.of(request).directory
    path = save_snapshot.file_for(request.state, known, node, directory).absolute()
    # The profile wants no plain snapshots, and the node's archive keeps the same data.
    is_temporary = bool(request.snapshot_settings.recipient) and request.reader is not None

    save = save_database_step(request, node, path)
    token = f"recovered-{request.plan_id}"
    bump = _bump_for_survivor(request.state, held, node)
    rebuild = recovery_steps.rebuild(request, pairs, path, token, bump, v2, has_snapshot=False)
    steps = (
        save,
        *rebuild.steps,
        compare_step(),
        maintenance_steps.verify_writes_step(request.plan_id),
        *(delete_with_plan(path) if is_temporary else ()),
    )

    until = ", until the plan ends" if is_temporary else ""
    notes = (
        _new_cluster_sentence(rebuild.new_cluster_id, pairs),
        f"the database of {sanitize(node)} is saved as {path}{until}",
        _UNDO,
        BUMPED,
    )
    stops = planner_for(request.provider).stop_for_rebuild(pairs, healthy=False)
    return Recovery(stops, steps, notes, rebuild.new_cluster_id, largest(held.values()))


def _bump_for_survivor(state: ClusterState, held: Mapping[str, StoredData], node: str) -> int:
    row = state.row_of_node(node)
    status = row.reading.answer if row else None
    revision = held[node].revision if node in held else status.revision if status else None
    return REVISION_BUMP if revision is None else recovery_steps.bump_beyond(revision, state, held)


def force_new_cluster(
    request: Request, pairs: tuple[Pair, ...], chosen: Pair, held: Mapping[str, StoredData], v2: V2Transfer
) -> Recovery:
    """Plan to archive the data of all nodes, and to make the chosen one a single-member cluster."""
    provider = request.provider
    row, node = chosen
    survivor = offline_tools(provider).check_force_new(node.name, request.plan_id)
    new_cluster_id = survivor.new_cluster_id
    others = [(other_row, other) for other_row, other in pairs if other.name != node.name]

    data = held.get(node.name)
    survivor_clusters = recovery_steps.held_clusters([chosen], {node.name: data} if data else {})
    if survivor_clusters and request.state.cluster_id not in (None, *survivor_clusters):
        # The other nodes have formed a cluster with other IDs, so its member list does not apply.
        row = None
        others = [(None, other) for _, other in others]
        new_cluster_id = new_cluster_id or survivor_clusters[0]

    start = nodes.start_step(provider, row, node, wait=False, guard=False)
    steps = (
        *v2.steps,
        # The others go first. After a reboot they would elect a leader, which the survivor would evict.
        *recovery_steps.archive_others_steps(
            request, [other for _, other in others], is_fenced=FencedOption.of(request).fenced
        ),
        recovery_steps.archive_step(provider, node, request.plan_id),
        _copy_step(request, node, survivor, v2, _bump_for_survivor(request.state, held, node.name)),
        replace(start, undo=nodes.bare_stop(row, node) if survivor.undoable else None),
        wait_step(
            f"wait until {sanitize(node.name)} serves alone", ServesAlone(node.name), SURVIVOR_START_TIMEOUT
        ),
        CLEAR_ALARMS,
        # This step is final, because clients write to the new cluster from here on.
        replace(maintenance_steps.verify_writes_step(request.plan_id), final=True),
    )

    stops = planner_for(provider).stop_for_rebuild([*others, (row, node)], healthy=False)
    notes = _sole_member_notes(request, node, others, survivor, data)
    keeps_id = survivor.new_cluster_id is None
    kept_rows = (row,) if row and keeps_id else ()
    return Recovery(stops, steps, notes, new_cluster_id, survivor.size, kept_rows, keeps_id)


def _copy_step(request: Request, node: Node, survivor: SoleMember, v2: V2Transfer, bump: int) -> Step:
    """Return the step that copies the archived data back as the data of a single-member cluster."""
    archive_id = request.plan_id
    kept = "its v3 data" if v2.loss else "all of its data"
    args = CopyData(node.name, archive_id, keep=survivor.undoable, bump=bump, v2=v2.path)
    copy = offline_tools(request.provider).plan_copy(
        node.name, archive_id, keep=args.keep, bump=args.bump, sole=survivor
    )

    undo = None
    if survivor.undoable:
        undo = recovery_steps.make_way_step(request.provider, node, archive_id, "forced")

    title = f"make {sanitize(node.name)} the only member, with {kept}"
    guards = (NodeStopped(node.name),)
    return Step.of(args, title, copy, guards=guards, undo=undo, final=not survivor.undoable)


def first_start(steps: tuple[Step, ...]) -> int:
    """Return the number of steps before the new cluster starts, or before the single survivor serves."""
    alone = any(isinstance(step.args, CopyData) for step in steps)
    started = (ClearAlarms,) if alone else (StartNode, StartAll)
    return next(i for i, step in enumerate(steps) if isinstance(step.args, started))


def _writes_lost_by_recovery(
    held: Mapping[str, StoredData], pairs: tuple[Pair, ...], chosen: Pair, loss: DataLoss | None = None
) -> Iterator[Note]:
    """Describe the writes that will be lost and the data on each node."""
    _, survivor = chosen
    name = sanitize(survivor.name)
    is_keeper = loss is not None and loss.keeper == survivor.name
    if loss is not None and is_keeper:
        yield effect(loss.sentence())
        if loss.current != 1:
            yield warning(
                "writes since the loss are not merged: they stay in the archived data", topic=Topic.LOSS
            )

    term, index, _ = _data_rank(held, chosen)
    position = f"it has raft index {index} in term {term}" if index else "its raft index is unknown"
    yield effect(
        f"writes that never reached {name} will be lost, even acknowledged ones: {position}", topic=Topic.LOSS
    )

    survivor_data = held.get(survivor.name)
    if survivor_data is not None and survivor_data.is_wal_damaged:
        yield harm(
            Risk.DATA_LOSS,
            f"the WAL of {name} is damaged, and its entries after raft index {survivor_data.recovered_index} "
            f"would be lost: choose another node, or see what {Command.action('salvage', name)} can save",
            topic=Topic.LOSS,
        )
    elif survivor_data is not None and survivor_data.raft_index > survivor_data.recovered_index:
        yield warning(
            f"its entries after raft index {survivor_data.recovered_index} are lost too: "
            "its WAL is damaged there, or continues with an uncommitted change of the membership",
            topic=Topic.LOSS,
        )

    for row, other in pairs:
        rank = _data_rank(held, (row, other))
        other_term, other_index, _ = rank
        is_newer = (other_term, other_index) > (term, index)
        is_unread = not any(rank) and other.name not in held
        if is_newer and not is_keeper:
            position = f"raft index {other_index} in term {other_term}"
            yield warning(f"{sanitize(other.name)} has newer data than {name}: {position}")
        elif is_unread and other.name != survivor.name:
            yield effect(f"{sanitize(other.name)}: its data could not be read, and may be newer")

    for node, data in held.items():
        yield effect(f"{sanitize(node)}: {data.sentence()}")


def _sole_member_notes(
    request: Request, node: Node, others: Sequence[Pair], survivor: SoleMember, data: StoredData | None
) -> tuple[Note | str, ...]:
    name = sanitize(node.name)
    rest = name_list(other.name for _, other in others)
    stopped = f"; stopped, with archived data: {rest}" if rest else ""
    identity = "the same ID" if survivor.new_cluster_id is None else f"a new ID, {survivor.new_cluster_id:x},"

    if survivor.undoable:
        text = f"automatic if {name} does not start alone; not possible once it takes writes"
        undo = effect(text, topic=Topic.UNDO)
    else:
        text = f"{name} has no space for a copy of its data, so this cannot be undone"
        undo = warning(text, topic=Topic.UNDO)

    watchers: tuple[Note, ...] = (BUMPED,)
    if not survivor.tool:
        text = (
            f"the revision cannot be raised on {name}, so clients with watches may miss writes: "
            "put etcdutl of the same version next to its etcd, and free space for a copy of its data"
        )
        watchers = (harm(Risk.MISSED_EVENTS, text), RESTART_WATCHERS)

    return (
        undo,
        f"afterwards the cluster has {identity} and one member, {name}{stopped}",
        *watchers,
        *scale_back_tasks(request.state, data.members if data else 0),
        "alternatively, the restore action creates a new cluster on all nodes from a snapshot",
    )


def scale_back_tasks(state: ClusterState, stored_members: int = 0) -> Iterator[Note]:
    """Yield the task to regain the cluster's size. It has a command only if enough nodes are reachable.

    Args:
        stored_members: the number of members in the data from before the recovery; 0 if it is unknown.
    """
    count = len(state.voters) if state.members_known and len(state.voters) > 1 else stored_members
    count = count or len(state.nodes)
    missing = count - sum(not node.unreachable for node in state.nodes)
    if missing > 0:
        first = f"add {plural(missing, 'host')} or bring the lost ones back empty"
        yield task(f"before you scale back to {count} voters, {first}", topic=Topic.SCALE_BACK)
    elif count > 1:
        yield scale_back_task(state, f"scale back to {count} voters", count, Topic.SCALE_BACK)


class FencedOption(Options):
    fenced = option(
        "Other nodes are fenced",
        Kind.BOOL,
        "etcd is disabled on them",
        in_form=False,
        flag_help="continue even if the data of the other nodes cannot be archived, because you have "
        "disabled etcd there",
    )


class RecoverOptions(LostOption, FencedOption):
    node = option(
        "Node",
        Kind.CHOICE,
        "the node with the newest data",
        proposal=best,
        choices=survivors,
        flag_help="rebuild the cluster from the data of this node (default: the node with the newest data)",
    )
    directory = directory_option(
        "where the database is saved; in Kubernetes only",
        offered=has_pods,
    )


RECOVER_QUORUM = Action(
    id="recover-quorum",
    title="Recover from a lost quorum",
    help="Rebuild the cluster from its most recent surviving member; writes that only others have are lost",
    examples=("recover-quorum prod --node n2 --waive quorum-gone",),
    scope=Scope.CLUSTER,
    offered=recovery_steps.can_force_new_cluster,
    plan=plan_recover_quorum,
    fields=RecoverOptions.fields,
    group="recovery",
    reach=Reach.ALL_HOSTS,
    needs_data_check=True,
    goal=Goal.QUORUM,
    pinned_options=same_survivor,
)
