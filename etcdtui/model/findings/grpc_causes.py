"""The causes of each gRPC code. etcd's metrics have the code of a failed call, but not its message.

Sources: ``api/v3rpc/rpctypes/error.go`` and ``server/etcdserver/api/v3rpc/util.go`` of etcd 3.5 to 3.7.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import NamedTuple

from etcdtui.model.health import Instruction, Step
from etcdtui.suggestions import Command

DEFAULT_REQUEST_BYTES = 3 << 19
MAX_REQUEST_BYTES = 10 << 20
DEFAULT_TXN_OPS = 128
GRPC_OVERHEAD = 1 << 19
"""gRPC drops a request that exceeds the limit by more than this, and etcd does not count it."""
LOCKS = ("Lock", "Campaign")
"""These wait for another client, and count all of etcd's own errors as Unknown."""
_PUTS = ("Put", "Txn")
_READS = ("Range", "RangeStream", "Txn")
_KEYS = (*_PUTS, *_READS, "DeleteRange")
_WRITES = (*_PUTS, "DeleteRange", "Compact", "LeaseGrant", "LeaseRevoke")
_WITH_USER = (*_KEYS, *_WRITES, *LOCKS, "LeaseTimeToLive", "LeaseKeepAlive", "Watch")


class Facts(NamedTuple):
    """The facts about a member that rule causes out. The defaults rule out nothing."""

    version: tuple[int, ...] | None = None
    may_have_users: bool = True
    may_be_learner: bool = True
    may_be_large: bool = True
    """Whether it has received enough bytes for the failed calls to exceed the limit."""
    max_request_bytes: int = DEFAULT_REQUEST_BYTES
    max_txn_ops: int = DEFAULT_TXN_OPS


class Reason(NamedTuple):
    error: str
    """A part of the message that the client gets."""
    codes: tuple[str, ...]
    text: str
    step: Step | Callable[[Facts], Step]
    methods: Collection[str] = ()
    """Empty for all methods."""
    needs: Callable[[Facts], bool] = lambda _: True
    earlier: tuple[tuple[int, ...], str] | None = None
    """A version, and the code that versions before it may count instead."""

    def cause(self, facts: Facts) -> str:
        return self.text.format_map(facts._asdict())

    def fix(self, facts: Facts) -> Step:
        return self.step(facts) if callable(self.step) else self.step

    def conditional_fix(self, facts: Facts) -> Step:
        condition = f'on "{self.error}", ' if self.error else "on any other error, "
        step = self.fix(facts)
        if isinstance(step, str):
            return condition + step
        return step._replace(text=condition + step.text, otherwise=condition + step.otherwise)


def higher_request_limit(facts: Facts) -> str:
    limit = facts.max_request_bytes
    return f"max-request-bytes={max(limit + GRPC_OVERHEAD, min(2 * limit, MAX_REQUEST_BYTES))}"


def _or_set(step: str, setting: str) -> Step:
    otherwise = f"{step}, or set {setting} and restart the members one at a time"
    return Instruction(f"{step}, or run", (Command.action("settings set", settings=setting),), (), otherwise)


def _users(facts: Facts) -> bool:
    return facts.may_have_users


