"""Implements `etcdtui.etcd.api.EtcdWriter` for one endpoint with gRPC."""

import re
from collections.abc import Callable, Iterator, Sequence
from http.client import HTTPException
from ssl import SSLSocket
from typing import Any, cast

from etcd3 import etcdrpc

from etcdtui.errors import EtcdError, Refused, Unreachable
from etcdtui.etcd.access import Credentials, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.errors import is_auth_not_enabled, is_from_etcd
from etcdtui.etcd.rpc import messages
from etcdtui.etcd.rpc.client import GrpcConnection
from etcdtui.etcd.rpc.metrics import (
    MetricsConnection,
    describe_error,
    read_acknowledged_indexes,
    read_v2_store,
    read_v2_values,
    request,
    status_without_leader,
)
from etcdtui.etcd.rpc.tls import connect
from etcdtui.etcd.rpc.watch import Watches, watch_method
from etcdtui.etcd.v2_store import V2Store
from etcdtui.etcd.values import (
    ALARM_KINDS,
    HashKv,
    KeyPage,
    KeyValue,
    Lease,
    MetricsResponse,
    Permission,
    Watch,
    prefix_range,
)
from etcdtui.model.cluster import Alarm, EndpointStatus, Member
from etcdtui.model.text import sanitize, si_bytes

READS = {
    "Range": "KV/Range",
    "Status": "Maintenance/Status",
    "HashKV": "Maintenance/HashKV",
    "Alarm": "Maintenance/Alarm",
    "MemberList": "Cluster/MemberList",
    "LeaseTimeToLive": "Lease/LeaseTimeToLive",
    "LeaseLeases": "Lease/LeaseLeases",
    "AuthStatus": "Auth/AuthStatus",
    "AuthUserGet": "Auth/UserGet",
    "AuthUserList": "Auth/UserList",
    "AuthRoleGet": "Auth/RoleGet",
    "AuthRoleList": "Auth/RoleList",
}
"""The read-only methods, keyed by the name of the request message without ``Request``."""
CHANGES = {
    "Put": "KV/Put",
    "DeleteRange": "KV/DeleteRange",
    "Txn": "KV/Txn",
    "Compaction": "KV/Compact",
    "LeaseGrant": "Lease/LeaseGrant",
    "LeaseRevoke": "Lease/LeaseRevoke",
    "AuthEnable": "Auth/AuthEnable",
    "AuthDisable": "Auth/AuthDisable",
    "AuthUserAdd": "Auth/UserAdd",
    "AuthUserDelete": "Auth/UserDelete",
    "AuthUserChangePassword": "Auth/UserChangePassword",
    "AuthUserGrantRole": "Auth/UserGrantRole",
    "AuthUserRevokeRole": "Auth/UserRevokeRole",
    "AuthRoleAdd": "Auth/RoleAdd",
    "AuthRoleDelete": "Auth/RoleDelete",
    "AuthRoleGrantPermission": "Auth/RoleGrantPermission",
    "AuthRoleRevokePermission": "Auth/RoleRevokePermission",
}

PERMISSION_TYPES = {"read": 0, "write": 1, "readwrite": 2}
"""The values of authpb.Permission.Type."""
MAX_MEMBER_LIST_BYTES = 1 << 20
ENDLESS_STREAM_TIMEOUT = 10 * 365 * 86400.0


def dial(target: Target) -> EtcdWriter:
    """Return the API of an endpoint. Never blocks or raises: the first request connects."""
    return Endpoint(target)


