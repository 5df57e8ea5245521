"""The action that rebuilds a cluster from the readable data of damaged members.

Planning copies the data to this machine and writes the snapshot, so that the review can show what was saved.
The volume of a pod can be read only while the pod is stopped, so there a first plan only stops the nodes.
The same applies to a cluster that still accepts writes.
"""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from etcdtui.errors import CannotPlan, NodeError
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.findings import startup
from etcdtui.model.health import Remedy
from etcdtui.model.identity import Identity
from etcdtui.model.notes import Topic, suggestion, warning
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.recovery import actions as recovery_actions
from etcdtui.ops.actions.recovery import salvage_file
from etcdtui.ops.actions.recovery.salvage_choice import NodeCopies
from etcdtui.ops.arguments.recovery import ConfirmSalvage, SalvageNeeded
from etcdtui.ops.engine.action import Action, Kind, Reach, Request, Scope, make_plan, option, target
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step, with_guard
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.backups.local_copies import delete_with_plan
from etcdtui.ops.shared.checks.archived_data import require_finished
from etcdtui.ops.shared.maintenance.compare import compare_step, count_step
from etcdtui.ops.shared.nodes import steps as nodes
from etcdtui.ops.shared.nodes.data_checks import maybe_intact, quorum_to_elect
from etcdtui.ops.shared.nodes.steps import Pair
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import steps as recovery_steps
from etcdtui.ops.shared.recovery.member_files import current_fingerprint, work_directory
from etcdtui.ops.shared.recovery.restore_source import restore_source
from etcdtui.ops.shared.recovery.v2_keys import DirectoryOption, plan_transfer
from etcdtui.providers.base import is_managed
from etcdtui.providers.capabilities import data_of
from etcdtui.suggestions import Command


def check_salvage_needed(facts: Facts) -> Answers:
    yield _salvage_needed(facts.arguments(SalvageNeeded), facts.state)


def _salvage_needed(args: SalvageNeeded, state: ClusterState) -> Answer:
    quorum = quorum_to_elect(state)
    command = Command.action("replace-member", sanitize(args.node))

    healthy = [row for row in state.voters if is_healthy_voter(state, row)]
    healthy_others = [row for row in healthy if row.node is None or row.node.name != args.node]
    if len(healthy_others) >= quorum:
        return Refusal(f"the other members have quorum: {command} loses nothing")
    if len(healthy) >= quorum:
        return Refusal("the cluster is serving clients: salvage it only if its data is wrong", Lift.WAIVER)

    usable = [row.name for row in state.rows if _may_be_usable(row, args)]
    if len(usable) >= quorum:
        text = f"{sanitize(', '.join(usable))} may be able to form a quorum without any loss"
        return Refusal(f"{text}: start them, then use {command}", Lift.WAIVER)
    return Pass("too few undamaged members are left for a quorum")


def _may_be_usable(row: EndpointRow, args: SalvageNeeded) -> bool:
    if row.reading.answered:
        return True
    if row.node is not None and row.node.name in args.intact:
        return True

    is_hidden = row.state in (State.UNKNOWN, State.NOT_PERMITTED)
    is_damaged = row.node is not None and row.node.name == args.node
    return is_hidden and not is_damaged


def _startable(pairs: Sequence[Pair], damaged: str) -> list[str]:
    """Return the other nodes that have not failed, or whose failure has a repair that keeps their data."""
    names = []
    for row, node in pairs:
        if node.name == damaged:
            continue
        if node.run_state is RunState.FAILED:
            failure = startup.reported_failure(row) if row else None
            if not failure or not failure.repair:
                continue
        names.append(node.name)
    return names


def plan_salvage(request: Request) -> Plan:
    """Plan to restore the readable data of the best node on all nodes, or first to stop the pods."""
    provider = request.provider
    name = target(request, "salvage")[1].name
    answer = _salvage_needed(SalvageNeeded(name), request.state)
    if not answer.ok and not answer.overridable:
        raise CannotPlan(answer.reason)

    require_finished(request)
    pairs = recovery_steps.pairs_of(request)
    recovery_actions.require_all_managed(request)

    # A diagnosis has no reader. It only asks whether the action is possible, so it must not copy the data.
    if request.reader is None:
        intact = maybe_intact(provider, _startable(pairs, name))
        return _plan_stop(request, pairs, SalvageNeeded(name, intact))

    is_any_node_up = any(node.run_state is not RunState.STOPPED for _, node in pairs)
    are_volumes_in_use = provider.inspector.needs_helper_pod and is_any_node_up
    accepts_writes = request.state.leader_id is not None
    if are_volumes_in_use or accepts_writes:
        return _plan_stop(request, pairs, SalvageNeeded(name))
    return _plan_restore(request, pairs, name)


def _plan_stop(request: Request, pairs: tuple[Pair, ...], needed: SalvageNeeded) -> Plan:
    planner = planner_for(request.provider)
    steps = (*planner.dry_run(), *planner.stop_for_salvage(pairs))
    if not steps:
        steps = (nodes.bare_stop(*pairs[0]),)

    notes = (
        # The assurances cover only the stops, and not the rebuild that they are for.
        warning("not checked: a second review follows, which shows the recoverable data", topic=Topic.LOSS),
        "the data cannot be read while a pod uses it or etcd accepts writes; no data is changed",
        suggestion("review the second plan of the salvage, which lists the recoverable data"),
    )
    change = f"all nodes to read the data of {sanitize(needed.node)}"
    return make_plan(
        request,
        SALVAGE.id,
        f"stop {change}",
        with_guard(steps, needed),
        notes,
        (),
        closing=f"Stopped {change}",
    )


