"""Executors that restore a snapshot or recover a lost quorum."""

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.notes import StepResult, Topic, warning
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    CopyData,
    ForceNewCluster,
    RestoreNode,
    RevertStartSettings,
    StageRestore,
    UnarchiveData,
    UnstageRestore,
    UpdateSoleMember,
)
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.node_data import stored_data
from etcdtui.ops.engine.records.last_seen import accept
from etcdtui.ops.shared.nodes.data_checks import maybe_intact
from etcdtui.ops.shared.recovery.v2_keys import add_saved_keys
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of, lifecycle_of, offline_tools
from etcdtui.providers.offline.data_dir import StoredData, stored_cluster_id
from etcdtui.providers.operation import Operation, together
from etcdtui.suggestions import Option
from etcdtui.tasks import parallel

UPDATE_TIMEOUT = 10.0


@executor(ArchiveData)
def _archive(args: ArchiveData, context: Context) -> StepResult:
    if args.makes_way_for and attempt(lambda: _has_old_data(args, context.provider)) is True:
        return StepResult(f"{args.node}: its old data is already back")

    try:
        return data_of(context.provider).plan_archive(args.node, args.archive_id).run()
    except NodeError as error:
        if not args.optional:
            raise
        _require_no_old_quorum(args, context.provider, error)
        text = f"{sanitize(args.node)} keeps its old data"
        advice = "disable etcd there until you replace the member, or the old cluster can start again"
        return StepResult(text, (warning(f"{text} ({sanitize(error.message, 200)}): {advice}"),))


def _require_no_old_quorum(args: ArchiveData, provider: Provider, error: NodeError) -> None:
    """Raise NodeError if the nodes that could not be archived would let the old cluster elect a leader."""
    if args.tolerated is None:
        return

    keeping = maybe_intact(provider, (*args.earlier, args.node))
    if len(keeping) > args.tolerated:
        text = f"{error.message}; the old cluster could start again with the data of {name_list(keeping)}"
        raise NodeError(
            text, f"repair that, or disable etcd there and run the action again with {Option('fenced')}"
        )


def _has_old_data(args: ArchiveData, provider: Provider) -> bool:
    """Return whether someone else has moved the archive back. Raises ProviderError."""
    if data_of(provider).archive_files(args.node, args.makes_way_for).list():
        return False
    return stored_cluster_id(data_of(provider).data_files(args.node)) not in (0, args.new_cluster_id)


@executor(UnarchiveData)
def _unarchive(args: UnarchiveData, context: Context) -> StepResult:
    try:
        result = data_of(context.provider).plan_unarchive(args.node, args.archive_id).run()
    except NodeError as error:
        if not args.optional:
            raise
        text = f"the data of {sanitize(args.node)} was not moved back"
        return StepResult(text, (warning(f"{text}: {sanitize(error.message, 200)}", topic=Topic.INCOMPLETE),))

    held = stored_data(context.provider, args.node)
    if not isinstance(held, Unknown):
        # The undo has replaced the newer data that the node was last seen with.
        # Allow it to start with the older data.
        accept(args.node, held, context.state())
    return result


@executor(RevertStartSettings)
def _revert_start_settings(args: RevertStartSettings, context: Context) -> StepResult:
    try:
        return data_of(context.provider).plan_revert_start_settings(args.node, args.archive_id).run()
    except ProviderError as error:
        # The member serves, so this must not keep the plan open.
        text = f"the start settings of {sanitize(args.node)} were not reverted"
        reason = f"{sanitize(error.message, 200)}; etcd ignores them while it has data"
        return StepResult(text, (warning(f"{text}: {reason}"),))


def plan_stage(provider: Provider, args: StageRestore) -> Operation:
    def plan(node: str) -> Operation:
        return data_of(provider).plan_stage_restore(
            node, args.snapshot, args.initial_cluster, args.token, bump=args.bump
        )

    nodes = [args.node] if args.node else args.initial_cluster
    return together(parallel("plan", plan, nodes))


def plan_unstage(provider: Provider, args: UnstageRestore) -> Operation:
    return together([data_of(provider).plan_unstage_restore(node) for node in args.nodes or [args.node]])


def plan_restore(provider: Provider, args: RestoreNode) -> Operation:
    return data_of(provider).plan_restore(
        args.node, args.snapshot, args.initial_cluster, args.token, bump=args.bump, staged=args.staged
    )


@executor(StageRestore)
def _stage(args: StageRestore, context: Context) -> Operation:
    return plan_stage(context.provider, args)


@executor(UnstageRestore)
def _unstage(args: UnstageRestore, context: Context) -> StepResult:
    try:
        return plan_unstage(context.provider, args).run()
    except ProviderError as error:
        # The files only take space, and the undo may still have to start the pods.
        text = "the prepared data was not deleted"
        return StepResult(text, (warning(f"{text}: {sanitize(error.message, 200)}"),))


@executor(RestoreNode)
def _restore(args: RestoreNode, context: Context) -> StepResult:
    provider = context.provider
    node = args.node
    result = plan_restore(provider, args).run()
    if args.v2:
        add_saved_keys(provider, node, args.v2)

    if provider.inspector.needs_helper_pod or args.staged:
        # Reading the initial revision would prolong the outage. The step that counts the keys has it too.
        return result
    return _with_initial_revision(result, stored_data(provider, node))


def _with_initial_revision(result: StepResult, data: StoredData | Unknown) -> StepResult:
    """Attach the new cluster's initial revision to the result. The undo guard needs it."""
    return result if isinstance(data, Unknown) else result.with_args(revision=data.revision)


@executor(CopyData)
def _copy(args: CopyData, context: Context) -> StepResult:
    provider = context.provider
    node = args.node
    result = offline_tools(provider).plan_copy(node, args.archive_id, keep=args.keep, bump=args.bump).run()
    if args.v2:
        add_saved_keys(provider, node, args.v2)

    held = stored_data(provider, node)
    if not isinstance(held, Unknown):
        # The raft log starts over, so the next start must not mistake it for rolled-back data.
        accept(node, held, context.state())
    return _with_initial_revision(result, held)


@executor(UpdateSoleMember)
def _update_sole_member(args: UpdateSoleMember, context: Context) -> str:
    state = context.fresh()
    name = sanitize(args.node)
    row = state.row_of_node(args.node)
    if row is None or row.member is None or len(state.members) != 1:
        raise NodeError(f"{name} is not the only member", "set its peer URLs with update-peer-urls")

    context.writer(row.member.id).member_update(row.member.id, args.peer_urls, UPDATE_TIMEOUT)
    return f"{name} has the peer URLs {sanitize(', '.join(args.peer_urls))}"


@executor(ForceNewCluster)
def _force_new(args: ForceNewCluster, context: Context) -> Operation:
    provider = context.provider
    node = args.node
    held = stored_data(provider, node)
    if isinstance(held, Unknown) or held.members != 1:
        archive_id = "copied" if isinstance(held, Unknown) or held.empty else f"copied-{held.member_id:x}"
        data_of(provider).plan_archive(node, archive_id).run()
        _copy(CopyData(node, archive_id, keep=False), context)
    return lifecycle_of(provider).plan_start(node)
