"""Actions that restore a snapshot or recover from quorum loss.

A quorum is recovered from the data of one node, which becomes the only member. In Kubernetes a pod cannot be
started alone, so that node's data is restored on all nodes instead.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path

from etcdtui.errors import GuardRefused, NodeError, UsageError
from etcdtui.etcd.storage.admin_data import read_admin_data
from etcdtui.model.client_access import ROOT
from etcdtui.model.cluster import ClusterState, DataLoss, EndpointRow, Node
from etcdtui.model.findings import startup
from etcdtui.model.text import plural, sanitize
from etcdtui.ops import api_access, lockout, nodes
from etcdtui.ops.backups import save_snapshot, snapshots
from etcdtui.ops.backups.address import is_address
from etcdtui.ops.backups.files import forget_steps, local_file
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.data_checks import quorum_to_elect, unmounted
from etcdtui.ops.engine.plan import Check, Plan, Step, wait_step, with_guard
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.ops.maintenance import steps as maintenance_steps
from etcdtui.ops.maintenance.compare import compare_step, count_step
from etcdtui.ops.recovery import steps as recovery_steps
from etcdtui.ops.recovery.alarms import CLEAR_ALARMS, alarm_notes
from etcdtui.ops.recovery.executors import REVISION_BUMP
from etcdtui.ops.recovery.restore_source import RestoreSource, restore_source
from etcdtui.ops.recovery.steps import ClusterRebuild, Pair
from etcdtui.ops.recovery.v2_keys import plan_transfer
from etcdtui.providers.base import Authenticated
from etcdtui.providers.capabilities import HasOfflineTools, has_hosts, is_managed, offline_tools
from etcdtui.providers.data_dir import StoredData, find_gap, largest
from etcdtui.providers.orchestrated import Orchestrated, orchestrated
from etcdtui.providers.sole_member import SoleMember


def newest(request: Request) -> str | None:
    """Return the path of this cluster's newest snapshot in the default directory, or None.

    Snapshots of other clusters with the same name are skipped if the cluster ID is known.
    """
    if request.state.data_loss is not None:
        return _last_before_loss(request, request.state.data_loss)
    try:
        saved = snapshots.list_snapshots(snapshots.directory_for(request.state.name))
    except snapshots.SnapshotError:
        return None
    cluster_id = request.state.cluster_id
    ours = [entry for entry in saved if cluster_id is None or entry.origin.cluster_id == f"{cluster_id:x}"]
    return str(ours[-1].path) if ours else None


def _last_before_loss(request: Request, loss: DataLoss) -> str | None:
    """Return the last snapshot of the lost data. Later ones can be snapshots of the emptied store."""
    state, candidates = request.state, list[snapshots.Saved]()
    for place in filter(None, (request.kept.to, str(snapshots.directory_for(state.name)))):
        # Planning a restore downloads its snapshot, which a diagnosis must not do.
        if not is_address(place):
            with contextlib.suppress(snapshots.SnapshotError):
                candidates += snapshots.list_snapshots(Path(place).expanduser())
    ours = [
        saved
        for saved in candidates
        if saved.origin.cluster_id == f"{loss.cluster_id:x}" and saved.origin.time < loss.since
        if (saved.origin.revision or 0) > 1
    ]
    ours = [saved for saved in ours if (saved.origin.revision or 0) > (loss.current or 0)] or ours
    return str(max(ours, key=lambda saved: saved.origin.time).path) if ours else None


def require_all_managed(request: Request) -> None:
    """Raise UsageError if a member is running on a node that this profile cannot stop."""
    if serving := [name for name, answers in recovery_steps.unmanaged_members(request).items() if answers]:
        raise UsageError(
            f"not managed by this profile: {', '.join(serving)}: the old cluster would keep running there",
            "add its host to the profile, or remove the member and stop its etcd",
        )


def plan_restore(request: Request) -> Plan:
    """Plan to replace the cluster with a new one restored from a snapshot. Reads the whole file."""
    given = request.options.get("snapshot") or newest(request)
    if not given:
        raise UsageError("snapshot required", "specify the snapshot file")
    pairs = recovery_steps.pairs_of(request)
    require_all_managed(request)
    identity = request.options.get("identity")
    path = local_file(str(given), Path(str(identity)) if identity else None)
    held = recovery_steps.held_data(request.provider, pairs)
    source = restore_source(request, path, [node.name for _, node in pairs], held)
    check = replace(source.check, guards=(nodes.loss(list(pairs), "restoring"), *source.check.guards))

    bump = request.options.get("revision_bump")
    bump = REVISION_BUMP if bump is None else int(bump)
    dry_run = recovery_steps.dry_run_step(request.provider)
    rebuild = recovery_steps.rebuild(request, pairs, source.path, f"restored-{request.plan_id}", bump)
    steps = (
        check,
        *dry_run,
        *(recovery_steps.staged(rebuild.steps) if has_hosts(request.provider) else rebuild.steps),
        *compare_steps(rebuild.founds, source, bump),
        *forget_steps(path),
    )
    admin = read_admin_data(path)
    plan = make_plan(
        request,
        RESTORE.id,
        f"restore {path.name} into a new cluster on {', '.join(sanitize(node.name) for _, node in pairs)}",
        steps,
        (
            *recovery_steps.absent_sentences(request),
            *source.consequences,
            *alarm_notes(admin.alarms),
            *restore_consequences(rebuild.founds, pairs),
        ),
        (),
        dangerous=True,
        size=max(source.status.size, largest(held.values())),
    )
    clusters = recovery_steps.held_clusters(pairs, held)
    plan = replace(plan, founds=rebuild.founds, undone_before=first_start(steps), clusters=clusters)
    plan = plan if admin.users is None else _with_api_access(request, plan, admin.users)
    return plan_transfer(request, [node.name for _, node in pairs]).add_to(plan)


def _with_api_access(request: Request, plan: Plan, users: lockout.Users) -> Plan:
    """Keep the API servers' access although the snapshot enables authentication. Raises GuardRefused."""
    lockouts = lockout.auth_lockouts(request, lockout.kubernetes_clients(request), users)
    if not (known := [client for client, obstacle in lockouts if client.node and obstacle.is_certain]):
        # The snapshot may be the only copy of the data, so the operator decides.
        possible = [(client, replace(obstacle, is_certain=False)) for client, obstacle in lockouts]
        return lockout.guarded(plan, possible, "")
    problem = f"the snapshot enables authentication, and has no user for {known[0].label}"
    notes = [f"warning: {problem}"]
    login = request.provider.etcd_user() if isinstance(request.provider, Authenticated) else None
    try:
        grant = api_access.grant_step(request, known, notes, is_root=login is not None and login.user == ROOT)
    except (GuardRefused, UsageError) as error:
        hint = "choose another snapshot, or set the user root with the snapshot's password in the profile"
        raise GuardRefused(f"{problem}: {error.message}", hint) from None
    at = plan.steps.index(CLEAR_ALARMS)
    steps = (*plan.steps[:at], grant, *plan.steps[at:])
    return replace(plan, steps=steps, notes=notes_of((*plan.consequences, *notes)))


