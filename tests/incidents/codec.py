"""Writes the values of `etcdtui.model` as YAML, with the class as a tag such as ``!cluster.Node``.

A field at its default is left out, and an unknown field is ignored. So a recording outlives new fields with
defaults, removed fields, and a class that moves to another module.
"""

import dataclasses
import importlib
import pkgutil
from collections.abc import Mapping
from enum import Enum
from functools import cache
from typing import Any

import yaml

import etcdtui.model

_MIN_SHARED = 60
"""The length from which equal values are written once, with an anchor."""
_MAX_INLINE = 700


@cache
def _classes() -> dict[str, type]:
    modules = [module.name for module in pkgutil.walk_packages(etcdtui.model.__path__, "etcdtui.model.")]
    return {
        tag: value
        for module in (*modules, "etcdtui.suggestions")
        for value in vars(importlib.import_module(module)).values()
        if isinstance(value, type) and value.__module__ == module
        for tag in (_tag(value), value.__name__)
    }


def _tag(kind: type) -> str:
    return f"!{kind.__module__.rpartition('.')[2]}.{kind.__name__}"


@cache
def _defaults(kind: Any) -> dict[str, object]:
    if not dataclasses.is_dataclass(kind):
        return dict.fromkeys(kind._fields, dataclasses.MISSING) | kind._field_defaults
    return {
        field.name: field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
        for field in dataclasses.fields(kind)
        if field.init and field.default_factory is not object
    }


class _Dumper(yaml.CSafeDumper):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._shared: dict[object, yaml.Node] = {}

    def represent_data(self, data: Any) -> yaml.Node:
        text = repr(data)
        # Checks compare some dataclasses by identity.
        key = id(data) if dataclasses.is_dataclass(data) else text
        if key not in self._shared or len(text) < _MIN_SHARED:
            self._shared[key] = node = self._node(data)
            node.flow_style = len(text) < _MAX_INLINE
        return self._shared[key]

    def _node(self, data: Any) -> yaml.Node:
        kind = type(data)
        if isinstance(data, Enum):
            return self.represent_scalar(_tag(kind), data.name)
        if dataclasses.is_dataclass(data) or hasattr(data, "_fields"):
            values = {name: getattr(data, name) for name in _defaults(kind)}
            changed = {name: value for name, value in values.items() if value != _defaults(kind)[name]}
            return self.represent_mapping(_tag(kind), changed)
        if isinstance(data, Mapping):
            return self.represent_dict(data)
        if isinstance(data, set | frozenset):
            return self.represent_sequence("!set", sorted(data))
        if isinstance(data, list | tuple):
            return self.represent_list(data)
        return super().represent_data(round(data, 4) if isinstance(data, float) else data)


class _Loader(yaml.CSafeLoader):
    def construct_tuple(self, node: Any) -> tuple[object, ...]:
        return tuple(self.construct_sequence(node, deep=True))

    def construct_value(self, name: str, node: Any) -> object:
        if name == "set":
            return frozenset(self.construct_tuple(node))
        kind = _classes().get(node.tag) or _classes()[name.partition(".")[2]]
        if issubclass(kind, Enum):
            return kind[node.value]
        fields = ((key.value, value) for key, value in node.value if key.value in _defaults(kind))
        return kind(**{field: self.construct_object(value, deep=True) for field, value in fields})


_Loader.add_constructor("tag:yaml.org,2002:seq", _Loader.construct_tuple)
_Loader.add_multi_constructor("!", _Loader.construct_value)


def dump(value: object) -> str:
    return yaml.dump(
        value, Dumper=_Dumper, default_flow_style=None, sort_keys=False, allow_unicode=True, width=1000
    )


def load(text: str) -> Any:
    return yaml.load(text, _Loader)
