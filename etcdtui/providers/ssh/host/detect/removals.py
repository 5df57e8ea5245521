"""Finds the paths that a unit's command or its script removes. Runs nothing."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence

from etcdtui.providers.ssh.host.detect.shell_command import SHELLS, WRAPPERS, script_commands

_CONDITION = re.compile(r"^[^#\n]*(\b(if|case|while|until|test|exit|return)\b|\|\||\[\s|\(\))", re.MULTILINE)


def removals(
    argv: Sequence[str], script: str, variables: Mapping[str, str], cwd: str
) -> Iterator[tuple[str, bool]]:
    """Yield absolute paths and globs, each with whether it is removed in every run.

    Args:
        argv: as ``systemctl show`` prints it, with the variables not yet expanded.
        script: the text of the program, if it is a script.
    """
    is_inline = posixpath.basename(argv[0]) in SHELLS and argv[-2:-1] != () and argv[-2].endswith("c")
    text = argv[-1] if is_inline else script or " ".join(argv)
    is_certain = not _CONDITION.search(text)
    for words in script_commands(text, variables, argv):
        while words and (posixpath.basename(words[0]) in WRAPPERS or words[0].startswith("-")):
            words = words[1:]
        program = posixpath.basename(words[0]) if words else ""
        operands = [word for word in words[1:] if word and not word.startswith("-")]
        if program == "cd" and operands:
            cwd = posixpath.join(cwd, operands[0])
        elif program in ("rm", "mv"):
            paths = operands if program == "rm" else operands[:-1]
            yield from ((path, is_certain) for path in _absolute(paths, cwd))
        elif program == "find" and ("-delete" in words or "rm" in words) and not _is_filtered(words):
            yield from ((path, is_certain) for path in _absolute(operands[:1], cwd))


def _is_filtered(find: Sequence[str]) -> bool:
    return any(re.fullmatch(r"-i?(name|path|regex)|-[acm](time|min)|-empty", word) for word in find)


def _absolute(paths: Sequence[str], cwd: str) -> Iterator[str]:
    for path in (posixpath.normpath(posixpath.join(cwd, path)) for path in paths):
        # An unset variable in front of a glob leaves a path that nobody has meant.
        if path.startswith("/") and path.strip("/*"):
            yield path