def compare_steps(founds: int, source: RestoreSource, bump: int) -> tuple[Step, ...]:
    """Return the steps that compare the new members with each other and with the snapshot."""
    saved, origin = source.status.revision, source.origin
    if saved is None:
        return (compare_step(),)
    # An empty store is at revision 1, but its snapshot records 0, which etcd would interpret as "latest".
    revisions = [*([saved + bump] if bump else []), max(saved, 1)]
    keys = origin.keys if origin is not None else None
    return compare_step(), count_step(founds, keys, revisions, source.path)


def restore_consequences(founds: int, pairs: tuple[Pair, ...]) -> tuple[str, ...]:
    """Describe the effects of restoring a snapshot on these nodes."""
    return (
        _new_cluster_sentence(founds, pairs),
        "no reads or writes from the first stop until the new cluster has quorum",
        "the old data directories are archived, and undoing the plan brings them back; "
        "any data written to the new cluster is then archived",
        f"{_WATCHER_NOTE} (every Kubernetes API server and controller)",
    )


def _new_cluster_sentence(founds: int, pairs: tuple[Pair, ...]) -> str:
    voters = plural(len(pairs), "voter")
    return f"creates a new cluster, {founds:x}, with {voters} and new member IDs; client URLs do not change"


_WATCHER_NOTE = (
    "if the restore tool supports it, the revision is bumped (--bump-revision --mark-compacted), so "
    "that watchers notice; if not, restart all clients with watches"
)
_NO_BUMP_NOTE = "restart all clients with watches: revisions may repeat"
WATCHER_NOTES = (_WATCHER_NOTE, _NO_BUMP_NOTE)
"""Review lines that are replaced by exact instructions if the clients are known."""


