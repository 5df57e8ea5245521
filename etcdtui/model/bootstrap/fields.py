"""Metadata for the settings of a new cluster, declared as annotations on the bootstrap plan's fields.

The configuration parser, the wizard and the reference in ``docs/bootstrap.md`` are generated from it.
"""

import dataclasses
import functools
import typing
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from enum import StrEnum
from typing import Any, cast


class SettingKind(StrEnum):
    """The value type of a setting."""

    TEXT = "text"
    CHOICE = "choice"
    BOOL = "bool"
    INT = "int"
    FILE = "file"
    """A path on the machine that runs etcdtui."""
    ENDPOINTS = "endpoints"
    NAMES = "names"


@dataclasses.dataclass(frozen=True, slots=True)
class About:
    """Describes a setting: its configuration key and, if it has a label, its wizard field."""

    label: str
    help: str
    """One-line help text for the wizard and the reference."""
    expected: str = "text"
    """Description of a valid value, used in parser errors."""
    key: str = ""
    """The configuration key, if it differs from the attribute name. Nested keys are separated by dots."""
    needs: tuple[str, ...] = ()
    """The key of a choice, followed by the values for which this setting applies. Empty if it always does."""
    limits: tuple[int, int] = (0, 0)
    """Minimum and maximum of a numeric setting."""
    clean: Callable[[str], str] = str
    """Normalizes the entered text."""
    nothing: str = ""
    """The keyword that selects an empty value, if the default is not empty."""
    saved: bool = False
    """Whether the wizard saves the value even if it equals the default."""
    kind: SettingKind | None = None
    """The value type, or None if the parser has special code for this setting."""
    default: Any = None
    page: str = ""
    """The wizard page that shows the setting."""
    location: str = ""
    """The wizard location (hosts or Kubernetes) that the setting is limited to. Empty for both."""

    @property
    def choices(self) -> tuple[str, ...]:
        """The allowed values, as text."""
        if self.kind is SettingKind.BOOL:
            return ("no", "yes")
        return tuple(str(word) for word in type(self.default)) if self.kind is SettingKind.CHOICE else ()

    @property
    def proposal(self) -> str:
        """The default value, as text."""
        if self.kind is SettingKind.BOOL:
            return self.choices[bool(self.default)]
        return "" if isinstance(self.default, tuple) else str(self.default)


LABELS: ContextVar[Callable[[str], str] | None] = ContextVar("labels", default=None)
"""Returns the label of a key's field. It is set for the wizard, and for the work that it starts."""


def setting_name(key: str) -> str:
    """Return a setting's name for a message: its field in the wizard, and otherwise its key."""
    label_of = LABELS.get()
    return f'"{label_of(key)}"' if label_of else f"`{key}`"


_KINDS = {bool: SettingKind.BOOL, int: SettingKind.INT, str: SettingKind.TEXT}


@functools.cache
def _described(plan: Any) -> dict[str, About]:
    """Return the settings that a class declares as ``name: Annotated[type, About(...)] = default``."""
    settings = {}
    blank = plan()
    for name, hint in typing.get_type_hints(plan, include_extras=True).items():
        for about in getattr(hint, "__metadata__", ()):
            default = getattr(blank, name)
            kind = about.kind or (
                SettingKind.CHOICE if isinstance(default, StrEnum) else _KINDS.get(type(default))
            )
            settings[name] = dataclasses.replace(about, key=about.key or name, kind=kind, default=default)
    return settings


def settings_of(plan: Any) -> Iterator[tuple[About, Any]]:
    """Yield the description and value of every setting of a plan, including nested ones."""
    described = _described(plan.__class__)
    for field in dataclasses.fields(plan):
        value = getattr(plan, field.name)
        if field.name in described:
            yield described[field.name], value
        elif dataclasses.is_dataclass(value):
            yield from settings_of(value)


def filled[Plan](plan: type[Plan], value_of: Callable[[About], Any]) -> Plan:
    """Build a plan by calling `value_of` for each of its settings."""
    described = _described(cast(Any, plan))
    values = {}
    for field in dataclasses.fields(cast(Any, plan)):
        if about := described.get(field.name):
            values[field.name] = value_of(about)
        elif dataclasses.is_dataclass(field.default):
            values[field.name] = filled(type(field.default), value_of)
    return plan(**values)
