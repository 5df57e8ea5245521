"""One setting of etcd, and the spellings of its name."""

from collections.abc import Mapping
from dataclasses import dataclass

from etcdtui.model.redaction import public_value
from etcdtui.model.text import sanitize

Changes = Mapping[str, str | None]
"""New values by etcd flag name. None removes the setting."""
FILE_KEYS = {"experimental-snapshot-catchup-entries": "experimental-snapshot-catch-up-entries"}
"""The keys of a configuration file that are not spelled like their flags."""


@dataclass(frozen=True, slots=True)
class Setting:
    """One setting that a node's etcd starts with."""

    name: str
    """The flag name, without leading dashes."""
    value: str
    where: str
    """The unit, file or Kubernetes object that defines the setting."""
    is_flag: bool = False
    """Whether it is a command-line flag. An unknown flag makes etcd exit; other settings are ignored."""


def variable_of(flag: str) -> str:
    """Return the environment variable for a flag, such as ``ETCD_DATA_DIR``."""
    return f"ETCD_{flag.upper().replace('-', '_')}"


def flag_name(word: str) -> str:
    """Return the flag name for ``name``, ``--name`` or ``ETCD_NAME``."""
    return word.lstrip("-").removeprefix("ETCD_").lower().replace("_", "-")


def describe(setting: Setting) -> str:
    """Return a setting for a message, such as ``election-timeout=100 (/etc/etcd.env)``."""
    value = public_value(setting.name, setting.value)
    return f"{sanitize(setting.name, 60)}={sanitize(value, 120)} ({sanitize(setting.where, 120)})"
