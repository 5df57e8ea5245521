"""Recognizes JSON and YAML in untrusted text, and indents JSON without changing its tokens."""

import json
import re
from collections.abc import Mapping
from enum import StrEnum
from typing import Any, NamedTuple

import yaml

MAX_DEPTH = 100
"""Deeper values are not indented. Deeper YAML is not checked: the parser's time grows with the square."""
MAX_LINES, MAX_INDENTATION = 200_000, 4_000_000
"""The limits of an indented value: its lines, and the spaces that start them."""
JSON_TOKEN = re.compile(r'"(?:[^"\\]|\\.)*+"?|[{}\[\],:]|[^\s"{}\[\],:]+')
_BOM = "\ufeff"
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class Syntax(StrEnum):
    JSON = "JSON"
    YAML = "YAML"


class Mistake(NamedTuple):
    """A syntax error. Lines and columns start at 1."""

    line: int
    column: int
    reason: str
    """May quote the text."""


_TOO_DEEP = Mistake(1, 1, "nested too deeply")


class LimitError(ValueError):
    """A value is too deep or too large to indent. The message names the limit."""


class _Budget:
    """Counts indented lines. Raises LimitError at the first limit."""

    def __init__(self) -> None:
        self._lines = self._spaces = 0

    def spend(self, depth: int, lines: int = 1) -> None:
        self._lines += lines
        self._spaces += 2 * depth * lines
        if depth > MAX_DEPTH:
            raise LimitError(f"nested more than {MAX_DEPTH} levels deep")
        if self._lines > MAX_LINES:
            raise LimitError(f"more than {MAX_LINES:,} lines")
        if self._spaces > MAX_INDENTATION:
            raise LimitError(f"more than {MAX_INDENTATION // 10**6} MB of indentation")


def check_limits(body: Mapping[str, Any]) -> None:
    """Raise LimitError if a decoded object is too deep or too large to write as YAML."""
    budget = _Budget()

    def visit(value: Any, depth: int) -> None:
        budget.spend(depth, 1 + value.count("\n") if isinstance(value, str) else 1)
        if isinstance(value, dict | list):
            for item in value.values() if isinstance(value, dict) else value:
                visit(item, depth + 1)

    visit(dict(body), 0)


def starts_like_json(text: str) -> bool:
    return text.removeprefix(_BOM).lstrip()[:1] in ("{", "[")


def is_json(text: str) -> bool:
    """Return whether a text is a valid JSON object or list."""
    return starts_like_json(text) and _json_mistake(text) is None


def parses_exactly(text: str) -> bool:
    """Return whether parsing JSON keeps every member, and the spelling of every number."""

    def check_number(token: str) -> None:
        if repr(json.loads(token)) != token:
            raise ValueError(token)

    def check_members(pairs: list[tuple[str, Any]]) -> None:
        if len(dict(pairs)) < len(pairs):
            raise ValueError("duplicate member")

    try:
        json.loads(
            text,
            parse_int=check_number,
            parse_float=check_number,
            parse_constant=check_number,
            object_pairs_hook=check_members,
        )
    except ValueError, RecursionError:
        return False
    return True


def syntax_of(text: str) -> Syntax | None:
    """Return the syntax of a valid object or list. A scalar does not count: almost any text is one."""
    if is_json(text):
        return Syntax.JSON
    return Syntax.YAML if _yaml_mistake(text) is None else None


def find_mistake(text: str, syntax: Syntax) -> Mistake | None:
    """Return the first syntax error; None if the text is valid."""
    return _json_mistake(text) if syntax is Syntax.JSON else _yaml_mistake(text)


def _at(text: str, index: int, reason: str) -> Mistake:
    return Mistake(text.count("\n", 0, index) + 1, index - text.rfind("\n", 0, index), reason)


def _json_mistake(text: str) -> Mistake | None:
    text = text.removeprefix(_BOM)

    def reject(name: str) -> None:
        index = next((token.start() for token in JSON_TOKEN.finditer(text) if token[0].startswith(name)), 0)
        raise json.JSONDecodeError(f"{name} is not a JSON number", text, index)

    try:
        # Python accepts NaN and refuses very long integers. JSON does the opposite.
        json.loads(text, parse_int=str, parse_constant=reject)
    except json.JSONDecodeError as error:
        return _at(text, error.pos, error.msg)
    except RecursionError:
        return _TOO_DEEP
    return None


def _yaml_mistake(text: str) -> Mistake | None:
    """Check the events of the parser, so that aliases are never expanded."""
    is_collection = False
    depth = 0
    anchors = set[str | None]()
    if unreadable := yaml.reader.Reader.NON_PRINTABLE.search(text):
        return _at(text, unreadable.start(), "control characters are not allowed")
    try:
        for event in yaml.parse(text, _LOADER):
            reason = ""
            if isinstance(event, yaml.AliasEvent):
                reason = "" if event.anchor in anchors else f"the alias *{event.anchor} is not defined"
            elif isinstance(event, yaml.NodeEvent):
                anchors.add(event.anchor)
            if isinstance(event, yaml.CollectionStartEvent):
                is_collection = True
                depth = depth + 1
                reason = "nested too deeply" if depth > MAX_DEPTH else ""
            depth -= isinstance(event, yaml.CollectionEndEvent)
            if reason:
                return _marked(event.start_mark, reason)
    except yaml.MarkedYAMLError as error:
        return _marked(error.problem_mark, error.problem or "")
    except (yaml.YAMLError, ValueError) as error:
        return Mistake(1, 1, str(error))
    return None if is_collection else Mistake(1, 1, "plain text instead of a mapping or a list")


def _marked(mark: Any, reason: str) -> Mistake:
    return Mistake(mark.line + 1, mark.column + 1, reason)


def is_one_line(text: str) -> bool:
    """Return whether a text has no line break before its trailing whitespace."""
    return "\n" not in text.rstrip()


def unfold(text: str) -> str | None:
    """Indent one-line JSON, so that `fold` is the inverse. None for other text, and beyond the limits."""
    if not is_one_line(text):
        return None
    try:
        return indent_json(text, keeps_spaces=True)
    except LimitError:
        return None


def indent_json(text: str, *, keeps_spaces: bool = False) -> str | None:
    """Start a line at each member of a JSON object or list; None for other text. Raises LimitError.

    Args:
        keeps_spaces: keep the whitespace between the tokens, instead of writing one space after each colon.
    """
    if not starts_like_json(text) or (mistake := _json_mistake(text)) not in (None, _TOO_DEEP):
        return None
    budget = _Budget()
    parts = list[str]()
    depth = 0
    previous = ""
    end = 0
    for match in JSON_TOKEN.finditer(text):
        token = match[0]
        is_first = previous in ("{", "[")
        is_closing = token in ("}", "]")
        depth += is_first - is_closing
        if keeps_spaces:
            space = text[end : match.start()]
        elif previous == ":":
            space = " "
        else:
            space = ""
        if is_first != is_closing or previous == ",":
            budget.spend(depth)
            space += "\n" + "  " * depth
        parts.append(space + token)
        previous = token
        end = match.end()

    if keeps_spaces:
        parts.append(text[end:])
    return None if mistake else "".join(parts)


def fold(text: str) -> str:
    """Remove all line breaks and the indentation after them. Trailing whitespace stays."""
    body = text.rstrip()
    return re.sub(r"\n[ \t]*", "", body) + text[len(body) :]
