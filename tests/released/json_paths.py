"""Lists the paths in JSON values and in schemas with their types, such as ``[].errors[]``."""

import re
from pathlib import Path
from typing import Any

KINDS = {
    "bool": "boolean",
    "int": "number",
    "float": "number",
    "str": "text",
    "list": "list",
    "dict": "object",
}
UNDOCUMENTED = re.compile(r"\.plan\.(?!id$|steps$)|\.verdicts\[]")
"""The manual does not show these fields, although it uses their names for others."""


def fields(value: Any, path: str = "") -> dict[str, str]:
    """Return the type of each value in a JSON document by path; empty if it is always `null`."""
    types = {path: KINDS.get(type(value).__name__, "")} if path else {}
    inner = [(f"{path}[]", item) for item in value] if isinstance(value, list) else []
    if isinstance(value, dict) and not path.endswith(".args"):
        inner = [(f"{path}.{key}", item) for key, item in value.items()]
    for name, item in inner:
        for item_path, kind in fields(item, name).items():
            types[item_path] = types.get(item_path) or kind
    return types


def paths(kind, classes, path="", parents=()):
    """Yield each path in a schema with each type that it can have. Enum values count as paths."""
    match kind:
        case str() if kind in classes:
            if kind not in parents:
                yield from paths(classes[kind], classes, path, (*parents, kind))
            else:
                yield path, "any"
            return
        case str():
            own, inner = {"int": "number", "float": "number"}.get(kind, kind), []
        case dict():
            own, inner = "object", [(f".{name}", item) for name, item in kind.items()]
        case ["map", _, item]:
            own, inner = "object", [(".*", item)]
        case ["enum", *values]:
            own, inner = "", [(end, type(value).__name__) for value in values for end in ("", f"={value}")]
        case [word, *items]:
            own, inner = (
                ("", [("", i) for i in items]) if word == "or" else ("list", [("[]", i) for i in items])
            )
    yield from [(path, own)] if own else ()
    for name, item in inner:
        yield from paths(item, classes, path + name, parents)


def types_of(kind, classes):
    result = {}
    for path, own in paths(kind, classes):
        result.setdefault(path, set()).add(own)
    return result


def words_of_manual(checkout: Path) -> set[str]:
    """Return the words that the user manual shows as code."""
    pages = [page for page in checkout.glob("docs/*.md") if page.name != "architecture.md"]
    text = "".join(page.read_text() for page in (checkout / "README.md", *pages))
    return set(re.findall(r"`([\w-]+)`", text))


def documented[Type](types: dict[str, Type], words: set[str]) -> dict[str, Type]:
    """Keep the paths of which the manual shows every field."""
    kept = {}
    for path, kind in types.items():
        names = re.findall(r"\.([\w-]+)", path.partition("=")[0])
        if words.issuperset(names) and not UNDOCUMENTED.search(path):
            kept[path] = kind
    return kept