TOO_LARGE = Reason(
    "request is too large", ("InvalidArgument",),
    "The requests are larger than max-request-bytes={max_request_bytes}.",
    lambda facts: _or_set("store smaller values", higher_request_limit(facts)),
    _PUTS, lambda facts: facts.may_be_large,
)  # fmt: skip
EXPIRED_TOKEN = Reason(
    "invalid auth token", ("Unauthenticated",),
    "The client keeps using an auth token that has expired, or that a restart has invalidated.",
    "restart the client so that it logs in again, and make it renew its token", needs=_users,
)  # fmt: skip
GAVE_UP = Reason(
    "context deadline exceeded", ("Canceled", "DeadlineExceeded"),
    "The clients give up before etcd responds.",
    "raise the timeout of the client, or reduce the load on the member", earlier=((3, 6), "Unknown"),
)  # fmt: skip
_OLD_TOKEN = Reason(
    "auth store is old", ("InvalidArgument",),
    "The client's JWT token is older than the last change of a user or a role.",
    "make the client log in again", _WITH_USER, _users,
)  # fmt: skip
REASONS = (
    TOO_LARGE,
    Reason("authentication failed", ("InvalidArgument",), "The user or its password is wrong.",
           "correct the user or the password of the client", ["Authenticate"]),
    Reason("no password user", ("Unknown",), "The client sends a password for a user that has none.",
           "make the client log in with its certificate", ["Authenticate"], _users),
    Reason("user name is empty", ("InvalidArgument",),
           "The client sends no user, although authentication is enabled.",
           "give the client a user and its password", _WITH_USER, _users),
    _OLD_TOKEN,
    _OLD_TOKEN._replace(error="header is old", codes=(), methods=_KEYS, earlier=((3, 5, 2), "Unknown")),
    Reason("too many operations", ("InvalidArgument",),
           "The transactions have too many operations, more than max-txn-ops={max_txn_ops}.",
           lambda facts: _or_set("split the transactions", f"max-txn-ops={8 * facts.max_txn_ops}"), ["Txn"]),
    Reason("duplicate key", ("InvalidArgument",), "A transaction writes a key twice.",
           "write each key once", ["Txn"]),
    Reason("", ("InvalidArgument",), "The request is malformed, such as an empty key or an invalid option.",
           "correct the request in the application", _KEYS),
    Reason("permission denied", ("PermissionDenied",),
           "The client's user does not exist, or its roles lack the permission for these keys. "
           "Without a password, the user is the common name of the client's certificate.",
           "add the user if it is missing, and grant it a role with the permission for the keys, "
           "or correct the application's prefix", needs=_users),
    EXPIRED_TOKEN,
    Reason("lease not found", ("NotFound",),
           "The client keeps using a lease that has expired or was revoked.",
           "restart the client so that it gets a new lease, and make it do so whenever its lease is lost",
           (*_PUTS, *LOCKS)),
    Reason("has been compacted", ("OutOfRange",), "The client asks for a revision that was compacted.",
           "restart the client so that it reads the current revision, or raise auto-compaction-retention",
           _READS),
    Reason("future revision", ("OutOfRange",),
           "The client asks for a revision that does not exist, as after a restore.",
           "restart the client", _READS),
    Reason("too large lease TTL", ("OutOfRange",), "The TTL of the lease is above 9,000,000,000 s.",
           "give the TTL in seconds", ["LeaseGrant"]),
    Reason("lease already exists", ("FailedPrecondition",), "The client grants a lease ID that exists.",
           "let etcd choose lease IDs", ["LeaseGrant"]),
    Reason("not supported for learner", ("FailedPrecondition",), "The member is a learner.",
           "give the client only the endpoints of voters", needs=lambda facts: facts.may_be_learner,
           earlier=((3, 6), "Unavailable")),
    Reason("database space exceeded", ("ResourceExhausted",), "The database is at its quota.",
           "free space in the database", (*_PUTS, *LOCKS, "LeaseGrant")),
    GAVE_UP,
    # The server returns the client's form of this error, which has no gRPC code.
    Reason("too many requests", ("Unknown",), "The member is too slow to apply the writes that it gets.",
           "write less, or give the member a faster disk", _WRITES),
    Reason("no leader", ("Unavailable",), "The member has no leader, or the leader has changed.",
           "check the network between the members"),
    Reason("request timed out", ("Unavailable",), "A quorum does not confirm the requests in time.",
           "check the disks and the load of the members"),
    Reason("corrupt cluster", ("DataLoss",), "The alarm CORRUPT is active.", "resolve that alarm", _KEYS),
)  # fmt: skip


def possible_reasons(method: str, code: str, facts: Facts) -> list[Reason]:
    """Return the reasons for a code that the method, the version and the other facts leave possible."""

    def has_code(reason: Reason) -> bool:
        if method in LOCKS and reason is not GAVE_UP and code == "Unknown":
            return True
        version, earlier_code = reason.earlier or ((), "")
        return code in reason.codes or (code == earlier_code and (facts.version or ()) < version)

    listed = [item for item in REASONS if (not item.methods or method in item.methods) and has_code(item)]
    # Old versions do not report whether there are users, but PermissionDenied proves it.
    return [reason for reason in listed if reason.needs(facts)] or [
        item for item in listed if item.needs is _users
    ]


def meaning_of(method: str, code: str) -> str:
    """List etcd's errors with this code, or explain the only one."""
    reasons = possible_reasons(method, code, Facts())
    if not reasons:
        return ""
    if len(reasons) == 1:
        return reasons[0].cause(Facts())
    return "One of: " + ", ".join(reason.error or "a malformed request" for reason in reasons)
