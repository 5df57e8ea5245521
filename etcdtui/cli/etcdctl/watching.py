"""The `watch` command."""

import argparse
import itertools
import os
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import closing
from functools import partial
from typing import Any

from etcdtui.cli.etcdctl import keys
from etcdtui.cli.etcdctl.cluster import SelectedCluster, explained, opened
from etcdtui.cli.etcdctl.go_text import quoted
from etcdtui.cli.etcdctl.lines import INTERRUPTED, INVALID_INPUT, LineError
from etcdtui.cli.etcdctl.output import Texts, encoded, header, plain, show
from etcdtui.cli.etcdctl.transactions import words_of
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.errors import Unreachable
from etcdtui.etcd.api import Verbatim
from etcdtui.etcd.values import prefix_end
from etcdtui.tasks import Tasks

_RECONNECT_DELAY = 0.5
_TYPES = ("PUT", "DELETE")


def watch(args: argparse.Namespace) -> int:
    if args.interactive:
        return _interactive(args)
    fields, command = request(args)
    with opened(args) as cluster, explained():
        _follow(cluster, args, fields, command)
    raise LineError("watch is canceled by the server", INTERRUPTED)


def request(args: argparse.Namespace) -> tuple[dict[str, Any], Sequence[str]]:
    """Return the WatchCreateRequest fields and the command after ``--``. Raises LineError."""
    key = os.environ.get("ETCDCTL_WATCH_KEY", "")
    end = os.environ.get("ETCDCTL_WATCH_RANGE_END", "")
    if end and not key:
        raise LineError(f"ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={quoted(end)}")
    command = args.after or []
    words = args.words[: len(args.words) - len(command)]
    if args.after is not None and not command:
        raise LineError("bad number of arguments (found separator --, but no commands)")
    if key and words:
        raise LineError("bad number of arguments (found conflicting environment key)")
    if key:
        words = [word for word in (key, end) if word]
    if not words:
        raise LineError("bad number of arguments")
    if len(words) == 2 and args.prefix:
        raise LineError("`range_end` and `--prefix` are mutually exclusive")
    start = encoded(words[0])
    fields = {
        "key": start or b"\0",
        "start_revision": args.rev or 0,
        "prev_kv": bool(args.prev_kv),
        "progress_notify": bool(args.progress_notify),
    }
    if args.prefix:
        fields["range_end"] = prefix_end(start) if start else b"\0"
    elif len(words) == 2:
        fields["range_end"] = encoded(words[1])
    return fields, command


def _interactive(args: argparse.Namespace) -> int:
    """Start a watch for every line of standard input."""
    with opened(args) as cluster, closing(Tasks("")) as tasks:
        for line in sys.stdin:
            words = words_of(line)
            if not words or words[0] != "watch":
                print(f"Invalid command {line.rstrip()} (only support watch)", file=sys.stderr)
                continue
            if len(words) < 2 and not os.environ.get("ETCDCTL_WATCH_KEY"):
                print(
                    f"Invalid command {line.rstrip()} (command type or key is not provided)", file=sys.stderr
                )
                continue
            one = build_parser("watch").parse_args(words)
            fields, command = request(one)
            one.write_out, one.hex = args.write_out, args.hex
            tasks.spawn("watch", partial(_follow, cluster, one, fields, command))
    raise LineError("error reading watch request line: EOF", INVALID_INPUT)


def _follow(
    cluster: SelectedCluster, args: argparse.Namespace, fields: dict[str, Any], command: Sequence[str]
) -> None:
    """Print events until etcd cancels the watch. Resume the watch after a lost connection."""
    ended = threading.Event()
    begun = False

    def begin(api: Verbatim) -> Iterator[Any]:
        answers = api.follow(ended.wait, **fields)
        return itertools.chain([next(answers)], answers)

    try:
        while True:
            try:
                for answer in cluster.first(begin):
                    begun = True
                    if not answer.created or answer.canceled:
                        _print(args, answer)
                    for event in answer.events:
                        _run(command, answer, event)
                    if answer.canceled:
                        return
                    if answer.events or not fields["start_revision"]:
                        fields["start_revision"] = answer.header.revision + 1
            except Unreachable:
                if not begun:
                    raise
                time.sleep(_RECONNECT_DELAY)
    finally:
        ended.set()


def _print(args: argparse.Namespace, answer: Any) -> None:
    if answer.canceled:
        reason = answer.cancel_reason or "etcdserver: mvcc: required revision has been compacted"
        print(f"watch was canceled ({reason})", file=sys.stderr)
    elif not answer.events:
        print(f"progress notify: {answer.header.revision}", flush=True)
    answer.ClearField("watch_id")
    show(
        args,
        answer,
        lambda: _simple(answer, args),
        lambda: _lines(answer, args),
        value=lambda: _json(answer),
        message=answer,
    )


def _simple(answer: Any, args: argparse.Namespace) -> Texts:
    for event in answer.events:
        yield _TYPES[event.type]
        if event.HasField("prev_kv"):
            yield from keys.simple_key(event.prev_kv, args)
        yield from keys.simple_key(event.kv, args)


def _lines(answer: Any, args: argparse.Namespace) -> Texts:
    yield from header(answer, args)
    for event in answer.events:
        yield f'"Type" : {_TYPES[event.type]}'
        if event.HasField("prev_kv"):
            yield from keys.key_lines(event.prev_kv, args, "Prev")
        yield from keys.key_lines(event.kv, args)


def _json(answer: Any) -> dict[str, Any]:
    return {
        "Header": plain(answer.header),
        "Events": [plain(event) for event in answer.events],
        "CompactRevision": answer.compact_revision,
        "Canceled": answer.canceled,
        "Created": answer.created,
    }


def _run(command: Sequence[str], answer: Any, event: Any) -> None:
    """Run the command after ``--`` for an event. Raises LineError if it fails."""
    if not command:
        return
    environ = {
        **os.environ,
        "ETCD_WATCH_REVISION": str(answer.header.revision),
        "ETCD_WATCH_EVENT_TYPE": f'"{_TYPES[event.type]}"',
        "ETCD_WATCH_KEY": quoted(event.kv.key),
        "ETCD_WATCH_VALUE": quoted(event.kv.value),
    }
    try:
        code = subprocess.run(command, env=environ, check=False).returncode
    except OSError as error:
        raise LineError(f"command {command[0]}: {error.strerror}", 1) from None
    if code:
        raise LineError(f"command {command[0]} error (exit status {code})", 1)
