"""Determines the etcd command behind a shell or other wrapper by parsing its command line. Runs nothing."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import parse_environment_file

SHELLS = frozenset({"sh", "bash", "dash", "ash", "ksh", "mksh", "zsh"})
WRAPPERS = frozenset(
    {
        "env", "exec", "nice", "ionice", "chrt", "taskset", "numactl", "nohup", "setsid", "stdbuf", "command",
        "sudo", "su", "runuser", "setpriv", "chpst", "setuidgid", "softlimit", "prlimit", "gosu", "su-exec",
        "tini", "dumb-init", "catatonit", "systemd-cat", "timeout", "chroot", "unshare", "nsenter", "ip",
        "cgexec", "daemonize", "start-stop-daemon",
    }
)  # fmt: skip
"""Commands that run another command given in their arguments."""
CONTAINER_TOOLS = frozenset({"docker", "podman", "nerdctl", "ctr"})
_OTHER_MODES = ("grpc-proxy", "gateway", "--version")
"""Arguments with which etcd runs no member.

OpenShift runs a proxy as a sidecar, and etcdtui checks a member's flags with ``--version`` in front of them.
"""
_KEYWORDS = frozenset(
    {"{", "}", "!", "if", "then", "else", "elif", "do", "while", "until", "time", "fi", "done"}
)
"""Shell keywords that can appear before or after a command."""
_STARTER = re.compile(r"((start|run|launch)[-_]?etcd|etcd[-_.]?(wrapper|start|run|launch))([.]sh)?|etcd[.]sh")
"""Matches typical names of scripts that start etcd."""
_IMAGE = re.compile(r"([\w.:-]+/)+etcd(:[\w][\w.-]*)?(@sha256:\w+)?|etcd:[\w][\w.-]*", re.ASCII)
_TAKES_NAME = re.compile(
    r"-[acgGntuU]|--(user|group|reuid|regid|groups|chuid|name|identifier)|(.*/)?(gosu|su-exec|setuidgid)"
)
"""Options and commands whose argument is a user or a name, which may be "etcd" without being the binary."""
_MAX_WRAPPERS = 5
_ACCOUNT_OPTIONS = {
    "sudo": ("-u", "--user"),
    "runuser": ("-u", "--user"),
    "setpriv": ("--reuid", "--euid"),
    "chpst": ("-u",),
    "daemonize": ("-u",),
    "start-stop-daemon": ("-c", "--chuid"),
}
_ACCOUNT_OPERAND = frozenset({"su", "runuser", "gosu", "su-exec", "setuidgid"})
"""Wrappers whose first operand is the account."""
_SU_OPTIONS = ("-c", "--command", "-s", "--shell", "-g", "--group", "-G", "--supp-group")
_UNKNOWN = "\0"
"""Placeholder for text that we cannot evaluate, such as the output of a command substitution."""
_OUTPUT = r"(?P<output>`[^`]*`|\$\((?:[^()]|\([^()]*\))*\))"
_VARIABLE = r"(?P<variable>\$(?:\w+|[@*#?$!-]|\{[^{}]*\}))"
_TOKEN = re.compile(
    r"(?P<blank>(?:[ \t]|\\\n)+)|(?P<comment>(?<![^\s;&|()])#[^\n]*)"
    r"|(?P<redirect>(?<!\w)\d*(?:>>|>&|<&|>\||>|<)[ \t]*|&>>?[ \t]*)|(?P<end>[;&|\n()]+)"
    rf"|'(?P<single>[^']*)'|\"(?P<double>(?:[^\"\\`$]|\\.|`[^`]*`|\$\((?:[^()]|\([^()]*\))*\)|\$)*)\""
    rf"|{_OUTPUT}|{_VARIABLE}|\\(?P<escape>.)|(?P<plain>.)",
    re.DOTALL,
)
_QUOTED = re.compile(
    rf"{_OUTPUT}|{_VARIABLE}|\\(?P<escape>[$`\"\\])|(?P<joined>\\\n)|(?P<plain>.)", re.DOTALL
)
_DEFAULT = re.compile(r"(\w+|[@*])(?::?([-=+])(.*))?", re.DOTALL)


class StartCommand(NamedTuple):
    """The command line and environment that etcd is started with."""

    argv: tuple[str, ...]
    env: dict[str, str]
    contained: bool = False
    """Whether etcd runs in a container, so that its paths refer to the container's file system."""


