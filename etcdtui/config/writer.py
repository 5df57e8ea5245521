"""Adds or edits a profile in a configuration file while preserving the file's comments.

It splices the text. A round trip through ruamel.yaml deletes the comments in a list in brackets and those
after a removed key or a replaced profile, and reformats lines that did not change.
"""

import os
import re
import stat
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, cast

import yaml

from etcdtui.config.load import read_text
from etcdtui.config.parse import parse
from etcdtui.config.profiles import Config, Profile
from etcdtui.config.yaml_tree import Tree, compose
from etcdtui.errors import ConfigError
from etcdtui.model.text import sanitize
from etcdtui.paths import replace_file

Value = Any
"""A YAML value: a string, number, boolean, list or mapping."""


def as_yaml(mapping: Mapping[str, Value], indent: int = 0) -> str:
    """Format a mapping as block-style YAML, with lists in flow style."""
    return "".join(" " * indent + line + "\n" for line in _lines(mapping))


def as_flow(value: Value) -> str:
    text = yaml.safe_dump(value, default_flow_style=True, sort_keys=False, width=2**31, allow_unicode=True)
    return text.removesuffix("\n").removesuffix("\n...").strip()


def _lines(mapping: Mapping[str, Value]) -> Iterator[str]:
    for key, value in mapping.items():
        name = as_flow(key)
        if isinstance(value, Mapping) and value:
            yield f"{name}:"
            yield from (f"  {line}" for line in _lines(value))
        elif isinstance(value, Sequence) and any(isinstance(item, Mapping) for item in value):
            yield f"{name}:"
            yield from (f"  - {as_flow(item)}" for item in value)
        else:
            yield f"{name}: {as_flow(value)}"


INDENT = 2
"""Indentation of the first profile in a file."""


@dataclass(frozen=True, slots=True)
class Written:
    """A pending edit that adds a profile to a configuration file."""

    file: Path
    before: str
    """The file's original text. Empty if the file does not exist."""
    after: str
    profile: Profile
    """The added profile, as parsed from `after`."""


def with_profile(file: Path, name: str, mapping: Mapping[str, Any], *, replace: bool = False) -> Written:
    """Prepare an edit that adds a profile to the configuration file, without saving it.

    Args:
        mapping: the profile's settings as they appear in the file.
        replace: whether to replace an existing profile with the same name.

    Raises ConfigError if the file cannot be read or edited, the profile exists, or the new profile is
    invalid.
    """
    before = _read(file)
    root = compose(str(file), before)
    if root is not None and not isinstance(root, yaml.MappingNode):
        raise ConfigError(str(file), 1, "", "expected a mapping (key: value lines)")
    profiles = _pairs(root).get("profiles")
    existing = _pairs(profiles[1] if profiles else None)
    if name in existing and not replace:
        line = existing[name][0].start_mark.line + 1
        raise ConfigError(str(file), line, f"profiles.{sanitize(name)}", "profile already exists")
    if profiles is None or not isinstance(profiles[1], yaml.MappingNode):
        after = _add_first(before, profiles, name, mapping)
    elif profiles[1].flow_style:
        after = _add_in_flow(before, profiles[1], name, mapping)
    else:
        after = _add_in_block(before, profiles[1], name, mapping)
    return Written(file, before, after, _verify(file, before, after, name))


def saved_keys(file: Path, name: str) -> dict[str, Any]:
    """Return a profile's keys as they are in a valid file. Raises ConfigError."""
    return dict(cast(Any, _value_at(_read(file), ["profiles", name])) or {})


def with_bootstrap_values(
    file: Path, name: str, values: Mapping[str, Value]
) -> tuple[Written, dict[str, Value]]:
    """Prepare an edit of a profile's `bootstrap` section, and return it with the previous values.

    Args:
        values: by dotted key, such as ``members.0.address``. None removes a key.

    Raises ConfigError if the file is written in a way that cannot be edited, such as with aliases.
    """
    written, previous = with_values(
        file, name, {("bootstrap", *key.split(".")): values[key] for key in values}
    )
    return written, dict(zip(values, previous.values(), strict=True))


