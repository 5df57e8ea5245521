"""Response types for etcd's key, watch, lease, role, hash and metrics requests."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol, runtime_checkable

ALARM_KINDS = {0: "NONE", 1: "NOSPACE", 2: "CORRUPT"}


class KeyValue(NamedTuple):
    """A key with its value and metadata. A NamedTuple for speed: a million may be created per second."""

    key: bytes
    value: bytes
    create_revision: int
    mod_revision: int
    version: int
    lease: int


@runtime_checkable
class Searchable(Protocol):
    """A sequence of keys that are decoded lazily."""

    def containing(self, text: bytes) -> list[KeyValue]:
        """Return the keys that contain `text`, without decoding the others."""


@dataclass(frozen=True, slots=True)
class KeyPage:
    """Response of KV.Range."""

    keys: Sequence[KeyValue]
    count: int
    """Number of keys in the whole range, regardless of the limit."""
    more: bool
    """Whether more keys exist beyond the limit."""
    revision: int
    """The store's current revision, even if an older revision was requested."""

    def containing(self, text: bytes) -> list[KeyValue]:
        if isinstance(self.keys, Searchable):
            return self.keys.containing(text)
        return [kv for kv in self.keys if text in kv.key]


class KeyEvent(NamedTuple):
    deleted: bool
    key: KeyValue
    """For a deletion, only the key and the revision of the deletion are set."""
    previous: KeyValue | None = None
    """The previous value. None if it was not requested, the key is new, or it was compacted."""


class KeyEvents(NamedTuple):
    """One watch response."""

    revision: int
    events: tuple[KeyEvent, ...]
    """Empty in the first response, which confirms that the watch was created."""
    more: bool = False
    """Whether the next response has more events of the same revision."""


class Watch(Protocol):
    """An open watch. Close it when it is not needed, because a stopping member waits for open watches."""

    def __iter__(self) -> Iterator[KeyEvents]:
        """Yield responses until `close` is called. Raises EtcdError if the watch fails."""

    def close(self) -> None:
        """Cancel the watch immediately. Can be called from any thread."""


def prefix_end(prefix: bytes) -> bytes:
    """Return the end of the range of keys with a prefix; ``\\0`` (to the last key) when it is all 0xff."""
    stripped = prefix.rstrip(b"\xff")
    return stripped[:-1] + bytes((stripped[-1] + 1,)) if stripped else b"\0"


def prefix_range(prefix: bytes) -> tuple[bytes, bytes]:
    """Return start and end of the range of keys with a prefix; the empty prefix means every key."""
    return prefix or b"\0", prefix_end(prefix)


class Lease(NamedTuple):
    """Response of Lease.LeaseTimeToLive for a lease that exists."""

    id: int
    ttl: int
    """The remaining seconds. Negative if the lease has expired, but etcd has not revoked it yet."""
    granted_ttl: int
    keys: Sequence[bytes] = ()
    """The attached keys in order, if they were requested."""


class Permission(NamedTuple):
    """A permission of a role."""

    access: str
    """``read``, ``write`` or ``readwrite``."""
    key: bytes
    end: bytes
    """The first key after the range; empty for only `key`, ``\\0`` for all keys from `key`."""

    def covers(self, key: bytes) -> bool:
        """Return whether a key is in the range, as ``server/auth/range_perm_cache.go`` decides it."""
        # Old versions accept an empty start, and sort it after all keys.
        if not self.key or not self.end:
            return self.key != b"" and key == self.key
        return self.key <= key and (self.end == b"\0" or key < self.end)


class HashKv(NamedTuple):
    """Response of Maintenance.HashKV. `hash_revision` is 0 before etcd 3.6."""

    hash: int
    compact_revision: int
    revision: int
    hash_revision: int = 0


class MetricsResponse(NamedTuple):
    metrics: bytes
    """The metrics in Prometheus text format."""
    certificate: bytes = b""
    """The server certificate in DER format. Empty without TLS."""
    date: str = ""
    """The HTTP ``Date`` header, which shows the server's clock."""
    own_calls: Mapping[tuple[str, str], int] = {}
    """The number of calls that this connection has made, by method and code as in etcd's metrics."""
