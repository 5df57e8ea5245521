"""Renders the summary at the end of a plan, for the notification and the progress panel."""

import shlex
from collections.abc import Sequence

from etcdtui.model.notes import Note
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.suggestions import Command
from etcdtui.ui.rendering.spans import Line, Span

TONES = {
    Outcome.DONE: "ok",
    Outcome.FAILED: "bad",
    Outcome.UNKNOWN: "bad",
    Outcome.REFUSED: "warn",
    Outcome.CANCELLED: "warn",
}


def result_lines(result: Result, target: str, numbered: Sequence[Command] = ()) -> list[Line]:
    """Return the outcome, the cause of a failure, warnings, the operator's tasks, and paths and figures.

    Args:
        numbered: the commands that the keys 1, 2, ... start.
    """

    def sentence(note: Note, tone: str = "") -> Line:
        if note.command is None or note.command not in numbered:
            return (Span(note.sentence(words), tone, hangs=not tone),)
        number = numbered.index(note.command) + 1
        return (
            Span(sanitize(f"{note.text}: "), tone, hangs=not tone),
            Span(f"press {number}", "key", f"screen.next_step({number})"),
            Span(sanitize(f" (later: {note.command.shown(words, as_step=True)})"), "dim"),
        )

    summary = result.summary
    words = shlex.split(target)
    tone = "bad" if result.broken else "strong"
    lines: list[Line] = [(Span(summary.sentence(), tone),)] if summary.changed else []
    if (result.outcome is not Outcome.DONE and not result.broken) or not summary.changed:
        lines.append((Span(sanitize(result.message), TONES[result.outcome]),))
    if result.can_resume and not result.broken:
        lines.insert(0, (Span("Press r to review and resume the remaining steps.", "warn"),))
    lines += [(Span("▲ warning: ", "warn"), *sentence(note, "warn")) for note in summary.warnings]
    lines += [(Span("Next: ", "warn"), *sentence(note)) for note in summary.tasks]
    return [*lines, *((Span(text),) for text in summary.details)]
