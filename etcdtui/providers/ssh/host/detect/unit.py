"""Derives the command and environment of a systemd unit from its properties, without running anything."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import PurePosixPath

from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import read_environment_file
from etcdtui.providers.ssh.host.detect.shell_command import SHELLS, is_server, unwrap_command

BUSCTL_PREFIX = "bus "
"""Prefix of properties read with busctl. Unlike ``systemctl show``, busctl preserves quoting."""
SCRIPTS = "scripts"
"""Pseudo-property that lists the unit's executables that are scripts, one per line."""
HOME = "home"
"""Pseudo-property with the home directory of the unit's account, if that is its working directory."""
GLOB_FILES_PREFIX = "files of "
"""Prefix of pseudo-properties that list the files matching an ``EnvironmentFile`` glob."""
_WORD = re.compile(r'"((?:[^"\\]|\\.)*)"|(\S+)', re.DOTALL)
_ESCAPE = re.compile(r"\\(?:x([0-9a-fA-F]{2})|([0-7]{3})|u([0-9a-fA-F]{4})|(.))", re.DOTALL)
_NAMED_ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v", "s": " "}
_SHOWN_COMMAND = re.compile(
    r"path=(.*?) ; argv\[\]=(.*?)(?: ; (?:ignore_errors|flags)=| ;? ?\}(?:\n|$)|$)", re.DOTALL
)
_VARIABLE = re.compile(r"\$\$|\$\{(\w*)\}")


@dataclass(frozen=True, slots=True)
class UnitCommand:
    """The command of a unit that starts etcd."""

    written: tuple[str, ...] = ()
    """The command as written in the unit, with ``$VARIABLES`` unexpanded and shell wrappers intact."""
    argv: tuple[str, ...] = ()
    """etcd's own command line after expansion by systemd and the shell."""
    env: Mapping[str, str] = field(default_factory=dict)

    wrapped: bool = False
    """Whether etcd is started through a shell or another wrapper."""
    contained: bool = False

    @property
    def program(self) -> str:
        """The executable, which is not necessarily etcd."""
        return self.argv[0] if self.argv else ""


def start_of(unit: Mapping[str, str], read: ReadFile) -> UnitCommand:
    """Return the unit's start command. If there are several, return the one that starts etcd."""
    env = {**unit_variables(unit)}
    for path in environment_files(unit):
        env |= read_environment_file(read(path))
    starts = []
    for words, expands in _commands(unit):
        given = tuple(_expanded(words, env)) if expands else words
        inner = unwrap_command(given, env, read, unit.get(SCRIPTS, "").split("\n"))
        wrapped = inner.argv != given or not is_server(given[0])
        starts.append(UnitCommand(words, inner.argv, inner.env, wrapped, inner.contained))
    return next(
        (start for start in starts if is_server(start.program)), starts[-1] if starts else UnitCommand()
    )


def _commands(unit: Mapping[str, str]) -> Iterator[tuple[tuple[str, ...], bool]]:
    """Yield the words of each ``ExecStart`` and whether systemd expands variables in them."""
    exact = bus_words(unit.get(f"{BUSCTL_PREFIX}ExecStartEx", "")) or bus_words(
        unit.get(f"{BUSCTL_PREFIX}ExecStart", "")
    )
    if exact:
        extended = exact[0] == "a(sasasttttuii)"
        rest = exact[2:]
        while len(rest) > 1:
            path = rest[0]
            count = int(rest[1])
            rest = rest[2:]
            words = rest[:count]
            rest = rest[count:]
            flags: list[str] = []
            if extended:
                flags = rest[1 : 1 + int(rest[0])]
                rest = rest[1 + int(rest[0]) :]
            else:
                rest = rest[1:]
            yield (path, *words[1:]), "no-env-expand" not in flags
            rest = rest[7:]
        return
    yield from ((shown, True) for shown in shown_commands(unit.get("ExecStart", "")))


