"""Decides whether a container's command line starts etcd, or only has the word among its arguments."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise

_SHELLS = frozenset({"sh", "bash", "dash", "ash", "ksh", "zsh", "su", "runuser"})
"""Commands that run the script after ``-c``."""
_LAUNCHER = re.compile(
    r"[{!]|if|then|else|elif|do|while|until|time|eval|exec|env|nice|ionice|chrt|taskset|numactl|nohup|setsid"
    r"|stdbuf|timeout|sudo|setpriv|gosu|su-exec|tini|tini-static|dumb-init|catatonit|busybox|go-runner"
    r"|[\w.-]*entrypoint[\w.-]*|(start|run|launch|wrapper)\.sh"
)
"""The keywords, wrappers and start scripts that run the command in their arguments."""
_LAUNCHER_ARGUMENT = re.compile(r"-.*|\w+=.*|\d[\d,.-]*[smh]?", re.DOTALL)
_BEFORE_ACCOUNT = frozenset({"gosu", "su-exec", "-u", "--user", "--group", "--reuid", "--regid"})
"""The next word is an account, which is often named etcd."""
_SERVER_FLAG = re.compile(
    r"--?(name|data-dir|config-file|initial-[a-z-]+|(listen|advertise)-[a-z]+-urls)(=.*)?", re.DOTALL
)
_TOKEN = re.compile(r"""#[^\n]*|(?P<end>[;&|()`\n])|(?P<word>(?:"[^"]*"|'[^']*'|\\.|[^\s;&|()`])+)""")


@lru_cache(maxsize=256)
def has_etcd_command(argv: tuple[str, ...]) -> bool:
    """Return whether etcd is the binary of a command line, also behind wrappers and in an inline script."""
    for index, (before, word) in enumerate(pairwise(("", *argv))):
        name = _file_name(word)
        rest = argv[index + 1 :]
        if _file_name(before) in _BEFORE_ACCOUNT or _LAUNCHER_ARGUMENT.fullmatch(word):
            continue
        if name == "etcd":
            return rest[:1] != ("--version",)
        if name in _SHELLS and (script := _script_in(rest)):
            return any(map(has_etcd_command, _commands_of(script))) or passes_etcd_command(rest)
        if name not in _SHELLS and not _LAUNCHER.fullmatch(name):
            return passes_etcd_command(rest)
    return False


def passes_etcd_command(arguments: Sequence[str]) -> bool:
    """Return whether the arguments of an unknown binary have etcd as an operand, with a server's flag."""
    for before, word, after in zip(("", *arguments), arguments, arguments[1:], strict=False):
        is_value = re.fullmatch(r"--?\w[\w.-]*", before) or "=" in word
        if _file_name(word) == "etcd" and not is_value and _SERVER_FLAG.fullmatch(after):
            return True
    return False


def _file_name(word: str) -> str:
    return word.rpartition("/")[2]


def _script_in(arguments: Sequence[str]) -> str:
    """Return the word after a shell's ``-c``; empty if it has none."""
    words = (word for word in arguments if word != "--")
    return next((word for flag, word in pairwise(words) if re.fullmatch(r"-[a-z]*c[a-z]*", flag)), "")


def _commands_of(script: str) -> Iterator[tuple[str, ...]]:
    """Yield the words of each simple command, without their quotes."""
    words: list[str] = []
    for token in _TOKEN.finditer(script.replace("\\\n", " ") + "\n"):
        if token["word"]:
            words.append(re.sub(r""""([^"]*)"|'([^']*)'""", r"\1\2", token["word"]))
        elif token["end"]:
            yield tuple(words)
            words = []
