"""The `completion` and `man` commands."""

import argparse
from collections.abc import Iterable, Iterator
from typing import cast

import etcdtui
from etcdtui.cli.completion import script
from etcdtui.cli.parsing.arguments import Parser
from etcdtui.cli.parsing.help import examples, leaf_commands
from etcdtui.cli.parsing.parser import EPILOG, build_parser
from etcdtui.model.text import as_sentence

_FILES = (
    ("~/.config/etcdtui/config.yaml", "configuration: profiles, settings, keys"),
    ("~/.config/etcdtui/themes/*.yaml", "themes"),
    ("~/.local/state/etcdtui/audit.jsonl", "audit log"),
)
_SEE = "etcdctl(1), etcd(1)"


def completion(args: argparse.Namespace) -> int:
    print(script(args.shell), end="")
    return 0


def man(_args: argparse.Namespace) -> int:
    print("\n".join(page(build_parser())))
    return 0


def page(parser: Parser) -> Iterator[str]:
    """Yield the lines of the manual page in man(7) format."""
    commands = {leaf.prog.removeprefix("etcdtui "): cast(Parser, leaf) for leaf in leaf_commands(parser)}
    shared = {flag for action in commands["status"]._actions for flag in action.option_strings}
    yield f'.TH ETCDTUI 1 "" "etcdtui {etcdtui.__version__}" "User Commands"'
    yield from (".SH NAME", r"etcdtui \- operations console for etcd clusters")
    yield from (".SH SYNOPSIS", r"\fBetcdtui\fR [\fICOMMAND\fR] [\fIPROFILE\fR] [\fIOPTIONS\fR]")
    yield from (".SH DESCRIPTION", "Without a command the console opens.")
    yield _text(EPILOG)
    yield ".SH COMMANDS"
    for name, command in commands.items():
        usage = " ".join(command.format_usage().removeprefix("usage: ").split())
        specific_arguments = [
            action for action in command._actions if not shared & set(action.option_strings)
        ]
        positional = " ".join(
            a.metavar or a.dest
            for a in specific_arguments
            if not a.option_strings and isinstance(a.metavar, str)
        )
        words = (
            usage.removeprefix("etcdtui ").removesuffix(" [options]")
            if command.read
            else f"{name} {positional}"
        )
        yield from (".TP", rf"\fB{_text(words.strip())}\fR", _text(command.description or ""))
        if flags := [action for action in specific_arguments if action.option_strings]:
            yield from (".RS", *_options(flags), ".RE")
    yield from (".SH OPTIONS OF MOST COMMANDS", *_options(commands["status"]._actions))
    yield from (".SH EXAMPLES", ".nf", *map(_text, examples(parser)), ".fi")
    yield ".SH FILES"
    for path, text in _FILES:
        yield from (".TP", _text(path), _text(text))
    yield from (".SH SEE ALSO", _SEE)


def _options(actions: Iterable[argparse.Action]) -> Iterator[str]:
    for action in actions:
        if action.option_strings and action.help != argparse.SUPPRESS:
            value = "" if action.nargs == 0 else f" {_text(str(action.metavar or action.dest.upper()))}"
            yield from (".TP", rf"\fB{_text(', '.join(action.option_strings))}\fR{value}")
            yield _text(as_sentence(action.help or "").replace("%%", "%"))


def _text(text: str) -> str:
    """Escape text so that man(7) does not interpret it as markup."""
    text = text.replace("\\", r"\e").replace("-", r"\-").strip()
    return "\n".join(rf"\&{line}" if line[:1] in ".'" else line for line in text.splitlines())
