"""Formats the review of a plan for the command line."""

from collections.abc import Iterator, Sequence
from enum import IntEnum, auto

from etcdtui.cli.consent import how_to_waive
from etcdtui.cli.output.page import MAX_WIDTH
from etcdtui.cli.output.printing import wrap
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import plural, sanitize, upper_first
from etcdtui.model.views.member_names import MemberNames
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.consent import NO_CONSENT, Consent, waivable
from etcdtui.ops.engine.outage import intended_outages
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.review import MAX_LISTED_STEPS, command_lines, lists_steps, summary

_PREFIXES = {
    "refused": "REFUSED: ",
    "accepted": "ACCEPTED RISK: ",
    "outage": "outage: ",
    "warning": "warning: ",
    "task": "  next: ",
    "passed": "ok: ",
}
_MAX_BRIEF_CALL = 155
"""Two rows of a small terminal. The command line of etcd alone can take ten."""


class Detail(IntEnum):
    REFUSAL = auto()
    """Like `BRIEF`, without the steps, because no prompt follows."""
    BRIEF = auto()
    """Above a prompt, where a long review would push its first lines off the screen."""
    STEPS = auto()
    COMMANDS = auto()


def format_review(
    plan: Plan,
    verdicts: Sequence[Answer],
    state: ClusterState,
    target: Sequence[str],
    detail: Detail,
    consent: Consent = NO_CONSENT,
    *,
    can_confirm: bool = False,
    columns: int = 0,
) -> str:
    """Return the review, safe to print.

    Args:
        target: the arguments that select the cluster.
        can_confirm: whether the command would ask the operator to confirm an intended outage.
        columns: the width at which sentences are wrapped; 0 for a pipe. Commands stay whole.
    """
    is_brief = detail <= Detail.BRIEF
    members = MemberNames.of(state)
    lines = _wrapped("", members.shown(sanitize(plan.title)), columns)

    for remark in summary(plan, verdicts, target, state, consent, can_confirm=can_confirm):
        if is_brief and remark.is_detail:
            continue
        text = members.shown(remark.with_members(members).text)
        suffix = f" [{remark.check}]" if remark.check else ""
        lines += _wrapped(remark.label or _PREFIXES.get(remark.kind, "  "), text + suffix, columns)
        lines += [f"    {line}" for line in remark.lines]
    if legend := members.legend({step.node for step in plan.steps}):
        lines.append(legend)

    lines += _step_lines(plan, members, detail)
    outages = intended_outages(plan, verdicts, state) if can_confirm else []
    lines += _consent_lines(plan, verdicts, consent, outages, detail)
    return "\n".join(lines)


def _wrapped(prefix: str, text: str, columns: int) -> list[str]:
    if not columns:
        return [prefix + text]
    return wrap(text, min(columns, MAX_WIDTH), prefix, " " * len(prefix))


def _step_lines(plan: Plan, members: MemberNames, detail: Detail) -> Iterator[str]:
    count = plural(len(plan.steps), "step")
    if detail is Detail.REFUSAL:
        yield f"{count}; --dry-run shows the details"
        return

    if detail is Detail.BRIEF:
        if len(plan.steps) == 1:
            yield f"  {sanitize(plan.steps[0].call, _MAX_BRIEF_CALL)}"
        elif len(plan.steps) <= MAX_LISTED_STEPS and lists_steps(plan):
            for number, step in enumerate(plan.steps, 1):
                yield f"{number}. {members.shown(members.briefly(sanitize(step.title)))}"
        yield f"{count}; answer d for the details"
        return

    for number, step in enumerate(plan.steps, 1):
        yield f"{number}. {members.shown(members.briefly(sanitize(step.title)))}"
        yield f"     {sanitize(step.call)}"
        if detail is Detail.COMMANDS:
            yield from (f"       {line}" for line in command_lines(step))
    if detail is Detail.STEPS and any(step.commands for step in plan.steps):
        yield "To see the exact commands, add --verbose"


def _consent_lines(
    plan: Plan, verdicts: Sequence[Answer], consent: Consent, outages: Sequence[Answer], detail: Detail
) -> Iterator[str]:
    """Yield the checks that are waived, and the flags that would let the plan run."""
    if waived := waivable(filter(consent.allows, verdicts)):
        yield f"Waived: {sanitize(', '.join(waived))}"

    failed = consent.refusals_left(verdicts)
    if failed and all(verdict in outages for verdict in failed):
        if detail is not Detail.BRIEF:
            checks = sanitize(",".join(waivable(failed)))
            yield f"The outage needs the cluster's name at the prompt, or --waive {checks}"
    elif all(verdict.yields_to_consent for verdict in failed):
        if names := waivable(failed):
            yield upper_first(how_to_waive(names, plan.short_name))
        if any(verdict.loses_data for verdict in failed):
            yield "To give up the data, add --accept-data-loss"
