"""Summarizes the steps of a long plan by member, in the order in which they run."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Step
from etcdtui.ui.rendering.spans import Line, Span, joined


class _Numbered(NamedTuple):
    number: int
    step: Step
    member: str
    """The node or the member that the step is about, named as in a plan; empty if there is none."""


def _member(step: Step, rows: Sequence[EndpointRow]) -> str:
    """Return a step's node, or else its member. A step that only waits names it in its verification."""
    for args in (step.args, step.verify.args if step.verify else {}):
        node = args.get("node")
        member = args.get("member")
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
