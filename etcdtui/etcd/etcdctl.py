"""Implements the endpoint API by running `etcdctl -w json`, for hosts that forbid port forwarding.

Each request starts a process and takes tens of milliseconds. A failed member is only noticed at the next
poll.
"""

import base64
import json
import re
from collections.abc import Callable, Generator, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NoReturn

from etcdtui.debug_log import suppress
from etcdtui.errors import DeadlineExceeded, NoToken, Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.errors import NO_ANSWER, NOT_LOGGED_IN, explain
from etcdtui.etcd.values import (
    ALARM_KINDS,
    HashKv,
    KeyPage,
    KeyValue,
    Lease,
    MetricsResponse,
    Watch,
    prefix_end,
)
from etcdtui.model.cluster import Alarm, EndpointStatus, Member
from etcdtui.model.untrusted import read_json

CORRUPT = "CORRUPT"
_RPC = re.compile(r"rpc error: code = (\w+) desc = (.*)", re.DOTALL)
_CODES = {
    "Unavailable": "UNAVAILABLE",
    "DeadlineExceeded": "DEADLINE_EXCEEDED",
    "PermissionDenied": "PERMISSION_DENIED",
    "Unauthenticated": "UNAUTHENTICATED",
    "Unimplemented": "UNIMPLEMENTED",
    "Canceled": "CANCELLED",
}


_STATUS = ["endpoint", "status"]
_AUTH_TIMED_OUT = "\nError: context deadline exceeded"
"""etcdctl's last line if authentication times out. A status request that times out prints a different one."""
_REACHED = "Peer{Addr: '"


@dataclass(frozen=True, slots=True)
class EtcdctlResult:
    code: int
    out: str
    err: str


Runner = Callable[[Sequence[str], str, float], EtcdctlResult]
"""Runs etcdctl with the given arguments, stdin and timeout in seconds. Raises ProviderError."""
Saver = Callable[[Sequence[str], float], Generator[bytes, None, EtcdctlResult]]
"""Runs ``etcdctl snapshot save`` with the given arguments. Yields the file's bytes and returns the result."""


