"""The `txn` command, which reads a transaction from standard input."""

import argparse
import re
import sys
from functools import partial
from typing import Any

from etcdtui.cli.etcdctl import deletion, keys
from etcdtui.cli.etcdctl.cluster import deleted_count, opened
from etcdtui.cli.etcdctl.go_text import truth
from etcdtui.cli.etcdctl.lines import INVALID_INPUT, LineError, expect
from etcdtui.cli.etcdctl.output import Texts, encoded, header, show, write
from etcdtui.cli.parsing.parser import build_parser

_WORDS = re.compile(r""""(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*[^'"\s]?""")
_COMPARISON = re.compile(r'(\w+)\(("(?:[^"\\]|\\.)*")\)\s*(\S+)\s*("(?:[^"\\]|\\.)*")')
_RESULTS = {"=": 0, ">": 1, "<": 2, "!=": 3}
_TARGETS = {
    "ver": (0, "version", 10), "version": (0, "version", 10),
    "c": (1, "create_revision", 10), "create": (1, "create_revision", 10),
    "m": (2, "mod_revision", 10), "mod": (2, "mod_revision", 10),
    "val": (3, "value", 0), "value": (3, "value", 0),
    "lease": (4, "lease", 16),
}  # fmt: skip
"""Maps a comparison target to its Compare.CompareTarget value, field name and numeric base."""
_REQUESTS = {
    "get": ("request_range", keys.range_fields),
    "put": ("request_put", keys.put_fields),
    "del": ("request_delete_range", keys.delete_fields),
}
_ANSWERS = {
    "response_range": (keys.simple_range, keys.range_lines),
    "response_put": (keys.simple_put, keys.put_lines),
    "response_delete_range": (keys.simple_delete, keys.delete_lines),
}
"""Formatters for each response type, for ``-w simple`` and ``-w fields``."""


def txn(args: argparse.Namespace) -> int:
    expect(args.words, 0, "txn command does not accept argument")
    with opened(args) as cluster:
        compare = [comparison(line) for line in _section(args, "compares:")]
        success = [(line, _request(line)) for line in _section(args, "success requests (get, put, del):")]
        failure = [(line, _request(line)) for line in _section(args, "failure requests (get, put, del):")]
        requests = [*success, *failure]
        deletions = _deletions(requests)
        if args.dry_run:
            return deletion.preview(cluster, args, deletions)
        changes = {" ".join(line.split()[:2]) for line, _ in requests if not line.startswith("get")}
        parts = {
            "compare": compare,
            "success": [fields for _, fields in success],
            "failure": [fields for _, fields in failure],
        }
        command = f"Txn {'; '.join(sorted(changes)) or 'of reads'}"

        def executed(response: Any) -> list[deletion.KeyRange]:
            branch = success if response.succeeded else failure
            return deletion.ranges_of(_deletions(branch)) if deleted_count("Txn", response) else []

        send = partial(cluster.change, "Txn", command, **parts)
        answer, code = deletion.delete_ranges(
            cluster, args, deletion.ranges_of(deletions), send, executed, command
        )
    show(args, answer, lambda: _simple(answer, args), lambda: _lines(answer, args))
    return code


def _deletions(requests: list[tuple[str, dict[str, Any]]]) -> list[dict[str, Any]]:
    return [fields["request_delete_range"] for _, fields in requests if "request_delete_range" in fields]


def _section(args: argparse.Namespace, title: str) -> list[str]:
    """Read lines up to the next empty line. Raises LineError at the end of the input."""
    if args.interactive:
        write([title])
    lines: list[str] = []
    while line := sys.stdin.readline():
        if not line.endswith("\n"):
            break
        if not line.strip():
            return lines
        lines.append(line.strip())
    raise LineError("EOF", INVALID_INPUT)


def comparison(line: str) -> dict[str, Any]:
    """Parse a line such as ``mod("key") > "0"`` into a Compare. Raises LineError."""
    match = _COMPARISON.match(line)
    if match is None:
        raise LineError(f"malformed comparison: {line}", INVALID_INPUT)
    if match[1] not in _TARGETS:
        raise LineError(f"malformed comparison: {line} (unknown target {match[1]})", INVALID_INPUT)
    if match[3] not in _RESULTS:
        raise LineError(f"malformed comparison: {line}: unknown result op {match[3]}", INVALID_INPUT)
    target, field, base = _TARGETS[match[1]]
    text = _unquoted(match[4])
    try:
        value = int(text, base) if base else encoded(text)
    except ValueError:
        raise LineError(f"invalid txn compare request: {line}", INVALID_INPUT) from None
    return {"key": encoded(_unquoted(match[2])), "target": target, "result": _RESULTS[match[3]], field: value}


def words_of(line: str) -> list[str]:
    """Split a line into words, honoring quotes."""
    return [
        word[1:-1] if word[0] == "'" else _unquoted(word) if word[0] == '"' else word
        for word in _WORDS.findall(line)
    ]


_ESCAPED = re.compile(rb"\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-7]{3}|.)")
_SIMPLE = {b"a": b"\a", b"b": b"\b", b"f": b"\f", b"n": b"\n", b"r": b"\r", b"t": b"\t", b"v": b"\v"}
_SIMPLE |= {b"\\": b"\\", b'"': b'"'}


def _unquoted(word: str) -> str:
    """Unquote a double-quoted Go string. Raises LineError."""

    def plain(match: re.Match[bytes]) -> bytes:
        escape = match[1]
        if escape[:1] in b"uU" and len(escape) > 1:
            return chr(int(escape[1:], 16)).encode()
        if escape[:1] == b"x" and len(escape) > 1:
            return bytes((int(escape[1:], 16),))
        return bytes((int(escape, 8),)) if len(escape) == 3 else _SIMPLE[escape]

    try:
        return _ESCAPED.sub(plain, encoded(word[1:-1])).decode(errors="surrogateescape")
    except KeyError, ValueError, OverflowError:
        hint = "write a backslash as two, or use single quotes"
        raise LineError(
            f"invalid syntax: a quoted string has an invalid escape; {hint}", INVALID_INPUT
        ) from None


def _request(line: str) -> dict[str, Any]:
    """Parse a line such as ``put key "a value"`` into a RequestOp. Raises LineError."""
    words = words_of(line)
    if len(words) < 2:
        raise LineError(f"invalid txn compare request: {line}", INVALID_INPUT)
    if words[0] not in _REQUESTS:
        raise LineError(f"invalid txn request: {line}", INVALID_INPUT)
    name, fields = _REQUESTS[words[0]]
    args = build_parser(words[0]).parse_args(words)
    if getattr(args, "dry_run", False) or getattr(args, "no_save", False):
        raise LineError(f"--dry-run and --no-save are flags of txn, not of a request: {line}", INVALID_INPUT)
    return {name: fields(args)}


def _simple(answer: Any, args: argparse.Namespace) -> Texts:
    yield "SUCCESS" if answer.succeeded else "FAILURE"
    for response in answer.responses:
        yield ""
        kind = response.WhichOneof("response")
        yield from _ANSWERS[kind][0](getattr(response, kind), args)


def _lines(answer: Any, args: argparse.Namespace) -> Texts:
    yield from header(answer, args)
    yield f'"Succeeded" : {truth(answer.succeeded)}'
    for response in answer.responses:
        kind = response.WhichOneof("response")
        yield from _ANSWERS[kind][1](getattr(response, kind), args)
