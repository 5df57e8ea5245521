"""Reads and edits etcd's config file. Like etcd, accepts YAML (with anchors and tabs) and JSON."""

import contextlib
import itertools
import json
import re
from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Any

import yaml

from etcdtui.model.settings.etcd_config import as_yaml
from etcdtui.model.settings.setting import FILE_KEYS, Setting
from etcdtui.model.settings.tls import flatten_tls

MAX_YAML_LENGTH = 512 << 10
"""Limit in characters. YAML parses 100 times slower than JSON, and configuration files are small."""
MAX_YAML_NODES = 100_000
"""Maximum number of values after expanding YAML aliases. Protects against "billion laughs" files."""
_NESTED = re.compile(r"(peer-)?((?:client-)?(?:cert|key)-file|trusted-ca-file|client-cert-auth|auto-tls)")
"""The flags that belong in a transport security section. etcd ignores them at the top level."""


def load(text: str) -> dict[str, Any]:
    """Parse a config file. Raises ValueError if it is invalid."""
    return _read(text)[0]


def _read(text: str) -> tuple[dict[str, Any], Any]:
    """Return the values and the YAML node of the first document. etcd ignores any further documents."""
    if len(text) > MAX_YAML_LENGTH:
        raise ValueError(f"more than {MAX_YAML_LENGTH >> 10} KiB")
    try:
        loader = _loader()(text)
        node = loader.get_node() if loader.check_node() else None
        if node is None:
            return {}, None
        _count_nodes(node, {})
        values = loader.construct_document(node)
    except RecursionError:
        raise ValueError("nested too deeply") from None
    except yaml.YAMLError as error:
        raise ValueError(f"not YAML: {error}") from None
    if values is None:
        return {}, None
    if not isinstance(values, dict):
        raise ValueError("not a mapping")
    return values, node


def _count_nodes(node: Any, counts: dict[int, int]) -> int:
    """Count the values under a node, with aliases expanded. Raises ValueError if there are too many."""
    if id(node) not in counts:
        # Start at the limit, so that a node that contains itself exceeds it.
        counts[id(node)] = MAX_YAML_NODES
        children: list[Any] = []
        if isinstance(node, yaml.MappingNode):
            children = list(itertools.chain.from_iterable(node.value))
        elif isinstance(node, yaml.SequenceNode):
            children = node.value
        counts[id(node)] = 1 + sum(_count_nodes(child, counts) for child in children)
    if counts[id(node)] > MAX_YAML_NODES:
        raise ValueError("too many aliases")
    return counts[id(node)]


@cache
def _loader() -> Any:
    class Loader(yaml.SafeLoader):
        """Treats tabs between tokens as spaces, like etcd's parser."""

        def scan_to_next_token(self) -> None:
            if self.index == 0 and self.peek() == "\ufeff":
                self.forward()
            while True:
                while self.peek() == " " or (
                    self.peek() == "\t" and (self.flow_level or not self.allow_simple_key)
                ):
                    self.forward()
                if self.peek() == "#":
                    while self.peek() not in "\0\r\n\x85\u2028\u2029":
                        self.forward()
                if not self.scan_line_break():  # type: ignore[no-untyped-call]
                    return
                if not self.flow_level:
                    self.allow_simple_key = True

    def number(loader: Any, node: Any) -> Any:
        return node.value if ":" in node.value else loader.construct_yaml_int(node)

    # Match Go's YAML parser here: no dates or times, 8e9 is a number, and y/n are booleans.
    tag = "tag:yaml.org,2002:"
    Loader.bool_values = {**Loader.bool_values, "y": True, "n": False}
    Loader.add_implicit_resolver(f"{tag}bool", re.compile(r"[yYnN]$"), list("yYnN"))
    Loader.add_implicit_resolver(f"{tag}float", re.compile(r"[-+]?\d+[eE][-+]?\d+$"), list("-+0123456789"))
    Loader.add_constructor(f"{tag}timestamp", lambda _, node: node.value)
    Loader.add_constructor(f"{tag}int", number)
    return Loader


def load_or_empty(text: str) -> dict[str, Any]:
    """Parse a config file. Empty if it is invalid."""
    with contextlib.suppress(ValueError):
        return load(text)
    return {}


