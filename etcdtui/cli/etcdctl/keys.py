"""The commands `get`, `put`, `del` and `compaction`."""

import argparse
import sys
import time
from collections.abc import Iterator
from functools import partial
from typing import Any

from etcdtui.cli.etcdctl import deletion
from etcdtui.cli.etcdctl.cluster import opened
from etcdtui.cli.etcdctl.go_text import quoted, truth
from etcdtui.cli.etcdctl.lines import BAD_ARGUMENTS, BAD_FEATURE, ERROR, LineError, expect
from etcdtui.cli.etcdctl.output import Texts, encoded, form_of, header, show, write
from etcdtui.etcd.values import prefix_end

_TARGETS = {"": 0, "KEY": 0, "VERSION": 1, "CREATE": 2, "MODIFY": 3, "VALUE": 4}
_ORDERS = {"": 0, "ASCEND": 1, "DESCEND": 2}


def get(args: argparse.Namespace) -> int:
    fields = range_fields(args)
    form = form_of(args)
    if args.count_only and form != "fields":
        raise LineError("--count-only is only for `--write-out=fields`")
    if args.print_value_only and form != "simple":
        raise LineError("print-value-only is only for `--write-out=simple`")
    with opened(args) as cluster:
        answer = cluster.ask("Range", **fields)
    show(args, answer, lambda: simple_range(answer, args), lambda: range_lines(answer, args))
    return 0


def put(args: argparse.Namespace) -> int:
    fields = put_fields(args)
    with opened(args) as cluster:
        answer = cluster.change("Put", f"Put {args.words[0]}", **fields)
    show(args, answer, lambda: simple_put(answer, args), lambda: put_lines(answer, args))
    return 0


def delete(args: argparse.Namespace) -> int:
    fields = delete_fields(args)
    form_of(args)  # A wrong format must fail before the deletion, not after it.
    if len(args.words) > 1 and not args.range and not args.dry_run:
        first, last = (quoted(word) for word in args.words)
        print(
            f"Warning: Keys between {first} and {last} will be deleted. Please interrupt the command within "
            "next 2 seconds to cancel. You can provide `--range` flag to avoid the delay.",
            file=sys.stderr,
        )
        time.sleep(2)
    flag = " --prefix" if args.prefix else " --from-key" if args.from_key else ""
    command = f"DeleteRange {' '.join(args.words)}{flag}"
    ranges = deletion.ranges_of([fields])
    with opened(args) as cluster:
        if args.dry_run:
            return deletion.preview(cluster, args, [fields])
        send = partial(cluster.change, "DeleteRange", command, **fields)
        answer, code = deletion.delete_ranges(
            cluster, args, ranges, send, lambda response: ranges if response.deleted else [], command
        )
    show(args, answer, lambda: simple_delete(answer, args), lambda: delete_lines(answer, args))
    return code


def compaction(args: argparse.Namespace) -> int:
    expect(args.words, 1, "compaction command needs 1 argument")
    revision = integer(args.words[0])
    with opened(args) as cluster:
        what = f"Compact to revision {revision}"
        cluster.change("Compaction", what, revision=revision, physical=bool(args.physical))
    write([f"compacted revision {revision}"])
    return 0


def integer(text: str, base: int = 10, what: str = "{}", code: int = ERROR) -> int:
    """Parse an integer argument. Raises LineError with etcdctl's message."""
    try:
        return int(text, base)
    except ValueError:
        name = "ParseInt" if base == 10 else "ParseUint"
        error = f"strconv.{name}: parsing {quoted(text)}: invalid syntax"
        raise LineError(what.format(error), code) from None


# -- requests, shared with `txn` -----------------------------------------------------------


def key_range(args: argparse.Namespace, command: str) -> dict[str, Any]:
    """Return key and range end. Raises LineError."""
    words = args.words
    if not words or (command == "del" and len(words) > 2):
        raise LineError(f"{command} command needs one argument as key and an optional argument as range_end")
    if args.prefix and args.from_key:
        raise LineError("`--prefix` and `--from-key` cannot be set at the same time, choose one")
    if len(words) > 1 and (args.prefix or args.from_key):
        text = "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"
        raise LineError(text)
    key = encoded(words[0])
    if args.prefix or args.from_key:
        return {"key": key or b"\0", "range_end": prefix_end(key) if args.prefix and key else b"\0"}
    return {"key": key, "range_end": encoded(words[1])} if len(words) > 1 else {"key": key}