class CtlEndpoint:
    """The `etcdtui.etcd.api.EtcdWriter` API, implemented with etcdctl.

    Args:
        save: saves a snapshot, or None if that is not supported.
        published: fetches the metrics with a timeout in seconds, or None if that is not supported.
        instead: the hint for requests that etcdctl cannot make.
    """

    def __init__(
        self,
        target: Target,
        run: Runner,
        options: Sequence[str] = (),
        save: Saver | None = None,
        published: Callable[[float], str] | None = None,
        instead: str = "permit port forwarding",
    ) -> None:
        self.target = target
        self._run = run
        self._options = options
        self._save = save
        self._published = published
        self._instead = instead

    def _argv(self, args: Sequence[str], timeout: float) -> list[str]:
        seconds = f"{max(timeout, 0.1):.2f}s"
        deadlines = (f"--dial-timeout={seconds}", f"--command-timeout={seconds}")
        return [f"--endpoints={self.target.url}", *deadlines, *self._options, *args]

    def _text(self, args: Sequence[str], timeout: float, stdin: str = "", output: Sequence[str] = ()) -> str:
        result = self._run(self._argv([*output, *args], timeout), stdin, timeout + 3)
        if (
            result.code
            and args[:2] == _STATUS
            and result.err.rstrip().endswith(_AUTH_TIMED_OUT)
            and _REACHED in result.err
        ):
            raise NoToken(NOT_LOGGED_IN.format(timeout=timeout), details=_AUTH_TIMED_OUT)
        if result.code:
            self._fail(result, timeout)
        return result.out

    def _json(self, args: Sequence[str], timeout: float, stdin: str = "") -> Any:
        text = self._text(args, timeout, stdin, ["-w", "json"])
        try:
            # Transactions and snapshots print other lines before the JSON.
            return read_json(text[min(i for i in (text.find("{"), text.find("[")) if i >= 0) :])
        except ValueError:
            raise Refused(
                f"etcdctl {args[0]} of {self.target.url} did not return JSON", details=text[:200]
            ) from None

    def _fail(self, result: EtcdctlResult, timeout: float) -> NoReturn:
        lines = [line for line in result.err.splitlines() if line.strip()]
        details = (lines[-1] if lines else "").removeprefix("Error: ")
        for line in lines:
            with suppress(ValueError, AttributeError):
                details = str(read_json(line).get("error", details))
        if "deadline exceeded" in details and "connection" not in details:
            raise DeadlineExceeded(NO_ANSWER.format(timeout=timeout), details=details)
        match = _RPC.search(details)
        code = _CODES.get(match[1], "UNKNOWN") if match else "UNKNOWN"
        text = match[2] if match else details
        if "connection refused" in result.err:
            code = "UNAVAILABLE"
            text = "connection refused"
        raise explain(code, text.strip('"'), self.target, timeout)

    def status(self, timeout: float) -> EndpointStatus:
        raw = self._json(_STATUS, timeout)[0]["Status"]
        header = raw["header"]
        downgrade = raw.get("downgradeInfo")
        return EndpointStatus(
            cluster_id=header["cluster_id"],
            member_id=header["member_id"],
            revision=header.get("revision", 0),
            raft_term=header.get("raft_term", raw.get("raftTerm", 0)),
            version=raw.get("version", ""),
            db_size=raw.get("dbSize", 0),
            leader=raw.get("leader", 0),
            raft_index=raw.get("raftIndex", 0),
            raft_applied_index=raw.get("raftAppliedIndex"),
            errors=tuple(raw.get("errors") or ()),
            db_size_in_use=raw.get("dbSizeInUse"),
            is_learner=bool(raw.get("isLearner")),
            storage_version=raw.get("storageVersion"),
            db_size_quota=raw.get("dbSizeQuota"),
            downgrade_target_version=None if downgrade is None else downgrade.get("targetVersion", ""),
            downgrade_enabled=None if downgrade is None else bool(downgrade.get("enabled")),
        )

    def member_list(self, timeout: float, *, linearizable: bool = False) -> tuple[Member, ...]:
        """Call Cluster.MemberList; `linearizable` is ignored, because not every etcdctl has that option."""
        del linearizable
        return tuple(_member(raw) for raw in self._json(["member", "list"], timeout)["members"])

    def alarms(self, timeout: float) -> tuple[Alarm, ...]:
        entries = self._json(["alarm", "list"], timeout).get("alarms") or ()
        return tuple(
            Alarm(a.get("memberID", 0), ALARM_KINDS.get(a.get("alarm", 0), "UNKNOWN")) for a in entries
        )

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
        # Arguments cannot contain a zero byte. To start after a key, read from that key and drop it.
        after = start[:-1] if end and start[-1:] == b"\0" and len(start) > 1 else None
        if count_only:
            # Not every version supports --count-only with JSON, but every response includes the total count.
            limit = 1
            keys_only = True
        args = [
            f"--limit={limit + (limit > 0 and after is not None)}",
            f"--rev={revision}",
            f"--consistency={'s' if serializable else 'l'}",
            *(["--keys-only"] if keys_only else []),
        ]
        answer = self._json(["get", *args, *_bounds(start if after is None else after, end)], timeout)
        returned = tuple(_key_value(kv) for kv in answer.get("kvs") or ())
        keys = tuple(kv for kv in returned if kv.key != after)
        count = answer.get("count", 0) - len(returned) + len(keys)
        revision = answer["header"].get("revision", 0)
        if count_only:
            return KeyPage((), count, more=False, revision=revision)
        return KeyPage(keys, count, bool(answer.get("more")), revision)

    def watch(self, *_args: Any, **_options: Any) -> Watch:
        """Raise Refused, because etcdctl's output is only available after it exits."""
        raise Refused("keys cannot be watched through etcdctl", self._instead)

    def lease_ttl(self, lease: int, timeout: float) -> int:
        return int(self._json(["lease", "timetolive", f"{lease:x}"], timeout).get("ttl", -1))

    def lease(self, lease: int, timeout: float, *, keys: bool = False) -> Lease | None:
        raw = self._json(["lease", "timetolive", *(["--keys"] if keys else []), "--", f"{lease:x}"], timeout)
        attached = sorted(map(base64.b64decode, raw.get("keys") or ()))
        return Lease(lease, raw["ttl"], raw["granted-ttl"], attached) if raw.get("granted-ttl") else None

    def lease_ids(self, timeout: float) -> tuple[int, ...]:
        return tuple(raw["id"] for raw in self._json(["lease", "list"], timeout).get("leases") or ())

    def hash_kv(self, timeout: float, *, revision: int = 0) -> HashKv:
        raw = self._json(["endpoint", "hashkv", f"--rev={revision}"], timeout)[0]["HashKV"]
        return HashKv(raw["hash"], raw.get("compact_revision", 0), raw["header"].get("revision", 0))

    def snapshot(self, timeout: float) -> Iterator[bytes]:
        """Run ``etcdctl snapshot save`` on the host; yield the file in chunks and delete it there."""
        if self._save is None:
            raise Refused("this etcdctl cannot save snapshots", self._instead)
        result = yield from self._save(self._argv(["snapshot", "save"], timeout), timeout)
        if result.code:
            self._fail(result, timeout)

    def metrics(self, timeout: float) -> MetricsResponse:
        """Fetch `/metrics` with another tool on the host, since etcdctl cannot. Raises Refused."""
        if self._published is None:
            raise Refused("metrics cannot be read through etcdctl", self._instead)
        return MetricsResponse(self._published(timeout).encode())

    def v2_values(self, *_args: Any, **_options: Any) -> NoReturn:
        raise Refused("v2 keys cannot be listed through etcdctl", self._instead)

    v2_keys = v2_store = v2_values

    def http_request(self, path: str, body: bytes | None, timeout: float) -> tuple[int, str]:
        del path, body, timeout
        raise Refused("HTTP requests cannot be sent through etcdctl", self._instead)

    def acknowledged_indexes(self, timeout: float) -> dict[int, int]:
        del timeout
        raise Refused("the raft status cannot be read through etcdctl", self._instead)

    def certificate(self, timeout: float) -> bytes:
        """Return empty bytes, because etcdctl does not expose the server certificate."""
        del timeout
        return b""

    def on_disconnect(self, callback: Callable[[], None]) -> None:
        """Do nothing, because there is no persistent connection."""
        del callback

    def close(self) -> None:
        """Do nothing, because there is no persistent connection."""

    def _refuse(self, *_args: Any, **_fields: Any) -> NoReturn:
        """Reject the `Verbatim` methods, which cannot be implemented with etcdctl's output."""
        raise Refused("this needs a direct connection to etcd, but only etcdctl is available", self._instead)

    ask = change = follow = keep_alive = _refuse

    def _refuse_users(self, *_args: Any, **_fields: Any) -> NoReturn:
        raise Refused("users and roles cannot be read or changed through etcdctl", self._instead)

    auth_is_on = auth_enable = auth_disable = _refuse_users
    user_names = user_add = user_password = user_roles = user_grant = _refuse_users
    role_names = role_permissions = role_add = role_allow = _refuse_users

    def put(self, key: bytes, value: bytes, timeout: float, *, lease: int = 0) -> int:
        # Use a transaction, because `etcdctl put` reads the value from stdin before the password.
        script = f"\n{_put(key, value, lease)}\n\n\n"
        return int(self._json(["txn"], timeout, script)["header"]["revision"])

    def delete(self, key: bytes, timeout: float, *, end: bytes = b"") -> int:
        return int(self._json(["del", *_bounds(key, end)], timeout).get("deleted", 0))

    def delete_if(self, key: bytes, mod_revision: int, timeout: float) -> bool:
        return self._if_unchanged(key, mod_revision, f"del -- {json.dumps(_as_argument(key))}", timeout)

    def put_if(self, key: bytes, value: bytes, mod_revision: int, timeout: float, *, lease: int = 0) -> bool:
        return self._if_unchanged(key, mod_revision, _put(key, value, lease), timeout)

    def _if_unchanged(self, key: bytes, mod_revision: int, change: str, timeout: float) -> bool:
        script = f'mod({json.dumps(_as_argument(key))}) = "{mod_revision}"\n\n{change}\n\n\n'
        return bool(self._json(["txn"], timeout, script).get("succeeded", False))

    def lease_grant(self, ttl: int, timeout: float) -> int:
        return int(self._json(["lease", "grant", str(ttl)], timeout)["ID"])

    def lease_keep_alive(self, lease: int, timeout: float) -> int:
        answer = self._json(["lease", "keep-alive", "--once", f"{lease:x}"], timeout)
        return int(answer.get("TTL", answer.get("ttl", 0)))

    def lease_revoke(self, lease: int, timeout: float) -> None:
        self._text(["lease", "revoke", f"{lease:x}"], timeout)

    def member_add(self, peer_urls: Sequence[str], timeout: float, *, learner: bool) -> Member:
        """Call Cluster.MemberAdd and return the new member. etcdctl needs a name but only prints it."""
        args = ["member", "add", "new", f"--peer-urls={','.join(peer_urls)}"]
        return _member(self._json([*args, "--learner"] if learner else args, timeout)["member"])

    def member_remove(self, member_id: int, timeout: float) -> None:
        self._text(["member", "remove", f"{member_id:x}"], timeout)

    def member_update(self, member_id: int, peer_urls: Sequence[str], timeout: float) -> None:
        self._text(["member", "update", f"{member_id:x}", f"--peer-urls={','.join(peer_urls)}"], timeout)

    def member_promote(self, member_id: int, timeout: float) -> None:
        self._text(["member", "promote", f"{member_id:x}"], timeout)

    def move_leader(self, target_id: int, timeout: float) -> None:
        self._text(["move-leader", f"{target_id:x}"], timeout)

    def alarm_disarm(self, alarm: Alarm, timeout: float) -> None:
        """Run ``etcdctl alarm disarm``, which clears all alarms. Raises Refused if it would hide CORRUPT."""
        if alarm.kind != CORRUPT and any(other.kind == CORRUPT for other in self.alarms(timeout)):
            raise Refused(
                f"etcdctl would disarm CORRUPT together with {alarm.kind}",
                "disarm CORRUPT first: that compares the members' data; or permit port forwarding",
            )
        self._text(["alarm", "disarm"], timeout)

    def compact(self, revision: int, timeout: float, *, physical: bool = False) -> None:
        self._text(["compact", str(revision), *(["--physical"] if physical else [])], timeout)

    def defragment(self, timeout: float) -> None:
        self._text(["defrag"], timeout)

    def downgrade(self, action: str, version: str, timeout: float) -> str:
        self._text(["downgrade", action, *([version] if version else [])], timeout)
        return version