def with_values(
    file: Path, name: str, values: Mapping[tuple[str, ...], Value]
) -> tuple[Written, dict[tuple[str, ...], Value]]:
    """Like `with_bootstrap_values`, for any keys of a profile. Each key is a path below the profile."""
    before = after = _read(file)
    previous = {}
    for key, value in values.items():
        path = ["profiles", name, *key]
        try:
            previous[key] = _value_at(after, path)
            after = after if previous[key] == value else _with_value(after, yaml.compose(after), path, value)
            if _value_at(after, path) != value:
                raise ValueError(key)
        except yaml.YAMLError, LookupError, ValueError, TypeError, AttributeError:
            raise ConfigError(str(file), None, ".".join(path), "cannot be edited automatically") from None
    return Written(file, before, after, _verify(file, before, after, name)), previous


def _value_at(text: str, path: Sequence[str]) -> Value:
    value = yaml.safe_load(text)
    for key in path:
        value = value[int(key)] if isinstance(value, list) else (value or {}).get(key)
    return value


def _with_value(text: str, node: Any, path: Sequence[str], value: Value) -> str:
    """Replace, insert or remove one value below `node`, leaving the rest of the text as it is."""
    name, *rest = path
    if isinstance(node, yaml.SequenceNode):
        return _with_value(text, node.value[int(name)], rest, value)
    key, old = _pairs(node).get(name, (None, None))
    if rest and isinstance(old, yaml.CollectionNode):
        return _with_value(text, old, rest, value)
    for inner in reversed(rest):
        value = {inner: value}
    entry = f"{as_flow(name)}: {as_flow(value)}"
    if key is None or old is None:
        if not node.value:
            return f"{text[: node.start_mark.index]}{{{entry}}}{text[node.end_mark.index :]}"
        first = node.value[0][0].start_mark
        separator = ", " if node.flow_style else "\n" + " " * first.column
        if isinstance(value, Mapping) and not node.flow_style:
            entry = separator.join(_lines({name: value}))
        return text[: first.index] + entry + separator + text[first.index :]
    if isinstance(old, yaml.SequenceNode) and (edited := _with_items(text, old, value)):
        return edited
    head = text[: key.start_mark.index]
    tail = text[old.end_mark.index :]
    if value is not None:
        return head + entry + tail
    if len(node.value) == 1 and not node.flow_style:
        # Without any key, the mapping would be read as null.
        return head + "{}" + tail
    return (
        head + re.sub(r"^\s*,\s*", "", tail)
        if node.flow_style
        else head.rstrip(" ") + tail.partition("\n")[2]
    )


def _with_items(text: str, node: yaml.SequenceNode, value: Value) -> str:
    """Append or remove one item, which keeps the comments in a list. Empty for any other change."""
    items = [item.value for item in node.value]
    if not (items and value and isinstance(value, list)):
        return ""

    if value[:-1] == items:
        last = node.value[-1]
        if node.flow_style:
            return f"{text[: last.end_mark.index]}, {as_flow([value[-1]])[1:-1]}{text[last.end_mark.index :]}"
        lines = text.splitlines()
        lines.insert(last.end_mark.line + 1, f"{' ' * node.start_mark.column}- {as_flow(value[-1])}")
        return "\n".join(lines) + "\n"

    for at, item in enumerate(node.value):
        if items[:at] + items[at + 1 :] != value:
            continue
        head, tail = text[: item.start_mark.index], text[item.end_mark.index :]
        if not node.flow_style:
            return head.rpartition("\n")[0] + "\n" + tail.partition("\n")[2]
        if comma := re.match(r"\s*, ?", tail):
            return head + tail[comma.end() :]
        return head.removesuffix(", ") + tail
    return ""


def save(written: Written) -> Path | None:
    """Save the edit atomically, and return the path of the backup file.

    Raises ConfigError if the file has changed since it was read, or cannot be written.
    """
    file = written.file
    if _read(file) != written.before:
        raise ConfigError(str(file), None, "", "changed by another process; nothing was written")
    try:
        # If the file is a symlink, keep the link and replace its target.
        real = file.resolve()
        real.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        mode = stat.S_IMODE(real.stat().st_mode) if real.exists() else 0o600
        backup = real.with_name(f"{real.name}.before") if written.before else None
        if backup is not None:
            replace_file(backup, written.before, mode=mode)
        replace_file(real, written.after, mode=mode)
    except OSError as error:
        raise ConfigError(str(file), None, "", f"cannot be written: {error.strerror or error}") from None
    return backup


def check_writable(file: Path) -> None:
    """Raise ConfigError if `save` could not write the file."""
    real = file.resolve()
    folder = real.parent
    while not folder.exists() and folder != folder.parent:
        folder = folder.parent
    if real.is_dir() or not folder.is_dir() or not os.access(folder, os.W_OK | os.X_OK):
        text = "is a directory" if real.is_dir() else f"cannot be written: no write permission for {folder}"
        raise ConfigError(str(file), None, "", text)


