"""The table of commands, flags and arguments for completion, built from the parser."""

import argparse
from typing import Any

from etcdtui.cli.etcdctl.lines import LINES
from etcdtui.cli.etcdctl.output import FORMS
from etcdtui.cli.parsing.arguments import add_target
from etcdtui.cli.parsing.parser import build_parser

Table = dict[str, list[Any]]
"""A command's `arguments` as (names, help, kind, choices), and its `commands` as (name, help, table)."""
_KINDS = {"profile": "profiles", "node": "members", "ssh": "hosts", "jump": "hosts", "context": "contexts"}
"""Maps an argument's argparse `dest` to the kind of value to complete. A switch has the empty kind."""


def build() -> Table:
    parser = build_parser()
    add_target(parser, named=False)  # these flags may precede the command
    return _describe(parser)


def _describe(parser: argparse.ArgumentParser) -> Table:
    table: Table = {"arguments": [], "commands": []}
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for entry in action._choices_actions:
                table["commands"].append([entry.dest, entry.help, _describe(action.choices[entry.dest])])
        elif action.help != argparse.SUPPRESS:
            kind = "" if action.nargs == 0 else _KINDS.get(action.dest, "any")
            if action.dest == parser.get_default("optional_word"):
                # The word is more often the profile.
                kind = _KINDS["profile"]
            choices = FORMS if action.dest == "write_out" else action.choices
            table["arguments"].append([action.option_strings or [action.dest], action.help, kind, choices])

    # The parser does not know the subcommands of etcdctl.
    if line := LINES.get(parser.prog.removeprefix("etcdtui ")):
        first_words = [part.split()[0] for part in line.usage.split(" | ") if part]
        if verbs := [word for word in first_words if word.islower()]:
            table["arguments"].append([["verb"], None, "any", verbs])
    return table
