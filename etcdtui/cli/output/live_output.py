"""Shows a running plan or a transfer on a terminal."""

import contextlib
import time
from collections.abc import Callable, Iterator, Sequence

from rich.console import Console, RenderableType
from rich.live import Live
from rich.progress_bar import ProgressBar
from rich.table import Table
from rich.text import Text

from etcdtui.cli.output.printing import Prompts
from etcdtui.debug_log import suppress
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ops.engine.plan import Result
from etcdtui.ops.engine.running.progress import Progress
from etcdtui.providers.progress import share

_BAR_WIDTH = 16
_MARKS = {"running": ("◌", ".", "cyan"), "done": ("✔", "+", "green"), "stopped": ("✖", "x", "red")}
"""The glyph, its ASCII replacement and the color for each state of a step."""


class _Console(Console):
    def show_cursor(self, show: bool = True) -> bool:
        """Leave the cursor visible, because a killed process could not restore it."""
        del show
        return False


def _live(console: Console, render: Callable[[], RenderableType]) -> Live:
    return Live(
        console=console, get_renderable=render, transient=True, redirect_stdout=False, redirect_stderr=False
    )


def _status_line(head: Text, note: str, fraction: float | None, width: int) -> Table:
    """Return exactly one line, with a bar if the completed share is known."""
    cells: list[RenderableType] = [head]
    tail = Text(note, "dim")
    room = width - 2
    if fraction is not None:
        cells.append(ProgressBar(1, fraction, _BAR_WIDTH, complete_style="cyan"))
        room -= _BAR_WIDTH + 1
    head.truncate(max(room // 2, room - tail.cell_len), overflow="crop")
    tail.truncate(max(0, room - head.cell_len), overflow="crop")
    line = Table.grid(padding=(0, 1))
    line.add_row(*cells, tail)
    return line


@contextlib.contextmanager
def transfer_bar(title: str, expected: int) -> Iterator[Callable[[int], None]]:
    """Show a bar on stderr within the block. Yields a function that takes the bytes received so far."""
    console = _Console(stderr=True)
    received = 0

    def update(size: int) -> None:
        nonlocal received
        received = size

    def render() -> Table:
        note = f"{si_bytes(received)} of about {si_bytes(expected)}"
        fraction = share(received, expected)
        return _status_line(Text(title), note, fraction, console.width)

    with _live(console, render):
        yield update


class LivePlan:
    """Prints one line for each step. The line of the running step is updated in place."""

    def __init__(self, names: MemberNames = SAME_NAMES) -> None:
        self._names = names
        self._console = _Console()
        self._running: Progress | None = None
        self._began = 0.0
        self._plan_title = ""
        self._live = _live(self._console, self._render)
        self._is_paused = False
        Prompts.guard = self._paused

    @contextlib.contextmanager
    def _paused(self) -> Iterator[None]:
        self._is_paused = True
        self._live.stop()
        try:
            yield
        finally:
            self._is_paused = False
            if self._running is not None:
                self._live.start()

    def show(self, progress: Progress) -> None:
        if self._plan_title not in ("", progress.plan_title):
            # The plan is being undone.
            self._end_step("stopped")
            self._print(Text(self._shown(progress.plan_title), "bold"))
        if progress.is_notice:
            self._print(Text(self._shown(progress.text), "yellow"))
            return
        if self._running is None:
            self._began = time.monotonic()
        self._running, self._plan_title = progress, progress.plan_title
        if not self._is_paused:
            self._live.start(refresh=True)
        if progress.phase == "done":
            self._end_step("done")

    def close(self) -> None:
        """Stop updating, and mark a step that has not finished."""
        Prompts.guard = contextlib.nullcontext
        with suppress(OSError):
            self._live.stop()
            self._end_step("stopped")

    def summarize(self, result: Result, target: Sequence[str] = ()) -> None:
        summary = result.summary
        color = "green" if result.outcome == "done" else "red"
        lines = [Text(), Text(self._shown(summary.changed), f"bold {color}")]
        lines += [Text(f"  {self._shown(text)}") for text in summary.details]
        lines += [Text(self._shown(summary.cluster))] if summary.cluster else []
        for note in summary.warnings:
            lines.append(Text.assemble(("Warning: ", "bold yellow"), self._shown(note.sentence(target))))
        for task in summary.tasks:
            lines.append(Text.assemble(("Next: ", "bold"), self._shown(task.sentence(target))))
            lines[-1].highlight_regex("`[^`]+`", "cyan")
        self._print(Text("\n").join(lines))

    def _shown(self, text: str) -> str:
        return self._names.shown(sanitize(text))

    def _print(self, text: Text) -> None:
        # The terminal wraps long lines, so that paths and commands can be copied.
        self._console.print(text, soft_wrap=True)

    def _end_step(self, state: str) -> None:
        progress = self._running
        self._running = None
        if progress is not None:
            self._print(self._step_line(progress, state))

    def _step_line(self, progress: Progress, state: str) -> Text:
        glyph, plain, color = _MARKS[state]
        number = f"{progress.step_index + 1:>{len(str(progress.total))}}/{progress.total}"
        return Text.assemble(
            (plain if self._console.options.ascii_only else glyph, color),
            (f" {number} {time.monotonic() - self._began:5.1f}s  ", "dim"),
            self._shown(progress.title),
        )

    def _render(self) -> RenderableType:
        if (progress := self._running) is None:
            return Text()
        note = "" if progress.is_routine else self._shown(progress.text)
        head = self._step_line(progress, "running").append(":" if note else "")
        return _status_line(head, note, progress.fraction, self._console.width)
