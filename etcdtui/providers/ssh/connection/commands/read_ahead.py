"""Reads files in the same session as a command, which saves a round trip for each."""

import os
from collections.abc import Sequence
from dataclasses import replace

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.connection.hints import Hints

_MAX_SIZE = 256 * 1024
_WITH_FILES = Script(
    r"""
end=$1 limit=$2; shift 2
while [ "$1" != "$end" ]; do
    if [ ! -e "$1" ] && [ -x "${1%/*}/" ]; then result=missing
    elif [ -f "$1" ] && head -c "$limit" 2>/dev/null < "$1"; then result=whole
    else result=failed; fi
    printf '%s%s%s' "$end" "$result" "$end"; shift
done
shift; exec "$@"
""",
    needs="head",
)


class ReadAhead:
    """One command with the files that are read before it."""

    def __init__(self, paths: Sequence[str], argv: Sequence[str]) -> None:
        self._paths = paths
        # The separator is random, so that no file can contain it.
        self._end = os.urandom(16).hex()
        self.argv = (
            script(_WITH_FILES, self._end, str(_MAX_SIZE), *paths, self._end, *argv) if paths else argv
        )

    def split(self, result: CommandResult) -> tuple[dict[str, bytes | None], CommandResult]:
        """Return the files and the command's own result.

        A missing file is None. A file that could not be read whole is left out.
        """
        *parts, out = result.out.split(self._end.encode(), 2 * len(self._paths))
        files: dict[str, bytes | None] = {}
        for path, content, status in zip(self._paths, parts[::2], parts[1::2], strict=False):
            if status == b"missing" or (status == b"whole" and len(content) < _MAX_SIZE):
                files[path] = content if status == b"whole" else None
        return files, replace(result, out=out)


class UsualFiles:
    """Reads the files that every connection to a host needs. The hinted ones come with the first command."""

    def __init__(self, shell: Shell, hints: Hints) -> None:
        self._shell = shell
        self._hints = hints
        self._hinted = tuple(hints.files)
        self._contents: dict[str, bytes | None] = {}

    def run_both(
        self, unprivileged: Sequence[str], privileged: Sequence[str], timeout: float
    ) -> tuple[str, CommandResult]:
        """Like `Shell.run_both`. The first call also reads the hinted files."""
        command = ReadAhead(self._hinted, privileged)
        contents = self._contents
        output, result = self._shell.run_both(unprivileged, command.argv, timeout)
        files, result = command.split(result)
        contents |= files
        if self._hinted:
            # The files that are still needed are added again.
            self._hinted = ()
            self._hints.files = []
        return output, result

    def read(self, path: str) -> bytes:
        """Like `Shell.read`. Raises NodeError."""
        self._hints.add_file(path)
        if (content := self._contents.get(path, False)) is None:
            raise NodeError(f"{self._shell.name}: {sanitize(path)}: no such file")
        return content if isinstance(content, bytes) else self._shell.read(path)

    def are_missing(self, paths: Sequence[str]) -> bool:
        """Return whether the first command has shown that none of these files exists."""
        for path in paths:
            self._hints.add_file(path)
        return all(self._contents.get(path, b"") is None for path in paths)

    def forget(self) -> None:
        """Drop the files that were read ahead, also by a command that is still running."""
        self._contents = {}
