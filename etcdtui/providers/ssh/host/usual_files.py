"""The files that a host's probes read as further sections of their script."""

from collections.abc import Iterable, Sequence

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.batch import Batch, Command, Results
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.connection.hints import Hints

_MAX_SIZE = 256 * 1024
_MISSING = 44
_FILE = Script(
    EXISTS,
    f"""
! is_absent "$1" || exit {_MISSING}
[ -f "$1" ] && exec head -c {_MAX_SIZE} < "$1"
""",
    needs="head",
)


def file_command(path: str) -> Command:
    return Command(tuple(script(_FILE, path)))


def files_in(results: Results, paths: Iterable[str]) -> dict[str, bytes | None]:
    """Return the content of files. A missing one is None, and one that was not read whole is left out."""
    files: dict[str, bytes | None] = {}
    for path in paths:
        result = results.get(file_command(path))
        if result is not None and result.code == _MISSING:
            files[path] = None
        elif result is not None and result.code == 0 and len(result.out) < _MAX_SIZE:
            files[path] = result.out
    return files


class UsualFiles:
    """Reads the files that every connection to a host needs. The hinted ones come with the first probe."""

    def __init__(self, shell: Shell, hints: Hints) -> None:
        self._shell = shell
        self._hints = hints
        self._hinted = tuple(hints.files)
        self._contents: dict[str, bytes | None] = {}

    def run_both(
        self, unprivileged: Sequence[str], privileged: Sequence[str], timeout: float
    ) -> tuple[str, CommandResult]:
        """Like `Shell.run_both`. The first call also reads the hinted files."""
        commands = [Command(tuple(privileged)), *map(file_command, self._hinted)]
        batch = Batch(self._shell, commands, has_stdin=False)
        contents = self._contents
        output, whole = self._shell.run_both(unprivileged, batch.argv, timeout)
        results = dict(zip(commands, batch.split(whole), strict=True))
        contents |= files_in(results, self._hinted)
        if self._hinted:
            # The files that are still needed are added again.
            self._hinted = ()
            self._hints.files = []
        return output, results[commands[0]]

    def read(self, path: str) -> bytes:
        """Like `Shell.read`. Raises NodeError."""
        self._hints.add_file(path)
        if (content := self._contents.get(path, False)) is None:
            raise NodeError(f"{self._shell.name}: {sanitize(path)}: no such file")
        return content if isinstance(content, bytes) else self._shell.read(path)

    def are_missing(self, paths: Sequence[str]) -> bool:
        """Return whether the first probe has shown that none of these files exists."""
        for path in paths:
            self._hints.add_file(path)
        return all(self._contents.get(path, b"") is None for path in paths)

    def forget(self) -> None:
        """Drop the files of the first probe, also if it is still running."""
        self._contents = {}
