"""Reads and edits the flags in etcd's argument list."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from etcdtui.model.settings.setting import Setting

FORCE_NEW_CLUSTER = "force-new-cluster"
"""This flag applies to a single start and is never treated as part of a node's settings."""
FORCE_NEW_CONFIG_SUFFIX = f".{FORCE_NEW_CLUSTER}"
"""Suffix of the temporary configuration file for a start with ``--force-new-cluster``."""


def parse_flags(argv: Sequence[str]) -> dict[str, str]:
    """Return etcd's flags in a command line: ``--name=x``, ``--name x``, ``-name x``."""
    out: dict[str, str] = {}
    rest = list(argv[1:])
    while rest:
        word = rest.pop(0)
        if not word.startswith("-"):
            continue
        name, equals, value = word.lstrip("-").partition("=")
        if not equals:
            value = rest.pop(0) if rest and not rest[0].startswith("-") else "true"
        out[name] = value
    return out


def of_argv(argv: Sequence[str], where: str) -> tuple[Setting, ...]:
    """Return the flags of an exact command line, whose first word is the binary."""
    settings, rest = [], list(argv[1:])
    while rest:
        word = rest.pop(0)
        if word.startswith("-"):
            name, equals, value = word.lstrip("-").partition("=")
            if not equals:
                value = rest.pop(0) if rest and not re.match(r"--?[a-z]", rest[0]) else "true"
            settings.append(Setting(name, value, where, is_flag=True))
    return tuple(settings)


def changed_flags(argv: Sequence[str], changes: Mapping[str, str | None]) -> list[str]:
    """Apply changes to a command line. New flags are appended."""
    out, rest, left = list(argv[:1]), list(argv[1:]), dict(changes)
    while rest:
        word = rest.pop(0)
        name, equals, _ = word.lstrip("-").partition("=")
        if not word.startswith("-") or name not in changes:
            out.append(word)
            continue
        if not equals and rest and not rest[0].startswith("-"):
            rest.pop(0)
        if (value := left.pop(name, None)) is not None:
            out.append(f"--{name}={value}")
    return out + [f"--{name}={value}" for name, value in left.items() if value is not None]


def without_force_new(argv: Sequence[str]) -> tuple[str, ...]:
    """Remove ``--force-new-cluster`` and its temporary configuration file from a command line."""
    kept = (word for word in argv if word.lstrip("-").partition("=")[0] != FORCE_NEW_CLUSTER)
    return tuple(word.removesuffix(FORCE_NEW_CONFIG_SUFFIX) for word in kept)
