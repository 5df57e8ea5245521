"""Atomic file writes and uploads to a host, and the install record that makes a bootstrap reversible."""

import base64
import hashlib
import posixpath
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError, os_errors
from etcdtui.model.state.space import time_for
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.preludes import LIKE, MADE
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.node_files import MIN_FREE_BYTES, mode_of_new_file
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import HostCommand, checked
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.writer import CHECK, READ, REPLACE, RESTORE, WRITER

_RENAME = Script(
    MADE,
    """
end=$1; shift
for file; do
    [ -e "$file" ] || continue
    mark_made "$file" "$file.$end"
    mv -nT -- "$file" "$file.$end" || exit 1
done
""",
    needs="mv",
)
_MARK_MADE = Script(MADE, 'mark_made "$1" "$1"')
_IN_HOME = Script('cd && mkdir -p -m 700 "$1" && cd "$1" && pwd', needs="mkdir")
_SHA256 = Script('sha256sum -- "$1"', needs="sha256sum")
MOVE_TIMEOUT = 60.0
HASH_TIMEOUT = 120.0
PROGRESS_STEP = 16 * 1024 * 1024
"""Minimum file size in bytes for reporting upload progress."""


def stamp() -> str:
    """Return the current UTC time formatted as a file name suffix."""
    return datetime.now(UTC).strftime("%Y%m%dT%H%M%SZ")


def sha256(path: Path) -> str:
    """Return the SHA-256 of a local file. Raises ProviderError if it cannot be read."""
    with os_errors(ProviderError, path), path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


class Files:
    """Reads and writes files on one host, using root if the etcd files require it."""

    def __init__(self, host: Host) -> None:
        self.host = host

    @property
    def need_root(self) -> bool:
        """Whether the etcd files belong to an account other than the login account."""
        detected = self.host.etcd
        return detected.manager is not ServiceManager.PROCESS or detected.uid not in (-1, self.host.shell.uid)

    def command(self, argv: Sequence[str], timeout: float = MOVE_TIMEOUT) -> HostCommand:
        """Return a command that runs as root if `need_root`."""
        shell = self.host.shell
        if self.host.etcd.manager is ServiceManager.PROCESS:
            shell.has_passwordless_root()  # Determines the login account's user ID, which `need_root` uses.
        return HostCommand(shell, argv, self.need_root, timeout)

    def run(self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = MOVE_TIMEOUT) -> CommandResult:
        """Run a command, as root if `need_root`. Raises NodeError if the command fails."""
        return checked(self.call(argv, stdin=stdin, timeout=timeout), self.host.name)

    def call(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = MOVE_TIMEOUT
    ) -> CommandResult:
        """Run a command, as root if `need_root`, without checking its exit code."""
        return self.command(argv, timeout).call(stdin)

    def write(self, path: str, text: str, mode: int = 0o644, owner: str = "") -> None:
        """Write a file atomically, keeping a backup of the previous version.

        Args:
            mode, owner: applied to a new file. An existing file keeps its mode and owner unless `owner` is
                set.
        """
        record = InstallRecord(self.host, "", self.run)
        data = text.encode()
        args = [path, str(len(data)), f"{mode:o}", owner, f"before-{stamp()}"]
        record.script(WRITE, *args, about=path, stdin=data, timeout=MOVE_TIMEOUT)

    def read(self, path: str) -> bytes | None:
        """Return the content of a file, or None if it does not exist."""
        return self._read(path)

    def read_backup(self, path: str, backup_id: str) -> bytes | None:
        """Return the content that `restore` would put back, or None."""
        return self._read(path, f".before-{backup_id}")

    def _read(self, path: str, *ending: str) -> bytes | None:
        present, _, content = self._script(READ, ending, [path]).partition("\n")
        return base64.b64decode(content) if present else None

    def check(self, paths: Sequence[str]) -> None:
        """Raise NodeError if a file cannot be replaced."""
        self._script(CHECK, [str(MIN_FREE_BYTES >> 10)], paths)

    def replace(self, contents: Mapping[str, bytes], backup_id: str) -> str:
        """Replace files together, and keep the old ones as ``PATH.before-ID``."""
        if not contents:
            return "no file had to change"
        lines = (
            b"%o %d :%s end\n" % (mode_of_new_file(data), len(data), base64.b64encode(data))
            for data in contents.values()
        )
        self._script(REPLACE, [backup_id], list(contents), b"".join(lines))
        return f"wrote {', '.join(contents)} (backup: *.before-{backup_id})"

    def restore(self, paths: Sequence[str], backup_id: str) -> str:
        """Move the backups back. The replaced files remain as ``PATH.undone-ID``."""
        restored = self._script(RESTORE, [backup_id], paths).splitlines()
        return f"restored {', '.join(restored)}" if restored else "no file had to be restored"

    def _script(self, text: Script, args: Sequence[str], paths: Sequence[str], stdin: bytes = b"") -> str:
        host = self.host
        cwd = host.etcd.cwd or host.unit_property("WorkingDirectory").removeprefix("!") or "/"
        absolute = [posixpath.join(cwd, path) for path in paths]
        for path in absolute:
            if not path.startswith("/") or "\n" in path:
                raise NodeError(f"{host.name}: cannot resolve the path {sanitize(path, 200)}")
        return self.run(script(text, *args, *absolute), stdin=stdin).text

    def rename(self, paths: Sequence[str], ending: str) -> None:
        """Append a suffix to the names of the files that exist, so that they are no longer used."""
        self.run(script(_RENAME, ending, *paths))

    def mark_made(self, path: str) -> None:
        """Note that etcdtui has made a file of the login account, so that `cleanup` may select it."""
        self.host.shell.run(script(_MARK_MADE, path))

    def upload(self, local: Path, path: str, digest: str) -> str:
        """Upload a file to the login account's home unless it is already there. Returns its absolute path.

        Args:
            path: destination, relative to the home directory.
            digest: the file's SHA-256.

        Raises:
            NodeError: if the file cannot be written.
            ProviderError: if the connection is lost.
        """
        host = self.host
        destination = self.in_home(path)
        size = local.stat().st_size
        if self.sha256(destination, size) == digest:
            return destination
        self.send(local, destination)
        if (actual := self.sha256(destination, size)) != digest:
            hint = "check the host's disk, then run the plan again"
            raise NodeError(f"{host.name}: {destination}: its SHA-256 is {actual}, expected {digest}", hint)
        return destination

    def send(self, local: Path, destination: str) -> None:
        """Like `upload`, but to an absolute path, and for a file whose reader verifies it."""

        def progress(done: int, size: int) -> None:
            if size >= PROGRESS_STEP:
                report_progress(f"{self.host.name}: copied {si_bytes(done)} of {si_bytes(size)}", done, size)

        self.host.connection.upload(local, destination, progress)

    def in_home(self, path: str) -> str:
        """Create the parent directory of a path under the account's home, and return the absolute path."""
        folder, _, name = path.rpartition("/")
        return f"{checked(self.host.shell.run(script(_IN_HOME, folder)), self.host.name).text.strip()}/{name}"

    def sha256(self, path: str, size: int = 0) -> str:
        """Return the SHA-256 of a file of about `size` bytes on the host; empty if it does not exist."""
        try:
            result = self.host.shell.run(script(_SHA256, path), timeout=HASH_TIMEOUT + time_for(size))
        except OutcomeUnknown as error:
            raise ProviderError(error.message) from None
        return result.text.partition(" ")[0] if result.code == 0 else ""


