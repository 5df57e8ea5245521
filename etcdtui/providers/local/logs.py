"""Reads, follows and rotates a node's log file, and extracts the reason why etcd exited."""

import os
import time
from collections.abc import Callable, Generator
from pathlib import Path
from typing import BinaryIO

from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.model.text import sanitize

ROTATE_ABOVE = 16 * 1024 * 1024
"""A log larger than this many bytes is rotated when its node starts."""
_BLOCK_SIZE = 64 * 1024
_POLL_INTERVAL = 0.2


def rotate(path: Path) -> None:
    """Rename a large log to ``NAME.1``, which replaces the previous one. Raises OSError."""
    if path.exists() and path.stat().st_size > ROTATE_ABOVE:
        path.replace(path.with_name(path.name + ".1"))


def tail(path: Path, lines: int) -> tuple[str, ...]:
    """Return the last `lines` lines, oldest first. The text is untrusted. Raises OSError."""
    if lines <= 0 or not path.exists():
        return ()
    with path.open("rb") as stream:
        stream.seek(_start_of_last(stream, lines))
        return tuple(line.decode("utf-8", "replace") for line in stream.read().splitlines()[-lines:])


def _start_of_last(stream: BinaryIO, lines: int) -> int:
    """Return the offset at which the last `lines` lines begin."""
    end = position = stream.seek(0, os.SEEK_END)
    data = b""
    while lines > 0 and position > 0 and data.count(b"\n") <= lines:
        step = min(_BLOCK_SIZE, position)
        position = stream.seek(position - step)
        data = stream.read(step) + data
    return end - (sum(map(len, data.splitlines(keepends=True)[-lines:])) if lines > 0 else 0)


def since(path: Path, moment: str, lines: int) -> tuple[str, ...]:
    """Return the first `lines` lines whose timestamp is at or after ``YYYY-MM-DD HH:MM:SS``.

    A line without a timestamp belongs to the previous line. The rotated log is read first. Raises OSError.
    """
    selected: list[str] = []
    for file in (path.with_name(path.name + ".1"), path):
        if not file.exists():
            continue
        with file.open("rb") as stream:
            for raw in stream:
                line = raw.decode("utf-8", "replace").rstrip("\r\n")
                if selected or stamp_of(line) >= moment:
                    selected.append(line)
                if len(selected) >= lines:
                    return tuple(selected)
    return tuple(selected)


def follow(path: Path, stop: Callable[[], bool], lines: int = 0) -> Generator[str]:
    """Follow the log like ``tail -F`` until `stop()` returns True. The text is untrusted."""
    stream: BinaryIO | None = path.open("rb") if path.exists() else None
    rest = b""
    try:
        if stream is not None:
            stream.seek(_start_of_last(stream, lines))
        while not stop():
            if stream is not None and (data := stream.read(_BLOCK_SIZE)):
                *whole, rest = (rest + data).split(b"\n")
                yield from (line.decode("utf-8", "replace") for line in whole)
                continue
            if stream is None or _replaced(path, stream):
                if stream is not None:
                    stream.close()
                stream = path.open("rb") if path.exists() else None
                rest = b""
                if stream is not None:
                    continue
            time.sleep(_POLL_INTERVAL)
    finally:
        if stream is not None:
            stream.close()


def reason_for_exit(path: Path, offset: int, *, fatal_only: bool = False) -> str:
    """Return the log line that best explains why etcd exited, or an empty string.

    Args:
        offset: position in the log at which this run started.
        fatal_only: consider only fatal errors. Use this if etcd may have exited cleanly, because other
            errors, such as an unreachable peer, can be harmless.
    """
    try:
        with path.open("rb") as stream:
            size = stream.seek(0, os.SEEK_END)
            start = offset if offset <= size else 0
            # Read both ends: startup errors are at the beginning of the run, and crashes are at the end.
            stream.seek(start)
            head = stream.read(_BLOCK_SIZE)
            stream.seek(max(start + len(head), size - _BLOCK_SIZE))
            data = head + stream.read()
    except OSError:
        return ""
    lines = data.decode("utf-8", "replace").splitlines()
    return sanitize(exit_reason(lines, fatal_only=fatal_only), 300)


def _replaced(path: Path, stream: BinaryIO) -> bool:
    try:
        now = path.stat()
    except FileNotFoundError:
        return False
    open_file = os.fstat(stream.fileno())
    return (now.st_ino, now.st_dev) != (open_file.st_ino, open_file.st_dev) or now.st_size < stream.tell()
