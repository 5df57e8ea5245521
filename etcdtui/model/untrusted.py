"""Bounded parsers for untrusted output from hosts, processes and servers. They raise only ValueError."""

from __future__ import annotations

import json
from functools import cache
from typing import Any

MAX_JSON_LENGTH = 16 << 20
"""Limit in characters. The largest legitimate documents are pod lists."""
MAX_YAML_LENGTH = 512 << 10
"""Limit in characters. YAML parses 100 times slower than JSON, and configuration files are small."""

MAX_LINE_BYTES = 64 << 10
"""Longer log lines are truncated."""


class LineReader:
    """Splits a stream into lines, truncating lines that are too long.

    Args:
        most: the maximum line length in bytes.
    """

    def __init__(self, most: int = MAX_LINE_BYTES) -> None:
        self._most = most
        self._line = bytearray()

    def feed(self, data: bytes) -> list[bytes]:
        """Add the next chunk of the stream and return the lines that it completes."""
        *ended, rest = data.split(b"\n")
        lines = []
        for part in ended:
            self._keep(part)
            lines.append(self.rest())
        self._keep(rest)
        return lines

    def rest(self) -> bytes:
        """Return and clear the data received after the last line break."""
        line = bytes(self._line)
        self._line.clear()
        return line

    def _keep(self, part: bytes) -> None:
        self._line += part[: self._most - len(self._line)]


def read_json(text: str | bytes) -> Any:
    """Parse JSON. Raises ValueError if it is invalid, too large or nested too deeply."""
    if len(text) > MAX_JSON_LENGTH:
        raise ValueError(f"more than {MAX_JSON_LENGTH >> 20} MiB of JSON")
    try:
        return json.loads(text)
    except RecursionError:
        raise ValueError("JSON is nested too deeply") from None


def read_yaml(text: str) -> Any:
    """Parse YAML, rejecting aliases because they can expand without limit. Raises ValueError."""
    import yaml

    if len(text) > MAX_YAML_LENGTH:
        raise ValueError(f"more than {MAX_YAML_LENGTH >> 10} KiB of YAML")
    try:
        return yaml.load(text, _loader())  # noqa: S506 - a SafeLoader
    except RecursionError:
        raise ValueError("YAML is nested too deeply") from None
    except yaml.YAMLError as error:
        raise ValueError(f"not YAML: {error}") from None


@cache
def _loader() -> Any:
    import yaml

    class WithoutAliases(yaml.SafeLoader):
        """Refuses aliases."""

        def compose_node(self, parent: Any, index: Any) -> Any:
            if self.check_event(yaml.AliasEvent):
                raise yaml.YAMLError("aliases are not accepted here")
            return super().compose_node(parent, index)

    return WithoutAliases