class Endpoint:
    """The API of one endpoint. A change that raises DeadlineExceeded may still have been applied."""

    def __init__(self, target: Target) -> None:
        self.target = target
        self._grpc = GrpcConnection(target)
        self._metrics: MetricsConnection | None = None
        self._watches: Watches | None = None

    def ask(self, call: str, timeout: float, /, **fields: Any) -> Any:
        if call not in READS or (call == "Alarm" and fields):
            raise Refused(f"{call} is not a read-only call")
        return self._grpc.call(call, READS[call], fields, timeout)

    def change(self, call: str, timeout: float, /, **fields: Any) -> Any:
        return self._grpc.call(call, CHANGES[call], fields, timeout)

    def follow(self, ended: Callable[[], object], **fields: Any) -> Iterator[Any]:
        def requests() -> Iterator[Any]:
            yield etcdrpc.WatchRequest(create_request=etcdrpc.WatchCreateRequest(**fields))
            ended()

        return self._grpc.stream("Watch/Watch", watch_method, requests, ENDLESS_STREAM_TIMEOUT)

    def keep_alive(self, lease: int, timeout: float) -> Any:
        """Renew a lease once and return the protobuf response. Its TTL is 0 if the lease has expired."""
        request = etcdrpc.LeaseKeepAliveRequest(ID=lease)
        responses = self._grpc.stream(
            "Lease/LeaseKeepAlive",
            lambda client: client.leasestub.LeaseKeepAlive,
            lambda: iter([request]),
            timeout,
        )
        return next(responses, etcdrpc.LeaseKeepAliveResponse())

    def status(self, timeout: float) -> EndpointStatus:
        """Return the member's local status.

        If Status needs a token and the member has no leader to issue one, the status comes from /metrics.
        """

        def from_metrics() -> EndpointStatus | None:
            return status_without_leader(self.target, timeout / 2, self._grpc.tasks)

        response = self._grpc.call("Status", READS["Status"], {}, timeout, fallback=from_metrics)
        status = response if isinstance(response, EndpointStatus) else messages.endpoint_status(response)
        self._grpc.is_leaderless = not status.leader
        return status

    def member_list(self, timeout: float, *, linearizable: bool = False) -> tuple[Member, ...]:
        response = self.ask("MemberList", timeout, linearizable=linearizable)
        if response.ByteSize() > MAX_MEMBER_LIST_BYTES:
            raise Refused(f"{self.target.url} returned a member list of {si_bytes(response.ByteSize())}")
        return tuple(map(messages.member, response.members))

    def alarms(self, timeout: float) -> tuple[Alarm, ...]:
        alarms = self.ask("Alarm", timeout).alarms
        return tuple(Alarm(a.memberID, ALARM_KINDS.get(a.alarm, "UNKNOWN")) for a in alarms)

    def get(self, key: bytes, timeout: float, *, serializable: bool = False) -> KeyValue | None:
        keys = self.read_range(key, b"", timeout, serializable=serializable).keys
        return keys[0] if keys else None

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
        answer = self.ask(
            "Range",
            timeout,
            key=start,
            range_end=end,
            limit=limit,
            revision=revision,
            serializable=serializable,
            keys_only=keys_only,
            count_only=count_only,
        )
        return KeyPage(messages.KeyValues(answer.kvs), answer.count, answer.more, answer.header.revision)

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
        # A watch has no deadline and reports a stale token unclearly, so check both with a Range first.
        self.read_range(start, b"", timeout, serializable=True, count_only=True)
        self._watches = self._watches or Watches(self._grpc)
        return self._watches.open(
            key=start,
            range_end=end,
            start_revision=revision,
            prev_kv=previous,
            fragment=fragment,
        )

    def lease_ttl(self, lease: int, timeout: float) -> int:
        return int(self.ask("LeaseTimeToLive", timeout, ID=lease).TTL)

    def lease(self, lease: int, timeout: float, *, keys: bool = False) -> Lease | None:
        answer = self.ask("LeaseTimeToLive", timeout, ID=lease, keys=keys)
        return Lease(lease, answer.TTL, answer.grantedTTL, sorted(answer.keys)) if answer.grantedTTL else None

    def lease_ids(self, timeout: float) -> tuple[int, ...]:
        return tuple(lease.ID for lease in self.ask("LeaseLeases", timeout).leases)

    def hash_kv(self, timeout: float, *, revision: int = 0) -> HashKv:
        result = self.ask("HashKV", timeout, revision=revision)
        return HashKv(result.hash, result.compact_revision, result.header.revision, result.hash_revision)

    def snapshot(self, timeout: float) -> Iterator[bytes]:
        responses = self._grpc.stream(
            "Maintenance/Snapshot",
            lambda client: client.maintenancestub.Snapshot,
            etcdrpc.SnapshotRequest,
            timeout,
        )
        return (response.blob for response in responses)

    def metrics(self, timeout: float) -> MetricsResponse:
        """Read /metrics, which needs no etcd user. Not thread-safe."""
        target = self.target.for_metrics()
        if self._metrics is None or self._metrics.target != target:
            if self._metrics is not None:
                self._metrics.close()
            self._metrics = MetricsConnection(target, self._grpc.tasks)
        try:
            return self._metrics.read(timeout)._replace(own_calls=self._grpc.answered_calls())
        except (OSError, HTTPException, ValueError) as error:
            raise Refused(f"{target.url} returned no metrics: {describe_error(error)}") from None

    def v2_keys(self, timeout: float) -> tuple[str, ...]:
        return tuple(sorted(self.v2_values("/", timeout)))

    def v2_values(self, directory: str, timeout: float) -> dict[str, str]:
        return read_v2_values(self.target, self._grpc.tasks, directory, timeout)

    def v2_store(self, timeout: float) -> V2Store | None:
        return read_v2_store(self.target, self._grpc.tasks, timeout)

    def acknowledged_indexes(self, timeout: float) -> dict[int, int]:
        return read_acknowledged_indexes(self.target, self._grpc.tasks, timeout)

    def http_request(self, path: str, body: bytes | None, timeout: float) -> tuple[int, str]:
        status, text = request(self.target, self._grpc.tasks, path, body, timeout)
        # The gateway passes the read on as a gRPC request, which etcd counts.
        if path.endswith("/kv/range") and (code := re.search(r'"code": ?(3|7)\b', text)):  # text of etcd
            self._grpc.count("Range", "INVALID_ARGUMENT" if code[1] == "3" else "PERMISSION_DENIED")
        return status, text

    def certificate(self, timeout: float) -> bytes:
        if self.target.tls is None:
            return b""
        try:
            with (
                self._grpc.logged("TLS handshake"),
                connect(self.target, self._grpc.tasks, timeout, "http/1.1") as connection,
            ):
                return cast("SSLSocket", connection).getpeercert(binary_form=True) or b""
        except (OSError, ValueError) as error:
            raise Unreachable(
                f"no TLS connection to {self.target.url}: {sanitize(str(error), 160)}"
            ) from None

    def on_disconnect(self, callback: Callable[[], None]) -> None:
        self._grpc.disconnects.add(callback)

    def close(self) -> None:
        self._grpc.close()

    def put(self, key: bytes, value: bytes, timeout: float, *, lease: int = 0) -> int:
        return int(self.change("Put", timeout, key=key, value=value, lease=lease).header.revision)

    def delete(self, key: bytes, timeout: float, *, end: bytes = b"") -> int:
        return int(self.change("DeleteRange", timeout, key=key, range_end=end).deleted)

    def delete_if(self, key: bytes, mod_revision: int, timeout: float) -> bool:
        delete = {"request_delete_range": {"key": key}}
        return self._if_unchanged(key, mod_revision, delete, timeout)

    def put_if(self, key: bytes, value: bytes, mod_revision: int, timeout: float, *, lease: int = 0) -> bool:
        put = {"request_put": {"key": key, "value": value, "lease": lease}}
        return self._if_unchanged(key, mod_revision, put, timeout)

    def _if_unchanged(self, key: bytes, mod_revision: int, change: Any, timeout: float) -> bool:
        same = {"key": key, "target": "MOD", "result": "EQUAL", "mod_revision": mod_revision}
        return bool(self.change("Txn", timeout, compare=[same], success=[change]).succeeded)

    def lease_grant(self, ttl: int, timeout: float) -> int:
        return int(self.change("LeaseGrant", timeout, TTL=ttl).ID)

    def lease_keep_alive(self, lease: int, timeout: float) -> int:
        return int(self.keep_alive(lease, timeout).TTL)

    def lease_revoke(self, lease: int, timeout: float) -> None:
        self.change("LeaseRevoke", timeout, ID=lease)

    def member_add(self, peer_urls: Sequence[str], timeout: float, *, learner: bool) -> Member:
        fields = {"peerURLs": peer_urls, "isLearner": learner}
        return messages.member(self._grpc.call("MemberAdd", "Cluster/MemberAdd", fields, timeout).member)

    def member_remove(self, member_id: int, timeout: float) -> None:
        self._grpc.call("MemberRemove", "Cluster/MemberRemove", {"ID": member_id}, timeout)

    def member_update(self, member_id: int, peer_urls: Sequence[str], timeout: float) -> None:
        fields = {"ID": member_id, "peerURLs": peer_urls}
        self._grpc.call("MemberUpdate", "Cluster/MemberUpdate", fields, timeout)

    def member_promote(self, member_id: int, timeout: float) -> None:
        self._grpc.call("MemberPromote", "Cluster/MemberPromote", {"ID": member_id}, timeout)

    def move_leader(self, target_id: int, timeout: float) -> None:
        self._grpc.call("MoveLeader", "Maintenance/MoveLeader", {"targetID": target_id}, timeout)

    def alarm_disarm(self, alarm: Alarm, timeout: float) -> None:
        kind = messages.number("alarm", alarm.kind, {name: n for n, name in ALARM_KINDS.items()})
        fields = {"action": "DEACTIVATE", "memberID": alarm.member_id, "alarm": kind}
        self._grpc.call("Alarm", "Maintenance/Alarm", fields, timeout)

    def compact(self, revision: int, timeout: float, *, physical: bool = False) -> None:
        self.change("Compaction", timeout, revision=revision, physical=physical)

    def defragment(self, timeout: float) -> None:
        self._grpc.call("Defragment", "Maintenance/Defragment", {}, timeout)

    def downgrade(self, action: str, version: str, timeout: float) -> str:
        kind = messages.number("downgrade action", action, messages.DOWNGRADE_ACTIONS)
        fields = {"action": kind, "version": version}
        return str(self._grpc.call("Downgrade", "Maintenance/Downgrade", fields, timeout).version)

    def auth_is_on(self, timeout: float) -> bool:
        try:
            # Auth.AuthStatus does not exist before etcd 3.5.
            self._grpc.call("Authenticate", "Auth/Authenticate", {"name": "", "password": ""}, timeout)
        except EtcdError as error:
            if is_auth_not_enabled(error):
                return False
            if not is_from_etcd(error):
                raise
        return True

    def auth_enable(self, timeout: float) -> None:
        self.change("AuthEnable", timeout)

    def auth_disable(self, timeout: float) -> None:
        self.change("AuthDisable", timeout)

    def user_names(self, timeout: float) -> tuple[str, ...]:
        return tuple(self.ask("AuthUserList", timeout).users)

    def user_add(self, user: Credentials, timeout: float) -> None:
        options = None if user.password else {"no_password": True}
        self.change("AuthUserAdd", timeout, name=user.user, password=user.password, options=options)

    def user_password(self, user: Credentials, timeout: float) -> None:
        self.change("AuthUserChangePassword", timeout, name=user.user, password=user.password)

    def user_roles(self, name: str, timeout: float) -> tuple[str, ...]:
        return tuple(self.ask("AuthUserGet", timeout, name=name).roles)

    def user_grant(self, name: str, role: str, timeout: float) -> None:
        self.change("AuthUserGrantRole", timeout, user=name, role=role)

    def role_names(self, timeout: float) -> tuple[str, ...]:
        return tuple(self.ask("AuthRoleList", timeout).roles)

    def role_permissions(self, name: str, timeout: float) -> tuple[Permission, ...]:
        names = {number: access for access, number in PERMISSION_TYPES.items()}
        granted = self.ask("AuthRoleGet", timeout, role=name).perm
        return tuple(Permission(names.get(p.permType, "none"), p.key, p.range_end) for p in granted)

    def role_add(self, name: str, timeout: float) -> None:
        self.change("AuthRoleAdd", timeout, name=name)

    def role_allow(self, name: str, access: str, prefix: bytes, timeout: float) -> None:
        start, end = prefix_range(prefix)
        kind = messages.number("access", access, PERMISSION_TYPES)
        permission = {"permType": kind, "key": start, "range_end": end}
        self.change("AuthRoleGrantPermission", timeout, name=name, perm=permission)
