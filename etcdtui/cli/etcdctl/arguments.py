"""Adds etcdctl's commands to the parser."""

import argparse
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from etcdtui.cli.etcdctl.go_text import go_integer
from etcdtui.cli.etcdctl.lines import GLOBAL, IGNORED, IGNORED_SIZES, IGNORED_SWITCHES, LINES, Flag
from etcdtui.cli.parsing.arguments import Parser, add_target
from etcdtui.config.etcdctl_environment import go_duration
from etcdtui.model.text import upper_first
lazy from etcdtui.cli.etcdctl import reading


def add(commands: Any, name: str, build: Callable[[str], Parser]) -> None:
    """Add one etcdctl command to argparse's subparsers.

    Args:
        build: returns the parser for a given command. `ctl` uses it to parse the other commands.
    """
    line = LINES[name]
    command: Parser = commands.add_parser(
        name,
        help=line.help,
        description=f"{upper_first(line.help)}, as etcdctl does.",
        usage=f"etcdtui {name} {line.usage}".rstrip() + " [options]",
        read=partial(reading.read_ctl, build) if name == "ctl" else reading.read,
    )
    command.examples = (line.example,)
    _add_flags(command, line.flags)
    _add_flags(command, GLOBAL)
    add_target(command, timeout=False, named=False)
    command.general.add_argument(
        "--timeout",
        "--command-timeout",
        type=go_duration,
        metavar="TIME",
        help="give up after this time, such as 5s",
    )
    for flag in IGNORED:
        command.add_argument(flag, type=go_duration, help=argparse.SUPPRESS)
    for flag in IGNORED_SIZES:
        command.add_argument(flag, type=go_integer, help=argparse.SUPPRESS)
    for flag in IGNORED_SWITCHES:
        command.add_argument(flag, action="store_true", default=None, help=argparse.SUPPRESS)


def _add_flags(command: Parser, flags: Sequence[Flag]) -> None:
    for names, kind, text in flags:
        if kind is bool:
            command.add_argument(*names.split(","), action="store_true", default=None, help=text)
        else:
            value = "N" if kind is int else names.split(",")[0].strip("-").upper()
            convert = go_integer if kind is int else kind
            command.add_argument(*names.split(","), type=convert, metavar=value, help=text)


def add_snapshots(verbs: Any) -> None:
    """Add the `snapshot` subcommands that run etcdutl."""
    for verb, text in (
        ("status", "print hash, revision, keys and size of a snapshot file"),
        ("restore", "restore a snapshot file into a local data directory"),
    ):

        def rest(_parser: Parser, args: Sequence[str], verb: str = verb) -> argparse.Namespace:
            return argparse.Namespace(command=f"snapshot {verb}", rest=args)

        verbs.add_parser(
            verb, help=text, description=f"{upper_first(text)}, using the local etcdutl.", read=rest
        )
