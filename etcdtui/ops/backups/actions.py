"""The action that saves a snapshot to a directory or to object storage."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from etcdtui.errors import Unreachable
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import save_snapshot, snapshots
from etcdtui.ops.backups.address import is_address, parse
from etcdtui.ops.backups.save_snapshot import SaveResult, describe_lag, revisions_behind, status_of
from etcdtui.ops.backups.snapshots import directory_for
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.executors import Context, executor, report_progress
from etcdtui.ops.engine.plan import Args, Plan, Step
from etcdtui.providers.orchestrated import orchestrated

SAVE_TO_STORE = "backup.save"


def progress_reporter(expected: str) -> Callable[[int], None]:
    """Return a callback that reports the bytes written as the progress of the current step."""
    return lambda size: report_progress(f"{si_bytes(size)} of {expected}")


@executor("snapshot.save")
@executor(SAVE_TO_STORE)
def _save(args: Args, context: Context) -> str:
    """Save a snapshot of a member and apply the retention.

    Args: ``member`` (ID), ``cluster`` (name), ``keep``, ``days``; either ``path`` of a file, or ``place`` (an
    address or directory) and ``recipient``.
    """
    snapshot = context.snapshot()
    row = snapshot.row_of_member(args["member"])
    if row is None or not row.endpoint:
        raise Unreachable(f"member {args['member']:x} has no endpoint to save from")
    api, path = context.reader(row.endpoint), Path(args["path"]) if "path" in args else None
    store = SnapshotStore.at(path.parent if path else args["place"])
    if path and (origin := snapshots.origin_of(path)):
        # The step completed before the plan was interrupted.
        saved = SaveResult(store, path.name, snapshots.snapshot_status(path), origin)
    else:
        progress = progress_reporter(f"about {si_bytes(save_snapshot.status_of(row).db_size)}")
        saved = save_snapshot.save(
            api,
            snapshot,
            row,
            store,
            progress,
            cluster=args["cluster"],
            name=path.name if path else "",
            recipient=args.get("recipient", ""),
        )
    deleted = save_snapshot.apply_retention(api, saved, args["keep"], args["days"])
    return saved.sentence() + (f"; {deleted}" if deleted else "")


@executor("data.salvage")
def _save_stopped_node(args: Args, context: Context) -> str:
    """Save the database of a stopped node as a snapshot.

    Args: ``node``, ``path``, ``cluster`` (name), ``cluster_id`` (in hex, empty if unknown).
    """
    path = Path(args["path"])
    if path.exists():
        # An interrupted run of this step has written it.
        status = snapshots.snapshot_status(path)
    else:
        size, chunks = orchestrated(context.provider).read_database(args["node"])
        status, _ = SnapshotStore.at(path.parent).save(
            path.name,
            snapshots.with_checksum(chunks),
            size,
            lambda verified: verified.origin(args["cluster"], args["cluster_id"], args["node"]),
            progress_reporter(si_bytes(size)),
        )
    return f"{path}: {status.sentence()}; from the data directory of {sanitize(args['node'])}"


def plan_save(request: Request) -> Plan:
    """Plan to save a snapshot, which changes nothing in the cluster. Raises UsageError."""
    snapshot, options, recipient = request.snapshot, request.options, request.kept.recipient
    location = str(options.get("directory") or directory_for(snapshot.name))
    location = str(parse(location)) if is_address(location) else location
    row = save_snapshot.source(snapshot)
    keep, days = int(options.get("keep") or 0), int(options.get("days") or 0)
    if recipient or is_address(location):
        step = Step(
            verb=SAVE_TO_STORE,
            args={"member": row.member_id, "place": location, "recipient": recipient, "keep": keep,
                  "days": days, "cluster": snapshot.name},
            title=f"save a snapshot of {sanitize(row.name)}",
            call=f"Maintenance.Snapshot of {sanitize(row.endpoint)} > {location}",
        )  # fmt: skip
        access = (
            "encrypted: reading it requires the secret key"
            if recipient
            else "not encrypted: anyone who can read the storage can read all keys and values"
        )
    else:
        path = save_snapshot.path_for(snapshot, row, location)
        step, location = save_snapshot.save_step(snapshot, row, path, keep, days), str(path.parent)
        access = "the file contains all keys and values; only its owner can read it"
    consequences = (
        f"reads about {si_bytes(status_of(row).db_size)} from {sanitize(row.name)}, "
        f"{describe_lag(revisions_behind(snapshot, row))}; nothing in the cluster changes",
        access,
        _describe_retention(location, keep, days),
    )
    title = f"save a snapshot of {sanitize(snapshot.name)}"
    return make_plan(request, SNAPSHOT_SAVE.id, title, (step,), consequences, (row,))


def _describe_retention(location: str, keep: int, days: int) -> str:
    if not keep and not days:
        return "older snapshots are kept"
    age = f" if older than {days} days" if days else ""
    return f"deletes this cluster's snapshots in {location} beyond the last {max(keep, 1)}{age}"


SNAPSHOT_SAVE = Action(
    id="snapshot-save",
    title="Save a snapshot",
    key="T",
    help="Save the database of a healthy follower to a file on this machine, and verify it",
    scope=Scope.CLUSTER,
    mutating=False,
    plan=plan_save,
    fields=(
        Field(
            name="directory",
            label="Directory",
            kind=Kind.PATH,
            help="on this machine, or an address such as s3://bucket/prod/",
            default=lambda request: request.kept.to or str(directory_for(request.snapshot.name)),
        ),
        Field(
            name="keep",
            label="Snapshots to keep",
            kind=Kind.INT,
            help="older snapshots of this cluster in the directory are deleted; 0 keeps all",
            default=lambda request: request.kept.keep or None,
        ),
        Field(
            name="days",
            label="Delete only if older than (days)",
            kind=Kind.INT,
            help="without it, snapshots of any age are deleted",
        ),
    ),
    group="maintenance",
)