def is_server(program: str) -> bool:
    """Return whether a file name is the etcd server binary, optionally with a version suffix."""
    return bool(re.fullmatch(r"etcd([-_]?v?\d[\w.-]*)?", PurePosixPath(program).name))


def runs_member(argv: Iterable[str]) -> bool:
    """Return whether an etcd command line runs a member rather than a proxy, a gateway or a check."""
    return not any(word in _OTHER_MODES for word in list(argv)[1:3])


def may_start_etcd(words: Sequence[str]) -> bool:
    """Return whether a command line may start etcd, rather than just mention etcd or its files."""
    started = unwrap_command(words, {}, lambda _: "")
    binary = PurePosixPath(started.argv[0]).name if started.argv else ""
    if started.contained:
        return words[1] != "exec" and (
            is_server(binary) or words[1] == "start" or any(map(_IMAGE.fullmatch, words))
        )
    return (
        is_server(binary)
        or any(_STARTER.fullmatch(PurePosixPath(word).name) for word in started.argv)
        or any(word.endswith("/bin/etcd") for word in started.argv)
        or (binary in ("snap", "rkt") and any("etcd" in word for word in started.argv))
    )


def unwrap_command(
    argv: Sequence[str], env: Mapping[str, str], read: ReadFile, scripts: Container[str] = ()
) -> StartCommand:
    """Return the command line and environment with which a wrapper starts etcd.

    If the wrapper does not start a binary named etcd, both are returned unchanged.

    Args:
        scripts: paths that are named like etcd but are actually scripts.
    """
    started: StartCommand | None = StartCommand(tuple(argv), dict(env))
    contained = False
    for _ in range(_MAX_WRAPPERS):
        if started is None or not started.argv or _is_etcd_binary(started, scripts):
            break
        name = PurePosixPath(started.argv[0]).name
        if name in SHELLS:
            script = _script(started.argv)
        else:
            script = _su_command(started.argv, name) or _file(started.argv, name, read)
        if script is not None:
            started = _of_script(*script, started.env, read)
        elif name in CONTAINER_TOOLS:
            # The image may start etcd automatically. Its files are not on the host, so stop reading files.
            started, contained, read = _in_container(started, read), True, lambda _: ""
        else:
            started = _wrapped(started) if name in WRAPPERS else None
        started = started and started._replace(contained=contained)
    if started is not None and started.argv and _is_etcd_binary(started, scripts):
        return started
    return StartCommand(tuple(argv), dict(env), contained)


def switched_account(argv: Sequence[str]) -> str:
    """Return the name or ID of the account to which the wrappers switch for etcd; empty if none does."""
    account = ""
    started: StartCommand | None = StartCommand(tuple(argv), {})
    for _ in range(_MAX_WRAPPERS):
        if (
            not started
            or not started.argv
            or (name := PurePosixPath(started.argv[0]).name) not in SHELLS | WRAPPERS
        ):
            break
        script = _script(started.argv) if name in SHELLS else _su_command(started.argv, name)
        inner = _of_script(*script, started.env, lambda _: "") if script else _wrapped(started)
        arguments = started.argv[1 : -len(inner.argv)] if inner and not script else started.argv[1:]
        account = _account_argument(name, arguments) or account
        started = inner
    return account.lstrip("#:").partition(":")[0]


def _account_argument(wrapper: str, arguments: Sequence[str]) -> str:
    words = iter(arguments)
    for word in words:
        option, _, value = word.partition("=")
        if option in _ACCOUNT_OPTIONS.get(wrapper, ()):
            return value or next(words, "")
        if wrapper in _ACCOUNT_OPERAND:
            if word in _SU_OPTIONS:
                next(words, "")
            elif not word.startswith("-"):
                return word
    return ""


def _is_etcd_binary(started: StartCommand, scripts: Container[str]) -> bool:
    program = started.argv[0]
    return is_server(program) and (started.contained or program not in scripts)


