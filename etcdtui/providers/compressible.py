"""Helps to compress a transfer to or from a node."""

import zlib
from collections.abc import Callable
from compression import zstd

ZSTD_MAGIC = b"\x28\xb5\x2f\xfd"
MIN_SIZE = 4 << 20
_SAMPLES = 16
_SAMPLE_SIZE = 64 << 10


def is_compressible(read: Callable[[int, int], bytes], size: int) -> bool:
    """Return whether data is large, and samples of it shrink by half. Encrypted values do not.

    Args:
        read: returns a number of bytes from an offset, as `os.pread` does.
    """
    if size < MIN_SIZE:
        return False
    samples = b"".join(read(_SAMPLE_SIZE, offset) for offset in range(0, size, size // _SAMPLES))
    return 2 * len(zlib.compress(samples, 1)) < len(samples)


def unzstd(packed: bytes, max_bytes: int) -> bytes:
    """Unpack a node's zstd frame. Raises ValueError if it is damaged, incomplete or above the limit."""
    unpacker = zstd.ZstdDecompressor()
    try:
        data = unpacker.decompress(packed, max_bytes + 1)
    except zstd.ZstdError as error:
        raise ValueError(str(error)) from None
    if len(data) > max_bytes or not unpacker.eof:
        raise ValueError(f"the zstd data is incomplete, or unpacks to more than {max_bytes} bytes")
    return data
