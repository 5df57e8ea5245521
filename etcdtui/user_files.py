"""Reads small user-specified files: kubeconfigs, certificates, keys, tokens and passwords."""

import codecs
import errno
import os
import select
import stat
import time
from pathlib import Path

MAX_BYTES = 16 << 20
CHUNK = 65536
PIPE_TIMEOUT = 5.0
"""Timeout in seconds for reading a pipe to its end."""
_BOMS = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}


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
    for mark, encoding in _BOMS.items():
        if data.startswith(mark):
            return data[len(mark) :].decode(encoding, "replace")
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError:
        return data.decode("cp1252", "replace")
