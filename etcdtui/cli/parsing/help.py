"""The `--help` text: the commands grouped by subject, and examples for each command."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Mapping

SUBJECTS: Mapping[str, str] = {
    "console": "launch demo browse",
    "watch": "status members health diagnose wait report record space",
    "nodes": "",
    "members": "",
    "maintenance": "settings certs",
    "backup and recovery": "snapshot undelete diff",
    "interrupted and saved changes": "plans resume undo forget run audit",
    "new clusters": "render",
    "settings": "config adopt doctor rights themes completion man",
    "commands of etcdctl": "get put del txn watch compaction lease endpoint member alarm auth user role "
    "version ctl",
}
"""The sections of `etcdtui --help`, with the commands that are not actions."""
ACTION_SUBJECTS = {
    "node": "nodes",
    "rolling": "nodes",
    "members": "members",
    "maintenance": "maintenance",
    "recovery": "backup and recovery",
    "bootstrap": "new clusters",
}


def sections() -> dict[str, list[str]]:
    # Imported here, because importing all actions is slow.
    from etcdtui.ops.registry import ACTIONS

    actions: dict[str, list[str]] = {subject: [] for subject in SUBJECTS}
    for action in ACTIONS:
        if action.examples:
            actions[ACTION_SUBJECTS[action.group]].append(action.id.removesuffix("-node"))
    return {subject: [*actions[subject], *names.split()] for subject, names in SUBJECTS.items()}


def examples(parser: argparse.ArgumentParser) -> Iterator[str]:
    """Yield the example command lines of a command and of its subcommands."""
    yield from (f"etcdtui {line}" for line in getattr(parser, "examples", ()))
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for command in action.choices.values():
                yield from examples(command)


def usage(parser: argparse.ArgumentParser) -> str:
    """Return a short usage line with only the positional arguments."""
    places = ["COMMAND [PROFILE]"] if parser.prog == "etcdtui" else []
    for action in () if places else parser._actions:
        if not action.option_strings:
            word = str(action.metavar or action.dest)
            places.append({"?": f"[{word}]", "+": f"{word} ..."}.get(str(action.nargs), word))
    return " ".join((parser.prog, *places, "[options]"))


def help_text(parser: argparse.ArgumentParser) -> str:
    if parser.prog != "etcdtui":
        text = argparse.ArgumentParser.format_help(parser)
        return "\n  ".join((f"{text}\nexamples:", *examples(parser))) + "\n"
    (commands,) = (action for action in parser._actions if isinstance(action, argparse._SubParsersAction))
    ungrouped = {action.dest: action for action in commands._choices_actions}
    formatter = parser._get_formatter()
    formatter.add_usage(usage(parser), (), ())
    formatter.add_text(parser.description)
    subjects = {
        subject: [ungrouped.pop(name) for name in names if name in ungrouped]
        for subject, names in sections().items()
    }
    for subject, listed in {**subjects, "more": list(ungrouped.values())}.items():
        formatter.start_section(subject)
        formatter.add_arguments(listed)
        formatter.end_section()
    formatter.add_text(parser.epilog)
    return formatter.format_help()
