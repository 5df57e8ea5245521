"""Wraps YAML nodes with their file, line and key, for error messages."""

import difflib
import os
import re
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import NoReturn

import yaml

from etcdtui.config.profiles import endpoint, seconds
from etcdtui.errors import ConfigError
from etcdtui.model.text import sanitize

_STR = "tag:yaml.org,2002:str"
_INT = "tag:yaml.org,2002:int"
_FLOAT = "tag:yaml.org,2002:float"
_BOOL = "tag:yaml.org,2002:bool"
_NULL = "tag:yaml.org,2002:null"
_MERGE = "tag:yaml.org,2002:merge"
_VARIABLE = re.compile(r"\$(?:\$|\{(?P<braced>\w+)\}|(?P<bare>[A-Za-z_]\w*)|[{(])", re.ASCII)
_LOOKS_LIKE_VARIABLE = re.compile(r"\$\{\w+[^}]*\}|^\$\(.*\)$|(?:^|/)\$[A-Z_][A-Z0-9_]*(?:/|$)")
_RENAMED = {
    "keep": "keep_running",
    "account": "run_as_user",
    "run_as": "run_as_user",
    "spread": "pod_anti_affinity",
    "there": "installed",
    "given": "provided",
    "made": "generated",
}
"""Keys and values in users' files. An old name is accepted wherever its current name is valid."""
_NAMES = {
    _STR: "text", _INT: "a number", _FLOAT: "a number", _BOOL: "true or false", _NULL: "nothing",
    "tag:yaml.org,2002:timestamp": "a date", "tag:yaml.org,2002:map": "a mapping",
    "tag:yaml.org,2002:seq": "a list",
}  # fmt: skip


def kind_of(node: yaml.Node) -> str:
    return _NAMES.get(node.tag, f"a value tagged {sanitize(node.tag)}")


def did_you_mean(word: str, known: Collection[str], *, lists_all: bool = True) -> str:
    """Return a suggestion for a misspelled word. Without one, return the valid values if `lists_all`."""
    near = difflib.get_close_matches(word, sorted(known), n=1)
    if near:
        return f"; did you mean {near[0]}?"
    return f"; expected one of {', '.join(sorted(known))}" if known and lists_all else ""


