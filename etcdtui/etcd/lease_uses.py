"""Recognizes what a lease is used for by its keys: locks, Patroni, Kubernetes and etcdtui itself."""

import time
from collections.abc import Callable, Mapping
from enum import StrEnum
from typing import NamedTuple

from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import suppress
from etcdtui.errors import NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import Lease, prefix_range

MAX_QUEUE = 1000
"""The holder of a lock with more waiters is not looked up."""
_QUEUE_MAX_AGE = 4.0
"""Seconds for which the queue of a lock is cached."""


class KeyPurpose(StrEnum):
    """The values are stored in plans."""

    CHANGE_LOCK = "change-lock"
    API_SERVER = "api-server"
    PATRONI_LEADER = "patroni-leader"
    LOCK_HOLDER = "lock-holder"
    LOCK_WAITER = "lock-waiter"


_LABELS = {
    KeyPurpose.CHANGE_LOCK: "etcdtui lock",
    KeyPurpose.API_SERVER: "API server",
    KeyPurpose.PATRONI_LEADER: "Patroni leader",
    KeyPurpose.LOCK_HOLDER: "lock holder",
}


class Use(NamedTuple):
    """The purpose of one key."""

    purpose: KeyPurpose
    place: int = 0
    """For a waiter, its place in the queue, from 1."""
    holder: int = 0
    """For a waiter, the lease that holds the lock."""

    @property
    def label(self) -> str:
        return _LABELS.get(self.purpose) or f"lock waiter {self.place}"


class UseFinder:
    """Finds the uses of leases. Most leases need no request, and the waiters of a lock share one.

    Args:
        lock_key: the key of the profile's change lock.
        pace: called before each request.
    """

    def __init__(self, lock_key: str, timeout: float, pace: Callable[[], object] = lambda: None) -> None:
        self._lock_keys = {lock_key.encode(), ChangeLock().key.encode()}
        self._timeout = timeout
        self._pace = pace
        self._queues: dict[bytes, Mapping[bytes, Use]] = {}
        self._queues_read_at = 0.0
        self._crowded = set[bytes]()
        """Prefixes with more than `MAX_QUEUE` keys. etcd counts all of them for each request."""

    def find(self, api: EtcdReader, lease: Lease) -> dict[bytes, Use]:
        """Return the keys of a lease that have a known purpose. Raises EtcdError."""
        uses = {}
        own_name = f"/{lease.id:x}".encode()
        for key in lease.keys:
            if key in self._lock_keys:
                uses[key] = Use(KeyPurpose.CHANGE_LOCK)
            elif b"/masterleases/" in key:
                uses[key] = Use(KeyPurpose.API_SERVER)
            elif key.endswith((b"/leader", own_name)):
                with suppress(NotPermitted):
                    if (
                        use := self._in_lock(api, key)
                        if key.endswith(own_name)
                        else self._in_patroni(api, key)
                    ):
                        uses[key] = use
        return uses

    def _in_patroni(self, api: EtcdReader, key: bytes) -> Use | None:
        self._pace()
        marker = api.get(key.removesuffix(b"leader") + b"initialize", self._timeout, serializable=True)
        return None if marker is None else Use(KeyPurpose.PATRONI_LEADER)

    def _in_lock(self, api: EtcdReader, key: bytes) -> Use | None:
        """etcd's locks have an empty key NAME/LEASE for each client. The oldest key holds the lock."""
        prefix = key[: key.rindex(b"/") + 1]
        if time.monotonic() - self._queues_read_at > _QUEUE_MAX_AGE:
            self._queues, self._queues_read_at = {}, time.monotonic()
        if prefix not in self._crowded and key not in self._queues.get(prefix, ()):
            self._pace()
            # Service registries name their keys in the same way, but store an address.
            if (entry := api.get(key, self._timeout, serializable=True)) is None or entry.value:
                return None
            self._queues[prefix] = self._read_queue(api, prefix)
        return self._queues.get(prefix, {}).get(key)

    def _read_queue(self, api: EtcdReader, prefix: bytes) -> dict[bytes, Use]:
        self._pace()
        page = api.read_range(
            *prefix_range(prefix), self._timeout, limit=MAX_QUEUE, serializable=True, keys_only=True
        )
        if page.more:
            self._crowded.add(prefix)
            return {}
        queue = sorted(page.keys, key=lambda kv: kv.create_revision)
        # etcd 3.7 leaves the leases out of a range without values.
        oldest = (
            api.get(queue[0].key, self._timeout, serializable=True)
            if queue[1:] and not queue[0].lease
            else None
        )
        return {
            kv.key: Use(KeyPurpose.LOCK_WAITER, place, (oldest or queue[0]).lease)
            if place
            else Use(KeyPurpose.LOCK_HOLDER)
            for place, kv in enumerate(queue)
        }
