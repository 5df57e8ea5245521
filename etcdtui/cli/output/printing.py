"""Prints tables, manifests and errors, and prompts for confirmation."""

import contextlib
import os
import sys
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, TextIO

lazy import yaml

from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize


class Prompts:
    guard: Callable[[], contextlib.AbstractContextManager[object]] = contextlib.nullcontext
    """Entered during a prompt, so that a running plan does not draw over the question."""


def width(text: str) -> int:
    """Return the width of a text in terminal cells."""
    if text.isascii():
        return len(text)
    return sum(
        0 if unicodedata.combining(ch) else 2 if unicodedata.east_asian_width(ch) in "WF" else 1
        for ch in text
    )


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


def print_error(text: str) -> None:
    """Print a line to stderr; ignore a closed stream."""
    with suppress(OSError, ValueError):
        print(f"etcdtui: {sanitize(text)}", file=sys.stderr, flush=True)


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
