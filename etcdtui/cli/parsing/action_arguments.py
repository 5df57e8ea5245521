"""The arguments of actions: each action is a command, and each field of its form an argument."""

import argparse
import getpass
import re
import sys
from typing import Any

from etcdtui.cli.parsing.arguments import (
    Parser,
    Subparsers,
    add_command,
    add_decision,
    add_several,
    add_target,
    add_wide,
)
from etcdtui.errors import UsageError, os_errors
from etcdtui.model.settings.pasted import split_assignments
from etcdtui.model.settings.setting import flag_name
from etcdtui.model.settings.values import is_setting
from etcdtui.model.text import lower_first
from etcdtui.ops.command_lines import flag_of
from etcdtui.ops.engine.action import Action, Field, Kind, Scope, WordList, as_typed, values
from etcdtui.ops.registry import ACTIONS
from etcdtui.user_files import first_line, read_user_file, user_path

CONFIRMATION_FIELD = "again"
"""Name of a field in which a secret is repeated."""


def add_actions(commands: Subparsers, only: str | None = None) -> list[Parser]:
    """Add the command of every action, or `only` one."""
    named = {action.name: action for action in ACTIONS if not action.subcommand}
    return [add_action(commands, action, name) for name, action in named.items() if only in (None, name)]


def add_action(commands: Subparsers, action: Action, name: str) -> Parser:
    command = add_command(commands, name, lower_first(action.help))
    command.examples = action.examples
    command.set_defaults(action=action.id)
    if action.word_list and action.word_list.takes_flags:
        command.takes_flag = lambda word: "=" in word or is_setting(flag_name(word))
    if action.scope is Scope.NODE:
        command.add_argument(
            "node", metavar="NODE", help="the node's name or host, or its member's ID or endpoint"
        )
    for field in action.fields:
        if field.required and field.kind is not Kind.SECRET:
            word = action.word_list.word if action.word_list else ""
            metavar, count = (word, "+") if word else (_metavar(field), None)
            command.add_argument(_dest(field), metavar=metavar, nargs=count, help=_help(field))
            if word:
                command.set_defaults(word_list=_dest(field))
    for field in action.fields:
        if field.is_argument:
            command.add_argument(_dest(field), metavar=_metavar(field), nargs="?", help=_help(field))
            command.set_defaults(optional_word=_dest(field))
        elif field.kind is Kind.SECRET or not field.required:
            _add_option(command, field)
    if action.id == "salvage":
        text = "only write a snapshot to FILE. NODE is then a local data directory, database file or archive"
        command.add_argument("--to", metavar="FILE", help=text)
        text = "with --to, read the WAL from DIR (default: the data directory)"
        command.add_argument("--wal-dir", metavar="DIR", help=text)
    if action.id == "cleanup":
        add_wide(command)
    add_target(command)
    if action.on_several_clusters:
        add_several(command)
    add_decision(command).add_argument(
        "--save", metavar="FILE", help="save the plan for `etcdtui run` and exit"
    )
    return command


def _add_option(command: Parser, field: Field) -> None:
    flag = flag_of(field)
    dest = _dest(field)
    if field.kind is Kind.SECRET:
        if field.name != CONFIRMATION_FIELD:
            command.add_argument(f"{flag}-file", dest=dest, metavar="FILE", help=_help(field))
    elif field.kind is Kind.BOOL and flag.startswith("--no-"):
        command.add_argument(flag, dest=dest, action="store_const", const=True, help=_help(field))
    elif field.kind is Kind.BOOL:
        command.add_argument(flag, dest=dest, action=argparse.BooleanOptionalAction, help=_help(field))
    elif field.is_filter:
        command.add_argument(flag, dest=dest, action="append", metavar=_metavar(field), help=_help(field))
    else:
        command.add_argument(flag, dest=dest, metavar=_metavar(field), help=_help(field))


def options(args: argparse.Namespace) -> dict[str, Any]:
    """Return the values for the fields of an action. Raises UsageError."""
    action = next(a for a in ACTIONS if a.id == args.action)
    given = {field.name: getattr(args, _dest(field), None) for field in action.fields}
    for field in action.fields:
        if field.is_argument and (word := given[field.name]) is not None and not word.strip():
            # An unset shell variable must not select everything.
            raise UsageError(f"{_metavar(field)}: the value is empty")
        if field.is_filter and (words := given[field.name]):
            # An unset shell variable must not turn a filter off.
            if not all(word.strip() for word in words):
                raise UsageError(f"{flag_of(field)}: the value is empty")
            given[field.name] = ",".join(words)
    if action.word_list:
        name = action.fields[0].name
        given[name] = _without_profile(args, action.word_list, given[name] or [])
    secret = [
        field for field in action.fields if field.kind is Kind.SECRET and field.name != CONFIRMATION_FIELD
    ]
    for field in secret:
        needed = field.required or bool(given.get(field.beside))
        given[field.name] = _read_secret(field, given[field.name], needed)
    if CONFIRMATION_FIELD in given and secret:
        # The prompt asks twice, and a file needs no repetition.
        given[CONFIRMATION_FIELD] = given[secret[0].name]
    return values(action, given)


def _without_profile(args: argparse.Namespace, word_list: WordList, words: list[str]) -> str:
    """Join a list of words. argparse has added the optional PROFILE to it, so move that to `args`."""
    assignments, before = (list(split_assignments("\n".join(part))) for part in (words, words[:-1]))
    is_value = word_list.takes_values and assignments[: len(before)] != before
    if (
        len(words) > 1
        and not is_value
        and not re.search("=|: ", words[-1])
        and not is_setting(flag_name(words[-1]))
    ):
        *words, args.profile = words
    return " ".join(re.sub(r"\s#.*", "", word) for word in words)


def _read_secret(field: Field, file: str | None, needed: bool) -> str | None:
    """Read a secret from its file or the terminal. Raises UsageError."""
    if file:
        with os_errors(UsageError, file):
            line = first_line(read_user_file(user_path(file)))
        if not line:
            raise UsageError(f"{file}: its first line is empty")
        return line
    if not needed:
        return None
    if not sys.stdin.isatty():
        raise UsageError(f"{field.label}: no terminal for the prompt", f"use {flag_of(field)}-file FILE")
    typed = getpass.getpass(f"{field.label}: ")
    if typed != getpass.getpass(f"Confirm {lower_first(field.label)}: "):
        raise UsageError(f"{field.label}: entries do not match")
    return typed


def _dest(field: Field) -> str:
    return f"field_{field.name}"


def _metavar(field: Field) -> str:
    names = {Kind.INT: "N", Kind.DURATION: "TIME", Kind.PATH: "DIR" if field.is_directory else "FILE"}
    return names.get(field.kind, field.name.upper().replace("_", "-"))


def _help(field: Field) -> str:
    text = field.flag_help or lower_first(field.label) + (f": {field.help}" if field.help else "")
    if field.default is not None and not callable(field.default):
        text += f" (default: {as_typed(field, field.default)})"
    # argparse takes a percent sign for a placeholder of its own.
    return text.replace("%", "%%")
