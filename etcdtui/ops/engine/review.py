"""The summary at the top of a plan's review, shared by the console and the command line."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, Topic, warning
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.member_names import MemberNames
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.engine.answers import Answer, Refusal, refusals_in, warns
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
from etcdtui.ops.engine.impact import LABELS, impact
from etcdtui.ops.engine.outage import intended_outages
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

    kind: Literal["refused", "accepted", "outage", "warning", "effect", "task", "passed"]
    text: str
    lines: tuple[str, ...] = ()
    """See `Note.lines`."""
    label: str = ""
    """For an answer of `impact`: its padded label, or only the padding for a further answer."""
    is_detail: bool = False
    """Whether a brief review omits it."""
    check: str = ""
    """For a refusal that can be waived: the name of its check."""

    def with_members(self, names: MemberNames) -> Remark:
        """Name only the members in a labelled answer. Other remarks may mean a node as an address."""
        return self._replace(text=names.briefly(self.text)) if self.label else self


def summary(
    plan: Plan,
    verdicts: Sequence[Answer],
    target: Sequence[str] = (),
    state: ClusterState | None = None,
    consent: Consent = NO_CONSENT,
    *,
    can_confirm: bool = True,
) -> list[Remark]:
    """Return refusals, the plan's impact, warnings, effects, tasks and passed checks.

    Args:
        target: the arguments that select the cluster in suggested commands.
        consent: the refusals that the operator has already waived.
        can_confirm: whether someone is there to confirm an intended outage. For a script, it is a refusal.
    """

    def remark(note: Note, label: str = "", *, is_detail: bool = False) -> Remark:
        kind = _KINDS[note.kind]
        return Remark(kind, note.sentence(target), tuple(map(sanitize, note.lines)), label, is_detail)

    def notes_of(kind: NoteKind) -> list[Note]:
        return [note for note in _statements(plan) if note.kind is kind and note.topic not in LABELS]

    outages = intended_outages(plan, verdicts, state) if can_confirm else []
    failed = refusals_in(verdicts)
    remarks = [_failure(verdict, consent, is_intended=verdict in outages) for verdict in failed]

    # A controller that reverts the plan's changes puts all three answers in doubt.
    remarks += [remark(note) for note in notes_of(NoteKind.WARNING) if note.topic is Topic.OWNER]
    for topic, (first, *further) in impact(plan, verdicts, state).items():
        answer = remark(first, f"{LABELS[topic]}:".ljust(_LABEL_WIDTH))
        is_at_stake = topic is Topic.OUTAGE or (topic is Topic.LOSS and plan.has(Trait.REPLACES_DATA))
        remarks.append(answer._replace(kind="warning") if outages and is_at_stake else answer)
        remarks += [remark(note, " " * _LABEL_WIDTH) for note in further]
    remarks += [remark(note, is_detail=note.topic is Topic.ROUTINE) for note in notes_of(NoteKind.WARNING)]
    remarks += [Remark("warning", sanitize(v.reason)) for v in verdicts if warns(v)]

    room = _MAX_STATEMENTS - sum(note.topic in LABELS for note in plan.notes)
    for note in (*notes_of(NoteKind.EFFECT), *notes_of(NoteKind.TASK)):
        if note.topic is Topic.ROUTINE:
            remarks.append(remark(note, is_detail=True))
            continue
        is_essential = room > 0 or note.lines or note.topic in (Topic.OWNER, Topic.AGE)
        remarks.append(remark(note, is_detail=not (is_essential or plan.has(Trait.EDITS_KEYS))))
        room -= 1

    if passed := len(passed_checks(verdicts)):
        remarks.append(Remark("passed", f"{plural(passed, 'safety check')} passed", is_detail=True))
    return list(dict.fromkeys(remarks))


def _failure(verdict: Refusal, consent: Consent, *, is_intended: bool) -> Remark:
    reason = sanitize(verdict.reason)
    check = sanitize(verdict.check) if verdict.overridable else ""
    if is_intended:
        # The line about writes states the outage.
        return Remark("outage", reason, is_detail=True, check=check)
    return Remark("accepted" if consent.allows(verdict) else "refused", reason, check=check)


def _statements(plan: Plan) -> list[Note]:
    """Return each note once. A harm is shown as its refusal."""
    return [note for note in dict.fromkeys(plan.notes) if note.risk is None]


def warnings_of(plan: Plan, verdicts: Sequence[Answer] = ()) -> list[Note]:
    """Return the warnings that are printed if there is no review."""
    noted = [note for note in _statements(plan) if note.kind is NoteKind.WARNING]
    return [*noted, *(warning(verdict.reason) for verdict in verdicts if warns(verdict))]


def lists_steps(plan: Plan) -> bool:
    """Return whether a brief review lists the steps. Those of a restore are always the same."""
    return not plan.pursues(Purpose.FROM_SNAPSHOT) or plan.mode.continues


def passed_checks(verdicts: Sequence[Answer]) -> list[str]:
    """Return the sanitized reasons of the checks that passed without a warning."""
    reasons = (sanitize(v.reason) for v in verdicts if v.ok and not warns(v) and v.reason)
    return list(dict.fromkeys(reasons))


def command_lines(step: Step) -> list[str]:
    """Return the lines of a step's exact commands, safe to print on a terminal."""
    return [
        sanitize(line) for command in step.commands if command != step.call for line in command.splitlines()
    ]
