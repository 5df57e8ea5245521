"""Reads the profile at the end of an etcdctl command, as in ``etcdtui member list prod``.

etcdctl ignores many surplus arguments, so such a command would run on the default cluster.
"""

import argparse
import os
from collections.abc import Collection, Mapping, Sequence
from difflib import get_close_matches
from typing import NamedTuple

from etcdtui.cli.etcdctl.lines import LineError, abbreviated
from etcdtui.cli.output.printing import can_ask, print_error
from etcdtui.cli.parsing.corrections import correction, shown
from etcdtui.cli.target import has_selector, profile_names
from etcdtui.config.load import find_file, load

ARGUMENTS: Mapping[str, int | Mapping[str, int]] = {
    "get": 1, "put": 2, "del": 1, "txn": 0, "watch": 1, "compaction": 1, "version": 0,
    "lease": {"grant": 1, "revoke": 1, "timetolive": 1, "list": 0, "keep-alive": 1},
    "endpoint": {"status": 0, "health": 0, "hashkv": 0},
    "member": {"list": 0, "add": 1, "remove": 1, "update": 1, "promote": 1},
    "alarm": {"list": 0, "disarm": 0},
    "auth": {"enable": 0, "disable": 0, "status": 0},
    "user": {"list": 0, "get": 1, "add": 1, "delete": 1, "passwd": 1, "grant-role": 2, "revoke-role": 2},
    "role": {"list": 0, "get": 1, "add": 1, "delete": 1, "grant-permission": 3, "revoke-permission": 2},
}  # fmt: skip
"""The number of arguments of each command or subcommand, without a range end."""
_WITH_RANGE = ("get", "del", "watch", "role grant-permission", "role revoke-permission")
_TOLERANT = (
    "get", "put", "watch", "version", "lease list", "member list", "endpoint status", "endpoint health",
    "endpoint hashkv", "role grant-permission", "role revoke-permission",
)  # fmt: skip
"""The commands that ignore surplus arguments. The others refuse them with etcdctl's error."""
_RANGE_END_SIMILARITY = 0.75
"""Two swapped letters in a word of four still count as a typo."""
_SURPLUS_SIMILARITY = 0.6
"""A word that the command would ignore also counts as a profile if it is as short as stg for staging."""
_MIN_ABBREVIATION = 3


def take_profile(args: argparse.Namespace, line: Sequence[str]) -> None:
    """Move a surplus last argument that names a profile to ``args.profile``. Raises LineError.

    Args:
        line: the whole command line, for errors.
    """
    # The words after `--` are a command that `watch` runs.
    tail = (args.after or []) if args.command == "watch" else []
    words = args.words[: len(args.words) - len(tail)]
    usual, most, ignores_more = _arity(args, words)
    if len(words) <= usual:
        return

    # The command reads the file again, and prints its warnings.
    file, is_named = find_file(args.config)
    config = load(file, required=is_named)
    names = profile_names(config)
    # A script for etcdctl does not know the built-in demo, so a word that only resembles it is no typo.
    meant = names if can_ask() else {*config.profiles, *config.errors}
    if len(words) <= most:
        key, word = words[-2:]
        if word in names:
            _refuse_range_end(args, line, word, word)
        elif not _continues(key, word) and (name := _similar(word, meant, _RANGE_END_SIMILARITY)):
            _refuse_range_end(args, line, word, name)
        return

    if words[-1] in names:
        name = words.pop()
        if args.profile not in (None, name):
            raise LineError(f"profile {name} and --profile {args.profile} cannot be combined")
        args.profile = name
        args.words = [*words, *tail]
    if len(words) > most and (ignores_more or can_ask()):
        _report_surplus(args, line, words[most:], meant)


class _Arity(NamedTuple):
    usual: int
    """The number of words without a range end, including the subcommand."""
    most: int
    ignores_more: bool = False


def _arity(args: argparse.Namespace, words: Sequence[str]) -> _Arity:
    name = args.command
    count = ARGUMENTS[name]
    if not isinstance(count, int):
        verb = abbreviated(words[0], count) if words else None
        if verb is None:
            # The command reports the unknown subcommand.
            return _Arity(len(words), len(words))
        name += f" {verb}"
        count = 1 + count[verb]

    if name == "put" and args.ignore_value:
        return _Arity(1, 1)
    if name == "watch" and (args.interactive or os.environ.get("ETCDCTL_WATCH_KEY")):
        return _Arity(0, 0, ignores_more=bool(args.interactive))
    if name not in _WITH_RANGE:
        return _Arity(count, count, name in _TOLERANT)
    if args.prefix or getattr(args, "from_key", False):
        return _Arity(count, count, ignores_more=name == "watch")
    return _Arity(count, count + 1, name in _TOLERANT)


def _continues(key: str, word: str) -> bool:
    """Return whether a range end is made from its key, as in ``prod/ prod0`` or ``prod/a prod/z``."""
    return "/" in word or (key.startswith(word[:-1]) and not word[-1:].isalpha())


def _refuse_range_end(args: argparse.Namespace, line: Sequence[str], word: str, name: str) -> None:
    """Refuse a range end that may be meant as a profile, unless a flag says what is meant."""
    if has_selector(args) or getattr(args, "range", False):
        return

    end = line.index("--") if "--" in line else len(line)
    etcdctl_words = line[:end] if args.command == "watch" else line
    at = max(index for index, typed in enumerate(etcdctl_words) if typed == word)
    on_profile = [*line[:at], *line[at + 1 :]]
    on_profile[min(at, end) : min(at, end)] = ["--profile", name]
    as_range = [*line[:end], "--range", *line[end:]] if args.command == "del" else ["ctl", *line]

    raise LineError(
        f"{word!r} could be a profile or the end of a key range: "
        f"run {shown(on_profile)} for the profile, or {shown(as_range)} for the range"
    )


def _report_surplus(
    args: argparse.Namespace, line: Sequence[str], surplus: Sequence[str], names: Collection[str]
) -> None:
    """Refuse surplus words. A script may rely on etcdctl's tolerance, unless it seems to name a profile."""
    word = surplus[-1]
    problem = f"unexpected argument {word!r}"
    similar = (_similar(typed, names, _SURPLUS_SIMILARITY) for typed in reversed(surplus))
    names_profile = False
    if args.command == "member" and "://" in word:
        problem += f", did you mean --peer-urls={word}"
    elif name := next(filter(None, similar), None):
        problem += f"; did you mean the profile {name}?"
        names_profile = not has_selector(args)
    elif not has_selector(args) and (error := correction(line)):
        problem += f": {error}"
        names_profile = True
    else:
        problem += f" (etcdtui {args.command} --help)"

    if names_profile or can_ask():
        raise LineError(problem)
    print_error(f"warning: {problem}")


def _similar(word: str, names: Collection[str], similarity: float) -> str | None:
    """Return the profile of which a word is a misspelling or another form."""
    word = word.casefold()
    folded = {name.casefold(): name for name in sorted(names)}
    matches = get_close_matches(word, folded, 1, similarity)
    matches += (name for name in folded if _abbreviates(word, name) or _abbreviates(name, word))
    return folded[matches[0]] if matches else None


def _abbreviates(short: str, long: str) -> bool:
    """Return whether a word is another one with letters left out, as in prod for production, or stg."""
    letters = iter(long)
    is_part = all(letter in letters for letter in short)
    return is_part and len(short) >= _MIN_ABBREVIATION and short[0] == long[0]