def shown_commands(text: str) -> Iterator[tuple[str, ...]]:
    """Yield the words of each command in an ``ExecStart`` as ``systemctl show`` prints it."""
    for path, command in _SHOWN_COMMAND.findall(text):
        # ``systemctl show`` drops quotes, so treat everything after a shell's -c as one word.
        words = re.split(r"\s+", command.strip())
        script = re.match(r"\S+((?:\s+\S+)*?\s+-\w*c)\s+(.*)", command, re.DOTALL)
        if script and PurePosixPath(path).name in SHELLS | {"su", "runuser"}:
            words = [path, *script[1].split(), script[2]]
        yield path, *words[1:]


def bus_words(text: str) -> list[str]:
    """Parse a busctl property into its type signature followed by its unquoted values."""
    return [plain or _unescaped(quoted) for quoted, plain in _WORD.findall(text)]


def _unescaped(text: str) -> str:
    def character(match: re.Match[str]) -> str:
        code, octal, point, name = match.groups()
        if name is not None:
            return _NAMED_ESCAPES.get(name, name)
        return chr(int(code or point, 16) if code or point else int(octal, 8))

    # Non-ASCII characters may be escaped as individual UTF-8 bytes.
    out = _ESCAPE.sub(character, text)
    try:
        return out.encode("latin-1").decode("utf-8")
    except ValueError:
        return out


def _expanded(words: Sequence[str], env: Mapping[str, str]) -> Iterator[str]:
    """Yield the words with variables expanded as described in ``systemd.service(5)``."""
    for number, word in enumerate(words):
        if number and re.match(r"\$[^{$]", word):
            yield from split_words(env.get(word[1:], ""))
        else:
            yield _VARIABLE.sub(lambda match: "$" if match[1] is None else env.get(match[1], ""), word)


def split_words(text: str) -> list[str]:
    """Split a text at whitespace, respecting quotes. An unclosed quote extends to the end of the text."""
    out = []
    word = None
    quote = ""
    escaped = False
    for ch in text:
        if escaped:
            word = (word or "") + ch
            escaped = False
        elif ch == "\\" and quote != "'":
            word = word or ""
            escaped = True
        elif quote or ch in "'\"":
            if quote in ("", ch):
                word = word or ""
                quote = "" if quote else ch
            else:
                word = (word or "") + ch
        elif not ch.isspace():
            word = (word or "") + ch
        elif word is not None:
            out.append(word)
            word = None
    return out if word is None else [*out, word]


def unit_variables(unit: Mapping[str, str]) -> dict[str, str]:
    exact = bus_words(unit.get(f"{BUSCTL_PREFIX}Environment", ""))
    words = exact[2:] if exact else split_words(unit.get("Environment", ""))
    return {key: value for key, _, value in (word.partition("=") for word in words)}


def environment_files(unit: Mapping[str, str]) -> list[str]:
    """Return the paths of a unit's environment files, in the order they are read."""
    paths = bus_words(unit.get(f"{BUSCTL_PREFIX}EnvironmentFiles", ""))[2::2] or [
        line.partition(" (")[0].strip() for line in unit.get("EnvironmentFiles", "").split("\n")
    ]
    groups = (
        unit.get(f"{GLOB_FILES_PREFIX}{path}", "").split("\n") if re.search(r"[*?[]", path) else [path]
        for path in paths
    )
    return [path for group in groups for path in group if path]


def working_directory(unit: Mapping[str, str]) -> str:
    """Return the unit's working directory, or an empty string if it is unknown."""
    if "WorkingDirectory" not in unit:
        return ""
    # systemd prefixes the directory with "!" if it is allowed to be missing.
    path = unit["WorkingDirectory"].removeprefix("!") or "/"
    if path == "~":
        path = unit.get(HOME, "")
    return path if path.startswith("/") else ""


def journal(unit: str) -> list[str]:
    return ["journalctl", "--no-pager", "-q", "-o", "cat", "-u", unit]
