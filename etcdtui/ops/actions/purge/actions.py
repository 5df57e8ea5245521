"""The action `purge` and its guard."""

import time

from etcdtui.errors import AlreadyDone, CannotPlan, PlanStale, UsageError
from etcdtui.model.durations import spell_duration
from etcdtui.model.health import Remedy
from etcdtui.model.state.space import defrag_order
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.purge.executors import BATCH_KEYS, describe_risks
from etcdtui.ops.actions.purge.filters import PurgeOptions
from etcdtui.ops.actions.purge.review import review
from etcdtui.ops.actions.purge.selection import Selection
from etcdtui.ops.arguments.keys import DeletePurged, PurgeIsSafe, SavePurged, WritesAccepted
from etcdtui.ops.engine.action import Action, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.ops.shared.keys.names import count_keys


def plan_purge(request: Request) -> Plan:
    """Return a plan that saves and deletes the selected keys. It stores the filters, not the keys."""
    options = PurgeOptions.of(request)
    stored = dict(request.options)
    state = request.state
    if request.reader is None or request.scan is None:
        raise UsageError("purge needs to read the keys")
    voters = defrag_order(state) or [row for row, _ in state.answering]
    if not voters:
        raise CannotPlan("no member answers")
    recipient = request.snapshot_settings.recipient
    deleted_keys.check_recipient(recipient)

    earlier = next(iter(all_args(request.reviewed, SavePurged)), None)
    if options.older_than is not None:
        created_before = time.time() - stored.pop("older_than")
        stored["created_before"] = (earlier.options if earlier else {}).get("created_before", created_before)
    api = request.reader(voters[-1].endpoint)
    selection = Selection(api, request.scan, stored, earlier.revision if earlier else 0)
    for _ in selection.read():
        pass
    prefix = sanitize(options.prefix, 200)
    total = selection.total
    if not total.keys:
        hint = f"the filters rule out {count_keys(selection.kept)}" if selection.kept else ""
        raise AlreadyDone(f"nothing to purge below {prefix}", hint)
    if earlier and total.keys > earlier.keys:
        text = f"{count_keys(total.keys)} match, but only {earlier.keys:,} were reviewed"
        raise PlanStale(text, "run purge again")

    risks = describe_risks(selection.risks)
    if selection.is_partly_checked:
        risks.append("this user may not read all keys, so dependents below other roots were not checked")
    if options.prefix == "/" and not any(selection.filters.has_excluded.values()):
        risks.append("this deletes every key below /")
    guards = (WritesAccepted(grows=False), PurgeIsSafe(tuple(risks)))
    file = str(deleted_keys.new_path(state.name))
    risky_keys = {name: tally.keys for name, tally in selection.risks.items()}
    reviewed = (file, stored, selection.revision, total.keys, risky_keys, recipient)
    selected = count_keys(total.keys)
    if options.older_than is not None:
        selected += f" older than {spell_duration(options.older_than)}"
    save = Step.of(
        SavePurged(*reviewed),
        f"save {selected} for undelete",
        f"Range({prefix}) in pages; {selected} written to {file}",
        guards=guards,
    )
    delete = Step.of(
        DeletePurged(*reviewed),
        "delete the saved keys",
        f"Txn(if each key has its saved mod revision: DeleteRange of each), up to {BATCH_KEYS} at a time",
        guards=guards,
    )
    what = f"{selected} below {prefix}"
    notes = review(selection, prefix)
    return make_plan(
        request,
        PURGE.id,
        f"purge {what}",
        (save, delete),
        notes,
        (),
        dangerous=True,
        closing=f"Purged {what}",
    )


PURGE = Action(
    id="purge",
    title="Purge keys",
    help="Delete a flood of keys in batches, after saving them for undelete",
    examples=(
        "purge /registry/events/ prod --older-than 1h",
        "purge /registry/secrets/ prod --in-namespace ci --label app=runner --dry-run",
    ),
    scope=Scope.CLUSTER,
    plan=plan_purge,
    follow_up=lambda _plan: Remedy("free-space", options=(("before_alarm", "yes"),)),
    fields=PurgeOptions.fields,
    group="maintenance",
)
