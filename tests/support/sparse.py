"""Disables fallocate, so that etcd data in tmpfs uses only as much memory as is written.

At each start, etcd preallocates 128 MB for its WAL. Zeroing that memory takes two thirds of the CPU time of a
start. Without fallocate, the WAL is a sparse file.
"""

import ctypes
import errno
import platform
import struct

_FALLOCATE = {"x86_64": (0xC000003E, 285), "aarch64": (0xC00000B7, 47)}
"""By machine type: the kernel's audit architecture ID and the fallocate system call number."""
_LOAD, _EQUAL, _RETURN = 0x20, 0x15, 0x06
_NUMBER, _ARCHITECTURE = 0, 4
_ERRNO, _ALLOW = 0x00050000, 0x7FFF0000
_PR_SET_SECCOMP, _PR_SET_NO_NEW_PRIVS = 22, 38


def reserve_nothing() -> None:
    """Make ``fallocate`` fail as unsupported in this process and all its children.

    As a side effect, ``sudo`` stops working in them. Does nothing if the system has no seccomp filters.
    """
    if platform.machine() not in _FALLOCATE:
        return
    architecture, number = _FALLOCATE[platform.machine()]
    rules = (
        (_LOAD, 0, 0, _ARCHITECTURE),
        (_EQUAL, 0, 3, architecture),
        (_LOAD, 0, 0, _NUMBER),
        (_EQUAL, 0, 1, number),
        (_RETURN, 0, 0, _ERRNO | errno.EOPNOTSUPP),
        (_RETURN, 0, 0, _ALLOW),
    )
    program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *rule) for rule in rules))
    head = ctypes.create_string_buffer(struct.pack("HP", len(rules), ctypes.addressof(program)))
    libc = ctypes.CDLL(None)
    libc.prctl(_PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    libc.prctl(_PR_SET_SECCOMP, 2, head, 0, 0)