def _put(key: bytes, value: bytes, lease: int) -> str:
    with_lease = f"--lease={lease:x} " if lease else ""
    return f"put {with_lease}-- {json.dumps(_as_argument(key))} {json.dumps(_as_argument(value))}"


def _key_value(raw: dict[str, Any]) -> KeyValue:
    return KeyValue(
        base64.b64decode(raw["key"]),
        base64.b64decode(raw.get("value", "")),
        raw.get("create_revision", 0),
        raw.get("mod_revision", 0),
        raw.get("version", 0),
        raw.get("lease", 0),
    )


def _bounds(start: bytes, end: bytes) -> list[str]:
    """Convert a key range to etcdctl flags and arguments."""
    first = "" if start == b"\0" else _as_argument(start)
    if not end:
        return ["--", first]
    if end == b"\0":
        return ["--from-key", "--", first]
    return ["--prefix", "--", first] if end == prefix_end(start) else ["--", first, _as_argument(end)]


def _member(raw: dict[str, Any]) -> Member:
    return Member(
        id=raw["ID"],
        name=raw.get("name", ""),
        peer_urls=tuple(raw.get("peerURLs") or ()),
        client_urls=tuple(raw.get("clientURLs") or ()),
        is_learner=bool(raw.get("isLearner")),
    )


def _as_argument(data: bytes) -> str:
    """Convert a key or value to an etcdctl argument. Raises Refused if it is not text."""
    with suppress(UnicodeDecodeError):
        if 0 not in data:
            return data.decode()
    raise Refused("etcdctl cannot transfer keys or values that are not text")
