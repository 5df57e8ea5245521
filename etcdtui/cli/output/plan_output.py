"""Prints the progress and the summary of a plan as plain lines, for logs and for --verbose."""

import sys
from collections.abc import Sequence

from etcdtui.model.text import sanitize
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.engine.running.progress import Progress, StepPhase

BAR_WIDTH = 10


class PlanLines:
    """Prints a line for each phase of each step."""

    def __init__(self, names: MemberNames = SAME_NAMES) -> None:
        self._names = names
        self._live = sys.stdout.isatty()
        self._reported: set[tuple[int, str, str]] = set()
        self._last = ""
        self._plan_title = ""
        self._has_bar = False
        self._last_result = ""

    def show(self, progress: Progress) -> None:
        """Print new progress. If stdout is not a terminal, skip lines that differ only in their numbers."""
        if self._plan_title not in ("", progress.plan_title):
            # The plan is being undone, and the numbers of the steps start again.
            self._reported.clear()
            self._has_bar = False
            print(self._names.shown(sanitize(progress.plan_title)), flush=True)
        self._plan_title = progress.plan_title

        text = sanitize(progress.text)
        if progress.phase is StepPhase.DONE:
            self._last_result = text
        if not (progress.is_routine and progress.phase is StepPhase.RUN):
            # That text quotes the step's command.
            text = self._names.shown(text)
        has_bar = progress.fraction is not None
        bar = f"[{'#' * int(BAR_WIDTH * (progress.fraction or 0)):-<{BAR_WIDTH}}] " if has_bar else ""
        line = f"[{progress.step_index + 1}/{progress.total}] {progress.phase.value}: {bar}{text}"
        key = (progress.step_index, progress.phase.value, "".join(filter(str.isalpha, text)))
        is_repeated = line == self._last or (not self._live and key in self._reported)
        if is_repeated and not progress.is_notice:
            return
        # On a terminal, a progress bar replaces the previous one.
        replaces = self._live and has_bar and self._has_bar
        self._last = line
        self._has_bar = has_bar
        self._reported.add(key)
        print(f"\x1b[A\x1b[K{line}" if replaces else line, flush=True)

    def close(self) -> None:
        """Do nothing: every line is complete."""

    def summarize(self, result: Result, target: Sequence[str] = ()) -> None:
        summary = result.summary
        message = sanitize(result.message)
        is_news = result.outcome is Outcome.DONE and message != self._last_result
        lines = [f"done: {message}"] if is_news else []
        lines.append(f"summary: {summary.sentence()}")
        lines += [f"  {text}" for text in summary.details]
        lines += [note.labelled(target) for note in (*summary.warnings, *summary.tasks)]
        print(*map(self._names.shown, lines), sep="\n", flush=True)
