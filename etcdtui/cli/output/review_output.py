"""Formats the review of a plan for the command line."""

from __future__ import annotations

from collections.abc import Sequence
from enum import IntEnum, auto

from etcdtui.cli.consent import how_to_waive
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import plural, sanitize, upper_first
from etcdtui.model.views.member_names import MemberNames
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.consent import NO_CONSENT, Consent, waivable
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.review import MAX_LISTED_STEPS, command_lines, summary

_PREFIXES = {"refused": "REFUSED: ", "warning": "warning: ", "task": "  next: ", "passed": "ok: "}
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
    is_at_prompt: bool = False,
) -> str:
    """Return the review, safe to print. `target` has the arguments that select the cluster."""
    is_brief = detail <= Detail.BRIEF
    members = MemberNames.of(state)
    lines = [members.shown(sanitize(plan.title))]
    prefixes = _PREFIXES
    if (is_brief or is_at_prompt) and all(map(consent.allows, verdicts)):
        # A prompt follows, so the plan must not look refused.
        prefixes = {**_PREFIXES, "refused": "ACCEPTED RISK: "}

    for remark in summary(plan, verdicts, target, state):
        if not (is_brief and remark.is_detail):
            prefix = remark.label or prefixes.get(remark.kind, "  ")
            suffix = f" [{remark.check}]" if remark.check else ""
            lines.append(prefix + members.shown(remark.text) + suffix)
            lines += [f"    {line}" for line in remark.lines]
    if legend := members.legend():
        lines.append(legend)

    omits_steps = detail is Detail.REFUSAL or (is_brief and len(plan.steps) > MAX_LISTED_STEPS)
    for number, step in enumerate(() if omits_steps else plan.steps, 1):
        call = sanitize(step.call, _MAX_BRIEF_CALL if is_brief else 0)
        lines += [f"{number}. {members.shown(sanitize(step.title))}", f"     {call}"]
        lines += [f"       {line}" for line in command_lines(step) if detail is Detail.COMMANDS]
    if detail is Detail.REFUSAL:
        lines.append(f"{plural(len(plan.steps), 'step')}; --dry-run shows the details")
    elif is_brief:
        lines.append(f"{plural(len(plan.steps), 'step')}; answer d for the details")
    elif detail is Detail.STEPS and any(step.commands for step in plan.steps):
        lines.append("To see the exact commands, add --verbose")

    if waived := waivable(filter(consent.allows, verdicts)):
        lines.append(f"Waived: {sanitize(', '.join(waived))}")
    failed = [verdict for verdict in verdicts if not consent.allows(verdict)]
    if all(verdict.overridable or verdict.loses_data for verdict in failed):
        if names := waivable(failed):
            lines.append(upper_first(how_to_waive(names, plan.cluster_name)))
        if any(verdict.loses_data for verdict in failed):
            lines.append("To give up the data, add --accept-data-loss")
    return "\n".join(lines)
