"""Notes for the operator, and the result of a step.

Code decides on their fields. Their texts are only displayed, so they can be reworded freely.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any

from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.suggestions import Command


class NoteKind(StrEnum):
    EFFECT = "effect"
    """A consequence of a plan, for its review."""
    WARNING = "warning"
    """An inconvenience. A harm needs a `Note.risk`."""
    TASK = "task"
    """Work that is left to the operator. The summary repeats the tasks of the review."""
    SUGGESTION = "suggestion"
    """A usual next step. Only the summary shows it, and only if no task is left."""


class Topic(StrEnum):
    """Identifies the notes that other code replaces or acts on."""

    NONE = ""
    WATCHERS = "watchers"
    """Clients with watches miss events after the revision has gone back."""
    UNCERTAIN_BUMP = "uncertain-bump"
    """The restore tool may not be able to bump the revision. The summary checks whether it did."""
    SCALE_BACK = "scale-back"
    """The task to add members again after a recovery. A more specific task replaces it."""
    START_AGAIN = "start-again"
    """Does not apply if a service manager has started the node again."""
    PATRONI = "patroni"
    """Describes Patroni's state at planning time, so a resumed plan replaces it."""
    ARCHIVE = "archive"
    """Names the place of a node's old data."""
    REBUILD = "rebuild"
    """A task in Kubernetes after a restore or recovery. A resumed plan keeps the original ones."""
    OWNER = "owner"
    """Describes the tool that manages a StatefulSet at planning time, so a resumed plan replaces it."""
    KEEP_CHANGE = "keep-change"
    """Makes the runner ask the provider how to keep the change in its owner's source."""
    INCOMPLETE = "incomplete"
    """The plan leaves out a node that could not be read, so its exit code is not 0."""
    BUDGET = "budget"
    """A PodDisruptionBudget does not fit the new size. The summary repeats this warning of the review."""
    EARLIER = "earlier-warning"
    """A warning of the interrupted plan, which a resumed plan repeats and marks as old."""
    EARLIER_LOSS = "earlier"
    """Likewise for a `LOSS`. Earlier releases stored this value for both."""
    AGE = "age"
    """Gives the age of a record that a step relies on. A brief review shows it too."""
    ROUTINE = "routine"
    """Is always true of the action, or repeats another line. A brief review omits it."""
    LOSS = "loss"
    """States which data the plan gives up. The review leads with it."""
    OUTAGE = "outage"
    """States when writes stop. The review leads with it."""
    UNDO = "undo"
    """States how the change can be taken back. The review leads with it."""


@dataclass(frozen=True, slots=True)
class Note:
    """One statement in a review, a summary or a diagnosis."""

    kind: NoteKind
    text: str
    """With a command, this is its purpose, such as ``start it again``."""
    command: Command | None = None
    lines: tuple[str, ...] = ()
    """Lines that are shown indented below the text, such as a diff."""
    topic: Topic = Topic.NONE
    risk: Risk | None = None
    """The harm that it predicts. The plan is then refused, until the operator accepts that risk."""

    def sentence(self, target: Sequence[str] = ()) -> str:
        """Return the text and the command, safe to print. `target` has the cluster's arguments."""
        command = f": {self.command.shown(target, as_step=True)}" if self.command else ""
        return sanitize(self.text + command)

    def labelled(self, target: Sequence[str] = ()) -> str:
        """Return the sentence as a line of plain output: it starts with its kind, and has no console keys."""
        label = {NoteKind.EFFECT: "", NoteKind.WARNING: "warning: "}.get(self.kind, "next: ")
        return label + sanitize(f"{self.text}: `{self.command.line(target)}`" if self.command else self.text)


Notes = Sequence[Note | str]
"""The notes of a plan. A plain string is an effect."""


def effect(text: str, *, lines: Sequence[str] = (), topic: Topic = Topic.NONE) -> Note:
    return Note(NoteKind.EFFECT, text, None, tuple(lines), topic)


def routine(text: str) -> Note:
    return effect(text, topic=Topic.ROUTINE)


def warning(text: str, command: Command | None = None, *, topic: Topic = Topic.NONE) -> Note:
    return Note(NoteKind.WARNING, text, command, topic=topic)


def harm(risk: Risk, text: str, command: Command | None = None, *, topic: Topic = Topic.NONE) -> Note:
    """Return a note that refuses its plan. The text names the harm, and then the safe way."""
    return Note(NoteKind.WARNING, text, command, topic=topic, risk=risk)


def unchecked(subject: str, reason: str, *, topic: Topic = Topic.NONE) -> Note:
    """Return the warning for a probe that has failed. Both texts may be untrusted."""
    return warning(f"not checked: {sanitize(subject, 200)} ({sanitize(reason, 200)})", topic=topic)


def task(text: str, command: Command | None = None, *, topic: Topic = Topic.NONE) -> Note:
    return Note(NoteKind.TASK, text, command, topic=topic)


def suggestion(text: str, command: Command | None = None, *, topic: Topic = Topic.NONE) -> Note:
    return Note(NoteKind.SUGGESTION, text, command, topic=topic)


def archived(node: str, place: str) -> Note:
    return task(f"the old data of {node} is archived in {place}", topic=Topic.ARCHIVE)


@dataclass(frozen=True, slots=True)
class StepResult:
    """The result of an executor or of a provider's operation. Its texts are untrusted."""

    text: str
    notes: tuple[Note, ...] = ()
    """Warnings and tasks for the summary."""
    archive: str = ""
    """The place to which the step has moved a node's data."""
    args: Mapping[str, Any] = field(default_factory=dict)
    """Replaces arguments of the stored step, for its undo and for later checks."""
    closing: str = ""
    """Replaces `Plan.closing`, if the real change differs from the planned one."""

    @classmethod
    def of(cls, result: StepResult | str) -> StepResult:
        return result if isinstance(result, StepResult) else cls(result)

    def then(self, later: StepResult | str) -> StepResult:
        """Combine the results of two parts of a step."""
        other = StepResult.of(later)
        return StepResult(
            "; ".join(filter(None, (self.text, other.text))),
            (*self.notes, *other.notes),
            other.archive or self.archive,
            {**self.args, **other.args},
            other.closing or self.closing,
        )

    def with_args(self, **args: Any) -> StepResult:
        return replace(self, args={**self.args, **args})
