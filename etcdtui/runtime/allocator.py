"""Limits the memory that glibc's malloc reserves for the console's many threads."""

from __future__ import annotations

import contextlib
import ctypes


def use_single_malloc_arena() -> None:
    """Make all threads share one malloc arena. By default glibc creates one per thread, mostly unused."""
    arenas, mapped_from = (-8, 1), (-3, 64 << 10)
    with contextlib.suppress(OSError, AttributeError):
        for option in (arenas, mapped_from):
            ctypes.CDLL(None).mallopt(*option)