def _plan_restore(request: Request, pairs: tuple[Pair, ...], named: str) -> Plan:
    provider = request.provider
    all_names = [node.name for _, node in pairs]
    names = [named] if SalvageOptions.of(request).only else list(dict.fromkeys((named, *all_names)))
    default_directory = snapshots.directory_for(request.state.name)
    directory = Path(SalvageOptions.of(request).directory).absolute()

    with work_directory(directory) as work:
        copies = NodeCopies(provider, work)
        choice = copies.choose(names, request.state.cluster_id)
        best = choice.node
        rescued = choice.rescued
        database = choice.database
        results = copies.results

        # The file has no record, so it never counts as a backup. The name makes repeated reviews share it.
        size, digest = salvage_file.append_checksum(database)
        path = directory / f"salvaged-{rescued.revision}-{digest[:8]}.db"
        deletion = delete_with_plan(path)
        salvage_file.move_snapshot(database, path)

    others = _startable(pairs, named)
    intact = [name for name in others if name in results and not results[name].damage]
    intact += maybe_intact(provider, (name for name in others if name not in results))
    needed = SalvageNeeded(named, tuple(intact))

    source = restore_source(request, path, snapshots.checked_status(path, size, digest), all_names, {})
    check = replace(source.check, guards=())
    v2 = plan_transfer(request, list(results))
    token = f"salvaged-{request.plan_id}"
    bump = recovery_steps.bump_beyond(rescued.revision, request.state, {})
    rebuild = recovery_steps.rebuild(request, pairs, path, token, bump, v2)
    confirm = Step.of(
        ConfirmSalvage(
            best, results[best].revision, results[best].keys, str(directory), copies.fingerprints[best]
        ),
        f"check that the data of {sanitize(best)} is still as reviewed",
        "compare its last WAL file and the sizes and times of its files; if they differ, salvage it again",
    )

    # Without the stop for pods, which are stopped already: its undo would start them again.
    stops = () if provider.inspector.needs_helper_pod else planner_for(provider).stop_for_salvage(pairs)
    steps = (
        *with_guard([check], needed),
        *planner_for(provider).dry_run(),
        *rebuild.staging,
        *with_guard([*stops, confirm], needed),
        *rebuild.steps,
        compare_step(),
        count_step(
            rebuild.new_cluster_id, rescued.keys, [(source.status.revision or 0) + bump, rescued.revision]
        ),
        *deletion,
    )

    if v2.loss and rescued.v2_keys:
        rescued = rescued.with_loss("the v2 keys cannot be kept completely")
    # Only damage can have removed authentication that another copy, or the profile, still shows.
    has_login = provider.observer.etcd_user() is not None
    had_authentication = bool(rescued.holes) and (
        has_login or any(r.authentication for r in results.values())
    )
    notes = v2.around(
        *salvage_file.describe(rescued),
        *salvage_file.harms(rescued, provider, had_authentication=had_authentication),
        *salvage_file.compare_with_backup(
            rescued,
            filter(None, (default_directory, request.snapshot_settings.to)),
            Identity.of(request.state)._replace(cluster_id=""),
        ),
        *copies.describe_others(choice),
        *recovery_steps.absent_notes(request, listed=recovery_actions.members_in(path)),
        f"the snapshot is {path}, until the plan ends",
        *recovery_actions.restore_notes(rebuild.new_cluster_id, pairs),
        recovery_steps.BUMPED,
    )

    change = f"{plural(rescued.keys, 'key')} from {sanitize(best)} ({rescued.verdict})"
    plan = make_plan(
        request, SALVAGE.id, f"salvage {change}", steps, notes, (), dangerous=True, size=source.status.size,
        closing=f"Salvaged {change}",
    )  # fmt: skip
    clusters = tuple(sorted({result.cluster_id for result in results.values()} - {0}))
    first_start = recovery_actions.first_start(steps)
    return replace(plan, founds=rebuild.new_cluster_id, undone_before=first_start, clusters=clusters)


@executor(ConfirmSalvage)
def _confirm(args: ConfirmSalvage, context: Context) -> str:
    with work_directory(Path(args.directory)) as work:
        files = data_of(context.provider).data_files(args.node)
        if args.fingerprint and current_fingerprint(files, work / "wal") == args.fingerprint:
            return f"the files of {sanitize(args.node)} have not changed"
        now = NodeCopies(context.provider, work).salvage(args.node).rescued

    figures = f"{sanitize(args.node)} has {plural(now.keys, 'key')} at revision {now.revision}"
    if (now.revision, now.keys) != (args.revision, args.keys):
        raise NodeError(f"the data has changed since the review: {figures}", "run salvage again", final=True)
    return figures


def _second_plan(plan: Plan) -> Remedy | None:
    """Offer the restore after a plan that only stopped the nodes."""
    options = tuple((name, str(value)) for name, value in plan.options.items())
    return Remedy(SALVAGE.id, plan.target, options) if plan.new_cluster_id is None else None


class SalvageOptions(DirectoryOption):
    only = option(
        "Only this node",
        Kind.BOOL,
        "use its data even if another node has better data",
        flag_help="use the data of NODE even if another node has better data",
    )


SALVAGE = Action(
    id="salvage",
    title="Salvage damaged data",
    help="Save the readable data of a damaged member, and rebuild the cluster from it",
    examples=("salvage n1 prod", "salvage /var/lib/etcd --to rescued.db"),
    scope=Scope.NODE,
    offered=is_managed,
    plan=plan_salvage,
    follow_up=_second_plan,
    fields=SalvageOptions.fields,
    group="recovery",
    reach=Reach.OWN_HOST | Reach.ALL_HOSTS,
)
