"""The help texts: an overview of one screen, all commands by subject, and examples for each command."""

import argparse
from collections.abc import Iterator, Mapping

from etcdtui.model.text import as_sentence
lazy from etcdtui.ops.registry import ACTIONS

SUBJECTS: Mapping[str, str] = {
    "console": "launch demo browse",
    "watch": "status members health diagnose wait report record alerts space",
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
"""The sections of `etcdtui --help-all`, with the commands that are not actions."""
ACTION_SUBJECTS = {
    "node": "nodes",
    "rolling": "nodes",
    "members": "members",
    "maintenance": "maintenance",
    "recovery": "backup and recovery",
    "bootstrap": "new clusters",
}
EXAMPLES = (
    ("demo --sample-data", "try it on a local cluster"),
    ("demo --drill lost-quorum", "practice a repair"),
    ("launch prod", "open the console on a profile"),
    ("launch --ssh etcd-a -J bastion", "or on hosts; --context for Kubernetes"),
    ("diagnose prod", "find what is wrong, and how to fix it"),
    ("snapshot save prod", "save a verified backup"),
)
COMMON: Mapping[str, str] = {
    "look": "status members health diagnose",
    "nodes": "start stop restart rolling-restart reboot upgrade",
    "members": "scale replace-member move-leader",
    "data": "snapshot restore undelete free-space defrag",
    "after a failure": "plans resume undo recover-quorum",
    "set up": "adopt bootstrap doctor",
}
"""The commands that the overview names."""
PLAN_OPTIONS = "running the plan"
CLUSTER_OPTIONS = "selecting a cluster without a profile"
KUBERNETES_OPTIONS = "selecting a cluster in Kubernetes"
GENERAL_OPTIONS = "general options"
SHARED_SECTIONS = (PLAN_OPTIONS, CLUSTER_OPTIONS, KUBERNETES_OPTIONS, GENERAL_OPTIONS)
"""The sections of options that many commands share. They follow a command's own options, in this order."""
SELECTION_SECTIONS = (CLUSTER_OPTIONS, KUBERNETES_OPTIONS)
"""Only a command's `--help-all` lists these. The exception is `adopt`, which cannot work without them."""


def overview() -> str:
    """Return the text of `etcdtui --help`, which fits into 80 columns and 23 lines."""
    lines = (
        "usage: etcdtui COMMAND [PROFILE] [options]",
        "",
        "Operations console for etcd clusters on SSH hosts, on Kubernetes or local.",
        "Changes to a cluster's nodes and members are checked and reviewed first.",
        "",
        "examples:",
        *(f"  etcdtui {line:<32}{text}" for line, text in EXAMPLES),
        "",
        "common commands:",
        *(f"  {subject:<17}{', '.join(names.split())}" for subject, names in COMMON.items()),
        "",
        "etcdtui --help-all       all commands, also those of etcdctl, and the exit codes",
        "etcdtui COMMAND --help   the options and examples of a command",
    )
    return "\n".join(lines) + "\n"


class AllCommands(argparse.Action):
    """The flag `--help-all`: all commands, or all options of one command."""

    def __call__(self, parser: argparse.ArgumentParser, *_args: object, **_options: object) -> None:
        print(all_commands(parser) if parser.prog == "etcdtui" else help_text(parser, is_full=True), end="")
        parser.exit()


def sections() -> dict[str, list[str]]:
    actions: dict[str, list[str]] = {subject: [] for subject in SUBJECTS}
    for action in ACTIONS:
        if action.examples:
            actions[ACTION_SUBJECTS[action.group]].append(action.name)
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
    if parser.prog == "etcdtui":
        return "etcdtui COMMAND [PROFILE] [options]"

    places = []
    for action in parser._actions:
        if not action.option_strings:
            word = str(action.metavar or action.dest)
            places.append({"?": f"[{word}]", "+": f"{word} ..."}.get(str(action.nargs), word))
    return " ".join((parser.prog, *places, "[options]"))


class _Sentences(argparse.HelpFormatter):
    def _get_help_string(self, action: argparse.Action) -> str:
        return as_sentence(action.help or "")


def argument_sections(parser: argparse.ArgumentParser) -> dict[str, list[argparse.Action]]:
    """Return the visible arguments of a command by the title of their section, its own first."""
    groups = {group.title or "": group._group_actions for group in parser._action_groups}
    titles = [*(title for title in groups if title not in SHARED_SECTIONS), *SHARED_SECTIONS]
    return {title: [a for a in groups.get(title, ()) if a.help != argparse.SUPPRESS] for title in titles}


def help_text(parser: argparse.ArgumentParser, *, is_full: bool = False) -> str:
    if parser.prog == "etcdtui":
        return overview()

    listed = argument_sections(parser)
    pointer = ""
    if listed[CLUSTER_OPTIONS] and not is_full and parser.prog != "etcdtui adopt":
        listed = {title: arguments for title, arguments in listed.items() if title not in SELECTION_SECTIONS}
        pointer = "\n--help-all adds the options that select a cluster, such as --ssh and --context.\n"

    formatter = _Sentences(parser.prog)
    formatter.add_usage(parser.usage or usage(parser), (), ())
    formatter.add_text(parser.description)
    for title, arguments in listed.items():
        formatter.start_section(title)
        formatter.add_arguments(arguments)
        formatter.end_section()
    return "\n  ".join((f"{formatter.format_help()}{pointer}\nexamples:", *examples(parser))) + "\n"


def leaf_commands(parser: argparse.ArgumentParser) -> Iterator[argparse.ArgumentParser]:
    """Yield the commands below a parser that have no subcommands."""
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for command in action.choices.values():
                yield from list(leaf_commands(command)) or [command]


def all_commands(parser: argparse.ArgumentParser) -> str:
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