def _read(file: Path) -> str:
    """Return the file's text, or an empty string if it does not exist. Raises ConfigError."""
    try:
        return read_text(file)
    except FileNotFoundError:
        return ""


def _verify(file: Path, before: str, after: str, name: str) -> Profile:
    """Parse the new text, check that other settings are unchanged, and return the profile.

    Raises ConfigError.
    """
    root = compose(str(file), after)
    old = compose(str(file), before)
    assert root is not None  # noqa: S101  # the text contains the new profile
    config = parse(Tree(str(file), root), file, None)
    if old is not None:
        was = parse(Tree(str(file), old), file, None)
        if _others(config, name) != _others(was, name) or config.ui != was.ui:
            raise ConfigError(str(file), None, "", "cannot add the profile without changing others")
    return config.profiles[name]


def _others(config: Config, name: str) -> dict[str, Profile | None]:
    """Return all profiles except `name`. Invalid profiles map to None."""
    every = {**dict.fromkeys(config.errors), **config.profiles}
    return {key: value for key, value in every.items() if key != name}


def _pairs(node: yaml.Node | None) -> dict[str, tuple[yaml.Node, yaml.Node]]:
    if not isinstance(node, yaml.MappingNode):
        return {}
    return {key.value: (key, value) for key, value in node.value if isinstance(key, yaml.ScalarNode)}


# -- inserting a profile -----------------------------------------------------------------------


def _block(name: str, mapping: Mapping[str, Any], indent: int) -> list[str]:
    return as_yaml({name: mapping}, indent).splitlines()


def _add_first(
    text: str, profiles: tuple[yaml.Node, yaml.Node] | None, name: str, mapping: Mapping[str, Any]
) -> str:
    """Add a profile to a file that has none yet."""
    lines = text.removeprefix("\ufeff").splitlines()
    block = _block(name, mapping, INDENT)
    if profiles is None:
        gap = [""] if lines and lines[-1].strip() else []
        lines += [*gap, "profiles:", *block]
    else:
        key = profiles[0].end_mark
        nothing = profiles[1].end_mark
        behind = lines[key.line][nothing.column :].removeprefix(":")
        lines[key.line : key.line + 1] = [f"{lines[key.line][: key.column]}:{behind}", *block]
    return "\n".join(lines) + "\n"


def _add_in_flow(text: str, node: yaml.MappingNode, name: str, mapping: Mapping[str, Any]) -> str:
    existing = _pairs(node)
    new = f"{as_flow(name)}: {as_flow(dict(mapping))}"
    if name in existing:
        key, value = existing[name]
        return text[: key.start_mark.index] + new + text[value.end_mark.index :]
    if not existing:
        at = node.start_mark.index + 1
        return text[:at] + new + text[at:]
    at = max(value.end_mark.index for _, value in existing.values())
    return f"{text[:at]}, {new}{text[at:]}"


def _add_in_block(text: str, node: yaml.MappingNode, name: str, mapping: Mapping[str, Any]) -> str:
    """Append a profile to a block-style mapping, or replace the profile with the same name."""
    existing = _pairs(node)
    lines = text.splitlines()
    column = node.start_mark.column
    block = _block(name, mapping, column)
    if name in existing:
        key, value = existing[name]
        lines[key.start_mark.line : _end(lines, value, column)] = block
    else:
        at = _end(lines, node.value[-1][1], column)
        spaced = at > 1 and any(not line.strip() for line in lines[node.start_mark.line : at])
        lines[at:at] = ["", *block] if spaced else block
    return "\n".join(lines) + "\n"


def _end(lines: list[str], value: yaml.Node, column: int) -> int:
    """Return the index of the first line after a profile and its indented comments."""
    last = _last_leaf(value)
    at = last.end_mark.line + (1 if last.end_mark.column or last is value else 0)
    end = at
    while at < len(lines):
        line = lines[at]
        inside = line.strip() and len(line) - len(line.lstrip()) > column
        if line.strip() and not inside:
            break
        at += 1
        end = at if inside else end
    return end


def _last_leaf(node: yaml.Node) -> yaml.Node:
    while isinstance(node, yaml.MappingNode | yaml.SequenceNode) and node.value and not node.flow_style:
        last = node.value[-1]
        node = last[1] if isinstance(last, tuple) else last
    return node
