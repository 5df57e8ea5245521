"""The table of commands, flags and arguments for completion, built from the parser."""

import argparse
from typing import Any

from etcdtui.cli.etcdctl.lines import LINES
from etcdtui.cli.parsing.parser import build_parser

Table = dict[str, dict[str, Any]]
"""Maps each command to its flags, subcommands and argument kinds."""
_KINDS = {
    "profile": "profiles", "node": "members", "ssh": "hosts", "jump": "hosts", "context": "contexts",
    "write_out": "=simple|json|fields|table|protobuf",
}  # fmt: skip
"""Maps an argument's argparse `dest` to the kind of value to complete."""


def build() -> Table:
    """Return the table of all commands. The empty name is the top-level `etcdtui` command."""
    table: Table = {}
    _add(table, "", build_parser())
    return table


def _add(table: Table, name: str, parser: argparse.ArgumentParser) -> None:
    entry: dict[str, Any] = {"flags": {}, "verbs": [], "arguments": []}
    table[name] = entry
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            texts = {choice.dest: choice.help or "" for choice in action._choices_actions}
            entry["verbs"] = [[verb, texts.get(verb, "")] for verb in action.choices]
            for verb, command in action.choices.items():
                _add(table, f"{name} {verb}".strip(), command)
        elif action.help != argparse.SUPPRESS:
            kind = "" if action.nargs == 0 else _kind(action)
            for flag in action.option_strings:
                entry["flags"][flag] = [kind, (action.help or "").replace("%%", "%")]
            if not action.option_strings:
                entry["arguments"].append(kind)
    if name in LINES:
        verbs = [part.split()[0] for part in LINES[name].usage.split(" | ") if part]
        entry["verbs"] = [[verb, ""] for verb in verbs if verb.islower()]


def _kind(action: argparse.Action) -> str:
    if action.choices:
        return "=" + "|".join(map(str, action.choices))
    return _KINDS.get(action.dest, "any")
