"""The action `purge` and its review."""

from __future__ import annotations

import time
from collections.abc import Iterator

from etcdtui.errors import AlreadyDone, GuardRefused, UsageError
from etcdtui.model.health import Remedy
from etcdtui.model.space import defrag_order
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops import deleted_keys
from etcdtui.ops.engine.action import Action, Field, Kind, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Check, Plan, Step
from etcdtui.ops.purge.checks import IS_SAFE
from etcdtui.ops.purge.executors import BATCH_KEYS, DELETE, SAVE, count_keys, describe_risks
from etcdtui.ops.purge.selection import Selection

_SHOWN_GROUPS = 8


def plan_purge(request: Request) -> Plan:
    """Return a plan that saves and deletes the selected keys. It stores the filters, not the keys."""
    options, snapshot = dict(request.options), request.snapshot
    if request.reader is None or request.scan is None:
        raise UsageError("purge needs to read the keys")
    voters = defrag_order(snapshot) or [row for row, _ in snapshot.answering]
    if not voters:
        raise GuardRefused("no member answers")
    if "older_than" in options:
        options["created_before"] = time.time() - options.pop("older_than")
    selection = Selection(request.reader(voters[-1].endpoint), request.scan, options)
    for _ in selection.read():
        pass
    prefix, total = sanitize(options["prefix"], 200), selection.total
    if not total.keys:
        hint = f"the filters rule out {count_keys(selection.kept)}" if selection.kept else ""
        raise AlreadyDone(f"nothing to purge below {prefix}", hint)
    risks = describe_risks(selection.risks)
    if options["prefix"] == "/" and not selection.kept:
        risks.append("this deletes every key below /")
    guards = (Check("writes-accepted", {"grows": False}), Check(IS_SAFE, {"risks": risks}))
    file = str(deleted_keys.new_path(snapshot.name))
    reviewed = {"file": file, "options": options, "revision": selection.revision, "keys": total.keys}
    reviewed["risks"] = {name: tally.keys for name, tally in selection.risks.items()}
    save = Step(
        SAVE,
        reviewed,
        f"save {count_keys(total.keys)} for undelete",
        f"Range({prefix}) in pages, written to {file}",
        guards,
    )
    delete = Step(
        DELETE,
        reviewed,
        "delete the saved keys",
        f"Txn(if each key has its saved mod revision: DeleteRange of each), up to {BATCH_KEYS} at a time",
        guards,
    )
    title = f"purge {count_keys(total.keys)} below {prefix}"
    review = tuple(_review(selection, prefix))
    return make_plan(request, PURGE.id, title, (save, delete), review, (), dangerous=True)


def _review(selection: Selection, prefix: str) -> Iterator[str]:
    total = selection.total
    yield f"deletes {count_keys(total.keys)} ({si_bytes(total.size)}); {selection.kept:,} do not match"
    largest = sorted(selection.groups.items(), key=lambda item: -item[1].keys)[:_SHOWN_GROUPS]
    for name, tally in largest:
        yield f"{sanitize(name, 100)}: {count_keys(tally.keys)}, {si_bytes(tally.size)}"
    if others := total.keys - sum(tally.keys for _, tally in largest):
        yield f"other groups: {count_keys(others)}"
    yield f"for example: {', '.join(total.samples)}"
    if writers := selection.writers.most_common(3):
        names = ", ".join(f"{sanitize(name, 60)} ({count:,})" for name, count in writers)
        yield f"written by {names}; stop the writer first, or the objects come back"
    if not prefix.endswith("/"):
        yield f"warning: the prefix does not end in /, so it also matches longer names such as {prefix}-2/"
    if selection.roots:
        yield "warning: this bypasses the API server: no admission webhook runs, and it logs no audit event"
    if selection.leased:
        yield f"{count_keys(selection.leased)} with a lease: after it expires, undelete needs --leased"
    yield "keys that are written after this review are kept"


def _filter(name: str, label: str, text: str, kind: Kind = Kind.TEXT) -> Field:
    return Field(name, label, kind, text, is_filter=True)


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
    fields=(
        Field("prefix", "Prefix", Kind.TEXT, "such as /registry/events/", required=True),
        _filter("in_namespace", "Namespaces", "only objects in one of these"),
        _filter("label", "Labels", "only objects with all of these, such as app=runner,tier!=db"),
        _filter("older_than", "Older than", "only objects created before, such as 1h", Kind.DURATION),
        _filter("writer", "Writers", "only objects with one of these managers in managedFields"),
        _filter("only", "Only", "keys that match one of these patterns, or have it between slashes"),
        _filter("except", "Except", "keep keys that match one of these patterns"),
    ),
    group="maintenance",
)