Run = Callable[..., CommandResult]

NOTE = Script(script_file(__name__, "files_note.sh"), needs="dirname grep mkdir sync")
"""Shell prelude for scripts whose first argument is the install record's path (empty to record nothing).

Paths must not contain spaces.
"""

# The content is passed on stdin so that private keys never appear in a command line.
WRITE = Script(NOTE, WRITER, script_file(__name__, "files_write.sh"), optional="cmp")
_HAS = Script(NOTE, '! noted "$1" || echo yes')
_ADD = Script(NOTE, 'set -e; note "$1"')
UNDO = Script(script_file(__name__, "files_undo.sh"), needs="date grep mv rm rmdir sed tac")
UNDO_FILES = Script(
    UNDO, WRITER, script_file(__name__, "undo_files.sh"), needs="basename", optional="systemctl"
)
UNDO_DATA = Script(UNDO, LIKE, script_file(__name__, "files_undo_data.sh"), needs="head ls mkdir")
UNDO_LINK = Script(UNDO, script_file(__name__, "files_undo_link.sh"), needs="head ln readlink")
_DROP = Script(UNDO, 'drop "$1"; finish')


class InstallRecord:
    """Records the files that a bootstrap creates on a host, so that the bootstrap can be undone.

    The record is a file next to the member's configuration and is deleted once the cluster is up. Each line
    starts with a keyword: ``dir``, ``file`` or ``data`` for a newly created path, ``held`` for a data
    directory that existed but was empty, ``was`` for a replaced file that is saved as ``FILE.before``,
    ``link`` for a symlink with its previous target, or ``announced``. All methods can raise ProviderError.

    Args:
        path: path of the record, or empty to record nothing.
        run: runs a command with the privileges that the recorded files require.
    """

    def __init__(self, host: Host, path: str, run: Run) -> None:
        self.path = path
        self.run = run
        self._name = host.name

    def script(self, text: Script, *args: str, **options: Any) -> str:
        """Run a script that starts with `NOTE` or `UNDO`, and return its output.

        Args:
            options: passed to `run`, except for `about`, which is the subject of error messages.
        """
        return self._checked(script(text, self.path, *args), **options)

    def has(self, line: str) -> bool:
        """Return whether the record contains a line."""
        return self.script(_HAS, line) == "yes"

    def add(self, line: str) -> None:
        """Add a line for something that was created outside of `script`."""
        self.script(_ADD, line)

    def drop(self, line: str) -> None:
        """Remove a line from the record after its change has been undone."""
        self.script(_DROP, line)

    def _checked(self, argv: Sequence[str], about: str = "", **options: Any) -> str:
        what = f"{self._name}: {about}" if about else self._name
        return checked(self.run(argv, **options), what).text.strip()