RESTORE = Action(
    id="restore",
    title="Restore a snapshot",
    help="Rebuild the cluster from a snapshot; writes since then are lost",
    examples=("restore snapshot.db prod --dry-run", "restore snapshot.db prod --override prod"),
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_restore,
    fields=(
        Field(
            name="snapshot",
            label="Snapshot",
            kind=Kind.PATH,
            help="a local file, or a URL in object storage",
            required=True,
            default=newest,
        ),
        Field(
            name="identity",
            label="Secret key",
            kind=Kind.PATH,
            help="file with the key of an encrypted snapshot",
        ),
        Field(
            name="revision_bump",
            label="Revision bump",
            kind=Kind.INT,
            help="where the restore tool supports it; 0: none",
            default=REVISION_BUMP,
        ),
    ),
    group="recovery",
)


def _quorum_lost_guard(request: Request, held: Mapping[str, StoredData]) -> Check:
    """Return the guard that refuses a recovery while starting nodes could still restore the quorum."""
    gap = find_gap(held, quorum_to_elect(request.state))
    empty = [name for name, data in held.items() if data.empty]
    # Nodes that are started one at a time can be ordered so that the node with all writes becomes the leader.
    if gap is None or (gap.can_lead and not isinstance(request.provider, Orchestrated)):
        return Check("quorum-gone", {"old": empty} if empty else {})
    return Check("quorum-gone", {"old": [*gap.lacks, *empty]})


def _rebuild_from(request: Request, pairs: tuple[Pair, ...], node: str, gone: Check) -> ClusterRebuild:
    """Return the steps that restore the data of one node on all nodes. Raises UsageError or ProviderError."""
    # Do this first, because it raises ProviderError if the provider cannot restore.
    dry_run = recovery_steps.dry_run_step(request.provider)
    known, directory = request.state.cluster_id, request.options.get("directory")
    path = save_snapshot.file_for(request.state, known, node, directory).absolute()
    saved = (_read_database_step(request, node, path),)
    token = f"recovered-{request.plan_id}"
    rebuild = recovery_steps.rebuild(request, pairs, path, token, REVISION_BUMP, saved)
    stop, *rest = rebuild.steps
    # Check again before the stop. With a quorum, new writes could be committed that the saved data lacks.
    stop = replace(stop, guards=(gone, *stop.guards))
    proof = (compare_step(), maintenance_steps.verify_writes_step(request.plan_id))
    return ClusterRebuild((*dry_run, stop, *rest, *proof), rebuild.founds)


def _read_database_step(request: Request, node: str, path: Path) -> Step:
    """Return the step that copies a node's database file.

    The snapshot API may need a login, which needs a quorum.
    """
    known = request.state.cluster_id
    return Step(
        verb="data.salvage",
        args={
            "node": node,
            "path": str(path),
            "cluster": request.state.name,
            "cluster_id": f"{known:x}" if known is not None else "",
        },
        title=f"save the database of {sanitize(node)}",
        call=f"{orchestrated(request.provider).describe_read_database(node)} > {path}",
    )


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
    return pair[1].name if pair is not None and any(_data_rank(held, pair)) else None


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
    failure = startup.recognize(node.detail)
    return data.raft_term, data.raft_index, -1 if failure and failure.check == "damaged data" else 0


def plan_recover_quorum(request: Request) -> Plan:
    """Plan a new cluster from a surviving node: either that node alone, or its data on all nodes."""
    pairs = recovery_steps.pairs_of(request)
    refusals = unmounted(request.provider, [node.name for _, node in pairs])
    given = request.options.get("node") or ""
    for _, node in pairs:
        if node.name in refusals and (len(refusals) == len(pairs) or node.is_named(given)):
            raise refusals[node.name]
    plan = _plan_recovery(request, pairs)
    for name, refusal in refusals.items():
        if any(step.verb == "data.copy" and step.args["node"] == name for step in plan.steps):
            raise refusal
        # That disk may have newer data, or the vote that the quorum lacks.
        check = Check("data-is-older", {"node": name, "reason": str(refusal), "loses_data": True})
        plan = replace(plan, steps=with_guard(plan.steps, check))
    return plan


