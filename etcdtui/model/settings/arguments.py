"""Reads and edits the flags in etcd's argument list."""

import re
from collections.abc import Iterator, Sequence

from etcdtui.model.settings.setting import Changes, Setting

FORCE_NEW_CLUSTER = "force-new-cluster"
"""This flag applies to a single start and is never treated as part of a node's settings."""
FORCE_NEW_CONFIG_SUFFIX = f".{FORCE_NEW_CLUSTER}"
"""Suffix of the temporary configuration file for a start with ``--force-new-cluster``."""
_FLAG = re.compile(r"--?[A-Za-z]")
_FREE_TEXT = ("discovery-password", "discovery-token")
"""The value of these flags can look like another flag."""


def split_arguments(argv: Sequence[str]) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the name, the value and the words of each argument. The name is empty if it is not a flag."""
    rest = list(argv[1:])
    while rest:
        word = rest.pop(0)
        name, equals, value = word.lstrip("-").partition("=")
        if not _FLAG.match(word):
            yield "", "", [word]
        elif equals or not rest or (_FLAG.match(rest[0]) and name not in _FREE_TEXT):
            yield name, value if equals else "true", [word]
        else:
            yield name, rest[0], [word, rest.pop(0)]


def parse_flags(argv: Sequence[str]) -> dict[str, str]:
    """Return the flags after the binary: ``--name=x``, ``--name x``, ``-name x``. The last value wins."""
    return {name: value for name, value, _ in split_arguments(argv) if name}


def of_argv(argv: Sequence[str], where: str) -> tuple[Setting, ...]:
    return tuple(Setting(name, value, where, is_flag=True) for name, value in parse_flags(argv).items())


def changed_flags(argv: Sequence[str], changes: Changes) -> list[str]:
    """Apply changes to a command line. New flags are appended."""
    out = list(argv[:1])
    left = dict(changes)
    for name, _, words in split_arguments(argv):
        if name not in changes:
            out += words
        elif (value := left.pop(name, None)) is not None:
            out.append(f"--{name}={value}")
    return out + [f"--{name}={value}" for name, value in left.items() if value is not None]


def without_force_new(argv: Sequence[str]) -> tuple[str, ...]:
    """Remove ``--force-new-cluster`` and its temporary configuration file from a command line."""
    kept = changed_flags(argv, {FORCE_NEW_CLUSTER: None})
    return tuple(word.removesuffix(FORCE_NEW_CONFIG_SUFFIX) for word in kept)
