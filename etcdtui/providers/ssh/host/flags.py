"""Parses etcd's flags, environment variables and configuration file with etcd's precedence rules."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from etcdtui.providers.ssh.host.config_file import settings_of

FORCE_NEW_CLUSTER = "force-new-cluster"
"""This flag applies to a single start and is never treated as part of a node's settings."""
FORCE_NEW_CONFIG_SUFFIX = f".{FORCE_NEW_CLUSTER}"
"""Suffix of the temporary configuration file for a start with ``--force-new-cluster``."""
ReadFile = Callable[[str], str]
"""Returns the text of a file on the host, or an empty string if it cannot be read."""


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


def parse_variables(env: Mapping[str, str]) -> dict[str, str]:
    """Convert environment variables to etcd settings, e.g. ``ETCD_DATA_DIR`` to ``data-dir``."""
    return {
        key.removeprefix("ETCD_").lower().replace("_", "-"): value
        for key, value in env.items()
        if key.startswith("ETCD_") and value
    }


def environment_lines(text: str) -> Iterator[tuple[str, str, str]]:
    """Yield (text, variable, value) for each line of an environment file, joining continued lines.

    Follows systemd's parser (``src/basic/env-file.c``). For comments and invalid lines the variable is empty.
    """
    state, key, value, kept, start = "key", "", "", 0, 0
    for at, ch in enumerate(f"{text}\n"):
        ends = ch in "\n\r"
        if state == "key":
            if ch == "=":
                state, value, kept = "before value", "", 0
            elif not key and ch in "#;":
                state = "comment"
            elif not ends and (key or not ch.isspace()):
                key += ch
        elif state == "comment":
            state = "comment, escaped" if ch == "\\" else state
        elif state == "comment, escaped":
            state, ends = "comment", False
        elif state == "escaped":
            state, value, ends = "value", value if ends else value + ch, False
            kept = len(value)
        elif state == "double, escaped":
            state, value = '"', value + ("" if ch == "\n" else ch if ch in '"\\`$' else f"\\{ch}")
        elif state in ("'", '"'):
            ends = False
            if ch == state:
                state, kept = "before value", len(value)
            elif state == '"' and ch == "\\":
                state = "double, escaped"
            else:
                value += ch
        elif ch == "\\":
            state, kept = "escaped", len(value)
        elif state == "before value" and ch in "'\"":
            state = ch
        elif not ends and (state == "value" or ch not in " \t"):
            state, value = "value", value + ch
            kept = kept if ch in " \t" else len(value)
        if ends and state != '"' and start < len(text):
            named = state not in ("key", "comment") and re.fullmatch(r"[A-Za-z_]\w*", key.strip(), re.ASCII)
            yield text[start : at + 1], key.strip() if named else "", value[:kept] if named else ""
            state, key, start = "key", "", at + 1
    if start < len(text):
        # An unclosed quote extends to the end of the file.
        yield text[start:], key.strip(), value


def read_environment_file(text: str) -> dict[str, str]:
    return {key: value for _, key, value in environment_lines(text) if key}


def parse_environment_file(text: str) -> dict[str, str]:
    """Return the ``ETCD_*`` variables of an environment file."""
    return {key: value for key, value in read_environment_file(text).items() if key.startswith("ETCD_")}


def split_urls(text: str) -> tuple[str, ...]:
    return tuple(url.strip() for url in text.split(",") if url.strip())


def read_settings(
    argv: Sequence[str], env: Mapping[str, str], read: ReadFile, cwd: str = ""
) -> dict[str, str]:
    """Return etcd's effective settings, following ``server/etcdmain/config.go``.

    A configuration file replaces all other settings. Without one, flags override environment variables.

    Args:
        cwd: etcd's working directory, used to resolve relative paths. Empty if unknown.
    """
    given = parse_flags(argv)
    values = parse_variables(env)
    for source in (given, values):
        source.pop(FORCE_NEW_CLUSTER, None)
    if file := given.get("config-file") or values.get("config-file"):
        out = settings_of(read(posixpath.join(cwd, file)))
    else:
        out = {**values, **given}
    if cwd and (out or not file):
        out.setdefault("data-dir", f"{out.get('name') or 'default'}.etcd")
        for key in ("data-dir", "wal-dir"):
            if out.get(key):
                out[key] = posixpath.normpath(posixpath.join(cwd, out[key]))
    return out


def without_force_new(argv: Sequence[str]) -> tuple[str, ...]:
    """Remove ``--force-new-cluster`` and its temporary configuration file from a command line."""
    kept = (word for word in argv if word.lstrip("-").partition("=")[0] != FORCE_NEW_CLUSTER)
    return tuple(word.removesuffix(FORCE_NEW_CONFIG_SUFFIX) for word in kept)
