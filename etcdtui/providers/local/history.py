"""The team's history of a local cluster: a file in its directory."""

from collections.abc import Sequence
from pathlib import Path

from etcdtui.errors import ProviderError, os_errors
from etcdtui.model.timeline.team import HISTORY_NAME, MAX_BYTES, MAX_LINES
from etcdtui.paths import replace_file


class LocalHistory:
    """See `HistoryFile`."""

    def __init__(self, directory: Path) -> None:
        self._path = directory / HISTORY_NAME
        self.name = str(self._path)

    def read(self, max_bytes: int) -> str:
        del max_bytes
        with os_errors(ProviderError, self._path):
            return (
                self._path.read_bytes()[-MAX_BYTES:].decode(errors="replace") if self._path.exists() else ""
            )

    def append(self, lines: Sequence[str]) -> str:
        text = "\n".join([*self.read(MAX_BYTES).splitlines(), *lines][-MAX_LINES:])
        with os_errors(ProviderError, self._path):
            replace_file(self._path, f"{text}\n", durable=False)
        return text
