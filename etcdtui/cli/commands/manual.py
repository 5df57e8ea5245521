"""The `completion` and `man` commands."""

import argparse
from functools import partial

import argcomplete
from argparse_manpage.manpage import Manpage  # type: ignore[import-untyped]

import etcdtui
from etcdtui.cli.parsing.arguments import add_decision, add_target
from etcdtui.cli.parsing.help import examples, leaf_commands
from etcdtui.cli.parsing.parser import build_parser

_FILES = (
    ("~/.config/etcdtui/config.yaml", "configuration: profiles, settings, keys"),
    ("~/.config/etcdtui/themes/*.yaml", "themes"),
    ("~/.local/state/etcdtui/audit.jsonl", "audit log"),
)


def completion(args: argparse.Namespace) -> int:
    print(argcomplete.shellcode(["etcdtui"], shell=args.shell), end="")
    return 0


def man(_args: argparse.Namespace) -> int:
    parser = build_parser()
    parser._positionals.title = "commands"
    # A wrapped line that begins with a quote or a dot would be a request for man.
    parser.formatter_class = partial(argparse.HelpFormatter, width=10_000)

    # List the options of most commands only once, which makes the page a quarter as long.
    add_target(parser, named=False)
    add_decision(parser)
    shared = {action.help for action in parser._actions if action.dest != "output"}
    for command in leaf_commands(parser):
        # The description would only repeat the command's help.
        command.description = "\n".join((".nf", *examples(command), ".fi"))
        for action in command._actions:
            if action.help in shared:
                action.help = argparse.SUPPRESS

    page = Manpage(parser, format="single-commands-section")
    page.description = "operations console for etcd clusters"
    page.source = f"etcdtui {etcdtui.__version__}"
    page.manual = "User Commands"
    page.add_section("description", "=", "Without a command the console opens.")
    page.add_section("files", "=", "\n".join(f".TP\n{path}\n{text}" for path, text in _FILES))
    page.add_section("see also", "=", "etcdctl(1), etcd(1)")
    print(page, end="")
    return 0
