"""The action that saves a snapshot to a directory or to object storage."""

from __future__ import annotations

from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import save_snapshot
from etcdtui.ops.backups.address import is_address, parse
from etcdtui.ops.backups.executors import SAVE_TO_STORE
from etcdtui.ops.backups.save_snapshot import describe_lag, revisions_behind, status_of
from etcdtui.ops.backups.snapshots import directory_for
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Plan, Step


def plan_save(request: Request) -> Plan:
    """Plan to save a snapshot, which changes nothing in the cluster. Raises UsageError."""
    state, options, recipient = request.state, request.options, request.kept.recipient
    location = str(options.get("directory") or directory_for(state.name))
    location = str(parse(location)) if is_address(location) else location
    row = save_snapshot.source(state)
    keep, days = int(options.get("keep") or 0), int(options.get("days") or 0)
    if recipient or is_address(location):
        step = Step(
            verb=SAVE_TO_STORE,
            args={"member": row.member_id, "place": location, "recipient": recipient, "keep": keep,
                  "days": days, "cluster": state.name},
            title=f"save a snapshot of {sanitize(row.name)}",
            call=f"Maintenance.Snapshot of {sanitize(row.endpoint)} > {location}",
        )  # fmt: skip
        access = (
            "encrypted: reading it requires the secret key"
            if recipient
            else "not encrypted: anyone who can read the storage can read all keys and values"
        )
    else:
        path = save_snapshot.path_for(state, row, location)
        step, location = save_snapshot.save_step(state, row, path, keep, days), str(path.parent)
        access = "the file contains all keys and values; only its owner can read it"
    v2_warning = save_snapshot.v2_warning(request.reader(row.endpoint), row) if request.reader else ""
    consequences = (
        *filter(None, [v2_warning]),
        f"reads about {si_bytes(status_of(row).db_size)} from {sanitize(row.name)}, "
        f"{describe_lag(revisions_behind(state, row))}; nothing in the cluster changes",
        access,
        _describe_retention(location, keep, days),
    )
    title = f"save a snapshot of {sanitize(state.name)}"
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
            default=lambda request: request.kept.to or str(directory_for(request.state.name)),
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
            help="if empty, snapshots of any age are deleted",
        ),
    ),
    group="maintenance",
)
