"""Summarizes the steps of a long plan by member, in the order in which they run."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Step
from etcdtui.ui.spans import Line, Span, joined


class _Title(NamedTuple):
    number: int
    text: str
    member: str
    """The only member that the title names; empty if it names none or several."""
    parts: list[str]
    """The text, split so that every second part is a name."""


def _titles(steps: Sequence[Step], rows: Sequence[EndpointRow]) -> Iterator[_Title]:
    # Steps identify their member by node, ID or peer URL, or not at all. Only the titles always name it.
    nodes = [sanitize(str(step.args.get("node") or "")) for step in steps]
    members = {node: node for node in nodes}
    for row in rows:
        members |= {sanitize(owner.name): sanitize(row.name) for owner in (row, row.node) if owner}
    # A member that is named "etcd" must not claim steps such as "install etcd".
    names = "|".join(re.escape(name) for name in members if name not in ("", "etcd"))
    for number, step in enumerate(steps, 1):
        text = sanitize(step.title)
        parts = re.split(rf"(?<!\S)({names})(?![\w.-])", text) if names else [text]
        named = {members[name] for name in parts[1::2]}
        yield _Title(number, text, named.pop() if len(named) == 1 else "", parts)


def grouped_steps(steps: Sequence[Step], rows: Sequence[EndpointRow]) -> Iterator[Line]:
    """Yield a line for each run of steps on one member, and for each step that repeats on several members."""

    def wording(title: _Title) -> object:
        return title.parts[::2] if len(title.parts) == 3 else title.number

    def member(run: list[_Title]) -> object:
        return run[0].member if len(run) == 1 and run[0].member else run[0].number

    runs = [list(run) for _, run in groupby(_titles(steps, rows), wording)]
    for _, alike in groupby(runs, member):
        titles = [title for run in alike for title in run]
        first, last = titles[0], titles[-1]
        numbers = Span(f"{first.number}-{last.number}. ", "dim")
        if first is last:
            yield Span(f"{first.number}. ", "dim"), Span(first.text)
        elif all(title.member == first.member for title in titles):
            texts = joined([[Span(title.text)] for title in titles], Span(" → ", "dim"))
            yield numbers, Span(f"{first.member}: ", "strong"), *texts
        else:
            names = ", then ".join(title.parts[1] for title in titles)
            yield numbers, Span(first.parts[0] + names + first.parts[2])
