"""Reads small user-specified files: kubeconfigs, certificates, keys, tokens and passwords."""

import codecs
import errno
import math
import os
import select
import stat
import time
from pathlib import Path

lazy from charset_normalizer import from_bytes

MAX_BYTES = 16 << 20
CHUNK = 65536
PIPE_TIMEOUT = 5.0
"""Timeout in seconds for reading a pipe to its end."""


def user_path(typed: str | Path) -> Path:
    """Expand ``~``. An unknown user stays as typed, as in a shell, whereas Path.expanduser would raise."""
    return Path(os.path.expanduser(typed))  # noqa: PTH111


def read_user_file(path: str | Path) -> bytes:
    """Return the contents of a file or a pipe, such as the shell's ``<(COMMAND)``.

    Raises OSError, with the reason in `strerror`, if the file is unreadable, too large or never ends.
    """
    if "\0" in str(path):
        raise OSError(errno.EINVAL, os.strerror(errno.EINVAL))
    # Without O_NONBLOCK, opening a FIFO would block until a writer opens it.
    with os.fdopen(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOCTTY), "rb", 0) as stream:
        info = os.fstat(stream.fileno())
        if stat.S_ISDIR(info.st_mode):
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
        if stat.S_ISFIFO(info.st_mode):
            data = _read_pipe(stream.fileno())
        elif stat.S_ISREG(info.st_mode) or info.st_rdev == os.stat(os.devnull).st_rdev:  # noqa: PTH116
            data = stream.read(MAX_BYTES + 1) if info.st_size <= MAX_BYTES else b""
        else:
            raise OSError(errno.EINVAL, "Not a regular file")
    if info.st_size > MAX_BYTES or len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, f"Larger than {MAX_BYTES >> 20} MiB")
    return data


def _read_pipe(number: int) -> bytes:
    """Read a pipe to its end. Raises OSError if it is empty or the read times out."""
    data = bytearray()
    deadline = time.monotonic() + PIPE_TIMEOUT
    while len(data) <= MAX_BYTES:
        try:
            if not (chunk := os.read(number, CHUNK)):
                break
            data += chunk
        except BlockingIOError:
            if not select.select([number], [], [], max(0, deadline - time.monotonic()))[0]:
                raise TimeoutError(
                    errno.ETIMEDOUT, f"The pipe was not closed within {PIPE_TIMEOUT:g} s"
                ) from None
    if not data:
        raise OSError(errno.EPIPE, "Nothing was written to this pipe")
    return bytes(data)


def first_line(data: bytes) -> str:
    """Return the first line of a password file, without a trailing CR or copy-pasted no-break spaces."""
    return decode_text(data).split("\n", 1)[0].rstrip("\r").strip("\N{NO-BREAK SPACE}")


def decode_text(data: bytes) -> str:
    """Decode a file as UTF-8, as UTF-16 if it has a byte order mark, or else as Windows-1252."""
    data = data.removeprefix(codecs.BOM_UTF8)
    try:
        # The library would take some short passwords in UTF-8 for Windows-1252, and slow down every command.
        return data.decode()
    except UnicodeDecodeError:
        # With a threshold, it would reject text that does not look like a language.
        match = from_bytes(data, cp_isolation=["utf_16", "cp1252"], threshold=math.inf).best()
        return data.decode(errors="replace") if match is None else str(match)
