"""The summary at the top of a plan's review, shared by the console and the command line."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from etcdtui.model.notes import Note, NoteKind
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.guards import Verdict
from etcdtui.ops.engine.plan import Plan, Step


class Remark(NamedTuple):
    """One statement of a review. Its texts are safe to print on a terminal."""

    kind: Literal["refused", "warning", "effect", "task", "passed"]
    text: str
    lines: tuple[str, ...] = ()
    """See `Note.lines`."""


def summary(plan: Plan, verdicts: Sequence[Verdict], target: Sequence[str] = ()) -> list[Remark]:
    """Return refusals, leading warnings, the main effect, other warnings, effects, tasks and passed checks.

    Args:
        target: the arguments that select the cluster in suggested commands.
    """

    def remarks(notes: Iterable[Note], kind: Literal["warning", "effect", "task"]) -> list[Remark]:
        own = (note for note in notes if note.kind == kind)
        return [Remark(kind, note.sentence(target), tuple(map(sanitize, note.lines))) for note in own]

    effects, passed = remarks(plan.notes, "effect"), len(passed_checks(verdicts))
    ordered = (
        *(Remark("refused", sanitize(verdict.reason)) for verdict in verdicts if not verdict.ok),
        *remarks(leading_warnings(plan), "warning"),
        *effects[:1],
        *remarks(plan.notes, "warning"),
        *(
            Remark("warning", sanitize(verdict.reason))
            for verdict in verdicts
            if verdict.ok and verdict.warning
        ),
        *effects[1:],
        *remarks(plan.notes, "task"),
        *([Remark("passed", f"{plural(passed, 'safety check')} passed")] if passed else ()),
    )
    return list(dict.fromkeys(ordered))


def leading_warnings(plan: Plan) -> list[Note]:
    """Return the warnings that a plan puts before its main effect. They are shown even without a review."""
    return list(takewhile(lambda note: note.kind is NoteKind.WARNING, plan.notes))


def passed_checks(verdicts: Sequence[Verdict]) -> list[str]:
    """Return the sanitized reasons of the checks that passed without a warning."""
    reasons = (sanitize(v.reason) for v in verdicts if v.ok and not v.warning and v.reason)
    return list(dict.fromkeys(reasons))


def command_lines(step: Step) -> list[str]:
    """Return the lines of a step's exact commands, safe to print on a terminal."""
    return [
        sanitize(line) for command in step.commands if command != step.call for line in command.splitlines()
    ]