def _plan_recovery(request: Request, pairs: tuple[Pair, ...]) -> Plan:
    provider = request.provider
    held = recovery_steps.held_data(provider, pairs)
    node_name = request.options.get("node") or _keeper(request.state, held) or _best(pairs, held)
    if not node_name:
        names = ", ".join(sanitize(node.name) for _, node in pairs)
        raise UsageError(
            "no member answers, so it is unknown which one has the newest data",
            f"choose the node to recover from: {names}",
        )
    chosen = next((pair for pair in pairs if pair[1].is_named(node_name)), None)
    if chosen is None:
        raise UsageError(
            f"{sanitize(str(node_name))}: no member of this cluster runs there, or it is unreachable"
        )
    if (data := held.get(chosen[1].name)) is not None and data.empty:
        raise NodeError(f"{sanitize(chosen[1].name)}: {data.sentence()}", "choose another node")
    clusters, lost = recovery_steps.held_clusters(pairs, held), _writes_lost_by_recovery(held, pairs, chosen)
    if (loss := request.state.data_loss) is not None and loss.keeper == chosen[1].name:
        lost = (*_writes_since(loss), *(line for line in lost if _NEWER_DATA not in line))
    gone = _quorum_lost_guard(request, held)
    v2 = plan_transfer(request, [chosen[1].name], is_recovery=True)
    if isinstance(provider, HasOfflineTools):
        survivor = provider.check_force_new(chosen[1].name, request.plan_id)
        own = recovery_steps.held_clusters([chosen], {chosen[1].name: data} if data else {})
        if own and request.state.cluster_id not in (None, *own):
            # The other nodes have formed a cluster with other IDs, so its member list does not apply.
            unlisted = tuple((None, node) for _, node in pairs)
            plan = _force_new_cluster(request, unlisted, (None, chosen[1]), survivor, lost, gone)
            plan = replace(plan, founds=plan.founds or own[0])
        else:
            plan = _force_new_cluster(request, pairs, chosen, survivor, lost, gone)
        move = recovery_steps.move_steps(provider, chosen, held.get(chosen[1].name))
        return v2.add_to(replace(plan, steps=(*plan.steps, *move), clusters=clusters))
    rebuild = _rebuild_from(request, pairs, chosen[1].name, gone)
    sentences = (
        *recovery_steps.absent_sentences(request),
        *lost,
        _new_cluster_sentence(rebuild.founds, pairs),
        "the old data directories are archived, and undoing the plan brings them back",
        _WATCHER_NOTE,
    )
    rebuild_plan = _recovery_plan(request, chosen, rebuild.steps, sentences, (), gone, largest(held.values()))
    return v2.add_to(replace(rebuild_plan, founds=rebuild.founds, clusters=clusters))


def _force_new_cluster(
    request: Request,
    pairs: tuple[Pair, ...],
    chosen: Pair,
    survivor: SoleMember,
    lost: tuple[str, ...],
    gone: Check,
) -> Plan:
    """Plan a new single-member cluster on the chosen node, then archive the data of the other nodes."""
    provider, (row, node) = request.provider, chosen
    others = [pair for pair in pairs if pair[1].name != node.name]
    name = sanitize(node.name)
    start = nodes.start_step(provider, row, node, wait=False, guard=False)
    steps = (
        *recovery_steps.stop_steps(provider, [*others, chosen], healthy=False),
        recovery_steps.archive_step(provider, node, request.plan_id),
        _copy_step(request, node, survivor),
        replace(start, undo=nodes.bare_stop(row, node) if survivor.undoable else None),
        wait_step(
            f"wait until {name} serves alone", Check("alone", {"node": node.name}), SURVIVOR_START_TIMEOUT
        ),
        CLEAR_ALARMS,
        # This step is final, because clients write to the new cluster from here on.
        replace(maintenance_steps.verify_writes_step(request.plan_id), final=True),
        *(recovery_steps.archive_step(provider, other, request.plan_id) for _, other in others),
    )
    sentences = (
        *recovery_steps.absent_sentences(request, name if survivor.founds is None else ""),
        *lost,
        *_recovery_consequences(request.state, pairs, chosen, survivor),
    )
    rows = (row,) if row is not None and survivor.founds is None else ()
    return replace(
        _recovery_plan(request, chosen, steps, sentences, rows, gone, survivor.size), founds=survivor.founds
    )


def _copy_step(request: Request, node: Node, survivor: SoleMember) -> Step:
    """Return the step that copies the archived data back as the data of a single-member cluster."""
    archive_id, name = request.plan_id, sanitize(node.name)
    return Step(
        verb="data.copy",
        args={"node": node.name, "shelf": archive_id, "keep": survivor.undoable, "bump": REVISION_BUMP},
        title=f"make {name} the only member, with all of its data",
        call=offline_tools(request.provider).describe_copy(node.name, archive_id, survivor),
        guards=(Check("node-stopped", {"node": node.name}),),
        undo=recovery_steps.archive_step(request.provider, node, f"{archive_id}-forced", undo=False)
        if survivor.undoable
        else None,
        final=not survivor.undoable,
    )


