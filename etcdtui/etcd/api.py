"""The API of one etcd endpoint, as used by the rest of etcdtui.

`EtcdReader` has the read-only requests and `EtcdWriter` adds the mutating requests. A read-only console gets
only the reader. `Verbatim` is for the etcdctl-compatible commands. All methods block, take a timeout in
seconds and raise only `etcdtui.errors.EtcdError` and its subclasses.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, Any, NoReturn, Protocol, runtime_checkable

from etcdtui.errors import Refused
from etcdtui.etcd.access import Credentials, Target
from etcdtui.model.cluster import Alarm, EndpointStatus, Member

if TYPE_CHECKING:
    from etcdtui.etcd.v2_store import V2Store
from etcdtui.etcd.values import HashKv, KeyPage, KeyValue, Lease, MetricsResponse, Permission, Watch


@runtime_checkable
class EtcdReader(Protocol):
    """The read-only requests."""

    @property
    def target(self) -> Target:
        """Return the connection settings of this endpoint."""

    def status(self, timeout: float) -> EndpointStatus:
        """Call Maintenance.Status, which reports this endpoint's local view."""

    def member_list(self, timeout: float, *, linearizable: bool = False) -> tuple[Member, ...]:
        """Call Cluster.MemberList. Servers before 3.5 ignore `linearizable` and answer from local data."""

    def alarms(self, timeout: float) -> tuple[Alarm, ...]:
        """Call Maintenance.Alarm GET; return the alarms of the whole cluster."""

    def get(self, key: bytes, timeout: float, *, serializable: bool = False) -> KeyValue | None:
        """Call KV.Range for one key, linearizable by default; return None if it does not exist."""

    def read_range(
        self,
        start: bytes,
        end: bytes,
        timeout: float,
        *,
        limit: int = 0,
        revision: int = 0,
        serializable: bool = False,
        keys_only: bool = False,
        count_only: bool = False,
    ) -> KeyPage:
        """Call KV.Range, linearizable by default. See `prefix_range` for prefix queries.

        Args:
            end: the first key after the range; empty for only `start`, ``\\0`` for all keys from `start`.
            revision: 0 for the latest. Raises Refused for a compacted or future revision.
        """

    def watch(
        self,
        start: bytes,
        end: bytes,
        timeout: float,
        *,
        revision: int = 0,
        previous: bool = False,
        fragment: bool = True,
    ) -> Watch:
        """Watch a range (see `read_range`), starting at a revision, or at the current revision for 0.

        Args:
            timeout: seconds to wait for the watch to start. The watch itself has no deadline.
            previous: whether to report the value before each change.
            fragment: whether etcd splits large responses. Without it, a response over 64 MiB fails the watch.
        """

    def lease_ttl(self, lease: int, timeout: float) -> int:
        """Call Lease.LeaseTimeToLive. Return the remaining seconds, or -1 if the lease has expired."""

    def lease(self, lease: int, timeout: float, *, keys: bool = False) -> Lease | None:
        """Call Lease.LeaseTimeToLive, which the leader answers. Return None if the lease does not exist."""

    def lease_ids(self, timeout: float) -> tuple[int, ...]:
        """Call Lease.LeaseLeases."""

    def hash_kv(self, timeout: float, *, revision: int = 0) -> HashKv:
        """Call Maintenance.HashKV up to a revision (0: the latest)."""

    def snapshot(self, timeout: float) -> Iterator[bytes]:
        """Call Maintenance.Snapshot; yield the database in chunks, followed by its SHA-256."""

    def auth_is_on(self, timeout: float) -> bool:
        """Return whether authentication is enabled."""

    def user_names(self, timeout: float) -> tuple[str, ...]:
        """Call Auth.UserList."""

    def user_roles(self, name: str, timeout: float) -> tuple[str, ...]:
        """Call Auth.UserGet; return the roles of the user."""

    def role_names(self, timeout: float) -> tuple[str, ...]:
        """Call Auth.RoleList."""

    def role_permissions(self, name: str, timeout: float) -> tuple[Permission, ...]:
        """Call Auth.RoleGet."""

    def metrics(self, timeout: float) -> MetricsResponse:
        """Read `/metrics`. Raises Refused if the endpoint does not serve metrics."""

    def v2_keys(self, timeout: float) -> tuple[str, ...]:
        """Return the names of the v2 API's keys, except hidden ones; empty if that API is turned off.

        Raises NotPermitted if the API is on but does not list them, or Refused if that is unknown.
        """

    def v2_values(self, directory: str, timeout: float) -> dict[str, str]:
        """Like `v2_keys`, for one directory and with the values. Needs no quorum."""

    def v2_store(self, timeout: float) -> V2Store | None:
        """Like `v2_keys`, with values, indexes and expiry times; None if the API is turned off."""

    def acknowledged_indexes(self, timeout: float) -> dict[int, int]:
        """Return the last raft index that each member has acknowledged to this leader, by member ID."""

    def http_request(self, path: str, body: bytes | None, timeout: float) -> tuple[int, str]:
        """Send a GET, or a POST with a body, without a token. Return the status and the start of the body."""

    def certificate(self, timeout: float) -> bytes:
        """Return the endpoint's certificate in DER format; empty without TLS. Raises Unreachable."""

    def on_disconnect(self, callback: Callable[[], None]) -> None:
        """Register a callback that runs in another thread whenever an established connection is lost."""

    def close(self) -> None:
        """Close the channel. Requests in progress fail with Unreachable."""


