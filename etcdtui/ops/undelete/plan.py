"""Writes deleted keys back, each only if nobody has written it since it was compared."""

from __future__ import annotations

from contextlib import closing

from etcdtui.errors import AlreadyDone, GuardRefused, PlanStale
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.space import spaces
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.executors import Context, executor, report_progress
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Args, Check, Plan, Step
from etcdtui.ops.engine.store import PlanStore
from etcdtui.ops.keys import to_text
from etcdtui.ops.maintenance.checks import FULL
from etcdtui.ops.maintenance.executors import voter
from etcdtui.ops.undelete.chosen import ChosenKeys, delete_abandoned, delete_values
from etcdtui.ops.undelete.compare import Moment
from etcdtui.ops.undelete.selection import Selection, Selector, Wanted, describe
from etcdtui.ops.undelete.writer import Writer

VERB = "keys.undelete"
LISTED = 50
"""Keys that a review names."""


def prepare(
    request: Request,
    store: PlanStore,
    then: Moment,
    now: Moment,
    wanted: Wanted,
    moment: str,
    beyond: str = "",
) -> Plan:
    """Choose what comes back, and return the plan that writes it; call `discard` with its ID afterwards.

    Args:
        store: has the interrupted plans, whose values are kept.
        moment: `then` in words.
        beyond: what to say about earlier moments if nothing is found.

    Raises:
        AlreadyDone: nothing is missing.
        GuardRefused: nothing of it can come back.
    """
    delete_abandoned(
        [step.args["chosen"] for each in store.entries() for step in each.plan.steps if step.verb == VERB]
    )
    chosen = ChosenKeys(request.plan_id, new=True)
    try:
        found = Selector(then, now, chosen).select(wanted)
        chosen.save()
        if chosen.total()[0]:
            return plan_undelete(request, chosen, found, moment)
        reasons = explain(found)
        if found.left_out:
            raise GuardRefused("; ".join(reasons))
        prefix = sanitize(to_text(wanted.prefix))
        text = f"nothing to bring back below {prefix} as of {moment}"
        raise AlreadyDone(text, "; ".join(filter(None, (*reasons, beyond))))
    except BaseException:
        chosen.delete()
        raise
    finally:
        chosen.close()


def discard(plan_id: str, store: PlanStore) -> None:
    """Delete the values of a plan that was not run, unless it was interrupted and can be resumed."""
    if store.get(plan_id) is None:
        delete_values(plan_id)


def plan_undelete(request: Request, chosen: ChosenKeys, found: Selection, moment: str) -> Plan:
    """Return a plan that writes the chosen keys.

    Args:
        chosen: at least one, in the file named after the plan.
        moment: when they had these values, in words.
    """
    count, size = chosen.total()
    step = Step(
        verb=VERB,
        args={"chosen": request.plan_id, "keys": count, "bytes": size},
        title=f"write {plural(count, 'key')} back",
        call="Txn(if the mod revision of each key is the one compared: Put the same bytes)",
        guards=(Check("writes-accepted", {"grows": True}), Check("undelete-fits", {"bytes": size})),
    )
    title = f"bring back {plural(count, 'key')} as of {moment}"
    return make_plan(request, "undelete", title, (step,), tuple(_consequences(chosen, found, size)), ())


def _consequences(chosen: ChosenKeys, found: Selection, size: int) -> list[str]:
    lines = [f"{si_bytes(size)} are written; all other keys stay as they are"]
    asked, more = chosen.names(LISTED)
    lines += [*map(describe, asked), *([f"and {more} more"] if more else [])]
    needed, more = chosen.names(LISTED, needed=True)
    if needed:
        names = ", ".join(map(describe, needed)) + (f" and {more} more" if more else "")
        lines.append(f"also, because they need it: {names}")
    if found.leased:
        lines.append(f"{plural(found.leased, 'key')} lived by a lease: without it they stay until deleted")
    return lines + explain(found)


def explain(found: Selection) -> list[str]:
    """Return what does not come back or may not last, and why."""
    lines = [f"not certain to last: {plural(count, 'key')}: {why}" for why, count in found.doubtful.items()]
    lines += [f"left out: {plural(count, 'key')}: {why}" for why, count in found.left_out.items()]
    if found.short_lived:
        what = "pods, events, leases and endpoints, which Kubernetes makes anew"
        lines.append(f"left out: {found.short_lived} {what} (--short-lived includes them)")
    if found.status_alone:
        lines.append(f"left out: {plural(found.status_alone, 'object')} that changed only in their status")
    if found.changed:
        lines.append(f"{plural(found.changed, 'key')} changed since and not reset (--changed includes them)")
    return lines


@guard("undelete-fits")
def _fits(args: Args, snapshot: ClusterSnapshot) -> Answer:
    """Check that the keys do not raise the alarm NOSPACE. Args: ``bytes``."""
    for row, space in spaces(snapshot):
        grown = max(space.size, (space.in_use or space.size) + args["bytes"])
        if space.quota and grown * 100 >= space.quota * FULL and grown > space.size:
            text = (
                f"{sanitize(row.name)} would have {si_bytes(grown)} of its quota of {si_bytes(space.quota)}"
            )
            return Answer(False, f"{text}: then the cluster rejects all writes", True)
    return Answer(True, f"{si_bytes(args['bytes'])} fit into the database")


@executor(VERB)
def _write_back(args: Args, context: Context) -> str:
    """Write the keys of a file. Args: ``chosen``, its name; ``keys``, their number."""
    api, chosen = voter(context), ChosenKeys(args["chosen"])
    with closing(chosen):
        writer = Writer(api, chosen)
        while batch := chosen.next_batch():
            writer.write(batch)
            # A resumed plan must not write these keys again: Kubernetes may have changed them since.
            chosen.remove(batch)
            report_progress(f"{writer.written} of {args['keys']} keys written")
        skipped = [
            f"{plural(len(keys), 'key')} {reason}: {', '.join(map(describe, keys[:LISTED]))}"
            for reason, keys in chosen.skipped().items()
        ]
    chosen.delete()
    if not writer.written:
        raise PlanStale("; ".join(skipped) or "all keys were written before", "compare again")
    return "; ".join((f"{plural(writer.written, 'key')} written back", *skipped))
