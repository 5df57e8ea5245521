"""Reads clusters, users and contexts from kubeconfig files, and merges the files like kubectl."""

import json
import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.paths import replace_file
from etcdtui.user_files import decode_text, read_user_file

CONFIG_KINDS = ("", "Config")
_SEPARATORS = re.compile(r"^[- \xa0]+|:[ \xa0]+")
_INDENTED_WITH_TAB = re.compile(r"[- ]*\t")


class Word(str):
    """An unquoted YAML number or boolean that keeps its original text."""

    __slots__ = ("tag", "value")
    tag: str
    value: Any


@dataclass(frozen=True, slots=True)
class Stanza:
    """One cluster, user or context entry of a kubeconfig, and the file that contains it."""

    kind: str
    name: str
    settings: Mapping[str, Any] = field(repr=False)
    file: Path
    ambiguous: bool = False
    """Whether the same file has another entry with this name but different settings."""

    def text(self, key: str) -> str:
        """Return a setting as a string, or an empty string if it is missing."""
        return text_of(self.settings.get(key))

    def flag(self, key: str) -> bool:
        value = plain(self.settings.get(key))
        return value if isinstance(value, bool) else text_of(value).lower() in ("true", "yes", "on", "1")

    def table(self, key: str) -> Mapping[str, Any]:
        """Return a nested mapping. Raises ProviderError if the setting has another type."""
        value = self.settings.get(key) or {}
        if not isinstance(value, Mapping):
            raise self.error(key, "expected a mapping")
        return value

    def items(self, key: str) -> list[Any]:
        """Return a list setting. Raises ProviderError if the setting has another type."""
        return list_of(self.settings, key, f"{self}")

    def path(self, key: str) -> str:
        """Return a path setting, resolved relative to the directory of the kubeconfig file."""
        return self.resolve(self.text(key))

    def read_file(self, key: str) -> bytes:
        """Return the content of the file that a setting names. Raises ProviderError."""
        try:
            return read_user_file(self.path(key))
        except OSError as error:
            raise self.error(key, f"{self.path(key)}: {error.strerror}") from None

    def resolve(self, path: str) -> str:
        """Resolve a path relative to the kubeconfig file. An empty path stays empty."""
        return os.path.normpath(self.file.parent.absolute() / path) if path else ""

    def error(self, key: str, reason: str, hint: str = "") -> ProviderError:
        """Build an error that names the file, the entry and the setting."""
        return ProviderError(f"{self}: {key}: {reason}", hint)

    def __str__(self) -> str:
        return f"kubeconfig {self.file}: {self.kind} {sanitize(self.name, 80)}"


@dataclass(slots=True)
class Stanzas:
    """The merged content of one or more kubeconfigs. For duplicate names, the first entry wins."""

    clusters: dict[str, Stanza] = field(default_factory=dict)
    users: dict[str, Stanza] = field(default_factory=dict)
    contexts: dict[str, Stanza] = field(default_factory=dict)
    current: str = ""

    def add(self, content: Mapping[str, Any], file: Path) -> None:
        """Merge in the content of the next file. Raises ProviderError if its structure is invalid."""
        for merged, key in ((self.clusters, "clusters"), (self.users, "users"), (self.contexts, "contexts")):
            kind = key.removesuffix("s")
            in_file = dict[str, Stanza]()
            for item in list_of(content, key, f"kubeconfig {file}"):
                if item is not None and not isinstance(item, Mapping):
                    raise ProviderError(f"kubeconfig {file}: {key}: expected a mapping for each {kind}")
                name = text_of((item or {}).get("name"))
                settings = (item or {}).get(kind)
                if settings is not None and not isinstance(settings, Mapping):
                    raise ProviderError(
                        f"kubeconfig {file}: {kind} {sanitize(name, 80)}: expected a mapping as {kind}"
                    )
                stanza = Stanza(kind, name, settings or {}, file)
                if in_file.setdefault(name, stanza) != stanza:
                    in_file[name] = replace(in_file[name], ambiguous=True)
            for name, stanza in in_file.items():
                merged.setdefault(name, stanza)
        self.current = self.current or text_of(content.get("current-context"))


def read_stanzas(files: Iterable[Path], *, lenient: bool = False) -> Stanzas:
    """Read and merge kubeconfigs, ignoring missing and empty files.

    Args:
        lenient: also skip files that cannot be read.

    Raises ProviderError if a file cannot be read or is not a kubeconfig.
    """
    merged = Stanzas()
    for file in files:
        try:
            merged.add(read_content(file), file)
        except FileNotFoundError:
            continue
        except ProviderError:
            if not lenient:
                raise
    return merged


