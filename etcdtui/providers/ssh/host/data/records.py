"""The record of unfinished operations on one host: a file next to the data directory, or else inside it."""

import math
import posixpath
import threading
import time
from collections.abc import Callable

from etcdtui.model.state.record_parser import parse_records
from etcdtui.model.state.unfinished import (
    MAX_RECORD_BYTES,
    RECORD_NAME,
    UNREADABLE,
    OperationRecord,
)
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import PROBE_TIMEOUT, Host

READ_INTERVAL = 10.0
"""Minimum seconds between two reads. They run as root if possible, and sudo logs every call."""
_WRITE_TIMEOUT = 15.0
_UNREADABLE_FILE = 3
_READ = Script(
    EXISTS,
    f"""
for file in "$1" "$2"; do
    if [ ! -L "$file" ] && exists "$file" && [ -f "$file" ]; then
        head -c "$3" -- "$file" || exit {_UNREADABLE_FILE}
        exit 0
    fi
done
""",
    needs="head",
)
# etcd's account may own the directory, so root follows no symlink there.
_WRITE = Script(script_file(__name__, "records_write.sh"), needs="mv rm sync")


class HostRecords:
    """Reads and writes the record. Thread-safe."""

    def __init__(self, host: Host, files: Callable[[], Files]) -> None:
        self._files = files
        self._host = host
        self._lock = threading.Lock()
        self._data_dir = ""
        self._known_at = -math.inf
        self.known: tuple[OperationRecord, ...] = ()
        """The result of the last read or write. A failed read does not change it."""
        self.unread: Unknown | None = None
        """Set if the last read has failed, so that there may be other records than the known ones."""

    def poll(self) -> tuple[OperationRecord, ...]:
        """Return the records. They are read again after a full probe, and for as long as there are any."""
        host = self._host
        now = time.monotonic()
        may_differ = self.known or host.detection.full_probe_at > self._known_at
        if not (paths := self._paths()) or not may_differ or now - self._known_at < READ_INTERVAL:
            return self.known
        if self._known_at == -math.inf and host.usual_files.are_missing(paths):
            self._store((), now)
        else:
            self._read(paths)
        return self.known

    def unlock(self, *, changes_files: bool) -> bool:
        """Ask for the sudo password, and read the record with it. Return False if no password was used."""
        container = self._host.etcd.container
        if container is not None and not container.needs_root and not changes_files:
            return False

        shell = self._host.shell
        if shell.root is not Root.PASSWORD or not self._files().need_root or not shell.unlock():
            return False
        self._read(self._paths())
        return True

    def _read(self, paths: tuple[str, ...]) -> None:
        now = time.monotonic()
        command = script(_READ, *paths, str(MAX_RECORD_BYTES))
        result = attempt(lambda: self._host.shell.run_privileged(command, timeout=PROBE_TIMEOUT))
        if isinstance(result, Unknown):
            # The next poll tries again.
            self.unread = result
        elif result.code == _UNREADABLE_FILE:
            self._store((UNREADABLE,), now)
        elif result.code:
            has_failed = self._host.shell.has_passwordless_root()
            self._store(Unknown(result.last_error or f"exit code {result.code}", has_failed), now)
        else:
            self._store(parse_records(result.out), now)

    def save(self, text: str) -> None:
        """Replace the record, or delete it if the text is empty. Raises ProviderError."""
        paths = self._paths()
        if not paths or not (self.known or (text and not self._host.available)):
            return
        if text and self._host.etcd.container is not None:
            # The parent of a container's volume belongs to its engine, or has the Compose file.
            paths = paths[1:]
        self._files().run(script(_WRITE, text, *paths), timeout=_WRITE_TIMEOUT)
        self._store(parse_records(text), time.monotonic())

    def _paths(self) -> tuple[str, ...]:
        # A decommissioned host has no data directory or its unit's default, but the record has not moved.
        configured = self._host.etcd.data_dir
        if configured.startswith("/") and not self.known:
            self._data_dir = posixpath.normpath(configured)
        return tuple(f"{self._data_dir}{joint}{RECORD_NAME}" for joint in "./" if self._data_dir)

    def _store(self, records: tuple[OperationRecord, ...] | Unknown, moment: float) -> None:
        """Keep a result, unless a write has overtaken the read."""
        with self._lock:
            if moment <= self._known_at:
                return
            self._known_at = moment
            if isinstance(records, Unknown):
                self.unread = records
            else:
                self.known = records
                self.unread = None