@runtime_checkable
class EtcdWriter(EtcdReader, Protocol):
    """The requests that change the cluster or its data."""

    def put(self, key: bytes, value: bytes, timeout: float, *, lease: int = 0) -> int:
        """Call KV.Put; return the new revision."""

    def delete(self, key: bytes, timeout: float, *, end: bytes = b"") -> int:
        """Call KV.DeleteRange for a key or range (see `read_range`); return the number of deleted keys."""

    def delete_if(self, key: bytes, mod_revision: int, timeout: float) -> bool:
        """Delete a key if its mod revision is `mod_revision`; return whether it was deleted."""

    def put_if(self, key: bytes, value: bytes, mod_revision: int, timeout: float, *, lease: int = 0) -> bool:
        """Put a key if its mod revision is `mod_revision` (0: key absent); return whether it was written."""

    def lease_grant(self, ttl: int, timeout: float) -> int:
        """Call Lease.LeaseGrant for `ttl` seconds; return the lease ID."""

    def lease_keep_alive(self, lease: int, timeout: float) -> int:
        """Call Lease.LeaseKeepAlive once; return the new TTL in seconds, 0 if the lease has expired."""

    def lease_revoke(self, lease: int, timeout: float) -> None:
        """Call Lease.LeaseRevoke."""

    def member_add(self, peer_urls: Sequence[str], timeout: float, *, learner: bool) -> Member:
        """Call Cluster.MemberAdd; return the new member."""

    def member_remove(self, member_id: int, timeout: float) -> None:
        """Call Cluster.MemberRemove."""

    def member_update(self, member_id: int, peer_urls: Sequence[str], timeout: float) -> None:
        """Call Cluster.MemberUpdate."""

    def member_promote(self, member_id: int, timeout: float) -> None:
        """Call Cluster.MemberPromote for a learner."""

    def move_leader(self, target_id: int, timeout: float) -> None:
        """Call Maintenance.MoveLeader, which only the leader accepts."""

    def alarm_disarm(self, alarm: Alarm, timeout: float) -> None:
        """Call Maintenance.Alarm DEACTIVATE."""

    def compact(self, revision: int, timeout: float, *, physical: bool = False) -> None:
        """Call KV.Compact."""

    def defragment(self, timeout: float) -> None:
        """Call Maintenance.Defragment, which blocks this endpoint while it runs."""

    def downgrade(self, action: str, version: str, timeout: float) -> str:
        """Call Maintenance.Downgrade (3.5+) to validate, enable or cancel; return its version."""

    def auth_enable(self, timeout: float) -> None:
        """Call Auth.AuthEnable; raises Refused unless the user root has the role root."""

    def auth_disable(self, timeout: float) -> None:
        """Call Auth.AuthDisable."""

    def user_add(self, user: Credentials, timeout: float) -> None:
        """Call Auth.UserAdd. A user with an empty password can log in only with a certificate."""

    def user_password(self, user: Credentials, timeout: float) -> None:
        """Call Auth.UserChangePassword."""

    def user_grant(self, name: str, role: str, timeout: float) -> None:
        """Call Auth.UserGrantRole."""

    def role_add(self, name: str, timeout: float) -> None:
        """Call Auth.RoleAdd."""

    def role_allow(self, name: str, access: str, prefix: bytes, timeout: float) -> None:
        """Call Auth.RoleGrantPermission for a prefix; `access` is read, write or readwrite."""


@runtime_checkable
class Verbatim(Protocol):
    """Requests by their etcd API names, returning etcd's own protobuf messages."""

    def ask(self, call: str, timeout: float, /, **fields: Any) -> Any:
        """Send a read-only request, for example ``Range``."""

    def change(self, call: str, timeout: float, /, **fields: Any) -> Any:
        """Send a mutating request, for example ``Put``."""

    def follow(self, ended: Callable[[], object], **fields: Any) -> Iterator[Any]:
        """Call Watch.Watch with the fields of WatchCreateRequest, until `ended` returns."""

    def keep_alive(self, lease: int, timeout: float) -> Any:
        """Call Lease.LeaseKeepAlive once."""


VERBATIM_READS, VERBATIM_CHANGES = ("ask", "follow"), ("change", "keep_alive")
"""The read-only and the mutating methods of `Verbatim`."""
READ_CALLS: tuple[str, ...] = (
    "target", "status", "member_list", "alarms", "get", "read_range", "watch", "lease_ttl",
    "hash_kv", "snapshot", "metrics", "v2_keys", "v2_values", "certificate", "on_disconnect", "close",
    "http_request", "auth_is_on", "user_names", "user_roles", "role_names", "role_permissions",
    "lease", "lease_ids", "acknowledged_indexes", "v2_store",
)  # fmt: skip
"""The attributes that a read-only console can access."""
WRITE_CALLS = tuple(name for name in dir(EtcdWriter) if name[0] != "_" and name not in READ_CALLS)
"""All other methods of `EtcdWriter`."""
REQUESTS = (
    *(name for name in READ_CALLS if name not in ("target", "on_disconnect", "close")),
    *WRITE_CALLS,
    *VERBATIM_READS,
    *VERBATIM_CHANGES,
)
"""The methods that contact etcd."""


def _needs_cluster(*_args: object, **_options: object) -> NoReturn:
    raise Refused("this can only be read from a running cluster")


class ReadOnlyEtcd:
    """An endpoint that exposes only the read-only methods. Those that a file does not have are refused."""

    def __init__(self, inner: EtcdReader) -> None:
        for name in READ_CALLS:
            if name != "target":
                setattr(self, name, getattr(inner, name, _needs_cluster))
        self._target: Callable[[], Target] = lambda: inner.target

    @property
    def target(self) -> Target:
        """The current settings. An endpoint behind SSH learns its TLS files only when it connects."""
        return self._target()
