"""Compares the keys of two points in time. Streams them, because they may not fit into memory."""

from collections.abc import Callable, Iterator
from typing import NamedTuple, Protocol, runtime_checkable

from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.objects import differ_in_status_alone
from etcdtui.ops.shared.keys.objects import uid_of


class KeysAtTime(Protocol):
    """Keys as they were at a point in time, in a cluster or in a file."""

    is_whole: bool
    """True if it has all keys of that time; False if it has only deleted keys."""

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        """Yield the keys of a prefix in order."""

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        """Return a key as it was then, or at an earlier revision; None if it is not known."""


class LiveCluster(KeysAtTime, Protocol):
    """The current keys of the cluster that undelete writes to."""

    def search(self, prefix: bytes, text: bytes) -> Iterator[bytes]:
        """Yield the names of the keys below a prefix that contain a text."""

    def is_lease_alive(self, lease: int) -> bool:
        """Return whether keys can still be attached to a lease."""


class DeletionLog(Protocol):
    """Knows when keys were deleted."""

    first: int
    """A deletion that the log does not know happened at or before this revision; 0 if that is not certain."""

    def deleted_at(self, key: bytes) -> int:
        """Return the revision of a key's last deletion; 0 if it is not known."""

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        """Return a key as it was before its last deletion, or at a revision; None if it is not known."""


@runtime_checkable
class TracksRecreation(Protocol):
    """A moment that knows which of its keys exist again, so that the others need not be read."""

    def was_recreated(self, key: bytes) -> bool:
        """Return whether a key was written after its last deletion."""


class OldValueSource(NamedTuple):
    """The origin of the old values."""

    then: KeysAtTime
    name: str
    """The name of the source in messages, such as ``revision 7``."""
    log: DeletionLog | None = None
    time_of: Callable[[int], float | None] = lambda _revision: None
    """Returns the time of a revision in Unix seconds, if it is known."""
    hint: str = ""
    """Suggests another source if no key is found."""
    is_damaged: bool = False
    """Whether the keys were salvaged from a damaged file."""


class KeyDifference(NamedTuple):
    """A key that differs between two moments."""

    key: bytes
    then: KeyValue | None
    now: KeyValue | None

    @property
    def kind(self) -> str:
        """Return ``deleted``, ``created`` or ``changed``."""
        return "deleted" if self.now is None else "created" if self.then is None else "changed"

    @property
    def is_recreated(self) -> bool:
        """Return whether the key was deleted, and another object or value has taken its place."""
        if self.then is None or self.now is None:
            return False
        old = uid_of(self.then.value)
        new = uid_of(self.now.value)
        return old != new if old and new else self.then.create_revision != self.now.create_revision

    @property
    def is_status_alone(self) -> bool:
        """Return whether only the status of a Kubernetes object has changed."""
        return (
            self.then is not None
            and self.now is not None
            and differ_in_status_alone(self.then.value, self.now.value)
        )


def differences(then: KeysAtTime, now: KeysAtTime, prefix: bytes) -> Iterator[KeyDifference]:
    """Yield the keys of a prefix whose values differ, in order."""
    for pair in _pairs(then, now, prefix):
        if pair.then is not None and pair.now is not None and pair.then.value == pair.now.value:
            continue
        # A deleted object that exists with the same UID has been restored already.
        if then.is_whole or pair.now is None or pair.is_recreated:
            yield pair


def _pairs(then: KeysAtTime, now: KeysAtTime, prefix: bytes) -> Iterator[KeyDifference]:
    if isinstance(then, TracksRecreation):
        for kv in then.keys(prefix):
            yield KeyDifference(kv.key, kv, now.get(kv.key) if then.was_recreated(kv.key) else None)
        return
    current_keys = now.keys(prefix)
    current = next(current_keys, None)
    for old in then.keys(prefix):
        while current is not None and current.key < old.key:
            yield KeyDifference(current.key, None, current)
            current = next(current_keys, None)
        if current is not None and current.key == old.key:
            yield KeyDifference(old.key, old, current)
            current = next(current_keys, None)
        else:
            yield KeyDifference(old.key, old, None)
    while current is not None and then.is_whole:
        yield KeyDifference(current.key, None, current)
        current = next(current_keys, None)
