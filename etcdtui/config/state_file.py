"""The small JSON records in the state directory. Only a file that does not exist counts as absent."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto
from pathlib import Path
from typing import Any

import msgspec

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.model.formats import newer, require_known_format
from etcdtui.model.unknown import Unknown
from etcdtui.model.untrusted import MAX_JSON_LENGTH, read_json


class IfUnreadable(Enum):
    """The rule for a file that is damaged, inaccessible, or from a newer etcdtui."""

    REFUSED = auto()
    """Reading a newer format raises ProviderError. Otherwise like `REPLACED`."""
    KEPT = auto()
    """`read` returns the problem for the caller to report, and `save` leaves the file alone."""
    REPLACED = auto()
    """`read` returns the problem, and the next `save` replaces the file."""
    IGNORED = auto()
    """The file counts as missing."""


@dataclass(frozen=True, slots=True)
class StateFile[T]:
    """A file with one record. A struct is stored with its format number; a list or a map has format 1."""

    path: Path
    kind: type[T]
    """Any type that msgspec converts. Its ``__post_init__`` may raise ValueError for a damaged record."""
    rule: IfUnreadable
    format: int = 1
    migrate: Callable[[bytes], Any] = read_json
    """Parses the content, and converts it if its format is older."""
    is_durable: bool = False
    """Whether a write must survive a power failure."""
    is_private: bool = False
    """Whether the file is unreadable if another user may have written it."""

    def read(self) -> T | Unknown | None:
        """Return the record, or None if there is none. The reason of an `Unknown` says what to do."""
        record = self._read()
        if isinstance(record, Unknown) and self.rule is IfUnreadable.IGNORED:
            return None
        return record

    def load(self) -> T | None:
        """Return the record, or None if it is missing or unreadable."""
        record = self._read()
        return None if isinstance(record, Unknown) else record

    def save(self, record: T) -> None:
        """Store a record that etcdtui can work without. Disk errors are ignored."""
        if self.rule is IfUnreadable.KEPT:
            stored = self._read()
            if isinstance(stored, Unknown) or stored == record:
                return
        with suppress(OSError):
            self.write(record)

    def write(self, record: T) -> None:
        """Replace the file, whatever it holds. Raises OSError."""
        data = msgspec.to_builtins(record)
        if not isinstance(record, dict | list | tuple):
            data = {"format": self.format, **data}
        self.path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        paths.replace_file(self.path, json.dumps(data), durable=self.is_durable)

    def _read(self) -> T | Unknown | None:
        try:
            if self.is_private:
                data = self.migrate(paths.read_private(self.path, MAX_JSON_LENGTH + 1))
            else:
                data = self.migrate(self.path.read_bytes())

            if isinstance(data, dict) and (why := newer(data, self.format)):
                if self.rule is IfUnreadable.REFUSED:
                    require_known_format(data, self.path, self.format)
                return Unknown(f"{self.path}: {why}; upgrade etcdtui")
            return msgspec.convert(data, self.kind, str_keys=True)
        except FileNotFoundError, NotADirectoryError:
            return None
        except OSError as error:
            return Unknown(f"{self.path}: {error.strerror}; make it readable, or delete it")
        except ValueError, KeyError, TypeError:
            return Unknown(f"{self.path} is damaged; delete it to start a new record")
