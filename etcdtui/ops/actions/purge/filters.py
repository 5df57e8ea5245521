"""The filters of a purge. They record which of them have excluded a key."""

import re
from collections.abc import Iterator
from difflib import get_close_matches

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import KubernetesKey
from etcdtui.model.kubernetes.objects import Metadata, encryption
from etcdtui.model.notes import Note, harm, warning
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.engine.action import Kind, Options, option
from etcdtui.ops.shared.keys.names import OWN_PREFIX, matches, to_bytes, to_text
from etcdtui.suggestions import Option

_LABEL = re.compile(r"(!?)([\w./-]+)|([\w./-]+)\s*(==?|!=)\s*([\w.-]*)", re.ASCII)
_MAX_LABEL_NAMES = 1000


class PurgeOptions(Options):
    prefix = option(
        "Prefix",
        Kind.TEXT,
        "such as /registry/events/",
        required=True,
        is_exact=True,
        flag_help="delete keys that start with this text, such as /registry/events/",
    )
    in_namespace = option(
        "Namespaces",
        Kind.TEXT,
        "only objects in one of these",
        is_filter=True,
        flag_help="delete only Kubernetes objects in this namespace; may be repeated",
    )
    label = option(
        "Labels",
        Kind.TEXT,
        "only objects with all of these, such as app=runner,tier!=db",
        is_filter=True,
        flag_help="delete only objects that have all of these labels, such as app=runner,tier!=db",
    )
    older_than = option(
        "Older than",
        Kind.DURATION,
        "only objects above this age, such as 1h30m or 1w",
        is_filter=True,
        flag_help="delete only objects that were created more than TIME ago, such as 1h30m or 1w",
    )
    writer = option(
        "Writers",
        Kind.TEXT,
        "only objects with one of these managers in managedFields",
        is_filter=True,
        flag_help="delete only objects that have this manager in their managedFields; may be repeated",
    )
    only = option(
        "Only",
        Kind.TEXT,
        "keys that match one of these patterns, or have it between slashes",
        is_filter=True,
        flag_help="delete only keys that match this pattern, or have it between slashes; may be repeated",
    )
    except_ = option(
        "Except",
        Kind.TEXT,
        "keep keys that match one of these patterns",
        is_filter=True,
        flag_help="keep keys that match this pattern; may be repeated",
    )


