"""Renders the summary at the end of a plan, for the notification and the progress panel."""

from __future__ import annotations

import shlex

from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ui.rendering.spans import Line, Span

TONES = {
    Outcome.DONE: "ok",
    Outcome.FAILED: "bad",
    Outcome.UNKNOWN: "bad",
    Outcome.REFUSED: "warn",
    Outcome.CANCELLED: "warn",
}


def result_lines(result: Result, target: str) -> list[Line]:
    """Return the outcome, the cause of a failure, warnings, the operator's tasks, and paths and figures."""
    summary = result.summary
    tone = "bad" if result.broken else "strong"
    lines: list[Line] = [(Span(summary.sentence(), tone),)] if summary.changed else []
    if (result.outcome is not Outcome.DONE and not result.broken) or not summary.changed:
        lines.append((Span(sanitize(result.message), TONES[result.outcome]),))
    if result.can_resume and not result.broken:
        lines.insert(0, (Span("Press r to review and resume the remaining steps.", "warn"),))
    words = shlex.split(target)
    lines += [(Span(f"▲ warning: {note.sentence(words)}", "warn"),) for note in summary.warnings]
    lines += [(Span("Next: ", "warn"), Span(note.sentence(words))) for note in summary.tasks]
    return [*lines, *((Span(text),) for text in summary.details)]
