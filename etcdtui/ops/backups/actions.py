"""The action that saves a snapshot: to a directory of this machine, or where the profile keeps them."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import save_snapshot
from etcdtui.ops.backups.address import is_address, parse
from etcdtui.ops.backups.executors import SAVE
from etcdtui.ops.backups.save_snapshot import behind_sentence, revisions_behind, status_of
from etcdtui.ops.backups.snapshots import directory_for
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.plan import Plan, Step


def plan_save(request: Request) -> Plan:
    """Plan to save a snapshot, which changes nothing in the cluster. Raises UsageError."""
    snapshot, options, recipient = request.snapshot, request.options, request.kept.recipient
    place = str(options.get("directory") or "")
    if not recipient and not is_address(place):
        return save_snapshot.plan_snapshot_save(request)
    place = str(parse(place)) if is_address(place) else place
    row = save_snapshot.source(snapshot)
    keep, days = int(options.get("keep") or 0), int(options.get("days") or 0)
    step = Step(
        verb=SAVE,
        args={"member": row.member_id, "place": place, "recipient": recipient, "keep": keep, "days": days,
              "cluster": snapshot.name},
        title=f"save a snapshot of {sanitize(row.name)}",
        call=f"Maintenance.Snapshot of {sanitize(row.endpoint)} > {place}",
    )  # fmt: skip
    consequences = (
        f"reads about {si_bytes(status_of(row).db_size)} from {sanitize(row.name)}, "
        f"{behind_sentence(revisions_behind(snapshot, row))}; nothing in the cluster changes",
        "encrypted: only who has the secret key can read it"
        if recipient
        else "whoever can read the storage can read all keys and values",
        save_snapshot.retention(place, keep, days),
    )
    title = f"save a snapshot of {sanitize(snapshot.name)}"
    return make_plan(request, SNAPSHOT_SAVE.id, title, (step,), consequences, (row,))


_DIRECTORY, _KEEP, *_OTHERS = save_snapshot.SNAPSHOT_SAVE.fields
SNAPSHOT_SAVE = replace(
    save_snapshot.SNAPSHOT_SAVE,
    plan=plan_save,
    fields=(
        replace(
            _DIRECTORY,
            help="on this machine, or an address such as s3://bucket/prod/",
            default=lambda request: request.kept.to or str(directory_for(request.snapshot.name)),
        ),
        replace(_KEEP, default=lambda request: request.kept.keep),
        *_OTHERS,
    ),
)