def _recovery_plan(
    request: Request,
    chosen: Pair,
    steps: tuple[Step, ...],
    sentences: tuple[str, ...],
    rows: tuple[EndpointRow, ...],
    gone: Check,
    size: int,
) -> Plan:
    """Return a plan that refuses to start unless the quorum is lost."""
    gated = (replace(steps[0], guards=(gone, *steps[0].guards)), *steps[1:])
    title = f"recover {sanitize(request.state.name)} from {sanitize(chosen[1].name)} (force new cluster)"
    plan = make_plan(request, RECOVER_QUORUM.id, title, gated, sentences, rows, dangerous=True, size=size)
    return replace(plan, undone_before=first_start(steps))


def first_start(steps: tuple[Step, ...]) -> int:
    """Return the number of steps before the new cluster starts, or before the single survivor serves."""
    alone = any(step.verb == "data.copy" for step in steps)
    started = (CLEAR_ALARMS.verb,) if alone else ("node.start", "nodes.start")
    return next(i for i, step in enumerate(steps) if step.verb in started)


_NEWER_DATA = "has newer data than"


def _writes_since(loss: DataLoss) -> tuple[str, ...]:
    """Describe a loss, and the fate of what clients have written since."""
    if loss.current == 1:
        return (loss.sentence(),)
    return loss.sentence(), "warning: writes since the loss are not merged: they stay in the archived data"


def _writes_lost_by_recovery(
    held: Mapping[str, StoredData], pairs: tuple[Pair, ...], chosen: Pair
) -> tuple[str, ...]:
    """Describe the writes that will be lost and the data on each node."""
    name = sanitize(chosen[1].name)
    term, index, _ = _data_rank(held, chosen)
    consequences = [
        f"writes that never reached {name} will be lost, even acknowledged ones: "
        + (f"it has raft index {index} in term {term}" if index else "its raft index is unknown"),
    ]
    own = held.get(chosen[1].name)
    if own is not None and own.raft_index > own.recovered_index:
        consequences.append(
            f"warning: its entries after raft index {own.recovered_index} are lost too: "
            "its WAL is damaged there, or continues with an uncommitted change of the membership"
        )
    for pair in pairs:
        other = _data_rank(held, pair)
        if other[:2] > (term, index):
            text = f"raft index {other[1]} in term {other[0]}"
            consequences.append(f"warning: {sanitize(pair[1].name)} {_NEWER_DATA} {name}: {text}")
    consequences += [f"{sanitize(node)}: {data.sentence()}" for node, data in held.items()]
    return tuple(consequences)


def _recovery_consequences(
    state: ClusterState, pairs: tuple[Pair, ...], chosen: Pair, survivor: SoleMember
) -> tuple[str, ...]:
    node = chosen[1]
    name, count = sanitize(node.name), max(len(state.voters), len(state.nodes))
    rest = ", ".join(sanitize(other.name) for _, other in pairs if other.name != node.name)
    others = f"; stopped, with archived data: {rest}" if rest else ""
    undo = (
        f"if {name} does not start alone, everything is undone at once, and it runs as before"
        if survivor.undoable
        else f"warning: {name} has no space for a copy of its data, so this cannot be undone"
    )
    identity = "the same ID" if survivor.founds is None else f"a new ID, {survivor.founds:x},"
    return (
        undo,
        f"afterwards the cluster has {identity} and one member, {name}{others}",
        _WATCHER_NOTE if survivor.tool else _NO_BUMP_NOTE,
        *([f"then scale back to {count} voters: `etcdtui scale {count}`"] if count > 1 else []),
        "alternatively, the restore action creates a new cluster on all nodes from a snapshot",
    )


RECOVER_QUORUM = Action(
    id="recover-quorum",
    title="Recover from a lost quorum",
    help="Rebuild the cluster from its most recent surviving member; writes that only others have are lost",
    examples=("recover-quorum prod --node n2 --override prod",),
    scope=Scope.CLUSTER,
    offered=recovery_steps.can_force_new_cluster,
    plan=plan_recover_quorum,
    fields=(
        Field(
            name="node",
            label="Node",
            kind=Kind.CHOICE,
            help="the node with the newest data",
            default=best,
            choices=survivors,
        ),
        Field(
            name="directory",
            label="Snapshot directory",
            kind=Kind.PATH,
            help="where the database is saved; in Kubernetes only",
            default=lambda request: str(snapshots.directory_for(request.state.name)),
            offered=lambda provider: isinstance(provider, Orchestrated),
        ),
    ),
    group="recovery",
)
