"""Executors that restore a snapshot or recover a lost quorum."""

from __future__ import annotations

from etcdtui.errors import NodeError, NotOffered
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.data_checks import stored_data
from etcdtui.ops.engine.executors import FRESH, Changed, Context, executor, startable
from etcdtui.ops.engine.last_seen import accept
from etcdtui.ops.engine.plan import Args
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import Archivable, ForcingNew, Restorable
from etcdtui.providers.data_dir import StoredData
from etcdtui.providers.orchestrated import Orchestrated, orchestrated

UPDATE_TIMEOUT = 10.0


def archivable(provider: Provider) -> Archivable:
    """Return the provider with this capability. Raises NotOffered."""
    if not isinstance(provider, Archivable):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot archive data")
    return provider


def restorable(provider: Provider) -> Restorable:
    """Return the provider with this capability. Raises NotOffered."""
    if not isinstance(provider, Restorable):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot restore nodes")
    return provider


def forcing(provider: Provider) -> ForcingNew:
    """Return the provider with this capability. Raises NotOffered."""
    if not isinstance(provider, ForcingNew):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot force a new cluster")
    return provider


@executor("restore.rehearse")
def _dry_run(_args: Args, context: Context) -> str:
    """Try a restore without stopping or changing any node."""
    return orchestrated(context.provider).dry_run()


@executor("data.shelve")
def _archive(args: Args, context: Context) -> str:
    """Archive the data of a node. Args: ``node``; ``shelf``, the ID of the archive."""
    return archivable(context.provider).archive(args["node"], args["shelf"])


@executor("data.unshelve")
def _unarchive(args: Args, context: Context) -> str:
    """Move archived data back. Args: ``node``; ``shelf``, the ID of the archive."""
    provider, node = context.provider, args["node"]
    result = archivable(provider).unarchive(node, args["shelf"])
    if held := stored_data(provider, node):
        # The node may have had newer data since, which has just been undone: it may start with this.
        accept(node, held)
    return result


@executor("node.restore")
def _restore(args: Args, context: Context) -> str:
    """Restore a snapshot on a node. Args: those of `Restorable.restore_node`."""
    provider, node = context.provider, args["node"]
    result = restorable(provider).restore_node(
        node, args["snapshot"], args["initial_cluster"], args["token"], bump=args["bump"]
    )
    if isinstance(provider, Orchestrated):
        # Reading the data of one pod takes seconds.
        return result
    return _founded(result, stored_data(provider, node))


def _founded(result: str, data: StoredData | None) -> str:
    """Return the result with the revision at which the new cluster begins, which an undo asks for."""
    return Changed(result, {"revision": data.revision}) if data is not None else result


@executor("data.copy")
def _copy(args: Args, context: Context) -> str:
    """Copy archived data back as that of the only member.

    Args: ``node``; ``shelf``, the ID of the archive; ``keep``, whether it stays as it is; ``bump``.
    """
    provider, node = context.provider, args["node"]
    keep, bump = args.get("keep", True), args.get("bump", BUMP)
    result = forcing(provider).copy_archived(node, args["shelf"], keep=keep, bump=bump)
    if held := stored_data(provider, node):
        # Its log begins anew: the next start must not take it for older data.
        accept(node, held)
    return _founded(result, held)


@executor("member.update-sole")
def _update_sole_member(args: Args, context: Context) -> str:
    """Set the peer URLs of the only member. Idempotent. Args: ``node``, ``peer_urls``."""
    snapshot, name = context.fresh(FRESH), sanitize(args["node"])
    row = snapshot.row_of_node(args["node"])
    if row is None or row.member is None or len(snapshot.members) != 1:
        raise NodeError(f"{name} is not the only member", "set its peer URLs with update-peer-urls")
    context.writer(row.member.id).member_update(row.member.id, args["peer_urls"], UPDATE_TIMEOUT)
    return f"{name} has the peer URLs {sanitize(', '.join(args['peer_urls']))}"


@executor("node.force-new")
def _force_new(args: Args, context: Context) -> str:
    """Start a node as the only member, as plans of earlier versions do. Args: ``node``."""
    provider, node = context.provider, args["node"]
    held = stored_data(provider, node)
    if held is None or held.members != 1:
        shelf = f"copied-{held.member_id:x}" if held is not None and not held.empty else "copied"
        archivable(provider).archive(node, shelf)
        _copy({"node": node, "shelf": shelf, "keep": False}, context)
    return startable(provider).start_node(node)


BUMP = 1_000_000_000
"""Revisions by which a restore moves ahead, so that none goes back for watchers; etcd's documented value."""
