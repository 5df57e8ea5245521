"""Parses a command line like etcdctl: flags in any position, abbreviated commands and ETCDCTL_* variables."""

import argparse
import os
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from etcdtui.cli.etcdctl.lines import ERROR, LINES, LineError, abbreviated, command_at, expect, pick
from etcdtui.cli.output.results import Output
from etcdtui.cli.parsing.arguments import Parser
from etcdtui.config.etcdctl_environment import FALSE, TRUE, boolean, timeout
lazy from etcdtui.config.yaml_tree import did_you_mean

Build = Callable[[str], "Parser"]
_REFUSED: Mapping[str, str] = {
    "check": "`etcdtui diagnose` finds slow disks and links",
    "completion": "`etcdtui completion SHELL` prints the script for etcdtui",
    "downgrade": "`etcdtui downgrade VERSION` enables the downgrade and restarts the members one at a time",
    "elect": "use etcdctl itself, with `command etcdctl elect`",
    "lock": "use etcdctl itself, with `command etcdctl lock`",
    "make-mirror": "use etcdctl itself, with `command etcdctl make-mirror`",
    "migrate": "use etcdctl 3.4 itself, with `command etcdctl migrate`",
}
"""Unsupported etcdctl commands and their alternatives."""
_V2: Mapping[str, str] = {
    "backup": "snapshot save FILE",
    "cluster-health": "endpoint health --cluster",
    "ls": "get KEY --prefix --keys-only",
    "mk": "put KEY VALUE",
    "rm": "del KEY",
    "set": "put KEY VALUE",
    "update": "put KEY VALUE",
}
"""Commands of the etcd v2 API and their v3 equivalents."""
_OWN = ("defrag", "move-leader", "snapshot")
"""etcdctl commands that `ctl` handles itself, because etcdtui has different commands with these names."""
_COMMANDS = {*LINES, *_OWN, *_REFUSED} - {"ctl"}
REFUSED_FLAGS: Mapping[str, str] = {
    "-d": "specify the endpoints with --endpoints",
    "--discovery-srv": "specify the endpoints with --endpoints",
    "--discovery-srv-name": "specify the endpoints with --endpoints",
    "--auth-jwt-token": "log in with --user",
    "--data-dir": "stop the member and run `etcdutl defrag --data-dir DIR` on its host",
}
"""Unsupported etcdctl flags and their alternatives."""
_BOOLEAN = {**dict.fromkeys(TRUE, True), **dict.fromkeys(FALSE, False)}


def read(parser: Parser, args: Sequence[str]) -> argparse.Namespace:
    """Parse the flags and positional arguments of one command.

    ``words`` in the result holds all positional arguments. ``after`` holds only the arguments after ``--``,
    or None if there is no ``--``.

    Raises LineError if a flag is unknown or has an invalid value.
    """
    Output.as_etcdctl = True
    parsed = argparse.Namespace(words=[], after=None)
    for action in parser._actions:
        if argparse.SUPPRESS not in (action.dest, action.default):
            setattr(parsed, action.dest, action.default)
    rest = list(args)
    while rest:
        word = rest.pop(0)
        if word == "--":
            parsed.after = rest
            break
        if word.startswith("--"):
            name, equals, value = word.partition("=")
            _take(parser, parsed, name, value if equals else None, rest)
        elif word.startswith("-") and word != "-":
            _take_letters(parser, parsed, word[1:], rest)
        else:
            parsed.words.append(word)
    parsed.words += parsed.after or []
    _add_variables(parsed)
    return parsed


def _take_letters(parser: Parser, parsed: argparse.Namespace, letters: str, rest: list[str]) -> None:
    """Parse short flags: ``-i``, ``-w json``, ``-wjson``, ``-w=json`` or ``-iwjson``."""
    while letters:
        name = f"-{letters[0]}"
        letters = letters[1:]
        if letters.startswith("="):
            value = letters[1:]
            letters = ""
        elif letters and not _is_switch(parser, name):
            value = letters
            letters = ""
        else:
            value = None
        _take(parser, parsed, name, value, rest)


def _is_switch(parser: Parser, name: str) -> bool:
    action = parser._option_string_actions.get(name)
    return action is None or action.nargs == 0


def _take(parser: Parser, parsed: argparse.Namespace, name: str, value: str | None, rest: list[str]) -> None:
    """Parse one flag, consuming the next word if the flag needs a value. Raises LineError."""
    action = parser._option_string_actions.get(name)
    if action is None and name in REFUSED_FLAGS:
        raise LineError(f"{name} is not available: {REFUSED_FLAGS[name]}", ERROR)
    if action is None:
        raise LineError(f"unknown flag: {name}", ERROR)
    if action.dest in ("help", "help_all"):
        action(parser, parsed, [])
    elif action.nargs == 0:
        if value is not None and value not in _BOOLEAN:
            raise LineError(f'invalid argument "{value}" for "{name}" flag: expected true or false', ERROR)
        setattr(parsed, action.dest, True if value is None else _BOOLEAN[value])
    else:
        if value is None and not rest:
            raise LineError(f"flag needs an argument: {name}", ERROR)
        _store(parser, parsed, action, name, rest.pop(0) if value is None else value)


