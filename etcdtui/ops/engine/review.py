"""The summary at the top of a plan's review, shared by the console and the command line."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, Topic
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.impact import LABELS, impact
from etcdtui.ops.engine.plan import Plan, Step

MAX_LISTED_STEPS = 5
"""A review lists the steps and calls of a longer plan only on request."""
_MAX_STATEMENTS = 3
"""A brief review has this many of a planner's notes, besides warnings and diffs."""
_KINDS: dict[NoteKind, Literal["warning", "effect", "task"]] = {
    NoteKind.WARNING: "warning",
    NoteKind.EFFECT: "effect",
    NoteKind.TASK: "task",
}
_LABEL_WIDTH = max(map(len, LABELS.values())) + 2


class Remark(NamedTuple):
    """One statement of a review. Its texts are safe to print on a terminal."""

    kind: Literal["refused", "warning", "effect", "task", "passed"]
    text: str
    lines: tuple[str, ...] = ()
    """See `Note.lines`."""
    label: str = ""
    """For an answer of `impact`: its padded label, or only the padding for a further answer."""
    is_detail: bool = False
    """Whether a brief review omits it."""
    check: str = ""
    """For a refusal that can be waived: the name of its check."""


def summary(
    plan: Plan, verdicts: Sequence[Answer], target: Sequence[str] = (), state: ClusterState | None = None
) -> list[Remark]:
    """Return refusals, the plan's impact, warnings, effects, tasks and passed checks.

    Args:
        target: the arguments that select the cluster in suggested commands.
    """

    def remark(note: Note, label: str = "", *, is_detail: bool = False) -> Remark:
        kind = _KINDS[note.kind]
        return Remark(kind, note.sentence(target), tuple(map(sanitize, note.lines)), label, is_detail)

    def notes_of(kind: NoteKind) -> list[Note]:
        return [note for note in dict.fromkeys(plan.notes) if note.kind is kind and note.topic not in LABELS]

    remarks = [_refusal(verdict) for verdict in verdicts if not verdict.ok]
    # A controller that reverts the plan's changes puts all three answers in doubt.
    remarks += [remark(note) for note in leading_warnings(plan) if note.topic is Topic.OWNER]
    for topic, (first, *further) in impact(plan, verdicts, state).items():
        remarks.append(remark(first, f"{LABELS[topic]}:".ljust(_LABEL_WIDTH)))
        remarks += [remark(note, " " * _LABEL_WIDTH) for note in further]
    remarks += map(remark, notes_of(NoteKind.WARNING))
    remarks += [Remark("warning", sanitize(v.reason)) for v in verdicts if v.ok and v.warning]
    answers = sum(note.topic in LABELS for note in plan.notes)
    for number, note in enumerate((*notes_of(NoteKind.EFFECT), *notes_of(NoteKind.TASK)), answers):
        is_essential = number < _MAX_STATEMENTS or note.lines or note.topic in (Topic.OWNER, Topic.AGE)
        remarks.append(remark(note, is_detail=not (is_essential or plan.has(Trait.EDITS_KEYS))))
    if passed := len(passed_checks(verdicts)):
        remarks.append(Remark("passed", f"{plural(passed, 'safety check')} passed"))
    return list(dict.fromkeys(remarks))


def _refusal(verdict: Answer) -> Remark:
    check = verdict.check.name if verdict.overridable else ""
    return Remark("refused", sanitize(verdict.reason), check=sanitize(check))


def leading_warnings(plan: Plan) -> list[Note]:
    """Return the warnings that a plan puts before its main effect. They are shown even without a review."""
    return list(takewhile(lambda note: note.kind is NoteKind.WARNING, plan.notes))


def passed_checks(verdicts: Sequence[Answer]) -> list[str]:
    """Return the sanitized reasons of the checks that passed without a warning."""
    reasons = (sanitize(v.reason) for v in verdicts if v.ok and not v.warning and v.reason)
    return list(dict.fromkeys(reasons))


def command_lines(step: Step) -> list[str]:
    """Return the lines of a step's exact commands, safe to print on a terminal."""
    return [
        sanitize(line) for command in step.commands if command != step.call for line in command.splitlines()
    ]
