"""Remembers which SSH key, unit, paths and etcd port a host needed, so that they can be requested early.

A hint saves round trips, and is never a fact. The host key is verified, the host is probed and each file is
read, as without it. A wrong hint only wastes a request.
"""

from copy import deepcopy
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui import paths
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.providers.ssh.connection.hop import Hop

MAX_FILES = 16


class Subjects(NamedTuple):
    """The parts of an etcd service that a probe reads only if it is given their names."""

    unit: str = ""
    data_dir: str = ""
    wal_dir: str = ""

    def includes(self, wanted: Subjects) -> bool:
        has_data = not wanted.data_dir or (wanted.data_dir, wanted.wal_dir) == (self.data_dir, self.wal_dir)
        return has_data and wanted.unit in ("", self.unit)


@dataclass(slots=True)
class Hints:
    """The hints for one host."""

    keys: str = ""
    """A digest of the SSH keys that were offered, up to the accepted one."""
    files: list[str] = field(default_factory=list)
    """The paths of the configuration and TLS files that were read. Their content is never stored."""
    host: str = ""
    """With `port`, the address of the last tunnel to etcd."""
    port: int = 0
    subjects: Subjects = field(default_factory=Subjects)

    def __post_init__(self) -> None:
        text = "".join((self.host, *self.files, *self.subjects))
        if not text.isprintable() or not 0 <= self.port < 65536 or len(self.files) > MAX_FILES:
            raise ValueError("invalid hints")

    def add_file(self, path: str) -> None:
        if path not in self.files and len(self.files) < MAX_FILES and path.isprintable():
            self.files.append(path)


class HintFile:
    """The hints of a profile's hosts. A file that is missing, damaged or not private counts as empty."""

    def __init__(self, profile: str) -> None:
        path = paths.of_profile("hints", profile, ".json")
        self._file = StateFile(path, dict[str, Hints], IfUnreadable.IGNORED, is_private=True)
        self._stored = self._file.load() or {}
        self._used: dict[str, Hints] = {}

    def of(self, hop: Hop) -> Hints:
        name = f"{hop.label} {hop.host}"
        return self._used.setdefault(name, deepcopy(self._stored.get(name, Hints())))

    def save(self) -> None:
        """Replace the file if the hints have changed. Hosts that are no longer used are dropped."""
        current = {name: hints for name, hints in list(self._used.items()) if hints != Hints()}
        if current and current != self._stored:
            self._file.save(current)
