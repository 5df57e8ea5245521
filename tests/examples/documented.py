"""Finds the command lines in the documents, in the help and in the tests that run them."""

import ast
import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path

from etcdtui.cli.parsing.help import EXAMPLES, examples
from etcdtui.cli.parsing.parser import build_parser

ROOT = Path(__file__).parents[2]
DOCS = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob(".github/**/*.md")])
DOCS.remove(ROOT / "CHANGELOG.md")  # it mentions commands that have been renamed since
_START = re.compile(r"\s*(?:\$ )?(?:[A-Z_]+=\S+ |sudo |kubectl )*etcdtui (?=[a-z-])")


@dataclass(frozen=True)
class Block:
    """A fenced code block in a document."""

    file: str
    language: str
    text: str


def blocks(*files: Path) -> Iterator[Block]:
    for file in files:
        for match in re.finditer(r"^( *)```(\w*)\n(.*?)^\1```$", file.read_text(), re.M | re.S):
            yield Block(str(file.relative_to(ROOT)), match[2], match[3])


def arguments(line: str) -> tuple[str, ...]:
    """Return the arguments of etcdtui up to a pipe or redirection; none if the line runs another command."""
    start = _START.match(line)
    if not start:
        return ()

    words = shlex.shlex(line[start.end() :].replace(r"\|", "|"), posix=True, punctuation_chars="|&;<>")
    words.whitespace_split = True
    return tuple(takewhile(lambda word: not re.fullmatch("[|&;<>]+", word), words))


def commands() -> list[tuple[str, tuple[str, ...]]]:
    """Return every etcdtui command line in a code block or backticks, with its document."""
    items = []
    for file in DOCS:
        if file.name == "architecture.md":  # its command exists only after its recipe has been applied
            continue
        text = re.sub(r"^ *```.*?^ *```$", "", file.read_text(), flags=re.M | re.S)
        # A command that is only mentioned by name may omit its arguments.
        lines = [
            f"{line} --help" if re.fullmatch(r"etcdtui [\w-]+", line) else line
            for line in re.findall(r"`((?:sudo |kubectl )?etcdtui [^`]+)`", text)
        ]
        for block in blocks(file):
            if block.language in ("console", "sh", ""):
                lines += block.text.splitlines()
        items += [(str(file.relative_to(ROOT)), argv) for argv in map(arguments, lines) if argv]
    return items


def help_examples() -> list[tuple[str, tuple[str, ...]]]:
    lines = [*examples(build_parser()), *(f"etcdtui {line}" for line, _ in EXAMPLES)]
    return [("--help", arguments(line)) for line in lines]


def lines_in(test: ast.AST) -> set[str]:
    """Return the command lines that a test spells out, except for the lines in its expected output."""
    if isinstance(test, ast.Constant) and isinstance(test.value, str):
        return {test.value} if _START.match(test.value) else set()
    if isinstance(test, ast.JoinedStr):
        return set()

    children = list(ast.iter_child_nodes(test))
    if isinstance(test, ast.Compare):
        children = [child for child in children if not isinstance(child, ast.Constant)]
    return set().union(*map(lines_in, children))
