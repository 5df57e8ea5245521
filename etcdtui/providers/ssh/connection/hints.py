"""Remembers which SSH key, unit, paths and etcd port a host needed, so that they can be requested early.

A hint saves round trips, and is never a fact. The host key is verified, the host is probed and each file is
read, as without it. A wrong hint only wastes a request.
"""

import json
from dataclasses import asdict, dataclass, field
from typing import Any, NamedTuple

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.model.untrusted import read_json
from etcdtui.providers.ssh.connection.hop import Hop

MAX_FILES = 16
_MAX_SIZE = 1024 * 1024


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

    def add_file(self, path: str) -> None:
        if path not in self.files and len(self.files) < MAX_FILES and path.isprintable():
            self.files.append(path)


class HintFile:
    """The hints of a profile's hosts. A file that is missing, damaged or not private counts as empty."""

    def __init__(self, profile: str) -> None:
        self._path = paths.of_profile("hints", profile, ".json")
        self._used: dict[str, Hints] = {}
        self._stored: Any = {}
        with suppress(OSError, ValueError):
            self._stored = read_json(paths.read_private(self._path, _MAX_SIZE).decode())

    def of(self, hop: Hop) -> Hints:
        name = f"{hop.label} {hop.host}"
        stored = self._stored.get(name) if isinstance(self._stored, dict) else None
        match stored:
            case {"keys": str(keys), "files": list(files), "host": str(host), "port": int(port)} if (
                host.isprintable() and 0 <= port < 65536
            ):
                hints = Hints(keys, [], host, port)
                for path in files:
                    hints.add_file(str(path))
            case _:
                hints = Hints()
        match stored:
            case {"subjects": [str(unit), str(data), str(wal)]} if f"{unit}{data}{wal}".isprintable():
                hints.subjects = Subjects(unit, data, wal)
        return self._used.setdefault(name, hints)

    def save(self) -> None:
        """Replace the file if the hints have changed. Hosts that are no longer used are dropped."""
        current = {name: asdict(hints) for name, hints in list(self._used.items()) if hints != Hints()}
        text = json.dumps(current)
        if current and json.loads(text) != self._stored:
            paths.save_record(self._path, text)