def _file(argv: tuple[str, ...], name: str, read: ReadFile) -> tuple[str, tuple[str, ...]] | None:
    """Return a shell script's text and arguments if its name suggests that it starts etcd."""
    text = read(argv[0]) if "etcd" in name or name.endswith(".sh") else ""
    return (text, argv) if re.match(r"#!.*\b(ba|da|k|mk|z)?sh\b", text) else None


def _script(argv: Sequence[str]) -> tuple[str, tuple[str, ...]] | None:
    """Return the script after a shell's ``-c``, and its arguments starting with ``$0``."""
    rest, given = list(argv[1:]), False
    while rest and re.match(r"[-+].", rest[0]):
        option = rest.pop(0)
        if option == "--":
            break
        if not option.startswith("--"):
            given = given or "c" in option
            if option[-1] in "oO" and rest:
                rest.pop(0)
    return (rest[0], tuple(rest[1:])) if given and rest else None


def _su_command(argv: Sequence[str], name: str) -> tuple[str, tuple[str, ...]] | None:
    """Return the script that ``su -c`` or ``runuser -c`` passes to the user's shell."""
    at = next((n for n, word in enumerate(argv) if word in ("-c", "--command")), len(argv))
    return (argv[at + 1], ("sh",)) if name in ("su", "runuser") and at + 1 < len(argv) else None


def _wrapped(started: StartCommand) -> StartCommand | None:
    env = dict(started.env)
    for at, word in enumerate(started.argv[1:], 1):
        if pair := re.fullmatch(r"(\w+)=(.*)", word, re.DOTALL):
            env[pair[1]] = pair[2]
        elif _is_program(word) and not _TAKES_NAME.fullmatch(started.argv[at - 1]):
            rest = started.argv[at + 1 :]
            # Skip the `--` that follows, for example, `start-stop-daemon --exec BINARY`.
            return started._replace(argv=(word, *(rest[1:] if rest[:1] == ("--",) else rest)), env=env)
    return None


def _in_container(started: StartCommand, read: ReadFile) -> StartCommand | None:
    """Return the command that a container runtime starts. It gets only the explicitly passed variables."""
    env: dict[str, str] = {}
    option, entrypoint = "", "etcd"
    for at, word in enumerate(started.argv[1:], 1):
        flag, equals, value = word.partition("=") if word.startswith("-") else (option, "=", word)
        if equals and flag == "--env-file":
            env |= parse_environment_file(read(value))
        elif equals and flag in ("-e", "--env"):
            name, equals, value = value.partition("=")
            env[name] = value if equals else started.env.get(name, "")
        elif equals and flag == "--entrypoint":
            entrypoint = value
        elif not word.startswith("-") and not option and _is_program(word):
            return StartCommand(started.argv[at:], env, contained=True)
        elif _IMAGE.fullmatch(word) and (entrypoint != "etcd" or "".join(started.argv[at + 1 :])[:1] == "-"):
            # The image's entrypoint starts etcd.
            return StartCommand((entrypoint, *started.argv[at + 1 :]), env, contained=True)
        # We do not know which options take a value, so never treat the word after an option as the command.
        option = word if word.startswith("-") else ""
    return None


def _is_program(word: str) -> bool:
    return is_server(word) or PurePosixPath(word).name in SHELLS | WRAPPERS


