"""The summary at the top of a plan's review, shared by the console and the command line."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.guards import Verdict
from etcdtui.ops.engine.plan import Plan

_WARNING = "warning: "


class Remark(NamedTuple):
    """One line of a review."""

    kind: Literal["refused", "warning", "effect", "passed"]
    text: str
    """The text of the line, safe to print on a terminal."""


def summary(plan: Plan, verdicts: Sequence[Verdict]) -> list[Remark]:
    """Return refusals, leading warnings, the main effect, other warnings and effects, and passed checks."""
    warnings = [text.removeprefix(_WARNING) for text in plan.consequences if text.startswith(_WARNING)]
    warnings += [verdict.reason for verdict in verdicts if verdict.ok and verdict.warning]
    effects = [
        Remark("effect", sanitize(text)) for text in plan.consequences if not text.startswith(_WARNING)
    ]
    remarks = [
        *(Remark("refused", sanitize(verdict.reason)) for verdict in verdicts if not verdict.ok),
        *(Remark("warning", text) for text in leading_warnings(plan)),
        *effects[:1],
        *(Remark("warning", sanitize(text)) for text in warnings),
        *effects[1:],
    ]
    if count := len(passed_checks(verdicts)):
        remarks.append(Remark("passed", f"{plural(count, 'safety check')} passed"))
    # An indented line belongs to the line above it, as in a diff, so it may repeat.
    return [r for at, r in enumerate(remarks) if r.text.startswith(" ") or r not in remarks[:at]]


def leading_warnings(plan: Plan) -> list[str]:
    """Return the warnings that a plan puts before its main effect. They are shown even without a review."""
    leading = takewhile(lambda text: text.startswith(_WARNING), plan.consequences)
    return [sanitize(text.removeprefix(_WARNING)) for text in leading]


def passed_checks(verdicts: Sequence[Verdict]) -> list[str]:
    """Return the sanitized reasons of the checks that passed without a warning."""
    reasons = (sanitize(v.reason) for v in verdicts if v.ok and not v.warning and v.reason)
    # Only the guards of the first step have run, so their forecast is not the result of the whole plan.
    return list(dict.fromkeys(text.replace("afterwards:", "after the first change:") for text in reasons))
