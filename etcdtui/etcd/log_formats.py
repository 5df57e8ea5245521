"""Extracts etcd's own lines from the logs of container runtimes and Kubernetes distributions."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterable, Iterator

from etcdtui.model.untrusted import read_json

# CRI runtimes prefix each line with the time, the stream and F (full) or P (partial).
_CRI = re.compile(r"(\S+) (?:stdout|stderr) ([FP]) (.*)", re.DOTALL)
_MAX_LINE = 1 << 20


def container_lines(lines: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield the time and the text of each line in a log of containerd, CRI-O or Docker.

    The runtimes split long lines, which are joined again. A line in another format has no time.
    """
    time = text = ""
    for line in lines:
        time, part, is_complete = _container_entry(line)
        text += part
        if is_complete or len(text) > _MAX_LINE:
            yield time, text
            text = ""
    if text:
        yield time, text


def _container_entry(line: str) -> tuple[str, str, bool]:
    if line.startswith('{"log":'):
        with contextlib.suppress(ValueError, AttributeError, KeyError):
            entry = read_json(line)
            return str(entry["time"]), entry["log"].rstrip("\r\n"), entry["log"].endswith("\n")
    match = _CRI.fullmatch(line)
    return (match[1], match[3], match[2] == "F") if match else ("", line, True)


def in_wrapped_lines(pattern: str) -> str:
    """Return a pattern for ``grep -E`` that also matches if a wrapper has escaped the line's quotes."""
    return pattern.replace('"', r'\\?"')
