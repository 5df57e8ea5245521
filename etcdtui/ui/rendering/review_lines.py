"""The text of a plan's review in the console."""

import shlex
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.review import (
    MAX_LISTED_STEPS,
    Remark,
    command_lines,
    lists_steps,
    passed_checks,
    summary,
)
from etcdtui.ui.rendering.spans import Line, Span, cut, joined

_REMARK_STYLES = {
    "refused": ("✖ refused: ", "bad", "bad"),
    "outage": ("▸ ", "title", ""),
    "warning": ("▲ warning: ", "warn", "warn"),
    "effect": ("▸ ", "title", ""),
    "task": ("▸ next: ", "title", ""),
    "passed": ("✔ ", "ok", ""),
}
"""By kind of remark: its prefix, the tone of the prefix, and the tone of the text."""
_MAX_BRIEF_CALL = 200
"""Cells of a call without the details. The command line of etcd alone can fill a small terminal."""
_DIFF_TONES = {"+ ": "ok", "- ": "bad"}


def review_lines(
    plan: Plan, verdicts: Sequence[Answer], state: ClusterState | None, *, details: bool, target: str = ""
) -> list[Line]:
    """Return a plan as text. The steps come last, because a long plan can fill the whole panel.

    Args:
        details: whether to add what cannot change the decision: the routine notes, the checks that passed,
            the members' IDs and addresses, and the exact commands.
        target: the quoted arguments that select the cluster.
    """
    names = MemberNames.of(state) if state else SAME_NAMES
    lines: list[Line] = []
    for remark in summary(plan, verdicts, shlex.split(target), state):
        if details or not remark.is_detail:
            lines += _remark_lines(remark.with_members(names))

    if details:
        lines += [(Span(f"  {reason}", "dim"),) for reason in passed_checks(verdicts)]
    if legend := names.legend({step.node for step in plan.steps}):
        lines.append((Span(legend, "dim", is_verbatim=True),))

    if details:
        lines += _all_steps(plan)
    elif lists_steps(plan):
        lines += _brief_steps(plan, state, names)
    return lines


def _remark_lines(remark: Remark) -> Iterator[Line]:
    prefix, prefix_tone, tone = _REMARK_STYLES[remark.kind]
    if remark.label:
        yield Span(remark.label, "title"), Span(remark.text, tone or "strong", hangs=True)
    else:
        yield Span(prefix, prefix_tone), Span(remark.text, tone)
    for line in remark.lines:
        yield Span("    "), Span(line, _DIFF_TONES.get(line[:2], ""), is_verbatim=True)


def _heading(plan: Plan) -> Span:
    return Span(f"{plural(len(plan.steps), 'step')} on cluster {sanitize(plan.short_name)}", "dim")


def _brief_steps(plan: Plan, state: ClusterState | None, names: MemberNames) -> Iterator[Line]:
    if len(plan.steps) == 1:
        # The panel's title already names the step.
        call = cut(sanitize(plan.steps[0].call), _MAX_BRIEF_CALL)
        yield Span("▸ ", "title"), Span(call, "learner", is_verbatim=True)
        return

    yield (_heading(plan),)
    if len(plan.steps) > MAX_LISTED_STEPS:
        for line in grouped_steps(plan.steps, state.rows if state else ()):
            yield tuple(span._replace(text=names.briefly(span.text)) for span in line)
    else:
        for number, step in enumerate(plan.steps, 1):
            yield Span(f"{number}. ", "dim"), Span(names.briefly(sanitize(step.title)))


def _all_steps(plan: Plan) -> Iterator[Line]:
    ids = ", ".join(f"{member:x}" for member in plan.member_ids)
    yield _heading(plan), Span(f" · member {ids}" if ids else "", "dim")
    for number, step in enumerate(plan.steps, 1):
        yield Span(f"{number}. ", "dim"), Span(sanitize(step.title))
        yield Span("   "), Span(sanitize(step.call), "learner", is_verbatim=True)
        for line in command_lines(step):
            yield Span("     "), Span(line, "dim", is_verbatim=True)


class _Numbered(NamedTuple):
    number: int
    step: Step
    member: str
    """The node or the member that the step is about, named as in a plan; empty if there is none."""


def _member(step: Step, rows: Sequence[EndpointRow]) -> str:
    """Return a step's node, or else its member. A step that only waits names it in its verification."""
    for args in (step.args, step.verify):
        node = getattr(args, "node", None)
        member = getattr(args, "member", None)
        for row in rows:
            if (row.node and row.node.name == node) or (member and row.member_id == member):
                return sanitize(row.node.name if row.node else row.name)
        if node:
            return sanitize(node)
    return ""


def grouped_steps(steps: Sequence[Step], rows: Sequence[EndpointRow]) -> Iterator[Line]:
    """Yield a line for each run of steps on one member, and for each step that repeats on several members."""

    def kind(item: _Numbered) -> object:
        return (item.step.verb, item.step.verify and item.step.verify.name) if item.member else item.number

    def member(run: list[_Numbered]) -> object:
        return run[0].member if len(run) == 1 and run[0].member else run[0].number

    numbered = (_Numbered(number, step, _member(step, rows)) for number, step in enumerate(steps, 1))
    runs = [list(run) for _, run in groupby(numbered, kind)]
    for _, alike in groupby(runs, member):
        items = [item for run in alike for item in run]
        first = items[0]
        last = items[-1]
        titles = [Span(sanitize(item.step.title)) for item in items]
        numbers = Span(f"{first.number}-{last.number}. ", "dim")
        if first is last:
            yield Span(f"{first.number}. ", "dim"), titles[0]
        elif all(item.member == first.member for item in items):
            texts = joined([[title] for title in titles], Span(" → ", "dim"))
            yield numbers, Span(f"{first.member}: ", "strong"), *texts
        else:
            yield numbers, Span(", then ".join((titles[0].text, *(item.member for item in items[1:]))))
