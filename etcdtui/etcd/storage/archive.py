"""Reads a tar archive or a compressed file in bounded memory and time.

`tarfile` trusts the size of every header, and stores all entries. So it only parses the wanted entries.
"""

import bz2
import gzip
import io
import lzma
import re
import tarfile
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, BinaryIO

from etcdtui.debug_log import suppress
from etcdtui.etcd.storage.database import MAX_DATABASE_BYTES

MAX_ENTRIES = 2_000_000
MAX_DENSE_ENTRIES, MIN_ENTRY_BYTES = 200_000, 4
"""Each further entry must take this many compressed bytes on average. Even empty files take more in gzip."""
MAX_HEADER_BYTES = 4 << 20
"""Limit for the long name, the pax records and the sparse map of one entry."""
MAX_UNPACKED_BYTES, MAX_RATIO = 16 << 30, 100
"""A compressed file may unpack to this size, plus this multiple of its own size."""
MAX_ZEROS = 1 << 30
"""Limit for consecutive zeros in a compressed database. bbolt preallocates 16 MiB."""
GZIP = b"\x1f\x8b"
DAMAGED_ARCHIVE = (
    tarfile.TarError,
    EOFError,
    zlib.error,
    lzma.LZMAError,
    gzip.BadGzipFile,
    ValueError,
    IndexError,
)
"""Errors that reading a damaged archive raises."""
_OPENERS: dict[bytes, Callable[[BinaryIO], Any]] = {
    GZIP: gzip.open, b"BZh": bz2.open, b"\xfd7zXZ": lzma.open, b"\x5d\0\0\x80": lzma.open,
}  # fmt: skip
_BLOCK = tarfile.BLOCKSIZE
_CHUNK = 1 << 20
_MAX_EXTENSIONS = 8
_MAX_EXTRA_HEADER_BYTES, _USUAL_HEADER_BYTES = 256 << 20, 5 * _BLOCK
"""Limit for the sum of all headers beyond the usual size, which has room for a long name and pax records."""
_END = bytes(_BLOCK)
_EXTENSIONS = (tarfile.GNUTYPE_LONGNAME, tarfile.GNUTYPE_LONGLINK, b"x", b"X", b"g")
_WITHOUT_DATA = (b"1", b"2", b"3", b"4", b"5", b"6")
"""Links, devices, directories and FIFOs."""
_PAX_RECORD = re.compile(rb"(?m)^\d+ (path|size|GNU\.sparse\.name)=([^\n]*)")


class TooLargeError(Exception):
    """An archive is beyond a limit. The message names the limit."""


