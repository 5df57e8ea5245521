"""Bounded parsers for untrusted output from hosts, processes and servers. They raise only ValueError."""

import json
import zlib
from typing import Any

MAX_JSON_LENGTH = 16 << 20
"""Limit in characters. The largest legitimate documents are pod lists."""

MAX_LINE_BYTES = 64 << 10
"""Longer log lines are truncated."""


class LineReader:
    """Splits a stream into lines, and truncates each to `most` bytes."""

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


def gunzip(packed: bytes, max_bytes: int) -> bytes:
    """Unpack gzip data. Raises ValueError if it is damaged, incomplete or unpacks to more than the limit."""
    unpacker = zlib.decompressobj(zlib.MAX_WBITS | 16)
    try:
        data = unpacker.decompress(packed, max_bytes + 1)
    except zlib.error as error:
        raise ValueError(str(error)) from None
    if len(data) > max_bytes:
        raise ValueError(f"the gzip data unpacks to more than {max_bytes} bytes")
    if not unpacker.eof:
        raise ValueError("the gzip data is incomplete")
    return data
