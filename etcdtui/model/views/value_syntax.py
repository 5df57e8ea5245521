"""Recognizes JSON and YAML in untrusted text, and spreads one-line JSON over several lines."""

from __future__ import annotations

import json
import re
from enum import StrEnum
from typing import Any, NamedTuple

import yaml

MAX_DEPTH = 200
"""YAML is only checked up to this depth, because the parser's time grows with its square."""
_MAX_INDENT = 16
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


def starts_like_json(text: str) -> bool:
    return text.removeprefix(_BOM).lstrip()[:1] in ("{", "[")


def syntax_of(text: str) -> Syntax | None:
    """Return the syntax of a valid object or list. A scalar does not count: almost any text is one."""
    if starts_like_json(text) and _json_mistake(text) is None:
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
        return Mistake(1, 1, "nested too deeply")
    return None


def _yaml_mistake(text: str) -> Mistake | None:
    """Check the events of the parser, so that aliases are never expanded."""
    is_collection, depth, anchors = False, 0, set[str | None]()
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
                is_collection, depth = True, depth + 1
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


def unfold(text: str) -> str:
    """Insert a line break and indentation before each member of one-line JSON. `fold` is the inverse."""
    depth, previous = 0, ""

    def place(match: re.Match[str]) -> str:
        nonlocal depth, previous
        token, is_first = match[0], previous in ("{", "[")
        is_closing = token in ("}", "]")
        depth += is_first - is_closing
        starts_line = is_first != is_closing or previous == ","
        previous = token
        return f"\n{'  ' * min(depth, _MAX_INDENT)}{token}" if starts_line else token

    return JSON_TOKEN.sub(place, text)


def fold(text: str) -> str:
    """Remove all line breaks and the indentation after them. Trailing whitespace stays."""
    body = text.rstrip()
    return re.sub(r"\n[ \t]*", "", body) + text[len(body) :]