def of_file(content: Mapping[str, object], where: str) -> tuple[Setting, ...]:
    """Convert a config file's keys to settings that are named like the flags."""
    # Keys are case-insensitive. If both spellings are present, the lower-case key wins.
    keys = (key for key in sorted(content, key=str) if not _NESTED.fullmatch(str(key)))
    flat = flatten_tls({key: content[key] for key in keys})
    flat |= {name: flat.pop(key, None) for name, key in FILE_KEYS.items()}
    return tuple(
        Setting(key, _text(flat[key]), where) for key in flat if not isinstance(flat[key], dict | None)
    )


@lru_cache(maxsize=64)
def settings_of(text: str) -> Mapping[str, str]:
    """Return a config file's values by flag name; empty if it is invalid. Cached, because polls call it."""
    return {setting.name: setting.value for setting in of_file(load_or_empty(text), "")}


def _text(value: Any) -> str:
    if isinstance(value, list):
        return ",".join(map(str, value))
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    return str(value).lower() if isinstance(value, bool) else str(value)


def dump(value: object) -> str:
    """Serialize to YAML, quoting strings that Go would read as another type, such as 12e45 and y."""

    class Dumper(yaml.SafeDumper):
        """Quotes strings that look like numbers or booleans to Go."""

    def text(dumper: Any, value: str) -> Any:
        quotes = '"' if re.fullmatch(r"[ynYN]|[-+]?[\d.][\w.+-]*", value) else None
        return dumper.represent_scalar("tag:yaml.org,2002:str", value, style=quotes)

    Dumper.add_representer(str, text)
    return str(yaml.dump(value, Dumper=Dumper, sort_keys=False, width=100_000))


def changed_file(text: str, changes: Mapping[str, object]) -> str:
    """Return the config file with `changes` applied. Raises ValueError if the file is invalid.

    Comments and formatting are preserved if the file is simple enough to edit in place.
    """
    expected = _apply_changes(text, changes)
    node = _read(text)[1]
    top_level = {name: expected.get(name) for name in map(_top_level_key, changes)}
    with contextlib.suppress(ValueError):
        edited = _edit_in_place(text, node, top_level)
        if load(edited) == expected:
            return edited
    return regenerate_config(text, changes)


def regenerate_config(text: str, changes: Mapping[str, object]) -> str:
    """Like `changed_file`, but always drops comments and formatting."""
    settings = _apply_changes(text, changes)
    if text.lstrip().startswith("{"):
        return json.dumps(settings, indent=2) + "\n"
    return as_yaml(settings)


def _apply_changes(text: str, changes: Mapping[str, object]) -> dict[str, Any]:
    content = load(text)
    for name, value in changes.items():
        if nested := _NESTED.fullmatch(name):
            section = _top_level_key(name)
            content[section] = _with_value(content.get(section), nested[2], value)
        else:
            content = _with_value(content, name, value)
    return content


def _top_level_key(name: str) -> str:
    nested = _NESTED.fullmatch(name)
    return f"{nested[1] or 'client-'}transport-security" if nested else name


def _with_value(mapping: Any, name: str, value: object) -> dict[str, Any]:
    if not isinstance(mapping, dict | None):
        raise ValueError(f"the section of {name} is not a mapping")
    kept = {key: old for key, old in (mapping or {}).items() if str(key).lower() != name}
    return kept if value is None else kept | {name: value}


def _edit_in_place(text: str, node: Any, changes: Mapping[str, object]) -> str:
    """Replace changed values in place, and append new settings at the end.

    The result may be wrong for complex files, so the caller must verify it. Raises ValueError if settings
    must be added to or removed from a flow-style mapping, such as JSON.
    """
    pairs = node.value if node is not None else []
    end, indent = (node.end_mark.index, node.start_mark.column) if node is not None else (len(text), 0)
    names = [str(key.value).lower() for key, _ in pairs]
    new = [(name, value) for name, value in changes.items() if value is not None and name not in names]
    if node is not None and node.flow_style and (new or None in changes.values()):
        raise ValueError("no lines")
    lines = "".join(f"{' ' * indent}{name}: {json.dumps(value)}\n" for name, value in new)
    before = text[:end] + ("\n" if lines and text[:end].rstrip(" ")[-1:] not in ("", "\n") else "")
    text = before + lines + text[end:]
    for name, (_, value) in reversed([*zip(names, pairs, strict=True)]):
        begin = value.start_mark.index
        end = value.end_mark.index
        if name not in changes:
            continue
        if (new_value := changes[name]) is not None:
            gap = " " if text[begin - 1] == ":" else ""
            text = text[:begin] + gap + json.dumps(new_value) + text[end:]
        else:
            text = text[: text.rfind("\n", 0, begin) + 1] + text[end:].partition("\n")[2]
    return text