class Archive:
    """A file that may be compressed, and may be a tar archive.

    Its methods raise `TooLargeError`, OSError or one of `DAMAGED_ARCHIVE`.
    """

    def __init__(self, path: Path, head: bytes) -> None:
        opener = next((opener for magic, opener in _OPENERS.items() if head.startswith(magic)), None)
        self._limit = MAX_UNPACKED_BYTES + MAX_RATIO * path.stat().st_size
        self._file = io.FileIO(path)
        self._stream = io.BufferedReader(opener(self._file) if opener else self._file, _CHUNK)

    def close(self) -> None:
        self._stream.close()
        self._file.close()

    def is_tar(self) -> bool:
        """Return whether the content starts with a tar header."""
        with suppress(tarfile.HeaderError):
            return bool(tarfile.TarInfo.frombuf(self._stream.peek()[:_BLOCK], "utf-8", "replace"))
        return False

    def files(self) -> Iterator[tuple[bytes, int]]:
        """Yield the name and the offset of each regular file of a tar archive."""
        at = headers = 0
        for count in range(MAX_ENTRIES + 1):
            if not (entry := self._read_entry()):
                # The checksum of a compressed file is at its end.
                self._stream.read(_CHUNK)
                return
            kind, name, length, size = entry
            if kind in tarfile.REGULAR_TYPES:
                yield name, at
            if (headers := headers + length - _USUAL_HEADER_BYTES) > _MAX_EXTRA_HEADER_BYTES:
                raise TooLargeError(f"it has more than {_MAX_EXTRA_HEADER_BYTES >> 20} MiB of long headers")
            if not count % 1000 and count > MAX_DENSE_ENTRIES + self._file.tell() // MIN_ENTRY_BYTES:
                raise TooLargeError(f"it has more than {MAX_DENSE_ENTRIES:,} entries without content")
            self._require_size(at := at + length + size + -size % _BLOCK)
            if size:
                self._stream.seek(at - 1)
                self._read(1)
        raise TooLargeError(f"it has more than {MAX_ENTRIES:,} entries")

    def _read_entry(self) -> tuple[bytes, bytes, int, int] | None:
        """Return the type, the name, the length of the headers and the size of the data; None at the end."""
        extended: dict[bytes, bytes] = {}
        length = 0
        for _ in range(_MAX_EXTENSIONS):
            header = self._stream.read(_BLOCK)
            if len(header) < _BLOCK or header == _END:
                return None
            kind = header[156:157]
            size = _number(header[124:136])
            length = length + _BLOCK
            if kind not in _EXTENSIONS:
                break
            _require_header_size(length := length + size + -size % _BLOCK)
            data = self._read(size + -size % _BLOCK)
            if kind == tarfile.GNUTYPE_LONGNAME:
                extended[b"path"] = data
            elif kind in b"xX":
                extended.update(_PAX_RECORD.findall(data))
        else:
            raise TooLargeError(f"an entry has more than {_MAX_EXTENSIONS} headers")
        is_continued = kind == tarfile.GNUTYPE_SPARSE and header[482]
        while is_continued:
            _require_header_size(length := length + _BLOCK)
            is_continued = self._read(_BLOCK)[504]
        name = header[:100]
        if header[345] and header[257:263] == b"ustar\0":
            name = header[345:500].partition(b"\0")[0] + b"/" + name
        if extended:
            name = extended.get(b"GNU.sparse.name") or extended.get(b"path", name)
            size = abs(int(extended.get(b"size", size)))
        return kind, name.partition(b"\0")[0], length, 0 if kind in _WITHOUT_DATA else size

    def extract(self, offset: int, target: Path) -> None:
        """Copy one of `files`. Ascending offsets are faster, because a compressed file cannot seek back."""
        self._stream.seek(offset)
        reader: Any = _HeaderReader(self._stream)
        if (entry := next(iter(tarfile.TarFile(fileobj=reader)), None)) is None:
            raise ValueError("invalid header")
        if entry.size > MAX_DATABASE_BYTES:
            raise TooLargeError(f"a file in it is larger than {MAX_DATABASE_BYTES >> 30} GiB")
        parts: Any = [(0, entry.size)] if entry.sparse is None else entry.sparse
        with target.open("wb") as stream:
            for start, size in parts:
                if not 0 <= start <= start + size <= entry.size:
                    raise ValueError("invalid sparse map")
                self._require_size(self._stream.tell() + size)
                stream.seek(start)
                for done in range(0, size, _CHUNK):
                    _write(stream, self._read(min(_CHUNK, size - done)))
            stream.truncate(entry.size)

    def decompress(self, target: Path) -> None:
        """Copy the whole content."""
        zeros = 0
        with target.open("wb") as stream:
            while chunk := self._stream.read(_CHUNK):
                zeros = 0 if _write(stream, chunk) else zeros + len(chunk)
                if zeros > MAX_ZEROS:
                    raise TooLargeError(f"it has more than {MAX_ZEROS >> 30} GiB of consecutive zeros")
                self._require_size(stream.tell())
            stream.truncate()

    def _read(self, length: int) -> bytes:
        if len(data := self._stream.read(length)) < length:
            raise EOFError("unexpected end of data")
        return data

    def _require_size(self, size: int) -> None:
        if size > self._limit:
            raise TooLargeError(
                f"it unpacks to more than {MAX_UNPACKED_BYTES >> 30} GiB plus {MAX_RATIO} times its size"
            )


class _HeaderReader:
    """Lets `tarfile` read the headers of one entry. A sparse map can be among the data, with any length."""

    def __init__(self, stream: BinaryIO) -> None:
        self._stream = stream
        self._length = 0
        self.tell = stream.tell

    def read(self, length: int) -> bytes:
        self._length += length
        _require_header_size(self._length)
        return self._stream.read(length)


def _require_header_size(length: int) -> None:
    if length > MAX_HEADER_BYTES:
        raise TooLargeError(f"an entry has more than {MAX_HEADER_BYTES >> 20} MiB of headers")


def _number(field: bytes) -> int:
    """Return a size in octal, or in GNU's binary format for 8 GiB and more."""
    if field[0] == 0x80:
        return int.from_bytes(field[1:])
    try:
        return abs(int(field.rstrip(b"\0 ") or b"0", 8))
    except ValueError:
        raise ValueError("invalid header") from None


def _write(stream: BinaryIO, chunk: bytes) -> bool:
    """Write a chunk, or leave a hole if it has only zeros. Return whether it was written."""
    if has_data := chunk != bytes(len(chunk)):
        stream.write(chunk)
    else:
        stream.seek(len(chunk), io.SEEK_CUR)
    return has_data
