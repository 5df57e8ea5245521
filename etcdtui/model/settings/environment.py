"""Reads etcd's environment variables and systemd's environment files."""

import re
from collections.abc import Iterator, Mapping

from etcdtui.model.settings.setting import Setting, flag_name


def of_environment(env: Mapping[str, str], where: str) -> tuple[Setting, ...]:
    """Convert variables to settings, e.g. ``ETCD_DATA_DIR`` to ``data-dir``."""
    return tuple(Setting(flag_name(key), env[key], where) for key in env if key.startswith("ETCD_"))


def parse_variables(env: Mapping[str, str]) -> dict[str, str]:
    """Return the values by flag name. etcd ignores empty variables."""
    return {setting.name: setting.value for setting in of_environment(env, "") if setting.value}


def environment_lines(text: str) -> Iterator[tuple[str, str, str]]:
    """Yield (text, variable, value) for each line of an environment file, joining continued lines.

    Follows systemd's parser (``src/basic/env-file.c``). For comments and invalid lines the variable is empty.
    """
    state = "key"
    key = ""
    value = ""
    kept = 0
    start = 0
    for at, ch in enumerate(f"{text}\n"):
        ends = ch in "\n\r"
        if state == "key":
            if ch == "=":
                state = "before value"
                value = ""
                kept = 0
            elif not key and ch in "#;":
                state = "comment"
            elif not ends and (key or not ch.isspace()):
                key += ch
        elif state == "comment":
            state = "comment, escaped" if ch == "\\" else state
        elif state == "comment, escaped":
            state = "comment"
            ends = False
        elif state == "escaped":
            state = "value"
            value = value if ends else value + ch
            ends = False
            kept = len(value)
        elif state == "double, escaped":
            state = '"'
            value = value + ("" if ch == "\n" else ch if ch in '"\\`$' else f"\\{ch}")
        elif state in ("'", '"'):
            ends = False
            if ch == state:
                state = "before value"
                kept = len(value)
            elif state == '"' and ch == "\\":
                state = "double, escaped"
            else:
                value += ch
        elif ch == "\\":
            state = "escaped"
            kept = len(value)
        elif state == "before value" and ch in "'\"":
            state = ch
        elif not ends and (state == "value" or ch not in " \t"):
            state = "value"
            value = value + ch
            kept = kept if ch in " \t" else len(value)
        if ends and state != '"' and start < len(text):
            named = state not in ("key", "comment") and re.fullmatch(r"[A-Za-z_]\w*", key.strip(), re.ASCII)
            yield text[start : at + 1], key.strip() if named else "", value[:kept] if named else ""
            state = "key"
            key = ""
            start = at + 1
    if start < len(text):
        # An unclosed quote extends to the end of the file.
        yield text[start:], key.strip(), value


def read_environment_file(text: str) -> dict[str, str]:
    return {key: value for _, key, value in environment_lines(text) if key}


def parse_environment_file(text: str) -> dict[str, str]:
    """Return the ``ETCD_*`` variables of an environment file."""
    return {key: value for key, value in read_environment_file(text).items() if key.startswith("ETCD_")}
