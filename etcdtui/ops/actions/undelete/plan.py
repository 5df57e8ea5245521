"""The plan that writes deleted keys back, its guard and its executor."""

from contextlib import closing
from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, PlanStale
from etcdtui.model.notes import StepResult, Topic, effect
from etcdtui.model.state.space import spaces
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.actions.undelete.chosen import ChosenKeys, delete_abandoned, delete_values
from etcdtui.ops.actions.undelete.harms import harms_of
from etcdtui.ops.actions.undelete.review import UndeleteReview
from etcdtui.ops.actions.undelete.scope import UndeleteFilter, UndeleteScope
from etcdtui.ops.actions.undelete.selection import Selector
from etcdtui.ops.actions.undelete.writer import Writer
from etcdtui.ops.arguments.backups import UndeleteFits, UndeleteKeys
from etcdtui.ops.arguments.keys import WritesAccepted
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.keys.compare import LiveCluster, OldValueSource
from etcdtui.ops.shared.keys.names import join_names, to_text
from etcdtui.ops.shared.keys.objects import describe
from etcdtui.ops.shared.maintenance.checks import QUOTA_FULL_PERCENT
from etcdtui.ops.shared.maintenance.executors import voter
from etcdtui.providers.progress import report_progress


def prepare(
    request: Request, store: PlanStore, source: OldValueSource, now: LiveCluster, options: UndeleteFilter
) -> tuple[Plan, UndeleteReview]:
    """Select keys and return the plan that restores them. Call `discard` with its ID afterwards.

    Args:
        store: has the interrupted plans, whose values must be kept.

    Raises:
        AlreadyDone: no selected key is missing.
        CannotPlan: none of the missing keys can be restored.
    """
    steps = [step for entry in store.entries() for step in entry.plan.steps]
    # A plan that cannot be read may need its values too.
    if not store.problems:
        delete_abandoned([args.chosen for args in all_args(steps, UndeleteKeys)])
    chosen = ChosenKeys(request.plan_id, new=True)
    scope = UndeleteScope(options, source, now)
    try:
        selection = Selector(scope, now, chosen).select()
        chosen.save()
        review = UndeleteReview(selection, scope.catalog)
        if selection.restored:
            plan = _plan(request, source, review, *chosen.total(), overwrites=options.changed)
            return replace(plan, notes=(*plan.notes, *harms_of(selection, scope, now))), review
        if selection.is_blocked or selection.lost_history:
            raise CannotPlan("; ".join(review.warnings()))
        text = f"nothing to bring back below {sanitize(to_text(options.prefix))} as of {source.name}"
        if selection.left_out:
            raise AlreadyDone("no key is restored with these options", "; ".join(review.warnings()))
        raise AlreadyDone(text, "; ".join(filter(None, (*review.warnings(), source.hint))))
    except BaseException:
        chosen.delete()
        raise
    finally:
        chosen.close()


def discard(plan_id: str, store: PlanStore) -> None:
    """Delete the values of a plan, unless it was interrupted and can be resumed."""
    if store.get(plan_id) is None:
        delete_values(plan_id)


def _plan(
    request: Request,
    source: OldValueSource,
    review: UndeleteReview,
    count: int,
    size: int,
    *,
    overwrites: bool,
) -> Plan:
    step = Step.of(
        UndeleteKeys(request.plan_id, count, size),
        f"write {plural(count, 'key')} back",
        "Txn(if the mod revision of each key is the one compared: Put the same bytes)",
        guards=(WritesAccepted(grows=True), UndeleteFits(size)),
    )
    notes = (
        *map(effect, review.warnings()),
        effect(f"{si_bytes(size)} are written; all other keys stay as they are"),
        *review.deletions(with_keys=True),
        *([effect("the current values of the keys that are reset", topic=Topic.LOSS)] if overwrites else []),
    )
    change = f"back {plural(count, 'key')} as of {source.name}"
    return make_plan(request, "undelete", f"bring {change}", (step,), notes, (), closing=f"Brought {change}")


def check_undelete_fits(facts: Facts) -> Answers:
    added = facts.arguments(UndeleteFits).bytes
    for row, space in spaces(facts.state):
        grown = max(space.size, (space.in_use or space.size) + added)
        if space.quota and grown * 100 >= space.quota * QUOTA_FULL_PERCENT and grown > space.size:
            text = (
                f"{sanitize(row.name)} would have {si_bytes(grown)} of its quota of {si_bytes(space.quota)}"
            )
            yield Refusal(f"{text}: then the cluster rejects all writes", Lift.WAIVER)
            return
    yield Pass(f"{si_bytes(added)} fit into the database")


@executor(UndeleteKeys)
def _write_back(args: UndeleteKeys, context: Context) -> StepResult:
    api = voter(context)
    chosen = ChosenKeys(args.chosen)
    with closing(chosen):
        writer = Writer(api, chosen)
        while batch := chosen.next_batch():
            writer.write(batch)
            # A resumed plan must not write these keys again: Kubernetes may have changed them since.
            chosen.remove(batch)
            report_progress(f"{writer.written} of {args.keys} keys written", writer.written, args.keys)
        skipped = [
            f"{plural(len(keys), 'key')} {reason}: {join_names([describe(key) for key in keys])}"
            for reason, keys in chosen.skipped().items()
        ]
    chosen.delete()
    if not writer.written:
        raise PlanStale("; ".join(skipped) or "all keys were written before", "compare again")
    # The plan counts the skipped keys too, so its closing sentence is replaced.
    text = "; ".join((f"{plural(writer.written, 'key')} written back", *skipped))
    return StepResult(text, closing=text)
