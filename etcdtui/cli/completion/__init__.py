"""Command-line completion for bash, zsh and fish.

Each shell has a short script that calls ``etcdtui --complete WORDS`` for the candidates. The scripts
therefore need no update when commands change, and can complete current profiles, members and hosts. This
module imports no command modules, because that would be too slow for completion.
"""

import json
import os
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from etcdtui import __version__, paths
from etcdtui.user_files import decode_text, read_user_file, user_path
lazy from etcdtui.cli.completion.table import Table, build


def complete(words: Sequence[str]) -> int:
    """Print the candidates for the last word, one per line, each followed by a tab and its description."""
    *before, word = words or [""]
    try:
        candidates = list(_candidates(_table(), before, word))
        print("\n".join(candidates), end="\n" if candidates else "")
    except Exception:  # noqa: BLE001  # never print an error into the user's prompt
        return 1
    return 0


def _table() -> Table:
    """Return the cached completion table, rebuilding it if it is missing or outdated."""
    sources = (
        "parsing/parser.py",
        "parsing/arguments.py",
        "parsing/action_arguments.py",
        "etcdctl/arguments.py",
        "etcdctl/lines.py",
        "completion/table.py",
    )
    mtime = max((Path(__file__).parents[1] / name).stat().st_mtime_ns for name in sources)
    file = paths.cache_dir() / "completion.json"
    try:
        stored = json.loads(file.read_bytes())
        if stored["made"] == [__version__, mtime]:
            table: Table = stored["table"]
            return table
    except OSError, ValueError, KeyError, TypeError:
        pass
    table = build()
    try:
        file.parent.mkdir(parents=True, exist_ok=True)
        paths.replace_file(file, json.dumps({"made": [__version__, mtime], "table": table}), durable=False)
    except OSError:
        pass
    return table


def _candidates(table: Table, before: list[str], word: str) -> Iterator[str]:
    """Yield the candidates for `word`, given the preceding words."""
    name, flags, arguments = _command(table, before)
    entry = table[name]
    if before and (kind := entry["flags"].get(before[-1], ["", ""])[0]):
        yield from _of_kind(kind, word)
    elif word.startswith("-"):
        for flag, (_, text) in entry["flags"].items():
            if flag.startswith(word) and flag not in flags and (len(flag) > 2 or word == flag):
                yield f"{flag}\t{text}"
    elif entry["verbs"] and not arguments:
        yield from (f"{verb}\t{text}" for verb, text in entry["verbs"] if verb.startswith(word))
    else:
        kinds = entry["arguments"]
        at = len(arguments) - bool(entry["verbs"])
        yield from _of_kind(kinds[at], word) if at < len(kinds) else ()


def _command(table: Table, before: Sequence[str]) -> tuple[str, set[str], list[str]]:
    """Parse the preceding words into the command name, the flags used and the positional arguments."""
    name = ""
    flags = set[str]()
    arguments: list[str] = []
    words = iter(before)
    for word in words:
        if word.startswith("-"):
            flags.add(word.partition("=")[0])
            if "=" not in word and table[name]["flags"].get(word, [""])[0]:
                next(words, None)
        elif f"{name} {word}".strip() in table:
            name = f"{name} {word}".strip()
            arguments = []
        else:
            arguments.append(word)
    return name, flags, arguments


def _of_kind(kind: str, word: str) -> Iterator[str]:
    """Yield the candidates for a positional argument or a flag's value."""
    if kind.startswith("="):
        yield from (choice for choice in kind[1:].split("|") if choice.startswith(word))
        return
    names = _NAMES[kind]() if kind in _NAMES else ()
    first = word[: word.rfind(",") + 1] if kind == "hosts" else ""
    for name in dict.fromkeys(names):
        if f"{first}{name}".startswith(word):
            yield f"{first}{name}"


def _profiles() -> Iterator[str]:
    """Yield the profile names in the configuration file. Uses regexes, because a YAML parser is too slow."""
    named = os.environ.get("ETCDTUI_CONFIG")
    text = _read(user_path(named) if named else paths.config_file())
    match = re.search(
        r"^profiles:[ \t]*(?:#.*)?\n((?:[ \t].*\n|[ \t]*#.*\n|[ \t]*\n)*)", f"{text}\n", re.MULTILINE
    )
    body = match[1] if match else ""
    if indented := re.search(r"^( +)[^\s#]", body, re.MULTILINE):
        yield from re.findall(rf"^{indented[1]}[\"']?(\w[\w.@:-]*?)[\"']?:(?:\s|$)", body, re.MULTILINE)
    yield "demo"


def _members() -> Iterator[str]:
    """Yield the names of all members that etcdtui has recorded."""
    for file in sorted((paths.state_dir() / "members").glob("*.json")):
        yield from (member["name"] for member in json.loads(_read(file) or "{}").values())


def _hosts() -> Iterator[str]:
    """Yield the hosts in ~/.ssh/config."""
    for line in re.findall(
        r"^[ \t]*Host[ \t=]+(.+)$", _read(Path.home() / ".ssh/config"), re.MULTILINE | re.I
    ):
        yield from (name for name in line.split() if not set(name) & set("*?!"))


def _contexts() -> Iterator[str]:
    for name in (os.environ.get("KUBECONFIG") or str(Path.home() / ".kube/config")).split(os.pathsep):
        match = re.search(r"^contexts:\n((?:[- ].*\n)*)", f"{_read(Path(name))}\n", re.MULTILINE)
        yield from re.findall(r"^(?:- | {2})name: [\"']?([^\s\"']+)", match[1] if match else "", re.MULTILINE)


def _read(file: Path) -> str:
    try:
        text = decode_text(read_user_file(file)).replace("\N{NO-BREAK SPACE}", " ")
        return "\n".join(text.splitlines())
    except OSError:
        return ""


_NAMES: dict[str, Callable[[], Iterator[str]]] = {
    "profiles": _profiles,
    "members": _members,
    "hosts": _hosts,
    "contexts": _contexts,
}


def script(shell: str) -> str:
    return (Path(__file__).parent / f"etcdtui.{shell}").read_text(encoding="utf-8")


def kubectl() -> int:
    """Entry point that kubectl runs to complete ``kubectl etcdtui``."""
    code = complete(sys.argv[1:])
    print(":0")
    return code