class Filters:
    """Decides which keys below the prefix are selected.

    Args:
        stored: the action's fields, and ``created_before`` in Unix seconds instead of ``older_than``.
    """

    def __init__(self, stored: Args) -> None:
        options = PurgeOptions(stored)
        self.prefix = to_bytes(options.prefix)
        if not self.prefix:
            raise UsageError("Prefix required")
        self._only = _split(options.only, Option("only"))
        self._except = _split(options.except_, Option("except"))
        self._namespaces = _split(options.in_namespace, Option("in_namespace"))
        self._writers = _split(options.writer, Option("writer"))
        self._labels = {
            str(Option("label", text)): _parse_label(text) for text in _split(options.label, Option("label"))
        }
        self._created_before: float | None = stored.get("created_before")
        self._label_names = set[str]()
        self.has_excluded: dict[str, bool] = {}
        """For each filter, as on the command line: whether it has excluded a key."""

    def selects(self, kv: KeyValue, parts: KubernetesKey | None, metadata: Metadata | None) -> bool:
        """Return whether a key passes all filters. Raises CannotPlan if a filter cannot be evaluated."""
        if metadata is not None and len(self._label_names) < _MAX_LABEL_NAMES:
            self._label_names.update(map(str, metadata.labels))
        # A pattern can exclude a key that has no namespace, and a namespace an object that is encrypted.
        return (
            not kv.key.startswith(OWN_PREFIX)
            and self._record(self._check_name(kv))
            and self._record(self._check_namespace(kv, parts))
            and self._record(self._check_metadata(kv, metadata))
        )

    def notes(self) -> Iterator[Note]:
        """Describe the filters that have excluded nothing.

        A typo in a filter that names the keys to delete selects nothing. In one that names the keys to keep,
        it selects everything.
        """
        keeping = {str(Option("except", pattern)) for pattern in self._except}
        keeping.update(flag for flag, (_, _, wanted) in self._labels.items() if not wanted)
        for flag in (flag for flag, has_excluded in self.has_excluded.items() if not has_excluded):
            text = f"{sanitize(flag, 100)} excludes nothing"
            name = self._labels[flag][0] if flag in self._labels else ""
            if name and name not in self._label_names and len(self._label_names) < _MAX_LABEL_NAMES:
                text += f": no object has the label {name}"
                for similar in get_close_matches(name, self._label_names, 1):
                    text += f" (did you mean {sanitize(similar, 100)}?)"
            if flag in keeping:
                yield harm(Risk.UNINTENDED_KEYS, f"{text}; correct it or leave it out")
            else:
                yield warning(text)

    def mentions(self, word: str) -> bool:
        """Return whether the prefix, or a filter that names the keys to delete, contains a lowercase word."""
        labels = (flag for flag, (_, _, wanted) in self._labels.items() if wanted)
        return any(word in text.lower() for text in (to_text(self.prefix), *self._only, *labels))

    def _record(self, results: Iterator[tuple[str, bool]]) -> bool:
        passes_all = True
        for flag, passes in results:
            self.has_excluded[flag] = not passes or self.has_excluded.get(flag, False)
            passes_all &= passes
        return passes_all

    def _check_name(self, kv: KeyValue) -> Iterator[tuple[str, bool]]:
        if self._only:
            is_named = any(matches(to_text(kv.key), pattern) for pattern in self._only)
            yield str(Option("only", ",".join(self._only))), is_named
        for pattern in self._except:
            yield str(Option("except", pattern)), not matches(to_text(kv.key), pattern)

    def _check_namespace(self, kv: KeyValue, parts: KubernetesKey | None) -> Iterator[tuple[str, bool]]:
        if self._namespaces:
            if parts is None:
                raise _cannot_evaluate(Option("in_namespace"), kv)
            yield str(Option("in_namespace", ",".join(self._namespaces))), parts.namespace in self._namespaces

    def _check_metadata(self, kv: KeyValue, metadata: Metadata | None) -> Iterator[tuple[str, bool]]:
        if not (self._labels or self._writers or self._created_before is not None):
            return
        if metadata is None:
            name = "label" if self._labels else "writer" if self._writers else "older_than"
            raise _cannot_evaluate(Option(name), kv)
        labels = metadata.labels
        for flag, (name, value, wanted) in self._labels.items():
            yield flag, (name in labels if value is None else labels.get(name) == value) == wanted
        if self._writers:
            has_writer = any(manager in self._writers for manager in metadata.managers)
            yield str(Option("writer", ",".join(self._writers))), has_writer
        if self._created_before is not None:
            if not metadata.created:
                raise _cannot_evaluate(Option("older_than"), kv)
            yield str(Option("older_than")), metadata.created < self._created_before


def _split(text: str, flag: Option) -> tuple[str, ...]:
    words = tuple(word.strip() for word in text.split(",")) if text else ()
    if not all(words):
        raise UsageError(f"{flag}: empty item in {sanitize(text, 80)!r}")
    return words


def _parse_label(text: str) -> tuple[str, str | None, bool]:
    """Return the name, the value (None for any) and whether an object must have that label."""
    if (match := _LABEL.fullmatch(text)) is None:
        hint = "use NAME=VALUE, NAME!=VALUE, NAME or !NAME"
        raise UsageError(f"{Option('label')}: cannot parse {sanitize(text, 80)!r}", hint)
    return (match[2], None, not match[1]) if match[2] else (match[3], match[5], match[4] != "!=")


def _cannot_evaluate(flag: Option, kv: KeyValue) -> CannotPlan:
    if encryption(kv.value):
        reason = "its value is encrypted"
        hint = f"select by prefix, {Option('in_namespace')}, {Option('only')} or {Option('except')}"
    else:
        reason = "it has no such Kubernetes metadata"
        hint = f"use a longer prefix, {Option('only')} or {Option('except')}"
    return CannotPlan(f"{flag} cannot be evaluated for {sanitize(to_text(kv.key), 200)}: {reason}", hint)