def read_content(file: Path) -> Mapping[str, Any]:
    """Return the content of one kubeconfig.

    Raises:
        FileNotFoundError: the file does not exist.
        ProviderError: the file cannot be read or is not a kubeconfig.
    """
    try:
        content = parse(decode_text(read_user_file(file)))
    except FileNotFoundError:
        raise
    except OSError as error:
        raise ProviderError(f"kubeconfig {file}: {error.strerror}") from None
    except ValueError as error:
        raise ProviderError(f"kubeconfig {file}: {sanitize(' '.join(str(error).split()), 300)}") from None
    if content is None:
        return {}
    if not isinstance(content, Mapping):
        raise ProviderError(f"kubeconfig {file}: expected a mapping with clusters, users and contexts")
    if (kind := text_of(content.get("kind"))) not in CONFIG_KINDS:
        raise ProviderError(f"kubeconfig {file}: expected kind Config, found {sanitize(kind, 60)}")
    return content


def write_content(file: Path, content: Mapping[str, Any]) -> None:
    """Replace a kubeconfig file with new content. Raises OSError."""
    replace_file(file.resolve(), yaml.dump(content, Dumper=_Dumper, sort_keys=False, allow_unicode=True))


def parse(text: str) -> Any:
    """Parse JSON or YAML text and return the first document. Raises ValueError."""
    lines = text.split("\n")
    if "\t" in text or "\N{NO-BREAK SPACE}" in text:
        text = "\n".join(lines := list(map(_with_plain_spaces, lines)))
    try:
        if text.lstrip().startswith("{"):
            try:
                return _JSON.raw_decode(text.lstrip())[0]
            except ValueError:
                # Not JSON, but it may still be a YAML flow mapping.
                pass
        return next(yaml.load_all(text, _Loader), None)
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        if line <= len(lines) and _INDENTED_WITH_TAB.match(lines[line - 1]):
            raise ValueError(f"line {line}: it is indented with a tab; use spaces") from None
        raise ValueError(f"line {line}: {error.problem}") from None
    except yaml.YAMLError as error:
        raise ValueError(str(error).replace('in "<unicode string>", ', "")) from None  # text of PyYAML
    except RecursionError:
        raise ValueError("nested too deeply") from None


def _with_plain_spaces(line: str) -> str:
    """Remove the tabs and no-break spaces of pasted text, except in values and where their width matters."""
    line = line.rstrip()
    if line.lstrip().startswith("#"):
        line = line.replace("\t", " ")
    return _SEPARATORS.sub(lambda found: found[0].replace("\N{NO-BREAK SPACE}", " "), line)


def text_of(value: Any) -> str:
    """Convert a scalar to a string. Numbers keep their original spelling, and None becomes empty."""
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else str(value)


def list_of(settings: Mapping[str, Any], key: str, where: str) -> list[Any]:
    """Return a list setting, or an empty list if it is missing. Raises ProviderError for other types."""
    value = settings.get(key) or []
    if not isinstance(value, list):
        raise ProviderError(f"{where}: {key}: expected a list")
    return value


def plain(value: Any) -> Any:
    """Recursively replace each `Word` with its number or boolean value, for JSON output."""
    if isinstance(value, Word):
        return value.value
    if isinstance(value, Mapping):
        return {text_of(key): plain(item) for key, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, list) else value


def _word(text: str, tag: str, value: Any) -> Word:
    word = Word(text)
    word.tag = tag
    word.value = value
    return word


_JSON = json.JSONDecoder(
    parse_int=lambda text: _word(text, "tag:yaml.org,2002:int", int(text)),
    parse_float=lambda text: _word(text, "tag:yaml.org,2002:float", float(text)),
    strict=False,
)


class _Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """YAML loader that keeps the text of numbers and booleans.

    With libyaml it also accepts tabs as separators.
    """


class _Dumper(yaml.SafeDumper):
    """YAML dumper that writes each `Word` with its original text."""


def _construct_word(loader: Any, node: Any) -> str:
    """Construct a `Word`.

    Text that only looks like a number, such as ``0x_`` or ``12:30``, stays a string.
    """
    try:
        value = yaml.SafeLoader.yaml_constructors[node.tag](loader, node)
    except ValueError:
        return str(node.value)
    return str(node.value) if ":" in node.value else _word(node.value, node.tag, value)


def _construct_other(loader: Any, node: Any) -> Any:
    """Load timestamps as strings, and ignore unknown tags."""
    if isinstance(node, yaml.ScalarNode):
        return node.value
    make = loader.construct_sequence if isinstance(node, yaml.SequenceNode) else loader.construct_mapping
    return make(node, deep=True)


for _tag in ("bool", "int", "float"):
    _Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", _construct_word)
for _other in ("tag:yaml.org,2002:timestamp", None):
    _Loader.add_constructor(_other, _construct_other)
_Dumper.add_representer(Word, lambda dumper, word: dumper.represent_scalar(word.tag, str(word)))
