"""Removes leftovers: as a step of `cleanup`, and at the end of an interrupted operation."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from etcdtui.errors import NodeError, NotOffered
from etcdtui.model.leftovers import KINDS, RECORD, STAGED, Leftover, Lifetime, by_node
from etcdtui.model.notes import Note, StepResult, task
from etcdtui.model.text import plural, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Lock
from etcdtui.ops.arguments.cleanup import HandBack, RemoveLeftovers
from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.engine.executors import Context, executor, only_reads, required_lock
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.shared.cleanup.survey import reason_to_keep, record_leftover
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.leftovers import Leftovers
from etcdtui.suggestions import Command


def leftovers_of(provider: Provider) -> Leftovers:
    if provider.leftovers is None:
        raise NotOffered(f"{provider.name}: this profile has no access to the nodes' files")
    return provider.leftovers


def selected_in(args: RemoveLeftovers) -> list[Leftover]:
    return [
        Leftover(KINDS[selected.kind], args.holder, selected.path, data_dir=selected.data_dir)
        for selected in args.selected
        if selected.kind in KINDS
    ]


@executor(RemoveLeftovers)
def _remove_selected(args: RemoveLeftovers, context: Context) -> StepResult:
    part = leftovers_of(context.provider)
    selected = {leftover.id: leftover for leftover in selected_in(args)}
    files = [leftover for leftover in selected.values() if leftover.node or leftover.kind is not RECORD]

    found = part.find(args.holder)
    present = [leftover for leftover in found.leftovers if leftover.id in selected]
    if len(present) < len(files) and found.unread:
        raise NodeError(sanitize(found.unread[0], 300))
    _require_as_reviewed(present, selected)
    part.remove(args.holder, present)

    state = context.state()
    warnings = node_records.remove(lambda record: record_leftover(record, state).id in selected, context)

    text = f"removed {plural(len(selected), 'leftover')}"
    gone = len(files) - len(present)
    if gone:
        text += f", of which {gone} had already disappeared"
    return StepResult(text, tuple(warnings))


def _require_as_reviewed(present: Sequence[Leftover], selected: dict[str, Leftover]) -> None:
    for leftover in present:
        if leftover.needed:
            raise NodeError(sanitize(f"{leftover.path} is needed now: {leftover.needed}"))
        if leftover.data_dir not in ("", selected[leftover.id].data_dir):
            raise NodeError(sanitize(f"{leftover.path} has got data since the review"), "make a new plan")


def with_hand_back(plan: Plan, interrupted: InterruptedPlan | None, provider: Provider) -> Plan:
    """Add a step if only checks remain of a change. Such a plan has no lock, and would remove nothing."""
    if interrupted is None or provider.orchestration is None or interrupted.entry.plan.may_lack_nodes:
        return plan

    earlier = (*interrupted.entry.before, *interrupted.entry.plan.steps)
    if not only_reads(plan.steps) or required_lock(earlier) is not Lock.NODES:
        return plan

    call = "restore its update strategy, give up etcdtui's fields, and delete the helper pods"
    return replace(plan, steps=(*plan.steps, Step.of(HandBack(), "hand the StatefulSet back", call)))


@executor(HandBack)
def _hand_back(_args: HandBack, _context: Context) -> str:
    """Do nothing. The runner removes the leftovers after the last step."""
    return "no step remains"


def sweep_after(plan: Plan, context: Context) -> list[Note]:
    """Remove the temporary leftovers once a plan has ended an interrupted operation. Returns tasks.

    An uninterrupted plan removes them with its own steps.
    """
    ends_operation = bool(plan.origin) or any(isinstance(step.args, EndOperation) for step in plan.steps)
    if not ends_operation or plan.may_lack_nodes or context.provider.leftovers is None:
        return []
    if required_lock(plan.steps) is not Lock.NODES:
        # Without that lock, the files may belong to a colleague's running plan.
        return []

    result = attempt(partial(_sweep, context.provider.leftovers, context))
    if isinstance(result, Unknown):
        return [task(f"remove the plan's leftovers ({sanitize(result.reason, 200)})", Command("cleanup"))]
    return []


def _sweep(part: Leftovers, context: Context) -> None:
    found = part.find(may_create_pod=False).leftovers
    temporary = [leftover for leftover in found if leftover.kind.lifetime is Lifetime.TEMPORARY]
    if not temporary:
        return

    state = context.settled(fresh=True)
    if state.leader_id is None:
        # Staged data may be the only sound copy.
        temporary = [leftover for leftover in temporary if leftover.kind is not STAGED]

    unneeded = (item for item in temporary if item.is_unneeded and not reason_to_keep(item, state))
    for node, leftovers in by_node(unneeded).items():
        part.remove(node, _still_unneeded(part, node, leftovers))


def _still_unneeded(part: Leftovers, node: str, leftovers: list[Leftover]) -> list[Leftover]:
    """Search for files again, because the settings may have changed while the cluster was settling."""
    if not any(leftover.kind is STAGED for leftover in leftovers):
        return leftovers

    current = part.find(node, may_create_pod=False).leftovers
    unneeded = {leftover.id for leftover in current if leftover.is_unneeded}
    return [leftover for leftover in leftovers if leftover.id in unneeded]