class Tree:
    """A YAML mapping, with its key path in the file.

    Every getter takes the name of a key and raises `ConfigError` if its value is invalid. It returns the
    default if the key is absent or has no value.

    Args:
        notes: collects warnings about a valid file; shared by all mappings of the file.
        duplicates: collects the errors for duplicate keys, by key; if None, the first one is raised.
    """

    def __init__(
        self,
        file: str,
        node: yaml.Node,
        key: str = "",
        notes: list[str] | None = None,
        duplicates: dict[str, ConfigError] | None = None,
    ) -> None:
        self.file = file
        self.key = key
        self.node = node
        self.notes = [] if notes is None else notes
        self._duplicates = duplicates
        if not isinstance(node, yaml.MappingNode):
            self.fail("expected a mapping (key: value lines)", node, got=True)
        self.items = self._items(node, frozenset())

    def _items(self, node: yaml.MappingNode, seen: frozenset[int]) -> dict[str, tuple[yaml.Node, yaml.Node]]:
        entries: dict[str, tuple[yaml.Node, yaml.Node]] = {}
        merged: list[yaml.Node] = []
        for name, value in node.value:
            if name.tag == _MERGE:
                merged += value.value if isinstance(value, yaml.SequenceNode) else [value]
                continue
            if not isinstance(name, yaml.ScalarNode):
                self.fail("expected a plain key", name)
            if name.value in entries:
                first = entries[name.value][0].start_mark.line + 1
                error = self._error(name, name.value, f"duplicate key, first defined on line {first}")
                if self._duplicates is None:
                    raise error
                self._duplicates[name.value] = error
            entries[name.value] = (name, value)
        for other in merged:
            if not isinstance(other, yaml.MappingNode) or id(other) in seen or other is node:
                self.fail("<< expects another mapping", other, got=True)
            for name, pair in self._items(other, seen | {id(node)}).items():
                entries.setdefault(name, pair)
        return entries

    def dotted(self, name: str) -> str:
        """Return the full path of a key."""
        return f"{self.key}.{sanitize(name)}" if self.key else sanitize(name)

    def _error(self, node: yaml.Node, name: str, message: str) -> ConfigError:
        key = self.dotted(name) if name else self.key
        return ConfigError(self.file, node.start_mark.line + 1, key, message)

    def _raise(self, node: yaml.Node, name: str, message: str) -> NoReturn:
        raise self._error(node, name, message)

    def fail(
        self, text: str, node: yaml.Node | None = None, name: str = "", *, got: bool = False, dotted: str = ""
    ) -> NoReturn:
        """Raise ConfigError for the value of `name`, or for the whole mapping.

        Args:
            got: whether to append the actual type to the message.
            dotted: the path of the key to report, if it is nested.
        """
        where = node or (self.items[name][1] if name in self.items else self.node)
        self._raise(where, dotted or name, f"{text}, got {kind_of(where)}" if got else text)

    def only(self, known: Collection[str], what: str = "key") -> None:
        """Raise ConfigError for the first key that is not in `known`. Old key names are migrated."""
        for name, pair in list(self.items.items()):
            if (new := self._todays_name(name, known, pair[0])) != name:
                if new in self.items:
                    self._raise(pair[0], name, f"set twice: it is now called {new}")
                self.items[new] = self.items.pop(name)
            elif name not in known:
                self._raise(pair[0], name, f"unknown {what}{did_you_mean(name, known)}")

    def _todays_name(self, name: str, known: Collection[str], node: yaml.Node) -> str:
        new = _RENAMED.get(name, name)
        if name in known or new not in known:
            return name
        self.notes.append(f"{name} is now called {new} (line {node.start_mark.line + 1})")
        return new

    def choice(self, name: str, choices: Collection[str], default: str) -> str:
        """Return a value that must be one of `choices`."""
        text = self.text(name, "one of " + ", ".join(choices), default)
        if self.has(name):
            text = self._todays_name(text, choices, self.items[name][1])
        if text not in choices:
            hint = did_you_mean(text, choices, lists_all=False)
            self.fail(f"expected one of {', '.join(choices)}{hint}", name=name)
        return text

    def has(self, name: str) -> bool:
        return name in self.items and self.items[name][1].tag != _NULL

    def one_of(self, *names: str) -> str:
        """Return the only one of these keys that is set; empty if none is. Raises ConfigError for several."""
        given = [name for name in names if self.has(name)]
        if len(given) > 1:
            self.fail(f"expected only one of {' and '.join(given)}", name=given[1])
        return given[0] if given else ""

    def _scalar(self, name: str, tags: tuple[str, ...], expected: str, quoted: str = "") -> str | None:
        """Return the text of a value that has one of the tags, or that is a string and matches `quoted`."""
        if not self.has(name):
            return None
        node = self.items[name][1]
        if quoted and node.tag == _STR and re.fullmatch(quoted, str(node.value).strip(), re.IGNORECASE):
            return str(node.value).strip()
        if not isinstance(node, yaml.ScalarNode) or node.tag not in tags:
            quote = " (put it in quotes)" if tags == (_STR,) and isinstance(node, yaml.ScalarNode) else ""
            self._raise(node, name, f"expected {expected}, got {kind_of(node)}{quote}")
        return str(node.value)

    def warn(self, name: str, text: str) -> None:
        """Add a warning about a value that is valid but probably does not do what was intended."""
        note = f"{self.dotted(name)} (line {self.items[name][1].start_mark.line + 1}): {text}"
        if note not in self.notes:
            self.notes.append(note)

    def text(self, name: str, expected: str = "text", default: str = "") -> str:
        """Return a non-empty string. Warns if it looks like a variable, because only paths expand them."""
        value = self.raw_text(name, expected)
        if _LOOKS_LIKE_VARIABLE.search(value):
            # The value is not quoted, because it may be a real password.
            advice = "; use password_file or password_command" if name == "password" else ""
            self.warn(name, f"variables are not expanded here, so the value is used as written{advice}")
        return value or default

    def raw_text(self, name: str, expected: str = "text") -> str:
        """Like `text`, but without the warning about ``$``. Returns an empty string if the key is absent."""
        value = self._scalar(name, (_STR,), expected)
        if value is not None and not value.strip():
            self.fail(f"expected {expected}, got nothing", name=name)
        return value or ""

    def boolean(self, name: str) -> bool:
        """Return a boolean; False by default."""
        value = self._scalar(name, (_BOOL,), "true or false", "true|false|yes|no|on|off")
        return value is not None and value.lower() in ("true", "yes", "on")

    def integer(self, name: str, low: int, high: int) -> int | None:
        expected = f"an integer from {low} to {high}"
        value = self._scalar(name, (_INT,), expected, "[0-9]{1,20}")
        if value is None:
            return None
        number = int(value) if value.isdecimal() else low - 1
        if not low <= number <= high:
            self.fail(f"expected {expected}, got {sanitize(value)}", name=name)
        return number

    def seconds(self, name: str) -> float | None:
        """Return a duration: a number of seconds, or text such as ``500ms``."""
        value = self._scalar(name, (_STR, _INT, _FLOAT), "a duration such as 500ms, 1s or 2.5")
        try:
            return None if value is None else seconds(value)
        except ValueError as error:
            self.fail(f"{error}, got {sanitize(str(value))!r}", name=name)

    def path(self, name: str) -> Path | None:
        """Return an expanded local path. A relative path is resolved against the file's directory."""
        value = self.raw_text(name, "a path")
        return Path(self.file).absolute().parent / self.expand(name, value) if value else None

    def expand(self, name: str, value: str) -> str:
        """Expand a leading ``~``, ``$NAME`` and ``${NAME}`` in a key's value. ``$$`` stands for ``$``."""
        # Earlier versions did not expand variables, so a file with this literal name may be in use.
        literal = os.path.join(Path(self.file).absolute().parent, os.path.expanduser(value))  # noqa: PTH111, PTH118
        exists_literally = "$" in value and os.path.lexists(literal)

        def substitute(match: re.Match[str]) -> str:
            if match[0] == "$$":
                return match[0] if exists_literally else "$"
            variable = match["braced"] or match["bare"]
            if variable and os.environ.get(variable):
                if exists_literally:
                    self.warn(name, f"${variable} is expanded, so {sanitize(literal)} is no longer used")
                return os.environ[variable]
            if not exists_literally:
                problem = f"the variable {variable} is not set" if variable else "only $NAME and ${NAME} work"
                self.fail(f"{problem} (write $$ for a literal $)", name=name)
            return match[0]

        if value.startswith("~"):
            head, slash, rest = value.partition("/")
            try:
                return f"{Path(head).expanduser()}{slash}{_VARIABLE.sub(substitute, rest)}"
            except RuntimeError:
                self.fail(f"expected a path, got {sanitize(value)!r} with an unknown user", name=name)
        return _VARIABLE.sub(substitute, value)

    def command(self, name: str, expected: str, *, one: bool = False, local: bool = True) -> tuple[str, ...]:
        """Return a command and its arguments.

        Args:
            local: whether it runs on this machine. If so, the path of the executable is expanded.
        """
        words = self.texts(name, expected, one)
        if not words:
            return ()
        if len(words) == 1 and len(words[0].split()) > 1 and not (local and os.path.lexists(words[0])):
            self.warn(name, "the whole string is used as the command name; write [command, argument, ...]")
            return words
        return (self.expand(name, words[0]), *words[1:]) if local else words

    def names(self, name: str, expected: str) -> tuple[str, ...]:
        """Return a list of names, or a single name. Warns about a comma outside of YAML list brackets."""
        names = self.texts(name, expected, one=True)
        if any("," in word for word in names):
            items = ", ".join(part.strip() for word in names for part in word.split(","))
            self.warn(
                name, f"the comma is treated as part of the name; for a list, write [{sanitize(items)}]"
            )
        return names

    def texts(self, name: str, expected: str, one: bool = False) -> tuple[str, ...]:
        """Return a list of strings. With `one`, a single string is accepted too."""
        return tuple(value for value, _ in self._texts(name, expected, one))

    def _texts(self, name: str, expected: str, one: bool) -> Iterator[tuple[str, yaml.Node]]:
        if not self.has(name):
            return
        node = self.items[name][1]
        if one and isinstance(node, yaml.ScalarNode):
            yield self.raw_text(name, expected), node
            return
        if not isinstance(node, yaml.SequenceNode):
            self.fail(f"expected {expected}", name=name, got=True)
        if not node.value:
            self.fail(f"expected {expected}, got an empty list", name=name)
        for item in node.value:
            if not isinstance(item, yaml.ScalarNode) or item.tag != _STR or not item.value.strip():
                self._raise(item, name, f"expected {expected}, got {kind_of(item)} in it")
            yield item.value, item

    def endpoints(self, name: str) -> tuple[str, ...]:
        out = []
        for value, node in self._texts(name, "a list of host:port", one=False):
            try:
                out.append(endpoint(self.expand(name, value) if value.startswith("unix") else value))
            except ValueError as error:
                self._raise(node, name, f"{error}, got {sanitize(value)!r}")
        return tuple(out)

    def child(self, name: str, duplicates: dict[str, ConfigError] | None = None) -> Tree | None:
        """Return the mapping under a key, or None if it is absent. See the class for `duplicates`."""
        return self.entry(name, duplicates) if self.has(name) else None

    def entry(self, name: str, duplicates: dict[str, ConfigError] | None = None) -> Tree:
        """Return the mapping under a key that must exist."""
        return Tree(self.file, self.items[name][1], self.dotted(name), self.notes, duplicates)

    def mappings(self, name: str, expected: str) -> Iterator[Tree]:
        node = self.items[name][1]
        if not isinstance(node, yaml.SequenceNode):
            self.fail(f"expected {expected}", name=name, got=True)
        for number, item in enumerate(node.value):
            yield Tree(self.file, item, f"{self.dotted(name)}[{number}]", self.notes)

    def children(self) -> Iterator[tuple[str, Tree]]:
        """Yield every key with its mapping."""
        for name in self.items:
            yield name, self.entry(name)


def compose(file: str, text: str) -> yaml.Node | None:
    """Return the root node of a document; None if it is empty. Raises ConfigError."""
    try:
        node: yaml.Node | None = yaml.compose(text, Loader=yaml.SafeLoader)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        raise ConfigError(file, mark.line + 1 if mark else None, "", _syntax(error)) from None
    except yaml.reader.ReaderError as error:
        line = text.count("\n", 0, error.position) + 1
        raise ConfigError(file, line, "", "expected text without control characters") from None
    except RecursionError:
        raise ConfigError(file, None, "", "nested too deeply") from None
    if isinstance(node, yaml.ScalarNode) and node.tag == _NULL:
        return None
    return node


def _syntax(error: yaml.MarkedYAMLError) -> str:
    problem = error.problem or "cannot be understood"
    if "'\\t'" in problem:  # text of PyYAML
        return "expected spaces for indentation, found a tab"
    return f"not valid YAML: {sanitize(problem)}"
