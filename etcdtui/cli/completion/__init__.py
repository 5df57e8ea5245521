"""Completes commands, flags, profiles, members and hosts for the shells and for kubectl, with argcomplete."""

import argparse
import io
import json
import os
import re
import shlex
import sys
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any

lazy import argcomplete

from etcdtui import __version__, paths
from etcdtui.user_files import decode_text, read_user_file, user_path
lazy from etcdtui.cli.completion.table import Table, build


def complete_line(**options: Any) -> None:
    """Print the candidates for the line in argcomplete's variables, and end the process."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    _add_arguments(parser, _table(), os.environ["COMP_LINE"].split())
    argcomplete.ExclusiveCompletionFinder()(parser, always_complete_options=False, **options)


def complete_words(words: Sequence[str]) -> int:
    """Print the candidates for the last word, one per line, each followed by a tab and its description."""
    line = shlex.join(["etcdtui", *(words or [""])])
    os.environ.update(
        COMP_LINE=line,
        COMP_POINT=str(len(line)),
        _ARGCOMPLETE="1",
        _ARGCOMPLETE_DFS="\t",
        _ARGCOMPLETE_IFS="\n",
        _ARGCOMPLETE_SHELL="fish",  # which wants no escapes
    )

    output = io.StringIO()
    try:
        # Without a candidate, the caller completes file names.
        complete_line(output_stream=output, exit_method=bool, append_space=False, default_completer=None)
    except Exception:  # noqa: BLE001  # never print an error into the user's prompt
        return 1

    for candidate in output.getvalue().splitlines():
        print(candidate.removesuffix("\t"))
    return 0


def kubectl() -> int:
    """Entry point that kubectl runs to complete ``kubectl etcdtui``."""
    code = complete_words(sys.argv[1:])
    print(":0")
    return code


def _table() -> Table:
    """Return the cached completion table, rebuilding it if it is missing or outdated."""
    # The real parser imports every action, which would make each Tab take about a second.
    sources = (
        "parsing/parser.py",
        "parsing/arguments.py",
        "parsing/action_arguments.py",
        "etcdctl/arguments.py",
        "etcdctl/lines.py",
        "completion/table.py",
    )
    mtime = max((Path(__file__).parents[1] / name).stat().st_mtime_ns for name in sources)
    file = paths.cache_dir() / "completion.json"
    try:
        stored = json.loads(file.read_bytes())
        if stored["made"] == [__version__, mtime]:
            table: Table = stored["table"]
            return table
    except OSError, ValueError, KeyError, TypeError:
        pass
    table = build()
    try:
        file.parent.mkdir(parents=True, exist_ok=True)
        paths.replace_file(file, json.dumps({"made": [__version__, mtime], "table": table}), durable=False)
    except OSError:
        pass
    return table


def _add_arguments(parser: argparse.ArgumentParser, table: Table, typed: Sequence[str]) -> None:
    """Add the arguments of a command and of its typed subcommands."""
    for names, text, kind, choices in table["arguments"]:
        if not kind:
            parser.add_argument(*names, help=text, action="store_true")
            continue
        argument = parser.add_argument(*names, help=text, choices=choices)
        if kind in _NAMES:
            vars(argument)["completer"] = partial(_names, kind)

    if not table["commands"]:
        parser.add_argument("files", nargs="*")
        return

    commands = parser.add_subparsers()
    for name, text, subtable in table["commands"]:
        command = commands.add_parser(name, help=text, add_help=False, allow_abbrev=False)
        if name in typed:
            _add_arguments(command, subtable, typed)


def _names(kind: str, prefix: str, **_context: object) -> list[str]:
    earlier_hosts = prefix[: prefix.rfind(",") + 1] if kind == "hosts" else ""
    return [earlier_hosts + name for name in _NAMES[kind]()]


def _profiles() -> Iterator[str]:
    """Yield the profile names in the configuration file. Uses regexes, because a YAML parser is too slow."""
    named = os.environ.get("ETCDTUI_CONFIG")
    text = _read(user_path(named) if named else paths.config_file())
    match = re.search(
        r"^profiles:[ \t]*(?:#.*)?\n((?:[ \t].*\n|[ \t]*#.*\n|[ \t]*\n)*)", f"{text}\n", re.MULTILINE
    )
    body = match[1] if match else ""
    if indented := re.search(r"^( +)[^\s#]", body, re.MULTILINE):
        yield from re.findall(rf"^{indented[1]}[\"']?(\w[\w.@:-]*?)[\"']?:(?:\s|$)", body, re.MULTILINE)
    yield "demo"


def _members() -> Iterator[str]:
    """Yield the names of all members that etcdtui has recorded."""
    for file in sorted((paths.state_dir() / "members").glob("*.json")):
        yield from (member["name"] for member in json.loads(_read(file) or "{}").values())


def _hosts() -> Iterator[str]:
    """Yield the hosts in ~/.ssh/config."""
    for line in re.findall(
        r"^[ \t]*Host[ \t=]+(.+)$", _read(Path.home() / ".ssh/config"), re.MULTILINE | re.I
    ):
        yield from (name for name in line.split() if not set(name) & set("*?!"))


def _contexts() -> Iterator[str]:
    for name in (os.environ.get("KUBECONFIG") or str(Path.home() / ".kube/config")).split(os.pathsep):
        match = re.search(r"^contexts:\n((?:[- ].*\n)*)", f"{_read(Path(name))}\n", re.MULTILINE)
        yield from re.findall(r"^(?:- | {2})name: [\"']?([^\s\"']+)", match[1] if match else "", re.MULTILINE)


def _read(file: Path) -> str:
    try:
        text = decode_text(read_user_file(file)).replace("\N{NO-BREAK SPACE}", " ")
        return "\n".join(text.splitlines())
    except OSError:
        return ""


_NAMES: dict[str, Callable[[], Iterator[str]]] = {
    "profiles": _profiles,
    "members": _members,
    "hosts": _hosts,
    "contexts": _contexts,
}
