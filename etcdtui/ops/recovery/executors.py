"""Executors that restore a snapshot or recover a lost quorum."""

from __future__ import annotations

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.data_checks import stored_data
from etcdtui.ops.engine.executors import Changed, Context, Lock, executor, startable
from etcdtui.ops.engine.last_seen import accept
from etcdtui.ops.engine.plan import Args
from etcdtui.ops.recovery.v2_keys import add_saved_keys
from etcdtui.providers.capabilities import managed, offline_tools, on_hosts
from etcdtui.providers.data_dir import StoredData
from etcdtui.providers.orchestrated import Orchestrated, orchestrated

UPDATE_TIMEOUT = 10.0


@executor("restore.rehearse")
def _dry_run(_args: Args, context: Context) -> str:
    """Check that a restore is possible, without stopping or changing any node."""
    return orchestrated(context.provider).dry_run()


@executor("data.shelve")
def _archive(args: Args, context: Context) -> str:
    """Archive the data of a node. Args: ``node``, ``shelf`` (the archive ID)."""
    return managed(context.provider).archive(args["node"], args["shelf"])


@executor("data.unshelve")
def _unarchive(args: Args, context: Context) -> str:
    """Move archived data back. Args: ``node``, ``shelf`` (the archive ID)."""
    provider, node = context.provider, args["node"]
    result = managed(provider).unarchive(node, args["shelf"])
    if held := stored_data(provider, node):
        # The undo has replaced the newer data that the node was last seen with.
        # Allow it to start with the older data.
        accept(node, held)
    return result


@executor("restore.stage")
def _stage(args: Args, context: Context) -> str:
    """Restore a snapshot into a temporary directory. Args: as for ``node.restore``."""
    return on_hosts(context.provider).stage_restore(
        args["node"], args["snapshot"], args["initial_cluster"], args["token"], bump=args["bump"]
    )


@executor("restore.unstage")
def _unstage(args: Args, context: Context) -> str:
    """Undo ``restore.stage``. Args: ``node``."""
    return on_hosts(context.provider).unstage_restore(args["node"])


@executor("node.restore")
def _restore(args: Args, context: Context) -> str:
    """Restore a snapshot on a node. Args: see `ManagesNodes.restore_node`; ``v2``, the saved v2 keys."""
    provider, node = context.provider, args["node"]
    result = managed(provider).restore_node(
        node, args["snapshot"], args["initial_cluster"], args["token"], bump=args["bump"]
    )
    if "v2" in args:
        add_saved_keys(provider, node, args["v2"])
    if isinstance(provider, Orchestrated) or args.get("staged"):
        # Reading the initial revision would prolong the outage. The step that counts the keys has it too.
        return result
    return _with_initial_revision(result, stored_data(provider, node))


def _with_initial_revision(result: str, data: StoredData | None) -> str:
    """Attach the new cluster's initial revision to the result. The undo guard needs it."""
    return Changed(result, {"revision": data.revision}) if data is not None else result


@executor("data.copy")
def _copy(args: Args, context: Context) -> str:
    """Copy archived data back as the data of a single-member cluster.

    Args: ``node``, ``shelf`` (the archive ID), ``keep`` (whether to leave the archive intact), ``bump``,
    ``v2`` (the file with the saved v2 keys, if any).
    """
    provider, node = context.provider, args["node"]
    keep, bump = args.get("keep", True), args.get("bump", REVISION_BUMP)
    result = offline_tools(provider).copy_archived(node, args["shelf"], keep=keep, bump=bump)
    if "v2" in args:
        add_saved_keys(provider, node, args["v2"])
    if held := stored_data(provider, node):
        # The raft log starts over, so the next start must not mistake it for rolled-back data.
        accept(node, held)
    return _with_initial_revision(result, held)


@executor("member.update-sole", Lock.CLUSTER)
def _update_sole_member(args: Args, context: Context) -> str:
    """Set the peer URLs of the only member. Idempotent. Args: ``node``, ``peer_urls``."""
    state, name = context.fresh(), sanitize(args["node"])
    row = state.row_of_node(args["node"])
    if row is None or row.member is None or len(state.members) != 1:
        raise NodeError(f"{name} is not the only member", "set its peer URLs with update-peer-urls")
    context.writer(row.member.id).member_update(row.member.id, args["peer_urls"], UPDATE_TIMEOUT)
    return f"{name} has the peer URLs {sanitize(', '.join(args['peer_urls']))}"


@executor("node.force-new")
def _force_new(args: Args, context: Context) -> str:
    """Start a node as the only member. Only used by plans from older etcdtui versions. Args: ``node``."""
    provider, node = context.provider, args["node"]
    held = stored_data(provider, node)
    if held is None or held.members != 1:
        shelf = f"copied-{held.member_id:x}" if held is not None and not held.empty else "copied"
        managed(provider).archive(node, shelf)
        _copy({"node": node, "shelf": shelf, "keep": False}, context)
    return startable(provider).start_node(node)


REVISION_BUMP = 1_000_000_000
"""Default revision bump of a restore, so that watchers never see the revision go back. From the etcd docs."""