def range_fields(args: argparse.Namespace) -> dict[str, Any]:
    """Return the request of a `get` line. Raises LineError."""
    fields = key_range(args, "get")
    if args.keys_only and args.count_only:
        raise LineError("`--keys-only` and `--count-only` cannot be set at the same time, choose one")
    order = (args.order or "").upper()
    by = (args.sort_by or "").upper()
    if order not in _ORDERS:
        raise LineError(f"bad sort order {args.order}", BAD_FEATURE)
    if by not in _TARGETS:
        raise LineError(f"bad sort target {args.sort_by}", BAD_FEATURE)
    for field, minimum, maximum in (
        ("Create", args.min_create_rev, args.max_create_rev),
        ("Mod", args.min_mod_rev, args.max_mod_rev),
    ):
        if maximum and (minimum or 0) > maximum:
            raise LineError(f"getMin{field}Rev(={minimum}) > getMax{field}Rev(={maximum})", BAD_FEATURE)
    # As etcd's client does: keys are in ascending order anyway, so the server need not sort them.
    ascending_keys = order == "ASCEND" and _TARGETS[by] == 0
    return fields | {
        "limit": args.limit or 0,
        "revision": max(0, args.rev or 0),
        "sort_order": 0 if ascending_keys else _ORDERS[order],
        "sort_target": _TARGETS[by],
        "serializable": is_serializable(args.consistency),
        "keys_only": bool(args.keys_only),
        "count_only": bool(args.count_only),
        "min_create_revision": max(0, args.min_create_rev or 0),
        "max_create_revision": max(0, args.max_create_rev or 0),
        "min_mod_revision": max(0, args.min_mod_rev or 0),
        "max_mod_revision": max(0, args.max_mod_rev or 0),
    }


def is_serializable(text: str | None) -> bool:
    """Return whether ``--consistency`` allows serializable reads. Raises LineError."""
    if text not in (None, "l", "s"):
        raise LineError(f"unknown consistency flag {quoted(text or '')}", BAD_FEATURE)
    return text == "s"


def put_fields(args: argparse.Namespace) -> dict[str, Any]:
    """Return the request of a `put` line; the value may come from standard input. Raises LineError."""
    missing = "put command needs 1 argument and input from stdin or 2 arguments"
    if not args.words:
        raise LineError(missing)
    if args.ignore_value and len(args.words) > 1:
        raise LineError("put command needs only 1 argument when 'ignore-value' is set")
    value = b""
    if len(args.words) > 1:
        value = encoded(args.words[1])
    elif not args.ignore_value:
        value = sys.stdin.buffer.read()
        if not value:
            raise LineError(missing)
    return {
        "key": encoded(args.words[0]),
        "value": value,
        "lease": integer(args.lease or "0", 16, "bad lease ID ({}), expecting ID in Hex", BAD_ARGUMENTS),
        "prev_kv": bool(args.prev_kv),
        "ignore_value": bool(args.ignore_value),
        "ignore_lease": bool(args.ignore_lease),
    }


def delete_fields(args: argparse.Namespace) -> dict[str, Any]:
    """Return the request of a `del` line. Raises LineError."""
    return key_range(args, "del") | {"prev_kv": bool(args.prev_kv)}


# -- responses -----------------------------------------------------------------------------


def simple_key(kv: Any, args: argparse.Namespace) -> Iterator[bytes]:
    if not getattr(args, "print_value_only", False):
        yield _hex(kv.key) if args.hex else kv.key
    yield _hex(kv.value) if args.hex else kv.value


def _hex(data: bytes) -> bytes:
    return "".join(f"\\x{byte:02x}" for byte in data).encode()


def simple_range(answer: Any, args: argparse.Namespace) -> Texts:
    return (line for kv in answer.kvs for line in simple_key(kv, args))


def simple_put(answer: Any, args: argparse.Namespace) -> Texts:
    yield "OK"
    if answer.HasField("prev_kv"):
        yield from simple_key(answer.prev_kv, args)


def simple_delete(answer: Any, args: argparse.Namespace) -> Texts:
    yield str(answer.deleted)
    for kv in answer.prev_kvs:
        yield from simple_key(kv, args)


def key_lines(kv: Any, args: argparse.Namespace, label: str = "") -> Iterator[str]:
    """Yield a key for ``-w fields``."""
    yield f'"{label}Key" : {quoted(kv.key)}'
    yield f'"{label}CreateRevision" : {kv.create_revision}'
    yield f'"{label}ModRevision" : {kv.mod_revision}'
    yield f'"{label}Version" : {kv.version}'
    yield f'"{label}Value" : {quoted(kv.value)}'
    yield f'"{label}Lease" : {f"{kv.lease:016x}" if args.hex else kv.lease}'


def range_lines(answer: Any, args: argparse.Namespace) -> Texts:
    """Yield a range for ``-w fields``."""
    yield from header(answer, args)
    for kv in answer.kvs:
        yield from key_lines(kv, args)
    yield f'"More" : {truth(answer.more)}'
    yield f'"Count" : {answer.count}'


def put_lines(answer: Any, args: argparse.Namespace) -> Texts:
    """Yield a put response for ``-w fields``."""
    yield from header(answer, args)
    if answer.HasField("prev_kv"):
        yield from key_lines(answer.prev_kv, args, "Prev")


def delete_lines(answer: Any, args: argparse.Namespace) -> Texts:
    """Yield a delete response for ``-w fields``."""
    yield from header(answer, args)
    yield f'"Deleted" : {answer.deleted}'
    for kv in answer.prev_kvs:
        yield from key_lines(kv, args, "Prev")
