"""Decides whether data is worth compressing for a transfer to or from a node."""

import zlib
from collections.abc import Callable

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
