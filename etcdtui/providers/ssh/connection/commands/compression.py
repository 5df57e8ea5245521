"""Compresses a file for its upload, with zstd if the host has it.

gzip takes several times as much CPU time on both ends, so simultaneous uploads share its blocks.
"""

import gzip
import os
import threading
from collections.abc import Generator
from compression import zstd
from functools import lru_cache, partial
from typing import BinaryIO

from etcdtui.providers.compressible import is_compressible

_BLOCK = 1 << 20
_SHARED_BLOCKS = 24
"""An upload that is further behind the others compresses its blocks itself."""
_CHUNK = 256 << 10
_ZSTD_OPTIONS: dict[int, int] = {
    zstd.CompressionParameter.compression_level: 1,
    zstd.CompressionParameter.checksum_flag: 1,
}
Blocks = Generator[tuple[int, bytes]]
"""The number of bytes of the file that have been read so far, and the next bytes to send."""


def useful_tools(file: BinaryIO, size: int) -> tuple[str, ...]:
    """Return the tools whose format is worth sending, the best one first."""
    if not is_compressible(partial(os.pread, file.fileno()), size):
        return ()
    return ("zstd", "gzip")


def blocks_for(tool: str, file: BinaryIO) -> Blocks:
    """Yield a file in the format of one of the `useful_tools`, or else unchanged. Raises OSError."""
    return {"zstd": _zstd_blocks, "gzip": _gzip_blocks}.get(tool, _plain_blocks)(file)


def _plain_blocks(file: BinaryIO) -> Blocks:
    while data := file.read(_CHUNK):
        yield file.tell(), data


def _zstd_blocks(file: BinaryIO) -> Blocks:
    compressor = zstd.ZstdCompressor(options=_ZSTD_OPTIONS)
    for position, data in _plain_blocks(file):
        yield position, compressor.compress(data)
    yield file.tell(), compressor.flush()


class _Block:
    def __init__(self) -> None:
        self.compressing = threading.Lock()
        self.compressed = b""


@lru_cache(maxsize=_SHARED_BLOCKS)
def _shared_block(_identity: tuple[int, ...], _offset: int) -> _Block:
    return _Block()


def _gzip_blocks(file: BinaryIO) -> Blocks:
    """Yield a gzip member for each block. ``gzip -d`` joins the members."""
    stat = os.fstat(file.fileno())
    identity = (stat.st_dev, stat.st_ino, stat.st_size, stat.st_ctime_ns)
    try:
        for offset in range(0, stat.st_size, _BLOCK):
            block = _shared_block(identity, offset)
            with block.compressing:
                if not block.compressed:
                    block.compressed = gzip.compress(os.pread(file.fileno(), _BLOCK, offset), 1, mtime=0)
            yield min(offset + _BLOCK, stat.st_size), block.compressed
    finally:
        _shared_block.cache_clear()