def _of_script(script: str, given: Sequence[str], env: dict[str, str], read: ReadFile) -> StartCommand | None:
    """Return the last command in a script that may start etcd, or None."""
    variables, exported, all_exported = dict(env), set(env), False
    variables |= {str(number): argument for number, argument in enumerate(given)}
    started: StartCommand | None = None
    for words in _commands(script, variables, given[1:]):
        assignments: dict[str, str] = {}
        while words and (words[0] in _KEYWORDS or re.match(r"\w+=", words[0])):
            name, equals, value = words.pop(0).partition("=")
            if equals:
                assignments[name] = value
        program = words[0].rpartition("/")[2] if words else ""
        if program in ("", "export"):
            pairs = [word.partition("=") for word in words[1:]]
            variables |= assignments | {name: value for name, equals, value in pairs if equals}
            exported |= {name for name, _, _ in pairs} | (assignments.keys() if all_exported else set())
        elif program == "set":
            all_exported = "-a" in words or "allexport" in words
        elif program in (".", "source") and len(words) > 1:
            text = read(words[1]) if _UNKNOWN not in words[1] else ""
            more = parse_environment_file(re.sub(r"^[ \t]*export[ \t]+", "", text, flags=re.MULTILINE))
            variables |= more
            exported |= more.keys() if all_exported or "export " in text else set()
        elif is_server(program) or program in SHELLS | WRAPPERS | CONTAINER_TOOLS:
            command_env = {name: value for name, value in variables.items() if name in exported} | assignments
            resolved = {name: value for name, value in command_env.items() if _UNKNOWN not in value}
            started = StartCommand(tuple(_drop_unknown(words)), resolved)
    return started


def script_commands(script: str, env: Mapping[str, str], argv: Sequence[str]) -> Iterator[list[str]]:
    """Yield the words of each command of a script, with its variables expanded."""
    variables = dict(env) | {str(number): argument for number, argument in enumerate(argv)}
    for words in _commands(script, variables, argv[1:]):
        while words and (words[0] in _KEYWORDS or words[0] == "export" or re.match(r"\w+=", words[0])):
            name, equals, value = words.pop(0).partition("=")
            if equals:
                variables[name] = value
        yield words


def _drop_unknown(words: Sequence[str]) -> Iterator[str]:
    """Drop words that could not be evaluated, together with the flags that they are values of."""
    for word, following in zip(words, (*words[1:], ""), strict=True):
        is_flag = re.fullmatch(r"--?[\w-]+", word) is not None
        if _UNKNOWN not in word and not (is_flag and _UNKNOWN in following):
            yield word


def _commands(script: str, variables: Mapping[str, str], given: Sequence[str]) -> Iterator[list[str]]:
    """Yield the words of each simple command. The caller may update `variables` between commands."""
    words: list[str] = []
    word: str | None = None
    target = False
    """Whether the next word is the target of a redirection."""
    for token in _TOKEN.finditer(f"{script}\n"):
        kind = token.lastgroup or ""
        text = token[kind]
        if kind in ("blank", "comment", "redirect", "end"):
            if word is not None and not target:
                words.append(word)
            target = kind == "redirect" or (target and word is None and kind == "blank")
            word = None
            if kind == "end":
                if words:
                    yield words
                words = []
        elif (kind, text) == ("double", "$@"):
            # "$@" is the only quoted text that can expand to zero or several words.
            for number, argument in enumerate(given):
                if number:
                    words.append(word or "")
                    word = None
                word = (word or "") + argument
        elif kind == "variable":
            # An unquoted variable is split at whitespace, and produces no word if it is empty.
            value = _value(text, variables, given)
            first, *parts = re.split(r"\s+", value) if value else [""]
            if first:
                word = (word or "") + first
            for part in parts:
                if word is not None:
                    words.append(word)
                word = part or None
        else:
            word = (word or "") + _literal(kind, text, variables, given)


def _literal(kind: str, text: str, variables: Mapping[str, str], given: Sequence[str]) -> str:
    if kind == "output":
        return _UNKNOWN
    if kind != "double":
        return "" if (kind, text) == ("escape", "\n") else text
    out = ""
    for token in _QUOTED.finditer(text):
        inner = token.lastgroup or ""
        if inner == "variable":
            out += _value(token[0], variables, given)
        elif inner != "joined":
            out += _UNKNOWN if inner == "output" else token[inner]
    return out


def _value(text: str, variables: Mapping[str, str], given: Sequence[str]) -> str:
    """Return the value of ``$NAME`` or ``${NAME:-DEFAULT}``."""
    match = _DEFAULT.fullmatch(text[1:].removeprefix("{").removesuffix("}"))
    if match is None:
        return _UNKNOWN
    name, operator, other = match.groups()
    value = " ".join(given) if name in ("@", "*") else variables.get(name, "")
    if operator == "+":
        return other if value else ""
    return value or other or ""
