"""Prints tables, manifests and errors, and prompts for confirmation."""

import contextlib
import os
import re
import sys
import textwrap
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, TextIO

from rich.cells import cell_len
lazy import yaml

from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.text import QUOTED, sanitize

_SHELL_WORD = re.compile(r"""( *)((?:(?<!\w)'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^ ])+)""")
"""The spaces before a word, and the word with its quoted parts. An apostrophe starts no quote."""
_CONTINUATION = 4
"""The indent of the rows into which the terminal wraps a line."""

cell_len("\N{HIRAGANA LETTER A}")  # imports the table of widths, before a worker prints an error


class Prompts:
    guard: Callable[[], contextlib.AbstractContextManager[object]] = contextlib.nullcontext
    """Entered during a prompt, so that a running plan does not draw over the question."""


def wrap(text: str, room: int, start: str, margin: str) -> list[str]:
    """Break a text into lines, the first after `start` and the others after `margin`.

    A command in backticks stays whole. So does a long path or URL, which Rich would fold or cut.
    """
    glued = QUOTED.sub(lambda quoted: quoted[0].replace(" ", "\0"), text.strip())
    lines = textwrap.wrap(
        glued,
        max(1, room),
        initial_indent=start,
        subsequent_indent=margin,
        break_long_words=False,
        break_on_hyphens=False,
    )
    return [line.replace("\0", " ") for line in lines] or [start]


def soft_wrapped(text: str, columns: int, used: int = 0) -> str:
    """Add spaces, so that the terminal wraps a line between its words. The text begins at cell `used`.

    Rich and textwrap would add line breaks. A shell ignores the spaces, so a command can still be copied.
    """
    if not columns or used + cell_len(text) <= columns:
        return text

    padded = ""
    for space, word in _SHELL_WORD.findall(text):
        room = -used % columns
        if padded and len(space) + cell_len(word) > room and _CONTINUATION + cell_len(word) <= columns:
            space = " " * (room + _CONTINUATION)
        padded += space + word
        used += cell_len(space + word)
    return padded


def framed(
    titles: Sequence[str],
    rows: Iterable[Sequence[str]],
    *,
    right: bool = False,
    max_padding: int | None = None,
) -> str:
    """Return a table in etcdctl's frame, with titles in upper case. It does not sanitize the cells.

    Args:
        right: whether to center the titles and to align the cells right, as etcdctl does.
        max_padding: a wider cell is printed in full, but does not widen the other rows.
    """
    # prettytable cannot center only the titles, pads all rows to the longest key, and is much slower.
    lines = [[title.upper() for title in titles], *rows]
    columns = (map(cell_len, column) for column in zip(*lines, strict=True))
    widths = [max(w for w in column if max_padding is None or w <= max_padding) for column in columns]
    frame = "+" + "+".join("-" * (w + 2) for w in widths) + "+"

    def draw(line: Sequence[str], share_before: float) -> str:
        cells = []
        for cell, width in zip(line, widths, strict=True):
            padding = max(0, width - cell_len(cell))
            before = int(padding * share_before)
            cells.append(" " * before + cell + " " * (padding - before))
        return f"| {' | '.join(cells)} |"

    head = draw(lines[0], 0.5 if right else 0)
    body = [draw(line, 1 if right else 0) for line in lines[1:]]
    return "\n".join([frame, head, frame, *body, *([frame] if body else [])])


def can_redraw(stream: TextIO) -> bool:
    """Return whether a stream is a terminal on which a line can be replaced."""
    return stream.isatty() and os.environ.get("TERM") not in ("dumb", "unknown")


@contextlib.contextmanager
def progress_line() -> Iterator[Callable[[str], None]]:
    """Yield a function that replaces a line of progress on stderr. Only a terminal shows the line."""
    is_shown = can_redraw(sys.stderr)

    def show(text: str) -> None:
        if is_shown:
            with suppress(OSError):
                # A line that wraps could not be replaced.
                room = (os.get_terminal_size(sys.stderr.fileno()).columns or 80) - 1
                print(f"\r\x1b[K{text[:room]}", end="", file=sys.stderr, flush=True)

    @contextlib.contextmanager
    def hidden() -> Iterator[None]:
        nonlocal is_shown
        show("")
        is_shown = False
        try:
            yield
        finally:
            is_shown = Prompts.guard is hidden and can_redraw(sys.stderr)

    Prompts.guard = hidden
    try:
        yield show
    finally:
        Prompts.guard = contextlib.nullcontext
        show("")
        is_shown = False


def print_error(text: str, label: str = "etcdtui") -> None:
    """Print a line to stderr, or a paragraph if that is a terminal. Ignore a closed stream."""
    lines = [f"{label}: {sanitize(text)}"]
    with contextlib.suppress(OSError, ValueError):  # only a terminal has a size
        if columns := os.get_terminal_size(sys.stderr.fileno()).columns:
            lines = [soft_wrapped(line, columns) for line in wrap(lines[0], columns, "", " " * _CONTINUATION)]
    with suppress(OSError, ValueError):
        print("\n".join(lines), file=sys.stderr, flush=True)


def manifests(objects: Iterable[Mapping[str, Any]]) -> str:
    """Return Kubernetes objects as YAML."""

    class Dumper(yaml.SafeDumper):
        """Writes multi-line text in block style, and never writes anchors."""

        def ignore_aliases(self, data: object) -> bool:
            del data
            return True

    def text(dumper: yaml.SafeDumper, value: str) -> yaml.ScalarNode:
        return dumper.represent_scalar("tag:yaml.org,2002:str", value, style="|" if "\n" in value else None)

    Dumper.add_representer(str, text)
    return yaml.dump_all(map(dict, objects), Dumper=Dumper, sort_keys=False, width=100)


def can_ask() -> bool:
    return sys.stdin.isatty() and sys.stderr.isatty()


def confirm(question: str, instead: str, refused: str, details: str = "", names: Sequence[str] = ()) -> None:
    """Ask for confirmation. Raises UsageError if there is no terminal or the answer is no.

    Args:
        instead: the options that skip the prompt.
        refused: the error message if the answer is no.
        details: printed if the answer is ``d``, before the question is repeated.
        names: if given, the answer must be one of them instead of ``y``, and `question` is the whole prompt.
    """
    if not can_ask():
        raise UsageError("no terminal for the prompt", f"use {instead}")
    while True:
        print(f"{question} " if names else f"{question}? [y/N] ", end="", file=sys.stderr, flush=True)
        answer = sys.stdin.readline().strip()
        is_confirmed = answer in names if names else answer.lower() in ("y", "yes")
        if is_confirmed:
            return
        if answer.lower() != "d" or not details:
            raise UsageError(f"{refused}: that is not the cluster's name" if names and answer else refused)
        print(details, file=sys.stderr)
