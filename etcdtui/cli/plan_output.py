"""Prints the progress and the summary of a plan as plain lines, for logs and for --verbose."""

from __future__ import annotations

import re
import sys

from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.engine.runner import Progress

_BAR = re.compile(r": \[[#-]{10}\] ")


class PlanLines:
    """Prints a line for each phase of each step."""

    def __init__(self) -> None:
        self._live = sys.stdout.isatty()
        self._reported: set[tuple[int, str, str]] = set()
        self._last = ""

    def show(self, progress: Progress) -> None:
        """Print new progress. If stdout is not a terminal, skip lines that differ only in their numbers."""
        text = sanitize(progress.text)
        line = f"[{progress.step_index + 1}/{progress.total}] {progress.phase.value}: {text}"
        key = (progress.step_index, progress.phase.value, re.sub(r"[\d.]+", "", text))
        if line == self._last or (not self._live and key in self._reported):
            return
        # On a terminal, a progress bar replaces the previous one.
        replaces = self._live and all(_BAR.search(shown) for shown in (line, self._last))
        self._last = line
        self._reported.add(key)
        print(f"\x1b[A\x1b[K{line}" if replaces else line, flush=True)

    def close(self) -> None:
        """Do nothing: every line is complete."""

    def summarize(self, result: Result) -> None:
        summary = result.summary
        lines = [f"done: {sanitize(result.message)}"] if result.outcome is Outcome.DONE else []
        lines.append(f"summary: {summary.sentence()}")
        lines += [f"warning: {text}" for text in summary.warnings]
        lines += [f"next: {task}" for task in summary.next_steps]
        print(*lines, sep="\n", flush=True)
