"""Reads settings as people type them, or paste them from a manual, a unit, a manifest or a file."""

import re
from collections.abc import Iterator

from etcdtui.model.settings.setting import flag_name
from etcdtui.model.settings.values import TYPES

_DECORATION = re.compile(
    r"""["'`\u2018-\u201d\\]|(?<!\S)(?:#.*|-\s|export\s|Environment=)|,(?=\s|$)(?![^\[]*\])"""
)
_ASSIGNMENT = re.compile(
    r"(?P<dashes>[-\u2013\u2014]+)?(?P<name>[^\s=:]+)"
    # "name= word" has no value: it comes from an empty shell variable, and the word is the profile.
    r"(?:(?:=|\s+=\s*|:\s*|(?(dashes)\s+(?!-|[\w-]+=(?!true|false))|(?!)))"
    r"(?P<value>\d{1,4}(?:\.\d+)?\s(?i:[kmgt](?:ib?|b)|ms)(?!\S)|\[[^\]]*\](?!\S)|\S*))?"
)


def split_assignments(text: str) -> Iterator[tuple[str, str | None]]:
    """Yield each flag name with its value, or with None if it stands alone."""
    rest = _DECORATION.sub("", text)
    while match := _ASSIGNMENT.search(rest):
        name = flag_name(match["name"])
        value = match["value"]
        end = match.end()
        is_switch = match["dashes"] and TYPES.get(name) == "boolean"
        if is_switch and not re.match(r"\s*[=:]|\s+(true|false)\b", rest[match.end("name") :]):
            value = "true"
            end = match.end("name")
        yield name, value and re.sub(r"\s", "", value.strip("[]") if TYPES.get(name) == "list" else value)
        rest = rest[end:]
