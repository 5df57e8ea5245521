"""etcdctl's output formats: simple, json, fields, table and protobuf."""

import argparse
import base64
import json
import sys
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from etcdtui.cli.etcdctl.lines import BAD_FEATURE, LineError
from etcdtui.cli.output.printing import framed

Texts = Iterable[str | bytes]
FORMS = ("simple", "json", "fields", "table", "protobuf")


def form_of(args: argparse.Namespace) -> str:
    """Return the output format. Raises LineError if etcdctl does not support it."""
    form = args.write_out or "simple"
    if form not in FORMS:
        raise LineError("unsupported output format", BAD_FEATURE)
    return str(form)


def write(lines: Texts, end: bytes = b"\n") -> None:
    """Write lines to stdout unchanged, except that control characters are replaced on a terminal."""
    data = b"".join((line if isinstance(line, bytes) else encoded(line)) + end for line in lines)
    if sys.stdout.isatty():
        print(_replace_control_characters(data.decode(errors="replace")), end="", flush=True)
    elif hasattr(sys.stdout, "buffer"):
        sys.stdout.flush()
        sys.stdout.buffer.write(data)
        sys.stdout.buffer.flush()
    else:
        sys.stdout.write(data.decode(errors="surrogateescape"))


def encoded(text: str) -> bytes:
    """Convert a command-line argument back to its original bytes."""
    return text.encode(errors="surrogateescape")


def _replace_control_characters(text: str) -> str:
    return "".join(
        ch if ch in "\n\t" or not unicodedata.category(ch).startswith("C") else "\N{REPLACEMENT CHARACTER}"
        for ch in text
    )


def show(
    args: argparse.Namespace,
    answer: Any,
    simple: Callable[[], Texts],
    fields: Callable[[], Texts] | None = None,
    table: Callable[[], tuple[Sequence[str], Iterable[Sequence[str]]]] | None = None,
    value: Callable[[], Any] | None = None,
    message: Any = None,
) -> None:
    """Print a response in the requested output format.

    Args:
        answer: etcd's protobuf response.
        simple: returns the lines for ``-w simple``. `fields` and `table` are similar; None means unsupported.
        value: returns the value for ``-w json``. Defaults to the response.
        message: the message for ``-w protobuf``. Defaults to the response.
    """
    form = form_of(args)
    if form == "simple":
        write(simple())
    elif form == "json":
        write([dumps(plain(answer) if value is None else value())])
    elif form == "protobuf" and (value is None or message is not None):
        write([(answer if message is None else message).SerializeToString()], end=b"")
    elif form == "fields" and fields is not None:
        write(fields())
    elif form == "table" and table is not None:
        titles, rows = table()
        write([framed([title.replace("_", " ") for title in titles], rows, right=True)])
    else:
        raise LineError(f"{form} not supported as output format", BAD_FEATURE)


def show_done(args: argparse.Namespace, answer: Any, text: str) -> None:
    """Print a response that contains only a header."""
    show(args, answer, lambda: [text], lambda: header(answer, args))


def dumps(value: Any) -> str:
    """Serialize a value like Go's encoding/json."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    for ch in "<>&\u2028\u2029":
        text = text.replace(ch, f"\\u{ord(ch):04x}")
    return text


def plain(message: Any) -> dict[str, Any]:
    """Convert a protobuf message like Go's JSON encoder: no empty fields, base64 bytes and numeric enums."""
    result: dict[str, Any] = {}
    for field, value in message.ListFields():
        many = isinstance(value, Sequence) and not isinstance(value, str | bytes)
        shown = [_plain(item) for item in value] if many else _plain(value)
        if field.containing_oneof is not None:
            # Go encodes a oneof as a wrapper field that contains the selected field.
            name = field.containing_oneof.name
            result[f"{name[0].upper()}{name[1:]}"] = {field.name: shown}
        else:
            result[field.name] = shown
    return result


def _plain(value: Any) -> Any:
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    return plain(value) if hasattr(value, "ListFields") else value


def header(answer: Any, args: argparse.Namespace) -> Iterator[str]:
    """Yield the response header for ``-w fields``."""
    yield f'"ClusterID" : {number(answer.header.cluster_id, args)}'
    yield f'"MemberID" : {number(answer.header.member_id, args)}'
    if answer.header.revision > 0:
        yield f'"Revision" : {answer.header.revision}'
    yield f'"RaftTerm" : {answer.header.raft_term}'


def number(value: int, args: argparse.Namespace) -> str:
    """Format an ID in decimal, or in hexadecimal with ``--hex``."""
    return f"{value:x}" if args.hex else str(value)
