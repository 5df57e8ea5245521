"""Separates the secrets from etcd's command line and variables."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.redaction import MASK, may_be_secret, public_value, without_variables
from etcdtui.model.settings.arguments import split_arguments
from etcdtui.model.settings.setting import flag_name


class PublicCommand(NamedTuple):
    """A command without the flags and variables that may be secret. It has no placeholders."""

    argv: tuple[str, ...]
    env: dict[str, str]
    left_out: tuple[str, ...]
    """The names of those flags and variables."""


def is_secret(setting: str, value: str) -> bool:
    """Return whether the value of one of etcd's flags or variables must not be stored or shown."""
    return public_value(setting, value) != value


def is_credential(setting: str, value: str) -> bool:
    """Like `is_secret`, but a name that is merely unknown does not count."""
    return is_secret(setting, value) and may_be_secret(f"--{flag_name(setting)}", value)


def public_command(argv: Sequence[str], env: Mapping[str, str]) -> PublicCommand:
    left_out = [name for name, value in env.items() if _is_secret_variable(name, value)]
    public_env = {name: value for name, value in env.items() if name not in left_out}

    public_argv: list[str] = []
    for words, secret_name in _arguments(argv):
        if secret_name:
            left_out.append(secret_name)
        else:
            public_argv += words
    return PublicCommand(tuple(public_argv), public_env, tuple(left_out))


def masked_line(argv: Sequence[str], env: Mapping[str, str]) -> str:
    """Return a command for display, with its variables first."""
    parts = []
    for name, value in env.items():
        is_hidden = _is_secret_variable(name, value)
        parts.append(f"{name}={MASK}" if is_hidden else shlex.quote(f"{name}={value}"))
    for words, secret_name in _arguments(argv):
        parts.append(f"{secret_name}={MASK}" if secret_name else _masked_words(words))
    return " ".join(parts)


def _masked_words(words: Sequence[str]) -> str:
    """The script of a wrapper, such as ``sh -c``, is a single word."""
    return shlex.join(without_variables(word) if " " in word else word for word in words)


def _is_secret_variable(name: str, value: str) -> bool:
    if name.startswith("ETCD_"):
        return is_secret(name, value)
    return bool(value) and may_be_secret(name, value)


def _arguments(argv: Sequence[str]) -> Iterator[tuple[list[str], str]]:
    """Yield the words of each argument, with its name if it may be secret."""
    # A wrapper, such as nice or env, has its own flags and variables before etcd's binary.
    binaries = (at for at, word in enumerate(argv) if word.rpartition("/")[2] == "etcd" and "=" not in word)
    binary_at = next(binaries, 0)
    for word in argv[: binary_at + 1]:
        name, _, value = word.partition("=")
        yield [word], name if _is_secret_variable(name, value) else ""

    for name, value, words in split_arguments(argv[binary_at:]):
        has_value = len(words) > 1 or "=" in words[0]
        yield words, f"--{name}" if name and has_value and is_secret(name, value) else ""