def _store(parser: Parser, parsed: argparse.Namespace, action: Any, name: str, text: str) -> None:
    try:
        value = parser._get_value(action, text)
    except argparse.ArgumentError as error:
        raise LineError(f'invalid argument "{text}" for "{name}" flag: {error.message}', ERROR) from None
    if isinstance(value, tuple):
        # Like cobra's StringSlice, a repeated flag appends to the list.
        value = (*(getattr(parsed, action.dest) or ()), *value)
    setattr(parsed, action.dest, value)


def _add_variables(parsed: argparse.Namespace) -> None:
    """Fill in unset output and timeout flags from ETCDCTL_* variables. Raises UsageError."""
    if parsed.write_out is None:
        parsed.write_out = os.environ.get("ETCDCTL_WRITE_OUT") or None
    if parsed.hex is None:
        parsed.hex = boolean(os.environ, "ETCDCTL_HEX", default=False)
    if parsed.timeout is None:
        parsed.timeout = timeout(os.environ, "ETCDCTL_COMMAND_TIMEOUT")


def read_ctl(build: Build, parser: Parser, args: Sequence[str]) -> argparse.Namespace:
    """Parse the arguments of `etcdtui ctl`. Flags may appear before the command.

    Raises LineError if the command is unknown or unsupported.
    """
    Output.as_etcdctl = True
    at = command_at(args)
    if at == len(args) or args[at] == "--":
        return read(parser, [*args[:at], "--help"])
    word = args[at]
    rest = [*args[:at], *args[at + 1 :]]
    profile = None
    after = command_at(rest, at)
    if _is_profile(word, *rest[after : after + 1]):
        profile = word
        word = rest.pop(after)
    if word in ("help", "options"):
        return read_ctl(build, parser, [*rest, "--help"])
    name = abbreviated(word, _COMMANDS)
    if name is None:
        instead = did_you_mean(word, _COMMANDS - _REFUSED.keys())
        if word in _V2:
            instead = f": that is etcd's API v2, use {_V2[word]}"
        raise LineError(f'unknown command "{word}" for "etcdctl"{instead}', ERROR)
    if name in _REFUSED:
        raise LineError(f"{name} is not available: {_REFUSED[name]}", ERROR)
    parsed = (
        _read_own(build, parser, name, rest, at) if name in _OWN else build(name).parse_args([name, *rest])
    )
    if profile is not None:
        if parsed.profile:
            raise LineError(f"profile {profile} and --profile {parsed.profile} cannot be combined", ERROR)
        parsed.profile = profile
    return parsed


def _is_profile(word: str, after: str = "") -> bool:
    """Return whether the first word is a profile name, as in `etcdtui ctl prod get KEY`."""
    if word in {*_COMMANDS, *_V2, "help", "options"}:
        return False
    return after in _COMMANDS or (not abbreviated(word, _COMMANDS) and bool(abbreviated(after, _COMMANDS)))


def _read_own(build: Build, parser: Parser, name: str, rest: list[str], at: int) -> argparse.Namespace:
    """Parse a command that `ctl` handles itself."""
    if name == "snapshot":
        verb = command_at(rest, at)
        offline = abbreviated(rest[verb], ("restore", "save", "status")) if verb < len(rest) else None
        if offline in ("restore", "status"):
            del rest[verb]
            rest = _without_client_flags(parser, rest)
            return argparse.Namespace(command=f"snapshot {offline}", rest=rest, profile=None)
    parsed = read(parser, rest)
    if name == "snapshot":
        return _snapshot(build, parsed)
    parsed.words.insert(0, name)
    return parsed


def _without_client_flags(parser: Parser, args: Sequence[str]) -> list[str]:
    """Remove the client flags that etcdutl does not accept, such as --endpoints."""
    kept = []
    rest = list(args)
    while rest:
        word = rest.pop(0)
        name, equals, _ = word.partition("=")
        action = parser._option_string_actions.get(name)
        if action is None or action.dest in ("help", "help_all", "write_out"):
            kept.append(word)
        elif action.nargs != 0 and not equals and rest:
            rest.pop(0)
    return kept


def _snapshot(build: Build, parsed: argparse.Namespace) -> argparse.Namespace:
    """Convert `snapshot save` arguments to the form that `etcdtui.cli.commands.snapshots.save` expects.

    Raises LineError.
    """
    _, files = pick({"save": None, "status": None, "restore": None}, "snapshot", parsed.words)
    expect(files, 1, "snapshot save expects one argument <filename>")
    native_args = build("snapshot").parse_args(["snapshot", "save", "--file", files[0]])
    # Saving a snapshot has no time limit unless the command line sets one.
    parsed.deadline = parsed.timeout
    parsed.timeout = None
    return argparse.Namespace(
        **{**vars(native_args), **vars(parsed), "command": "snapshot save", "file": files[0]}
    )
