"""The action that saves a snapshot to a directory or to object storage."""

from etcdtui.model.notes import Note, routine, task
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.backups import SaveSnapshot, SaveToStore
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.address import is_address, parse
from etcdtui.ops.shared.backups.save_snapshot import describe_lag, revisions_behind, status_of
from etcdtui.ops.shared.backups.snapshots import default_location
from etcdtui.ops.shared.saving import executors  # noqa: F401  # registers them
from etcdtui.ops.shortcuts import shortcut


def plan_save(request: Request) -> Plan:
    """Plan to save a snapshot, which changes nothing in the cluster. Raises UsageError."""
    state = request.state
    options = SaveOptions.of(request)
    recipient = request.snapshot_settings.recipient
    location = str(options.directory)
    location = str(parse(location)) if is_address(location) else location
    row = save_snapshot.source(state)
    keep = options.keep or 0
    days = options.days or 0
    member = row.member_id or 0
    is_from_profile = keep > 0 and keep == request.snapshot_settings.keep and not days
    spares_named = is_from_profile and not save_snapshot.is_own_location(
        location, request.snapshot_settings, state.name
    )

    args: SaveSnapshot | SaveToStore
    access: Note | str
    if recipient or is_address(location):
        args = SaveToStore(member, state.name, keep, days, location, recipient, spares_named=spares_named)
        target = location
        access = (
            "encrypted: reading it requires the secret key"
            if recipient
            else "not encrypted: anyone who can read the storage can read all keys and values"
        )
    else:
        path = save_snapshot.path_for(state, row, location)
        target = str(path)
        location = str(path.parent)
        args = SaveSnapshot(member, state.name, keep, days, target, spares_named=spares_named)
        access = routine("the file contains all keys and values; only its owner can read it")
    call = f"Maintenance.Snapshot of {sanitize(row.endpoint)} > {target}"
    step = Step.of(args, f"save a snapshot of {sanitize(row.name)}", call)
    needs = save_snapshot.restore_needs(request.reader(row.endpoint), state) if request.reader else ""
    notes: tuple[Note | str, ...] = (
        *([task(needs)] if needs else []),
        f"reads about {si_bytes(status_of(row).db_size)} from {sanitize(row.name)}, "
        f"{describe_lag(revisions_behind(state, row))}; nothing in the cluster changes",
        access,
        _describe_retention(location, keep, days, spares_named=spares_named),
    )
    change = f"a snapshot of {sanitize(state.name)}"
    return make_plan(
        request, SNAPSHOT_SAVE.id, f"save {change}", (step,), notes, (row,), closing=f"Saved {change}"
    )


def _describe_retention(location: str, keep: int, days: int, *, spares_named: bool) -> Note | str:
    if not keep and not days:
        return routine("older snapshots are kept")
    age = f" if older than {days} days" if days else ""
    exception = ", except those that were given a name" if spares_named else ""
    return f"deletes this cluster's snapshots in {location} beyond the last {max(keep, 1)}{age}{exception}"


class SaveOptions(Options):
    directory = option(
        "Directory",
        Kind.PATH,
        "on this machine, or an address such as s3://bucket/prod/",
        default=lambda request: default_location(request.snapshot_settings, request.state.name),
    )
    keep = option(
        "Snapshots to keep",
        Kind.INT,
        "older snapshots of this cluster in the directory are deleted; 0 keeps all",
        default=lambda request: request.snapshot_settings.keep or None,
    )
    days = option("Delete only if older than (days)", Kind.INT, "if empty, snapshots of any age are deleted")


SNAPSHOT_SAVE = Action(
    **shortcut("snapshot-save"),
    help="Save the database of a healthy follower to a file on this machine, and verify it",
    scope=Scope.CLUSTER,
    plan=plan_save,
    fields=SaveOptions.fields,
    group="maintenance",
    subcommand="snapshot save",
)
