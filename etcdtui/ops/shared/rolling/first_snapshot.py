"""The snapshot with which a change of etcd's minor version begins. A restore may be the only way back."""

from etcdtui.errors import EtcdtuiError, GuardRefused, StepCancelled
from etcdtui.model.notes import Note, StepResult, effect
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.backups import SaveToStore
from etcdtui.ops.arguments.rolling import SaveBeforeVersionChange
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.snapshots import default_location
from etcdtui.ops.shared.rolling.options import VersionOptions
from etcdtui.suggestions import Option

FOLDER = "before-version-change"
"""Below the profile's location, so that neither retention deletes the snapshots of the other."""
KEEP = 3


def first_snapshot(request: Request) -> tuple[tuple[Step, ...], Note]:
    """Return the step that saves the snapshot, unless the operator has declined it, and a review line."""
    if VersionOptions.of(request).no_save:
        return (), effect("no snapshot is saved first, although a restore may be the only way back")

    settings = request.snapshot_settings
    place = f"{default_location(settings, request.state.name).rstrip('/')}/{FOLDER}/"
    args = SaveBeforeVersionChange(request.state.name, place, settings.recipient)
    step = Step.of(args, "save a snapshot", f"Maintenance.Snapshot of a healthy voter > {sanitize(place)}")
    kind = "an encrypted snapshot" if settings.recipient else "a snapshot"
    return (step,), effect(f"{kind} is saved first to {sanitize(place)}, where the last {KEEP} are kept")


@executor(SaveBeforeVersionChange)
def _save(args: SaveBeforeVersionChange, context: Context) -> StepResult | str:
    try:
        member = save_snapshot.source(context.fresh()).member_id or 0
        save = SaveToStore(member, args.cluster, KEEP, 0, args.place, args.recipient)
        return EXECUTORS[SaveToStore.verb](save.stored(), context)
    except StepCancelled:
        raise
    except EtcdtuiError as error:
        way = error.hint or "remove the cause, and try again"
        hint = f"{way}; to go on without a snapshot, use {Option('no_save')}"
        raise GuardRefused(f"the snapshot cannot be saved: {error.message}", hint) from None
