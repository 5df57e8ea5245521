"""Finds the locks and elections of etcd's concurrency API among keys."""

from bisect import bisect_left
from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.etcd.values import KeyValue, prefix_end


class KeyLock(NamedTuple):
    """A lock or an election. Their keys look the same."""

    prefix: bytes
    queue: list[KeyValue]
    """All keys below the prefix, oldest first. A client waits until its key is the oldest one."""
    is_complete: bool
    """False if unread keys may be older."""

    @property
    def holder(self) -> KeyValue | None:
        """Return the holder's key. None if it is unknown, or if an unrelated key blocks all clients."""
        oldest = self.queue[0]
        return oldest if self.is_complete and lock_prefix(oldest.key, oldest.lease) == self.prefix else None


def lock_prefix(key: bytes, lease: int) -> bytes:
    """Return the prefix of a key that is named ``prefix/<its lease in hex>``; empty for other keys."""
    name = b"%x" % lease
    return key.removesuffix(name) if lease and key.endswith(b"/" + name) else b""


def find_locks(keys: Sequence[KeyValue], *, is_complete: bool) -> list[KeyLock]:
    """Return the locks among sorted keys.

    Args:
        is_complete: False if more keys follow the last one.
    """
    names = [kv.key for kv in keys]
    locks = []
    for prefix in sorted({lock_prefix(kv.key, kv.lease) for kv in keys} - {b""}):
        end = bisect_left(names, prefix_end(prefix))
        queue = sorted(keys[bisect_left(names, prefix) : end], key=lambda kv: kv.create_revision)
        locks.append(KeyLock(prefix, queue, is_complete or end < len(keys)))
    return locks
